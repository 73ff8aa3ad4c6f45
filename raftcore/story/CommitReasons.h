// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/Telling.h"

// What a commit has needed, where a picture would not show it.

namespace raft::story {

inline constexpr const char* kSwapSucceeds = QT_TRANSLATE_NOOP("text", "%1 succeeds, so %2 is now %4.");
inline constexpr const char* kAbsentCopyCounts = QT_TRANSLATE_NOOP(
    "text", "What %2 stored earlier still counts for the majority, although %1 no longer reaches %2.");
inline constexpr const char* kOwnTermCommits =
    QT_TRANSLATE_NOOP("text", "A majority holds an entry of the leader's own term, and that commits all before it.");

/// How long a commit has taken. It is compared with the one before, unless that is 0 or much the same.
Text durationText(Time took, Time before);
/// Says whether the commit of this event has waited for a slow disk. Empty if no disk is slow.
Text roleOfSlowDisks(const Telling& telling, const IndexedEntry& command);
/// The same for a slow link of the leader.
Text roleOfSlowLinks(const Telling& telling);
/// Says whose copies the commit of this event has needed, although the leader no longer reaches them.
Text roleOfAbsentCopies(const Telling& telling);
/// Says why entries of an earlier term are committed only now.
Text roleOfOwnTerm(const Telling& telling);
/// Says why a leader that has been replaced can still commit. Empty for the newest leader.
Text roleOfOldAnswers(const Telling& telling);

} // namespace raft::story
