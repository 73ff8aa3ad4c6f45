// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/ClientFacts.h"
#include "widgets/scene/picture/Canvas.h"
#include "widgets/scene/picture/Sketch.h"

/// What the clients see, below the stage of an export. The stage itself shows only servers.
namespace scene {

/// A request with its answer, or an outage with its length.
struct ClientNote {
    enum class State : std::uint8_t { waiting, answered, failed };
    std::string subject;
    std::string news;
    State state = State::answered;

    friend bool operator==(const ClientNote&, const ClientNote&) = default;
};
using ClientNotes = std::vector<ClientNote>;

/// The requests, and then the outage. Where they are more than `most`, writes that went well share a note, and then the
/// oldest go.
ClientNotes clientNotes(const raft::ClientFacts& facts, const raft::Cluster& cluster, std::size_t most,
                        const Words& words);

/// What has begun or ended since an earlier picture, and the clients that still wait.
raft::ClientFacts newsSince(const raft::ClientFacts& before, raft::ClientFacts now);

/// The height that `drawClientRow` needs for letters of this size.
double clientRowHeight(double fontSize);
/// Draws as many notes side by side as fit, for a slide or a video.
void drawClientRow(Sketch& sketch, const raft::ClientFacts& facts, const raft::Cluster& cluster, const Rect& place,
                   double fontSize, const Words& words);

/// Draws notes one below the other, for a figure's panel. The height of `column` is ignored. Returns where they end.
double drawClientList(Sketch& sketch, const ClientNotes& notes, const Rect& column);

} // namespace scene
