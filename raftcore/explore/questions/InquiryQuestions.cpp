// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/Reachability.h"
#include "raftcore/explain/Reach.h"
#include "raftcore/explore/questions/Inquiry.h"
#include "raftcore/explore/questions/RuleDeductions.h"
#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/values/Bisection.h"

#include <algorithm>

// What comes before an inquiry: which questions there are, their words, and what a run's past means for them.

namespace raft::explore {

namespace {

/// Null if there is no such server, or it does not hold the entry.
const Entry* entryAskedAbout(const FutureQuestion& question, const Cluster& cluster) {
    const Host* host = cluster.findHost(question.server);
    const Log* log = host ? &host->server.state().persistent.log : nullptr;
    return log && log->has(question.index) ? &log->at(question.index) : nullptr;
}

bool startsOutsideRaft(const ClusterConfiguration& start) {
    return std::any_of(start.servers.begin(), start.servers.end(),
                       [&start](const StartingServer& server) {
                           return server.guest || !server.defects.value_or(start.defects).empty();
                       }) ||
           !keepsInvariants(start);
}

/// Nothing if the entry is not safe after `events`, or was so from the start.
std::optional<Time> timeOfSafety(const BranchHistory& history, EventIndex events, Index index, Term term) {
    const auto isSafe = [&](EventIndex count) {
        return ruleOutLoss(history.stateAfter(count), index, term, {}).has_value();
    };
    const auto isOnMajority = [&](EventIndex count) {
        const Cluster then = history.stateAfter(count);
        ServerSet holders;
        for (const Host& host : then.hosts()) {
            if (mayHold(host.durable().log, index, term, then.committed()))
                holders.insert(host.id());
        }
        return isCommitted(then, index, term) || then.hosts().front().server.state().configuration.isMajority(holders);
    };
    if (!isSafe(events))
        return std::nullopt;
    // A candidate can leave the rules in doubt for a while, so the usual moment is tried first.
    const EventIndex stored = firstWhere(0, events, isOnMajority);
    const EventIndex first = isSafe(stored) ? stored : firstWhere(stored, events, isSafe);
    return first == 0 ? std::nullopt : std::optional(history.timeAfter(first));
}

/// Within the first `events`; 0 if nobody has.
ServerId winnerOfTerm(const BranchHistory& history, EventIndex events, Term term) {
    const EventIndex begun =
        firstWhere(0, events, [&](EventIndex count) { return highestTermIn(history.stateAfter(count)) >= term; });
    ServerSet beyond;
    for (EventIndex event = begun - std::min<EventIndex>(begun, 1); event < events; ++event) {
        const EventRecord record = history.record(event);
        if ((record.marks & mark::kLeader) == 0 || record.server == 0 || beyond.contains(record.server))
            continue;
        const Term won = history.stateAfter(event + 1).server(record.server).persistent.currentTerm;
        if (won == term)
            return record.server;
        if (won > term)
            beyond.insert(record.server);
    }
    const Cluster start = history.stateAfter(0);
    return leadersTerm(start) == term ? start.leader() : 0;
}

} // namespace

Background backgroundOf(const Timeline& timeline, const FutureQuestion& question) {
    const Cluster& cluster = timeline.present();
    const BranchHistory& history = timeline.history();
    const EventIndex events = cluster.eventCount();
    Background background;
    background.isTampered = startsOutsideRaft(timeline.configuration()) || !explaining::followsEveryRule(cluster) ||
                            !history.safety().firstViolations(events).empty() ||
                            std::any_of(history.actions().begin(), firstActionFrom(history.actions(), events),
                                        [](const PlacedAction& placed) { return isOutsideRaft(placed.action); });
    const Entry* entry = question.topic == Topic::election ? nullptr : entryAskedAbout(question, cluster);
    if (entry && isCommitted(cluster, question.index, entry->term)) {
        if (const EventIndex event = history.safety().committedBy(question.index); event != kNoEvent && event < events)
            background.committedAt = history.record(event).time;
    }
    if (entry && question.topic == Topic::loss && !background.isTampered)
        background.safeAt = timeOfSafety(history, events, question.index, entry->term);
    if (question.topic == Topic::election && question.term != 0)
        background.winner = winnerOfTerm(history, events, question.term);
    return background;
}

Text wordsOf(const FutureQuestion& question, const Cluster& cluster) {
    if (question.topic == Topic::election) {
        if (question.term != 0 && question.server == 0)
            return {QT_TRANSLATE_NOOP("text", "Who could win term %1?"), {number(question.term)}};
        if (question.term != 0)
            return {QT_TRANSLATE_NOOP("text", "Could %1 win term %2?"),
                    {cluster.nameOf(question.server), number(question.term)}};
        if (question.server == 0)
            return QT_TRANSLATE_NOOP("text", "Who could win the next election?");
        return {QT_TRANSLATE_NOOP("text", "Could %1 win the next election?"), {cluster.nameOf(question.server)}};
    }
    const Entry* entry = entryAskedAbout(question, cluster);
    const bool isLoss = question.topic == Topic::loss;
    const std::string command = entry && entry->command() ? entry->command()->text() : std::string();
    if (entry && !command.empty() && entry->command()->kind != CommandKind::unnamed) {
        return {isLoss ? QT_TRANSLATE_NOOP("text", "Can “%1” at index %2 still be lost?")
                       : QT_TRANSLATE_NOOP("text", "Will “%1” at index %2 be committed?"),
                {shortened(printable(command), 32), number(question.index)}};
    }
    return {isLoss ? QT_TRANSLATE_NOOP("text", "Can the entry of %1 at index %2 still be lost?")
                   : QT_TRANSLATE_NOOP("text", "Will the entry of %1 at index %2 be committed?"),
            {cluster.nameOf(question.server), number(question.index)}};
}

std::vector<FutureQuestion> questionsNow(const Cluster& cluster, std::size_t most) {
    // The last entry of each log, once each: those that are still open first, and of these the latest.
    struct Last {
        bool isOpen;
        Term term;
        Index index;
        ServerId server;
    };
    std::vector<Last> lasts;
    const auto add = [&](const Host& host, Index index) {
        const Log& log = host.server.state().persistent.log;
        if (!log.has(index))
            return;
        const Last last{!isCommitted(cluster, index, log.termAt(index)), log.termAt(index), index, host.id()};
        const auto keyOf = [](const Last& each) { return std::tuple(each.isOpen, each.term, each.index); };
        const auto place =
            std::find_if(lasts.begin(), lasts.end(), [&](const Last& each) { return keyOf(each) <= keyOf(last); });
        if (place == lasts.end() || keyOf(*place) != keyOf(last))
            lasts.insert(place, last);
    };
    for (const Host& host : cluster.hosts()) {
        add(host, host.server.state().persistent.log.lastIndex());
        add(host, cluster.committed().lastIndex());
    }
    std::vector<FutureQuestion> questions{FutureQuestion{}};
    for (const Last& last : lasts) {
        questions.push_back({Topic::loss, last.server, last.index});
        if (last.isOpen)
            questions.push_back({Topic::commitment, last.server, last.index});
    }
    questions.resize(std::min(questions.size(), most));
    return questions;
}

static ServerSet holdersOfEntry(const Cluster& cluster, const Log& log, Index index) {
    ServerSet holders;
    for (const Host& host : cluster.hosts()) {
        const Log& other = host.server.state().persistent.log;
        if (log.has(index) && other.has(index) && other.termAt(index) == log.termAt(index))
            holders.insert(host.id());
    }
    return holders;
}

std::vector<FutureQuestion> questionsAboutEntries(const Cluster& cluster, std::size_t most) {
    std::vector<FutureQuestion> questions;
    for (const Host& host : cluster.hosts()) {
        const Log& log = host.server.state().persistent.log;
        const auto isOpen = [&](Index index) {
            return log.has(index) && !isCommitted(cluster, index, log.termAt(index));
        };
        for (Index last = log.lastIndex(), first = last; log.has(last) && questions.size() < most; last = --first) {
            const ServerSet holders = holdersOfEntry(cluster, log, last);
            // An earlier server has this entry, and so all before it.
            if (*holders.begin() != host.id())
                break;
            while (isOpen(first - 1) && log.termAt(first - 1) == log.termAt(last) &&
                   holdersOfEntry(cluster, log, first - 1) == holders)
                --first;
            questions.push_back({Topic::loss, host.id(), first});
            if (!isOpen(last))
                break;
            questions.push_back({Topic::commitment, host.id(), last});
            // Safety and doom carry over in the opposite directions.
            if (first < last && ruleOutLoss(cluster, last, log.termAt(last), {}))
                questions.push_back({Topic::loss, host.id(), last});
            if (first < last && ruleOutCommit(cluster, host.id(), first))
                questions.push_back({Topic::commitment, host.id(), first});
        }
    }
    questions.resize(std::min(questions.size(), most));
    return questions;
}

} // namespace raft::explore
