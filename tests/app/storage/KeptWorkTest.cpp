// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/theme/Translations.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/window/LessonFixture.h"
#include "widgets/explore/BoardView.h"
#include "widgets/explore/LikelihoodView.h"

#include <QMessageBox>
#include <QPlainTextEdit>

// Nothing that a person made is lost, and a lesson says nothing too early.

namespace raftarium {

class KeptWork : public LessonWindow {
protected:
    void TearDown() override {
        LessonWindow::TearDown();
        setLanguage("en");
        QSettings().clear();
    }
    void openStep(std::uint32_t lesson, std::size_t step) {
        window().view().setReducedMotion(true);
        lessons().begin(courseLesson(lesson, {}), {step - 1});
        stage().setFocus();
    }
    void stopServer(Qt::Key number) {
        key(number);
        key(Qt::Key_S);
    }
    void solveLesson4() {
        openStep(4, 12);
        for (const Qt::Key number : {Qt::Key_1, Qt::Key_2, Qt::Key_3})
            stopServer(number);
        pass(2'600'000);
        ASSERT_TRUE(lessons().isSolved());
    }
    void switchToGerman() {
        const QPointer<MainWindow> old = &window();
        activate();
        chooseFromBar("View", {"Language", "Deutsch"});
        ASSERT_TRUE(tests::eventually([&old] { return !old; }));
    }
};

TEST_F(KeptWork, ALessonBeingWrittenOutlivesAChangeOfLanguage) {
    chooseFromBar("File", {"Lesson", "New lesson from this run…"});
    QTest::keyClicks(window().findChild<LessonEditor*>()->findChild<QPlainTextEdit*>(), "my own words");
    switchToGerman();

    const auto* editor = window().findChild<LessonEditor*>();
    ASSERT_TRUE(editor && editor->isVisible());
    EXPECT_NE(editor->text().find("my own words"), std::string::npos);
    EXPECT_TRUE(window().workspace().draft.isWorthSaving());
}

TEST_F(KeptWork, ATableFromNewClusterOutlivesAChangeOfLanguage) {
    key(Qt::Key_N, Qt::ControlModifier);
    QTest::mouseClick(find<QPushButton>("startFromLogs"), Qt::LeftButton);
    ASSERT_TRUE(find<BoardView>("board")->isVisible());
    QTest::keyClicks(window().focusWidget(), "1 2");
    QTest::keyClick(window().focusWidget(), Qt::Key_Escape);

    switchToGerman();

    EXPECT_EQ(find<BoardView>("board")->board().table.logs.front(), (std::vector<raft::Term>{1, 2}));
}

TEST_F(KeptWork, AnExportOutlivesAChangeOfLanguageAndQuittingAsks) {
    const auto mayEnd = std::make_shared<QSemaphore>();
    auto* job = new ExportJob("long.mp4", &window());
    job->start([mayEnd](const auto& progress) {
        while (progress(0.5) && !mayEnd->tryAcquire(1, 5)) {
        }
        return progress(1) ? QStringList("long.mp4") : QStringList();
    });
    window().files().adopt(job);
    EXPECT_FALSE(window().close());
    pressButton(find<QMessageBox>("exportQuestion"), "Keep exporting");
    switchToGerman();
    EXPECT_NE(find<QProgressDialog>("exportProgress"), nullptr);

    mayEnd->release();

    EXPECT_TRUE(tests::eventually([this] { return status().contains("„long.mp4“"); }));
    EXPECT_TRUE(window().close());
}

TEST_F(KeptWork, TheProjectorsBoardAndCountsOutliveThePresentation) {
    key(Qt::Key_F5);
    const QPointer<PresentationWindow> projector = window().presenting().presentation();
    ASSERT_TRUE(QTest::qWaitForWindowActive(projector, tests::kPatience));
    emit projector->menus().likelihoodWanted(0, 0);
    key(Qt::Key_T, Qt::ControlModifier);
    QTest::keyClicks(projector->focusWidget(), "1 2");
    projector->close();
    ASSERT_TRUE(tests::eventually([&] { return !projector; }));
    switchToGerman();

    EXPECT_EQ(find<BoardView>("board")->board().table.logs.front(), (std::vector<raft::Term>{1, 2}));
    EXPECT_TRUE(tests::eventually([this] { return window().part<LikelihoodView>().odds().done == 1000; }));
}

TEST_F(KeptWork, ATableBecomesAStartOnTheFullStage) {
    key(Qt::Key_N, Qt::ControlModifier);
    QTest::mouseClick(find<QPushButton>("startFromLogs"), Qt::LeftButton);
    QTest::keyClicks(window().focusWidget(), "1 2");
    QTest::keyClick(window().focusWidget(), Qt::Key_Return);
    auto* begin = find<QPushButton>("logsStart");
    ASSERT_TRUE(QTest::qWaitFor([begin] { return begin->isVisible() && begin->isEnabled(); }, tests::kPatience));
    QTest::mouseClick(begin, Qt::LeftButton);

    EXPECT_EQ(session().cluster().server(1).persistent.log.lastTerm(), 2U);
    EXPECT_EQ(window().panels().big(), nullptr);
    EXPECT_TRUE(window().view().options().hasRows());
    EXPECT_TRUE(window().player().isPlaying());
    EXPECT_FALSE(find<QWidget>("boardPage")->isVisible());
    EXPECT_EQ(window().focusWidget(), &stage());
}

TEST_F(KeptWork, ASolvedTaskIsThereAfterARestartAndAnotherLesson) {
    solveLesson4();
    const raft::EventIndex events = session().events();
    press("lessonNext");
    restart();
    EXPECT_TRUE(lessons().isSolved());
    openStep(5, 1);
    openStep(4, 12);

    EXPECT_TRUE(lessons().isSolved());
    EXPECT_EQ(session().events(), events);
    EXPECT_TRUE(host(3).stopped);
}

TEST_F(KeptWork, StartingAgainAsksAndIsNotWhereNextWas) {
    solveLesson4();
    waitForRefresh();
    const auto* next = find<QPushButton>("lessonNext");
    const QPoint place = next->mapTo(&window(), next->rect().center());
    key(Qt::Key_Return);
    ASSERT_TRUE(guide().isOver()) << "Enter goes on, though a server is selected";
    waitForRefresh();
    EXPECT_EQ(window().childAt(place)->objectName().toStdString(), "followingLesson");

    press("startLessonAgain");
    EXPECT_TRUE(lessons().isSolved());
    pressButton(find<QMessageBox>("discardQuestion"), "Start again");
    EXPECT_EQ(guide().at(), 0U);
    openStep(4, 12);
    EXPECT_FALSE(lessons().isSolved());
}

using LessonTiming = KeptWork;

TEST_F(LessonTiming, ATaskThatOnlyNeedsTimeCountsDownAndSpeedsUp) {
    openStep(4, 12);
    const double speed = window().player().speed();
    stopServer(Qt::Key_1);
    stopServer(Qt::Key_2);
    EXPECT_EQ(window().player().speed(), speed);
    stopServer(Qt::Key_3);
    EXPECT_GE(window().player().speed(), 0.5);
    pass(1'500'000);
    EXPECT_TRUE(textOf("lessonWaits").startsWith("Now let it play: 0.")) << textOf("lessonWaits").toStdString();
    pass(1'000'000);
    EXPECT_EQ(window().player().speed(), speed);
}

TEST_F(LessonTiming, EnterGoesOnAfterACommand) {
    openStep(4, 1);
    key(Qt::Key_Colon);
    key(Qt::Key_Return);
    EXPECT_TRUE(guide().isDone());
    key(Qt::Key_Return);
    EXPECT_EQ(guide().at(), 1U);
}

TEST_F(LessonTiming, NoTitleCaptionOrHintSpeaksBesideTheLesson) {
    openStep(7, 4);
    EXPECT_TRUE(window().windowTitle().startsWith("Figure 8, both ways"));
    EXPECT_FALSE(stageTexts().join(' ').contains("press T"));
    openStep(4, 11);
    const raft::Bookmark* caption = session().timeline().tree().bookmarkAt(session().timeline().moment());
    ASSERT_TRUE(caption && caption->caption.starts_with("The late message"));
    EXPECT_FALSE(window().view().shows(*caption));
}

TEST_F(LessonTiming, WhatALessonCallsCommittedOrAgreedIsSo) {
    openStep(6, 1);
    EXPECT_EQ(cluster().committed().lastIndex(), 3U);
    for (const auto& [step, value] : {std::pair(5U, "3"), std::pair(15U, "5")}) {
        lessons().begin(introduction(), {step - 1});
        for (const raft::Host& each : cluster().hosts())
            EXPECT_EQ(each.store.read("x").value, value) << "step " << step;
    }
}

} // namespace raftarium
