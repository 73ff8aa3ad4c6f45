// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/exercises/Drafts.h"
#include "raftcore/explore/questions/Needs.h"
#include "raftcore/explore/questions/TermSearch.h"

// Who could win, and which entries are safe? Both begin with a cluster at rest, without a leader.

namespace raft::exercises {

namespace {

ServerSet serversWhere(const History& history, const std::function<bool(std::size_t row)>& property) {
    ServerSet servers;
    for (std::size_t row = 0; row < history.logs.size(); ++row) {
        if (property(row))
            servers.insert(serverOfRow(row));
    }
    return servers;
}

void describeRest(const History& history, const ServerSet& stopped, Exercise& exercise) {
    exercise.start = history.start();
    for (StartingServer& server : exercise.start.servers)
        server.stopped = stopped.contains(server.id);
    exercise.rows = rowsOf(exercise.start);
    exercise.assumptions = {
        QT_TRANSLATE_NOOP("text", "Raft as in Figure 2, with exactly these %1 servers. Each cell is the term of an "
                                  "entry. All are followers in term %2, and no message is in flight."),
        {number(history.logs.size()), number(history.term)}};
    if (!stopped.empty())
        exercise.assumptions.next.emplace_back(QT_TRANSLATE_NOOP("text", "A stopped server stays stopped."));
}

/// The belief that the pattern aims at, put right; nothing if these logs do not refute it.
const char* lessonOfWinners(const History& history, const ServerSet& winners, const ServerSet& stopped,
                            std::size_t pattern) {
    const auto bestBy = [&](const auto& measure) {
        return serversWhere(history, [&](std::size_t row) {
            return serversWhere(history, [&](std::size_t other) { return measure(other) > measure(row); }).empty();
        });
    };
    const ServerSet longest =
        bestBy([&history](std::size_t row) { return history.rankOf(row).second; }).without(stopped);
    const ServerSet latest = bestBy([&history](std::size_t row) { return history.rankOf(row).first; }).without(stopped);
    if (pattern < kPatterns / 2)
        return !longest.empty() && longest.intersection(winners).empty()
                   ? QT_TRANSLATE_NOOP("text", "The longest log need not win: voters compare the last terms first.")
                   : nullptr;
    if (winners == longest || longest.intersection(winners).empty())
        return nullptr;
    if (pattern < kPatterns * 2 / 3)
        return !latest.without(winners).empty()
                   ? QT_TRANSLATE_NOOP("text", "The highest last term is not enough: with equal last terms, the longer "
                                               "log is more up to date.")
                   : nullptr;
    return !winners.without(latest).empty()
               ? QT_TRANSLATE_NOOP(
                     "text",
                     "A winner need not have the best log, only one that is as up to date as those of a majority.")
               : nullptr;
}

/// What the next election alone shows of an entry.
struct EntryProspect {
    ServerSet holders;
    /// The servers that can win without it.
    ServerSet rivals;
};

std::map<Pick, EntryProspect> prospectsOf(const History& history) {
    const ServerSet winners = serversWhere(history, [&history](std::size_t row) { return history.canWin(row); });
    std::map<Pick, EntryProspect> prospects;
    for (std::size_t row = 0; row < history.logs.size(); ++row) {
        for (const Pick& entry : answerWith({}, history.logs[row]))
            prospects[entry].holders.insert(serverOfRow(row));
    }
    for (auto& [entry, prospect] : prospects)
        prospect.rivals = winners.without(prospect.holders);
    return prospects;
}

} // namespace

bool draftWinners(Generator& random, Exercise& exercise) {
    const std::size_t level = exercise.id.level;
    const History history = randomHistory(random, 1 + 2 * level, level);
    const std::size_t servers = history.logs.size();
    ServerSet stopped;
    if (level == 3)
        stopped.insert(serverOfRow(drawBelow(random, servers)));
    const ServerSet winners = serversWhere(history, [&](std::size_t row) { return history.canWin(row, stopped); });
    const char* lesson = lessonOfWinners(history, winners, stopped, exercise.id.pattern());
    if (!lesson)
        return false;
    describeRest(history, stopped, exercise);
    exercise.question = QT_TRANSLATE_NOOP("text", "Which servers could win the next election?");
    exercise.reason = lesson;
    exercise.reason.next.push_back(
        {QT_TRANSLATE_NOOP("text", "A candidate needs %1 votes, its own included."), {number(servers / 2 + 1)}});
    for (std::size_t row = 0; row < servers; ++row) {
        const ServerId id = serverOfRow(row);
        if (winners.contains(id))
            exercise.answer.insert({Pick::Of::server, id});
        if (!stopped.contains(id))
            exercise.reason.next.push_back({winners.contains(id) ? QT_TRANSLATE_NOOP("text", "For S%1: %2.")
                                                                 : QT_TRANSLATE_NOOP("text", "For S%1: only %2."),
                                            {number(id), namesOf(history.votersOf(row, stopped))}});
    }
    return true;
}

bool draftEntries(Generator& random, Exercise& exercise) {
    const std::size_t level = exercise.id.level;
    const History history = randomHistory(random, level == 1 ? 3 : 5, level);
    const std::size_t servers = history.logs.size();
    const auto prospects = prospectsOf(history);
    bool hasFigure8 = false;
    for (const auto& [entry, prospect] : prospects) {
        hasFigure8 = hasFigure8 || (!prospect.rivals.empty() && prospect.holders.size() > servers / 2);
        if (prospect.rivals.empty())
            exercise.answer.insert(entry);
    }
    // Half of the patterns refute "on a majority is safe", and the others "only on all is safe". Level 3 has both.
    const Pick last = *exercise.answer.rbegin();
    const ServerSet& holders = prospects.at(last).holders;
    const bool isOnAll = holders.size() == servers;
    if (hasFigure8 != (exercise.id.pattern() < kPatterns / 2) || (isOnAll && (!hasFigure8 || level == 3)) ||
        !history.hasConflict())
        return false;
    describeRest(history, {}, exercise);
    // An entry that only several elections can remove has no short reason.
    if (!explore::searchByTerms(Cluster(exercise.start), {explore::Topic::loss, *holders.begin(), last.number})
             .isImpossible)
        return false;
    exercise.question =
        QT_TRANSLATE_NOOP("text", "Which entries are safe, so that every future leader will hold them?");
    exercise.assumptions.next.emplace_back(
        QT_TRANSLATE_NOOP("text", "From now on, servers may crash and messages may be lost."));
    exercise.reason = {isOnAll
                           ? QT_TRANSLATE_NOOP("text", "All servers agree up to index %1.")
                           : QT_TRANSLATE_NOOP("text", "%2 hold the same entries up to index %1. They are a majority, "
                                                       "and no log without these entries gets enough of their votes."),
                       {number(last.number), namesOf(holders)}};
    std::set<Pick> told;
    for (const std::vector<Term>& log : history.logs) {
        const Answer entries = answerWith({}, log);
        const auto first = std::find_if(entries.begin(), entries.end(),
                                        [&exercise](const Pick& each) { return !exercise.answer.contains(each); });
        if (first == entries.end() || !told.insert(*first).second)
            continue;
        const EntryProspect& prospect = prospects.at(*first);
        const ServerId rival = *prospect.rivals.begin();
        exercise.reason.next.push_back(
            {prospect.holders.size() > servers / 2
                 ? QT_TRANSLATE_NOOP("text", "The entry of term %2 at index %1 is on a majority, and still not safe "
                                             "(Figure 8): S%3 lacks it, and can win with the votes of %4.")
                 : QT_TRANSLATE_NOOP(
                       "text",
                       "The entry of term %2 at index %1 can be lost: S%3 lacks it, and can win with the votes of %4."),
             {number(first->number), number(first->term), number(rival), namesOf(history.votersOf(rival - 1))}});
    }
    exercise.reason.next.emplace_back(QT_TRANSLATE_NOOP("text", "With an entry, a log loses all that come after it."));
    return true;
}

} // namespace raft::exercises
