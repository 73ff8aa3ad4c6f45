// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/loading/LogFiles.h"
#include "raftcore/logs/LogReading.h"
#include "raftcore/trace/LogVerdict.h"
#include "tests/Places.h"

#include <string>
#include <vector>

// The result of reading a log, in a form that a test can compare at a glance.

namespace tests {

/// For each run its servers, then who leads which term, then the lines of wrong steps with "!" and of inconclusive
/// steps with "?": "0 1 2: 1=3 2=3 !7; ". Or the error.
inline std::string outcomeOf(std::vector<raft::LogFile> files, const raft::LogReading& how = {}) {
    const auto content = raft::readLog(std::move(files), how);
    if (!content)
        return content.error().front().message();
    std::string text;
    for (const raft::LogRun& run : content->runs) {
        const raft::LogVerdict verdict = judge(run);
        for (const std::string& name : run.names)
            text += name + (name == run.names.back() ? ":" : " ");
        for (const auto& [server, term] : verdict.leaders)
            text += " " + run.names[server - 1] + "=" + (term == raft::kUnknownTerm ? "?" : raft::number(term));
        for (const raft::WrongStep& each : verdict.wrong)
            text += " !" + raft::number(run.places[each.step].line);
        for (const raft::UnsureStep& each : verdict.unsure)
            text += " ?" + raft::number(run.places[each.step].line);
        text += "; ";
    }
    return text;
}

inline std::string outcomeOf(const std::string& text) { return outcomeOf({{"out.log", text}}); }

/// A file or a folder in tests/data/logs.
inline std::vector<raft::LogFile> logNamed(const std::string& name) {
    return raft::loadLogs({std::string(dataFolder()) + "/logs/" + name}).value();
}

/// The verdict on the last run of a log that can be read.
inline raft::LogVerdict verdictOn(std::vector<raft::LogFile> files) {
    return judge(raft::readLog(std::move(files))->runs.back());
}

} // namespace tests
