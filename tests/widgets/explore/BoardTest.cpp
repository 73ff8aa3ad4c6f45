// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/BoardPage.h"

#include "raftcore/history/scenario/ScenarioRun.h"
#include "tests/Waiting.h"
#include "widgets/explore/BoardView.h"
#include "widgets/explore/StepPictures.h"
#include "widgets/views/stage/AccessibleItems.h"

#include <QAccessible>
#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QShortcut>
#include <QSpinBox>
#include <QTest>
#include <gtest/gtest.h>

namespace raftarium {
namespace {

using raft::LogTable;
using raft::TableCell;

class Board : public testing::Test {
protected:
    Board() {
        window.resize(1000, 700);
        window.show();
        view.open();
        EXPECT_TRUE(QTest::qWaitForWindowActive(&window, tests::kPatience));
        table.setFocus();
        QObject::connect(&view, &BoardPage::runWanted, [this](const raft::Scenario& run) { wanted = run; });
    }

    void press(Qt::Key key) { QTest::keyClick(&table, key); }
    void typeRow(const char* terms) {
        QTest::keyClicks(&table, QString::fromLatin1(terms));
        press(Qt::Key_Enter);
    }
    void paste(const char* text) {
        QGuiApplication::clipboard()->setText(QString::fromUtf8(text));
        QTest::keyClick(&table, Qt::Key_V, Qt::ControlModifier);
    }
    QPushButton& button(const char* name) { return *view.findChild<QPushButton*>(QString::fromLatin1(name)); }
    void click(const char* name) {
        EXPECT_TRUE(button(name).isVisible()) << name;
        QTest::mouseClick(&button(name), Qt::LeftButton);
    }
    /// The visible texts within a widget, once the search has ended.
    std::string wordsIn(const char* name) {
        EXPECT_TRUE(tests::eventually([this] { return !view.isSearching(); }, 600'000));
        const auto* widget = view.findChild<QWidget*>(QString::fromLatin1(name));
        QStringList words;
        for (const QLabel* label : view.findChildren<QLabel*>()) {
            if (label->isVisible() && (label == widget || widget->isAncestorOf(label)))
                words.append(label->text());
        }
        return words.join(u'|').toStdString();
    }

    /// What the line under the board says after its question.
    std::string verdict() {
        const std::string line = wordsIn("boardVerdict");
        return line.substr(std::min(line.size(), line.find('?') + 2));
    }

    Session session{raft::ClusterConfiguration::ofSize(3, 1)};
    Player player{session};
    ViewState state;
    QWidget window;
    BoardPage view{session, player, state, &window};
    BoardView& table = *view.findChild<BoardView*>();
    StepPictures& pictures = *view.findChild<StepPictures*>();
    std::optional<raft::Scenario> wanted;
};

TEST_F(Board, AnswersTypedLogsWithAStoryboard) {
    for (const char* row : {"1 1 3 3", "1 1 3", "1 1 2 2 2", "1", "1 1 3"})
        typeRow(row);

    EXPECT_EQ(verdict(), "Yes, in 14 steps");
    EXPECT_EQ(wordsIn("question"), "3 elections, 7 commands, and followers accept entries 4 times");
    EXPECT_TRUE(pictures.isVisible());
    EXPECT_GE(pictures.sceneCount(), 3);
}

TEST_F(Board, TakesOpenCellsUnknownRowsAndPremises) {
    for (const char* row : {"1 2", "1 2", "*", "1", "1 ?"})
        typeRow(row);
    EXPECT_EQ(verdict(), "Yes, with S5[2] = 1 or 2 or 3");
    auto* lastTerm = view.findChild<QSpinBox*>("logsLastTerm");
    QTest::keyClick(lastTerm, Qt::Key_Up);
    QTest::keyClick(lastTerm, Qt::Key_Up);
    EXPECT_EQ(verdict(), "Yes, with S5[2] = 1 or 2");
    QContextMenuEvent asked(QContextMenuEvent::Keyboard, {}, {});
    QCoreApplication::sendEvent(&table, &asked);
    table.findChild<QMenu*>()->findChild<QMenu*>()->actions().at(1)->trigger();
    EXPECT_EQ(wordsIn("boardVerdict"), "S5 led term 2. Could these logs occur? Yes, with S5[2] = 2");
}

TEST_F(Board, TakesTermsOfTwoDigitsAndGrowsWithALog) {
    QTest::keyClicks(&table, QStringLiteral("1 2x 3 4 5 10 12 13 "));
    press(Qt::Key_Backspace);

    EXPECT_EQ(table.board().table.logs.front(), (std::vector<raft::Term>{1, 2, 3, 4, 5, 10, 12}));
}

TEST_F(Board, KeepsItsKeysFromTheShortcutsOfTheWindow) {
    int triggered = 0;
    for (const Qt::Key key : {Qt::Key_1, Qt::Key_Space, Qt::Key_Left, Qt::Key_Delete}) {
        QObject::connect(new QShortcut(key, &view), &QShortcut::activated, [&triggered] { ++triggered; });
        press(key);
    }

    EXPECT_EQ(triggered, 0);
}

TEST_F(Board, MarksTheCellsOfANoAndNamesItsRule) {
    paste("S1: 1 1 3\nS2: 1 2 3\n");

    EXPECT_TRUE(wordsIn("question").ends_with("|Log Matching · §5.3")) << wordsIn("question");
    EXPECT_EQ(table.board().marked, (std::vector<TableCell>{{1, 2}, {1, 3}, {2, 2}, {2, 3}}));
    EXPECT_FALSE(button("logsStart").isEnabled());
}

TEST_F(Board, MovesAnAnswerDownWhenItsLogsChange) {
    paste("1 1 3\n1 2 3");
    ASSERT_TRUE(verdict().starts_with("No"));

    QTest::mouseClick(&table, Qt::LeftButton, {}, table.placeOf(scene::entryId(2, 2)).center());
    press(Qt::Key_1);

    EXPECT_TRUE(verdict().starts_with("Yes"));
    EXPECT_TRUE(wordsIn("logsEarlier").ends_with("Asked before, with 1 2 3 for S2")) << wordsIn("logsEarlier");
    EXPECT_TRUE(table.board().marked.empty());
}

TEST_F(Board, PointsAtAGapInALog) {
    typeRow("1  2");

    EXPECT_EQ(wordsIn("logsProblem"), "S1[2]: index 2 has no term, but a log has no gaps; allowed: terms from 1 to 30");
    EXPECT_EQ(table.board().marked, (std::vector<TableCell>{{1, 2}}));
}

TEST_F(Board, KeepsTheTableWhenPastedTextIsBad) {
    typeRow("1");
    paste("2 2");
    paste("1 <b>\n1");

    EXPECT_EQ(table.board().table.logs, (LogTable{{1}, {2, 2}, {}, {}, {}}));
    EXPECT_NE(wordsIn("logsProblem").find("“<b>” is not a term"), std::string::npos);
}

TEST_F(Board, AddsAndRemovesServersWithinLimits) {
    typeRow("1 1 1 1 1");
    for (int i = 0; i < 6; ++i)
        click("logsAddServer");
    EXPECT_EQ(table.board().table.logs.size(), 9U);
    for (int i = 0; i < 10; ++i)
        click("logsRemoveServer");

    EXPECT_EQ(table.board().table.logs, (LogTable{{1, 1, 1, 1, 1}}));
    click("logsClear");
    EXPECT_EQ(table.board().table.logs, LogTable(1));
}

TEST_F(Board, ShowsARunThatEndsWithFigure7) {
    click("logsFigure7");
    ASSERT_TRUE(verdict().starts_with("Yes"));
    click("logsShowMe");

    ASSERT_TRUE(wanted.has_value());
    EXPECT_EQ(wanted->title, "How these logs can occur");
    raft::Timeline timeline(wanted->cluster);
    EXPECT_EQ(raft::run(*wanted, timeline).status, raft::RunStatus::good);
    EXPECT_EQ(raft::explore::tableOf(timeline.present()), raft::explore::figure7());
}

TEST_F(Board, StartsAClusterWithTheLogsOfTheRun) {
    const LogTable logs{{1, 2}, {1}, {}};
    session.replace(raft::explore::startOf(raft::explore::Table{logs}));
    click("logsNow");
    ASSERT_TRUE(verdict().starts_with("Yes"));
    click("logsStart");

    ASSERT_TRUE(wanted.has_value());
    EXPECT_EQ(raft::explore::tableOf(raft::Cluster(wanted->cluster)), logs);
}

TEST_F(Board, SaysWhyTheLogsOfALargeClusterDoNotFit) {
    session.replace(raft::ClusterConfiguration::ofSize(25, 1));
    click("logsNow");

    EXPECT_EQ(wordsIn("logsProblem"), "These logs do not fit on the board. 25 servers; allowed: 1 to 9");
}

TEST_F(Board, TermsLeaderStoppedServersAndCommitMarkGoIntoTheStart) {
    paste("   10 11 12\nS1: 5 6 7\nS2: 5 8\nS3: 5 8");
    for (const scene::Id& id : {scene::serverId(1), scene::serverId(1), scene::serverId(2),
                                scene::Id{scene::Subject::committed, 0, 0, 11}, scene::Id{scene::Subject::term, 3}})
        QTest::mouseClick(&table, Qt::LeftButton, {}, table.placeOf(id).center());
    press(Qt::Key_8);
    press(Qt::Key_Up);
    press(Qt::Key_Up);
    press(Qt::Key_7);
    ASSERT_TRUE(verdict().starts_with("Yes")) << verdict();
    click("logsStart");

    const raft::Cluster start(wanted.value().cluster);
    EXPECT_EQ(start.leader(), 2U);
    EXPECT_TRUE(start.findHost(1)->stopped);
    EXPECT_EQ(start.server(1).persistent.currentTerm, 7U);
    EXPECT_EQ(start.server(3).persistent.currentTerm, 8U);
    EXPECT_EQ(start.committed().lastIndex(), 11U);
}

TEST_F(Board, IsWrittenAndPlayedByKeysAlone) {
    for (const char* row : {"1c 2l", "1 2", "1s"})
        typeRow(row);
    QTest::keyClick(&table, Qt::Key_Return, Qt::ControlModifier);

    ASSERT_TRUE(verdict().starts_with("Yes")) << verdict();
    const raft::Cluster start(wanted.value().cluster);
    EXPECT_EQ(start.leader(), 1U);
    EXPECT_EQ(start.committed().lastIndex(), 1U);
    EXPECT_TRUE(start.findHost(3)->stopped);
}

TEST_F(Board, UndoBringsBackWhatWasReplaced) {
    typeRow("1 2");
    click("logsFigure7");
    QTest::keyClick(&table, Qt::Key_Z, Qt::ControlModifier);

    EXPECT_EQ(table.board().table.logs, (LogTable{{1, 2}, {}, {}, {}, {}}));
}

TEST_F(Board, ScreenReadersHearTheCellUnderTheCursor) {
    AccessibleItems& items = *AccessibleItems::of(&table);
    items.beginReading();
    QTest::keyClicks(&table, "1 3");

    EXPECT_EQ(items.selectedInterface()->text(QAccessible::Name), "S1, index 2, term 3");
}

} // namespace
} // namespace raftarium
