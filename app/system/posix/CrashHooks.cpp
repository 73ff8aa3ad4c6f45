// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/CrashHooks.h"

#include "app/system/Crashes.h"
#include "raftcore/system/System.h"

#include <array>
#include <cerrno>
#include <csignal>
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <unistd.h>

// No header of macOS declares it.
extern char** environ;

namespace raftarium {

namespace {

/// The signals of a crash. A failed assertion raises SIGABRT.
constexpr std::array kEndingSignals{SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL};
/// The file descriptor that the new process closes once the message is visible.
constexpr int kShownDescriptor = 3;

std::array<struct sigaction, kEndingSignals.size()> usualActions;
/// The stack of the signal handler: a stack overflow can be the reason for the crash.
std::array<char, 64 * 1024> spareStack;

void (*crashHook)() = nullptr;

struct Restart {
    std::string program;
    const char* option = nullptr;
    std::string copy;
    std::string platform;
    std::array<int, 2> shown{-1, -1};
    posix_spawn_file_actions_t actions{};
    posix_spawnattr_t attributes{};
};
/// Never destroyed: the program can also crash while it exits.
Restart& restart = *new Restart;

void handleCrash(int signal, siginfo_t* information, void* /*context*/) {
    crashHook();
    // Restore the previous signal actions, so that the signal does what it would have done without this handler.
    for (std::size_t i = 0; i < kEndingSignals.size(); ++i)
        ::sigaction(kEndingSignals[i], &usualActions[i], nullptr);
    // macOS gives a signal that was sent the code of a fault.
    const bool faultsAgain = raft::kSystem == raft::System::gnuLinux && information->si_code > 0;
    if (!faultsAgain)
        ::raise(signal);
}

} // namespace

void hookCrashes(void (*atCrash)()) {
    crashHook = atCrash;
    stack_t spare{};
    spare.ss_sp = spareStack.data();
    spare.ss_size = spareStack.size();
    ::sigaltstack(&spare, nullptr);
    struct sigaction action {};
    action.sa_sigaction = handleCrash;
    action.sa_flags = SA_SIGINFO | SA_ONSTACK;
    // Block these signals in the handler, so that a crash there ends the process at once.
    for (const int signal : kEndingSignals)
        sigaddset(&action.sa_mask, signal);
    for (std::size_t i = 0; i < kEndingSignals.size(); ++i)
        ::sigaction(kEndingSignals[i], &action, &usualActions[i]);
}

void prepareRestart(const std::string& program, const char* option, const std::string& copy,
                    const std::string& platform) {
    restart.program = program;
    restart.option = option;
    restart.copy = copy;
    restart.platform = platform;
    if (restart.shown[0] >= 0 || ::pipe(restart.shown.data()) != 0)
        return;
    for (const int end : restart.shown)
        ::fcntl(end, F_SETFD, FD_CLOEXEC);
    ::posix_spawn_file_actions_init(&restart.actions);
    ::posix_spawn_file_actions_adddup2(&restart.actions, restart.shown[1], kShownDescriptor);
    sigset_t none{};
    sigemptyset(&none);
    ::posix_spawnattr_init(&restart.attributes);
    ::posix_spawnattr_setsigmask(&restart.attributes, &none);
    ::posix_spawnattr_setflags(&restart.attributes, POSIX_SPAWN_SETSIGMASK);
}

void restartAfterCrash(const char* state, const char* cause) {
    const std::array<const char*, 8> arguments{
        restart.program.c_str(),  restart.option, restart.copy.c_str(), state, cause, "-platform",
        restart.platform.c_str(), nullptr};
    pid_t child = 0;
    // Unlike fork, it takes no lock of malloc.
    if (restart.shown[0] < 0 || ::posix_spawn(&child, arguments[0], &restart.actions, &restart.attributes,
                                              const_cast<char* const*>(arguments.data()), environ) != 0)
        return;
    ::close(restart.shown[1]);
    pollfd answer{restart.shown[0], POLLIN, 0};
    while (::poll(&answer, 1, kLongestRestart) < 0 && errno == EINTR) {
    }
}

void releaseCrashedProcess() { ::close(kShownDescriptor); }

} // namespace raftarium
