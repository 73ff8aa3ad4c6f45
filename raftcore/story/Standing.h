// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explain/Majorities.h"

// What a teacher would say about a cluster now: who leads, and whether anything can be committed or anybody elected.
// "Cannot" means as things stand, until the next action.

namespace raft::story {

/// For a paused server that runs again behind a cut.
inline constexpr const char* kQueueOutlastsCut =
    QT_TRANSLATE_NOOP("text", "%1 is cut off, but messages from before the cut wait in its queue.");
inline constexpr const char* kWasQueued = QT_TRANSLATE_NOOP("text", "The news was in its queue, from before the cut.");

inline constexpr const char* kRunsWithFullDisk = QT_TRANSLATE_NOOP("text", "%1 runs, but its disk is full.");
inline constexpr const char* kNeedsSlowDisk = QT_TRANSLATE_NOOP("text", "Now each commit needs the slow disk of %1.");
inline constexpr const char* kNeedsSlowLink = QT_TRANSLATE_NOOP("text", "Now each commit needs the slow link to %1.");
inline constexpr const char* kOtherSideIsShort =
    QT_TRANSLATE_NOOP("text", "Without %1, the other side has no majority either.");
inline constexpr const char* kGetsTooFewVotes = QT_TRANSLATE_NOOP("text", "%1 can get at most %2 of %3 votes.");
inline constexpr const char* kHasRaisedTerm =
    QT_TRANSLATE_NOOP("text", "Failed elections have raised the term of %2 to %1.");

/// Whether "cannot" can be said of this cluster: its servers are ours, and keep the rules.
bool isPredictable(const Cluster& cluster);

inline bool holdsEntry(const Log& log, Index index, Term term) { return log.has(index) && log.termAt(index) == term; }

/// True if the server runs, and is known to lead.
bool leads(const Host& host);
/// The server that `Cluster::leader` names, if that is known; otherwise 0.
ServerId knownLeader(const Cluster& cluster);

/// Whether messages between two servers take longer than any usual one, in at least one direction.
bool isSlowLink(const Cluster& cluster, ServerId one, ServerId other);

using explaining::reachesMajority;
using explaining::reachOf;

/// Of the servers that answer a request of `asker`, the one with the highest term. `asker` itself unless one is ahead.
ServerId furthestAhead(const Cluster& cluster, ServerId asker, MessageKind request);

/// False only if no entry that the leader appends from now on can be committed by it.
bool mayCommitNewEntries(const Cluster& cluster, ServerId leader);

/// Why a server has no majority: "It can count on only 2 of 5 servers." The sentence begins with its name.
Text shortfallOf(const Cluster& cluster, ServerId asker, MessageKind request);

enum class Prospect : std::uint8_t {
    unknown,
    leaderHasMajority,
    leaderLacksMajority,
    electionPossible,
    electionImpossible,
};
Prospect prospectOf(const Cluster& cluster);
/// A sentence for each but `unknown`. `before` is the prospect before the last action.
Text prospectText(const Cluster& cluster, Prospect now, Prospect before);
/// Empty unless the leader has its majority only because the members have changed: the first voters would be too few.
Text gainOfChangeText(const Cluster& cluster, ServerId leader);

/// Why a follower keeps a command that its leader does not have. Empty unless its log goes on beyond the leader's.
Text unopposedText(const Cluster& cluster, ServerId follower);

/// Names the command whose commit has to wait, because this answer is lost. Empty if other answers will do.
Text heldUpCommitText(const Cluster& cluster, const Message& lost);

/// In very few words, that a majority has been lost or has come back between two moments. Empty if neither is so.
Text changeOfMajority(const Cluster& before, const Cluster& after);

/// "S2 leads term 2, and x is 1. S4 is stopped." Empty if nothing is known.
Text standingOf(const Cluster& cluster);

/// Whether every running member follows one leader, so that nothing is about to change.
bool isSettled(const Cluster& cluster);

} // namespace raft::story
