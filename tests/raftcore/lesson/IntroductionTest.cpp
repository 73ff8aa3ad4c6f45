// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/lesson/GuidedRun.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/core/Lessons.h"

#include <gtest/gtest.h>

// "Raft in five minutes", and what lessons of its kind do.

namespace raft {

/// A run that jumps straight to its playback target.
class RunAtOnce : public ShownRun {
public:
    [[nodiscard]] const Timeline& timeline() const override { return *timeline_; }
    Timeline& run() { return *timeline_; }
    [[nodiscard]] bool isPlaying() const override { return false; }
    void open(const Scenario& scenario, EventIndex events) override {
        timeline_.emplace(scenario.cluster);
        raft::run(scenario, *timeline_);
        timeline_->seek(events, 1'000);
        timeline_->go({kMainBranch, 0, 0});
    }
    void go(EventIndex events) override { timeline_->go({kMainBranch, events, 0}); }
    void playTo(EventIndex events, Tempo /*tempo*/) override { go(events); }
    void deselect() override {}

private:
    std::optional<Timeline> timeline_;
};

class Introduction : public testing::Test {
protected:
    void SetUp() override {
        const auto lessons =
            readLessons(textOfFile(std::string(tests::resourcesFolder()) + "/lessons/five-minutes.md"));
        ASSERT_TRUE(lessons) << lessons.error().front().message();
        std::vector<Error> problems;
        const auto played = std::make_shared<const PlayedLesson>(play(lessons->front(), shippedScenario, problems));
        ASSERT_TRUE(problems.empty()) << problems.front().message();
        lesson_.emplace(shown_, stopsOf(played));
    }
    const Guide& guide() { return lesson_->guide(); }
    const Cluster& cluster() { return shown_.timeline().present(); }
    /// Advances to the step that asks for this kind of action.
    void goToAction(const std::string& name) {
        const auto isIt = [&] {
            return guide().step().action && std::string(guide().step().action->name()).starts_with(name);
        };
        while (!isIt() && guide().at() + 1 < guide().stops().size())
            lesson_->next();
        ASSERT_TRUE(isIt()) << name;
        ASSERT_EQ(guide().phase(), Guide::Phase::acts);
    }
    std::string valueOn(ServerId server) {
        const std::string* value = cluster().findHost(server)->store.find("x");
        return value == nullptr ? "" : *value;
    }

    RunAtOnce shown_;
    std::optional<GuidedRun> lesson_;
};

TEST_F(Introduction, HasOneIdeaPerStepInAtMostTwoShortSentences) {
    constexpr std::size_t kMostWords = 28;
    for (const LessonStop& stop : guide().stops()) {
        const StepText text = partsOf(guide().lesson().parts[stop.part].steps[stop.step]);
        for (const std::string& said : {text.before, text.after}) {
            const auto sentences = std::count_if(said.begin(), said.end(), [](char c) { return c == '.' || c == '?'; });
            EXPECT_LE(sentences, 2) << said;
            EXPECT_LE(std::count(said.begin(), said.end(), ' '), static_cast<std::ptrdiff_t>(kMostWords)) << said;
        }
    }
    EXPECT_GE(guide().stops().size(), 18U);
}

TEST_F(Introduction, RevealsWhatItNamesStepByStep) {
    EXPECT_EQ(guide().reveals(), Reveals());
    std::size_t shown = 0;
    while (guide().at() + 1 < guide().stops().size()) {
        lesson_->next();
        ASSERT_GE(guide().reveals()->size(), shown) << "what was shown stays";
        shown = guide().reveals()->size();
    }
    EXPECT_EQ(shown, 5U);
}

TEST_F(Introduction, AClickOnTheServerDoesWhatTheStepAsksFor) {
    goToAction("stop");

    EXPECT_FALSE(lesson_->takeThing(0, 0)) << "a click beside it";
    EXPECT_TRUE(lesson_->takeThing(1, 0));

    EXPECT_TRUE(cluster().findHost(1)->stopped);
    EXPECT_TRUE(guide().isDone()) << "the step says what came of it";
}

TEST_F(Introduction, AnActionWithoutACommentLeadsStraightToItsResult) {
    goToAction("submit");
    const std::size_t before = guide().at();

    lesson_->next();

    EXPECT_EQ(guide().at(), before + 1);
    EXPECT_EQ(cluster().server(2).persistent.log.lastIndex(), 1U);
}

TEST_F(Introduction, ALineThatSplitsTheServersDifferentlyIsNotAccepted) {
    goToAction("partition");

    ASSERT_TRUE(shown_.run().act(action::Partition{{{1}, {2, 3, 4, 5}}}));
    EXPECT_FALSE(lesson_->watch());
    EXPECT_FALSE(cluster().network().hasCuts()) << "it is taken back";
    ASSERT_TRUE(shown_.run().act(action::Partition{{{5, 4, 3}, {2, 1}}}));
    EXPECT_TRUE(lesson_->watch());

    EXPECT_TRUE(cluster().network().hasCuts());
}

TEST_F(Introduction, AnActionOnTheRunItselfCountsToo) {
    goToAction("stop");
    ASSERT_TRUE(shown_.run().act(action::Stop{1}));

    EXPECT_TRUE(lesson_->watch());

    EXPECT_TRUE(guide().isDone());
    EXPECT_EQ(shown_.timeline().branch(), kMainBranch) << "the lesson goes on with its own run";
}

TEST_F(Introduction, ItsServersHoldWhatItsTextsSay) {
    const auto goTo = [this](const std::string& words) {
        while (partsOf(guide().step()).before.find(words) == std::string::npos) {
            ASSERT_LT(guide().at() + 1, guide().stops().size()) << words;
            lesson_->next();
        }
    };
    goTo("on three computers");
    EXPECT_EQ(valueOn(1) + valueOn(2) + valueOn(3), "111");
    goTo("the copies disagree");
    EXPECT_NE(valueOn(1), valueOn(3));
    goTo("the leader");
    EXPECT_EQ(cluster().leader(), 2U);
    goTo("Two of three have it now");
    EXPECT_EQ(cluster().server(1).persistent.log.lastIndex() + cluster().server(3).persistent.log.lastIndex(), 1U);
    EXPECT_EQ(cluster().server(2).commitIndex, 1U);
    goTo("x is still 5");
    EXPECT_EQ(valueOn(cluster().leader()), "5");
    goTo("Three of five can commit it");
    EXPECT_EQ(valueOn(1) + valueOn(2), "55");
    EXPECT_EQ(valueOn(3) + valueOn(4) + valueOn(5), "777");
    goTo("S1 sees the higher term");
    for (const ServerId server : cluster().servers())
        EXPECT_EQ(valueOn(server), "7");
}

TEST(LessonFiles, AnUnknownRevealIsAnErrorThatNamesTheOthers) {
    const auto lessons = readLessons("# A\nScenario **`a`** (seed 1)\n1. `{\"quiet\":true}` [S1 +crown] Text\n");

    ASSERT_FALSE(lessons);
    EXPECT_EQ(lessons.error().front().message(),
              "line 3: “+crown” reveals nothing; allowed: +leader, +timers, +messages, +log, +terms");
}

TEST(LessonFiles, AStepsRevealsAreWritten) {
    const std::string text = "# A\n\nScenario **`a`** (seed 1)\n\n1. `{\"quiet\":true}` [S1 +timers +log] Text\n";
    const auto lessons = readLessons(text);

    ASSERT_TRUE(lessons);
    EXPECT_EQ(writeLesson(lessons->front()), text);
}

} // namespace raft
