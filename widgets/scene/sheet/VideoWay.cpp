// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/VideoWay.h"

#include <algorithm>
#include <utility>

namespace scene {

/// How long a period in which nothing new happens takes, in seconds, and the same before a timeout.
static constexpr double kSkipped = 0.25;
static constexpr double kTimersSeen = 1;
static constexpr double kTimersWatched = 2.5;
static constexpr double kMessageSeen = 1;
/// How long the wait for a slow disk takes, in seconds.
static constexpr double kDiskSeen = 2;
/// How long a video shows a client that waits for a repair, in seconds.
static constexpr double kWaitSeen = 2;

/// Whether a client waits through the quiet period before this event, and the event is a repair.
static bool isLongWait(const raft::BranchHistory& history, raft::EventIndex event, raft::Time quiet) {
    constexpr raft::Time kLong = 150'000;
    if (quiet < kLong || (history.record(event).marks & (raft::mark::kHeal | raft::mark::kStart)) == 0)
        return false;
    const raft::Cluster before = history.stateAfter(event);
    return before.clients().empty() && before.load().rate == 0 && !before.requests().empty() &&
           before.requests()[before.requests().size() - 1].status == raft::RequestStatus::waiting;
}

VideoWay::VideoWay(const raft::BranchHistory& history, const std::vector<News>& news, raft::EventIndex from,
                   raft::EventIndex to, Timers timers)
    : end_(to) {
    raft::Time done = history.timeAfter(from);
    std::vector<News> between;
    for (auto each = firstNewsFrom(news, from); each != news.end() && each->event < to; ++each)
        between.push_back({each->event, std::max(done, each->from), each->to});
    std::stable_sort(between.begin(), between.end(), [](const News& a, const News& b) { return a.from < b.from; });
    for (const News& each : between) {
        const bool isTimeout = (history.record(each.event).marks & raft::mark::kElection) != 0;
        if (each.from > done && timers != Timers::skipped &&
            history.record(each.event).kind == raft::EventKind::persisted)
            pieces_.push_back({done, each.from, kDiskSeen, true});
        else if (each.from > done && (!isTimeout || timers == Timers::skipped))
            pieces_.push_back(
                {done, each.from, isLongWait(history, each.event, each.from - done) ? kWaitSeen : kSkipped});
        else if (each.from > done)
            pieces_.push_back({done, each.from, timers == Timers::seen ? kTimersSeen : kTimersWatched, true});
        done = std::max(done, each.from);
        // A broken link loses its messages in no time, and a server that was paused takes its own in no time. So the
        // picture stops while they are there.
        const raft::EventRecord record = history.record(each.event);
        const bool isLoss = record.kind == raft::EventKind::lose;
        const raft::EventIndex shown = isLoss ? record.cause + 1 : each.event;
        if (timers != Timers::skipped && (isLoss || record.kind == raft::EventKind::deliver) && each.from == each.to &&
            each.to == done && shown > from && (pieces_.empty() || pieces_.back().events != shown))
            pieces_.push_back({done, done, kMessageSeen, true, shown});
        if (each.to > done)
            pieces_.push_back({std::exchange(done, each.to), each.to});
    }
    if (const raft::Time last = history.timeAfter(to); done < last)
        pieces_.push_back({done, last, kSkipped});
}

double VideoWay::Piece::secondsAt(double speed) const {
    const double seconds = static_cast<double>(to - from) / 1e6 / speed;
    const double most = longest.value_or(seconds) * (followsSpeed ? kSlowMessages / speed : 1);
    return events ? most : std::min(seconds, most);
}

double VideoWay::secondsAt(double speed) const {
    double seconds = 0;
    for (const Piece& piece : pieces_)
        seconds += piece.secondsAt(speed);
    return seconds;
}

void VideoWay::goTo(double seconds, double speed, raft::Timeline& timeline) const {
    raft::Time time = pieces_.empty() ? 0 : pieces_.back().to;
    for (const Piece& piece : pieces_) {
        const double takes = piece.secondsAt(speed);
        if (seconds < takes && piece.events) {
            timeline.seek(std::min(*piece.events, end_));
            return;
        }
        if (seconds < takes) {
            time = piece.from + static_cast<raft::Time>(seconds / takes * static_cast<double>(piece.to - piece.from));
            break;
        }
        seconds -= takes;
    }
    if (time > timeline.moment().time)
        timeline.seekTime(time, 0);
    // The clock stops just before the event that must not be seen, so that timers and messages do not jump back.
    if (const raft::Moment now = timeline.moment(); now.events > end_)
        timeline.go({now.branch, end_, now.time});
}

} // namespace scene
