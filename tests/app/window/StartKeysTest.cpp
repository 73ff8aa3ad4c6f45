// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/storage/Settings.h"
#include "tests/support/window/WindowFixture.h"

#include "tests/Sizes.h"
#include "widgets/controls/CardList.h"

// The start page by keyboard alone.

namespace raftarium {

class StartKeysTest : public WindowTest {
protected:
    void SetUp() override {
        WindowTest::SetUp();
        QSettings().clear();
        window().view().setReducedMotion(true);
        openPage();
    }
    void openPage() {
        key(Qt::Key_G, Qt::ControlModifier);
        ASSERT_TRUE(window().welcome().isVisible());
    }
    QListWidget& list() { return *find<QListWidget>("entries"); }
    /// Goes to a category with the arrow keys.
    void goTo(const QString& category) {
        auto* side = find<QListWidget>("welcomeParts");
        side->setFocus();
        for (const Qt::Key way : {Qt::Key_Up, Qt::Key_Down}) {
            for (int presses = side->count(); presses > 0 && side->currentItem()->text() != category; --presses)
                key(way);
        }
        ASSERT_EQ(side->currentItem()->text(), category);
    }
    /// The lesson's state: its name, step and question, and what it waits for.
    [[nodiscard]] QString standing() {
        const raft::Guide* guide = window().lessons().guide();
        if (guide == nullptr)
            return "no lesson";
        return QString("%1, step %2, question %3, phase %4, over %5")
            .arg(QString::fromStdString(guide->lesson().title))
            .arg(guide->at())
            .arg(guide->questionNumber())
            .arg(static_cast<int>(guide->phase()))
            .arg(guide->isOver());
    }
};

TEST_F(StartKeysTest, EnterOpensALessonAPlanOrAChallengeWhereAClickOpensIt) {
    for (const char* category : {"Lessons", "For a class", "Challenges"}) {
        goTo(category);
        for (int row = 0; row < list().count(); row += tests::isFullSize() ? 1 : 4) {
            QSettings().clear();
            list().setCurrentRow(row);
            const QString name = list().item(row)->text();
            QTest::mouseClick(find<QPushButton>("openEntry"), Qt::LeftButton);
            QCoreApplication::processEvents();
            const QString clicked = standing();
            window().lessons().leave();
            QSettings().clear();
            openPage();
            list().setFocus();
            list().setCurrentRow(row);

            key(Qt::Key_Return);

            QCoreApplication::processEvents();
            EXPECT_EQ(standing(), clicked) << name.toStdString();
            window().lessons().leave();
            openPage();
        }
    }
}

TEST_F(StartKeysTest, EnterOpensTheChosenLessonWhileAnotherOneIsOpen) {
    goTo("Lessons");
    key(Qt::Key_Return);
    ASSERT_EQ(window().lessons().guide()->lesson().number, 1U);
    openPage();
    list().setFocus();
    list().setCurrentRow(2);

    key(Qt::Key_Return);

    EXPECT_FALSE(window().welcome().isVisible());
    EXPECT_EQ(window().lessons().guide()->lesson().number, 3U);
}

TEST_F(StartKeysTest, HoldingEnterOpensALessonAndDoesNotAnswerInIt) {
    goTo("Lessons");
    key(Qt::Key_Return);
    const QString opened = standing();

    for (int i = 0; i < 20; ++i) {
        for (const QEvent::Type type : {QEvent::ShortcutOverride, QEvent::KeyPress}) {
            QKeyEvent repeated(type, Qt::Key_Return, Qt::NoModifier, "\r", true);
            QApplication::sendEvent(QApplication::focusWidget(), &repeated);
        }
        QCoreApplication::processEvents();
    }

    EXPECT_EQ(standing(), opened);
}

TEST_F(StartKeysTest, EnterPressesTheButtonThatHasTheFocus) {
    QTest::keyClicks(QApplication::focusWidget(), "Figure 7");
    for (int row = 0; row < list().count() && !find<QPushButton>("asLesson")->isVisible(); ++row)
        key(Qt::Key_Down);
    find<QPushButton>("asLesson")->setFocus();

    key(Qt::Key_Return);

    EXPECT_NE(window().lessons().guide(), nullptr);
}

TEST_F(StartKeysTest, F1ShowsAllKeys) {
    key(Qt::Key_F1);

    auto* keys = find<QDialog>("keysDialog");
    ASSERT_NE(keys, nullptr);
    ASSERT_TRUE(tests::eventually([keys] { return QApplication::activeWindow() == keys; }));
    key(Qt::Key_Escape);
    EXPECT_FALSE(keys->isVisible());
    EXPECT_TRUE(window().welcome().isVisible());
}

TEST_F(StartKeysTest, ANewClusterHasTheUsualSeedAndOptionsAfterALesson) {
    goTo("Lessons");
    list().setFocus();
    list().setCurrentRow(9);
    key(Qt::Key_Return);
    ASSERT_NE(cluster().options(), raft::Options());
    key(Qt::Key_N, Qt::ControlModifier);
    auto* form = find<QDialog>("newRunDialog");
    ASSERT_NE(form, nullptr);
    ASSERT_TRUE(tests::eventually([form] { return QApplication::activeWindow() == form; }));

    QTest::keyClicks(QApplication::focusWidget(), "3");
    key(Qt::Key_Return);

    EXPECT_EQ(session().timeline().configuration(), raft::ClusterConfiguration::ofSize(3, 0));
}

} // namespace raftarium
