// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/Slideshow.h"
#include "raftcore/files/ScenarioFile.h"
#include "widgets/export/LectureVideo.h"
#include "widgets/shipped/Shipped.h"

#include <gtest/gtest.h>

// Slides, and the frames that lead to them.

namespace raftarium {

class Slideshows : public testing::Test {
protected:
    static bool always(double /*share*/) { return true; }

    /// Ring, rows with two endings, a text slide, and the ring again.
    static raft::Lecture mixed() {
        const auto example = [](const char* title, const char* scenario) {
            return raft::withStepsOfCaptions({title, shippedScenario(scenario).value()});
        };
        return {"Mixed",
                {example("Ring", "leader-crash"),
                 example("Rows", "figure-8"),
                 {.title = "Text", .slide = raft::TextSlide{{"- A point"}}},
                 example("Ring again", "minority-leader")}};
    }

    static QImage afresh(const IllustratedSheet& picture) {
        return SheetSurface(kSize).draw(picture.sheet, picture.illustrations);
    }

    /// The greatest difference in one colour of one pixel.
    static int distance(const QImage& one, const QImage& other) {
        int most = 0;
        for (int y = 0; y < one.height(); ++y) {
            const uchar* a = one.constScanLine(y);
            const uchar* b = other.constScanLine(y);
            const qsizetype bytes = std::memcmp(a, b, one.bytesPerLine()) == 0 ? 0 : one.bytesPerLine();
            for (qsizetype i = 0; i < bytes; ++i)
                most = std::max(most, std::abs(a[i] - b[i]));
        }
        return most;
    }

    /// The frames that are drawn afresh come in the opposite order, so that they have a different past.
    static void expectIndependentFrames(const Film& film) {
        // Of 255. Qt smooths an edge a little differently if only a part of its shape is painted.
        constexpr int kRounding = 8;
        std::vector<IllustratedSheet> expected(film.size());
        for (std::size_t i = film.size(); i-- > 0;)
            expected[i] = film[i].picture();
        SheetSurface surface(kSize);
        for (std::size_t i = 0; i < film.size(); ++i) {
            const IllustratedSheet frame = film[i].picture();
            EXPECT_LE(distance(surface.draw(frame.sheet, frame.illustrations), afresh(expected[i])), kRounding)
                << i << " of " << film.size();
        }
    }

    static constexpr QSize kSize{960, 540};
};

TEST_F(Slideshows, AFrameOfAVideoEqualsItsMomentDrawnAfresh) {
    const ExportFormat& format = *formatOf("a.mp4");
    for (const scene::Parts& parts :
         {format.parts, {scene::Part::stage, scene::Part::sentence, scene::Part::logs, scene::Part::strip}}) {
        const ExportSettings settings{.size = kSize, .rate = 3, .parts = parts};
        LectureVideo video;
        ASSERT_TRUE(video.plan(mixed(), settings, format, always));
        const Film film = filmOf(video.clips(), settings, format);

        EXPECT_GT(film.size(), 50U);
        expectIndependentFrames(film);
    }
}

TEST_F(Slideshows, AnActionOfTheStoryAppearsAtOnce) {
    const raft::Scenario run =
        raft::readScenario(R"({"format": "raftarium", "version": "1.5", "cluster": {"servers": 3},
        "actions": [{"do": "timeout", "server": 2}, {"at": 200, "do": "stop", "server": 2}], "ends": {"main": 80}})")
            .value();
    Slideshow show({}, kSize);
    ASSERT_TRUE(show.add(run, TitleSlide::never, always));
    const auto crash = std::ranges::find_if(
        show.slides(), [](const Slide& each) { return each.name.find("crashes") != std::string::npos; });
    ASSERT_NE(crash, show.slides().end());
    EXPECT_FALSE(crash->moves());
    EXPECT_TRUE(std::next(crash)->moves());
}

TEST_F(Slideshows, AClipLeadsFromTheLastStillToItsOwnInAFewSeconds) {
    constexpr int kRate = 3;
    Slideshow show({}, kSize);
    ASSERT_TRUE(show.add(mixed(), TitleSlide::never, always));
    std::size_t longest = 0;
    for (std::size_t i = 1; i < show.slides().size(); ++i) {
        const Film clip = show.clip(i, kRate);
        EXPECT_TRUE(afresh(clip.front().picture()) == afresh(show.clip(i - 1, kRate).back().picture())) << i;
        EXPECT_TRUE(afresh(clip.back().picture()) == afresh(show.still(i))) << i;
        expectIndependentFrames(clip);
        longest = std::max(longest, lengthOf(clip));
    }
    EXPECT_GT(longest, 3U * kRate);
    EXPECT_LE(longest, 12U * kRate);
}

TEST_F(Slideshows, AnotherEndingPlaysFromWhereItParts) {
    Slideshow show({.branch = kAllBranches}, kSize);
    ASSERT_TRUE(show.add(shippedScenario("figure-8").value(), TitleSlide::never, always));
    const Slide& last = show.slides().at(4);

    EXPECT_EQ(last.from, last.run->source->timeline().tree().branches().at(1).fork);
    EXPECT_LT(last.from, show.slides()[3].moment.events);
    EXPECT_TRUE(last.moves());
}

TEST_F(Slideshows, NoQuestionComesAfterALaterMomentOfItsRun) {
    std::vector<ExportSubject> subjects;
    for (const raft::Lesson& lesson : shippedLessons())
        subjects.emplace_back(*lessonStops(lesson.number).at(0).lesson);
    for (const QString& name : shippedLectureNames())
        subjects.emplace_back(shippedLecture(name));
    int questions = 0;
    for (const ExportSubject& subject : subjects) {
        Slideshow show({}, kSize);
        ASSERT_TRUE(show.add(subject, TitleSlide::always, always));
        std::map<const SlideRun*, raft::EventIndex> seen;
        for (const Slide& slide : show.slides()) {
            questions += slide.view.isAsking ? 1 : 0;
            EXPECT_FALSE(slide.view.isAsking && slide.moment.events < seen[slide.run])
                << slide.title << ": " << slide.name;
            seen[slide.run] = std::max(seen[slide.run], slide.moment.events);
        }
    }
    EXPECT_GT(questions, 100);
}

} // namespace raftarium
