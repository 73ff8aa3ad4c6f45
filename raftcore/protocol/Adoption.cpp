// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/KnownState.h"
#include "raftcore/protocol/Server.h"

#include <algorithm>

// Adopts a state that was computed externally for this server, whatever the rules would say.

namespace raft {

/// True if the entry that a log holds can be the reported one.
static bool isSameEntry(const Entry& held, const Entry& reported) {
    const Command* command = reported.command();
    const bool isTermAlone = !reported.configuration() && (!command || !command->isNamed());
    return reported.term == 0 || (held.term == reported.term && (isTermAlone || held.content == reported.content));
}

bool LogEnding::agreesWith(const Log& log) const {
    if (log.lastIndex() != prevLogIndex + entries.size())
        return false;
    Index index = prevLogIndex;
    return std::all_of(entries.begin(), entries.end(), [&](const Entry& reported) {
        ++index;
        return !log.has(index) || isSameEntry(log.at(index), reported);
    });
}

void Server::adopt(const KnownState& reported, const LogEnding* ending, Effects& effects) {
    PersistentState& own = state_.persistent;
    const bool isNewTerm = reported.currentTerm && *reported.currentTerm != own.currentTerm;
    if (isNewTerm) {
        effects.reasons.add(Reason::termReported, {own.currentTerm, *reported.currentTerm});
        own.currentTerm = *reported.currentTerm;
        own.votedFor = 0;
        effects.changed |= change::kCurrentTerm | change::kVotedFor;
    }
    const Role role = reported.role.value_or(state_.role);
    if (role != state_.role || (isNewTerm && role != Role::follower)) {
        effects.reasons.add(Reason::roleReported, {static_cast<std::uint64_t>(role), own.currentTerm});
        adoptRole(role, effects);
    } else if (isNewTerm) {
        state_.leader = 0;
        effects.changed |= change::kLeader;
    }
    if (reported.votedFor && *reported.votedFor != own.votedFor) {
        own.votedFor = *reported.votedFor;
        effects.reasons.add(Reason::voteReported, {own.votedFor, own.currentTerm});
        effects.changed |= change::kVotedFor;
    }
    if (ending)
        adoptLog(*ending, effects);
    if (reported.commitIndex && *reported.commitIndex != state_.commitIndex) {
        effects.reasons.add(Reason::commitReported, {state_.commitIndex, *reported.commitIndex});
        state_.commitIndex = *reported.commitIndex;
        effects.changed |= change::kCommitIndex;
    }
    if (reported.lastApplied && *reported.lastApplied != state_.lastApplied) {
        effects.reasons.add(Reason::appliedReported, {state_.lastApplied, *reported.lastApplied});
        state_.lastApplied = *reported.lastApplied;
        effects.changed |= change::kLastApplied;
    }
}

/// Applies what a role alone implies: a candidate votes for itself, and a leader resets its state for every peer.
void Server::adoptRole(Role role, Effects& effects) {
    if (state_.role != Role::follower)
        becomeFollower(effects);
    state_.role = role;
    state_.leader = role == Role::leader ? state_.id : 0;
    if (role == Role::candidate || role == Role::preCandidate)
        state_.votesGranted.insert(state_.id);
    if (role == Role::candidate || role == Role::leader)
        state_.persistent.votedFor = state_.id;
    if (role == Role::leader) {
        state_.receiving.reset();
        const Log& log = state_.persistent.log;
        Index next = log.lastIndex() + 1;
        while (behaviour_ >= Behaviour::fourth && log.has(next - 1) &&
               log.termAt(next - 1) == state_.persistent.currentTerm)
            --next;
        for (const ServerId peer : state_.configuration.members()) {
            if (peer != state_.id)
                state_.peers.push_back({.peer = peer, .nextIndex = next, .heardAt = now_});
        }
    }
    effects.changed |= change::kRole | change::kLeader | change::kVotedFor;
}

/// Existing entries stay, with everything known about them. An unknown entry is filled in without counting as deleted.
void Server::adoptLog(const LogEnding& ending, Effects& effects) {
    Log& log = state_.persistent.log;
    const Index last = log.lastIndex();
    Index kept = std::max(ending.prevLogIndex, log.baseIndex());
    auto next = ending.entries.begin();
    next += static_cast<std::ptrdiff_t>(std::min<Index>(kept - ending.prevLogIndex, ending.entries.size()));
    while (next != ending.entries.end() && log.has(kept + 1) && isSameEntry(log.at(kept + 1), *next)) {
        ++kept;
        ++next;
    }
    if (kept == last && next == ending.entries.end())
        return;
    Index deleted = 0;
    for (Index index = last; index > kept; --index) {
        const auto place = static_cast<std::size_t>(index - kept - 1);
        const bool isReplaced = place < static_cast<std::size_t>(ending.entries.end() - next);
        if (log.at(index).term != 0 &&
            !(isReplaced && isSameEntry(log.at(index), *(next + static_cast<std::ptrdiff_t>(place)))))
            deleted = index;
    }
    if (deleted != 0)
        effects.reasons.add(Reason::deletionReported, {deleted, last});
    if (kept < last)
        log.truncateFrom(kept + 1);
    // Fill the gap between the known and the reported entries with unknown ones.
    while (log.lastIndex() < kept)
        log.append(Entry{});
    for (; next != ending.entries.end(); ++next)
        log.append(*next);
    const Index first = deleted != 0 ? deleted : last + 1;
    if (log.lastIndex() >= first)
        effects.reasons.add(Reason::entriesReported, {first, log.lastIndex()});
    state_.durableIndex = log.lastIndex();
    effects.changed |= change::kLog;
}

void Server::startRunning(Effects& effects) {
    const bool leads = state_.role == Role::leader;
    effects.electionTimer = leads ? TimerOrder::stop : TimerOrder::restart;
    effects.heartbeatTimer = leads ? TimerOrder::restart : TimerOrder::stop;
    if (leads)
        watchQuorum(effects);
}

} // namespace raft
