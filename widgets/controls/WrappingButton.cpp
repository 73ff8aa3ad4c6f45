// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/WrappingButton.h"

#include <QStyleOptionButton>

#include <algorithm>

// Styles draw multi-line text, but do not wrap it themselves.

namespace raftarium {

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
    for (const QString& word : text().split(u' ')) {
        const QString longer = line.isEmpty() ? word : line + u' ' + word;
        const bool fits = line.isEmpty() || metrics.horizontalAdvance(longer) <= room;
        if (!fits)
            lines += line + u'\n';
        line = fits ? longer : word;
    }
    return lines + line;
}

QSize WrappingButton::minimumSizeHint() const {
    int widest = 0;
    for (const QString& word : text().split(u' '))
        widest = std::max(widest, fontMetrics().horizontalAdvance(word));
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
