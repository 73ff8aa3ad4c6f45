// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Text.h"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

/// Other people's programs as processes.
namespace raftarium {

/// What to run.
struct Launch {
    std::vector<std::string> command;
    /// Where it runs; empty for where we do.
    std::string folder{};
    /// Settings as NAME=VALUE, besides ours.
    std::vector<std::string> environment{};
};

/// Removes a temporary folder when our program has ended, also by Ctrl+C.
void removeAtEnd(const std::string& folder);

/// A process with pipes. It ends with this object, or with our program however that ends, and so does everything that
/// it has started. Unlike a QProcess it belongs to no thread and needs no event loop.
class ChildProcess {
public:
    using Clock = std::chrono::steady_clock;

    explicit ChildProcess(const Launch& launch);
    ~ChildProcess();
    ChildProcess(const ChildProcess&) = delete;
    ChildProcess& operator=(const ChildProcess&) = delete;

    /// Sends a line as soon as the process takes it; never waits.
    void write(const std::string& line);
    /// Its next line; nothing if none has come by the deadline, or if it has ended.
    std::optional<std::string> readLine(Clock::time_point deadline);
    /// What it has written to stderr since the last call; only the end of very much.
    std::string takeErrors();

    /// True once no more lines can come.
    [[nodiscard]] bool hasEnded() const { return output_ < 0; }
    /// How long it has waited for a processor.
    [[nodiscard]] Clock::duration timeQueued() const;
    /// Ends it if need be, and says how it ended or why it never began.
    raft::Text end();
    /// After `end`: whether it exited with status 0.
    [[nodiscard]] bool hasSucceeded() const { return status_ == 0; }
    /// False if there is no such program, or it cannot be run.
    [[nodiscard]] bool hasBegun() const { return notBegun_.empty(); }

private:
    void pump(Clock::time_point deadline);
    void flush();
    void readErrors();

    int id_ = -1;
    /// Both ends of its stdin: as long as we hold the other one, writing raises no SIGPIPE.
    int input_ = -1;
    int inputEnd_ = -1;
    int output_ = -1;
    int errors_ = -1;
    std::string unwritten_;
    std::string unread_;
    std::size_t lineBegin_ = 0;
    std::string printed_;
    std::optional<int> status_;
    raft::Text notBegun_;
};

} // namespace raftarium
