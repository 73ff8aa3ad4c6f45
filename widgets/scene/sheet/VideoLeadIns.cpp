// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/VideoLeadIns.h"

#include "raftcore/history/TimelineCursor.h"
#include "raftcore/story/Elections.h"

#include <algorithm>
#include <tuple>

namespace scene {

/// The first event with this mark from `from` on, before `end`.
static std::optional<raft::EventIndex> firstMarked(const raft::BranchHistory& history, raft::EventIndex from,
                                                   raft::EventIndex end, std::uint16_t mark) {
    std::optional<raft::EventIndex> first;
    for (auto each = history.previous(end, {mark}); each && *each >= from; each = history.previous(*each, {mark}))
        first = each;
    return first;
}

bool hasCandidateAfter(const raft::BranchHistory& history, raft::EventIndex events) {
    const auto campaigns = [](const raft::Host& host) { return host.server.state().role == raft::Role::candidate; };
    const raft::Cluster cluster = history.stateAfter(events);
    return std::any_of(cluster.hosts().begin(), cluster.hosts().end(), campaigns);
}

/// A red cross under the text of an election would be taken for a denied vote, so a repair is announced.
static void addRepair(const raft::Timeline& timeline, raft::EventIndex from, raft::EventIndex last, const Words& words,
                      LeadIns& texts) {
    constexpr raft::EventIndex kFarthest = 100;
    const auto isMismatch = [](const raft::Because& each) {
        return each.reason == raft::Reason::appendRefusedMissing || each.reason == raft::Reason::appendRefusedTerm;
    };
    const auto appends = [](const raft::Because& each) { return each.reason == raft::Reason::entriesAppended; };
    raft::TimelineCursor cursor(timeline);
    std::optional<raft::EventIndex> first;
    raft::ServerId leader = 0;
    raft::ServerSet refusing;
    std::optional<raft::EventIndex> match;
    for (raft::EventIndex i = std::max(from, last - std::min(last, kFarthest)); i < last; ++i) {
        const raft::Event event = cursor.event(timeline.branch(), i);
        if (!match && refusing.contains(event.record.server) &&
            std::any_of(event.reasons.begin(), event.reasons.end(), appends))
            match = i;
        if (!event.message || std::none_of(event.reasons.begin(), event.reasons.end(), isMismatch))
            continue;
        match.reset();
        if (!first)
            std::tie(first, leader) = std::pair(i, event.message->message->from);
        if (event.message->message->from == leader)
            refusing.insert(event.message->message->to);
    }
    if (!first)
        return;
    const raft::Text text = raft::story::counted(
        refusing.size(), QT_TRANSLATE_NOOP("text", "The log of %1 does not match, so %2 tries an earlier index."),
        QT_TRANSLATE_NOOP("text", "The logs of %1 do not match, so %2 tries an earlier index."),
        {raft::story::serverNames(refusing, cursor.cluster()), cursor.cluster().nameOf(leader)});
    texts.push_back({*first + 1, words.say(text), true});
    // That text must not stand over a log that grows.
    if (match)
        texts.push_back({*match + 1,
                         words.say(QT_TRANSLATE_NOOP("text", "Now there is a match, and the missing entries follow.")),
                         true});
}

/// The timeouts from `from` on, before `end`, that can lead anywhere.
static std::vector<raft::EventIndex> candidaciesIn(const raft::BranchHistory& history, raft::EventIndex from,
                                                   raft::EventIndex end) {
    constexpr std::size_t kMostLookedAt = 20;
    std::vector<raft::EventIndex> found;
    for (auto each = history.previous(end, {raft::mark::kElection});
         each && *each >= from && found.size() < kMostLookedAt;
         each = history.previous(*each, {raft::mark::kElection})) {
        const raft::Cluster then = history.stateAfter(*each + 1);
        const raft::Host* host = then.findHost(history.record(*each).server);
        if (!host || then.hasGuests() || !raft::story::isOvertaken(then, host->server.state()))
            found.insert(found.begin(), *each);
    }
    return found;
}

static std::string textOfCandidacies(const raft::BranchHistory& history,
                                     const std::vector<raft::EventIndex>& candidacies, const Words& words) {
    const raft::EventIndex candidacy = candidacies.front();
    const raft::Cluster then = history.stateAfter(candidacy + 1);
    const raft::Host* host = then.findHost(history.record(candidacy).server);
    if (!host || host->server.state().role != raft::Role::candidate)
        return words.say(QT_TRANSLATE_NOOP("text", "An election begins."));
    raft::ServerSet all;
    for (const raft::EventIndex each : candidacies)
        all.insert(history.record(each).server);
    if (all.size() > 1)
        return words.say({QT_TRANSLATE_NOOP("text", "%1 compete for votes."),
                          {raft::story::serverNames(all, history.stateAfter(candidacies.back()))}});
    return words.say({history.record(candidacy).kind == raft::EventKind::deliver
                          ? QT_TRANSLATE_NOOP("text", "%1 asks for votes.")
                          : QT_TRANSLATE_NOOP("text", "%1 times out, and asks for votes."),
                      {then.nameOf(host->id())}});
}

LeadIns leadInsOf(const ScriptStep& step, raft::EventIndex from, const raft::Timeline& timeline, const Words& words) {
    const raft::BranchHistory& history = timeline.history();
    LeadIns texts;
    const raft::EventIndex last = step.events - 1;
    const raft::EventRecord outcome = history.record(last);
    const raft::Cluster before = history.stateAfter(last);
    const bool endsElection = (outcome.marks & raft::mark::kLeader) != 0 ||
                              (outcome.kind == raft::EventKind::deliver && before.findHost(outcome.server) &&
                               before.server(outcome.server).role == raft::Role::candidate);
    const bool deposes = (outcome.marks & raft::mark::kStepDown) != 0 || !step.parts.stepDown.empty();
    // The text before may have told of the candidacy.
    const bool isTold = from > 0 && (history.record(from - 1).marks & raft::mark::kElection) != 0;
    if (const auto command = firstMarked(history, from, last, raft::mark::kClient);
        command && !step.parts.sending.empty())
        texts.push_back({*command + 1, step.parts.sending});
    else if (const auto candidacies = candidaciesIn(history, from, last);
             !candidacies.empty() && (endsElection || (deposes && !hasCandidateAfter(history, from))) && !isTold)
        texts.push_back({candidacies.front() + 1, textOfCandidacies(history, candidacies, words)});
    else
        addRepair(timeline, from, last, words, texts);
    if (const auto stepDown = history.previous(last, {raft::mark::kStepDown});
        stepDown && *stepDown >= from && !step.parts.stepDown.empty()) {
        // What follows it is told by the rest of the step.
        std::erase_if(texts, [&](const LeadIn& each) { return each.events > *stepDown; });
        texts.push_back({*stepDown + 1, step.parts.stepDown});
    }
    return texts;
}

} // namespace scene
