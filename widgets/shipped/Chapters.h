// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <span>

/// The shipped scenarios by subject.
namespace raftarium {

/// A subject, with its scenarios in teaching order.
struct Chapter {
    /// Templates for translation, context "Chapters".
    const char* title;
    const char* sentence;
    /// The names of the scenarios, separated by spaces.
    const char* scenarios;
};

/// Better runs have taken their places in the lists. They still open by name, since lessons refer to them.
inline constexpr const char* kSupersededScenarios = "figure-7 figure-8-d too-short";

/// All chapters; each other shipped scenario is in one of them.
std::span<const Chapter> chapters();

} // namespace raftarium
