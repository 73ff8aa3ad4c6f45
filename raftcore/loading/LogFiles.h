// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/LogReading.h"
#include "raftcore/values/Error.h"

#include <string>
#include <vector>

// Loads the logs of other Raft implementations from disk.

namespace raft {

/// The limit on the total size of a log's files, in bytes.
inline constexpr std::size_t kMaximumLogBytes = 2'000'000'000;

/// Loads the files of one log. A folder contributes all its files, sorted by name, or else those of its folders; gzip
/// files are decompressed. Errors name the path and the reason, for example that reading would take more than half of
/// the free memory.
Expected<std::vector<LogFile>> loadLogs(const std::vector<std::string>& paths);

/// The path of a log's mapping file, in the same folder and with the same name: "out.raftmap" for "out.log".
std::string mappingPathFor(const std::string& path);

/// How to read a log, according to the file at `mapping`, or the one next to the log if `mapping` is empty and there is
/// one. Errors name the file and the place in it.
std::expected<LogReading, std::vector<Error>> readingOf(const std::string& path, const std::string& mapping = {});

} // namespace raft
