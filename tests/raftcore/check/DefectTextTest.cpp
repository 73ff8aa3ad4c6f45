// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/DefectText.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/simulation/actions/SettingActions.h"

#include "raftcore/check/Safety.h"
#include "raftcore/explain/Explain.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "tests/Places.h"
#include "tests/raftcore/files/ScenarioFiles.h"
#include "tests/support/core/ClusterFixture.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstring>
#include <set>
#include <string>

// The catalogue of classic mistakes, and what each of them costs.

namespace raft {

namespace {

Scenario scenarioOf(const DefectText& about) {
    const std::string file = std::string(tests::resourcesFolder()) + "/scenarios/" + about.scenario + ".raft";
    auto scenario = readScenario(contentOf(file));
    EXPECT_TRUE(scenario) << file;
    return scenario ? std::move(*scenario) : Scenario();
}

class EachDefectText : public testing::TestWithParam<std::size_t> {
protected:
    [[nodiscard]] const DefectText& about() const { return defectTextAt(GetParam()); }
};

/// The mistakes that leave out a rule.
class EachDefectInItsRun : public EachDefectText {};

} // namespace

TEST(DefectTexts, AreListedInTheManualWithWhatTheyCost) {
    const std::string manual = contentOf(std::string(tests::sourceFolder()) + "/docs/files.md");
    for (std::size_t i = 0; i < kDefects; ++i) {
        const DefectText& about = defectText(static_cast<Defect>(i));
        const std::string cost = about.breaks ? propertyText(*about.breaks).title : "progress";
        const std::string row = "| `" + std::string(about.name) + "` | " + about.title + " | " + cost + " |\n";
        EXPECT_NE(manual.find(row), std::string::npos) << row;
    }
}

TEST(DefectTexts, EachRuleIsLeftOutByOneOrSaysWhyItCannotBe) {
    for (std::size_t i = 0; i < kRules; ++i) {
        const auto rule = static_cast<Rule>(i);
        EXPECT_NE(defectsAbout(rule).empty(), std::strlen(whyKept(rule)) == 0) << ruleText(rule).id;
    }
}

TEST(DefectTexts, HaveNamesThatFilesCanTellApart) {
    std::set<std::string> names;
    for (std::size_t i = 0; i < kDefectTexts; ++i)
        EXPECT_TRUE(names.insert(defectTextAt(i).name).second) << defectTextAt(i).name;
}

/// The mistake's scenario ends in the violation that the catalogue names, or in a cluster that makes no progress;
/// either way, a final caption says why.
TEST_P(EachDefectText, CostsInItsScenarioWhatTheCatalogueSays) {
    const Scenario scenario = scenarioOf(about());
    Timeline timeline(scenario.cluster);
    const RunResult result = run(scenario, timeline);

    ASSERT_EQ(result.status, RunStatus::good) << result.problems.front().message();
    timeline.conclude();
    const auto broken = timeline.history().safety().firstViolations(timeline.history().known());
    if (about().breaks) {
        const bool isBroken = std::any_of(broken.begin(), broken.end(),
                                          [this](const Violation& each) { return each.property == *about().breaks; });
        EXPECT_TRUE(isBroken);
    } else {
        EXPECT_TRUE(broken.empty()) << broken.front().text.english();
    }
    ASSERT_FALSE(timeline.tree().captions().empty());
    EXPECT_TRUE(GetParam() >= kDefects || timeline.tree().captions().back()->events + 3 >= timeline.history().known());
}

/// The event in which the rule is skipped says so, and names the rule.
TEST_P(EachDefectInItsRun, IsReportedWhereItIsMade) {
    const Scenario scenario = scenarioOf(about());
    Timeline timeline(scenario.cluster);
    run(scenario, timeline);
    bool isTold = false;
    for (EventIndex index = 0; index < timeline.history().known() && !isTold; ++index) {
        const Event event = timeline.event(index);
        for (const Because& because : event.reasons)
            isTold = isTold || (because.reason == Reason::ruleLeftOut && because.values[0] == GetParam());
    }
    // A rule that is left out before anything happens has no event of its own.
    static const std::set<std::string> kSilent{"forgetVote", "forgetTerm", "changeTooEarly", "changeTwice"};
    EXPECT_NE(isTold, kSilent.contains(about().name));
}

INSTANTIATE_TEST_SUITE_P(Catalogue, EachDefectText, testing::Range(std::size_t{0}, kDefectTexts),
                         [](const auto& each) { return std::string(defectTextAt(each.param).name); });

INSTANTIATE_TEST_SUITE_P(Catalogue, EachDefectInItsRun, testing::Range(std::size_t{0}, kDefects),
                         [](const auto& each) { return std::string(defectTextAt(each.param).name); });

TEST(DefectTexts, ALeaderThatLeavesIsNotCalledTheOnlyVoter) {
    const Scenario scenario = scenarioOf(defectText(Defect::leaveAtOnce));
    Timeline timeline(scenario.cluster);
    run(scenario, timeline);
    for (EventIndex index = 0; index < timeline.history().known(); ++index)
        EXPECT_EQ(explain(timeline.event(index), timeline.history().stateAfter(index + 1))
                      .sentence.english()
                      .find("only voter"),
                  std::string::npos);
}

TEST(DefectTexts, CanBeMadeByOneServerAmongCorrectOnes) {
    TestCluster cluster(manual(3));
    cluster.act(action::SetDefects{Defects(Defect::voteAgain), 2});
    EXPECT_TRUE(cluster->defects().empty());
    cluster.act(action::Timeout{1});
    cluster.act(action::Timeout{3});
    cluster.act(action::Block{{MessageKind::appendEntries, 0, 0}});

    cluster.runUntilQuiet();

    EXPECT_EQ(cluster.role(1), Role::leader);
    EXPECT_EQ(cluster.role(3), Role::leader) << "S2 has voted for both";
    cluster.act(action::Stop{2});
    cluster.act(action::Restart{2});
    EXPECT_TRUE(cluster->findHost(2)->server.defects().has(Defect::voteAgain)) << "a restart mends nobody";
    EXPECT_FALSE(cluster.refusal(action::SetDefects{Defects(Defect::voteAgain), 2}).problem.empty());
    cluster.act(action::SetDefects{});
    EXPECT_TRUE(cluster->findHost(2)->server.defects().empty());
}

TEST(DefectTexts, OfOneServerAreWrittenAndReadWithIt) {
    Scenario scenario;
    scenario.cluster = ClusterConfiguration::ofSize(3, 1);
    scenario.cluster.servers[1].defects = Defects(Defect::leadOn);
    scenario.branches.front().steps.push_back(
        {placement::Next{}, Action(action::SetDefects{Defects(Defect::voteAgain), 3}), {}});

    const auto read = readScenario(writeScenario(scenario));

    ASSERT_TRUE(read);
    EXPECT_EQ(read->cluster, scenario.cluster);
    EXPECT_EQ(read->branches, scenario.branches);
    EXPECT_TRUE(Cluster(read->cluster).findHost(2)->server.defects().has(Defect::leadOn));
}

} // namespace raft
