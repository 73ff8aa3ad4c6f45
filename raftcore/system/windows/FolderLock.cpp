// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/FolderLock.h"

#include "raftcore/system/windows/Win32.h"

// The lock is a file in the folder that nobody else may open. Windows deletes it when it is closed, also after a kill.

namespace raft {

static std::wstring lockFileIn(const std::string& folder) { return win32::wide(folder + "/.lock"); }

FolderLock::FolderLock(const std::string& folder)
    : handle_(folder.empty()
                  ? -1
                  : reinterpret_cast<std::intptr_t>(::CreateFileW(lockFileIn(folder).c_str(), GENERIC_WRITE, 0, nullptr,
                                                                  OPEN_ALWAYS, FILE_FLAG_DELETE_ON_CLOSE, nullptr)))
    , isHeld_(handle_ != -1) {}

FolderLock::~FolderLock() {
    if (isHeld_)
        ::CloseHandle(reinterpret_cast<HANDLE>(handle_));
}

bool isFolderLocked(const std::string& folder) {
    const std::wstring lock = lockFileIn(folder);
    return !win32::owned(
               ::CreateFileW(lock.c_str(), GENERIC_READ, win32::kShareAll, nullptr, OPEN_EXISTING, 0, nullptr)) &&
           ::GetLastError() == ERROR_SHARING_VIOLATION;
}

} // namespace raft
