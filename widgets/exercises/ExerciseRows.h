// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/exercises/Practice.h"
#include "widgets/playback/ViewState.h"

#include <QWidget>

namespace raftarium {

/// The logs of an exercise. Each name and entry that can be part of the answer is a button.
class ExerciseRows : public QWidget {
    Q_OBJECT
public:
    /// Shows the present exercise. The arguments must outlive this object.
    ExerciseRows(const raft::exercises::Practice& practice, const ViewState& view);

    void showMarks();
    /// Sizes the cells so that all rows have about this much room.
    void fitInto(QSize room);

signals:
    void picked(const raft::exercises::Pick& pick);

private:
    class Cell;

    const raft::exercises::Practice& practice_;
    const ViewState& view_;
    std::vector<Cell*> cells_;
};

} // namespace raftarium
