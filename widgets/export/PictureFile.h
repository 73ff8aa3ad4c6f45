// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/playback/Session.h"

#include <QByteArray>

class QPainter;

/// Exports single pictures.
namespace raftarium {

/// The bundled font as CSS, so that a file looks the same in every browser.
std::string embeddedFonts();

struct PictureForm {
    /// "png", "svg" or "pdf".
    QString ending{};
    /// Its size in pixels. A PDF has the size of the sheet instead, in points.
    QSize pixels{};
    /// Its size in millimetres, if it is for paper.
    std::optional<QSizeF> paper{};
    TextForm text = TextForm::outlines;
};

PictureForm formOf(const ExportSettings& settings, const ExportFormat& format);

/// The sheet as a file. In an SVG, objects get their names from `maker`.
QByteArray pictureFile(const scene::Sheet& sheet, const PictureForm& form, const std::string& title,
                       scene::SheetMaker* maker = nullptr, const Illustrations& illustrations = {});

/// Empty for a null image. With `paper`, the file names the resolution for print.
QByteArray pngFile(QImage image, const std::optional<QSizeF>& paper = {});

/// The error for a picture that came out empty.
std::unexpected<raft::Error> tooManyPixels();

/// Draws the charts of a run up to its current moment, or of one time span, in an area of this size. Call it only on
/// the GUI thread.
void paintCharts(QPainter& painter, Session& session, const scene::Theme& theme,
                 const std::optional<scene::Stretch>& stretch, const QSize& size, TextForm text = TextForm::letters);

/// What all pictures of a series have in common, so that they differ only in what happened.
struct PictureLayout {
    scene::SheetLook look{};
    PictureForm form{};
    /// The part of the sheet that is shown; none for all of it.
    std::optional<scene::Rect> content{};
    bool isSeries = false;
};

PictureLayout layoutOf(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                       const std::vector<raft::Moment>& moments, bool isSeries);

/// A moment of the run as a picture, or all key moments as its panels. Draws charts on the GUI thread.
raft::Expected<QByteArray> pictureOf(ExportSource& source, const ExportSettings& settings, const PictureLayout& layout,
                                     const raft::Moment& moment, const ExportProgress& progress);

} // namespace raftarium
