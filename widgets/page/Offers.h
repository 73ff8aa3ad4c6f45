// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Origin.h"
#include "raftcore/simulation/Cluster.h"
#include "widgets/scene/picture/Id.h"
#include "widgets/scene/words/ThingCard.h"

#include <optional>
#include <string>
#include <vector>

/// What a reader of a page can do.
namespace scene {

/// An action on an object, or a question about it, that is offered to the reader.
struct Offer {
    std::string label;
    /// None for a question, and for what leaves the run as it is.
    std::optional<raft::Action> action;
    /// Whether the reader must enter a command first; `action` is then a Submit without one.
    bool asksCommand = false;
    /// Whether the offer is rarely used, and is listed under “More”.
    bool isMore = false;
    /// The answer to a question, at the present moment.
    std::string answer{};
    /// Leads to the event that wrote this.
    std::optional<raft::Variable> origin{};
    /// Sets the speed of playback.
    std::optional<double> speed{};
    /// Actions that are taken just before `action`.
    std::vector<raft::Action> before{};
    /// Whether it is one of the buttons of a card.
    bool isOnCard = false;
};

/// The current offers for an object, or for the whole cluster if there is no object: questions, the common actions, and
/// with `all` everything the window offers in one step. The order is that of the window's menus.
std::vector<Offer> offersFor(const raft::Cluster& cluster, const Id& id, const Words& words, bool all);

/// Puts the card's buttons first. The other offers are then listed under “More”, unless they repeat a button.
void addCard(std::vector<Offer>& offers, const ThingCard& card);

/// The speeds to choose from, slowest first; the present one has a tick.
std::vector<Offer> speedOffers(double present, const Words& words);

} // namespace scene
