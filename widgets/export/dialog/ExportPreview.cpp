// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportPreview.h"

#include "widgets/export/DataFile.h"
#include "widgets/export/PageFile.h"
#include "widgets/export/PictureFile.h"
#include "widgets/export/StoryboardFile.h"
#include "widgets/page/Page.h"
#include "widgets/paint/SheetPainter.h"
#include "widgets/text/Catalogue.h"

#include <QPainter>
#include <QTextLayout>

// A sheet, scaled to fit; or the first lines of a text.

namespace raftarium {

/// How much data to show at most.
static constexpr std::size_t kMostPreviewed = 12'000;
static constexpr int kPieces = 100;

ExportPreview::ExportPreview(Session& session, const ViewState& view, QString title, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , view_(view)
    , title_(title.toStdString())
    , maker_(session.timeline(), pace_, pictureMeasure(), pictureWords()) {
    setObjectName(QStringLiteral("preview"));
    setAccessibleName(tr("Preview"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

scene::SheetLook ExportPreview::look(const ExportFormat& format, const ExportSettings& settings) const {
    const bool isPage = format.kind == ExportKind::page;
    QSize size = settings.size.value_or(format.size);
    if (size.height() == 0)
        size.setHeight(size.width() * 9 / 16);
    scene::SheetLook look = lookOf(settings, size, isPage ? scene::PageSettings().parts : format.parts);
    if (isPage)
        look.size = kPageFrame;
    if (isPage && !settings.theme)
        look.theme = view_.theme();
    if (format.kind == ExportKind::storyboard)
        look = boardLook(settings);
    look.options.places = view_.options().places;
    look.options.layout = settings.layout.value_or(view_.options().layout);
    return look;
}

void ExportPreview::clear() {
    lines_.clear();
    plan_.reset();
    shown_ = {};
    charts_ = {};
    update();
}

void ExportPreview::show(const ExportFormat& format, const ExportSettings& settings) {
    if (settings.from && settings.to && settings.from->events && settings.to->events)
        maker_.keepRoom(*settings.from->events, *settings.to->events);
    clear();
    if (format.kind == ExportKind::data)
        showData(format, settings);
    else if (settings.showsCharts)
        showCharts(look(format, settings));
    else
        shown_.sheet =
            maker_.sheet(look(format, settings), format.kind == ExportKind::page
                                                     ? scene::pageWords(title_, settings.watchOnly, pictureWords())
                                                     : scene::SheetWords{title_, {}, {}, {}});
    update();
}

void ExportPreview::show(const ExportPlanner::Plan& plan, std::size_t frame) {
    plan_ = plan;
    for (const Shot& shot : plan->film) {
        if (frame < shot.frames) {
            shown_ = shot.picture();
            break;
        }
        frame -= shot.frames;
    }
    update();
}

void ExportPreview::show(const ExportPlanner::Plan& plan, const ExportedStep& step) {
    plan_ = plan;
    shown_ = plan->pictureOf(step);
    update();
}

void ExportPreview::showCharts(const scene::SheetLook& look) {
    const QSize size(static_cast<int>(look.size.width), static_cast<int>(look.size.height));
    charts_ = QImage(size, QImage::Format_RGB32);
    QPainter painter(&charts_);
    paintCharts(painter, session_, look.theme, {}, size);
}

void ExportPreview::showData(const ExportFormat& format, const ExportSettings& settings) {
    const raft::Timeline& timeline = session_.timeline();
    const raft::EventIndex first = settings.from ? settings.from->events.value_or(0) : 0;
    const raft::EventIndex last = settings.to ? settings.to->events.value_or(session_.shown()) : session_.shown();
    const raft::Cluster end = timeline.history().stateAfter(last);
    std::string text;
    // Each event is one piece, and can be empty.
    const auto take = [&text, pieces = 0](std::string_view piece) mutable {
        text += piece;
        return text.size() < kMostPreviewed && ++pieces < kPieces;
    };
    const auto made = makeData({timeline, first, end, take}, format.ending, settings.content);
    lines_ = made ? QString::fromStdString(text.substr(0, kMostPreviewed)).remove(QLatin1Char('\r'))
                  : errorText(made.error());
}

/// Draws as many whole lines as there is room for.
static void paintLines(QPainter& painter, const QRectF& place, QString text) {
    QTextLayout layout(text.replace(QLatin1Char('\n'), QChar::LineSeparator), painter.font());
    QTextOption wrapping;
    wrapping.setWrapMode(QTextOption::WrapAnywhere);
    layout.setTextOption(wrapping);
    layout.beginLayout();
    double y = 0;
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(place.width());
        line.setPosition(QPointF(0, y));
        y += line.height();
        if (y > place.height())
            break;
        line.draw(&painter, place.topLeft());
    }
    layout.endLayout();
}

void ExportPreview::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF whole = QRectF(rect()).adjusted(1, 1, -1, -1);
    if (!lines_.isEmpty()) {
        painter.fillRect(whole, toQColor(view_.theme().stage));
        painter.setPen(toQColor(view_.theme().ink));
        paintLines(painter, whole.adjusted(12, 10, -12, -10), lines_);
    } else if (!charts_.isNull() || !sheet().parts.empty()) {
        const QSizeF drawn = charts_.isNull() ? QSizeF(sheet().size.width, sheet().size.height) : charts_.size();
        const QSizeF size = drawn.scaled(whole.size(), Qt::KeepAspectRatio);
        const QPointF corner((width() - size.width()) / 2, (height() - size.height()) / 2);
        painter.save();
        painter.translate(corner);
        painter.scale(size.width() / drawn.width(), size.height() / drawn.height());
        painter.setRenderHint(QPainter::SmoothPixmapTransform);
        if (charts_.isNull())
            paintSheet(painter, sheet(), TextForm::letters, shown_.illustrations);
        else
            painter.drawImage(0, 0, charts_);
        painter.restore();
        painter.setPen(QPen(toQColor(view_.theme().line), 1));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(QRectF(corner, size));
    }
}

} // namespace raftarium
