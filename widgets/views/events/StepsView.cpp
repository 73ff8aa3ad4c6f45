// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/events/StepsView.h"

#include "widgets/controls/Handlers.h"
#include "widgets/controls/ThrottledUpdate.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/TimeWords.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace raftarium {
namespace {

constexpr int kEventRole = Qt::UserRole;

/// A tree does not tell its rows how wide they are, so they would never wrap.
class WrappedRows : public QStyledItemDelegate {
public:
    explicit WrappedRows(QTreeWidget* tree) : QStyledItemDelegate(tree), tree_(tree) {}

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        constexpr int kPadding = 18;
        if (index.column() == 0)
            return {option.fontMetrics.horizontalAdvance(index.data().toString()) + kPadding, 0};
        const QRect room(0, 0, std::max(1, tree_->columnWidth(1) - kPadding), 0);
        return {0, option.fontMetrics.boundingRect(room, Qt::TextWordWrap, index.data().toString()).height() + 8};
    }

private:
    QTreeWidget* tree_;
};

raft::EventIndex eventOfRow(const QTreeWidgetItem& row) { return row.data(0, kEventRole).toULongLong(); }

QTreeWidgetItem* makeEventRow(raft::EventIndex event, raft::Time time, const QString& text) {
    auto* row = new QTreeWidgetItem({timeWords(time), text});
    row->setData(0, kEventRole, static_cast<qulonglong>(event));
    return row;
}

} // namespace

StepsView::StepsView(const Session& session, scene::EventBook& book, const ViewState& view)
    : session_(session)
    , book_(book)
    , view_(view)
    , story_(session.timeline())
    , updater_(new ThrottledUpdate(*this, [this] { refresh(); })) {
    setObjectName(QStringLiteral("storySteps"));
    setAccessibleName(tr("What has happened"));
    setFrameShape(QFrame::NoFrame);
    setColumnCount(2);
    setHeaderHidden(true);
    setWordWrap(true);
    setIndentation(14);
    setTextElideMode(Qt::ElideNone);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setItemDelegate(new WrappedRows(this));
    header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    connect(header(), &QHeaderView::sectionResized, this, &StepsView::scheduleDelayedItemsLayout);
    connect(this, &QTreeWidget::itemClicked, this,
            [this](const QTreeWidgetItem* row) { emit eventWanted(eventOfRow(*row)); });
    connect(this, &QTreeWidget::itemExpanded, this, [this](QTreeWidgetItem* step) { fill(*step); });
    const auto renew = [this] {
        refreshedAt_.reset();
        updater_->ask();
    };
    connect(&session, &Session::structureChanged, this, renew);
    connect(&view, &ViewState::themeChanged, this, renew);
    connect(&session, &Session::momentStays, updater_, &ThrottledUpdate::ask);
    updater_->ask();
}

void StepsView::refresh() {
    const std::pair now(session_.events(), session_.shown());
    if (std::exchange(refreshedAt_, now) == now)
        return;
    // The story would give away what a lesson asks.
    std::vector<scene::ListedStep> steps = view_.options().lesson.isAsking
                                               ? std::vector<scene::ListedStep>()
                                               : scene::listedSteps(story_, session_.timeline(), session_.shown());
    const auto same = static_cast<int>(std::ranges::mismatch(steps, steps_).in1 - steps.begin());
    steps_ = std::move(steps);
    while (topLevelItemCount() > same)
        delete topLevelItem(topLevelItemCount() - 1);
    for (auto i = static_cast<std::size_t>(same); i < steps_.size(); ++i) {
        QTreeWidgetItem* row = makeEventRow(steps_[i].event, steps_[i].time, sayText(steps_[i].text));
        row->setChildIndicatorPolicy(QTreeWidgetItem::ShowIndicator);
        addTopLevelItem(row);
    }
    for (int i = 0; i < same; ++i) {
        if (topLevelItem(i)->isExpanded())
            fill(*topLevelItem(i));
    }
    markPresent();
}

void StepsView::fill(QTreeWidgetItem& step) {
    const QTreeWidgetItem* next = topLevelItem(indexOfTopLevelItem(&step) + 1);
    const std::vector<raft::EventIndex> events =
        scene::eventsOfStep(session_.timeline(), eventOfRow(step), next ? eventOfRow(*next) : session_.shown());
    while (step.childCount() > std::ssize(events))
        delete step.child(step.childCount() - 1);
    for (int i = 0; i < std::ssize(events); ++i) {
        const scene::ExplainedEvent& explained = book_.at(events[static_cast<std::size_t>(i)]);
        const raft::EventRecord& record = explained.event.record;
        const QString text = headlineWords(explained.headline);
        if (i < step.childCount() && eventOfRow(*step.child(i)) == record.index && step.child(i)->text(1) == text)
            continue;
        delete step.child(i);
        step.insertChild(i, makeEventRow(record.index, record.time, text));
    }
}

void StepsView::markPresent() {
    QTreeWidgetItem* present = nullptr;
    const QColor soft = toQColor(view_.theme().soft);
    const QColor ink = toQColor(view_.theme().ink);
    for (QTreeWidgetItemIterator each(this); *each; ++each) {
        const bool isPast = eventOfRow(**each) < session_.events();
        const QTreeWidgetItem* step = (*each)->parent();
        (*each)->setForeground(0, soft);
        (*each)->setForeground(1, isPast && !step ? ink : soft);
        if (isPast && (!step || step->isExpanded()))
            present = *each;
    }
    if (present != currentItem())
        setCurrentItem(present);
}

void StepsView::paintEvent(QPaintEvent* event) {
    QTreeWidget::paintEvent(event);
    if (topLevelItemCount() > 0)
        return;
    QPainter painter(viewport());
    painter.setPen(toQColor(view_.theme().soft));
    painter.drawText(viewport()->rect().adjusted(15, 6, -15, 0), Qt::AlignTop | Qt::TextWordWrap,
                     tr("Elections, commands and faults are listed here as they happen."));
}

void StepsView::resizeEvent(QResizeEvent* event) {
    QTreeWidget::resizeEvent(event);
    if (currentItem())
        scrollToItem(currentItem());
}

/// Up and Down go to a step, and Enter opens it. Left and Right step through the run everywhere.
void StepsView::keyPressEvent(QKeyEvent* event) {
    const QTreeWidgetItem* before = currentItem();
    if (isEnterPress(*event) && before)
        return currentItem()->setExpanded(!before->isExpanded());
    QTreeWidget::keyPressEvent(event);
    if (currentItem() && currentItem() != before)
        emit eventWanted(eventOfRow(*currentItem()));
}

} // namespace raftarium
