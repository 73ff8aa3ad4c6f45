// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/core/Lessons.h"

#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/trace/Trace.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <bit>

// The steps of the course: how much happens from one to the next, and what is said before a question.

namespace raft {

namespace {

/// The shipped lessons, played.
std::vector<PlayedLesson> playedCourse() {
    std::vector<PlayedLesson> played;
    for (const auto& file : lessonFiles()) {
        std::vector<Error> problems;
        played.push_back(play(readLessons(textOfFile(file))->front(), shippedScenario, problems));
        EXPECT_TRUE(problems.empty()) << file;
    }
    return played;
}

/// The run of a part, up to its last step at least.
Timeline runOf(const PlayedPart& part) {
    Timeline timeline(part.scenario->cluster);
    run(*part.scenario, timeline);
    placement::AtEvent last;
    last.event = part.steps.back().at;
    findMoment(timeline, last, 0, 0, {});
    return timeline;
}

/// How many kinds of notable event occur between two moments: a new leader, a crash, a server that joins.
int newsBetween(const Timeline& timeline, EventIndex from, EventIndex to) {
    unsigned marks = 0;
    for (EventIndex event = from; event < to; ++event)
        marks |= timeline.history().record(event).marks;
    const bool hasJoined =
        timeline.history().stateAfter(from).hosts().size() != timeline.history().stateAfter(to).hosts().size();
    return std::popcount(marks & (mark::kLeader | mark::kStop)) + (hasJoined ? 1 : 0);
}

} // namespace

TEST(Steps, HideAtMostOneElectionCrashOrNewServerBehindNext) {
    for (const PlayedLesson& played : playedCourse()) {
        for (std::size_t i = 0; i < played.parts.size(); ++i) {
            const PlayedPart& part = played.parts[i];
            const Timeline timeline = runOf(part);
            EventIndex seen = 0;
            for (std::size_t j = 0; j < part.steps.size(); ++j) {
                const PlayedStep& step = part.steps[j];
                // A run begins at its first step.
                if (j > 0) {
                    EXPECT_LE(newsBetween(timeline, std::min(seen, step.at), step.at), 1)
                        << played.lesson.title << ": " << seen << " to " << step.at;
                }
                // Learners have seen what they did themselves.
                seen = std::max(seen, step.at + (played.lesson.parts[i].steps[j].action ? 1 : 0));
                for (const PlayedQuestion& question : step.questions)
                    seen = std::max(seen, question.shown);
            }
        }
    }
}

TEST(Steps, SayThatServersHaveABugBeforeAskingWhatTheyWillDoWrong) {
    std::size_t asked = 0;
    for (const PlayedLesson& played : playedCourse()) {
        for (std::size_t i = 0; i < played.parts.size(); ++i) {
            if (!isLogged(runOf(played.parts[i])))
                continue;
            const LessonPart& part = played.lesson.parts[i];
            EXPECT_NE(part.steps.front().text.find(" bug"), std::string::npos) << part.scenario;
            for (const LessonStep& step : part.steps) {
                for (const Question& question : step.questions) {
                    ++asked;
                    EXPECT_NE(question.text.find(" bug"), std::string::npos) << question.text;
                    // The text quotes the lines that the question is about, since not every reader can see them.
                    EXPECT_NE(step.text.find("`\""), std::string::npos) << question.text;
                }
            }
        }
    }
    EXPECT_GE(asked, 3U);
}

TEST(Steps, StateTheRuleOfReadsWhileTheRequestIsVisible) {
    const PlayedLesson played = playedCourse().at(12);
    const std::vector<LessonStep>& steps = played.lesson.parts[0].steps;
    const auto asking =
        std::find_if(steps.begin(), steps.end(), [](const LessonStep& step) { return !step.questions.empty(); });
    ASSERT_NE(asking, steps.end());

    EXPECT_NE(asking->text.find("a majority must confirm"), std::string::npos) << asking->text;
    const EventIndex at = played.parts[0].steps[static_cast<std::size_t>(asking - steps.begin())].at;
    const Cluster cluster = runOf(played.parts[0]).history().stateAfter(at);
    EXPECT_TRUE(std::any_of(cluster.inFlight().begin(), cluster.inFlight().end(), [](const InFlight& flight) {
        return std::holds_alternative<ClientRequest>(flight.message->body);
    }));
}

} // namespace raft
