// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/core/Lessons.h"

#include <gtest/gtest.h>

// Checks the shipped lessons: every moment is reached, and every answer is the one confirmed from the program's output.

namespace raft {

/// "Q1 same-log-same-state 10 15 b": a line for each question of a lesson.
static std::string linesOf(const PlayedLesson& played) {
    std::ostringstream lines;
    for (std::size_t part = 0; part < played.parts.size(); ++part) {
        const LessonPart& said = played.lesson.parts[part];
        for (std::size_t step = 0; step < said.steps.size(); ++step) {
            for (std::size_t i = 0; i < said.steps[step].questions.size(); ++i) {
                const Question& question = said.steps[step].questions[i];
                const PlayedQuestion& found = played.parts[part].steps[step].questions[i];
                lines << "Q" << question.number << " " << said.scenario << " " << found.asked << " " << found.shown
                      << " " << answerText(question, found) << "\n";
            }
        }
    }
    return lines.str();
}

TEST(Course, EveryAnswerMatchesTheOneConfirmedFromTheProgramsOutput) {
    std::string lines;
    for (const auto& file : lessonFiles()) {
        const auto lessons = readLessons(textOfFile(file));
        ASSERT_TRUE(lessons) << file << ": " << lessons.error().front().message();
        ASSERT_EQ(lessons->size(), 1U) << file;
        std::vector<Error> problems;
        lines += linesOf(play(lessons->front(), shippedScenario, problems));
        for (const Error& problem : problems)
            ADD_FAILURE() << file << ": " << problem.message();
    }

    EXPECT_EQ(lines, textOfFile(std::string(tests::dataFolder()) + "/answers.txt"));
}

TEST(Course, EveryGoalHasAHintAndEndsWithOneSentence) {
    std::size_t goals = 0;
    for (const auto& file : lessonFiles()) {
        const auto lessons = readLessons(textOfFile(file));
        ASSERT_TRUE(lessons) << file;
        for (const LessonPart& part : lessons->front().parts) {
            for (const LessonStep& step : part.steps) {
                if (!step.goal)
                    continue;
                ++goals;
                const std::string learned = partsOf(step).after;
                ASSERT_TRUE(learned.ends_with('.')) << file << ": “" << learned << "”";
                EXPECT_EQ(learned.find(". "), std::string::npos) << file << ": “" << learned << "”";
                EXPECT_FALSE(step.hint.empty()) << file;
            }
        }
    }
    EXPECT_GE(goals, 12U);
}

/// How many servers crash, come back or are elected between two moments, and how often the network is cut.
static std::size_t newThings(const Timeline& timeline, EventIndex from, EventIndex to) {
    std::size_t count = 0;
    for (const PlacedAction& placed : timeline.history().actions()) {
        if (placed.event >= from && placed.event < to)
            count += placed.action.is<action::Stop, action::Restart, action::Partition, action::Cut>() ? 1 : 0;
    }
    ServerId leader = timeline.history().stateAfter(from).leader();
    for (EventIndex event = from + 1; event <= to; ++event) {
        const ServerId now = timeline.history().stateAfter(event).leader();
        count += now != 0 && now != leader ? 1 : 0;
        leader = now;
    }
    return count;
}

TEST(Course, NextHidesNoMoreThanOneNewThingOnTheWayToFigure8) {
    constexpr std::size_t kLessons = 8;
    for (std::size_t number = 1; number <= kLessons; ++number) {
        std::vector<Error> problems;
        const PlayedLesson played =
            play(readLessons(textOfFile(lessonFiles().at(number - 1)))->front(), shippedScenario, problems);
        for (std::size_t part = 0; part < played.parts.size(); ++part) {
            Timeline timeline(played.parts[part].scenario->cluster);
            run(*played.parts[part].scenario, timeline);
            const auto& steps = played.parts[part].steps;
            for (std::size_t step = 1; step < steps.size(); ++step) {
                // Events that the learner caused or predicted do not count as hidden.
                const LessonStep& before = played.lesson.parts[part].steps[step - 1];
                EventIndex seen = steps[step - 1].at + (before.action ? 1 : 0);
                for (const PlayedQuestion& question : steps[step - 1].questions)
                    seen = std::max(seen, question.shown);
                EXPECT_LE(newThings(timeline, seen, steps[step].at), 1U)
                    << "lesson " << number << ", " << played.lesson.parts[part].scenario << ", step " << step + 1;
            }
        }
    }
}

TEST(Course, AsksAboutEachFollowerOfFigure7InTurn) {
    const auto lesson = readLessons(textOfFile(lessonFiles().at(4)));
    ASSERT_TRUE(lesson);
    for (const LessonStep& step : lesson->front().parts[0].steps)
        EXPECT_LE(step.questions.size(), 1U) << "the line " << step.line << " asks before it explains";
}

} // namespace raft
