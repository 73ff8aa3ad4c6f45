// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/actions/ServerActions.h"
#include "tests/app/lecture/TeachingFixture.h"

// What the class reads while a run moves.

namespace raftarium {

class WhatIfs : public Teaching {
protected:
    /// Presents a step at which a leader has nothing to do.
    raft::ServerId presentLeader() {
        electLeader();
        session().setBookmark("All is quiet");
        key(Qt::Key_D, Qt::ControlModifier);
        window().view().setReducedMotion(true);
        talk().show(0);
        present();
        while (text() != "All is quiet" && talk().following())
            key(Qt::Key_PageDown);
        window().view().setReducedMotion(false);
        return cluster().leader();
    }
    std::string text() { return projected("questionBoard").toStdString(); }
    auto place() { return std::tuple(talk().position(), talk().at(), session().timeline().moment(), text()); }
};

TEST_F(WhatIfs, WaitAndThenPlayToEachOutcome) {
    const raft::ServerId leader = presentLeader();
    const auto left = place();

    key(Qt::Key_S);
    EXPECT_EQ(text(), "S" + std::to_string(leader) + " crashes. The heartbeats stop, and nobody leads.");
    EXPECT_FALSE(window().player().isPlaying());

    key(Qt::Key_PageDown);
    EXPECT_GT(playOut(2'000), 2);
    ASSERT_NE(cluster().leader(), 0U);
    EXPECT_TRUE(text().starts_with("S" + std::to_string(cluster().leader()) + " wins term")) << text();

    key(Qt::Key_PageDown);
    playOut();
    EXPECT_EQ(place(), left);
}

TEST_F(WhatIfs, PageUpGoesBackThroughTheOutcomesAndReturns) {
    presentLeader();
    const auto left = place();
    key(Qt::Key_S);
    const auto start = place();
    key(Qt::Key_PageDown);
    playOut(2'000);

    key(Qt::Key_PageUp);
    EXPECT_EQ(place(), start);
    key(Qt::Key_PageUp);
    EXPECT_EQ(place(), left);
}

TEST_F(WhatIfs, AnActionWithoutEffectSaysSo) {
    const raft::ServerId follower = presentLeader() % 3 + 1;
    ASSERT_TRUE(session().act(raft::action::Stop{follower}));
    EXPECT_NE(text().find("still reaches a majority"), std::string::npos) << text();

    key(Qt::Key_PageDown);
    playOut(2'000);
    EXPECT_TRUE(text().starts_with("Nothing else changes.")) << text();
}

TEST_F(Teaching, WhileAStepPlaysItsTextStandsButNoAnswer) {
    window().lecturing().open({{"shipped", "lecture-45"}});
    present();
    int steps = 0;
    int answers = 0;
    while (talk().following()) {
        const QString before = projected("questionBoard");
        key(Qt::Key_PageDown);
        if (!window().player().isPlaying())
            continue;
        const QString onWay = projected("questionBoard");
        key(Qt::Key_PageDown);
        ASSERT_NE(talk().screen(), nullptr);
        if (talk().screen()->kind == raft::Screen::Kind::answer) {
            EXPECT_EQ(onWay, before) << "the question stays";
            ++answers;
        } else {
            EXPECT_TRUE(projected("questionBoard").startsWith(onWay)) << onWay.toStdString();
            steps += onWay.isEmpty() ? 0 : 1;
        }
    }
    EXPECT_GT(steps, 10);
    EXPECT_GT(answers, 0);
}

} // namespace raftarium
