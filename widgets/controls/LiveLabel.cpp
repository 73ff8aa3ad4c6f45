// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/LiveLabel.h"

// A label of fixed size does not make Qt redo the layout when its text changes.

namespace raftarium {

void LiveLabel::showText(const QString& text) {
    if (text == this->text())
        return;
    setText(text);
    setFixedSize(sizeHint());
}

void LiveLabel::changeEvent(QEvent* event) {
    QLabel::changeEvent(event);
    setFixedSize(sizeHint());
}

} // namespace raftarium
