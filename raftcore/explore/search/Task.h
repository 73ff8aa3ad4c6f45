// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <functional>

// Long work in short pieces. The core has neither threads nor a clock, so the caller brings the threads, sizes the
// pieces, and stops by not asking for the next.

namespace raft::explore {

/// The threads that a task may use.
struct Workers {
    std::size_t count = 1;
    /// Calls `job` with each number below `count`, all at once, and returns when all are done. Empty for one thread.
    std::function<void(const std::function<void(std::size_t)>& job)> runAll{};

    void run(const std::function<void(std::size_t)>& job) const {
        if (count > 1)
            runAll(job);
        else
            job(0);
    }
};

/// Its result depends neither on the size of the pieces nor on the number of threads.
class Task {
public:
    virtual ~Task() = default;
    /// Does a piece of the work; false when nothing is left. One unit of `effort`, from 1, takes each thread a few
    /// microseconds in a small cluster, and up to some milliseconds in a large one.
    virtual bool advance(std::size_t effort, const Workers& workers) = 0;

    /// Does all the work that is left.
    void finish(const Workers& workers = {}) {
        while (advance(4096, workers)) {
        }
    }
};

} // namespace raft::explore
