// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/loading/OpenFile.h"
#include "raftcore/system/Files.h"
#include "widgets/playback/Session.h"

#include <QObject>
#include <QString>
#include <QStringList>
#include <QTimer>

#include <functional>
#include <memory>
#include <optional>

class QLockFile;

namespace raft {
struct RunResult;
struct Scenario;
} // namespace raft

/// The run that a window shows, as a file.
namespace raftarium {

/// Opens and saves the run of a session. Tracks its file and whether it has changed, and keeps a copy of unsaved work
/// that survives a crash of the program.
class Document : public QObject {
    Q_OBJECT

public:
    /// Starts with a run without a file. The session must outlive this object.
    explicit Document(Session& session, QObject* parent = nullptr);
    ~Document() override;

    /// The path of the file; empty if the run was never saved.
    [[nodiscard]] const QString& path() const { return path_; }
    /// The run's title, or else the file name; empty if it has neither.
    [[nodiscard]] QString title() const;
    /// A sentence or two about the run; can be empty.
    [[nodiscard]] QString description() const;
    /// Where the run differed from what the file expects when it was opened, one line each; empty if nowhere.
    [[nodiscard]] const QStringList& differences() const { return differences_; }
    /// True if the run has changed since it was opened, saved or started.
    [[nodiscard]] bool isChanged() const { return changed_; }
    /// True if there are changes since then that the user has not chosen to discard.
    [[nodiscard]] bool isWorthSaving() const {
        return changed_ && !isExample_ && discarded_ != session_.timeline().undoStack().revision();
    }
    /// Marks everything done so far as not worth saving: the user has chosen to discard it.
    void giveUp() { discarded_ = session_.timeline().undoStack().revision(); }

    /// True if a lecture keeps the run, so that nobody has to save it by itself. That ends when another run is opened.
    [[nodiscard]] bool isExample() const { return isExample_; }
    void setExample(bool isExample) { isExample_ = isExample; }

    /// Creates a file's `view` (a JSON object) from the previous one.
    using ViewWriter = std::function<QByteArray(const QByteArray& before)>;
    /// Sets the function that supplies the `view` on each write.
    void setViewWriter(ViewWriter writer) { viewWriter_ = std::move(writer); }

    /// Creates the function that decides, while a file's run is computed, whether to continue. The function is
    /// destroyed afterwards.
    using GoOnMaker = std::function<std::function<bool(raft::EventIndex events)>()>;
    /// Without a maker, opening a file cannot be cancelled.
    void setGoOnMaker(GoOnMaker maker) { goOnMaker_ = std::move(maker); }

    /// Starts a run without a file. The configuration must be valid.
    void begin(const raft::ClusterConfiguration& configuration);
    /// The same for a run that is made already; `live` runs the user's own servers, and is null for ours.
    void beginWith(raft::Timeline timeline, std::shared_ptr<raft::LiveRun> live, const raft::ProgramSource& program,
                   const QString& title);
    /// Like `beginWith`, but keeps the file and the texts.
    void goOnLive(raft::Timeline timeline, std::shared_ptr<raft::LiveRun> live);
    /// The program that runs as the servers, or did when the run was recorded; empty for the built-in Raft.
    [[nodiscard]] const raft::ProgramSource& program() const;
    /// Opens a file and shows its beginning. Returns the problems, one per line; empty on success. On failure, the
    /// current run stays.
    QStringList open(const QString& path);
    /// The same for a file that was already read.
    QStringList open(const QString& path, const raft::Expected<raft::OpenedFile>& file);
    /// Like `open`, for text that is not in one of the user's files.
    QStringList openText(const std::string& text);
    /// Like `open`, for a run that the program has made.
    QStringList openMade(const raft::Scenario& scenario) { return openScenario(scenario); }
    /// Like `open`, for a scenario that comes with the program. Does nothing if there is none with this name.
    QStringList openShipped(const QString& name);
    /// Translates the texts of such a scenario into the present language, except for those that the user has changed.
    void translate();
    /// Opens the run of a lesson, with at least `events` events known. The learner's actions in it are not worth
    /// saving.
    void openLesson(const raft::Scenario& scenario, raft::EventIndex events);
    /// True if the file at `path()` has changed since it was opened or saved here, so that saving would overwrite the
    /// work of another window or program. False if the file no longer exists.
    [[nodiscard]] bool isFileReplaced() const;
    /// Saves to a file, which is written completely or not at all. Returns why it failed; empty on success.
    QString save(const QString& path);
    /// The run with all of its file's metadata.
    [[nodiscard]] raft::Scenario recording() const;
    /// The run as file content; an error if it exceeds the file size limit.
    [[nodiscard]] raft::Expected<QByteArray> text() const;

    /// The path of this program's own copy of unsaved work; the file exists only while there is something unsaved.
    [[nodiscard]] const QString& copy() const { return copy_; }
    /// The paths of the copies of unsaved runs that a crash left behind, latest first. Copies of programs that are
    /// still running are not included.
    [[nodiscard]] static QStringList leftBehind(const QString& pattern = QStringLiteral("*.raft"));
    /// Removes such copies.
    static void forget(const QStringList& copies);
    /// Opens a run that a crash left behind. It counts as changed, and the old copy is removed only after this program
    /// has written its own. Returns the same as `open`.
    QStringList recover(const QString& copy);

    /// How long after a change the copy of unsaved work is written, in milliseconds; later if writing takes long.
    static constexpr int kCopyDelay = 500;
    void setCopyDelay(int milliseconds) { copyTimer_.setInterval(delay_ = milliseconds); }

signals:
    /// The session still has the run that is about to be replaced.
    void closing();
    /// The path, the title or `isChanged` has changed.
    void stateChanged();
    /// The opened file has a `view`, which says how to show its run.
    void viewOpened(const QByteArray& json);
    void copyFailed(const QString& why);

private:
    QStringList openScenario(const raft::Scenario& scenario, std::optional<raft::Timeline> computed = std::nullopt);
    QStringList show(const raft::Scenario& scenario, raft::EventIndex events,
                     std::optional<raft::Timeline> computed = std::nullopt);
    raft::RunResult compute(const raft::Scenario& scenario, raft::Timeline& timeline);
    void setState(const QString& path, bool changed);
    void noteChange();
    bool writeCopy();
    void removeCopy();

    Session& session_;
    /// Everything in the file besides the run; never null.
    std::unique_ptr<raft::Scenario> metadata_;
    QStringList differences_;
    /// The name of the open scenario, if it came with the program, and its texts as last translated; empty for other
    /// runs.
    QString shipped_;
    std::vector<std::string> shippedTexts_;
    /// False if the run lacks actions of its file because they are impossible now.
    bool hasAllActions_ = true;
    ViewWriter viewWriter_;
    GoOnMaker goOnMaker_;
    QString path_;
    /// The content of the file at `path_` when it was opened or saved here.
    raft::KnownContent known_;
    QString copy_;
    /// Held while the copy exists. If a copy's lock is free, the program that wrote it is gone.
    std::unique_ptr<QLockFile> lock_;
    QTimer copyTimer_;
    int delay_ = kCopyDelay;
    bool changed_ = false;
    /// `UndoStack::revision` when the run was opened, saved or started; nothing for a recovered run, which was never
    /// saved.
    std::optional<std::uint64_t> saved_;
    /// `UndoStack::revision` when the user chose not to save the run.
    std::optional<std::uint64_t> discarded_;
    /// True while the run is that of a lesson.
    bool isLesson_ = false;
    bool isExample_ = false;
    /// True while a run is being loaded, which does not count as a change.
    bool loading_ = false;
    /// True while a file's run is computed. The window stays responsive meanwhile, but cannot open another file.
    bool opening_ = false;
    /// True while the copy cannot be written and the user has been notified.
    bool copyFailed_ = false;
};

} // namespace raftarium
