// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/Lecture.h"

#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"

#include <algorithm>

namespace raft {

/// A condition is searched for from the step before it, which an example may lack; so its steps name their events.
static LessonStep stepAtEvents(const LessonStop& stop) {
    const PlayedStep& played = stop.lesson->parts[stop.part].steps[stop.step];
    LessonStep step = stop.lesson->lesson.parts[stop.part].steps[stop.step];
    step.moment = placement::AtEvent{played.at, {}};
    step.reveals.clear();
    const std::vector<Question> all = std::exchange(step.questions, {});
    for (const std::size_t position : stop.questions)
        step.questions.emplace_back(all[position]).shown = placement::AtEvent{played.questions[position].shown, {}};
    return step;
}

std::vector<Example> examplesOf(const std::vector<LessonStop>& stops) {
    std::vector<Example> examples;
    const LessonStop* last = nullptr;
    for (const LessonStop& stop : stops) {
        const Lesson& lesson = stop.lesson->lesson;
        if (!last || last->lesson != stop.lesson || last->part != stop.part || last->step >= stop.step) {
            Example example{lesson.title, *stop.lesson->parts[stop.part].scenario, lesson};
            example.lesson.number = 0;
            example.lesson.parts = {{lesson.parts[stop.part].scenario, lesson.parts[stop.part].seed}};
            if (stop.part + stop.step > 0) {
                example.lesson.aim.clear();
                example.lesson.opening = {};
            }
            example.problem = stop.lesson->parts[stop.part].problem;
            examples.push_back(std::move(example));
        }
        examples.back().lesson.parts.front().steps.push_back(stepAtEvents(stop));
        last = &stop;
    }
    return examples;
}

bool Example::hasTexts() const {
    const std::vector<LessonStep>& steps = part().steps;
    return steps.size() > 1 || !steps.front().text.empty() || !steps.front().questions.empty() || !endings.empty();
}

bool Example::hasProblem() const {
    const auto misfits = [](const LessonStep& step) {
        return !step.problem.empty() || std::any_of(step.questions.begin(), step.questions.end(),
                                                    [](const Question& each) { return !each.problem.empty(); });
    };
    return !problem.empty() || (!slide && std::any_of(part().steps.begin(), part().steps.end(), misfits));
}

Scenario recordingLike(const Scenario& run, const Timeline& timeline) {
    Scenario recording = recordingOf(timeline);
    std::tie(recording.title, recording.description, recording.author, recording.license, recording.view) =
        std::tie(run.title, run.description, run.author, run.license, run.view);
    return recording;
}

Example withStepsOfCaptions(Example example) {
    Scenario& run = example.run;
    const Timeline timeline = timelineOf(run);
    example.lesson.parts = {{"run", run.cluster.seed, {}, captionSteps(timeline, 0, {}, true)}};
    for (const BranchInfo& branch : timeline.tree().branches()) {
        if (branch.id != kMainBranch && !example.whatIfs.contains(branch.name))
            example.endings.insert(branch.name);
    }
    // In a script, the place of an action can depend on the bookmark before it.
    if (timeline.tree().bookmarks().size() > run.bookmarks.size())
        run = recordingLike(run, timeline);
    std::erase_if(run.bookmarks,
                  [&run](const ScenarioBookmark& each) { return each.branch == run.branches.front().name; });
    return example;
}

Example withoutMisfits(Example example) {
    if (example.slide)
        return example;
    std::vector<LessonStep>& steps = example.part().steps;
    std::erase_if(steps, [](const LessonStep& step) { return !step.problem.empty(); });
    for (LessonStep& step : steps)
        std::erase_if(step.questions, [](const Question& question) { return !question.problem.empty(); });
    if (steps.empty())
        steps.emplace_back();
    return example;
}

TextSlide openingOf(const Example& example) {
    TextSlide opening = example.lesson.opening;
    if (!example.lesson.aim.empty())
        opening.paragraphs.insert(opening.paragraphs.begin(), literalLine(example.lesson.aim));
    return opening;
}

void clearProblems(LessonPart& part) {
    for (LessonStep& step : part.steps) {
        step.problem = {};
        for (Question& question : step.questions)
            question.problem = {};
    }
}

/// What decides the moments and the answers of an example's steps.
static std::vector<LessonStep> stepsWithoutWords(Lesson lesson) {
    forEachText(lesson, [](std::string& text) { text.clear(); });
    clearProblems(lesson.parts.front());
    for (LessonStep& step : lesson.parts.front().steps)
        step.notes.clear();
    return std::move(lesson.parts.front().steps);
}

static std::shared_ptr<const PlayedLesson> withOtherWords(const PlayedLesson& earlier, Lesson lesson) {
    std::vector<LessonStep>& steps = lesson.parts.front().steps;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const LessonStep& before = earlier.lesson.parts.front().steps[i];
        steps[i].problem = before.problem;
        for (std::size_t question = 0; question < before.questions.size(); ++question)
            steps[i].questions[question].problem = before.questions[question].problem;
    }
    return std::make_shared<const PlayedLesson>(PlayedLesson{std::move(lesson), earlier.parts});
}

std::shared_ptr<const PlayedLesson> playedOf(const Example& example, const PlayedLesson* earlier) {
    Lesson lesson = example.lesson;
    lesson.title = example.title;
    const Scenario* run = earlier ? earlier->parts.front().scenario.get() : nullptr;
    if (run && run->cluster == example.run.cluster && run->branches == example.run.branches &&
        stepsWithoutWords(earlier->lesson) == stepsWithoutWords(lesson))
        return withOtherWords(*earlier, std::move(lesson));
    // Its steps were checked when they became an example.
    std::vector<Error> problems;
    return std::make_shared<const PlayedLesson>(play(
        std::move(lesson), [&example](const LessonPart&) { return example.run; }, problems));
}

Timeline timelineOf(const Scenario& scenario) {
    Timeline timeline(scenario.cluster);
    run(scenario, timeline, WhenRefuted::keepRunning);
    timeline.go({kMainBranch, 0, 0});
    return timeline;
}

Scenario handoutOf(const Example& example) {
    Timeline timeline = timelineOf(example.run);
    const std::vector<BranchInfo> branches = timeline.tree().branches();
    // The latest first: a branch that stays inherits bookmarks from the one that it was forked from.
    for (auto branch = branches.rbegin(); branch != branches.rend(); ++branch) {
        const std::vector<Bookmark>& all = timeline.tree().bookmarks();
        const bool hasBookmark =
            std::any_of(all.begin(), all.end(), [&branch](const Bookmark& each) { return each.branch == branch->id; });
        if (branch->id != kMainBranch && (!example.presents(*branch) || !hasBookmark))
            std::ignore = timeline.editor().remove(branch->id);
    }
    Scenario handout = recordingLike(example.run, timeline);
    handout.title = example.title;
    return handout;
}

Example titleOf(const Lecture& lecture) {
    return {.title = lecture.title, .notes = lecture.notes, .slide = lecture.about};
}

std::vector<std::string> picturesOf(const Lecture& lecture) {
    std::vector<std::string> all = lecture.about.pictures;
    for (const Example& example : lecture.examples) {
        const std::vector<std::string>& own = example.slide ? example.slide->pictures : example.lesson.opening.pictures;
        all.insert(all.end(), own.begin(), own.end());
    }
    return all;
}

Scenario spareRun() {
    constexpr std::size_t kServers = 5;
    constexpr std::uint64_t kSeed = 7;
    ClusterConfiguration start = ClusterConfiguration::ofSize(kServers, kSeed);
    for (StartingServer& server : start.servers)
        server.log = {Entry{1}};
    start.leader = 1;
    return recordingOf(Timeline(std::move(start)));
}

void forEachText(Lecture& lecture, const std::function<void(std::string&)>& change) {
    change(lecture.title);
    change(lecture.notes);
    std::for_each(lecture.about.paragraphs.begin(), lecture.about.paragraphs.end(), change);
    for (Example& example : lecture.examples) {
        change(example.title);
        change(example.notes);
        forEachText(example.lesson, change);
        if (example.slide)
            std::for_each(example.slide->paragraphs.begin(), example.slide->paragraphs.end(), change);
    }
}

std::vector<LessonStep> captionSteps(const Timeline& timeline, EventIndex from, const std::string& opening,
                                     bool withNotes) {
    std::vector<LessonStep> steps{{placement::AtEvent{from, {}}, {}, {}, literalLine(opening)}};
    for (const Bookmark* bookmark : timeline.tree().captions()) {
        if (bookmark->events > from)
            steps.push_back({placement::AtEvent{bookmark->events, {}}});
        if (bookmark->events < from)
            continue;
        steps.back().text = literalLine(bookmark->caption);
        steps.back().notes = withNotes ? bookmark->notes : std::string();
    }
    return steps;
}

} // namespace raft
