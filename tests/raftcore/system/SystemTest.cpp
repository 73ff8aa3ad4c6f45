// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Gb18030.h"
#include "raftcore/system/SystemLimits.h"

#include <gtest/gtest.h>

namespace raft {

TEST(SystemLimits, TheFreeMemoryIsKnown) {
    EXPECT_GT(systemLimits().memory, 1'000'000U);
    EXPECT_LT(systemLimits().memory, std::uint64_t{1} << 46);
}

TEST(Gb18030, WrongBytesAreCountedButNotACutEnd) {
    const auto converted = convertGb18030("\310\316\306\332 3 \377 \310");
    ASSERT_TRUE(converted);
    EXPECT_EQ(converted->text, "任期 3 \uFFFD \uFFFD");
    EXPECT_EQ(converted->wrong, 1U);
}

} // namespace raft
