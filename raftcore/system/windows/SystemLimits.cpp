// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/SystemLimits.h"

#include "raftcore/system/windows/Win32.h"

#include <algorithm>

namespace raft {

SystemLimits systemLimits(const std::string& /*root*/) {
    SystemLimits limits;
    MEMORYSTATUSEX status{};
    status.dwLength = sizeof status;
    if (::GlobalMemoryStatusEx(&status)) {
        limits.addressSpace = status.ullAvailVirtual;
        // The second is what this process may still commit.
        limits.memory = std::min(status.ullAvailPhys, status.ullAvailPageFile);
    }
    return limits;
}

} // namespace raft
