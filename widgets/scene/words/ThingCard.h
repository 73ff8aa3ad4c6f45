// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "widgets/scene/picture/Id.h"
#include "widgets/scene/picture/Words.h"

#include <optional>

/// The card that a click shows beside a thing. The window and the page only lay it out.
namespace scene {

struct ThingCard {
    struct Fact {
        std::string name;
        std::string value;
    };
    struct Button {
        std::string label;
        /// What it does, in this order. A Submit without a command stands for the one in the command field.
        std::vector<raft::Action> actions;
        /// True for a variant of another button, which gets a line of its own.
        bool isVariant = false;
    };

    std::string title;
    std::vector<Fact> facts{};
    /// Only those that are possible now; the usual one comes first.
    std::vector<Button> buttons{};
    /// Of a link: the mean time that its messages take.
    std::optional<raft::Time> delay{};
};

/// The longest delay that can be typed.
inline constexpr raft::Time kLongestDelay = 10'000'000;

/// None for a thing that has no card, or that does not exist at this moment. While the run plays, a card leaves out
/// what depends on the messages in flight, so that its buttons keep their places.
std::optional<ThingCard> cardOf(const raft::Cluster& cluster, const Id& id, const Words& words, bool isPlaying);

/// Gives both directions of a link this delay.
std::vector<raft::Action> delayOfLink(const Id& link, raft::Time delay);

} // namespace scene
