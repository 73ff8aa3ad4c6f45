// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Files.h"
#include "tests/raftcore/system/Fixtures.h"

#include <fstream>
#include <thread>

// Whatever happens during saving, either the old or the new file is intact, and the user is notified.

namespace {

using namespace raft;
using Saving = tests::InFolder;

TEST_F(Saving, ASavedFileLoadsAgain) {
    std::string content(200'000, 'x');
    content[1] = '\0';
    content[2] = '\n';

    ASSERT_TRUE(saveFile(file("run.raft"), content).has_value());

    EXPECT_EQ(loadFile(file("run.raft")), content);
    EXPECT_EQ(filesInFolder(), 1U);
}

TEST_F(Saving, AMissingFolderIsNamed) {
    EXPECT_EQ(saveFile(file("nowhere/run.raft"), "new").error().message(),
              file("nowhere/run.raft") + ": there is no such file or folder");
}

TEST_F(Saving, AFolderAtTheFilesPathIsNotReplaced) {
    std::filesystem::create_directory(asPath(file("run.raft")));

    EXPECT_EQ(saveFile(file("run.raft"), "new").error().message(), file("run.raft") + ": this is a folder");
    EXPECT_EQ(filesInFolder(), 1U);
}

TEST_F(Saving, LeftoversOfAKilledSaveAreRemovedAfterAnHour) {
    for (const char* name : {".raftarium-1-0.part", ".raftarium-2-0.part", "notes.part", ".raftarium-3.raft"})
        std::ofstream(asPath(file(name))) << "half";
    const auto hoursAgo = std::filesystem::last_write_time(asPath(file("notes.part"))) - std::chrono::hours(2);
    for (const char* name : {".raftarium-1-0.part", "notes.part", ".raftarium-3.raft"})
        std::filesystem::last_write_time(asPath(file(name)), hoursAgo);

    ASSERT_TRUE(saveFile(file("run.raft"), "new").has_value());

    EXPECT_FALSE(std::filesystem::exists(asPath(file(".raftarium-1-0.part"))));
    EXPECT_TRUE(std::filesystem::exists(asPath(file(".raftarium-2-0.part")))) << "somebody may be writing it";
    EXPECT_TRUE(std::filesystem::exists(asPath(file("notes.part")))) << "it is not ours";
    EXPECT_TRUE(std::filesystem::exists(asPath(file(".raftarium-3.raft")))) << "it is not ours";
}

TEST_F(Saving, AFileThatIsTooLargeIsNotRead) {
    std::ofstream(asPath(file("large"))).close();
    std::filesystem::resize_file(asPath(file("large")), kMaximumFileBytes + 1);

    EXPECT_EQ(loadFile(file("large")).error().message(),
              file("large") + ": the file is too large; allowed: at most 64 MB");
}

TEST_F(Saving, AProcessKilledWhileSavingLeavesTheOldOrTheNewFileWhole) {
    for (int i = 0; i < 40; ++i) {
        ChildProcess child({{tests::childProgram(), "save", file("run.raft")}});
        ASSERT_EQ(tests::nextLine(child), "saved");
        std::this_thread::sleep_for(std::chrono::microseconds(300 * i));
        child.end();

        const auto after = loadFile(file("run.raft"));
        ASSERT_TRUE(after.has_value());
        ASSERT_TRUE(*after == std::string(300'000, '1') || *after == std::string(500'000, '2'))
            << after->size() << " bytes";
    }
}

TEST_F(Saving, AChangeByAnotherProgramIsNoticed) {
    const KnownContent known("ours");
    EXPECT_FALSE(known.isReplacedAt(file("选举.raft")));
    ASSERT_TRUE(saveFile(file("选举.raft"), "ours"));
    EXPECT_FALSE(known.isReplacedAt(file("选举.raft")));
    std::ofstream(asPath(file("选举.raft"))) << "theirs";
    EXPECT_TRUE(known.isReplacedAt(file("选举.raft")));
}

} // namespace
