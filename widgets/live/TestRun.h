// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/jobs/BackgroundJob.h"

/// A test of somebody's Raft, apart from the panel that shows it.
namespace raft {
class LiveProgram;
}

namespace raftarium {

struct TestResults;

class TestRun : public QObject {
    Q_OBJECT

public:
    TestRun();

    /// Starts a test, ending the previous one. `command` is the command line that does the same without a window.
    void start(const std::shared_ptr<const raft::LiveProgram>& program, const QString& command);
    /// Stops the test and keeps its results.
    void stop() { job_.stop(); }
    /// Stops the test and discards its results.
    void clear();

    [[nodiscard]] bool isRunning() const { return job_.isRunning(); }
    [[nodiscard]] const TestResults& results() const { return *results_; }
    [[nodiscard]] const QString& command() const { return command_; }
    /// Null if there was no test, or its program is gone.
    [[nodiscard]] std::shared_ptr<const raft::LiveProgram> program() const { return program_.lock(); }

signals:
    /// Most reports of random faults change only the counts.
    void changed(bool hasOtherTrials);

private:
    void take(const TestResults& results);

    BackgroundJob job_;
    std::shared_ptr<TestResults> results_;
    std::weak_ptr<const raft::LiveProgram> program_;
    QString command_;
};

} // namespace raftarium
