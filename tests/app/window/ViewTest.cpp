// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/window/WindowFixture.h"

#include "app/window/KeysDialog.h"

// The window itself: themes, text size, panels, help.

namespace raftarium {

TEST_F(WindowTest, EveryThemeCanBeChosenFromTheMenu) {
    const std::pair<const char*, scene::ThemeKind> themes[]{
        {"Dark", scene::ThemeKind::dark},
        {"High contrast, light", scene::ThemeKind::highContrastLight},
        {"High contrast, dark", scene::ThemeKind::highContrastDark},
        {"Light", scene::ThemeKind::light},
    };
    for (const auto& [name, kind] : themes) {
        chooseFromBar("View", {"Theme", name});

        EXPECT_EQ(window().view().theme().kind, kind) << name;
    }
}

TEST_F(WindowTest, OnlyAChangeOfLookStylesTheWindowAgain) {
    struct Counter : QObject {
        int changes = 0;
        bool eventFilter(QObject*, QEvent* event) override {
            changes += event->type() == QEvent::StyleChange;
            return false;
        }
    } counter;
    chooseFromBar("View", {"Theme", "Light"});
    window().menuBar()->installEventFilter(&counter);

    window().view().setHideHeartbeats(true);
    chooseFromBar("View", {"Theme", "Light"});
    EXPECT_EQ(counter.changes, 0);

    chooseFromBar("View", {"Theme", "Dark"});
    EXPECT_GT(counter.changes, 0);
}

TEST_F(WindowTest, ControlPlusAndMinusChangeTheTextSize) {
    key(Qt::Key_Equal, Qt::ControlModifier);
    EXPECT_GT(window().view().options().textScale, 1.05);

    key(Qt::Key_Minus, Qt::ControlModifier);

    EXPECT_NEAR(window().view().options().textScale, 1.0, 0.01);
}

TEST_F(WindowTest, AClosedPanelComesBackWithResetLayout) {
    Panel* logs = window().panels().panel("logsPanel");
    ASSERT_NE(logs, nullptr);
    key(Qt::Key_1, Qt::ControlModifier);
    ASSERT_FALSE(logs->isVisible());

    chooseFromBar("View", {"Panels", "Reset panels"});

    EXPECT_TRUE(logs->isVisible());
}

TEST_F(WindowTest, AllKeysAreLegibleInASmallWindowWithoutScrollingSideways) {
    window().resize(1024, 640);
    key(Qt::Key_F1);
    auto* dialog = find<KeysDialog>("keysDialog");
    ASSERT_NE(dialog, nullptr);
    ASSERT_TRUE(QTest::qWaitForWindowExposed(dialog, tests::kPatience));

    EXPECT_LE(dialog->width(), 1024);
    EXPECT_EQ(dialog->findChild<QScrollArea*>()->horizontalScrollBar()->maximum(), 0);
    dialog->close();
}

TEST_F(WindowTest, TheAboutBoxNamesVersionsAndLicences) {
    chooseFromBar("Help", {"About Raftarium"});

    auto* dialog = find<QDialog>("aboutDialog");
    ASSERT_NE(dialog, nullptr);
    QString text;
    for (const QLabel* label : dialog->findChildren<QLabel*>())
        text += label->text();
    EXPECT_TRUE(text.contains("GPL") || text.contains("General Public License")) << text.toStdString();
    EXPECT_TRUE(text.contains("Qt"));
    dialog->close();
}

} // namespace raftarium
