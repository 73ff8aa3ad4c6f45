// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

#include <QString>

/// Branches and edits in words.
namespace raftarium {

/// The name of a branch, which must exist. Generated names are translated.
QString branchWords(const raft::Timeline& timeline, raft::BranchId branch);

/// What was done, in a few words, as menus show it after "Undo:": "stop S2", "the caption “S1 leads”".
QString editWords(const raft::Edit& edit, const raft::Timeline& timeline);

} // namespace raftarium
