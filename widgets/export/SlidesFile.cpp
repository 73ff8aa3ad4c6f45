// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/SlidesFile.h"

#include "widgets/export/PictureFile.h"
#include "widgets/export/VideoFile.h"
#include "widgets/export/files/PdfOutline.h"
#include "widgets/export/files/SearchablePdf.h"

#include <QPainter>
#include <QPdfWriter>

namespace raftarium {

raft::Expected<QByteArray> slidesFile(const Slideshow& show, const ExportProgress& progress) {
    const std::vector<Slide>& slides = show.slides();
    const scene::Size points = show.canvas().size;
    const QPageSize page(QSizeF(points.width, points.height), QPageSize::Point, {}, QPageSize::ExactMatch);
    QStringList names;
    QByteArray pdf = searchablePdf(page, slides.front().title, [&](QPdfWriter& writer) {
        QPainter painter(&writer);
        for (std::size_t i = 0; i < slides.size() && progressOfPart(progress, i, slides.size())(0); ++i) {
            if (i > 0)
                writer.newPage();
            const IllustratedSheet still = show.still(i);
            paintSheet(painter, still.sheet, show.settings().text.value_or(TextForm::letters), still.illustrations);
            names += QString::fromStdString(slides[i].name);
        }
    });
    if (names.size() < std::ssize(slides))
        return cancelled();
    addOutline(pdf, names);
    return pdf;
}

static raft::Expected<void> writeOneSlide(const Slideshow& show, std::size_t position, const QString& path,
                                          StagedFiles& staged, const ExportProgress& progress) {
    const ExportSettings& settings = show.settings();
    const ExportFormat& format = *formatOf(path);
    if (!progress(0))
        return cancelled();
    if (format.kind == ExportKind::video)
        return writeClip(show.clip(position, settings.rate.value_or(format.rate)), settings, format, staged.place(path),
                         path, progress);
    const Slide& slide = show.slides()[position];
    const IllustratedSheet still = show.still(position);
    PictureForm form = formOf(settings, format);
    form.pixels = show.pixels();
    const QByteArray picture = pictureFile(still.sheet, form, slide.name.empty() ? slide.title : slide.name,
                                           slide.run ? &slide.run->source->maker() : nullptr, still.illustrations);
    return picture.isEmpty() ? tooManyPixels() : staged.write(path, picture);
}

raft::Expected<void> writeEachSlide(const Slideshow& show, const QString& path, StagedFiles& staged,
                                    const ExportProgress& progress) {
    const std::size_t count = show.slides().size();
    for (std::size_t i = 0; i < count; ++i) {
        auto written = writeOneSlide(show, i, pathInSeries(path, i, count), staged, progressOfPart(progress, i, count));
        if (!written)
            return written;
    }
    return {};
}

} // namespace raftarium
