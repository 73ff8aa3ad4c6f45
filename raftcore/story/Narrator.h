// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/check/Safety.h"
#include "raftcore/simulation/Parting.h"
#include "raftcore/story/Clients.h"
#include "raftcore/story/Commands.h"
#include "raftcore/story/Details.h"
#include "raftcore/story/Elections.h"
#include "raftcore/story/Followers.h"
#include "raftcore/story/Members.h"

// Turns the events of a run into the steps of its story. It sees each event once and never looks ahead, so it works
// while a run is played, on every branch, and with the future hidden.

namespace raft {

/// A value, like a cluster: a copy goes on in the same way. Its work per event does not grow with the run.
class Narrator {
public:
    /// It can begin at any moment of a run.
    explicit Narrator(const Cluster& start);

    /// Appends the steps of the next event. `Extent::withoutChanges` is enough for it. `safety` has checked the run at
    /// least up to this event; what it knows about later ones is not looked at.
    void observe(const Event& event, const Cluster& after, const Safety& safety, std::vector<StoryStep>& steps);
    /// Appends what is left to tell where the run ends: commands that were only counted, and the violations that are
    /// found only there.
    void finish(const Cluster& end, const Safety& safety, std::vector<StoryStep>& steps);

private:
    void observeAction(const story::Telling& telling);
    void addProspect(const story::Telling& telling, StoryStep& step, story::Prospect now, bool isFault,
                     bool isHarmless);
    [[nodiscard]] ServerSet followSides(const story::Telling& telling);
    void tellQueuedMessage(const story::Telling& telling, StoryStep& step);
    void tellMistakes(const story::Telling& telling);
    [[nodiscard]] bool hasViolation(const Safety& safety) const;
    void tellViolations(const story::Telling& telling, const Safety& safety);

    /// Told with the first event, and empty afterwards.
    Text opening_;
    bool isSound_;
    story::Elections elections_;
    story::Commands commands_;
    story::Followers followers_;
    story::Clients clients_;
    story::Members members_;
    story::Details details_;
    /// Its value before the next action, as of the last step.
    story::Prospect prospect_;
    /// The same for whether others could replace a leader that lacks a majority.
    bool isReplaceable_;
    /// Whether links of a partition are still cut.
    bool isDivided_ = false;
    /// The sides of the network, those before the moment of their last change, and that moment. People change several
    /// links while the clock stands still.
    Sides sides_;
    Sides sidesBefore_;
    Time changedAt_ = kNever;
    /// When a server behind a cut was last said to have read its queue.
    Time queueToldAt_ = kNever;
    std::vector<Defect> mistakes_;
    /// The number of events before it began, how many violations it has dealt with, and their properties.
    EventIndex first_;
    std::size_t violations_ = 0;
    std::array<bool, kProperties> isBroken_{};
    EventRecord last_;
};

} // namespace raft
