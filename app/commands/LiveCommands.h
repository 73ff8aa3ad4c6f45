// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/FileCommands.h"
#include "widgets/jobs/BackgroundJob.h"
#include "widgets/live/LiveNotes.h"

#include <QPointer>
#include <QTime>
#include <QTimer>

class QProgressDialog;

namespace raft {
class LiveProgram;
struct Repetition;
struct Trial;
} // namespace raft

/// Commands for the user's own Raft implementation.
namespace raftarium {

/// Opens, builds and tests the user's own Raft. Nothing is started until the user has named or approved it, and the
/// window stays responsive during the build.
class LiveCommands : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object; dialogs belong to `window`.
    LiveCommands(Workspace& work, FileCommands& files, Commands& commands, QWidget* window);

    /// Adds the entries to the File menu.
    void fill(QMenu& menu);
    /// The buttons that belong to the present run.
    [[nodiscard]] QList<QAction*> tools() const;
    /// What the servers have reported up to the current moment.
    LiveNotes& notes();
    /// True while something is built or repeated.
    [[nodiscard]] bool isWorking() const { return job_.isRunning(); }

    /// Opens a lab, first asking for permission to run it unless the user was asked before.
    void openLab(const QString& folder);
    /// Runs a program as the servers of a new cluster, without asking.
    void start(const raft::ProgramSource& source, const raft::ClusterConfiguration& cluster);
    void showFailure(const raft::Trial& trial, bool isCompared);
    void saveReport();

signals:
    void toolsChanged();
    void testBegun();
    /// A failure is shown on the stage; if `other` is set, it should be compared with that branch.
    void failureShown(std::optional<raft::BranchId> other);

private:
    using Program = std::shared_ptr<const raft::LiveProgram>;
    using KeepRunning = std::function<bool()>;
    using Then = BackgroundJob::Report;
    /// Runs on a worker thread and returns a continuation for the window's thread.
    using Work = std::function<Then(const KeepRunning& keepRunning)>;

    void askForLab();
    void askToRun(const raft::ProgramSource& source, const std::function<void()>& then);
    void whenBuilt(const raft::ProgramSource& source,
                   const std::function<Then(const Program&, const KeepRunning&)>& then);
    void inBackground(const QString& label, const Work& work);
    void begin(const Program& program, const raft::ProgramSource& source, const raft::ClusterConfiguration& cluster);
    void buildAgain();
    void showRepetition(raft::Repetition& again, const std::shared_ptr<raft::LiveRun>& live, const QString& verdict);
    void test();
    void showRun();
    void followMoment();
    void followRealTime();

    Session& session_;
    Document& document_;
    Player& player_;
    FileCommands& files_;
    Commands& commands_;
    TestRun& test_;
    QWidget* window_;
    QAction* name_;
    QAction* buildAgain_;
    QAction* testIt_;
    QAction* goOn_;
    LiveNotes notes_;
    /// The most recently built program and its build time.
    std::weak_ptr<const raft::LiveProgram> built_;
    QTime builtAt_;
    /// The failed trial that this run came from, if any.
    std::shared_ptr<const raft::Trial> failed_;
    /// What was already reported about a run that cannot be reproduced.
    raft::Text difference_;
    /// The number of events at the last moment shown.
    raft::EventIndex shown_ = 0;
    QTimer realTime_;
    BackgroundJob job_;
    QPointer<QProgressDialog> progress_;
};

} // namespace raftarium
