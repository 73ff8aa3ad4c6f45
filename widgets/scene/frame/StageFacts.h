// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/frame/Membership.h"
#include "widgets/scene/frame/MessageFacts.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// What the stage shows, separate from how it is drawn, so that pictures need not know where the data comes from.
namespace scene {

using RoleFact = raft::Role;

/// Whether a server's process is running.
enum class Health : std::uint8_t { running, paused, stopped };
Health healthOf(const raft::Host& host);

/// The progress of a log entry on its server.
enum class EntryState : std::uint8_t {
    uncommitted, ///< it may still be lost
    committed,   ///< it is committed in the cluster, but this server does not know it yet
    known,       ///< this server knows that it is committed
    applied,     ///< this server has applied it to its state machine
    lost,        ///< this server has deleted it in favour of its leader's entry
};

/// What a story has to say of an entry besides its progress.
enum class EntrySign : std::uint8_t {
    none,
    unwritten,  ///< it is only in memory, since a slow or full disk has not stored it yet
    failedSwap, ///< it is a compare-and-set that has changed nothing
};

struct EntryFact {
    raft::Index index = 0;
    raft::Term term = 0;
    EntryState state = EntryState::uncommitted;
    bool isConfiguration = false;
    bool isJoint = false;
    /// Whether it is a configuration with learners that leaves the voters as they were.
    bool addsLearner = false;
    bool isNoOp = false;
    EntrySign sign = EntrySign::none;

    friend bool operator==(const EntryFact&, const EntryFact&) = default;
};

inline EntryFact entryFact(raft::Index index, const raft::Entry& entry, EntryState state) {
    const raft::Configuration* configuration = entry.configuration();
    return {index, entry.term, state, configuration != nullptr, configuration && !configuration->outgoing.empty()};
}

/// The same for an entry in a cluster, which tells an old configuration from a new one.
EntryFact entryFact(const raft::Cluster& cluster, raft::Index index, const raft::Entry& entry, EntryState state);

/// An entry that is committed in the cluster, or was lost, with its command in short form.
struct NamedEntry {
    EntryFact entry;
    std::string command;

    friend bool operator==(const NamedEntry&, const NamedEntry&) = default;
};

/// What the client knows about the command of a lost entry.
enum class ClientKnows : std::uint8_t {
    nothing,   ///< no client requested it
    noAnswer,  ///< it was never answered
    unclear,   ///< it was told that the outcome is unknown
    otherwise, ///< it got an answer, from another attempt
};

/// An entry that a server lost a moment ago.
struct LostFact {
    raft::ServerId server = 0;
    NamedEntry lost;
    ClientKnows client = ClientKnows::nothing;
    /// Whether the entry in its place has the same command, so that only their terms differ.
    bool hasSameCommand = false;

    friend bool operator==(const LostFact&, const LostFact&) = default;
};

/// The state of a server's disk, and how long its writes take.
struct DiskFact {
    bool full = false;
    /// The longest time that a write takes on a slow disk, in microseconds; 0 if the disk is not slow.
    raft::Time slow = 0;

    friend bool operator==(const DiskFact&, const DiskFact&) = default;
};

/// A voter's answer to a candidate so far.
enum class Answer : std::uint8_t { none, granted, denied };

struct VoteFact {
    raft::ServerId voter = 0;
    Answer answer = Answer::none;

    friend bool operator==(const VoteFact&, const VoteFact&) = default;
};

/// What the ring around a server shows.
enum class TimerKind : std::uint8_t {
    none,    ///< no timer
    running, ///< an election timer that is counting down
    manual,  ///< an election timer that only an action can trigger
    leading, ///< a leader, which has no election timer
};

struct ServerFact {
    raft::ServerId id = 0;
    std::string name;
    RoleFact role = RoleFact::follower;
    Health health = Health::running;
    Membership membership = Membership::voter;
    raft::Term term = 0;
    /// False for an external server whose role was never reported.
    bool isRoleKnown = true;
    bool isTermKnown = true;
    raft::ServerId votedFor = 0;
    /// The name of that server; empty without a vote.
    std::string votedForName{};
    /// A vote is shown during the election, or if votes are the subject.
    bool isVoteShown = true;
    /// Whether missing votes and witnesses have numbers. An audience cannot look up what they refer to.
    bool hasNumberedMarks = true;
    /// The numbers are those of the panel that explains a violation, so a recording has none.
    bool hasNumberedWitnesses = true;
    TimerKind timer = TimerKind::none;
    /// What is left of the election timer, as a share of the longest timeout: so the shortest arc runs out first.
    double timerLeft = 0;
    /// A candidate's or pre-candidate's voters in ascending order; empty in other roles.
    std::vector<VoteFact> votes;
    /// The last entries of the log, oldest first, at most kMostTailEntries.
    std::vector<EntryFact> tail;
    /// Whether the log has entries between its snapshot and `tail`.
    bool hasMore = false;
    /// The last index and the term of the snapshot that the log begins with; 0 if there is none.
    raft::Index snapshotIndex = 0;
    raft::Term snapshotTerm = 0;
    /// The speed of its clock, in millionths of logical time.
    std::uint32_t clockSpeed = raft::kTrueSpeed;
    /// How far its clock has jumped, in microseconds; negative for a jump back.
    raft::Time clockJump = 0;
    /// Its priority in elections; 0 unless priorities count.
    std::uint32_t priority = 0;
    DiskFact disk{};
    /// Whether some kind of message from it (`blockedOut`) or to it (`blockedIn`) is blocked on every link.
    bool blockedOut = false;
    bool blockedIn = false;
    /// The blocked kind, such as "AppendEntries"; empty if several or all are blocked.
    std::string blockedKind{};
    /// The first keys of its state machine with their values, "x 7, y 8"; empty where they are not shown.
    std::string keys{};
    /// The value that it changed last, "x = 1"; empty if it has none, or where that is not shown.
    std::string data{};
    /// In an introduction, the value that represents the server: "x = 5", or nothing. None on any other stage.
    std::optional<std::string> value{};
    bool isTermShown = true;
    /// Whether it differs from the same server in the future that this one is compared with.
    bool differs = false;
    /// Its numbers, from 1, among the witnesses of a violation; usually none.
    std::vector<std::size_t> witnesses{};

    [[nodiscard]] bool showsVote() const {
        return isVoteShown && membership == Membership::voter && role == RoleFact::follower &&
               health != Health::stopped && votedFor != 0 && votedFor != id;
    }
    bool leads() const { return role == RoleFact::leader && health != Health::stopped; }

    friend bool operator==(const ServerFact&, const ServerFact&) = default;
};

/// "x = 1": the key that a server has changed last, with its value. Empty if it has none, or is stopped.
std::string latestValueOf(const raft::Host& host, const raft::Log& committed);

/// The stage shows at most this many entries from the end of a log.
inline constexpr std::size_t kMostTailEntries = 8;

struct ClientFact {
    std::uint64_t id = 0;
    std::string name;
    /// Its session; 0 if it has none.
    std::uint64_t session = 0;
    /// The command that it awaits an answer to; empty if none.
    std::string command;
    /// How many times it has sent that command.
    std::uint32_t attempts = 0;

    bool waits() const { return !command.empty(); }

    friend bool operator==(const ClientFact&, const ClientFact&) = default;
};

/// What is unusual about one direction of a link.
struct WayFact {
    bool cut = false;
    bool blocked = false;
    /// Longest latency in microseconds, if it differs from the cluster's; else 0.
    raft::Time latency = 0;
    /// Losses per million, if they differ from the cluster's; else 0.
    std::uint32_t loss = 0;

    bool remarkable() const { return cut || blocked || latency > 0 || loss > 0; }

    friend bool operator==(const WayFact&, const WayFact&) = default;
};

/// A link that is unusual in at least one direction; `low` is less than `high`.
struct LinkFact {
    raft::ServerId low = 0;
    raft::ServerId high = 0;
    WayFact up;   ///< from `low` to `high`
    WayFact down; ///< from `high` to `low`

    friend bool operator==(const LinkFact&, const LinkFact&) = default;
};

/// One side of a partition: servers that reach each other but no others.
struct SideFact {
    std::vector<raft::ServerId> servers; ///< by number
    // Counted in the configuration in force on this side, which other sides may not know yet.
    std::size_t voters = 0;  ///< on this side
    std::size_t running = 0; ///< of those
    std::size_t all = 0;     ///< on all sides
    /// The same for the voters that a joint configuration replaces; 0 of 0 without one.
    std::size_t outgoing = 0;
    std::size_t allOutgoing = 0;
    /// Whether its running voters are a majority; a paused one does not count as running.
    bool decides = false;
    /// Whether they would be if all voters of this side were running.
    bool couldDecide = false;

    friend bool operator==(const SideFact&, const SideFact&) = default;
};

/// What the majorities count.
enum class Counted : std::uint8_t {
    nothing, ///< the server neither leads nor asks for votes
    entry,   ///< which servers hold a leader's entry
    votes,   ///< which servers vote for a candidate
};

/// A joint configuration, which needs two majorities.
struct JointFact {
    /// The server whose configuration it is.
    raft::ServerId server = 0;
    Counted counted = Counted::nothing;
    /// The index of the entry being counted; else 0.
    raft::Index index = 0;
    /// The voters of the old configuration, in ascending order; those that agree are `granted`.
    std::vector<VoteFact> old;
    /// The voters of the new configuration.
    std::vector<VoteFact> next;

    friend bool operator==(const JointFact&, const JointFact&) = default;
};

/// A rule that is turned off.
struct DefectFact {
    /// The server for which it is off; empty if it is off for all.
    std::string server;
    raft::Defect defect{};

    friend bool operator==(const DefectFact&, const DefectFact&) = default;
};

/// Everything that a stage shows of a cluster.
struct StageFacts {
    std::vector<ServerFact> servers;   ///< by number
    std::vector<ClientFact> clients;   ///< by number, from 1 without gaps
    std::vector<MessageFact> messages; ///< by id
    std::vector<LossFact> losses;
    std::vector<LinkFact> links; ///< the unusual ones, by `low`, then `high`
    /// The sides of a partition: first the one that could decide, then the larger ones. Empty without a partition.
    std::vector<SideFact> sides{};
    /// The last entries that are committed in the cluster, oldest first, at most kMostTailEntries.
    std::vector<NamedEntry> committed{};
    std::vector<LostFact> lost{};
    /// Kinds of message that are blocked everywhere, by their names in the paper; "" stands for all kinds.
    std::vector<std::string> blocked{};
    std::vector<DefectFact> defects{};
    std::size_t voters = 0;
    /// The joint configuration in force; if there are several, the one most relevant to the viewer.
    std::optional<JointFact> joint{};
    bool manualTimers = false;
    bool quiet = false; ///< nothing is in flight, being written to disk or due now
    /// Whether this is a figure, whose messages are arrows from sender to receiver.
    bool hasArrows = false;
    /// Whether a link is cut or has just been healed. Then it matters which ones work.
    bool isAboutLinks = false;

    const ServerFact* find(raft::ServerId id) const;
    /// The position in `sides` of the side with this server; 0 if there are no sides.
    std::size_t sideOf(raft::ServerId id) const;

    friend bool operator==(const StageFacts&, const StageFacts&) = default;
};

StageFacts factsOf(const Frame& frame);

/// The item of a server in a list; null if there is none. Servers are mostly numbered from 1, and stand in that order.
template <class Item>
const Item* withServerId(const std::vector<Item>& items, raft::ServerId id) {
    if (id > 0 && id <= items.size() && items[id - 1].id == id)
        return &items[id - 1];
    const auto found = std::find_if(items.begin(), items.end(), [id](const Item& each) { return each.id == id; });
    return found == items.end() ? nullptr : &*found;
}

/// The rules that are turned off, starting with those that are off for all servers.
std::vector<DefectFact> defectsIn(const raft::Cluster& cluster);

/// The entries that were lost a moment ago.
std::vector<LostFact> lostFacts(const Frame& frame);

/// The progress of the entry at `index` of a server's log, which must hold it. `committed` is the cluster's committed
/// log.
EntryState entryState(const raft::ServerState& server, const raft::Log& committed, raft::Index index);
/// The same, but also right after a broken rule, when servers have committed different entries at one index.
EntryState entryState(const raft::ServerState& server, const raft::Cluster& cluster, raft::Index index);
/// That entry as a picture shows it.
EntryFact shownEntry(const Frame& frame, const raft::ServerState& server, raft::Index index);

/// An entry's command, shortened for a cell: "x=1", "x?", "−x", "x 1→2"; empty for a no-op, a configuration or a
/// command without a name.
std::string shortCommand(const raft::Entry& entry);

/// The leader whose nextIndex and matchIndex are shown: the selected server if it leads, else the cluster's leader; 0
/// if there is none.
raft::ServerId shownLeader(const Frame& frame);

} // namespace scene
