// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/trace/LogVerdict.h"
#include "raftcore/trace/SaidServer.h"

#include <vector>

// The four properties of Figure 3 that are about logs, as far as the lines report the logs. Internal to raftcore/trace.

namespace raft {

/// Finds the first step that breaks each property. Unlike `Safety`, it needs no computed run, and compares logs that
/// are only partly known. The cost of a step depends on what it changed.
class LogProperties {
public:
    /// `servers` holds what is known at each step, by number; `names` holds their names.
    LogProperties(const LogRun& run, const std::vector<std::string>& files, const std::vector<std::string>& names,
                  const std::vector<SaidServer>& servers);

    /// Only the first `kept` entries of a server's log are unchanged.
    void change(ServerId id, Index kept);
    /// Where the logs of two servers contradict Log Matching.
    struct Mismatch {
        /// The first index at which they are known to differ.
        Index index = 0;
        /// The first index from there on at which both have an entry of the same term.
        Index agreeing = 0;
    };
    /// Nothing if the logs don't contradict it.
    std::optional<Mismatch> mismatchOf(ServerId one, ServerId other);
    /// Checks a server after a step. `dropped` is the first entry that it lost in that step while leading; 0 for none.
    void look(ServerId id, std::size_t step, Index dropped);
    /// The violations, in order.
    [[nodiscard]] const std::vector<WrongStep>& broken() const { return broken_; }

private:
    /// A server reported that everything up to `last` is committed.
    struct Claim {
        Index last = 0;
        ServerId server = 0;
        Term term = 0;
        std::size_t step = 0;
    };
    /// The entries that were first reported as committed, and by whom.
    struct Committed {
        SaidLog log;
        std::vector<Claim> claims;

        void add(const SaidLog& own, const Claim& claim);
        [[nodiscard]] const Claim& claimOf(Index index) const;
    };
    /// How far two logs were compared: up to `same` no entries differ, and from there to `apart` no terms agree.
    struct Pair {
        Index same = 0;
        Index apart = 0;
    };
    /// How far the log of a server was compared.
    struct Compared {
        /// With each other server's log, by number.
        std::vector<Pair> pairs;
        bool isChanged = false;
        /// With the committed entries.
        Index committed = 0;
        /// The term for which the log passed the Leader Completeness check.
        Term led = 0;
    };

    void checkMatching(ServerId other);
    void checkCompleteness(ServerId leader, Index from);
    void checkCommitted();
    void broke(Property property, Text text, std::optional<std::size_t> witness = std::nullopt);
    [[nodiscard]] bool holds(Property property) const;
    [[nodiscard]] std::string lineOf(std::size_t step) const { return lineText(run_.places[step], files_); }

    const LogRun& run_;
    const std::vector<std::string>& files_;
    const std::vector<std::string>& names_;
    const std::vector<SaidServer>& servers_;
    std::vector<Compared> compared_;
    /// A follower that commits too much is no reason to blame the next leader.
    Committed byLeaders_;
    Committed byAnybody_;
    std::vector<WrongStep> broken_;
    ServerId id_ = 0;
    std::size_t step_ = 0;
};

} // namespace raft
