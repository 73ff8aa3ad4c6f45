// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/jobs/BackgroundJob.h"

#include "raftcore/system/System.h"
#include "widgets/text/Languages.h"

#include <QCoreApplication>
#include <QFutureWatcher>
#include <QPromise>
#include <QtConcurrentRun>

#include <utility>

namespace raftarium {

/// Work never queues behind cancelled work that is still ending, so this pool has more threads than there are
/// processors.
static QThreadPool& jobPool() {
    static QThreadPool* const pool = [] {
        auto* made = new QThreadPool;
        made->setMaxThreadCount(256);
        // Its threads would get half a megabyte.
        if (raft::kSystem == raft::System::macos)
            made->setStackSize(8 << 20);
        // When the windows are gone, work still has to remove its files. An export draws its charts in the main thread.
        qAddPostRoutine([] {
            while (!jobPool().waitForDone(20))
                QCoreApplication::sendPostedEvents(QCoreApplication::instance(), QEvent::MetaCall);
        });
        return made;
    }();
    return *pool;
}

bool BackgroundJob::Control::keepRunning() const {
    promise_.suspendIfRequested();
    return !isStopped_;
}

void BackgroundJob::Control::report(Report report) const {
    promise_.addResult(Posted{std::make_shared<Report>(std::move(report))});
}

BackgroundJob::~BackgroundJob() { cancel(); }

void BackgroundJob::start(Work work) {
    cancel();
    auto* watcher = new QFutureWatcher<Posted>(this);
    watcher_ = watcher;
    isStopped_ = std::make_shared<std::atomic<bool>>(false);
    connect(watcher, &QFutureWatcherBase::resultReadyAt, this, [this, watcher](int index) {
        const Posted posted = watcher->resultAt(index);
        if (posted.isLast)
            cancel();
        std::exchange(*posted.report, {})();
    });
    // Qt would swallow an exception, such as that for a lack of memory; this way the crash handler names it.
    const auto run = [language =
                          Language::ofThisThread()](QPromise<Posted>& promise, const Work& own,
                                                    const std::shared_ptr<std::atomic<bool>>& isStopped) noexcept {
        const LanguageScope scope(language);
        promise.addResult(Posted{std::make_shared<Report>(own(Control(promise, *isStopped))), true});
    };
    watcher->setFuture(QtConcurrent::run(&jobPool(), run, std::move(work), isStopped_));
}

void BackgroundJob::setPaused(bool isPaused) {
    if (watcher_)
        watcher_->setSuspended(isPaused && !*isStopped_);
}

void BackgroundJob::stop() {
    if (!watcher_)
        return;
    *isStopped_ = true;
    watcher_->resume();
}

void BackgroundJob::cancel() {
    if (!watcher_)
        return;
    *isStopped_ = true;
    watcher_->disconnect(this);
    watcher_->cancel();
    std::exchange(watcher_, nullptr)->deleteLater();
}

} // namespace raftarium
