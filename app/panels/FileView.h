// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"

#include <QByteArray>

/// How a run is shown, as stored in its file.
namespace raftarium {

class PanelArea;

/// The `view` of a file: the layout, the positions of the servers, the visible panels and the playback speed. Anything
/// else in `before`, the file's previous `view`, is kept.
QByteArray viewJson(const QByteArray& before, const ViewState& view, const Player& player, const PanelArea& panels);

/// Applies the `view` of a file. Missing or invalid values change nothing.
void applyView(const QByteArray& json, const raft::Cluster& cluster, ViewState& view, Player& player,
               PanelArea& panels);

} // namespace raftarium
