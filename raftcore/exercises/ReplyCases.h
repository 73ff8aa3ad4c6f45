// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/exercises/Drafts.h"

// Chooses the cluster and the message for "What does it answer?". Internal to ReplyDraft.cpp.

namespace raft::exercises {

/// The first three are accepted.
enum class AppendCase : std::uint8_t { appends, replaces, keepsAll, tooShort, otherTerm, oldTerm };

/// Sets `start` and `message`, which goes from S1 to S2. False if this draft does not fit the pattern.
bool chooseReplyCase(Generator& random, Exercise& exercise);

/// Of an exercise with AppendEntries.
AppendCase appendCaseOf(const Exercise& exercise);
/// How many entries S1 and S2 have in common.
std::size_t sharedLengthOf(const Exercise& exercise);

} // namespace raft::exercises
