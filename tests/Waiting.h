// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTest>

#include <functional>

// A time limit is there to catch a hang, not a slow machine: only a test that fails ever reaches it.

namespace tests {

/// In milliseconds. RAFTARIUM_PATIENCE, in seconds, shortens the wait while one works on failing tests.
inline const int kPatience = 1000 * qEnvironmentVariable("RAFTARIUM_PATIENCE", QStringLiteral("180")).toInt();

/// Handles events until the condition holds; false if it never does.
[[nodiscard]] inline bool eventually(const std::function<bool()>& condition, int milliseconds = kPatience) {
    return QTest::qWaitFor(condition, milliseconds);
}

} // namespace tests
