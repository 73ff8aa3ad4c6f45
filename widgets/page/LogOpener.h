// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/LogRecording.h"
#include "widgets/page/Explaining.h"

#include <memory>

/// Opens the logs of other Raft implementations on the page that has the whole program. A page with a single run does
/// not include this code.
namespace scene {

/// The functions that read logs.
struct LogOpener {
    /// See `raft::isTraceText`.
    bool (*isLog)(std::string_view text);
    /// See `raft::readingOf`.
    tl::expected<raft::LogReading, std::vector<raft::Error>> (*readingOf)(const std::vector<raft::LogFile>& files,
                                                                          const std::string& mapping,
                                                                          const std::vector<std::string>& kept);
    /// See `raft::computeLog`.
    tl::expected<raft::ComputedLog, std::vector<raft::Error>> (*open)(std::vector<raft::LogFile> files,
                                                                      const raft::Text::Wording& say,
                                                                      const raft::LogReading& how);
    /// See `raft::saysNothing`.
    bool (*saysNothing)(const raft::Error& error);
    std::shared_ptr<raft::LogExplainer> (*beginExplaining)(std::vector<raft::LogFile> files,
                                                           const raft::LogReading& how);
    /// See `scene::explain`.
    const raft::Timeline* (*explain)(raft::LogExplainer& log, const nlohmann::ordered_json& said, const Words& words,
                                     nlohmann::ordered_json& answer);
};

/// The opener with all of these functions.
inline constexpr LogOpener kLogOpener{raft::isTraceText,
                                      raft::readingOf,
                                      raft::computeLog,
                                      raft::saysNothing,
                                      [](std::vector<raft::LogFile> files, const raft::LogReading& how) {
                                          return std::make_shared<raft::LogExplainer>(std::move(files), how);
                                      },
                                      explain};

} // namespace scene
