// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/exercises/Drafts.h"
#include "raftcore/explore/questions/Needs.h"
#include "raftcore/explore/questions/TermSearch.h"

#include <numeric>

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

// Wrong ways to compare logs that would be right most of the time.
Term byLastTerm(const std::vector<Term>& log) { return log.back(); }
std::pair<Term, Term> byLastTermPlusLength(const std::vector<Term>& log) {
    return {log.back() + log.size(), log.back()};
}
Term bySum(const std::vector<Term>& log) { return std::accumulate(log.begin(), log.end(), Term{0}); }
const std::vector<Term>& byDictionary(const std::vector<Term>& log) { return log; }

bool refutesDictionary(std::size_t pattern) { return pattern >= 1 && pattern <= 6; }

/// Who would win if voters compared this measure of the logs.
ServerSet winnersBy(const History& history, const ServerSet& stopped, const auto& measure) {
    return serversWhere(history,
                        [&](std::size_t row) {
                            const auto wouldVote = [&](std::size_t other) {
                                return measure(history.logs[other]) <= measure(history.logs[row]);
                            };
                            return serversWhere(history, wouldVote).without(stopped).size() > history.logs.size() / 2;
                        })
        .without(stopped);
}

/// In the second edition, the pattern says which halves of the comparison would give the right answer by themselves.
const char* lessonOfBothClauses(const History& history, const ServerSet& winners, const ServerSet& stopped,
                                std::size_t pattern) {
    const bool isByTerm = winners == winnersBy(history, stopped, byLastTerm);
    const bool isByLength =
        winners == winnersBy(history, stopped, [](const std::vector<Term>& log) { return std::uint64_t{log.size()}; });
    if (winners.size() + stopped.size() == history.logs.size() || isByTerm != (pattern < 3) ||
        isByLength != (pattern >= 2 && pattern <= 6))
        return nullptr;
    if (!refutesDictionary(pattern) &&
        winners == winnersBy(history, stopped, [](const auto& log) { return byLastTermPlusLength(log).first; }))
        return nullptr;
    // Pattern 2 is the plain case, in which every way is right.
    if (pattern != 2 && winners == (!refutesDictionary(pattern) ? winnersBy(history, stopped, bySum)
                                                                : winnersBy(history, stopped, byDictionary)))
        return nullptr;
    return QT_TRANSLATE_NOOP(
        "text",
        "Voters compare the last terms first. With equal last terms, the longer log is more up to date (§5.4.1).");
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

/// In the second edition, each of these beliefs is right in some patterns and wrong in most: an entry is safe if a
/// majority holds it, if all hold it, or if it comes before the first conflict.
bool fitsPatternOfEntries(const History& history, const std::map<Pick, EntryProspect>& prospects,
                          const Exercise& exercise, bool hasFigure8, bool isOnAll) {
    const auto conflict = std::adjacent_find(prospects.begin(), prospects.end(), [](const auto& one, const auto& next) {
        return one.first.number == next.first.number;
    });
    const std::size_t safe = exercise.answer.size();
    const bool endsAtConflict = conflict != prospects.end() && conflict->first.number == safe + 1;
    const std::size_t pattern = exercise.id.pattern();
    if (safe == prospects.size() || hasFigure8 != (pattern < kPatterns / 2) || (pattern % 4 == 1 && safe == 1))
        return false;
    const auto misleads = [&](const ServerSet& winners) {
        return std::any_of(prospects.begin(), prospects.end(), [&winners](const auto& each) {
            return winners.without(each.second.holders).empty() != each.second.rivals.empty();
        });
    };
    // As in Figure 8 (c): not even the most up-to-date log makes an entry on a majority safe.
    const bool isInBestLog = std::any_of(prospects.begin(), prospects.end(), [&history](const auto& each) {
        const ServerSet& holders = each.second.holders;
        return !each.second.rivals.empty() && holders.size() > history.logs.size() / 2 &&
               !serversWhere(
                    history,
                    [&history](std::size_t row) { return history.votersOf(row).size() == history.logs.size(); })
                    .intersection(holders)
                    .empty();
    });
    if (hasFigure8 && pattern != 1 && !isInBestLog)
        return false;
    if (hasFigure8)
        return pattern == 1
                   ? !isOnAll && misleads(winnersBy(history, {}, byLastTerm))
                   : misleads(winnersBy(history, {}, bySum)) && misleads(winnersBy(history, {}, byLastTermPlusLength));
    return !endsAtConflict && !isOnAll && misleads(winnersBy(history, {}, byLastTerm)) &&
           (pattern == kPatterns - 1 || misleads(winnersBy(history, {}, byDictionary)));
}

} // namespace

bool draftWinners(Generator& random, Exercise& exercise) {
    const std::size_t level = exercise.id.level;
    const bool isFirst = exercise.id.edition == 1;
    // Among three servers, half of the comparison mostly finds the one that loses.
    const History history = (isFirst || !refutesDictionary(exercise.id.pattern()) ? randomHistory : rivalHistory)(
        random, std::max<std::size_t>(isFirst ? 3 : 5, 1 + 2 * level), level);
    const std::size_t servers = history.logs.size();
    ServerSet stopped;
    if (level == 3)
        stopped.insert(serverOfRow(drawBelow(random, servers)));
    const ServerSet winners = serversWhere(history, [&](std::size_t row) { return history.canWin(row, stopped); });
    const char* lesson =
        (isFirst ? lessonOfWinners : lessonOfBothClauses)(history, winners, stopped, exercise.id.pattern());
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
            exercise.reason.next.push_back(
                {winners.contains(id)
                     ? QT_TRANSLATE_NOOP("text", "S%1 (last term %3, length %4) can win with the votes of %2.")
                     : QT_TRANSLATE_NOOP("text", "S%1 (last term %3, length %4) is supported only by %2."),
                 {number(id), namesOf(history.votersOf(row, stopped)), number(history.logs[row].back()),
                  number(history.logs[row].size())}});
    }
    return true;
}

bool draftEntries(Generator& random, Exercise& exercise) {
    const std::size_t level = exercise.id.level;
    const History history = (exercise.id.edition == 1 || exercise.id.pattern() == kPatterns - 1
                                 ? randomHistory
                                 : rivalHistory)(random, level == 1 && exercise.id.edition == 1 ? 3 : 5, level);
    const std::size_t servers = history.logs.size();
    const auto prospects = prospectsOf(history);
    bool hasFigure8 = false;
    for (const auto& [entry, prospect] : prospects) {
        hasFigure8 = hasFigure8 || (!prospect.rivals.empty() && prospect.holders.size() > servers / 2);
        if (prospect.rivals.empty())
            exercise.answer.insert(entry);
    }
    const Pick last = *exercise.answer.rbegin();
    const ServerSet& holders = prospects.at(last).holders;
    const bool isOnAll = holders.size() == servers;
    // In the first edition, half of the patterns refute "on a majority is safe", and the others "only on all is safe".
    const bool fits = exercise.id.edition > 1 ? fitsPatternOfEntries(history, prospects, exercise, hasFigure8, isOnAll)
                                              : hasFigure8 == (exercise.id.pattern() < kPatterns / 2) &&
                                                    (!isOnAll || (hasFigure8 && level < 3)) && history.hasConflict();
    if (!fits)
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
    exercise.reason.next.emplace_back(
        QT_TRANSLATE_NOOP("text", "If an entry is lost, so are all later ones in that log."));
    return true;
}

} // namespace raft::exercises
