// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/WrappingButton.h"

#include "raftcore/values/Typesetting.h"

#include <QStyleOptionButton>

#include <algorithm>

// Styles draw multi-line text, but do not wrap it themselves.

namespace raftarium {

/// The text cut wherever a line may end. A space belongs to the piece after it.
static QStringList piecesOf(const QString& text) {
    const std::string all = text.toStdString();
    QStringList pieces;
    for (std::size_t begin = 0; begin < all.size();) {
        const std::size_t end = raft::nextLineEnd(all, begin);
        pieces += QString::fromStdString(all.substr(begin, end - begin));
        begin = end;
    }
    return pieces;
}

WrappingButton::WrappingButton(const QString& text, QWidget* parent) : QPushButton(text, parent) {
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

/// The padding that the style adds around the text.
QSize WrappingButton::frameSize() const {
    // Larger than any minimum size that a style requires.
    constexpr QSize kContent(200, 100);
    QStyleOptionButton option;
    QPushButton::initStyleOption(&option);
    return style()->sizeFromContents(QStyle::CT_PushButton, &option, kContent, this) - kContent;
}

/// The text, broken into the lines that a button of this width needs.
QString WrappingButton::textFor(int width) const {
    const int room = width - frameSize().width();
    const QFontMetrics metrics = fontMetrics();
    QString lines;
    QString line;
    for (const QString& piece : piecesOf(text())) {
        const QString longer = line + piece;
        const bool fits = line.isEmpty() || metrics.horizontalAdvance(longer) <= room;
        if (!fits)
            lines += line + u'\n';
        line = fits ? longer : piece.trimmed();
    }
    return lines + line;
}

QSize WrappingButton::minimumSizeHint() const {
    int widest = 0;
    for (const QString& piece : piecesOf(text()))
        widest = std::max(widest, fontMetrics().horizontalAdvance(piece.trimmed()));
    return {std::min(widest + frameSize().width(), sizeHint().width()), sizeHint().height()};
}

int WrappingButton::heightForWidth(int width) const {
    return std::max(sizeHint().height(), fontMetrics().size(0, textFor(width)).height() + frameSize().height());
}

void WrappingButton::initStyleOption(QStyleOptionButton* option) const {
    QPushButton::initStyleOption(option);
    // sizeHint() also calls this, and is for a single line.
    if (fontMetrics().horizontalAdvance(text()) > width() - frameSize().width())
        option->text = textFor(width());
}

} // namespace raftarium
