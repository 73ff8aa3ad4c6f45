// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/live/trials/Trial.h"
#include "widgets/playback/ViewState.h"

#include "widgets/jobs/TestResults.h"
#include <QWidget>

/// One failure of "Test it".
namespace raftarium {

/// What a situation is called: "The situation of “A heartbeat clears the vote”".
QString titleOf(const raft::Trial& trial);

/// The rule that a failure breaks, or else the safety property, with its place in the paper; empty if a process has
/// exited.
QString breachOf(const raft::Failure& failure);

/// What went wrong, the run as a storyboard, and what a correct Raft does.
class FailureView : public QWidget {
    Q_OBJECT

public:
    FailureView(const Finding& finding, const ViewState& view, QWidget* parent = nullptr);

private:
    QWidget* makeFrame(const raft::Trial& trial, raft::EventIndex event, int number, const ViewState& view);
};

} // namespace raftarium
