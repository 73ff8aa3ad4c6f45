// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/SystemLimits.h"

#include <sys/sysctl.h>

namespace raft {

SystemLimits systemLimits(const std::string& /*root*/) {
    const auto read = [](const char* name, auto& value) {
        std::size_t size = sizeof value;
        return ::sysctlbyname(name, &value, &size, nullptr, 0) == 0;
    };
    SystemLimits limits;
    if (std::uint64_t total = 0; read("hw.memsize", total)) {
        // macOS keeps few pages free. This is the share that it could give, which memory_pressure(1) prints.
        std::uint32_t percent = 0;
        limits.memory = read("kern.memorystatus_level", percent) && percent > 0 ? total / 100 * percent : total / 2;
    }
    return limits;
}

} // namespace raft
