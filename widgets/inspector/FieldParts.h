// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/inspector/Fields.h"

#include <QCoreApplication>

/// Builds the lines of an inspector. Part of the implementation of fieldsOf.
namespace raftarium {

/// Collects the lines about objects of one cluster.
class FieldParts {
    Q_DECLARE_TR_FUNCTIONS(FieldParts)

public:
    explicit FieldParts(const raft::Cluster& cluster) : cluster_(cluster) {}

    [[nodiscard]] const raft::Cluster& cluster() const { return cluster_; }
    [[nodiscard]] const std::vector<FieldLine>& lines() const { return lines_; }

    void heading(const QString& name) { lines_.push_back({name, {}, true}); }
    void add(const QString& name, const QString& value) { lines_.push_back({name, value}); }
    void add(const QString& name, std::uint64_t value) { lines_.push_back({name, QString::number(value)}); }

    /// The same for a value that links to the event that wrote it.
    void add(const QString& name, const QString& value, const raft::Variable& variable) {
        lines_.push_back({name, value, false, variable});
    }
    void add(const QString& name, std::uint64_t value, const raft::Variable& variable) {
        add(name, QString::number(value), variable);
    }

    // ---- Whole objects.
    void addServer(const raft::Host& host);
    void addMessage(const raft::InFlight& flight, Fate fate, const QString& ownFields = {});
    void addClient(const raft::Client& client);
    void addClients();
    /// One direction of a link.
    void addDirection(raft::ServerId from, raft::ServerId to);
    void addEntry(const raft::Host& host, raft::Index index);

    // ---- Values as text.
    [[nodiscard]] static QString none() { return QStringLiteral("—"); }
    [[nodiscard]] QString name(raft::ServerId id) const;
    [[nodiscard]] QString names(const raft::ServerSet& servers) const;
    [[nodiscard]] static QString yesNo(bool value) { return value ? tr("true") : tr("false"); }
    /// "term 2, set x 1".
    [[nodiscard]] static QString entry(const raft::Entry& entry);
    /// What a command returned or did.
    [[nodiscard]] static QString resultWords(const raft::Result& result);

private:
    struct MessageLines;

    const raft::Cluster& cluster_;
    std::vector<FieldLine> lines_;
};

} // namespace raftarium
