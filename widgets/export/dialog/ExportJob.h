// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Error.h"
#include "widgets/jobs/BackgroundJob.h"

#include <QObject>
#include <QStringList>

/// An export in the background.
namespace raftarium {

/// The error in words, without the name of a command-line option, which means nothing to users of the window.
QString exportErrorText(raft::Error error);

/// Exports on a thread of its own, so that the window stays responsive. Destroying it cancels the export.
class ExportJob : public QObject {
    Q_OBJECT

public:
    /// Runs on that thread, so it must own what it exports.
    using Writer = std::function<raft::Expected<QStringList>(const std::function<bool(double)>& progress)>;

    /// `path` is the file or folder that will be written.
    ExportJob(QString path, QObject* parent) : QObject(parent), path_(std::move(path)) {}

    [[nodiscard]] const QString& path() const { return path_; }
    [[nodiscard]] bool isRunning() const { return job_.isRunning(); }
    void start(const Writer& write);
    /// Shows the progress above a window, with a button that cancels. The export goes on if that window is deleted.
    void showProgress(QWidget* window);
    /// Stops as soon as possible; `ended` follows, and nothing is left behind.
    void cancel() { job_.stop(); }

signals:
    /// The progress from 0 to 1, and the remaining seconds (-1 while unknown).
    void progressed(double share, int secondsLeft);
    /// The export has ended: with the paths of the written files, or a problem, or neither if it was cancelled.
    void ended(const QStringList& files, const QString& problem);

private:
    const QString path_;
    BackgroundJob job_;
};

} // namespace raftarium
