// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/logs/LogLine.h"

#include <map>
#include <string>

// What follows from the lines of a log without being said. Internal to raftcore/files.

namespace raft {

/// What the lines so far say of a server of a run.
struct Speaker {
    /// Its number in the run.
    ServerId id = 0;
    /// The parts of its state that any of its own lines tells: bits of `part`.
    std::uint8_t tells = 0;
    Term term = 0;
    /// It has said that it leads this term.
    bool leads = false;
    Index commitIndex = 0;
    bool isCommitSaid = false;
    SaidLog log;
    /// True once something was said of the log.
    bool isLogKnown = false;
    /// The last request with entries that arrived.
    Boxed<SaidMessage> request;
    bool spoke = false;
    bool isStarting = false;
    bool isStopped = false;
    /// The position of the last step that tells its state.
    std::size_t lastStep = Joint::kNone;
};

/// The servers of a run, by their names in the log. Lines of no server have the empty name.
using Speakers = std::map<std::string, Speaker>;

/// Replaces a line's `termOf` and `isNextTerm` by a term. `own` is the term of its server so far, and `other` that of
/// the server that `termOf` names, or 0.
void resolveTerm(LogLine& line, Term own, Term other);

/// Adds to a line what follows from it and from the lines before, which went through here in their order: who asks for
/// votes is a candidate, who sends AppendEntries leads, who grants a vote has given it, and who accepts entries holds
/// them. A whole log becomes what is new in it. `known` is the line's own server among `all`; `countsFromZero` says
/// that the first entry of a log has index 0.
void conclude(LogLine& line, Speaker& known, const Speakers& all, bool countsFromZero);

} // namespace raft
