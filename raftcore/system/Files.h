// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Error.h"

#include <cstdint>
#include <string>
#include <string_view>

// Writes files so that a failure leaves the old one intact, and reads them with a size limit. On Windows, paths
// are in UTF-8.

namespace raft {

/// The largest file that can be read, in bytes.
inline constexpr std::size_t kMaximumFileBytes = std::size_t{64} * 1024 * 1024;

/// Why a system call failed, by its `errno`.
Text systemReason(int code);

/// An error if something at this path must not be replaced: a folder, a device, or a file that is write-protected.
Expected<void> checkReplaceable(const std::string& path);

/// Writes a file completely under a temporary name in the same folder, flushes it to disk, then renames it. Whatever
/// goes wrong, even if the program is killed, either the old file or the new one is there, complete. Links are
/// followed, an existing file's permissions are kept, and a write-protected one stays. Temporary files of programs
/// killed while saving are removed once they are an hour old. Errors name the path and the reason.
Expected<void> saveFile(const std::string& path, std::string_view content);

/// The content of a regular file, up to a size limit in bytes. Errors name the path and the reason.
Expected<std::string> loadFile(const std::string& path, std::size_t most = kMaximumFileBytes);
/// Its error for a file of more than `most` bytes.
Error fileTooLarge(const std::string& path, std::size_t most);

/// The first bytes of a regular file, up to a limit; nothing if it cannot be read.
std::string beginningOfFile(const std::string& path, std::size_t most);

/// Remembers what a file held when this program last read or wrote it, to detect changes by other programs. Timestamps
/// would not do: copying keeps them, and two changes can have the same one.
class KnownContent {
public:
    /// Refers to no file.
    KnownContent() = default;
    explicit KnownContent(std::string_view content);
    /// From the `hash` of an earlier one.
    explicit KnownContent(std::uint64_t hash) : hash_(hash) {}

    [[nodiscard]] std::uint64_t hash() const { return hash_; }
    /// True if there is a file at `path`, and it holds something else.
    [[nodiscard]] bool isReplacedAt(const std::string& path) const;

private:
    std::uint64_t hash_ = 0;
};

} // namespace raft
