// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/SystemLimits.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>

#include <unistd.h>

namespace raft {

static SystemLimits limitsWithFiles(const std::map<std::string, std::string>& files) {
    const auto root = std::filesystem::temp_directory_path() / ("raftarium-limits-" + std::to_string(::getpid()));
    for (const auto& [name, text] : files) {
        std::filesystem::create_directories((root / name).parent_path());
        std::ofstream(root / name) << text;
    }
    const SystemLimits limits = systemLimits(root.string());
    std::filesystem::remove_all(root);
    return limits;
}

TEST(SystemLimits, AJobIsBoundByTheGroupsAboveIt) {
    const SystemLimits limits = limitsWithFiles({{"proc/meminfo", "MemAvailable:   9000 kB\n"},
                                                 {"proc/self/cgroup", "0::/job/step\n"},
                                                 {"sys/fs/cgroup/job/memory.max", "5000\n"},
                                                 {"sys/fs/cgroup/job/memory.stat", "anon 1000\nfile 3000\n"},
                                                 {"sys/fs/cgroup/job/step/memory.max", "max\n"},
                                                 {"sys/fs/cgroup/job/step/cpu.max", "150000 100000\n"}});
    EXPECT_EQ(limits.memory, 4000U);
    EXPECT_EQ(limits.processors, 2U);
    EXPECT_EQ(limits.addressSpace, SystemLimits::kNone);
}

TEST(SystemLimits, AContainerSeesItsGroupAsTheRoot) {
    EXPECT_EQ(limitsWithFiles({{"proc/self/cgroup", "0::/\n"}, {"sys/fs/cgroup/memory.max", "700\n"}}).memory, 700U);
    EXPECT_EQ(limitsWithFiles({{"proc/self/cgroup", "4:memory:/docker/a\n"},
                               {"sys/fs/cgroup/memory/memory.limit_in_bytes", "800\n"}})
                  .memory,
              800U);
}

} // namespace raft
