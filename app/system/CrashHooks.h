// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

// What each system provides for Crashes.cpp.

namespace raftarium {

/// From now on, a crash calls this, and then ends the process as it would have.
void hookCrashes(void (*atCrash)());

/// Prepares all that `restartAfterCrash` needs.
void prepareRestart(const std::string& program, const char* option, const std::string& copy,
                    const std::string& platform);
/// Starts the program that shows the message, and waits until it is visible, but no longer: while a menu is open, this
/// process grabs the mouse, and nobody could close the message.
void restartAfterCrash(const char* state, const char* cause);
/// How long it waits at most, in milliseconds.
inline constexpr int kLongestRestart = 10'000;

} // namespace raftarium
