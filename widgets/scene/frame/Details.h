// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"

#include <string_view>

/// Decides which details the stage shows.
namespace scene {

/// The details that a text speaks of, in any of the program's languages.
Details detailsIn(std::string_view text);

/// The details that the lesson's step or the caption is about. The stage makes room for them.
Details neededDetails(const Frame& frame);

/// Those, and the ones that are welcome where there is room: all if a server is selected, and the leader's view of the
/// logs for somebody who explores a run alone.
Details wantedDetails(const Frame& frame);

} // namespace scene
