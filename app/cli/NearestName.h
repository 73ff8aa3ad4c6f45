// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

/// Guesses what a mistyped word on the command line was meant to be.
namespace raftarium {

/// The name that differs least from `typed`, or that begins with it. Empty if none is close.
std::string nearestName(const std::string& typed, const std::vector<std::string>& names);

} // namespace raftarium
