// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/FileCommands.h"
#include "widgets/live/LiveNotes.h"

#include <QPointer>
#include <QTime>
#include <QTimer>

#include <atomic>

class QThread;

namespace raft {
class LiveProgram;
struct Repetition;
struct Trial;
} // namespace raft

/// What people do with their own Raft.
namespace raftarium {

class TestPanel;

/// Opens, builds and tests somebody's own Raft. Nothing is started before the user has named it or said yes, and the
/// window goes on while it is built.
class LiveCommands : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object; dialogs belong to `window`.
    LiveCommands(Session& session, Document& document, Player& player, FileCommands& files, Commands& commands,
                 TestPanel& test, QWidget* window);
    ~LiveCommands() override;

    /// Adds the entries to the File menu.
    void fill(QMenu& menu);
    /// The buttons that belong to the present run.
    [[nodiscard]] QList<QAction*> tools() const;
    /// What the servers have told up to the present moment.
    LiveNotes& notes();
    /// True while something is built or repeated.
    [[nodiscard]] bool isWorking() const { return !worker_.isNull(); }

    /// Opens a lab, after asking whether it may run, if that has never been asked.
    void openLab(const QString& folder);
    /// Runs a program as the servers of a new cluster, without a question.
    void start(const raft::ProgramSource& source, const raft::ClusterConfiguration& cluster);

signals:
    /// `tools` has others.
    void toolsChanged();
    /// A test has begun.
    void testBegun();
    /// A failure is on the stage; with `other`, it is to be compared with that branch.
    void failureShown(std::optional<raft::BranchId> other);

private:
    using Program = std::shared_ptr<const raft::LiveProgram>;
    using KeepRunning = std::function<bool()>;
    using Then = std::function<void()>;
    /// Runs on another thread, and returns what is then done on the window's.
    using Work = std::function<Then(const KeepRunning& keepRunning)>;

    void askForLab();
    void askToRun(const raft::ProgramSource& source, const std::function<void()>& then);
    void whenBuilt(const raft::ProgramSource& source,
                   const std::function<Then(const Program&, const KeepRunning&)>& then);
    void inBackground(const QString& label, const Work& work);
    void begin(const Program& program, const raft::ProgramSource& source, const raft::ClusterConfiguration& cluster);
    void buildAgain();
    void showRepetition(raft::Repetition& again, const std::shared_ptr<raft::LiveRun>& live);
    void test();
    void showFailure(const raft::Trial& trial, bool isCompared);
    void saveReport();
    void showRun();
    void followMoment();
    void followRealTime();

    Session& session_;
    Document& document_;
    Player& player_;
    FileCommands& files_;
    Commands& commands_;
    TestPanel& test_;
    QWidget* window_;
    QAction* name_;
    QAction* buildAgain_;
    QAction* testIt_;
    QAction* goOn_;
    LiveNotes notes_;
    /// The program that was built last, and when; and the one that the test is of.
    std::weak_ptr<const raft::LiveProgram> built_;
    QTime builtAt_;
    std::weak_ptr<const raft::LiveProgram> tested_;
    /// What has been said about a run that cannot be repeated.
    raft::Text difference_;
    /// How many events there were at the last moment that was shown.
    raft::EventIndex shown_ = 0;
    QTimer realTime_;
    QPointer<QThread> worker_;
    std::shared_ptr<std::atomic<bool>> isCancelled_;
};

} // namespace raftarium
