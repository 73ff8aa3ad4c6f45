// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/window/MainWindow.h"

#include <QObject>
#include <QTimer>

#include <memory>

/// The main window in the user's language.
namespace raftarium {

/// Owns the main window. When the language changes, replaces it with a new one over the same run, so that no part of
/// the window has to update its texts.
class ProgramWindow : public QObject {
    Q_OBJECT

public:
    /// Opens a window with a run at its beginning. The configuration must be valid (`raft::problemsOf` finds nothing).
    explicit ProgramWindow(const raft::ClusterConfiguration& configuration);

    /// The current window; replaced when the language changes.
    [[nodiscard]] MainWindow& window() const { return *window_; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void replaceWindow();

    Workspace workspace_;
    std::unique_ptr<MainWindow> window_;
    /// Merges the events of one language change: Qt sends one for each translator.
    QTimer languageTimer_;
    /// What the Finder has asked to open. It sends an event for each file, and the logs of several servers are one run.
    QStringList filesToOpen_;
};

} // namespace raftarium
