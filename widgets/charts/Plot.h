// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Measures.h"
#include "widgets/scene/overtime/TimeAxis.h"
#include "widgets/scene/picture/Theme.h"

#include <QChart>
#include <QString>

#include <vector>

class QAbstractSeries;
class QAreaSeries;
class QScatterSeries;

/// One chart of a page: Qt Charts draws its series, and the page its text.
namespace raftarium {

/// A label beside a chart, at a share of its height from the top.
struct PlotLabel {
    QString text;
    double at = 0;
    /// Whether it is the name of a row, not a value.
    bool isName = false;
};

/// A chart over time. Series are made once and their points replaced, so that a long run costs no more than a short
/// one.
class Plot {
public:
    Plot(QString title, QString note, double height);
    virtual ~Plot();
    Plot(const Plot&) = delete;
    Plot& operator=(const Plot&) = delete;

    [[nodiscard]] QChart& chart() const { return *chart_; }
    [[nodiscard]] const QString& title() const { return title_; }
    [[nodiscard]] const QString& note() const { return note_; }
    [[nodiscard]] const QString& summary() const { return summary_; }
    /// Its preferred height at a text scale of 1.
    [[nodiscard]] virtual double height() const { return height_; }
    [[nodiscard]] const std::vector<PlotLabel>& labels() const { return labels_; }

    void show(const raft::Measures& measures, const raft::Cluster& cluster, const scene::Stretch& stretch,
              const scene::Theme& theme);

protected:
    virtual void fill(const raft::Measures& measures, const raft::Cluster& cluster, const scene::Theme& theme) = 0;
    /// Adds a series that the chart then owns.
    void add(QAbstractSeries* series);
    /// Adds an area between two lines, which the chart then owns.
    QAreaSeries* addArea();
    /// Sets the values at the lower and the upper edge.
    void setRange(double low, double high);

    std::vector<PlotLabel> labels_;
    QString summary_;

private:
    QString title_;
    QString note_;
    double height_;
    QChart* chart_;
};

/// A row for each server or kind of message, which shows how its value rises and falls.
class RowsPlot : public Plot {
public:
    /// One row: its name, and its values, by column of the measures. The row ends with its last value.
    struct Row {
        QString name;
        std::vector<double> values;
    };
    using Read = std::vector<Row> (*)(const raft::Measures&, const raft::Cluster&);

    RowsPlot(QString title, QString note, Read read) : Plot(std::move(title), std::move(note), 0), read_(read) {}
    [[nodiscard]] double height() const override;

protected:
    void fill(const raft::Measures& measures, const raft::Cluster& cluster, const scene::Theme& theme) override;

private:
    Read read_;
    std::vector<QAreaSeries*> areas_;
};

/// The highest term over time, in its colour.
class TermPlot : public Plot {
public:
    explicit TermPlot(QString title);

protected:
    void fill(const raft::Measures& measures, const raft::Cluster& cluster, const scene::Theme& theme) override;

private:
    std::vector<QAreaSeries*> areas_;
};

/// Durations on a logarithmic scale.
class DurationPlot : public Plot {
public:
    /// Elections, each in the colour of its term, or commits.
    enum class Kind : std::uint8_t { elections, commits };

    DurationPlot(QString title, Kind kind);

protected:
    void fill(const raft::Measures& measures, const raft::Cluster& cluster, const scene::Theme& theme) override;

private:
    Kind kind_;
    std::vector<QScatterSeries*> points_;
};

} // namespace raftarium
