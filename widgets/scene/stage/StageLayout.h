// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/logs/LogGeometry.h"
#include "widgets/scene/logs/MentionedCommands.h"
#include "widgets/scene/stage/StageSizes.h"

#include <optional>
#include <vector>

/// Positions everything on the stage. The layout depends on the members and on the picture's size, never on what the
/// servers do, so that nothing jumps.
namespace scene {

struct Seat {
    raft::ServerId id = 0;
    Point center;
    double radius = 0; ///< of the disc; smaller for servers that do not vote
    Point outward;     ///< direction away from the others, length 1
    Rect tail;         ///< reserved for the end of the log; empty if there is no room
    bool tailOnRight = true;
};

struct ClientSeat {
    std::uint64_t client = 0; ///< its number; 0 if this is the box for all clients
    Rect place;
};

/// What a client's message must stay clear of.
enum class Clearance : std::uint8_t {
    tails, ///< servers with their rings, and the tails of their logs
    rings, ///< servers with their rings
    names, ///< the text on servers
};

/// The path of a message: straight, or with one corner.
struct Route {
    Point from;
    Point to;
    std::optional<Point> via{};
    /// In rows, the route is the upright part of a lane. The lane goes on to these points at its two servers.
    std::optional<std::array<Point, 2>> ports{};

    double length() const { return via ? distance(from, *via) + distance(*via, to) : distance(from, to); }
    Point at(double part) const {
        if (!via)
            return between(from, to, part);
        const double first = distance(from, *via);
        const double gone = part * length();
        return gone <= first ? between(from, *via, first > 0 ? gone / first : 1)
                             : between(*via, to, (gone - first) / std::max(1e-9, length() - first));
    }
    double angle(double part = 0) const {
        if (!via)
            return angleOf(to - from);
        return part * length() <= distance(from, *via) ? angleOf(*via - from) : angleOf(to - *via);
    }
    /// The same path in the other direction.
    Route reversed() const {
        return {to, from, via, ports ? std::optional(std::array{ports->back(), ports->front()}) : std::nullopt};
    }
};

/// The parts of a stage in rows, from left to right. The discs stand between the lanes and the labels.
struct RowsPlaces {
    Rect lanes;
    /// From one lane to the next.
    double laneStep = 0;
    /// For how many servers there is room.
    std::size_t seatsKept = 0;
    /// For role and term; without width on a narrow stage.
    Rect labels;
    LogGeometry logs;
    /// For nextIndex, matchIndex and commitIndex in words; without width if they are not shown.
    Rect indexes;
    /// For answers, or else for the signs of lasting conditions; without width if there are none.
    Rect notes;
    /// Below all of them, for hints.
    Rect foot;
    /// False if the names stand among the labels.
    bool areNamesInDiscs = true;
};

/// The positions of everything on the stage.
struct StageLayout {
    Rect area;    ///< contains everything that belongs to servers
    Rect corner;  ///< reserved in the upper left corner for what is committed, and for hints
    Point middle; ///< of the ellipse
    StageSizes sizes;
    /// Whether there is so little room that messages pass behind the servers, so that no name is ever covered.
    bool isCramped = false;
    std::size_t tailCells = 0;       ///< number of entries that fit beside each server
    std::vector<Seat> seats;         ///< by number
    std::vector<ClientSeat> clients; ///< by number, or one box for all
    bool wideClients = false;        ///< whether clients have room for more than their name
    /// Nothing in the ring.
    std::optional<RowsPlaces> rows;

    const Seat* find(raft::ServerId id) const;
    /// The radius of a server's disc including its ring.
    double edgeOf(const Seat& seat) const { return seat.radius + (sizes.edge - sizes.radius); }

    /// The seat of this client; null if `end` is not a client.
    const ClientSeat* findClient(raft::ServerId end) const;
    /// Whether both ends have a place, and differ.
    bool hasRoute(raft::ServerId from, raft::ServerId to) const;
    /// The path of messages between two ends, which must have places and differ. `reach` is half the length of the
    /// message along its path. Replies run beside requests.
    Route route(raft::ServerId from, raft::ServerId to, bool reply, double reach) const;
    /// The path through the inside of the ellipse, deep enough for both tracks: for servers that are too close together
    /// or have others between them.
    Route innerRoute(const Seat& a, const Seat& b, bool reply, double half) const;
    /// The path from a client to a server, around the others.
    Route clientRoute(const ClientSeat& client, const Seat& server, bool reply, double reach) const;
    /// Whether a place is inside the area, and clear of the corner, clients, ends of logs, and servers with everything
    /// around them.
    bool isClear(const Rect& place, double margin = 0) const;
    /// Whether the path is clear of all servers except this one.
    bool isFree(const Route& route, raft::ServerId except, Clearance clearance) const;
    /// The centre of a candidate's pip number `place` (from 0) out of `count`.
    Point pip(const Seat& seat, std::size_t place, std::size_t count) const;
};

/// Places the clients in a column on the left of `area`, and removes that column from it.
void placeClients(std::size_t count, StageLayout& layout, Rect& area, const TextSizes& texts);

/// How the rest of a sheet affects its stage.
struct StageSurroundings {
    /// Whether there is a table of logs. Then a narrow stage leaves out the ends of logs, which would take the room
    /// between the servers.
    bool hasLogs = false;
    /// Whether this is a standalone picture: each message is then placed somewhere on its route where it covers
    /// nothing.
    bool isStill = false;
    EntryLabels labels{};
};

/// The ring for these servers and clients in a picture of this size.
StageLayout stageLayout(const StageFacts& facts, const ViewOptions& options, Size size,
                        const StageSurroundings& surroundings = {});

} // namespace scene
