// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/RelatedEvents.h"

#include "raftcore/history/Origin.h"

#include <algorithm>

// Looks back through the origins of values, and ahead event by event.

namespace raft {

namespace {

/// How far ahead to look, and how much to report.
constexpr EventIndex kFarthest = 1'500;
constexpr std::size_t kMostLater = 4;

void addBefore(const Timeline& timeline, const Event& event, Index committed, std::vector<RelatedEvent>& related) {
    const ServerId leader = event.record.server;
    const std::string name = timeline.present().nameOf(leader);
    const auto appended = originOf(timeline, {leader, Field::log, 0, committed});
    if (appended && *appended != event.record.index && *appended != event.record.cause)
        related.push_back({*appended, {QT_TRANSLATE_NOOP("text", "%1 appended index %2"), {name, number(committed)}}});
    auto elected = timeline.history().previous(event.record.index, EventFilter{mark::kLeader});
    while (elected && timeline.history().record(*elected).server != leader)
        elected = timeline.history().previous(*elected, EventFilter{mark::kLeader});
    if (elected)
        related.push_back({*elected, {QT_TRANSLATE_NOOP("text", "%1 becomes leader"), {name}}});
}

void addAfter(const Timeline& timeline, const Event& event, Index committed, EventIndex end,
              std::vector<RelatedEvent>& related) {
    TimelineCursor cursor(timeline);
    ServerSet informed;
    const EventIndex last = std::min(end, event.record.index + kFarthest);
    std::size_t later = 0;
    for (EventIndex i = event.record.index + 1; i < last && later < kMostLater; ++i) {
        const EventRecord record = timeline.history().record(i);
        if (record.kind != EventKind::deliver || record.server == 0 || informed.contains(record.server))
            continue;
        const Event next = cursor.event(timeline.branch(), i, Extent::withoutChanges);
        for (const Because& because : next.reasons) {
            const bool learns =
                because.reason == Reason::commitFollowed && because.values[of::FollowedCommit::after] >= committed;
            const bool loses =
                because.reason == Reason::entriesDeleted && because.values[of::Deletion::first] <= committed;
            if (!learns && !loses)
                continue;
            const char* text = loses ? QT_TRANSLATE_NOOP("text", "%1 replaces its own entries with it")
                                     : QT_TRANSLATE_NOOP("text", "%1 learns of it");
            related.push_back({i, {text, {cursor.cluster().nameOf(record.server)}}, false});
            ++later;
            if (learns)
                informed.insert(record.server);
            break;
        }
    }
}

} // namespace

std::vector<RelatedEvent> eventsRelatedTo(const Timeline& timeline, const Event& event, EventIndex end) {
    const auto commits = std::find_if(event.reasons.begin(), event.reasons.end(),
                                      [](const Because& because) { return because.reason == Reason::commitAdvanced; });
    std::vector<RelatedEvent> related;
    if (commits == event.reasons.end() || event.record.server == 0)
        return related;
    addBefore(timeline, event, commits->values[of::Commit::after], related);
    addAfter(timeline, event, commits->values[of::Commit::after], end, related);
    return related;
}

} // namespace raft
