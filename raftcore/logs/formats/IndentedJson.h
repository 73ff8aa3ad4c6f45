// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

// JSON as `jq .` and other pretty-printers write it. Internal to raftcore/logs.

namespace raft {

/// Moves each object that spans several lines onto its first line. Empty lines take the place of the others, so all
/// lines keep their numbers.
void joinIndentedObjects(std::string& text);

} // namespace raft
