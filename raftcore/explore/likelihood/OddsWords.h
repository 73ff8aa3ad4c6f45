// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/likelihood/Futures.h"

#include <array>

// What the window and the page say about many futures. Random futures prove nothing, so the words give counts.

namespace raft::explore {

/// The templates for choosing an incident, in the order of Incident.
inline constexpr std::array kIncidentWords{QT_TRANSLATE_NOOP("text", "As it is"),
                                           QT_TRANSLATE_NOOP("text", "If the leader stops now"),
                                           QT_TRANSLATE_NOOP("text", "If all is repaired now")};

/// A duration, rounded up to about three digits, as the argument of a Text: "21.4 ms", "3 s".
std::string roundedDuration(Time duration);

/// A count as the argument of a Text, after "of", "in" or "from": "1,000 futures".
std::string countOfFutures(std::size_t count);

/// By how much chance alone can move a count among so many futures: two standard deviations, at their largest.
std::size_t marginOfChance(std::size_t futures);

/// What has become of the followed entry.
struct Survival {
    struct Share {
        Text label;
        std::size_t count = 0;
    };

    /// Which entry it is: "Entry 2 of term 1: set x 3".
    Text title;
    Text sentence;
    Share committed;
    Share lost;
    Share open;
};

/// `cluster` is the moment from which the futures start, and holds the entry.
Survival survivalOf(const Odds& odds, const Cluster& cluster, const HeldEntry& held);

/// How the futures differ from the run beyond what was chosen, and what they cannot tell.
std::vector<Text> notesOn(const Odds& odds, const Cluster& cluster, const Assumptions& assumptions);

} // namespace raft::explore
