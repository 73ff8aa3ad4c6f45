// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/Places.h"
#include "tests/support/window/WindowFixture.h"

// Runs, lectures and drafts of lessons are saved, asked about and recovered in the same way.

namespace raftarium {

class EveryDocument : public WindowTest, public testing::WithParamInterface<DocumentKind> {
protected:
    void SetUp() override {
        WindowTest::SetUp();
        FileDocument::forget(FileDocument::leftBehind());
        ASSERT_NO_FATAL_FAILURE(openNew(path));
        if (GetParam() == DocumentKind::run)
            session().setBookmark("First words");
        else
            QTest::keyClicks(field(), "First words");
    }
    void TearDown() override {
        WindowTest::TearDown();
        FileDocument::forget(FileDocument::leftBehind());
        QSettings().clear();
    }
    FileDocument& document() { return *window().workspace().documents().at(static_cast<int>(GetParam())); }
    static QByteArray bytesOf(const QString& file) {
        return QByteArray::fromStdString(raft::loadFile(file.toStdString()).value_or(""));
    }

    void openNew(const QString& file) {
        const QByteArray lesson =
            "<!-- mine -->\r\n# A\r\nScenario **`split-vote`** (seed 7)\r\n1) `{\"event\":1}` [] *5\u00A0ms*\r\n";
        original = GetParam() == DocumentKind::lesson ? lesson
                   : GetParam() == DocumentKind::lecture
                       ? bytesOf(QString(tests::dataFolder()) + "/lectures/by-hand.md")
                       : window().document().text().value();
        ASSERT_TRUE(raft::saveFile(file.toStdString(), original.toStdString()));
        window().files().open(file);
        if (GetParam() == DocumentKind::lesson)
            chooseFromBar("File", {"Lesson", "Edit the lesson…"});
        ASSERT_EQ(document().path(), file);
        ASSERT_FALSE(document().isChanged());
    }
    QPlainTextEdit* field() {
        return find<QPlainTextEdit>(GetParam() == DocumentKind::lesson ? "lessonSource" : "exampleNotes");
    }
    /// Leaves a copy that nobody locks, and starts again.
    void crash() {
        const QString copy = document().copy();
        ASSERT_TRUE(tests::eventually([&] { return bytesOf(copy).contains("First words"); }));
        const QByteArray content = bytesOf(copy);
        const QByteArray origin = bytesOf(copy + ".origin");
        open(raft::ClusterConfiguration::ofSize(3, 1));
        ASSERT_TRUE(raft::saveFile(copy.toStdString(), content.toStdString()) &&
                    raft::saveFile(copy.toStdString() + ".origin", origin.toStdString()));
        QSettings().clear();
    }

    QTemporaryDir folder;
    QString path = folder.filePath("mine.md");
    QByteArray original;
};

TEST_P(EveryDocument, ClosingAsksAndSavesToItsFile) {
    EXPECT_FALSE(window().close());
    pressButton(find<QMessageBox>("unsavedQuestion"), "Save");
    EXPECT_FALSE(window().isVisible());
    EXPECT_TRUE(bytesOf(path).contains("First words"));
    if (GetParam() != DocumentKind::run) {
        EXPECT_EQ(bytesOf(path).replace("First words", "").toStdString(), original.toStdString());
    }
}

TEST_P(EveryDocument, ComesBackInViewWithItsFileAfterACrash) {
    crash();
    startWith(window(), {raft::ClusterConfiguration::ofSize(3, 1), {}, true});
    EXPECT_EQ(find<QMessageBox>("recoveryQuestion")->informativeText(), path);
    pressButton(find<QMessageBox>("recoveryQuestion"), "Recover it");

    EXPECT_EQ(document().path(), path);
    EXPECT_TRUE(document().isWorthSaving());
    EXPECT_FALSE(document().isFileReplaced());
    EXPECT_TRUE(GetParam() == DocumentKind::lesson || !window().welcome().isVisible());
    EXPECT_TRUE(GetParam() == DocumentKind::run
                    ? session().caption() == "First words"
                    : field()->isVisible() && field()->toPlainText().startsWith("First words"));
}

TEST_P(EveryDocument, AChangeOnDiskIsNoticedEvenAcrossACrash) {
    crash();
    ASSERT_TRUE(raft::saveFile(path.toStdString(), "theirs"));
    window().files().recover(FileDocument::leftBehind().value(0));
    window().close();
    pressButton(find<QMessageBox>("unsavedQuestion"), "Save");
    EXPECT_NE(find<QMessageBox>("changedFileQuestion"), nullptr);
    EXPECT_EQ(bytesOf(path), "theirs");
}

TEST_P(EveryDocument, RecoveryDoesNotDisplaceAnotherFile) {
    crash();
    openNew(folder.filePath("other.md"));
    QStringList opened;
    window().workspace().openInNewWindow = [&opened](const QString& copy) {
        opened += FileDocument::fileOf(copy);
        return true;
    };
    window().files().offerRecovery();
    pressButton(find<QMessageBox>("recoveryQuestion"), "Recover it");
    EXPECT_EQ(opened, QStringList(path));
    EXPECT_EQ(document().path(), folder.filePath("other.md"));
}

TEST_P(EveryDocument, IsAtTheTopOfTheFirstPage) {
    window().welcome().open();
    EXPECT_EQ(find<QListWidget>("welcomeParts")->item(1)->text(), "mine.md");
}

INSTANTIATE_TEST_SUITE_P(Kinds, EveryDocument,
                         testing::Values(DocumentKind::run, DocumentKind::lecture, DocumentKind::lesson));

} // namespace raftarium
