// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/logtable/LogTable.h"
#include "widgets/scene/stage/Stage.h"

/// The rows as a board: logs that somebody writes, whether or not Raft can reach them.
namespace scene {

struct Board {
    /// With 0 for a gap in a log.
    raft::explore::Table table{};
    raft::ServerSet stopped{};
    /// The cells that forbid these logs.
    std::vector<raft::TableCell> marked{};
    /// An entry, or a server's term.
    Id cursor = entryId(1, 1);

    /// The last index into which one can type: there is always room for one more, up to the limit of a table.
    [[nodiscard]] raft::Index lastToType() const;
};

Picture boardPicture(const Board& board, const ViewOptions& options, const Canvas& canvas);

} // namespace scene
