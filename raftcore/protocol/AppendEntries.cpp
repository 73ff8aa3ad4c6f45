// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Server.h"

#include <algorithm>

// The receiver's side of AppendEntries (§5.3): how a follower checks, repairs and extends its log.

namespace raft {

std::vector<Entry> entriesFrom(const Log& log, Index first) {
    std::vector<Entry> entries;
    for (Index index = first; index <= log.lastIndex(); ++index)
        entries.push_back(log.at(index));
    return entries;
}

void Server::handle(const Message& message, const AppendEntries& request, Effects& effects) {
    if (!comesFromLeader(message, Reason::appendRefusedOldTerm, effects))
        return reply(message, AppendEntriesReply{.prevLogIndex = request.prevLogIndex}, effects);
    // This comes before the check of the log. Otherwise a follower that is being repaired would time out, and depose
    // its leader.
    recognizeLeader(message, effects);
    if (request.entries.empty())
        repeatReadsAtOnce(effects);
    // A heartbeat is checked too. The leader takes a success to mean that the logs agree up to prevLogIndex.
    if (!matchesAtPrev(request, effects)) {
        if (hasDefects())
            keepTimerRunning(effects);
        return refuseEntries(message, request, effects);
    }

    const Index upTo = request.prevLogIndex + request.entries.size();
    const std::size_t known = knownEntries(request);
    // A plain refusal would mean that the logs differ, and silence that this server is down. So it reports the full
    // disk, and the leader retries until there is room. Entries that it holds still count and commit.
    if (state_.diskFull && known < request.entries.size()) {
        const Index held = request.prevLogIndex + known;
        effects.reasons.add(Reason::entriesWithoutRoom, {held + 1, upTo});
        followCommit(request, held, effects);
        repeatReadsAtOnce(effects);
        AppendEntriesReply answer{.prevLogIndex = request.prevLogIndex,
                                  .matchIndex = held,
                                  .round = request.round,
                                  .memberSince = request.memberSince};
        answer.noRoom = true;
        return reply(message, answer, effects);
    }
    effects.reasons.add(Reason::logsAgree, {upTo, state_.persistent.snapshotIndex()});
    storeEntries(request, known, effects);
    followCommit(request, upTo, effects);
    // The reply says how far it reaches. The leader's log may have grown since it sent the request, and this log may go
    // on with entries of an old leader.
    reply(message,
          AppendEntriesReply{.success = true,
                             .prevLogIndex = request.prevLogIndex,
                             .matchIndex = upTo,
                             .round = request.round,
                             .memberSince = request.memberSince},
          effects);
}

/// True if this server must follow the sender. AppendEntries and InstallSnapshot, receiver 1: a deposed leader learns
/// of it from the reply's term; nothing changes here.
bool Server::comesFromLeader(const Message& message, Reason oldTerm, Effects& effects) const {
    if (message.term < state_.persistent.currentTerm && follows(Rule::appendEntriesReceiver1, effects)) {
        effects.reasons.add(oldTerm, {message.term, state_.persistent.currentTerm});
        return false;
    }
    // There are two leaders in one term only if a rule was left out; the receiver then keeps its own log.
    if (state_.role == Role::leader) {
        effects.reasons.add(Reason::secondLeader, {message.from, message.term});
        return false;
    }
    return state_.role != Role::candidate || follows(Rule::candidates3, effects);
}

/// Candidates 3 and §5.2: the sender leads this term, so its message restarts the election timer.
void Server::recognizeLeader(const Message& message, Effects& effects) {
    if (state_.role != Role::follower) {
        effects.reasons.add(Reason::candidateFoundLeader,
                            {message.from, message.term, state_.role == Role::preCandidate});
        becomeFollower(effects);
    }
    if (state_.leader != message.from) {
        effects.reasons.add(Reason::leaderHeard, {message.from, message.term});
        state_.leader = message.from;
        effects.changed |= change::kLeader;
    }
    // The vote stays. If it were cleared here, a late RequestVote of this term would get a second one.
    if (hasDefects())
        clearVote(effects);
    state_.leaderHeardAt = now_;
    state_.helpsOut = false;
    state_.targetPriority.reset();
    effects.electionTimer = TimerOrder::restart;
    repeatReads(effects);
}

/// AppendEntries, receiver 2: the log holds an entry at prevLogIndex, and it has prevLogTerm. Index 0 always matches.
bool Server::matchesAtPrev(const AppendEntries& request, Effects& effects) const {
    const Log& log = state_.persistent.log;
    // §7: entries in the snapshot are committed, so the leader has the same; only later ones have a term to compare.
    if (request.prevLogIndex < state_.persistent.snapshotIndex())
        return true;
    if (request.prevLogIndex > log.lastIndex()) {
        effects.reasons.add(Reason::appendRefusedMissing, {request.prevLogIndex, request.prevLogTerm, log.lastIndex()});
        return false;
    }
    const Term ownTerm = log.termAt(request.prevLogIndex);
    if (ownTerm != request.prevLogTerm && follows(Rule::appendEntriesReceiver2, effects)) {
        effects.reasons.add(Reason::appendRefusedTerm, {request.prevLogIndex, request.prevLogTerm, ownTerm});
        return false;
    }
    return true;
}

/// Refuses; with accelerated back-off (§5.3) the reply names the last index where the logs may agree.
void Server::refuseEntries(const Message& message, const AppendEntries& request, Effects& effects) const {
    AppendEntriesReply answer{
        .prevLogIndex = request.prevLogIndex, .round = request.round, .memberSince = request.memberSince};
    if (options_.acceleratedBackoff) {
        const Log& log = state_.persistent.log;
        // Terms never decrease along a log, so the leader's log cannot hold an entry with a term above prevLogTerm at
        // or before prevLogIndex.
        answer.conflictIndex = std::max(log.lastIndexWithTermAtMost(request.prevLogTerm, request.prevLogIndex),
                                        state_.persistent.snapshotIndex());
        answer.conflictTerm = log.termAt(answer.conflictIndex);
        effects.reasons.add(Reason::conflictNamed, {answer.conflictIndex, answer.conflictTerm});
    }
    reply(message, answer, effects);
}

/// How many of the entries the log already holds: those in the snapshot, and those of equal index and term, which are
/// the same (Log Matching).
std::size_t Server::knownEntries(const AppendEntries& request) const {
    const Log& log = state_.persistent.log;
    const Index covered = state_.persistent.snapshotIndex();
    const Index first = request.prevLogIndex + 1;
    std::size_t known = 0;
    while (known < request.entries.size() && first + known <= log.lastIndex() &&
           (first + known <= covered || log.termAt(first + known) == request.entries[known].term)) {
        ++known;
    }
    return known;
}

/// Keeps the first `known` entries and stores those that follow.
void Server::storeEntries(const AppendEntries& request, std::size_t known, Effects& effects) {
    const Index first = request.prevLogIndex + 1;
    if (known > 0)
        effects.reasons.add(Reason::entriesKnown, {first, first + known - 1, state_.persistent.snapshotIndex()});
    const Index next = first + known;
    const auto entries = std::span(request.entries).subspan(known);
    if (hasDefects() && storeWrongly(next, entries, effects))
        return;
    // AppendEntries, receiver 3: delete only from the first conflict on. A late duplicate with fewer entries than the
    // log holds must not delete those acknowledged since: the leader may have counted them.
    if (entries.empty())
        return;
    if (state_.persistent.log.has(next))
        deleteConflict(next, entries.front().term, effects);
    appendNewEntries(next, entries, effects);
}

/// AppendEntries, receiver 3: the leader's entry at `next` has `leadersTerm`, so the one here and all after it go.
void Server::deleteConflict(Index next, Term leadersTerm, Effects& effects) {
    const Log& log = state_.persistent.log;
    effects.reasons.add(Reason::entriesDeleted, {next, log.lastIndex(), log.termAt(next), leadersTerm});
    deleteFrom(next, effects);
}

/// AppendEntries, receiver 4: appends the entries that are not in the log yet; the first belongs at `next`.
void Server::appendNewEntries(Index next, std::span<const Entry> entries, Effects& effects) {
    append(entries, effects);
    effects.reasons.add(Reason::entriesAppended, {next, state_.persistent.log.lastIndex()});
    mustWrite(change::kLog, effects);
}

void Server::append(std::span<const Entry> entries, Effects& effects) {
    for (const Entry& entry : entries) {
        state_.persistent.log.append(entry);
        if (const Configuration* appended = entry.configuration())
            noteInLog(state_.persistent.log.lastIndex(), *appended, effects);
    }
}

/// Deletes the entries from `next` on. Their configurations, and writes in flight, no longer count.
void Server::deleteFrom(Index next, Effects& effects) {
    state_.persistent.log.truncateFrom(next);
    rollBackConfiguration(next, effects);
    state_.durableIndex = std::min(state_.durableIndex, next - 1);
    state_.loadedIndex = std::min(state_.loadedIndex, next - 1);
    for (PendingWrite& write : state_.pendingWrites)
        write.lastIndex = std::min(write.lastIndex, next - 1);
}

/// AppendEntries, receiver 5: never commit beyond the last entry that this message vouches for; later entries in the
/// log may be left over from another leader.
void Server::followCommit(const AppendEntries& request, Index vouched, Effects& effects) {
    if (hasDefects())
        vouched = wrongLastNewIndex(request, vouched, effects);
    const Index commit = std::min(request.leaderCommit, vouched);
    if (commit <= state_.commitIndex)
        return;
    effects.reasons.add(Reason::commitFollowed, {state_.commitIndex, commit, request.leaderCommit});
    state_.commitIndex = commit;
    effects.changed |= change::kCommitIndex;
}

} // namespace raft
