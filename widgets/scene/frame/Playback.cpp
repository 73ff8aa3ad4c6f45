// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Playback.h"

#include "raftcore/trace/Trace.h"

#include <algorithm>

// Maps wall time to moments of the run.

namespace scene {

bool Playback::seekTime(raft::Time time, const HasTime& hasTime) {
    // An event on live servers takes a thousand times as long.
    const std::size_t chunk = timeline_.configuration().isLive ? 1 : kChunk;
    bool reached = timeline_.seekTime(time, chunk);
    while (!reached && hasTime())
        reached = timeline_.seekTime(time, chunk);
    return reached;
}

Progress Playback::advance(double seconds, const HasTime& hasTime) {
    line_.letPass(std::min(seconds, Pace::kLongestTick));
    const std::optional<Progress> approached = approachGoal(seconds, hasTime);
    const Progress progress = approached ? *approached : playFreely(seconds, hasTime);
    line_.played();
    playedTo_.reset();
    if (!approached && progress.halt != Halt::broken)
        playedTo_ = {timeline_.version(), timeline_.moment()};
    return progress;
}

Progress Playback::playFreely(double seconds, const HasTime& hasTime) {
    if (timeline_.nextTime() == raft::kNever)
        return {Halt::rest, {}, 0};
    const auto broken = [this] { return raft::brokenIn(timeline_, timeline_.branch(), timeline_.moment().events); };
    const std::size_t before = broken().size();
    const raft::Time start = timeline_.moment().time;
    const raft::Time usual = pace_.after(seconds, timeline_);
    raft::Time target = usual;
    const std::optional<raft::Moment> next = pace_.speed() == kOpeningSpeed ? line_.next() : std::nullopt;
    if (const double left = line_.secondsLeft(); next && left > 0) {
        // The rest of the way is spread over the rest of the reading.
        const double tick = std::min(seconds, Pace::kLongestTick);
        const auto share = static_cast<raft::Time>(static_cast<double>(next->time - start) * tick / (left + tick));
        target = std::min({usual, start + share, std::max(start, next->time - 1)});
        if (target > start)
            seekTime(target, hasTime);
    } else if (next && usual >= next->time) {
        // Several steps can have the same time.
        target = next->time;
        if (target - 1 <= start || seekTime(target - 1, hasTime))
            timeline_.seek(next->events);
    } else {
        seekTime(target, hasTime);
    }
    if (const std::vector<raft::Violation> now = broken(); now.size() > before) {
        timeline_.seek(now[before].event + 1);
        return {Halt::broken, now[before].property, target - start};
    }
    if (stop_ && stop_->first == timeline_.version() && timeline_.moment().events >= stop_->second) {
        timeline_.seek(std::exchange(stop_, std::nullopt)->second);
        return {Halt::arrived, {}, target - start};
    }
    return {Halt::none, {}, target - start, target < usual};
}

/// How long before an event its messages are in flight, in microseconds of logical time.
static constexpr raft::Time kLeadUp = 12'000;
/// The share of the playback time spent on busy periods.
static constexpr double kBusyShare = 0.8;
/// Anything shorter than this, in seconds, is slowed down; and the maximum slowdown factor.
static constexpr double kShortest = 1.5;
static constexpr double kSlowestGoal = 5;
static constexpr double kSecond = 1e6;

/// The periods with more than heartbeats, up to a known event.
static std::vector<raft::TimeRange> busyTimes(raft::Timeline& timeline, raft::EventIndex events) {
    std::vector<raft::TimeRange> all;
    const raft::EventFilter filter{raft::mark::kInteresting};
    raft::EventIndex from = timeline.moment().events;
    for (auto next = timeline.next(from, filter, 0); next && *next < events; next = timeline.next(from, filter, 0)) {
        const raft::Time end = timeline.history().timeAfter(*next + 1);
        const raft::Time begin = std::max(timeline.moment().time, end - kLeadUp);
        if (!all.empty() && begin <= all.back().high)
            all.back().high = end;
        else
            all.push_back({begin, end});
        from = *next + 1;
    }
    return all;
}

void Playback::playTo(raft::EventIndex events, double longest, double slower) {
    Goal goal{timeline_.version(), events, busyTimes(timeline_, events)};
    raft::Time busy = 0;
    for (const raft::TimeRange& each : goal.busy)
        busy += each.high - each.low;
    const raft::Time way = timeline_.history().timeAfter(events) - timeline_.moment().time;
    const double usual = static_cast<double>(busy) / kSecond / pace_.speed();
    if (usual > 0)
        slower = std::max(slower, std::min(kSlowestGoal, kShortest / usual));
    const double shown = std::min(usual * slower, kBusyShare * longest);
    if (shown > 0)
        goal.busyPace = static_cast<double>(busy) / shown;
    goal.idlePace = static_cast<double>(way - busy) / (longest - shown);
    goal_ = std::move(goal);
    pace_.setSlower(slower);
}

std::vector<raft::EventIndex> captionMoments(const raft::Timeline& timeline, std::size_t from, std::size_t to) {
    std::vector<raft::EventIndex> moments{0};
    for (const raft::Bookmark* each : timeline.tree().captions()) {
        if (to == 0 || moments.size() <= to)
            moments.push_back(each->events);
    }
    moments.erase(moments.begin(), moments.begin() + static_cast<std::ptrdiff_t>(std::min(from, moments.size() - 1)));
    moments.erase(std::unique(moments.begin(), moments.end()), moments.end());
    return moments;
}

void Playback::playCaptionsTo(raft::EventIndex events) {
    constexpr double kSecondsToCaption = 4;
    const raft::EventIndex now = timeline_.moment().events;
    raft::EventIndex next = events;
    double wait = 0;
    for (const raft::Bookmark* each : timeline_.tree().captions()) {
        if (each->events == now)
            wait = readingTime(each->caption);
        else if (each->events > now)
            next = std::min(next, each->events);
    }
    playTo(next, kSecondsToCaption, 1);
    goal_->wait = wait;
    goal_->last = events;
}

raft::Time Playback::least(double seconds) const {
    const raft::Time now = timeline_.moment().time;
    const auto after = [&](double pace) { return now + static_cast<raft::Time>(pace * seconds); };
    for (const raft::TimeRange& each : goal_->busy) {
        if (now < each.low)
            return std::min(each.low, after(goal_->idlePace));
        if (now < each.high)
            return after(goal_->busyPace);
    }
    return after(goal_->idlePace);
}

void Playback::endGoal() {
    goal_.reset();
    pace_.setSlower(1);
}

/// Advances towards the goal; nothing if there is no goal.
std::optional<Progress> Playback::approachGoal(double seconds, const HasTime& hasTime) {
    // The reader has skipped a caption.
    if (const raft::EventIndex now = timeline_.moment().events;
        goal_ && timeline_.version() == goal_->version && now > goal_->events && now < goal_->last)
        playCaptionsTo(goal_->last);
    if (!goal_ || timeline_.version() != goal_->version || timeline_.moment().events > goal_->events) {
        endGoal();
        return std::nullopt;
    }
    if (goal_->wait > 0) {
        goal_->wait -= seconds;
        return Progress();
    }
    const raft::Time start = timeline_.moment().time;
    const raft::Time target = std::max(pace_.after(seconds, timeline_), least(seconds));
    if (target < timeline_.history().timeAfter(goal_->events)) {
        seekTime(target, hasTime);
        return Progress{Halt::none, {}, target - start};
    }
    timeline_.seek(goal_->events);
    if (goal_->events < goal_->last) {
        playCaptionsTo(goal_->last);
        return Progress{Halt::none, {}, target - start};
    }
    endGoal();
    return Progress{Halt::arrived, {}, target - start};
}

} // namespace scene
