// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/window/WindowFixture.h"

#include "widgets/actions/CommandField.h"

// The command field: where commands go, their answers, history and completion.

namespace raftarium {

class CommandTest : public WindowTest {
protected:
    [[nodiscard]] CommandField& field() { return *find<CommandField>("command"); }
    [[nodiscard]] QString answer() { return status(); }

    void submit(const QString& command, Qt::KeyboardModifiers modifiers = {}) {
        if (!field().hasFocus())
            key(Qt::Key_Slash);
        ASSERT_TRUE(field().hasFocus());
        QTest::keyClicks(&field(), command);
        QTest::keyClick(&field(), Qt::Key_Return, modifiers);
    }
    void submitAndWait(const QString& command) {
        submit(command);
        session().seekTime(cluster().now() + 200'000, 1000);
        QTest::keyClick(&field(), Qt::Key_Escape);
    }
    /// Chooses the first completion in the list.
    void takeFirstCompletion() {
        QAbstractItemView* list = field().completer()->popup();
        ASSERT_TRUE(tests::eventually([list] { return list->isVisible(); }));
        QTest::keyClick(list, Qt::Key_Down);
        QTest::keyClick(list, Qt::Key_Return);
    }
};

TEST_F(CommandTest, AColonOpensTheFieldAsASlashDoesAndEscapeGoesBackToTheStage) {
    key(Qt::Key_Colon);
    EXPECT_TRUE(field().hasFocus());

    QTest::keyClick(&field(), Qt::Key_Escape);

    EXPECT_TRUE(stage().hasFocus());
}

TEST_F(CommandTest, ACommandGoesToTheLeaderAndItsAnswerIsShownWhenItComes) {
    electLeader();

    submit("set x 1");
    EXPECT_FALSE(answer().contains("done"));
    session().seekTime(cluster().now() + 200'000, 1000);

    EXPECT_TRUE(answer().contains("set x 1"));
    EXPECT_TRUE(answer().contains("done")) << answer().toStdString();
    ASSERT_EQ(cluster().requests().size(), 1U);
    EXPECT_EQ(cluster().requests()[0].command->text(), "set x 1");
    EXPECT_EQ(cluster().requests()[0].status, raft::RequestStatus::answered);

    session().seek(0);

    EXPECT_EQ(answer(), QString()) << "nobody has asked for anything yet";
}

TEST_F(CommandTest, TheListOfCompletionsClosesOnceTheKeyIsWhole) {
    electLeader();
    submitAndWait("set xy 1");
    key(Qt::Key_Slash);
    QTest::keyClicks(&field(), "del x");
    QAbstractItemView* list = field().completer()->popup();
    ASSERT_TRUE(tests::eventually([list] { return list->isVisible(); }));

    QTest::keyClicks(&field(), "y");

    EXPECT_TRUE(tests::eventually([list] { return !list->isVisible(); })) << "it would swallow the click on Send";
}

TEST_F(CommandTest, SendingACommandClosesTheListOfCompletions) {
    electLeader();
    submitAndWait("set xy 1");
    key(Qt::Key_Slash);
    QTest::keyClicks(&field(), "get x");
    QAbstractItemView* list = field().completer()->popup();
    ASSERT_TRUE(tests::eventually([list] { return list->isVisible(); }));

    QTest::keyClick(list, Qt::Key_Return);

    EXPECT_EQ(cluster().requests().size(), 2U);
    EXPECT_FALSE(list->isVisible()) << "it would swallow the next click";
}

TEST_F(CommandTest, ABadCommandIsExplainedAndNothingIsDone) {
    electLeader();

    submit("put x 1");

    EXPECT_EQ(cluster().requests().size(), 0U);
    EXPECT_TRUE(answer().contains("put"));
}

TEST_F(CommandTest, AnEarlierAnswerDoesNotReplaceARefusal) {
    electLeader();
    submitAndWait("set x 1");

    submit("put y 2");
    session().seek(session().events() + 1);

    EXPECT_TRUE(answer().contains("put")) << answer().toStdString();
}

TEST_F(CommandTest, EveryCommandOfTheStoreIsAnswered) {
    electLeader();

    submitAndWait("set x 1");
    submitAndWait("get x");
    EXPECT_TRUE(answer().contains("1")) << answer().toStdString();
    submitAndWait("cas x 1 22");
    submitAndWait("get x");
    EXPECT_TRUE(answer().contains("22")) << answer().toStdString();
    submitAndWait("del x");

    EXPECT_EQ(cluster().requests().size(), 5U);
    EXPECT_TRUE(host(1).store.keys().empty());
}

TEST_F(CommandTest, UpAndDownGoThroughWhatWasSubmitted) {
    electLeader();
    submit("set x 1");
    submit("set y 2");

    QTest::keyClick(&field(), Qt::Key_Up);
    EXPECT_EQ(field().text(), "set y 2");
    QTest::keyClick(&field(), Qt::Key_Up);
    EXPECT_EQ(field().text(), "set x 1");
    QTest::keyClick(&field(), Qt::Key_Down);
    EXPECT_EQ(field().text(), "set y 2");
    QTest::keyClick(&field(), Qt::Key_Down);

    EXPECT_EQ(field().text(), "");
}

TEST_F(CommandTest, CommandsAreCompleted) {
    key(Qt::Key_Slash);
    QTest::keyClicks(&field(), "d");

    takeFirstCompletion();

    EXPECT_EQ(field().text(), "del ");
}

TEST_F(CommandTest, KeysOfTheStoreAreCompleted) {
    electLeader();
    submitAndWait("set colour blue");

    key(Qt::Key_Slash);
    QTest::keyClicks(&field(), "get co");
    takeFirstCompletion();

    EXPECT_EQ(field().text(), "get colour");
}

TEST_F(CommandTest, ShiftAndEnterSendToTheChosenServerWhichRefusesVisibly) {
    const raft::ServerId leader = electLeader();
    const raft::ServerId other = leader == 1 ? 2 : 1;
    key(static_cast<Qt::Key>(Qt::Key_0 + other));

    submit("set x 1", Qt::ShiftModifier);

    ASSERT_EQ(cluster().requests().size(), 1U);
    EXPECT_EQ(cluster().requests()[0].server, other);
    EXPECT_EQ(cluster().requests()[0].status, raft::RequestStatus::refused);
    EXPECT_TRUE(answer().contains(QString("S%1").arg(leader))) << answer().toStdString();
}

TEST_F(CommandTest, AServersMenuOpensTheFieldForIt) {
    const raft::ServerId leader = electLeader();
    const raft::ServerId other = leader == 1 ? 2 : 1;

    chooseFromStage(scene::serverId(other), {QString("Submit a command to S%1…").arg(other)});
    ASSERT_TRUE(field().hasFocus());
    submit("set x 1");

    ASSERT_EQ(cluster().requests().size(), 1U);
    EXPECT_EQ(cluster().requests()[0].server, other);
}

TEST_F(CommandTest, TheMenuOfAStoppedServerSaysWhyItTakesNoCommand) {
    session().act(raft::action::Stop{1});
    emit stage().menuWanted(scene::serverId(1), {});
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    ASSERT_NE(menu, nullptr);
    const QList<QAction*> entries = menu->actions();
    const auto entry = std::ranges::find(entries, QString("Submit a command to S1…"), &QAction::text);

    ASSERT_NE(entry, entries.end());
    EXPECT_FALSE((*entry)->isEnabled());
    EXPECT_TRUE((*entry)->toolTip().contains("stopped")) << qPrintable((*entry)->toolTip());
    menu->close();
}

TEST_F(CommandTest, ANewRunForgetsTheServerThatTheFieldWasOpenedFor) {
    electLeader();
    chooseFromStage(scene::serverId(1), {"Submit a command to S1…"});
    ASSERT_EQ(field().destination(), "to S1");

    session().replace(raft::ClusterConfiguration::ofSize(3, 0));

    EXPECT_NE(field().destination(), "to S1");
}

TEST_F(CommandTest, WithoutALeaderItSaysSoAndDoesNothing) {
    submit("set x 1");

    EXPECT_EQ(cluster().requests().size(), 0U);
    EXPECT_TRUE(answer().contains("was not sent, because there is no leader")) << answer().toStdString();
    EXPECT_EQ(field().text(), "set x 1");
}

TEST_F(CommandTest, RightAndSpaceWorkAtOnceAfterACommand) {
    electLeader();
    submit("x=2");
    EXPECT_EQ(cluster().requestAt(1).command->text(), "set x 2");
    const raft::EventIndex before = session().events();

    key(Qt::Key_Right);
    EXPECT_EQ(session().events(), before + 1);
    key(Qt::Key_Space);
    EXPECT_TRUE(window().player().isPlaying());
    key(Qt::Key_Colon);
    EXPECT_EQ(field().text(), "");
}

TEST_F(CommandTest, EnterAndTheSendButtonSendTheSuggestion) {
    electLeader();
    submit("");
    QTest::mouseClick(find<QToolButton>("sendCommand"), Qt::LeftButton);

    ASSERT_EQ(cluster().requests().size(), 2U);
    EXPECT_EQ(cluster().requestAt(1).command->text(), "set x 1");
    EXPECT_EQ(cluster().requestAt(2).command->text(), "set x 2");
}

TEST_F(CommandTest, AfterAClickOnSendTheStageHasTheKeys) {
    electLeader();
    field().setFocus();
    QTest::mouseClick(find<QToolButton>("sendCommand"), Qt::LeftButton);
    EXPECT_TRUE(stage().hasFocus());
}

TEST_F(WindowTest, WithTwoLeadersTheCommandFieldNamesTheOneThatGetsTheCommand) {
    const raft::ServerId old = electLeader();
    ASSERT_TRUE(session().act(raft::action::Partition{{{old}}}));
    session().seekTime(2'000'000, 2000);
    ASSERT_NE(cluster().leader(), old);
    ASSERT_EQ(host(old).server.state().role, raft::Role::leader);

    const QString said = find<CommandField>("command")->destination();

    EXPECT_TRUE(said.contains(QString::fromStdString(cluster().nameOf(cluster().leader())))) << said.toStdString();
}

} // namespace raftarium
