// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/MembershipActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/window/WindowFixture.h"
#include "widgets/charts/ChartsView.h"
#include "widgets/views/logs/ClientsView.h"
#include "widgets/views/time/SpaceTimeView.h"

// What somebody meets who starts the program without arguments, and uses only the left button.

namespace raftarium {

class FirstMinute : public WindowTest {
protected:
    void SetUp() override {
        QStandardPaths::setTestModeEnabled(true);
        QSettings().clear();
        WindowTest::SetUp();
        window().resize(1366, 740);
        waitForRefresh();
    }
    void TearDown() override {
        WindowTest::TearDown();
        QSettings().clear();
    }

    QWidget& card() { return *stage().findChild<QWidget*>("thingCard"); }
    /// Clicks a thing, and then a button of its card.
    void use(const scene::Id& thing, const QString& label) {
        stage().repaint();
        click(thing);
        ASSERT_TRUE(card().isVisible());
        const QList<QAbstractButton*> buttons = card().findChildren<QAbstractButton*>();
        const auto button = std::ranges::find(buttons, label, &QAbstractButton::text);
        ASSERT_NE(button, buttons.end()) << label.toStdString();
        QTest::mouseClick(*button, Qt::LeftButton);
        waitForRefresh();
    }
    void press(const char* name) {
        ASSERT_TRUE(find<QAbstractButton>(name)->isVisible()) << name;
        QTest::mouseClick(find<QAbstractButton>(name), Qt::LeftButton);
        waitForRefresh();
    }
    void send(const char* command) {
        ASSERT_TRUE(session().act(raft::action::Submit{*raft::Command::parse(command), 0}));
        pass(200'000);
    }
    QString ticks() {
        QString all;
        for (const QLabel* mark : window().findChildren<QLabel*>("tryMark"))
            all += mark->text();
        return all;
    }
    QToolButton* toggle(const QString& name) {
        const QList<QToolButton*> all = find<QWidget>("panelNames")->findChildren<QToolButton*>();
        return *std::ranges::find(all, name, &QToolButton::text);
    }
};

TEST_F(FirstMinute, OpensOnAsManyRunningServersAsLastTime) {
    restart();
    EXPECT_EQ(cluster().hosts().size(), 5U);
    EXPECT_TRUE(window().player().isPlaying() && !window().player().isHeld());
    EXPECT_FALSE(window().welcome().isVisible());
    EXPECT_TRUE(find<QWidget>("start")->isVisible());

    press("fewerServers");
    EXPECT_EQ(cluster().hosts().size(), 4U);
    EXPECT_TRUE(window().player().isPlaying());
    restart();
    EXPECT_EQ(cluster().hosts().size(), 4U);
}

TEST_F(FirstMinute, AnotherNumberOfServersAsksBeforeWorkIsDropped) {
    ASSERT_TRUE(session().act(raft::action::Stop{electLeader()}));
    press("moreServers");
    EXPECT_EQ(cluster().hosts().size(), 5U);
    ASSERT_NE(window().findChild<QMessageBox*>(), nullptr);
    window().findChild<QMessageBox*>()->reject();
}

TEST_F(FirstMinute, TheNumberOfServersFollowsAChangeOfMembers) {
    electLeader();
    raft::action::SetOptions options;
    options.jointConsensus = true;
    ASSERT_TRUE(session().act(options));
    ASSERT_TRUE(session().act(raft::action::AddServer{6, false}));
    EXPECT_EQ(find<QLabel>("serverCount")->text(), "6 servers");
}

TEST_F(FirstMinute, TheLibraryIsOneClickAwayAndLeadsBack) {
    window().player().play();
    find<QAction>("library")->trigger();
    EXPECT_TRUE(window().welcome().isVisible() && window().player().isHeld());

    QTest::keyClicks(find<QListWidget>("welcomeParts"), "w");
    EXPECT_EQ(find<QLineEdit>("welcomeSearch")->text(), "w");
    press("leaveLibrary");
    EXPECT_FALSE(window().welcome().isVisible() || window().player().isHeld());
}

TEST_F(FirstMinute, TheThingsToTryTickThemselvesOff) {
    const raft::ServerId leader = electLeader();
    EXPECT_EQ(ticks(), "○○○○");
    press("sendCommand");
    use(scene::serverId(leader), "Stop");
    EXPECT_EQ(ticks(), "✓✓○○");
    ASSERT_TRUE(session().act(raft::action::Partition{{{1, 2}}}));
    session().seek(3);
    EXPECT_EQ(ticks(), "✓✓✓✓");
}

TEST_F(FirstMinute, StartStaysClosedOnceItIsClosed) {
    window().panels().bringUp("startPanel");
    QTest::mouseClick(find<QWidget>("lowerCard")->findChild<QToolButton*>("closePanel"), Qt::LeftButton);
    EXPECT_TRUE(find<QWidget>("why")->isVisible()) << "the other tabs stay";
    restart();
    EXPECT_FALSE(window().panels().isOpen(window().panels().panel("startPanel")));
}

TEST_F(FirstMinute, AServerShowsTheValueThatItChangedLast) {
    electLeader();
    send("set y 7");
    send("set x 1");
    EXPECT_EQ(stageTexts().count("x = 1"), 5);
    for (const char* command : {"set y 8", "set z 1", "set z 2", "set z 3", "set y 9"})
        send(command);
    EXPECT_EQ(stageTexts().count("y = 9"), 5);
    EXPECT_EQ(stageTexts().count("y=9"), 5) << "fewer entries, but with their commands";
    EXPECT_EQ(stageTexts().count("1"), stageTexts().filter(QRegularExpression("^[xyz]=")).size());
}

TEST_F(FirstMinute, FiveLogsAreInViewAboveOneGroupOfTabs) {
    electLeader();
    send("set x 1");
    waitForRefresh();
    const auto* logs = find<QAbstractScrollArea>("logs");
    EXPECT_TRUE(logs->isVisible() && logs->verticalScrollBar()->maximum() == 0);
    for (const char* name : {"startPanel", "eventsPanel", "whyPanel", "inspectorPanel"}) {
        window().panels().bringUp(name);
        waitForRefresh();
        const auto areas = find<QWidget>("lowerCard")->findChildren<QAbstractScrollArea*>();
        EXPECT_LE(std::ranges::count_if(areas, &QWidget::isVisible), 1) << name;
    }
}

TEST_F(FirstMinute, AServersCardStopsRestartsSendsAndIsolates) {
    const raft::ServerId leader = electLeader();
    const raft::ServerId other = leader % 5 + 1;
    use(scene::serverId(other), "Stop");
    EXPECT_TRUE(host(other).stopped && card().isHidden());
    use(scene::serverId(other), "Restart");
    EXPECT_FALSE(host(other).stopped);
    use(scene::serverId(other), "Send");
    ASSERT_EQ(cluster().requests().size(), 1U);
    EXPECT_EQ(cluster().requests()[0].server, other);
    use(scene::serverId(other), "Isolate");
    EXPECT_TRUE(cluster().network().isCut(leader, other));
    use(scene::serverId(other), "All fields");
    EXPECT_TRUE(find<QTableView>("fields")->isVisible());
}

TEST_F(FirstMinute, ACardCoversNoServer) {
    electLeader();
    for (const scene::Id& clicked : stage().things(scene::Subject::server)) {
        click(clicked);
        ASSERT_TRUE(card().isVisible() && stage().rect().contains(card().geometry()));
        for (const scene::Id& each : stage().things(scene::Subject::server)) {
            const QRegion disc(stage().placeOf(each), QRegion::Ellipse);
            EXPECT_FALSE(disc.intersects(card().geometry())) << clicked.server << " covers " << each.server;
        }
    }
}

TEST_F(FirstMinute, ALinksCardCutsHealsAndTakesADelay) {
    const scene::Id link = scene::linkId(1, 2);
    use(link, "Cut");
    EXPECT_TRUE(cluster().network().isCut(2, 1));
    use(link, "Heal");
    EXPECT_FALSE(cluster().network().hasCuts());

    click(link);
    write(find<QSpinBox>("linkDelay"), "37");
    EXPECT_EQ(cluster().linkTiming(1, 2).latency.low, 37'000);
    EXPECT_EQ(cluster().linkTiming(2, 1).latency.high, 37'000);
    session().undo();
    EXPECT_TRUE(cluster().network().ownTimings().empty()) << "both directions are one edit";
}

TEST_F(FirstMinute, AMessagesCardHoldsTheRunUntilItIsUsed) {
    const std::uint64_t message = messageOnItsWay();
    window().player().play();
    click(scene::messageId(message));
    EXPECT_TRUE(window().player().isHeld());
    window().player().pause();

    use(scene::messageId(message), "Drop");
    EXPECT_EQ(cluster().findMessage(message), nullptr);
    EXPECT_FALSE(window().player().isHeld() || window().view().selected());
}

TEST_F(FirstMinute, AStopCanLoseTheMessagesInFlight) {
    const raft::ServerId leader = electLeader();
    pass(20'000);
    use(scene::serverId(leader), "Send");
    use(scene::serverId(leader), "Stop, and lose its messages in flight");
    pass(100'000);
    for (const raft::Host& each : cluster().hosts())
        EXPECT_EQ(each.server.state().persistent.log.lastIndex(), each.id() == leader ? 1U : 0U);
}

TEST_F(FirstMinute, TheKeyboardReachesACard) {
    key(Qt::Key_2);
    QTest::keyClick(&stage(), Qt::Key_Tab);
    ASSERT_TRUE(card().isAncestorOf(QApplication::focusWidget()));
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
    waitForRefresh();
    EXPECT_TRUE(host(2).stopped && stage().hasFocus());
}

TEST_F(FirstMinute, TheProjectorShowsNoCard) {
    key(Qt::Key_F5);
    PresentationWindow* projector = window().presenting().presentation();
    ASSERT_TRUE(QTest::qWaitForWindowActive(projector, tests::kPatience));
    QTest::mouseClick(&projector->stage(), Qt::LeftButton, {}, projector->stage().placeOf(scene::serverId(2)).center());
    EXPECT_EQ(window().view().selectedServer(), 2U);
    EXPECT_FALSE(projector->stage().findChild<QWidget*>("thingCard")->isVisible());
}

TEST_F(FirstMinute, AddingAServerOffersToSwitchOnWhatItNeeds) {
    electLeader();
    send("set x 1");
    chooseFromBar("Cluster", {"Membership", "Add server S6"});
    pressButton(find<QMessageBox>("jointQuestion"), "Switch it on");
    pass(1'000'000);
    EXPECT_TRUE(cluster().server(cluster().leader()).configuration.isVoter(6));
}

TEST_F(FirstMinute, EventsListsTheStoryAndAStepOpensIntoItsEvents) {
    const raft::ServerId leader = electLeader();
    send("set x 1");
    window().panels().bringUp("eventsPanel");
    waitForRefresh();
    auto* steps = find<QTreeWidget>("storySteps");
    ASSERT_GE(steps->topLevelItemCount(), 4);
    QTreeWidgetItem* sent = steps->topLevelItem(steps->topLevelItemCount() - 2);
    EXPECT_EQ(sent->text(1), QStringLiteral("A client sends x=1 to S%1.").arg(leader));
    EXPECT_EQ(steps->currentItem()->text(1), "x=1 is committed.");

    sent->setExpanded(true);
    EXPECT_GE(sent->childCount(), 3);
    steps->scrollToItem(sent);
    QTest::mouseClick(steps->viewport(), Qt::LeftButton, {}, steps->visualItemRect(sent).center());
    EXPECT_EQ(cluster().committed().lastIndex(), 0U);
    EXPECT_EQ(cluster().server(leader).persistent.log.lastIndex(), 1U);
}

TEST_F(FirstMinute, TheSecondLineHasTheReasonOrTheEvent) {
    const raft::ServerId leader = electLeader();
    ASSERT_TRUE(session().act(raft::action::Stop{leader}));
    const auto lines = [this] {
        waitForRefresh();
        window().sentence().repaint();
        return textsIn(window().sentence().drawn());
    };
    EXPECT_EQ(lines().mid(0, 2), QStringList({QStringLiteral("S%1 crashes.").arg(leader), window().sentence().text()}));
    window().player().play();
    EXPECT_EQ(lines().value(1), "The heartbeats stop, and nobody leads.");
}

TEST_F(FirstMinute, TheTogglesKeepTheirPlaces) {
    const auto places = [this] {
        QList<QPoint> all;
        for (const char* name : {"Space-time", "Clients", "Charts"})
            all += toggle(name)->isVisible() ? toggle(name)->mapTo(&window(), QPoint()) : QPoint();
        return all;
    };
    const QList<QPoint> before = places();
    electLeader();
    for (const bool isOpen : {true, false}) {
        QTest::mouseClick(toggle("Space-time"), Qt::LeftButton);
        waitForRefresh();
        EXPECT_EQ(toggle("Space-time")->isChecked(), isOpen);
        EXPECT_EQ(places(), before);
    }
    EXPECT_FALSE(before.contains(QPoint()));
}

TEST_F(FirstMinute, ClientsAndSpaceTimeOpenOnWhatHasHappened) {
    electLeader();
    send("set x 1");
    send("set x 2");
    const raft::Time sent = cluster().requests()[1].submitted;
    pass(10'000'000);
    for (const char* name : {"Clients", "Space-time"}) {
        QTest::mouseClick(toggle(name), Qt::LeftButton);
        waitForRefresh();
        const scene::Stretch shown = window().view().closeUp().value_or(scene::Stretch());
        EXPECT_TRUE(shown.from < sent && sent < shown.to && shown.to - shown.from < 1'000'000) << name;
        QTest::mouseClick(toggle(name), Qt::LeftButton);
    }
}

TEST_F(FirstMinute, AChartGivesTheValueUnderThePointer) {
    electLeader();
    send("set x 1");
    send("set x 2");
    QTest::mouseClick(toggle("Charts"), Qt::LeftButton);
    waitForRefresh();
    const ChartsPage& page = window().part<ChartsView>().page();
    QStringList values;
    for (int y = 0; y < page.height(); y += 10)
        values += page.valueAt({page.timeToX(cluster().now() - 20'000), static_cast<double>(y)}).section(',', 0, 0);
    EXPECT_TRUE(values.contains("S1: 2") && values.contains("term 1")) << values.join('|').toStdString();
}

TEST_F(FirstMinute, AMinimizedWindowLetsTheRunWait) {
    window().player().play();
    window().showMinimized();
    EXPECT_TRUE(tests::eventually([this] { return window().player().isHeld(); }));
    window().showNormal();
    EXPECT_TRUE(tests::eventually([this] { return !window().player().isHeld(); }));
}

TEST_F(FirstMinute, ALayoutWithoutAColumnStaysSoAfterTheUpgrade) {
    window().panels().restoreLayout(
        R"({"closed":["logsPanel","whyPanel","rulesPanel","questionsPanel"],"front":"whyPanel"})");
    EXPECT_FALSE(find<QWidget>("lowerCard")->isVisible());
    EXPECT_TRUE(find<QToolButton>("panelList")->isVisible()) << "the way back";
}

} // namespace raftarium
