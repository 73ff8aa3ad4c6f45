// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Files.h"
#include "tests/app/cli/ExportFixture.h"

#include <QRegularExpression>
#include <QXmlStreamReader>

// Decks for PowerPoint, and a clip or a picture for each step. office_test.py gives them to other people's programs.

namespace tests {

class Decks : public ExportTest {
protected:
    void SetUp() override {
        SKIP_WITHOUT("unzip", "ffmpeg");
        file = scenario("figure-8");
    }

    void use(const std::string& content, const char* name) {
        file = path(name);
        ASSERT_TRUE(raft::saveFile(file.toStdString(), content));
    }
    [[nodiscard]] QStringList members(const char* pattern) const {
        return QString(outputOf("unzip", {"-Z1", path("a.pptx")})).split('\n').filter(QRegularExpression(pattern));
    }
    [[nodiscard]] QByteArray member(const QString& name) const {
        return outputOf("unzip", {"-p", path("a.pptx"), "ppt/" + name});
    }

    /// The text in each placeholder of a part.
    [[nodiscard]] QStringList placeholdersOf(const QString& name) const {
        QStringList texts;
        QXmlStreamReader xml(member(name));
        while (!xml.atEnd()) {
            if (xml.readNext() != QXmlStreamReader::StartElement)
                continue;
            if (xml.name() == u"ph")
                texts += QString();
            else if (xml.name() == u"t" && !texts.empty())
                texts.last() += xml.readElementText();
        }
        EXPECT_FALSE(xml.hasError()) << name.toStdString();
        return texts;
    }

    /// The first frame of a video, and its last.
    [[nodiscard]] static std::pair<QImage, QImage> endsOf(const QString& video, const QSize& size) {
        const QByteArray frames =
            outputOf("ffmpeg", {"-v", "error", "-i", video, "-f", "rawvideo", "-pix_fmt", "bgra", "-"});
        const qsizetype bytes = qsizetype{4} * size.width() * size.height();
        if (frames.size() < bytes)
            return {};
        const auto frameAt = [&](qsizetype offset) {
            return QImage(reinterpret_cast<const uchar*>(frames.constData() + offset), size.width(), size.height(),
                          QImage::Format_RGB32)
                .copy();
        };
        return {frameAt(0), frameAt(frames.size() - bytes)};
    }
};

TEST_F(Decks, EachStepPlaysByItselfAndRestsOnItsStill) {
    expectWritten("a.pptx", "--branch all --size 640x360 --fps 4");
    outputOf("unzip", {"-qj", path("a.pptx"), "ppt/media/*", "-d", path("media")});

    EXPECT_EQ(members(R"(slides/slide\d+.xml$)").size(), 6);
    EXPECT_EQ(members("mp4$").size(), 5);
    EXPECT_TRUE(placeholdersOf("slides/slide6.xml").value(1).startsWith("(e) The entry of term"));
    const QByteArray slide = member("slides/slide5.xml");
    EXPECT_TRUE(slide.contains("playFrom(0.0)") && slide.contains(R"(evt="onBegin")"));
    EXPECT_TRUE(slide.contains(R"(descr="S1, )")) << slide.constData();
    const QImage still(path("media/image5.png"));
    const auto [first, last] = endsOf(path("media/media5.mp4"), still.size());
    EXPECT_LT(difference(first, QImage(path("media/image4.png"))), 3);
    EXPECT_LT(difference(last, still), 3);
    EXPECT_GT(difference(first, still), 5);
}

TEST_F(Decks, AClipsPosterIsItsFirstFrameAndTheStillLiesOnTop) {
    expectWritten("a.pptx", "--size 320x180 --fps 2");
    outputOf("unzip", {"-qj", path("a.pptx"), "ppt/media/*", "-d", path("media")});

    const QImage poster(path("media/poster2.png"));
    EXPECT_LT(difference(endsOf(path("media/media2.mp4"), poster.size()).first, poster), 4);
    EXPECT_TRUE(member("slides/_rels/slide3.xml.rels").contains(R"(image" Target="../media/image2.png")"));
    const QByteArray slide = member("slides/slide3.xml");
    EXPECT_LT(slide.indexOf(R"(r:embed="poster")"), slide.indexOf(R"(r:embed="picture")"));
    EXPECT_TRUE(slide.contains(R"(<p:spTgt spid="5"/>)")) << "it appears when the clip ends";
}

TEST_F(Decks, HaveThePartsAndThePackingThatOtherProgramsExpect) {
    expectWritten("a.pptx", "--stills --size 320x180");

    EXPECT_EQ(members("(viewProps|tableStyles).xml").size(), 2);
    const QByteArray listing = outputOf("unzip", {"-v", path("a.pptx")});
    EXPECT_TRUE(listing.contains("Defl") && !listing.contains("Stored")) << listing.constData();
}

TEST_F(Decks, UsersTextStaysTextAndNotesComeOnlyOnRequest) {
    const QString odd = "</a:t> & {{timing}} %1 _x0041_ 日志";
    use(R"({"format": "raftarium", "version": "1.3", "cluster": {"servers": 3}, "title": "<b>\u0001\"", "actions": [
           {"at": 1, "do": "bookmark", "caption": ")" +
            odd.toStdString() + R"(", "notes": "<i>Ask\nthem"}]})",
        "in.raft");
    expectWritten("a.pptx", "--stills --notes");

    EXPECT_EQ(placeholdersOf("slides/slide2.xml"), QStringList({"<b> \"", odd}));
    EXPECT_FALSE(member("slides/slide2.xml").contains("_x0041_")) << "PowerPoint would show an A";
    EXPECT_EQ(placeholdersOf("notesSlides/notesSlide2.xml").value(1), "<i>Askthem");
    expectWritten("a.pptx", "--stills");
    EXPECT_EQ(members("notes"), QStringList());
}

TEST_F(Decks, WithoutFfmpegThereAreStillsAndThatIsSaid) {
    const QByteArray before = qgetenv("PATH");
    qputenv("PATH", folder.path().toLocal8Bit());
    const ProcessResult ran = write("a.pptx");
    qputenv("PATH", before);

    EXPECT_EQ(ran.status, 0);
    EXPECT_TRUE(ran.errors.contains("still pictures instead of clips") && ran.errors.contains("ffmpeg"))
        << ran.errors.constData();
    EXPECT_EQ(members("png$").size(), 4);
    EXPECT_EQ(members("mp4$").size(), 0);
    EXPECT_EQ(left(), QStringList("a.pptx"));
}

TEST_F(Decks, EachClipBeginsWhereTheLastOneEnded) {
    for (const QByteArray ending : {"mp4", "webm", "gif"}) {
        const ProcessResult ran = write(QByteArray("step-%d." + ending), "--to #50 --size 480x270 --fps 4");
        ASSERT_EQ(ran.lines().size(), 2) << ran.errors.constData();
        const auto one = endsOf(ran.lines()[0], {480, 270});
        const auto two = endsOf(ran.lines()[1], {480, 270});

        EXPECT_LT(difference(one.second, two.first), 2) << ending.constData();
        EXPECT_GT(difference(two.first, two.second), 4) << ending.constData();
    }
    EXPECT_EQ(raft::loadFile(path("step-1.gif").toStdString())->find("NETSCAPE"), std::string::npos)
        << "it must not loop";
}

TEST_F(Decks, ALectureHasAPictureForEachSlideAndKeepsItsOwn) {
    SKIP_WITHOUT("rsvg-convert");
    QImage red(40, 30, QImage::Format_RGB32);
    red.fill(Qt::red);
    ASSERT_TRUE(red.save(path("red.png")));
    use("# Week\n\n## Look\n\n![](red.png)\n\n## Run\n\nScenario **`figure-8`** (seed 7)\n", "in.md");
    expectWritten("a.pptx", "--stills --size 320x180");

    EXPECT_EQ(write("p-%d.png", "--size 320").lines().size(), members(R"(slides/slide\d+.xml$)").size());
    EXPECT_EQ(QImage(path("p-2.png")).pixelColor(160, 100), Qt::red);
    EXPECT_EQ(write("p-%d.svg", "--size 320").status, 0);
    EXPECT_EQ(QImage::fromData(outputOf("rsvg-convert", {path("p-2.svg")})).pixelColor(160, 100), Qt::red);
    EXPECT_EQ(QImage::fromData(member("media/image2.png")), red);
    expectWritten("a.pdf");
}

TEST_F(Decks, ARunWithoutCaptionsIsToldByItsStory) {
    use(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3, "seed": 1}, "actions": []})", "in.raft");
    expectWritten("a.pptx", "--stills --size 320x180 --to 1s");
    const qsizetype slides = members(R"(slides/slide\d+.xml$)").size();
    QString told;
    for (qsizetype i = 1; i <= slides; ++i)
        told += placeholdersOf(QString("slides/slide%1.xml").arg(i)).join('/') + "|";

    EXPECT_EQ(told.toStdString(),
              "S2 hears from no leader, and asks for votes in term 1.|S3 asks for votes in term 1, too.|"
              "S2 wins term 1 with the vote of S1.|S2 leads term 1.|");
    EXPECT_EQ(write("p-%d.png", "--size 320x180 --to 1s").lines().size(), slides);
}

TEST_F(Decks, OnlyATitleThatSomebodyGaveStandsOverEachSlide) {
    use(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3, "seed": 0}})", "in.raft");
    expectWritten("a.pptx", "--stills --size 320x180 --to 1s");
    EXPECT_TRUE(member("slides/slide1.xml").contains("<p:pic>")) << "it begins with a step";
    EXPECT_EQ(placeholdersOf("slides/slide2.xml").size(), 1);
    EXPECT_TRUE(member("slides/slide2.xml").contains(R"(<p:ph type="title"/>)")) << "for outlines and screen readers";

    expectWritten("a.pptx", "--stills --size 320x180 --to 1s --title Mine");
    EXPECT_EQ(placeholdersOf("slides/slide1.xml"), QStringList{"Mine"});
    EXPECT_EQ(placeholdersOf("slides/slide2.xml").value(0), "Mine");
}

TEST_F(Decks, AFirstSlideWithoutATitleBeforeItHasItsClip) {
    SKIP_WITHOUT("ffmpeg");
    use(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 0}, "ends": {"main": 8}})",
        "in.raft");
    expectWritten("a.pptx", "--size 320x180");
    EXPECT_TRUE(member("slides/slide1.xml").contains("videoFile"));
}

TEST_F(Decks, TheFigureOfAPartitionIsAPdfWithoutErrors) {
    SKIP_WITHOUT("pdftoppm");
    use(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3, "seed": 0}, "actions": [
           {"at": 306, "do": "partition", "groups": [[1]]}, {"at": 1054, "do": "stop", "server": 1},
           {"at": 1190, "do": "healAll"}, {"at": 1310, "do": "restart", "server": 1}], "ends": {"main": 126}})",
        "in.raft");
    expectWritten("a.pdf", "--content figure --size page");
    QProcess reader;
    reader.start("pdftoppm", {"-r", "30", path("a.pdf"), path("a")});
    ASSERT_TRUE(reader.waitForFinished(kPatience));
    EXPECT_EQ(reader.readAllStandardError(), "");
}

TEST_F(Decks, RivalsAreToldAndTheirFigureFitsOnAPage) {
    use(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 5, "seed": 1}, "actions": [
           {"at": 500, "do": "stop", "server": 4}]})",
        "in.raft");
    expectWritten("a.vtt", "--to 1200ms");
    expectWritten("a.png", "--to 1200ms --content figure --size column");

    EXPECT_NE(raft::loadFile(path("a.vtt").toStdString())->find("asks for votes in term 2, too."), std::string::npos);
    const QImage figure(path("a.png"));
    EXPECT_LT(85 * figure.height() / figure.width(), 230) << "millimetres";
}

} // namespace tests
