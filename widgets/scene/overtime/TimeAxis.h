// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/picture/Words.h"

#include <memory>
#include <vector>

/// The time axis that all time-based pictures share.
namespace scene {

/// A time span, in microseconds; `from` is less than `to`.
struct Stretch {
    raft::Time from = 0;
    raft::Time to = 1;

    friend bool operator==(const Stretch&, const Stretch&) = default;
};

/// How short and how long a stretch can become.
struct StretchRange {
    raft::Time shortest = 1;
    /// Stretches lie between 0 and this time.
    raft::Time longest = 1;
};

/// The stretch that is `factor` times as long and has the moment `held` in the same place, as far as the range allows.
Stretch zoomed(const Stretch& shown, raft::Time held, double factor, const StretchRange& range);

/// Maps time to positions on the strip: linearly or, for a log, with its lines evenly spaced, since idle time means
/// nothing there. Positions grow with time; a run occupies those from 0 to `placeOf` its end.
class Spacing {
public:
    /// Linear in time.
    Spacing() = default;
    /// Spaces these times evenly; they must start at 0 and increase.
    explicit Spacing(std::shared_ptr<const std::vector<raft::Time>> times) : times_(std::move(times)) {}

    [[nodiscard]] raft::Time placeOf(raft::Time time) const;
    [[nodiscard]] raft::Time timeAt(raft::Time place) const;
    [[nodiscard]] bool isOfLog() const { return times_ != nullptr; }
    /// The smallest part of a run that is worth zooming in to, as a difference of positions.
    [[nodiscard]] raft::Time closest() const;

private:
    [[nodiscard]] raft::Time meanStep() const;

    std::shared_ptr<const std::vector<raft::Time>> times_;
};

/// A moment: its time, and how many events had happened.
struct Instant {
    raft::Time time = 0;
    raft::EventIndex events = 0;
};

/// Maps moments to positions between the left and the right edge of a picture: by their time or, if only their order
/// matters, by the events between them.
struct TimeAxis {
    double left = 0;
    double right = 1;
    Stretch stretch;
    /// For causal order: the events that take room, in order. Empty if positions follow the time.
    std::vector<raft::EventIndex> steps{};
    /// The times of these events.
    std::vector<raft::Time> times{};

    /// The x of a moment; can lie outside the edges.
    double x(const Instant& instant) const;
    /// The time at `x`, within the stretch.
    raft::Time timeAt(double x) const;
};

/// The margin beside the axis, and above it for the time labels, at a text scale of 1.
inline constexpr double kTimeSides = 14;
inline constexpr double kTimeTop = 26;

/// Draws the times above `top`, and faint lines down from them to `bottom`.
void drawTimeAxis(Sketch& sketch, const Words& words, const TimeAxis& axis, double top, double bottom, Font font);

/// A logical time in seconds, with as many decimals as a step of this length needs: "0.55"; a `raft::asFigure`.
std::string secondsText(raft::Time time, raft::Time step);

} // namespace scene
