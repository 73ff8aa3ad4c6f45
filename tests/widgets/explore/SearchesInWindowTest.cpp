// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/support/window/LessonFixture.h"
#include "widgets/explore/StepPictures.h"
#include "widgets/views/reasons/BreakPanel.h"

#include <QTabBar>

// Questions, the shortest disaster and hints, in the real window.

namespace raftarium {
namespace {

class SearchesInWindow : public LessonWindow {
protected:
    /// The visible texts within a widget.
    QString wordsIn(const char* name) {
        QStringList words;
        const QWidget* place = find<QWidget>(name);
        for (const QLabel* label : place ? place->findChildren<QLabel*>() : QList<QLabel*>()) {
            if (label->isVisible())
                words << label->text();
        }
        return words.join(u'\n');
    }
    testing::AssertionResult comesToSay(const char* name, const QString& words) {
        if (tests::eventually([&] { return wordsIn(name).contains(words); }))
            return testing::AssertionSuccess();
        return testing::AssertionFailure() << wordsIn(name).toStdString();
    }
    /// Clicks the first visible button of this name, once there is one.
    void clickIn(const char* place, const char* name) {
        QAbstractButton* wanted = nullptr;
        const auto isThere = [&] {
            for (auto* button : find<QWidget>(place)->findChildren<QAbstractButton*>(QLatin1String(name)))
                wanted = !wanted && button->isVisible() ? button : wanted;
            return wanted != nullptr;
        };
        ASSERT_TRUE(tests::eventually(isThere)) << name;
        QTest::mouseClick(wanted, Qt::LeftButton);
    }
    /// Skips the playback of a run that was found.
    void goToLastCaption() {
        EXPECT_TRUE(window().player().isPlaying());
        window().player().pause();
        ASSERT_FALSE(session().timeline().tree().captions().empty());
        session().seek(session().timeline().tree().captions().back()->events);
    }
    /// A leader of three servers with a command that nobody else has yet.
    raft::ServerId leaderWithNewEntry() {
        open(raft::ClusterConfiguration::ofSize(3, 7));
        const raft::ServerId leader = electLeader();
        EXPECT_TRUE(session().act(raft::action::Submit{{raft::CommandKind::set, "x", "<b>&3", {}}, leader}));
        return leader;
    }
    void findDisasterOf(raft::Defect defect) {
        window().panels().bringUp("breakPanel");
        find<BreakPanel>("break")->choose(static_cast<std::size_t>(defect));
        clickIn("break", "findDisaster");
    }
};

TEST_F(SearchesInWindow, ShowMePlaysAWinAsABranchThatUndoTakesBack) {
    const raft::ServerId other = leaderWithNewEntry() % 3 + 1;
    const raft::Moment before = session().timeline().moment();
    chooseFromStage(scene::serverId(other), {QStringLiteral("Could S%1 win?").arg(other)});
    ASSERT_TRUE(
        comesToSay("questions", QStringLiteral("Could S%1 win the next election?\nYes, in 3 steps").arg(other)));

    clickIn("questions", "showMe");
    goToLastCaption();
    EXPECT_EQ(cluster().leader(), other);
    EXPECT_TRUE(session().caption().contains(QStringLiteral("S%1 wins term").arg(other)));

    activate();
    key(Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(session().timeline().moment(), before);
    EXPECT_EQ(session().branches().size(), 1U);
}

TEST_F(SearchesInWindow, AnAnswerAboutAnEntryFollowsTheMoment) {
    const raft::ServerId leader = leaderWithNewEntry();
    chooseFromStage(scene::entryId(leader, 1), {"Can this entry still be lost?"});
    ASSERT_TRUE(comesToSay("questions", "<b>&3” at index 1 still be lost?\nYes, in "));
    pass(200'000);
    EXPECT_FALSE(wordsIn("questions").contains("Yes, in ")) << "that was about an earlier moment";
    EXPECT_TRUE(comesToSay("questions", "No: safe since 1.0"));
    clickIn("questions", "sinceWhen");
    EXPECT_TRUE(comesToSay("questions", "Since event "));
}

TEST_F(SearchesInWindow, AMistakeThatCostsProgressGetsARunThatIsStuck) {
    findDisasterOf(raft::Defect::commitWaitsForAll);
    ASSERT_TRUE(comesToSay("disaster", "Stuck: a connected majority"));
    clickIn("disaster", "playDisaster");
    goToLastCaption();
    EXPECT_NE(cluster().leader(), 0U);
    EXPECT_EQ(cluster().committed().lastIndex(), 0U);
}

TEST_F(SearchesInWindow, TheStageAsksWhoCouldWinAndHowLikelyThatIs) {
    open(raft::ClusterConfiguration::ofSize(3, 7));
    ASSERT_TRUE(session().act(raft::action::Stop{3}));
    choose(menuAt({5, 5}), {"Who could win the next election?"});
    EXPECT_TRUE(comesToSay("questions", "As things stand, S1 and S2 could win. After repairs, S3 could win."));
    activate();
    choose(menuAt({5, 5}), {"How likely is each future?"});
    EXPECT_TRUE(comesToSay("likelihood", "Results of 1,000 futures"));
}

TEST_F(SearchesInWindow, ARunThatLeadsToLogsOpensOnTheStage) {
    choose(menuAt({5, 5}), {"Could these logs occur?"});
    pressButton(find<QWidget>("boardPage"), "Figure 7");
    ASSERT_TRUE(comesToSay("boardPage", "Yes, in "));
    pressButton(find<QWidget>("boardPage"), "Show me");
    ASSERT_TRUE(tests::eventually([this] { return cluster().hosts().size() == 7; }));
    goToLastCaption();
    EXPECT_EQ(cluster().server(7).persistent.log.lastIndex(), 11U);
}

TEST_F(SearchesInWindow, WhySearchesBeforeItSaysWhoCanWin) {
    window().files().openShipped("learners-never-vote", {});
    session().seek(session().timeline().history().known());
    window().panels().bringUp(window().panels().panel("whyPanel"));
    waitForRefresh();
    EXPECT_TRUE(comesToSay("whyAnswers", "Nobody can win as things stand"));
}

TEST_F(SearchesInWindow, WhyShowsWhatAnEntryNeedsToBeCommitted) {
    const raft::ServerId leader = leaderWithNewEntry();
    window().panels().bringUp(window().panels().panel("whyPanel"));
    window().view().select(scene::entryId(leader, 1));
    ASSERT_TRUE(comesToSay("whyAnswers", "It can be, in 2 steps"));
    clickIn("whyAnswers", "showMe");
    goToLastCaption();
    EXPECT_EQ(cluster().committed().lastIndex(), 1U);
}

TEST_F(SearchesInWindow, NothingIsAnsweredWhileALessonWaits) {
    openLesson(18);
    choose(menuAt({5, 5}), {"Who could win the next election?"});
    EXPECT_EQ(wordsIn("questions").toStdString(), "Nothing is answered here while the lesson waits for you.");
}

TEST_F(SearchesInWindow, BreakItFindsTheShortestDisasterAndPlaysIt) {
    findDisasterOf(raft::Defect::voteAgain);
    ASSERT_TRUE(comesToSay("disaster", "Election Safety breaks in 6 steps."));
    EXPECT_EQ(find<QWidget>("disaster")->findChild<StepPictures*>()->sceneCount(), 6);
    clickIn("disaster", "playDisaster");
    goToLastCaption();
    ASSERT_EQ(session().violations().size(), 1U);
    EXPECT_EQ(session().violations()[0].property, raft::Property::electionSafety);

    EXPECT_EQ(window().panels().big(), nullptr);
    auto* pages = find<QTabBar>("ruleTabs");
    window().panels().bringUp("rulesPanel");
    QTest::mouseClick(pages, Qt::LeftButton, {}, pages->tabRect(1).center());
    clickIn("disaster", "disasterWithRule");
    goToLastCaption();
    EXPECT_EQ(session().caption().toStdString(), "With the rule, the same actions break no promise.");
}

TEST_F(SearchesInWindow, WithoutACrashAForgottenVoteDoesNoHarm) {
    findDisasterOf(raft::Defect::forgetVote);
    ASSERT_TRUE(comesToSay("disaster", "breaks in 7 steps."));
    if (!find<QWidget>("disasterForm")->isVisible())
        clickIn("disaster", "showLimits");
    for (const auto& [limit, value] :
         {std::pair("crashes", "0"), std::pair("commands", "0"), std::pair("elections", "2")})
        fill(find<QWidget>(limit), value);
    clickIn("disaster", "searchAgain");
    EXPECT_TRUE(comesToSay("disaster", "Nothing breaks with up to 2 elections."));
    clickIn("disaster", "showDeepest");
    EXPECT_GT(find<QWidget>("disaster")->findChild<StepPictures*>()->sceneCount(), 6);
}

TEST_F(SearchesInWindow, ADisasterFromThisMomentBecomesABranch) {
    leaderWithNewEntry();
    findDisasterOf(raft::Defect::voteAgain);
    if (!find<QWidget>("disasterForm")->isVisible())
        clickIn("disaster", "showLimits");
    clickIn("disaster", "beginNow");
    clickIn("disaster", "searchAgain");
    clickIn("disaster", "playDisaster");
    goToLastCaption();
    EXPECT_GT(cluster().now(), 1'000'000);
    EXPECT_EQ(session().branches().size(), 2U);
    EXPECT_FALSE(session().violations().empty());
}

TEST_F(SearchesInWindow, AStoppedSearchSaysHowDeepItHasLooked) {
    findDisasterOf(raft::Defect::countOldReplies);
    ASSERT_TRUE(comesToSay("disaster", "No run of up to "));
    clickIn("disaster", "stopSearch");
    EXPECT_TRUE(comesToSay("disaster", "Stopped. Longer runs with up to 4 elections and 1 new command are open."));
    clickIn("disaster", "allRules");
    EXPECT_TRUE(find<BreakPanel>("break")->isVisible());
}

TEST_F(SearchesInWindow, AChallengeTellsHowFarItsGoalIsAndWhenToUndo) {
    openLesson(18);
    clickIn("challengeHint", "askDistance");
    ASSERT_TRUE(comesToSay("challengeHint", "6 more steps from here."));
    clickIn("challengeHint", "askNextStep");
    EXPECT_TRUE(comesToSay("challengeHint", "Next: S1 asks for votes in term 1."));
    ASSERT_TRUE(session().act(raft::action::Timeout{1}));
    EXPECT_TRUE(comesToSay("challengeHint", "5 more steps from here."));
    EXPECT_FALSE(wordsIn("challengeHint").contains("Next"));
    ASSERT_TRUE(session().act(raft::action::SetDefects{}));
    EXPECT_TRUE(comesToSay("challengeHint", "No longer possible from here: undo."));

    openLesson(2);
    EXPECT_FALSE(find<QWidget>("challengeHint")->isVisible());
}

} // namespace
} // namespace raftarium
