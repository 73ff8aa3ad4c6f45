// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/ExploreCommand.h"
#include "raftcore/explore/logtable/LogTable.h"
#include "raftcore/explore/model/Limits.h"
#include "raftcore/explore/search/WitnessReplay.h"

#include <QJsonObject>

#include <chrono>

/// What the search and the random runs of `raftarium explore` share.
namespace raftarium::exploring {

/// The exit statuses.
enum Status { kNothing = 0, kFound = 1, kBadInput = 2, kStopped = 3 };

/// What the arguments ask for, read and checked.
struct Job {
    /// The run up to the moment at which the search starts.
    raft::Timeline timeline;
    raft::explore::Start start;
    raft::explore::Goal goal{};
    raft::explore::Limits limits{};
    /// The limits as a list for `--allow`, which gives them again.
    std::string allowed{};
    /// A promise that was broken before that moment; one that the goal asks about, if there is one.
    std::optional<raft::Violation> earlier{};
    /// Those of the file, which a run that is made from it keeps.
    std::string author{};
    std::string license{};
    /// The goal as a table, if the table's solver can answer the question.
    std::optional<raft::explore::Table> table{};
};

/// Nothing if an argument or the file is bad; it has then printed why.
std::optional<Job> jobOf(const ExploreArguments& arguments);

/// True if the job looks for a broken promise, and its run has already broken that.
bool isAlreadyBroken(const Job& job);
/// Says which promise was broken earlier, and how to start before that.
std::string earlierText(const raft::Violation& earlier);

/// "1 step", "7,900 situations".
std::string counted(std::uint64_t count, const std::string& thing);

/// The fields `property` and `steps` of a run that was found.
QJsonObject jsonOf(const raft::explore::Witness& witness);

/// Writes the job's run and then the witness as a recording. `origin` is a sentence that says how it was found.
raft::Expected<void> writeRun(Job& job, const raft::explore::Witness& witness, const std::string& origin,
                              const QString& path);

/// Returns `status`, unless the run or stdout could not be written; it then prints why.
int statusAfterWriting(const raft::Expected<void>& written, Status status);

/// Measures the time of the work, notices Ctrl-C, and shows progress if stderr is a terminal.
class Watch {
public:
    /// From now on, SIGINT and SIGTERM ask the work to stop instead of ending the program.
    explicit Watch(std::optional<double> mostSeconds);

    /// Since it was made, to a microsecond.
    [[nodiscard]] double seconds() const;
    /// Why the work has to stop, as the field `ending` says it: "interrupted" or "seconds". Empty if it may go on.
    [[nodiscard]] std::string reasonToStop() const;

    /// True if it is time for a new line of progress.
    [[nodiscard]] bool wantsProgress() const;
    void showProgress(const std::string& line);
    /// Removes that line; call it before anything else is printed.
    void clearProgress();

private:
    static constexpr double kProgressEvery = 0.25;

    std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
    std::optional<double> mostSeconds_;
    bool hasTerminal_;
    double nextProgress_ = kProgressEvery;
    /// The length of the line on the terminal.
    std::size_t shown_ = 0;
};

/// Answers `arguments.ask`, and returns the exit status.
int askAboutMoment(const ExploreArguments& arguments, const Job& job);

/// Tries the random runs of `arguments.walk`. Returns the exit status, or ends the program with it if it is stopped.
int walkSeeds(const ExploreArguments& arguments, Job& job);

} // namespace raftarium::exploring
