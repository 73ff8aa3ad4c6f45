// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/PictureFile.h"

#include "widgets/charts/ChartsView.h"
#include "widgets/export/FigureSheet.h"
#include "widgets/export/files/SearchablePdf.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/scene/sheet/Figure.h"
#include "widgets/scene/sheet/Svg.h"
#include "widgets/text/Languages.h"

#include <QApplication>
#include <QBuffer>
#include <QFile>
#include <QPainter>
#include <QPdfWriter>
#include <QSvgGenerator>
#include <QThread>

// Writes the same shapes as pixels, as SVG elements, or as a PDF page.

namespace raftarium {

std::string embeddedFonts() {
    std::string style;
    int weight = 400;
    for (const char* name : {"Regular", "Medium", "SemiBold", "Bold"}) {
        QFile file(QStringLiteral(":/page/InterTabular-%1.woff2").arg(QLatin1String(name)));
        const bool isThere = file.open(QIODevice::ReadOnly);
        RAFT_ASSERT(isThere);
        style += "@font-face{font-family:\"Inter Tabular\";font-weight:" + std::to_string(weight) +
                 ";src:url(data:font/woff2;base64," + file.readAll().toBase64().toStdString() + ")}";
        weight += 100;
    }
    return style;
}

/// A one-page PDF that `paint` draws at this size. That is also the page size in points, unless a paper size is given.
static QByteArray pdfPage(const QSizeF& size, const std::optional<QSizeF>& paper, const std::string& title,
                          const std::function<void(QPainter&)>& paint) {
    const QSizeF points = paper ? *paper * 72 / 25.4 : size;
    return searchablePdf(QPageSize(points, QPageSize::Point, {}, QPageSize::ExactMatch), title,
                         [&](QPdfWriter& writer) {
                             QPainter painter(&writer);
                             painter.scale(points.width() / size.width(), points.height() / size.height());
                             paint(painter);
                         });
}

QByteArray pngFile(QImage image, const std::optional<QSizeF>& paper) {
    if (paper) {
        constexpr double kInchesInAMetre = 1'000 / 25.4;
        image.setDotsPerMeterX(qRound(kPrinted * kInchesInAMetre));
        image.setDotsPerMeterY(qRound(kPrinted * kInchesInAMetre));
    }
    QByteArray content;
    QBuffer buffer(&content);
    buffer.open(QIODevice::WriteOnly);
    return !image.isNull() && image.save(&buffer, "PNG") ? content : QByteArray();
}

std::unexpected<raft::Error> tooManyPixels() {
    return raft::failure("--size", QT_TRANSLATE_NOOP("text", "there is not enough memory for that many pixels"),
                         QT_TRANSLATE_NOOP("text", "allowed: a smaller picture, or .svg"));
}

static QByteArray svgImage(const Illustration& illustration) {
    const QRectF& place = illustration.place;
    return QStringLiteral(R"(<image x="%1" y="%2" width="%3" height="%4" )")
               .arg(place.x())
               .arg(place.y())
               .arg(place.width())
               .arg(place.height())
               .toUtf8() +
           R"(xmlns:xlink="http://www.w3.org/1999/xlink" xlink:href="data:image/png;base64,)" +
           pngFile(illustration.image).toBase64() + "\"/>";
}

QByteArray pictureFile(const scene::Sheet& sheet, const PictureForm& form, const std::string& title,
                       scene::SheetMaker* maker, const Illustrations& illustrations) {
    const bool hasOutlines = form.text == TextForm::outlines;
    if (form.ending == QLatin1String("svg")) {
        scene::SvgWords words;
        words.title = title;
        words.style = hasOutlines ? std::string() : embeddedFonts();
        if (maker != nullptr) {
            words.describe = [maker](const scene::Sheet::Hit& hit) { return maker->describe(hit, {}); };
            words.idOf = [maker](const scene::Sheet::Hit& hit) { return maker->nameOf(hit); };
        }
        TextOutline outline;
        if (hasOutlines)
            words.outline = [&outline](const scene::Text& text) { return outline.stepsOf(text); };
        const QSizeF shown = form.paper.value_or(QSizeF(form.pixels));
        QByteArray svg = QByteArray::fromStdString(
            scene::svg(sheet, words, scene::Size{shown.width(), shown.height()}, form.paper ? "mm" : ""));
        for (const Illustration& each : illustrations)
            svg.insert(svg.lastIndexOf("</svg>"), svgImage(each));
        return svg;
    }
    if (form.ending == QLatin1String("pdf"))
        return pdfPage(QSizeF(sheet.size.width, sheet.size.height), form.paper, title,
                       [&](QPainter& painter) { paintSheet(painter, sheet, form.text, illustrations); });
    return pngFile(toImage(sheet, form.pixels, illustrations), form.paper);
}

void paintCharts(QPainter& painter, Session& session, const scene::Theme& theme,
                 const std::optional<scene::Stretch>& stretch, const QSize& size, TextForm text) {
    Player player(session);
    ViewState view;
    view.setTheme(theme);
    view.setZoom(stretch);
    ChartsPage(session, player, view).paintAll(painter, size, text);
}

/// Sets the size in millimetres, because Qt's generator only knows whole pixels.
static void giveSize(QByteArray& svg, const QSizeF& millimetres) {
    const qsizetype begin = svg.indexOf(" width=\"");
    const qsizetype end = svg.indexOf("viewBox", begin);
    svg.replace(begin, end - begin,
                " width=\"" + QByteArray::number(millimetres.width()) + "mm\" height=\"" +
                    QByteArray::number(millimetres.height()) + "mm\"\n ");
}

/// The charts of the run, which Qt Charts can only draw on the GUI thread.
static QByteArray chartsFile(ExportSource& source, const PictureForm& form, raft::EventIndex events) {
    const scene::SheetLook look = source.look(form.pixels, {});
    raft::Timeline run(source.scenario().cluster);
    raft::run(source.scenario(), run, raft::WhenRefuted::keepRunning);
    run.go({source.timeline().branch(), 0, 0});
    run.seek(events);
    Session session(source.timeline().configuration());
    session.replace(std::move(run));
    session.setHidesFuture(true);
    std::optional<scene::Stretch> stretch;
    if (source.from() < events)
        stretch = scene::Stretch{source.timeline().history().timeAfter(source.from()),
                                 source.timeline().history().timeAfter(events) + 1};
    const QSize size(static_cast<int>(look.size.width), static_cast<int>(look.size.height));
    const auto paint = [&](QPainter& painter) { paintCharts(painter, session, look.theme, stretch, size, form.text); };
    if (form.ending == QLatin1String("pdf"))
        return pdfPage(size, form.paper, source.title(), paint);
    if (form.ending == QLatin1String("svg")) {
        QByteArray content;
        QBuffer buffer(&content);
        QSvgGenerator generator;
        generator.setOutputDevice(&buffer);
        generator.setSize(size);
        generator.setViewBox(QRect(QPoint(), size));
        generator.setTitle(QString::fromStdString(source.title()));
        QPainter painter(&generator);
        paint(painter);
        painter.end();
        if (form.paper)
            giveSize(content, *form.paper);
        if (form.text == TextForm::outlines)
            return content;
        return content.insert(content.indexOf("<defs>"),
                              QByteArray::fromStdString("<style>" + embeddedFonts() + "</style>\n"));
    }
    const QSize& pixels = form.pixels;
    QImage image(pixels, QImage::Format_RGB32);
    if (image.isNull())
        return {};
    image.fill(toQColor(look.theme.panel));
    QPainter painter(&image);
    painter.scale(static_cast<double>(pixels.width()) / size.width(),
                  static_cast<double>(pixels.height()) / size.height());
    paint(painter);
    painter.end();
    return pngFile(image, form.paper);
}

/// Whether the settings give a height; otherwise it follows from the picture's content.
static bool hasOwnHeight(const ExportSettings& settings) {
    if (settings.paper)
        return settings.paper->height() > 0;
    return settings.size && settings.size->height() > 0;
}

PictureForm formOf(const ExportSettings& settings, const ExportFormat& format) {
    const bool isSvg = std::string_view(format.ending) == "svg";
    return {QLatin1String(format.ending), settings.size.value_or(format.size), settings.paper,
            settings.text.value_or(isSvg ? TextForm::outlines : TextForm::letters)};
}

PictureLayout layoutOf(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                       const std::vector<raft::Moment>& moments, bool isSeries) {
    using scene::Part;
    PictureLayout layout;
    layout.isSeries = isSeries;
    layout.form = formOf(settings, format);
    const bool isFitted = !hasOwnHeight(settings) && !settings.showsCharts;
    if (!hasOwnHeight(settings) && settings.paper)
        layout.form.paper->setHeight(settings.paper->width() * 9 / 16);
    if (!hasOwnHeight(settings))
        layout.form.pixels.setHeight(layout.form.pixels.width() * 9 / 16);
    if (layout.form.paper)
        layout.form.pixels = (*layout.form.paper * kPrinted / 25.4).toSize();
    layout.look = source.look(layout.form.pixels,
                              isSeries ? scene::Parts{Part::stage, Part::sentence} : scene::Parts{Part::stage});
    if (!isFitted)
        return layout;
    const double width = layout.look.size.width;
    double height = 0;
    constexpr std::size_t kSampled = 8;
    for (std::size_t i = 0; i < moments.size(); i += moments.size() / kSampled + 1)
        height = std::max(height, scene::fittingHeight(width, [&](scene::Size size) {
                              scene::SheetLook look = layout.look;
                              look.size = size;
                              return source.picture(moments[i], look, layout.isSeries);
                          }));
    // Arrows need room to be read, even where no text does.
    constexpr double kLine = 62;
    if (layout.look.parts == scene::Parts{Part::spaceTime})
        height = std::max(height, kLine * static_cast<double>(source.timeline().present().hosts().size() + 1));
    layout.look.size.height = height;
    scene::Rect content;
    for (const raft::Moment& moment : moments)
        content = content.united(scene::contentOf(source.picture(moment, layout.look, layout.isSeries)));
    layout.content = content;
    layout.form = fittedTo(layout.form, {{content.width, content.height}, {}, {}});
    return layout;
}

raft::Expected<QByteArray> pictureOf(ExportSource& source, const ExportSettings& settings, const PictureLayout& layout,
                                     const raft::Moment& moment, const ExportProgress& progress) {
    QByteArray content;
    const auto draw = [&, language = Language::ofThisThread()] {
        const LanguageScope scope(language);
        content = chartsFile(source, layout.form, moment.events);
    };
    if (!settings.showsCharts) {
        const auto sheet = settings.handout ? panelsOf(source, settings, layout, progress)
                                            : figureOf(source, settings, layout, moment);
        if (!sheet)
            return std::unexpected(sheet.error());
        const PictureForm form = settings.handout || settings.hasLegend ? fittedTo(layout.form, *sheet) : layout.form;
        const std::string title = layout.isSeries ? source.captionAt(moment) : source.title();
        content = pictureFile(*sheet, form, title, &source.maker());
    } else if (QThread::currentThread() == qApp->thread()) {
        draw();
    } else {
        QMetaObject::invokeMethod(qApp, draw, Qt::BlockingQueuedConnection);
    }
    if (content.isEmpty())
        return tooManyPixels();
    return content;
}

} // namespace raftarium
