// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/picture/Id.h"

#include <string>

/// Machine-readable names for the objects in a picture.
namespace scene {

/// What a thing is, in letters, digits and hyphens: "server-S1", "message-AppendEntries-S1-S2", "entry-S1-3". Empty for
/// the background. Two things can have the same name.
std::string thingName(const Frame& frame, const Id& id);

} // namespace scene
