// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/overtime/Operations.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

/// What the space-time diagram shows, as plain values.
namespace scene {

/// A server's state from some moment on, until the next one.
struct Life {
    Instant from;
    RoleFact role = RoleFact::follower;
    Health health = Health::running;
    raft::Term term = 0;

    /// Whether nothing but the beginning differs from `before`.
    bool continues(const Life& before) const {
        return role == before.role && health == before.health && term == before.term;
    }
};

struct LifeLine {
    raft::ServerId server = 0;
    std::string name;
    /// From the beginning of the run, in order. Frames share them, so that their cost does not grow with the run.
    std::shared_ptr<const std::vector<Life>> lives;
    /// The last moment on this line that could have influenced the chosen event, and the first that it could influence.
    std::optional<Instant> past{};
    std::optional<Instant> future{};
};

/// How an arrow or an event relates to the chosen event.
enum class Relation : std::uint8_t {
    apart,   ///< neither could have influenced the other
    related, ///< one could have influenced the other
    cause,   ///< it led to the chosen event, message by message
};

/// A message from its sender to its receiver.
struct Arrow {
    MessageFact message;
    Instant sent;
    /// When it arrived or was lost; while it is in flight, the last known moment.
    Instant ended;
    /// The event in which it ended; none while it is in flight.
    std::optional<raft::EventIndex> event;
    bool isLost = false;
    Relation relation = Relation::apart;
};

/// How an event is marked on its server's line.
enum class EventSign : std::uint8_t { dot, broken, mended };

/// An event worth a mark, with a few words.
struct EventMarker {
    raft::EventIndex event = 0;
    Instant instant;
    raft::ServerId server = 0;
    EventSign sign = EventSign::dot;
    std::string words{};
    /// Events with a higher weight are labelled first.
    int weight = 0;
    Relation relation = Relation::apart;
};

/// A part of the run.
struct SpaceTimeFrame {
    std::vector<LifeLine> lines; ///< in the order in which they are drawn
    std::vector<Arrow> arrows;
    std::vector<EventMarker> happenings;
    std::vector<OperationFact> operations;
    /// During a complete partition, the number of lines above the split; otherwise 0.
    std::size_t splitAfter = 0;
    /// When the split began, and when it ended if that is known.
    Instant splitFrom;
    std::optional<Instant> splitTo;
    TimeAxis axis; ///< without its edges
    Instant present;
    bool hasPresent = true; ///< whether a line marks the present moment
    Instant end;            ///< the last moment that is known, and may be shown
    /// The event whose past and future the lines show.
    std::optional<raft::EventIndex> chosen;
    /// Whether so much happens that single messages are left out.
    bool isCrowded = false;
    /// Whether the run has been read up to its end.
    bool isComplete = true;
    ViewOptions options;
};

} // namespace scene
