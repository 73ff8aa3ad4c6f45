// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/paint/TextOutline.h"

#include "raftcore/values/Text.h"
#include "widgets/paint/PictureFont.h"

#include <QTransform>

#include <cmath>

// Takes letters at a large size and scales them, so that hinting for screens does not distort them.

namespace raftarium {

static constexpr double kDrawnSize = 1'000;
static constexpr double kShapedSize = 100;

QPainterPath TextOutline::of(const scene::Text& text) {
    QPainterPath path;
    const QString letters = QString::fromStdString(text.text);
    const auto place = [&text](double size) {
        const double scale = text.font.size / size;
        return QTransform::fromTranslate(text.origin.x, text.origin.y).scale(scale, scale);
    };
    // The letters of other scripts can join, so Qt shapes them.
    if (!scene::InterMeasure::covers(text.text)) {
        QFont font = widgetFont({kShapedSize, text.font.weight});
        font.setKerning(false);
        for (const auto& piece : scene::InterMeasure::runs(text.text, {kShapedSize, text.font.weight}))
            path.addText(QPointF(piece.x, 0), font, QString::fromStdString(piece.text));
        return place(kShapedSize).map(path);
    }
    QRawFont& font = fonts_[static_cast<std::size_t>(text.font.weight)];
    if (!font.isValid())
        font = bundledFont(text.font.weight, kDrawnSize);
    const QList<quint32> glyphs = font.glyphIndexesForString(letters);
    const std::vector<double> positions = scene::InterMeasure::positions(text.text, {kDrawnSize, text.font.weight});
    for (qsizetype i = 0; i < glyphs.size(); ++i)
        path.addPath(font.pathForGlyph(glyphs[i]).translated(positions[static_cast<std::size_t>(i)], 0));
    return place(kDrawnSize).map(path);
}

std::string TextOutline::stepsOf(const scene::Text& text) {
    const QPainterPath path = of(text);
    std::string steps;
    const auto number = [](double value) {
        const auto parts = static_cast<std::int64_t>(std::llround(value * 100));
        return (parts < 0 ? "-" : "") + raft::decimalText(static_cast<std::uint64_t>(std::abs(parts)), 100);
    };
    for (int i = 0; i < path.elementCount(); ++i) {
        const QPainterPath::Element& element = path.elementAt(i);
        if (element.type == QPainterPath::MoveToElement)
            steps += steps.empty() ? "M" : "ZM";
        else if (element.type == QPainterPath::LineToElement)
            steps += "L";
        else
            steps += element.type == QPainterPath::CurveToElement ? "C" : " ";
        steps += number(element.x) + " " + number(element.y);
    }
    return steps.empty() ? steps : steps + "Z";
}

} // namespace raftarium
