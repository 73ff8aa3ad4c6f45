// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/Violation.h"
#include "raftcore/history/Condition.h"
#include "raftcore/simulation/Cluster.h"

#include "raftcore/explore/model/Formula.h"
#include <optional>
#include <variant>
#include <vector>

// What a search looks for.

namespace raft::explore {

namespace goal {

/// A promise is broken.
struct Broken {
    /// Absent for any.
    std::optional<Property> property{};
};

/// The terms of one server's entries, from index 1 on.
struct PartialLog {
    ServerId server = 0;
    /// 0 stands for any term.
    std::vector<Term> terms{};
    /// True if more entries may follow.
    bool isOpen = false;
};

/// These servers have these logs; the others have any.
struct Logs {
    std::vector<PartialLog> logs{};
};

/// This server wins the next election: one of a later term than any present leader's, and before anybody else.
struct Wins {
    ServerId server = 0;
    /// If not 0, it wins this term instead, whoever wins others.
    Term term = 0;
};

/// The entry of this index and term is committed.
struct Commits {
    Index index = 0;
    Term term = 0;
};

/// The entry of this index and term is in no log any more.
struct Loses {
    Index index = 0;
    Term term = 0;
    /// If not 0, only this server's log counts.
    ServerId server = 0;
};

} // namespace goal

using Goal = std::variant<goal::Broken, Condition, goal::Logs, goal::Wins, goal::Commits, goal::Loses, Shared<Formula>>;

/// Null for other goals.
const Formula* formulaOf(const Goal& goal);

/// The servers that a goal names.
ServerSet serversOf(const Goal& goal);

/// The term of the cluster's latest leader that still leads; 0 if nobody does.
Term leadersTerm(const Cluster& cluster);
Term highestTermIn(const Cluster& cluster);

bool fits(const goal::PartialLog& wanted, const Log& log);

/// True if the log holds the entry, or begins after a snapshot that may. `committed` is the cluster's committed log.
bool mayHold(const Log& log, Index index, Term term, const Log& committed);

} // namespace raft::explore
