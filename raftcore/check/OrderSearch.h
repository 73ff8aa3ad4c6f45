// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Ids.h"

#include <cstddef>
#include <cstdint>
#include <set>
#include <utility>
#include <vector>

// Searches for an order of operations on one key that explains every answer (Wing and Gong 1993, with the cache of Lowe
// 2017).

namespace raft {

/// A key's value as a number; 0 means no value.
using ValueNumber = std::uint32_t;
inline constexpr ValueNumber kAbsent = 0;

/// What an operation found, as far as its answer shows.
enum class Found : std::uint8_t {
    anything,   ///< the answer does not show it
    value,      ///< `found`, which can be kAbsent
    present,    ///< some value
    impossible, ///< the operation can never have this answer
};

/// An operation on one key, as its client saw it.
struct Operation {
    /// The client's request.
    std::uint64_t request = 0;
    Time submitted = 0;
    /// When the answer came; meaningless for an operation without one.
    Time answered = 0;
    Found finds = Found::anything;
    ValueNumber found = kAbsent;
    /// True if it changes the key's value to `left`.
    bool writes = false;
    ValueNumber left = kAbsent;
};

/// Searches for an order of all answered operations, and as many open ones as needed, in which each operation finds
/// what the previous one left. An operation that was answered before another was submitted comes before it.
///
/// Open operations, which have no answer, can take effect at any time after their submission, or never. They are useful
/// only right before an operation that finds what they left, so the search puts them only there, and many of them cost
/// little.
class OrderSearch {
public:
    enum class Outcome : std::uint8_t { found, none, gaveUp };

    /// `answered` are the operations with an answer, `open` those without; both in order of submission.
    OrderSearch(const std::vector<Operation>& answered, const std::vector<Operation>& open);

    /// Searches until it has remembered `limit` dead ends, about 64 bytes each; then it gives up.
    Outcome run(std::size_t limit);
    /// The requests in the order found, if any.
    [[nodiscard]] std::vector<std::uint64_t> order() const;

private:
    /// Open operations with the same effect. They are interchangeable, so the earliest is used first.
    struct Alike {
        /// The first of them.
        Operation does;
        std::vector<std::size_t> members;
        std::size_t used = 0;
    };
    /// Kinds of open operations that take effect one after the other.
    using Chain = std::vector<std::size_t>;
    /// An operation that can come next, and the open ones that take effect right before it.
    struct Choice {
        std::size_t operation = 0;
        Chain before;
    };
    /// A position in the search, with the choices left to try.
    struct Place {
        std::vector<Choice> choices;
        std::size_t tried = 0;
        /// The value before the last choice tried.
        ValueNumber value = kAbsent;
    };
    /// Two hashes of the set of ordered operations and the value reached; different ones collide once in 2^128 cases.
    using Fingerprint = std::pair<std::uint64_t, std::uint64_t>;

    void gatherAlike();
    Alike& alikeOf(const Operation& operation);
    [[nodiscard]] Place placeHere();
    [[nodiscard]] bool fits(const Operation& operation) const;
    [[nodiscard]] bool isUsable(const Alike& alike) const;
    void addChains(std::size_t operation, std::vector<Choice>& choices);
    void addChainsTo(ValueNumber value, Chain& after, std::size_t operation, std::vector<Choice>& choices);
    [[nodiscard]] bool isPassed(ValueNumber value, const Chain& after) const;
    void take(Place& place);
    void takeBack(Place& place);
    void count(std::size_t kind, bool taken);
    [[nodiscard]] Fingerprint fingerprint() const;

    const std::vector<Operation>& answered_;
    const std::vector<Operation>& open_;
    std::vector<Alike> alike_;
    /// For each value, the positions in `alike_` of the kinds that write it.
    std::vector<std::vector<std::size_t>> leaving_;
    /// The answered operations not yet in order, as a linked ring of positions; the last position is its head.
    std::vector<std::size_t> next_;
    std::vector<std::size_t> previous_;
    std::vector<Place> places_;
    ValueNumber value_ = kAbsent;
    /// The earliest answer among the operations not yet in order: nothing submitted later can come next.
    Time firstAnswer_ = 0;
    Fingerprint taken_;
    std::set<Fingerprint> dead_;
    /// How many more steps can be spent on preparing the current operation.
    std::size_t patience_ = 0;
    /// True if some chains were not tried, so that finding no order proves nothing.
    bool curtailed_ = false;
};

} // namespace raft
