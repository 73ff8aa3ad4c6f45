// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"

#include <QString>
#include <QStringList>

/// Actions in words.
namespace raftarium {

/// The name of a server or client, as shown to the user.
QString nameOf(const raft::Cluster& cluster, raft::ServerId id);

/// The names of a set or list of servers: "S1 S2 S3".
template <typename Servers>
QString namesOf(const Servers& servers, const raft::Cluster& cluster) {
    QStringList names;
    for (const raft::ServerId id : servers)
        names += nameOf(cluster, id);
    return names.join(QLatin1Char(' '));
}

/// The action as a short command, as menus show it after "Undo:": "stop S2". The cluster supplies the names.
QString actionWords(const raft::Action& action, const raft::Cluster& cluster);

/// A server's role: "pre-candidate".
QString roleWords(raft::Role role);

/// The kind of a message: "RequestVote", "reply to AppendEntries".
QString messageKindWords(raft::MessageKind kind);

/// How a read is served: "ReadIndex", "a lease".
QString readModeWords(raft::ReadMode mode);

/// The name of the random fault level at `position` in raft::weatherNames(): "none", "moderate", "heavy".
QString weatherWords(std::size_t position);
/// A short summary of a load: "no load", "40 commands a second", "3 clients".
QString loadWords(const raft::Load& load);

} // namespace raftarium
