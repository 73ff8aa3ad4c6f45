// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/WhatIf.h"

#include "raftcore/story/StoryBook.h"
#include "raftcore/story/folding/Folding.h"

#include <algorithm>

namespace raftarium {

/// The actions of the present moment. Starting the timers is not worth a word beside another one.
static raft::Text whatWasDone(raft::StoryBook& book, const raft::Timeline& timeline, raft::EventIndex fork) {
    std::vector<raft::StoryStep> done;
    for (const raft::StoryStep& step : book.upTo(timeline.branch(), timeline.moment().events)) {
        if (step.event >= fork && step.time == timeline.moment().time && step.kind != raft::StoryKind::start)
            done.push_back(step);
    }
    if (std::ranges::all_of(done, &raft::StoryStep::isMinor))
        done.resize(std::min<std::size_t>(done.size(), 1));
    done = raft::folded(std::move(done), timeline.present());
    raft::Text text;
    constexpr std::size_t kMostTold = 2;
    for (std::size_t i = done.size() - std::min(done.size(), kMostTold); i < done.size(); ++i)
        addSentences(text, done[i].text);
    return text;
}

WhatIf::WhatIf(Session& session, Player& player)
    : session_(session)
    , player_(player)
    , version_(session.timeline().version()) {
    constexpr raft::EventIndex kFarthest = 5'000;
    constexpr raft::Time kTimeouts = 8;
    constexpr std::size_t kMostOutcomes = 6;
    const raft::Timeline& timeline = session.timeline();
    raft::StoryBook book(timeline);
    stops_.push_back(
        {session.events(), whatWasDone(book, timeline, timeline.tree().branchInfo(timeline.branch()).fork)});

    const auto lookUntil = [&](raft::Time timeouts) {
        const raft::Time end = session.cluster().now() + timeouts * session.cluster().timing().electionTimeout.high;
        return book.ahead(kFarthest, [end](const raft::StoryBook::Future& soFar) { return soFar.end.now() >= end; });
    };
    raft::StoryBook::Future future = lookUntil(kTimeouts);
    bool isHopeless = false;
    for (raft::StoryStep& step : raft::folded(std::move(future.steps), future.end)) {
        // That nobody can win is said once.
        const bool isAgain = step.kind == raft::StoryKind::noMajority && std::exchange(isHopeless, true);
        if (step.isOutcome() && !isAgain && stops_.size() <= kMostOutcomes)
            stops_.push_back({step.event + 1, std::move(step.text)});
    }
    if (stops_.size() > 1)
        return;
    // That nothing follows is an answer, too.
    if (const raft::Cluster end = lookUntil(1).end; end.eventCount() > session.events()) {
        raft::Text text = QT_TRANSLATE_NOOP("text", "Nothing else changes.");
        addSentences(text, raft::story::standingOf(end));
        stops_.push_back({end.eventCount(), std::move(text)});
    }
}

bool WhatIf::isValid() const {
    const auto& actions = session_.timeline().history().actions();
    return session_.timeline().version() == version_ && session_.events() >= stops_.front().events &&
           (actions.empty() || actions.back().event < stops_.front().events || !session_.cluster().weather().isCalm());
}

raft::Text WhatIf::text() const {
    const auto stop = std::ranges::find(stops_, session_.events(), &Stop::events);
    return stop == stops_.end() || player_.isPlaying() ? raft::Text() : stop->text;
}

void WhatIf::next(bool plays) {
    const raft::EventIndex goal = std::ranges::upper_bound(stops_, session_.events(), {}, &Stop::events)->events;
    if (plays && !player_.isPlaying()) {
        session_.stopPlayingAt(goal);
        return player_.play();
    }
    player_.pause();
    session_.seek(goal);
}

bool WhatIf::back() {
    const auto stop = std::ranges::lower_bound(stops_, session_.events(), {}, &Stop::events);
    if (stop == stops_.begin())
        return false;
    player_.pause();
    session_.seek(std::prev(stop)->events);
    return true;
}

} // namespace raftarium
