// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/NotesCard.h"

#include "widgets/controls/Setup.h"

#include <QScrollBar>

// A label in a scroll area without a frame.

namespace raftarium {

NotesCard::NotesCard(QWidget* parent) : QScrollArea(parent), text_(makeParagraph("presenterNotes")) {
    text_->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    text_->setContentsMargins(16, 8, 16, 8);
    putInto(*this, text_);
    // Keys keep controlling the run, even while the user scrolls here.
    setFocusPolicy(Qt::NoFocus);
    hide();
}

void NotesCard::setNotes(const QString& notes) {
    text_->setText(notes);
    verticalScrollBar()->setValue(0);
}

QString NotesCard::notes() const { return text_->text(); }

void NotesCard::setLetters(int pixels) { text_->setStyleSheet(QStringLiteral("font-size: %1px").arg(pixels)); }

int NotesCard::heightFor(int width) const {
    text_->ensurePolished();
    return notes().isEmpty() ? 0 : text_->heightForWidth(width);
}

} // namespace raftarium
