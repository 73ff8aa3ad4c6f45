// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/explore/Distribution.h"

#include <QGraphicsScene>
#include <QWidget>

class QChart;

/// A distribution as bars.
namespace raftarium {

/// As in the charts of a run, Qt Charts draws the series, and the widget the text. It is as tall as its bars need.
class DistributionChart : public QWidget {
public:
    explicit DistributionChart(QWidget* parent = nullptr);

    [[nodiscard]] const Distribution& distribution() const { return distribution_; }
    void setDistribution(Distribution distribution);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    [[nodiscard]] std::size_t highest() const;
    [[nodiscard]] QRectF plotArea() const;
    [[nodiscard]] QColor colorOf(Distribution::Tone tone) const;
    void fillChart();
    void arrange();
    void drawRowLabels(QPainter& painter, const QRectF& area) const;
    void drawAxes(QPainter& painter, const QRectF& area) const;
    void drawPercentiles(QPainter& painter, const QRectF& area) const;

    Distribution distribution_;
    QGraphicsScene scene_;
    /// The scene owns it.
    QChart* chart_;
};

} // namespace raftarium
