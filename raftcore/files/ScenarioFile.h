// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"

#include <expected>
#include <string>
#include <string_view>
#include <vector>

// Converts a scenario or a recording to the text of a `.raft` file, and back.

namespace raft {

/// The major version of the format; files of a newer one are refused.
inline constexpr std::uint32_t kFormatMajor = 1;
/// How many entries the logs of all starting servers can have in total.
inline constexpr std::size_t kMaximumStartEntries = 100'000;
/// How many steps all branches can have in total.
inline constexpr std::size_t kMaximumSteps = 500'000;
inline constexpr std::size_t kMaximumBranches = 5'000;

inline constexpr std::size_t kMaximumBookmarks = 100'000;
/// How many waypoints a branch can have.
inline constexpr std::size_t kMaximumWaypoints = 64;

/// Reads a scenario from a file's text, or returns all its problems, at least one. Each problem has a JSON pointer (or
/// line and column if the text is not JSON), what was found and what is allowed, in a line of at most 200 characters.
/// The cluster of the scenario is valid. No text can crash or hang the reader, or make it use more memory than a small
/// multiple of the text's size.
std::expected<Scenario, std::vector<Error>> readScenario(std::string_view text);

/// Reads one action as a file has it, but without a placement: {"do": "stop", "server": 2}. `servers` are those that it
/// can name. Errors have a JSON pointer.
Expected<Action> readAction(std::string_view text, const ServerSet& servers);

/// The text for a file: readable, one action per line, without defaults. Reading it gives the same scenario.
std::string writeScenario(const Scenario& scenario);

/// The same for a recording. An error says if it has more than a file can hold; any text returned can be read and run
/// again.
Expected<std::string> writeRecording(const Scenario& recording);

} // namespace raft
