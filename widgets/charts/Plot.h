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

struct PlotTexts {
    /// The question that the chart answers.
    QString title;
    /// What its height means; for rows, %1 is the value that fills one.
    QString unit;
    /// What to do while it is empty.
    QString advice;
};

/// A chart over time. Series are made once and their points replaced, so that a long run costs no more than a short
/// one.
class Plot {
public:
    Plot(PlotTexts texts, double height);
    virtual ~Plot();
    Plot(const Plot&) = delete;
    Plot& operator=(const Plot&) = delete;

    [[nodiscard]] QChart& chart() const { return *chart_; }
    [[nodiscard]] const QString& title() const { return texts_.title; }
    [[nodiscard]] const QString& unit() const { return unit_; }
    [[nodiscard]] const QString& advice() const { return texts_.advice; }
    /// Its last values; empty while it has none.
    [[nodiscard]] const QString& summary() const { return summary_; }
    /// The value at a time, and at a share of its height from the top; empty if there is none within `reach`.
    [[nodiscard]] virtual QString valueAt(const raft::Measures& measures, raft::Time time, double share,
                                          raft::Time reach) const = 0;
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
    QString unit_;

private:
    PlotTexts texts_;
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
        /// The terms that colour it, in the same way; empty for those of the cluster.
        std::vector<double> terms{};
    };
    using Read = std::vector<Row> (*)(const raft::Measures&, const raft::Cluster&);

    RowsPlot(PlotTexts texts, Read read) : Plot(std::move(texts), 0), read_(read) {}
    [[nodiscard]] QString valueAt(const raft::Measures& measures, raft::Time time, double share,
                                  raft::Time reach) const override;
    [[nodiscard]] double height() const override;

protected:
    void fill(const raft::Measures& measures, const raft::Cluster& cluster, const scene::Theme& theme) override;

private:
    Read read_;
    std::vector<Row> rows_;
    std::vector<QAreaSeries*> areas_;
};

/// The highest term over time, in its colour.
class TermPlot : public Plot {
public:
    explicit TermPlot(PlotTexts texts);
    [[nodiscard]] QString valueAt(const raft::Measures& measures, raft::Time time, double share,
                                  raft::Time reach) const override;

protected:
    void fill(const raft::Measures& measures, const raft::Cluster& cluster, const scene::Theme& theme) override;

private:
    std::vector<QAreaSeries*> areas_;
};

/// Durations, each in the colour of its term.
class DurationPlot : public Plot {
public:
    enum class Kind : std::uint8_t { elections, commits };

    DurationPlot(PlotTexts texts, Kind kind);
    [[nodiscard]] QString valueAt(const raft::Measures& measures, raft::Time time, double share,
                                  raft::Time reach) const override;

protected:
    void fill(const raft::Measures& measures, const raft::Cluster& cluster, const scene::Theme& theme) override;

private:
    [[nodiscard]] const std::vector<raft::Spread>& columnsOf(const raft::Measures& measures) const {
        return kind_ == Kind::elections ? measures.elections() : measures.commits();
    }

    Kind kind_;
    std::vector<QScatterSeries*> points_;
};

} // namespace raftarium
