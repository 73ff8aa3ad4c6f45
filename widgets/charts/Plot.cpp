// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/charts/Plot.h"

#include "widgets/paint/PicturePainter.h"
#include "widgets/text/JoinedText.h"
#include "widgets/text/Languages.h"
#include "widgets/text/TimeWords.h"

#include <QAreaSeries>
#include <QCoreApplication>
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

static std::size_t columnAt(const raft::Measures& measures, raft::Time time) {
    return static_cast<std::size_t>(std::max<raft::Time>(0, time - measures.from()) / measures.width());
}

static std::size_t colorOfTerm(raft::Term term) {
    return static_cast<std::size_t>((term + scene::kTermColors - 1) % scene::kTermColors);
}

/// The highest term so far, for each column.
static std::vector<double> highestTerms(const raft::Measures& measures) {
    std::vector<double> terms(raft::Measures::kColumns);
    double highest = 0;
    for (std::size_t column = 0; column < terms.size(); ++column) {
        for (const raft::ServerMeasures& server : measures.servers()) {
            if (server.term[column].count > 0)
                highest = std::max(highest, static_cast<double>(server.term[column].greatest));
        }
        terms[column] = highest;
    }
    return terms;
}

/// Colours an area of `columns` columns by their terms.
static QBrush termBrush(const std::vector<double>& terms, std::size_t columns, const scene::Theme& theme) {
    QLinearGradient stripes(0, 0, 1, 0);
    stripes.setCoordinateMode(QGradient::ObjectMode);
    const auto colorAt = [&](std::size_t column) {
        return toQColor(theme.term(static_cast<raft::Term>(terms[std::min(column, terms.size() - 1)])).fill);
    };
    stripes.setColorAt(0, colorAt(0));
    for (std::size_t column = 1; column < std::min(columns, terms.size()); ++column) {
        if (terms[column] == terms[column - 1])
            continue;
        const double share = static_cast<double>(column) / static_cast<double>(columns);
        stripes.setColorAt(share - 1e-5, colorAt(column - 1));
        stripes.setColorAt(share, colorAt(column));
    }
    stripes.setColorAt(1, colorAt(columns - 1));
    return stripes;
}

Plot::Plot(PlotTexts texts, double height) : texts_(std::move(texts)), height_(height), chart_(new QChart) {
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
    unit_ = texts_.unit;
    fill(measures, cluster, theme);
    chart_->setVisible(!summary_.isEmpty());
    if (summary_.isEmpty())
        labels_.clear();
}

double RowsPlot::height() const { return kRowHeight * static_cast<double>(std::max<std::size_t>(1, labels_.size())); }

void RowsPlot::fill(const raft::Measures& measures, const raft::Cluster& cluster, const scene::Theme& theme) {
    const std::vector<Row>& rows = rows_ = read_(measures, cluster);
    const std::vector<double> terms = highestTerms(measures);
    while (areas_.size() < rows.size())
        areas_.push_back(addArea());
    double greatest = 0;
    for (const Row& row : rows) {
        for (const double value : row.values)
            greatest = std::max(greatest, value);
    }
    if (greatest == 0)
        return;
    unit_ = unit_.arg(spokenLocale().toString(std::lround(greatest)));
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
        areas_[i]->setBrush(termBrush(rows[i].terms.empty() ? terms : rows[i].terms, rows[i].values.size(), theme));
        areas_[i]->setPen(QPen(toQColor(theme.soft), 1.2));
        summary_ = clauses(
            {summary_, rows[i].name + QLatin1Char(' ') + spokenLocale().toString(std::lround(rows[i].values.back()))});
        labels_.push_back({rows[i].name, (static_cast<double>(i) + 0.6) / static_cast<double>(rows.size()), true});
    }
    setRange(0, static_cast<double>(std::max<std::size_t>(1, rows.size())));
}

QString RowsPlot::valueAt(const raft::Measures& measures, raft::Time time, double share, raft::Time /*reach*/) const {
    const auto row = static_cast<std::size_t>(share * static_cast<double>(rows_.size()));
    const std::size_t column = columnAt(measures, time);
    if (row >= rows_.size() || column >= rows_[row].values.size())
        return {};
    return labelled(rows_[row].name, spokenLocale().toString(std::lround(rows_[row].values[column])));
}

QString TermPlot::valueAt(const raft::Measures& measures, raft::Time time, double /*share*/,
                          raft::Time /*reach*/) const {
    const std::size_t column = std::min(columnAt(measures, time), raft::Measures::kColumns - 1);
    return QCoreApplication::translate("Charts", "term %1").arg(std::lround(highestTerms(measures)[column]));
}

TermPlot::TermPlot(PlotTexts texts) : Plot(std::move(texts), 104) {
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
    summary_ = term == 0 ? QString() : spokenLocale().toString(static_cast<qulonglong>(term));
    const double high = std::max(4.0, static_cast<double>(term) * 1.08);
    const double thick = high / 26;
    // Between its bands, an area of one colour has no height.
    std::vector<std::pair<QList<QPointF>, QList<QPointF>>> points(scene::kTermColors);
    for (const TermBand& band : bands) {
        auto& [upper, lower] = points[colorOfTerm(band.term)];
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

DurationPlot::DurationPlot(PlotTexts texts, Kind kind) : Plot(std::move(texts), 104), kind_(kind) {
    for (std::size_t i = 0; i < scene::kTermColors; ++i) {
        points_.push_back(new QScatterSeries);
        add(points_.back());
    }
}

QString DurationPlot::valueAt(const raft::Measures& measures, raft::Time time, double /*share*/,
                              raft::Time reach) const {
    const std::vector<raft::Spread>& columns = columnsOf(measures);
    const std::size_t middle = columnAt(measures, time);
    for (std::size_t away = 0; away <= static_cast<std::size_t>(reach / measures.width()); ++away) {
        // Before the first column, the difference wraps around to beyond the last.
        for (const std::size_t column : {middle + away, middle - away}) {
            if (column < columns.size() && columns[column].count > 0)
                return stretchWords(static_cast<raft::Time>(columns[column].greatest));
        }
    }
    return {};
}

void DurationPlot::fill(const raft::Measures& measures, const raft::Cluster& /*cluster*/, const scene::Theme& theme) {
    constexpr qsizetype kFew = 60;
    const std::vector<raft::Spread>& columns = columnsOf(measures);
    const std::vector<double> terms = highestTerms(measures);
    std::vector<QList<QPointF>> points(points_.size());
    raft::Spread all;
    for (std::size_t column = 0; column < columns.size(); ++column) {
        const raft::Spread& here = columns[column];
        if (here.count == 0)
            continue;
        all.add(here);
        const raft::Term term =
            kind_ == Kind::elections ? measures.electedIn()[column] : static_cast<raft::Term>(terms[column]);
        const double time = timeOf(measures, column) + static_cast<double>(measures.width()) / 2;
        points[colorOfTerm(term)].append({time, static_cast<double>(here.greatest)});
        if (kind_ == Kind::commits && here.least != here.greatest)
            points[colorOfTerm(term)].append({time, static_cast<double>(here.least)});
    }
    for (std::size_t i = 0; i < points_.size(); ++i) {
        points_[i]->setMarkerSize(all.count <= kFew ? 13 : 5);
        points_[i]->replace(points[i]);
        points_[i]->setColor(toQColor(theme.term(i + 1).fill));
        points_[i]->setBorderColor(toQColor(theme.term(i + 1).line));
    }
    if (all.count == 0)
        return;
    summary_ = stretchWords(static_cast<raft::Time>(all.least)) + QStringLiteral("–") +
               stretchWords(static_cast<raft::Time>(all.greatest));
    // Two to five steps of 1, 2 or 5 times a power of ten, from 0.
    const double longest = std::max(1'000.0, static_cast<double>(all.greatest));
    const double power = std::pow(10, std::floor(std::log10(longest / 2)));
    const double step = power * (longest / power <= 4 ? 1 : longest / power <= 8 ? 2 : 5);
    const double steps = std::ceil(longest / step);
    const double margin = 0.08 * steps * step;
    setRange(-margin, steps * step + margin);
    for (int i = 0; i <= steps; ++i)
        labels_.push_back({i == 0 ? QStringLiteral("0") : stretchWords(std::lround(i * step)),
                           1 - (i * step + margin) / (steps * step + 2 * margin)});
}

} // namespace raftarium
