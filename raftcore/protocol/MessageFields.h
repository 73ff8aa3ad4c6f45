// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Message.h"

#include <concepts>
#include <optional>
#include <type_traits>

// The fields of messages under the paper's names, defined once for files and for every view that shows them.

namespace raft {

/// A server that a message names; 0 for none.
struct NamedServer {
    ServerId id = 0;
};

/// A number or flag that is meaningless when it is 0 or false.
template <typename T>
struct Unless0 {
    T& value;
};
template <typename T>
Unless0(T&) -> Unless0<T>;

/// Entries, and the index before the first one.
struct NumberedEntries {
    const std::vector<Entry>& entries;
    Index before = 0;
};

/// The outcome of a client's command.
struct Outcome {
    const ClientReply& reply;
};

/// A message's body, which a reader may change.
template <typename Body, typename... Kinds>
concept Is = (std::same_as<std::remove_const_t<Body>, Kinds> || ...);

void forEachFieldOf(const Message& message, Is<RequestVote, PreVote> auto& body, const auto& field) {
    field("candidateId", NamedServer{message.from});
    field("lastLogIndex", body.lastLogIndex);
    field("lastLogTerm", body.lastLogTerm);
    if constexpr (requires { body.leadershipTransfer; })
        field("leadershipTransfer", Unless0{body.leadershipTransfer});
}

void forEachFieldOf(const Message&, Is<RequestVoteReply, PreVoteReply> auto& body, const auto& field) {
    field("voteGranted", body.voteGranted);
}

void forEachFieldOf(const Message& message, Is<AppendEntries> auto& body, const auto& field) {
    field("leaderId", NamedServer{message.from});
    field("prevLogIndex", body.prevLogIndex);
    field("prevLogTerm", body.prevLogTerm);
    if constexpr (std::is_const_v<std::remove_reference_t<decltype(body)>>)
        field("entries", NumberedEntries{body.entries, body.prevLogIndex});
    else
        field("entries", body.entries);
    field("leaderCommit", body.leaderCommit);
    field("round", Unless0{body.round});
    field("memberSince", Unless0{body.memberSince});
}

void forEachFieldOf(const Message&, Is<AppendEntriesReply> auto& body, const auto& field) {
    field("success", body.success);
    field("prevLogIndex", body.prevLogIndex);
    field("matchIndex", Unless0{body.matchIndex});
    field("conflictIndex", Unless0{body.conflictIndex});
    field("conflictTerm", Unless0{body.conflictTerm});
    field("round", Unless0{body.round});
    field("memberSince", Unless0{body.memberSince});
    field("noRoom", Unless0{body.noRoom});
}

void forEachFieldOf(const Message& message, Is<TimeoutNow> auto&, const auto& field) {
    field("leaderId", NamedServer{message.from});
}

void forEachFieldOf(const Message& message, Is<InstallSnapshot> auto& body, const auto& field) {
    field("leaderId", NamedServer{message.from});
    field("lastIncludedIndex", body.lastIncludedIndex);
    field("lastIncludedTerm", body.lastIncludedTerm);
    if constexpr (std::is_const_v<std::remove_reference_t<decltype(body)>>)
        field("configuration", *body.configuration);
    else
        field("configuration", body.configuration);
    field("offset", body.offset);
    field("data", body.data);
    field("done", body.done);
    field("round", Unless0{body.round});
    field("memberSince", Unless0{body.memberSince});
}

void forEachFieldOf(const Message&, Is<InstallSnapshotReply> auto& body, const auto& field) {
    field("lastIncludedIndex", body.lastIncludedIndex);
    field("offset", body.offset);
    field("nextOffset", body.nextOffset);
    field("matchIndex", Unless0{body.matchIndex});
    field("round", Unless0{body.round});
    field("memberSince", Unless0{body.memberSince});
    field("noRoom", Unless0{body.noRoom});
}

void forEachFieldOf(const Message&, Is<ReadIndex> auto& body, const auto& field) { field("read", body.read); }

void forEachFieldOf(const Message&, Is<ReadIndexReply> auto& body, const auto& field) {
    field("read", body.read);
    field("success", body.success);
    field("readIndex", Unless0{body.readIndex});
}

void forEachFieldOf(const Message&, const ClientRequest& body, const auto& field) {
    const Command& command = *body.command;
    const auto inSession = [&](std::uint64_t number) {
        return command.session == 0 ? std::nullopt : std::optional(number);
    };
    field("request", body.request);
    field("attempt", body.attempt);
    field("command", command.text());
    field("read", body.read == ReadMode::log ? std::nullopt : std::optional(body.read));
    field("session", inSession(command.session));
    field("serial", inSession(command.serial));
    field("firstOutstanding", inSession(command.firstOutstanding));
    field("seenIndex", body.seenIndex);
}

void forEachFieldOf(const Message&, const ClientReply& body, const auto& field) {
    field("request", body.request);
    field("attempt", body.attempt);
    field("success", body.success);
    field("leaderHint", NamedServer{body.leaderHint});
    field("result", Outcome{body});
    field("index", body.success ? std::optional(body.index) : std::nullopt);
}

/// Calls `field(name, value)` for each field of a message, in order, without `to`, `term` and, unless the paper lists
/// it, `from`. A value is a number, a flag, text, one of the types above, a Configuration, the bytes of a snapshot, or
/// an std::optional that is empty if the field has no meaning.
void forEachField(const Message& message, const auto& field) {
    std::visit([&](const auto& body) { forEachFieldOf(message, body, field); }, message.body);
}

/// The same for a message between servers that is being read: the values are the message's own, to be changed.
/// `entries` is then a list of entries, and `configuration` a shared one.
void changeEachField(Message& message, const auto& field) {
    std::visit([&](auto& body) { forEachFieldOf(message, body, field); }, message.body);
}

} // namespace raft
