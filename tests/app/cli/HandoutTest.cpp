// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/Needs.h"
#include "tests/app/cli/ExportFixture.h"

#include <QRegularExpression>

// Slides, figures with panels, subtitles and chapters, as other programs read them.

namespace tests {

class Handouts : public ExportTest {
protected:
    Handouts() { file = scenario("figure-8"); }

    QString exported(const char* name, const char* options) const {
        expectWritten(name, options);
        QFile written(path(name));
        return written.open(QIODevice::ReadOnly) ? written.readAll() : QString();
    }

    QStringList pages(const char* options) const {
        expectWritten("a.pdf", options);
        QStringList all = QString(outputOf("pdftotext", {"-raw", path("a.pdf"), "-"})).split('\f', Qt::SkipEmptyParts);
        for (QString& page : all)
            page = page.simplified();
        return all;
    }
};

TEST_F(Handouts, SlidesHaveBothEndingsAndAnOutline) {
    SKIP_WITHOUT("pdftotext");
    const QStringList slides = pages("--content slides --branch all --title Week(3)");

    ASSERT_EQ(slides.size(), 6);
    EXPECT_TRUE(slides[0].startsWith("Week(3)"));
    EXPECT_TRUE(slides[5].contains("Week(3)") && slides[5].contains("(e) The entry of term"));
    EXPECT_TRUE(outputOf("pdfinfo", {path("a.pdf")}).contains("960 x 540 pts"));
    EXPECT_TRUE(outputOf("pdftohtml", {"-xml", "-stdout", path("a.pdf")}).contains(R"(<item page="6">(e) The entry)"));
    EXPECT_TRUE(pages("--branch all").last().contains("(e) The entry of term 4"));
}

TEST_F(Handouts, AQuestionComesOnePageBeforeItsAnswer) {
    SKIP_WITHOUT("pdftotext");
    file = QString(resourcesFolder()) + "/lessons/05-repairing-figure-7.md";
    const QStringList slides = pages("--content slides");

    ASSERT_EQ(slides.size(), 16);
    EXPECT_TRUE(slides[1].endsWith("Which two will refuse S1? 1. e and f · 2. c and d · 3. a and b"));
    EXPECT_TRUE(slides[2].contains("Which two will refuse S1? · 2. c and d"));
}

TEST_F(Handouts, AFigureHasItsPanelsAndExplainsOnlyItsMarks) {
    const QString figure = exported("a.svg", "--content figure --branch all --legend --text letters");
    for (const char* text :
         {">(a) S1", ">(b) S1", ">(c) Index", ">(d) S5", ">(e) The", ">not committed<", ">an entry of term"})
        EXPECT_EQ(figure.count(text), 1) << text;
    EXPECT_FALSE(figure.contains(">snapshot"));
}

TEST_F(Handouts, RowsNameTheServersThatRefusedACandidate) {
    file = scenario("figure-8-e");
    EXPECT_EQ(exported("a.svg", "--layout rows --size slide --text letters").count(">refused S5<"), 2);
}

TEST_F(Handouts, FiguresShowWhatDiffersTheUnitAndThePartition) {
    const QString ring = exported("a.svg", "--layout ring --to #79 --text letters");
    EXPECT_TRUE(ring.contains(">x=2<") && ring.contains(">x=3<"));
    file = scenario("minority-leader");
    const QString diagram = exported("b.svg", "--panels spaceTime --text letters");
    EXPECT_TRUE(diagram.contains(QRegularExpression(">s(econds)?<")));
    EXPECT_TRUE(diagram.contains(">the network is split<"));
}

TEST_F(Handouts, SubtitlesAndChaptersHaveTheTimesOfTheVideo) {
    SKIP_WITHOUT("ffmpeg");
    const char* options = R"(--branch all --fps 2 --size 160x90 --title <b>&;#=\)";
    const QString subtitles = exported("a.vtt", options);
    expectWritten("a.mp4", options);
    const QString chapters = outputOf("ffprobe", {"-v", "error", "-show_chapters", "-of", "csv", path("a.mp4")});

    EXPECT_TRUE(subtitles.startsWith("WEBVTT\n\n00:00:00.000 --> 00:00:02.000\n&lt;b&gt;&amp;;#=\\\n"));
    EXPECT_TRUE(chapters.contains(R"(,2.000000,<b>&;#=\)")) << chapters.toStdString();
    const auto cue = QRegularExpression(R"(00:(\d+):([\d.]+) --> .*\n\(e\) The)").match(subtitles);
    const auto chapter = QRegularExpression(R"(,([\d.]+),\d+,[\d.]+,"\(e\) The)").match(chapters);
    ASSERT_TRUE(cue.hasMatch() && chapter.hasMatch());
    EXPECT_EQ(60 * cue.captured(1).toInt() + cue.captured(2).toDouble(), chapter.captured(1).toDouble());
}

} // namespace tests
