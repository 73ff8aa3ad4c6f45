// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/likelihood/Downtime.h"
#include "widgets/controls/CoveringPage.h"
#include "widgets/jobs/BackgroundJob.h"

class QChart;
class QLabel;
class QXYSeries;

/// Figure 16 of the paper, as an experiment.
namespace raftarium {

class TimeBox;
class ViewState;

/// Crashes leaders in the background, and draws the times without one as cumulative curves beside the paper's figures.
class DowntimePage : public CoveringPage {
    Q_OBJECT

public:
    /// The view must outlive this object.
    DowntimePage(const ViewState& view, QWidget* covered);

    /// `graph` is as for `downtimeCurves`.
    void open(const std::string& graph);
    /// The sorted times of the curves that are done.
    [[nodiscard]] const std::vector<std::vector<raft::Time>>& times() const { return times_; }
    [[nodiscard]] bool isRunning() const { return job_.isRunning(); }

private:
    QLayout* makeFields();
    void runTrials();
    void fillChart();
    void addAxes();
    void addSeries(QXYSeries* series);
    void markPaper(std::size_t curve);
    [[nodiscard]] QColor colorOf(std::size_t curve) const;
    [[nodiscard]] QString table() const;

    const ViewState& view_;
    std::vector<raft::explore::DowntimeCurve> curves_;
    std::vector<std::vector<raft::Time>> times_;
    TimeBox* leastLatency_;
    TimeBox* mostLatency_;
    TimeBox* disk_;
    QChart* chart_;
    QLabel* table_;
    BackgroundJob job_;
};

} // namespace raftarium
