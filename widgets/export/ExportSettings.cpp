// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/ExportSettings.h"

#include <QFileInfo>

#include <algorithm>

namespace raftarium {

/// The shorter side of a sheet, in logical pixels, whatever its size in pixels.
static constexpr double kShortSide = 540;

const std::vector<ExportFormat>& exportFormats() {
    using scene::Part;
    const scene::Parts video{Part::stage, Part::sentence};
    const scene::Parts stage{Part::stage};
    static const std::vector<ExportFormat> formats{
        {"html", ExportKind::page},
        {"mp4", ExportKind::video, {1920, 1080}, 30, video},
        {"webm", ExportKind::video, {1920, 1080}, 30, video},
        {"gif", ExportKind::video, {960, 540}, 12, video},
        {"vtt", ExportKind::video, {1920, 1080}, 30, video},
        {"png", ExportKind::picture, {1920, 1080}, 0, stage},
        {"svg", ExportKind::picture, {960, 540}, 0, stage},
        {"pdf", ExportKind::storyboard, {960, 540}, 0, {Part::stage, Part::sentence}},
        {"pptx", ExportKind::deck, kSlide, 30},
        {"csv", ExportKind::data},
        {"jsonl", ExportKind::data},
        {"json", ExportKind::data},
        {"log", ExportKind::data},
    };
    return formats;
}

const ExportFormat* formatOf(const QString& path) {
    const QString ending =
        path.section(QLatin1Char('/'), -1).section(QLatin1Char('.'), 1).section(QLatin1Char('.'), -1);
    const auto& formats = exportFormats();
    const auto found = std::find_if(formats.begin(), formats.end(), [&ending](const ExportFormat& format) {
        return ending.compare(QLatin1String(format.ending), Qt::CaseInsensitive) == 0;
    });
    return found == formats.end() ? nullptr : &*found;
}

bool namesSeries(const QString& path) { return QFileInfo(path).fileName().contains(QLatin1String("%d")); }

QString pathInSeries(const QString& path, std::size_t position, std::size_t count) {
    const auto digits = static_cast<int>(QString::number(count).size());
    QString name = QFileInfo(path).fileName();
    const QString folder = path.chopped(name.size());
    return folder +
           name.replace(QLatin1String("%d"), QStringLiteral("%1").arg(position + 1, digits, 10, QLatin1Char('0')));
}

int fastestRate(const ExportFormat& format) {
    // A GIF stores frame delays in hundredths of a second, and players lengthen the shortest delays.
    return std::string_view(format.ending) == "gif" ? 50 : kFastestVideo;
}

bool hasOwnPace(const ExportSettings& settings) {
    return settings.speed || settings.eventTakes > 0 || settings.captionPause || settings.length;
}

bool isVideoOfStory(const ExportSettings& settings) {
    return settings.videoContent ? *settings.videoContent == VideoContent::story : !hasOwnPace(settings);
}

/// The shorter side of a sheet with these proportions. A very wide sheet gets the width of a slide, or its text would
/// be tiny.
static double shortSide(const QSizeF& size) {
    constexpr double kFlattest = 2.4;
    if (size.height() <= 0)
        return size.width() * 9 / 16;
    return std::clamp(size.width() / kFlattest, std::min(size.width(), size.height()),
                      std::max(size.width(), size.height()));
}

scene::Size sheetSize(const QSize& pixels) {
    const double ratio = shortSide(pixels) / kShortSide;
    return {pixels.width() / ratio, pixels.height() / ratio};
}

/// The size of the sheet for a picture on paper: no text is smaller than 6 points.
static scene::Size sheetSizeOnPaper(const QSizeF& millimetres) {
    constexpr double kPoint = 25.4 / 72;
    constexpr double kSmallestPrint = 6;
    const double shorter = shortSide(millimetres);
    const double legible = shorter / kPoint * scene::kSmallestText / kSmallestPrint;
    const double ratio = std::min(kShortSide, legible) / shorter;
    return {millimetres.width() * ratio, millimetres.height() * ratio};
}

scene::SheetLook lookOf(const ExportSettings& settings, const QSize& pixels, const scene::Parts& usual) {
    scene::SheetLook look;
    look.size = settings.paper ? sheetSizeOnPaper(*settings.paper) : sheetSize(pixels);
    look.theme = scene::makeTheme(settings.theme.value_or(scene::ThemeKind::light));
    look.parts = settings.parts.value_or(usual);
    look.options.isRecording = true;
    return look;
}

ExportSettings settingsForExample(ExportSettings lecture) {
    lecture.branch = kAllBranches;
    lecture.ownTitle.clear();
    lecture.followsTicks = false;
    return lecture;
}

} // namespace raftarium
