// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/model/HashTables.h"
#include "raftcore/explore/model/SafetyHistory.h"

#include <deque>
#include <optional>

// All that may happen in a cluster, as states and moves.
//
// Millions of states contain only thousands of different servers and messages. So each of these gets a number, and
// each step of a server is computed once: a state is a handful of numbers, and a move is a look into a table. The
// numbers belong to one Model, which belongs to one thread; fingerprints and the order of moves are the same in all.

namespace raft::explore {

struct State {
    /// Marks a message that is no longer in line on its link.
    static constexpr std::uint32_t kLate = 1U << 31;

    /// By place.
    std::vector<std::uint32_t> nodes;
    /// In the order in which they were sent.
    std::vector<std::uint32_t> messages;
    std::uint32_t past = 0;
    /// What the limits still allow.
    std::array<std::uint8_t, kAllowances> left{};
    Formula::Counts counts{};
};

/// A step, in the numbers of a Model.
struct Move {
    static constexpr std::uint8_t kDuplicated = 1; ///< a copy of the message stays in flight
    static constexpr std::uint8_t kSenderCutOff = 2;
    static constexpr std::uint8_t kReceiverCutOff = 4;
    static constexpr std::uint8_t kPostponed = 8; ///< not a step: the message becomes late (OrderlyRuns.h)

    StepKind kind{};
    std::uint8_t place = 0;
    /// Of a delivery: the bits above.
    std::uint8_t manner = 0;
    /// The message, the configuration, the successor's place, or how many entries a crash loses.
    std::uint32_t argument = 0;
    bool operator==(const Move&) const = default;
};

enum class Arrival : std::uint8_t {
    refused, ///< the move is impossible, or changes nothing
    ordinary,
    goal,
};

class Model {
public:
    /// What the inner loop needs to know of a node.
    struct NodeFacts {
        std::uint64_t hash = 0;
        Term term = 0;
        Role role{};
        bool namesServers = false;
        /// Whether it counts for the goal.
        bool isMarked = false;
        std::uint32_t unwritten = 0;
    };
    /// When a message can no longer change anything, once its receiver is in its term. In a later term, none can.
    enum class Expiry : std::uint8_t { never, laterTerm, ownTerm, unlessCandidate, asFollower };
    struct MessageFacts {
        /// Without its ends.
        std::uint64_t hash = 0;
        Term term = 0;
        /// Places; a client's request is from its receiver.
        std::uint8_t from = 0;
        std::uint8_t to = 0;
        MessageKind kind{};
        Expiry expiry = Expiry::never;
        bool isReply = false;
        bool isDenial = false;
        bool namesServers = false;
        bool isMarked = false;
    };

    /// The world must outlive it.
    explicit Model(const World& world);

    [[nodiscard]] const World& world() const { return *world_; }
    [[nodiscard]] const State& start() const { return start_; }
    /// True if a goal that is a state holds in this state.
    [[nodiscard]] bool isGoal(const State& state) const;
    /// The moves that may be possible; `play` refuses some.
    void listMoves(const State& state, std::vector<Move>& moves);
    /// Takes a move, if the state and the limits allow it. `to` must not be `from`.
    Arrival play(const State& from, const Move& move, State& to);
    /// True if two moves that are both possible lead to the same state in either order.
    [[nodiscard]] bool areIndependent(const Move& one, const Move& other) const {
        return one.place != other.place && isLocal(one) && isLocal(other);
    }
    /// Never 0. Two states have the same fingerprint if they have the same future, or by a chance of one in 2^64.
    [[nodiscard]] std::uint64_t fingerprintOf(const State& state) const;
    /// The step that a move stands for.
    [[nodiscard]] Step stepOf(const State& state, const Move& move) const;
    /// The steps of moves that can be played from the start.
    Plan planOf(const std::vector<Move>& moves);

    [[nodiscard]] const Node& node(std::uint32_t number) const { return nodes_[number].node; }
    [[nodiscard]] const NodeFacts& nodeFacts(std::uint32_t number) const { return nodeFacts_[number]; }
    [[nodiscard]] const MessageFacts& messageFacts(std::uint32_t number) const {
        return messageFacts_[number & ~State::kLate];
    }
    /// Roughly, the memory that its tables take.
    [[nodiscard]] std::uint64_t bytes() const;

private:
    struct KnownNode {
        Node node;
        Prefixes prefixes;
    };
    /// What a step does to a node.
    struct Outcome {
        std::uint32_t node = 0;
        /// Its part of `sent_`.
        std::uint32_t firstSent = 0;
        std::uint32_t endSent = 0;
        /// One more than its position in `clients_`, or 0.
        std::uint32_t clients = 0;
        bool isRefused = false;
        bool isGoal = false;
        bool takesLead = false;
        bool changesLog = false;
        bool changesPast = false;
        Formula::Counts counts{};
    };
    struct KnownPast {
        SafetyHistory past;
        std::uint64_t hash = 0;
    };

    // Model.cpp: numbers, and steps that are computed once.
    std::uint32_t numberOf(Node&& node);
    std::uint32_t numberOf(Message&& message);
    std::uint32_t numberOf(SafetyHistory&& past);
    std::uint32_t numberOf(const Configuration& configuration);
    [[nodiscard]] Expiry expiryOf(const Message& message) const;
    std::uint32_t outcomeOf(const State& state, const Move& move);
    Outcome compute(const State& state, const Move& move);

    // ModelMoves.cpp
    /// False where the order shows: on a link, in the clients' history, or in who counts as the latest leader.
    [[nodiscard]] bool isLocal(const Move& move) const {
        return !isOrdered_ && (move.kind == StepKind::timeout || move.kind == StepKind::crash ||
                               (!world_->hasClients && move.kind <= StepKind::command));
    }
    void listDeliveries(const State& state, std::vector<Move>& moves) const;
    void listLeaderMoves(const State& state, std::uint8_t place, std::vector<Move>& moves);
    void listChanges(const Node& leader, std::vector<Move>& moves);
    [[nodiscard]] bool isLatestLeader(const State& state, std::size_t place) const;
    [[nodiscard]] bool isPossible(const State& state, const Move& move) const;
    bool takeMessage(const Move& move, State& state) const;
    bool overtake(const Move& move, std::size_t position, State& state) const;
    Arrival takeOutcome(std::uint32_t number, std::size_t place, State& state);
    [[nodiscard]] bool hasExpired(std::uint32_t message, const State& state) const;

    // ModelGoal.cpp: whether the goal is reached.
    [[nodiscard]] bool isMarked(const Node& node) const;
    [[nodiscard]] bool isMarked(const Message& message) const;
    void judge(const Node& before, const Node& after, const Reaction& reaction, Outcome& outcome) const;
    [[nodiscard]] bool isHeld(const State& state, Index index) const;
    Arrival judgeByFormula(const State& from, const Move& move, State& to, Arrival arrival);
    bool breaksPromise(std::uint32_t number, std::uint32_t before, std::size_t place, State& state);

    // ModelFingerprints.cpp
    [[nodiscard]] std::uint64_t hashInLine(const State& state, std::size_t position) const;
    template <std::size_t count>
    [[nodiscard]] std::uint64_t symmetricFingerprint(const State& state) const;
    [[nodiscard]] std::uint64_t plainFingerprint(const State& state) const;

    const World* world_;
    const Formula* formula_ = formulaOf(world_->goal);
    /// Whether the order of the messages on a link matters: only if losses are limited.
    bool isOrdered_;
    /// Whether anything with a number names servers.
    bool hasNames_ = false;
    std::deque<KnownNode> nodes_;
    std::vector<NodeFacts> nodeFacts_;
    /// The parts of all nodes' signatures, one node after the other.
    std::vector<std::uint64_t> parts_;
    std::vector<Shared<Message>> messages_;
    std::vector<MessageFacts> messageFacts_;
    std::deque<KnownPast> pasts_;
    std::vector<Shared<Configuration>> configurations_;
    std::vector<Outcome> outcomes_;
    std::vector<std::uint32_t> sent_;
    std::vector<std::vector<ClientEvent>> clients_;
    NumberTable nodeNumbers_;
    NumberTable messageNumbers_;
    NumberTable pastNumbers_;
    NumberTable configurationNumbers_;
    NumberTable outcomeNumbers_;
    /// By a past and an outcome: twice the number of the next past, plus 1 if a promise is broken.
    NumberTable nextPasts_;
    /// By all that the goal's formula depends on: 1 if it holds.
    NumberTable verdicts_;
    State start_;
};

} // namespace raft::explore
