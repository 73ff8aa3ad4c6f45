// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/LikelihoodView.h"

#include "app/theme/Appearance.h"
#include "raftcore/simulation/actions/Actions.h"
#include "tests/Waiting.h"
#include "widgets/explore/DistributionChart.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/playback/Session.h"

#include <QAccessible>
#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QTest>
#include <gtest/gtest.h>

namespace raftarium {
namespace {

class LikelihoodPanel : public testing::Test {
protected:
    /// Slow heartbeats make the futures short in events.
    static raft::ClusterConfiguration clusterOf(std::size_t servers) {
        raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(servers, 7);
        configuration.timing.heartbeat = 120'000;
        return configuration;
    }
    void SetUp() override {
        view_.resize(900, 400);
        view_.show();
        ASSERT_TRUE(QTest::qWaitForWindowExposed(&view_, tests::kPatience));
    }

    void act(const raft::Action& action) { ASSERT_EQ(session_.tryToAct(action), QString()); }
    void electS1() {
        act(raft::action::Timeout{1});
        session_.seekTime(100'000, 60'000);
    }
    void submit(const char* command) { act(raft::action::Submit{*raft::Command::parse(command)}); }
    template <typename Widget>
    Widget& part(const char* name) {
        return *view_.findChild<Widget*>(QLatin1String(name));
    }
    QPushButton& button() { return part<QPushButton>("likelihoodRun"); }
    void waitForEnd() {
        ASSERT_TRUE(tests::eventually([this] { return !view_.isRunning(); }, 300'000));
        QCoreApplication::processEvents();
    }
    void clickAndWait() {
        QTest::mouseClick(&button(), Qt::LeftButton);
        waitForEnd();
    }
    /// The text with the digits of 1,000 as any locale would show them here.
    std::string textOf(const char* label) { return part<QLabel>(label).text().toStdString(); }
    std::string textIn(const char* section, const char* label = "sentence") {
        return part<QWidget>(section).findChild<QLabel*>(QLatin1String(label))->text().toStdString();
    }
    DistributionChart& chartIn(const char* section) {
        return *static_cast<DistributionChart*>(part<QWidget>(section).findChild<QWidget*>("chart"));
    }
    /// How many pixels of a chart have this colour.
    int pixelsIn(const char* section, scene::Color color) {
        const QImage image = chartIn(section).grab().toImage();
        int count = 0;
        for (int y = 0; y < image.height(); ++y) {
            for (int x = 0; x < image.width(); ++x)
                count += image.pixel(x, y) == toQColor(color).rgb() ? 1 : 0;
        }
        return count;
    }

    ViewState look_;
    Appearance appearance_{look_};
    Session session_{clusterOf(3)};
    LikelihoodView view_{session_};
};

TEST_F(LikelihoodPanel, ComputesOnlyWhenAsked) {
    electS1();
    QTest::keyClick(&part<QCheckBox>("likelihoodTimers"), Qt::Key_Space);
    EXPECT_FALSE(view_.isRunning());
    EXPECT_FALSE(part<QWidget>("likelihoodResults").isVisible());

    clickAndWait();

    EXPECT_EQ(textOf("likelihoodStatus").rfind("Results of 1,000 futures from 0.100 s, event ", 0), 0U);
    EXPECT_EQ(textIn("likelyLeader"), "Of 1,000 futures, S1 stays leader in 1,000.");
    EXPECT_EQ(textIn("likelyCommit").rfind("A commit comes within 3 s in 1,000 of 1,000 futures: within 1", 0), 0U);
    EXPECT_EQ(textIn("likelyEntry").rfind("No entry is waiting", 0), 0U);
    QAccessibleInterface* chart = QAccessible::queryAccessibleInterface(&chartIn("likelyLeader"));
    EXPECT_EQ(chart->text(QAccessible::Description).toStdString(), textIn("likelyLeader"));
}

TEST_F(LikelihoodPanel, RunsAgainWhenAnAssumptionChanges) {
    session_.replace(clusterOf(2));
    electS1();
    clickAndWait();

    QTest::keyClick(&part<QComboBox>("likelihoodIncident"), Qt::Key_Down);
    waitForEnd();

    EXPECT_EQ(textIn("likelyLeader"), "Of 1,000 futures, nobody leads after 3 s in 1,000.");
    EXPECT_EQ(textIn("likelyCommit"), "A commit comes within 3 s in 0 of 1,000 futures.");
    EXPECT_EQ(textOf("likelihoodNotes").rfind("S1 stops at the start.", 0), 0U);
}

TEST_F(LikelihoodPanel, FollowsTheLatestUncommittedEntry) {
    electS1();
    act(raft::action::Partition{{{1}}});
    submit("set a 1");
    submit("set b <i>%1");

    view_.ask(0, 0);
    waitForEnd();

    EXPECT_EQ(textIn("likelyEntry", "title"), "Entry 2 of term 1: set b <i>%1");
    EXPECT_EQ(textIn("likelyEntry"),
              "After 3 s, the entry is committed in 0 of 1,000 futures, lost in 1,000, and still open in 0.");
}

TEST_F(LikelihoodPanel, OffersTheNewMomentAndKeepsTheChosenEntry) {
    session_.replace(clusterOf(1));
    electS1();
    submit("set a 1");
    submit("set b 2");
    view_.ask(1, 1);
    waitForEnd();
    EXPECT_EQ(button().text(), "Run futures");

    session_.seekTime(200'000, 60'000);
    EXPECT_FALSE(view_.isRunning());
    EXPECT_NE(textOf("likelihoodStatus").find("from 0.100 s"), std::string::npos);
    EXPECT_EQ(button().text(), "Run from now");
    clickAndWait();

    EXPECT_NE(textOf("likelihoodStatus").find("from 0.200 s"), std::string::npos);
    EXPECT_EQ(textIn("likelyEntry", "title"), "Entry 1 of term 1: set a 1");
    EXPECT_EQ(view_.odds().committed, 1'000U);
}

TEST_F(LikelihoodPanel, StopsAndForgetsARunThatIsReplaced) {
    raft::ClusterConfiguration large = clusterOf(25);
    large.load = 1'000;
    session_.replace(large);
    electS1();
    view_.ask(0, 0);
    EXPECT_TRUE(part<QProgressBar>("likelihoodProgress").isVisible());
    EXPECT_EQ(button().text(), "Stop");

    clickAndWait();
    EXPECT_EQ(textOf("likelihoodStatus").rfind("Stopped after ", 0), 0U);

    view_.ask(0, 0);
    session_.replace(clusterOf(3));
    EXPECT_FALSE(view_.isRunning());
    EXPECT_EQ(textOf("likelihoodStatus").rfind("Who leads next", 0), 0U);
}

TEST_F(LikelihoodPanel, SaysWhyAMomentHasNoFutures) {
    view_.ask(2, 5);
    EXPECT_EQ(textOf("likelihoodStatus").rfind("The log of S2 does not hold entry 5; choose", 0), 0U);

    raft::ClusterConfiguration log = clusterOf(3);
    log.servers[2].guest = true;
    log.servers[2].known = false;
    session_.replace(log);
    clickAndWait();
    EXPECT_NE(textOf("likelihoodStatus").find("no complete and valid state of S3"), std::string::npos);
    EXPECT_FALSE(part<QWidget>("likelihoodResults").isVisible());
}

TEST_F(LikelihoodPanel, FitsASmallPanelAndFollowsTheTheme) {
    raft::ClusterConfiguration manual = clusterOf(3);
    manual.timing.electionTimers = raft::TimerMode::manual;
    manual.servers[0].name = "a-server-with-a-long-name";
    session_.replace(manual);
    view_.resize(500, 350);
    clickAndWait();
    EXPECT_NE(textOf("likelihoodNotes").find("manual timers"), std::string::npos);

    for (const ThemeChoice theme : {ThemeChoice::dark, ThemeChoice::light}) {
        appearance_.choose(theme);
        QCoreApplication::processEvents();
        const auto& area = part<QScrollArea>("likelihoodArea");
        EXPECT_EQ(view_.size(), QSize(500, 350));
        EXPECT_LE(area.widget()->width(), area.viewport()->width());
        EXPECT_GT(pixelsIn("likelyLeader", look_.theme().accent), 1'000);
        EXPECT_GT(pixelsIn("likelyCommit", look_.theme().accent), 1'000);
    }
}

TEST(LikelihoodCharts, TheHistogramCountsEachFutureOnce) {
    const Distribution commits =
        Distributions::ofCommits({.done = 5, .horizon = 3'000'000, .commitTimes = {10'000, 10'999, 21'347, 40'000}});

    EXPECT_EQ(commits.bars.at(10).count, 2U);
    EXPECT_EQ(commits.bars.at(21).count, 1U);
    EXPECT_EQ(commits.bars.at(40).count, 1U);
    EXPECT_EQ(commits.bars.back().count, 1U);
    ASSERT_EQ(commits.percentiles.size(), 1U);
    EXPECT_DOUBLE_EQ(commits.percentiles[0].at, 21.347);
    EXPECT_EQ(commits.sentence, "A commit comes within 3 s in 4 of 5 futures: within 21.4 ms in half of all.");
}

TEST(LikelihoodCharts, WhatLiesWithinTheMarginOfChanceIsNotRanked) {
    const Distribution leaders = Distributions::ofLeaders(
        {.done = 900, .leader = 1, .wins = {{2, 1}, {3, 2}, {4, 420}, {5, 3}, {6, 4}, {7, 5}, {8, 460}, {9, 5}}},
        raft::Cluster(25, 1));

    EXPECT_EQ(leaders.sentence, "Of 900 futures, S1 stays leader in 0, S4 is elected next in 420, S8 in 460, "
                                "other servers in 20. Too close to rank, at ±30: S4, S8.");
    EXPECT_EQ(leaders.bars.size(), 10U);
}

TEST(LikelihoodCharts, ASentenceTellsOfCommittedEntriesThatAreLost) {
    raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(1, 1);
    configuration.servers[0].log = {{1}};
    const Distribution fate = Distributions::ofEntry(
        {.done = 9, .horizon = 1'500'000, .committed = 4, .lost = 3, .open = 2, .lostAfterCommit = 1},
        raft::Cluster(configuration), {1, 1});

    EXPECT_EQ(fate.sentence, "After 1.5 s, the entry is committed in 4 of 9 futures, lost in 3 (in 1 although it was "
                             "committed), and still open in 2.");
}

} // namespace
} // namespace raftarium
