// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QTimer>

#include <functional>

class QWidget;

/// Limits how often expensive panels are updated.
namespace raftarium {

/// Runs a function on request, but at most every kPause milliseconds and only while its widget is visible. Requests in
/// between are merged into one later run.
class ThrottledUpdate : public QObject {
public:
    /// The minimum time between two runs, in milliseconds: as fast as people can read.
    static constexpr int kPause = 60;

    /// Calls `refresh` to update `widget`, which owns this object.
    ThrottledUpdate(QWidget& widget, std::function<void()> refresh);

    void ask();

private:
    void run();

    QWidget& widget_;
    std::function<void()> refresh_;
    QTimer timer_;
    bool due_ = true;
};

} // namespace raftarium
