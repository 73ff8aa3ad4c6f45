// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/StoryChoice.h"
#include "raftcore/loading/OpenFile.h"
#include "widgets/documents/FileDocument.h"
#include "widgets/playback/Session.h"

#include <functional>
#include <memory>
#include <optional>

namespace raft {
struct RunResult;
struct Scenario;
} // namespace raft

/// The run that a window shows, as a file.
namespace raftarium {

/// The run of a session, with all else that its file holds.
class Document : public FileDocument {
    Q_OBJECT

public:
    /// Starts with a run without a file. The session must outlive this object.
    explicit Document(Session& session);
    ~Document() override;

    /// The run's title, or else the file name; empty if it has neither.
    [[nodiscard]] QString title() const override;
    /// A sentence or two about the run; can be empty.
    [[nodiscard]] QString description() const;
    /// Where the run differed from what the file expects when it was opened, one line each; empty if nowhere.
    [[nodiscard]] const QStringList& differences() const { return differences_; }
    /// True if there are changes that the user has not chosen to discard.
    [[nodiscard]] bool isWorthSaving() const override {
        return isChanged() && !isExample_ && discarded_ != session_.timeline().undoStack().revision();
    }
    /// Marks everything done so far as not worth saving: the user has chosen to discard it.
    void markDiscarded() { discarded_ = session_.timeline().undoStack().revision(); }

    /// True if a lecture keeps the run, so that nobody has to save it by itself. That ends when another run is opened.
    [[nodiscard]] bool isExample() const { return isExample_; }
    void setExample(bool isExample) { isExample_ = isExample; }

    /// Creates a file's `view` (a JSON object) from the previous one.
    using ViewWriter = std::function<QByteArray(const QByteArray& before)>;
    /// Sets the function that supplies the `view` on each write.
    void setViewWriter(ViewWriter writer) { viewWriter_ = std::move(writer); }
    [[nodiscard]] QByteArray view(const QByteArray& before) const { return viewWriter_ ? viewWriter_(before) : before; }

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
    /// The run up to its last actions, with all of its file's metadata.
    [[nodiscard]] raft::Scenario recording() const;
    /// The same as far as it was played, and with the choice of its steps, which is what is saved and exported.
    [[nodiscard]] raft::Scenario recordingWithEnds() const;
    /// Ticks or unticks the step at a moment for all exports, or leaves it to their proposal. It can be undone.
    void tickStep(const raft::Moment& moment, std::optional<bool> isShown);
    /// The run as file content; an error if it exceeds the file size limit.
    [[nodiscard]] raft::Expected<QByteArray> text() const;

signals:
    /// The session still has the run that is about to be replaced.
    void closing();
    /// The opened file has a `view`, which says how to show its run.
    void viewOpened(const QByteArray& json);

protected:
    [[nodiscard]] raft::Expected<std::string> contentFor(const QString& path) const override;
    QStringList openCopy(const QString& copy, const QString& path) override;

private:
    QStringList openScenario(const raft::Scenario& scenario, std::optional<raft::Timeline> computed = std::nullopt);
    QStringList show(const raft::Scenario& scenario, raft::EventIndex events,
                     std::optional<raft::Timeline> computed = std::nullopt);
    raft::RunResult compute(const raft::Scenario& scenario, raft::Timeline& timeline);
    void noteChange();

    Session& session_;
    /// Everything in the file besides the run; never null.
    std::unique_ptr<raft::Scenario> metadata_;
    raft::StoryChoice story_{true};
    QStringList differences_;
    /// The name of the open scenario, if it came with the program, and its texts as last translated; empty for other
    /// runs.
    QString shipped_;
    std::vector<std::string> shippedTexts_;
    /// False if the run lacks actions of its file because they are impossible now.
    bool hasAllActions_ = true;
    ViewWriter viewWriter_;
    GoOnMaker goOnMaker_;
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
};

} // namespace raftarium
