// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/Terminal.h"

#include <atomic>
#include <csignal>
#include <initializer_list>
#include <unistd.h>

namespace raftarium {

static std::atomic<bool> wasInterrupted = false;
static_assert(std::atomic<bool>::is_always_lock_free, "a signal handler sets it");

void catchInterrupts() {
    for (const int request : {SIGTERM, SIGINT})
        std::signal(request, [](int) { wasInterrupted = true; });
#ifdef SIGHUP
    // The terminal was closed. Under nohup, that must change nothing.
    if (std::signal(SIGHUP, [](int) { wasInterrupted = true; }) == SIG_IGN)
        std::signal(SIGHUP, SIG_IGN);
#endif
}

bool isInterrupted() { return wasInterrupted; }

bool isErrorOutputTerminal() { return ::isatty(STDERR_FILENO) != 0; }

} // namespace raftarium
