// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

/// How fast a run plays: converts wall time to logical time.
namespace scene {

/// The slowest speed, in seconds of logical time per second of wall time.
inline constexpr double kSlowest = 1.0 / 500;
/// The fastest speed, in the same unit.
inline constexpr double kFastest = 100;
/// The speed of a newly opened run.
inline constexpr double kOpeningSpeed = 1.0 / 50;

/// The number of round speeds from kSlowest to kFastest, spaced as evenly on a logarithmic scale as round numbers
/// allow.
int speedSteps();
/// The round speed at a step from 0 to speedSteps() − 1.
double speedAt(int step);
/// The step whose speed is closest to `speed`, by ratio.
int stepOf(double speed);

/// How long it takes to read a text, in seconds, and the least that any text gets.
double readingTime(const std::string& text);
inline constexpr double kShortestText = 1.5;

/// The playback speed, and how playback skips idle time.
class Pace {
public:
    /// The most wall time that one tick counts, in seconds, so that the run does not jump after a laptop sleeps or a
    /// window is dragged.
    static constexpr double kLongestTick = 0.1;
    /// The most wall time that an idle stretch takes when idle time is skipped, in seconds.
    static constexpr double kIdlePasses = 0.4;

    /// Seconds of logical time per second of wall time.
    [[nodiscard]] double speed() const { return speed_; }
    /// Sets the speed, clamped to kSlowest and kFastest.
    void setSpeed(double speed);
    /// Slows playback down by this factor, except where it skips idle time; 1 is the chosen speed.
    void setSlower(double times) { slower_ = times; }
    /// Whether playback rushes through stretches with nothing in flight.
    [[nodiscard]] bool skipsIdle() const { return skipsIdle_; }
    void setSkipsIdle(bool skips) { skipsIdle_ = skips; }

    /// The speed at the present moment, including idle skipping.
    [[nodiscard]] double at(const raft::Timeline& timeline) const;
    /// The logical time to go to after `seconds` of wall time, capped at kLongestTick.
    raft::Time after(double seconds, const raft::Timeline& timeline);

private:
    double speed_ = kOpeningSpeed;
    double slower_ = 1;
    bool skipsIdle_ = true;
    /// The fraction of a microsecond left over from the last tick.
    double remainder_ = 0;
};

} // namespace scene
