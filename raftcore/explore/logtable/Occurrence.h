// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/logtable/LogTable.h"
#include "raftcore/explore/search/Task.h"
#include "raftcore/explore/search/Witness.h"
#include "raftcore/protocol/Rule.h"

#include <memory>
#include <set>

// Could these logs occur? Answered by construction: who led each term, with which log, and who voted.

namespace raft::explore {

struct OccurrenceReply {
    enum class Verdict : std::uint8_t { searching, yes, no, unknown };
    Verdict verdict = Verdict::searching;
    /// "Yes, in 14 steps", or "No: S1 and S5 would share entry 3, but not entry 2". If the answer turns on a premise
    /// that the table does not state, it names that: "Yes, but only if term 3 has begun", "Yes with 5 servers, No with
    /// 3".
    Text brief{};
    /// "3 elections, 7 commands, and followers accept entries 4 times", or the rule in a sentence.
    Text detail{};
    /// With `no`: what forbids them, as a property or a rule, and the cells that show it.
    std::optional<Property> property{};
    std::optional<Rule> rule{};
    std::vector<TableCell> cells{};
    /// With `yes`: a new cluster with empty logs, and the run that leads from it to the table. Its steps are grouped: a
    /// whole election is one, and so is a follower that accepts entries.
    ClusterConfiguration cluster{};
    Shared<Witness> witness{};
    /// With `yes`: the run in at most six scenes, for a storyboard. Each ends at the moment of one of the witness's
    /// captions.
    std::vector<Caption> scenes{};
    /// With `yes` and `unknown`: a cluster that starts with the table.
    std::optional<ClusterConfiguration> start{};
    /// For each of `openCellsOf`, the terms that fit. The run and the start are those of the first that do.
    std::vector<std::set<Term>> fitting{};
};

class Occurrence final : public Task {
public:
    /// The table must be valid. Takes no time; all work is done in `advance`.
    explicit Occurrence(Table table);
    ~Occurrence() override;

    bool advance(std::size_t effort, const Workers& workers) override;
    [[nodiscard]] OccurrenceReply reply() const;

private:
    class Work;
    class Fillings;
    /// One of the two is null.
    std::unique_ptr<Fillings> fillings_;
    std::unique_ptr<Work> work_;
};

} // namespace raft::explore
