// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/theme/Translations.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/window/LessonFixture.h"

#include "widgets/views/time/TimelineView.h"

// A lesson never gets stuck, whatever was clicked in between and however the program was closed.

namespace raftarium {

class LessonPath : public LessonWindow {
protected:
    void TearDown() override {
        WindowTest::TearDown();
        QSettings().clear();
    }
    /// Opens a lesson of the course from the page that lists them.
    void choose(std::uint32_t number, bool moves = false) {
        emit window().welcome().lessonWanted(number);
        window().view().setReducedMotion(!moves);
        stage().setFocus();
    }
    /// Sends a key to the widget with the focus, in whichever window.
    static void strike(Qt::Key key) {
        QWidget* place = QApplication::focusWidget() ? QApplication::focusWidget() : QApplication::activeWindow();
        ASSERT_NE(place, nullptr);
        QTest::keyClick(place, key);
        QCoreApplication::processEvents();
    }
    /// The lesson's position, as numbers.
    std::string standing() {
        std::ostringstream text;
        text << guide().lesson().title << ", step " << guide().at() + 1 << ", phase "
             << static_cast<int>(guide().phase()) << ", question " << guide().questionNumber() << ", event "
             << guide().place() << (lessons().isThere() ? "" : ", away") << (guide().isOver() ? ", over" : "");
        return text.str();
    }
    /// Answers the open question, if there is one: by digits, or in the field for the answer.
    void answer(bool inField) {
        static const auto answers = confirmedAnswers();
        const raft::Question* question = guide().question();
        if (question == nullptr)
            return;
        const std::string keys = keysFor(answers.at(question->number));
        auto* field = panel().findChild<QLineEdit*>("answerNumber");
        if (inField && field != nullptr && field->isVisible()) {
            QTest::mouseClick(field, Qt::LeftButton);
            QTest::keyClick(field, Qt::Key_A, Qt::ControlModifier);
            QTest::keyClicks(field, QString::fromStdString(keys));
            return;
        }
        for (const char digit : keys)
            strike(static_cast<Qt::Key>(Qt::Key_0 + (digit - '0')));
    }
    /// Goes to the end using only Enter. Each press must have an effect.
    void goOnByEnter(const std::function<void(int)>& before) {
        constexpr int kMostPresses = 1000;
        for (int press = 0; press < kMostPresses && !guide().isOver(); ++press) {
            before(press);
            if (guide().isOver())
                break;
            const std::string now = standing();
            strike(Qt::Key_Return);
            ASSERT_TRUE(tests::eventually([&] { return standing() != now; })) << now << ": Enter does nothing";
        }
        EXPECT_TRUE(guide().isOver()) << standing();
    }
    /// Clicks on each of the widgets around the lesson in turn.
    void clickSomewhere(int turn) {
        static const QStringList panels{"whyPanel", "inspectorPanel", "rulesPanel", "safetyPanel", "logsPanel"};
        switch (turn % 4) {
        case 0:
            return QTest::mouseClick(find<QWidget>("logs")->findChild<QWidget*>("qt_scrollarea_viewport"),
                                     Qt::LeftButton);
        case 1:
            window().panels().bringUp(panels[turn / 4 % panels.size()]);
            return QTest::mouseClick(window().panels().panel(panels[turn / 4 % panels.size()])->content(),
                                     Qt::LeftButton);
        case 2:
            return QTest::mouseClick(panel().findChild<QLabel*>("lessonTitle"), Qt::LeftButton);
        default:
            return QTest::mouseClick(&stage(), Qt::LeftButton, {}, QPoint(5, 5));
        }
    }
    /// The text of the lesson's panel.
    QString read() {
        QStringList texts;
        for (const QLabel* label : panel().findChildren<QLabel*>()) {
            if (label->isVisible())
                texts += QString(label->text()).remove("<b>").remove("</b>");
        }
        return texts.join('\n');
    }
    /// Advances until the question with this number is open.
    void goToQuestion(std::uint32_t number) {
        while (guide().question() == nullptr || guide().question()->number != number) {
            ASSERT_FALSE(guide().isOver());
            key(Qt::Key_PageDown);
            QCoreApplication::processEvents();
        }
    }
    /// Whether a widget is fully visible inside the main window.
    bool isInSight(const QWidget* part) {
        return part != nullptr && part->isVisible() && part->window() == &window() &&
               part->visibleRegion().boundingRect() == part->rect();
    }
};

// ---- Enter.

class EveryPath : public LessonPath, public testing::WithParamInterface<int> {};

TEST_P(EveryPath, CanBeCompletedWithEnterWhereverTheFocusIs) {
    choose(static_cast<std::uint32_t>(GetParam()));
    goOnByEnter([this](int press) {
        clickSomewhere(press);
        answer(press % 2 == 0);
    });
}

TEST_P(EveryPath, CanBeCompletedWithEnterAfterEachButtonOfThePanel) {
    choose(static_cast<std::uint32_t>(GetParam()));
    goOnByEnter([this](int press) {
        const char* name = press % 3 == 0 ? "lessonNext" : press % 3 == 1 ? "dontKnow" : "confirm";
        if (press % 3 == 2)
            answer(true);
        auto* button = panel().findChild<QPushButton*>(name);
        if (button != nullptr && button->isEnabled())
            QTest::mouseClick(button, Qt::LeftButton);
        QCoreApplication::processEvents();
    });
}

INSTANTIATE_TEST_SUITE_P(OfTheCourse, EveryPath, testing::Range(1, 17, kLessonStep));

class EveryPlan : public LessonPath, public testing::WithParamInterface<int> {};

TEST_P(EveryPlan, CanBeCompletedWithEnterOnTheProjector) {
    emit window().welcome().lectureWanted({{"plan", GetParam()}});
    window().view().setReducedMotion(true);
    key(Qt::Key_F5);
    ASSERT_TRUE(QTest::qWaitForWindowActive(window().presenting().presentation(), tests::kPatience));
    const LecturePlayer& talk = window().workspace().lecturePlayer;
    while (const auto next = talk.following()) {
        key(Qt::Key_Return);
        ASSERT_EQ(std::pair(talk.position(), talk.at()), *next);
    }
}

INSTANTIATE_TEST_SUITE_P(OfTheLecturer, EveryPlan, testing::Range(0, tests::isFullSize() ? 4 : 1));

TEST_F(LessonPath, EnterInTheFieldGivesOneAnswer) {
    // Lesson 12 asks two questions at its last step.
    choose(12);
    goToQuestion(60);
    answer(true);

    strike(Qt::Key_Return);
    QCoreApplication::processEvents();

    ASSERT_NE(guide().question(), nullptr) << "the next question was skipped";
    EXPECT_EQ(guide().question()->number, 61U);
}

TEST_F(LessonPath, OnTheLearnersTurnEnterChoosesFromAMenu) {
    // Lesson 1 begins with a cut that the learner makes.
    choose(1);
    ASSERT_EQ(guide().phase(), raft::Guide::Phase::acts);
    key(Qt::Key_1);
    key(Qt::Key_Return);

    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr);
    menu->close();
}

TEST_F(LessonPath, EnterThrowsNothingAwayThatWasDoneForAGoal) {
    lessons().begin(courseLesson(4, {}), {lessonStops(4).size() - 1});
    ASSERT_TRUE(guide().step().goal);
    ASSERT_TRUE(session().act(raft::action::Stop{1}));
    const raft::BranchId own = session().timeline().branch();
    stage().setFocus();

    key(Qt::Key_Return);

    EXPECT_EQ(session().timeline().branch(), own);
    EXPECT_TRUE(host(1).stopped);
    EXPECT_TRUE(status().contains("until you have reached the goal")) << status().toStdString();
}

// ---- Back to the lesson.

TEST_F(LessonPath, CtrlLBringsBackTheMomentAndTheTextWhateverLiesInFront) {
    for (const QSize size : {QSize(1440, 900), QSize(1024, 640), QSize(640, 480)}) {
        window().resize(size);
        choose(4);
        goToQuestion(15);
        const raft::EventIndex place = session().events();
        for (const char* other : {"whyPanel", "logsPanel", "spaceTimePanel"}) {
            window().panels().bringUp(other);
            key(Qt::Key_Right);
            activate();
            key(Qt::Key_L, Qt::ControlModifier);
            waitForRefresh();

            EXPECT_EQ(session().events(), place);
            EXPECT_TRUE(tests::eventually([this] { return isInSight(panel().findChild<QLabel*>("questionText")); }))
                << other << " " << size.width();
        }
    }
}

TEST_F(LessonPath, CtrlLEndsAComparisonAndTheWelcomePage) {
    choose(1);
    key(Qt::Key_K);
    click(scene::serverId(2));
    key(Qt::Key_S);
    key(Qt::Key_V);
    ASSERT_NE(window().comparison(), nullptr);
    key(Qt::Key_L, Qt::ControlModifier);
    EXPECT_TRUE(isInSight(panel().findChild<QLabel*>("lessonTitle")));

    key(Qt::Key_G, Qt::ControlModifier);
    ASSERT_TRUE(window().welcome().isVisible());
    key(Qt::Key_L, Qt::ControlModifier);
    EXPECT_FALSE(window().welcome().isVisible());
    EXPECT_TRUE(lessons().isThere());
}

TEST_F(LessonPath, ALessonOpensAtItsTopWithMissedQuestionsVisible) {
    Settings().setMissedQuestions({5});
    window().resize(1024, 640);
    window().view().setTextScale(1.5);
    choose(3);
    press("reviewMissed");
    waitForRefresh();

    ASSERT_TRUE(guide().stop().isAgain);
    EXPECT_TRUE(isInSight(panel().findChild<QLabel*>("lessonTitle")));
    EXPECT_TRUE(read().contains("what you missed in lesson 2"));
    EXPECT_TRUE(isInSight(panel().findChild<QLabel*>("lessonNote")));
}

// ---- A lesson stays where it was.

TEST_F(LessonPath, SwitchingLanguageKeepsTheQuestionAndAHalfTypedAnswer) {
    choose(12);
    goToQuestion(60);
    key(Qt::Key_2);
    key(Qt::Key_Return);
    key(Qt::Key_4);
    ASSERT_EQ(guide().question()->number, 61U);
    const MainWindow* before = &window();

    setLanguage(QStringLiteral("de"));
    ASSERT_TRUE(tests::eventually([&] { return &window() != before && window().isActiveWindow(); }));

    ASSERT_NE(guide().question(), nullptr);
    EXPECT_EQ(guide().question()->number, 61U);
    EXPECT_EQ(panel().findChild<QLineEdit*>("answerNumber")->text(), "4");
    setLanguage({});
}

TEST_F(LessonPath, SwitchingLanguageKeepsTheExplanation) {
    choose(4);
    goToQuestion(15);
    key(Qt::Key_1);
    key(Qt::Key_Return);
    QCoreApplication::processEvents();
    ASSERT_EQ(guide().explained().size(), 1U);
    const std::string answer = guide().explained()[0].text;
    const MainWindow* before = &window();

    setLanguage(QStringLiteral("de"));
    ASSERT_TRUE(tests::eventually([&] { return &window() != before && window().isActiveWindow(); }));

    ASSERT_EQ(guide().explained().size(), 1U);
    EXPECT_NE(guide().explained()[0].text, answer);
    EXPECT_EQ(guide().score().answered, 1U);
    setLanguage({});
}

TEST_F(LessonPath, TheTextStaysVisibleWhileTheWindowGrowsAndShrinks) {
    window().resize(1024, 640);
    choose(4);
    goToQuestion(15);
    for (const QSize size :
         {QSize(1440, 900), QSize(1024, 640), QSize(1900, 1050), QSize(700, 480), QSize(1300, 760)}) {
        window().resize(size);
        waitForRefresh();
        EXPECT_TRUE(isInSight(panel().findChild<QLabel*>("questionText"))) << size.width();
    }
    window().showMaximized();
    waitForRefresh();
    EXPECT_TRUE(isInSight(panel().findChild<QLabel*>("questionText"))) << "maximised";
}

TEST_F(LessonPath, ARestartKeepsTheQuestionAndAHalfTypedAnswer) {
    choose(12);
    goToQuestion(60);
    key(Qt::Key_2);
    key(Qt::Key_Return);
    key(Qt::Key_4);
    const raft::EventIndex place = session().events();

    restart();

    ASSERT_NE(lessons().guide(), nullptr);
    EXPECT_FALSE(window().welcome().isVisible());
    ASSERT_NE(guide().question(), nullptr);
    EXPECT_EQ(guide().question()->number, 61U);
    EXPECT_EQ(session().events(), place);
    EXPECT_EQ(panel().findChild<QLineEdit*>("answerNumber")->text(), "4");
    key(Qt::Key_Return);
    EXPECT_EQ(guide().phase(), raft::Guide::Phase::shows);
}

TEST_F(LessonPath, EnterAtTheEndOpensTheNextLesson) {
    const auto finish = [this](std::uint32_t lesson) {
        choose(lesson);
        while (!guide().isOver())
            strike(Qt::Key_PageDown);
        strike(Qt::Key_Return);
        return lessons().source().number;
    };
    EXPECT_EQ(finish(1), 2U);
    EXPECT_EQ(finish(16), 29U);
    EXPECT_EQ(finish(29), 30U);
    EXPECT_EQ(finish(30), 17U);

    EXPECT_EQ(finish(28), 28U);
    EXPECT_TRUE(guide().isOver());
    EXPECT_TRUE(status().startsWith("This is the end")) << status().toStdString();
}

TEST_F(LessonPath, ARestartKeepsAPlanAndTheRepeatedQuestions) {
    emit window().welcome().lectureWanted({{"plan", 1}});
    window().view().setReducedMotion(true);
    goToQuestion(11);
    const std::size_t at = guide().at();
    restart();
    ASSERT_NE(lessons().guide(), nullptr);
    EXPECT_EQ(guide().at(), at);
    EXPECT_EQ(guide().question()->number, 11U);

    Settings().setMissedQuestions({5});
    choose(3);
    press("reviewMissed");
    ASSERT_TRUE(guide().stop().isAgain);
    restart();
    ASSERT_NE(lessons().guide(), nullptr);
    EXPECT_TRUE(guide().stop().isAgain);

    press("leaveLesson");
    restart();
    EXPECT_EQ(lessons().guide(), nullptr);
    EXPECT_TRUE(window().player().isPlaying());
}

TEST_F(LessonPath, NothingFloatsOverStageAndMenusInASmallWindowWithLargeText) {
    window().resize(1024, 640);
    window().view().setTextScale(1.5);
    choose(4);
    for (int start = 0; start < 2; ++start) {
        waitForRefresh();
        ASSERT_EQ(panel().window(), &window());
        const QRect place(panel().mapTo(&window(), QPoint()), panel().size());
        const QRect taken(stage().mapTo(&window(), QPoint()), stage().size());
        EXPECT_FALSE(place.intersects(taken));
        EXPECT_TRUE(isInSight(panel().findChild<QLabel*>("lessonTitle")));
        restart();
        ASSERT_NE(lessons().guide(), nullptr);
    }
}

// ---- Off the path.

TEST_F(LessonPath, LeavingItShowsWhatTheLessonIsWaitingFor) {
    choose(1);
    const auto waits = [this] { return textOf("lessonWaits"); };
    EXPECT_EQ(waits(), "");
    click(scene::serverId(2));
    key(Qt::Key_S);
    EXPECT_TRUE(waits().contains("Go back to it, and try again.")) << waits().toStdString();

    key(Qt::Key_L, Qt::ControlModifier);
    EXPECT_EQ(waits(), "");
    goToQuestion(1);
    window().panels().bringUp("whyPanel");
    key(Qt::Key_Left);
    EXPECT_TRUE(status().contains("waits for your answer")) << status().toStdString();
}

TEST_F(LessonPath, TheSentenceDoesNotAnswerAnOpenQuestion) {
    openLesson(3);
    window().sentence().setNews({}); // refreshes it at once
    EXPECT_EQ(window().sentence().text(), "The run waits for your answer.");

    key(Qt::Key_PageDown);
    window().sentence().setNews({});

    EXPECT_TRUE(window().sentence().text().contains("S1")) << window().sentence().text().toStdString();
}

TEST_F(LessonPath, TheWindowAddsWhatIsForItAlone) {
    openLesson(9);
    while (guide().at() == 0)
        key(Qt::Key_PageDown);
    lessons().comeBack();
    QCoreApplication::processEvents();

    QString said;
    for (const QLabel* label : panel().findChildren<QLabel*>())
        said += label->text();
    EXPECT_TRUE(said.contains("open Figure 16")) << said.toStdString();
}

TEST_F(LessonPath, LeavingItRevealsNoComingCaption) {
    for (std::uint32_t number = 1; number <= 16; number += kLessonStep) {
        choose(number);
        for (std::size_t at = 0; at < guide().stops().size() && !guide().isOver(); ++at) {
            while (guide().at() == at && !guide().isOver()) {
                if (guide().phase() != raft::Guide::Phase::explains && guide().phase() != raft::Guide::Phase::shows) {
                    QStringList coming;
                    for (const raft::Bookmark& bookmark : session().timeline().tree().bookmarks()) {
                        if (bookmark.branch == raft::kMainBranch && bookmark.events > guide().place())
                            coming += QString::fromStdString(bookmark.caption);
                    }
                    session().act(raft::action::Pause{1});
                    key(Qt::Key_Right);
                    for (int look = 0; look < 2; ++look) {
                        auto* strip = find<TimelineView>("timeline");
                        QCoreApplication::processEvents(QEventLoop::AllEvents, 30);
                        strip->repaint();
                        window().sentence().setNews({}); // refreshes it at once
                        const QString seen = textsIn(strip->picture()).join('\n') + '\n' + window().sentence().text();
                        for (const QString& caption : coming)
                            EXPECT_FALSE(seen.contains(caption)) << standing() << ": " << caption.toStdString();
                        // Then by looking ahead.
                        lessons().comeBack();
                        key(Qt::Key_Right);
                    }
                    lessons().comeBack();
                }
                key(Qt::Key_PageDown);
                QCoreApplication::processEvents();
            }
        }
    }
}

// ---- What the stage shows.

TEST_F(LessonPath, TheTextOfAStepComesWhenTheStageShowsIt) {
    choose(12, true);
    goToQuestion(58);
    key(Qt::Key_PageDown);
    ASSERT_TRUE(tests::eventually([this] { return guide().phase() == raft::Guide::Phase::explains; }));
    // A key that is pressed as the run arrives is not meant for what comes next.
    lessons().setClock([] { return std::chrono::steady_clock::now() + std::chrono::seconds(1); });
    key(Qt::Key_PageDown);

    // "S1 has executed `set k1 1`, but its answer to C1 was lost."
    bool wasOnItsWay = false;
    const auto hasArrived = [&] {
        if (session().events() == guide().place())
            return true;
        wasOnItsWay = wasOnItsWay || !read().contains("answer to C1 was lost");
        EXPECT_FALSE(read().contains("answer to C1 was lost")) << session().events() << " of " << guide().place();
        return false;
    };
    EXPECT_TRUE(tests::eventually(hasArrived));
    EXPECT_TRUE(wasOnItsWay);
    EXPECT_TRUE(tests::eventually([this] { return read().contains("answer to C1 was lost"); }));
}

TEST_F(LessonPath, EveryAnswerIsShownAgainSlowly) {
    choose(4, true);
    goToQuestion(15);
    const raft::EventIndex asked = session().events();
    // The question waits for its moment.
    ASSERT_TRUE(tests::eventually([this] { return !window().player().isPlaying(); }));
    key(Qt::Key_0);
    ASSERT_EQ(lessons().picked(), "0");
    const auto framesOfPlaying = [this] {
        int frames = 0;
        for (; window().player().isPlaying() && frames < 10'000; ++frames)
            window().player().advance(1.0 / 60);
        return frames;
    };
    key(Qt::Key_Return);
    const int first = framesOfPlaying();
    ASSERT_GT(first, 0);
    ASSERT_TRUE(tests::eventually([this] { return guide().phase() == raft::Guide::Phase::explains; })) << standing();
    const raft::EventIndex shown = session().events();

    press("showAgain");
    EXPECT_LT(session().events(), shown);
    EXPECT_GE(session().events(), asked);
    EXPECT_TRUE(read().contains("Two of five hold it")) << "the explanation helps to see it";

    EXPECT_GT(framesOfPlaying(), 2 * first);
    EXPECT_EQ(session().events(), shown);
    EXPECT_TRUE(lessons().isThere());
}

} // namespace raftarium
