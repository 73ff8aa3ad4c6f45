// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

#include <string>
#include <vector>

/// Names for files.
namespace raftarium {

/// A title as the name of a file, without its extension: "two-leaders". "raft" if nothing is left of it.
QString fileNameFor(const QString& title);

/// The path or, if it is taken, the first free variant: "run-2.raft".
QString freePath(const QString& path);

/// A file name in the system's encoding, which is how `raftcore` takes names.
std::string systemName(const QString& path);
std::vector<std::string> systemNames(const QStringList& paths);

} // namespace raftarium
