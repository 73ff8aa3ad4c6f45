// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/Crashes.h"

#include "app/system/CrashHooks.h"

#include <QCoreApplication>
#include <QFile>

#include <atomic>
#include <cstdlib>
#include <exception>
#include <string_view>
#include <system_error>
#include <unistd.h>

// After a crash, nothing in the process can be relied on, neither its memory nor its locks. So everything needed is
// prepared beforehand, and the handler neither allocates nor locks.

namespace raftarium {

namespace {

std::atomic<bool> hasWindow = false;
std::atomic<bool> isWorkUnsaved = false;
std::atomic<bool> isWorkCopied = false;
static_assert(std::atomic<bool>::is_always_lock_free);

void printOnStderr(std::string_view words) {
    while (!words.empty()) {
        const ssize_t written = ::write(STDERR_FILENO, words.data(), static_cast<unsigned>(words.size()));
        if (written <= 0)
            return;
        words.remove_prefix(static_cast<std::size_t>(written));
    }
}

void sayWhyItEnds(std::string_view line, const char* cause) {
    static std::atomic_flag isSaid = ATOMIC_FLAG_INIT;
    // Two threads can crash at the same time; the first one ends the process.
    while (isSaid.test_and_set())
        ::sleep(1);
    printOnStderr(line);
    if (hasWindow) {
        if (isWorkUnsaved && isWorkCopied)
            printOnStderr("raftarium: the unsaved work is kept, and offered at the next start.\n");
        restartAfterCrash(isWorkUnsaved ? "unsaved" : "saved", cause);
    }
}

std::terminate_handler usualTermination = nullptr;

/// Running out of a resource is not a bug. The status is that of any work that was given up.
[[noreturn]] void endForException() {
    constexpr int kGaveUp = 3;
    try {
        if (const std::exception_ptr thrown = std::current_exception())
            std::rethrow_exception(thrown);
    } catch (const std::bad_alloc&) {
        sayWhyItEnds("raftarium: there is not enough memory; try a shorter run, or raise the limit of the job.\n",
                     "lack");
        std::_Exit(kGaveUp);
    } catch (const std::system_error& error) {
        if (error.code() == std::errc::resource_unavailable_try_again) {
            sayWhyItEnds("raftarium: the system allows no further thread.\n", "lack");
            std::_Exit(kGaveUp);
        }
    } catch (...) {
        // The usual handler names it.
    }
    usualTermination();
    std::abort();
}

} // namespace

void catchCrashes() {
    usualTermination = std::set_terminate(endForException);
    hookCrashes([] { sayWhyItEnds("raftarium: a bug has ended the program.\n", "bug"); });
}

void restartAtCrash(const char* option, const std::string& copy, const std::string& platform) {
    prepareRestart(QFile::encodeName(QCoreApplication::applicationFilePath()).toStdString(), option, copy, platform);
    hasWindow = true;
}

void setUnsavedWork(bool isUnsaved, bool isCopied) {
    isWorkUnsaved = isUnsaved;
    isWorkCopied = isCopied;
}

} // namespace raftarium
