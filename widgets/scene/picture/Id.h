// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <tuple>

/// Identifies what a part of a picture shows.
namespace scene {

enum class Subject : std::uint8_t {
    nothing,     ///< the background
    server,      ///< server `server`
    message,     ///< the message with the id `number`
    link,        ///< the link between `server` and `peer`, both ways; `server` is the smaller
    entry,       ///< the entry with the index `number` in the log of `server`
    timer,       ///< the election timer of `server`
    vote,        ///< the answer of `peer` to candidate `server`
    votes,       ///< the vote count of candidate `server`
    tail,        ///< the last entries of the log of `server`, beside it
    nextIndex,   ///< nextIndex of leader `peer` for `server`; `number` is its value
    matchIndex,  ///< matchIndex of leader `peer` for `server`; `number` is its value
    indexHeader, ///< the header of the column of index `number`
    commit,      ///< the commit index of `server`
    loss,        ///< the place where the message with the id `number` was lost
    partition,   ///< the line that would partition the servers
    sentence,    ///< the sentence under the stage, or its caption
    rule,        ///< the rule behind that sentence
    hint,        ///< a line that says what to do next
    band,        ///< a stretch of the timeline, the one numbered `number` in the frame
    bookmark,    ///< the bookmark numbered `number` of the branch `server` on the timeline
    trouble,     ///< the stretch of trouble numbered `number` of the branch `server` on the timeline
    branch,      ///< the branch numbered `number` on the timeline
    present,     ///< the present moment on the timeline
    snapshot,    ///< the snapshot that replaces the first entries of the log of `server`
    majorities,  ///< the two majorities of the joint configuration of `server`
    client,      ///< the client with the number `number`
    clients,     ///< all clients, shown as one
    lostEntry,   ///< the entry that `server` lost at index `number`
    committed,   ///< the entry that is committed in the cluster at index `number`
    condition,   ///< the lasting conditions of `server`
    difference,  ///< the mark that `server` differs in another future
    event,       ///< the event with the index `number`, in a list
    side,        ///< the side of a partition with this position
    operation,   ///< the clients' request with this number, over time
    value,       ///< the value in line `number` of a list of variables
    violation,   ///< the witness with this number of a broken property
    caption,     ///< the caption with this number, from 0, in a list
    control,     ///< the button with this number (`Control`)
    defect,      ///< a classic mistake that leaves a rule out, by its position; on the stage, all active ones
    answer,      ///< whether `server` could win or, with a `number`, what becomes of its entry at that index
    folded,      ///< the first `number` entries of the log of `server`, as one block
    term,        ///< the current term of `server`, on a board
    opened,      ///< the fields of the message with the id `number`
};

/// Identifies one thing. Fields that a subject does not use are 0, so that equal things have equal ids.
struct Id {
    Subject subject = Subject::nothing;
    std::uint32_t server = 0;
    std::uint32_t peer = 0;
    std::uint64_t number = 0;

    friend bool operator==(const Id&, const Id&) = default;
    friend bool operator<(const Id& a, const Id& b) {
        return std::tie(a.subject, a.server, a.peer, a.number) < std::tie(b.subject, b.server, b.peer, b.number);
    }
};

constexpr Id serverId(std::uint32_t server) { return {Subject::server, server, 0, 0}; }

constexpr Id messageId(std::uint64_t number) { return {Subject::message, 0, 0, number}; }

constexpr Id clientId(std::uint64_t number) { return {Subject::client, 0, 0, number}; }

/// The id of all clients, when they are shown as one.
constexpr Id clientsId() { return {Subject::clients, 0, 0, 0}; }

/// The id of the link between two servers, in either order.
constexpr Id linkId(std::uint32_t a, std::uint32_t b) {
    return a < b ? Id{Subject::link, a, b, 0} : Id{Subject::link, b, a, 0};
}

constexpr Id entryId(std::uint32_t server, std::uint64_t index) { return {Subject::entry, server, 0, index}; }

constexpr Id snapshotId(std::uint32_t server) { return {Subject::snapshot, server, 0, 0}; }

constexpr Id timerId(std::uint32_t server) { return {Subject::timer, server, 0, 0}; }

/// The id of a voter's answer to a candidate.
constexpr Id voteId(std::uint32_t candidate, std::uint32_t voter) { return {Subject::vote, candidate, voter, 0}; }

/// The id of the line that a lesson asks the learner to draw between servers.
constexpr Id wantedLineId() { return {Subject::partition, 0, 0, 1}; }

constexpr Id tailId(std::uint32_t server) { return {Subject::tail, server, 0, 0}; }

} // namespace scene
