// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Playback.h"

/// What the window and an exported page both do to a run.
namespace scene {

/// The branch with this name, if there is one.
std::optional<raft::BranchId> branchNamed(const raft::Timeline& timeline, const std::string& name);

/// Owns a run, and finds the moments and branches that a user asks for. A subclass goes there, and updates its views.
class Controller {
public:
    /// How many new events a search usually computes before it gives up: in a cluster where only heartbeats will ever
    /// happen, there is no next interesting event.
    static constexpr std::size_t kLookAhead = 20'000;

    Controller(const Controller&) = delete;
    Controller& operator=(const Controller&) = delete;
    virtual ~Controller() = default;

    [[nodiscard]] const raft::Timeline& timeline() const { return timeline_; }
    [[nodiscard]] const Playback& playback() const { return playback_; }
    [[nodiscard]] Pace& pace() { return playback_.pace(); }
    /// How many new events a search computes in this run.
    [[nodiscard]] std::size_t lookAhead() const { return lookAhead_; }

    // ---- Seeking. Each returns false if there is no such moment.
    /// Goes to just after the first `events` events, computing new ones if needed.
    virtual bool seek(raft::EventIndex events) = 0;
    /// Goes to just after the next event that matches, or the previous one.
    bool seekNext(raft::EventFilter filter);
    bool seekPrevious(raft::EventFilter filter);
    bool seekNextInteresting() { return seekNext({raft::mark::kInteresting}); }
    /// Goes to the beginning if no earlier event is interesting.
    bool seekPreviousInteresting();
    /// The next bookmark of this branch after the present moment; null if there is none.
    [[nodiscard]] const raft::Bookmark* nextBookmark() const;
    bool seekNextBookmark();
    bool seekPreviousBookmark();

    /// See Playback. The caller then starts to play.
    void playCaptionsTo(raft::EventIndex events) { playback_.playCaptionsTo(events); }

    void stopPlayingAt(std::optional<raft::EventIndex> events) { playback_.stopAt(events); }

    // ---- Switching.
    /// The branches to show.
    [[nodiscard]] virtual std::vector<raft::BranchInfo> branches() const { return timeline_.tree().branches(); }
    virtual void switchTo(raft::BranchId branch) = 0;
    /// Switches to the branch this many places further down the list; false if there is none.
    bool switchBy(int places);

protected:
    explicit Controller(raft::ClusterConfiguration configuration) : timeline_(std::move(configuration)) {}

    /// Goes to what seekNext has found.
    virtual bool seekFound(raft::EventIndex events) { return seek(events); }
    /// Applies an action at the present moment.
    raft::Expected<raft::EventRecord> append(const raft::Action& action);
    [[nodiscard]] bool isKept(raft::BranchId branch) const;

    raft::Timeline timeline_;
    Playback playback_{timeline_};
    std::size_t lookAhead_ = kLookAhead;
    /// The branches that stay as their author made them: an action at the end of one starts a new branch.
    std::vector<raft::BranchId> kept_;

private:
    [[nodiscard]] std::optional<raft::EventIndex> previous(raft::EventFilter filter) const;
};

} // namespace scene
