// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/OptionTable.h"

#include <string>

/// The documentation of the command line, generated from the tables of commands and options so that it is complete.
namespace raftarium {

/// The list of commands, for a terminal of 80 × 24.
std::string helpText();
/// The options of one command, and its examples.
std::string helpText(const CommandForm& command);

/// The manual page, in the notation of man(7).
std::string manualPage();

/// A bash completion script for commands, options, their values and the names of matching files.
std::string bashCompletion();

} // namespace raftarium
