// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/mapping/MarkedLine.h"

#include "widgets/paint/PicturePainter.h"

#include <QFontMetrics>
#include <QPainter>

#include <algorithm>

// As everywhere, colour is reserved for terms; the other marks differ in shape and shade.

namespace raftarium {

MarkedLine::MarkedLine(const std::vector<raft::LinePiece>& pieces, const QFont& font, const QRect& first, int lines)
    : font_(font)
    , bold_(font)
    , bounds_(first.topLeft(), QSize(0, first.height())) {
    bold_.setBold(true);
    const QFontMetrics plain(font_);
    const int dots = plain.horizontalAdvance(QStringLiteral("…"));
    QPoint at = first.topLeft();
    for (const raft::LinePiece& piece : pieces) {
        const bool isMarked = piece.mark != raft::WordMark::none;
        const QFontMetrics metrics(isMarked ? bold_ : font_);
        const int padding = isMarked ? plain.height() : 0;
        QString text =
            metrics.elidedText(QString::fromStdString(piece.text), Qt::ElideRight, first.width() - padding - dots);
        int width = metrics.horizontalAdvance(text) + padding;
        const bool isFull = at.x() + width + (lines > 1 ? 0 : dots) > first.right() + 1;
        if (isFull && --lines > 0)
            at = {first.left(), at.y() + first.height()};
        if (lines == 0) {
            text = QStringLiteral("…");
            width = dots;
        }
        placed_.push_back({lines > 0 ? &piece : nullptr, text, {at, QSize(width, first.height())}});
        bounds_ |= placed_.back().place;
        at.rx() += width;
        if (lines == 0)
            break;
    }
}

QRect MarkedLine::placeOf(std::size_t word) const {
    const auto found = std::find_if(placed_.begin(), placed_.end(),
                                    [word](const Placed& each) { return each.piece && each.piece->word == word; });
    return found == placed_.end() ? QRect() : found->place;
}

const raft::LinePiece* MarkedLine::wordAt(QPoint point) const {
    // Allow some margin, because a single digit is hard to hit.
    for (const int beside : {0, QFontMetrics(font_).height() / 2}) {
        for (const Placed& each : placed_) {
            if (each.piece && each.piece->word && each.place.adjusted(-beside, 0, beside, 0).contains(point))
                return each.piece;
        }
    }
    return nullptr;
}

static scene::TermColors coloursOf(const raft::LinePiece& piece, const scene::Theme& theme) {
    switch (piece.mark) {
    case raft::WordMark::server:
        return {theme.ink, theme.stage, theme.ink};
    case raft::WordMark::term:
        return theme.term(QString::fromStdString(piece.text).toULongLong());
    case raft::WordMark::role:
        return {scene::blended(scene::faded(theme.ink, 0.2), theme.stage), theme.ink,
                theme.outlined ? theme.ink : scene::Color()};
    case raft::WordMark::peer:
        return {theme.stage, theme.ink, theme.ink};
    case raft::WordMark::other:
        return {theme.stage, theme.ink, theme.faint};
    case raft::WordMark::none:
        break;
    }
    return {{}, theme.soft, {}};
}

void MarkedLine::paint(QPainter& painter, const scene::Theme& theme, std::optional<std::size_t> chosen) const {
    const double height = QFontMetrics(font_).height();
    const raft::LinePiece dots;
    painter.setRenderHint(QPainter::Antialiasing);
    for (const Placed& each : placed_) {
        const raft::LinePiece& piece = each.piece ? *each.piece : dots;
        const bool isMarked = piece.mark != raft::WordMark::none;
        const scene::TermColors colours = coloursOf(piece, theme);
        const double side = isMarked ? height / 6 : 0;
        const double above = (each.place.height() - height) / 2 - 1;
        const QRectF body = QRectF(each.place).adjusted(side, above, -side, -above);
        if (isMarked) {
            painter.setPen(QPen(toQColor(colours.line), 1.4));
            painter.setBrush(toQColor(colours.fill));
            painter.drawRoundedRect(body, 4, 4);
        }
        painter.setFont(isMarked ? bold_ : font_);
        painter.setPen(toQColor(colours.ink));
        painter.drawText(
            each.place, (isMarked ? Qt::AlignHCenter : Qt::AlignLeft) | Qt::AlignVCenter | Qt::TextDontClip, each.text);
        if (chosen && piece.word == chosen) {
            painter.setPen(QPen(toQColor(theme.accent), 2));
            painter.setBrush(Qt::NoBrush);
            painter.drawRoundedRect(body.adjusted(-3, -3, 3, 3), 6, 6);
        }
    }
}

} // namespace raftarium
