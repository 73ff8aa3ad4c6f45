// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"

#include <optional>

// What the clients of a run know at one moment. `ClientView` finds that out.

namespace raft {

/// What has become of a write, whether its client knows that or not.
enum class WriteFate : std::uint8_t { open, committed, lost };

struct SeenRequest {
    Request request;
    /// Until it has ended, or else so far.
    Time duration = 0;
    /// Only for a write whose client has got no answer.
    WriteFate fate = WriteFate::open;
    /// Whether a read has been answered at once, and a different value was committed by then.
    bool isOutOfDate = false;
    bool operator==(const SeenRequest&) const = default;
};

/// A time in which no leader could commit a new write. If writes wait for a leader that gets its majority back, it
/// lasts until the first is committed. The wait for the first leader is no outage.
struct Outage {
    /// The number of events at its beginning.
    EventIndex first = 0;
    /// Until it has ended, or else so far.
    Time duration = 0;
    bool isOver = false;
    /// Whether it has begun with a transfer of leadership, and no fault has had a part in it.
    bool isHandover = false;
    bool operator==(const Outage&) const = default;
};

struct ClientFacts {
    /// Oldest first. A write that went well is left out from the next fault or repair on.
    std::vector<SeenRequest> requests{};
    /// The latest one, until the next fault or repair after its end. It would be taken for the cost of that action.
    std::optional<Outage> outage{};
};

} // namespace raft
