// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/words/StepList.h"

#include <QTreeWidget>

namespace raftarium {

class ThrottledUpdate;

/// Lists the steps of the story, with the latest one marked. A step opens into its events.
class StepsView : public QTreeWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    StepsView(const Session& session, scene::EventBook& book, const ViewState& view);

signals:
    /// The user asked to go to just after this event.
    void eventWanted(raft::EventIndex event);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void refresh();
    void fill(QTreeWidgetItem& step);
    void markPresent();

    const Session& session_;
    scene::EventBook& book_;
    const ViewState& view_;
    raft::StoryBook story_;
    std::vector<scene::ListedStep> steps_;
    /// How many events had happened and were shown at the last refresh; none if it has to be made again.
    std::optional<std::pair<raft::EventIndex, raft::EventIndex>> refreshedAt_;
    ThrottledUpdate* updater_;
};

} // namespace raftarium
