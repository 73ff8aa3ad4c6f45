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
    /// Between two event counts. With `showsTimers`, the wait before a timeout is long enough to watch.
    VideoWay(const raft::BranchHistory& history, const std::vector<News>& news, raft::EventIndex from,
             raft::EventIndex to, bool showsTimers = false);

    /// The message of the next event still travels, but does not arrive.
    void stopAt(raft::EventIndex events) { end_ = std::min(end_, events); }
    [[nodiscard]] raft::EventIndex end() const { return end_; }
    [[nodiscard]] double secondsAt(double speed) const;
    /// The time in the run after this many seconds.
    [[nodiscard]] raft::Time timeAfter(double seconds, double speed) const;

private:
    /// A stretch in which messages travel, or nothing new happens.
    struct Piece {
        raft::Time from = 0;
        raft::Time to = 0;
        /// The most seconds that it takes; none if messages travel.
        std::optional<double> longest{};

        [[nodiscard]] double secondsAt(double speed) const;
    };

    std::vector<Piece> pieces_;
    raft::EventIndex end_ = 0;
};

} // namespace scene
