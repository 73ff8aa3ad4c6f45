// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QListWidget>
#include <QStyledItemDelegate>

/// List rows that show more than a name.
namespace raftarium {

/// A name with a muted note on the right; a row that cannot be selected is a heading.
class NotedRow : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    /// The item roles for the data of a row.
    enum Role { kKey = Qt::UserRole, kNote };

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
};

/// A card: a title with a muted note beside it, and below it a sentence of up to two lines.
class CardRow : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    enum Role { kKey = Qt::UserRole, kNote, kSentence };

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;
};

/// A list of cards, each as tall as its text needs at the list's width.
class CardList : public QListWidget {
public:
    explicit CardList(QWidget* parent = nullptr);

protected:
    void resizeEvent(QResizeEvent* event) override;
};

} // namespace raftarium
