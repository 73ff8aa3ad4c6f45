// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/app/cli/ExportFixture.h"
#include "tests/support/core/SmallDisk.h"

#include <QDir>
#include <QFile>
#include <QImage>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPainter>
#include <QSvgRenderer>
#include <QTemporaryDir>
#include <csignal>
#include <gtest/gtest.h>
#include <sys/wait.h>

// `raftarium export` through the real program; what it writes is read by other programs.

namespace {

using tests::ExportTest;
using tests::ProcessResult;

TEST_F(ExportTest, PagesAndStoryboardsCanBeOpenedAgain) {
    SKIP_WITHOUT(tests::kPages);
    const ProcessResult original = tests::run(QStringList{"simulate", file, "--quiet"});
    for (const char* name : {"a.html", "a.pdf"}) {
        expectWritten(name);
        EXPECT_EQ(tests::run({"simulate", path(name), "--quiet"}).results, original.results) << name;
        EXPECT_EQ(tests::run({"check", path(name)}).status, 0);
    }
    QFile other(path("other.pdf"));
    ASSERT_TRUE(other.open(QIODevice::WriteOnly));
    other.write("%PDF-1.4\nstream\nnothing\nendstream\n");
    other.close();
    const ProcessResult none = tests::run({"check", path("other.pdf")});
    EXPECT_EQ(none.status, 2);
    EXPECT_TRUE(none.errors.contains("there is no run in this file")) << none.errors.constData();
}

TEST_F(ExportTest, AStoryboardCanBeOpenedAfterAnotherProgramAddedPages) {
    SKIP_WITHOUT("pdfunite");
    expectWritten("a.pdf");
    expectWritten("cover.pdf", "--from #0 --to #0");
    outputOf("pdfunite", {path("cover.pdf"), path("a.pdf"), path("both.pdf")});
    const ProcessResult ran = tests::run({"simulate", path("both.pdf"), "--quiet"});
    EXPECT_EQ(ran.results, tests::run(QStringList{"simulate", file, "--quiet"}).results) << ran.errors.constData();
}

TEST_F(ExportTest, CaptionsOfShippedScenariosAreTranslated) {
    SKIP_WITHOUT("pdftotext");
    expectWritten("a.pdf", "--language de");
    const QByteArray text = outputOf("pdftotext", {path("a.pdf"), "-"});
    EXPECT_TRUE(text.contains("Ein Leader ohne Mehrheit")) << text.constData();
    EXPECT_FALSE(text.contains("x=9 is on two of five servers"));
}

TEST_F(ExportTest, ChineseIsTextAndLooksTheSameInEveryFormat) {
    SKIP_WITHOUT("pdftoppm", "pdftotext", "rsvg-convert", tests::kChineseFont);
    for (const char* name : {"a.png", "a.pdf", "a.svg"})
        expectWritten(name, "--language zh_CN --size 960x540 --panels stage,sentence --from #30 --to #30");
    const QImage png(path("a.png"));
    outputOf("pdftoppm", {"-png", "-r", "72", "-singlefile", path("a.pdf"), path("pdf")});
    EXPECT_LT(difference(png, QImage(path("pdf.png"))), 4);
    outputOf("rsvg-convert", {path("a.svg"), "-o", path("svg.png")});
    EXPECT_LT(difference(png, QImage(path("svg.png"))), 4);

    expectWritten("story.pdf", "--language zh_CN");
    const QByteArray text = outputOf("pdftotext", {path("story.pdf"), "-"});
    for (const char* words : {"没有多数派，领导者什么也提交不了", "跟随者", "文件"})
        EXPECT_TRUE(text.contains(words)) << words << " in " << text.constData();
}

TEST_F(ExportTest, CharactersThatLookLikeRadicalsCanBeCopiedFromAPdf) {
    SKIP_WITHOUT("pdftotext", tests::kChineseFont);
    const QByteArray words = "一文用心见长门页，西民。";
    file = path("own.raft");
    QFile own(file);
    ASSERT_TRUE(own.open(QIODevice::WriteOnly));
    own.write(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3},
                  "actions": [{"at": 1000, "do": "bookmark", "caption": ")" +
              words + R"("}]})");
    own.close();
    expectWritten("story.pdf");
    expectWritten("picture.pdf", "--panels stage,sentence --from 1s --to 1s");

    for (const char* name : {"story.pdf", "picture.pdf"}) {
        const QByteArray text = outputOf("pdftotext", {path(name), "-"});
        EXPECT_TRUE(text.contains(words)) << text.constData();
    }
}

TEST_F(ExportTest, OnlyTheSentencesOfATableAreTranslated) {
    expectWritten("a.csv", "--language zh_CN");
    expectWritten("a.jsonl", "--language zh_CN");
    expectWritten("english.jsonl", "");
    const QByteArray table = outputOf("cat", {path("a.csv")});

    EXPECT_TRUE(table.contains("event,time,kind,server,"));
    EXPECT_TRUE(table.contains("成为任期 1 的领导者")) << table.constData();
    EXPECT_EQ(outputOf("cat", {path("a.jsonl")}), outputOf("cat", {path("english.jsonl")}));
}

TEST_F(ExportTest, ALanguageMayBeSpelledAsSystemsAndBrowsersDo) {
    const auto tableIn = [this](const std::string& language) {
        expectWritten("a.csv", ("--language " + language).c_str());
        return outputOf("cat", {path("a.csv")});
    };
    const QByteArray chinese = tableIn("zh_CN");
    for (const char* spelling : {"zh", "zh-CN", "zh-cn", "zh-Hans", "zh_CN.UTF-8"})
        EXPECT_EQ(tableIn(spelling), chinese) << spelling;
    EXPECT_EQ(tableIn("de_AT"), tableIn("de"));
    EXPECT_NE(tableIn("en-GB"), chinese);

    for (const char* other : {"zh_TW", "fr", "C", "nonsense"}) {
        const ProcessResult refused = write("b.csv", (std::string("--language ") + other).c_str());
        EXPECT_EQ(refused.status, 2) << other;
        EXPECT_TRUE(refused.errors.contains("zh_CN")) << refused.errors.constData();
    }
}

TEST_F(ExportTest, WithoutAChineseFontPicturesNameItAndPagesNeedNone) {
    SKIP_WITHOUT(tests::kPages);
    qputenv("FONTCONFIG_FILE", QByteArray(tests::dataFolder()) + "/no-fonts.conf");
    const ProcessResult picture = write("a.png", "--language zh_CN");
    expectWritten("a.html", "--language zh_CN");
    expectWritten("b.png", "--language de");
    qunsetenv("FONTCONFIG_FILE");

    EXPECT_EQ(picture.status, 2);
    EXPECT_TRUE(picture.errors.contains("sudo apt install fonts-noto-cjk")) << picture.errors.constData();
    EXPECT_FALSE(left().contains("a.png"));
}

TEST_F(ExportTest, WhatCommandsPrintIsEnglishOnAChineseSystem) {
    const QByteArray english = tests::run(QStringList{"simulate", file}).results;
    qputenv("LANGUAGE", "zh_CN");
    const QByteArray printed = tests::run(QStringList{"simulate", file}).results;
    qunsetenv("LANGUAGE");
    const ProcessResult refused = write("a.doc", "--language zh_CN");

    EXPECT_EQ(printed, english);
    EXPECT_TRUE(refused.errors.contains("allowed endings")) << refused.errors.constData();
}

TEST_F(ExportTest, ASymbolicLinkIsFollowed) {
    ASSERT_TRUE(QDir(folder.path()).mkdir("site"));
    QFile old(path("site/old.csv"));
    ASSERT_TRUE(old.open(QIODevice::WriteOnly));
    old.write("old");
    old.close();
    for (const char* target : {"site/old.csv", "site/new.csv"}) {
        QFile::remove(path("link.csv"));
        ASSERT_TRUE(QFile::link(QLatin1String(target), path("link.csv")));
        expectWritten("link.csv");
        EXPECT_EQ(QFileInfo(path("link.csv")).symLinkTarget(), path(target));
        EXPECT_GT(QFileInfo(path(target)).size(), 1'000) << target;
    }
    EXPECT_EQ(left(), QStringList({"link.csv", "site"}));
    EXPECT_EQ(QDir(path("site")).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot).size(), 2);
}

TEST_F(ExportTest, AVideoHasItsFramesAndShowsWhatThePainterDraws) {
    SKIP_WITHOUT("ffmpeg");
    expectWritten("a.mp4", "--to #40 --size 640x360 --fps 20 --event-time 0.1 --pause 0 --panels stage");
    const QList<QByteArray> stream =
        outputOf("ffprobe", {"-v", "error", "-count_frames", "-show_entries",
                             "stream=codec_name,width,height,nb_read_frames", "-of", "csv=p=0", path("a.mp4")})
            .trimmed()
            .split(',');
    EXPECT_EQ(stream, (QList<QByteArray>{"h264", "640", "360", "82"}));
    // Frame 2 × K shows the moment after K events.
    for (const int events : {0, 17, 40}) {
        const std::string place = "#" + std::to_string(events);
        expectWritten("still.png", ("--size 640x360 --from " + place + " --to " + place).c_str());
        outputOf("ffmpeg", {"-v", "error", "-y", "-i", path("a.mp4"), "-vf",
                            QStringLiteral("select=eq(n\\,%1)").arg(2 * events), "-frames:v", "1", path("frame.png")});
        EXPECT_LT(difference(QImage(path("still.png")), QImage(path("frame.png"))), 2.5) << events;
    }
    expectWritten("a.webm", "--to #10 --size 320x180 --fps 10");
    expectWritten("a.gif", "--to #10 --size 320x180 --fps 10");
    EXPECT_TRUE(
        outputOf("ffprobe", {"-v", "error", "-show_entries", "stream=codec_name", path("a.webm")}).contains("vp9"));
}

TEST_F(ExportTest, AVideoBecomesSmallerUntilItFits) {
    SKIP_WITHOUT("ffmpeg");
    file = scenario("stormy-minute");
    expectWritten("large.gif", "--to 3s --size 960x540 --fps 10 --speed 1/4");
    ASSERT_GT(QFileInfo(path("large.gif")).size(), 1'000'000);

    expectWritten("small.gif", "--to 3s --size 960x540 --fps 10 --speed 1/4 --below 1");

    EXPECT_LE(QFileInfo(path("small.gif")).size(), 1'000'000);
}

TEST_F(ExportTest, VectorsLookTheSameElsewhereAndTheirTextIsText) {
    SKIP_WITHOUT("pdftoppm", "pdftotext", "rsvg-convert");
    expectWritten("a.png", "--size 960x540 --from #30 --to #30");
    expectWritten("a.pdf", "--size 960x540 --from #30 --to #30");
    expectWritten("a.svg", "--size 960x540 --from #30 --to #30");
    const QImage png(path("a.png"));
    outputOf("pdftoppm", {"-png", "-r", "72", "-singlefile", path("a.pdf"), path("pdf")});
    EXPECT_LT(difference(png, QImage(path("pdf.png"))), 4);
    EXPECT_TRUE(outputOf("pdftotext", {path("a.pdf"), "-"}).contains("follower"));
    QFile svg(path("a.svg"));
    ASSERT_TRUE(svg.open(QIODevice::ReadOnly));
    const QByteArray text = svg.readAll();
    EXPECT_TRUE(text.contains("<title>S1, ")) << "things have their names";
    EXPECT_TRUE(text.contains("width=\"960\" height=\"540\""));
    outputOf("rsvg-convert", {path("a.svg"), "-o", path("svg.png")});
    EXPECT_LT(difference(png, QImage(path("svg.png"))), 6) << "without the font, too";
}

TEST_F(ExportTest, TheLayoutIsThatOfTheFileUnlessOneIsChosen) {
    const auto hasRows = [this](const char* name, const std::string& options) {
        expectWritten(name, ("--text letters --panels stage --from #60 --to #60 " + options).c_str());
        QFile svg(path(name));
        return svg.open(QIODevice::ReadOnly) && svg.readAll().contains(">index</text>");
    };
    file = scenario("minority-leader");
    EXPECT_FALSE(hasRows("a.svg", ""));
    EXPECT_TRUE(hasRows("b.svg", "--layout rows"));
    file = scenario("figure-7");
    EXPECT_TRUE(hasRows("c.svg", ""));
    EXPECT_FALSE(hasRows("d.svg", "--layout ring"));
    EXPECT_TRUE(write("e.svg", "--layout table").errors.contains("ring, rows"));
}

TEST_F(ExportTest, AnSvgLooksTheSameInProgramsThatLackTheFont) {
    SKIP_WITHOUT("rsvg-convert");
    expectWritten("a.png", "--size 960x540 --from #30 --to #30");
    expectWritten("a.svg", "--size 960x540 --from #30 --to #30");
    QFile svg(path("a.svg"));
    ASSERT_TRUE(svg.open(QIODevice::ReadOnly));
    const QByteArray text = svg.readAll();
    EXPECT_FALSE(text.contains("<text"));
    EXPECT_TRUE(text.contains("aria-label=\"follower\"")) << "for screen readers";
    EXPECT_LT(text.size(), 400'000);
    outputOf("rsvg-convert", {path("a.svg"), "-o", path("svg.png")});
    EXPECT_LT(difference(QImage(path("a.png")), QImage(path("svg.png"))), 1.5);
    expectWritten("letters.svg", "--text letters --from #30 --to #30");
    QFile letters(path("letters.svg"));
    ASSERT_TRUE(letters.open(QIODevice::ReadOnly));
    EXPECT_TRUE(letters.readAll().contains(">follower</text>"));
    expectWritten("charts.svg", "--panels charts --to 10s");
    QFile charts(path("charts.svg"));
    ASSERT_TRUE(charts.open(QIODevice::ReadOnly));
    EXPECT_FALSE(charts.readAll().contains("<text"));
}

TEST_F(ExportTest, AnSvgOfSeveralPartsLooksTheSameInQtAndLibrsvg) {
    SKIP_WITHOUT("rsvg-convert");
    file = scenario("figure-8");
    for (const char* options :
         {"--size 960 --content figure --branch all --legend", "--size 960x540 --panels stage,logs,spaceTime"}) {
        expectWritten("a.png", options);
        expectWritten("a.svg", options);
        const QImage expected(path("a.png"));
        QImage inQt(expected.size(), QImage::Format_RGB32);
        inQt.fill(Qt::white);
        QPainter painter(&inQt);
        QSvgRenderer(path("a.svg")).render(&painter);
        outputOf("rsvg-convert", {path("a.svg"), "-o", path("svg.png")});

        EXPECT_EQ(outputOf("grep", {"-o", "<svg", path("a.svg")}), "<svg\n");
        EXPECT_LT(difference(inQt, QImage(path("svg.png"))), 1.5) << options;
        EXPECT_LT(difference(expected, inQt), 4) << options;
    }
}

TEST_F(ExportTest, APictureForPaperIsGreyAndMeasuredInMillimetres) {
    SKIP_WITHOUT("pdffonts", "pdfinfo", "pdftotext");
    const char* options = "--size 160x90mm --theme paper --panels stage,sentence,logs --from #60 --to #60";
    for (const char* name : {"a.png", "a.svg", "a.pdf"})
        expectWritten(name, options);
    const QImage png(path("a.png"));
    EXPECT_EQ(png.size(), QSize(1890, 1063)) << "300 dots an inch";
    EXPECT_NEAR(png.dotsPerMeterX(), 11'811, 2);
    EXPECT_TRUE(png.allGray());
    QFile svg(path("a.svg"));
    ASSERT_TRUE(svg.open(QIODevice::ReadOnly));
    EXPECT_TRUE(svg.readAll().contains("width=\"160mm\" height=\"90mm\""));
    EXPECT_TRUE(outputOf("pdfinfo", {path("a.pdf")}).contains("454 x 255 pts")) << "160 mm in points";
    expectWritten("outlines.pdf", "--text outlines --size 80x60mm --theme paper --from #60 --to #60");
    EXPECT_TRUE(outputOf("pdftotext", {path("outlines.pdf"), "-"}).trimmed().isEmpty());
    EXPECT_FALSE(outputOf("pdffonts", {path("outlines.pdf")}).contains("Inter"));
    expectWritten("story.pdf", "--theme paper");
}

TEST_F(ExportTest, AVideoHasTheRequestedDuration) {
    SKIP_WITHOUT("ffmpeg");
    const auto secondsOf = [this](const char* name) {
        return outputOf("ffprobe", {"-v", "error", "-show_entries", "format=duration", "-of", "csv=p=0", path(name)})
            .trimmed()
            .toDouble();
    };
    expectWritten("a.mp4", "--length 15 --size 320x180 --fps 10");
    EXPECT_NEAR(secondsOf("a.mp4"), 15, 0.01);
    expectWritten("b.mp4", "--length 20 --event-time 1 --to #40 --size 320x180 --fps 10");
    EXPECT_NEAR(secondsOf("b.mp4"), 20, 0.01);
    const ProcessResult ran = write("c.mp4", "--length 1 --size 320x180");
    EXPECT_EQ(ran.status, 2);
    EXPECT_TRUE(ran.errors.contains("--length: this stretch cannot have that length; allowed: "))
        << ran.errors.constData();
}

TEST_F(ExportTest, ASeriesHasAPictureForEachBookmarkOrEvent) {
    const ProcessResult ran = write("step-%d.png", "--every event --from #3 --to #13 --size 320x180");
    EXPECT_EQ(ran.status, 0) << ran.errors.constData();
    EXPECT_EQ(ran.lines().size(), 11);
    EXPECT_EQ(left().size(), 11);
    EXPECT_TRUE(QFileInfo::exists(path("step-01.png")));
    EXPECT_NE(QImage(path("step-01.png")), QImage(path("step-11.png")));
}

TEST_F(ExportTest, AStoryboardTellsTheStoryOnPaper) {
    SKIP_WITHOUT("pdftotext");
    expectWritten("a.pdf");
    const QByteArray text = outputOf("pdftotext", {"-layout", path("a.pdf"), "-"});
    EXPECT_TRUE(text.contains("A leader without a majority"));
    EXPECT_TRUE(text.contains("Election timeout"));
    for (const char* part : {"x=9 is on two of five servers", "event 47", "§5.3"})
        EXPECT_TRUE(text.contains(part)) << part << text.constData();
}

TEST_F(ExportTest, DataIsWhatTheCommandLinePrints) {
    expectWritten("a.jsonl");
    const ProcessResult printed = tests::run(QStringList{"simulate", file, "--json"});
    QFile lines(path("a.jsonl"));
    ASSERT_TRUE(lines.open(QIODevice::ReadOnly));
    EXPECT_EQ(lines.readAll(), printed.results);
    expectWritten("a.csv");
    QFile table(path("a.csv"));
    ASSERT_TRUE(table.open(QIODevice::ReadOnly));
    EXPECT_EQ(table.readAll().count("\r\n"), printed.lines().size() + 1);
    expectWritten("clients.csv", "--content clients");
    expectWritten("a.json");
    QFile state(path("a.json"));
    ASSERT_TRUE(state.open(QIODevice::ReadOnly));
    EXPECT_EQ(state.readAll(), tests::run(QStringList{"simulate", file, "--check", "--state"}).results);
}

TEST_F(ExportTest, BadArgumentsAreReportedAndNoFileIsLeftBehind) {
    SKIP_WITHOUT("ffmpeg");
    const std::tuple<const char*, const char*, const char*> rows[] = {
        {"a.doc", "", "allowed endings: .html, .mp4"},
        {"a.mp4", "--size 641x360", "--size: 641x360 is not a valid video size; allowed: even numbers"},
        {"a.png", "--size big", "--size: \"big\"; allowed: such as 1920x1080"},
        {"a.png", "--from #9000", "--from: the run ends before that; allowed: up to #"},
        {"a.png", "--from #9 --to #3", "--to: this is before the start"},
        {"a.png", "--branch other", "--branch: there is no branch \"other\"; allowed: main"},
        {"a.png", "--branch all", "--branch: this export shows one branch; allowed: the name of one"},
        {"a.png", "--content slides", "--content: this file cannot hold several slides; allowed: .pptx, .pdf"},
        {"a.pptx", "--size 800x600", "--size: slides cannot have this size; allowed: pixels in 16:9"},
        {"a.pdf", "--notes", "--notes: this has no effect for"},
        {"a-%d.mp4", "--length 20", "--length: this has no effect here"},
        {"a.mp4", "--content figure", "--content: a figure is a picture; allowed endings: .png"},
        {"a.pdf", "--legend", "--legend: only a picture has a legend"},
        {"a.png", "--panels stage,moon", "--panels: \"stage,moon\"; allowed: charts, or some of title, stage"},
        {"a.html", "--speed fast", "--speed: \"fast\"; allowed: 1/500 to 100"},
        {"none/a.png", "", "there is no such folder"},
        {"a.png", "--from 1s --from soon", "--from: \"soon\"; allowed:"},
        {"a.html", "--fps 5", "--fps: this has no effect for"},
        {"a.csv", "--panels logs", "--panels: this has no effect for"},
        {"a.pdf", "--size 1000x300", "--size: a storyboard is as large as its paper"},
        {"a.gif", "--fps 60", "--fps: this is too fast for a GIF; allowed: 1 to 50"},
        {"a.mp4", "--panels charts", "--panels: charts are exported on their own"},
        {"a.mp4", "--size 160x90mm", "--size: a video is measured in pixels"},
        {"a.png", "--size 9x9mm",
         "--size: not a valid size for a picture on paper; allowed: 40 to 1000 mm wide, and at most 1000 mm high"},
        {"a.png", "--size 12.5x9", "--size: \"12.5x9\"; allowed: such as 1920x1080"},
        {"a.html", "--theme paper", "--theme: a page is for screens; allowed: light, dark"},
        {"a.png", "--text letters", "--text: this has no effect for"},
        {"a.mp4", "--content states", "--content: this is for data files; allowed for a video: story, everything"},
        {"a.csv", "--content story", "--content: this is for videos; allowed for data: events, clients, states, etcd"},
        {"a.mp4", "--content story --pause 1", "--content: a story gives each text and event its own time"},
        {"a.mp4", "--preview #900", "--preview: the run ends before that"},
        {"a.png", "--preview #9", "--preview: this has no effect for"},
        {"a.png", "--size 100", "--size: 100 is not a valid picture size; allowed: 160 to 16384 pixels wide"},
    };
    for (const auto& [name, options, expected] : rows) {
        const ProcessResult ran = write(name, options);
        EXPECT_EQ(ran.status, 2) << name << options;
        EXPECT_TRUE(ran.errors.contains(expected)) << ran.errors.constData();
        EXPECT_EQ(ran.errors.count('\n'), 1);
        EXPECT_TRUE(ran.results.isEmpty());
    }
    EXPECT_EQ(left(), QStringList());
    EXPECT_TRUE(tests::run("export x.raft").errors.contains("there is no such file; allowed: the path of a file"));
}

TEST_F(ExportTest, ARunOfAMillionEventsIsWrittenOrRefusedWithAReason) {
    SKIP_WITHOUT(tests::kPages, "ffmpeg");
    QFile long_(path("long.raft"));
    ASSERT_TRUE(long_.open(QIODevice::WriteOnly));
    long_.write(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 5, "seed": 7, "load": 20},
                    "bookmarks": [{"event": 1000000, "caption": "The end"}]})");
    long_.close();
    file = path("long.raft");
    expectWritten("a.html");
    expectWritten("a.png", "--from #1000000");
    expectWritten("a.csv", "--from #999900");
    const ProcessResult video = write("a.mp4", "--content everything");
    EXPECT_TRUE(video.errors.contains("more than 432000 frames; allowed: a higher speed")) << video.errors.constData();
    const ProcessResult storyboard = write("a.pdf", "--every event");
    EXPECT_TRUE(storyboard.errors.contains("allowed: at most 2000; show a shorter stretch"))
        << storyboard.errors.constData();
    EXPECT_EQ(left(), QStringList({"a.csv", "a.html", "a.png", "long.raft"}));
}

TEST_F(ExportTest, ExistingFilesStayUnlessEverythingIsWritten) {
    QFile::copy(file, path("run.json"));
    file = path("run.json");
    const ProcessResult itself = write("run.json");
    EXPECT_EQ(itself.status, 2);
    EXPECT_TRUE(itself.errors.contains("this is the file that holds the run itself")) << itself.errors.constData();
    EXPECT_EQ(tests::run({"check", file}).status, 0);
    QFile first(path("s-1.png"));
    ASSERT_TRUE(first.open(QIODevice::WriteOnly));
    first.write("precious");
    first.close();
    ASSERT_TRUE(QDir(folder.path()).mkdir("s-2.png"));
    const ProcessResult series = write("s-%d.png", "--size 320x180");
    EXPECT_EQ(series.status, 2);
    EXPECT_TRUE(series.errors.contains("s-2.png: this is a folder")) << series.errors.constData();
    ASSERT_TRUE(first.open(QIODevice::ReadOnly));
    EXPECT_EQ(first.readAll(), "precious");
    EXPECT_EQ(left(), QStringList({"run.json", "s-1.png", "s-2.png"}));
}

TEST_F(ExportTest, ChartsShowTheRunUpToTheMoment) {
    expectWritten("early.png", "--panels charts --to #30 --size 640x360");
    expectWritten("late.png", "--panels charts --to 10s --size 640x360");
    const QImage early(path("early.png"));
    EXPECT_NE(early, QImage(path("late.png")));
    EXPECT_EQ(early.pixelColor(639, 180), early.pixelColor(0, 180)) << "no edge is left empty";
    expectWritten("late.svg", "--panels charts --to 10s --size 640x360 --text letters");
    QFile svg(path("late.svg"));
    ASSERT_TRUE(svg.open(QIODevice::ReadOnly));
    const QByteArray text = svg.readAll();
    EXPECT_TRUE(text.contains("@font-face")) << "it looks the same elsewhere";
    EXPECT_LT(text.indexOf("@font-face"), text.indexOf("<text"));
}

/// A stand-in for ffmpeg.
class FakeEncoder {
public:
    explicit FakeEncoder(const QByteArray& script) {
        QFile file(folder_.filePath("ffmpeg"));
        EXPECT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(script);
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        qputenv("PATH", folder_.path().toLocal8Bit() + ":" + before_);
    }
    ~FakeEncoder() { qputenv("PATH", before_); }
    FakeEncoder(const FakeEncoder&) = delete;
    FakeEncoder& operator=(const FakeEncoder&) = delete;

private:
    QTemporaryDir folder_;
    QByteArray before_ = qgetenv("PATH");
};

TEST_F(ExportTest, AVideoDeclaresItsColoursWithoutRequestingConversion) {
    SKIP_WITHOUT("ffmpeg");
    expectWritten("a.mp4", "--to #5 --size 320x180 --fps 10");
    EXPECT_EQ(outputOf("ffprobe",
                       {"-v", "error", "-show_entries", "stream=color_range,color_space,color_transfer,color_primaries",
                        "-of", "csv=p=0", path("a.mp4")})
                  .trimmed(),
              "tv,bt709,bt709,bt709");
    // Newer versions of ffmpeg treat output options as a request to convert.
    const FakeEncoder writing(("#!/bin/sh\ncat >/dev/null\necho \"$@\" >" + path("arguments") +
                               "\nfor last; do :; done\necho video >\"$last\"\n")
                                  .toLocal8Bit());
    for (const char* name : {"b.mp4", "b.webm"}) {
        expectWritten(name, "--to #5 --size 320x180 --fps 10");
        QFile arguments(path("arguments"));
        ASSERT_TRUE(arguments.open(QIODevice::ReadOnly));
        const QByteArray text = arguments.readAll();
        EXPECT_TRUE(text.contains("setparams=")) << text.constData();
        EXPECT_FALSE(text.contains("-colorspace")) << text.constData();
    }
}

TEST_F(ExportTest, AnFfmpegWithoutX264TakesAnotherEncoder) {
    const FakeEncoder other(
        "#!/bin/sh\ncase \"$*\" in *libx264*) echo \"Unknown encoder 'libx264'\" >&2; exit 1;; esac\n"
        "cat >/dev/null\nfor last; do :; done\necho \"$@\" >\"$last\"\n");
    expectWritten("a.mp4", "--to #5 --size 320x180 --fps 10");
    QFile video(path("a.mp4"));
    ASSERT_TRUE(video.open(QIODevice::ReadOnly));
    EXPECT_TRUE(video.readAll().contains("libopenh264"));
}

TEST_F(ExportTest, AnFfmpegWithoutH264PointsToWebm) {
    const FakeEncoder other("#!/bin/sh\necho \"Unknown encoder\" >&2\necho 'Error opening output files' >&2\nexit 1\n");
    const ProcessResult ran = write("a.mp4", "--to #5 --size 320x180 --fps 10");
    EXPECT_EQ(ran.status, 2);
    EXPECT_TRUE(ran.errors.contains("no encoder for H.264; export a .webm")) << ran.errors.constData();
    EXPECT_EQ(left(), QStringList());
}

// ShiViz refuses a host whose own clock does not begin at 1 and rise by 1, or a clock that is ahead of its host.
TEST_F(ExportTest, ShivizClocksOfAnExportedRangeBeginAtOne) {
    expectWritten("a.log", "--from #30");
    QFile log(path("a.log"));
    ASSERT_TRUE(log.open(QIODevice::ReadOnly));
    const QList<QByteArray> lines = log.readAll().split('\n');
    QMap<QString, int> counts;
    for (qsizetype i = 2; i + 1 < lines.size(); i += 2) {
        const qsizetype space = lines[i].indexOf(' ');
        const QString host = QString::fromUtf8(lines[i].first(space));
        const QJsonObject clock = QJsonDocument::fromJson(lines[i].sliced(space)).object();
        ASSERT_EQ(clock[host].toInt(), ++counts[host]) << lines[i].constData();
        for (const QString& other : clock.keys())
            ASSERT_LE(clock[other].toInt(), counts[other]) << lines[i].constData();
    }
    EXPECT_EQ(counts.size(), 5);
}

TEST_F(ExportTest, ATraceForEtcdBeginsWhereTheRunBegins) {
    const ProcessResult ran = write("a.jsonl", "--content etcd --from #30");
    EXPECT_EQ(ran.status, 2);
    EXPECT_TRUE(ran.errors.contains("has to begin where the run begins")) << ran.errors.constData();
    EXPECT_EQ(left(), QStringList());
    expectWritten("a.jsonl", "--content etcd");
}

TEST_F(ExportTest, AnEncoderThatDiesLeavesNothingBehind) {
    QFile old(path("a.mp4"));
    ASSERT_TRUE(old.open(QIODevice::WriteOnly));
    old.write("an older video");
    old.close();
    {
        const FakeEncoder dying("#!/bin/sh\nhead -c 3000000 >/dev/null\necho 'no more room' >&2\nkill -9 $$\n");
        const ProcessResult ran = write("a.mp4");
        EXPECT_EQ(ran.status, 2);
        EXPECT_TRUE(ran.errors.contains("no more room")) << ran.errors.constData();
    }
    EXPECT_EQ(left(), QStringList("a.mp4"));
    ASSERT_TRUE(old.open(QIODevice::ReadOnly));
    EXPECT_EQ(old.readAll(), "an older video");
    const QByteArray before = qgetenv("PATH");
    qputenv("PATH", folder.path().toLocal8Bit());
    const ProcessResult missing = write("b.mp4");
    qputenv("PATH", before);
    EXPECT_TRUE(missing.errors.contains("apt install ffmpeg")) << missing.errors.constData();
}

TEST_F(ExportTest, AnInterruptedExportLeavesNothingBehind) {
    SKIP_WITHOUT("ffmpeg");
    for (const int milliseconds : {50, 400, 1'500}) {
        QProcess process;
        process.start(QString::fromLocal8Bit(tests::program()),
                      {"export", file, "-o", path("a.mp4"), "--size", "3840x2160", "--event-time", "5"});
        ASSERT_TRUE(process.waitForStarted());
        EXPECT_FALSE(process.waitForFinished(milliseconds));
        process.terminate();
        ASSERT_TRUE(process.waitForFinished(tests::kPatience));
        EXPECT_EQ(left(), QStringList()) << milliseconds;
    }
}

/// A long export that runs until it is killed or this object is destroyed.
class LongExport {
public:
    explicit LongExport(const QString& folder) {
        QFile run(folder + "/long.raft");
        EXPECT_TRUE(run.open(QIODevice::WriteOnly));
        run.write(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 5, "load": 20},
                      "bookmarks": [{"event": 1000000, "caption": "The end"}]})");
        run.close();
        process_.start(QString::fromLocal8Bit(tests::program()),
                       {"export", run.fileName(), "-o", folder + "/long.csv"});
        const auto isAtWork = [&] {
            return !QDir(folder).entryList({".raftarium-*"}, QDir::Dirs | QDir::Hidden).isEmpty();
        };
        while (!isAtWork() && !process_.waitForFinished(10)) {
        }
        EXPECT_TRUE(isAtWork()) << process_.readAllStandardError().constData();
    }
    ~LongExport() {
        process_.terminate();
        process_.waitForFinished();
    }
    LongExport(const LongExport&) = delete;
    LongExport& operator=(const LongExport&) = delete;
    void kill() {
        process_.kill();
        EXPECT_TRUE(process_.waitForFinished(tests::kPatience));
    }

private:
    QProcess process_;
};

TEST_F(ExportTest, LeftoversOfAKilledExportAreRemovedByTheNextOne) {
    LongExport(folder.path()).kill();
    ASSERT_EQ(left().size(), 2) << "a hidden folder beside the run: " << left().join(' ').toStdString();

    expectWritten("a.json");

    EXPECT_EQ(left(), QStringList({"a.json", "long.raft"}));
}

TEST_F(ExportTest, ARunningExportKeepsItsTemporaryFiles) {
    {
        const LongExport running(folder.path());

        expectWritten("a.json");

        EXPECT_EQ(left().size(), 3) << left().join(' ').toStdString();
    }
    EXPECT_EQ(left(), QStringList({"a.json", "long.raft"}));
}

TEST_F(ExportTest, FoldersLeftByEarlierVersionsAreRemovedAfterAnIdleHour) {
    for (const char* name : {".raftarium-abcdef", ".raftarium-ghijkl", "raftarium-mnopqr"})
        ASSERT_TRUE(QDir(folder.path()).mkdir(name));
    for (const char* name : {".raftarium-abcdef", "raftarium-mnopqr"})
        outputOf("touch", {"-d", "2 hours ago", path(name)});

    expectWritten("a.json");

    EXPECT_EQ(left(), QStringList({".raftarium-ghijkl", "a.json", "raftarium-mnopqr"}));
}

TEST_F(ExportTest, AWriteProtectedFileIsNotReplaced) {
    QFile mine(path("a.csv"));
    ASSERT_TRUE(mine.open(QIODevice::WriteOnly));
    mine.write("mine");
    mine.close();
    ASSERT_TRUE(mine.setPermissions(QFile::ReadOwner));

    const ProcessResult ran = write("a.csv");

    EXPECT_EQ(ran.status, 2);
    EXPECT_EQ(ran.errors, "raftarium: " + path("a.csv").toLocal8Bit() + ": permission denied\n");
    ASSERT_TRUE(mine.open(QIODevice::ReadOnly));
    EXPECT_EQ(mine.readAll(), "mine");
    EXPECT_EQ(left(), QStringList("a.csv"));
}

TEST_F(ExportTest, AFullDiskIsReportedAndNoFileIsLeftBehind) {
    SKIP_WITHOUT(tests::kPages, "ffmpeg");
    const pid_t child = ::fork();
    ASSERT_GE(child, 0);
    if (child == 0) {
        if (!tests::mountSmallDisk(folder.path().toStdString()))
            ::_exit(tests::kMayNotMount);
        file = scenario("stormy-minute");
        const std::pair<const char*, const char*> exports[] = {
            {"a.html", ""}, {"a.png", ""}, {"a.csv", ""}, {"a.jsonl", ""}, {"a.mp4", "--to #300 --size 640x360"}};
        for (const auto& [name, options] : exports) {
            const ProcessResult ran = write(name, options);
            const QByteArray told = "raftarium: " + path(name).toLocal8Bit() + ": the disk is full\n";
            if (ran.status != 2 || ran.errors != told || !left().isEmpty()) {
                std::fprintf(stderr, "%s: status %d, %s", name, ran.status, ran.errors.constData());
                ::_exit(1);
            }
        }
        ::_exit(0);
    }
    int status = 0;
    ::waitpid(child, &status, 0);
    if (WEXITSTATUS(status) == tests::kMayNotMount)
        GTEST_SKIP() << "no disk may be mounted here";
    EXPECT_EQ(WEXITSTATUS(status), 0);
}

} // namespace
