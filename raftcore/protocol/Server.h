// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Behaviour.h"
#include "raftcore/protocol/Defect.h"
#include "raftcore/protocol/Effects.h"
#include "raftcore/protocol/KnownState.h"
#include "raftcore/protocol/Options.h"
#include "raftcore/protocol/Priorities.h"
#include "raftcore/protocol/Rule.h"
#include "raftcore/protocol/ServerState.h"

#include <optional>
#include <span>
#include <vector>

// One server, exactly as in Figure 2: takes an input, returns its effects; no I/O, no clock.

namespace raft {

/// The entries of a log from `first` on; `first` is above its baseIndex().
std::vector<Entry> entriesFrom(const Log& log, Index first);

/// One server of a cluster. Each input function adds what must be done to `effects`, and does not clear it.
///
/// If an input changed persistent state (`effects.changed & change::kPersistent`), it issued a write, numbered
/// `state().writesIssued`. The host makes `state().persistent` durable, calls `persisted`, and only then sends the
/// messages.
class Server {
public:
    Server() = default;
    /// Starts or restarts a server as a follower, with what its disk holds (§5.1, §5.2).
    Server(ServerId id, PersistentState disk, Configuration configuration, Options options, Defects defects,
           Shared<Priorities> priorities = {});

    [[nodiscard]] const ServerState& state() const { return state_; }
    /// Its priority in elections (option electionPriority).
    [[nodiscard]] std::uint32_t priority() const { return priorityOf(state_.id); }
    /// Replaces the priorities; waits for the highest one again.
    void setPriorities(Shared<Priorities> priorities) {
        priorities_ = std::move(priorities);
        state_.targetPriority.reset();
    }
    /// The rules that it leaves out.
    [[nodiscard]] const Defects& defects() const { return defects_; }
    /// Changes which rules it leaves out from now on.
    void setDefects(Defects defects) { defects_ = defects; }
    [[nodiscard]] const Options& options() const { return options_; }
    void setOptions(const Options& options, Effects& effects);

    /// Sets the time on this server's own clock and the shortest possible election timeout, in microseconds, and the
    /// behaviour. Call it before every other input. Time goes back, possibly below 0, only when an action sets the
    /// clock.
    void tick(Time now, Time shortestTimeout, Behaviour behaviour = kPresentBehaviour) {
        now_ = now;
        shortestTimeout_ = shortestTimeout;
        behaviour_ = behaviour;
    }
    /// A full disk has no room for new entries. A leader that has room again does what it postponed.
    void setDiskFull(bool full, Effects& effects) {
        if (full != state_.diskFull)
            roomChanged(full, effects);
    }
    /// Handles a message addressed to this server.
    void receive(const Message& message, Effects& effects);
    /// The election timer expired, or a timeout was forced.
    void electionTimeout(Effects& effects);
    /// The heartbeat timer expired, or a heartbeat was forced.
    void heartbeatTimeout(Effects& effects);
    /// A leader has not heard from a majority in time (option checkQuorum).
    void quorumTimeout(Effects& effects);
    /// Starts to transfer leadership to another voter. This server must lead, and no transfer may be in progress.
    void transferLeadership(ServerId target, Effects& effects);
    /// The time limit for a leadership transfer has passed.
    void transferTimeout(Effects& effects);
    /// The time limit for new servers to catch up before a configuration change has passed.
    void catchUpTimeout(Effects& effects);
    /// Why this server would not start a change to `target` right now.
    [[nodiscard]] ChangeRefusal refusalOf(const Configuration& target, bool joint) const;
    /// Changes the configuration, by joint consensus or by a single-server change; new servers catch up first. A joint
    /// configuration is left as soon as it is committed, unless `target.leavesOnRequest`. If the change is refused,
    /// nothing changes and the reason says why.
    void changeConfiguration(const Configuration& target, bool joint, Effects& effects);
    /// Leaves a joint configuration that waits for this request. If that is refused, nothing changes and the reason
    /// says why.
    void leaveJointConfiguration(Effects& effects);
    /// True if this server can start an election: it is a voter, or stays one until a configuration without it is
    /// committed, or `helpsOut` is set.
    [[nodiscard]] bool mayCampaign() const;
    /// Takes a client's command. Returns the index of its entry, or 0 if this server refuses: it does not lead, is
    /// transferring its leadership, has a full disk, or has too many uncommitted entries.
    Index propose(Shared<Command> command, Effects& effects);
    /// Starts a client's read that needs no log entry, in any mode but `log`. It ends with an effect, now or later.
    /// `number` is the host's number for it.
    void read(std::uint64_t number, ReadMode mode, Effects& effects);
    /// The server restarted after a crash, and has forgotten what it knew of leaders.
    void restarted();
    /// Changes `disk` to what a crash at this moment leaves of it. False if that is all of it, as for a correct server.
    bool loseInCrash(PersistentState& disk, Effects& effects) const;
    /// A server that has just started knows that the entries up to `commitIndex` are committed, and has applied them.
    /// The log must hold them, or its snapshot cover them.
    void startWith(Index commitIndex) { state_.commitIndex = state_.lastApplied = commitIndex; }
    /// Call when the election timeouts, or the rules that a lease relies on, change: answers given under the old ones
    /// no longer give a lease.
    void endLease();
    /// True for a message that need not wait for this server's disk (option asyncWrites): a leader's entries and
    /// snapshots. Its term is already durable, and the other servers' copies of an entry count without its own.
    [[nodiscard]] bool sendsAhead(const Message& message) const;
    /// The writes up to and including `number` are durable.
    void persisted(std::uint64_t number, Effects& effects);
    /// The host brought the state machine up to commitIndex: from the snapshot where entries were discarded, then by
    /// applying entries in order (Figure 2, all servers 1; §7).
    void applied(Effects& effects);
    /// The last entry that the host may apply: the last committed one, unless a careless server does not wait for that.
    [[nodiscard]] Index endToApply() const {
        return follows(Rule::allServers1) ? state_.committedEnd() : state_.persistent.log.lastIndex();
    }
    /// True if a client's command is to be answered as soon as it is in the log.
    [[nodiscard]] bool answersAtOnce() const { return !follows(Rule::answerAfterApply); }
    /// True if this server wants a snapshot of its state machine (option snapshots).
    [[nodiscard]] bool wantsSnapshot() const;
    /// The host took a snapshot of the state machine, which has applied the entries up to lastApplied. It replaces
    /// those that the log still holds; there must be at least one.
    void takeSnapshot(std::string data, Effects& effects);

    /// Adopts an externally computed state, and the log's ending unless that is null. Unspecified values are unchanged.
    /// Each difference is recorded as a reason.
    void adopt(const KnownState& reported, const LogEnding* ending, Effects& effects);
    /// Starts running on its own from an adopted state.
    void startRunning(Effects& effects);

    bool operator==(const Server&) const = default;
    /// A hash of its state, without options and priorities, which the whole cluster shares.
    [[nodiscard]] std::uint64_t hash() const { return state_.hash(); }

private:
    /// False for a correct server: to read Raft, skip whatever depends on this.
    [[nodiscard]] bool hasDefects() const { return !defects_.empty(); }
    /// True unless a defect switches this rule off. The rule must be listed in kSwitches (Defects.cpp).
    [[nodiscard]] bool follows(Rule rule) const { return !hasDefects() || !leavesOut(rule); }
    /// The same, and records the defect as a reason. Ask only where the rule makes a difference.
    [[nodiscard]] bool follows(Rule rule, Effects& effects) const { return !hasDefects() || !leavesOut(rule, effects); }

    // Terms and roles (Server.cpp).
    void adoptTerm(Term term, Effects& effects);
    void findInLog(Index index, const Configuration& configuration);
    void becomeFollower(Effects& effects);
    void becomePreCandidate(Effects& effects);
    void becomeCandidate(Effects& effects);
    void becomeLeader(Effects& effects);
    void issueWrite(Effects& effects);
    /// This leader's state for `peer`, for modification; null if it has no such peer.
    Progress* progressOf(ServerId peer) { return const_cast<Progress*>(state_.progressOf(peer)); }
    /// Notes what an input changed, bits of `change`, some of which must be on disk.
    void mustWrite(std::uint32_t changed, Effects& effects) {
        effects.changed |= changed;
        unwritten_ = true;
    }
    /// Adds a message of the present term.
    template <typename Body>
    void send(ServerId to, Body&& body, Effects& effects) const {
        effects.messages.emplace_back(state_.id, to, state_.persistent.currentTerm, std::forward<Body>(body));
    }
    void reply(const Message& request, const auto& answer, Effects& effects) const {
        send(request.from, answer, effects);
    }

    // Elections (Elections.cpp).
    void handle(const Message& message, const RequestVote& request, Effects& effects);
    void handle(const Message& message, const RequestVoteReply& answer, Effects& effects);
    [[nodiscard]] bool hasRecentLeader() const;
    [[nodiscard]] bool isAfterRestart() const;
    [[nodiscard]] bool isHeldOff(const Message& message) const;
    void noteHeldOff(const Message& message, Reason byLeader, Effects& effects) const;
    [[nodiscard]] bool isUpToDate(Index lastLogIndex, Term lastLogTerm, Effects& effects) const;
    [[nodiscard]] std::uint32_t priorityOf(ServerId id) const { return priorities_ ? priorities_->of(id) : 0; }
    [[nodiscard]] std::optional<ElectionObstacle> obstacleToElection() const;
    [[nodiscard]] bool letsOthersGoFirst(Effects& effects);
    void campaign(Reason why, Effects& effects);
    void requestVotes(bool isTransfer, Effects& effects);
    void noteVotes(Reason reason, Effects& effects) const;
    void countVotes(Effects& effects);

    // PreVote (PreVotes.cpp).
    void handle(const Message& message, const PreVote& request, Effects& effects);
    void handle(const Message& message, const PreVoteReply& answer, Effects& effects);
    [[nodiscard]] bool wouldVote(const Message& message, const PreVote& request, Effects& effects) const;
    void requestPreVotes(Effects& effects);
    void countPreVotes(Effects& effects);

    // Followers and AppendEntries (AppendEntries.cpp).
    void handle(const Message& message, const AppendEntries& request, Effects& effects);
    [[nodiscard]] bool comesFromLeader(const Message& message, Reason oldTerm, Effects& effects) const;
    void recognizeLeader(const Message& message, Effects& effects);
    [[nodiscard]] bool matchesAtPrev(const AppendEntries& request, Effects& effects) const;
    void refuseEntries(const Message& message, const AppendEntries& request, Effects& effects) const;
    [[nodiscard]] std::size_t knownEntries(const AppendEntries& request) const;
    void storeEntries(const AppendEntries& request, std::size_t known, Effects& effects);
    void deleteConflict(Index next, Term leadersTerm, Effects& effects);
    void appendNewEntries(Index next, std::span<const Entry> entries, Effects& effects);
    void append(std::span<const Entry> entries, Effects& effects);
    void deleteFrom(Index next, Effects& effects);
    void followCommit(const AppendEntries& request, Index vouched, Effects& effects);

    // Leaders (Replication.cpp).
    void handle(const Message& message, const AppendEntriesReply& answer, Effects& effects);
    Progress* heardFrom(const Message& message, std::uint64_t round, Index memberSince, Effects& effects);
    void accepted(Progress& peer, Index matchIndex, Effects& effects);
    void refused(Progress& peer, const AppendEntriesReply& answer, Effects& effects);
    static void raiseMatch(Progress& peer, Index matchIndex, Effects& effects);
    static void ignoreRefusal(const Progress& peer, Index refused, Effects& effects);
    void findsNoRoom(Progress& peer, const AppendEntriesReply& answer, Effects& effects);
    void appendNoOp(Effects& effects);
    void appendOwn(Shared<Command> command, Effects& effects);
    bool sendToIdle(Effects& effects);
    void sendEntries(Progress& peer, Effects& effects);
    [[nodiscard]] Index lastOfMessage(Index prevLogIndex) const;
    void sendMore(Progress& peer, Effects& effects);
    void advanceCommit(Effects& effects);
    [[nodiscard]] Index heldBy(ServerId id) const;
    [[nodiscard]] Index replicatedIndex(const Configuration& configuration) const;
    void roomChanged(bool full, Effects& effects);
    void doDeferred(Effects& effects);

    // Several messages in flight, and limits (Pipelining.cpp).
    [[nodiscard]] bool isBusy(const Progress& peer) const;
    [[nodiscard]] Index ownUncommitted() const;
    void openPipeline(Progress& peer, Effects& effects) const;
    void breakPipeline(Progress& peer, Index refused, Effects& effects);
    static void noteUnderWay(Progress& peer, const AppendEntries& request, Effects& effects);
    static void leavePipeline(Progress& peer, Effects& effects);

    // Snapshots (Snapshots.cpp).
    void handle(const Message& message, const InstallSnapshot& request, Effects& effects);
    void handle(const Message& message, const InstallSnapshotReply& answer, Effects& effects);
    [[nodiscard]] bool isSnapshotPending() const;
    [[nodiscard]] bool storeChunk(const InstallSnapshot& request, Effects& effects);
    void installSnapshot(const InstallSnapshot& request, Effects& effects);
    void sendSnapshot(Progress& peer, Effects& effects);

    // Reads without log entries (Reads.cpp).
    void handle(const Message& message, const ReadIndex& request, Effects& effects);
    void handle(const Message& message, const ReadIndexReply& answer, Effects& effects);
    [[nodiscard]] bool hasCommittedInOwnTerm() const;
    [[nodiscard]] bool hasLease() const;
    void admitRead(PendingRead& read, Effects& effects);
    void admitReads(Effects& effects);
    void beginRound(Effects& effects);
    void roundAnswered(Progress& peer, std::uint64_t round, Effects& effects);
    void confirmRounds(Effects& effects);
    void answerReads(Effects& effects);
    void failReads(Effects& effects);
    void repeatReads(Effects& effects);
    void askAgain(const auto& isDue, Effects& effects);
    void repeatReadsAtOnce(Effects& effects);

    // Configuration changes (Membership.cpp).
    void putInForce(Index index, const Configuration& configuration, Effects& effects);
    void rollBackConfiguration(Index from, Effects& effects);
    void forgetConfigurations();
    [[nodiscard]] Configuration configurationAt(Index index) const;
    void refuseChange(ChangeRefusal refusal, Effects& effects) const;
    void appendConfiguration(const Configuration& configuration, ChangeStep step, Effects& effects);
    void refreshPeers(Effects& effects);
    void beginCatchUp(const Configuration& target, bool joint, Effects& effects);
    void catchUp(Effects& effects);
    void limitCatchUp(Effects& effects) const;
    void giveUpCatchUp(Effects& effects);
    void dismissJoining(Effects& effects);
    [[nodiscard]] bool hasCaughtUp(Index upTo) const;
    void enterChange(const Configuration& target, bool joint, Effects& effects);
    [[nodiscard]] bool mayAppendConfiguration() const;
    void leaveJoint(Effects& effects);
    [[nodiscard]] ChangeRefusal refusalOfLeaving() const;
    void appendNew(Effects& effects);
    void configurationCommitted(Effects& effects);

    // Configurations that take effect when applied (ApplyTime.cpp).
    void noteInLog(Index index, const Configuration& configuration, Effects& effects);
    void enforceNext(Effects& effects);
    void enforceApplied(Effects& effects);
    void helpOut(ServerId candidate, Effects& effects);
    [[nodiscard]] bool hasUnappliedConfiguration() const;
    [[nodiscard]] bool isConfigurationDecided() const;

    // Leadership transfer (Transfer.cpp).
    void handle(const Message& message, const TimeoutNow& order, Effects& effects);
    void sendTimeoutNow(const Progress& target, Effects& effects);
    void endTransfer(Effects& effects);

    // Externally computed states (Adoption.cpp).
    void adoptRole(Role role, Effects& effects);
    void adoptLog(const LogEnding& ending, Effects& effects);

    // Leaders that lose contact with a majority (Quorum.cpp).
    [[nodiscard]] Time majorityHeardAt(const Configuration& configuration) const;
    void watchQuorum(Effects& effects) const;

    // Deliberate mistakes (Defects.cpp).
    [[nodiscard]] bool errs(Defect defect, Effects& effects) const;
    [[nodiscard]] bool leavesOut(Rule rule) const;
    [[nodiscard]] bool leavesOut(Rule rule, Effects& effects) const;
    void noteEarlyApply(Index last, Effects& effects) const;
    void startWrongly();
    void forgetTerm();
    void noteUnwrittenTerm(Term termBefore, const Effects& effects);
    void leaveAtOnce(Effects& effects);
    void withholdOwnVote(Effects& effects);
    bool countsItself() const;
    Index heldBackIndex(Index replicated, Effects& effects) const;
    [[nodiscard]] bool receiveWrongly(const Message& message, Effects& effects);
    [[nodiscard]] bool voteWrongly(const Message& message, Effects& effects) const;
    [[nodiscard]] bool countWrongly(const Message& message, Effects& effects);
    [[nodiscard]] Index wrongLastLogIndex(Effects& effects) const;
    [[nodiscard]] bool misjudgesLog(Index lastLogIndex, Term lastLogTerm, bool isRight, Effects& effects) const;
    [[nodiscard]] std::uint64_t votesWanted() const;
    void winWithoutMajority(Effects& effects);
    [[nodiscard]] Term wrongPreVoteTerm(Term asked, Effects& effects) const;
    void clearVote(Effects& effects);
    void keepTimerRunning(Effects& effects) const;
    [[nodiscard]] bool storeWrongly(Index next, std::span<const Entry> entries, Effects& effects);
    [[nodiscard]] Index wrongLastNewIndex(const AppendEntries& request, Index vouched, Effects& effects) const;
    [[nodiscard]] std::vector<Entry> wronglyKeptEntries(Index lastIncludedIndex, Effects& effects) const;
    [[nodiscard]] bool keepMatchIndex();
    void trustOldMatchIndex(const std::vector<Progress>& former, Effects& effects);
    void dropUncommitted(Effects& effects);
    [[nodiscard]] Index wrongMatchIndex(Index matchIndex, Effects& effects) const;
    [[nodiscard]] Index wrongReplicatedIndex(Index right, Effects& effects) const;
    void leaveJointEarly(const Configuration& appended, Effects& effects);
    [[nodiscard]] bool forgetsTimer(Effects& effects) const;
    [[nodiscard]] bool readsTooEarly(Effects& effects) const;
    [[nodiscard]] bool staysJoint(Effects& effects) const;
    [[nodiscard]] bool waitsForTransfer(Effects& effects) const;
    [[nodiscard]] bool askBeforeSucceeding(Effects& effects);

    ServerState state_;
    Options options_;
    Defects defects_;
    Shared<Priorities> priorities_;
    Time now_ = 0;
    Time shortestTimeout_ = 0;
    Behaviour behaviour_ = kPresentBehaviour;
    /// True if an input has changed persistent state and has not issued its write yet.
    bool unwritten_ = false;
};

} // namespace raft
