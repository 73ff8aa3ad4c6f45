// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/window/WindowFixture.h"

#include "app/panels/FileView.h"
#include "app/storage/Settings.h"
#include "widgets/views/logs/LogsView.h"

#include <random>

// The layout in windows of all sizes, and how panels open and close.

namespace raftarium {

namespace {

/// What a window of this size asks for when its column is open.
LayoutNeeds wishesFor(Room room, double text) {
    LayoutNeeds wishes;
    wishes.room = room;
    wishes.textScale = text;
    wishes.foot = static_cast<int>(100 * text);
    wishes.sentence = static_cast<int>(42 * text);
    wishes.upper = room >= Room::usual ? static_cast<int>(220 * text) : 0;
    wishes.lower = room > Room::tight;
    wishes.above = room == Room::wide;
    return wishes;
}

int areaOf(const QRect& place) { return place.width() * place.height(); }

} // namespace

TEST(Arrangement, HasTheRowsOfTheTableAndCountsByTheTextSize) {
    EXPECT_EQ(roomOf({1760, 1000}, 1), Room::wide);
    EXPECT_EQ(roomOf({1759, 1000}, 1), Room::usual);
    EXPECT_EQ(roomOf({1280, 720}, 1), Room::usual);
    EXPECT_EQ(roomOf({1366, 690}, 1), Room::usual);
    EXPECT_EQ(roomOf({1920, 650}, 1), Room::small) << "both numbers must be reached";
    EXPECT_EQ(roomOf({960, 560}, 1), Room::small);
    EXPECT_EQ(roomOf({1280, 720}, 1.5), Room::tight) << "it counts as 853×480";
    EXPECT_EQ(roomOf({1920, 1080}, 1.5), Room::usual);
    EXPECT_TRUE(hasRoomBeside({1280, 720}, 1.5, 9));
    EXPECT_FALSE(hasRoomBeside({1280, 720}, 1.6, 9));
    EXPECT_FALSE(hasRoomBeside({1024, 640}, 1, 10));
    EXPECT_TRUE(hasRoomBeside({1280, 720}, 1, 10));
}

TEST(Arrangement, TextStopsGrowingBeforeTheWindowCountsAsTooSmall) {
    EXPECT_DOUBLE_EQ(largestText({640, 400}), 1);
    EXPECT_DOUBLE_EQ(largestText({1280, 720}), 1.8);
    EXPECT_DOUBLE_EQ(largestText({1920, 1080}), 2.7);
    EXPECT_DOUBLE_EQ(largestText({300, 200}), 1) << "never smaller than usual";
}

TEST(Arrangement, TheStageWinsAndNothingOverlapsInAnyWindow) {
    for (int width = 640; width <= 3840; width += 160) {
        for (int height = 400; height <= 2160; height += 80) {
            for (const double text : {1.0, 1.5, 2.0, 3.0}) {
                if (text > largestText({width, height}))
                    continue;
                const QSize area(width, height - static_cast<int>(44 * text));
                const Arrangement places = arrange(area, wishesFor(roomOf({width, height}, text), text));
                const QRect all[]{places.big, places.sentence, places.upper, places.lower, places.above, places.foot};
                for (const QRect& one : all) {
                    EXPECT_TRUE(one.isEmpty() || QRect({}, area).contains(one))
                        << width << "x" << height << " " << text;
                    for (const QRect& other : all)
                        EXPECT_TRUE(&one == &other || !one.intersects(other)) << width << "x" << height << " " << text;
                    EXPECT_TRUE(&one == all || areaOf(one) < areaOf(places.big))
                        << width << "x" << height << " " << text;
                }
            }
        }
    }
}

TEST(Arrangement, TheStageIsTheLargestPartWhateverIsRequested) {
    std::mt19937 random(20140619);
    const auto below = [&random](int limit) { return static_cast<int>(random() % static_cast<unsigned>(limit)); };
    for (int i = 0; i < 20'000; ++i) {
        const QSize window(1024 + below(2000), 640 + below(1200));
        const double text = 1 + below(100) / 100.0 * (std::min(3.0, largestText(window)) - 1);
        LayoutNeeds wishes = wishesFor(roomOf(window, text), text);
        wishes.upper = below(2) * static_cast<int>((100 + below(900)) * text);
        wishes.lower = below(4) > 0;
        wishes.column = below(2) * below(4000);
        wishes.upperShare = below(2) * below(100) / 100.0;
        const QSize area(window.width(), window.height() - static_cast<int>(48 * text));
        wishes.notes = below(2) * static_cast<int>(0.4 * arrange(area, wishes).big.height());

        const Arrangement places = arrange(area, wishes);

        for (const QRect& other : {places.notes, places.upper, places.lower, places.above, places.foot}) {
            ASSERT_LT(areaOf(other), areaOf(places.big))
                << i << ": " << window.width() << "x" << window.height() << " at " << text;
        }
    }
}

class ArrangementTest : public WindowTest {
protected:
    void resize(int width, int height) {
        window().resize(width, height);
        waitForRefresh();
    }
    [[nodiscard]] Panel* panel(const char* name) { return window().panels().panel(name); }
    [[nodiscard]] QTabBar& tabsOf(const char* card) { return *find<QWidget>(card)->findChild<QTabBar*>(); }
};

TEST_F(ArrangementTest, ASmallWindowHasNoColumnAndANameOpensOnePanel) {
    resize(1024, 640);
    EXPECT_FALSE(panel("logsPanel")->isVisible());
    EXPECT_FALSE(panel("whyPanel")->isVisible());
    EXPECT_FALSE(window().menuBar()->isVisible());

    key(Qt::Key_2, Qt::ControlModifier);
    EXPECT_TRUE(panel("whyPanel")->isVisible());
    key(Qt::Key_1, Qt::ControlModifier);
    EXPECT_TRUE(panel("logsPanel")->isVisible());
    EXPECT_FALSE(panel("whyPanel")->isVisible()) << "one at a time";
    EXPECT_EQ(find<LogsView>("logs")->verticalScrollBar()->maximum(), 0) << "every row is seen";
    stage().setFocus();
    find<QWidget>("logs")->setFocus();
    key(Qt::Key_Escape);

    EXPECT_FALSE(panel("logsPanel")->isVisible());
    EXPECT_TRUE(stage().hasFocus());
    resize(1440, 900);
    EXPECT_TRUE(panel("whyPanel")->isVisible()) << "the larger window is as it was";
}

TEST_F(ArrangementTest, DoubleClickingANameMovesThePanelToTheMainArea) {
    const int area = stage().width() * stage().height();

    QTest::mouseDClick(&tabsOf("upperCard"), Qt::LeftButton, {}, tabsOf("upperCard").tabRect(0).center());
    EXPECT_TRUE(find<QWidget>("bigCard")->isAncestorOf(panel("logsPanel")));
    EXPECT_GT(panel("logsPanel")->width(), stage().width());
    EXPECT_LT(stage().width() * stage().height(), area / 2);
    click(scene::serverId(2));
    EXPECT_EQ(window().view().selected(), scene::serverId(2));
    QTest::mouseDClick(&tabsOf("bigCard"), Qt::LeftButton, {}, tabsOf("bigCard").tabRect(0).center());

    EXPECT_EQ(stage().width() * stage().height(), area);
    EXPECT_TRUE(panel("logsPanel")->isVisible());
}

TEST_F(ArrangementTest, ShiftWithThePanelsKeyDoesTheSame) {
    key(Qt::Key_3, Qt::ControlModifier | Qt::ShiftModifier);
    EXPECT_EQ(window().panels().big(), panel("inspectorPanel"));

    key(Qt::Key_3, Qt::ControlModifier | Qt::ShiftModifier);

    EXPECT_EQ(window().panels().big(), nullptr);
}

TEST_F(ArrangementTest, InATinyWindowAPanelOpensAsItsOwnWindowThatEscCloses) {
    resize(800, 460);

    key(Qt::Key_1, Qt::ControlModifier);
    ASSERT_TRUE(panel("logsPanel")->isWindow());
    // A platform without a screen does not activate a new window by itself.
    panel("logsPanel")->activateWindow();
    ASSERT_TRUE(tests::eventually([this] { return QApplication::activeWindow() == panel("logsPanel"); }));
    QTest::keyClick(panel("logsPanel"), Qt::Key_Escape);

    EXPECT_TRUE(tests::eventually([this] { return !panel("logsPanel")->isVisible(); }));
    resize(1440, 900);
    EXPECT_TRUE(panel("logsPanel")->isVisible());
    EXPECT_FALSE(panel("logsPanel")->isWindow());
}

TEST_F(ArrangementTest, F6GoesFromPartToPartAndBackToTheStage) {
    QSet<QWidget*> seen;
    for (int i = 0; i < 4; ++i) {
        key(Qt::Key_F6);
        seen.insert(QApplication::focusWidget());
    }

    EXPECT_EQ(seen.size(), 4);
    EXPECT_TRUE(stage().hasFocus());
}

TEST_F(ArrangementTest, AWindowThatWasLargerThanTheScreenFitsItAtTheNextStart) {
    window().resize(2600, 1500);
    window().remember();

    open(raft::ClusterConfiguration::ofSize(5, 7));
    window().hide();
    window().restore();
    window().show();
    waitForRefresh();

    EXPECT_TRUE(window().screen()->availableGeometry().contains(window().frameGeometry()));
    window().resize(1440, 900);
    window().remember();
}

TEST_F(ArrangementTest, TheLayoutOfAnOlderVersionBecomesTheNewOne) {
    Settings().layout.set(QByteArray::fromHex("000000ff00000000fd"));

    window().restore();

    for (const char* name : {"logsPanel", "whyPanel"})
        EXPECT_TRUE(panel(name)->isVisible()) << name;
    EXPECT_GT(stage().width(), window().width() / 2);
}

TEST_F(ArrangementTest, TheStageIsTheLargestPartWhateverSettingsAndFilesWant) {
    std::mt19937 random(7);
    const auto below = [&random](int limit) { return static_cast<int>(random() % static_cast<unsigned>(limit)); };
    const auto someNames = [&](bool inFiles) {
        QJsonArray names;
        for (const Panel* each : window().panels().panels()) {
            if (below(2) == 0)
                names.append(inFiles ? each->objectName().remove("Panel") : each->objectName());
        }
        return names;
    };
    for (int i = 0; i < 15; ++i) {
        const auto anyName = [&] { return window().panels().panels()[below(13)]->objectName(); };
        const QByteArray layout = QJsonDocument(QJsonObject{{"closed", someNames(false)},
                                                            {"front", anyName()},
                                                            {"beside", anyName()},
                                                            {"column", below(3000)},
                                                            {"upper", below(100) / 100.0}})
                                      .toJson();
        const QByteArray view = QJsonDocument(QJsonObject{{"panels", someNames(true)}}).toJson();
        window().view().setTextScale(below(3) == 0 ? 1 + below(20) / 10.0 : 1);
        resize(1024 + below(880), 640 + below(400));

        window().panels().restoreLayout(layout);
        applyView(view, cluster(), window().view(), window().player(), window().panels());
        waitForRefresh();

        const auto areaOfWidget = [](const QWidget& part) { return part.width() * part.height(); };
        for (const char* name : {"upperCard", "lowerCard", "aboveCard", "bigCard", "foot"}) {
            const auto* part = find<QWidget>(name);
            EXPECT_TRUE(!part->isVisible() || areaOfWidget(*part) < areaOfWidget(stage()))
                << name << " of " << i << ": " << window().width() << "x" << window().height() << " at "
                << window().view().options().textScale << layout.toStdString() << view.toStdString();
        }
        for (const Panel* each : window().panels().panels())
            EXPECT_FALSE(each->isWindow()) << each->objectName().toStdString();
    }
    window().view().setTextScale(1);
}

TEST_F(ArrangementTest, ARunSavedInALargeWindowShowsTheStageInASmallOne) {
    resize(1800, 1000);
    for (const char* each : {"spaceTimePanel", "clientsPanel", "chartsPanel"})
        ASSERT_TRUE(window().panels().isOpen(panel(each)));
    const QTemporaryDir folder;
    ASSERT_EQ(window().document().save(folder.filePath("large.raft")), QString());
    for (const QSize size : {QSize(1280, 720), QSize(1024, 640)}) {
        open(raft::ClusterConfiguration::ofSize(3, 1));
        resize(size.width(), size.height());

        window().files().open(folder.filePath("large.raft"));
        waitForRefresh();

        EXPECT_EQ(window().panels().big(), nullptr);
        EXPECT_GT(stage().width(), window().width() / 2);
        EXPECT_GT(stage().height(), window().height() / 2);
    }
}

TEST_F(ArrangementTest, TheMenusAreInTheButtonWhereThereIsNoRoomForThem) {
    resize(1024, 640);
    QStringList titles;
    QTimer::singleShot(50, &window(), [&titles] {
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        ASSERT_NE(menu, nullptr);
        for (const QAction* entry : menu->actions())
            titles += plain(*entry);
        menu->close();
    });

    QTest::mouseClick(find<QToolButton>("menuButton"), Qt::LeftButton);

    EXPECT_EQ(titles, QStringList({"File", "Edit", "Cluster", "Time", "View", "Help"}));
}

} // namespace raftarium
