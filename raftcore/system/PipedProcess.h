// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/system/ChildProcess.h"

#include <expected>

namespace raft {

/// What each system provides for `ChildProcess`. Only `wait` and `kill` block.
class PipedProcess {
public:
    struct Ready {
        bool output = false;
        bool errors = false;
    };

    /// The error is the system's reason.
    static std::expected<std::unique_ptr<PipedProcess>, std::string> start(const Launch& launch);
    virtual ~PipedProcess() = default;

    /// Returns how many bytes were taken.
    virtual std::size_t write(std::string_view text) = 0;
    /// Appends what has arrived; false once the output is closed.
    virtual bool readOutput(std::string& into) = 0;
    virtual void readErrors(std::string& into) = 0;
    /// Waits until there is something to read, or room to write if that is wanted.
    virtual Ready wait(std::chrono::milliseconds most, bool wantsToWrite) = 0;

    [[nodiscard]] virtual bool hasExited() const = 0;
    /// Zero where the system does not tell.
    [[nodiscard]] virtual std::chrono::nanoseconds timeQueued() const { return {}; }
    /// Of all its threads; nothing where the system does not tell.
    [[nodiscard]] virtual std::optional<std::chrono::nanoseconds> processorTime() const { return std::nullopt; }
    /// Ends the process and its descendants. Must be called exactly once.
    virtual ProcessExit kill() = 0;
};

} // namespace raft
