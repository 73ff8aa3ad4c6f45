// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/StoryLine.h"

#include "widgets/scene/frame/Pace.h"

#include <algorithm>

namespace scene {

/// How long a step that has been read stays before the standing replaces it, in seconds.
static constexpr double kLingers = 3;

static bool isMajor(const raft::StoryStep& step) { return !step.isMinor; }

void StoryLine::follow(raft::BranchId branch, const raft::Cluster& now, bool hasPlayed) {
    const raft::BranchVersion version = timeline_.version(branch);
    if (version == version_ && now.eventCount() == events_)
        return;
    const bool goesOn = hasPlayed && version == version_;
    version_ = version;
    const raft::EventIndex before = std::exchange(events_, now.eventCount());
    if (!goesOn || (next_ && next_->events <= events_))
        next_.reset();
    const std::span<const raft::StoryStep> steps = book_.upTo(branch, events_);
    // Whatever the user has just done is told, however small it is.
    const auto newest = std::find_if(steps.rbegin(), steps.rend(), [&](const raft::StoryStep& each) {
        return isMajor(each) || (!goesOn && each.kind == raft::StoryKind::action && each.time == now.now());
    });
    if (goesOn && (newest == steps.rend() || newest->event < before))
        return;
    step_ = {};
    stays_ = 0;
    age_ = kLingers;
    if (newest == steps.rend())
        return;
    step_.events = newest->event + 1;
    const auto isOlder = [&newest](const raft::StoryStep& each) { return each.event < newest->event; };
    for (auto each = std::partition_point(steps.begin(), steps.end(), isOlder); each != newest.base(); ++each) {
        addSentences(step_.text, each->text);
        addSentences(step_.brief, {each->text.source.c_str(), each->text.arguments});
    }
    // After a jump, only what has just happened is news.
    if (goesOn || newest->time == now.now() || branch != timeline_.branch()) {
        stays_ = std::max(kShortestStep, readingTime(step_.text.english()));
        age_ = 0;
    }
}

StoryLine::Line StoryLine::at(raft::BranchId branch, const raft::Cluster& now) {
    follow(branch, now, false);
    const auto campaigns = [](const raft::Host& host) {
        return host.isActive() && host.server.state().role == raft::Role::candidate;
    };
    const bool isElecting = stays_ > 0 && now.leader() == 0 &&
                            std::any_of(now.hosts().begin(), now.hosts().end(), campaigns) &&
                            raft::story::prospectOf(now) != raft::story::Prospect::electionImpossible;
    if (age_ < stays_ + kLingers || isElecting)
        return step_;
    const raft::Text standing = raft::story::standingOf(now);
    if (standing.empty())
        return step_;
    return {standing, {standing.source.c_str(), standing.arguments}, step_.events, true};
}

void StoryLine::letPass(double seconds) {
    follow(timeline_.branch(), timeline_.present(), false);
    age_ += seconds;
}

void StoryLine::played() { follow(timeline_.branch(), timeline_.present(), true); }

std::optional<raft::Moment> StoryLine::next() {
    constexpr raft::EventIndex kFarthest = 500;
    if (next_)
        return next_;
    const auto future = book_.ahead(kFarthest, [](const raft::StoryBook::Future& soFar) {
        return std::any_of(soFar.steps.begin(), soFar.steps.end(), isMajor);
    });
    if (future.end.eventCount() > events_)
        return next_ = raft::Moment{timeline_.branch(), future.end.eventCount(), future.end.now()};
    // Anything that another program's server does may be a step.
    const raft::Time time = timeline_.nextTime();
    return time == raft::kNever ? std::nullopt : std::optional(raft::Moment{timeline_.branch(), events_ + 1, time});
}

} // namespace scene
