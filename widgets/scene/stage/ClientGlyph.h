// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Canvas.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/picture/Words.h"
#include "widgets/scene/stage/StageLayout.h"

/// Draws clients: muted boxes beside the servers.
namespace scene {

/// Draws a client, or all of them in one box.
void drawClient(Sketch& sketch, const StageFacts& facts, const ClientSeat& seat, const StageLayout& layout,
                const Words& words);

/// A read and a refused command leave no trace in a log, so a recording shows them in a box at their server. This is
/// the one that has just begun or ended. Null if there is none, or if the run has clients of its own.
const raft::Request* requestToShow(const Frame& frame);

class RequestBox {
public:
    /// "client: x=1" above "answer: ask S3", just "x=1" above "→ ask S3", or the first two in one line.
    enum class Form : std::uint8_t { labelled, bare, line };
    static constexpr Id kId{Subject::hint, 0, 0, 1};

    RequestBox(const raft::Request& request, const raft::Cluster& cluster, double fontSize, Form form,
               const Canvas& canvas);

    [[nodiscard]] Size size() const { return size_; }
    /// With a line from the box to `server`.
    void draw(Sketch& sketch, const Rect& place, Point server) const;

private:
    Font font_;
    std::vector<std::string> lines_;
    Size size_;
};

} // namespace scene
