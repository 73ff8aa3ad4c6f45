// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/controls/ThrottledUpdate.h"

#include "widgets/controls/Handlers.h"

// After each run, a single-shot timer delays the next one.

namespace raftarium {

ThrottledUpdate::ThrottledUpdate(QWidget& widget, std::function<void()> refresh)
    : QObject(&widget)
    , widget_(widget)
    , refresh_(std::move(refresh)) {
    timer_.setSingleShot(true);
    connect(&timer_, &QTimer::timeout, this, &ThrottledUpdate::run);
    new EventHandler(*this, widget, QEvent::Show, [this](QEvent& /*event*/) {
        if (due_)
            timer_.start(0);
        return false;
    });
}

void ThrottledUpdate::ask() {
    due_ = true;
    if (!timer_.isActive())
        run();
}

void ThrottledUpdate::run() {
    if (!due_ || !widget_.isVisible())
        return;
    due_ = false;
    refresh_();
    timer_.start(kPause);
}

} // namespace raftarium
