// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/views/events/EventsView.h"
#include "widgets/views/events/FindBar.h"
#include "widgets/views/events/StepsView.h"

class QCheckBox;

/// The list of events with its controls.
namespace raftarium {

/// The steps of the story, or every event.
class EventsPanel : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    EventsPanel(const Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
                QWidget* parent = nullptr);

    [[nodiscard]] EventsView& list() const { return *list_; }
    [[nodiscard]] StepsView& steps() const { return *steps_; }
    /// Changes to every event, and opens their search.
    void openSearch();

private:
    EventsView* list_;
    StepsView* steps_;
    FindBar* find_;
    QCheckBox* everyEvent_;
};

} // namespace raftarium
