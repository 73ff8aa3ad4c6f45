// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/MembershipActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/window/WindowFixture.h"

#include "widgets/actions/ConfigurationDialog.h"

// "Change configuration…" by mouse and key, and the menus that change it by one server.

namespace raftarium {

class ConfigurationTest : public WindowTest {
protected:
    ConfigurationDialog* openDialog() {
        activate();
        key(Qt::Key_R);
        return find<ConfigurationDialog>("configurationDialog");
    }
    /// Ticks a server's new status: "voter", "learner" or "out".
    static void put(const ConfigurationDialog& dialog, raft::ServerId server, const char* place) {
        tick(dialog, QLatin1String(place) + QString::number(server));
    }
    static void tick(const ConfigurationDialog& dialog, const QString& name) {
        auto* box = dialog.findChild<QRadioButton*>(name);
        ASSERT_NE(box, nullptr) << name.toStdString();
        QTest::mouseClick(box, Qt::LeftButton, {}, QPoint(8, box->height() / 2));
    }
    /// Adds a server with the lowest number that no row has.
    static void addNewcomer(const ConfigurationDialog& dialog) {
        QTest::mouseClick(dialog.findChild<QPushButton*>("addNewcomer"), Qt::LeftButton);
    }
    static QPushButton* changeButton(const ConfigurationDialog& dialog) {
        for (QPushButton* button : dialog.findChildren<QPushButton*>()) {
            if (button->text() == "Change")
                return button;
        }
        return nullptr;
    }
    static void press(const ConfigurationDialog& dialog) {
        ASSERT_TRUE(changeButton(dialog)->isEnabled()) << said(dialog).toStdString();
        QTest::mouseClick(changeButton(dialog), Qt::LeftButton);
    }
    static QString said(const ConfigurationDialog& dialog) {
        return dialog.findChild<QLabel*>("configurationPreview")->text();
    }
    static bool isRefused(const ConfigurationDialog& dialog, const char* why) {
        return !changeButton(dialog)->isEnabled() && changeButton(dialog)->toolTip() == said(dialog) &&
               said(dialog).contains(QLatin1String(why));
    }

    /// The voters according to the leader, once the change is made.
    [[nodiscard]] std::vector<raft::ServerId> votersAfter(raft::Time time) {
        pass(time);
        if (cluster().leader() == 0) {
            ADD_FAILURE() << "nobody leads";
            return {};
        }
        const raft::Configuration& now = host(cluster().leader()).server.state().configuration;
        EXPECT_TRUE(now.outgoing.empty()) << "still joint";
        std::vector<raft::ServerId> voters;
        for (const raft::ServerId id : now.voters)
            voters.push_back(id);
        return voters;
    }
    [[nodiscard]] const raft::Action& lastAction() { return session().timeline().history().actions().back().action; }
    /// The menu bar's cluster menu, filled for the current state.
    QMenu* clusterMenu() { return openFromBar(window().menuBar()->actions().at(2)); }
};

using Servers = std::vector<raft::ServerId>;

TEST_F(ConfigurationTest, TwoServersAreReplacedAtOnceByJointConsensus) {
    ASSERT_EQ(openLed(3), 2U);
    ConfigurationDialog* dialog = openDialog();
    ASSERT_NE(dialog, nullptr);
    tick(*dialog, "joint");
    for (int newcomers = 0; newcomers < 2; ++newcomers)
        addNewcomer(*dialog);
    put(*dialog, 1, "out");
    put(*dialog, 3, "out");
    EXPECT_TRUE(said(*dialog).startsWith("Joint consensus: C-old S1 S2 S3, C-new S2 S4 S5."))
        << said(*dialog).toStdString();

    press(*dialog);

    EXPECT_EQ(lastAction(), raft::Action(raft::action::ChangeConfiguration{{2, 4, 5}, {}, true}));
    EXPECT_EQ(votersAfter(800'000), (Servers{2, 4, 5}));
}

TEST_F(ConfigurationTest, AJointConfigurationThatIsLeftOnRequestStaysUntilSomebodyAsks) {
    ASSERT_EQ(openLed(3), 2U);
    QMenu* menu = clusterMenu();
    const QAction* leave = entryAt(*menu, {"Membership", "Leave the joint configuration"});
    EXPECT_FALSE(leave->isEnabled());
    EXPECT_EQ(leave->toolTip(), "No leader is in a joint configuration now");
    menu->close();
    ConfigurationDialog* dialog = openDialog();
    tick(*dialog, "joint");
    addNewcomer(*dialog);
    auto* onRequest = dialog->findChild<QCheckBox*>("onRequest");
    QTest::mouseClick(onRequest, Qt::LeftButton, {}, QPoint(8, onRequest->height() / 2));
    EXPECT_TRUE(said(*dialog).contains("C-old counts until you leave the joint configuration."))
        << said(*dialog).toStdString();
    press(*dialog);
    pass(800'000);
    ASSERT_FALSE(host(2).server.state().configuration.outgoing.empty()) << "still joint";

    activate();
    chooseFromBar("Cluster", {"Membership", "Leave the joint configuration"});

    EXPECT_EQ(lastAction(), raft::Action(raft::action::LeaveJoint{}));
    EXPECT_EQ(votersAfter(300'000), (Servers{1, 2, 3, 4}));
}

TEST_F(ConfigurationTest, AClusterGrowsAndShrinksBySeveral) {
    ASSERT_NE(openLed(3, true, false), 0U);
    ConfigurationDialog* dialog = openDialog();
    for (int newcomers = 0; newcomers < 4; ++newcomers)
        addNewcomer(*dialog);
    press(*dialog);
    EXPECT_EQ(votersAfter(800'000), (Servers{1, 2, 3, 4, 5, 6, 7}));

    const raft::ServerId leader = cluster().leader();
    dialog = openDialog();
    for (raft::ServerId id = 1; id <= 7; ++id) {
        if (id != leader)
            put(*dialog, id, "out");
    }
    press(*dialog);

    EXPECT_EQ(votersAfter(800'000), Servers{leader});
}

TEST_F(ConfigurationTest, AVoterIsDemotedOneAtATimeAndPromotedAgain) {
    const raft::ServerId leader = openLed(3);
    const raft::ServerId other = leader == 1 ? 2 : 1;
    ConfigurationDialog* dialog = openDialog();
    tick(*dialog, "oneAtATime");
    put(*dialog, other, "learner");
    EXPECT_TRUE(said(*dialog).startsWith(QString("One at a time: S%1 becomes a learner").arg(other)))
        << said(*dialog).toStdString();
    press(*dialog);
    EXPECT_EQ(votersAfter(500'000).size(), 2U);
    EXPECT_TRUE(host(leader).server.state().configuration.learners.contains(other));

    chooseFromStage(scene::serverId(other), {"Membership", QString("Make S%1 a voter").arg(other)});
    EXPECT_EQ(lastAction(), raft::Action(raft::action::Promote{other}));
    EXPECT_EQ(votersAfter(500'000), (Servers{1, 2, 3}));
    chooseFromStage(scene::serverId(other), {"Membership", QString("Make S%1 a learner").arg(other)});

    EXPECT_EQ(votersAfter(500'000).size(), 2U);
}

TEST_F(ConfigurationTest, ImpossibleChangesAreRefusedWithTheReason) {
    const raft::ServerId leader = openLed(3);
    ConfigurationDialog* dialog = openDialog();
    EXPECT_TRUE(isRefused(*dialog, "Nothing would change"));

    tick(*dialog, "oneAtATime");
    addNewcomer(*dialog);
    addNewcomer(*dialog);
    EXPECT_TRUE(isRefused(*dialog, "One at a time changes at most one voter; this would change 2: S4 S5"))
        << said(*dialog).toStdString();
    tick(*dialog, "joint");
    EXPECT_TRUE(changeButton(*dialog)->isEnabled());
    for (raft::ServerId id = 1; id <= 5; ++id)
        put(*dialog, id, "learner");
    EXPECT_TRUE(isRefused(*dialog, "There would be no voters"));
    put(*dialog, leader, "voter");

    EXPECT_TRUE(changeButton(*dialog)->isEnabled());
}

TEST_F(ConfigurationTest, ItSaysWhenTheLeaderWillRefuseOrStepDown) {
    const raft::ServerId leader = openLed(3);
    ConfigurationDialog* dialog = openDialog();
    put(*dialog, leader, "out");
    EXPECT_TRUE(said(*dialog).endsWith(QString("S%1 leads until that is committed, and then steps down.").arg(leader)))
        << said(*dialog).toStdString();
    press(*dialog);
    ASSERT_EQ(cluster().leader(), leader) << "not committed yet";

    dialog = openDialog();
    addNewcomer(*dialog);

    EXPECT_EQ(said(*dialog), QString("S%1 will refuse this now: an earlier change is still in progress.").arg(leader));
    EXPECT_TRUE(changeButton(*dialog)->isEnabled()) << "one may show that it does";
    QTest::keyClick(dialog, Qt::Key_Escape);
    pass(1'500'000);
    EXPECT_NE(cluster().leader(), leader);
    EXPECT_EQ(votersAfter(0).size(), 2U);
}

TEST_F(ConfigurationTest, ItIsFilledInByKeysAlone) {
    const raft::ServerId leader = openLed(3);
    const raft::ServerId other = leader == 3 ? 1 : 3;
    ConfigurationDialog* dialog = openDialog();
    ASSERT_TRUE(QTest::qWaitForWindowActive(dialog, tests::kPatience));
    auto* out = dialog->findChild<QRadioButton*>(QString("out%1").arg(other));
    out->setFocus();

    QTest::keyClick(out, Qt::Key_Space);
    EXPECT_TRUE(out->isChecked());
    QTest::keyClick(dialog, Qt::Key_Return);

    EXPECT_EQ(votersAfter(500'000).size(), 2U);
}

TEST_F(ConfigurationTest, AMethodThatIsOffIsDisabledAndSaysHowItIsSwitchedOn) {
    ASSERT_NE(openLed(3, false, true), 0U);
    ConfigurationDialog* dialog = openDialog();
    const auto* joint = dialog->findChild<QRadioButton*>("joint");
    EXPECT_FALSE(joint->isEnabled());
    EXPECT_TRUE(joint->toolTip().contains("switches it on"));
    EXPECT_EQ(dialog->findChild<QLabel*>("methodHint")->text(), joint->toolTip());
    EXPECT_TRUE(dialog->findChild<QRadioButton*>("oneAtATime")->isChecked());

    pressButton(dialog, "Timing and options…");

    EXPECT_TRUE(window().panels().panel("timingPanel")->isVisible());
    EXPECT_FALSE(dialog->isVisible());
}

TEST_F(ConfigurationTest, WithoutALeaderTheMenuAndTheKeySayWhyNot) {
    openLed(3);
    ASSERT_TRUE(session().act(raft::action::Stop{cluster().leader()}));

    key(Qt::Key_R);

    EXPECT_EQ(find<ConfigurationDialog>("configurationDialog"), nullptr);
    EXPECT_TRUE(status().contains("no running server leads")) << status().toStdString();
}

TEST_F(ConfigurationTest, OpensFromTheClusterAndServerMenusAndHoldsPlayback) {
    ASSERT_NE(openLed(3), 0U);
    window().player().play();
    chooseFromBar("Cluster", {"Membership", "Change configuration…"});
    auto* dialog = find<ConfigurationDialog>("configurationDialog");
    ASSERT_NE(dialog, nullptr);
    EXPECT_TRUE(window().player().isHeld());
    QTest::keyClick(dialog, Qt::Key_Escape);
    EXPECT_TRUE(tests::eventually([this] { return !window().player().isHeld(); }));
    window().player().pause();

    chooseFromStage(scene::serverId(1), {"Membership", "Change configuration…"});

    EXPECT_NE(find<ConfigurationDialog>("configurationDialog"), nullptr);
}

TEST_F(ConfigurationTest, MenusFollowTheMethodThatWasChosenOrUsed) {
    ASSERT_NE(openLed(3), 0U);
    chooseFromBar("Cluster", {"Membership", "Add server S4"});
    EXPECT_EQ(lastAction(), raft::Action(raft::action::AddServer{4, true})) << "one at a time";
    pass(500'000);

    chooseFromBar("Cluster", {"Membership", "Membership changes", "by joint consensus (§6)"});
    chooseFromBar("Cluster", {"Membership", "Add server S5"});
    EXPECT_EQ(lastAction(), raft::Action(raft::action::ChangeConfiguration{{1, 2, 3, 4, 5}, {}, true}));
    EXPECT_EQ(votersAfter(500'000), (Servers{1, 2, 3, 4, 5}));
    ConfigurationDialog* dialog = openDialog();
    EXPECT_TRUE(dialog->findChild<QRadioButton*>("joint")->isChecked());
    tick(*dialog, "oneAtATime");
    put(*dialog, 5, "out");
    press(*dialog);
    EXPECT_EQ(votersAfter(500'000), (Servers{1, 2, 3, 4}));

    chooseFromStage(scene::serverId(4), {"Membership", "Remove S4 from the cluster"});

    EXPECT_EQ(lastAction(), raft::Action(raft::action::RemoveServer{4}));
}

TEST_F(ConfigurationTest, TheLeaderRemovesItselfByItsMenuAndAClusterShrinksBelowThree) {
    const raft::ServerId first = openLed(3);
    chooseFromStage(scene::serverId(first), {"Membership", QString("Remove S%1 from the cluster").arg(first)});
    pass(1'500'000);
    const raft::ServerId second = cluster().leader();
    ASSERT_NE(second, 0U);
    EXPECT_NE(second, first);

    const raft::ServerId other = 6 - first - second;
    chooseFromStage(scene::serverId(other), {"Membership", QString("Remove S%1 from the cluster").arg(other)});
    EXPECT_EQ(votersAfter(500'000), Servers{second});
    QMenu* menu = menuOf(scene::serverId(second));
    const QAction* last = entryAt(*menu, {"Membership", QString("Remove S%1 from the cluster").arg(second)});

    EXPECT_FALSE(last->isEnabled());
    EXPECT_TRUE(last->toolTip().contains("There would be no voters"));
    menu->close();
}

TEST_F(ConfigurationTest, TheLowestFreeNumberIsAddedAndARemovedServerComesBack) {
    raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(3, 7);
    configuration.servers[1].id = 3;
    configuration.servers[2].id = raft::kMaximumServerId;
    configuration.options.noOp = configuration.options.leaderStickiness = true;
    configuration.options.singleServerChanges = true;
    // A removed server asks for pre-votes before it campaigns, so it doesn't come back with a higher term.
    configuration.options.preVote = true;
    open(configuration);
    ASSERT_NE(electLeader(), 0U);

    chooseFromBar("Cluster", {"Membership", "Add server S2"});
    EXPECT_EQ(votersAfter(500'000), (Servers{1, 2, 3, raft::kMaximumServerId}));
    chooseFromStage(scene::serverId(2), {"Membership", "Remove S2 from the cluster"});
    pass(500'000);
    activate();
    chooseFromBar("Cluster", {"Membership", "Add S2 again"});

    EXPECT_EQ(votersAfter(500'000), (Servers{1, 2, 3, raft::kMaximumServerId}));
}

TEST_F(ConfigurationTest, AtTheServerLimitRemovedServersCanStillComeBack) {
    raft::ClusterConfiguration configuration = raft::ClusterConfiguration::ofSize(raft::kMaximumServers, 7);
    configuration.options.jointConsensus = true;
    for (std::size_t learner = 3; learner < configuration.servers.size(); ++learner)
        configuration.servers[learner].voting = false;
    open(configuration);
    session().seekTime(400'000, 10'000);
    ASSERT_NE(cluster().leader(), 0U);
    QMenu* menu = clusterMenu();
    const QAction* add = entryAt(*menu, {"Membership", "Add server S102"});
    EXPECT_FALSE(add->isEnabled());
    EXPECT_TRUE(add->toolTip().contains("101 servers")) << add->toolTip().toStdString();
    menu->close();
    ConfigurationDialog* dialog = openDialog();
    EXPECT_FALSE(dialog->findChild<QPushButton*>("addNewcomer")->isEnabled());
    put(*dialog, 100, "out");
    press(*dialog);

    activate();
    chooseFromBar("Cluster", {"Membership", "Add S100 again"});

    EXPECT_EQ(lastAction(), raft::Action(raft::action::AddServer{100, true}));
}

TEST_F(WindowTest, ChangeConfigurationOffersToSwitchJointConsensusOn) {
    electLeader();
    ASSERT_FALSE(cluster().options().jointConsensus);

    chooseFromBar("Cluster", {"Membership", "Change configuration…"});
    ASSERT_NE(find<QMessageBox>("jointQuestion"), nullptr);
    EXPECT_TRUE(window().workspace().player.isHeld()) << "the run would go on behind the question";
    pressButton(find<QMessageBox>("jointQuestion"), "Switch it on");

    EXPECT_TRUE(cluster().options().jointConsensus);
    EXPECT_NE(find<QDialog>("configurationDialog"), nullptr);
}

} // namespace raftarium
