// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/LiveProgram.h"

#include <QDir>
#include <QMap>
#include <QString>

/// What is laid over a lab while it is built.

namespace raftarium {

/// A lab's sources, which are only read.
class LabOverlay {
public:
    /// `package` is the folder of the Raft in `source`.
    LabOverlay(const QDir& source, QString package);

    /// The text of a file below the source folder; empty if there is none.
    [[nodiscard]] QString textOf(const QString& path) const;
    /// The prefix before "labrpc" in the lab's import path.
    [[nodiscard]] QString importPrefix() const;
    /// True for the tester of 2021, which skips entries that a snapshot has covered. Later ones fail there.
    [[nodiscard]] bool skipsOldEntries() const;
    /// The files that are added or replaced, by their paths. Lines keep their numbers.
    [[nodiscard]] QMap<QString, QString> files() const;
    /// Changes less of the Raft from now on: its text is not parsed, so a change can break unusual code.
    void leaveOutProbes() { hasProbes_ = false; }
    [[nodiscard]] raft::CodePlaces places() const;

private:
    [[nodiscard]] QStringList sourcesIn(const QString& folder) const;
    [[nodiscard]] QString ownFile(const QString& name) const;

    QDir source_;
    QString package_;
    bool hasProbes_ = true;
};

} // namespace raftarium
