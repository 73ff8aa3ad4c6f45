// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/Places.h"
#include "tests/support/window/WindowFixture.h"

#include "widgets/actions/CommandField.h"
#include "widgets/views/events/EventsPanel.h"
#include "widgets/views/logs/LogsView.h"

// Regression tests for things that once got in a user's way.

namespace raftarium {

class FrictionTest : public WindowTest {
protected:
    /// Makes this many edits that could be lost.
    void work(int edits) {
        electLeader();
        for (int i = 0; i < edits; ++i)
            ASSERT_TRUE(session().act(i % 2 == 0 ? raft::Action(raft::action::Stop{1}) : raft::action::Restart{1}));
    }
    void newRun() { key(Qt::Key_N, Qt::ControlModifier); }
};

TEST_F(FrictionTest, OnlyAnUntouchedRunIsDiscardedWithoutAsking) {
    newRun();
    EXPECT_EQ(find<QMessageBox>("unsavedQuestion"), nullptr);
    auto* form = find<QDialog>("newRunDialog");
    ASSERT_NE(form, nullptr);
    pressButton(form, "Cancel");
    ASSERT_TRUE(tests::eventually([this] { return find<QDialog>("newRunDialog") == nullptr; }));
    activate();
    work(1);

    newRun();

    EXPECT_NE(find<QMessageBox>("unsavedQuestion"), nullptr);
}

TEST_F(FrictionTest, TheUnsavedWorkPromptPrecedesTheFormAndInputIsKept) {
    work(3);
    newRun();
    ASSERT_NE(find<QMessageBox>("unsavedQuestion"), nullptr);
    EXPECT_EQ(find<QDialog>("newRunDialog"), nullptr);
    pressButton(find<QMessageBox>("unsavedQuestion"), "Discard");
    auto* form = find<QDialog>("newRunDialog");
    ASSERT_NE(form, nullptr);
    fill(form->findChild<QSpinBox*>("servers"), "7");
    pressButton(form, "Cancel");
    ASSERT_TRUE(tests::eventually([this] { return find<QDialog>("newRunDialog") == nullptr; }));
    activate();
    EXPECT_EQ(cluster().hosts().size(), 5U) << "nothing is lost yet";

    newRun();

    EXPECT_EQ(find<QMessageBox>("unsavedQuestion"), nullptr) << "it was answered";
    ASSERT_NE(find<QDialog>("newRunDialog"), nullptr);
    EXPECT_EQ(find<QDialog>("newRunDialog")->findChild<QSpinBox*>("servers")->value(), 7);
}

TEST_F(FrictionTest, WithTwoLeadersTheCommandFieldNamesTheOneThatGetsTheCommand) {
    const raft::ServerId old = electLeader();
    ASSERT_TRUE(session().act(raft::action::Partition{{{old}}}));
    session().seekTime(2'000'000, 2000);
    ASSERT_NE(cluster().leader(), old);
    ASSERT_EQ(host(old).server.state().role, raft::Role::leader);

    const QString said = find<CommandField>("command")->destination();

    EXPECT_TRUE(said.contains(QString::fromStdString(cluster().nameOf(cluster().leader())))) << said.toStdString();
}

TEST_F(FrictionTest, ChangeConfigurationOffersToSwitchJointConsensusOn) {
    electLeader();
    ASSERT_FALSE(cluster().options().jointConsensus);

    chooseFromBar("Cluster", {"Membership", "Change configuration…"});
    pressButton(find<QMessageBox>("jointQuestion"), "Switch it on");

    EXPECT_TRUE(cluster().options().jointConsensus);
    EXPECT_NE(find<QDialog>("configurationDialog"), nullptr);
}

TEST_F(FrictionTest, AfterOpeningAScenarioTheEventsFollowThePresent) {
    showEveryEvent();
    electLeader();
    waitForRefresh();
    auto& events = *find<EventsView>("events");
    events.verticalScrollBar()->triggerAction(QAbstractSlider::SliderToMinimum);
    ASSERT_FALSE(events.isFollowing());

    window().files().open(QString(tests::resourcesFolder()) + "/scenarios/log-replication.raft");
    for (int i = 0; i < 20; ++i)
        key(Qt::Key_Right);

    EXPECT_TRUE(events.isFollowing());
    const auto [first, end] = events.visibleRows();
    const std::size_t before = events.rows().rowsBefore(session().events());
    EXPECT_TRUE(first < before && before <= end) << first << " " << before << " " << end;
}

TEST_F(FrictionTest, TheLogsShowAllTheirServersAfterNewAndAfterResizing) {
    for (const std::size_t servers : {3U, 9U, 5U, 7U}) {
        window().document().begin(raft::ClusterConfiguration::ofSize(servers, 7));
        for (const QSize size : {QSize(1440, 900), QSize(1300, 760), QSize(1900, 1000)}) {
            window().resize(size);
            waitForRefresh();
            EXPECT_EQ(find<LogsView>("logs")->verticalScrollBar()->maximum(), 0) << servers << " " << size.height();
        }
    }
}

TEST_F(FrictionTest, TheTextsOfWhyNeverOverlap) {
    electLeader();
    ASSERT_TRUE(session().act(raft::action::Submit{raft::Command::parse("set x 1").value(), 0}));
    const auto* why = find<QScrollArea>("why");
    for (int i = 0; i < 30; ++i) {
        key(Qt::Key_Right);
        // Usually the panel is about to refresh.
        if (i % 5 == 0)
            waitForRefresh();
        else
            QCoreApplication::processEvents();
        QList<QWidget*> texts;
        for (QWidget* each : why->widget()->findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly)) {
            if (each->isVisible())
                texts += each;
        }
        for (const QWidget* one : texts) {
            for (const QWidget* other : texts)
                ASSERT_TRUE(one == other || !one->geometry().intersects(other->geometry())) << "event " << i;
        }
    }
}

TEST_F(FrictionTest, WithNothingInterestingAheadItSaysSoAndStaysWhereItIs) {
    electLeader();
    while (window().player().stepToNextInteresting())
        ASSERT_LT(session().events(), 2000U);
    const raft::EventIndex events = session().events();
    const raft::EventIndex known = session().timeline().history().known();

    key(Qt::Key_Right, Qt::ControlModifier);

    EXPECT_EQ(session().events(), events);
    EXPECT_EQ(session().timeline().history().known(), known) << "the strip shows no future that nobody asked for";
    EXPECT_TRUE(status().contains("No interesting event")) << status().toStdString();
}

} // namespace raftarium
