// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"

/// The logs to draw: those of a cluster, or those on a board, which no cluster may be able to have.
namespace scene {

struct ShownLogs {
    /// From the top row down.
    std::vector<const raft::ServerState*> servers;
    const raft::Log* committed = nullptr;
    /// Whose nextIndex and matchIndex are shown; can be null.
    const raft::ServerState* leader = nullptr;
    /// On a board, the indexes of the first and the last cell into which one can type; otherwise 0.
    raft::Index firstToType = 0;
    raft::Index lastToType = 0;

    [[nodiscard]] bool isBoard() const { return firstToType > 0; }
    [[nodiscard]] const raft::Log& longest() const;
    /// The last index up to which all logs are the same.
    [[nodiscard]] raft::Index common() const;
};

/// A board that begins at a later index fills each log up to there with nameless entries of term 1. Gives the number of
/// such entries with which all logs begin; 0 if they are too few to be in the way, or if nothing follows them.
raft::Index fillersIn(const raft::Cluster& cluster);

/// The frame must outlive the result.
ShownLogs logsOf(const Frame& frame);

} // namespace scene
