// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explain/Explainer.h"

#include <algorithm>
#include <initializer_list>
#include <span>

// The table of reasons: each row holds a reason's rules, weight and words. Internal to raftcore/explain.

namespace raft::explaining {

/// The values of a reason, in the order documented at `Reason`.
using Values = std::array<std::uint64_t, 4>;

/// The rules behind a reason: one, two, or none.
struct Rules {
    Rule first;
    Rule second;
    bool isEmpty = false;
    constexpr Rules(Rule only) : Rules(only, only) {}
    constexpr Rules(Rule first_, Rule second_) : first(first_), second(second_) {}
    /// For events whose reason is unknown.
    static constexpr Rules none() {
        Rules rules(Rule::statePersistent);
        rules.isEmpty = true;
        return rules;
    }
    bool operator==(const Rules&) const = default;
};

/// How a value is written in a sentence.
enum class As : std::uint8_t {
    number,
    server, ///< by name; also for a client
    time,   ///< in milliseconds, given microseconds
};

/// A sentence, and a short form that follows the server's name. In both, %1 is the server or client where it happened,
/// %2 the other end of the event's message, %3 to %6 are the reason's values, and %7 to %9 come from `more`.
struct Words {
    const char* sentence;
    const char* brief;
    std::vector<std::string> more{};
    /// See `Phrase::opening`.
    const char* opening = nullptr;
};

/// The words of a reason in one of several cases, as in `Words`.
struct Case {
    const char* sentence = nullptr;
    /// Null for the short form of the first case.
    const char* brief = nullptr;
    const char* opening = nullptr;
};

/// Selects the case of a row that applies to an event, by position.
using Which = std::size_t (*)(const Explainer&, const Values&);

/// The case whose number is the value at `place`.
template <std::size_t place>
std::size_t byValue(const Explainer&, const Values& values) {
    return static_cast<std::size_t>(values[place]);
}
/// The second case if the value at `place` is not 0.
template <std::size_t place>
std::size_t ifAny(const Explainer&, const Values& values) {
    return values[place] != 0 ? 1 : 0;
}
/// The second case if these values differ, as the ends of a range of several entries do.
template <std::size_t first, std::size_t last>
std::size_t ifDiffer(const Explainer&, const Values& values) {
    return values[first] != values[last] ? 1 : 0;
}
/// The first case if the value at `place` names the server where it happened, the second if another, else the third.
template <std::size_t place>
std::size_t byServer(const Explainer& explainer, const Values& values) {
    return values[place] == explainer.event.record.server ? 0 : values[place] != 0 ? 1 : 2;
}
/// How a candidate's log is behind a voter's: it is empty, ends with an older term, or is shorter.
inline std::size_t byLag(const Explainer&, const Values& values) {
    using Last = of::LastEntries;
    return values[Last::index] == 0 ? 0 : values[Last::term] != values[Last::ownTerm] ? 1 : 2;
}

/// The first part of a row: its reason, with weight, rules and kinds of values.
struct ReasonHead {
    using RulesByValues = Rules (*)(const Values&);

    constexpr ReasonHead(Reason reason_, int weight_, Rules rules_, std::initializer_list<As> values_ = {})
        : reason(reason_)
        , weight(weight_)
        , rules(rules_) {
        std::copy(values_.begin(), values_.end(), values.begin());
    }
    /// For a reason whose rules depend on its values.
    constexpr ReasonHead(Reason reason_, int weight_, RulesByValues byValues, std::initializer_list<As> values_ = {})
        : ReasonHead(reason_, weight_, Rule::statePersistent, values_) {
        rulesByValues = byValues;
    }

    Reason reason;
    /// How much the reason says about its event: the one with the highest weight becomes the event's sentence.
    int weight;
    Rules rules;
    RulesByValues rulesByValues = nullptr;
    std::array<As, 4> values{};
};

/// What %7 stands for in the words of a reason.
using Place = std::string (*)(const Explainer&, const Values&);

inline std::string commandOf(const Explainer& explainer, const Values&) { return explainer.command(); }
inline std::string messageKindOf(const Explainer& explainer, const Values&) { return explainer.messageKind(); }

/// The full description of one reason.
struct ReasonRow {
    using Choose = Words (*)(const Explainer&, const Values&);

    constexpr ReasonRow(ReasonHead head_, const char* sentence, const char* brief, Place place_ = nullptr)
        : ReasonRow(head_, nullptr, {{sentence, brief}}, place_) {}
    /// For a reason with several cases.
    constexpr ReasonRow(ReasonHead head_, Which which_, std::initializer_list<Case> cases_, Place place_ = nullptr)
        : head(head_)
        , which(which_)
        , place(place_) {
        std::copy(cases_.begin(), cases_.end(), cases.begin());
    }
    /// For a reason whose words depend on more than that.
    constexpr ReasonRow(ReasonHead head_, Choose choose_) : head(head_), choose(choose_) {}

    ReasonHead head;
    /// Null if there is only one case.
    Which which = nullptr;
    std::array<Case, 5> cases{};
    /// Null when no text contains %7.
    Place place = nullptr;
    Choose choose = nullptr;
};

// The rows, by subject. Each reason is in exactly one of them.
extern const std::span<const ReasonRow> electionReasons;
extern const std::span<const ReasonRow> preVoteReasons;
extern const std::span<const ReasonRow> transferReasons;
extern const std::span<const ReasonRow> followerReasons;
extern const std::span<const ReasonRow> leaderReasons;
extern const std::span<const ReasonRow> diskReasons;
extern const std::span<const ReasonRow> flowReasons;
extern const std::span<const ReasonRow> snapshotReasons;
extern const std::span<const ReasonRow> membershipReasons;
extern const std::span<const ReasonRow> readReasons;
extern const std::span<const ReasonRow> clientReasons;
extern const std::span<const ReasonRow> reportedReasons;
extern const std::span<const ReasonRow> defectReasons;

/// The sentence for a reason in an event in which a rule was left out: it says what was done, without justifying it.
/// Null where the usual sentence stays true.
const char* withoutReason(Reason reason);

const ReasonRow& rowOf(Reason reason);
Rules rulesOf(const Because& because);
/// A reason in words, with all values filled in.
Phrase phraseOf(const Because& because, const Explainer& explainer);

} // namespace raft::explaining
