// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/FlowLayout.h"

// Lines are filled greedily.

namespace raftarium {

FlowLayout::~FlowLayout() { qDeleteAll(items_); }

QLayoutItem* FlowLayout::takeAt(int index) {
    return index >= 0 && index < items_.size() ? items_.takeAt(index) : nullptr;
}

QSize FlowLayout::minimumSize() const {
    QSize size;
    for (const QLayoutItem* item : items_)
        size = size.expandedTo(item->minimumSize());
    return size;
}

void FlowLayout::setGeometry(const QRect& rect) {
    QLayout::setGeometry(rect);
    arrange(rect, true);
}

int FlowLayout::arrange(const QRect& rect, bool moves) const {
    int x = rect.x();
    int y = rect.y();
    int line = 0;
    for (QLayoutItem* item : items_) {
        if (item->isEmpty())
            continue;
        QSize size = item->sizeHint();
        // An item wider than a line may wrap onto several lines.
        if (size.width() > rect.width() && item->hasHeightForWidth())
            size = {rect.width(), item->heightForWidth(rect.width())};
        if (x > rect.x() && x + size.width() > rect.right() + 1) {
            x = rect.x();
            y += line + gap_;
            line = 0;
        }
        const bool isAtEnd = isLastAtEnd_ && item == items_.last();
        if (moves)
            item->setGeometry({{isAtEnd ? rect.right() + 1 - size.width() : x, y}, size});
        x += size.width() + gap_;
        line = std::max(line, size.height());
    }
    return y + line - rect.y();
}

} // namespace raftarium
