// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/logs/LogGeometry.h"
#include "widgets/scene/logs/ShownLogs.h"
#include "widgets/scene/picture/Canvas.h"
#include "widgets/scene/picture/Sketch.h"

/// Draws logs as rows of cells. Only visible cells are visited, however long the logs are.
namespace scene {

/// The height of the sign of nextIndex, below a row.
inline constexpr double kNextSignHeight = 7;

/// Explains the signs of nextIndex and matchIndex, where their names do not fit beside the logs; empty without a
/// leader.
std::string progressNote(const Frame& frame, const Words& words);

/// What stands in the place of logs that are all empty.
raft::Text noEntriesNote(const Frame& frame);

/// What the stage in rows and the table of logs have in common. Each adds what stands around the cells.
class LogPainter {
protected:
    /// The arguments must outlive this object.
    LogPainter(const ShownLogs& logs, const Frame& frame, const LogGeometry& geometry, const Canvas& canvas)
        : logs_(logs)
        , frame_(frame)
        , geometry_(geometry)
        , canvas_(canvas) {}

    /// The visible columns.
    [[nodiscard]] raft::Index firstIndex() const {
        return std::max(geometry_.folded + 1, geometry_.xToIndex(geometry_.cells.left()));
    }
    [[nodiscard]] raft::Index lastIndex() const {
        return std::min(geometry_.columns, geometry_.xToIndex(geometry_.cells.right()));
    }

    void drawIndexes(double baseline);
    /// Draws a server's snapshot and entries, what it has just lost, and what the leader knows of it.
    void drawLog(const raft::ServerState& server, double y);
    /// Outlines the cells after the end of a log.
    void drawEmptyCells(const raft::ServerState& server, double y);
    void drawBlock(const Id& id, const raft::Log& log, double y, const Rect& within);
    void addPart(const Id& id, const Rect& seen);
    void outlineWitness(const Id& id, const Rect& seen);
    /// The layers ground, bodies and words, once everything is drawn.
    Picture finish(Color ground);

    const ShownLogs& logs_;
    const Frame& frame_;
    const LogGeometry& geometry_;
    const Canvas& canvas_;
    /// Which signs to draw. A table has both.
    Details details_{true, true};
    Font plain_{geometry_.texts.least, Weight::regular};
    Sketch ground_{canvas_.theme, canvas_.measure};
    Sketch cells_{canvas_.theme, canvas_.measure};
    Sketch words_{canvas_.theme, canvas_.measure};
    std::vector<HitShape> hits_;

private:
    [[nodiscard]] bool isCutAndEmpty(raft::Index index) const;
    void drawFolded(const raft::ServerState& server, double y);
    void drawCell(const raft::ServerState& server, raft::Index index, double y);
    void drawLost(const raft::ServerState& server, double y);
    void drawProgress(raft::ServerId server, const raft::Progress& progress, double y);

    std::vector<LostFact> lost_ = lostFacts(frame_);
};

} // namespace scene
