// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/core/Lessons.h"

#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/lesson/Plan.h"

#include <gtest/gtest.h>

// Stepping through a lesson, as the window and an exported page do.

namespace raft {

/// The shipped lesson with this number, and a run of its first part.
class Guides : public testing::Test {
protected:
    Guide guideOf(std::uint32_t number) {
        std::vector<Error> problems;
        const auto lessons = readLessons(textOfFile(lessonFiles().at(number - 1)));
        lesson_ = std::make_shared<const PlayedLesson>(play(lessons->front(), shippedScenario, problems));
        EXPECT_TRUE(problems.empty());
        return Guide(stopsOf(lesson_));
    }
    /// The run at the guide's current moment.
    static Timeline runOf(const Guide& guide) {
        Timeline timeline(guide.part().scenario->cluster);
        run(*guide.part().scenario, timeline);
        timeline.go({kMainBranch, guide.place(), 0});
        return timeline;
    }

    std::shared_ptr<const PlayedLesson> lesson_;
};

TEST_F(Guides, WaitForTheLearnersActionHoweverItIsDone) {
    // Lesson 2: "You: cut it off", which the scenario does by a partition.
    Guide guide = guideOf(2);
    guide.next();
    ASSERT_EQ(guide.phase(), Guide::Phase::acts);
    Timeline timeline = runOf(guide);

    ASSERT_TRUE(timeline.act(action::Cut{1, 2, false}));
    EXPECT_FALSE(guide.observe(timeline)) << "S3 hears it still";
    ASSERT_TRUE(timeline.act(action::Cut{3, 1, false}));

    EXPECT_TRUE(guide.observe(timeline));
    EXPECT_TRUE(guide.isDone());
    EXPECT_EQ(guide.place(), lesson_->parts[0].steps[1].at + 1);
}

TEST_F(Guides, AskAllQuestionsOfAStepBeforeTheRunShowsAnything) {
    Guide guide = guideOf(2);
    for (int i = 0; i < 3; ++i)
        guide.next();
    ASSERT_EQ(guide.phase(), Guide::Phase::asks);
    const EventIndex asked = guide.place();

    EXPECT_FALSE(guide.answer("two"));
    EXPECT_TRUE(guide.answer("2"));
    EXPECT_EQ(guide.place(), asked);
    EXPECT_EQ(guide.question()->number, 5U);
    EXPECT_TRUE(guide.answer("1"));

    EXPECT_EQ(guide.phase(), Guide::Phase::shows);
    EXPECT_EQ(guide.place(), 12U);
    guide.arrive();
    ASSERT_EQ(guide.explained().size(), 1U);
    EXPECT_TRUE(guide.explained()[0].isRight);
    guide.next();
    guide.next();
    ASSERT_EQ(guide.explained().size(), 2U);
    EXPECT_FALSE(guide.explained()[1].isRight);
    EXPECT_EQ(guide.explained()[1].right, "2");
    EXPECT_EQ(guide.explained()[1].text,
              "S1 has heard nothing and still leads. Raft promises one leader per term, not one at a time.");
    EXPECT_EQ(guide.explained()[1].correction, "Nobody can tell S1: it is cut off.");
    EXPECT_EQ(guide.score().answered, 2U);
    EXPECT_EQ(guide.score().right, 1U);
}

TEST_F(Guides, HandleAnActionThatComesBeforeTheAnswer) {
    // Lesson 8: "You: restart S1. What is S1's commitIndex right after?"
    Guide guide = guideOf(8);
    while (guide.stop().step != 2 || guide.phase() != Guide::Phase::asks)
        guide.next();
    Timeline timeline = runOf(guide);

    ASSERT_TRUE(timeline.act(action::Restart{1}));

    EXPECT_TRUE(guide.observe(timeline));
    EXPECT_EQ(guide.phase(), Guide::Phase::asks) << "the answer would be seen";
    EXPECT_EQ(guide.place(), 32U);
    guide.answer(std::nullopt);
    guide.answer("2");
    EXPECT_EQ(guide.phase(), Guide::Phase::shows);
}

TEST_F(Guides, ExplainTheRightAnswerWhenTheLearnerDoesNotKnow) {
    Guide guide = guideOf(1);
    guide.next();
    guide.next();
    ASSERT_EQ(guide.phase(), Guide::Phase::asks);
    guide.next();
    guide.arrive();

    ASSERT_EQ(guide.explained().size(), 1U);
    EXPECT_EQ(guide.explained()[0].given, "");
    EXPECT_EQ(guide.explained()[0].right, "Once S2 has acknowledged it");
    EXPECT_EQ(guide.explained()[0].text,
              "S1 and S2 are two of three. A leader executes a new command once a majority has it, so one dead or slow "
              "server does not hold up the others.");
}

TEST_F(Guides, GoBackToTheStepsBeginningThenToTheStepBefore) {
    Guide guide = guideOf(1);
    guide.next();
    guide.next();
    guide.answer("1");

    guide.back();
    EXPECT_EQ(guide.at(), 1U);
    EXPECT_EQ(guide.phase(), Guide::Phase::asks);
    guide.back();
    EXPECT_EQ(guide.at(), 0U);
    guide.back();
    EXPECT_EQ(guide.at(), 0U);
}

TEST_F(Guides, GoBackToAStepAsItWasLeft) {
    Guide guide = guideOf(1);
    guide.next();
    guide.next();
    guide.answer("1");
    guide.arrive();
    ASSERT_EQ(guide.explained().size(), 1U);
    const std::string told = guide.explained()[0].text;
    guide.next();

    guide.back();
    ASSERT_EQ(guide.explained().size(), 1U);
    EXPECT_EQ(guide.explained()[0].text, told);
    EXPECT_EQ(guide.explained()[0].given, "At once");
    guide.next();
    EXPECT_EQ(guide.at(), 2U);
    guide.back();
    guide.back();
    EXPECT_EQ(guide.phase(), Guide::Phase::asks) << "to answer it again";
}

TEST_F(Guides, LeadThroughEveryLessonToItsEnd) {
    for (std::uint32_t number = 1; number <= lessonFiles().size(); ++number) {
        Guide guide = guideOf(number);
        std::size_t asked = 0;
        for (int i = 0; i < 200 && !guide.isOver(); ++i) {
            asked += guide.question() != nullptr ? 1 : 0;
            guide.next();
        }
        EXPECT_TRUE(guide.isOver()) << number;
        EXPECT_GE(asked, isChallenge(guide.lesson()) ? 0U : 3U) << number;
    }
}

TEST_F(Guides, ResumeWhereTheLearnerLeftOff) {
    for (std::uint32_t number = 1; number <= lessonFiles().size(); ++number) {
        Guide guide = guideOf(number);
        for (int i = 0; i < 200 && !guide.isOver(); ++i) {
            const LessonPosition left = guide.standing();

            Guide again(guide.stops(), left);
            if (guide.phase() == Guide::Phase::explains)
                again.arrive();

            EXPECT_EQ(again.standing(), left) << number << " " << i;
            EXPECT_EQ(again.phase(), guide.phase()) << number << " " << i;
            if (guide.phase() == Guide::Phase::shows)
                guide.arrive();
            else if (i % 2 == 0 || !guide.answer("1"))
                guide.next();
        }
        EXPECT_TRUE(guide.isOver()) << number;
    }
}

TEST_F(Guides, LeaveOutAnswersThatDoNotFit) {
    Guide guide = guideOf(4);
    LessonPosition changed;
    changed.at = 1;
    changed.given = {"many", "1", "2", "3"};
    changed.place = 1'000'000;

    const Guide again(guide.stops(), changed);

    EXPECT_LE(again.at(), 2U);
    EXPECT_LT(again.place(), 1'000U);
}

TEST_F(Guides, ExplainAnAnswerThatIsThereWhenTheQuestionIsAsked) {
    const auto lessons = readLessons("# A\n\nScenario **`lost-replies`** (seed 7)\n1. `{\"event\":15}` [S1] Text.\n"
                                     "   - **Q1 number.** How many lead? `{\"event\":15}` → `leaders`\n"
                                     "     - right: One does.\n");
    ASSERT_TRUE(lessons) << lessons.error().front().message();
    std::vector<Error> problems;
    lesson_ = std::make_shared<const PlayedLesson>(play(lessons->front(), shippedScenario, problems));
    ASSERT_TRUE(problems.empty()) << problems.front().message();
    Guide guide(stopsOf(lesson_));

    ASSERT_TRUE(guide.answer("1"));
    EXPECT_EQ(guide.place(), 15U);
    guide.arrive();

    EXPECT_EQ(guide.explained().size(), 1U);
    guide.next();
    EXPECT_TRUE(guide.isOver());
}

TEST(LecturersPlans, NameQuestionsAndLessonsWithTheirMinutes) {
    const std::vector<Plan> plans =
        readPlans("# Plans\nText.\n\n**15 minutes.** Q9 and Q10, a majority (4) · Q15 to Q18 (9) · "
                  "break (5) · lessons 1 to 3 (50)\n");

    ASSERT_EQ(plans.size(), 1U);
    EXPECT_EQ(plans[0].title, "15 minutes");
    ASSERT_EQ(plans[0].items.size(), 4U);
    EXPECT_EQ(plans[0].items[0], (PlanItem{"Q9 and Q10, a majority (4)", 4, {9, 10}, {}}));
    EXPECT_EQ(plans[0].items[1].questions, (std::vector<std::uint32_t>{15, 16, 17, 18}));
    EXPECT_EQ(plans[0].items[2], (PlanItem{"break (5)", 5, {}, {}}));
    EXPECT_EQ(plans[0].items[3].lessons, (std::vector<std::uint32_t>{1, 2, 3}));
}

TEST(LessonGoals, AreReachedAsExpectationsAndExpressionsAre) {
    Timeline timeline(ClusterConfiguration::ofSize(3, 7));
    timeline.seekTime(500'000);
    const EventIndex since = timeline.present().eventCount();
    Expectation leads;
    leads.servers = {timeline.present().leader()};
    leads.role = Role::leader;

    EXPECT_EQ(isReached(LessonGoal(leads), timeline, since), true);
    EXPECT_EQ(isReached(LessonGoal("leaders==2"), timeline, since), false);
    EXPECT_FALSE(isReached(LessonGoal("leaders=="), timeline, since));
}

/// The shipped challenges, by their numbers.
class Challenges : public Guides, public testing::WithParamInterface<std::uint32_t> {
protected:
    /// The learner's starting state and actions.
    struct Attempt {
        Timeline timeline;
        EventIndex begin = 0;
        const LessonStep& step;
        [[nodiscard]] bool isMet() const {
            return isReached(*step.goal, timeline, begin).value() && !detourTaken(step, timeline, begin);
        }
    };
    /// The challenge's own scenario, which continues to the goal; or the same with every rule kept.
    Attempt attempt(bool isCorrect) {
        const Guide guide = guideOf(GetParam());
        EXPECT_TRUE(isChallenge(guide.lesson()));
        Scenario scenario = *guide.part().scenario;
        if (isCorrect)
            scenario.cluster.defects = {};
        Attempt attempt{Timeline(scenario.cluster), guide.place(), lesson_->lesson.parts[0].steps[0]};
        run(scenario, attempt.timeline);
        return attempt;
    }
};

TEST_P(Challenges, AreMetByTheirOwnRunAndNotBeforeTheUserActs) {
    Attempt solved = attempt(false);
    EXPECT_TRUE(solved.isMet()) << lesson_->lesson.title;

    solved.timeline.go({kMainBranch, solved.begin, 0});

    EXPECT_FALSE(solved.isMet()) << lesson_->lesson.title;
}

TEST_P(Challenges, AreMetOnlyBecauseARuleIsLeftOut) {
    const Attempt correct = attempt(true);
    // One of them shows what correct Raft allows.
    EXPECT_EQ(correct.isMet(), correct.timeline.configuration().defects == lesson_->parts[0].scenario->cluster.defects)
        << lesson_->lesson.title;
}

// Lesson 20 has no run that reaches its goal; a window test covers it.
INSTANTIATE_TEST_SUITE_P(OfTheCourse, Challenges, testing::Values(17, 18, 19, 21, 22, 23, 24, 25, 26, 27, 28));

TEST_F(Guides, DoNotCountASkippedChallengeAsMet) {
    Guide guide = guideOf(17);
    guide.next();
    EXPECT_TRUE(guide.isOver());
    EXPECT_FALSE(guide.isPassed());

    guide.back();
    Timeline timeline(guide.part().scenario->cluster);
    run(*guide.part().scenario, timeline);

    EXPECT_TRUE(guide.observe(timeline));
    EXPECT_TRUE(guide.isPassed());
}

} // namespace raft
