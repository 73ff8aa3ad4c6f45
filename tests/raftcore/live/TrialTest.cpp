// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/live/trials/Trial.h"
#include "raftcore/check/DefectText.h"
#include "raftcore/files/ScenarioFile.h"
#include "tests/Places.h"
#include "tests/Sizes.h"
#include "tests/raftcore/files/ScenarioFiles.h"
#include "tests/support/core/ModelProgram.h"

#include <gtest/gtest.h>

// "Test it" on our own server, without and with each of its mistakes.

namespace raft {
namespace {

TrialSetting settingWith(Defects defects = {}) { return {std::make_shared<ModelProgram>(defects), inEnglish}; }

std::string shippedFolder() { return tests::resourcesFolder() + std::string("/scenarios/"); }

Trial tryShipped(const TrialSetting& setting, const std::string& name) {
    return tryScenario(setting, name, readScenario(contentOf(shippedFolder() + name + ".raft")).value());
}

TEST(Trials, ACorrectRaftPassesAllThatCanBePlayed) {
    const TrialSetting setting = settingWith();
    int played = 0;
    for (const auto& file : filesIn(shippedFolder(), ".raft")) {
        const std::string name = file.stem().string();
        const Trial trial = tryShipped(setting, name);
        played += trial.outcome == TrialOutcome::passed ? 1 : 0;
        EXPECT_NE(trial.outcome, TrialOutcome::gaveUp) << trial.name << ": " << trial.reason;
        EXPECT_FALSE(trial.failure) << trial.name << ": " << trial.failure->text;
    }
    EXPECT_GE(played, 62);
    for (const LabSituation& each : ownSituations(setting.program->traits()))
        EXPECT_EQ(play(each, setting).outcome,
                  each.part == LabPart::snapshots ? TrialOutcome::notApplicable : TrialOutcome::passed)
            << each.name;
}

TEST(Trials, ACorrectRaftPassesUnderRandomFaults) {
    for (std::uint64_t seed = 1; seed <= tests::runsHere(100); ++seed) {
        const Trial trial = tryRandomFaults(settingWith(), seed);
        ASSERT_FALSE(trial.failure) << "tryWeather with seed " << seed << ": " << trial.failure->text;
    }
}

TEST(Trials, EachMistakeOfFigure2IsNamedByTheRuleThatItBreaks) {
    const std::vector<std::pair<Defect, Rule>> all{
        {Defect::ignorePrevLogTerm, Rule::appendEntriesReceiver2},
        {Defect::forgetVote, Rule::statePersistent},
        {Defect::ignoreLogComparison, Rule::electionRestriction},
        {Defect::commitOldTerms, Rule::ownTermCommit},
        {Defect::voteAgain, Rule::requestVoteReceiver2},
        {Defect::forgetTerm, Rule::statePersistent},
        {Defect::clearVoteInTerm, Rule::requestVoteReceiver2},
        {Defect::leadOn, Rule::allServers2},
        {Defect::countOldVotes, Rule::candidates2},
        {Defect::countReplies, Rule::candidates2},
        {Defect::halfIsEnough, Rule::candidates2},
        {Defect::forgetOwnVote, Rule::requestVoteReceiver2},
        {Defect::voteForOldTerm, Rule::requestVoteReceiver1},
        {Defect::compareLengthOnly, Rule::electionRestriction},
        {Defect::compareTermOnly, Rule::electionRestriction},
        {Defect::compareLengthFirst, Rule::electionRestriction},
        {Defect::truncateAlways, Rule::appendEntriesReceiver3},
        {Defect::countOldReplies, Rule::leaders4},
        {Defect::replyMeansAll, Rule::leaders4},
        {Defect::keepMatchIndex, Rule::leaders4},
        {Defect::appendAtEndOnly, Rule::appendEntriesReceiver3},
        {Defect::keepSuffix, Rule::appendEntriesReceiver3},
        {Defect::obeyOldLeader, Rule::appendEntriesReceiver1},
        {Defect::applyAtOnce, Rule::allServers1},
        {Defect::neverStepBack, Rule::leaders3},
    };
    for (const auto& [defect, rule] : all) {
        const DefectText& about = defectText(defect);
        const Trial trial = tryShipped(settingWith(Defects(defect)), about.scenario);
        EXPECT_TRUE(trial.failure && trial.failure->rule == rule)
            << about.name << ": " << (trial.failure ? trial.failure->text : "no failure");
    }
}

TEST(Trials, AFailureNamesThePromiseThatItCostsAndACorrectRaftKeepsIt) {
    const Trial trial = tryShipped(settingWith(Defects(Defect::clearVoteInTerm)), "heartbeat-clears-the-vote");
    ASSERT_TRUE(trial.failure);
    EXPECT_EQ(trial.failure->property, Property::electionSafety);
    EXPECT_EQ(trial.failure->text,
              "S1 votes for S2 in term 1, in which it has voted for S0. S0 and S2 were both elected leader of term 1.");
    const auto correct = addCorrectBranch(*trial.timeline, *trial.live, "correct");
    ASSERT_TRUE(correct);
    EXPECT_TRUE(trial.timeline->history(*correct).safety().holds());
    EXPECT_EQ(trial.timeline->present().leader(), 1U);
}

Trial tryActions(Defects defects, const std::string& actions) {
    const std::string text =
        R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3, "preset": "paper-basic",
        "timing": {"electionTimers": "manual", "heartbeats": "manual"}}, "actions": [)" +
        actions + "]}";
    return tryScenario(settingWith(defects), "own", readScenario(text).value());
}

TEST(Trials, TheSecondVoteOfABeatenCandidateIsHarmless) {
    const Trial trial = tryActions(Defects(Defect::clearVoteInTerm), R"(
        {"do": "timeout", "server": 1}, {"do": "timeout", "server": 3},
        {"do": "drop", "message": "RequestVote", "from": 3, "to": 2},
        {"do": "delay", "message": "RequestVote", "from": 1, "to": 3, "by": 100})");
    ASSERT_TRUE(trial.failure);
    EXPECT_EQ(trial.failure->cost, FailureCost::harmless) << trial.failure->text;
}

TEST(Trials, AFailingSeedIsShortenedUntilEachActionIsNeeded) {
    const TrialSetting setting = settingWith(Defects(Defect::forgetVote));
    const Trial trial = tryRandomFaults(setting, 1);
    ASSERT_TRUE(trial.failure);
    EXPECT_EQ(trial.failure->rule, Rule::statePersistent);
    // A server that has voted stops, and comes back.
    EXPECT_EQ(scriptOf(*trial.timeline).branches.front().steps.size(), 2U);
}

} // namespace
} // namespace raft
