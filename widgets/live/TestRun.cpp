// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/live/TestRun.h"

#include "widgets/jobs/LiveTest.h"

namespace raftarium {

TestRun::TestRun() : results_(std::make_shared<TestResults>()) {}

void TestRun::start(const std::shared_ptr<const raft::LiveProgram>& program, const QString& command) {
    clear();
    program_ = program;
    command_ = command;
    job_.start([this, program](const BackgroundJob::Control& control) {
        constexpr std::chrono::hours kUntilStopped(24 * 365);
        const auto reportOf = [this](const TestResults& all) { return [this, all] { take(all); }; };
        LiveTest test(
            program, [&control] { return control.keepRunning(); },
            [&](const TestResults& soFar) { control.report(reportOf(soFar)); });
        return reportOf(test.run(kUntilStopped));
    });
    emit changed(false);
}

void TestRun::clear() {
    job_.cancel();
    *results_ = {};
    emit changed(true);
}

void TestRun::take(const TestResults& results) {
    const bool hasOtherTrials =
        results.trials.size() != results_->trials.size() || results.seconds != results_->seconds;
    *results_ = results;
    emit changed(hasOtherTrials);
}

} // namespace raftarium
