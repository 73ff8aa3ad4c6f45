// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportStepList.h"
#include "app/cli/CommandLine.h"
#include "raftcore/simulation/actions/Actions.h"
#include "tests/Needs.h"
#include "tests/app/commands/ExportingFixture.h"
#include "widgets/export/Export.h"

#include <QLabel>
#include <QPlainTextEdit>

// The list of steps in the export dialog.

namespace raftarium {

class EditingSteps : public ExportingTest {
protected:
    /// A leader, its crash, and another leader.
    void actScene() {
        electLeader();
        const raft::ServerId first = cluster().leader();
        chooseFromStage(scene::serverId(first), {qPrintable(QString("Stop S%1").arg(first))});
        session().seek(session().events() + 150);
    }
    /// More actions than a figure has panels.
    void actLongScene() {
        actScene();
        for (raft::ServerId server = 1; server <= 5; ++server) {
            for (const char* verb : {"Stop S%1", "Restart S%1"}) {
                if (server != cluster().leader() && cluster().findHost(server)->stopped == (*verb == 'R'))
                    chooseFromStage(scene::serverId(server), {qPrintable(QString(verb).arg(server))});
                session().seek(session().events() + 20);
            }
        }
    }
    void openSteps(ExportPurpose purpose) {
        dialog_ = openDialog("a.html");
        choosePurpose(*dialog_, purpose);
        list_ = dialog_->findChild<ExportStepList*>();
        waitForPreview();
    }
    void waitForPreview() const {
        ASSERT_TRUE(tests::eventually([this] { return dialog_->findChild<ExportPreview*>()->isExact(); }));
    }
    void close() {
        QTest::keyClick(dialog_, Qt::Key_Escape);
        ASSERT_TRUE(tests::eventually([this] { return !dialog_; }));
        activate();
    }
    [[nodiscard]] QStringList ticked() const {
        QStringList all;
        for (int row = 0; row < list_->count(); ++row) {
            if (list_->item(row)->checkState() == Qt::Checked)
                all += list_->item(row)->text();
        }
        return all;
    }
    void select(int row) const {
        list_->setFocus();
        QTest::mouseClick(list_->viewport(), Qt::LeftButton, {}, list_->visualItemRect(list_->item(row)).center());
    }
    void toggle(int row) const {
        select(row);
        QTest::keyClick(list_, Qt::Key_Space);
        waitForPreview();
    }
    void reword(int row, const char* text) const {
        select(row);
        QTest::keyClick(list_, Qt::Key_Return);
        auto* editor = list_->findChildren<QPlainTextEdit*>().constLast();
        QTest::keyClick(editor, Qt::Key_Delete);
        QTest::keyClicks(editor, text);
        QTest::keyClick(editor, Qt::Key_Return);
        waitForPreview();
    }
    [[nodiscard]] QString previewed() const {
        QStringList lines;
        for (const scene::Layer& layer :
             dialog_->findChild<ExportPreview*>()->sheet().find(scene::Part::sentence)->picture.layers) {
            for (const scene::Primitive& each : layer.primitives) {
                if (const auto* text = std::get_if<scene::Text>(&each.shape);
                    text && each.id.subject == scene::Subject::sentence)
                    lines += QString::fromStdString(text->text);
            }
        }
        return lines.join(' ').simplified();
    }

    QPointer<QDialog> dialog_;
    ExportStepList* list_ = nullptr;
};

TEST_F(EditingSteps, ThePreviewFollowsTheSelection) {
    SKIP_WITHOUT("ffmpeg");
    actScene();
    for (const ExportPurpose purpose : {ExportPurpose::slides, ExportPurpose::readme, ExportPurpose::handout}) {
        openSteps(purpose);
        for (const int row : {list_->count() - 1, 1}) {
            select(row);
            EXPECT_EQ(previewed().toStdString(), list_->item(row)->text().simplified().toStdString());
        }
        close();
    }
}

TEST_F(EditingSteps, EditsAreSavedAndTheCommandLineMakesTheSameFile) {
    SKIP_WITHOUT("ffmpeg");
    actScene();
    openSteps(ExportPurpose::video);
    QTest::keyClick(dialog_->findChild<QComboBox*>("format"), Qt::Key_End);
    waitForPreview();
    QStringList expected = ticked();
    toggle(2);
    reword(1, "Down it goes");
    const QString dropped = expected.takeAt(2);
    expected[1] = "Down it goes";
    EXPECT_EQ(ticked(), expected);
    pressExport(*dialog_);
    ASSERT_TRUE(tests::eventually([this] { return !dialog_; }));
    activate();
    key(Qt::Key_S, Qt::ControlModifier);
    fillIn(path("run.raft"));

    const auto command = parseCommandLine({"export", path("run.raft"), "-o", path("b.vtt")});
    const auto& said = std::get<ExportArguments>(command.value());
    ASSERT_TRUE(exportTo(*loadScenario(said.settings.source), said.settings, said.path, [](double) { return true; }));
    EXPECT_EQ(content("a.vtt").toStdString(), content("b.vtt").toStdString());
    EXPECT_TRUE(content("b.vtt").contains("Down it goes") && !content("b.vtt").contains(dropped.left(30).toUtf8()));
}

TEST_F(EditingSteps, UndoAndAnEmptyTextBringTheProposalBack) {
    actScene();
    openSteps(ExportPurpose::slides);
    const QStringList proposed = ticked();
    reword(0, "Mine");
    reword(0, "");
    toggle(1);
    EXPECT_EQ(ticked().size(), proposed.size() - 1);
    close();
    key(Qt::Key_Z, Qt::ControlModifier);

    openSteps(ExportPurpose::slides);
    EXPECT_EQ(ticked(), proposed);
}

TEST_F(EditingSteps, AFirstCaptionAddsToTheProposedSteps) {
    actScene();
    openSteps(ExportPurpose::slides);
    const QStringList proposed = ticked();
    close();
    session().seek(0);
    session().setBookmark("Look");

    openSteps(ExportPurpose::slides);
    EXPECT_EQ(ticked(), QStringList("Look") + proposed);
}

TEST_F(EditingSteps, TheEditorLeavesOutTheActionsThatStayBeforeItsWords) {
    actLongScene();
    openSteps(ExportPurpose::paper);
    const auto followsNamedRestart = [this](int row) {
        const QListWidgetItem& before = *list_->item(row - 1);
        return list_->item(row)->checkState() == Qt::Checked && before.checkState() == Qt::PartiallyChecked &&
               before.text().contains("restart");
    };
    int row = 1;
    while (row < list_->count() && !followsNamedRestart(row))
        ++row;
    ASSERT_LT(row, list_->count());
    const QString proposed = list_->item(row)->text();
    list_->scrollToItem(list_->item(row));
    select(row);
    QTest::keyClick(list_, Qt::Key_Return);
    auto* editor = list_->findChildren<QPlainTextEdit*>().constLast();
    const QString offered = editor->toPlainText();
    const QString inFront = editor->findChild<QLabel*>()->text();
    EXPECT_EQ(editor->viewport()->x(), editor->findChild<QLabel*>()->x());
    EXPECT_GT(editor->viewport()->y(), editor->findChild<QLabel*>()->geometry().bottom());
    QTest::keyClick(editor, Qt::Key_Return);
    waitForPreview();
    EXPECT_EQ(list_->item(row)->text(), proposed) << "nothing was typed";

    reword(row, "Mine.");
    const QString staying = list_->item(row)->text().section('.', 0, 0);
    EXPECT_TRUE(list_->item(row)->text().endsWith(". Mine.")) << list_->item(row)->text().toStdString();
    EXPECT_EQ(list_->item(row)->text().toStdString(), inFront.toStdString() + " Mine.");
    EXPECT_FALSE(offered.isEmpty() || offered.contains(staying)) << offered.toStdString();
}

TEST_F(EditingSteps, ARewordedStepEndsInTheWindowWithTheNextStep) {
    electLeader();
    session().act(raft::action::Stop{cluster().leader() == 1 ? raft::ServerId{2} : raft::ServerId{1}});
    const raft::EventIndex crash = session().events();
    session().act(raft::action::Submit{raft::Command::parse("set x 1").value(), 0});
    session().seek(crash + 60);
    openSteps(ExportPurpose::handout);
    ASSERT_TRUE(list_->item(1)->text().contains("goes down"));
    reword(1, "Nothing is committed.");
    close();

    EXPECT_EQ(session().caption(), QString());
    session().seek(crash);
    EXPECT_EQ(session().caption(), "Nothing is committed.");
}

TEST_F(EditingSteps, AStepThatIsOnlyNamedHasHalfATickAndCanBeDropped) {
    actLongScene();
    openSteps(ExportPurpose::paper);
    // The crash of the first leader gets other words when it opens the figure.
    int row = 2;
    while (row < list_->count() && list_->item(row)->checkState() != Qt::PartiallyChecked)
        ++row;
    ASSERT_LT(row, list_->count());
    const QString words = list_->item(row)->text().section(". ", 0, 0).section(" with ", 0, 0);
    const qsizetype named = ticked().filter(words).size();
    EXPECT_GT(named, 0) << words.toStdString() << " in " << ticked().join('\n').toStdString();
    EXPECT_TRUE(dialog_->findChild<QWidget*>("namedHint")->isVisible());
    for (const Qt::CheckState next : {Qt::Checked, Qt::Unchecked, Qt::PartiallyChecked}) {
        toggle(row);
        EXPECT_EQ(list_->item(row)->checkState(), next);
        EXPECT_EQ(ticked().filter(words).size(), named - (next == Qt::Unchecked ? 1 : 0))
            << words.toStdString() << " in " << ticked().join('\n').toStdString();
    }
}

TEST_F(EditingSteps, TheTitleBoxProposesTheTitleOfTheExport) {
    electLeader();
    chooseFromStage(scene::serverId(cluster().leader()), {qPrintable(QString("Stop S%1").arg(cluster().leader()))});
    openSteps(ExportPurpose::handout);
    // The election is still to come in the window.
    EXPECT_EQ(dialog_->findChild<QLineEdit*>("exportTitle")->placeholderText().toStdString(),
              "Raft, step by step: a crash and a new election");
}

TEST_F(EditingSteps, TheTitleBoxOfADeckPromisesNoTitleThatItLacks) {
    electLeader();
    openSteps(ExportPurpose::slides);
    EXPECT_EQ(dialog_->findChild<QLineEdit*>("exportTitle")->placeholderText().toStdString(), "Type one to show it");
}

TEST_F(EditingSteps, StepsAfterTheMomentOfPausingCanBeEditedToo) {
    electLeader();
    chooseFromStage(scene::serverId(cluster().leader()), {qPrintable(QString("Stop S%1").arg(cluster().leader()))});
    openSteps(ExportPurpose::paper);
    EXPECT_TRUE(dialog_->findChild<QLabel*>("aheadHint")->isVisible());
    const int last = list_->count() - 1;
    const qsizetype proposed = ticked().size();
    toggle(last);
    EXPECT_EQ(ticked().size(), proposed - 1);
    toggle(last);
    reword(last, "Mine");
    EXPECT_TRUE(ticked().contains("Mine"));
    EXPECT_NE(cluster().leader(), 0U) << "the run has gone on to that step";
    EXPECT_FALSE(dialog_->findChild<QLabel*>("aheadHint")->isVisible());
}

TEST_F(EditingSteps, AProposalIsNotRememberedAsAChoice) {
    actScene();
    key(Qt::Key_Left);
    openSteps(ExportPurpose::paper);
    EXPECT_FALSE(list_->isVisible()) << "a picture of this moment";
    pressExport(*dialog_);
    ASSERT_TRUE(tests::eventually([this] { return !dialog_; }));
    session().seek(session().shown());

    openSteps(ExportPurpose::paper);
    EXPECT_EQ(dialog_->findChild<QComboBox*>("each")->currentText(), "The steps in one figure");
}

} // namespace raftarium
