// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/Places.h"

#include <QProcess>
#include <QStandardPaths>

#include <gtest/gtest.h>

// Skips a test that needs what this machine or this build lacks.

namespace tests {

/// A need that is no program: the build can export pages.
inline constexpr const char* kPages = "a build with RAFTARIUM_WEB";
/// Another one.
inline constexpr const char* kChineseFont = "a Chinese font";

inline bool isAvailable(std::string_view need) {
    if (need == kPages)
        return hasBrowserProgram();
    // Fontconfig is asked, so that a program that misses the font fails its tests instead of skipping them.
    if (need == kChineseFont)
        return QProcess::execute("fc-list", {"--quiet", ":lang=zh-cn"}) == 0;
    return !QStandardPaths::findExecutable(QString::fromStdString(std::string(need))).isEmpty();
}

} // namespace tests

/// For a test's body or its SetUp. The arguments are names of programs, or the needs above.
#define SKIP_WITHOUT(...)                                                                                              \
    for (const char* need : {__VA_ARGS__})                                                                             \
        if (!tests::isAvailable(need))                                                                                 \
    GTEST_SKIP() << "it needs " << need
