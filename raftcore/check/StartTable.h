// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/ClusterConfiguration.h"

// A starting state, reduced to what decides whether Raft can reach it.
namespace raft {

/// For each server, the terms of its entries.
using LogTable = std::vector<std::vector<Term>>;

/// The most servers whose past is searched.
inline constexpr std::size_t kMostTableServers = 9;
/// As a currentTerm: whatever the past needs.
inline constexpr Term kAnyTerm = ~Term{0};

struct TableCell {
    ServerId server = 0;
    Index index = 0;

    bool operator==(const TableCell&) const = default;
};

/// What a question says about the past, besides the state that it has led to.
struct Premises {
    /// The servers whose logs may go on with any entries. If such a log is empty, it is unknown.
    ServerSet open{};
    /// No later term has begun; 0 if any may have.
    Term lastTerm = 0;
    /// Who has led which term.
    std::map<Term, ServerId> leaders{};

    bool operator==(const Premises&) const = default;

    /// The highest term with a known leader, or 0.
    Term lastLed() const { return leaders.empty() ? 0 : leaders.rbegin()->first; }
};

/// Rows and columns count from 0, and lengths are numbers of columns.
struct StartTable {
    struct Row {
        ServerId id = 0;
        std::string name;
        Term term = kAnyTerm;
        /// Also where it only follows: whoever leads, or got a vote, has voted for itself.
        ServerId votedFor = 0;
        /// True if no candidate can get its vote in its term any more. Only then may a start leave out a vote that its
        /// past needs.
        bool hasNoVoteLeft = false;
        bool voting = true;
        /// False if its log may go on.
        bool isKnown = true;
        /// The length that it knows to be committed.
        std::size_t committed = 0;
    };

    /// Servers without a currentTerm get `missingTerm`. If that is kAnyTerm, their votes and roles are left open, too.
    StartTable(const ClusterConfiguration& start, Term missingTerm, const Premises& premises);

    /// `rows.size()` if there is no such server.
    [[nodiscard]] std::size_t rowOf(ServerId id) const;
    [[nodiscard]] TableCell cellAt(std::size_t row, std::size_t column) const {
        return {rows[row].id, indexes[column]};
    }
    [[nodiscard]] Index lastIndexOf(std::size_t length) const { return length == 0 ? 0 : indexes[length - 1]; }
    /// The last term and the length of a log, ordered as voters compare them (§5.4.1).
    [[nodiscard]] std::pair<Term, std::size_t> rankOf(std::size_t row) const;
    /// True if a row has the first `length` entries, from 1, of the most up-to-date log.
    [[nodiscard]] bool holds(std::size_t row, std::size_t length) const;
    /// Whether terms and votes allow that vote, whatever the logs were.
    [[nodiscard]] bool mayHaveVoted(std::size_t row, Term term, std::size_t candidate) const;
    [[nodiscard]] std::size_t majority() const { return voters / 2 + 1; }
    [[nodiscard]] std::size_t votersWith(const std::function<bool(std::size_t row)>& property) const;
    /// A leader commits the first `length` entries of the most up-to-date log by counting the copies of an entry of its
    /// own term, there or later (§5.4.2). These are the lengths at which that may have happened.
    [[nodiscard]] std::vector<std::size_t> commitPointsFor(std::size_t length) const;

    /// Only with the indexes at which a term begins or ends in some log, or what is committed ends. The others change
    /// no verdict.
    LogTable logs;
    std::vector<Index> indexes;
    std::vector<Row> rows;
    /// As in Premises.
    std::map<Term, ServerId> leaders;
    std::size_t voters = 0;
    std::size_t mostUpToDate = 0;
    std::optional<std::size_t> leader;
    /// The length that is committed, whoever knows it.
    std::size_t committed = 0;
    /// True if no log tells which entries some snapshot has replaced, so that they were guessed.
    bool isGuessed = false;

private:
    [[nodiscard]] std::size_t lengthUpTo(Index index) const;
    [[nodiscard]] std::vector<Term> replacedBy(const StartingSnapshot& snapshot);
    void noteVotes();
};

} // namespace raft
