// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/DefectText.h"

#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/simulation/actions/SettingActions.h"

#include <array>

// The catalogue of classic mistakes, and the rules that cannot be left out.

namespace raft {

namespace {

constexpr std::array<DefectText, kDefectTexts> kCatalogue{{
    {"ignorePrevLogTerm", "without-prev-log-term", Rule::appendEntriesReceiver2, Rule::appendEntriesReceiver2,
     Property::logMatching, QT_TRANSLATE_NOOP("text", "It checks that an entry is there, not its term"),
     QT_TRANSLATE_NOOP("text", "If it holds any entry just before the new ones, it appends them. It does not check "
                               "whether that entry is the leader's.")},
    {"forgetVote", "without-the-vote-on-disk", Rule::statePersistent, Rule::restartFromDisk, Property::electionSafety,
     QT_TRANSLATE_NOOP("text", "A crash makes it forget its vote"),
     QT_TRANSLATE_NOOP("text", "votedFor is kept only in memory. After a crash, it can vote again in the same term.")},
    {"ignoreLogComparison", "without-the-log-comparison", Rule::requestVoteReceiver2, Rule::electionRestriction,
     Property::leaderCompleteness, QT_TRANSLATE_NOOP("text", "It votes for any log, however old"),
     QT_TRANSLATE_NOOP(
         "text",
         "It does not compare the candidate's log with its own. So a server that lacks committed entries can win.")},
    {"commitOldTerms", "without-the-own-term-rule", Rule::leaders4, Rule::ownTermCommit, Property::leaderCompleteness,
     QT_TRANSLATE_NOOP("text", "It commits old entries by counting replicas"),
     QT_TRANSLATE_NOOP("text", "It commits every entry that a majority holds, whatever its term. Another server can "
                               "still win and overwrite it.")},
    {"changeTooEarly", "single-server-bug", Rule::singleServerChange, Rule::noOpEntry, Property::leaderCompleteness,
     QT_TRANSLATE_NOOP("text", "It changes the cluster before it has committed anything"),
     QT_TRANSLATE_NOOP("text", "A new leader may not know of a change that an earlier one began. Both changes can be "
                               "committed, by majorities that do not overlap.")},
    {"voteAgain", "votes-for-everybody", Rule::requestVoteReceiver2, Rule::firstComeFirstServed,
     Property::electionSafety, QT_TRANSLATE_NOOP("text", "It votes for everybody who asks"),
     QT_TRANSLATE_NOOP("text", "It does not look at votedFor. Two candidates of one term can both get a majority.")},
    {"forgetTerm", "forgets-its-term", Rule::statePersistent, Rule::restartFromDisk, Property::electionSafety,
     QT_TRANSLATE_NOOP("text", "A crash makes it forget its term"),
     QT_TRANSLATE_NOOP(
         "text",
         "currentTerm is kept only in memory. After a crash, it can vote again in a term in which it has voted.")},
    {"clearVoteInTerm", "heartbeat-clears-the-vote", Rule::firstComeFirstServed, Rule::firstComeFirstServed,
     Property::electionSafety, QT_TRANSLATE_NOOP("text", "A heartbeat clears its vote"),
     QT_TRANSLATE_NOOP(
         "text", "Whenever it hears from its leader, it resets votedFor. So it can vote again in the same term.")},
    {"leadOn", "leads-on", Rule::allServers2, Rule::allServers2, Property::electionSafety,
     QT_TRANSLATE_NOOP("text", "It adopts a higher term and stays leader"),
     QT_TRANSLATE_NOOP("text", "When it sees a higher term, it adopts it but does not step down. The server that is "
                               "elected in that term leads, too.")},
    {"countOldVotes", "counts-old-votes", Rule::candidates2, Rule::lateReplies, Property::electionSafety,
     QT_TRANSLATE_NOOP("text", "It counts votes from an older term"),
     QT_TRANSLATE_NOOP("text", "A vote that arrives late is counted in the election that is going on, where its voter "
                               "may have voted for another server.")},
    {"countReplies", "counts-a-vote-twice", Rule::candidates2, Rule::candidates2, Property::electionSafety,
     QT_TRANSLATE_NOOP("text", "It counts replies, not voters"),
     QT_TRANSLATE_NOOP("text",
                       "When the network delivers a vote twice, it counts two. So it can win without a majority.")},
    {"halfIsEnough", "half-is-enough", Rule::candidates2, Rule::candidates2, Property::electionSafety,
     QT_TRANSLATE_NOOP("text", "Half of the votes are enough for it"),
     QT_TRANSLATE_NOOP("text",
                       "It wins with half of the votes, rounded down. Another candidate can have the other half.")},
    {"forgetOwnVote", "forgets-its-own-vote", Rule::candidates1, Rule::candidates1, Property::electionSafety,
     QT_TRANSLATE_NOOP("text", "It counts its own vote and gives it away"),
     QT_TRANSLATE_NOOP("text", "A candidate counts itself, but its votedFor stays empty. So it also votes for the next "
                               "candidate that asks, in the same term.")},
    {"voteForOldTerm", "votes-in-an-old-term", Rule::requestVoteReceiver1, Rule::requestVoteReceiver1,
     Property::electionSafety, QT_TRANSLATE_NOOP("text", "It votes in a term that is over"),
     QT_TRANSLATE_NOOP("text", "It does not compare the candidate's term with its own, and grants its vote in the "
                               "older term, where it may have voted already.")},
    {"skipJoint", "skips-the-joint-configuration", Rule::jointConsensus, Rule::jointConsensus,
     Property::leaderCompleteness, QT_TRANSLATE_NOOP("text", "It changes several servers at once"),
     QT_TRANSLATE_NOOP("text", "It goes straight to the new configuration. For a while, a majority of the old servers "
                               "and one of the new ones need not overlap.")},
    {"answerBeforeWriting", "answers-before-writing", Rule::statePersistent, Rule::statePersistent,
     Property::leaderCompleteness, QT_TRANSLATE_NOOP("text", "It says yes before the disk has the entry"),
     QT_TRANSLATE_NOOP("text", "It answers the leader at once and writes later. If it crashes in between, an entry "
                               "that was counted is gone.")},
    {"compareLengthOnly", "compares-lengths", Rule::electionRestriction, Rule::electionRestriction,
     Property::leaderCompleteness, QT_TRANSLATE_NOOP("text", "It prefers the longer log"),
     QT_TRANSLATE_NOOP("text", "It compares only how long the logs are. A long log of an old term can win against a "
                               "shorter one with committed entries.")},
    {"compareTermOnly", "compares-terms", Rule::electionRestriction, Rule::electionRestriction,
     Property::leaderCompleteness, QT_TRANSLATE_NOOP("text", "It compares the last terms, not the lengths"),
     QT_TRANSLATE_NOOP(
         "text", "A candidate whose log ends in the same term gets its vote, even if it lacks the last entries.")},
    {"compareLengthFirst", "compares-lengths-first", Rule::electionRestriction, Rule::electionRestriction,
     Property::leaderCompleteness, QT_TRANSLATE_NOOP("text", "It looks at the length first, and then at the term"),
     QT_TRANSLATE_NOOP(
         "text",
         "The longer log wins, and terms are compared only if the lengths are equal. In Raft, the term comes first.")},
    {"truncateAlways", "cuts-its-log", Rule::appendEntriesReceiver3, Rule::appendEntriesReceiver3,
     Property::leaderCompleteness, QT_TRANSLATE_NOOP("text", "It truncates its log at every message"),
     QT_TRANSLATE_NOOP(
         "text",
         "It deletes everything after the entries of a message. A late message removes what was acknowledged since.")},
    {"countOldReplies", "counts-old-answers", Rule::lateReplies, Rule::leaders3, Property::leaderCompleteness,
     QT_TRANSLATE_NOOP("text", "It counts answers from an older term"),
     QT_TRANSLATE_NOOP("text", "An acknowledgement from an earlier term may be about entries that were replaced since. "
                               "It is counted for the current ones.")},
    {"replyMeansAll", "any-yes-means-all", Rule::leaders3Success, Rule::leaders3Success, Property::leaderCompleteness,
     QT_TRANSLATE_NOOP("text", "It counts any yes for its newest entry"),
     QT_TRANSLATE_NOOP("text", "When a follower accepts a message, the leader assumes that it holds the whole log, "
                               "even if the message carried less.")},
    {"keepMatchIndex", "trusts-what-it-knew", Rule::stateMatchIndex, Rule::stateMatchIndex,
     Property::leaderCompleteness, QT_TRANSLATE_NOOP("text", "It trusts what it knew when it led before"),
     QT_TRANSLATE_NOOP("text", "matchIndex is not set back to 0 when it is elected again. What a follower held then "
                               "may have been replaced.")},
    {"snapshotDropsRest", "snapshot-drops-the-rest", Rule::installSnapshotReceiver6, Rule::installSnapshotReceiver6,
     Property::leaderCompleteness, QT_TRANSLATE_NOOP("text", "A snapshot also discards the entries after it"),
     QT_TRANSLATE_NOOP("text", "It discards its whole log, although the entries after the snapshot match. Some of them "
                               "may be acknowledged and counted.")},
    {"changeTwice", "changes-twice", Rule::oneChangeAtATime, Rule::oneChangeAtATime, Property::leaderCompleteness,
     QT_TRANSLATE_NOOP("text", "It begins a change before the last one is committed"),
     QT_TRANSLATE_NOOP("text", "Each change alone keeps majorities that overlap. Two at once do not.")},
    {"leaveJointEarly", "leaves-joint-early", Rule::jointConsensus, Rule::jointConsensus, Property::leaderCompleteness,
     QT_TRANSLATE_NOOP("text", "It leaves the joint configuration at once"),
     QT_TRANSLATE_NOOP("text", "It does not wait until the joint configuration is committed. So the new servers can "
                               "commit something that the old ones know nothing about.")},
    {"countOneMajority", "counts-one-majority", Rule::jointConsensus, Rule::jointConsensus,
     Property::leaderCompleteness,
     QT_TRANSLATE_NOOP("text", "In a joint configuration, it counts only the new servers"),
     QT_TRANSLATE_NOOP("text", "It commits what a majority of the new servers holds. The old ones can still elect a "
                               "leader that lacks it.")},
    {"countLearners", "counts-learners", Rule::catchUp, Rule::catchUp, Property::leaderCompleteness,
     QT_TRANSLATE_NOOP("text", "It counts the copies of learners"),
     QT_TRANSLATE_NOOP(
         "text", "A learner's copy counts like a voter's. But a learner is not needed to elect the next leader.")},
    {"countRemovedLeader", "counts-itself", Rule::leaderLeaves, Rule::leaderLeaves, Property::leaderCompleteness,
     QT_TRANSLATE_NOOP("text", "A leader that leaves counts its own copy"),
     QT_TRANSLATE_NOOP("text", "While it commits a configuration without itself, it still counts its own log, which is "
                               "not needed to elect the next leader.")},
    {"appendAtEndOnly", "appends-at-the-end", Rule::appendEntriesReceiver4, Rule::appendEntriesReceiver4,
     Property::logMatching, QT_TRANSLATE_NOOP("text", "It only ever appends at the end"),
     QT_TRANSLATE_NOOP(
         "text", "It does not delete what conflicts. New entries go after the old ones, not at the leader's index.")},
    {"keepSuffix", "keeps-the-rest", Rule::appendEntriesReceiver3, Rule::appendEntriesReceiver3, Property::logMatching,
     QT_TRANSLATE_NOOP("text", "It replaces one entry and keeps the rest"),
     QT_TRANSLATE_NOOP(
         "text",
         "It overwrites the conflicting entry, and keeps those after it, which are left over from another leader.")},
    {"snapshotKeepsRest", "snapshot-keeps-the-rest", Rule::installSnapshotReceiver7, Rule::installSnapshotReceiver7,
     Property::logMatching, QT_TRANSLATE_NOOP("text", "Entries that conflict with a snapshot stay after it"),
     QT_TRANSLATE_NOOP("text",
                       "It installs the snapshot, and keeps its entries after it although its log did not match.")},
    {"obeyOldLeader", "obeys-an-old-leader", Rule::appendEntriesReceiver1, Rule::installSnapshotReceiver1,
     Property::stateMachineSafety, QT_TRANSLATE_NOOP("text", "It obeys an old leader"),
     QT_TRANSLATE_NOOP("text", "It does not compare the leader's term with its own. A leader that was replaced can "
                               "overwrite what its successor has committed.")},
    {"commitOwnLast", "commits-all-it-holds", Rule::appendEntriesReceiver5, Rule::appendEntriesReceiver5,
     Property::stateMachineSafety, QT_TRANSLATE_NOOP("text", "It treats its whole log as committed"),
     QT_TRANSLATE_NOOP("text", "It follows leaderCommit as far as its own log reaches. But the end of its log may be "
                               "left over from another leader.")},
    {"applyAtOnce", "applies-at-once", Rule::allServers1, Rule::allServers1, Property::stateMachineSafety,
     QT_TRANSLATE_NOOP("text", "It applies what is not committed yet"),
     QT_TRANSLATE_NOOP("text", "Entries reach its state machine as soon as they are in the log. When the log is "
                               "corrected later, the state machine is not.")},
    {"dropUncommitted", "deletes-its-own-entries", Rule::leaders2, Rule::leaders2, Property::leaderAppendOnly,
     QT_TRANSLATE_NOOP("text", "It deletes entries of its own log"),
     QT_TRANSLATE_NOOP("text",
                       "At each heartbeat, a leader drops what is not committed yet, instead of sending it again.")},
    {"readWithoutMajority", "reads-without-asking", Rule::readIndex, Rule::leaseReads, Property::linearizability,
     QT_TRANSLATE_NOOP("text", "It answers reads without asking whether it still leads"),
     QT_TRANSLATE_NOOP("text",
                       "A leader that was replaced does not know it. It goes on answering, with stale values.")},
    {"readTooEarly", "reads-too-early", Rule::readIndex, Rule::noOpEntry, Property::linearizability,
     QT_TRANSLATE_NOOP("text", "It answers reads before it knows what is committed"),
     QT_TRANSLATE_NOOP("text", "A new leader does not know yet which entries are committed. Until it has committed one "
                               "of its own term, its answers can be stale.")},
    {"answerBeforeCommit", "answers-before-commit", Rule::answerAfterApply, Rule::answerAfterApply,
     Property::linearizability, QT_TRANSLATE_NOOP("text", "It answers the client before the entry is committed"),
     QT_TRANSLATE_NOOP("text", "The client hears that its command is done as soon as the leader has it in its log. "
                               "From there, it can still be lost.")},
    {"anyRequestRestartsTimer", "any-request-restarts-the-timer", Rule::electionTimer, Rule::followers1, std::nullopt,
     QT_TRANSLATE_NOOP("text", "Any request restarts its election timer"),
     QT_TRANSLATE_NOOP(
         "text", "A candidate that cannot win keeps the others from trying: each request restarts their timers.")},
    {"refusalRestartsNoTimer", "refusal-restarts-no-timer", Rule::electionTimer, Rule::followers2, std::nullopt,
     QT_TRANSLATE_NOOP("text", "Refusing entries does not restart its timer"),
     QT_TRANSLATE_NOOP("text", "While a leader looks for the place where the logs agree, the follower does not count "
                               "that as hearing from it. It campaigns, and the search starts over.")},
    {"steppingDownStartsNoTimer", "stepping-down-starts-no-timer", Rule::followers2, Rule::followers2, std::nullopt,
     QT_TRANSLATE_NOOP("text", "A leader that steps down waits forever"),
     QT_TRANSLATE_NOOP("text", "It stopped its election timer when it was elected, and does not start it again. If "
                               "nobody else campaigns, nobody leads.")},
    {"ignoreLeaderOfTerm", "ignores-the-leader", Rule::candidates3, Rule::candidates3, std::nullopt,
     QT_TRANSLATE_NOOP("text", "A candidate ignores the leader of its term"),
     QT_TRANSLATE_NOOP("text", "It goes on asking for votes although another server has won, and then raises the term. "
                               "The leader has to step down.")},
    {"denyRepeatedRequest", "denies-a-repeated-request", Rule::requestVoteReceiver2, Rule::retryForever, std::nullopt,
     QT_TRANSLATE_NOOP("text", "It denies its vote to a candidate that asks twice"),
     QT_TRANSLATE_NOOP("text", "When a candidate asks again because the answer was lost, it says no, although it voted "
                               "for that very candidate.")},
    {"ignoreLowerPreVotes", "ignores-lower-pre-votes", Rule::preVote, Rule::preVote, std::nullopt,
     QT_TRANSLATE_NOOP("text", "It ignores a yes from a lower term"),
     QT_TRANSLATE_NOOP("text", "Voters answer a PreVote in their own term, and the server that asked ignores answers "
                               "below its own. If it is ahead, no yes ever counts.")},
    {"preVoteRaisesTerm", "pre-vote-raises-the-term", Rule::preVote, Rule::preVote, std::nullopt,
     QT_TRANSLATE_NOOP("text", "A PreVote raises the others' terms"),
     QT_TRANSLATE_NOOP("text", "Every server that is asked enters the requested term. So a server that comes back "
                               "deposes the leader, which PreVote is there to prevent.")},
    {"successorAsksFirst", "successor-asks-first", Rule::leadershipTransfer, Rule::leadershipTransfer, std::nullopt,
     QT_TRANSLATE_NOOP("text", "The successor starts with a PreVote"),
     QT_TRANSLATE_NOOP("text", "The server that is to take over asks before it campaigns. The others still hear the "
                               "old leader, and say no.")},
    {"learnersNeverVote", "learners-never-vote", Rule::configurationInForce, Rule::configurationInForce, std::nullopt,
     QT_TRANSLATE_NOOP("text", "It never votes while its log says it is a learner"),
     QT_TRANSLATE_NOOP("text", "A server may not know yet that it has become a voter. If it does not answer candidates "
                               "until then, there may be no majority.")},
    {"neverStepBack", "never-steps-back", Rule::leaders3Failure, Rule::stateNextIndex, std::nullopt,
     QT_TRANSLATE_NOOP("text", "It never steps back to where the logs agree"),
     QT_TRANSLATE_NOOP(
         "text",
         "When a follower refuses, the leader sends the same again. A follower whose log differs never catches up.")},
    {"voteByCommitIndex", "names-its-commit-index", Rule::electionRestriction, Rule::electionRestriction, std::nullopt,
     QT_TRANSLATE_NOOP("text", "A candidate says that its log ends at commitIndex"),
     QT_TRANSLATE_NOOP(
         "text",
         "Voters compare their last entry with its last committed one, and say no. After a restart nobody can win.")},
    {"stayJoint", "stays-joint", Rule::jointConsensus, Rule::jointConsensus, std::nullopt,
     QT_TRANSLATE_NOOP("text", "It never leaves the joint configuration"),
     QT_TRANSLATE_NOOP("text", "Both majorities are needed forever. When the old servers are switched off, nothing can "
                               "be committed any more.")},
    {"waitForTransfer", "waits-for-its-successor", Rule::leadershipTransfer, Rule::leadershipTransfer, std::nullopt,
     QT_TRANSLATE_NOOP("text", "It waits for its successor forever"),
     QT_TRANSLATE_NOOP("text", "During a leadership transfer, a leader takes no commands. If the successor is gone and "
                               "there is no time limit, it never takes one again.")},
    {"transferWithoutCatchUp", "successor-lacks-entries", Rule::leadershipTransfer, Rule::leadershipTransfer,
     std::nullopt, QT_TRANSLATE_NOOP("text", "It transfers leadership before the successor has caught up"),
     QT_TRANSLATE_NOOP("text", "The successor campaigns with a log that lacks entries, and nobody votes for it. But "
                               "the old leader is deposed.")},
    {"leaveAtOnce", "leaves-at-once", Rule::leaderLeaves, Rule::leaderLeaves, std::nullopt,
     QT_TRANSLATE_NOOP("text", "A leader that leaves steps down at once"),
     QT_TRANSLATE_NOOP("text", "It does not wait until the configuration without it is committed. If the others need "
                               "its vote and lack that entry, only it can win, and it steps down each time.")},
    {"voteForBetterOnly", "wants-a-better-log", Rule::electionRestriction, Rule::requestVoteReceiver2, std::nullopt,
     QT_TRANSLATE_NOOP("text", "It votes only for a better log than its own"),
     QT_TRANSLATE_NOOP("text",
                       "A log that is just as up to date gets no vote. When all logs are the same, nobody can win.")},
    {"commitWaitsForAll", "waits-for-all", Rule::leaders4, Rule::leaders4, std::nullopt,
     QT_TRANSLATE_NOOP("text", "It commits only what all servers hold"),
     QT_TRANSLATE_NOOP("text", "A majority is not enough for it. While one server is down, nothing is committed.")},
    {"commitStopsAtOldTerm", "stops-at-an-old-entry", Rule::ownTermCommit, Rule::leaders4, std::nullopt,
     QT_TRANSLATE_NOOP("text", "It does not commit past an entry of an old term"),
     QT_TRANSLATE_NOOP("text", "It goes through its log in order, and stops at the first entry that it may not commit "
                               "by counting. So it never gets to its own entries.")},
    {"writeOnlyCommitted", "writes-only-committed", Rule::statePersistent, Rule::restartFromDisk,
     Property::leaderCompleteness, QT_TRANSLATE_NOOP("text", "It writes only committed entries to disk"),
     QT_TRANSLATE_NOOP("text", "The leader counts a copy that is only in memory. If that follower crashes before it "
                               "hears of the commit, the copy is gone.")},
    {"writeVoteBeforeTerm", "writes-vote-then-term", Rule::statePersistent, Rule::restartFromDisk,
     Property::electionSafety, QT_TRANSLATE_NOOP("text", "It writes its vote first, and then its term"),
     QT_TRANSLATE_NOOP("text", "A new term clears votedFor. After a crash between the two writes, it is in the old "
                               "term without its vote, and can vote again.")},
    {"noOwnVote", "no-vote-for-itself", Rule::candidates1, Rule::candidates1, std::nullopt,
     QT_TRANSLATE_NOOP("text", "A candidate does not vote for itself"),
     QT_TRANSLATE_NOOP(
         "text",
         "It needs a majority of all servers from the others alone. With one of three servers down, nobody can win.")},
    {"equalTimeouts", "aligned-timers", Rule::randomizedTimeouts, Rule::randomizedTimeouts, std::nullopt,
     QT_TRANSLATE_NOOP("text", "All wait equally long"),
     QT_TRANSLATE_NOOP("text", "All election timers run out together. Each server votes for itself, again and again.")},
    {"noSessions", "executed-twice", Rule::clientSessions, Rule::exactlyOnce, std::nullopt,
     QT_TRANSLATE_NOOP("text", "Duplicate commands go unnoticed"),
     QT_TRANSLATE_NOOP("text", "A client that hears no answer asks again. Without sessions, its command is executed "
                               "a second time.")},
    {"driftingClock", "lease-slow-clock", Rule::leaseReads, Rule::leaseReads, Property::linearizability,
     QT_TRANSLATE_NOOP("text", "The leader's clock is slow"),
     QT_TRANSLATE_NOOP("text", "A lease depends on clocks. On a slow one, it outlasts the others' election timeouts, "
                               "and its leader answers reads after it was replaced.")},
}};

} // namespace

const DefectText& defectText(Defect defect) { return kCatalogue[static_cast<std::size_t>(defect)]; }

const DefectText& defectTextAt(std::size_t position) { return kCatalogue[position]; }

std::vector<Action> actionsOf(std::size_t position, ServerId server, const Cluster& cluster) {
    if (position < kDefects) {
        const Host* host = cluster.findHost(server);
        Defects defects = host ? host->server.defects() : cluster.defects();
        defects.insert(static_cast<Defect>(position));
        return {action::SetDefects{defects, server}};
    }
    if (position == kDefects) {
        action::SetTiming equal;
        const Time shortest = cluster.timing().electionTimeout.low;
        equal.electionTimeout = TimeRange{shortest, shortest};
        return {equal, action::AlignTimers{}};
    }
    action::SetOptions options;
    if (position == kDefects + 1) {
        options.sessions = false;
        return {options};
    }
    options.leaseReads = options.checkQuorum = options.leaderStickiness = true;
    const ServerId slow = server != 0 ? server : cluster.leader();
    return {options, action::Clock{slow != 0 ? slow : cluster.hosts().front().id(), kTrueSpeed / 2, 0}};
}

void turnOn(Options& options, Rule rule) {
    if (rule >= Rule::jointConsensus && rule <= Rule::leaderLeaves)
        options.jointConsensus = options.singleServerChanges = true;
    if (rule >= Rule::installSnapshotReceiver1 && rule <= Rule::installSnapshotReceiver8) {
        options.snapshots.on = true;
        options.snapshots.everyEntries = 5;
    }
    options.readIndex = options.readIndex || rule == Rule::readIndex;
    options.preVote = options.preVote || rule == Rule::preVote;
    options.leadershipTransfer = options.leadershipTransfer || rule == Rule::leadershipTransfer;
}

std::vector<Defect> defectsAbout(Rule rule) {
    std::vector<Defect> found;
    for (std::size_t i = 0; i < kDefects; ++i) {
        if (kCatalogue[i].rule == rule || kCatalogue[i].also == rule)
            found.push_back(static_cast<Defect>(i));
    }
    return found;
}

const char* whyKept(Rule rule) {
    switch (rule) {
    case Rule::acceleratedBackoff:
    case Rule::leaderStickiness:
    case Rule::checkQuorum:
    case Rule::snapshotTake:
    case Rule::clientSessions:
    case Rule::exactlyOnce:
    case Rule::pipelining:
    case Rule::batching:
    case Rule::parallelWrites:
    case Rule::flowControl:
    case Rule::configurationWhenApplied:
    case Rule::electionPriority:
        return QT_TRANSLATE_NOOP("text", "This is an option. Switch it off under Timing and options.");
    case Rule::randomizedTimeouts:
    case Rule::candidates4:
    case Rule::leaders1:
        return QT_TRANSLATE_NOOP("text", "This is a matter of timers. Make them equal or manual under Timing and "
                                         "options.");
    case Rule::snapshotSend:
    case Rule::followerReads:
    case Rule::redirectClients:
    case Rule::clientRetry:
        return QT_TRANSLATE_NOOP("text", "Without it, messages are missing. Block them in the Cluster menu.");
    case Rule::installSnapshotReceiver2:
    case Rule::installSnapshotReceiver3:
    case Rule::installSnapshotReceiver4:
    case Rule::installSnapshotReceiver5:
    case Rule::installSnapshotReceiver8:
        return QT_TRANSLATE_NOOP("text", "Without it, a snapshot arrives in pieces that cannot be read.");
    case Rule::snapshotKnown:
    case Rule::monotonicReads:
        return QT_TRANSLATE_NOOP("text", "Without it, a server or a client would forget what it has.");
    case Rule::localReads:
        return QT_TRANSLATE_NOOP("text", "This is not a rule but a choice: read from a server's own state, and see.");
    default:
        return "";
    }
}

} // namespace raft
