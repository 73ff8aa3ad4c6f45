// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/loading/OpenFile.h"
#include "raftcore/loading/LogFiles.h"
#include "raftcore/system/Files.h"
#include "raftcore/system/Path.h"
#include "tests/Places.h"
#include "tests/support/core/TemporaryFolder.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>

// Files are recognized by their content.

namespace raft {

static const std::string kTermInGbk = "\310\316\306\332";

class OpenFileTest : public testing::Test {
protected:
    /// Writes a file with an uninformative name, and opens it.
    [[nodiscard]] Expected<OpenedFile> open(const std::string& content) const {
        EXPECT_TRUE(saveFile(path(), content));
        return openFile(path());
    }
    [[nodiscard]] std::string path() const { return (folder_ / "download").string(); }
    /// The same for a file that begins like this, and is longer than a run may be.
    [[nodiscard]] Expected<OpenedFile> openLarge(const std::string& beginning) const {
        EXPECT_TRUE(saveFile(path(), beginning));
        std::filesystem::resize_file(asPath(path()), kMaximumFileBytes + 1);
        return openFile(path());
    }
    static std::string shipped(const char* name) {
        return *loadFile(std::string(tests::resourcesFolder()) + "/" + name);
    }

private:
    tests::TemporaryFolder temporary_;
    std::filesystem::path folder_ = temporary_.path();
};

TEST_F(OpenFileTest, ARunAndALessonAreDistinguishedWhateverTheirNames) {
    const std::string run = shipped("scenarios/minority-leader.raft");
    const auto opened = open(run);
    ASSERT_TRUE(opened);
    EXPECT_EQ(opened->kind, FileKind::run);
    EXPECT_EQ(opened->text, run);
    EXPECT_TRUE(opened->isOwn);

    EXPECT_EQ(open(shipped("lessons/07-figure-8-both-ways.md"))->kind, FileKind::lessons);
}

TEST_F(OpenFileTest, OpeningAPageLoadsTheRunInIt) {
    const std::string run = R"({"format": "raftarium", "version": "1.0"})";

    const auto opened = open("<!DOCTYPE html><script type=\"application/json\" id=\"run\">" + run + "</script>");

    ASSERT_TRUE(opened) << opened.error().message();
    EXPECT_EQ(opened->text, run);
    EXPECT_FALSE(opened->isOwn) << "the page stays as it is";
}

TEST_F(OpenFileTest, ARunInGbkOpensAndIsNotOverwritten) {
    const auto opened =
        open(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3}, "title": ")" + kTermInGbk + "\"}");

    ASSERT_TRUE(opened && opened->run());
    EXPECT_EQ(opened->run()->title, "任期");
    EXPECT_FALSE(opened->isOwn);
}

TEST_F(OpenFileTest, ALessonInGbkOpens) {
    const auto opened = open("# " + kTermInGbk + "\nScenario **`first-election`** (seed 7)\n");

    ASSERT_TRUE(opened);
    EXPECT_EQ(opened->kind, FileKind::lessons);
    EXPECT_TRUE(opened->text.starts_with("# 任期\n")) << opened->text;
}

TEST_F(OpenFileTest, AMappingInGbkIsReadAsChinese) {
    const std::string head = R"({"format": "raftarium-mapping", "version": "1.0", "lines": [], "title": ")";
    ASSERT_TRUE(saveFile(path(), head + kTermInGbk + "\"}"));

    const auto reading = readingOf("out.log", path());

    ASSERT_TRUE(reading) << reading.error().front().message();
    EXPECT_EQ(reading->mapping->title, "任期");
    EXPECT_TRUE(reading->isMappingEncodingGuessed);
}

TEST_F(OpenFileTest, ARunThatIsTooLargeIsNotTakenForALog) {
    const std::string run = shipped("scenarios/minority-leader.raft");
    const std::string page = "<!DOCTYPE html><script type=\"application/json\" id=\"run\">" + run + "</script>";
    for (const std::string& content : {run, page, shipped("lessons/07-figure-8-both-ways.md")}) {
        const auto opened = openLarge(content);

        ASSERT_FALSE(opened) << content.substr(0, 40);
        EXPECT_EQ(opened.error().problem.english(), "the file is too large");
        EXPECT_EQ(opened.error().allowed.english(), "allowed: at most 64 MB");
    }
    EXPECT_TRUE(openLarge("{\"server\": 1, \"currentTerm\": 1}\n")->logged) << "a log may be longer";
}

TEST_F(OpenFileTest, AMistakeInAMappingIsReportedWithItsFileAndPosition) {
    ASSERT_TRUE(saveFile(path(), R"({"format": "raftarium-mapping", "version": "1.0", "lines": [{},]})"));

    const auto reading = readingOf("out.log", path());

    ASSERT_FALSE(reading);
    EXPECT_TRUE(reading.error().front().message().starts_with(path() + ": line 1, column "))
        << reading.error().front().message();
}

TEST_F(OpenFileTest, UnrecognizedTextOpensAsALogWithNothingUnderstoodYet) {
    for (const char* text : {"boss A of round 3\n", "{A} is the boss\n", "{\"msg\": \"boss A\"}\n{\"msg\": \"B\"}\n"}) {
        const auto opened = open(text);

        ASSERT_FALSE(opened) << text;
        EXPECT_TRUE(saysNothing(opened.error())) << opened.error().message();
    }
    const auto spoilt = open("// mine\n{\"format\": \"raftarium\"}");
    ASSERT_TRUE(spoilt);
    EXPECT_FALSE(saysNothing(spoilt->run().error().front())) << "it is a run, and its mistake is named";
}

TEST_F(OpenFileTest, ALogComesWithItsRunComputed) {
    const auto opened = open("{\"server\": 1, \"currentTerm\": 1}\n{\"server\": 2, \"currentTerm\": 4}\n");

    ASSERT_TRUE(opened && opened->logged && opened->computed->has_value());
    Timeline again(opened->logged->cluster);
    EXPECT_EQ(run(*opened->logged, again).status, RunStatus::good);
    EXPECT_EQ((*opened->computed)->history().known(), 2U);
    EXPECT_EQ((*opened->computed)->present().hash(), again.history().stateAfter(2).hash());
}

TEST_F(OpenFileTest, AnUnreadableFileIsNamedInTheError) {
    EXPECT_EQ(openFile("/nowhere/run.raft").error().message(), "/nowhere/run.raft: there is no such file or folder");
    EXPECT_EQ(open("<!DOCTYPE html><p>News").error().problem.english(), "there is no run in this file");
}

} // namespace raft
