// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/app/lecture/TeachingFixture.h"
#include "widgets/explore/BoardView.h"

// Correcting a lecture in its panel, and taking that back.

namespace raftarium {

class EditingLectures : public Teaching {
protected:
    static constexpr const char* kTwoNotes = "# Week 1\n\n## An election\n\n> Of the example.\n\n"
                                             "Scenario **`first-election`** (seed 7)\n\n"
                                             "1. `{\"event\":0}` [] Nobody leads yet.\n\n   > Of the step.\n\n"
                                             "2. `{\"events\":4}` [S1] The first timer has run out.\n\n"
                                             "## Homework\n\n- Read section 5.\n";

    void chooseSubject(const QString& words) {
        auto* subjects = find<QComboBox>("newSubject");
        subjects->setCurrentIndex(subjects->findText(words, Qt::MatchContains));
    }
    QPushButton* okButton() {
        return find<QDialog>("questionDialog")->findChild<QDialogButtonBox*>()->button(QDialogButtonBox::Ok);
    }
    void accept() {
        ASSERT_TRUE(okButton()->isEnabled()) << find<QLabel>("newAnswer")->text().toStdString();
        QTest::mouseClick(okButton(), Qt::LeftButton);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        activate();
    }
    void writeLogs(const raft::LogTable& logs) { write({{logs}}); }
    void write(const scene::Board& board) {
        window().findChild<BoardView*>()->setBoard(board);
        ASSERT_TRUE(tests::eventually([this] { return find<QPushButton>("logsToLecture")->isEnabled(); }));
        press("logsToLecture");
        activate();
    }
    void addBoard() {
        chooseFromBar("File", {"New lecture"});
        activate();
        chooseToAdd({"Logs from the board…"});
        writeLogs({{5, 6, 7}, {5, 8}, {5, 8}});
        ASSERT_EQ(talk().position(), 1);
    }
};

TEST_F(EditingLectures, EveryEditIsUndoneAndRedoneAcrossExamples) {
    openText(kTwoNotes);
    std::vector<raft::Lecture> states{lecture().lecture()};
    const auto note = [&] {
        EXPECT_NE(lecture().lecture(), states.back()) << "edit " << states.size();
        states.push_back(lecture().lecture());
    };
    typeInto("lectureTitle", "Week 2");
    note();
    typeInto("exampleTitle", "Elections");
    note();
    clickRow("The first timer");
    typeInto("stepCaption", "A timer runs out.");
    note();
    ASSERT_TRUE(session().act(raft::action::Stop{2}));
    note();
    clickRow("Homework");
    typeInto("stepCaption", "Read section 6.");
    note();
    clickRow("Homework");
    key(Qt::Key_Up, Qt::AltModifier);
    note();
    chooseToAdd({"A new cluster", "4 servers"});
    EXPECT_EQ(cluster().hosts().size(), 4U);
    note();
    activate();
    clickRow("Elections");
    key(Qt::Key_Delete);
    note();

    for (std::size_t i = states.size() - 1; i-- > 0;) {
        EXPECT_TRUE(lecture().isChanged());
        undo();
        EXPECT_EQ(lecture().lecture(), states[i]) << "back to " << i;
    }
    EXPECT_FALSE(lecture().isChanged());
    for (std::size_t i = 1; i < states.size(); ++i) {
        redo();
        EXPECT_EQ(lecture().lecture(), states[i]) << "on to " << i;
    }
}

TEST_F(EditingLectures, TheStageHasTheTextThatTheClassWillRead) {
    window().resize(1280, 720);
    openText(kTwoNotes);
    clickRow("The first timer");
    typeInto("stepCaption", "A timer runs out.");
    const QLabel* text = find<QLabel>("textForClass");

    EXPECT_TRUE(text->isVisible());
    EXPECT_EQ(text->text().trimmed(), "A timer runs out.");
    EXPECT_GE(text->x(), window().stage().geometry().right());
    EXPECT_GE(find<QPlainTextEdit>("stepCaption")->height(), 3 * text->fontMetrics().lineSpacing());
    clickRow("Homework");
    EXPECT_FALSE(text->isVisible());
}

TEST_F(EditingLectures, AHighlightedServerKeepsItsValuesForTheClass) {
    addBoard();
    talk().view().select(scene::serverId(2));
    press("pointAtSelection");
    EXPECT_EQ(talk().view().options().lesson.details.indexes(), 3);

    talk().view().select(scene::serverId(2));
    press("pointAtSelection");
    EXPECT_TRUE(lecture().at(1).part().steps.front().highlights.empty());
}

TEST_F(EditingLectures, WhatIsOpenWhileACaptionIsTypedBelongsToItsStep) {
    addBoard();
    talk().view().select(scene::serverId(2));
    typeInto("stepCaption", "Look at S2.");
    talk().view().select({});
    EXPECT_EQ(talk().view().options().lesson.details.indexes(), 3);

    undo();
    EXPECT_TRUE(lecture().at(1).part().steps.front().highlights.empty());
    EXPECT_TRUE(find<QWidget>("stepCaption")->hasFocus());
}

TEST_F(EditingLectures, TheCaptionKeepsItsRoomBesideAWarning) {
    window().resize(1280, 720);
    addBoard();
    raft::Example changed = lecture().at(1);
    changed.problem = raft::kChangedRun;
    lecture().replace(1, changed, {"changing"});
    talk().show(1);
    waitForRefresh();

    const auto* caption = find<QPlainTextEdit>("stepCaption");
    ASSERT_TRUE(find<QLabel>("stepHint")->isVisible());
    EXPECT_GE(caption->viewport()->height(), 3 * caption->fontMetrics().lineSpacing());
}

TEST_F(EditingLectures, UndoShowsThePlaceOfTheEdit) {
    openText(kTwoNotes);
    clickRow("The first timer");
    typeInto("stepCaption", "Mine");
    key(Qt::Key_S, Qt::ControlModifier);
    clickRow("Homework");

    undo();

    EXPECT_EQ(find<QPlainTextEdit>("stepCaption")->toPlainText(), "The first timer has run out.");
    EXPECT_TRUE(lecture().isChanged()) << "the file has the other caption";
}

TEST_F(EditingLectures, AnExampleAndItsFirstStepHaveTheirOwnNotes) {
    openText(kTwoNotes);
    clickRow("Nobody leads");
    typeInto("exampleNotes", "x");
    key(Qt::Key_Backspace);
    typeInto("exampleNotes", "Step");
    clickRow("An election");
    EXPECT_EQ(find<QPlainTextEdit>("exampleNotes")->toPlainText(), "Of the example.");

    typeInto("exampleNotes", "Example");
    EXPECT_EQ(talk().notes(), "Example\nStep");
}

TEST_F(EditingLectures, AStepIsMovedAndTheStartIsRemoved) {
    addFigure8();
    clickRow("(a)");
    const raft::EventIndex before = session().events();
    key(Qt::Key_Down, Qt::AltModifier);
    key(Qt::Key_Down, Qt::AltModifier);
    clickRow("the cluster starts");
    key(Qt::Key_Up, Qt::AltModifier);
    EXPECT_TRUE(window().sentence().news().contains("cannot go any further"));
    key(Qt::Key_Delete);
    saveAndReopen();

    EXPECT_TRUE(steps().starts_with("(a) S1 leads")) << steps();
    EXPECT_EQ(session().events(), before + 2);
    EXPECT_NE(steps().find("Other ending: (e)"), std::string::npos);
}

TEST_F(EditingLectures, AMessageLiesOverALogInTheEditorJustIfTheClassSeesThat) {
    const auto showsOpened = [](StageView& view) {
        view.grab();
        return std::ranges::any_of(view.picture().layers, [](const scene::Layer& layer) {
            return std::ranges::any_of(layer.primitives, [](const scene::Primitive& each) {
                const auto* text = std::get_if<scene::Text>(&each.shape);
                return text && text->text.find("prevLog") != std::string::npos;
            });
        });
    };
    openText("# A\n\n## B\n\nScenario **`log-replication`** (seed 7)\n\n1. `{\"role\":\"leader\"}` [] Sent.\n");
    window().view().setLayout(scene::Layout::rows);
    EXPECT_FALSE(showsOpened(stage()));

    window().view().select(scene::messageId(cluster().inFlight().back().id));
    press("pointAtSelection");
    saveAndReopen();

    EXPECT_TRUE(showsOpened(stage()));
    present();
    EXPECT_TRUE(showsOpened(*projector().findChild<StageView*>()));
}

TEST_F(EditingLectures, CtrlBMakesAWordOfACaptionBold) {
    addFigure8();
    clickRow("(a)");
    typeInto("stepCaption", "S1 leads");
    key(Qt::Key_B, Qt::ControlModifier);
    saveAndReopen();

    clickRow("S1 leads");
    EXPECT_EQ(talk().text().front().text, "S1 **leads**");
    EXPECT_EQ(find<QPlainTextEdit>("stepCaption")->toPlainText(), "S1 **leads**");
    for (const raft::ScenarioBookmark& each : lecture().at(talk().position()).run.bookmarks)
        EXPECT_NE(each.branch, "main") << "the old wording is still in the file: " << each.caption;
}

TEST_F(EditingLectures, ACorrectedBoardKeepsItsTextsAndGetsNewWinners) {
    addBoard();
    typeInto("exampleTitle", "Longest log wins?");
    typeInto("stepCaption", "All three have rebooted.");
    press("addLectureQuestion");
    chooseSubject("Who could win");
    accept();
    ASSERT_EQ(steps(), "Question: Who could wi|Answer: S2, S3");

    press("editLogs");
    writeLogs({{5, 8, 8}, {5, 8}, {5}});
    EXPECT_TRUE(find<QLabel>("stepHint")->text().contains("Are its captions still true?"));
    press("keepChangedRun");
    saveAndReopen();

    talk().show(1);
    EXPECT_EQ(talk().shown()->title, "Longest log wins?");
    EXPECT_EQ(talk().text().front().text, "All three have rebooted.");
    EXPECT_EQ(steps(), "Question: Who could wi|Answer: S1, S2");
    EXPECT_FALSE(talk().shown()->hasProblem());
}

TEST_F(EditingLectures, ACaptionFollowsItsEventIntoACorrectedRun) {
    chooseFromBar("File", {"New lecture"});
    activate();
    chooseToAdd({"Logs from the board…"});
    write({{{{1, 1, 3, 3}, {1, 1, 3, 3}, {1, 1, 2, 2, 2}}, {.leader = 1}}});
    const auto hasDeleted = [this] {
        return session().events() > 0 &&
               (session().timeline().history().record(session().events() - 1).marks & raft::mark::kDeleted) != 0;
    };
    while (!hasDeleted())
        ASSERT_TRUE(session().seek(session().events() + 1) && session().events() < 200);
    const raft::EventIndex before = session().events();
    typeInto("stepCaption", "S3 deletes.");

    press("editLogs");
    write({{{{1, 1, 3, 3}, {1, 1, 3, 3}, {1, 2, 2, 2, 2}}, {.leader = 1}}});
    saveAndReopen();

    talk().show(1);
    clickRow("S3 deletes.");
    EXPECT_TRUE(hasDeleted());
    EXPECT_GT(session().events(), before);
    EXPECT_TRUE(find<QLabel>("stepHint")->text().contains("Are its captions still true?"));
    press("keepChangedRun");
    saveAndReopen();
    EXPECT_FALSE(lecture().at(1).hasProblem());
}

TEST_F(EditingLectures, AnActionThatACorrectedBoardRulesOutIsNamed) {
    addBoard();
    ASSERT_TRUE(session().act(raft::action::Stop{3}));
    ASSERT_TRUE(session().act(raft::action::Stop{2}));
    typeInto("stepCaption", "Two are down.");

    press("editLogs");
    writeLogs({{5}, {5}});

    const QString hint = find<QLabel>("stepHint")->text();
    EXPECT_TRUE(hint.contains("those after it: S3 crashes. S2 crashes. Are its")) << hint.toStdString();
}

TEST_F(EditingLectures, TheRepairOfABoardShowsNextIndex) {
    chooseFromBar("File", {"New lecture"});
    activate();
    chooseToAdd({"Logs from the board…"});
    write({{{{3}, {3, 3, 4}, {3, 3, 5, 6}}, {.firstIndex = 10, .leader = 3}}});
    typeInto("stepCaption", "What does S3 send?");
    saveAndReopen();
    talk().show(1);

    const auto values = [this] {
        stage().grab();
        int count = 0;
        for (const scene::Layer& layer : stage().picture().layers) {
            for (const scene::Primitive& each : layer.primitives) {
                const auto* text = std::get_if<scene::Text>(&each.shape);
                count += text && text->text == "nextIndex 13" ? 1 : 0;
            }
        }
        return count;
    };
    EXPECT_EQ(values(), 2) << "S3 has appended entry 13 after its election";

    ASSERT_TRUE(session().seek(8));
    typeInto("stepCaption", "Later.");
    ASSERT_TRUE(session().seek(0) && session().act(raft::action::Stop{1}));
    typeInto("stepCaption", "Without S1.");
    ASSERT_NE(steps().find("Other ending"), std::string::npos);
    EXPECT_EQ(values(), 2);
}

TEST_F(EditingLectures, AWarningLeavesRoomForTheButtons) {
    window().resize(1280, 720);
    addBoard();
    press("addLectureQuestion");
    chooseSubject("Who could win");
    accept();
    press("editLogs");
    writeLogs({{5, 8, 8}, {5, 8}, {5}});
    waitForRefresh();

    const QWidget* last = find<QWidget>("editLogs");
    EXPECT_EQ(last->visibleRegion().boundingRect(), last->rect());
    EXPECT_LT(find<QWidget>("stepCaption")->geometry().bottom(), find<QWidget>("exampleNotes")->y());
}

TEST_F(EditingLectures, SavingAnUnchangedLectureTakesInTheChangedFile) {
    openText(kTwoNotes);
    const std::string changed = kTwoNotes + std::string("- And section 6.\n");
    ASSERT_TRUE(raft::saveFile(path.toStdString(), changed));

    press("saveLecture");

    EXPECT_EQ(window().findChild<QWidget*>("changedFileQuestion"), nullptr);
    EXPECT_EQ(lecture().at(1).slide->paragraphs.size(), 2U);
    EXPECT_EQ(raft::loadFile(path.toStdString()), changed);
}

TEST_F(EditingLectures, AServerThatWasOnlyActedOnIsNoHighlight) {
    addBoard();
    window().view().select(scene::serverId(1));
    ASSERT_TRUE(session().act(raft::action::Timeout{1}));

    typeInto("stepCaption", "An election.");

    EXPECT_TRUE(lecture().at(talk().position()).part().steps.back().highlights.empty());
}

TEST_F(EditingLectures, OneEventFurtherFromATextSlideIsTheNextScreen) {
    openText(typed("lost.md"));
    present();
    ASSERT_TRUE(talk().slide());

    QTest::keyClick(&projector().stage(), Qt::Key_Right, Qt::ShiftModifier);

    EXPECT_EQ(talk().shown()->title, "The vote");
}

TEST_F(EditingLectures, WorkFromBeforeACrashIsMergedWithTheChangedFile) {
    openText(kTwoNotes);
    typeInto("exampleTitle", "Elections");
    ASSERT_TRUE(tests::eventually([this] { return QFile::exists(lecture().copy()); }));
    const QString left = folder.filePath("left.md");
    for (const char* ending : {"", ".origin"})
        ASSERT_TRUE(QFile::copy(lecture().copy() + ending, left + ending));
    lecture().open({});
    ASSERT_TRUE(raft::saveFile(path.toStdString(), kTwoNotes + std::string("- And section 6.\n")));

    ASSERT_EQ(lecture().recover(left), QStringList());
    ASSERT_EQ(lecture().readAgain(), QStringList());

    EXPECT_EQ(lecture().at(0).title, "Elections");
    EXPECT_EQ(lecture().at(1).slide->paragraphs.size(), 2U);
}

TEST_F(EditingLectures, ABoardComesBackWithItsLeaderAndItsFirstIndex) {
    chooseFromBar("File", {"New lecture"});
    activate();
    const scene::Board board{{{{3}, {3, 3, 4}, {3, 3, 5, 6}}, {.firstIndex = 10, .leader = 3}}};
    key(Qt::Key_T, Qt::ControlModifier);
    write(board);
    EXPECT_TRUE(outline().currentItem()->text().contains("A text slide")) << "the stage still shows that";
    press("logsClose");
    saveAndReopen();
    talk().show(1);
    stage().grab();
    const auto isFolded = [](const scene::HitShape& each) {
        return each.id.subject == scene::Subject::folded && each.id.number == 9;
    };
    EXPECT_TRUE(std::ranges::any_of(stage().picture().hits, isFolded));

    window().findChild<BoardView*>()->setBoard({{{{1}}}});
    press("editLogs");
    EXPECT_EQ(window().findChild<BoardView*>()->board().table, board.table);
}

TEST_F(EditingLectures, AQuestionThatNoLongerFitsTheBoardIsMarked) {
    addBoard();
    press("addLectureQuestion");
    find<QComboBox>("newServer")->setCurrentIndex(2);
    chooseSubject("How many entries");
    accept();

    press("editLogs");
    writeLogs({{5}, {5}});
    EXPECT_TRUE(steps().starts_with("⚠ Question")) << steps();

    undo();
    EXPECT_EQ(steps(), "Question: How many ent|Answer: 2");
}

TEST_F(EditingLectures, AQuestionHasItsAuthorsOwnAnswers) {
    addBoard();
    press("addLectureQuestion");
    chooseSubject("my own answers");
    typeInto("newQuestion", "What counts first?");
    typeInto("ownAnswer1", "The `length`");
    typeInto("ownAnswer2", "Term");
    typeInto("ownAnswer3", "Age");
    EXPECT_FALSE(okButton()->isEnabled()) << "none is ticked";
    find<QCheckBox>("ownAnswerTick2")->click();
    find<QCheckBox>("ownAnswerTick3")->click();
    accept();
    saveAndReopen();

    talk().show(1);
    EXPECT_EQ(steps(), "Question: What counts|Answer: Term, Age");
    EXPECT_TRUE(tests::eventually([this] {
        return find<QLabel>("textForClass")
            ->text()
            .contains(QRegularExpression("(?s)What counts first.*length.*Term.*Age"));
    })) << find<QLabel>("textForClass")->text().toStdString();
    press("editQuestion");
    EXPECT_EQ(find<QLineEdit>("ownAnswer1")->text(), "The `length`");
    find<QCheckBox>("ownAnswerTick3")->click();
    accept();
    EXPECT_EQ(steps(), "Question: What counts|Answer: Term");
}

TEST_F(EditingLectures, TheRunStillChecksTheAnswersOfAShippedQuestion) {
    window().lecturing().open({{"shipped", "lecture-15"}});
    clickRow("Majorities");
    clickRow("Question:");
    press("editQuestion");
    const std::size_t right = talk().screens().answerOf(*talk().screen()).right;
    auto* wrong = find<QCheckBox>(right == 0 ? "ownAnswerTick2" : "ownAnswerTick1");
    wrong->click();
    EXPECT_FALSE(okButton()->isEnabled());
    EXPECT_TRUE(find<QLabel>("newAnswer")->text().contains("The run decides"));

    wrong->click();
    typeInto(("ownAnswer" + std::to_string(right + 1)).c_str(), "The majority");
    accept();
    EXPECT_NE(steps().find("Answer: The majority"), std::string::npos) << steps();
}

} // namespace raftarium
