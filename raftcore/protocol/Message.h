// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Command.h"
#include "raftcore/protocol/Configuration.h"
#include "raftcore/protocol/Log.h"

#include <cstdint>
#include <variant>
#include <vector>

// The RPCs of Figure 2 and of the dissertation as messages, with the paper's arguments and results; and the messages
// between clients and servers.
//
// docs/contributing.md says how to add a field without changing saved runs.

namespace raft {

/// Invoked by candidates to gather votes (§5.2).
struct RequestVote {
    /// Index of the candidate's last log entry (§5.4.1).
    Index lastLogIndex = 0;
    /// Term of the candidate's last log entry (§5.4.1).
    Term lastLogTerm = 0;
    /// True if the leader asked for this election, so voters must not hold it off (dissertation, sections 3.10 and
    /// 4.2.3).
    bool leadershipTransfer = false;
    bool operator==(const RequestVote&) const = default;
};

/// A voter's answer.
struct RequestVoteReply {
    /// True means that the candidate received the vote.
    bool voteGranted = false;
    bool operator==(const RequestVoteReply&) const = default;
};

/// Invoked by the leader to replicate entries (§5.3); without entries it is a heartbeat (§5.2).
struct AppendEntries {
    /// Index of the entry immediately before the new ones.
    Index prevLogIndex = 0;
    /// Term of that entry.
    Term prevLogTerm = 0;
    /// Entries to store; none in a heartbeat.
    std::vector<Entry> entries;
    /// The leader's commitIndex.
    Index leaderCommit = 0;
    /// The round with which the leader confirms that it still leads (dissertation, section 6.4); 0 before the first.
    std::uint64_t round = 0;
    /// The index of the configuration with which the receiver joined during this leadership; 0 if it was a member
    /// before. It exposes late replies from before a server was removed and added again.
    Index memberSince = 0;
    bool operator==(const AppendEntries&) const = default;
};

/// A follower's answer.
struct AppendEntriesReply {
    /// True if the follower had an entry matching prevLogIndex and prevLogTerm.
    bool success = false;
    /// The request's prevLogIndex, which shows whether a refusal is late.
    Index prevLogIndex = 0;
    /// With success: the index up to which both logs are now known to agree.
    Index matchIndex = 0;
    /// With a refusal and accelerated back-off: where the leader should look next; else 0.
    Index conflictIndex = 0;
    /// The follower's term at conflictIndex.
    Term conflictTerm = 0;
    /// The request's round.
    std::uint64_t round = 0;
    /// The request's memberSince, which exposes replies from before the sender was removed and added again.
    Index memberSince = 0;
    /// With a refusal: the logs agree at prevLogIndex, but the follower's disk has no room for the entries.
    bool noRoom = false;
    bool operator==(const AppendEntriesReply&) const = default;
};

/// Invoked by pre-candidates to learn whether they could win (dissertation, section 9.6). The message's term is the one
/// in which the sender would campaign.
struct PreVote {
    /// Index of the sender's last log entry.
    Index lastLogIndex = 0;
    /// Term of the sender's last log entry.
    Term lastLogTerm = 0;
    bool operator==(const PreVote&) const = default;
};

/// A voter's answer. If it grants, the message's term is the requested one; if it refuses, the voter's own.
struct PreVoteReply {
    /// True means that the voter would vote for the sender.
    bool voteGranted = false;
    bool operator==(const PreVoteReply&) const = default;
};

/// Invoked by a leader that transfers its leadership: the receiver must campaign at once (dissertation, section 3.10).
struct TimeoutNow {
    bool operator==(const TimeoutNow&) const = default;
};

/// Invoked by the leader to send chunks of its snapshot to a follower that needs entries the leader has discarded
/// (Figure 13).
struct InstallSnapshot {
    /// The snapshot replaces all entries up to this index.
    Index lastIncludedIndex = 0;
    /// The term of the entry there.
    Term lastIncludedTerm = 0;
    /// The configuration as of that entry (dissertation, figure 5.3); never null.
    Shared<Configuration> configuration;
    /// The hash of the log up to that entry; see Snapshot.
    std::uint64_t logHash = 0;
    /// The chunk's offset in the snapshot, in bytes.
    std::uint64_t offset = 0;
    CompactString data;
    /// True for the last chunk.
    bool done = false;
    /// As in AppendEntries.
    std::uint64_t round = 0;
    /// As in AppendEntries.
    Index memberSince = 0;
    bool operator==(const InstallSnapshot&) const = default;
};

/// A follower's answer. Figure 13 has only the term; the other fields tell the leader where to continue, and expose
/// late answers.
struct InstallSnapshotReply {
    /// The request's lastIncludedIndex.
    Index lastIncludedIndex = 0;
    /// The request's offset, which shows whether an answer is late.
    std::uint64_t offset = 0;
    /// How many bytes of the snapshot the follower holds, which is where the next chunk must start.
    std::uint64_t nextOffset = 0;
    /// The index up to which both logs are now known to agree; 0 until the snapshot is installed.
    Index matchIndex = 0;
    /// The request's round.
    std::uint64_t round = 0;
    /// The request's memberSince.
    Index memberSince = 0;
    /// True if the chunk was not stored because the follower's disk is full.
    bool noRoom = false;
    bool operator==(const InstallSnapshotReply&) const = default;
};

/// Invoked by a follower with a read to answer, to get the read index that it must apply first (dissertation, section
/// 6.4).
struct ReadIndex {
    /// The follower's number for the read.
    std::uint64_t read = 0;
    bool operator==(const ReadIndex&) const = default;
};

/// The leader's answer.
struct ReadIndexReply {
    /// The request's number.
    std::uint64_t read = 0;
    /// False if the receiver does not lead.
    bool success = false;
    /// With success: a server that has applied the entries up to here sees everything answered before the read.
    Index readIndex = 0;
    bool operator==(const ReadIndexReply&) const = default;
};

/// Invoked by clients (§8; dissertation, figure 6.1: RegisterClient, ClientRequest and ClientQuery in one).
struct ClientRequest {
    /// The number of the request, which its replies repeat; it stays the same when the request is sent again.
    std::uint64_t request = 0;
    /// How often the request has been sent, this time included.
    std::uint32_t attempt = 0;
    /// How to do a read without a log entry; `log` for every command that gets an entry.
    ReadMode read = ReadMode::log;
    /// The command, with its session, its number there, and the first number without an answer; never null.
    Shared<Command> command;
    /// The highest index that an answer to this client came from: a server that is behind it must not answer a read. 0
    /// for a local read, which any server can answer.
    Index seenIndex = 0;
    bool operator==(const ClientRequest&) const = default;
};

/// A server's answer to a client.
struct ClientReply {
    /// The request's number.
    std::uint64_t request = 0;
    std::uint32_t attempt = 0;
    /// False if the server does not lead, or can no longer answer: the client must ask again. If the server had
    /// appended the command, its fate is unknown; see `appended`.
    bool success = false;
    /// Without success: the known leader, or 0. It can be this server itself, if it accepts nothing for now.
    ServerId leaderHint = 0;
    /// With success: the result; `expired` when the session is unknown.
    Result result;
    /// The index of the command's entry; for a read without one, what the server had applied.
    Index index = 0;
    /// Without success: true if the server had appended the command before it lost its leadership. Another leader may
    /// commit that entry, or delete it.
    bool appended = false;
    bool operator==(const ClientReply&) const = default;
};

/// The kinds of message, in the order of `Message::Body`.
enum class MessageKind : std::uint8_t {
    requestVote,
    requestVoteReply,
    appendEntries,
    appendEntriesReply,
    preVote,
    preVoteReply,
    timeoutNow,
    installSnapshot,
    installSnapshotReply,
    readIndex,
    readIndexReply,
    clientRequest,
    clientReply,
};

inline constexpr std::size_t kMessageKinds = 13;

/// A message between two servers, or between a client and a server.
struct Message {
    using Body = std::variant<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, PreVote, PreVoteReply,
                              TimeoutNow, InstallSnapshot, InstallSnapshotReply, ReadIndex, ReadIndexReply,
                              ClientRequest, ClientReply>;

    /// The sender: a server, or a client (see clientParty).
    ServerId from = 0;
    /// The receiver: a server, or a client.
    ServerId to = 0;
    /// The sender's currentTerm at sending, except in a PreVote and a reply that grants it. In requests, `from` is the
    /// paper's candidateId or leaderId. 0 in messages between clients and servers.
    Term term = 0;
    Body body;
    /// For `withFields`.
    static constexpr std::size_t kFields = 4;

    Message() = default;
    /// A message with this body, constructed in place: moving a body would cost more than building most of them.
    template <typename Content>
    Message(ServerId from_, ServerId to_, Term term_, Content&& content)
        : from(from_)
        , to(to_)
        , term(term_)
        , body(std::forward<Content>(content)) {}

    bool operator==(const Message&) const = default;

    [[nodiscard]] MessageKind kind() const { return static_cast<MessageKind>(body.index()); }
    [[nodiscard]] bool isReply() const {
        return kind() == MessageKind::requestVoteReply || kind() == MessageKind::appendEntriesReply ||
               kind() == MessageKind::preVoteReply || kind() == MessageKind::installSnapshotReply ||
               kind() == MessageKind::readIndexReply || kind() == MessageKind::clientReply;
    }
    /// True if the sender or the receiver is a client.
    [[nodiscard]] bool isClients() const { return kind() >= MessageKind::clientRequest; }
    /// True if the sender has entered `term`. A PreVote and a reply that grants it name a term that may never begin.
    [[nodiscard]] bool provesTerm() const {
        const auto* answer = std::get_if<PreVoteReply>(&body);
        return kind() != MessageKind::preVote && !(answer && answer->voteGranted);
    }
    /// True for an AppendEntries that carries no entry.
    [[nodiscard]] bool isHeartbeat() const {
        const auto* append = std::get_if<AppendEntries>(&body);
        return append && append->entries.empty();
    }
    /// True for a heartbeat, and for a reply that only confirms one.
    [[nodiscard]] bool isBeat() const {
        const auto* reply = std::get_if<AppendEntriesReply>(&body);
        return isHeartbeat() || (reply && reply->success && reply->matchIndex == reply->prevLogIndex);
    }
    /// True if the message is more than a keep-alive: it carries entries, refuses them, or orders an election.
    [[nodiscard]] bool isNews() const;
    /// True for a heartbeat or an answer to AppendEntries, of which there are many.
    [[nodiscard]] bool isRoutine() const { return isHeartbeat() || kind() == MessageKind::appendEntriesReply; }
    /// True for a reply that refuses the request.
    [[nodiscard]] bool isDenial() const;
    /// True for a reply that neither grants nor refuses: the fate of the client's command is unknown.
    [[nodiscard]] bool isUndecided() const;
    /// A hash of all fields.
    [[nodiscard]] std::uint64_t hash() const;
};

Message::Body emptyBody(MessageKind kind);

/// The kind's name in files: "RequestVote", "AppendEntriesReply", …
const char* messageKindName(MessageKind kind);
/// The kind with this name, or an error that lists the names.
Expected<MessageKind> messageKindNamed(std::string_view name);

} // namespace raft
