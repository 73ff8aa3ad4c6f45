// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// Paths to files outside the tests. They are functions in one generated file, so that no test is compiled again when
// one changes.

namespace tests {

/// The root folder of the repository, absolute, without a trailing slash.
const char* sourceFolder();

/// The folder tests/data, absolute, without a trailing slash.
const char* dataFolder();

/// The folder resources, absolute, without a trailing slash.
const char* resourcesFolder();

/// The program `raftarium` from the same build, absolute.
const char* program();

/// True if this build has RAFTARIUM_WEB.
bool hasBrowserProgram();

/// The value of QT_QPA_PLATFORM for an invisible 1920×1080 screen with a projector beside it.
const char* screen();

} // namespace tests
