// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/storage/Settings.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/core/SmallDisk.h"
#include "tests/support/window/WindowFixture.h"
#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/stage/DiscWords.h"
#include "widgets/text/Catalogue.h"

#include "app/cli/WindowCommand.h"
#include "raftcore/files/ScenarioFile.h"
#include "widgets/export/ExportSource.h"

#include <QTemporaryDir>

#include <csignal>
#include <iostream>
#include <sys/wait.h>
#include <unistd.h>

// Files: saving, opening, the question about unsaved changes, the gallery, recovery.

namespace raftarium {

class DocumentTest : public WindowTest {
protected:
    [[nodiscard]] QString path(const QString& name) const { return folder_.filePath(name); }

    /// A run in which something was done.
    void act() {
        electLeader();
        ASSERT_TRUE(session().act(raft::action::Stop{cluster().leader()}));
        session().setBookmark("the leader stops");
    }

    void write(const QString& name, const char* content) const {
        QFile file(path(name));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(content);
    }
    [[nodiscard]] QByteArray contentOf(const QString& name) const {
        QFile file(path(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    /// Expects the error box to show this text, and closes it.
    void expectProblem(const QString& text) {
        auto* box = find<QMessageBox>("problems");
        ASSERT_NE(box, nullptr);
        const QString said = box->text() + u'\n' + box->informativeText();
        EXPECT_TRUE(said.contains(text)) << said.toStdString();
        box->close();
        delete box;
    }

    /// A run that is saved and open.
    void saveAndOpen(const QString& name) {
        act();
        ASSERT_EQ(window().document().save(path(name)), QString());
    }
    /// Another window opens the file, adds a caption, and saves it.
    void changeElsewhere(const QString& name, const QString& caption) const {
        Session other(raft::ClusterConfiguration::ofSize(3, 1));
        Document document(other);
        ASSERT_EQ(document.open(path(name)), QStringList());
        other.setBookmark(caption);
        ASSERT_EQ(document.save(path(name)), QString());
    }
    /// Answers the question about a file that was changed elsewhere.
    void answerChange(const QString& button) {
        auto* question = find<QMessageBox>("changedFileQuestion");
        ASSERT_NE(question, nullptr);
        pressButton(question, button);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        EXPECT_EQ(find<QMessageBox>("changedFileQuestion"), nullptr) << "no button " << button.toStdString();
    }

    QTemporaryDir folder_;
};

TEST_F(DocumentTest, ASavedRunIsRestoredWhenItIsOpened) {
    act();
    const std::uint64_t hash = cluster().hash();
    const raft::EventIndex events = session().events();
    ASSERT_EQ(window().document().save(path("run.raft")), QString());
    session().replace(raft::ClusterConfiguration::ofSize(3, 1));

    ASSERT_EQ(window().document().open(path("run.raft")), QStringList());

    EXPECT_EQ(session().events(), events) << "it opens where it was saved";
    EXPECT_EQ(cluster().hash(), hash);
    EXPECT_EQ(session().caption(), "the leader stops");
    EXPECT_FALSE(window().document().isChanged());
}

TEST_F(DocumentTest, ASavedRunKeepsItsEndAfterARewind) {
    act();
    const raft::EventIndex stopped = session().events();
    pass(2'000'000);
    const raft::EventIndex end = session().timeline().history().known();
    ASSERT_NE(cluster().leader(), 0U);
    session().seek(stopped - 3);
    ASSERT_EQ(window().document().save(path("rewound.raft")), QString());

    window().files().open(path("rewound.raft"));

    EXPECT_EQ(session().events(), stopped - 3);
    EXPECT_EQ(session().timeline().history().known(), end);
    const raft::Scenario saved = raft::readScenario(contentOf("rewound.raft").toStdString()).value();
    const ExportSettings settings;
    EXPECT_EQ(ExportSource::make(saved, settings, [](double) { return true; }).value()->to(), end);
}

TEST_F(DocumentTest, ABadFileChangesNothingAndIsExplained) {
    electLeader();
    const std::uint64_t hash = cluster().hash();
    write("bad.raft", R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 1000}, "actions": []})");

    window().files().open(path("bad.raft"));

    EXPECT_EQ(cluster().hash(), hash);
    expectProblem("/cluster/servers");
}

TEST_F(DocumentTest, TheLogOfAnotherRaftOpensAtItsFirstWrongStepAndStaysAsItIs) {
    const char* log = "{\"server\": 0, \"role\": \"candidate\", \"currentTerm\": 2, \"votedFor\": 0}\n"
                      "{\"server\": 2, \"role\": \"candidate\", \"currentTerm\": 2, \"votedFor\": 2}\n"
                      "{\"server\": 1, \"currentTerm\": 2, \"votedFor\": 0}\n"
                      "{\"server\": 1, \"currentTerm\": 2, \"votedFor\": 2}\n"
                      "{\"server\": 3, \"commitIndex\": 1}\n";
    write("out.log", log);

    window().files().open(path("out.log"));

    EXPECT_EQ(session().events(), 4U);
    const raft::Bookmark* caption = session().timeline().tree().bookmarkAt(session().timeline().moment());
    ASSERT_NE(caption, nullptr);
    EXPECT_EQ(caption->caption, "Line 4: S1 votes for S2 in term 2: it voted for S0 at line 3.");
    EXPECT_TRUE(window().document().path().isEmpty()) << "saving asks for a new file";
    EXPECT_TRUE(window().document().differences().isEmpty());
    // No line has mentioned the last server yet.
    const scene::StageFacts facts = scene::factsOf(scene::Frame{cluster(), cluster().now()});
    EXPECT_TRUE(facts.servers[1].isTermKnown);
    EXPECT_FALSE(facts.servers[3].isTermKnown);
    EXPECT_EQ(scene::roleWord(facts.servers[3], pictureWords()), "?");
}

TEST_F(DocumentTest, ADamagedFileOnTheCommandLineIsReportedInTheWindow) {
    write("bad.raft", "{");

    startWith(window(), {raft::ClusterConfiguration::ofSize(3, 1), {path("bad.raft")}});

    expectProblem("bad.raft");
    EXPECT_TRUE(window().isVisible());
}

TEST_F(DocumentTest, TheFileKeepsHowTheRunWasShown) {
    act();
    window().view().place(2, {0.25, 0.123456});
    window().player().setSpeed(0.5);
    key(Qt::Key_1, Qt::ControlModifier);
    ASSERT_EQ(window().document().save(path("a.raft")), QString());
    open(raft::ClusterConfiguration::ofSize(3, 1));

    ASSERT_EQ(window().document().open(path("a.raft")), QStringList());

    const auto& places = window().view().options().places;
    ASSERT_EQ(places.size(), 1U);
    EXPECT_NEAR(places.at(2).x, 0.25, 1e-4);
    EXPECT_NEAR(places.at(2).y, 0.1235, 1e-4);
    EXPECT_DOUBLE_EQ(window().player().speed(), 0.5);
    EXPECT_FALSE(window().panels().panel("logsPanel")->isVisible());
    EXPECT_FALSE(window().document().isChanged());
    ASSERT_EQ(window().document().save(path("b.raft")), QString());
    EXPECT_EQ(contentOf("a.raft"), contentOf("b.raft"));
}

TEST_F(DocumentTest, AnInvalidViewIsIgnoredAndItsUnknownFieldsAreKept) {
    write("odd.raft", R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3}, "actions": [],
        "view": {"servers": {"1": [7, "x"], "2": [9, -1], "99": [0, 0]}, "speed": "fast", "panels": 3, "zoom": 2}})");

    ASSERT_EQ(window().document().open(path("odd.raft")), QStringList());

    const auto& places = window().view().options().places;
    ASSERT_EQ(places.size(), 1U);
    EXPECT_EQ(places.at(2).x, 1);
    EXPECT_EQ(places.at(2).y, 0);
    ASSERT_EQ(window().document().save(path("b.raft")), QString());
    EXPECT_TRUE(contentOf("b.raft").contains("\"zoom\": 2"));
}

TEST_F(DocumentTest, DifferencesFromTheFileAreReportedAndTheRestIsLoaded) {
    write("wrong.raft", R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3}, "actions": [
        {"do": "timeout", "server": 1}, {"do": "expect", "server": 1, "role": "leader"},
        {"at": 50, "do": "stop", "server": 3}]})");

    window().files().open(path("wrong.raft"));

    expectProblem("/actions/1: S1 role: expected leader, found candidate");
    EXPECT_EQ(session().timeline().history().actions().size(), 2U);
    EXPECT_EQ(window().document().path(), path("wrong.raft"));
}

TEST_F(DocumentTest, ARunThatLacksActionsNowIsOpenAndItsFileStaysAsItIs) {
    write("old.raft", R"({"format": "raftarium", "version": "1.1", "cluster": {"servers": 3}, "branches": [
        {"name": "main", "actions": [{"event": 4, "time": 200000, "do": "restart", "server": 1},
                                     {"event": 9, "time": 400000, "do": "stop", "server": 2}]},
        {"name": "what if?", "from": {"branch": "main", "event": 2},
         "actions": [{"event": 2, "time": 300000, "do": "stop", "server": 3}]}],
        "bookmarks": [{"branch": "what if?", "event": 3, "caption": "S3 is gone"}],
        "outcome": {"main": "0000000000000000", "what if?": "0000000000000000"}})");

    window().files().open(path("old.raft"));

    expectProblem("/branches: actions left out because they are impossible now: 1");
    ASSERT_EQ(session().branches().size(), 2U);
    EXPECT_EQ(session().branches()[0].ownActions, 1U);
    EXPECT_EQ(session().branches()[1].ownActions, 1U);
    EXPECT_EQ(session().timeline().tree().bookmarks().size(), 1U);
    EXPECT_EQ(window().document().path(), QString()) << "saving asks for another file";
}

TEST_F(DocumentTest, AnUnwritableFolderIsReportedAndTheOldFileStays) {
    act();
    ASSERT_EQ(window().document().save(path("run.raft")), QString());
    const QByteArray before = contentOf("run.raft");
    session().setBookmark("another");

    EXPECT_FALSE(window().document().save(path("missing/run.raft")).isEmpty());

    EXPECT_TRUE(window().document().isChanged());
    EXPECT_EQ(window().document().path(), path("run.raft"));
    EXPECT_EQ(contentOf("run.raft"), before);
}

TEST_F(DocumentTest, AFileThatIsDroppedIsOpened) {
    act();
    ASSERT_EQ(window().document().save(path("run.raft")), QString());
    window().document().begin(raft::ClusterConfiguration::ofSize(3, 1));
    QMimeData data;
    data.setUrls({QUrl::fromLocalFile(path("run.raft"))});

    QDragEnterEvent enter({200, 200}, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(&window(), &enter);
    EXPECT_TRUE(enter.isAccepted());
    QDropEvent drop({200, 200}, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
    QApplication::sendEvent(&window(), &drop);

    EXPECT_EQ(window().document().path(), path("run.raft"));
    EXPECT_EQ(cluster().hosts().size(), 5U);
}

TEST_F(DocumentTest, ClosingAChangedRunAsksFirst) {
    act();
    ASSERT_TRUE(session().act(raft::action::Cut{1, 2, true}));

    window().close();
    EXPECT_TRUE(window().isVisible());
    pressButton(find<QMessageBox>("unsavedQuestion"), "Discard");

    EXPECT_FALSE(window().isVisible());
}

TEST_F(DocumentTest, ChangesMadeWhileChoosingANewClusterAreNotSilentlyLost) {
    key(Qt::Key_N, Qt::ControlModifier);
    // Like a name that was being typed when the dialog took the focus.
    ASSERT_EQ(session().rename(raft::kMainBranch, "mine"), QString());

    QTest::keyClick(find<QDialog>("newRunDialog"), Qt::Key_Return);

    auto* question = find<QMessageBox>("unsavedQuestion");
    ASSERT_NE(question, nullptr);
    EXPECT_EQ(session().timeline().tree().nameOf(raft::kMainBranch), "mine");
    pressButton(question, "Discard");
    EXPECT_EQ(session().timeline().tree().nameOf(raft::kMainBranch), "main");
}

TEST_F(DocumentTest, AnUnchangedRunClosesWithoutAsking) {
    electLeader();

    window().close();

    EXPECT_FALSE(window().isVisible());
}

TEST_F(DocumentTest, ARunTravelsAsText) {
    act();
    const raft::EventIndex events = session().events();
    const std::uint64_t hash = cluster().hash();
    key(Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
    const QString text = QGuiApplication::clipboard()->text();
    ASSERT_FALSE(text.isEmpty());
    window().document().begin(raft::ClusterConfiguration::ofSize(3, 1));

    key(Qt::Key_V, Qt::ControlModifier | Qt::ShiftModifier);

    session().seek(events);
    EXPECT_EQ(cluster().hash(), hash);
}

TEST_F(DocumentTest, ARunIsSavedUnderANameAndOpenedByTheDialogs) {
    act();
    key(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
    fillIn(path("mine"));
    ASSERT_TRUE(QFile::exists(path("mine.raft"))) << "with the ending of a run";
    EXPECT_EQ(window().document().path(), path("mine.raft"));
    EXPECT_FALSE(window().document().isChanged());
    const std::uint64_t hash = cluster().hash();
    const raft::EventIndex events = session().events();
    window().document().begin(raft::ClusterConfiguration::ofSize(3, 1));

    activate();
    key(Qt::Key_O, Qt::ControlModifier);
    fillIn(path("mine.raft"));

    session().seek(events);
    EXPECT_EQ(cluster().hash(), hash);
}

TEST_F(DocumentTest, RecentFilesAreInTheMenuNewestFirst) {
    act();
    for (const char* name : {"first.raft", "second.raft"}) {
        activate();
        key(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
        fillIn(path(name));
    }
    ASSERT_EQ(window().document().path(), path("second.raft"));

    chooseFromBar("File", {"Open recent", "first.raft"});

    EXPECT_EQ(window().document().path(), path("first.raft"));
}

TEST_F(DocumentTest, ARecentFileIsKeptByItsAbsolutePath) {
    ASSERT_EQ(window().document().save(path("first.raft")), QString());
    window().files().open(QDir::current().relativeFilePath(path("first.raft")));
    EXPECT_EQ(QDir::cleanPath(Settings().recentFiles().value(0)), path("first.raft"));
}

TEST_F(DocumentTest, SaveInThePromptSavesAndThenContinues) {
    act();
    ASSERT_TRUE(session().act(raft::action::Cut{1, 2, true}));
    window().close();
    pressButton(find<QMessageBox>("unsavedQuestion"), "Save");
    EXPECT_TRUE(window().isVisible()) << "it has no name yet";

    fillIn(path("kept.raft"));

    EXPECT_TRUE(QFile::exists(path("kept.raft")));
    EXPECT_FALSE(window().isVisible());
}

TEST_F(DocumentTest, TheRunOfAKilledProgramIsOfferedAtTheNextStart) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    Document::forget(Document::leftBehind());
    act();
    const std::uint64_t hash = cluster().hash();
    const raft::EventIndex events = session().events();
    const QDir copies(QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) + "/unsaved");

    // A second process, which runs the test up to here and is killed once it has kept a copy.
    EXPECT_EXIT(
        {
            if (tests::eventually([&copies] { return !copies.entryList({"*.raft"}).isEmpty(); }))
                ::kill(::getpid(), SIGKILL);
        },
        testing::KilledBySignal(SIGKILL), "");
    window().document().begin(raft::ClusterConfiguration::ofSize(3, 1));
    window().files().offerRecovery();
    pressButton(find<QMessageBox>("recoveryQuestion"), "Recover it");

    session().seek(events);
    EXPECT_EQ(cluster().hash(), hash);
    EXPECT_TRUE(window().document().isChanged());
    EXPECT_TRUE(Document::leftBehind().isEmpty());
}

TEST_F(DocumentTest, ARunThatCannotBeSavedStaysUnsavedAndTheUserIsNotified) {
    QTemporaryDir gone;
    act();
    ASSERT_EQ(window().document().save(gone.filePath("run.raft")), QString());
    ASSERT_TRUE(session().act(raft::action::SpreadTimers{}));
    gone.remove();

    key(Qt::Key_S, Qt::ControlModifier);

    auto* box = find<QMessageBox>("problems");
    ASSERT_NE(box, nullptr);
    EXPECT_FALSE(box->text().contains("old contents")) << "the file went with its folder";
    expectProblem("no such file or folder");
    EXPECT_TRUE(window().document().isChanged());
}

TEST_F(DocumentTest, AFileSavedByAnotherWindowIsNotReplacedWithoutAsking) {
    saveAndOpen("run.raft");
    changeElsewhere("run.raft", "from the other window");
    const QByteArray theirs = contentOf("run.raft");
    ASSERT_TRUE(session().act(raft::action::SpreadTimers{}));

    key(Qt::Key_S, Qt::ControlModifier);
    answerChange("Cancel");
    EXPECT_EQ(contentOf("run.raft"), theirs);
    EXPECT_TRUE(window().document().isChanged());

    activate();
    key(Qt::Key_S, Qt::ControlModifier);
    answerChange("Save as a copy…");
    fillIn(window().findChild<QFileDialog*>()->selectedFiles().value(0));
    EXPECT_EQ(contentOf("run.raft"), theirs);
    EXPECT_TRUE(contentOf("run-2.raft").contains("spreadTimers"));
    EXPECT_EQ(window().document().path(), path("run-2.raft"));
    EXPECT_FALSE(window().document().isChanged());
}

TEST_F(DocumentTest, AFileChangedElsewhereIsReplacedOnRequestAndThenTracked) {
    saveAndOpen("run.raft");
    changeElsewhere("run.raft", "from the other window");
    ASSERT_TRUE(session().act(raft::action::SpreadTimers{}));

    window().close();
    pressButton(find<QMessageBox>("unsavedQuestion"), "Save");
    answerChange("Replace the file");

    EXPECT_FALSE(window().isVisible()) << "what waited for the answer goes on";
    EXPECT_TRUE(contentOf("run.raft").contains("spreadTimers"));
    EXPECT_FALSE(window().document().isFileReplaced());
}

TEST_F(DocumentTest, AFileThatWasChangedElsewhereIsReloadedWhereNothingIsUnsaved) {
    saveAndOpen("run.raft");
    changeElsewhere("run.raft", "from the other window");

    key(Qt::Key_S, Qt::ControlModifier);
    answerChange("Reload the file");

    EXPECT_EQ(session().caption(), "from the other window");
    EXPECT_FALSE(window().document().isFileReplaced());
}

TEST_F(DocumentTest, AChangeInAnEditorIsNoticedWhateverTheFilesTimeAndSize) {
    saveAndOpen("run.raft");
    QFile file(path("run.raft"));
    ASSERT_TRUE(file.open(QIODevice::ReadWrite));
    const QDateTime before = file.fileTime(QFileDevice::FileModificationTime);
    const QByteArray edited = file.readAll().replace("the leader stops", "the leader stays");
    ASSERT_EQ(edited.size(), file.size());
    file.seek(0);
    file.write(edited);
    file.flush();
    ASSERT_TRUE(file.setFileTime(before, QFileDevice::FileModificationTime));
    file.close();

    key(Qt::Key_S, Qt::ControlModifier);
    answerChange("Cancel");

    EXPECT_EQ(contentOf("run.raft"), edited);
}

TEST_F(DocumentTest, AFileThatWasRemovedIsSavedAgainWithoutAsking) {
    saveAndOpen("run.raft");
    session().setBookmark("another");
    ASSERT_TRUE(QFile::remove(path("run.raft")));

    key(Qt::Key_S, Qt::ControlModifier);

    EXPECT_EQ(find<QMessageBox>("changedFileQuestion"), nullptr);
    EXPECT_TRUE(contentOf("run.raft").contains("another"));
}

TEST_F(DocumentTest, AFileWhoseFolderIsGoneIsNotSaidToBeStillThere) {
    ASSERT_TRUE(QDir(folder_.path()).mkdir("talk"));
    saveAndOpen("talk/run.raft");
    session().setBookmark("another");
    ASSERT_TRUE(QDir(path("talk")).removeRecursively());

    key(Qt::Key_S, Qt::ControlModifier);

    const auto* box = find<QMessageBox>("problems");
    ASSERT_NE(box, nullptr);
    EXPECT_FALSE(box->text().contains("old contents")) << box->text().toStdString();
    EXPECT_TRUE(window().document().isChanged());
    expectProblem("there is no such file or folder");
}

TEST_F(DocumentTest, AWriteProtectedFileStaysAndTheUserIsNotified) {
    saveAndOpen("run.raft");
    const QByteArray before = contentOf("run.raft");
    ASSERT_TRUE(QFile::setPermissions(path("run.raft"), QFile::ReadOwner));
    session().setBookmark("another");

    key(Qt::Key_S, Qt::ControlModifier);

    expectProblem("The file still has its old contents.\n" + path("run.raft") + ": permission denied");
    EXPECT_EQ(contentOf("run.raft"), before);
    EXPECT_TRUE(window().document().isChanged());
}

TEST_F(DocumentTest, DiscardingOneUnsavedRunKeepsTheOthers) {
    Document::forget(Document::leftBehind());
    saveAndOpen("run.raft");
    const QString copies = QStandardPaths::writableLocation(QStandardPaths::AppDataLocation) + "/unsaved/";
    ASSERT_TRUE(QDir().mkpath(copies));
    for (const char* name : {"one.raft", "two.raft"})
        ASSERT_TRUE(QFile::copy(path("run.raft"), copies + name));

    window().files().offerRecovery();
    pressButton(find<QMessageBox>("recoveryQuestion"), "Discard it");
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);

    EXPECT_EQ(Document::leftBehind().size(), 1) << "the question was about one run";
    pressButton(find<QMessageBox>("recoveryQuestion"), "Recover it");
    EXPECT_TRUE(window().document().isChanged());
    EXPECT_TRUE(Document::leftBehind().isEmpty());
}

TEST_F(DocumentTest, SavingAfterABookmarkKeepsWhatTheScenarioExpects) {
    write("a.raft", R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3, "timing":
        {"electionTimers": "manual", "heartbeats": "manual"}}, "actions": [{"do": "timeout", "server": 1},
        {"when": {"quiet": true}, "do": "expect", "server": 1, "role": "leader"},
        {"do": "submit", "server": 1, "command": "set x 1"},
        {"when": {"quiet": true}, "do": "expect", "servers": "all", "currentTerm": 1}]})");
    ASSERT_EQ(window().document().open(path("a.raft")), QStringList());
    session().setBookmark("look");

    ASSERT_EQ(window().document().save(path("b.raft")), QString());

    EXPECT_EQ(contentOf("b.raft").count(R"("do": "expect")"), 2) << contentOf("b.raft").constData();
    ASSERT_EQ(window().document().open(path("b.raft")), QStringList());
    EXPECT_TRUE(window().document().differences().isEmpty());
    ASSERT_EQ(window().document().save(path("c.raft")), QString());
    EXPECT_EQ(contentOf("b.raft"), contentOf("c.raft"));
    write("d.raft", contentOf("b.raft").replace(R"("role": "leader")", R"("role": "candidate")").constData());
    ASSERT_EQ(window().document().open(path("d.raft")), QStringList());
    EXPECT_EQ(window().document().differences().size(), 1);
}

TEST_F(DocumentTest, AFileOfANewerVersionStaysReadableWhateverIsDoneInIt) {
    write("newer.raft", R"({"format": "raftarium", "version": "1.7", "cluster": {"servers": 3, "seed": 1, "timing":
        {"electionTimers": "manual", "heartbeats": "manual"}}, "actions": [
        {"do": "timeout", "server": 1, "mood": "calm"},
        {"when": {"quiet": true, "moon": 1}, "do": "submit", "server": 1, "command": "set x 1", "mood": "brisk"}],
        "future": {"a": 1}})");
    ASSERT_EQ(window().document().open(path("newer.raft")), QStringList());
    session().seek(1);
    ASSERT_TRUE(session().act(raft::action::Stop{3}));

    ASSERT_EQ(window().document().save(path("b.raft")), QString());

    EXPECT_EQ(window().document().open(path("b.raft")), QStringList()) << contentOf("b.raft").constData();
    const QByteArray saved = contentOf("b.raft");
    EXPECT_TRUE(saved.contains(R"("do": "timeout", "server": 1, "mood": "calm")")) << saved.constData();
    EXPECT_TRUE(saved.contains(R"("mood": "brisk")")) << saved.constData();
    EXPECT_EQ(saved.count("\"mood\""), 2) << saved.constData();
    EXPECT_TRUE(saved.contains(R"("future": {"a": 1})"));
    EXPECT_FALSE(saved.contains("moon"));
    ASSERT_EQ(window().document().save(path("c.raft")), QString());
    EXPECT_EQ(contentOf("c.raft"), saved);
}

/// The copy left by a crash is the only copy of the run until this program has written its own.
TEST_F(DocumentTest, ACopyIsNotRemovedBeforeItIsKeptElsewhere) {
    act();
    ASSERT_EQ(window().document().save(path("copy.raft")), QString());
    const QString data = QStandardPaths::writableLocation(QStandardPaths::AppDataLocation);
    QDir(data + "/unsaved").removeRecursively();
    ASSERT_TRUE(QDir().mkpath(data));
    // A file at the folder's path makes writing into it fail.
    ASSERT_TRUE(QFile(data + "/unsaved").open(QIODevice::WriteOnly));

    ASSERT_EQ(window().document().recover(path("copy.raft")), QStringList());

    EXPECT_TRUE(QFile::exists(path("copy.raft")));
    EXPECT_TRUE(window().document().isChanged());
    ASSERT_TRUE(QFile::remove(data + "/unsaved"));
    ASSERT_EQ(window().document().recover(path("copy.raft")), QStringList());
    EXPECT_FALSE(QFile::exists(path("copy.raft")));
}

TEST_F(DocumentTest, SlowOpeningCanBeCancelledAndSaysHowFarItGot) {
    write("far.raft", R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 5, "load": 100},
        "actions": [{"at": 10000000000, "do": "stop", "server": 1}]})");
    const std::uint64_t hash = cluster().hash();

    const QString progress = openAndStop(path("far.raft"), [this] {
        EXPECT_FALSE(window().document().openText("{}").isEmpty()) << "no other file is opened meanwhile";
    });

    EXPECT_TRUE(progress.contains("events so far"));
    EXPECT_EQ(find<QProgressDialog>("openingProgress"), nullptr);
    EXPECT_EQ(cluster().hash(), hash);
    auto* box = find<QMessageBox>("problems");
    ASSERT_NE(box, nullptr);
    EXPECT_TRUE(box->informativeText().contains(QRegularExpression("^/actions/0: it was stopped after \\d+ events$")))
        << box->informativeText().toStdString();
    box->close();
}

TEST_F(DocumentTest, ARunTooLargeForAFileStaysUnsavedAndTheUserIsNotified) {
    const QByteArray before =
        QByteArray(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3}, "license": ")") +
        QByteArray(64 * 1024 * 1024 - 200, 'x') + "\"}";
    write("run.raft", before.constData());
    ASSERT_EQ(window().document().open(path("run.raft")), QStringList());
    session().setBookmark("one thing more");

    key(Qt::Key_S, Qt::ControlModifier);

    expectProblem("at most 67108864 bytes");
    EXPECT_TRUE(window().document().isChanged());
    EXPECT_EQ(contentOf("run.raft"), before);
    activate();
    key(Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
    expectProblem("This run cannot be copied.");
}

/// In a second process, which runs the test up to here, the folder is a full disk.
TEST_F(DocumentTest, OnAFullDiskTheRunStaysUnsavedAndTheUserIsNotified) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    int status = -1;
    act();

    EXPECT_EXIT(
        {
            if (!tests::mountSmallDisk(folder_.path().toStdString()))
                ::_exit(tests::kMayNotMount);
            const bool wasSaved = window().document().save(path("run.raft")).isEmpty();
            const QByteArray before = contentOf("run.raft");
            write("filler", std::string(60'000, 'x').c_str());
            session().setBookmark("one thing more");
            key(Qt::Key_S, Qt::ControlModifier);
            auto* box = find<QMessageBox>("problems");
            const bool isTold = box && box->informativeText().contains("the disk is full");
            const bool isKept = window().document().isChanged() && contentOf("run.raft") == before;
            ::_exit(wasSaved && isTold && isKept ? 0 : 1);
        },
        [&status](int ended) {
            status = WIFEXITED(ended) ? WEXITSTATUS(ended) : -1;
            return true;
        },
        "");

    if (status == tests::kMayNotMount)
        GTEST_SKIP() << "no disk may be mounted here";
    EXPECT_EQ(status, 0);
}

} // namespace raftarium
