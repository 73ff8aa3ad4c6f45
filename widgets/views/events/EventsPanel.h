// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/views/events/EventsView.h"
#include "widgets/views/events/FindBar.h"

/// The list of events with its controls.
namespace raftarium {

/// The list of events under its heading, which says what is left out and opens the search.
class EventsPanel : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    EventsPanel(const Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
                QWidget* parent = nullptr);

    [[nodiscard]] EventsView& list() const { return *list_; }
    [[nodiscard]] FindBar& find() const { return *find_; }

private:
    EventsView* list_;
    FindBar* find_;
};

} // namespace raftarium
