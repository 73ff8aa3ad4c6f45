// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Highlights.h"

#include "raftcore/story/Members.h"
#include "raftcore/story/Standing.h"
#include "raftcore/story/StoryBook.h"
#include "raftcore/story/folding/Title.h"
#include "raftcore/trace/Trace.h"
#include "widgets/scene/frame/StageFacts.h"

#include <algorithm>

// Reads a few states of the run.

namespace scene {

namespace {

/// A score for how informative a picture of this moment is.
int weightOf(const raft::Cluster& cluster) {
    const StageFacts facts = factsOf(Frame{cluster, cluster.now()});
    int weight = 0;
    const auto leaders = std::count_if(cluster.hosts().begin(), cluster.hosts().end(), raft::story::leads);
    weight += 3 * static_cast<int>(std::min<std::ptrdiff_t>(2, leaders));
    const auto campaigns = [](const ServerFact& each) { return each.role == RoleFact::candidate; };
    weight += std::count_if(facts.servers.begin(), facts.servers.end(), campaigns) > 1 ? 5 : 0;
    weight += facts.sides.empty() ? 0 : 4;
    weight += facts.messages.empty() ? 0 : 1;
    const bool hasStopped = std::any_of(facts.servers.begin(), facts.servers.end(),
                                        [](const ServerFact& each) { return each.health == Health::stopped; });
    weight += hasStopped ? 2 : 0;
    const bool differ = std::any_of(facts.servers.begin(), facts.servers.end(),
                                    [&](const ServerFact& each) { return each.tail != facts.servers.front().tail; });
    return weight + (differ ? 2 : 0);
}

} // namespace

raft::EventIndex mostInformativeMoment(const raft::Timeline& timeline, raft::BranchId branch,
                                       const std::vector<raft::EventIndex>& moments) {
    // A sample is enough.
    constexpr std::size_t kMostMoments = 40;
    constexpr int kBroken = 9;
    raft::EventIndex best = 0;
    int most = -1;
    for (std::size_t i = 0; i < moments.size(); i += moments.size() / kMostMoments + 1) {
        const int weight = weightOf(timeline.history(branch).stateAfter(moments[i])) +
                           (raft::brokenIn(timeline, branch, moments[i]).empty() ? 0 : kBroken);
        if (weight > most) {
            most = weight;
            best = moments[i];
        }
    }
    return best;
}

bool isWrittenLikeTitle(const std::string& fileName) {
    return std::any_of(fileName.begin(), fileName.end(),
                       [](char each) { return each == ' ' || static_cast<unsigned char>(each) > 0x7F; });
}

std::string proposedTitle(const std::string& fileName, const raft::Timeline& timeline, raft::EventIndex events,
                          const Words& words, const std::function<bool(raft::EventIndex)>& isUnticked) {
    if (isWrittenLikeTitle(fileName))
        return fileName;
    // Another program's run is best known by its file.
    const auto has = [&](std::uint16_t mark) {
        return !timeline.present().hasGuests() && timeline.history().previous(events, raft::EventFilter{mark});
    };
    events = std::min(events, timeline.history().known());
    // A long run, or one with random faults, is about many things.
    if (events <= raft::StoryBook::kLookBack && !timeline.present().hasGuests() &&
        timeline.history().stateAfter(events).weather().isCalm()) {
        std::vector<raft::Action> actions;
        for (const raft::PlacedAction& placed : timeline.history().actions()) {
            if (placed.event < events)
                actions.push_back(placed.action);
        }
        std::vector<raft::StoryStep> story = raft::storyOf(timeline, timeline.branch(), 0, events);
        // An export still shows what an action or a change of leader has left behind. Without its refusal, a change of
        // members would count as made.
        std::erase_if(story, [&isUnticked](const raft::StoryStep& each) {
            return isUnticked && each.isOutcome() && each.kind != raft::StoryKind::leader &&
                   !raft::story::isChangeRefusal(each.text) && isUnticked(each.event);
        });
        if (const raft::Text title = raft::titleOf(std::move(story), actions); !title.empty())
            return words.say(title);
    }
    if (has(raft::mark::kCut))
        return words.say(QT_TRANSLATE_NOOP("text", "Raft with a broken network"));
    if (has(raft::mark::kCommit))
        return words.say(has(raft::mark::kStop) ? QT_TRANSLATE_NOOP("text", "Raft when a server fails")
                                                : QT_TRANSLATE_NOOP("text", "Log replication in Raft"));
    if (has(raft::mark::kLeader))
        return words.say(QT_TRANSLATE_NOOP("text", "Leader election in Raft"));
    return fileName.empty() ? "Raft" : fileName;
}

} // namespace scene
