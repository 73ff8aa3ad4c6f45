// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/CardList.h"

#include <QPainter>
#include <QResizeEvent>

// The style draws the background with the marks for selection and focus, as in every list.

namespace raftarium {

static constexpr int kInset = 12;

static QFont bold(QFont font) {
    font.setWeight(QFont::Bold);
    return font;
}

static void paintBackground(QPainter* painter, QStyleOptionViewItem item) {
    item.text.clear();
    item.widget->style()->drawControl(QStyle::CE_ItemViewItem, &item, painter, item.widget);
}

void NotedRow::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QStyleOptionViewItem item = option;
    initStyleOption(&item, index);
    const bool isHeading = !index.flags().testFlag(Qt::ItemIsEnabled);
    const bool isChosen = option.state.testFlag(QStyle::State_Selected);
    if (!isHeading)
        paintBackground(painter, item);
    painter->save();
    QRect room = option.rect.adjusted(kInset, 0, -kInset, isHeading ? -4 : 0);
    const int alignment = isHeading ? Qt::AlignBottom : Qt::AlignVCenter;
    const QString note = index.data(kNote).toString();
    painter->setFont(option.font);
    painter->setPen(option.palette.color(QPalette::Active, QPalette::PlaceholderText));
    painter->drawText(room, Qt::AlignRight | alignment, note);
    room.setRight(room.right() - option.fontMetrics.horizontalAdvance(note) - 6);
    const QFont font = isHeading || isChosen ? bold(option.font) : option.font;
    painter->setFont(font);
    if (!isHeading)
        painter->setPen(option.palette.color(QPalette::Active, QPalette::Text));
    painter->drawText(room, Qt::AlignLeft | alignment,
                      QFontMetrics(font).elidedText(index.data().toString(), Qt::ElideRight, room.width()));
    painter->restore();
}

QSize NotedRow::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const bool isHeading = !index.flags().testFlag(Qt::ItemIsEnabled);
    return {0, option.fontMetrics.height() + (isHeading ? 18 : 14)};
}

void CardRow::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QStyleOptionViewItem item = option;
    initStyleOption(&item, index);
    paintBackground(painter, item);
    painter->save();
    QRect room = option.rect.adjusted(kInset + 2, kInset, -kInset - 2, -kInset);
    const QString note = index.data(kNote).toString();
    painter->setFont(option.font);
    painter->setPen(option.palette.color(QPalette::PlaceholderText));
    painter->drawText(room, Qt::AlignRight | Qt::AlignTop, note);
    const QFont font = bold(option.font);
    painter->setFont(font);
    painter->setPen(option.palette.color(QPalette::Text));
    QRect title = room.adjusted(0, 0, -option.fontMetrics.horizontalAdvance(note) - 10, 0);
    QRect used;
    painter->drawText(title, Qt::TextWordWrap, index.data().toString(), &used);
    room.setTop(used.bottom() + 4);
    painter->setFont(option.font);
    painter->setPen(option.palette.color(QPalette::PlaceholderText));
    painter->drawText(room, Qt::TextWordWrap, index.data(kSentence).toString());
    painter->restore();
}

QSize CardRow::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const auto* list = qobject_cast<const QListWidget*>(option.widget);
    const int width = (list != nullptr ? list->viewport()->width() : 400) - 2 * kInset - 16;
    const int noteWidth = option.fontMetrics.horizontalAdvance(index.data(kNote).toString()) + 10;
    const auto heightOf = [](const QFont& font, int room, const QString& text) {
        return QFontMetrics(font)
            .boundingRect(QRect(0, 0, std::max(60, room), 10'000), Qt::TextWordWrap, text)
            .height();
    };
    return {0, heightOf(bold(option.font), width - noteWidth, index.data().toString()) +
                   heightOf(option.font, width, index.data(kSentence).toString()) + 2 * kInset + 6};
}

CardList::CardList(QWidget* parent) : QListWidget(parent) {
    setItemDelegate(new CardRow(this));
    setSpacing(3);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollMode(ScrollPerPixel);
    setResizeMode(Adjust);
}

/// By default, a vertical list remeasures its rows only when its height changes.
void CardList::resizeEvent(QResizeEvent* event) {
    QListWidget::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        scheduleDelayedItemsLayout();
}

} // namespace raftarium
