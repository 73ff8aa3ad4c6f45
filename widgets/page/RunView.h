// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/picture/Geometry.h"

#include <map>
#include <optional>
#include <string>

/// A file's display settings: the part of its `view` that pictures need.
namespace scene {

/// Read from a file's `view`. The run does not depend on it, so what cannot be read is left out.
struct RunView {
    /// Servers placed by hand, as shares of the stage.
    std::map<raft::ServerId, Point> places{};
    std::optional<double> speed{};
    Layout layout = Layout::ring;
};

/// Nothing for a name that is not one of `kLayoutNames`.
std::optional<Layout> layoutNamed(const std::string& name);

/// A part of a lesson has the layout that the `view` of its run names; otherwise rows if it points at logs.
Layout layoutOf(const raft::LessonPart& part, const std::string& json);

/// Reads a `view`, a JSON object on one line; empty text gives nothing.
RunView readView(const std::string& json, const raft::Cluster& cluster);

/// The moment at which a `view` opens its run; nothing if it has none, or if that is in a branch that the run does not
/// have. It can lie after all known events.
std::optional<raft::Moment> readMoment(const std::string& json, const raft::Timeline& timeline);
/// A `view` whose moment is replaced by the run's current one.
std::string withMoment(const std::string& json, const raft::Timeline& timeline);

} // namespace scene
