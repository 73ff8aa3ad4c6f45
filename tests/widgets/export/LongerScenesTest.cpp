// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Names.h"
#include "tests/widgets/export/ActedScenes.h"

// A scene with several parts is titled by all of them, and nothing changes in its pictures without a word.

namespace raftarium {

class LongerScenes : public ActedScenes {
protected:
    void actServerThatRejoins() {
        act(R"({"at": 306.788, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"},
               {"at": 550.183, "do": "submit", "server": 3, "command": "quiz=Mon"},
               {"at": 790.017, "do": "addServer", "server": 1, "voting": true}, {"at": 1094, "do": "stop", "server": 2},
               {"at": 1191, "do": "submit", "server": 4, "command": "quiz=Fri"})",
            232, 4, R"({"jointConsensus": true})");
    }
    void actPausedLastCopy() {
        act(R"({"at": 402.738, "do": "stop", "server": 1}, )" + write(486, "lock=ana") +
                R"(, {"at": 698.642, "do": "pause", "server": 2}, {"at": 783.317, "do": "stop", "server": 3},
               {"do": "restart", "server": 1}, {"at": 2345.851, "do": "resume", "server": 2})",
            136);
    }
    void actStuckRemoval() {
        act(R"({"at": 300, "do": "stop", "server": 1}, {"at": 400, "do": "pause", "server": 2}, )" +
                write(500, "quota=20") +
                R"(, {"at": 600, "do": "changeConfiguration", "voters": [2, 3, 4], "method": "joint"},
               {"at": 700, "do": "resume", "server": 2})",
            160, 4, R"({"jointConsensus": true})");
    }
    void actShutdownBesidePause() {
        act(R"({"event": 27, "time": 404707, "do": "pause", "server": 1},
           {"event": 32, "time": 446750, "do": "submit", "server": "leader", "command": "set cfg v2"},
           {"event": 45, "time": 538213, "do": "setOptions", "leadershipTransfer": true},
           {"event": 46, "time": 538213, "do": "transfer", "to": 2},
           {"event": 69, "time": 738479, "do": "stop", "server": 3},
           {"event": 90, "time": 1076736, "do": "submit", "server": "leader", "command": "set cfg v3"},
           {"event": 108, "time": 1321612, "do": "resume", "server": 1})",
            181, 3);
    }
    static std::set<raft::ServerId> sendersIn(const std::vector<scene::FigureArrow>& arrows) {
        std::set<raft::ServerId> senders;
        for (const scene::FigureArrow& each : arrows)
            senders.insert(each.message.message->from);
        return senders;
    }
    /// The upright boxes that are drawn for a thing.
    static int pauseBarsOn(const scene::Sheet& sheet, const scene::Id& id) {
        int bars = 0;
        for (const scene::Layer& layer : sheet.parts.front().picture.layers) {
            for (const scene::Primitive& each : layer.primitives) {
                const auto* box = std::get_if<scene::Box>(&each.shape);
                bars += box && each.id == id && box->rect.height > 3 * box->rect.width ? 1 : 0;
            }
        }
        return bars;
    }
};

TEST_F(LongerScenes, ATitleDoesNotNameWhatHappensOnlyOnTheWay) {
    actServerThatRejoins();
    EXPECT_EQ(source_->title(), "Raft, step by step: 2 changes of members and a stopped server");
    actPausedLastCopy();
    EXPECT_EQ(source_->title(), "Raft, step by step: 2 stops and a pause");
}

TEST_F(LongerScenes, AShortVideoKeepsEveryCommandOfItsAuthor) {
    actServerThatRejoins();
    for (const char* command : {"quiz=Mon is committed", "quiz=Fri is committed"})
        EXPECT_TRUE(has(textsOfGif(), command)) << raft::listOf(textsOfGif(), "\n");
}

TEST_F(LongerScenes, TheRoutineOfJointConsensusGivesWayToOtherActions) {
    actServerThatRejoins();
    EXPECT_FALSE(has(texts(), "appends the new")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "Once S1 has caught up, a joint configuration"));
}

TEST_F(LongerScenes, ElectionsAreNotCountedIfEarlierOnesHaveFailedUncounted) {
    actPausedLastCopy();
    EXPECT_TRUE(has(texts(), "In the end, S2 wins")) << raft::listOf(texts(), "\n");
}

TEST_F(LongerScenes, ACatchUpAtTheEndSaysWhatHasSurvived) {
    actPausedLastCopy();
    EXPECT_EQ(texts().back(),
              "S1 has caught up: it got lock=ana. The entry comes from the new leader S2, but keeps its "
              "term 1. Nothing that was committed is lost.");
}

TEST_F(LongerScenes, MessagesForAPausedServerAreSeenToWait) {
    actPausedLastCopy();
    const scene::VideoScript video = gif();
    std::size_t waiting = 0;
    for (std::size_t frame = 0; frame < video.frames.size(); frame += 6) {
        const scene::StageFacts facts = factsOf(video, frame);
        const auto queued =
            std::ranges::find_if(facts.messages, [](const scene::MessageFact& each) { return each.queued > 0; });
        if (queued == facts.messages.end())
            continue;
        ++waiting;
        EXPECT_EQ(pauseBarsOn(source_->frame(video, frame, source_->look({960, 540}, {scene::Part::stage})),
                              scene::messageId(queued->id)),
                  2)
            << frame;
    }
    EXPECT_GT(waiting, 0U);
}

TEST_F(LongerScenes, AChangeThatIsStuckSaysSo) {
    actStuckRemoval();
    EXPECT_TRUE(has(texts(), "cannot commit the change."));
}

TEST_F(LongerScenes, BesideACommitBothMajoritiesAreCountedForThatEntry) {
    actStuckRemoval();
    static_cast<void>(source_->picture(stepWith("quota=20 is committed").moment,
                                       source_->look({960, 540}, {scene::Part::stage}), true));
    const scene::JointFact joint = scene::factsOf(source_->maker().frame()).joint.value();
    EXPECT_EQ(joint.index, 1U);
    EXPECT_EQ(std::ranges::count(joint.old, scene::Answer::granted, &scene::VoteFact::answer), 3);
}

TEST_F(LongerScenes, AnEntryFromALeaderThatHasRestartedSinceIsTold) {
    act(R"({"at": 351.52, "do": "stop", "server": 1}, {"do": "stop", "server": 2},
           {"do": "submit", "server": 3, "command": "grade=A"}, {"at": 488.258, "do": "stop", "server": 3},
           {"at": 492.993, "do": "restart", "server": 1}, {"do": "restart", "server": 3})",
        57);
    EXPECT_TRUE(has(texts(), "S1 gets grade=A from a message that S3 sent before it stopped."));
}

TEST_F(LongerScenes, ANarrowPanelSaysWhyALargeSideHasNoMajority) {
    act(write(300, "room=101") + R"(, {"at": 400, "do": "partition", "groups": [[3], [1, 2, 4, 5]]},
           {"at": 900, "do": "stop", "server": 4}, {"do": "stop", "server": 5}, )" +
            write(1000, "room=204") + R"(, {"at": 1200, "do": "healAll"})",
        330, 5);
    EXPECT_TRUE(has(wordsOfFigure(), "only 2 running"));
    EXPECT_FALSE(std::ranges::any_of(wordsOfFigure(),
                                     [](const std::string& each) { return each.ends_with("S5: no majority"); }));
}

TEST_F(LongerScenes, EntriesWithOneCommandAreToldApartByTheirTerms) {
    act(R"({"at": 392, "do": "stop", "server": 2}, {"do": "stop", "server": 1},
           {"do": "submit", "server": 3, "command": "job=7"}, {"at": 594, "do": "stop", "server": 3},
           {"at": 640, "do": "restart", "server": 2}, {"do": "restart", "server": 1}, {"do": "timeout", "server": 2}, )" +
            write(800, "job=7") + R"(, {"at": 1100, "do": "restart", "server": 3})",
        110);
    for (const char* words : {"has the index of the first try", "and lacks job=7 of term 2.",
                              "It has deleted job=7 of term 1 because of a conflict."})
        EXPECT_TRUE(has(texts(), words)) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(wordsOfFigure(), "was 1"));
}

TEST_F(LongerScenes, ARemovedServerNeitherCountsNorChangesTheEnd) {
    act(R"({"at": 252.868, "do": "submit", "server": "leader", "command": "set owner ana"},
           {"at": 357.383, "do": "setOptions", "jointConsensus": true},
           {"at": 357.383, "do": "changeConfiguration", "voters": [1, 2, 3], "learners": [], "method": "joint"},
           {"at": 578.614, "do": "stop", "server": 1},
           {"at": 578.614, "do": "stop", "server": 2},
           {"at": 1167.47, "do": "restart", "server": 1},
           {"at": 1326, "do": "submit", "server": "leader", "command": "set owner bo"})",
        141, 4);
    EXPECT_TRUE(has({stepWith("S1 and S2 go down").text}, "S4 is removed, and does not count."));
    EXPECT_TRUE(has({texts().back()}, "owner=bo to S3, and it is committed.")) << texts().back();
    static_cast<void>(
        source_->picture(stepWith("cannot win").moment, source_->look({960, 540}, {scene::Part::stage}), true));
    EXPECT_FALSE(scene::factsOf(source_->maker().frame()).joint) << "only the removed server is still in that phase";
    EXPECT_EQ(source_->title(), "Raft, step by step: a change of members and 2 stops");
}

TEST_F(LongerScenes, AShortVideoShowsTheRepairAndKeepsAFewWordsOfReasons) {
    act(R"({"at": 262.799, "do": "partition", "groups": [[1, 4, 5], [2, 3]]},
           {"at": 510.244, "do": "submit", "server": "leader", "command": "set room 101"},
           {"at": 689.664, "do": "submit", "server": 3, "command": "set room 202"},
           {"at": 838.919, "do": "stop", "server": 5},
           {"at": 910.469, "do": "healAll"})",
        230, 5);
    for (const char* words : {"S3 has no majority.", "S3 still acts as leader.", "A majority is back."})
        EXPECT_TRUE(has(textsOfGif(), words)) << raft::listOf(textsOfGif(), "\n");
    const auto isRepair = [](const raft::Cluster& then) {
        return std::ranges::any_of(then.inFlight(), [](const raft::InFlight& each) {
            return each.message->term == 3 && !raft::story::commandsIn(*each.message).empty();
        });
    };
    EXPECT_TRUE(textsWhile(isRepair).contains("S4 tries earlier entries until S2 and S3 accept."));
}

TEST_F(LongerScenes, AHandoverBeforeAPartitionIsOnlyHowTheSceneBegins) {
    act(R"({"at": 211.779, "do": "submit", "server": "leader", "command": "set zone east"},
           {"at": 331.876, "do": "setOptions", "leadershipTransfer": true},
           {"at": 331.876, "do": "transfer", "to": 1},
           {"at": 362.992, "do": "partition", "groups": [[3, 4]]},
           {"at": 461.64, "do": "submit", "server": "leader", "command": "set zone west"},
           {"at": 854.312, "do": "healAll"})",
        218, 5);
    EXPECT_EQ(source_->title(),
              "Raft, step by step: a handover, a partition and a returning server that unseats the leader");
    EXPECT_FALSE(has({texts().back()}, "lacks")) << "its picture has equal logs";
}

TEST_F(LongerScenes, ATimeoutIsEarlyEvenIfTheLeaderStepsDownInALaterStep) {
    act(R"({"at": 346.291, "do": "stop", "server": 2},
           {"at": 346.291, "do": "submit", "server": "leader", "command": "set seat Ana"},
           {"at": 547.08, "do": "timeout", "server": 1},
           {"at": 878.082, "do": "submit", "server": "leader", "command": "set seat Ben"},
           {"at": 1066.332, "do": "restart", "server": 2})",
        135, 3);
    EXPECT_TRUE(has(texts(), "runs out early. S1 asks for votes")) << raft::listOf(texts(), "\n");
}

TEST_F(LongerScenes, AChangeOfOneVoterSaysThatItCountsBeforeItsCommit) {
    act(R"({"event": 62, "time": 559767, "do": "submit", "server": "leader", "command": "set quiz open"},
           {"event": 104, "time": 799205, "do": "stop", "server": 1},
           {"event": 128, "time": 990229, "do": "pause", "server": 2},
           {"event": 143, "time": 1132486, "do": "submit", "server": "leader", "command": "set quiz closed"},
           {"event": 183, "time": 1469688, "do": "setOptions", "singleServerChanges": true},
           {"event": 184, "time": 1469688, "do": "removeServer", "server": 1})",
        226, 4);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "at once, so a majority is now 2 of 3. quiz=closed is committed."));
        EXPECT_FALSE(has(told, "A majority is now"));
    }
}

TEST_F(LongerScenes, SeveralOldLeadersShareTheirSentences) {
    act(R"({"event": 89, "time": 607078, "do": "partition", "groups": [[3]]},
           {"event": 90, "time": 607078, "do": "submit", "server": "leader", "command": "set seat Ann"},
           {"event": 231, "time": 1247791, "do": "partition", "groups": [[1], [2, 4, 5], [3]]},
           {"event": 232, "time": 1247791, "do": "submit", "server": "leader", "command": "set seat Bob"},
           {"event": 460, "time": 1944247, "do": "submit", "server": "leader", "command": "set seat Cy"},
           {"event": 581, "time": 2265150, "do": "healAll"})",
        677, 5);
    EXPECT_TRUE(has(texts(), "S1 and S3 have not heard of term 3, and still act as leaders."));
    EXPECT_TRUE(has(textsOfGif(), "act as leaders."));
    EXPECT_TRUE(has(texts(), "S1 and S3 hear of a higher term, and step down."));
}

TEST_F(LongerScenes, APriorityIsAStepAndTheSubject) {
    act(R"({"event": 29, "time": 289048, "do": "setOptions", "electionPriority": true},
           {"event": 30, "time": 289048, "do": "setPriority", "server": 1, "priority": 10},
           {"event": 45, "time": 353410, "do": "stop", "server": 1},
           {"event": 55, "time": 424311, "do": "submit", "server": "leader", "command": "set zone west"},
           {"event": 92, "time": 582206, "do": "restart", "server": 1},
           {"event": 136, "time": 799456, "do": "stop", "server": 3})",
        160, 5);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()})
        EXPECT_TRUE(has(told, "S1 gets the priority 10 in elections."));
    EXPECT_EQ(source_->title(), "Priorities in elections");
}

TEST_F(LongerScenes, AnEntryThatNothingReplacesIsSaidToStay) {
    act(R"({"event": 28, "time": 406073, "do": "submit", "server": "leader", "command": "set seat ann"},
           {"event": 50, "time": 543532, "do": "partition", "groups": [[3]]},
           {"event": 51, "time": 543532, "do": "submit", "server": "leader", "command": "set seat bob"},
           {"event": 77, "time": 770113, "do": "healAll"},
           {"event": 90, "time": 847584, "do": "stop", "server": 3},
           {"event": 98, "time": 926044, "do": "restart", "server": 3},
           {"event": 115, "time": 1087081, "do": "submit", "server": "leader", "command": "set seat cy"})",
        138, 3);
    EXPECT_TRUE(has({stepWith("steps down").text}, "keeps seat=bob"));
    EXPECT_TRUE(has({stepWith("S3 restarts").text}, "keeps seat=bob"));
}

TEST_F(LongerScenes, ARestartBehindAPartitionIsToldOnce) {
    act(R"({"event": 21, "time": 244281, "do": "stop", "server": 1},
           {"event": 35, "time": 309332, "do": "submit", "server": "leader", "command": "set song jazz"},
           {"event": 72, "time": 488136, "do": "partition", "groups": [[1, 2]]},
           {"event": 84, "time": 546786, "do": "restart", "server": 1},
           {"event": 157, "time": 936407, "do": "healAll"})",
        216, 5);
    EXPECT_TRUE(has(texts(StepsFor::figure), "S1 restarts. It is still cut off from the leader. S2 asks"));
    EXPECT_EQ(source_->title(), "Raft, step by step: a stopped server and a partition");
}

TEST_F(LongerScenes, ChangesOfTheNetworkInOneMomentAreToldByTheirResult) {
    act(R"({"event": 38, "time": 266356, "do": "submit", "server": "leader", "command": "set dns east"},
           {"event": 95, "time": 406343, "do": "partition", "groups": [[6, 7]]},
           {"event": 96, "time": 406343, "do": "partition", "groups": [[1, 2, 3], [4, 5], [6, 7]]},
           {"event": 97, "time": 406343, "do": "submit", "server": "leader", "command": "set dns west"},
           {"event": 147, "time": 584580, "do": "healAll"},
           {"event": 148, "time": 584580, "do": "partition", "groups": [[1, 2, 3]]},
           {"event": 247, "time": 893296, "do": "submit", "server": "leader", "command": "set dns north"})",
        347, 7);
    EXPECT_FALSE(has(texts(), "cuts off")) << raft::listOf(texts(), "\n");
    EXPECT_TRUE(has(texts(), "The network splits into the groups"));
    EXPECT_TRUE(has(texts(), "joins S4, S5, S6 and S7 on one side."));
}

TEST_F(LongerScenes, ALearnerThatCatchesUpDuringAnOutageIsSaidNotToCount) {
    act(R"({"event": 25, "time": 385803, "do": "submit", "server": "leader", "command": "set replicas 3"},
           {"event": 26, "time": 385803, "do": "stop", "server": 1},
           {"event": 35, "time": 435425, "do": "stop", "server": 2},
           {"event": 42, "time": 537313, "do": "submit", "server": "leader", "command": "set order paid"},
           {"event": 53, "time": 686672, "do": "setOptions", "jointConsensus": true},
           {"event": 54, "time": 686672, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "learners": [], "method": "joint"},
           {"event": 82, "time": 848684, "do": "restart", "server": 2})",
        93, 3);
    EXPECT_TRUE(has({stepWith("S4 has caught up").text}, "The learner S4 does not count."));
}

TEST_F(LongerScenes, EntriesThatHaveWaitedAtPausedServersAreTold) {
    act(R"({"at": 300, "do": "pause", "server": 1},
           {"do": "pause", "server": 2},
           {"at": 320, "do": "submit", "server": 3, "command": "set x 1"},
           {"at": 400, "do": "stop", "server": 3},
           {"at": 450, "do": "resume", "server": 1},
           {"do": "resume", "server": 2})",
        60, 3);
    EXPECT_TRUE(has(texts(), "S1 and S2 are paused."));
    EXPECT_TRUE(has(texts(), "S1 and S2 get x=1 from messages that S3 sent before it stopped."))
        << raft::listOf(texts(), "\n");
}

TEST_F(LongerScenes, ACandidateThatCountsTheOldVotersIsSaidToHaveMissedTheChange) {
    act(R"({"at": 300, "do": "partition", "groups": [[1]]},
           {"at": 310, "do": "changeConfiguration", "voters": [1, 2, 3], "method": "joint"},
           {"at": 400, "do": "stop", "server": 4})",
        230, 4, R"({"jointConsensus": true})");
    EXPECT_TRUE(has(texts(), "at most 1 of 4 votes. It has missed the change of members."));
    EXPECT_EQ(source_->title(), "Raft, step by step: a partition and a change of members")
        << "the shutdown of S4 is no fault";
}

TEST_F(LongerScenes, ALeaderThatCrashesWithAnotherServerLeavesItsClientWaiting) {
    act(R"({"at": 300, "do": "submit", "server": 3, "command": "set x 1"},
           {"at": 302, "do": "stop", "server": 3},
           {"do": "stop", "server": 4},
           {"at": 900, "do": "submit", "server": "leader", "command": "cas x 1 2"})",
        150, 5);
    EXPECT_TRUE(has(texts(), "S3 and S4 crash. S3 had not yet committed x=1. The client gets no answer."));
}

TEST_F(LongerScenes, AHealingIsNotInTimeIfATimeoutFollowsAtOnce) {
    act(R"({"at": 300, "do": "partition", "groups": [[3]]},
           {"at": 435, "do": "healAll"})",
        60, 3);
    EXPECT_FALSE(has(texts(), "in time"));
    EXPECT_TRUE(has(texts(), "its next heartbeat will come too late"));
}

TEST_F(LongerScenes, AnOldEntryOnAMajorityIsSaidToWaitEvenIfANewOneComesSoon) {
    act(R"({"event": 21, "time": 244198, "do": "partition", "groups": [[2, 3]]},
           {"event": 22, "time": 244198, "do": "submit", "server": "leader", "command": "set paid yes"},
           {"event": 37, "time": 303998, "do": "stop", "server": 3},
           {"event": 38, "time": 303998, "do": "healAll"},
           {"event": 39, "time": 303998, "do": "timeout", "server": 2},
           {"event": 57, "time": 351380, "do": "submit", "server": "leader", "command": "set ship yes"})",
        80, 5);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "A majority holds paid=yes, but it is from an earlier term"));
        EXPECT_FALSE(has(told, "it got paid=yes and ship=yes")) << "the last server of that repair is no news";
    }
}

TEST_F(LongerScenes, APanelTellsAsPastThatAMajorityWasMissing) {
    act(R"({"event": 27, "time": 404093, "do": "stop", "server": 1},
           {"event": 28, "time": 404093, "do": "submit", "server": "leader", "command": "set seat ann"},
           {"event": 44, "time": 521466, "do": "stop", "server": 3},
           {"at": 540, "do": "restart", "server": 1}, {"do": "timeout", "server": 1})",
        69, 3);
    EXPECT_TRUE(has(texts(StepsFor::figure), "S3 goes down. For a while, nobody can be elected. S1 restarts."));
}

TEST_F(LongerScenes, AShutdownAfterAHandoverIsNowhereACrash) {
    actShutdownBesidePause();
    EXPECT_EQ(source_->title(), "Raft, step by step: a pause, a handover and a stalled write");
    EXPECT_FALSE(has(texts(), "crash"));
    EXPECT_FALSE(has(texts(), "sent before it stopped")) << "the catch-up names that entry";
}

TEST_F(LongerScenes, AWriteThatALostDiskTakesAlongIsNamed) {
    act(R"({"event": 29, "time": 415160, "do": "submit", "server": "leader", "command": "set bal 100"},
           {"event": 52, "time": 560211, "do": "stop", "server": 1},
           {"event": 60, "time": 646133, "do": "submit", "server": "leader", "command": "set bal 40"},
           {"event": 76, "time": 790852, "do": "stop", "server": 2},
           {"event": 77, "time": 790852, "do": "disk", "server": 2, "state": "lost"},
           {"event": 83, "time": 879314, "do": "stop", "server": 3},
           {"event": 84, "time": 879314, "do": "restart", "server": 1},
           {"event": 85, "time": 1018723, "do": "restart", "server": 2},
           {"event": 90, "time": 1079330, "do": "read", "key": "bal", "server": 1, "mode": "log"})",
        102, 3);
    EXPECT_TRUE(has(texts(), "It loses bal=100 and bal=40, which it had reported as stored."));
    EXPECT_TRUE(has({texts().back()}, "bal=40 was committed, but the read does not return it."));
}

TEST_F(LongerScenes, ASentenceNamesOnlyWhatItsPictureShows) {
    act(R"({"event": 22, "time": 351340, "do": "pause", "server": 3},
           {"event": 40, "time": 685107, "do": "submit", "server": "leader", "command": "set lock new"},
           {"event": 59, "time": 852478, "do": "resume", "server": 3},
           {"event": 60, "time": 852478, "do": "submit", "server": 3, "command": "set lock old"})",
        112, 3);
    EXPECT_FALSE(has(texts(), "index")) << "the ring has none";
    EXPECT_FALSE(has(texts(), "late request")) << "its picture shows the repair";
    EXPECT_TRUE(has(texts(), "and lock is “new”."));
}

TEST_F(LongerScenes, APausedLeaderThatHasMissedNoEntryHearsALateRequest) {
    act(R"({"at": 300, "do": "pause", "server": 3}, {"at": 900, "do": "resume", "server": 3})", 110);
    EXPECT_TRUE(has(texts(), "from a late request for its vote")) << raft::listOf(texts(), "\n");
}

TEST_F(LongerScenes, ShortRowsStandInTheMiddleOfAVideoAndStayThere) {
    settings_.endsOnOutcome = true;
    actShutdownBesidePause();
    const scene::VideoScript video = gif();
    const scene::SheetLook look = source_->videoLook(video, {960, 540}, {scene::Part::stage, scene::Part::sentence});
    std::set<double> edges;
    for (std::size_t frame = 0; frame < video.frames.size(); frame += 12) {
        const scene::Rect stage = source_->frame(video, frame, look).find(scene::Part::stage)->place;
        edges.insert(source_->maker().layout({stage.width, stage.height}).rows.value().lanes.x / stage.width);
    }
    ASSERT_EQ(edges.size(), 1U);
    EXPECT_GT(*edges.begin(), 0.05);
}

TEST_F(LongerScenes, ANewLeaderLearnsOfItsPredecessorsLastCommitWithItsOwn) {
    act(R"({"event": 35, "time": 331334, "do": "submit", "server": "leader", "command": "set seat Ann"},
           {"event": 48, "time": 347156, "do": "stop", "server": 3},
           {"event": 111, "time": 865392, "do": "submit", "server": "leader", "command": "set meal veg"},
           {"event": 156, "time": 1073515, "do": "restart", "server": 3})",
        192, 5);
    EXPECT_TRUE(has(texts(), "The earlier commit of seat=Ann has survived. S5 could confirm it only"));
}

TEST_F(LongerScenes, AShortVideoKeepsAFailedElectionAndACommitButNoStraggler) {
    act(R"({"event": 46, "time": 457842, "do": "submit", "server": "leader", "command": "set door open"},
           {"event": 73, "time": 563389, "do": "partition", "groups": [[1, 2], [3, 4]]},
           {"event": 79, "time": 615298, "do": "submit", "server": "leader", "command": "set door shut"},
           {"event": 142, "time": 1094822, "do": "healAll"},
           {"event": 172, "time": 1394663, "do": "submit", "server": "leader", "command": "set lamp on"})",
        186, 4);
    for (const char* words : {"Each attempt raises its term.", "door=shut and lamp=on are committed."})
        EXPECT_TRUE(has(textsOfGif(), words)) << raft::listOf(textsOfGif(), "\n");
    EXPECT_FALSE(has(texts(), "S2 has caught up"));
    EXPECT_TRUE(has(textsOfGif(), "cannot win term 4."));
    EXPECT_TRUE(has(texts(), "S1 catches up. door=shut and lamp=on are committed."));
}

TEST_F(LongerScenes, ALeaderThatHearsNothingIsTheSubjectAlsoOfAShortVideo) {
    act(R"({"event": 19, "time": 333383, "do": "submit", "server": "leader", "command": "set cfg v1"},
           {"event": 37, "time": 411164, "do": "block", "to": 3},
           {"event": 38, "time": 411164, "do": "submit", "server": "leader", "command": "set cfg v2"},
           {"event": 76, "time": 740964, "do": "stop", "server": 3},
           {"event": 92, "time": 1169940, "do": "submit", "server": "leader", "command": "set lock a"})",
        101, 3);
    EXPECT_EQ(source_->title(), "A server that can send, but not receive");
    EXPECT_TRUE(has(textsOfGif(), "The followers still get heartbeats"));
}

TEST_F(LongerScenes, BesideAPlannedShutdownNoStopIsCalledACrash) {
    act(R"({"event": 45, "time": 385119, "do": "stop", "server": 5},
           {"event": 59, "time": 450660, "do": "submit", "server": "leader", "command": "set rev 7"},
           {"event": 90, "time": 586187, "do": "setOptions", "leadershipTransfer": true},
           {"event": 91, "time": 586187, "do": "transfer", "to": 1},
           {"event": 152, "time": 880757, "do": "stop", "server": 3},
           {"event": 162, "time": 951405, "do": "submit", "server": "leader", "command": "set rev 8"},
           {"event": 194, "time": 1121165, "do": "restart", "server": 5})",
        241, 5);
    EXPECT_TRUE(has(texts(), "S5 goes down."));
    EXPECT_TRUE(has(texts(), "S3 is shut down."));
}

TEST_F(LongerScenes, ARestartThatIsTheSubjectSaysWhatTheDiskHasKept) {
    act(R"({"event": 22, "time": 353335, "do": "submit", "server": "leader", "command": "set x 4"},
           {"event": 41, "time": 456453, "do": "submit", "server": "leader", "command": "set y 5"},
           {"event": 66, "time": 638368, "do": "stop", "server": 1},
           {"event": 73, "time": 696142, "do": "partition", "groups": [[1]]},
           {"event": 78, "time": 751188, "do": "restart", "server": 1},
           {"event": 83, "time": 795357, "do": "healAll"})",
        107, 3);
    EXPECT_TRUE(has(texts(), "S1 restarts. Its disk has kept term, vote and log, but not its commit index."));
}

TEST_F(LongerScenes, ACommitShowsNoAnswerOfAServerThatHasCrashedSince) {
    act(R"({"event": 41, "time": 349409, "do": "stop", "server": 1},
           {"event": 42, "time": 349409, "do": "stop", "server": 5},
           {"event": 43, "time": 349409, "do": "stop", "server": 4},
           {"event": 56, "time": 440353, "do": "submit", "server": "leader", "command": "set seat 7"},
           {"event": 83, "time": 605575, "do": "stop", "server": 2},
           {"event": 95, "time": 733150, "do": "restart", "server": 4})",
        150, 5);
    EXPECT_EQ(sendersIn(arrowsOfStep("seat=7 is committed")), std::set<raft::ServerId>{4});
}

TEST_F(LongerScenes, ACommitShowsNoAnswerOfALearner) {
    act(R"({"event": 20, "time": 342937, "do": "setOptions", "jointConsensus": true},
           {"event": 21, "time": 342937, "do": "changeConfiguration", "voters": [2, 3], "learners": [1], "method": "joint"},
           {"event": 48, "time": 445956, "do": "pause", "server": 2},
           {"event": 49, "time": 445956, "do": "submit", "server": "leader", "command": "set lock a"},
           {"event": 64, "time": 583841, "do": "resume", "server": 2})",
        85, 3);
    EXPECT_EQ(sendersIn(arrowsOfStep("lock=a is committed. S2 and S3 are a majority.")), std::set<raft::ServerId>{2});
}

TEST_F(LongerScenes, ACommandThatWillBeCommittedIsNotShownOnlyAsLost) {
    act(R"({"event": 27, "time": 400881, "do": "stop", "server": 1},
           {"event": 35, "time": 484488, "do": "submit", "server": "leader", "command": "set x 1"},
           {"event": 59, "time": 699404, "do": "stop", "server": 2},
           {"event": 67, "time": 803735, "do": "restart", "server": 1},
           {"event": 68, "time": 817328, "do": "submit", "server": "leader", "command": "set y 2"})",
        106, 3);
    EXPECT_TRUE(arrowsOfStep("A client sends y=2").empty());
}

TEST_F(LongerScenes, ASnapshotIsShownWithoutTheRefusalThatItAnswers) {
    act(R"({"event": 35, "time": 487123, "do": "stop", "server": 1},
           {"event": 38, "time": 512737, "do": "submit", "server": "leader", "command": "set a 1"},
           {"event": 56, "time": 645261, "do": "submit", "server": "leader", "command": "set b 2"},
           {"event": 79, "time": 887943, "do": "setOptions", "snapshots": {"everyEntries": 0, "chunkBytes": 1000}},
           {"event": 80, "time": 887943, "do": "snapshot", "server": 2},
           {"event": 85, "time": 933841, "do": "stop", "server": 3},
           {"event": 89, "time": 1030463, "do": "restart", "server": 1})",
        111, 3);
    EXPECT_EQ(sendersIn(arrowsOfStep("sends its snapshot")), std::set<raft::ServerId>{2});
}

TEST_F(LongerScenes, ASnapshotOfOneEntryHasAWordInsteadOfARange) {
    act(R"({"event": 30, "time": 438446, "do": "stop", "server": 1},
           {"event": 35, "time": 495657, "do": "submit", "server": "leader", "command": "set cfg v1"},
           {"event": 51, "time": 594997, "do": "setOptions", "snapshots": {"everyEntries": 0, "chunkBytes": 1000}},
           {"event": 52, "time": 594997, "do": "snapshot", "server": 3},
           {"event": 56, "time": 647052, "do": "stop", "server": 2},
           {"event": 62, "time": 701637, "do": "submit", "server": "leader", "command": "set cfg v2"},
           {"event": 73, "time": 843666, "do": "restart", "server": 1})",
        86, 3);
    EXPECT_TRUE(has(wordsOfFigure(), "snap"));
    EXPECT_FALSE(has(wordsOfFigure(), "1–1"));
}

TEST_F(LongerScenes, AVictoryDoesNotRepeatAFailedElectionThatWasTold) {
    act(R"({"event": 13, "time": 252808, "do": "submit", "server": "leader", "command": "set k 1"},
           {"event": 36, "time": 406734, "do": "cut", "from": 2, "to": 3},
           {"event": 40, "time": 439055, "do": "submit", "server": "leader", "command": "set k 2"},
           {"event": 72, "time": 760889, "do": "timeout", "server": 1},
           {"event": 100, "time": 981325, "do": "submit", "server": "leader", "command": "set k 3"})",
        136, 3);
    EXPECT_FALSE(has(texts(), "without a winner")) << raft::listOf(texts(), "\n");
}

TEST_F(LongerScenes, AVoteThatHasSurvivedACrashIsToldEvenAfterItsElectionIsWon) {
    settings_.endsOnOutcome = true;
    act(R"({"event": 24, "time": 383529, "do": "stop", "server": 3},
           {"event": 25, "time": 383529, "do": "timeout", "server": 1},
           {"event": 29, "time": 404832, "do": "stop", "server": 2},
           {"event": 33, "time": 460076, "do": "cut", "from": 1, "to": 3},
           {"event": 38, "time": 506803, "do": "restart", "server": 2},
           {"event": 43, "time": 560080, "do": "restart", "server": 3},
           {"event": 45, "time": 575834, "do": "timeout", "server": 3})",
        54, 3);
    for (const Texts& told : {texts(), texts(StepsFor::figure), textsOfGif()}) {
        EXPECT_TRUE(has(told, "Its disk has kept that vote through the crash."));
        EXPECT_FALSE(has(told, "term 3")) << "its author has not seen that election";
        EXPECT_FALSE(has(told, "asks for votes in term 1"));
    }
    static_cast<void>(
        source_->picture(stepWith("gives S3 no vote").moment, source_->look({960, 540}, {scene::Part::stage}), true));
    EXPECT_TRUE(scene::factsOf(source_->maker().frame()).servers.at(1).showsVote());
}

TEST_F(LongerScenes, AFigureWithoutEntriesHasRings) {
    act(R"({"event": 32, "time": 449511, "do": "stop", "server": 2},
           {"event": 38, "time": 501505, "do": "timeout", "server": 1},
           {"event": 47, "time": 577596, "do": "stop", "server": 3},
           {"event": 57, "time": 728921, "do": "restart", "server": 3},
           {"event": 61, "time": 771979, "do": "restart", "server": 2},
           {"event": 62, "time": 771979, "do": "timeout", "server": 2})",
        97, 3);
    EXPECT_FALSE(has(wordsOfFigure(), "No entries yet"));
}

TEST_F(LongerScenes, TheEndOfAJointPhaseIsToldIfAFaultComesBeforeItsCommit) {
    act(R"({"event": 25, "time": 394962, "do": "stop", "server": 1},
           {"event": 30, "time": 437121, "do": "submit", "server": "leader", "command": "set cfg v1"},
           {"event": 44, "time": 536702, "do": "setOptions", "jointConsensus": true},
           {"event": 45, "time": 536702, "do": "changeConfiguration", "voters": [1, 2, 3, 4], "learners": [], "method": "joint"},
           {"event": 72, "time": 625352, "do": "stop", "server": 4},
           {"event": 82, "time": 671960, "do": "submit", "server": "leader", "command": "set cfg v2"},
           {"event": 107, "time": 892375, "do": "restart", "server": 1})",
        144, 3);
    EXPECT_TRUE(has(texts(), "so S3 appends the new one. S4 now counts as a voter."));
}

TEST_F(LongerScenes, ASlowDiskNamesItsLongestWriteAsALimit) {
    act(R"({"event": 17, "time": 305895, "do": "disk", "server": 1, "state": "slow"},
           {"event": 23, "time": 353363, "do": "submit", "server": "leader", "command": "set a 1"},
           {"event": 44, "time": 482931, "do": "stop", "server": 2},
           {"event": 50, "time": 535151, "do": "submit", "server": "leader", "command": "set b 2"},
           {"event": 81, "time": 834484, "do": "restart", "server": 2},
           {"event": 96, "time": 946884, "do": "submit", "server": "leader", "command": "set c 3"})",
        116, 3);
    EXPECT_TRUE(has(wordsOn(source_->picture(stepWith("needed the slow disk").moment,
                                             source_->look({960, 540}, {scene::Part::stage}), true)),
                    "slow"));
}

} // namespace raftarium
