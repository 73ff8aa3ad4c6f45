// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/PanelTable.h"
#include "tests/support/window/WindowFixture.h"

// The window and the projector have the same panels, and no control in them is dead.

namespace raftarium {

class PanelTable : public WindowTest {
protected:
    /// The requests of a window's widgets to which nothing listens.
    static std::string deadRequestsIn(const QWidget& place) {
        struct Listening : QObject {
            using QObject::isSignalConnected;
        };
        std::string dead;
        for (const QWidget* each : place.findChildren<QWidget*>()) {
            for (int i = 0; i < each->metaObject()->methodCount() && each->isVisible(); ++i) {
                const QMetaMethod method = each->metaObject()->method(i);
                if (method.name().endsWith("Wanted") && !(each->*&Listening::isSignalConnected)(method))
                    dead.append(each->metaObject()->className()).append("::").append(method.name().toStdString());
            }
        }
        return dead;
    }
    PresentationWindow& present() {
        key(Qt::Key_F5);
        EXPECT_TRUE(QTest::qWaitForWindowActive(window().presenting().presentation(), tests::kPatience));
        return *window().presenting().presentation();
    }
};

TEST_F(PanelTable, EveryRequestIsHeardInTheWindow) {
    window().view().select(scene::serverId(1));
    for (const PanelKind& kind : panelTable()) {
        window().panels().panel(kind.id)->setEnabled(true);
        window().panels().bringUp(kind.id);
        QCoreApplication::processEvents();
        EXPECT_TRUE(window().panels().panel(kind.id)->isVisible()) << kind.id.data();
        // The button for more answers leads to Ask, which therefore lacks it.
        EXPECT_EQ(deadRequestsIn(window()), kind.id == panelId::kQuestions ? "raftarium::AnswerList::moreWanted" : "")
            << kind.id.data();
    }
}

TEST_F(PanelTable, EveryRequestIsHeardOnTheProjector) {
    const PresentationWindow& projector = present();
    for (const PanelKind& kind : panelTable()) {
        if (kind.key == 0)
            continue;
        key(static_cast<Qt::Key>(Qt::Key_0 + kind.key), Qt::ControlModifier);
        ASSERT_NE(projector.panel(), nullptr) << kind.title;
        EXPECT_EQ(deadRequestsIn(projector), "") << kind.title;
    }
}

TEST_F(PanelTable, ALessonCanBeChosenOnTheProjector) {
    const PresentationWindow& projector = present();
    key(Qt::Key_6, Qt::ControlModifier);
    pressButton(projector.panel(), "Choose a lesson…");
    QCoreApplication::processEvents();
    const auto* page = projector.findChild<WelcomePage*>();
    EXPECT_TRUE(page && page->isVisible());
}

} // namespace raftarium
