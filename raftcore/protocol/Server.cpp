// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Server.h"

#include <algorithm>
#include <array>
#include <utility>

// Terms, roles and what all servers do (Figure 2: "All Servers", persistent state).

namespace raft {

namespace {

constexpr std::array<const char*, 4> kRoleNames{"follower", "preCandidate", "candidate", "leader"};

/// Client requests arrive through `propose` and `read` instead.
template <typename Body>
constexpr bool kIsBetweenServers = !std::is_same_v<Body, ClientRequest> && !std::is_same_v<Body, ClientReply>;

/// True for an answer to a candidate or leader. If it carries a newer term, the term is all that matters: the election
/// or leadership that it answers ended with the old term.
bool endsWithTerm(MessageKind kind) {
    return kind == MessageKind::requestVoteReply || kind == MessageKind::preVoteReply ||
           kind == MessageKind::appendEntriesReply || kind == MessageKind::installSnapshotReply;
}

} // namespace

const char* roleName(Role role) { return kRoleNames[static_cast<std::size_t>(role)]; }

std::uint64_t ServerState::hash() const { return Hasher().addFields(*this).value(); }

ServerSet ServerState::holdersOf(Index index) const {
    ServerSet holders;
    if (durableIndex >= index)
        holders.insert(id);
    for (const Progress& peer : peers) {
        if (peer.matchIndex >= index)
            holders.insert(peer.peer);
    }
    return holders;
}

const Progress* ServerState::progressOf(ServerId peer) const {
    // If servers are numbered without gaps, a peer's position follows from its number and the leader's.
    const std::size_t place = peer - (peer > id ? 2U : 1U);
    if (place < peers.size() && peers[place].peer == peer)
        return &peers[place];
    const auto found =
        std::lower_bound(peers.begin(), peers.end(), peer,
                         [](const Progress& progress, ServerId wanted) { return progress.peer < wanted; });
    return found != peers.end() && found->peer == peer ? &*found : nullptr;
}

Server::Server(ServerId id, PersistentState disk, Configuration configuration, Options options, Defects defects,
               Shared<Priorities> priorities)
    : options_(options)
    , defects_(defects)
    , priorities_(std::move(priorities)) {
    RAFT_ASSERT(id >= 1 && id <= kMaximumServerId);
    state_.id = id;
    state_.persistent = std::move(disk);
    if (hasDefects())
        startWrongly();
    const PersistentState& own = state_.persistent;
    RAFT_ASSERT(own.log.baseIndex() <= own.snapshotIndex() && own.snapshotIndex() <= own.log.lastIndex());
    state_.configuration = own.snapshot ? own.snapshot->configuration : configuration;
    state_.configurationIndex = own.snapshotIndex();
    for (Index i = own.snapshotIndex() + 1; i <= own.log.lastIndex(); ++i) {
        if (const Configuration* found = own.log.at(i).configuration())
            findInLog(i, *found);
    }
    // §7: the entries in the snapshot are committed, and the host's state machine has them.
    state_.commitIndex = state_.lastApplied = own.snapshotIndex();
    state_.durableIndex = state_.persistent.log.lastIndex();
}

/// Takes in a configuration from the log of a starting server; called in log order.
void Server::findInLog(Index index, const Configuration& configuration) {
    const auto enforce = [this](const ConfigurationAt& found) {
        state_.earlierConfigurations.push_back({state_.configurationIndex, state_.configuration});
        state_.configuration = found.configuration;
        state_.configurationIndex = found.index;
    };
    // The leader had applied this one before it appended the next, so it is committed.
    if (state_.nextConfiguration)
        enforce(*state_.nextConfiguration);
    state_.nextConfiguration.reset();
    const ConfigurationAt found{index, configuration};
    if (options_.applyTimeConfiguration && index > state_.persistent.appliedConfiguration)
        state_.nextConfiguration = found;
    else
        enforce(found);
}

void Server::receive(const Message& message, Effects& effects) {
    RAFT_ASSERT(message.to == state_.id);
    RAFT_ASSERT(!message.isClients());
    state_.termBeforeWrite = 0;
    if (hasDefects() && receiveWrongly(message, effects))
        return;
    // §6: check this before the term, or the candidate would depose the leader anyway.
    if (options_.leaderStickiness && isHeldOff(message)) {
        noteHeldOff(message, Reason::voteHeldOff, effects);
        return;
    }
    // All servers 2: adopt any higher term, in a request or a reply, before anything else.
    const Term before = state_.persistent.currentTerm;
    if (message.term > state_.persistent.currentTerm && message.provesTerm())
        adoptTerm(message.term, effects);
    // A reply of an older term must not count: that vote was for another election, and those entries may have been
    // replaced since. Only a PreVote can be refused by a voter that is behind.
    const bool lagging = message.isReply() && message.term < state_.persistent.currentTerm;
    if (lagging && message.kind() != MessageKind::preVoteReply) {
        effects.reasons.add(Reason::replyLate, {message.term, state_.persistent.currentTerm});
    } else if (state_.persistent.currentTerm == before || !endsWithTerm(message.kind())) {
        std::visit(
            [&]([[maybe_unused]] const auto& body) {
                if constexpr (kIsBetweenServers<std::decay_t<decltype(body)>>)
                    handle(message, body, effects);
            },
            message.body);
    }
    if (hasDefects())
        noteUnwrittenTerm(before, effects);
    issueWrite(effects);
}

/// All servers 2: adopt the term, forget the vote, become follower.
void Server::adoptTerm(Term term, Effects& effects) {
    RAFT_ASSERT(term > state_.persistent.currentTerm);
    effects.reasons.add(Reason::termAdopted, {state_.persistent.currentTerm, term});
    const bool staysLeader = state_.role == Role::leader && !follows(Rule::allServers2, effects);
    if (state_.role == Role::leader && !staysLeader)
        effects.reasons.add(Reason::leaderSteppedDown, {term});
    if (state_.role == Role::candidate || state_.role == Role::preCandidate)
        effects.reasons.add(Reason::candidateGaveUp, {term, state_.role == Role::preCandidate});
    if (state_.persistent.votedFor != 0)
        effects.changed |= change::kVotedFor;
    if (state_.leader != 0)
        effects.changed |= change::kLeader;
    state_.persistent.currentTerm = term;
    state_.persistent.votedFor = 0;
    mustWrite(change::kCurrentTerm, effects);
    if (staysLeader)
        return;
    state_.leader = 0;
    if (state_.role != Role::follower)
        becomeFollower(effects);
    failReads(effects);
}

void Server::becomeFollower(Effects& effects) {
    RAFT_ASSERT(state_.role != Role::follower);
    // A leader must start its election timer. A candidate's keeps running: adopting a term does not restart it.
    if (state_.role == Role::leader && !(hasDefects() && forgetsTimer(effects)))
        effects.electionTimer = TimerOrder::restart;
    effects.heartbeatTimer = TimerOrder::stop;
    effects.quorumLimit = effects.transferLimit = effects.catchUpLimit = {TimerOrder::stop, 0};
    if (state_.transferTarget != 0)
        effects.changed |= change::kTransferTarget;
    state_.transferTarget = 0;
    state_.role = Role::follower;
    state_.votesGranted = {};
    state_.votesDenied = {};
    state_.repeatedVotes = 0;
    // Other leaders may change the followers' logs before this server leads again, so matchIndex must not survive.
    if (!hasDefects() || !keepMatchIndex())
        state_.peers.clear();
    state_.pendingChange.reset();
    failReads(effects);
    effects.changed |= change::kRole;
}

/// Like a candidate, but in the same term and without a vote.
void Server::becomePreCandidate(Effects& effects) {
    RAFT_ASSERT(state_.role != Role::leader);
    state_.role = Role::preCandidate;
    failReads(effects);
    state_.votesGranted = {};
    state_.votesDenied = {};
    effects.electionTimer = TimerOrder::restart;
    effects.changed |= change::kRole | change::kVotes;
}

/// Candidates 1: next term, vote for itself, fresh election timer.
void Server::becomeCandidate(Effects& effects) {
    RAFT_ASSERT(state_.role != Role::leader);
    ++state_.persistent.currentTerm;
    state_.persistent.votedFor = follows(Rule::candidates1, effects) ? state_.id : 0;
    if (hasDefects())
        withholdOwnVote(effects);
    state_.role = Role::candidate;
    failReads(effects);
    state_.leader = 0;
    state_.votesGranted = {};
    state_.votesDenied = {};
    state_.repeatedVotes = 0;
    effects.electionTimer = TimerOrder::restart;
    mustWrite(change::kCurrentTerm | change::kVotedFor | change::kRole | change::kLeader | change::kVotes, effects);
}

/// Candidates 2 and leaders 1: sets up the state of its peers and sends the first heartbeats.
void Server::becomeLeader(Effects& effects) {
    RAFT_ASSERT(state_.role == Role::candidate);
    const Configuration& electing = state_.configuration;
    effects.reasons.add(Reason::electionWon,
                        {state_.persistent.currentTerm, state_.votesGranted.intersection(electing.voters).size(),
                         state_.votesGranted.intersection(electing.outgoing).size(), electing.outgoing.size()});
    state_.role = Role::leader;
    state_.leader = state_.id;
    state_.votesGranted = {};
    state_.votesDenied = {};
    state_.repeatedVotes = 0;
    state_.receiving.reset();
    state_.targetPriority.reset();
    effects.electionTimer = TimerOrder::stop;
    effects.heartbeatTimer = TimerOrder::restart;
    effects.changed |= change::kRole | change::kLeader | change::kNextIndex | change::kMatchIndex;
    // Take nextIndex before appending a no-op, so that the first message carries the no-op (Figure 7).
    const Index next = state_.persistent.log.lastIndex() + 1;
    // Only a careless server has peers left from when it last led.
    const std::vector<Progress> former = std::exchange(state_.peers, {});
    for (const ServerId peer : state_.configuration.members()) {
        if (peer != state_.id)
            state_.peers.push_back(Progress{.peer = peer, .nextIndex = next, .heardAt = now_});
    }
    if (!former.empty())
        trustOldMatchIndex(former, effects);
    watchQuorum(effects);
    if (options_.noOp && !state_.diskFull)
        appendNoOp(effects);
    effects.reasons.add(Reason::heartbeatsSent, {state_.persistent.currentTerm});
    for (Progress& peer : state_.peers)
        sendEntries(peer, effects);
    // Leave a joint configuration at once if it is known to be committed: no later commit would trigger that, and
    // without a no-op there may be none for a long time.
    if (!state_.configuration.outgoing.empty())
        leaveJoint(effects);
}

void Server::persisted(std::uint64_t number, Effects& effects) {
    const auto firstLater = std::find_if(state_.pendingWrites.begin(), state_.pendingWrites.end(),
                                         [number](const PendingWrite& write) { return write.number > number; });
    for (auto write = state_.pendingWrites.begin(); write != firstLater; ++write)
        state_.durableIndex = std::max(state_.durableIndex, write->lastIndex);
    state_.pendingWrites.erase(state_.pendingWrites.begin(), firstLater);
    // A candidate's vote for itself, and a leader's own copy of an entry, count once they are durable.
    if (state_.role == Role::candidate && state_.pendingWrites.empty())
        countVotes(effects);
    if (state_.role == Role::leader)
        advanceCommit(effects);
    if (hasDefects())
        leaveAtOnce(effects);
    issueWrite(effects);
}

void Server::applied(Effects& effects) {
    const Index last = endToApply();
    if (last <= state_.lastApplied)
        return;
    if (hasDefects())
        noteEarlyApply(last, effects);
    if (isSnapshotPending()) {
        state_.lastApplied = state_.persistent.snapshotIndex();
        effects.reasons.add(Reason::snapshotApplied, {state_.lastApplied});
    }
    if (last > state_.lastApplied)
        effects.reasons.add(Reason::entriesApplied, {state_.lastApplied + 1, last});
    state_.lastApplied = last;
    effects.changed |= change::kLastApplied;
    answerReads(effects);
    if (options_.applyTimeConfiguration)
        enforceApplied(effects);
    issueWrite(effects);
}

/// Persistent state: changes must be durable before the messages of this input are sent.
void Server::issueWrite(Effects& effects) {
    if (!unwritten_)
        return;
    unwritten_ = false;
    RAFT_ASSERT((effects.changed & change::kPersistent) != 0);
    state_.pendingWrites.push_back({++state_.writesIssued, state_.persistent.log.lastIndex()});
}

} // namespace raft
