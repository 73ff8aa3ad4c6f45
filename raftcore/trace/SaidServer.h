// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Event.h"
#include "raftcore/trace/SaidLog.h"

#include <map>
#include <optional>
#include <string>

// What is known about a server while a log is judged. Internal to raftcore/trace.

namespace raft {

/// A vote, and the step that reports it.
struct SaidVote {
    ServerId candidate = 0;
    std::size_t step = 0;
    /// The server voted twice in this term, so it is unknown which vote counted.
    bool isAmbiguous = false;
};

/// What the lines so far report about a server.
struct SaidServer {
    std::optional<Role> role;
    std::size_t roleStep = 0;
    std::optional<Term> term;
    std::size_t termStep = 0;
    /// The server reported its term itself.
    bool isTermSaid = false;
    std::map<Term, SaidVote> votes;
    std::optional<Index> commitIndex;
    std::size_t commitStep = 0;
    std::optional<Index> lastApplied;
    SaidLog log;
    /// The log is the one that the server last reported, not inferred from messages or taken from a late line.
    bool isLogSaid = false;
    /// Some report had more than the end of the log.
    bool listsEntries = false;
    /// The step and the term of that report.
    std::size_t logStep = 0;
    Term logTerm = 0;
    /// How its log ended at its first line in its current term.
    std::optional<LogEnd> campaign;
    std::size_t campaignStep = 0;
    bool isStopped = false;
    /// Nothing was reported since it restarted after a crash.
    bool isBack = false;
    /// The step of its last restart.
    std::optional<std::size_t> backStep;
    /// A line reported that restart explicitly.
    bool isStartSaid = false;
    /// It was leader when it last stopped.
    bool hasLed = false;

    /// Unknown terms are 0.
    [[nodiscard]] LogEnd end() const { return {log.size(), log.lastTerm()}; }
    /// The term that it leads; 0 if it leads none.
    [[nodiscard]] Term led() const { return role == Role::leader ? term.value_or(0) : 0; }
};

} // namespace raft
