// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Options.h"
#include "raftcore/values/Error.h"

#include <string>
#include <vector>

// Reads a protocol option as the user writes it on a command line.

namespace raft {

/// Sets one option from `text`: a name, which switches the option on, or "NAME=VALUE" with the value as in a file.
/// Errors say what is allowed. Does not check whether the options fit together (`validate` does).
Expected<void> setOption(Options& options, const std::string& text);
/// The names of all options as used in files.
std::vector<std::string> optionNames();

} // namespace raft
