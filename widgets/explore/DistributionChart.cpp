// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/DistributionChart.h"

#include <QBarSet>
#include <QChart>
#include <QEvent>
#include <QHorizontalStackedBarSeries>
#include <QLocale>
#include <QPainter>
#include <QStackedBarSeries>
#include <QValueAxis>

#include <algorithm>
#include <cmath>

// All sizes follow the font, and all colours the palette.

namespace raftarium {

/// The height of a row and of a histogram, in lines of text.
static constexpr double kLinesPerBar = 1.25;
static constexpr double kLinesPerHistogram = 8;
/// Between a label and what it names, in pixels.
static constexpr double kBarLabelGap = 6;

DistributionChart::DistributionChart(QWidget* parent) : QWidget(parent), chart_(new QChart) {
    chart_->legend()->hide();
    chart_->setBackgroundVisible(false);
    chart_->setMargins({});
    chart_->setContentsMargins(0, 0, 0, 0);
    for (const Qt::Alignment edge : {Qt::AlignBottom, Qt::AlignLeft}) {
        auto* axis = new QValueAxis;
        axis->setVisible(false);
        chart_->addAxis(axis, edge);
    }
    scene_.addItem(chart_);
}

void DistributionChart::setDistribution(Distribution distribution) {
    distribution_ = std::move(distribution);
    setAccessibleName(distribution_.title);
    setAccessibleDescription(distribution_.sentence);
    fillChart();
}

/// The count at the end of the axis.
std::size_t DistributionChart::highest() const {
    std::size_t most = distribution_.isHistogram ? 1 : std::max<std::size_t>(1, distribution_.whole);
    for (const Distribution::Bar& bar : distribution_.bars)
        most = std::max(most, bar.count);
    return most;
}

QRectF DistributionChart::plotArea() const {
    const QFontMetricsF metrics(font());
    const double count = metrics.horizontalAdvance(locale().toString(8'888)) + kBarLabelGap;
    QRectF area = rect();
    if (distribution_.isHistogram) {
        area.adjust(count, 2 * metrics.height() + 2, -1, -metrics.height() - 2);
    } else {
        double names = 0;
        for (const Distribution::Bar& bar : distribution_.bars)
            names = std::max(names, std::ceil(metrics.horizontalAdvance(bar.label)) + 1);
        area.adjust(std::min(names, width() * 0.4) + kBarLabelGap, 0, -count, 0);
    }
    return {area.topLeft(), area.size().expandedTo({1, 1})};
}

QColor DistributionChart::colorOf(Distribution::Tone tone) const {
    if (tone == Distribution::Tone::event)
        return palette().color(QPalette::Link);
    return palette().color(tone == Distribution::Tone::trouble ? QPalette::BrightText : QPalette::PlaceholderText);
}

/// A set of bars has one colour, so each tone is a set; they are stacked, and only one has a height at each place.
void DistributionChart::fillChart() {
    using Tone = Distribution::Tone;
    const bool isUpright = distribution_.isHistogram;
    chart_->removeAllSeries();
    QAbstractBarSeries* series =
        isUpright ? static_cast<QAbstractBarSeries*>(new QStackedBarSeries) : new QHorizontalStackedBarSeries;
    series->setBarWidth(isUpright ? 0.86 : 0.68);
    for (const Tone tone : {Tone::event, Tone::absence, Tone::trouble}) {
        QList<qreal> counts;
        // One future in a thousand must still be visible.
        const double least = static_cast<double>(highest()) / 100;
        for (const Distribution::Bar& bar : distribution_.bars)
            counts += bar.tone == tone && bar.count > 0 ? std::max(least, static_cast<double>(bar.count)) : 0;
        // Qt counts rows from the bottom.
        if (!isUpright)
            std::reverse(counts.begin(), counts.end());
        auto* set = new QBarSet(QString());
        set->append(counts);
        set->setBrush(colorOf(tone));
        set->setPen(QPen(Qt::transparent, 0));
        series->append(set);
    }
    chart_->addSeries(series);
    for (QAbstractAxis* axis : chart_->axes()) {
        series->attachAxis(axis);
        if ((axis->orientation() == Qt::Vertical) == isUpright)
            axis->setRange(0.0, static_cast<double>(highest()));
        else
            axis->setRange(-0.5, static_cast<double>(std::max<std::size_t>(1, distribution_.bars.size())) - 0.5);
    }
    arrange();
}

void DistributionChart::arrange() {
    const double lines =
        distribution_.isHistogram ? kLinesPerHistogram : kLinesPerBar * static_cast<double>(distribution_.bars.size());
    setFixedHeight(static_cast<int>(std::ceil(lines * QFontMetricsF(font()).height())));
    const QRectF area = plotArea();
    chart_->setGeometry(area);
    chart_->setPlotArea(QRectF(QPointF(), area.size()));
    update();
}

void DistributionChart::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    arrange();
}

void DistributionChart::changeEvent(QEvent* event) {
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        fillChart();
}

void DistributionChart::paintEvent(QPaintEvent* /*event*/) {
    if (distribution_.bars.empty())
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF area = plotArea();
    if (distribution_.isHistogram)
        drawAxes(painter, area);
    else
        drawRowLabels(painter, area);
    scene_.render(&painter, rect(), rect());
    drawPercentiles(painter, area);
}

static QColor chartTrackColor(const QPalette& palette) {
    QColor color = palette.color(QPalette::PlaceholderText);
    color.setAlphaF(0.16F);
    return color;
}

void DistributionChart::drawRowLabels(QPainter& painter, const QRectF& area) const {
    const double row = area.height() / static_cast<double>(distribution_.bars.size());
    const double names = area.left() - kBarLabelGap;
    double top = area.top();
    for (const Distribution::Bar& bar : distribution_.bars) {
        painter.fillRect(QRectF(area.left(), top + row * 0.16, area.width(), row * 0.68), chartTrackColor(palette()));
        painter.setPen(palette().color(bar.count > 0 ? QPalette::WindowText : QPalette::PlaceholderText));
        painter.drawText(QRectF(0, top, names, row), Qt::AlignVCenter,
                         QFontMetricsF(font()).elidedText(bar.label, Qt::ElideMiddle, names));
        painter.drawText(QRectF(0, top, width(), row), Qt::AlignVCenter | Qt::AlignRight,
                         locale().toString(static_cast<qulonglong>(bar.count)));
        top += row;
    }
}

void DistributionChart::drawAxes(QPainter& painter, const QRectF& area) const {
    const QFontMetricsF metrics(font());
    const QColor soft = palette().color(QPalette::PlaceholderText);
    for (const auto& [y, count] : {std::pair(area.top(), highest()), std::pair(area.bottom(), std::size_t{0})}) {
        painter.fillRect(QRectF(area.left(), y, area.width(), 1), count == 0 ? soft : chartTrackColor(palette()));
        const QString label = locale().toString(static_cast<qulonglong>(count));
        painter.setPen(soft);
        painter.drawText(
            QPointF(area.left() - kBarLabelGap - metrics.horizontalAdvance(label), y + metrics.capHeight() / 2), label);
    }
    const double baseline = area.bottom() + 2 + metrics.ascent();
    const QString last = distribution_.bars.back().label;
    const double end = width() - metrics.horizontalAdvance(last);
    painter.drawText(QPointF(end, baseline), last);
    // A time that would touch its neighbour is left out.
    double free = 0;
    for (const Distribution::Mark& tick : distribution_.ticks) {
        const double x = area.left() + area.width() * tick.at / static_cast<double>(distribution_.bars.size());
        const double wide = metrics.horizontalAdvance(tick.label);
        const double left = std::min(x - wide / 2, width() - wide);
        if (left < free || (!last.isEmpty() && left + wide + kBarLabelGap > end))
            continue;
        painter.fillRect(QRectF(x - 0.5, area.bottom(), 1, 3), soft);
        painter.drawText(QPointF(left, baseline), tick.label);
        free = left + wide + kBarLabelGap;
    }
}

/// Each label has a line of its own, since the percentiles can be close together.
void DistributionChart::drawPercentiles(QPainter& painter, const QRectF& area) const {
    const QFontMetricsF metrics(font());
    const QColor ink = palette().color(QPalette::WindowText);
    double top = 0;
    for (const Distribution::Mark& mark : distribution_.percentiles) {
        const double x = area.left() + area.width() * mark.at / static_cast<double>(distribution_.bars.size());
        const double wide = metrics.horizontalAdvance(mark.label);
        const double left = std::max(0.0, std::min(x - wide / 2, width() - wide));
        painter.setPen(QPen(ink, 1.2, top == 0 ? Qt::SolidLine : Qt::DashLine));
        painter.drawLine(QPointF(x, area.top()), QPointF(x, area.bottom()));
        painter.drawText(QPointF(left, top + metrics.ascent()), mark.label);
        top += metrics.height();
    }
}

} // namespace raftarium
