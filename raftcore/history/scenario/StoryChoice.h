// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Moment.h"

#include <optional>
#include <vector>

// Which steps of a run its author wants in exports.

namespace raft {

class Timeline;

/// The author has ticked or unticked the step at one moment.
struct StepTick {
    /// How many events have happened at the step.
    EventIndex events = 0;
    bool isShown = false;
    /// The hash of the cluster there. It finds the step in any branch, and no longer matches once the past has changed.
    std::optional<std::uint64_t> state{};
    bool operator==(const StepTick&) const = default;
};

struct StoryChoice {
    /// Whether the steps of the story are proposed even where there are captions. Otherwise the captions stand alone,
    /// as in all files from before this choice.
    bool besideCaptions = false;
    std::vector<StepTick> ticks{};
    bool operator==(const StoryChoice&) const = default;

    /// What the author has chosen for a known moment; nothing if the program's proposal holds.
    [[nodiscard]] std::optional<bool> tickAt(const Timeline& timeline, const Moment& moment) const;
    void setTick(const Timeline& timeline, const Moment& moment, std::optional<bool> isShown);
};

} // namespace raft
