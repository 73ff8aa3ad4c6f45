// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"

#include <string_view>

// Shortens a log line for a narrow row.

namespace raft {

/// The line's message: without the process, the date and the level, or without the logger's fields before a message in
/// JSON.
std::string_view messageIn(std::string_view line);

/// The number in a line of a log that names this term: the 24 of "current term 24", `"CurrentTerm": 24` or "T0024".
/// Empty where the line does not say so plainly.
std::string_view termIn(std::string_view line, Term term);

} // namespace raft
