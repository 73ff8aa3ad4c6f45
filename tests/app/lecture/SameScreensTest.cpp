// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/values/Letters.h"
#include "tests/app/lecture/TeachingFixture.h"
#include "widgets/export/LectureVideo.h"
#include "widgets/export/Slideshow.h"
#include "widgets/shipped/Shipped.h"

// The projector, the slides, the video and the page of one lecture, held against each other.

namespace raftarium {

class SameScreens : public Teaching {
protected:
    /// The number of events at each stop, and all words that are shown there.
    using Stops = std::vector<std::pair<raft::EventIndex, std::string>>;

    static bool always(double /*share*/) { return true; }
    static void add(Stops& stops, raft::EventIndex events, const std::string& words) {
        if (stops.empty() || stops.back().first != events)
            stops.emplace_back(events, "");
        stops.back().second += raft::withoutMarkup(words) + " ";
    }
    static void add(Stops& stops, raft::EventIndex events, const scene::SlideText& text) {
        for (const scene::SlideParagraph& each : text)
            add(stops, events, each.text);
    }

    Stops onProjector(int position) {
        Stops stops;
        for (talk().show(position); talk().position() == position; talk().next()) {
            add(stops, session().events(), talk().text());
            if (!talk().following())
                break;
        }
        return stops;
    }
    static Stops onSlides(const raft::Lecture& lecture) {
        Slideshow show({}, {960, 540});
        EXPECT_TRUE(show.add(lecture, TitleSlide::always, always));
        Stops stops;
        for (const Slide& slide : show.slides()) {
            if (slide.run)
                add(stops, slide.moment.events, slide.caption);
        }
        return stops;
    }
    static Stops inVideo(const raft::Lecture& lecture) {
        LectureVideo video;
        EXPECT_TRUE(video.plan(lecture, {.rate = 2}, *formatOf("a.mp4"), always));
        const scene::VideoScript& script = video.clips().all.back().script;
        Stops stops;
        for (const scene::VideoFrame& frame : script.frames) {
            const scene::SheetText& text = script.texts[frame.text - 1];
            if (!frame.isSilent && !text.main.starts_with("Back to this moment"))
                add(stops, frame.events, raft::literalText(text.main + " " + text.below));
        }
        return stops;
    }
    static Stops onPage(const raft::Lecture& lecture) {
        const raft::PlayedLesson page = raft::handoutOf(lecture).value();
        Stops stops;
        for (std::size_t part = 0; part < page.parts.size(); ++part) {
            // Another ending begins with its heading.
            for (std::size_t i = part == 0 ? 0 : 1; i < page.parts[part].steps.size(); ++i) {
                const raft::LessonStep& step = page.lesson.parts[part].steps[i];
                const raft::PlayedStep& played = page.parts[part].steps[i];
                add(stops, played.at, step.text);
                for (const raft::Question& question : step.questions)
                    add(stops, played.at, question.text);
                for (std::size_t each = 0; each < step.questions.size(); ++each)
                    add(stops, played.questions[each].shown,
                        scene::answerText(step.questions[each], played.questions[each]));
            }
        }
        return stops;
    }

    /// Each form has its own signs and headings around the words.
    static void expectSame(const Stops& projected, const Stops& other, const std::string& what) {
        ASSERT_EQ(other.size(), projected.size()) << what;
        for (std::size_t i = 0; i < projected.size(); ++i) {
            EXPECT_EQ(other[i].first, projected[i].first) << what << ", stop " << i;
            const std::string beginning(
                raft::trimmed(projected[i].second.substr(0, projected[i].second.find_first_of(".?"))));
            EXPECT_NE(other[i].second.find(beginning.substr(0, 24)), std::string::npos)
                << what << ": " << beginning << " is not in " << other[i].second;
        }
    }
};

TEST_F(SameScreens, ProjectorSlidesVideoAndPageStopAtTheSameTexts) {
    window().lecturing().open({{"shipped", "lecture-15"}});
    // Its steps are made of bookmarks, and it has two endings.
    addFigure8();
    int compared = 0;
    for (int position = 0; position < lecture().count(); ++position) {
        const raft::Lecture one{lecture().at(position).title, {lecture().at(position)}};
        if (one.examples.front().slide)
            continue;
        const Stops projected = onProjector(position);
        expectSame(projected, onSlides(one), one.title + " on slides");
        expectSame(projected, inVideo(one), one.title + " in the video");
        expectSame(projected, onPage(one), one.title + " on the page");
        ++compared;
    }
    EXPECT_EQ(compared, 7);
}

} // namespace raftarium
