// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <filesystem>
#include <string>

namespace raft {

/// A name for std::filesystem. On Windows, GCC's library can take a plain string for Latin-1.
inline std::filesystem::path asPath(const std::string& name) { return std::u8string(name.begin(), name.end()); }

} // namespace raft
