// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Event.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QPointer>

#include <functional>

class QProgressDialog;
class QWidget;

/// Progress while a long run is computed.
namespace raftarium {

/// A dialog that appears if opening a file takes long. It shows the progress and can cancel.
class OpeningProgress {
    Q_DECLARE_TR_FUNCTIONS(OpeningProgress)

public:
    /// The dialog appears over `window`, which must outlive this object.
    explicit OpeningProgress(QWidget* window);
    ~OpeningProgress();
    OpeningProgress(const OpeningProgress&) = delete;
    OpeningProgress& operator=(const OpeningProgress&) = delete;

    /// Shows the number of computed events and keeps the window responsive; false once the user has cancelled.
    bool keepRunning(raft::EventIndex events);
    /// The same for the lines read from a log.
    bool keepReading(raft::EventIndex lines);

    /// The delay before the dialog appears, in milliseconds.
    static constexpr int kPatience = 400;

private:
    /// Periodically shows the text that `label` returns; false once the user has cancelled.
    bool goOn(const std::function<QString()>& label);

    QWidget* window_;
    QElapsedTimer timer_;
    qint64 lastUpdate_ = 0;
    QPointer<QProgressDialog> dialog_;
};

} // namespace raftarium
