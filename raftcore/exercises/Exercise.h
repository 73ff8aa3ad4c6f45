// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/StartTable.h"
#include "raftcore/protocol/Message.h"

#include <set>
#include <tuple>

// An exercise with its answer. It depends on nothing but its id, on every system.

namespace raft::exercises {

enum class Kind : std::uint8_t { logs, winners, entries, reply, rule };
inline constexpr std::array kKindNames{"logs", "winners", "entries", "reply", "rule"};
inline constexpr std::array kKindTitles{
    QT_TRANSLATE_NOOP("text", "Could these logs occur?"), QT_TRANSLATE_NOOP("text", "Who could win?"),
    QT_TRANSLATE_NOOP("text", "Which entries are safe?"), QT_TRANSLATE_NOOP("text", "What does it answer?"),
    QT_TRANSLATE_NOOP("text", "What does this change cost?")};
inline constexpr std::array kLevelTitles{QT_TRANSLATE_NOOP("text", "Level 1: easy"),
                                         QT_TRANSLATE_NOOP("text", "Level 2: medium"),
                                         QT_TRANSLATE_NOOP("text", "Level 3: hard")};
inline constexpr const char* kAllKinds = QT_TRANSLATE_NOOP("text", "All kinds");

/// Each kind has this many patterns, such as "the longest log loses". Seeds come in blocks of this size, and each
/// block has every pattern once, in an order of its own. That keeps guessing from paying.
inline constexpr std::size_t kPatterns = 12;

/// What a name gives never changes, since printed keys rely on it. Better exercises are a new edition.
inline constexpr std::size_t kLatestEdition = 2;

struct ExerciseId {
    Kind kind = Kind::logs;
    /// From 1 to 3.
    std::size_t level = 1;
    std::uint64_t seed = 0;
    std::size_t edition = 1;

    bool operator==(const ExerciseId&) const = default;

    /// "winners-2-17-e2"; in the first edition, "winners-2-17".
    std::string name() const;
    std::size_t pattern() const;
    /// The exercise with the same pattern in a different block of seeds.
    ExerciseId twinIn(std::uint64_t block) const;
};

/// Reads a name, or a link that has one after "exercise=".
Expected<ExerciseId> exerciseNamed(std::string_view text);

/// One part of an answer.
struct Pick {
    enum class Of : std::uint8_t { choice, server, entry };
    Of of = Of::choice;
    /// The position of the choice, the server, or the entry's index.
    std::uint64_t number = 0;
    Term term = 0;

    bool operator==(const Pick&) const = default;
    bool operator<(const Pick& other) const {
        return std::tie(of, number, term) < std::tie(other.of, other.number, other.term);
    }
};
using Answer = std::set<Pick>;

/// A server's log, or the entries of a message.
struct Row {
    Text label;
    std::vector<Term> terms;
    /// 0 for a message.
    ServerId server = 0;
    Index firstIndex = 1;
};

/// What a server answers, and its variables afterwards.
struct ReplyOutcome {
    bool agrees = false;
    Term currentTerm = 0;
    ServerId votedFor = 0;
    Index commitIndex = 0;

    bool operator==(const ReplyOutcome&) const = default;
};

struct Exercise {
    ExerciseId id;
    Text question{};
    Text assumptions{};
    std::vector<Row> rows{};
    std::vector<Text> choices{};
    Answer answer{};
    Text reason{};
    /// The cluster in question. For the kind `logs`, Raft may be unable to reach it.
    ClusterConfiguration start{};
    /// For `logs`: the same logs if they can occur, or else some that can, and differ in one entry.
    LogTable possible{};
    /// For `logs` that cannot occur: the entries that show it.
    std::vector<TableCell> deciding{};
    /// For `reply`. From the second edition on, each choice has an outcome.
    Shared<Message> message{};
    std::vector<ReplyOutcome> outcomes{};
    /// For `rule`: the shipped scenario with that change.
    std::string scenario{};

    Index lastIndex() const;
    /// True if the log after a message is part of the answer.
    bool asksForLog() const;
    /// What a click picks; the index 0 is the row's label.
    std::optional<Pick> pickAt(const Row& row, Index index) const;
};

Exercise exerciseOf(const ExerciseId& id);

/// A choice, if there is one, and the entries of a log.
Answer answerWith(std::optional<std::size_t> choice, const std::vector<Term>& log = {});
/// An answer as a sentence.
Text wordsOf(const Answer& answer, const Exercise& exercise);
/// The kind that goes with a lesson of the course, if one does.
std::optional<Kind> kindAfterLesson(std::uint32_t number);

} // namespace raft::exercises
