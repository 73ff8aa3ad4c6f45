// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>

// Detects whether a program still uses a folder, or has abandoned it.

namespace raft {

/// Locks a folder, unless it is already locked. The system releases the lock when the program ends, even if it is
/// killed. On Windows, a locked folder can be emptied but not removed.
class FolderLock {
public:
    explicit FolderLock(const std::string& folder);
    FolderLock(const FolderLock&) = delete;
    FolderLock& operator=(const FolderLock&) = delete;
    ~FolderLock();

    /// False if the folder is already locked, is gone, or its file system doesn't support locks.
    [[nodiscard]] bool isHeld() const { return isHeld_; }

private:
    /// A file descriptor or a handle; -1 for none.
    std::intptr_t handle_;
    bool isHeld_;
};

/// True if somebody has locked the folder, or the one that this link leads to.
bool isFolderLocked(const std::string& folder);

} // namespace raft
