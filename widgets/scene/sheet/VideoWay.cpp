// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/VideoWay.h"

#include <algorithm>
#include <utility>

namespace scene {

/// How long a period in which nothing new happens takes, in seconds, and the same while timers are watched.
static constexpr double kSkipped = 0.25;
static constexpr double kTimersRunDown = 2.5;

VideoWay::VideoWay(const raft::BranchHistory& history, const std::vector<News>& news, raft::EventIndex from,
                   raft::EventIndex to, bool showsTimers)
    : end_(to) {
    raft::Time done = history.timeAfter(from);
    std::vector<News> between;
    for (auto each = firstNewsFrom(news, from); each != news.end() && each->event < to; ++each)
        between.push_back({each->event, std::max(done, each->from), each->to});
    std::stable_sort(between.begin(), between.end(), [](const News& a, const News& b) { return a.from < b.from; });
    for (const News& each : between) {
        const bool isTimeout = (history.record(each.event).marks & raft::mark::kElection) != 0;
        if (each.from > done)
            pieces_.push_back({done, each.from, showsTimers && isTimeout ? kTimersRunDown : kSkipped});
        done = std::max(done, each.from);
        if (each.to > done)
            pieces_.push_back({std::exchange(done, each.to), each.to});
    }
    if (const raft::Time last = history.timeAfter(to); done < last)
        pieces_.push_back({done, last, kSkipped});
}

double VideoWay::Piece::secondsAt(double speed) const {
    const double seconds = static_cast<double>(to - from) / 1e6 / speed;
    return std::min(seconds, longest.value_or(seconds));
}

double VideoWay::secondsAt(double speed) const {
    double seconds = 0;
    for (const Piece& piece : pieces_)
        seconds += piece.secondsAt(speed);
    return seconds;
}

raft::Time VideoWay::timeAfter(double seconds, double speed) const {
    for (const Piece& piece : pieces_) {
        const double takes = piece.secondsAt(speed);
        if (seconds < takes)
            return piece.from + static_cast<raft::Time>(seconds / takes * static_cast<double>(piece.to - piece.from));
        seconds -= takes;
    }
    return pieces_.empty() ? 0 : pieces_.back().to;
}

} // namespace scene
