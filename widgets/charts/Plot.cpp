// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/charts/Plot.h"

#include "widgets/paint/PicturePainter.h"
#include "widgets/text/JoinedText.h"
#include "widgets/text/Languages.h"
#include "widgets/text/TimeWords.h"

#include <QAreaSeries>
#include <QLineSeries>
#include <QLocale>
#include <QScatterSeries>
#include <QValueAxis>

#include <algorithm>
#include <cmath>

// Turns columns of measures into points. Time is in microseconds on all axes.

namespace raftarium {

/// The height of a row, and how much of it a value can fill.
static constexpr double kRowHeight = 33;
static constexpr double kFilled = 0.86;

static double timeOf(const raft::Measures& measures, std::size_t column) {
    return static_cast<double>(measures.from() + measures.width() * static_cast<raft::Time>(column));
}

Plot::Plot(QString title, QString note, double height)
    : title_(std::move(title))
    , note_(std::move(note))
    , height_(height)
    , chart_(new QChart) {
    chart_->legend()->hide();
    chart_->setBackgroundVisible(false);
    chart_->setMargins({});
    chart_->setContentsMargins(0, 0, 0, 0);
    chart_->setAnimationOptions(QChart::NoAnimation);
    for (const Qt::Alignment edge : {Qt::AlignBottom, Qt::AlignLeft}) {
        auto* axis = new QValueAxis;
        axis->setVisible(false);
        chart_->addAxis(axis, edge);
    }
}

/// The scene owns the chart.
Plot::~Plot() = default;

void Plot::add(QAbstractSeries* series) {
    chart_->addSeries(series);
    for (QAbstractAxis* axis : chart_->axes())
        series->attachAxis(axis);
}

QAreaSeries* Plot::addArea() {
    auto* area = new QAreaSeries(new QLineSeries(chart_), new QLineSeries(chart_));
    add(area);
    return area;
}

void Plot::setRange(double low, double high) { chart_->axes(Qt::Vertical).constFirst()->setRange(low, high); }

void Plot::show(const raft::Measures& measures, const raft::Cluster& cluster, const scene::Stretch& stretch,
                const scene::Theme& theme) {
    chart_->axes(Qt::Horizontal)
        .constFirst()
        ->setRange(static_cast<double>(stretch.from), static_cast<double>(stretch.to));
    labels_.clear();
    summary_.clear();
    fill(measures, cluster, theme);
}

double RowsPlot::height() const { return kRowHeight * static_cast<double>(std::max<std::size_t>(1, labels_.size())); }

void RowsPlot::fill(const raft::Measures& measures, const raft::Cluster& cluster, const scene::Theme& theme) {
    const std::vector<Row> rows = read_(measures, cluster);
    while (areas_.size() < rows.size())
        areas_.push_back(addArea());
    double greatest = 1;
    for (const Row& row : rows) {
        for (const double value : row.values)
            greatest = std::max(greatest, value);
    }
    const double end = timeOf(measures, raft::Measures::kColumns);
    for (std::size_t i = 0; i < areas_.size(); ++i) {
        areas_[i]->setVisible(i < rows.size());
        if (i >= rows.size())
            continue;
        const double ground = static_cast<double>(rows.size() - 1 - i);
        QList<QPointF> points;
        double last = -1;
        for (std::size_t column = 0; column < rows[i].values.size(); ++column) {
            const double value = ground + kFilled * rows[i].values[column] / greatest;
            if (value == last)
                continue;
            const double time = timeOf(measures, column);
            if (last >= 0)
                points.append({time, last});
            points.append({time, value});
            last = value;
        }
        points.append({std::min(end, timeOf(measures, rows[i].values.size())), std::max(last, ground)});
        areas_[i]->upperSeries()->replace(points);
        areas_[i]->lowerSeries()->replace(
            QList<QPointF>{{points.constFirst().x(), ground}, {points.constLast().x(), ground}});
        // Whole rows of black would waste ink.
        const bool isBlack = theme.outlined && theme.kind != scene::ThemeKind::paper;
        areas_[i]->setBrush(
            toQColor(isBlack ? theme.ink : scene::blended(scene::faded(theme.soft, 0.35), theme.panel)));
        areas_[i]->setPen(QPen(toQColor(theme.soft), 1.2));
        summary_ = clauses(
            {summary_, rows[i].name + QLatin1Char(' ') + spokenLocale().toString(std::lround(rows[i].values.back()))});
        labels_.push_back({rows[i].name, (static_cast<double>(i) + 0.6) / static_cast<double>(rows.size()), true});
    }
    setRange(0, static_cast<double>(std::max<std::size_t>(1, rows.size())));
}

TermPlot::TermPlot(QString title) : Plot(std::move(title), {}, 104) {
    for (std::size_t i = 0; i < scene::kTermColors; ++i)
        areas_.push_back(addArea());
}

/// A time span in which this was the highest term.
struct TermBand {
    double from;
    double to;
    raft::Term term;
};

static std::vector<TermBand> bandsOf(const raft::Measures& measures) {
    std::vector<TermBand> bands;
    std::size_t end = 0;
    for (std::size_t column = 0; column < raft::Measures::kColumns; ++column) {
        for (const raft::ServerMeasures& server : measures.servers()) {
            if (server.term[column].count == 0)
                continue;
            end = column + 1;
            const raft::Term term = server.term[column].greatest;
            if (term <= (bands.empty() ? 0 : bands.back().term))
                continue;
            const double time = timeOf(measures, column);
            if (!bands.empty())
                bands.back().to = time;
            bands.push_back({time, time, term});
        }
    }
    if (!bands.empty())
        bands.back().to = timeOf(measures, end);
    return bands;
}

void TermPlot::fill(const raft::Measures& measures, const raft::Cluster& /*cluster*/, const scene::Theme& theme) {
    const std::vector<TermBand> bands = bandsOf(measures);
    const raft::Term term = bands.empty() ? 0 : bands.back().term;
    summary_ = spokenLocale().toString(static_cast<qulonglong>(term));
    const double high = std::max(4.0, static_cast<double>(term) * 1.08);
    const double thick = high / 26;
    // Between its bands, an area of one colour has no height.
    std::vector<std::pair<QList<QPointF>, QList<QPointF>>> points(scene::kTermColors);
    for (const TermBand& band : bands) {
        auto& [upper, lower] =
            points[static_cast<std::size_t>((band.term + scene::kTermColors - 1) % scene::kTermColors)];
        const auto value = static_cast<double>(band.term);
        for (const double time : {band.from, band.to}) {
            if (time == band.from) {
                upper.append({time, value});
                lower.append({time, value});
            }
            upper.append({time, value + thick});
            lower.append({time, value - thick});
        }
        upper.append({band.to, value});
        lower.append({band.to, value});
    }
    for (std::size_t i = 0; i < scene::kTermColors; ++i) {
        areas_[i]->upperSeries()->replace(points[i].first);
        areas_[i]->lowerSeries()->replace(points[i].second);
        areas_[i]->setBrush(toQColor(theme.term(i + 1).fill));
        // On paper, some terms are as light as the background.
        const bool isPaper = theme.kind == scene::ThemeKind::paper;
        areas_[i]->setPen(isPaper ? QPen(toQColor(theme.ink), 1) : QPen(Qt::NoPen));
        areas_[i]->setVisible(!points[i].first.isEmpty());
    }
    setRange(0, high);
    const double step = std::max(1.0, std::pow(10, std::floor(std::log10(high))) / 2);
    for (double value = 0; value < high; value += step * std::max(1.0, std::round(high / step / 4)))
        labels_.push_back({QString::number(std::lround(value)), 1 - value / high});
}

DurationPlot::DurationPlot(QString title, Kind kind) : Plot(std::move(title), {}, 104), kind_(kind) {
    const std::size_t series = kind == Kind::elections ? scene::kTermColors : 1;
    for (std::size_t i = 0; i < series; ++i) {
        points_.push_back(new QScatterSeries);
        points_.back()->setMarkerSize(kind == Kind::elections ? 10 : 4);
        add(points_.back());
    }
}

void DurationPlot::fill(const raft::Measures& measures, const raft::Cluster& /*cluster*/, const scene::Theme& theme) {
    std::vector<QList<QPointF>> points(points_.size());
    double low = 1e12;
    double high = 0;
    const auto append = [&](std::size_t series, std::size_t column, std::uint64_t duration) {
        const double height = std::log10(std::max(100.0, static_cast<double>(duration)));
        low = std::min(low, height);
        high = std::max(high, height);
        points[series].append({timeOf(measures, column) + static_cast<double>(measures.width()) / 2, height});
    };
    for (std::size_t column = 0; column < raft::Measures::kColumns; ++column) {
        if (kind_ == Kind::elections && measures.elections()[column].count > 0) {
            const raft::Term term = measures.electedIn()[column];
            append(static_cast<std::size_t>((term + scene::kTermColors - 1) % scene::kTermColors), column,
                   measures.elections()[column].greatest);
        }
        if (kind_ == Kind::commits && measures.commits()[column].count > 0) {
            append(0, column, measures.commits()[column].least);
            append(0, column, measures.commits()[column].greatest);
        }
    }
    for (std::size_t i = 0; i < points_.size(); ++i) {
        points_[i]->replace(points[i]);
        const scene::Color color = kind_ == Kind::commits ? theme.soft : theme.term(i + 1).fill;
        points_[i]->setColor(toQColor(color));
        points_[i]->setBorderColor(toQColor(kind_ == Kind::commits ? color : theme.term(i + 1).line));
    }
    if (high > 0)
        summary_ = stretchWords(std::lround(std::pow(10, low))) + QStringLiteral("–") +
                   stretchWords(std::lround(std::pow(10, high)));
    const double bottom = high == 0 ? 3 : std::floor(low + 1e-9);
    const double top = std::max(bottom + 1, std::ceil(high + 1e-9));
    setRange(bottom - 0.06, top + 0.06);
    for (double power = bottom; power <= top; ++power) {
        labels_.push_back({stretchWords(static_cast<raft::Time>(std::lround(std::pow(10, power)))),
                           1 - (power - bottom + 0.06) / (top - bottom + 0.12)});
    }
}

} // namespace raftarium
