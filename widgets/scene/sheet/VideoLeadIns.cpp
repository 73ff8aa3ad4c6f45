// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/VideoLeadIns.h"

#include "raftcore/history/TimelineCursor.h"
#include "raftcore/story/Elections.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/Standing.h"
#include "raftcore/values/Typesetting.h"
#include "widgets/scene/sheet/VideoElections.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace scene {

/// How many events before a step are searched for a repair or an election.
static constexpr raft::EventIndex kFarthest = 100;

bool hasCandidateAfter(const raft::BranchHistory& history, raft::EventIndex events) {
    const auto campaigns = [](const raft::Host& host) { return host.server.state().role == raft::Role::candidate; };
    const raft::Cluster cluster = history.stateAfter(events);
    return std::any_of(cluster.hosts().begin(), cluster.hosts().end(), campaigns);
}

/// A log that grows by several entries must not do so under the text that it lacks them.
static void addCatchingUp(const raft::Timeline& timeline, raft::EventIndex from, raft::EventIndex last,
                          const Words& words, LeadIns& texts) {
    raft::TimelineCursor cursor(timeline);
    const raft::ServerId follower = timeline.history().record(last).server;
    const auto grows = [&](raft::EventIndex event) {
        return timeline.history().record(event).server == follower &&
               cursor.event(timeline.branch(), event).reason(raft::Reason::entriesAppended) != nullptr;
    };
    if (!grows(last))
        return;
    // What an earlier leader sends is no part of that.
    const auto termAfter = [&](raft::EventIndex event) {
        return timeline.history().stateAfter(event + 1).server(follower).persistent.currentTerm;
    };
    const raft::Term term = termAfter(last);
    for (raft::EventIndex event = std::max(from, last - std::min(last, kFarthest)); event < last; ++event) {
        if (!grows(event) || termAfter(event) != term)
            continue;
        const raft::Text text(QT_TRANSLATE_NOOP("text", "%1 gets the missing entries in order."),
                              {cursor.cluster().nameOf(follower)});
        // Without its messages, the entries would come from nowhere.
        return texts.push_back(
            {.events = event + 1,
             .text = words.say(text),
             .isAside = true,
             .brief = words.say({QT_TRANSLATE_NOOP("text", "%1 gets the entries."), text.arguments})});
    }
}

static bool makesMistake(const raft::Cluster& cluster, raft::ServerId server, raft::Defect defect) {
    const raft::Host* host = cluster.findHost(server);
    return host && host->server.defects().has(defect);
}

/// A red cross under the text of an election would be taken for a denied vote, so a repair is announced.
static void addRepair(const raft::Timeline& timeline, raft::EventIndex from, raft::EventIndex last, const Words& words,
                      LeadIns& texts) {
    raft::TimelineCursor cursor(timeline);
    std::optional<raft::EventIndex> first;
    raft::ServerId leader = 0;
    raft::ServerSet refusing;
    std::optional<raft::EventIndex> match;
    for (raft::EventIndex i = std::max(from, last - std::min(last, kFarthest)); i < last; ++i) {
        const raft::Event event = cursor.event(timeline.branch(), i);
        // Such a leader sends the same again, and so repairs nothing.
        if (event.message && makesMistake(cursor.cluster(), event.message->message->from, raft::Defect::neverStepBack))
            continue;
        if (!match && refusing.contains(event.record.server) && event.reason(raft::Reason::entriesAppended))
            match = i;
        if (!event.message ||
            !(event.reason(raft::Reason::appendRefusedMissing) || event.reason(raft::Reason::appendRefusedTerm)))
            continue;
        // A message can outlive its leader, but no repair follows then.
        if (const raft::Host* sender = cursor.cluster().findHost(event.message->message->from);
            sender && sender->stopped)
            continue;
        match.reset();
        if (!first)
            std::tie(first, leader) = std::pair(i, event.message->message->from);
        if (event.message->message->from == leader)
            refusing.insert(event.message->message->to);
    }
    if (!first)
        return addCatchingUp(timeline, from, last, words, texts);
    const raft::Text text = raft::story::counted(
        refusing.size(), QT_TRANSLATE_NOOP("text", "The log of %1 does not match, so %2 tries an earlier index."),
        QT_TRANSLATE_NOOP("text", "The logs of %1 do not match the leader's, so %2 tries an earlier index."),
        {raft::story::serverNames(refusing, cursor.cluster()), cursor.cluster().nameOf(leader)});
    // Without the repair, a heartbeat would seem to bring or replace entries. These words hold from its first refusal
    // to its last entry.
    const std::string brief = words.say(
        raft::story::counted(refusing.size(), QT_TRANSLATE_NOOP("text", "%2 tries earlier entries until %1 accepts."),
                             QT_TRANSLATE_NOOP("text", "%2 tries earlier entries until %1 accept."), text.arguments));
    // A step that speaks of refusals has to show them. One that sends a snapshot does not speak of them.
    const raft::Event end = cursor.event(timeline.branch(), last);
    if (end.reason(raft::Reason::chunkSent))
        return texts.push_back({.events = *first + 1, .text = words.say(text), .isAside = true});
    if (end.reason(raft::Reason::nextSteppedBack) || end.reason(raft::Reason::nextSkippedBack))
        return texts.push_back({*first + 1, words.say(text)});
    texts.push_back({.events = *first + 1, .text = words.say(text), .isAside = true, .brief = brief});
    // That text must not stand over a log that grows.
    if (match)
        texts.push_back(
            {.events = *match + 1,
             .text = words.say(QT_TRANSLATE_NOOP("text", "Now there is a match, and the missing entries follow.")),
             .isAside = true,
             .brief = brief});
}

namespace {

/// The candidacies for one term.
struct Round {
    raft::EventIndex first = 0;
    raft::EventIndex last = 0;
    raft::ServerSet candidates{};
};

} // namespace

/// The timeouts from `from` on, before `end`, that can lead anywhere, by the terms that they ask for.
static std::map<raft::Term, Round> roundsIn(const raft::BranchHistory& history, raft::EventIndex from,
                                            raft::EventIndex end) {
    constexpr std::size_t kMostLookedAt = 20;
    std::map<raft::Term, Round> rounds;
    std::size_t found = 0;
    for (auto each = history.previous(end, {raft::mark::kElection}); each && *each >= from && found < kMostLookedAt;
         each = history.previous(*each, {raft::mark::kElection})) {
        const raft::Cluster then = history.stateAfter(*each + 1);
        const raft::Host* host = then.findHost(history.record(*each).server);
        if (!host || isHopeless(then, host->server.state()))
            continue;
        Round& round = rounds.try_emplace(termAskedFor(host->server.state()), Round{*each, *each}).first->second;
        round.first = *each;
        round.candidates.insert(host->id());
        ++found;
    }
    return rounds;
}

constexpr const char* kAsksWithoutTimeout = QT_TRANSLATE_NOOP("text", "%1 asks for votes.");
constexpr const char* kAsksAfterTimeout = QT_TRANSLATE_NOOP("text", "%1 times out, and asks for votes.");

/// The term is given for a round that follows a failed one, and 0 otherwise.
static raft::Text textOfRound(const raft::BranchHistory& history, const Round& round, raft::Term term) {
    const raft::EventRecord first = history.record(round.first);
    if (history.stateAfter(round.first + 1).server(first.server).role != raft::Role::candidate)
        return QT_TRANSLATE_NOOP("text", "An election begins.");
    const std::vector<std::string> words{raft::story::serverNames(round.candidates, history.stateAfter(round.last + 1)),
                                         raft::number(term)};
    if (term > 0)
        return raft::story::counted(round.candidates.size(), raft::story::kAsksForVotes,
                                    QT_TRANSLATE_NOOP("text", "%1 compete in term %2."), words);
    const bool isEarly = history.actionAt(round.first) &&
                         history.stateAfter(round.first).timing().electionTimers == raft::TimerMode::automatic;
    return raft::story::counted(round.candidates.size(),
                                first.kind == raft::EventKind::deliver ? kAsksWithoutTimeout
                                : isEarly ? QT_TRANSLATE_NOOP("text", "%1 times out early, and asks for votes.")
                                          : kAsksAfterTimeout,
                                QT_TRANSLATE_NOOP("text", "%1 compete for votes."), words);
}

/// The timeout whose pre-vote has led to this candidacy, if there was one from `from` on.
static std::optional<raft::EventIndex> preVoteBefore(const raft::BranchHistory& history, raft::EventIndex candidacy,
                                                     raft::EventIndex from) {
    // The way back leads over the answer to the question.
    raft::EventRecord record = history.record(candidacy);
    for (int link = 0; link < 2; ++link) {
        if (record.kind != raft::EventKind::deliver || record.cause >= record.index)
            return std::nullopt;
        record = history.record(record.cause);
    }
    const bool isSo = record.kind == raft::EventKind::timeout && record.index >= from &&
                      record.server == history.record(candidacy).server;
    return isSo ? std::optional(record.index) : std::nullopt;
}

/// The elections from `from` on, before `end`, that have reached the others and had no winner. A video can pass over
/// them, and the terms that they raise would change without a cause. One for a term that is over raises only
/// its candidate's.
static raft::Text textOfFailedAttempts(const raft::BranchHistory& history, raft::EventIndex from,
                                       raft::EventIndex end) {
    constexpr const char* kAsksInVain = QT_TRANSLATE_NOOP("text", "%1 asks for votes in vain.");
    raft::ServerSet candidates;
    raft::Text overtaken;
    const raft::Cluster now = history.stateAfter(end);
    for (auto each = history.previous(end, {raft::mark::kElection});
         each && *each >= std::max(from, end - std::min(end, kFarthest));
         each = history.previous(*each, {raft::mark::kElection})) {
        const raft::ServerId id = history.record(*each).server;
        const raft::Cluster then = history.stateAfter(*each + 1);
        if (!then.findHost(id) || !raft::story::reachesMajority(then, id, raft::MessageKind::requestVote))
            continue;
        if (!raft::story::isOvertaken(then, then.server(id)))
            candidates.insert(id);
        else if (const raft::Term term = now.server(id).persistent.currentTerm;
                 term > then.server(id).persistent.currentTerm)
            overtaken = {QT_TRANSLATE_NOOP("text", "%1 has asked for votes without success, and now knows of term %2."),
                         {now.nameOf(id), raft::number(term)}};
        else if (id != history.record(end).server && now.server(id).role == raft::Role::candidate)
            overtaken = {kAsksInVain, {now.nameOf(id)}};
    }
    if (candidates.empty())
        return overtaken;
    // While its requests are seen to travel, it has not failed yet.
    const auto isItsRequest = [&candidates](const raft::InFlight& each) {
        return each.message->kind() == raft::MessageKind::requestVote && candidates.contains(each.message->from);
    };
    if (candidates.size() == 1 && std::ranges::any_of(now.inFlight(), isItsRequest))
        return {kAsksInVain, {raft::story::serverNames(candidates, now)}};
    // The text before has told of its first attempt.
    const raft::Cluster before = history.stateAfter(from);
    const bool isAnother =
        before.findHost(*candidates.begin()) && before.server(*candidates.begin()).role == raft::Role::candidate;
    return raft::story::counted(candidates.size(),
                                isAnother ? QT_TRANSLATE_NOOP("text", "Another attempt by %1 has failed.")
                                          : QT_TRANSLATE_NOOP("text", "An attempt by %1 has failed."),
                                QT_TRANSLATE_NOOP("text", "Attempts by %1 have failed."),
                                {raft::story::serverNames(candidates, now)});
}

/// Tells the first round and the last. The first is an aside, unless it makes a leader step down.
static LeadIns textsOfRounds(const raft::BranchHistory& history, const std::map<raft::Term, Round>& rounds,
                             raft::EventIndex from, bool deposes, const Words& words) {
    const auto isEarlier = [](const auto& a, const auto& b) { return a.second.first < b.second.first; };
    const Round& first = std::min_element(rounds.begin(), rounds.end(), isEarlier)->second;
    const auto& [term, last] = *rounds.rbegin();
    const raft::Text opening = textOfRound(history, first, 0);
    LeadIns texts{
        {.events = first.first + 1,
         .text = words.say(opening),
         .terse = words.say(opening.source == kAsksAfterTimeout ? raft::Text(kAsksWithoutTimeout, opening.arguments)
                                                                : opening)}};
    if (const auto timeout = preVoteBefore(history, first.first, from); timeout && first.candidates.size() == 1)
        texts = {{*timeout + 1,
                  words.say({QT_TRANSLATE_NOOP("text", "%1 times out. After a pre-vote, it asks for votes."),
                             {raft::story::serverNames(first.candidates, history.stateAfter(first.last + 1))}})}};
    if (const std::string later = words.say(textOfRound(history, last, term));
        &last != &first && later != texts.front().text) {
        texts.front().isAside = !deposes;
        const raft::Text failures = textOfFailedAttempts(history, first.first, last.first);
        texts.push_back(
            {.events = last.first + 1, .text = raft::sideBySide(words.say(failures), later), .terse = later});
    }
    return texts;
}

/// A rejection that deposes a leader is told when it sets out, if the step begins with these words. They are the
/// first sentence of `kRejectsOldLeader`, in each language.
static void addRejection(const ScriptStep& step, const raft::EventRecord& stepDown, const raft::BranchHistory& history,
                         const Words& words, LeadIns& texts) {
    const raft::Cluster then = history.stateAfter(stepDown.cause + 1);
    const raft::Host* sender = then.findHost(history.record(stepDown.cause).server);
    if (!sender)
        return;
    std::string text =
        words.say({QT_TRANSLATE_NOOP("text", "%3 has the higher term %2, and rejects a message from %1."),
                   {then.nameOf(stepDown.server), raft::number(sender->server.state().persistent.currentTerm),
                    then.nameOf(sender->id())}});
    const std::string& proposed = step.isReworded ? step.parts.original : step.text.main;
    // The fewest words for the step can be one sentence, which holds while the rejection travels.
    std::string terse = step.parts.shortest.starts_with(text) ? "" : step.parts.shortest;
    if (proposed.starts_with(text) && (texts.empty() || texts.back().events <= stepDown.cause))
        texts.push_back({.events = stepDown.cause + 1, .text = std::move(text), .terse = std::move(terse)});
}

/// A leader that loses its crown before the first words of a step would seem to time out while it leads.
static void addEarlierStepDown(const raft::BranchHistory& history, raft::EventIndex from, raft::EventIndex last,
                               const Words& words, LeadIns& texts) {
    const auto event = history.first(from, texts.empty() ? last : texts.front().events - 1, {raft::mark::kStepDown});
    if (!event)
        return;
    const raft::ServerId id = history.record(*event).server;
    const raft::Cluster after = history.stateAfter(*event + 1);
    const raft::Cluster before = history.stateAfter(*event);
    const raft::Term term = after.server(id).persistent.currentTerm;
    if (before.server(id).role == raft::Role::leader && term > before.server(id).persistent.currentTerm)
        texts.insert(texts.begin(),
                     {*event + 1, words.say({raft::story::kHearsOfTerm, {after.nameOf(id), raft::number(term)}})});
}

/// The event in which the leader begins a joint configuration.
static std::optional<raft::EventIndex> jointBetween(const raft::Timeline& timeline, raft::EventIndex from,
                                                    raft::EventIndex end) {
    raft::TimelineCursor cursor(timeline);
    const auto leadsJointAfter = [&](raft::EventIndex events) {
        cursor.seek(timeline.branch(), events);
        const raft::Host* leader = cursor.cluster().findHost(cursor.cluster().leader());
        return leader && !leader->server.state().configuration.outgoing.empty();
    };
    const raft::EventIndex first = std::max(from, end - std::min(end, kFarthest));
    if (leadsJointAfter(first))
        return std::nullopt;
    for (raft::EventIndex event = first; event < end; ++event) {
        if (leadsJointAfter(event + 1))
            return event;
    }
    return std::nullopt;
}

/// A client's first command. If there is none, the beginning of a joint configuration, or an operator's request.
static std::optional<raft::EventIndex> requestBetween(const raft::Timeline& timeline, raft::EventIndex from,
                                                      raft::EventIndex end) {
    const raft::BranchHistory& history = timeline.history();
    if (const auto command = history.first(from, end, {raft::mark::kClient}))
        return command;
    if (const auto joint = jointBetween(timeline, from, end))
        return joint;
    const auto action = history.previous(end, {raft::mark::kAction});
    return action >= from ? action : std::nullopt;
}

/// The text of such a moment has told of the election. One about a candidate that cannot win has not.
static bool endsWithHopefulCandidacy(const raft::BranchHistory& history, raft::EventIndex events) {
    if (events == 0 || (history.record(events - 1).marks & raft::mark::kElection) == 0)
        return false;
    const raft::Cluster then = history.stateAfter(events);
    const raft::Host* host = then.findHost(history.record(events - 1).server);
    return !host || !isHopeless(then, host->server.state());
}

LeadIns leadInsOf(const ScriptStep& step, raft::EventIndex from, const raft::Timeline& timeline, const Words& words) {
    const raft::BranchHistory& history = timeline.history();
    LeadIns texts;
    const raft::EventIndex last = step.events - 1;
    const raft::EventRecord outcome = history.record(last);
    // The step sums up several elections.
    if (from > 0 && (outcome.marks & raft::mark::kLeader) != 0 && history.first(from, last, {raft::mark::kLeader})) {
        const auto begin =
            history.first(from, last, {raft::mark::kElection | raft::mark::kStepDown | raft::mark::kLeader});
        return {{.events = *begin + 1,
                 .text = words.say(QT_TRANSLATE_NOOP("text", "One leader follows another.")),
                 .isLasting = true}};
    }
    const raft::Cluster before = history.stateAfter(last);
    const bool endsElection = (outcome.marks & raft::mark::kLeader) != 0 ||
                              (outcome.kind == raft::EventKind::deliver && before.findHost(outcome.server) &&
                               before.server(outcome.server).role == raft::Role::candidate);
    const bool deposes = (outcome.marks & raft::mark::kStepDown) != 0 || !step.parts.stepDown.empty();
    const bool isTold = endsWithHopefulCandidacy(history, from);
    const auto command = step.parts.sending.empty() ? std::nullopt : requestBetween(timeline, from, last);
    const bool tellsRounds = !command && !isTold && (endsElection || (deposes && !hasCandidateAfter(history, from)));
    std::map<raft::Term, Round> rounds = tellsRounds ? roundsIn(history, from, last) : std::map<raft::Term, Round>();
    // A later election can begin before the last answer of this one arrives.
    if (endsElection && outcome.kind == raft::EventKind::deliver && before.findHost(outcome.server))
        rounds.erase(rounds.upper_bound(termAskedFor(before.server(outcome.server))), rounds.end());
    if (command) {
        texts.push_back({*command + 1, step.parts.sending});
    } else if (!rounds.empty()) {
        texts = textsOfRounds(history, rounds, from, deposes, words);
        LeadIn& first = texts.front();
        if (const raft::Text failures = textOfFailedAttempts(history, from, first.events - 1); !failures.empty()) {
            first.text = raft::sideBySide(words.say(failures), first.text);
            first.terse = first.terse.empty() ? "" : raft::sideBySide(words.say(failures), first.terse);
        }
    } else {
        addRepair(timeline, from, last, words, texts);
    }
    if (step.parts.stepDown.empty())
        addEarlierStepDown(history, from, last, words, texts);
    if ((outcome.marks & raft::mark::kStepDown) != 0 && outcome.cause >= from && outcome.cause < last)
        addRejection(step, outcome, history, words, texts);
    if (const auto stepDown = history.previous(last, {raft::mark::kStepDown});
        stepDown && *stepDown >= from && !step.parts.stepDown.empty() && (outcome.marks & raft::mark::kStepDown) == 0) {
        // What follows it is told by the rest of the step.
        std::erase_if(texts, [&](const LeadIn& each) { return each.events > *stepDown; });
        const raft::Text terse(raft::story::kStepsDown, {before.nameOf(history.record(*stepDown).server)});
        texts.push_back({.events = *stepDown + 1,
                         .text = step.parts.stepDown,
                         .terse = step.parts.shortest.starts_with(step.parts.stepDown) ? "" : words.say(terse)});
    }
    return texts;
}

} // namespace scene
