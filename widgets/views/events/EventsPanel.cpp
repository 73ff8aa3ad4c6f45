// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/events/EventsPanel.h"

#include "widgets/controls/Setup.h"

#include <QCheckBox>

// The steps of the story or, on request, every event with a search.

namespace raftarium {

EventsPanel::EventsPanel(const Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
                         QWidget* parent)
    : QWidget(parent)
    , list_(new EventsView(session, player, book, view))
    , steps_(new StepsView(session, book, view))
    , find_(new FindBar(*list_))
    , everyEvent_(named("everyEvent", new QCheckBox(tr("every event")))) {
    auto* column = makeColumn(this, {}, 0);
    auto* head = makeRow(nullptr, {15, 2, 9, 0}, 0);
    auto* heartbeats = makeQuietButton("withoutHeartbeats", {});
    heartbeats->setCheckable(true);
    heartbeats->setToolTip(tr("List heartbeats that only reset timers"));
    connect(heartbeats, &QToolButton::toggled, this, [this, heartbeats](bool without) {
        heartbeats->setText(without ? tr("without heartbeats") : tr("with heartbeats"));
        list_->setWithoutHeartbeats(without);
    });
    auto* search = makeQuietButton("openSearch", tr("Find"));
    search->setToolTip(QKeySequence(QKeySequence::Find).toString(QKeySequence::NativeText));
    search->setAccessibleName(tr("Find in events"));
    connect(search, &QToolButton::clicked, find_, &FindBar::open);
    everyEvent_->setFocusPolicy(Qt::TabFocus);
    head->addWidget(everyEvent_, 1);
    addWidgets(*head, {heartbeats, search});
    column->addLayout(head);
    column->addWidget(find_);
    column->addWidget(list_, 1);
    column->addWidget(steps_, 1);
    heartbeats->setChecked(true);
    const auto showList = [this, heartbeats, search](bool isEvery) {
        for (QWidget* each : std::initializer_list<QWidget*>{list_, heartbeats, search})
            each->setVisible(isEvery);
        steps_->setVisible(!isEvery);
        setFocusProxy(isEvery ? static_cast<QWidget*>(list_) : steps_);
        if (!isEvery)
            find_->hide();
    };
    connect(everyEvent_, &QCheckBox::toggled, this, showList);
    showList(false);
}

void EventsPanel::openSearch() {
    everyEvent_->setChecked(true);
    find_->open();
}

} // namespace raftarium
