// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/events/LogLine.h"

#include "raftcore/trace/LineText.h"
#include "widgets/paint/PicturePainter.h"

#include <QPainter>

#include <algorithm>

// A line that names its term has three parts: the text before the term, the term, and the rest.

namespace raftarium {

static QString asText(std::string_view words) {
    return QString::fromUtf8(words.data(), static_cast<qsizetype>(words.size()));
}

void drawLogLine(QPainter& painter, const QRect& box, const raft::Observation& said, const scene::Theme& theme) {
    constexpr int kAround = 3;
    // More than a row can show, on any screen.
    constexpr std::size_t kMostShown = 1'000;
    const QFontMetrics metrics = painter.fontMetrics();
    const auto draw = [&](int left, const QString& words) {
        const QRect room(left, box.y(), std::max(0, box.right() - left), box.height());
        painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
                         metrics.elidedText(words, Qt::ElideRight, room.width()));
        return left + metrics.horizontalAdvance(words);
    };
    const std::string whole = raft::shortened(said.text.text(), kMostShown);
    const std::string_view line = raft::messageIn(whole);
    const std::string_view term = said.state.currentTerm ? raft::termIn(line, *said.state.currentTerm) : "";
    if (term.empty()) {
        draw(box.x(), asText(line));
        return;
    }
    const auto at = static_cast<std::size_t>(term.data() - line.data());
    const QString before = asText(line.substr(0, at));
    const QString number = asText(term);
    const int width = metrics.horizontalAdvance(number) + 2 * kAround;
    if (metrics.horizontalAdvance(before + QStringLiteral("…")) + width > box.width()) {
        draw(box.x(), asText(line));
        return;
    }
    const QPen pen = painter.pen();
    const QRect pill(draw(box.x(), before), box.y() + 3, width, box.height() - 6);
    const scene::TermColors& colors = theme.term(*said.state.currentTerm);
    painter.setPen(Qt::NoPen);
    painter.setBrush(toQColor(colors.fill));
    painter.drawRoundedRect(pill, 4, 4);
    painter.setPen(toQColor(colors.ink));
    draw(pill.x() + kAround, number);
    painter.setPen(pen);
    draw(pill.x() + width, asText(line.substr(at + term.size())));
}

} // namespace raftarium
