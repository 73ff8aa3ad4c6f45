// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/sheet/VideoNews.h"

#include <algorithm>

// What plays between two moments of a video. Messages that change something travel slowly, and the rest passes at once.

namespace scene {

/// The slowest and fastest speed for messages, in logical seconds per second.
inline constexpr double kSlowMessages = 1.0 / 130;
inline constexpr double kFastMessages = 1.0 / 20;

class VideoWay {
public:
    VideoWay() = default;
    /// How long the wait before a timeout takes.
    enum class Timers : std::uint8_t {
        skipped,
        seen,    ///< about as long as a message
        watched, ///< where elections are the subject
    };

    /// Between two event counts.
    VideoWay(const raft::BranchHistory& history, const std::vector<News>& news, raft::EventIndex from,
             raft::EventIndex to, Timers timers = Timers::skipped);

    /// The message of the next event still travels, but does not arrive.
    void stopAt(raft::EventIndex events) { end_ = std::min(end_, events); }
    [[nodiscard]] double secondsAt(double speed) const;
    /// Moves on to the moment after this many seconds.
    void goTo(double seconds, double speed, raft::Timeline& timeline) const;

private:
    /// A stretch in which messages travel, or nothing new happens.
    struct Piece {
        raft::Time from = 0;
        raft::Time to = 0;
        /// The most seconds that it takes; none if messages travel.
        std::optional<double> longest{};
        /// Whether its limit is meant for slow messages, and changes with their speed.
        bool followsSpeed = false;
        /// The event count at which it stands still for all that time; none if the run goes on.
        std::optional<raft::EventIndex> events{};

        [[nodiscard]] double secondsAt(double speed) const;
    };

    std::vector<Piece> pieces_;
    raft::EventIndex end_ = 0;
};

} // namespace scene
