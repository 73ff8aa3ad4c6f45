// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/text/ActionWords.h"

#include "raftcore/live/LiveRun.h"
#include "widgets/scene/words/OrderWords.h"
#include "widgets/text/Catalogue.h"

#include <QCoreApplication>

// Short texts for fields, enumerations and settings.

namespace raftarium {

QString nameOf(const raft::Cluster& cluster, raft::ServerId id) { return QString::fromStdString(cluster.nameOf(id)); }

namespace {

/// The translation context of these words.
class FieldWords {
    Q_DECLARE_TR_FUNCTIONS(FieldWords)
};

} // namespace

QString actionWords(const raft::Action& action, const raft::Cluster& cluster) {
    const raft::Observation* seen = raft::liveObservation(action);
    const raft::Action& taken = seen && seen->action ? *seen->action : action;
    return QString::fromStdString(scene::actionWords(taken, cluster, pictureWords()));
}

QString roleWords(raft::Role role) {
    switch (role) {
    case raft::Role::follower:
        return FieldWords::tr("follower");
    case raft::Role::preCandidate:
        return FieldWords::tr("pre-candidate");
    case raft::Role::candidate:
        return FieldWords::tr("candidate");
    case raft::Role::leader:
        return FieldWords::tr("leader");
    }
    RAFT_ASSERT(false);
    return {};
}

QString messageKindWords(raft::MessageKind kind) {
    if (kind == raft::MessageKind::clientRequest)
        return FieldWords::tr("client's request");
    if (kind == raft::MessageKind::clientReply)
        return FieldWords::tr("reply to a client");
    const QString name = QString::fromLatin1(raft::messageKindName(kind));
    const QString reply = QStringLiteral("Reply");
    return name.endsWith(reply) ? FieldWords::tr("reply to %1").arg(name.chopped(reply.size())) : name;
}

QString readModeWords(raft::ReadMode mode) {
    switch (mode) {
    case raft::ReadMode::log:
        return FieldWords::tr("a log entry");
    case raft::ReadMode::readIndex:
        return QStringLiteral("ReadIndex");
    case raft::ReadMode::lease:
        return FieldWords::tr("a lease");
    case raft::ReadMode::local:
        return FieldWords::tr("the server's own state");
    }
    RAFT_ASSERT(false);
    return {};
}

QString weatherWords(std::size_t position) {
    return QString::fromStdString(scene::weatherWords(position, pictureWords()));
}

QString loadWords(const raft::Load& load) { return QString::fromStdString(scene::loadWords(load, pictureWords())); }

} // namespace raftarium
