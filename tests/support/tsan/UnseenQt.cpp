// SPDX-License-Identifier: GPL-3.0-or-later
#include <QFutureInterface>
#include <QThreadPool>

#include <array>
#include <mutex>
#include <sanitizer/tsan_interface.h>

// The system's Qt is not built with ThreadSanitizer, which therefore cannot see the locks inside it. A suppression of
// races below QtConcurrent would hide all of ours. So this tells it the two facts that it misses: work begins after
// it was started, and a future's state is deleted after all its owners have let go of it.

void startInPool(QThreadPool* pool, QRunnable* work, int priority) asm("__real__ZN11QThreadPool5startEP9QRunnablei");
void startVisibly(QThreadPool* pool, QRunnable* work, int priority) asm("__wrap__ZN11QThreadPool5startEP9QRunnablei");

namespace {

class VisibleStart final : public QRunnable {
public:
    explicit VisibleStart(QRunnable* work) : work_(work) {}

    void run() override {
        __tsan_acquire(this);
        const bool isOwned = work_->autoDelete();
        work_->run();
        if (isOwned)
            delete work_;
    }

private:
    QRunnable* work_;
};

} // namespace

void startVisibly(QThreadPool* pool, QRunnable* work, int priority) {
    auto* start = new VisibleStart(work);
    __tsan_release(start);
    startInPool(pool, start, priority);
}

void dropFuture(QFutureInterfaceBase* future) asm("__real__ZN20QFutureInterfaceBaseD2Ev");
void dropFutureVisibly(QFutureInterfaceBase* future) asm("__wrap__ZN20QFutureInterfaceBaseD2Ev");

/// The lock stands for Qt's atomic count of owners. A single one for all futures would hide races between jobs.
void dropFutureVisibly(QFutureInterfaceBase* future) {
    static std::array<std::mutex, 1021> locks;
    // This only computes an address, so it also works for a future that was moved from.
    const std::scoped_lock lock(locks[std::hash<const void*>()(&future->mutex()) % locks.size()]);
    dropFuture(future);
}

using CloneCall = int(int (*child)(void*), void* stack, int flags, void* argument, void* id, void* storage,
                      void* childId);
CloneCall cloneOfLibc asm("__clone");
CloneCall cloneUnwatched asm("clone");

/// QProcess shares its memory with the child until that runs its program. The sanitizer takes that for a fork, and
/// aborts.
int cloneUnwatched(int (*child)(void*), void* stack, int flags, void* argument, void* id, void* storage,
                   void* childId) {
    return cloneOfLibc(child, stack, flags, argument, id, storage, childId);
}

/// What these libraries allocate, copy and free by themselves is guarded by the same unseen locks.
extern "C" const char* __tsan_default_suppressions() {
    return "called_from_lib:libQt6Core.so\ncalled_from_lib:libQt6Gui.so\n"
           "called_from_lib:libQt6DBus.so\ncalled_from_lib:libglib-2.0.so\n";
}
