// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/search/Search.h"
#include "widgets/jobs/BackgroundTask.h"

#include <QString>

/// One search for a broken promise or a stall, and what it says so far.
namespace raftarium {

inline constexpr double kDisasterSeconds = 60;

/// Where to search, and within which limits.
struct DisasterQuestion {
    /// The mistake; none for Raft as it is.
    std::optional<raft::Defect> defect;
    /// A new cluster, or a moment of the session; its rules are still as they were there.
    raft::explore::Start start;
    /// That moment, and its run; absent for a new cluster.
    std::optional<raft::Moment> moment{};
    raft::BranchVersion version{};
    raft::explore::Limits limits{};
    double seconds = kDisasterSeconds;

    /// False for a mistake that only costs progress.
    [[nodiscard]] bool canBreak() const;
};

/// The cluster that suits this mistake, with this many servers.
raft::ClusterConfiguration clusterFor(raft::Defect defect, std::size_t servers);

/// The same question with every rule followed.
DisasterQuestion withEveryRule(DisasterQuestion question);

class DisasterSearch : public QObject {
    Q_OBJECT

public:
    explicit DisasterSearch(DisasterQuestion question) : question_(std::move(question)) {}

    [[nodiscard]] const DisasterQuestion& question() const { return question_; }
    [[nodiscard]] const raft::explore::Finding& finding() const { return finding_; }
    /// The shortest run known, from the question's start; null if there is none.
    [[nodiscard]] const raft::Shared<raft::explore::Witness>& witness() const { return witness_; }
    /// The longest run of a search that has ended without a witness; null until that is computed.
    [[nodiscard]] const raft::Shared<raft::explore::Witness>& deepest() const { return deepest_; }
    [[nodiscard]] bool hasBegun() const { return hasBegun_; }
    [[nodiscard]] bool isRunning() const { return hasBegun_ && !state_.isOver; }
    [[nodiscard]] bool isPaused() const { return isPaused_ && isRunning(); }
    [[nodiscard]] bool canGoDeeper() const;

    /// Begins, or begins again.
    void start();
    /// Begins again with more time or, if it has seen all runs, with higher limits.
    void goDeeper();
    void setPaused(bool isPaused);
    void stop();

    [[nodiscard]] QString title() const;
    /// What it has shown so far, in a sentence.
    [[nodiscard]] QString verdict() const;
    /// Its numbers, and what the verdict leaves open.
    [[nodiscard]] QStringList details() const;

signals:
    void changed();

private:
    raft::Expected<raft::explore::Start> prepare();
    void startStallSearch();
    void take(const raft::explore::Finding& finding, const TaskState& state);
    [[nodiscard]] raft::Shared<raft::explore::Witness> fromStart(raft::explore::Witness witness) const;
    [[nodiscard]] QString whyItEnded() const;

    DisasterQuestion question_;
    /// The actions that leave the rule out at the start, or restore all rules. Each run begins with them.
    std::vector<raft::PlacedAction> preparation_;
    std::optional<raft::Error> refusal_;
    raft::explore::Finding finding_;
    raft::explore::Bounds bounds_;
    raft::Shared<raft::explore::Witness> witness_;
    raft::Shared<raft::explore::Witness> deepest_;
    TaskState state_;
    bool hasBegun_ = false;
    bool isPaused_ = false;
    /// What a search for a stall has tried.
    raft::Text coverage_;
    std::shared_ptr<raft::explore::Search> search_;
    BackgroundTask background_;
};

} // namespace raftarium
