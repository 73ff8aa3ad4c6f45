// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Conditions.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "tests/support/core/Lessons.h"

#include <gtest/gtest.h>

#include <map>

// Every goal of the course is reached by its intended solution. Producing the requested state some other way does not
// count. The attempts are in tests/data/goals.txt.

namespace raft {

namespace {

/// A learner's attempt at the last step of a lesson.
struct Way {
    std::uint32_t lesson = 0;
    /// '+' for the intended solution, '-' for another way to the requested state, 'x' for one that does not even reach
    /// it.
    char kind = '+';
    std::string name;
    std::vector<ScenarioStep> steps;
};

/// The attempts in the file: the lesson, the kind and a name, as in "4 - stopping four", and below it the steps, as in
/// `.raft` files.
std::vector<Way> waysToGoals() {
    std::istringstream lines(textOfFile(std::string(tests::dataFolder()) + "/goals.txt"));
    std::vector<Way> ways;
    for (std::string line, steps; std::getline(lines, line);) {
        if (line.empty() || line[0] == '#')
            continue;
        if (line[0] != ' ') {
            const std::size_t kind = line.find(' ') + 1;
            ways.push_back({static_cast<std::uint32_t>(std::stoul(line)), line[kind], line.substr(kind + 2), {}});
            steps.clear();
            continue;
        }
        steps += line;
        if (steps.ends_with(','))
            continue;
        const auto scenario =
            readScenario(R"({"format":"raftarium","version":"1.0","cluster":{"servers":5},"actions":[)" + steps + "]}");
        if (scenario)
            ways.back().steps = scenario->branches.front().steps;
        else
            ADD_FAILURE() << ways.back().name << ": " << scenario.error().front().message();
    }
    return ways;
}

std::shared_ptr<const PlayedLesson> playedLesson(std::uint32_t number) {
    static std::map<std::uint32_t, std::shared_ptr<const PlayedLesson>> all;
    auto& played = all[number];
    if (played)
        return played;
    std::vector<Error> problems;
    const auto lessons = readLessons(textOfFile(lessonFiles().at(number - 1)));
    played = std::make_shared<const PlayedLesson>(play(lessons.value().front(), shippedScenario, problems));
    for (const Error& each : problems)
        ADD_FAILURE() << number << ": " << each.message();
    return played;
}

/// A learner at the last step of a lesson, on a branch of their own.
class Learner {
public:
    explicit Learner(std::uint32_t lesson)
        : guide_(stopsOf(playedLesson(lesson)), LessonPosition{stopsOf(playedLesson(lesson)).size() - 1})
        , timeline_(guide_.part().scenario->cluster) {
        run(*guide_.part().scenario, timeline_);
        timeline_.go({kMainBranch, guide_.place(), 0});
        EXPECT_TRUE(timeline_.editor().startBranch("mine"));
    }

    void take(const Way& way) {
        for (const ScenarioStep& step : way.steps) {
            if (const auto* when = std::get_if<placement::When>(&step.placement))
                await(when->condition);
            const auto done = timeline_.act(std::get<Action>(step.what));
            EXPECT_TRUE(done) << way.lesson << ", " << way.name << ": " << done.error().message();
            look();
        }
        // All messages arrive, and the goals that take two seconds are reached.
        pass(2'100'000);
    }
    [[nodiscard]] const Guide& guide() const { return guide_; }
    /// Whether the requested state was ever reached.
    [[nodiscard]] bool hasSeenIt() const { return hasSeenIt_; }
    /// The result of the attempt.
    [[nodiscard]] std::string outcome() const {
        std::string text = guide_.isDone()              ? "reached;"
                           : guide_.detour() != nullptr ? "“" + guide_.detour()->text + "”"
                                                        : "not there;";
        for (const Host& host : timeline_.present().hosts())
            text += " S" + number(host.id()) + (host.stopped ? " stopped " : " ") + roleName(host.server.state().role) +
                    " " + number(host.server.state().persistent.currentTerm) + " [" +
                    listOf(heldTerms(host.server.state().persistent.log)) + "]";
        return text;
    }

private:
    void await(const Condition& condition) {
        if (const auto* elapsed = condition.as<condition::Elapsed>())
            return pass(elapsed->time);
        const Moment since = timeline_.moment();
        while (!holds(condition, timeline_.present(), since)) {
            ASSERT_TRUE(timeline_.seek(timeline_.present().eventCount() + 1)) << "its moment never comes";
            look();
        }
    }
    void pass(Time time) {
        const Time end = timeline_.present().now() + time;
        while (timeline_.nextTime() <= end && timeline_.seek(timeline_.present().eventCount() + 1))
            look();
        timeline_.seekTime(end);
        look();
    }
    /// Checks the goal, as the window does after every event.
    void look() {
        hasSeenIt_ = hasSeenIt_ || isReached(*guide_.step().goal, timeline_, guide_.place()).value();
        guide_.observe(timeline_);
    }

    Guide guide_;
    Timeline timeline_;
    bool hasSeenIt_ = false;
};

} // namespace

TEST(Goals, AreReachedByTheirIdeasAndByNothingElse) {
    std::map<std::uint32_t, std::pair<int, int>> counts;
    for (const Way& way : waysToGoals()) {
        Learner learner(way.lesson);

        learner.take(way);

        ++(way.kind == '+' ? counts[way.lesson].first : counts[way.lesson].second);
        const std::string outcome = std::to_string(way.lesson) + ", " + way.name + ": " + learner.outcome();
        EXPECT_EQ(learner.hasSeenIt(), way.kind != 'x') << outcome;
        EXPECT_EQ(learner.guide().isDone(), way.kind == '+') << outcome;
    }
    for (std::uint32_t lesson = 1; lesson <= lessonFiles().size(); ++lesson) {
        if (playedLesson(lesson)->lesson.parts.back().steps.back().goal) {
            EXPECT_GE(counts[lesson].first, 1) << lesson;
            EXPECT_GE(counts[lesson].second, 3) << lesson;
        }
    }
}

TEST(Goals, AreSetInARunThatDoesNotShowTheirSolution) {
    for (std::uint32_t lesson = 1; lesson <= lessonFiles().size(); ++lesson) {
        const PlayedPart& part = playedLesson(lesson)->parts.back();
        if (!playedLesson(lesson)->lesson.parts.back().steps.back().goal) {
            EXPECT_EQ(part.shown, part.scenario) << lesson;
            continue;
        }
        const EventIndex at = part.steps.back().at;
        Timeline whole(part.scenario->cluster);
        Timeline shown(part.shown->cluster);
        run(*part.scenario, whole);
        run(*part.shown, shown);
        shown.seek(std::max(at, shown.history().known()));

        EXPECT_EQ(firstActionFrom(shown.history().actions(), at), shown.history().actions().end()) << lesson;
        EXPECT_EQ(shown.history().stateAfter(at).hash(), whole.history().stateAfter(at).hash()) << lesson;
    }
}

} // namespace raft
