// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/system/Files.h"
#include "tests/support/window/LessonFixture.h"

#include <QRegularExpression>
#include <QTextDocumentFragment>

// Goals that learners reach themselves, at the end of lessons and in challenges.

namespace raftarium {

/// What a learner can do to reach the goal of a lesson.
class LessonGoal : public LessonWindow {
protected:
    void openGoal(std::uint32_t lesson) {
        openLesson(lesson);
        lessons().begin({[lesson] { return lessonStops(lesson); }, lesson}, {lessonStops(lesson).size() - 1});
        ASSERT_TRUE(guide().step().goal);
        EXPECT_FALSE(guide().isDone());
        EXPECT_FALSE(isTakeawayShown()) << "it would give the solution away";
    }
    /// Whether a text of the panel ends with these words.
    bool isTold(const QString& words) {
        const QList<QLabel*> texts = panel().findChildren<QLabel*>(QRegularExpression("lessonText|lessonReply"));
        return !words.isEmpty() && std::any_of(texts.begin(), texts.end(), [&words](const QLabel* label) {
            return QTextDocumentFragment::fromHtml(label->text()).toPlainText().endsWith(words);
        });
    }
    /// Whether the panel shows what the goal teaches.
    bool isTakeawayShown() { return isTold(QString::fromStdString(scene::learnedFrom(guide().step()))); }
    void act(const raft::Action& action) { ASSERT_EQ(session().tryToAct(action).toStdString(), ""); }
    void expectReached() {
        EXPECT_TRUE(guide().isDone());
        EXPECT_TRUE(isTakeawayShown());
        ASSERT_NE(panel().findChild<QPushButton*>("saveResult"), nullptr);
    }
};

TEST_F(LessonGoal, TwoLeadersInDifferentTermsCanBeBroughtAbout) {
    openGoal(2);
    act(raft::action::Timeout{2});
    pass(100'000);
    act(raft::action::Partition{{{2}}});
    act(raft::action::Timeout{3});
    EXPECT_FALSE(guide().isDone());
    pass(100'000);
    expectReached();
}

TEST_F(LessonGoal, NothingIsCommittedForAWhileThoughAllFiveRun) {
    openGoal(20);
    act(raft::action::Partition{{{1, 2}, {3, 4}, {5}}});
    pass(400'000);
    EXPECT_FALSE(guide().isDone());
    pass(200'000);
    expectReached();
}

TEST_F(LessonGoal, AMetChallengeEndsWithWhatWasLearned) {
    openGoal(18);
    act(raft::action::Timeout{1});
    act(raft::action::Timeout{3});
    pass(100'000);
    expectReached();

    EXPECT_TRUE(guide().isOver()) << "there is nothing more to read";
}

TEST_F(LessonGoal, ASkippedChallengeEndsWithWhatItShowsAndIsNotMet) {
    openGoal(18);

    lessons().next();

    ASSERT_TRUE(guide().isOver());
    EXPECT_TRUE(isTakeawayShown());
    EXPECT_FALSE(guide().isPassed());
}

TEST_F(LessonGoal, AHintIsShownOnRequest) {
    openGoal(18);
    const QString hint = QString::fromStdString(guide().step().hint);
    act(raft::action::Timeout{1});
    EXPECT_FALSE(isTold(hint));

    press("lessonHint");

    EXPECT_TRUE(isTold(hint));
    EXPECT_EQ(panel().findChild<QPushButton*>("lessonHint"), nullptr);
    act(raft::action::Timeout{3});
    pass(100'000);
    expectReached();
    EXPECT_TRUE(guide().isPassed());
}

TEST_F(LessonGoal, StoppingTooManyServersIsExplainedAndOneCanBeRestarted) {
    openGoal(4);
    for (const raft::ServerId server : {1U, 2U, 3U, 4U})
        act(raft::action::Stop{server});
    pass(2'100'000);
    EXPECT_FALSE(guide().isDone());
    ASSERT_NE(guide().detour(), nullptr);
    EXPECT_TRUE(isTold(QString::fromStdString(guide().detour()->text)));

    act(raft::action::Restart{1});
    pass(2'100'000);

    expectReached();
}

TEST_F(LessonGoal, StartingAgainClearsTheReasonWhyItDidNotCount) {
    openGoal(4);
    for (const raft::ServerId server : {1U, 2U, 3U, 4U})
        act(raft::action::Stop{server});
    pass(2'100'000);
    ASSERT_NE(guide().detour(), nullptr);
    const QString why = QString::fromStdString(guide().detour()->text);

    lessons().comeBack();

    EXPECT_EQ(guide().detour(), nullptr);
    EXPECT_FALSE(isTold(why));
}

TEST_F(LessonGoal, PlayingTheRunDoesNotRevealTheSolution) {
    openGoal(4);
    const raft::Time begin = cluster().now();
    const std::size_t actions = session().timeline().history().actions().size();
    window().player().setSpeed(10);
    window().player().play();
    ASSERT_TRUE(tests::eventually([&] { return cluster().now() > begin + 3'000'000; }));

    EXPECT_EQ(session().timeline().history().actions().size(), actions);
    EXPECT_FALSE(guide().isDone());
}

TEST_F(LessonGoal, AChallengeHasNothingToPlayUntilTheLearnerActs) {
    openGoal(17);
    window().player().play();
    EXPECT_FALSE(window().player().isPlaying());
    session().seek(session().timeline().history().known());

    EXPECT_TRUE(session().timeline().history().actions().empty());
    EXPECT_EQ(cluster().leader(), 0U);
}

TEST_F(LessonGoal, NothingIsCommittedForTwoSecondsWhenThreeOfFiveHaveStopped) {
    openGoal(4);
    for (const raft::ServerId server : {1U, 2U, 3U})
        act(raft::action::Stop{server});
    pass(1'000'000);
    EXPECT_FALSE(guide().isDone());
    pass(1'100'000);
    expectReached();
}

TEST_F(LessonGoal, TheLogsOfFigure8AreReachedAndTheResultIsSaved) {
    openGoal(7);
    act(raft::action::Timeout{1});
    pass(100'000);
    for (const raft::ServerId server : {3U, 4U, 5U})
        act(raft::action::Stop{server});
    act(raft::action::Submit{*raft::Command::parse("set x 2"), 1});
    pass(100'000);
    expectReached();

    press("saveResult");
    const QTemporaryDir folder;
    const std::string mine = folder.filePath("result.png").toStdString();
    ASSERT_TRUE(raft::saveFile(mine, "a picture of mine"));
    const QString path = folder.filePath("result.raft");
    fillIn(path);
    EXPECT_TRUE(QFile::exists(path)) << status().toStdString();
    EXPECT_FALSE(QImage(folder.filePath("result-2.png")).isNull());
    EXPECT_EQ(raft::loadFile(mine), "a picture of mine") << "nobody was asked about it";
    lessons().leave();
    window().files().open(path);
    EXPECT_EQ(window().document().title(), "Figure 8, both ways");
}

} // namespace raftarium
