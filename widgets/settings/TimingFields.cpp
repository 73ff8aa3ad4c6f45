// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/settings/TimingFields.h"

#include "widgets/controls/TimeBox.h"

#include <QFormLayout>

namespace raftarium {

/// The smallest value for times that cannot be zero, in milliseconds.
static constexpr double kShortest = 0.001;

TimingFields::TimingFields(QWidget* parent)
    : QWidget(parent)
    , electionLow_(new TimeBox("electionLow", kShortest))
    , electionHigh_(new TimeBox("electionHigh", kShortest))
    , heartbeat_(new TimeBox("heartbeat", kShortest))
    , latencyLow_(new TimeBox("latencyLow", 0))
    , latencyHigh_(new TimeBox("latencyHigh", 0)) {
    auto* form = new QFormLayout(this);
    form->setContentsMargins({});
    form->setHorizontalSpacing(14);
    form->setVerticalSpacing(8);
    form->addRow(tr("Election timeout"), makeRange(electionLow_, electionHigh_));
    form->addRow(tr("Heartbeat interval"), heartbeat_);
    form->addRow(tr("One-way latency"), makeRange(latencyLow_, latencyHigh_));
    setTiming({});
    for (TimeBox* box : {electionLow_, electionHigh_, heartbeat_, latencyLow_, latencyHigh_})
        connect(box, &TimeBox::valueChanged, this, &TimingFields::changed);
}

raft::Timing TimingFields::timing() const {
    raft::Timing timing;
    timing.electionTimeout = {electionLow_->time(), electionHigh_->time()};
    timing.heartbeat = heartbeat_->time();
    timing.link.latency = {latencyLow_->time(), latencyHigh_->time()};
    return timing;
}

void TimingFields::setTiming(const raft::Timing& timing) {
    // Set the upper end first, because a lower end above it would push it up.
    electionHigh_->setTime(timing.electionTimeout.high);
    electionLow_->setTime(timing.electionTimeout.low);
    heartbeat_->setTime(timing.heartbeat);
    latencyHigh_->setTime(timing.link.latency.high);
    latencyLow_->setTime(timing.link.latency.low);
}

} // namespace raftarium
