// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/storage/Settings.h"
#include "app/theme/Translations.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/system/Files.h"
#include "tests/support/window/LessonFixture.h"
#include "widgets/lessons/LessonEditor.h"
#include "widgets/scene/words/Glossary.h"
#include "widgets/shipped/Topics.h"
#include "widgets/text/Languages.h"

// Lessons in the window, gone through by keys and mouse.

namespace raftarium {

class LessonTest : public LessonWindow {
protected:
    /// The keys for wrong answer number `round`, or "" for "I don't know" if there are no more.
    static std::string wrongKeys(const raft::Question& question, const std::string& right, std::size_t round) {
        std::vector<std::string> wrong;
        for (std::size_t i = 0; i < question.choices.size(); ++i) {
            if (question.kind == raft::QuestionKind::answers && keysFor(right) != std::to_string(i + 1))
                wrong.push_back(std::to_string(i + 1));
            for (const std::string& value : question.choices[i].values)
                wrong.push_back(keysFor(value));
        }
        return round <= wrong.size() ? wrong[round - 1] : std::string();
    }
    void closeUnsaved(LessonEditor& editor) {
        editor.close();
        pressButton(find<QMessageBox>("unsavedQuestion"), "Discard");
        QCoreApplication::processEvents();
    }
    /// Whether the panel has this note.
    bool isNoted(const QString& text) {
        const QList<QLabel*> notes = panel().findChildren<QLabel*>("lessonNote");
        return std::any_of(notes.begin(), notes.end(), [&text](const QLabel* note) { return note->text() == text; });
    }
    void goThrough(std::uint32_t number, std::size_t round);
    void lookAtTexts();
    void lookAtButtons();
    void lookAtButtonsOf(std::uint32_t number);
};

/// Each button has room for its text, and no part of it is outside the panel.
void LessonTest::lookAtButtons() {
    for (int i = 0; i < 4; ++i)
        QCoreApplication::processEvents();
    for (const QPushButton* button : panel().findChildren<QPushButton*>()) {
        if (!button->isVisible())
            continue;
        const int height = button->hasHeightForWidth() ? button->heightForWidth(button->width()) : 0;
        const bool fits = button->minimumSizeHint().width() <= button->width() && height <= button->height();
        const int left = button->mapTo(&panel(), QPoint()).x();
        EXPECT_TRUE(fits && left >= 0 && left + button->width() <= panel().width())
            << (button->text() + button->accessibleName()).toStdString() << ": " << button->width() << " wide, needs "
            << button->minimumSizeHint().width();
    }
}

/// Goes through a lesson, also leaving it at each step, since it then has different buttons.
void LessonTest::lookAtButtonsOf(std::uint32_t number) {
    openLesson(number);
    for (int steps = 0; steps < 100 && !guide().isOver(); ++steps) {
        lookAtButtons();
        session().seek(session().events() == 0 ? 1 : 0);
        lookAtButtons();
        lessons().comeBack();
        lessons().next();
    }
    lookAtButtons();
}

/// Nothing of the panel is cut off at its sides, and each text has the height that it needs.
void LessonTest::lookAtTexts() {
    // Each layout pass can request another one.
    for (int i = 0; i < 4; ++i)
        QCoreApplication::processEvents();
    const auto* area = panel().findChild<QScrollArea*>();
    EXPECT_LE(area->widget()->minimumSizeHint().width(), area->viewport()->width())
        << textOf("lessonTitle").toStdString() << " " << guide().at();
    for (const QLabel* label : panel().findChildren<QLabel*>()) {
        if (!label->isVisible() || !label->wordWrap())
            continue;
        EXPECT_GE(label->height(), label->heightForWidth(label->width())) << label->text().toStdString();
    }
}

/// Answers everything correctly in round 0, and with a different wrong answer in each later round.
void LessonTest::goThrough(std::uint32_t number, std::size_t round) {
    static const auto answers = confirmedAnswers();
    openLesson(number);
    std::set<std::uint32_t> asked;
    for (int steps = 0; steps < 300 && !guide().isOver(); ++steps) {
        QCoreApplication::processEvents();
        lookAtTexts();
        const raft::Question* question = guide().question();
        if (question == nullptr) {
            for (const raft::Explained& each : guide().explained()) {
                const std::string& right = answers.at(each.question->number);
                const std::string shown =
                    right[0] >= 'a' ? each.question->choices[static_cast<std::size_t>(right[0] - 'a')].label : right;
                EXPECT_EQ(each.right, shown) << each.question->number;
                EXPECT_EQ(each.isRight, round == 0) << each.question->number;
                EXPECT_FALSE(each.text.empty());
                asked.insert(each.question->number);
            }
            key(Qt::Key_PageDown);
            continue;
        }
        const std::string& right = answers.at(question->number);
        type(round == 0 ? keysFor(right) : wrongKeys(*question, right, round));
        key(Qt::Key_Return);
    }
    EXPECT_TRUE(guide().isOver()) << number;
    EXPECT_GE(asked.size(), 3U) << number;
    lookAtTexts();
}

class EveryLesson : public LessonTest, public testing::WithParamInterface<int> {};

TEST_P(EveryLesson, CanBeCompletedByKeysWithRightAndWithAllWrongAnswers) {
    window().resize(1280, 800);
    constexpr std::size_t kRounds = 5;
    for (std::size_t round = 0; round < kRounds; ++round)
        goThrough(static_cast<std::uint32_t>(GetParam()), round);
}

TEST_P(EveryLesson, HasRoomInOtherLanguages) {
    for (const QString& language : languages()) {
        if (language == "en")
            continue;
        setLanguage(language);
        open(raft::ClusterConfiguration::ofSize(5, 7));
        window().resize(1280, 800);
        goThrough(static_cast<std::uint32_t>(GetParam()), 0);
        setLanguage({});
    }
}

TEST_P(EveryLesson, HasRoomInASmallWindowWithLargeText) {
    window().resize(1024, 640);
    window().view().setTextScale(1.5);
    goThrough(static_cast<std::uint32_t>(GetParam()), 0);
}

TEST_F(LessonTest, ASmallWindowShowsTheLogsOfFigure7) {
    window().resize(1024, 640);
    openLesson(5);
    EXPECT_FALSE(stage().placeOf(scene::entryId(7, 1)).isEmpty());
    EXPECT_FALSE(stage().placeOf(scene::entryId(5, 12)).isEmpty());
    EXPECT_TRUE(panel().isVisible());
}

TEST_F(LessonTest, NoTextOfAButtonIsCutOff) {
    for (const QString& language : languages()) {
        setLanguage(language);
        open(raft::ClusterConfiguration::ofSize(5, 7));
        for (const QSize size : tests::someOf(std::vector{QSize(1024, 640), QSize(1280, 720)}, 2)) {
            for (const double text : tests::someOf(std::vector{1.5, 1.0}, 2)) {
                SCOPED_TRACE(language.toStdString() + ", " + std::to_string(size.width()) + ", text " +
                             std::to_string(text));
                window().resize(size);
                window().view().setTextScale(text);
                // With an action, questions and a goal; a challenge; and one whose successor has a long name.
                for (const std::uint32_t number : {2U, 14U, 18U})
                    lookAtButtonsOf(number);
                // After meeting a challenge, the learner can save the result.
                lessons().startAgain();
                session().tryToAct(raft::action::Timeout{1});
                session().tryToAct(raft::action::Timeout{3});
                pass(100'000);
                ASSERT_NE(panel().findChild<QPushButton*>("saveResult"), nullptr);
                lookAtButtons();
            }
        }
    }
    setLanguage({});
}

INSTANTIATE_TEST_SUITE_P(OfTheCourse, EveryLesson, testing::Range(1, 17, kLessonStep));

TEST_F(LessonTest, TheLearnersOwnActionIsAcceptedHoweverItIsDone) {
    openLesson(1);
    ASSERT_EQ(guide().phase(), raft::Guide::Phase::acts);
    const raft::EventIndex place = guide().place();

    QTest::mouseDClick(&stage(), Qt::LeftButton, {}, middleOf(scene::linkId(1, 3)));

    EXPECT_TRUE(guide().isDone());
    EXPECT_EQ(guide().place(), place + 1);
    EXPECT_EQ(session().timeline().branch(), raft::kMainBranch);
    EXPECT_TRUE(textOf("lessonRequest").startsWith("✓"));
}

TEST_F(LessonTest, TheHintNamesTheMenuEntryThatCutsAServerOff) {
    openLesson(2);
    key(Qt::Key_PageDown);
    EXPECT_TRUE(isNoted("Right-click S1 and choose “Isolate S1”."));

    ASSERT_TRUE(session().act(raft::action::Partition{{{1}}}));

    EXPECT_TRUE(guide().isDone());
}

TEST_F(LessonTest, ACommandForTheLeaderIsTyped) {
    openLesson(4);
    EXPECT_TRUE(isNoted("Press : and type the command."));

    key(Qt::Key_Colon);
    QTest::keyClicks(QApplication::focusWidget(), "set x 1");
    key(Qt::Key_Return);

    EXPECT_TRUE(guide().isDone());
    EXPECT_TRUE(textOf("lessonRequest").startsWith("✓"));
}

TEST_F(LessonTest, TheLearnerMayTrySomethingElseAndComesBackToTheSamePlace) {
    openLesson(1);
    const raft::EventIndex place = session().events();
    const std::uint64_t hash = cluster().hash();

    click(scene::serverId(2));
    key(Qt::Key_S);
    EXPECT_TRUE(host(2).stopped);
    EXPECT_FALSE(lessons().isThere());
    key(Qt::Key_Right);
    press("comeBack");

    EXPECT_EQ(session().events(), place);
    EXPECT_EQ(cluster().hash(), hash);
    EXPECT_EQ(guide().phase(), raft::Guide::Phase::acts);
    EXPECT_FALSE(window().document().isWorthSaving());
}

TEST_F(LessonTest, TheAnswerIsShownHappeningAndExplained) {
    openLesson(2);
    for (int i = 0; i < 2; ++i)
        key(Qt::Key_PageDown);
    window().view().setReducedMotion(false);
    key(Qt::Key_PageDown);
    ASSERT_TRUE(tests::eventually([this] { return !window().player().isPlaying(); }));
    ASSERT_NE(guide().question(), nullptr);
    auto* number = panel().findChild<QLineEdit*>("answerNumber");
    ASSERT_NE(number, nullptr);
    number->setFocus();
    QTest::keyClicks(number, "1");
    press("confirm");
    press("dontKnow");

    EXPECT_TRUE(window().player().isPlaying());
    ASSERT_TRUE(tests::eventually([this] { return guide().phase() == raft::Guide::Phase::explains; }));
    EXPECT_EQ(session().events(), 12U);
    EXPECT_EQ(textOf("explanation"), "A candidate always starts a new term: its own plus one.");
    EXPECT_EQ(textOf("explainedAnswer"), "<b>The answer: 2</b>");
    EXPECT_EQ(textOf("correction"),
              "<b>You said “1”, which is wrong.</b> Term 1 has its leader. Nobody else can be elected in it.");
    waitForRefresh();
    EXPECT_LT(panel().findChild<QLabel*>("explanation")->y(), panel().findChild<QLabel*>("correction")->y());
}

TEST_F(LessonTest, EnterPressedAsTheRunArrivesDoesNotSkipTheExplanation) {
    openLesson(2);
    window().view().setReducedMotion(false);
    const auto explains = [this] { return guide().phase() == raft::Guide::Phase::explains; };
    std::chrono::steady_clock::time_point now;
    const auto hesitate = [&](int milliseconds) {
        now += std::chrono::milliseconds(milliseconds);
        lessons().setClock([now] { return now; });
    };
    for (const Qt::Key skips : {Qt::Key_Return, Qt::Key_PageDown, Qt::Key_Space}) {
        while (guide().phase() != raft::Guide::Phase::shows) {
            hesitate(700);
            key(Qt::Key_PageDown);
        }
        ASSERT_TRUE(tests::eventually(explains));
        const std::size_t at = guide().at();
        const raft::EventIndex place = guide().place();

        hesitate(500);
        key(skips);
        QCoreApplication::processEvents();

        EXPECT_TRUE(explains()) << "it was meant for the run";
        EXPECT_EQ(guide().place(), place);
        hesitate(200);
        key(skips);
        QCoreApplication::processEvents();
        EXPECT_TRUE(!explains() || guide().at() != at || guide().place() != place) << "now it goes on";
    }
}

TEST_F(LessonTest, TheSpeedOfOneLessonDoesNotRushTheNext) {
    window().player().setSpeed(2);
    openLesson(1);
    EXPECT_EQ(window().player().speed(), scene::kOpeningSpeed);
    window().player().setSpeed(10);

    openLesson(2);

    EXPECT_EQ(window().player().speed(), scene::kOpeningSpeed);
    window().player().setSpeed(5);
    lessons().leave();
    EXPECT_EQ(window().player().speed(), 2) << "as before the lessons";
}

TEST_F(LessonTest, AFinishedLessonKeepsItsTick) {
    openLesson(1);
    while (!guide().isOver())
        lessons().next();
    ASSERT_TRUE(Settings().isLessonFinished(1));

    press("startLessonAgain");
    ASSERT_EQ(guide().at(), 0U);
    lessons().next();

    EXPECT_TRUE(Settings().isLessonFinished(1));
}

TEST_F(LessonTest, LessonsFinishedWithFewerStepsStayFinished) {
    // As it was saved when lesson 2 had five steps, and lesson 3 six.
    QSettings().setValue("lessons/step2", 5);
    QSettings().setValue("lessons/step3", 4);
    // Progress saved now counts the current steps.
    Settings().setLessonStep(1, 4);

    EXPECT_FALSE(Settings().isLessonFinished(1));
    EXPECT_TRUE(Settings().isLessonFinished(2));
    EXPECT_FALSE(Settings().isLessonFinished(3));
    EXPECT_EQ(Settings().lessonStep(3), 4);
}

TEST_F(LessonTest, AClickOnAServerOrAnEntryAnswers) {
    openLesson(6);
    while (guide().question() == nullptr || guide().question()->kind != raft::QuestionKind::server)
        key(Qt::Key_PageDown);
    click(scene::serverId(5));
    EXPECT_EQ(lessons().picked(), "5");
    while (guide().question() == nullptr || guide().question()->kind != raft::QuestionKind::entry)
        key(Qt::Key_PageDown);
    click(scene::entryId(1, 3));
    EXPECT_EQ(lessons().picked(), "3");
    key(Qt::Key_Return);
    QCoreApplication::processEvents();

    ASSERT_FALSE(guide().explained().empty());
    EXPECT_TRUE(guide().explained()[0].isRight);
}

TEST_F(LessonTest, EveryRuleLeadsToALessonOfTheCourse) {
    for (std::size_t i = 0; i < raft::kRules; ++i)
        EXPECT_FALSE(lessonName(lessonAbout(static_cast<raft::Rule>(i))).isEmpty())
            << raft::ruleText(static_cast<raft::Rule>(i)).id;
    for (const raft::GlossaryEntry& entry : raft::glossary())
        EXPECT_FALSE(lessonName(entry.lesson).isEmpty()) << entry.word;
}

TEST_F(LessonTest, AnEventLeadsToTheLessonAboutItsRule) {
    electLeader();
    window().panels().bringUp("whyPanel");
    waitForRefresh();
    auto* link = find<QLabel>("whyLesson");
    ASSERT_NE(link, nullptr);
    const QString text = link->text();
    emit link->linkActivated(text.section('\'', 1, 1));

    ASSERT_NE(lessons().guide(), nullptr);
    EXPECT_TRUE(text.contains(QString::fromStdString(guide().lesson().title)));
}

TEST_F(LessonTest, ThingsTheStepNamesAreHighlightedWhileTheRunIsThere) {
    openLesson(1);
    EXPECT_TRUE(window().view().options().pointsAt(scene::serverId(1)));
    key(Qt::Key_Right);
    EXPECT_TRUE(window().view().options().lesson.pointedAt.empty());
    key(Qt::Key_L, Qt::ControlModifier);
    EXPECT_TRUE(window().view().options().pointsAt(scene::serverId(1)));
}

TEST_F(LessonTest, WronglyAnsweredQuestionsAreOfferedInTheNextLesson) {
    Settings().setMissedQuestions({5});
    key(Qt::Key_G, Qt::ControlModifier);
    window().welcome().openLessons();
    auto* list = find<QListWidget>("entries");
    list->setCurrentRow(2);
    QTest::mouseClick(find<QPushButton>("openEntry"), Qt::LeftButton);
    window().view().setReducedMotion(true);
    EXPECT_FALSE(guide().stop().isAgain);
    press("reviewMissed");
    stage().setFocus();

    ASSERT_TRUE(guide().stop().isAgain);
    EXPECT_EQ(guide().question()->number, 5U);
    type("2");
    key(Qt::Key_Return);
    QCoreApplication::processEvents();
    EXPECT_TRUE(guide().explained().at(0).isRight);
    EXPECT_TRUE(Settings().missedQuestions().empty());
    key(Qt::Key_PageDown);
    EXPECT_EQ(guide().question()->number, 9U);
}

TEST_F(LessonTest, ContinuesInAnotherLanguage) {
    openLesson(2);
    for (int i = 0; i < 3; ++i)
        key(Qt::Key_PageDown);
    ASSERT_NE(guide().question(), nullptr);
    const std::string question = guide().question()->text;
    const raft::EventIndex place = session().events();
    const MainWindow* before = &window();

    setLanguage(QStringLiteral("de"));
    ASSERT_TRUE(tests::eventually([&] { return &window() != before && window().isActiveWindow(); }));

    EXPECT_EQ(session().events(), place);
    EXPECT_NE(guide().question()->text, question);
    EXPECT_TRUE(panel().isVisible());
    EXPECT_EQ(textOf("questionText").toStdString(), guide().question()->text);
    key(Qt::Key_PageDown);
    EXPECT_EQ(Settings().lessonStep(2), static_cast<int>(guide().at()));
    setLanguage({});
}

TEST_F(LessonTest, AClassSeesTheQuestionAloneAndTheAnswerByAKey) {
    openLesson(3);
    key(Qt::Key_F5);
    PresentationWindow* presentation = window().presenting().presentation();
    ASSERT_NE(presentation, nullptr);
    auto* board = presentation->findChild<QLabel*>("questionBoard");
    ASSERT_NE(board, nullptr);
    EXPECT_TRUE(board->isVisible());
    EXPECT_TRUE(board->text().contains("How many votes"));
    EXPECT_FALSE(board->text().contains("majority"));
    const scene::Picture drawn = static_cast<QuestionBoard*>(board)->picture();
    EXPECT_GE(std::get<scene::Text>(drawn.layers.at(0).primitives.at(0).shape).font.size, presentation->height() / 32);

    QTest::keyClick(&presentation->stage(), Qt::Key_Return);
    QCoreApplication::processEvents();

    EXPECT_TRUE(board->text().contains("\n3\n")) << board->text().toStdString();
    presentation->close();
    activate();
    key(Qt::Key_R, Qt::ControlModifier);
    EXPECT_NE(guide().question(), nullptr) << "for the next group";
}

/// With a different main branch, the way back used to lead to moments that the run did not have.
TEST_F(LessonTest, KeepsItsOwnRunWhicheverBranchBecomesTheMainOne) {
    emit window().welcome().lessonWanted(7);
    lessons().next();
    const std::size_t actions = session().timeline().history(raft::kMainBranch).actions().size();
    session().seek(0);
    ASSERT_TRUE(session().act(raft::action::Stop{1}));
    const raft::BranchId own = session().timeline().branch();
    ASSERT_NE(own, raft::kMainBranch);

    session().makeMain(own);
    lessons().back();

    EXPECT_EQ(session().timeline().history(raft::kMainBranch).actions().size(), actions);
    EXPECT_TRUE(lessons().isThere());
}

TEST_F(LessonTest, ALessonIsMadeFromARunAndItsAnswersAreComputed) {
    electLeader();
    session().setBookmark("Somebody leads");
    const std::string leader = std::to_string(cluster().leader());
    chooseFromBar("File", {"Lesson", "New lesson from this run…"});
    auto* editor = find<LessonEditor>("lessonEditor");
    ASSERT_NE(editor, nullptr);
    EXPECT_TRUE(editor->findChild<QPlainTextEdit*>("lessonSource")->toPlainText().contains("Somebody leads"));
    EXPECT_EQ(editor->findChild<QLabel*>("newAnswer")->text().section(',', 0, 0).toStdString(),
              "<b>S" + leader + "</b>");

    QTest::mouseClick(editor->findChild<QPushButton*>("addQuestion"), Qt::LeftButton);
    EXPECT_EQ(editor->findChild<QLabel*>("lessonFindings")->text().toStdString(), "Answers: Q1: S" + leader);

    const QString path = QDir::temp().filePath("raftarium-own-lesson.md");
    ASSERT_TRUE(raft::saveFile(path.toStdString(), editor->text()));
    QTest::mouseClick(editor->findChild<QPushButton*>("tryLesson"), Qt::LeftButton);
    pressButton(find<QMessageBox>("unsavedQuestion"), "Discard");
    ASSERT_NE(lessons().guide(), nullptr);
    EXPECT_EQ(guide().question()->text, "Who will lead?");
    EXPECT_FALSE(editor->isVisible()) << "the lesson needs its place";
    lessons().leave();
    EXPECT_TRUE(editor->isVisible());
    closeUnsaved(*editor);
    // The file alone is enough for a partner.
    window().files().open(path);
    ASSERT_NE(lessons().guide(), nullptr);
    EXPECT_EQ(guide().question()->text, "Who will lead?");
    QFile::remove(path);
}

TEST_F(LessonTest, QuestionsAreAddedToALessonThatIsOpen) {
    openLesson(2);
    chooseFromBar("File", {"Lesson", "Edit the lesson…"});
    auto* editor = find<LessonEditor>("lessonEditor");
    auto* source = editor->findChild<QPlainTextEdit*>("lessonSource");
    const QString before = source->toPlainText();
    editor->findChild<QLineEdit*>("newQuestion")->selectAll();
    QTest::keyClicks(editor->findChild<QLineEdit*>("newQuestion"), "Who is it?");

    QTest::mouseClick(editor->findChild<QPushButton*>("addQuestion"), Qt::LeftButton);

    EXPECT_TRUE(source->toPlainText().contains("server.** Who is it? ")) << source->toPlainText().toStdString();
    EXPECT_TRUE(editor->findChild<QLabel*>("lessonFindings")->text().contains(": S1"));
    QTest::keyClick(source, Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(source->toPlainText(), before);
    editor->close();
    EXPECT_FALSE(editor->isVisible()) << "nothing is left to be saved";
}

TEST_F(LessonTest, TheEditorKeepsHints) {
    openLesson(18);
    chooseFromBar("File", {"Lesson", "Edit the lesson…"});
    auto* editor = find<LessonEditor>("lessonEditor");
    ASSERT_NE(editor, nullptr);

    EXPECT_NE(editor->text().find("   - **Hint.** " + guide().step().hint + "\n"), std::string::npos);
    EXPECT_NE(editor->text().find("   - **Not if** `tampered>0`: "), std::string::npos);
    editor->close();
}

TEST_F(LessonTest, ALessonThatIsNotSavedIsNotLost) {
    electLeader();
    chooseFromBar("File", {"Lesson", "New lesson from this run…"});
    auto* editor = find<LessonEditor>("lessonEditor");

    editor->activateWindow();
    ASSERT_TRUE(tests::eventually([editor] { return QApplication::activeWindow() == editor; }));
    QTest::keyClick(editor, Qt::Key_Escape);
    pressButton(find<QMessageBox>("unsavedQuestion"), "Cancel");
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    EXPECT_TRUE(editor->isVisible());

    closeUnsaved(*editor);
    EXPECT_EQ(find<LessonEditor>("lessonEditor"), nullptr);
}

TEST_F(LessonTest, ALessonChangedInAnotherEditorIsNotReplacedWithoutAsking) {
    QTemporaryDir folder;
    const QString path = folder.filePath("lesson.md");
    electLeader();
    chooseFromBar("File", {"Lesson", "New lesson from this run…"});
    auto* editor = find<LessonEditor>("lessonEditor");
    pressButton(editor, "Save");
    fillIn(path);
    ASSERT_TRUE(raft::saveFile(path.toStdString(), "# Mine"));

    pressButton(editor, "Save");
    pressButton(find<QMessageBox>("changedFileQuestion"), "Cancel");
    EXPECT_EQ(raft::loadFile(path.toStdString()), "# Mine");

    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    pressButton(editor, "Save");
    pressButton(find<QMessageBox>("changedFileQuestion"), "Replace the file");
    EXPECT_EQ(raft::loadFile(path.toStdString()), editor->text());
    editor->close();
}

TEST_F(LessonTest, QuestionsCannotBeAskedAboutActionsOutsideTheLessonsRun) {
    raft::ClusterConfiguration quiet = raft::ClusterConfiguration::ofSize(3, 1);
    quiet.timing.electionTimers = raft::TimerMode::manual;
    open(quiet);
    chooseFromBar("File", {"Lesson", "New lesson from this run…"});
    auto* editor = find<LessonEditor>("lessonEditor");
    window().document().begin(quiet);
    const auto* answer = editor->findChild<QLabel*>("newAnswer");
    EXPECT_FALSE(answer->text().startsWith("Open the lesson's run")) << "it is the same run";

    ASSERT_TRUE(session().act(raft::action::Stop{1}));

    EXPECT_TRUE(answer->text().startsWith("Open the lesson's run")) << answer->text().toStdString();
    EXPECT_FALSE(editor->findChild<QPushButton*>("addQuestion")->isEnabled());
    closeUnsaved(*editor);
}

TEST_F(LessonTest, ALessonBeingWrittenDoesNotHoldUpPlayback) {
    electLeader();
    chooseFromBar("File", {"Lesson", "New lesson from this run…"});
    auto* editor = find<LessonEditor>("lessonEditor");
    const auto* answer = editor->findChild<QLabel*>("newAnswer");
    const raft::EventIndex last = session().events();
    ASSERT_TRUE(session().seek(last - 10));
    const QString first = answer->text();

    ASSERT_TRUE(session().seek(last - 1));

    EXPECT_EQ(answer->text(), first) << "it looks ahead once the run rests";
    EXPECT_TRUE(tests::eventually([&] { return answer->text() != first; })) << first.toStdString();
    closeUnsaved(*editor);
}

TEST_F(LessonTest, AMistakeInALessonIsReportedWhileItIsWritten) {
    electLeader();
    chooseFromBar("File", {"Lesson", "New lesson from this run…"});
    auto* editor = find<LessonEditor>("lessonEditor");
    auto* source = editor->findChild<QPlainTextEdit*>("lessonSource");
    ASSERT_TRUE(source->find("event"));
    QTest::keyClicks(source, "evening");

    auto* findings = editor->findChild<QLabel*>("lessonFindings");
    EXPECT_TRUE(tests::eventually([findings] { return findings->text().contains("line 8: "); }))
        << findings->text().toStdString();
    QTest::mouseClick(editor->findChild<QPushButton*>("tryLesson"), Qt::LeftButton);
    EXPECT_EQ(lessons().guide(), nullptr) << "such a lesson cannot be tried";
    closeUnsaved(*editor);
}

TEST_F(LessonTest, AFileWithMistakesIsNotOpenedAndTheirLinesAreReported) {
    const QString path = QDir::temp().filePath("raftarium-wrong-lesson.md");
    ASSERT_TRUE(raft::saveFile(path.toStdString(), "# A\nScenario **`first-election`** (seed 7)\n1. Text\n"));
    window().files().open(path);

    auto* problems = find<QMessageBox>("problems");
    ASSERT_NE(problems, nullptr);
    EXPECT_TRUE(problems->informativeText().startsWith("line 3: the step cannot be read"));
    EXPECT_EQ(lessons().guide(), nullptr);
    problems->close();
    QFile::remove(path);
}

} // namespace raftarium
