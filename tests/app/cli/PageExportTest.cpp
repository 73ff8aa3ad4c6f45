// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/app/cli/ExportFixture.h"
#include "tests/support/window/WebFolder.h"

// Pages through the real program: what is in them, and what happens while the browser's program is not there.

namespace tests {
namespace {

TEST_F(ExportTest, APageIsOneSmallFileThatMakesNoRequests) {
    SKIP_WITHOUT(kPages);
    expectWritten("a.html");
    QFile page(path("a.html"));
    ASSERT_TRUE(page.open(QIODevice::ReadOnly));
    const QByteArray text = page.readAll();
    EXPECT_LT(text.size(), 2'000'000);
    EXPECT_TRUE(text.contains("default-src 'none'"));
    // The embedded program is encoded in letters that can spell any word by chance.
    const QByteArray readable = text.first(text.indexOf(" id=\"program\""));
    for (const char* address : {"src=\"http", "href=", "url(http", "import("})
        EXPECT_FALSE(readable.contains(address)) << address;
    EXPECT_TRUE(text.contains("<figure><svg")) << "the storyboard, where scripts are switched off";
    EXPECT_TRUE(text.contains("It needs JavaScript"));
    EXPECT_FALSE(text.contains("{{")) << "a place that nothing was put in";
}

TEST_F(ExportTest, APageReadsTheSameWhateverEncodingAServerDeclares) {
    SKIP_WITHOUT(kPages);
    expectWritten("a.html", "--language de");
    QFile page(path("a.html"));
    ASSERT_TRUE(page.open(QIODevice::ReadOnly));
    const QByteArray text = page.readAll();
    EXPECT_TRUE(std::all_of(text.begin(), text.end(), [](char byte) { return byte > 0; })) << "it is ASCII";
    EXPECT_TRUE(text.contains("\\u00fc")) << "words of the program, as JSON has them";
    EXPECT_TRUE(text.contains("&#252;")) << "words of the storyboard";
    EXPECT_EQ(run({"check", path("a.html")}).status, 0);
}

TEST_F(ExportTest, EachStepOfALessonsPageHasItsPicture) {
    SKIP_WITHOUT(kPages);
    file = QDir(QString(resourcesFolder()) + "/lessons").entryInfoList({"07-*.md"}).value(0).filePath();
    expectWritten("a.html");
    QFile page(path("a.html"));
    ASSERT_TRUE(page.open(QIODevice::ReadOnly));
    const QByteArray text = page.readAll();
    EXPECT_GT(text.count("<figure>"), 10);
    EXPECT_EQ(text.count("<figure><svg"), text.count("<figure>"));
    EXPECT_LT(text.size(), 2'000'000);
}

/// Its program, scripts, styles and pictures are cut short.
TEST_F(ExportTest, APageOfAnEarlierVersionStillOpens) {
    const ProcessResult ran = run({"simulate", QString(dataFolder()) + "/page-d9b3f9b.html", "--quiet"});
    EXPECT_EQ(ran.status, 0) << ran.errors.constData();
    EXPECT_EQ(ran.summary("hash"), "10248a05ea748f93");
}

TEST_F(ExportTest, WithoutTheBrowsersProgramAPageSaysWhatToInstall) {
    const WebFolder empty;
    for (const ProcessResult& ran : {write("a.html"), run({"site", path("site")})}) {
        EXPECT_EQ(ran.status, 2);
        EXPECT_TRUE(ran.errors.startsWith("raftarium: To export pages, install clang, ")) << ran.errors.constData();
        EXPECT_EQ(ran.errors.count('\n'), 1);
    }
    EXPECT_EQ(left(), QStringList());
    expectWritten("a.png");
}

TEST_F(ExportTest, AfterAFailedBuildAPageNamesItsLog) {
    WebFolder web;
    const QString log = web.failBuild();
    const ProcessResult ran = write("a.html");
    EXPECT_EQ(ran.status, 2);
    EXPECT_TRUE(ran.errors.contains("failed. The file " + log.toUtf8())) << ran.errors.constData();
    EXPECT_EQ(left(), QStringList());
}

TEST_F(ExportTest, APageWaitsUntilTheBrowsersProgramIsBuilt) {
    WebFolder web;
    web.beginBuild();
    QProcess process;
    process.setReadChannel(QProcess::StandardError);
    process.start(program(), {"export", file, "-o", path("a.html")});
    ASSERT_TRUE(process.waitForReadyRead(kPatience));
    EXPECT_TRUE(process.readAll().contains("still being built"));
    EXPECT_FALSE(process.waitForFinished(500));

    web.endBuild();

    ASSERT_TRUE(process.waitForFinished(kPatience));
    EXPECT_EQ(process.exitCode(), 0);
    EXPECT_TRUE(WebFolder::hasNewProgram(path("a.html")));
}

} // namespace
} // namespace tests
