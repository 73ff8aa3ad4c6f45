// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string_view>

// Internal to raftcore/logs.

namespace raft {

/// True for a text with a column for each server, whose lines were broken to fit.
bool hasWrappedColumns(std::string_view text);

} // namespace raft
