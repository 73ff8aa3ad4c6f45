// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Error.h"

#include <string>
#include <string_view>

// Turns a run into a short text that survives chat and mail.

namespace raft {

/// A file's content as lines of printable ASCII between "raftarium-run:" and ":end". At most kMaximumFileBytes.
std::string toRunText(std::string_view file);

/// Extracts a file's content from a text with such lines, whatever chat or mail programs added around or between them.
/// Errors say whether no run was found, or whether it is incomplete or damaged.
Expected<std::string> fromRunText(std::string_view text);

bool isPdf(std::string_view file);
/// True for a page or a PDF, judging by the beginning of the file.
bool isExport(std::string_view file);

/// The run or lesson in a file: the file itself, or what an exported page or storyboard holds. Errors say that there is
/// none.
Expected<std::string> runInFile(std::string file);

} // namespace raft
