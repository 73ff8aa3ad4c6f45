// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/stage/MessageGlyph.h"
#include "widgets/scene/stage/StageLayout.h"

/// Places messages on their routes. They give way to each other along the route, so that none is pushed onto another
/// link.
namespace scene {

/// A message as it is drawn. Messages that look alike and would cover each other are drawn as one, with their number.
struct DrawnMessage {
    const MessageFact* fact = nullptr;
    Route route;
    MessagePose pose;
    double reach = 0;
    /// How far along its route it is, from 0 to 1, before it gives way to others.
    double part = 0;
    std::size_t count = 1;
};

/// One message, whatever else is on its link. It covers none of the `taken` places if it can. Nothing if it has no
/// route.
std::optional<DrawnMessage> placeMessage(const MessageFact& message, const StageLayout& layout,
                                         const std::vector<Rect>& taken);

/// All messages, from the one at the bottom to the one on top. They point into `messages`.
std::vector<DrawnMessage> placeMessages(const std::vector<MessageFact>& messages, const StageLayout& layout,
                                        const std::vector<Rect>& taken);

} // namespace scene
