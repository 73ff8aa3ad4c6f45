// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/Telling.h"

// What somebody did, in plain words.

namespace raft::story {

inline constexpr const char* kKeepsHigherTerm =
    QT_TRANSLATE_NOOP("text", "Its disk has kept term %1, which is higher than the leader's.");
inline constexpr const char* kLeadsWithoutCommitted =
    QT_TRANSLATE_NOOP("text", "%2 was committed, but %1 leads without it.");
inline constexpr const char* kStartsFromSnapshot =
    QT_TRANSLATE_NOOP("text", "%1 takes its state and the list of voters from its snapshot.");
/// What a restart says if the server has missed nothing, with an empty log and with entries. A short story can do
/// without them.
inline constexpr const char* kKeepsTerm = QT_TRANSLATE_NOOP("text", "Its disk has kept term %1.");
inline constexpr const char* kKeptOnDisk =
    QT_TRANSLATE_NOOP("text", "Its disk has kept term, vote and log, but not its commit index.");

inline constexpr const char* kOthersCanElectNow = QT_TRANSLATE_NOOP("text", "Only now can the others elect a leader.");
inline constexpr const char* kOthersCannotElect =
    QT_TRANSLATE_NOOP("text", "The others are too few to elect a leader.");
inline constexpr const char* kBelievesItLeads = QT_TRANSLATE_NOOP("text", "%1 still believes that it leads term %2.");
inline constexpr const char* kTooFewBeforeChange =
    QT_TRANSLATE_NOOP("text", "Without the change of members, %1 of %2 would be too few.");
inline constexpr const char* kTimerBeginsAgain =
    QT_TRANSLATE_NOOP("text", "Its election timer begins again, and nobody leads.");
/// Why a transfer of the leadership will fail.
inline constexpr const char* kTargetIsDown = QT_TRANSLATE_NOOP("text", "But %1 is down.");
inline constexpr const char* kTargetIsPaused = QT_TRANSLATE_NOOP("text", "But %1 is paused.");
inline constexpr const char* kTargetIsCutOff = QT_TRANSLATE_NOOP("text", "But %1 cannot reach %2.");

/// Tells the event's action, without what it leads to. Nothing for what a guest reports.
void tellAction(const Telling& telling);

/// Names the rule that servers leave out; empty if they keep all.
Text defectsText(const Cluster& cluster);

/// Whether a sentence says only what every restart keeps.
bool tellsWhatIsKept(const Text& text);

/// Whether the action takes away what Raft relies on: it makes up a message, or takes from a disk what was written.
bool isTampering(const Action& action);

/// Whether a text says that messages are blocked or unblocked.
bool isAboutBlockade(const Text& text);

} // namespace raft::story
