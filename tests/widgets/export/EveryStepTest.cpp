// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/Sizes.h"
#include "tests/support/runs/RandomScene.h"
#include "tests/support/scene/PictureChecks.h"
#include "widgets/export/ExportSteps.h"
#include "widgets/page/RunView.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/scene/frame/Pointing.h"
#include "widgets/shipped/Shipped.h"

#include <gtest/gtest.h>

// Every step of every shipped lesson and lecture, and every bookmark, in three sizes. To look at them, set
// RAFTARIUM_GALLERY to a folder.

namespace raftarium {

class EveryStep : public testing::Test {
protected:
    struct Screen {
        const char* name;
        scene::Size size;
        bool isSlide;
    };
    /// The projector, and the stage of a lesson in windows of 1366×768 and of 683×768.
    static constexpr std::array<Screen, 3> kScreens{
        {{"slide", {1280, 720}, true}, {"laptop", {896, 520}, false}, {"half", {661, 270}, false}}};

    struct Step {
        raft::Moment moment;
        scene::SlideText text;
        scene::LessonView view{};
    };

    static std::unique_ptr<ExportSource> sourceOf(const raft::Scenario& run) {
        static const ExportSettings kSettings = settingsForExample({});
        return ExportSource::make(run, kSettings, [](double) { return true; }).value();
    }

    static void checkPart(const raft::LessonPart& part, const raft::PlayedPart& played, const std::string& name) {
        const auto source = sourceOf(*played.scenario);
        std::vector<Step> steps;
        for (std::size_t i = 0; i < part.steps.size(); ++i) {
            const auto add = [&](raft::EventIndex events, bool isAsking, const scene::SlideText& text) {
                source->go(source->moment(events));
                steps.push_back({source->moment(events), text,
                                 scene::stepView(part, played, i, isAsking, source->timeline().present())});
            };
            const std::vector<raft::Question>& questions = part.steps[i].questions;
            if (questions.empty())
                add(played.steps[i].at, false, scene::stepText(part.steps[i]));
            for (std::size_t each = 0; each < questions.size(); ++each) {
                const raft::PlayedQuestion& answer = played.steps[i].questions[each];
                add(answer.asked, true, scene::stepText(part.steps[i]) + scene::questionText(questions[each]));
                add(answer.shown, false, scene::answerText(questions[each], answer));
                // What a step points at may be gone by the time of its answer.
                steps.back().view.pointedAt.clear();
            }
        }
        scene::SlideSurvey survey = source->survey();
        survey.addSteps(part, played);
        check(*source, steps, survey.needs(), scene::layoutOf(part, played.scenario->view), name);
    }

    static void check(ExportSource& source, const std::vector<Step>& steps, const scene::SlideNeeds& needs,
                      scene::Layout layout, const std::string& name) {
        for (const Screen& screen : kScreens) {
            scene::SheetLook look = source.look({1280, 720}, {scene::Part::stage});
            look.size = screen.size;
            look.options.layout = layout;
            look.options.isRecording = screen.isSlide;
            if (screen.isSlide)
                look = scene::asSlide(look, needs, pictureMeasure());
            std::map<scene::Id, scene::Point> places;
            for (int number = 100; const Step& step : steps) {
                look.options.lesson = step.view;
                source.go(step.moment);
                const scene::Sheet sheet = screen.isSlide ? source.slide(step.moment, look, source.title(), step.text)
                                                          : source.maker().sheet(look, {});
                const scene::Picture& stage = sheet.find(scene::Part::stage)->picture;
                std::string problems = whatIsMissing(stage, step.view);
                for (const scene::PlacedPicture& part : sheet.parts)
                    problems += whatIsIllegible(part.picture, screen.isSlide ? 18 : 13);
                if (screen.isSlide)
                    problems += whatJumps(stage, layout, needs.room, places) + whatHasSmallTerms(stage, needs.room);
                const std::string where = screen.name + ("-" + name) + "-" + std::to_string(number++);
                EXPECT_TRUE(problems.empty()) << where << ": " << problems;
                keep(sheet, where);
            }
        }
    }

    static void keep(const scene::Sheet& sheet, const std::string& name) {
        if (const QString folder = qEnvironmentVariable("RAFTARIUM_GALLERY"); !folder.isEmpty())
            toImage(sheet, QSizeF(sheet.size.width, sheet.size.height).toSize())
                .save(folder + "/" + name.c_str() + ".jpg");
    }

    static std::vector<const scene::Primitive*> allTextsOf(const scene::Picture& picture) {
        return scene::textsOf(picture, [](scene::LayerKind) { return true; });
    }

    static std::string whatIsIllegible(const scene::Picture& picture, double least) {
        std::string problems = scene::joined(scene::whatOverlaps(picture)) + scene::joined(scene::whatLeaves(picture)) +
                               scene::joined(scene::whatIsTooSmall(picture, least));
        for (const scene::Primitive* each : allTextsOf(picture)) {
            if (const std::string& text = std::get<scene::Text>(each->shape).text; text.ends_with("…") && text != "…")
                problems += "cut: " + text + "\n";
        }
        return problems;
    }

    static std::string whatIsMissing(const scene::Picture& stage, const scene::LessonView& view) {
        std::string problems;
        for (const scene::Id& id : view.pointedAt) {
            const auto hasIt = [&id](const scene::Layer& layer) {
                return std::ranges::count(layer.primitives, id, &scene::Primitive::id) > 0;
            };
            if (std::ranges::none_of(stage.layers, hasIt))
                problems += "not shown: " + nameOf(id);
        }
        return problems;
    }

    static std::string whatHasSmallTerms(const scene::Picture& stage, const scene::StageRoom& room) {
        if (room.servers > 5 || room.entries > 8)
            return {};
        std::map<scene::Id, double> largest;
        for (const scene::Primitive* each : allTextsOf(stage)) {
            if (each->id.subject == scene::Subject::entry || each->id.subject == scene::Subject::server)
                largest[each->id] = std::max(largest[each->id], std::get<scene::Text>(each->shape).font.size);
        }
        const auto small = std::ranges::find_if(largest, [](const auto& each) { return each.second < 27.99; });
        return small == largest.end() ? "" : "a small term: " + nameOf(small->first);
    }

    /// The ends of logs in the ring, logs that are too long to be whole, and servers that change their
    /// box in the diagram of roles have to move.
    static std::string whatJumps(const scene::Picture& stage, scene::Layout layout, const scene::StageRoom& room,
                                 std::map<scene::Id, scene::Point>& places) {
        for (const scene::HitShape& hit : stage.hits) {
            const bool isFixed =
                (hit.id.subject == scene::Subject::server && layout != scene::Layout::roles) ||
                (hit.id.subject == scene::Subject::entry && layout == scene::Layout::rows && room.entries <= 20);
            const scene::Point place = scene::bounds(hit).center();
            if (isFixed && scene::distance(places.emplace(hit.id, place).first->second, place) > 0.01)
                return "jumps: " + nameOf(hit.id);
        }
        return {};
    }

    /// No arrow and no glyph on one touches a text or an entry, and no two glyphs touch each other.
    static std::string whatArrowsCover(const scene::Picture& stage, const std::vector<scene::FigureArrow>& arrows) {
        std::string problems = scene::joined(scene::whatCoversMessages(stage));
        std::vector<const scene::Primitive*> marks;
        for (const scene::Layer& layer : stage.layers) {
            for (const scene::Primitive& each : layer.primitives) {
                const auto isOfIt = [&each](const scene::FigureArrow& arrow) {
                    const raft::Message& message = *arrow.message.message;
                    const bool isLine = !std::holds_alternative<scene::Text>(each.shape) && each.stroke.width != 1.2;
                    return each.id == scene::messageId(arrow.message.id) ||
                           (isLine && each.id == scene::linkId(message.from, message.to));
                };
                if (std::ranges::any_of(arrows, isOfIt))
                    marks.push_back(&each);
            }
        }
        for (const scene::Primitive* text : allTextsOf(stage)) {
            const auto touchesIt = [text](const scene::Primitive* mark) {
                // Glyphs and entries lie on top of all lines.
                const bool isBelow =
                    (text->id.subject == scene::Subject::message || text->id.subject == scene::Subject::entry) &&
                    mark->id.subject == scene::Subject::link;
                return mark->id != text->id && !isBelow && scene::touches(*mark, scene::bounds(*text).grown(-1));
            };
            if (text->id.subject != scene::Subject::nothing && std::ranges::any_of(marks, touchesIt))
                problems += "covered: " + std::get<scene::Text>(text->shape).text + "\n";
        }
        return problems;
    }

    static std::string nameOf(const scene::Id& id) {
        return "subject " + std::to_string(static_cast<int>(id.subject)) + " of S" + std::to_string(id.server) +
               ", number " + std::to_string(id.number) + "\n";
    }
};

TEST_F(EveryStep, OfEveryLessonIsLegibleAndStandsStill) {
    for (const raft::Lesson& lesson : shippedLessons()) {
        const auto played = lessonStops(lesson.number).at(0).lesson;
        for (std::size_t i = 0; i < played->parts.size(); ++i)
            checkPart(played->lesson.parts[i], played->parts[i],
                      "lesson" + std::to_string(lesson.number) + "." + std::to_string(i + 1));
    }
}

TEST_F(EveryStep, OfTheIntroductionIsLegible) {
    const auto played = introductionStops().at(0).lesson;
    raft::Reveals revealed;
    for (std::size_t i = 0; i < played->parts.size(); ++i) {
        const auto source = sourceOf(*played->parts[i].scenario);
        scene::SheetLook look = source->look({1280, 720}, {scene::Part::stage});
        for (std::size_t step = 0; step < played->parts[i].steps.size(); ++step) {
            const raft::Reveals& more = played->lesson.parts[i].steps[step].reveals;
            revealed.insert(more.begin(), more.end());
            look.options.lesson.reveals = revealed;
            for (const Screen& screen : kScreens) {
                look.size = screen.size;
                const scene::Sheet sheet = source->sheet(played->parts[i].steps[step].at, look);
                const std::string where =
                    screen.name + ("-introduction" + std::to_string(i + 1)) + "-" + std::to_string(step + 100);
                EXPECT_EQ(whatIsIllegible(sheet.parts.at(0).picture, 13), "") << where;
                keep(sheet, where);
            }
        }
    }
}

TEST_F(EveryStep, OfEveryScenarioIsLegibleAndStandsStill) {
    for (const QString& name : shippedScenarios()) {
        const raft::Scenario run = shippedScenario(name).value();
        const auto source = sourceOf(run);
        std::vector<Step> steps;
        for (const raft::Moment& moment : source->bookmarked())
            steps.push_back({moment, scene::captionText(source->captionAt(moment))});
        scene::SlideSurvey survey = source->survey();
        survey.addBookmarks();
        check(*source, steps, survey.needs(), source->layout(), name.toStdString());
    }
}

TEST_F(EveryStep, OfARandomSceneIsALegibleFigure) {
    std::size_t arrows = 0;
    for (std::uint32_t seed = 1; seed <= tests::runsHere(200); ++seed) {
        const raft::Scenario run = tests::randomScene(seed);
        const auto source = sourceOf(run);
        const ExportedSteps steps = exportedSteps(*source, [](double) { return true; }).value();
        for (const ExportedStep& step : steps) {
            // The panels of a figure across a page, and a picture by itself.
            for (const auto& [layout, size] : {std::pair(scene::Layout::rows, scene::Size{400, 290}),
                                               {scene::Layout::ring, {400, 400}},
                                               {scene::Layout::ring, {960, 540}}}) {
                scene::SheetLook look = source->look({960, 540}, {scene::Part::stage});
                look.size = size;
                look.options.layout = layout;
                const scene::Sheet sheet = source->picture(step.moment, look, true);
                const scene::Picture& stage = sheet.parts.at(0).picture;
                const std::vector<scene::FigureArrow>& shown = source->maker().frame().arrows.value();
                arrows += shown.size();
                const std::string where = "seed" + std::to_string(seed) + "-" + std::to_string(step.moment.events) +
                                          "-" + std::to_string(std::lround(size.height));
                EXPECT_EQ(scene::joined(scene::whatOverlaps(stage)) + scene::joined(scene::whatLeaves(stage)) +
                              whatArrowsCover(stage, shown),
                          "")
                    << where;
                keep(sheet, where);
            }
        }
    }
    EXPECT_GT(arrows, 50U);
}

TEST_F(EveryStep, OfEveryLectureIsLegibleAndStandsStill) {
    for (const QString& name : shippedLectureNames()) {
        const raft::Lecture lecture = shippedLecture(name);
        for (std::size_t i = 0; i < lecture.examples.size(); ++i) {
            const raft::Example& example = lecture.examples[i];
            if (!example.slide)
                checkPart(example.lesson.parts.at(0), raft::playedOf(example)->parts.at(0),
                          name.toStdString() + "." + std::to_string(i + 1));
        }
    }
}

} // namespace raftarium
