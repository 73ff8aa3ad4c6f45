// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Pace.h"

#include <functional>
#include <optional>
#include <vector>

/// A run that plays, in a window or on a page.
namespace scene {

/// Why playback stands still after some time has passed.
enum class Halt : std::uint8_t {
    none,    ///< it goes on
    rest,    ///< nothing is due
    arrived, ///< the run is where playTo was to lead
    broken,  ///< an event has broken a promise of Raft
};

/// What happened while a run played on.
struct Progress {
    Halt halt = Halt::none;
    /// With `broken`: the promise, and the run is just after the event that broke it.
    raft::Property property{};
    /// How much logical time was to pass, in microseconds; less did if the machine was too slow.
    raft::Time wanted = 0;
};

/// The pace of a run, and where it is to stop. It knows no clock and no screen: somebody says how much time has passed.
class Playback {
public:
    /// How many events to compute between two looks at the clock: less than half a millisecond's worth.
    static constexpr std::size_t kChunk = 500;

    /// The timeline must outlive it.
    explicit Playback(raft::Timeline& timeline) : timeline_(timeline) {}

    [[nodiscard]] Pace& pace() { return pace_; }
    [[nodiscard]] const Pace& pace() const { return pace_; }

    /// Asked every few hundred new events: whether there is time for more.
    using HasTime = std::function<bool()>;

    /// Lets `seconds` of the viewer's time pass, at most Pace::kLongestTick.
    Progress advance(double seconds, const HasTime& hasTime);
    /// Goes to a logical time, as far as there is time for new events; false if it did not get there.
    bool seekTime(raft::Time time, const HasTime& hasTime);
    /// Leads playback to just after the first `events` events of this branch, which must be known. However far that is,
    /// it does not take longer than `longest` seconds, and most of them go to where something happens: there it goes
    /// `slower` times slower than the chosen speed. Going elsewhere ends it.
    void playTo(raft::EventIndex events, double longest, double slower);
    /// True while playback leads somewhere.
    [[nodiscard]] bool hasGoal() const { return goal_.has_value(); }

private:
    struct Goal {
        /// The run can be replaced by another one on the way.
        raft::Course course;
        raft::EventIndex events = 0;
        /// Where more happens than heartbeats, in the order of time.
        std::vector<raft::TimeRange> busy{};
        /// How much logical time passes at least in a second, in microseconds: there, and elsewhere.
        double busyPace = 0;
        double idlePace = 0;
    };
    /// The logical time to go to after so many seconds, so that the goal is reached early enough.
    [[nodiscard]] raft::Time least(double seconds) const;

    std::optional<Progress> approachGoal(double seconds, const HasTime& hasTime);
    void endGoal();

    raft::Timeline& timeline_;
    Pace pace_;
    std::optional<Goal> goal_;
};

} // namespace scene
