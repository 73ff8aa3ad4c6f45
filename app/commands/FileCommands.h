// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/Commands.h"
#include "app/commands/Workspace.h"
#include "raftcore/files/lessons/Notices.h"
#include "widgets/documents/DocumentDialogs.h"
#include "widgets/export/dialog/ExportJob.h"

#include <QObject>

#include <functional>
#include <optional>

class QMenu;
class QMimeData;

/// The file commands: new, open and save.
namespace raftarium {

class ExportDialog;

/// The entries of the File menu and their dialogs. Work worth saving is never dropped without asking; dialogs do not
/// block the program.
class FileCommands : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object; dialogs belong to `window`.
    FileCommands(Workspace& work, Commands& commands, QWidget* window);

    void fill(QMenu& menu);
    void fillExports(QMenu& menu);
    void fillLogs(QMenu& menu);
    void fillClipboard(QMenu& menu);

    /// Asks for a new cluster, or for a file to open.
    void askNew();
    void askOpen();
    /// Opens a shipped scenario, after asking about unsaved changes.
    void openShipped(const QString& name, const QString& title);
    /// The same for a run that the program has made; calls `then` once it is open.
    void openMade(const raft::Scenario& scenario, const std::function<void()>& then);
    /// Begins a run without a file.
    void begin(const raft::ClusterConfiguration& configuration);
    /// Opens a file, after asking about unsaved changes. A dialog shows what is wrong with the file.
    void open(const QString& path) { openAll({path}); }
    /// The same for several files or a folder that form one log, with one file per server. If no line of the log is
    /// recognized, asks the user what the lines mean.
    void openAll(const QStringList& paths);
    /// Asks the user what the lines of the open log mean; without an open log, asks for one first.
    void explainLog();
    /// Asks for a log to show beside the open one, as a branch.
    void compareLogs();
    /// The same, with the files already chosen.
    void compareWith(const QStringList& paths);
    /// Calls `proceed` once no unsaved run can be lost: at once, or after the user has saved or discarded it.
    void confirmUnsaved(const std::function<void()>& proceed);
    /// The same for all documents and running exports.
    void confirmQuit(const std::function<void()>& proceed);
    [[nodiscard]] bool canQuitAtOnce();
    /// Offers to recover what was unsaved when the program crashed, one copy after another.
    void offerRecovery(const QStringList& copies = FileDocument::leftBehind());
    void recover(const QString& copy);
    /// Writes the whole program as web pages into a folder.
    void exportAllTo(const QString& folder);
    /// True if the data holds a file, or a run as text, that can be opened.
    [[nodiscard]] static bool canTake(const QMimeData& data);
    /// Opens what was dropped or pasted.
    void take(const QMimeData& data);
    /// Shows an error dialog with one problem per line.
    void complain(const QString& what, const QStringList& problems) { showProblems(window_, what, problems); }
    /// Keeps a running export in the workspace, shows its progress, and says how it went.
    void adopt(ExportJob* job);
    /// Opens the dialog of Ctrl+E with the whole lecture chosen.
    void askExportOfLecture();

signals:
    /// The user wants a new cluster to start from logs.
    void logsWanted();
    /// The opened file holds lessons, not a run; `text` is its content.
    void lessonOpened(const QString& path, const std::string& text);

    void lectureOpened(const QString& path);
    /// What the author of the file that was just opened should know; often nothing.
    void noticesFound(const QString& path, const std::vector<raft::FileNotice>& notices);
    /// The folder to open is a lab, whose Raft has to be built and run.
    void labWanted(const QString& folder);

    void welcomeWanted();
    /// A document is back after a crash, and should come into view.
    void recovered(raftarium::DocumentKind kind);

    /// Two logs are open and should be shown side by side.
    void comparisonWanted();

private:
    void add(QMenu& menu, const QString& text, const QList<QKeySequence>& keys, void (FileCommands::*verb)());
    /// The same for a command whose dialog is not for a class.
    void addPrivate(QMenu& menu, const QString& text, const QKeySequence& key, const std::function<void()>& run);
    void save();
    using Reading = std::function<raft::Expected<raft::OpenedFile>(const raft::GoOn& keepReading)>;
    /// Reads with a progress display if it takes long; returns nothing if another read is in progress.
    std::optional<raft::Expected<raft::OpenedFile>> readWithProgress(const Reading& reading);
    /// Puts a file first among the recent ones.
    static void remember(const QString& path);
    void follow(ExportJob* job);
    ExportDialog* openExport();
    [[nodiscard]] const ExportJob* runningExport() const;
    void sayExported(const QStringList& files);
    void askExport();
    /// Repeats the last export of what is open in one step; without one, opens the dialog.
    void exportAgain();
    void askExportAll();
    void copyRun();
    void pasteRun();
    /// Asks for one file or several, in the folder of the file `beside`.
    void askFiles(const QString& title, const QString& beside, const QString& filter,
                  void (FileCommands::*then)(const QStringList&));
    void fillRecent(QMenu& menu);
    void showOutcome(const QString& name, const QStringList& problems);
    void openFiles(const QStringList& paths, const std::optional<raft::LogMapping>& mapping, bool isExplained = false);
    void explainLines(const QStringList& paths);
    void saveMapping(const QString& path, const raft::LogMapping& mapping);

    /// The input of a new-run dialog that was closed without starting a run; the next dialog starts with it.
    std::optional<raft::ClusterConfiguration> draft_;
    Workspace& work_;
    Session& session_;
    Document& document_;
    Commands& commands_;
    QWidget* window_;
    /// The files of the log that is open; none for any other run.
    QStringList logs_;
    /// The run that was exported last.
    raft::BranchVersion exported_;
    /// True while a log is read, which can take long.
    bool isReading_ = false;
};

} // namespace raftarium
