// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/paint/TextSlidePainter.h"

#include "widgets/paint/PicturePainter.h"
#include "widgets/scene/panels/SlideText.h"

#include <QCoreApplication>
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

/// No slide is larger than this, and a drawing should be as sharp.
static QImage pictureForSlide(const QString& path) {
    constexpr QSize kLargest(1920, 1080);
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
    if (!slide_.picture.empty())
        picture_ = pictureForSlide(pathOfPicture(slide_.picture, folder));
}

QString TextSlidePainter::problem() const {
    if (slide_.picture.empty() || !picture_.isNull())
        return {};
    return QCoreApplication::translate("text", "The picture %1 cannot be read.")
        .arg(QString::fromStdString(slide_.picture));
}

IllustratedSheet TextSlidePainter::sheet(const scene::Canvas& canvas) const {
    raft::TextSlide shown = slide_;
    if (!problem().isEmpty()) {
        shown.paragraphs.push_back(raft::literalLine(problem().toStdString()));
        shown.picture.clear();
    }
    const scene::TextSlidePicture made = scene::textSlide(title_, shown, isTitle_, canvas);
    const QRectF room = toQRect(made.picture);
    QRectF place({}, QSizeF(picture_.size()).scaled(room.size(), Qt::KeepAspectRatio));
    place.moveCenter(room.center());
    const scene::PlacedPicture words{scene::Part::sentence, {0, 0, canvas.size.width, canvas.size.height}, made.words};
    return {{canvas.size, canvas.theme.stage, {words}}, {picture_, place}};
}

void TextSlidePainter::paint(QPainter& painter, const scene::Canvas& canvas) const {
    const IllustratedSheet made = sheet(canvas);
    paintSheet(painter, made.sheet, TextForm::letters, made.illustration);
}

} // namespace raftarium
