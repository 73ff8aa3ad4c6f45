// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/ConditionWait.h"
#include "raftcore/history/Origin.h"
#include "raftcore/history/Timeline.h"
#include "raftcore/protocol/Rule.h"
#include "raftcore/trace/Trace.h"
#include "widgets/playback/LiveQueue.h"
#include "widgets/scene/frame/Controller.h"
#include "widgets/scene/frame/Narration.h"

#include <QObject>
#include <QString>

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace raft {
class LiveRun;
} // namespace raft

/// The run that a window shows, and all that the interface does to it.
namespace raftarium {

/// A run and its present moment. The interface appends an action, seeks, or switches the branch, and every view gets
/// `momentChanged`.
class Session : public QObject, public scene::Controller {
    Q_OBJECT

public:
    /// Starts a run at its beginning. The configuration must be valid (`raft::problemsOf` finds nothing).
    explicit Session(raft::ClusterConfiguration configuration, QObject* parent = nullptr);

    /// The cluster at the present moment.
    [[nodiscard]] const raft::Cluster& cluster() const { return timeline_.present(); }
    /// The cluster of another branch, which must exist, at the present time, as far as it is known.
    [[nodiscard]] const raft::Cluster& clusterOf(raft::BranchId branch) const;
    /// The number of events up to the present moment.
    [[nodiscard]] raft::EventIndex events() const { return cluster().eventCount(); }
    /// How many events may be shown: all known ones or, while the future is hidden, those up to the present moment.
    [[nodiscard]] raft::EventIndex shown() const { return hidesFuture_ ? events() : timeline_.history().known(); }
    /// The cluster at the last moment that may be shown.
    [[nodiscard]] const raft::Cluster& shownEnd() const { return hidesFuture_ ? cluster() : timeline_.history().end(); }
    /// That moment's time.
    [[nodiscard]] raft::Time shownTime() const {
        return hidesFuture_ ? cluster().now() : std::max(timeline_.history().knownTime(), cluster().now());
    }
    [[nodiscard]] bool hidesFuture() const { return hidesFuture_; }
    /// Why the action is impossible now, in words; empty if it is possible.
    [[nodiscard]] QString whyNot(const raft::Action& action) const;

    // ---- Acting.
    /// Applies an action at the present moment, and calls `then`; with live servers, once they have answered. Returns
    /// why the action is impossible, in words; otherwise nothing.
    QString tryToAct(const raft::Action& action, const std::function<void()>& then = {});
    /// Like tryToAct, for callers that cannot show the reason: returns false and emits `refused` with it.
    bool act(const raft::Action& action);
    /// Takes several actions as one edit, up to the first that is impossible.
    void actAll(const std::vector<raft::Action>& actions);
    /// Lets `play` start a branch at the present moment and act in it, as one edit, and shows that branch's beginning.
    /// If `play` fails, the branch is taken back.
    raft::Expected<void> addBranch(const std::function<raft::Expected<void>(raft::Timeline&)>& play);
    /// The edit that undo would revert; null if there is none, or if it must not be shown.
    [[nodiscard]] const raft::Edit* undoable() const;
    /// Cancels what waits for live servers, or else undoes the last edit, of any kind; false if there is none.
    bool undo();
    /// Redoes the last undone edit; false if there is none.
    bool redo();
    /// Records an edit that is undone elsewhere, such as moving a server on the stage.
    void note(raft::edit::Elsewhere edit);
    /// Makes one more edit that belongs to the last: undo and redo take both at once.
    void continueEdit(const std::function<void(raft::Timeline&)>& edit);
    /// Returns to the beginning of the run, with no actions. The old actions stay in their branch.
    void startAgain();
    /// Replaces this run with a new one. The configuration must be valid.
    void replace(raft::ClusterConfiguration configuration);
    /// Replaces this run with another, including its branches and bookmarks. `live` runs its servers, if they are live.
    void replace(raft::Timeline timeline, std::shared_ptr<raft::LiveRun> live = nullptr);

    // ---- The user's own servers.
    /// Runs the user's servers; null unless the run is live.
    [[nodiscard]] const std::shared_ptr<raft::LiveRun>& live() const { return live_; }
    /// Computes what these servers have done in the meantime, if they run on their own clock. If the current moment was
    /// at the end, it stays at the end.
    void followLive();
    /// Makes a jump, which is one of the seeks below, and calls `otherwise` if it leads nowhere. If a live server is
    /// slow, that happens later. False if `otherwise` has been called already.
    bool jump(const std::function<bool()>& seekSomewhere, const std::function<void()>& otherwise);
    /// True while an action or a jump waits for a live server.
    [[nodiscard]] bool isWaitingForServers() const { return !queue_.isEmpty(); }
    /// Cancels them, for a window that goes away.
    void stopWaiting() { queue_.cancel(); }

    // ---- Safety and origins.
    /// The properties that are broken at the present moment, each with the violation that broke it first.
    [[nodiscard]] std::vector<raft::Violation> violations() const {
        return raft::brokenIn(timeline_, timeline_.branch(), events());
    }
    /// Finishes the checks that were postponed during playback; call it when the run is paused.
    void conclude();
    /// Replays the run with all rules on, in a new branch. The branch starts just before a disabled rule made a
    /// difference, at `event` or earlier.
    void followRules(raft::EventIndex event);
    /// Goes to the event that wrote a value; false if it is the initial value.
    bool seekOrigin(const raft::Variable& variable);
    /// Goes to just after the next event in which a rule acts; false if none comes.
    bool seekNextRule(raft::Rule rule);

    // ---- Bookmarks.
    /// Sets a bookmark at the present moment, or changes the caption and the presenter's notes of the one already
    /// there.
    void setBookmark(const QString& caption, const QString& notes = {});
    /// Computes the shown branch up to a moment that an export has looked ahead to. If the present moment was the end
    /// of the run, it stays the end.
    void reach(const raft::Moment& moment);
    /// Gives any moment a caption. An empty one removes the bookmark there, unless that has notes. A new caption ends
    /// after `lasts` events, unless that is 0.
    void setCaptionAt(const raft::Moment& moment, const QString& caption, raft::EventIndex lasts);
    /// Changes all captions automatically rather than as a user edit, for example to translate them.
    void changeCaptions(const std::function<void(std::string& caption)>& change);
    /// Removes the bookmark at the present moment; false if there is none.
    bool removeBookmark();
    /// The caption to show now: that of the last bookmark reached on this branch, until the leader changes, a server
    /// stops or starts, or links are cut or healed. Can be empty.
    [[nodiscard]] QString caption() const;

    // ---- The main branch.
    /// Whether the current branch is an excursion: not the main branch, and without bookmarks of its own.
    [[nodiscard]] bool isExcursion() const;
    /// Returns to where the main branch was left; false if the main branch is already shown.
    bool returnToMainBranch();
    /// Makes a branch the main branch; the old one stays as a branch.
    void makeMain(raft::BranchId branch);

    // ---- Playing. Only a Player advances time.
    /// Lets `seconds` of wall time pass, computing for at most `milliseconds`.
    scene::Progress advance(double seconds, int milliseconds);
    /// Plays to a target; see scene::Playback.
    void playTo(raft::EventIndex events, double longest, double slower) { playback_.playTo(events, longest, slower); }

    // ---- Seeking.
    /// Goes to just after the first `events` events, computing new ones if needed; false if it did not get there
    /// because nothing was due.
    bool seek(raft::EventIndex events) override;
    /// Goes to a logical time, computing for at most `milliseconds` of wall time; false if it did not get there.
    bool seekTime(raft::Time time, int milliseconds);
    /// Goes to just after the next event that changes the leader or leaves none; false if none comes.
    bool seekNextLeader();
    /// Goes to just after the previous such event; false if there is none.
    bool seekPreviousLeader();
    /// Runs towards a condition for at most `milliseconds` of wall time.
    raft::WaitState waitFor(const raft::ConditionWait& waiting, int milliseconds);
    /// Goes to a known moment on any branch.
    void go(const raft::Moment& moment);

    /// Whether to hide everything after the present moment.
    void setHidesFuture(bool hides);
    /// Whether the main branch stays unchanged even by actions at its end, because a lesson continues there.
    void setKeepsMain(bool keeps) { kept_ = keeps ? std::vector{raft::kMainBranch} : std::vector<raft::BranchId>(); }
    /// The same for several branches.
    void setKeptBranches(std::vector<raft::BranchId> branches) { kept_ = std::move(branches); }

    // ---- Two futures.
    /// The branch that the present one is compared with; none if nothing is compared. It is computed as far as the
    /// present moment, and steps go to the next event of either.
    [[nodiscard]] std::optional<raft::BranchId> compared() const { return compared_; }
    /// Compares with another branch, which must exist and not be the present one, or with none.
    void compareWith(std::optional<raft::BranchId> branch);
    /// The best branch to compare with: the current one's parent, else its latest child; none if there is only one
    /// branch.
    [[nodiscard]] std::optional<raft::BranchId> otherFuture() const;
    /// Goes to the next moment with a new difference; false if none comes.
    bool seekNextDifference();

    /// The branch that a view was asked to show; the current one if none was given, or if that branch or its run is
    /// gone.
    [[nodiscard]] raft::BranchId branchFor(const std::optional<raft::BranchVersion>& wanted) const {
        return wanted && timeline_.has(*wanted) ? wanted->branch : timeline_.branch();
    }

    // ---- Switching. A menu can outlive a branch, so branches that are gone are ignored.
    /// The branches to show: all or, while the future is hidden, those that led to the present moment.
    [[nodiscard]] std::vector<raft::BranchInfo> branches() const override;
    void switchTo(raft::BranchId branch) override;
    /// Renames a branch. Returns why the name is impossible, in words; empty on success.
    QString rename(raft::BranchId branch, const QString& name);
    /// Names a server, here and in all exports; an empty name restores its number.
    void nameServer(raft::ServerId server, const QString& name);
    /// Removes a branch; false for the main branch, which cannot be removed, and for one that is gone. bringBack()
    /// restores it.
    bool remove(raft::BranchId branch);
    /// Restores the branch that was removed last, and switches to it; false if there is none.
    bool bringBack();

    /// Sets whether the user is scrubbing through the run.
    void setPassing(bool passing);

signals:
    /// The present moment changed, or the state at it.
    void momentChanged();
    /// The same, but not while the user is scrubbing: for texts that could not be read that fast.
    void momentStays();
    /// Actions, branches or the whole run changed: anything cached about events and requests is stale.
    void structureChanged();
    void runReplaced();
    /// An action has started a new branch. This comes just before `structureChanged`.
    void forked(raft::BranchId from);
    /// An action is impossible, and why.
    void refused(const QString& reason);
    /// What undo, redo or acting in the past did to the branches, in words.
    void statusMessage(const QString& news);

private:
    bool take(const raft::Action& action);
    void changeStructure();
    void move();
    bool seekEither(bool forward);
    std::optional<raft::EventIndex> leaderChange(raft::TimelineCursor& cursor, raft::EventIndex from,
                                                 raft::EventIndex to, bool first) const;

    /// The revisions that `continueEdit` went on from.
    std::set<std::uint64_t> continued_;
    bool hidesFuture_ = false;
    std::optional<raft::BranchId> compared_;
    /// The branch that was shown before the last change.
    raft::BranchId wasOn_ = raft::kMainBranch;
    mutable std::optional<raft::TimelineCursor> cursor_;
    mutable scene::Captions captions_;
    bool isPassing_ = false;
    std::shared_ptr<raft::LiveRun> live_;
    LiveQueue queue_;
};

} // namespace raftarium
