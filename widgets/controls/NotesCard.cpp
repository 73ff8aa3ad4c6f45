// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/NotesCard.h"

#include "widgets/controls/Setup.h"

#include <QScrollBar>

// A label in a scroll area without a frame.

namespace raftarium {

/// The share of the width beside the notes.
static constexpr double kAsideWidth = 0.42;

NotesCard::NotesCard(QWidget* parent)
    : QScrollArea(parent)
    , text_(makeParagraph("presenterNotes"))
    , heading_(named("presenterTime", new QLabel(this)))
    , next_(named("nextScreen", new QLabel(this))) {
    next_->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    placeAside();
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

void NotesCard::setAside(const QString& heading, const QImage& picture) {
    if (heading == heading_->text() && picture.cacheKey() == picture_.cacheKey())
        return;
    heading_->setText(heading);
    picture_ = picture;
    placeAside();
}

bool NotesCard::hasAside() const { return !heading_->text().isEmpty(); }

void NotesCard::placeAside() {
    constexpr int kGap = 6;
    const int wide = hasAside() ? static_cast<int>(kAsideWidth * width()) : 0;
    if (viewportMargins().right() != wide)
        setViewportMargins(0, 0, wide, 0);
    heading_->setVisible(hasAside());
    next_->setVisible(hasAside());
    heading_->setGeometry(width() - wide + kGap, kGap, wide - 2 * kGap, heading_->sizeHint().height());
    next_->setGeometry(
        QRect(heading_->geometry().bottomLeft() + QPoint(0, kGap), rect().bottomRight() - QPoint(kGap, kGap)));
    QPixmap shown;
    if (!picture_.isNull() && !next_->size().isEmpty())
        shown = QPixmap::fromImage(
            picture_.scaled(next_->size() * devicePixelRatioF(), Qt::KeepAspectRatio, Qt::SmoothTransformation));
    shown.setDevicePixelRatio(devicePixelRatioF());
    next_->setPixmap(shown);
}

void NotesCard::resizeEvent(QResizeEvent* event) {
    QScrollArea::resizeEvent(event);
    placeAside();
}

int NotesCard::heightFor(int width) const {
    text_->ensurePolished();
    return notes().isEmpty() ? 0 : text_->heightForWidth(width);
}

} // namespace raftarium
