// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/paint/TextSlidePainter.h"

#include "widgets/paint/PicturePainter.h"

#include <QDir>
#include <QImageReader>
#include <QPainter>
#include <QUrl>

namespace raftarium {

QString pathOfPicture(const std::string& picture, const std::string& folder) {
    const QDir from(QString::fromStdString(folder));
    const QString path = from.absoluteFilePath(QString::fromStdString(picture));
    // Editors for Markdown write a space as %20.
    const QString decoded = from.absoluteFilePath(QUrl::fromPercentEncoding(QByteArray::fromStdString(picture)));
    return QFile::exists(path) || !QFile::exists(decoded) ? path : decoded;
}

bool isAddress(const std::string& picture) {
    // A single letter is a drive of Windows.
    return picture.starts_with("//") || QUrl(QString::fromStdString(picture)).scheme().size() > 1;
}

QImage pictureForSlide(const std::string& name, const std::string& folder) {
    // No slide is larger than this, and a drawing should be as sharp.
    constexpr QSize kLargest(1920, 1080);
    const QString path = pathOfPicture(name, folder);
    if (name.starts_with("//") || !QFileInfo(path).isFile())
        return {};
    QImageReader reader(path);
    reader.setAutoTransform(true);
    const QSize size = reader.size();
    if (size.isValid() && (reader.format().startsWith("svg") || size.boundedTo(kLargest) != size))
        reader.setScaledSize(size.scaled(kLargest, Qt::KeepAspectRatio));
    QImage picture = reader.read();
    if (!picture.hasAlphaChannel())
        return picture;
    // Dark lines on a clear ground would vanish in a dark theme.
    QImage opaque(picture.size(), QImage::Format_RGB32);
    opaque.fill(Qt::white);
    QPainter(&opaque).drawImage(opaque.rect(), picture);
    return opaque;
}

TextSlidePainter::TextSlidePainter(std::string title, raft::TextSlide slide, const std::string& folder, bool isTitle)
    : title_(std::move(title))
    , slide_(std::move(slide))
    , isTitle_(isTitle) {
    for (const std::string& each : slide_.pictures) {
        if (QImage picture = pictureForSlide(each, folder); !picture.isNull())
            pictures_.push_back(std::move(picture));
    }
}

TextSlidePainter TextSlidePainter::withWords(std::string title, std::vector<std::string> paragraphs) const {
    TextSlidePainter other = *this;
    other.title_ = std::move(title);
    other.slide_.paragraphs = std::move(paragraphs);
    return other;
}

/// In a grid with as many columns as make the pictures largest.
static Illustrations arranged(const std::vector<QImage>& pictures, const QRectF& room) {
    const double gap = pictures.size() > 1 ? room.height() / 30 : 0;
    Illustrations best;
    double bestArea = -1;
    for (std::size_t columns = 1; columns <= pictures.size(); ++columns) {
        const std::size_t rows = (pictures.size() + columns - 1) / columns;
        const QSizeF cell(room.width() / static_cast<double>(columns), room.height() / static_cast<double>(rows));
        Illustrations placed;
        double area = 0;
        for (const QImage& picture : pictures) {
            const std::size_t row = placed.size() / columns;
            const QPointF middle((static_cast<double>(placed.size() % columns) + 0.5) * cell.width(),
                                 (static_cast<double>(row) + 0.5) * cell.height());
            QRectF place({}, QSizeF(picture.size()).scaled(cell - QSizeF(gap, gap), Qt::KeepAspectRatio));
            place.moveCenter(room.topLeft() + middle);
            area += place.width() * place.height();
            placed.push_back({picture, place});
        }
        if (area > std::exchange(bestArea, std::max(area, bestArea)))
            best = std::move(placed);
    }
    return best;
}

scene::TextSlidePicture TextSlidePainter::layout(const scene::Canvas& canvas) const {
    return scene::textSlide(title_, pictures_.empty() ? raft::TextSlide{slide_.paragraphs} : slide_, isTitle_, canvas);
}

IllustratedSheet TextSlidePainter::sheet(const scene::Canvas& canvas) const {
    const scene::TextSlidePicture made = layout(canvas);
    const scene::PlacedPicture words{scene::Part::sentence, {0, 0, canvas.size.width, canvas.size.height}, made.words};
    return {{canvas.size, canvas.theme.stage, {words}}, arranged(pictures_, toQRect(made.pictures))};
}

void TextSlidePainter::paint(QPainter& painter, const scene::Canvas& canvas) const {
    const IllustratedSheet made = sheet(canvas);
    paintSheet(painter, made.sheet, TextForm::letters, made.illustrations);
}

} // namespace raftarium
