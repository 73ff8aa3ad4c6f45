// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/overtime/TimeAxis.h"

#include <algorithm>
#include <cmath>

// Converts moments to pixels, and finds round times for labels.

namespace scene {

/// The minimum distance between two labels, in text heights.
static constexpr double kBetweenLabels = 5;

Stretch zoomed(const Stretch& shown, raft::Time held, double factor, const StretchRange& range) {
    const auto before = static_cast<double>(shown.to - shown.from);
    const double share = static_cast<double>(held - shown.from) / before;
    const raft::Time length = std::clamp(static_cast<raft::Time>(before * factor), range.shortest, range.longest);
    const raft::Time from = held - static_cast<raft::Time>(share * static_cast<double>(length));
    const raft::Time bounded = std::clamp<raft::Time>(from, 0, range.longest - length);
    return {bounded, bounded + length};
}

/// The distance between two consecutive times of a log, fine enough to place moments between them.
static constexpr raft::Time kStep = 1'000'000;

/// After the last of the times, positions continue at this rate.
raft::Time Spacing::meanStep() const {
    return std::max<raft::Time>(1, times_->back() / static_cast<raft::Time>(times_->size()));
}

raft::Time Spacing::placeOf(raft::Time time) const {
    if (!times_)
        return time;
    const auto next = std::upper_bound(times_->begin() + 1, times_->end(), time);
    const raft::Time before = *(next - 1);
    const raft::Time length = next == times_->end() ? meanStep() : *next - before;
    const double share = static_cast<double>(time - before) / static_cast<double>(length);
    return (next - times_->begin() - 1) * kStep + std::llround(share * static_cast<double>(kStep));
}

raft::Time Spacing::timeAt(raft::Time place) const {
    if (!times_)
        return place;
    const auto last = static_cast<raft::Time>(times_->size()) - 1;
    const raft::Time step = std::clamp<raft::Time>(place / kStep, 0, last);
    const raft::Time before = (*times_)[static_cast<std::size_t>(step)];
    const raft::Time length = step == last ? meanStep() : (*times_)[static_cast<std::size_t>(step) + 1] - before;
    const double share = static_cast<double>(place - step * kStep) / static_cast<double>(kStep);
    return before + std::llround(share * static_cast<double>(length));
}

raft::Time Spacing::closest() const { return times_ ? kStep : 2'000; }

double TimeAxis::x(const Instant& instant) const {
    if (!steps.empty()) {
        // Just after the last event that had happened.
        const auto place = std::lower_bound(steps.begin(), steps.end(), instant.events);
        const auto rank = static_cast<double>(place - steps.begin());
        return left + (rank + 0.5) / static_cast<double>(steps.size() + 1) * (right - left);
    }
    return left + static_cast<double>(instant.time - stretch.from) / static_cast<double>(stretch.to - stretch.from) *
                      (right - left);
}

raft::Time TimeAxis::timeAt(double x) const {
    const double share = std::clamp((x - left) / std::max(1.0, right - left), 0.0, 1.0);
    if (!steps.empty()) {
        const auto rank = static_cast<std::size_t>(share * static_cast<double>(steps.size() + 1));
        return rank == 0 ? stretch.from : times[std::min(rank, times.size()) - 1];
    }
    return stretch.from + static_cast<raft::Time>(std::llround(share * static_cast<double>(stretch.to - stretch.from)));
}

std::string secondsText(raft::Time time, raft::Time step) {
    std::size_t decimals = 0;
    raft::Time unit = 1'000'000;
    for (; unit > 1 && step % unit != 0; unit /= 10)
        ++decimals;
    time = (time + unit / 2) / unit * unit;
    const std::string digits = std::to_string(1'000'000 + time % 1'000'000).substr(1);
    const std::string whole = std::to_string(time / 1'000'000);
    return decimals == 0 ? whole : raft::asFigure(whole + "." + digits.substr(0, decimals));
}

void drawTimeAxis(Sketch& sketch, const Words& words, const TimeAxis& axis, double top, double bottom, Font font) {
    if (!axis.steps.empty())
        return;
    const double room = axis.right - axis.left;
    const double most = std::max(1.0, room / (kBetweenLabels * font.size));
    const double least = static_cast<double>(axis.stretch.to - axis.stretch.from) / most;
    // The first of 1, 2, 5, 10, 20, 50, … that leaves room for the labels.
    raft::Time step = 1;
    for (raft::Time power = 1; static_cast<double>(step) < least; power *= 10) {
        for (const raft::Time factor : {2, 5, 10}) {
            step = power * factor;
            if (static_cast<double>(step) >= least)
                break;
        }
    }
    const raft::Time first = (axis.stretch.from + step - 1) / step * step;
    for (raft::Time time = first; time <= axis.stretch.to; time += step) {
        const double x = axis.x({time, 0});
        // Boxes, because high-contrast themes thicken lines, and these would then dominate the picture.
        sketch.box({x - 0.5, top, 1, bottom - top}, 0, sketch.theme().track);
        const std::string text = words.figure(secondsText(time, step));
        const double half = sketch.measure().width(text, font) / 2;
        if (x - half >= axis.left - 4 && x + half <= axis.right + 8)
            sketch.text({x, top - 6}, text, font, sketch.theme().soft, Anchor::middle);
    }
}

} // namespace scene
