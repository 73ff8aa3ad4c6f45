// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/scenario/Recording.h"
#include "tests/widgets/export/ActedScenes.h"

// Scenes that combine two faults or operations, so that their steps compete for panels and seconds.

namespace raftarium {

class CombinedScenes : public DialogScenes {
protected:
    /// S1 and S2 are both refused in term 3, and S4 wins later.
    void actWriteThatOutlivesSplit() {
        act(R"({"at": 452.504, "do": "partition", "groups": [[1, 2], [3, 4]]},
               {"at": 536.517, "do": "submit", "server": 3, "command": "seat=12"},
               {"at": 839.702, "do": "stop", "server": 3}, {"at": 855.524, "do": "healAll"}, )" +
                write(1174, "meal=veg"),
            164, 4);
    }
    void actRestartBesideStuckWrite() {
        act(R"({"at": 300, "do": "stop", "server": 5}, )" + write(350, "v=1") +
                R"(, {"at": 450, "do": "partition", "groups": [[2, 3]]}, )" + write(530, "v=2") +
                R"(, {"at": 860, "do": "restart", "server": 5})",
            200, 5);
    }
    /// Neither side has a majority until S5 is back. The write of S3 is lost.
    void actSplitDuringMaintenance(const std::string& key = "seat") {
        act(R"({"at": 313.518, "do": "stop", "server": 5}, {"at": 465.426, "do": "partition", "groups": [[2, 3]]}, )" +
                write(537, key + "=Ann") + R"(, {"at": 693.99, "do": "restart", "server": 5}, )" +
                write(883, key + "=Bob") + R"(, {"at": 1031.876, "do": "healAll"})",
            246, 5);
    }
    void actReadsAfterPause() {
        act(write(432, "lock=ann") + R"(, {"at": 652, "do": "pause", "server": 3}, )" + write(1050, "lock=bob") +
                R"(, {"at": 1277, "do": "resume", "server": 3}, {"do": "read", "key": "lock", "server": 3, "mode": "readIndex"},
                   {"at": 1403, "do": "read", "key": "lock", "server": 1, "mode": "readIndex"})",
            321, 5, R"({"noOp": true, "readIndex": true})");
    }
    void actRepairBySnapshot() {
        act(R"({"at": 300, "do": "partition", "groups": [[3]]}, )" + writeTo(3, 330, "a=old") + ", " +
                write(800, "a=new") +
                R"(, {"at": 900, "do": "snapshot", "server": 1}, {"at": 901, "do": "snapshot", "server": 2},
                   {"at": 1000, "do": "healAll"})",
            158, 3, R"({"snapshots": {"everyEntries": 0}})");
    }
    /// The majority needs several elections after its leader is paused.
    void actReadOfDeletedKey() {
        act(write(300, "token=ok") + R"(, {"at": 450, "do": "partition", "groups": [[5]]}, )" +
                write(550, "del token") +
                R"(, {"at": 700, "do": "pause", "server": 3},
                   {"at": 1122, "do": "read", "key": "token", "server": 5, "mode": "local"}, {"at": 1200, "do": "healAll"})",
            288, 5);
    }
    void actSwapsAfterPause() {
        act(write(438, "lock=free") + R"(, {"at": 631.241, "do": "pause", "server": 3}, )" +
                write(1012, "cas lock free bob") + R"(, {"at": 1234, "do": "resume", "server": 3}, )" +
                writeTo(3, 1234, "cas lock free amy") + ", " + write(1259, "cas lock free amy"),
            163);
    }
    void actTwoCutsAroundRemoval() {
        act(R"({"at": 364.116, "do": "stop", "server": 4}, {"at": 540.355, "do": "partition", "groups": [[1]]}, )" +
                write(625, "db=east") +
                R"(, {"at": 855.599, "do": "healAll"}, {"at": 1133.962, "do": "removeServer", "server": 4},
                   {"at": 1412.426, "do": "partition", "groups": [[1]]}, )" +
                write(1463, "db=west"),
            198, 4, R"({"jointConsensus": true})");
    }
    /// Where the texts of the figure are that begin with these words.
    std::vector<scene::Rect> placesInFigure(const std::string& words) {
        const PictureLayout layout = layoutOf(*source_, settings_, *formatOf("a.svg"), {source_->moment(1)}, false);
        const scene::Sheet figure = panelsOf(*source_, settings_, layout, always).value();
        std::vector<scene::Rect> places;
        for (const scene::Primitive& each : figure.parts.front().picture.layers.front().primitives) {
            if (const auto* text = std::get_if<scene::Text>(&each.shape); text && text->text.starts_with(words))
                places.push_back(scene::bounds(each));
        }
        return places;
    }
    void actRemovalAndPause() {
        act(R"({"at": 368.208, "do": "stop", "server": 4},
               {"at": 505.785, "do": "changeConfiguration", "voters": [1, 2, 3], "method": "joint"},
               {"at": 852.477, "do": "pause", "server": 3}, )" +
                write(1581, "shard=eu") + R"(, {"at": 1858.811, "do": "resume", "server": 3})",
            221, 4, R"({"jointConsensus": true})");
    }
    void actReplacementFromSnapshot() {
        act(write(392, "ver=1") + R"(, {"at": 550, "do": "stop", "server": 1},
               {"at": 712, "do": "snapshot", "server": 3},
               {"at": 885, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"}, )" +
                write(924, "ver=2"),
            147, 3, R"({"jointConsensus": true, "snapshots": {"everyEntries": 0, "chunkBytes": 1000}})");
    }
};

TEST_F(CombinedScenes, TwoRefusalsForOneReasonAreOneStep) {
    actWriteThatOutlivesSplit();
    EXPECT_TRUE(stepWith("gets no vote from S4").text.ends_with("S2 is refused for the same reason."));
    EXPECT_FALSE(has(texts(), "S2 gets no vote"));
}

TEST_F(CombinedScenes, FewWordsForARefusalNameTheOneVoter) {
    actWriteThatOutlivesSplit();
    EXPECT_TRUE(has(textsOfGif(), "S1 lacks seat=12, so S4 denies its vote in term 3."));
}

TEST_F(CombinedScenes, AVideoKeepsTheWaitOfAnOldEntryAndItsEnd) {
    actWriteThatOutlivesSplit();
    expectEverywhere("its commit waits for a new entry");
    expectEverywhere("So the unanswered seat=12 was not lost.");
}

TEST_F(CombinedScenes, AStoppedServerIsNotCountedForASmallSide) {
    actWriteThatOutlivesSplit();
    EXPECT_TRUE(has(wordsOfSlides(), "no majority, 1 of 4 running"));
}

TEST_F(CombinedScenes, AVideoSaysThatAMajorityHasShrunk) {
    actRemovalAndPause();
    expectEverywhere("A majority is now 2 of 3");
}

TEST_F(CombinedScenes, ACatchUpNamesNoTermThatIsOverInItsPicture) {
    actRemovalAndPause();
    expectEverywhere("hears of a higher term, and steps down.");
}

TEST_F(CombinedScenes, ASnapshotOnItsWayKeepsItsPanel) {
    actReplacementFromSnapshot();
    EXPECT_TRUE(std::ranges::any_of(texts(StepsFor::figure),
                                    [](const std::string& each) { return each.ends_with("and sends its snapshot."); }));
}

TEST_F(CombinedScenes, TheRefusalBeforeASnapshotGivesWayToAWrite) {
    actReplacementFromSnapshot();
    expectEverywhere("Writes go on during the change.");
    EXPECT_FALSE(has(textsOfGif(), "tries an earlier index"));
}

TEST_F(CombinedScenes, ASecondChangeDoesNotSeemToHaveARuleOfItsOwn) {
    act(R"({"at": 357, "do": "stop", "server": 1},
           {"at": 496, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "method": "joint"},
           {"at": 788, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"},
           {"at": 956, "do": "stop", "server": 3})",
        160, 3, R"({"jointConsensus": true})");
    EXPECT_FALSE(stepWith("remove S1").text.contains("needs an old and a new majority"));
}

TEST_F(CombinedScenes, AReadMissesASwapThatOnlyACrashedLeaderApplied) {
    act(write(250, "x=1") + ", " + write(400, "cas x 1 2") + R"(, {"at": 428, "do": "stop", "server": 3},
            {"at": 440, "do": "read", "server": 1, "key": "x", "mode": "local"})",
        50);
    EXPECT_TRUE(has(texts(), "That is out of date: x was already 2")) << raft::listOf(texts(), "\n");
}

TEST_F(CombinedScenes, AVideoThatIsShortOfTimeKeepsAStaleRead) {
    act(write(504, "seat=free") + R"(, {"at": 693, "do": "partition", "groups": [[2]]}, )" +
            write(767, "cas seat free ann") +
            R"(, {"at": 865, "do": "read", "key": "seat", "server": 2, "mode": "local"}, )" +
            write(1007, "cas seat free bob") + R"(, {"at": 1140, "do": "healAll"})",
        133);
    expectEverywhere("A client reads seat=free from S2. That is out of date");
    expectEverywhere("This is a local read");
    expectEverywhere("so seat is now “ann”");
    EXPECT_TRUE(has(texts(), "Before that, S2 has lost term 4, because it lacks"));
}

TEST_F(CombinedScenes, AConfigurationOnItsWayCanStillElectALeader) {
    act(write(293, "job=7") + R"(, {"at": 658.433, "do": "stop", "server": 4},
            {"at": 798.082, "do": "changeConfiguration", "voters": [1, 2, 3], "method": "joint"},
            {"at": 830.189, "do": "stop", "server": 3}, )" +
            write(1149, "job=8"),
        169, 4, R"({"jointConsensus": true})");
    EXPECT_FALSE(has(texts(), "nobody can be elected"));
    expectEverywhere("A majority of the new voters is enough, even before the change is committed.");
    EXPECT_TRUE(has(textsOfGif(), "appends the new configuration"));
}

TEST_F(CombinedScenes, MessagesThatWaitedDoNotSeemToCrossACut) {
    act(R"({"at": 300, "do": "pause", "server": 3}, )" + write(800, "x=2") +
            R"(, {"at": 1000, "do": "partition", "groups": [[3]]}, {"at": 1100, "do": "resume", "server": 3})",
        140);
    expectEverywhere("messages from before the cut wait in its queue");
    expectEverywhere("still believes that it leads term 1.");
    expectEverywhere("The news was in its queue, from before the cut.");
    const scene::VideoScript video = gif();
    std::size_t waiting = 0;
    for (std::size_t frame = 0; frame < video.frames.size(); ++frame) {
        const raft::Cluster then = history().stateAfter(video.frames[frame].events);
        if (then.findHost(3)->paused || !then.network().hasCuts())
            continue;
        const scene::StageFacts facts = factsOf(video, frame);
        for (const scene::MessageFact& each : facts.messages) {
            if (const raft::InFlight* flight = then.findMessage(each.id); flight && flight->arrived) {
                EXPECT_GT(each.queued, 0U) << frame;
                EXPECT_FALSE(std::ranges::contains(facts.messages, each.from, &scene::MessageFact::to)) << frame;
                ++waiting;
            }
        }
    }
    EXPECT_GT(waiting, 0U);
}

TEST_F(CombinedScenes, ALeaderThatWakesBehindACutIsNotCutOffFromALeader) {
    act(R"({"at": 300, "do": "partition", "groups": [[3]]}, {"at": 310, "do": "pause", "server": 3}, )" +
            write(800, "x=2") + R"(, {"at": 1100, "do": "resume", "server": 3})",
        110);
    EXPECT_TRUE(has(texts(), "is cut off, and so still believes that it leads."));
    EXPECT_TRUE(has(texts(), "The paused S3 still believes that it leads."));
}

TEST_F(CombinedScenes, AKeyThatASnapshotLacksIsSaidToStayDeleted) {
    act(write(345, "token=abc") + R"(, {"at": 544, "do": "stop", "server": 4}, )" + write(685, "del token") +
            R"(, {"at": 876, "do": "snapshot", "server": 3}, {"at": 1012, "do": "restart", "server": 4},
                 {"at": 1211, "do": "transfer", "to": 4})",
        190, 4, R"({"leadershipTransfer": true, "snapshots": {"everyEntries": 0, "chunkBytes": 1000}})");
    expectEverywhere("The snapshot has no token, so that key stays deleted.");
    EXPECT_TRUE(has(texts(), "S4 leads term 2, and token is deleted."));
}

TEST_F(CombinedScenes, AKeyThatWasSetAgainIsNotSaidToStayDeleted) {
    act(R"({"at": 300, "do": "stop", "server": 1}, )" + write(350, "del token") + ", " + write(450, "token=new") +
            R"(, {"at": 600, "do": "snapshot", "server": 3}, {"at": 700, "do": "restart", "server": 1})",
        110, 3, R"({"snapshots": {"everyEntries": 0, "chunkBytes": 1000}})");
    EXPECT_TRUE(has(texts(), "installs the snapshot"));
    EXPECT_FALSE(has(texts(), "deleted"));
}

TEST_F(CombinedScenes, AReadThatEndsUnansweredDoesNotSplitARepair) {
    act(write(583, "grade=B") + R"(, {"at": 754.355, "do": "partition", "groups": [[3, 4]]}, )" +
            write(990, "grade=A") +
            R"(, {"at": 1275.771, "do": "read", "key": "grade", "server": 3, "mode": "log"},
                 {"at": 1516.697, "do": "healAll"})",
        380, 5);
    const std::string repair = stepWith("gets no value").text;
    EXPECT_TRUE(repair.contains("S3 and S4 have caught up.")) << repair;
    EXPECT_EQ(repair.find("deleted"), repair.rfind("deleted")) << repair;
}

TEST_F(CombinedScenes, AWinnerSaysWhatARemovalHasGained) {
    actRemovalAndPause();
    EXPECT_TRUE(stepWith("wins term 3").text.contains("Without the change of members, 2 of 4 would be too few."));
}

TEST_F(CombinedScenes, ASwapThatFailsNeedsNoPanelForItsValues) {
    act(write(342, "lock=free") + R"(, {"at": 523.319, "do": "partition", "groups": [[3, 4]]},
            {"do": "submit", "server": 3, "command": "cas lock free alice"}, )" +
            write(1080, "cas lock free bob") + R"(, {"at": 1299.8, "do": "healAll"}, )" +
            write(1673, "cas lock free alice"),
        432, 5);
    EXPECT_TRUE(texts(StepsFor::figure).back().contains("fails and changes nothing"));
    expectEverywhere("because of a conflict");
}

TEST_F(CombinedScenes, TheKeyOfASlideNamesANarrowSnapshot) {
    actReplacementFromSnapshot();
    EXPECT_TRUE(std::ranges::contains(wordsOfSlides(), "snapshot"));
}

TEST_F(CombinedScenes, AFigureNamesNoValueBesideAServerWithTheOldOne) {
    act(write(300, "owner=al") + R"(, {"at": 450, "do": "pause", "server": 3}, )" + write(1000, "cas owner al bob") +
            R"(, {"at": 1200, "do": "resume", "server": 3}, {"do": "read", "server": 3, "key": "owner", "mode": "log"})",
        190);
    const ExportedStep last = steps(StepsFor::figure).back();
    ASSERT_TRUE(last.text.contains("owner is “bob”")) << last.text;
    const raft::Cluster then = history().stateAfter(last.moment.events);
    EXPECT_EQ(then.server(3).lastApplied, then.committed().lastIndex());
}

TEST_F(CombinedScenes, AHandoverIsNeverShownWithTwoLeaders) {
    open(raft::readScenario(R"({"format": "raftarium", "version": "1.5", "ends": {"main": 80},
        "cluster": {"seed": 1, "servers": 3, "options": {"leadershipTransfer": true}},
        "actions": [{"at": 350, "do": "submit", "server": 2, "command": "a=1"}, {"at": 631, "do": "transfer", "to": 1}]})")
             .value());
    const auto hasTwoLeaders = [](const raft::Cluster& cluster) {
        return cluster.server(1).role == raft::Role::leader && cluster.server(2).role == raft::Role::leader;
    };
    ASSERT_TRUE(hasTwoLeaders(history().stateAfter(62)));
    expectEverywhere("S2 hears of that term a moment later, and steps down.");
    EXPECT_TRUE(textsWhile(hasTwoLeaders).empty());
    for (const ExportedStep& step : steps())
        EXPECT_FALSE(hasTwoLeaders(history().stateAfter(step.moment.events))) << step.text;
}

TEST_F(CombinedScenes, NobodyHasMissedAWriteThatIsStuckBehindACut) {
    actRestartBesideStuckWrite();
    EXPECT_TRUE(has(texts(), "S5 restarts. It has missed v=1. "));
}

TEST_F(CombinedScenes, AFigureNotesALongWaitTwice) {
    actRestartBesideStuckWrite();
    const auto isWait = [](const std::string& each) { return each.starts_with("waiting"); };
    EXPECT_EQ(std::ranges::count_if(wordsOfFigure(), isWait), 2);
}

TEST_F(CombinedScenes, ASplitNamesTheServerThatTheLargerSideLacks) {
    actSplitDuringMaintenance();
    EXPECT_TRUE(has(texts(), "Without S5, the other side has no majority either."));
    expectEverywhere("Without S5, ");
}

TEST_F(CombinedScenes, AVideoSaysWhyACandidateCannotWin) {
    actSplitDuringMaintenance();
    EXPECT_TRUE(has(textsOfGif(), "S1 asks for votes, but reaches no majority."));
}

TEST_F(CombinedScenes, TheTagOfALostWriteIsClearOfTheRowAbove) {
    actSplitDuringMaintenance();
    const std::vector<scene::Rect> tags = placesInFigure("was seat=Ann");
    ASSERT_EQ(tags.size(), 2U);
    for (const scene::Rect& command : placesInFigure("seat=Bob")) {
        for (const scene::Rect& tag : tags)
            EXPECT_FALSE(command.y < tag.y && command.intersects(tag.grown(8)));
    }
}

TEST_F(CombinedScenes, ALegendHasTheLongTagOfItsFigure) {
    actSplitDuringMaintenance("account");
    const Texts words = wordsOfFigure();
    EXPECT_EQ(std::ranges::count(words, "was account=Ann"), 3);
    EXPECT_FALSE(has(words, "was term"));
}

TEST_F(CombinedScenes, AReadAtAReplacedLeaderKeepsItsCheck) {
    actReadsAfterPause();
    expectEverywhere("S3 first asks a majority whether it still leads.");
    expectEverywhere("That is better than the outdated “ann”.");
    EXPECT_FALSE(has(texts(), "S1 first asks a majority"));
    EXPECT_FALSE(has(texts(), "Nothing that was committed is lost."));
}

TEST_F(CombinedScenes, NoMessageIsLeftWhileALeaderStepsDownFromItsQueue) {
    actReadsAfterPause();
    const scene::VideoScript video = gif();
    const auto frame =
        std::ranges::find(video.frames, stepWith("steps down").moment.events, &scene::VideoFrame::events);
    ASSERT_NE(frame, video.frames.end());
    for (const scene::MessageFact& message :
         factsOf(video, static_cast<std::size_t>(frame - video.frames.begin())).messages)
        EXPECT_NE(message.shape, scene::MessageShape::appendEntries);
}

TEST_F(CombinedScenes, ARefusalSaysThatAHighTermIsOfNoUse) {
    act(R"({"at": 306.3, "do": "partition", "groups": [[2]]}, )" + write(433, "grade=A") +
            R"(, {"at": 1384.487, "do": "stop", "server": 3}, {"at": 1431, "do": "healAll"}, {"do": "timeout", "server": 2})",
        150);
    EXPECT_TRUE(has(texts(), "Failed elections have raised the term of S2 to 5."));
    expectEverywhere("The high term of S2 spreads, but earns no vote.");
}

TEST_F(CombinedScenes, EqualSnapshotsOfTwoServersAreOneStep) {
    actRepairBySnapshot();
    expectEverywhere("S1 and S2 take snapshots of their state");
}

TEST_F(CombinedScenes, AWriteThatASnapshotReplacesIsCalledLost) {
    actRepairBySnapshot();
    EXPECT_TRUE(has(wordsOfFigure(), "no answer, and lost"));
}

TEST_F(CombinedScenes, AStaleReadNamesTheDeletionThatItMisses) {
    actReadOfDeletedKey();
    expectEverywhere("token was already deleted when the client asked.");
}

TEST_F(CombinedScenes, OneSplitVoteStandsForTheNextInASceneOfReads) {
    actReadOfDeletedKey();
    EXPECT_TRUE(has(texts(), "The votes of term 2 split"));
    EXPECT_FALSE(has(texts(StepsFor::figure), "The votes of term 3 split"));
}

TEST_F(CombinedScenes, APausedLeaderIsNotSaidToLeadAtAHealing) {
    actReadOfDeletedKey();
    EXPECT_FALSE(has(textsOfGif(), "S3 still leads"));
}

TEST_F(CombinedScenes, TheLostRequestsOfALoneServerAreOneArrow) {
    actReadOfDeletedKey();
    EXPECT_TRUE(has(wordsOfSlides(), "×4"));
}

TEST_F(CombinedScenes, AFullFigureStillEndsOnTheLastWrite) {
    act(R"({"at": 282, "do": "stop", "server": 4}, {"at": 351, "do": "stop", "server": 5},
           {"at": 465, "do": "removeServer", "server": 5}, {"at": 637, "do": "removeServer", "server": 4},
           {"at": 832, "do": "stop", "server": 3}, )" +
            write(1359, "exam=5"),
        187, 5, R"({"jointConsensus": true})");
    EXPECT_TRUE(texts(StepsFor::figure).back().contains("exam=5"));
    expectEverywhere("S4 and S5 go down.");
}

TEST_F(CombinedScenes, ValuesLeaveTheirRoomToSeveralChangesOfMembers) {
    act(write(342, "quota=5") + R"(, {"at": 486, "do": "stop", "server": 1}, )" + write(650, "quota=8") +
            R"(, {"at": 810, "do": "snapshot", "server": 3}, {"at": 954, "do": "addServer", "server": 4},
               {"at": 1348, "do": "removeServer", "server": 1})",
        204, 3, R"({"jointConsensus": true, "snapshots": {"everyEntries": 0, "chunkBytes": 1000}})");
    EXPECT_FALSE(has(wordsOfFigure(), "…"));
    EXPECT_TRUE(std::ranges::contains(wordsOfFigure(), "learn") || std::ranges::contains(wordsOfFigure(), "learner"));
    EXPECT_TRUE(has(texts(), "S4 has caught up, from a snapshot"));
    EXPECT_FALSE(has(texts(), "still lacks what came after it"));
}

TEST_F(CombinedScenes, AVideoSaysHowAServerHasLearntOfATerm) {
    act(write(590, "room=12") + R"(, {"at": 693.536, "do": "partition", "groups": [[1]]}, )" + write(777, "room=47") +
            R"(, {"at": 1436.73, "do": "stop", "server": 3}, {"at": 1483.212, "do": "healAll"})",
        170);
    EXPECT_TRUE(has(textsOfGif(), "S2 has asked for votes without success, and now knows of term 5."))
        << raft::listOf(textsOfGif(), "\n");
    EXPECT_TRUE(has(textsOfGif(), "Each attempt raises its term."));
}

TEST_F(CombinedScenes, ALocalReadIsSeenWithoutMessages) {
    act(write(300, "plan=free") + R"(, {"at": 400, "do": "pause", "server": 3}, )" + write(900, "plan=pro") +
            R"(, {"at": 1000, "do": "resume", "server": 3}, {"do": "read", "key": "plan", "server": 3, "mode": "local"})",
        190, 5);
    const scene::VideoScript video = gif();
    std::size_t seen = 0;
    for (std::size_t i = 0; i < video.frames.size(); ++i) {
        if (!video.texts.at(video.frames[i].text - 1).main.contains("A client reads"))
            continue;
        ++seen;
        EXPECT_TRUE(factsOf(video, i).messages.empty()) << i;
    }
    EXPECT_GT(seen, 0U);
}

TEST_F(CombinedScenes, ASlowWriteIsComparedWithTheOneBefore) {
    act(R"({"at": 434, "do": "stop", "server": 1}, )" + write(640, "cart=1") +
            R"(, {"at": 936, "do": "disk", "server": 2, "state": "slow"}, )" + write(1093, "cart=2"),
        170, 4);
    expectEverywhere(" ms instead of ");
}

TEST_F(CombinedScenes, AFullDiskIsNamedOnceInItsStep) {
    act(R"({"at": 300, "do": "stop", "server": 1}, {"at": 350, "do": "disk", "server": 2, "state": "full"}, )" +
            write(400, "v=2"),
        50);
    EXPECT_TRUE(stepWith("so it can store no more entries").text.ends_with("it cannot commit."));
    expectEverywhere("S1 is down, and the disk of S2 is full.");
}

TEST_F(CombinedScenes, AVideoKeepsTheDeletionAtALeaderThatWakes) {
    actSwapsAfterPause();
    expectEverywhere("deletes “cas lock free amy” because of a conflict, and takes “cas lock free bob”.");
}

TEST_F(CombinedScenes, AnOldValueBesideACatchUpIsExplained) {
    actSwapsAfterPause();
    EXPECT_TRUE(stepWith("steps down").text.ends_with("Its value follows when it hears of the commit."));
}

TEST_F(CombinedScenes, ACompareAndSetIsQuotedOnceInItsStep) {
    actSwapsAfterPause();
    EXPECT_TRUE(has(texts(), "and it is committed. The compare-and-set succeeds, so lock is now “bob”."));
}

TEST_F(CombinedScenes, AFullVideoKeepsTheFallOfTheOnlyLeader) {
    actTwoCutsAroundRemoval();
    EXPECT_TRUE(has(textsOfGif(), "A higher term has deposed S3.")) << raft::listOf(textsOfGif(), "\n");
    expectEverywhere("db=east is committed.");
}

TEST_F(CombinedScenes, ARepeatedFailureDoesNotFollowTheLastCommit) {
    actTwoCutsAroundRemoval();
    EXPECT_TRUE(texts().back().contains("A client sends db=west"));
}

TEST_F(CombinedScenes, AnElectionDoesNotPlayUnderTheFailureOfAnother) {
    act(write(338, "price=20") + R"(, {"at": 541.455, "do": "partition", "groups": [[5]]},
           {"at": 651.305, "do": "pause", "server": 3}, )" +
            write(1035, "price=25"),
        180, 5);
    const auto texts = textsWhile([](const raft::Cluster& cluster) {
        return cluster.server(1).role == raft::Role::candidate && cluster.server(5).role == raft::Role::candidate;
    });
    EXPECT_EQ(texts, std::set<std::string>{"S1 times out, and asks for votes."});
}

TEST_F(CombinedScenes, AnAuthorsWordsReplaceTheRequestForAChange) {
    actRemovalAndPause();
    raft::Scenario captioned = run_;
    captioned.bookmarks = {{"main", stepWith("asks to remove S4").moment.events, "We drop the dead S4."}};
    open(raft::withStory(captioned, {true}));
    EXPECT_TRUE(has(textsOfGif(), "We drop the dead S4."));
    EXPECT_FALSE(has(textsOfGif(), "asks to remove"));
}

TEST_F(CombinedScenes, NoRequestForAVoteWaitsOnceItsSenderLeads) {
    actSwapsAfterPause();
    const scene::VideoScript video = gif();
    std::size_t seen = 0;
    for (std::size_t i = 0; i < video.frames.size(); i += 5) {
        if (history().stateAfter(video.frames[i].events).server(1).role != raft::Role::leader)
            continue;
        ++seen;
        EXPECT_FALSE(std::ranges::contains(factsOf(video, i).messages, scene::MessageShape::requestVote,
                                           &scene::MessageFact::shape))
            << i;
    }
    EXPECT_GT(seen, 0U);
}

TEST_F(CombinedScenes, AValueThatIsAheadOfTheLeadersIsNotSaidToFollow) {
    act(write(406, "lock=free") + R"(, {"at": 598.037, "do": "partition", "groups": [[1]]}, )" +
            write(741, "cas lock free ann") +
            R"(, {"at": 1104.208, "do": "stop", "server": 3}, {"at": 1284.184, "do": "healAll"}, )" +
            write(2054, "cas lock free bob"),
        206);
    EXPECT_FALSE(stepWith("has caught up").text.contains("Its value follows"));
}

TEST_F(CombinedScenes, TheLastEntryOfAReplacementNamesAllVoters) {
    act(R"({"at": 300, "do": "stop", "server": 1},
           {"at": 400, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"})",
        120, 3, R"({"jointConsensus": true})");
    EXPECT_FALSE(has(texts(), "now counts as a voter"));
    EXPECT_TRUE(has(texts(), "From now on, a majority of S2, S3 and S4 is enough.")) << raft::listOf(texts(), "\n");
}

} // namespace raftarium
