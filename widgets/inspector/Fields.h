// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Origin.h"
#include "widgets/scene/picture/Id.h"

#include <QString>

#include <optional>
#include <vector>

namespace raft {
class Timeline;
}

/// All details of an object, as names and values.
namespace raftarium {

/// A name and its value; a heading has no value.
struct FieldLine {
    QString name;
    QString value;
    bool heading = false;
    /// The variable with this value, if the event that wrote it can be found.
    std::optional<raft::Variable> variable{};

    friend bool operator==(const FieldLine&, const FieldLine&) = default;
};

/// Whether to reveal what will happen to a message.
enum class Fate { shown, hidden };

/// The fields of a server, message, link or entry, named as in the paper; empty if the object does not exist.
std::vector<FieldLine> fieldsOf(const raft::Cluster& cluster, const scene::Id& id, Fate fate = Fate::shown);
/// The same at the present moment. A message of a live server has the fields that its sender gave it.
std::vector<FieldLine> fieldsOf(const raft::Timeline& timeline, const scene::Id& id, Fate fate);

/// The title of an object, for a heading: "S2", "AppendEntries S1 → S3", "Link S1–S2", "Entry 4 of S2".
QString titleOf(const raft::Cluster& cluster, const scene::Id& id);

} // namespace raftarium
