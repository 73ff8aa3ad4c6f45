// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/events/EventsPanel.h"

#include "widgets/controls/Setup.h"

// A heading over the search bar and the list.

namespace raftarium {

EventsPanel::EventsPanel(const Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
                         QWidget* parent)
    : QWidget(parent)
    , list_(new EventsView(session, player, book, view))
    , find_(new FindBar(*list_)) {
    auto* column = makeColumn(this, {}, 0);
    auto* line = named("rule", new QFrame);
    line->setFixedHeight(1);
    column->addWidget(line);
    auto* head = makeRow(nullptr, {15, 4, 9, 0}, 0);
    auto* title = styled("heading", new QLabel(tr("Events")));
    auto* heartbeats = makeQuietButton("withoutHeartbeats", {});
    heartbeats->setCheckable(true);
    heartbeats->setToolTip(tr("List heartbeats that only reset timers"));
    connect(heartbeats, &QToolButton::toggled, this, [this, heartbeats](bool without) {
        heartbeats->setText(without ? tr("without heartbeats") : tr("with heartbeats"));
        list_->setWithoutHeartbeats(without);
    });
    auto* search = makeQuietButton("openSearch", QKeySequence(QKeySequence::Find).toString(QKeySequence::NativeText));
    search->setToolTip(tr("Find in events"));
    search->setAccessibleName(tr("Find in events"));
    connect(search, &QToolButton::clicked, find_, &FindBar::open);
    head->addWidget(title, 1);
    addWidgets(*head, {heartbeats, search});
    column->addLayout(head);
    column->addWidget(find_);
    column->addWidget(list_, 1);
    heartbeats->setChecked(true);
}

} // namespace raftarium
