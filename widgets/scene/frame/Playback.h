// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Pace.h"
#include "widgets/scene/frame/StoryLine.h"

#include <functional>
#include <optional>
#include <vector>

/// Playback of a run, in a window or on a page.
namespace scene {

/// Why playback stopped during an advance.
enum class Halt : std::uint8_t {
    none,    ///< it continues
    rest,    ///< nothing is due
    arrived, ///< the run has reached the target of playTo
    broken,  ///< an event has violated a safety property
};

/// What happened during an advance.
struct Progress {
    Halt halt = Halt::none;
    /// With `broken`: the violated property. The run is just after the event that broke it.
    raft::Property property{};
    /// How much logical time should have passed, in microseconds; less passes if the machine is too slow.
    raft::Time wanted = 0;
    /// True if that is less than the speed asks for, so that a step can be read.
    bool waitsForReader = false;
};

/// The event counts of the current branch's captions `from` to `to`, which count from 1. 0 is the run's start for
/// `from`, and the last caption for `to`.
std::vector<raft::EventIndex> captionMoments(const raft::Timeline& timeline, std::size_t from, std::size_t to);

/// The pace of a run, and where it is to stop. It has no clock and no screen: the caller says how much time has passed.
class Playback {
public:
    /// How many events to compute between clock checks: less than half a millisecond's worth.
    static constexpr std::size_t kChunk = 500;

    /// The timeline must outlive it.
    explicit Playback(raft::Timeline& timeline) : timeline_(timeline), line_(timeline) {}

    [[nodiscard]] Pace& pace() { return pace_; }
    [[nodiscard]] const Pace& pace() const { return pace_; }

    /// Called every few hundred new events: whether there is time for more.
    using HasTime = std::function<bool()>;

    /// The story at the present moment.
    [[nodiscard]] StoryLine::Line line() const { return line_.at(timeline_.branch(), timeline_.present()); }
    /// True if the run is still where playing freely has left it, so that its story goes on standing there.
    [[nodiscard]] bool hasPlayedHere() const {
        return playedTo_ && *playedTo_ == std::pair(timeline_.version(), timeline_.moment());
    }

    /// Advances by `seconds` of wall time, at most Pace::kLongestTick. At the usual speed, the clock slows down so that
    /// each step of the story can be read.
    Progress advance(double seconds, const HasTime& hasTime);
    /// Goes to a logical time, computing new events while `hasTime` allows; false if it did not get there.
    bool seekTime(raft::Time time, const HasTime& hasTime);
    /// Sets the playback goal to just after the first `events` events of this branch, which must be known. However far
    /// that is, it takes at most `longest` seconds, mostly spent on busy periods, which play `slower` times slower than
    /// the chosen speed. Seeking elsewhere cancels it.
    void playTo(raft::EventIndex events, double longest, double slower);
    /// The same from caption to caption, with time to read each.
    void playCaptionsTo(raft::EventIndex events);
    /// Lets free playing arrive just after this many events, which need not be known. Another branch cancels it.
    void stopAt(std::optional<raft::EventIndex> events) {
        stop_ = events ? std::optional(std::pair(timeline_.version(), *events)) : std::nullopt;
    }
    [[nodiscard]] bool hasGoal() const { return goal_.has_value(); }
    void endGoal();

private:
    struct Goal {
        /// The run can be replaced before the goal is reached.
        raft::BranchVersion version;
        raft::EventIndex events = 0;
        /// The periods with more than heartbeats, in time order.
        std::vector<raft::TimeRange> busy{};
        /// The minimum logical time per second, in microseconds: in busy periods, and elsewhere.
        double busyPace = 0;
        double idlePace = 0;
        /// While captions are played: the seconds to wait before it moves, and the goal after all others.
        double wait = 0;
        raft::EventIndex last = 0;
    };
    /// The logical time to reach after this many seconds, in order to arrive at the goal in time.
    [[nodiscard]] raft::Time least(double seconds) const;

    std::optional<Progress> approachGoal(double seconds, const HasTime& hasTime);
    Progress playFreely(double seconds, const HasTime& hasTime);

    raft::Timeline& timeline_;
    Pace pace_;
    std::optional<Goal> goal_;
    std::optional<std::pair<raft::BranchVersion, raft::EventIndex>> stop_;
    /// It only remembers what it has read.
    mutable StoryLine line_;
    std::optional<std::pair<raft::BranchVersion, raft::Moment>> playedTo_;
};

} // namespace scene
