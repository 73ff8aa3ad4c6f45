// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/charts/DowntimePage.h"

#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Setup.h"
#include "widgets/controls/TimeBox.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/playback/ViewState.h"

#include <QChartView>
#include <QLineSeries>
#include <QLogValueAxis>
#include <QScatterSeries>
#include <QValueAxis>

#include <algorithm>
#include <cmath>

namespace raftarium {

using raft::explore::DowntimeFigures;
using raft::explore::kLongestDowntime;

static double chartedTime(raft::Time time) {
    return static_cast<double>(std::clamp<raft::Time>(time, 1, kLongestDowntime)) / kMillisecond;
}

DowntimePage::DowntimePage(const ViewState& view, QWidget* covered)
    : CoveringPage("downtimePage", covered)
    , view_(view)
    , leastLatency_(new TimeBox("leastLatency", 0))
    , mostLatency_(new TimeBox("mostLatency", 0))
    , disk_(new TimeBox("diskTime", 0))
    , chart_(new QChart)
    , table_(withMarkup(makeParagraph("downtimeTable"))) {
    constexpr int kLowestChart = 250;
    chart_->legend()->hide();
    chart_->setMargins({});
    chart_->setBackgroundVisible(false);
    auto* drawing = named("downtimeChart", new QChartView(chart_));
    drawing->setRenderHint(QPainter::Antialiasing);
    drawing->setMinimumHeight(kLowestChart);
    drawing->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    drawing->setAccessibleName(tr("Time without a leader (ms)"));
    auto* inside = new QWidget;
    auto* column = makeColumn(inside, {14, 8, 14, 8}, 6);
    column->addLayout(makeFields());
    column->addWidget(drawing, 1);
    column->addWidget(table_);
    column->addWidget(makeParagraph(
        "downtimeDifference",
        tr("The paper says only that a round of messages took about 15 ms, so we begin with 7 to 8 ms each way. With "
           "that, "
           "we wait longer than its authors did: "
           "votes split whenever a second timer runs out before the first request arrives. Try a latency of 2 ms.")));
    column->addWidget(
        styled("quiet", makeParagraph("downtimeSetup", tr("Each curve has 1,000 trials with five servers. All logs "
                                                          "differ in length, so only two followers can win. "
                                                          "The leader sends a heartbeat, and crashes before the next "
                                                          "one. Dots and dashed lines mark the paper's figures."))));
    auto* area = new QScrollArea;
    putInto(*area, inside);
    makeColumn(this, {}, 0)->addWidget(area);
    setFocusProxy(area);
    connect(&view, &ViewState::themeChanged, this, &DowntimePage::fillChart);
}

QLayout* DowntimePage::makeFields() {
    constexpr double kLongestField = 500;
    auto* fields = new FlowLayout(12);
    for (const auto& [words, field] :
         {std::pair<QString, QWidget*>(tr("Latency, one way"), makeRange(leastLatency_, mostLatency_)),
          std::pair<QString, QWidget*>(tr("Disk write"), disk_)}) {
        auto* pair = new QWidget;
        addWidgets(*makeRow(pair, {}, 6), {new QLabel(words), field});
        fields->addWidget(pair);
        for (TimeBox* box : pair->findChildren<TimeBox*>()) {
            box->setMaximum(kLongestField);
            box->setAccessibleName(words);
            connect(box, &TimeBox::valueChanged, this, &DowntimePage::runTrials);
        }
    }
    return fields;
}

void DowntimePage::open(const std::string& graph) {
    curves_ = raft::explore::downtimeCurves(graph);
    const raft::explore::DowntimeSetup usual;
    leastLatency_->setTime(usual.latency.low);
    mostLatency_->setTime(usual.latency.high);
    disk_->setTime(usual.diskWrite.low);
    cover();
    runTrials();
}

void DowntimePage::runTrials() {
    times_.clear();
    fillChart();
    const raft::explore::DowntimeSetup setup{
        {leastLatency_->time(), std::max(leastLatency_->time(), mostLatency_->time())}, {disk_->time(), disk_->time()}};
    job_.start([this, setup, curves = curves_](const BackgroundJob::Control& control) -> BackgroundJob::Report {
        for (const raft::explore::DowntimeCurve& curve : curves) {
            std::vector<raft::Time> times;
            while (times.size() < raft::explore::kDowntimeTrials && control.keepRunning())
                times.push_back(raft::explore::downtime(setup, curve.electionTimeout, times.size()));
            std::ranges::sort(times);
            control.report([this, times] {
                times_.push_back(times);
                fillChart();
            });
        }
        return [] {};
    });
}

QColor DowntimePage::colorOf(std::size_t curve) const { return toQColor(view_.theme().term(curve + 1).line); }

void DowntimePage::addAxes() {
    double longest = 1000;
    for (const auto& times : times_)
        longest = std::max(longest, chartedTime(times.back()));
    auto* time = new QLogValueAxis;
    // No leader comes sooner than half of the shortest timeout after the crash.
    time->setRange(chartedTime(curves_.front().electionTimeout.low / 2), longest * 1.2);
    time->setMinorTickCount(-1);
    time->setLabelFormat(QStringLiteral("%d"));
    time->setTitleText(tr("Time without a leader (ms)"));
    auto* share = new QValueAxis;
    // A mark at 100 % needs room above it.
    share->setRange(0, 115);
    share->setTickType(QValueAxis::TicksDynamic);
    share->setTickInterval(25);
    share->setLabelFormat(QStringLiteral("%d"));
    share->setTitleText(tr("Trials ended (%)"));
    chart_->addAxis(time, Qt::AlignBottom);
    chart_->addAxis(share, Qt::AlignLeft);
    for (QAbstractAxis* axis : chart_->axes()) {
        axis->setLabelsFont(font());
        axis->setTitleFont(font());
        axis->setTruncateLabels(false);
        axis->setLabelsColor(toQColor(view_.theme().ink));
        axis->setTitleBrush(toQColor(view_.theme().soft));
        axis->setGridLineColor(toQColor(view_.theme().line));
        axis->setMinorGridLineColor(toQColor(view_.theme().track));
    }
}

void DowntimePage::addSeries(QXYSeries* series) {
    chart_->addSeries(series);
    for (QAbstractAxis* axis : chart_->axes())
        series->attachAxis(axis);
}

/// A median or a longest time is a point of the paper's curve. A mean is not, so it gets a line.
void DowntimePage::markPaper(std::size_t curve) {
    const DowntimeFigures& paper = curves_[curve].paper;
    auto* dots = new QScatterSeries;
    for (const auto& [time, share] : {std::pair(paper.median, 50), std::pair(paper.longest, 100)}) {
        if (time && *time != raft::kNever)
            dots->append(chartedTime(*time), share);
    }
    addSeries(dots);
    dots->setColor(colorOf(curve));
    dots->setBorderColor(toQColor(view_.theme().ink));
    dots->setPointLabelsFormat(tr("paper: %1").arg(u"@xPoint"));
    dots->setPointLabelsColor(toQColor(view_.theme().ink));
    dots->setPointLabelsFont(font());
    dots->setPointLabelsClipping(false);
    dots->setPointLabelsVisible(true);
    if (!paper.mean)
        return;
    auto* line = new QLineSeries;
    line->append({{chartedTime(*paper.mean), 0}, {chartedTime(*paper.mean), 100}});
    addSeries(line);
    line->setPen(QPen(colorOf(curve), 2, Qt::DashLine));
}

void DowntimePage::fillChart() {
    chart_->removeAllSeries();
    for (QAbstractAxis* axis : chart_->axes()) {
        chart_->removeAxis(axis);
        delete axis;
    }
    if (curves_.empty())
        return;
    addAxes();
    for (std::size_t curve = 0; curve < times_.size(); ++curve) {
        const std::vector<raft::Time>& times = times_[curve];
        QList<QPointF> points{{chartedTime(curves_[curve].electionTimeout.low / 2), 0},
                              {chartedTime(times.front()), 0}};
        for (std::size_t i = 0; i < times.size() && times[i] != raft::kNever; ++i)
            points.append(
                {chartedTime(times[i]), 100 * static_cast<double>(i + 1) / static_cast<double>(times.size())});
        auto* series = new QLineSeries;
        series->replace(points);
        addSeries(series);
        series->setPen(QPen(colorOf(curve), 3));
    }
    for (std::size_t curve = 0; curve < curves_.size(); ++curve)
        markPaper(curve);
    table_->setText(table());
}

/// The figures in milliseconds. It is also the chart's legend.
QString DowntimePage::table() const {
    const auto words = [this](const std::optional<raft::Time>& time) {
        if (!time)
            return QStringLiteral("–");
        return QLatin1String(*time == raft::kNever ? "&gt;&nbsp;" : "") + locale().toString(qRound(chartedTime(*time)));
    };
    QString html = QStringLiteral("<table width='100%' cellspacing='0'><tr>");
    for (const QString& heading : {tr("Timeouts (ms)"), tr("Median"), tr("Mean"), tr("Longest")})
        html += QStringLiteral("<th align='left'>%1</th>").arg(heading);
    for (std::size_t i = 0; i < curves_.size(); ++i) {
        const auto& [timeout, paper] = curves_[i];
        html += QStringLiteral("</tr><tr><td><span style='color:%1'>●</span> %2–%3</td>")
                    .arg(colorOf(i).name(), words(timeout.low), words(timeout.high));
        for (const auto figure : {&DowntimeFigures::median, &DowntimeFigures::mean, &DowntimeFigures::longest}) {
            html += QStringLiteral("<td>") +
                    (i < times_.size() ? words(raft::explore::figuresOf(times_[i]).*figure) : QStringLiteral("…"));
            if (paper.*figure)
                html += QStringLiteral(" · <b>%1</b>").arg(tr("paper: %1").arg(words(paper.*figure)));
            html += QStringLiteral("</td>");
        }
    }
    return html + QStringLiteral("</tr></table>");
}

} // namespace raftarium
