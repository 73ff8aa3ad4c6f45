// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Rule.h"
#include "raftcore/simulation/Cluster.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/values/Text.h"

#include <string>
#include <vector>

// Events in words: what happened, why, by which rules, and what changed.

namespace raft {

/// A change of a server's state, with old and new value, for display: "S1 nextIndex[S2]", "3", "2".
struct ChangeText {
    /// The server whose state changed.
    ServerId server = 0;
    /// The server's name, then the variable as the paper names it.
    Text what;
    /// The value before; "—" when there was none.
    Text from;
    /// The value after; "—" when there is none.
    Text to;

    bool operator==(const ChangeText&) const = default;
    /// The change in English on one line: "S1 nextIndex[S2] 3 → 2".
    [[nodiscard]] std::string english() const;
};

/// The notable changes, as bits: each appears in the sentence of the event that made it.
namespace matter {
inline constexpr std::uint32_t kRole = 1U << 0;          ///< a server's role
inline constexpr std::uint32_t kVote = 1U << 1;          ///< whom it votes for
inline constexpr std::uint32_t kDeletion = 1U << 2;      ///< entries that it deletes
inline constexpr std::uint32_t kCommit = 1U << 3;        ///< its commitIndex
inline constexpr std::uint32_t kConfiguration = 1U << 4; ///< a configuration in force, or committed
inline constexpr std::uint32_t kSnapshot = 1U << 5;      ///< how a snapshot changes its log
inline constexpr std::uint32_t kRefusal = 1U << 6;       ///< a request from a server or client that it refuses
inline constexpr std::uint32_t kDefect = 1U << 7;        ///< a rule that it leaves out
} // namespace matter

/// An event in words. All texts are templates of the translation context "text".
struct Explanation {
    /// What happened and why, with the deciding values: the event's main reason, then every other notable change.
    Text sentence;
    /// Which of these changes the sentence mentions: bits of `matter`.
    std::uint32_t mentions = 0;
    /// What else happened in the same event, one sentence each, in order.
    std::vector<Text> more;
    /// The rules that the event followed, each once; `ruleText` gives title, section and sentence.
    std::vector<Rule> rules;
    /// Changes of state, with old and new values.
    std::vector<ChangeText> changes;
};

/// An event in a few words, for lists: "S2" and "refuses: no match at index 2".
struct Headline {
    /// The name of the server where it happened; empty for none, or several.
    std::string server;
    /// What the server did; continues after the server's name.
    Text text;
};

/// The rules that an event followed, each once: those of its sentence first, then the others in the order of its
/// reasons.
std::vector<Rule> rulesOf(const Event& event);

/// Explains an event that was reported in full. `after` is the cluster just after it.
Explanation explain(const Event& event, const Cluster& after);

/// Only the sentence of `explain`, which is faster.
Text explainBriefly(const Event& event, const Cluster& after);

/// Describes an event in a few words. `after` is the cluster just after it.
Headline headline(const Event& event, const Cluster& after);

/// What would happen if a message in flight arrived now, in one sentence; an error when it cannot.
Expected<Text> foretell(const Cluster& cluster, std::uint64_t message);

/// How a server that follows every rule would handle and answer a made-up message; an error when the message cannot
/// arrive now.
Expected<Text> foretell(const Cluster& cluster, const action::Send& send);

/// The outcome of a client's request in one sentence: still waiting, the answer, or why there is none.
Text outcome(const Request& request, const Cluster& cluster);

} // namespace raft
