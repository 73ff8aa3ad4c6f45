// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

/// What happens when the program crashes, or runs out of memory or threads.
namespace raftarium {

/// From now on, a crash prints a line on stderr.
void catchCrashes();

/// From now on, it also starts the program again, as `raftarium OPTION COPY saved|unsaved bug|lack -platform PLATFORM`.
/// `copy` is how the paths of the copies of unsaved work begin.
void restartAtCrash(const char* option, const std::string& copy, const std::string& platform);
void setUnsavedWork(bool isUnsaved, bool isCopied);

/// For the process that was started in this way: the crashed one keeps its window until this call.
void releaseCrashedProcess();

} // namespace raftarium
