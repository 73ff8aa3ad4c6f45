// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/CrashHooks.h"

#include "app/system/Crashes.h"
#include "raftcore/system/windows/Win32.h"

#include <csignal>
#include <cstdlib>
#include <initializer_list>

namespace raftarium {

namespace {

void (*crashHook)() = nullptr;

/// With room for the last two arguments. Never destroyed: the program can also crash while it exits.
std::wstring& restartLine = *new std::wstring;

/// Both processes get the same event by its name.
raft::win32::Handle shownEvent() {
    return raft::win32::Handle(::CreateEventW(nullptr, FALSE, FALSE, L"raftarium-crash-message-shown"));
}

LONG WINAPI handleCrash(EXCEPTION_POINTERS* crash) {
    // An exception of C++ that nobody catches must go back to GCC's runtime, which calls std::terminate.
    constexpr DWORD kThrownByGcc = 0x20474343;
    if (crash->ExceptionRecord->ExceptionCode == kThrownByGcc)
        return EXCEPTION_CONTINUE_EXECUTION;
    crashHook();
    return EXCEPTION_EXECUTE_HANDLER;
}

} // namespace

void hookCrashes(void (*atCrash)()) {
    crashHook = atCrash;
    // A stack overflow can be the reason for the crash.
    ULONG spare = 64 * 1024;
    ::SetThreadStackGuarantee(&spare);
    ::SetUnhandledExceptionFilter(handleCrash);
    // A failed assertion is not to open a dialog that offers to ignore it.
    ::_set_error_mode(_OUT_TO_STDERR);
    std::signal(SIGABRT, [](int) {
        crashHook();
        // The usual status of an abort is 3, which here means that work was given up. This is the one of Unix shells.
        ::TerminateProcess(::GetCurrentProcess(), 134);
    });
}

/// The platform's name lacks its font engine; the new process has both from our environment.
void prepareRestart(const std::string& program, const char* option, const std::string& copy,
                    const std::string& /*platform*/) {
    restartLine = raft::win32::commandLine({program, option, copy});
    restartLine.reserve(restartLine.size() + 32);
}

void restartAfterCrash(const char* state, const char* cause) {
    for (const std::string_view word : {" ", state, " ", cause}) {
        for (const char each : word)
            restartLine.push_back(each);
    }
    const raft::win32::Handle shown = shownEvent();
    STARTUPINFOW start{};
    start.cb = sizeof start;
    PROCESS_INFORMATION process{};
    if (::CreateProcessW(nullptr, restartLine.data(), nullptr, nullptr, FALSE, DETACHED_PROCESS, nullptr, nullptr,
                         &start, &process))
        ::WaitForSingleObject(shown.get(), kLongestRestart);
}

void releaseCrashedProcess() { ::SetEvent(shownEvent().get()); }

} // namespace raftarium
