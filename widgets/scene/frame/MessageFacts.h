// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Event.h"

#include <optional>
#include <vector>

/// What the stage shows of messages.
namespace scene {

/// The kinds of glyphs for messages.
enum class MessageShape : std::uint8_t {
    requestVote,
    preVote,
    appendEntries,
    heartbeat,
    installSnapshot,
    timeoutNow,
    readIndex,
    client,
    granted,
    denied,
    undecided,
};

/// Whether a cut or blocked link loses this message at the moment in which it is sent.
inline bool isLostAtOnce(const raft::InFlight& flight) {
    return flight.due == flight.since &&
           (flight.fate == raft::LossReason::cut || flight.fate == raft::LossReason::blocked);
}

/// A message in flight.
struct MessageFact {
    std::uint64_t id = 0;
    raft::ServerId from = 0;
    raft::ServerId to = 0;
    MessageShape shape = MessageShape::heartbeat;
    raft::Term term = 0;
    /// The terms of the entries it carries.
    std::vector<raft::Term> entries;
    /// How far it has travelled, from 0 to 1.
    double part = 0;
    /// Whether one end is a client.
    bool isClients = false;
    /// Its position in the queue of a paused server, from 1; 0 while in flight.
    std::uint32_t queued = 0;
    bool areTermsShown = true;
    /// Whether it answers a request for a vote.
    bool isVote = false;
    /// In a figure, whether its arrow ends in a cross.
    bool isLost = false;
    /// In a figure, whether its line is dotted and has no head, since it has not arrived.
    bool isPending = false;
    /// Its link is cut in its direction only. If it is lost, the sign of that cut takes the place of the cross.
    bool meetsOneWayCut = false;
    /// In a video, how far it has come towards the broken link that loses it in no time, from 0 to 1.
    std::optional<double> towardsLoss{};
    /// In a story, whether somebody has delayed it.
    bool isDelayed = false;

    bool isReply() const { return shape >= MessageShape::granted; }

    friend bool operator==(const MessageFact&, const MessageFact&) = default;
};

/// A message that was lost for any reason but a cut link.
struct LossFact {
    MessageFact message;
    /// From 0 (just lost) to 1 (no longer visible).
    double faded = 0;

    friend bool operator==(const LossFact&, const LossFact&) = default;
};

bool isCutOneWay(const raft::Network& network, raft::ServerId from, raft::ServerId to);

/// The message as the stage shows it at `time`.
MessageFact messageFact(const raft::InFlight& flight, raft::Time time);

} // namespace scene
