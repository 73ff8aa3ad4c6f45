// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/system/ChildProcess.h"
#include "raftcore/system/Path.h"
#include "tests/Places.h"
#include "tests/support/core/TemporaryFolder.h"

#include <gtest/gtest.h>

namespace tests {

class InFolder : public testing::Test {
protected:
    [[nodiscard]] std::string file(const std::string& name) const { return (folder_ / raft::asPath(name)).string(); }
    [[nodiscard]] std::size_t filesInFolder() const {
        return static_cast<std::size_t>(
            std::distance(std::filesystem::directory_iterator(folder_), std::filesystem::directory_iterator()));
    }

    TemporaryFolder temporary_;
    std::filesystem::path folder_ = temporary_.path();
};

/// The program of tests/tools/child, without an extension.
inline std::string childProgram() {
    return std::filesystem::absolute(raft::asPath(program())).replace_filename("child").string();
}

/// The limit catches a hang.
inline std::optional<std::string> nextLine(raft::ChildProcess& process) {
    return process.readLine(raft::ChildProcess::Clock::now() + std::chrono::minutes(2));
}

} // namespace tests
