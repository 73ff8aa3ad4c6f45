// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/FileMark.h"
#include "raftcore/system/Files.h"
#include "tests/app/cli/ExportFixture.h"

// Lessons and lectures as people type them, and as earlier versions have saved them.

namespace tests {

class TypedLectures : public ExportTest {
protected:
    void SetUp() override { SKIP_WITHOUT("pdftotext", "unzip"); }

    /// Copies a file of tests/data/lectures into the folder, with a change.
    void use(const char* name, const QByteArray& from = {}, const QByteArray& to = {}) {
        const QString data = QString(dataFolder()) + "/lectures/";
        QByteArray text = QByteArray::fromStdString(raft::loadFile((data + name).toStdString()).value());
        QFile::copy(data + "typed/net.png", path("net.png"));
        put(from.isEmpty() ? text + to : text.replace(from, to));
    }
    void put(const QByteArray& text) {
        file = path("in.md");
        ASSERT_TRUE(raft::saveFile(file.toStdString(), text.toStdString()));
    }
    /// The words of each slide.
    QByteArrayList slides() {
        expectWritten("a.pdf");
        QByteArrayList pages = outputOf("pdftotext", {"-raw", path("a.pdf"), "-"}).split('\f');
        pages.removeLast();
        for (QByteArray& page : pages)
            page = page.simplified();
        return pages;
    }
    /// The places of all warnings, which `check` and `export` must agree on.
    std::string warned() {
        const auto placesIn = [](const ProcessResult& ran) {
            EXPECT_EQ(ran.status, 0) << ran.errors.constData();
            QByteArrayList places;
            for (const QByteArray& line : ran.errors.split('\n')) {
                if (line.contains("warning: "))
                    places += line.split(':').value(2).trimmed();
            }
            return places.join("; ").toStdString();
        };
        const std::string places = placesIn(run({"check", file}));
        EXPECT_EQ(placesIn(write("a.vtt")), places);
        return places;
    }

    QByteArray mark = "\n" + QByteArray::fromStdString(raft::markText(raft::LessonFileKind::lecture)) + "\n";
};

TEST_F(TypedLectures, OneRunKeepsItsTitleAndTextSlides) {
    use("typed/one-run.md");
    const QByteArrayList pages = slides();
    ASSERT_EQ(pages.size(), 4);
    EXPECT_EQ(pages[0], "Week four");
    EXPECT_TRUE(pages[1].contains("Logs come second") && pages[3].contains("Read section six."));
}

TEST_F(TypedLectures, ALongWordCostsNoOtherWord) {
    use("typed/long-word.md");
    EXPECT_TRUE(
        slides().last().replace(" ", "").contains("raft.github.io/raft.pdffirst.Thensaywhichcandidatewins,andwhy."));
}

TEST_F(TypedLectures, TablesCodeAndPicturesAreShownInTheirPlaces) {
    use("typed/lost.md");
    const QByteArray all = slides().join('|');
    EXPECT_TRUE(all.contains("Servers Majority Five Three|The vote if args.Term < rf.currentTerm { return }|"
                             "A split vote Our network:|"))
        << all.constData();
    EXPECT_TRUE(all.endsWith("|A split vote So S1 wins in the end.|A forgotten fence"));
    EXPECT_TRUE(warned().starts_with("line 27–32;")) << "the fence that does not end";

    expectWritten("a.pptx", "--stills");
    const QByteArray deck = outputOf("unzip", {"-p", path("a.pptx")});
    for (const char* part : {"<a:tbl>", "<a:t>Three</a:t>", "args.Term &lt; rf.currentTerm", "image4.png"})
        EXPECT_TRUE(deck.contains(part)) << part;
    use("typed/one-run.md");
    expectWritten("a.pptx", "--stills");
    EXPECT_TRUE(outputOf("unzip", {"-p", path("a.pptx")}).contains("<a:buChar char=\"•\"/>"));
    use("typed/lost.md");
    expectWritten("a.vtt");
    const std::string subtitles = raft::loadFile(path("a.vtt").toStdString()).value();
    EXPECT_LT(subtitles.find("Our network:"), subtitles.find("So S1 wins"));
}

TEST_F(TypedLectures, APageHasTheTablesAndTheCode) {
    SKIP_WITHOUT(kPages);
    use("typed/lost.md");
    expectWritten("a.html");
    const std::string page = raft::loadFile(path("a.html").toStdString()).value();
    for (const char* part : {">Three</td>", "<pre>if args.Term &lt; rf", "Our network:</p></div><img"})
        EXPECT_NE(page.find(part), std::string::npos) << part;
}

TEST_F(TypedLectures, NotesOfOtherProgramsStayOutAndAreNamed) {
    use("typed/notes.md", {}, mark);
    EXPECT_FALSE(slides().join().contains("PRIVATE"));
    EXPECT_EQ(warned(), "line 6, line 8");
}

TEST_F(TypedLectures, MarkdownOfOtherProgramsIsShownOrNamed) {
    use("typed/raw.md", {}, mark);
    EXPECT_TRUE(slides().at(1).startsWith("Plan 1. Elections 2. Logs 3. From C_old to C_new"));
    EXPECT_FALSE(slides().at(1).contains("net.png"));
    EXPECT_EQ(warned(), "line 9; line 13");

    use("typed/apostrophe.md");
    EXPECT_TRUE(slides().at(1).contains("A follower's vote & its term §5"));
}

TEST_F(TypedLectures, APictureThatCannotBeHadCostsOnlyItself) {
    use("typed/web-picture.md", {}, "\n![](gone.png)\n![](net.png)\n" + mark);
    EXPECT_EQ(warned(), "line 12; line 14");
    EXPECT_EQ(slides().last(), "Reading");
    EXPECT_TRUE(raft::loadFile(path("a.pdf").toStdString())->find("/Subtype /Image") != std::string::npos);
}

TEST_F(TypedLectures, APictureFromElsewhereIsNamed) {
    put("# A\n\n## B\n\n![](<" + QByteArray(dataFolder()) + "/lectures/typed/net.png>)\n" + mark);
    EXPECT_EQ(warned(), "line 5");
    EXPECT_TRUE(run({"check", file}).errors.contains("net.png is outside"));
}

TEST_F(TypedLectures, LettersThatAreTooSmallAreNamed) {
    use("typed/one-run.md", "Read section six.", QByteArray("Read section six. ").repeated(200) + "\n" + mark);
    EXPECT_EQ(warned(), "line 14");
    use("typed/one-run.md", "ask for votes.", QByteArray("ask for votes. ").repeated(200) + "\n" + mark);
    EXPECT_EQ(warned(), "line 12");
    EXPECT_EQ(slides().at(2).count("votes."), 200);
}

TEST_F(TypedLectures, WhatTheFirstVersionReadDifferentlyIsNamedOnce) {
    for (const auto& [name, line] :
         {std::pair("typed/old-private-section.md", "line 10"), {"typed/old-quotation.md", "line 4"}}) {
        use(name);
        EXPECT_EQ(warned(), line);
        use(name, {}, mark);
        EXPECT_EQ(warned(), "") << "the mark settles it";
    }
    use("typed/old-numbered-answers.md");
    EXPECT_TRUE(write("a.pdf").errors.contains("line 6: the slides of version 1.0.0"));
}

TEST_F(TypedLectures, LessonsOfTheFirstVersionAreValid) {
    use("typed/old-spare-steps.md");
    EXPECT_EQ(warned(), "line 13; line 11");
    use("typed/old-numbered-answers.md", "Who leads?", "Who *really* leads 2*f [now](a.html)?");
    EXPECT_EQ(warned(), "");
    const QByteArray json = run({"lesson", file, "--json"}).results;
    EXPECT_TRUE(json.contains(R"("text":"Who *really* leads 2*f [now](a.html)?","words":"2. S1 and S2")"))
        << json.constData();
}

TEST_F(TypedLectures, ARunThatWasCorrectedByHandIsExported) {
    use("typed/board-corrected.md", {}, mark);
    EXPECT_EQ(warned(), "line 9");
    const qsizetype whole = slides().size();

    use("typed/board-corrected.md", "`leader`", "`S9.term`");
    EXPECT_TRUE(warned().ends_with("line 9; line 37"));
    EXPECT_EQ(slides().size(), whole - 1) << "a question without an answer is left out";
}

TEST_F(TypedLectures, ThoseOfTheLastReleaseKeepTheirPages) {
    for (const auto& [name, pages] : {std::pair("681ef12-lecture.md", 6), {"681ef12-week.md", 26}}) {
        use(name);
        EXPECT_EQ(slides().size(), pages) << name;
    }
}

TEST_F(TypedLectures, ARunIsSimulatedUpToItsSavedEnd) {
    const auto last = [this] { return run({"simulate", file, "--quiet"}).results.simplified(); };
    use("../released/1.4-681ef12/saved-after-rewind.raft");
    EXPECT_TRUE(last().contains("leader none")) << "a file of an earlier version ends with its last action";
    use("../released/1.4-681ef12/saved-after-rewind.raft", "\"view\"", "\"ends\": {\"main\": 149}, \"view\"");
    EXPECT_TRUE(last().contains("events 149") && !last().contains("leader none")) << last().constData();
}

TEST_F(TypedLectures, NoExportReplacesAFileThatItsInputUses) {
    use("typed/lost.md", "net.png", "fig-1.png");
    ASSERT_TRUE(QFile::rename(path("net.png"), path("fig-1.png")));
    const auto picture = raft::loadFile(path("fig-1.png").toStdString());
    const auto lecture = raft::loadFile(file.toStdString());

    EXPECT_TRUE(write("fig-%d.png", "--size 320x180").errors.contains("uses this file"));
    EXPECT_EQ(run({"exercises", "--key", file}).status, 2);
    EXPECT_EQ(run({"exercises", "-o", file}).status, 2);

    EXPECT_EQ(raft::loadFile(path("fig-1.png").toStdString()), picture);
    EXPECT_EQ(raft::loadFile(file.toStdString()), lecture);
}

} // namespace tests
