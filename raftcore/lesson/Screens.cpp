// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/Screens.h"

#include "raftcore/history/scenario/Recording.h"

#include <algorithm>
#include <map>

namespace raft {

EventIndex Screens::endOf(BranchId branch) const {
    EventIndex end = 0;
    for (const Screen& each : all) {
        if (each.moment.branch == branch)
            end = std::max(end, each.moment.events + (each.hasStep() && stepOf(each).action ? 1 : 0));
    }
    return end;
}

Text Screens::problemOf(const Screen& screen) const {
    if (screen.hasQuestion() && !questionOf(screen).problem.empty())
        return questionOf(screen).problem;
    return screen.hasStep() ? stepOf(screen).problem : Text();
}

/// A step asks all its questions before the run goes on, so that no answer gives another away.
static void addStepScreens(Screens& screens, std::size_t position, Misfits misfits) {
    const LessonStep& step = screens.played->lesson.parts.front().steps[position];
    if (misfits == Misfits::leftOut && !step.problem.empty())
        return;
    const PlayedStep& played = screens.played->parts.front().steps[position];
    const auto add = [&](Screen::Kind kind, EventIndex events, std::size_t question) {
        screens.all.push_back({kind, {kMainBranch, events, 0}, {}, step.notes, {}, position, question});
    };
    std::multimap<EventIndex, std::size_t> answers;
    for (std::size_t i = 0; i < step.questions.size(); ++i) {
        if (misfits == Misfits::leftOut && !step.questions[i].problem.empty())
            continue;
        add(Screen::Kind::question, played.at, i);
        answers.emplace(played.questions[i].shown, i);
    }
    if (answers.empty())
        add(Screen::Kind::step, played.at, 0);
    for (const auto& [shown, question] : answers)
        add(Screen::Kind::answer, shown, question);
}

static void addBookmarkScreens(Screens& screens, const Timeline& timeline, BranchId branch) {
    for (const Bookmark& bookmark : timeline.tree().bookmarks()) {
        if (bookmark.branch != branch)
            continue;
        const Moment moment{branch, bookmark.events, 0};
        if (screens.all.back().moment != moment)
            screens.all.push_back({Screen::Kind::caption, moment});
        screens.all.back().caption = bookmark.caption;
        screens.all.back().notes = bookmark.notes;
    }
}

static bool hasLogsToRepair(const Cluster& cluster) {
    const auto differs = [&cluster](const Host& host) {
        return host.server.state().persistent.log.hash() != cluster.server(cluster.leader()).persistent.log.hash();
    };
    return cluster.leader() != 0 && std::any_of(cluster.hosts().begin(), cluster.hosts().end(), differs);
}

Screens screensOf(const Example& example, const Timeline& timeline, Misfits misfits, const PlayedLesson* earlier) {
    if (example.slide)
        return {{{Screen::Kind::text, {}, example.title, {}, *example.slide}}};
    Screens screens{{}, playedOf(example, earlier)};
    for (std::size_t i = 0; i < example.part().steps.size(); ++i)
        addStepScreens(screens, i, misfits);
    if (screens.all.empty())
        screens.all.emplace_back();
    screens.isAboutRepair =
        example.run.cluster.leader != 0 && hasLogsToRepair(timeline.history(kMainBranch).stateAfter(0));
    for (const BranchInfo& branch : timeline.tree().branches()) {
        if (branch.id != kMainBranch && example.presents(branch))
            addBookmarkScreens(screens, timeline, branch.id);
    }
    if (const TextSlide opening = openingOf(example); !opening.empty())
        screens.all.insert(screens.all.begin(),
                           Screen{Screen::Kind::text, screens.all.front().moment, example.title, {}, opening});
    return screens;
}

EventIndex startOfWay(const Timeline& timeline, const Moment& last, const Moment& goal) {
    if (last.branch == goal.branch)
        return last.events;
    return std::min(last.events, timeline.history(last.branch).sharedWith(timeline.history(goal.branch)));
}

/// The steps for the screens of one branch. Its captions follow a step at its beginning.
static std::vector<LessonStep> stepsOfEnding(const Screens& screens, const BranchInfo& branch) {
    std::vector<LessonStep> steps;
    for (const Screen& screen : screens.all) {
        if (screen.moment.branch != branch.id)
            continue;
        if (screen.kind == Screen::Kind::step || (screen.kind == Screen::Kind::question && screen.question == 0))
            steps.push_back(screens.stepOf(screen));
        if (screen.kind != Screen::Kind::caption)
            continue;
        if (steps.empty() && screen.moment.events > branch.fork)
            steps.push_back({placement::AtEvent{branch.fork, {}}});
        steps.push_back({placement::AtEvent{screen.moment.events, {}}, {}, {}, literalLine(screen.caption)});
    }
    return steps;
}

std::vector<Example> withEndingsApart(const Example& example) {
    const Scenario whole = handoutOf(example);
    Timeline timeline = timelineOf(whole);
    const Screens screens = screensOf(example, timeline);
    std::vector<Example> parts;
    for (const BranchInfo& branch : timeline.tree().branches()) {
        const bool isMain = branch.id == kMainBranch;
        timeline.go({branch.id, 0, 0});
        Example part{isMain ? example.title : example.title + " · " + branch.name, presentBranchOf(timeline)};
        std::tie(part.run.view, part.run.author, part.run.license) = std::tie(whole.view, whole.author, whole.license);
        part.lesson.parts = {{"run", part.run.cluster.seed, {}, stepsOfEnding(screens, branch)}};
        if (!part.lesson.parts.front().steps.empty())
            parts.push_back(std::move(part));
    }
    return parts;
}

} // namespace raft
