// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/time/SpaceTimeView.h"

#include "widgets/controls/Setup.h"
#include "widgets/scene/overtime/SpaceTime.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/TimeWords.h"

#include <QLineEdit>
#include <QToolButton>

// The scene does the drawing; this file reads the run for it.

namespace raftarium {

SpaceTimeView::SpaceTimeView(Session& session, Player& player, ViewState& view, scene::EventBook& book, QWidget* parent)
    : OverTimeView(session, player, view, parent)
    , book_(book)
    , reader_(session.timeline(), book) {
    setObjectName(QStringLiteral("spaceTime"));
    setAccessibleName(tr("Space-time diagram"));
}

void SpaceTimeView::setFilter(const QString& filter) {
    filter_ = filter.toStdString();
    update();
}

void SpaceTimeView::setByOrder(bool byOrder) {
    byOrder_ = byOrder;
    update();
}

OverTimeView::Drawn SpaceTimeView::draw(const scene::Stretch& stretch) {
    // Do not show the relations of the last event during playback: it changes with each frame, and everything would
    // flicker.
    const scene::SpaceTimeQuery query{
        stretch, byOrder_, filter_, session().hidesFuture(), !player().isPlaying(), view().options()};
    const scene::SpaceTimeFrame frame = reader_.frame(query, pictureWords());
    return {scene::spaceTime(frame, view().canvasFor(*this)), scene::spaceTimeAxis(frame, view().canvasFor(*this)),
            frame.isComplete};
}

/// The last events that are more than heartbeats, as far as they follow each other closely.
std::optional<scene::Stretch> SpaceTimeView::lastActivity() const {
    constexpr raft::EventIndex kFarthest = 20'000;
    constexpr raft::Time kLongest = 400'000;
    const auto& history = session().timeline().history();
    const raft::EventIndex now = session().events();
    std::optional<scene::Stretch> found;
    for (raft::EventIndex event = now; event > 0 && now - event < kFarthest; --event) {
        const raft::EventRecord record = history.record(event - 1);
        if (found && record.time < found->to - kLongest)
            break;
        if ((record.marks & raft::mark::kInteresting) != 0)
            found = scene::Stretch{record.time, found ? found->to : record.time};
    }
    return found;
}

QString SpaceTimeView::describe(const scene::Id& id) {
    if (id.subject == scene::Subject::event && id.number < session().timeline().history().known()) {
        const scene::ExplainedEvent& event = book_.at(id.number);
        //: A time, and what happened then
        return tr("%1: %2").arg(timeWords(event.event.record.time), sayText(event.explanation.sentence));
    }
    if (id.subject == scene::Subject::server && session().cluster().findHost(id.server))
        return QString::fromStdString(session().cluster().nameOf(id.server));
    const raft::Cluster& known = session().shownEnd();
    if (id.subject == scene::Subject::operation && id.number <= known.requests().size())
        return sayText(raft::outcome(known.requestAt(id.number), known));
    return {};
}

SpaceTimePanel::SpaceTimePanel(Session& session, Player& player, ViewState& view, scene::EventBook& book)
    : diagram_(new SpaceTimeView(session, player, view, book))
    , filter_(named("spaceTimeFilter", new QLineEdit))
    , order_(named("causalOrder", new QToolButton))
    , tools_(new QWidget) {
    setWindowTitle(tr("arrows are messages, shaded wedges heartbeats · scroll to zoom"));
    setFocusProxy(diagram_);
    filter_->setPlaceholderText(tr("Filter: S1, term 2, RequestVote, x=3"));
    filter_->setAccessibleName(tr("Filter the messages and events"));
    filter_->setClearButtonEnabled(true);
    order_->setText(tr("Causal order"));
    order_->setToolTip(tr("Collapse idle time"));
    order_->setCheckable(true);
    order_->setFocusPolicy(Qt::TabFocus);
    auto* row = makeRow(tools_, {10, 4, 10, 0}, 8);
    row->addWidget(filter_, 1);
    row->addWidget(order_);
    auto* column = makeColumn(this, {}, 0);
    column->addWidget(tools_);
    column->addWidget(diagram_, 1);
    connect(filter_, &QLineEdit::textChanged, diagram_, &SpaceTimeView::setFilter);
    connect(order_, &QToolButton::toggled, diagram_, &SpaceTimeView::setByOrder);
}

/// In a short panel, hide the tools to make room for the servers, except for tools that are in use.
void SpaceTimePanel::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const bool isInUse = !filter_->text().isEmpty() || order_->isChecked();
    tools_->setVisible(isInUse || height() >= 20 * fontMetrics().height());
}

} // namespace raftarium
