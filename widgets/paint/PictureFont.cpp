// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/paint/PictureFont.h"

#include "raftcore/system/System.h"

#include <QFontDatabase>
#include <QFontMetricsF>
#include <QPaintEngine>
#include <QPainter>
#include <QString>

// Loads the bundled fonts. The scene lays out text glyph by glyph from its own table, so no platform's shaper can make
// it wider than its space.

namespace raftarium {

static constexpr std::array kFiles{":/fonts/InterTabular-Regular.otf", ":/fonts/InterTabular-Medium.otf",
                                   ":/fonts/InterTabular-SemiBold.otf", ":/fonts/InterTabular-Bold.otf"};
static constexpr std::array kWeights{QFont::Normal, QFont::Medium, QFont::DemiBold, QFont::Bold};

/// Text in other scripts is shaped at this size and scaled, because a QFont's pixel size is a whole number.
static constexpr int kShapingSize = 100;

/// How many glyph runs to keep before dropping them all; a picture has a few hundred.
static constexpr std::size_t kMostRuns = 8192;

bool addBundledFonts() {
    bool all = true;
    for (const char* file : kFiles)
        all = QFontDatabase::addApplicationFont(QString::fromLatin1(file)) >= 0 && all;
    return all;
}

static QStringList chineseFamilies() {
    if (raft::kSystem == raft::System::macos)
        return {QStringLiteral("PingFang SC")};
    QStringList families{QStringLiteral("Noto Sans CJK SC"), QStringLiteral("Source Han Sans SC")};
    if (raft::kSystem == raft::System::windows)
        families.prepend(QStringLiteral("Microsoft YaHei"));
    return families;
}

static QFont fontOf(int pixels, scene::Weight weight) {
    // Without these, Qt may take a Japanese font for Chinese characters, in which many have another shape.
    static const QStringList families =
        QStringList(QString::fromUtf8(scene::kFontFamily.data(), scene::kFontFamily.size())) + chineseFamilies();
    QFont result(families);
    result.setPixelSize(pixels);
    result.setWeight(kWeights[static_cast<std::size_t>(weight)]);
    result.setHintingPreference(QFont::PreferNoHinting);
    return result;
}

/// The font for text that Qt shapes, and that is then scaled.
static QFont shapingFont(scene::Weight weight) {
    QFont font = fontOf(kShapingSize, weight);
    font.setKerning(false);
    return font;
}

QFont widgetFont(scene::Font font) { return fontOf(qMax(1, qRound(font.size)), font.weight); }

QRawFont bundledFont(scene::Weight weight, double size) {
    return QRawFont(QString::fromLatin1(kFiles[static_cast<std::size_t>(weight)]), size, QFont::PreferNoHinting);
}

double QtMeasure::width(std::string_view text, scene::Font font) const {
    const QFontMetricsF metrics(shapingFont(font.weight));
    const QString line = QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
    return metrics.horizontalAdvance(line) * font.size / kShapingSize;
}

const scene::TextMeasure& pictureMeasure() {
    static const QtMeasure qt;
    static const scene::InterMeasure measure(&qt);
    return measure;
}

std::size_t TextPainter::KeyHash::operator()(const Key& key) const noexcept {
    return std::hash<std::string>()(key.text) ^ std::hash<double>()(key.font.size) * 31 ^
           static_cast<std::size_t>(key.font.weight);
}

const QRawFont& TextPainter::rawFont(scene::Font font) {
    const auto [place, isNew] = fonts_.try_emplace({font.size, font.weight});
    if (isNew)
        place->second = bundledFont(font.weight, font.size);
    return place->second;
}

const QGlyphRun& TextPainter::run(const std::string& text, scene::Font font) {
    if (runs_.size() >= kMostRuns)
        runs_.clear();
    const auto [place, isNew] = runs_.try_emplace({text, font});
    if (!isNew)
        return place->second;
    const QRawFont& raw = rawFont(font);
    QList<QPointF> positions;
    for (const double x : scene::InterMeasure::positions(text, font))
        positions.append({x, 0});
    place->second.setRawFont(raw);
    place->second.setGlyphIndexes(raw.glyphIndexesForString(QString::fromStdString(text)));
    place->second.setPositions(positions);
    return place->second;
}

/// Whether the painter writes a PDF or SVG, where bare glyphs would be text that nobody can select or search.
static bool wantsLetters(const QPainter& painter) {
    const QPaintEngine* engine = painter.paintEngine();
    return engine != nullptr && (engine->type() == QPaintEngine::Pdf || engine->type() == QPaintEngine::SVG);
}

void TextPainter::draw(QPainter& painter, QPointF origin, const std::string& text, scene::Font font) {
    if (scene::InterMeasure::covers(text) && !wantsLetters(painter)) {
        painter.drawGlyphRun(origin, run(text, font));
        return;
    }
    painter.save();
    painter.translate(origin);
    painter.scale(font.size / kShapingSize, font.size / kShapingSize);
    painter.setFont(shapingFont(font.weight));
    for (const scene::InterMeasure::Run& piece : scene::InterMeasure::runs(text, font))
        painter.drawText(QPointF(piece.x * kShapingSize / font.size, 0), QString::fromStdString(piece.text));
    painter.restore();
}

} // namespace raftarium
