// SPDX-License-Identifier: GPL-3.0-or-later
// See proc(5), and the kernel's manuals of both versions of control groups.
#include "raftcore/system/SystemLimits.h"

#include "raftcore/system/Files.h"
#include "raftcore/values/Letters.h"

namespace raft {

/// The number after `name` in a file; nothing for "max", "unlimited" and -1.
static std::optional<std::uint64_t> figureInFile(const std::string& path, std::string_view name = {}) {
    const std::string text = loadFile(path).value_or("");
    const std::size_t at = text.find(name);
    if (at == std::string::npos)
        return std::nullopt;
    std::string_view rest = std::string_view(text).substr(at + name.size());
    skipLeading(rest, " \t");
    return numberIn(rest.substr(0, rest.find_first_of(" \n")));
}

static void lowerToWhatIsLeft(std::uint64_t& left, std::optional<std::uint64_t> limit, std::uint64_t used) {
    if (limit)
        left = std::min(left, *limit - std::min(*limit, used));
}

/// The group's cached files do not count as used: they give way.
static void lowerToControlGroup(SystemLimits& limits, const std::string& folder) {
    const std::string statistics = folder + "/memory.stat";
    lowerToWhatIsLeft(limits.memory, figureInFile(folder + "/memory.max"),
                      figureInFile(statistics, "anon ").value_or(0));
    lowerToWhatIsLeft(limits.memory, figureInFile(folder + "/memory.limit_in_bytes"),
                      figureInFile(statistics, "total_rss ").value_or(0));
    for (const auto& [quota, period] :
         {std::pair(figureInFile(folder + "/cpu.max"), figureInFile(folder + "/cpu.max", " ")),
          std::pair(figureInFile(folder + "/cpu.cfs_quota_us"), figureInFile(folder + "/cpu.cfs_period_us"))}) {
        if (quota && period && *period > 0)
            limits.processors = std::min(limits.processors, (*quota + *period - 1) / *period);
    }
}

SystemLimits systemLimits(const std::string& root) {
    constexpr std::uint64_t kKibibyte = 1024;
    const std::string own = root + "/proc/self/";
    SystemLimits limits;
    for (const auto& [limit, used] : {std::pair("Max address space", "VmSize:"), std::pair("Max data size", "VmData:")})
        lowerToWhatIsLeft(limits.addressSpace, figureInFile(own + "limits", limit),
                          figureInFile(own + "status", used).value_or(0) * kKibibyte);
    limits.memory = limits.addressSpace;
    if (const auto available = figureInFile(root + "/proc/meminfo", "MemAvailable:"))
        limits.memory = std::min(limits.memory, *available * kKibibyte);
    const std::string groups = loadFile(own + "cgroup").value_or("");
    for (std::string_view lines = groups; !lines.empty();) {
        std::string_view line = takeUntil(lines, '\n');
        takeUntil(line, ':');
        std::string folder = root + "/sys/fs/cgroup/" + std::string(takeUntil(line, ':'));
        // The limits of all groups above it hold, too.
        while (!line.empty())
            lowerToControlGroup(limits, folder.append("/").append(takeUntil(line, '/')));
    }
    return limits;
}

} // namespace raft
