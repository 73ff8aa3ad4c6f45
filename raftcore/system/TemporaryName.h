// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Text.h"

// The names under which `saveFile` writes, before it renames the file.

namespace raft {

inline constexpr std::string_view kTemporaryStem = ".raftarium-";
inline constexpr std::string_view kTemporaryEnd = ".part";
/// More than the number of files that killed programs with one process number can have left behind.
inline constexpr std::uint64_t kMostTemporaryNames = 10'000;
/// No save takes this long, so an older temporary file is that of a killed program.
inline constexpr int kLeftoverSeconds = 3600;

inline std::string temporaryName(std::uint64_t process, std::uint64_t attempt) {
    return std::string(kTemporaryStem) + number(process) + "-" + number(attempt) + std::string(kTemporaryEnd);
}

inline bool isTemporary(std::string_view name) {
    return name.size() > kTemporaryStem.size() + kTemporaryEnd.size() && name.starts_with(kTemporaryStem) &&
           name.ends_with(kTemporaryEnd);
}

} // namespace raft
