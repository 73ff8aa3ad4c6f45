// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Pace.h"
#include "widgets/scene/picture/InterMeasure.h"

#include <algorithm>
#include <array>
#include <cmath>

// A logarithmic scale of round speeds, and how far each tick advances.

namespace scene {

/// Slow speeds as fractions of real time, then fast ones as multiples.
static constexpr std::array kSpeeds{
    1.0 / 500, 1.0 / 300, 1.0 / 200, 1.0 / 150, 1.0 / 100, 1.0 / 70,  1.0 / 50, 1.0 / 30, 1.0 / 20, 1.0 / 15,
    1.0 / 10,  1.0 / 7,   1.0 / 5,   1.0 / 3,   1.0 / 2,   1.0 / 1.5, 1.0,      1.5,      2.0,      3.0,
    5.0,       7.0,       10.0,      15.0,      20.0,      30.0,      50.0,     70.0,     100.0};

static constexpr double kMicroseconds = 1e6;

int speedSteps() { return static_cast<int>(kSpeeds.size()); }

double speedAt(int step) { return kSpeeds[static_cast<std::size_t>(step)]; }

int stepOf(double speed) {
    int best = 0;
    for (int step = 1; step < speedSteps(); ++step) {
        if (std::abs(std::log(speedAt(step) / speed)) < std::abs(std::log(speedAt(best) / speed)))
            best = step;
    }
    return best;
}

void Pace::setSpeed(double speed) { speed_ = std::clamp(speed, kSlowest, kFastest); }

double Pace::at(const raft::Timeline& timeline) const {
    const raft::Cluster& cluster = timeline.present();
    const raft::Time next = timeline.nextTime();
    const double busy = speed_ / slower_;
    if (!skipsIdle_ || next == raft::kNever || !cluster.isQuiet())
        return busy;
    const raft::Time last = timeline.history().timeAfter(cluster.eventCount());
    return std::max(busy, static_cast<double>(next - last) / kMicroseconds / kIdlePasses);
}

raft::Time Pace::after(double seconds, const raft::Timeline& timeline) {
    const double pace = at(timeline);
    const double advance = pace * std::min(seconds, kLongestTick) * kMicroseconds + remainder_;
    const auto whole = static_cast<raft::Time>(advance);
    remainder_ = advance - static_cast<double>(whole);
    const raft::Time target = timeline.present().now() + whole;
    // Stop at the end of an idle stretch, so that what comes next plays at the chosen speed.
    return pace > speed_ / slower_ ? std::min(target, timeline.nextTime()) : target;
}

double readingTime(const std::string& text) {
    // Seconds per word, and per character that is a word or a syllable.
    constexpr double kWord = 0.3;
    constexpr double kCharacter = 0.17;
    // Chinese, Japanese and Korean pack a word or a syllable into each character.
    constexpr char32_t kFirstEastAsian = 0x2E80;
    double seconds = kWord * static_cast<double>(std::count(text.begin(), text.end(), ' ') + 1);
    for (std::size_t at = 0; at < text.size();)
        seconds += nextCharacter(text, at) >= kFirstEastAsian ? kCharacter : 0;
    return std::max(kShortestText, seconds);
}

} // namespace scene
