// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/overtime/Operations.h"
#include "widgets/scene/stage/Stage.h"

/// The clients' history: a row for each client, with its operations as intervals.
namespace scene {

struct ClientHistoryFrame {
    std::vector<OperationFact> operations;
    Stretch stretch;
    Instant present;
    ViewOptions options;
    /// The last operation before the stretch, for a hint if there is nothing else to show.
    std::optional<OperationFact> earlier = std::nullopt;
};

TimeAxis clientHistoryAxis(const ClientHistoryFrame& frame, const Canvas& canvas);

/// The picture. Pure: equal arguments give equal pictures. Operations that were handed to servers directly share a row
/// if they do not overlap.
Picture clientHistory(const ClientHistoryFrame& frame, const Canvas& canvas);

} // namespace scene
