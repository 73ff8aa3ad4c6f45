// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/loading/RunText.h"
#include "raftcore/system/Files.h"
#include "tests/Sizes.h"
#include "tests/app/cli/ExportFixture.h"
#include "widgets/export/ExportSettings.h"

// What the command line does with files that a teacher has written, and to files that it was not asked to write.

namespace tests {

class TeachersFiles : public ExportTest {
protected:
    static QByteArray bytesAt(const QString& name) {
        return QByteArray::fromStdString(raft::loadFile(name.toStdString()).value());
    }
    static QString lecturePath(const char* name) { return QString(dataFolder()) + "/lectures/" + name; }
    void use(const QByteArray& content, const char* name = "in.md") {
        file = path(name);
        ASSERT_TRUE(raft::saveFile(file.toStdString(), content.toStdString()));
    }
    /// The bytes of an export, the run inside it, and the words on its pages.
    [[nodiscard]] QByteArray everythingIn(const char* name) const {
        const QByteArray bytes = bytesAt(path(name));
        if (bytes.startsWith("PK"))
            return outputOf("unzip", {"-p", path(name)});
        return bytes + QByteArray::fromStdString(raft::runInFile(bytes.toStdString()).value_or("")) +
               (bytes.startsWith("%PDF") ? outputOf("pdftotext", {"-raw", path(name), "-"}).simplified()
                                         : QByteArray());
    }
    [[nodiscard]] QByteArray between(const char* first, const char* next) const {
        return byHand.mid(byHand.indexOf(first), byHand.indexOf(next) - byHand.indexOf(first));
    }

    QByteArray byHand = bytesAt(lecturePath("by-hand.md"));
};

TEST_F(TeachersFiles, NoKindOfNoteIsInAnyFormat) {
    SKIP_WITHOUT("pdftotext", "ffmpeg", "unzip", kPages);
    const QByteArray alone = between("{\"format\"", "```\n\n![");
    for (const QByteArray& content :
         QByteArrayList{byHand, "# Week\n" + between("## Two", "## Figure"), between("# Two", "## Figure"),
                        between("# First", "![") + "1. `{\"quiet\":true}` [S1] Look.\n", alone}) {
        use(content);
        for (const raftarium::ExportFormat& format : raftarium::exportFormats()) {
            const QByteArray name = QByteArray("a.") + format.ending;
            // The words in a video's pictures are those of its subtitles.
            if (content != alone && name != "a.html" && name != "a.vtt" && name != "a.pptx")
                continue;
            const bool isVideo = format.kind == raftarium::ExportKind::video || name == "a.pptx";
            expectWritten(name, isVideo ? "--fps 1 --size 320x180" : name == "a.svg" ? "--text letters" : "");
            EXPECT_FALSE(everythingIn(name).contains("PRIVATE")) << name.data() << " of " << content.left(20).data();
        }
        expectWritten("slides.pdf", "--content slides");
        EXPECT_FALSE(everythingIn("slides.pdf").contains("PRIVATE")) << content.left(20).data();
    }
}

TEST_F(TeachersFiles, HandoutsHaveTheProseEveryEndingAndCaptionsAsTyped) {
    SKIP_WITHOUT("pdftotext", kPages);
    use(byHand);
    expectWritten("a.html");
    expectWritten("a.pdf", "--content slides");
    for (const char* name : {"a.html", "a.pdf"}) {
        const QByteArray all = everythingIn(name);
        for (const char* words : {"Read section 5.4.2 first.", "(e) The entry", "S2 keeps `votedFor` *as is*",
                                  "S2 no longer hears from a leader.", "A second run."})
            EXPECT_TRUE(all.contains(words)) << name << ": " << words;
        EXPECT_FALSE(all.contains("layout: page") || all.contains("| minutes") || all.contains("ˋvotedFor")) << name;
    }
}

TEST_F(TeachersFiles, AReleasedLectureTellsItsTextsInTheSameOrder) {
    file = lecturePath("a466eb1.md");
    expectWritten("a.vtt");
    // What the program says between the author's texts is free to change.
    const auto authorsTexts = [typed = bytesAt(file)](const QByteArray& subtitles) {
        QByteArrayList texts = subtitles.split('\n');
        texts.removeIf([&typed](const QByteArray& line) {
            return line.isEmpty() || !(typed.contains(line + '"') || typed.contains(line + '\n'));
        });
        texts.erase(std::unique(texts.begin(), texts.end()), texts.end());
        return texts.join('\n').toStdString();
    };
    const std::string released = authorsTexts(bytesAt(lecturePath("a466eb1.vtt")));
    EXPECT_GT(std::ranges::count(released, '\n'), 12);
    EXPECT_EQ(authorsTexts(bytesAt(path("a.vtt"))), released);
}

TEST_F(TeachersFiles, MeanTheSameAfterPandoc) {
    SKIP_WITHOUT("pandoc");
    const auto meaningOf = [](const QByteArray& text) {
        const auto lessons = raft::readLessons(text.toStdString());
        std::string meaning = lessons ? "" : lessons.error().front().message();
        for (const raft::Lesson& lesson : lessons.value_or(std::vector<raft::Lesson>()))
            meaning += raft::writeLesson(lesson);
        return meaning;
    };
    QFileInfoList files = someOf(QDir(QString(resourcesFolder()) + "/lessons").entryInfoList({"[0-9f]*"}), 6);
    for (const QFileInfo& each : files << QFileInfo(lecturePath("by-hand.md"))) {
        for (const char* dialect : {"gfm", "markdown-smart"})
            EXPECT_EQ(meaningOf(outputOf("pandoc", {"-f", dialect, "-t", dialect, each.filePath()})),
                      meaningOf(bytesAt(each.filePath())))
                << dialect;
    }
}

TEST_F(TeachersFiles, OnlyALogIsTakenForALogAndThatIsSaid) {
    const QByteArray prose = "# A\n" + QByteArray("S2 becomes candidate in term 1.\n").repeated(5000);
    use(prose + "\nScenario `split-vote` (7)\n");
    EXPECT_TRUE(run({"check", file}).errors.contains("line 5003: the scenario cannot be read"));
    use("S1 becomes candidate in term 1\nS1 becomes leader in term 1\nS2 becomes follower in term 1\n");
    EXPECT_TRUE(run({"check", file}).errors.contains("read as the log of another Raft"));
    ASSERT_EQ(run({"exercises", "-o", path("sheet.pdf")}).status, 0);
    EXPECT_TRUE(run({"check", path("sheet.pdf")}).errors.contains("there is no run in this file"));
}

TEST_F(TeachersFiles, NoOutputReplacesAnInput) {
    const QByteArray log =
        "S1 becomes candidate in term 1\nS1 becomes leader in term 1\nS2 becomes follower in term 1\n";
    const QByteArray original = bytesAt(file);
    use(log, "s1.log");
    use(log, "s2.log");
    use(original, "a.raft");
    EXPECT_EQ(run({"check", "--trace", "--junit", path("s1.log"), path("s2.log")}).status, 2);
    EXPECT_EQ(run({"check", "--trace", "--junit", path("s1.log"), path("s1.log")}).status, 2);
    EXPECT_TRUE(run({"explore", file, "--until", "leaders==1", "-o", file}).errors.contains("search starts from"));
    EXPECT_EQ(bytesAt(path("s1.log")), log);
    EXPECT_EQ(bytesAt(file), original);
    for (int again = 0; again < 2; ++again)
        EXPECT_EQ(run({"check", "--trace", "--junit", path("report"), path("s1.log")}).status, 0);
}

TEST_F(TeachersFiles, AVideoThatIsCutOffLeavesTheOldOne) {
    SKIP_WITHOUT("ffmpeg");
    for (const char* name : {"a.mp4", "a.gif", "a.webm"}) {
        expectWritten(name, "--fps 1 --size 320x180");
        const QByteArray good = bytesAt(path(name));
        EXPECT_EQ(
            outputOf("bash", {"-c", "trap '' XFSZ; ulimit -f 8; \"$@\" --fps 1 --size 320x180 2>/dev/null; echo $?",
                              "-", program(), "export", file, "-o", path(name)}),
            "2\n")
            << name;
        EXPECT_TRUE(bytesAt(path(name)) == good) << name;
    }
    EXPECT_EQ(left().size(), 3);
}

TEST_F(TeachersFiles, InterruptedExercisesLeaveNothing) {
    QProcess process;
    process.start(program(), {"exercises", "--kind", "reply", "--count", "200", "--variants", "5", "-o", path("a.pdf"),
                              "--key", path("b.pdf")});
    while (left().isEmpty())
        ASSERT_FALSE(process.waitForFinished(5) || process.state() == QProcess::NotRunning);
    process.terminate();
    ASSERT_TRUE(process.waitForFinished(kPatience));
    EXPECT_EQ(left().join(' ').toStdString(), "");
}

} // namespace tests
