// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/tools/monkey/Program.h"

#include <QPointer>
#include <QString>

#include <chrono>
#include <map>
#include <vector>

/// Invariants that hold whatever the user does.
namespace monkey {

/// Reports what went wrong and ends the process.
[[noreturn]] void fail(const QString& what);

/// The user's work is never lost: not by navigating, saving or opening something else. Whatever undo reverts, redo
/// restores. And a window is never stale: a new one shows the same.
class Promises : public QObject {
public:
    /// The program must outlive this object.
    explicit Promises(Program& program) : program_(program) {}

    /// Call before each gesture, since the gesture may answer a question.
    void lookAtQuestions();
    /// Call when the program has caught up with a gesture.
    void check();
    /// A run that is saved and opened is the same run.
    void checkSaving() const;
    /// A new window that opens the saved run shows what this one shows. Playback is paused from here on.
    void checkShown() const;

private:
    /// What is known of a branch.
    struct Branch {
        std::string name;
        std::vector<raft::PlacedAction> actions;
        std::vector<raft::Bookmark> bookmarks;
    };
    using Branches = std::map<raft::BranchId, Branch>;

    void follow();
    [[nodiscard]] Branches branches() const;
    void compare();
    [[nodiscard]] bool isUndone(raft::BranchId branch) const;
    [[nodiscard]] bool canComeBack(const raft::Bookmark& bookmark) const;
    void checkCopy();
    void checkLessonWork();

    Program& program_;
    /// Both outlive the window, and can send signals while it is being destroyed.
    QPointer<raftarium::Session> session_;
    QPointer<raftarium::Document> document_;
    /// The run at the last check.
    raft::RunId run_ = nullptr;
    Branches before_;
    /// The work done in the run, and how much of it the user has agreed to discard.
    std::uint64_t done_ = 0;
    std::optional<std::uint64_t> answered_;
    /// What the last check found: a lesson that was being written, and the files of solved tasks.
    bool hadDraft_ = false;
    QSet<QString> solved_;
    /// Whether a question about such work was open before the last gesture.
    bool wasAsked_ = false;
    /// Since when there has been unsaved work.
    std::optional<std::chrono::nanoseconds> changedSince_;
};

} // namespace monkey
