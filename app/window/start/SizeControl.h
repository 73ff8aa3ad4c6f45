// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/Workspace.h"

#include <QWidget>

namespace raftarium {

class StageView;

/// "− 3 servers +" in the corner of a free cluster's stage.
class SizeControl : public QWidget {
    Q_OBJECT

public:
    /// The workspace must outlive this object.
    SizeControl(const Workspace& work, StageView& stage);

signals:
    /// The user wants a new run of this cluster.
    void clusterWanted(const raft::ClusterConfiguration& configuration);
};

} // namespace raftarium
