// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/window/WindowFixture.h"

#include "widgets/views/time/TimelineView.h"

// Moving through a run: keys, buttons, the strip, undo, bookmarks, presenting.

namespace raftarium {

TEST_F(WindowTest, SpacePlaysWhichLetsLogicalTimePassAndPauses) {
    key(Qt::Key_Space);
    EXPECT_TRUE(window().player().isPlaying());
    EXPECT_TRUE(tests::eventually([this] { return cluster().now() > 0; }));

    key(Qt::Key_Space);

    EXPECT_FALSE(window().player().isPlaying());
}

TEST_F(WindowTest, RightAndLeftStepByOneEvent) {
    key(Qt::Key_Right);
    key(Qt::Key_Right);
    EXPECT_EQ(session().events(), 2U);

    key(Qt::Key_Left);

    EXPECT_EQ(session().events(), 1U);
}

TEST_F(WindowTest, ControlAndRightSkipHeartbeats) {
    electLeader();
    ASSERT_TRUE(session().act(raft::action::Stop{cluster().leader()}));

    key(Qt::Key_Right, Qt::ControlModifier);

    EXPECT_NE(session().timeline().history().record(session().events() - 1).marks & raft::mark::kInteresting, 0);
}

TEST_F(WindowTest, HomeAndEndGoToTheBeginningAndTheLastKnownEvent) {
    electLeader();
    const raft::EventIndex known = session().timeline().history().known();

    key(Qt::Key_Home);
    EXPECT_EQ(session().events(), 0U);
    key(Qt::Key_End);

    EXPECT_EQ(session().events(), known);
}

TEST_F(WindowTest, UndoAndRedoMoveBetweenBranchesAndSaySoInWords) {
    electLeader();
    key(Qt::Key_2);
    key(Qt::Key_S);

    key(Qt::Key_Z, Qt::ControlModifier);
    EXPECT_FALSE(host(2).stopped);
    EXPECT_TRUE(status().contains("S2"));
    key(Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);

    EXPECT_TRUE(host(2).stopped);
}

TEST_F(WindowTest, AClickOnTheStripGoesBackInTime) {
    electLeader();
    auto* strip = find<TimelineView>("timeline");
    const scene::TimelineGeometry geometry = strip->geometry();
    const auto x = static_cast<int>(geometry.timeToX(500'000));

    QTest::mouseClick(strip, Qt::LeftButton, {}, {x, static_cast<int>(*geometry.rowToY(0) + 5)});

    EXPECT_NEAR(static_cast<double>(cluster().now()), 500'000, 5'000);
}

TEST_F(WindowTest, AClickOnABookmarkGoesToItsExactEvent) {
    electLeader();
    const raft::EventIndex marked = session().events() - 4;
    session().seek(marked);
    session().setBookmark("here");
    session().seek(marked + 4);
    auto* strip = find<TimelineView>("timeline");
    strip->repaint();
    const scene::HitShape* hit = strip->picture().hitShape(scene::bookmarkId(0, 0));
    ASSERT_NE(hit, nullptr);
    const scene::Point middle = scene::bounds(*hit).center();

    QTest::mouseClick(strip, Qt::LeftButton, {}, QPointF(middle.x, middle.y).toPoint());

    EXPECT_EQ(session().events(), marked);
}

TEST_F(WindowTest, TheStageFollowsWhileTheStripIsDragged) {
    electLeader();
    auto* strip = find<TimelineView>("timeline");
    const scene::TimelineGeometry geometry = strip->geometry();
    const auto placeOf = [&](raft::Time time) {
        return QPoint(static_cast<int>(geometry.timeToX(time)), static_cast<int>(*geometry.rowToY(0) + 5));
    };
    const raft::EventIndex events = session().events();
    const QStringList before = stageTexts();
    QStringList early;

    QTest::mousePress(strip, Qt::LeftButton, {}, placeOf(900'000));
    for (const raft::Time time : {600'000, 300'000, 10'000, 400'000}) {
        moveMouse(*strip, placeOf(time), Qt::LeftButton);
        EXPECT_NEAR(static_cast<double>(cluster().now()), static_cast<double>(time), 5'000);
        early = time == 10'000 ? stageTexts() : early;
    }
    EXPECT_NE(early, before) << "nobody led yet";
    moveMouse(*strip, {strip->width() + 100, 5}, Qt::LeftButton);
    EXPECT_EQ(session().events(), events) << "back at the end of what is known";
    EXPECT_EQ(stageTexts(), before);
    QTest::mouseRelease(strip, Qt::LeftButton, {}, placeOf(900'000));
    moveMouse(*strip, placeOf(100'000));

    EXPECT_EQ(session().events(), events) << "let go, it stays";
}

TEST_F(WindowTest, ActingInThePastKeepsBothFuturesAndTheStripSwitchesThem) {
    electLeader();
    const std::uint64_t old = cluster().hash();
    session().seekTime(400'000, 1000);
    key(Qt::Key_2);
    key(Qt::Key_S);
    session().seekTime(1'000'000, 1000);
    ASSERT_EQ(session().timeline().tree().branches().size(), 2U);
    auto* strip = find<TimelineView>("timeline");
    ASSERT_TRUE(tests::eventually([strip] { return strip->geometry().rows.size() == 2; }));
    const scene::TimelineGeometry geometry = strip->geometry();

    QTest::mouseClick(strip, Qt::LeftButton, {},
                      {static_cast<int>(geometry.strip.right()) - 1, static_cast<int>(*geometry.rowToY(0) + 5)});

    EXPECT_EQ(session().timeline().branch(), raft::kMainBranch);
    session().seekTime(1'000'000, 1000);
    EXPECT_EQ(cluster().hash(), old);
}

TEST_F(WindowTest, TheWheelZoomsTheStripAndADoubleClickShowsAll) {
    electLeader();
    auto* strip = find<TimelineView>("timeline");
    const QPointF place(700, strip->height() / 2.0);

    QWheelEvent wheel(place, strip->mapToGlobal(place), {}, {0, 240}, Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase,
                      false);
    QApplication::sendEvent(strip, &wheel);
    EXPECT_FALSE(strip->showsAll());
    QTest::mouseDClick(strip, Qt::LeftButton, {}, place.toPoint());

    EXPECT_TRUE(strip->showsAll());
}

TEST_F(WindowTest, BookmarksAreSetWithBAndSteppedThroughWithPageKeys) {
    electLeader();
    const raft::EventIndex marked = session().events();
    key(Qt::Key_B);
    auto* dialog = find<QDialog>("captionDialog");
    ASSERT_NE(dialog, nullptr);
    QTest::keyClicks(dialog->findChild<QLineEdit*>("caption"), "S1 leads");
    dialog->accept();
    session().seek(10);

    key(Qt::Key_PageDown);
    EXPECT_EQ(session().events(), marked);
    EXPECT_EQ(session().caption(), "S1 leads");
    session().seek(marked + 5);
    key(Qt::Key_PageUp);

    EXPECT_EQ(session().events(), marked);
}

TEST_F(WindowTest, F5PresentsTheStageAndThePeriodBlackensIt) {
    electLeader();

    key(Qt::Key_F5);
    PresentationWindow* presentation = window().presenting().presentation();
    ASSERT_NE(presentation, nullptr);
    ASSERT_TRUE(QTest::qWaitForWindowActive(presentation, tests::kPatience));
    QTest::keyClick(&presentation->stage(), Qt::Key_Period);
    EXPECT_TRUE(presentation->isBlack());
    QTest::keyClick(&presentation->stage(), Qt::Key_Period);
    EXPECT_FALSE(presentation->isBlack());
    QTest::keyClick(&presentation->stage(), Qt::Key_Escape);

    EXPECT_TRUE(tests::eventually([this] { return window().presenting().presentation() == nullptr; }));
}

TEST_F(WindowTest, WhilePresentingTheCursorHidesUntilTheMouseMoves) {
    key(Qt::Key_F5);
    PresentationWindow* presentation = window().presenting().presentation();
    ASSERT_NE(presentation, nullptr);
    ASSERT_TRUE(QTest::qWaitForWindowActive(presentation, tests::kPatience));
    QTest::keyClick(&presentation->stage(), Qt::Key_P);
    EXPECT_EQ(presentation->stage().cursor().shape(), Qt::CrossCursor);
    QTest::keyClick(&presentation->stage(), Qt::Key_Escape);

    EXPECT_TRUE(
        tests::eventually([presentation] { return presentation->stage().cursor().shape() == Qt::BlankCursor; }));
    moveMouse(presentation->stage(), {30, 30});

    EXPECT_NE(presentation->stage().cursor().shape(), Qt::BlankCursor);
    QTest::keyClick(&presentation->stage(), Qt::Key_Escape);
}

TEST_F(WindowTest, ThePresenterSeesTheNextCaptionAndLogsAreShownOnRequest) {
    electLeader();
    session().setBookmark("there is a leader");
    session().seek(0);
    const auto prompt = [this] { return wordsOf(window().sentence().drawn(), scene::Subject::hint).join(' '); };
    EXPECT_EQ(prompt(), "");

    key(Qt::Key_F5);
    PresentationWindow* presentation = window().presenting().presentation();
    ASSERT_NE(presentation, nullptr);
    ASSERT_TRUE(QTest::qWaitForWindowActive(presentation, tests::kPatience));
    window().sentence().repaint();
    EXPECT_TRUE(prompt().contains("there is a leader")) << prompt().toStdString();
    EXPECT_FALSE(presentation->showsLogs());
    // The first press plays there, and the second skips to the end.
    QTest::keyClick(&presentation->stage(), Qt::Key_PageDown);
    QTest::keyClick(&presentation->stage(), Qt::Key_PageDown);
    EXPECT_EQ(session().caption(), "there is a leader");
    window().sentence().repaint();
    EXPECT_FALSE(prompt().contains("there is a leader")) << "it is shown, so it is not the next";
    find<QAction>("presentLogs")->setChecked(true);
    EXPECT_TRUE(presentation->showsLogs());
    find<QAction>("presentLogs")->setChecked(false);
    session().seek(0);
    session().setHidesFuture(true);
    window().sentence().repaint();
    EXPECT_FALSE(prompt().contains("there is a leader"));
    QTest::keyClick(&presentation->stage(), Qt::Key_Escape);

    EXPECT_TRUE(tests::eventually([this] { return window().presenting().presentation() == nullptr; }));
    window().sentence().repaint();
    EXPECT_EQ(prompt(), "");
}

TEST_F(WindowTest, WhileTheFutureIsHiddenUndoAndRedoDoNotRevealIt) {
    electLeader();
    key(Qt::Key_2);
    key(Qt::Key_S);
    const raft::EventIndex stopped = session().events();
    session().setHidesFuture(true);
    const QAction* undo = entryOf(*window().menuBar()->actions().at(1)->menu(), "Undo: stop S2");
    ASSERT_NE(undo, nullptr);

    session().seek(stopped - 1);
    EXPECT_EQ(undo->text(), "Undo");
    EXPECT_FALSE(undo->isEnabled());
    session().seek(stopped);
    key(Qt::Key_Z, Qt::ControlModifier);
    const QAction* redo = entryOf(*window().menuBar()->actions().at(1)->menu(), "Redo");

    ASSERT_NE(redo, nullptr) << "redo tells what comes back";
    EXPECT_TRUE(redo->isEnabled());
}

TEST_F(WindowTest, HidingTheFutureShowsNothingBeyondThePresent) {
    electLeader();
    session().seek(10);

    chooseFromBar("Time", {"Hide the future"});

    EXPECT_EQ(session().shown(), 10U);
    EXPECT_FALSE(find<QLabel>("eventCount")->text().contains("of"));
}

TEST_F(WindowTest, StartAgainBringsTheRunBackToItsBeginning) {
    electLeader();

    chooseFromBar("Time", {"Start again"});

    EXPECT_EQ(session().events(), 0U);
}

/// Playback's target event belongs to the replaced run.
TEST_F(WindowTest, PlaybackToAnEventDoesNotContinueInAnotherRun) {
    session().seekTime(1'000'000, 1000);
    const raft::EventIndex goal = session().events();
    session().seek(0);
    window().player().playTo(goal, 1);
    window().document().begin(raft::ClusterConfiguration::ofSize(3, 1));

    window().player().play();
    window().player().advance(0.01);

    EXPECT_TRUE(window().player().isPlaying());
    EXPECT_LT(session().events(), goal);
}

/// Three servers whose timers wait for the user.
class StandingStill : public WindowTest {
protected:
    void SetUp() override {
        WindowTest::SetUp();
        raft::ClusterConfiguration quiet = raft::ClusterConfiguration::ofSize(3, 1);
        quiet.timing.electionTimers = raft::TimerMode::manual;
        open(quiet);
    }
};

TEST_F(StandingStill, PlaySaysThatNothingIsDueAndResumesWhenTheUserActs) {
    key(Qt::Key_Space);
    EXPECT_FALSE(window().player().isPlaying());
    EXPECT_TRUE(status().startsWith("Nothing is scheduled")) << status().toStdString();

    key(Qt::Key_1);
    key(Qt::Key_T);
    EXPECT_TRUE(window().player().isPlaying());
    EXPECT_TRUE(tests::eventually([this] { return session().events() > 1; }));
    key(Qt::Key_Space);
    EXPECT_FALSE(window().player().isPlaying());
}

TEST_F(StandingStill, ARunThatComesToRestSaysSo) {
    ASSERT_TRUE(session().act(raft::action::Stop{1}));
    ASSERT_TRUE(session().act(raft::action::Timeout{2}));
    ASSERT_TRUE(session().act(raft::action::Stop{3}));
    window().player().setSpeed(100);
    key(Qt::Key_Space);
    ASSERT_TRUE(session().act(raft::action::Stop{2}));

    EXPECT_TRUE(tests::eventually([this] { return !window().player().isPlaying(); }));
    EXPECT_TRUE(status().startsWith("All servers are stopped")) << status().toStdString();
}

} // namespace raftarium
