// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/Reachability.h"
#include "raftcore/exercises/Drafts.h"
#include "raftcore/explore/logtable/LogTable.h"
#include "raftcore/explore/questions/Needs.h"

// Could these logs occur? Half of the patterns are logs that Raft has made; in the others, one entry is changed.

namespace raft::exercises {

namespace {

enum class Obstacle : std::uint8_t { order, matching, twoLeaders, votes };

Obstacle obstacleOf(const Refusal& refusal) {
    if (refusal.property)
        return refusal.property == Property::logMatching ? Obstacle::matching : Obstacle::twoLeaders;
    return refusal.rule == Rule::electionRestriction ? Obstacle::votes : Obstacle::order;
}

/// By level, for the patterns with a "no".
Obstacle obstacleFor(const ExerciseId& id) {
    using enum Obstacle;
    constexpr Obstacle kWanted[3][kPatterns / 2]{{order, order, matching, matching, matching, twoLeaders},
                                                 {order, matching, twoLeaders, twoLeaders, votes, votes},
                                                 {matching, twoLeaders, twoLeaders, votes, votes, votes}};
    return kWanted[id.level - 1][id.pattern()];
}

/// Changes or adds one entry. The refusal holds whatever later terms there were.
std::optional<Text> spoil(Generator& random, History& history, Obstacle wanted) {
    std::vector<Term>& log = history.logs[drawBelow(random, history.logs.size())];
    const std::size_t column = wanted == Obstacle::votes ? log.size() : 1 + drawBelow(random, log.size());
    log.resize(std::max(log.size(), column + 1));
    log[column] =
        wanted == Obstacle::votes ? explore::highestTermOf({history.logs}) + 1 : 1 + random.below(history.term);
    const StartTable table(explore::startOf({history.logs}), kAnyTerm, {});
    std::optional<Refusal> refusal = refusalOfInvariants(table);
    if (!refusal && wanted == Obstacle::votes)
        refusal = refusalOfVotes(table, LogTree(table));
    if (!refusal || obstacleOf(*refusal) != wanted)
        return std::nullopt;
    Text reason = refusal->detail;
    const std::vector<std::string>& values = refusal->reason.arguments;
    if (wanted == Obstacle::order)
        reason.next.emplace_back(QT_TRANSLATE_NOOP("text", "But %1 has term %2 after term %3."), values);
    if (wanted == Obstacle::matching)
        reason.next.emplace_back(QT_TRANSLATE_NOOP("text", "But %1 and %2 agree at index %3, and differ at index %4."),
                                 values);
    return reason;
}

/// Nothing if the logs need a term that they do not show.
std::optional<Text> pastOfLogs(const LogTable& logs) {
    Reachability judge(explore::startOf({logs, {.currentTerms = {explore::highestTermOf({logs})}}}), {},
                       Reachability::kMostTries / 1'000);
    while (judge.advance()) {
    }
    if (judge.verdict().reachable != Reachable::yes)
        return std::nullopt;
    Text past;
    LogTable held(logs.size());
    for (const TermPlan& plan : judge.verdict().termPlans) {
        std::vector<Term>& own = held[plan.leader - 1];
        own.resize(own.size() + plan.commands, plan.term);
        explore::addSentences(past, {QT_TRANSLATE_NOOP("text", "In term %2, S%1 leads, and ends with the log %3."),
                                     {number(plan.leader), number(plan.term), listOf(own, " ")}});
        std::map<Index, ServerSet> followers;
        for (std::size_t row = 0; row < logs.size(); ++row) {
            if (plan.lengths[row] == 0 || plan.lengths[row] > own.size())
                continue;
            held[row].assign(own.begin(), own.begin() + static_cast<std::ptrdiff_t>(plan.lengths[row]));
            followers[plan.lengths[row]].insert(serverOfRow(row));
        }
        for (const auto& [length, servers] : followers)
            explore::addSentences(past, {QT_TRANSLATE_NOOP("text", "That log reaches %1 up to index %2."),
                                         {namesOf(servers), number(length)}});
    }
    return held == logs ? std::optional(past) : std::nullopt;
}

} // namespace

bool draftLogs(Generator& random, Exercise& exercise) {
    const ExerciseId& id = exercise.id;
    const bool isPossible = id.pattern() >= kPatterns / 2;
    History history = randomHistory(random, id.level < 3 ? 3 : 5, id.level);
    exercise.possible = history.logs;
    // Possible logs must look just as odd as the others.
    if (!history.hasConflict())
        return false;
    const auto reason = isPossible ? pastOfLogs(history.logs) : spoil(random, history, obstacleFor(id));
    if (!reason)
        return false;
    exercise.question = QT_TRANSLATE_NOOP("text", "Could the servers have these logs at the same moment?");
    exercise.assumptions = {
        QT_TRANSLATE_NOOP("text", "Raft as in Figure 2, with exactly these %1 servers. Each cell is the term of an "
                                  "entry. Servers may have crashed, and messages may have been lost. A leader may send "
                                  "any number of entries, and need not append one."),
        {number(history.logs.size())}};
    exercise.start = explore::startOf({history.logs});
    exercise.rows = rowsOf(exercise.start);
    exercise.choices = {QT_TRANSLATE_NOOP("text", "Yes, these logs can occur."),
                        QT_TRANSLATE_NOOP("text", "No, they cannot occur.")};
    exercise.answer = answerWith(isPossible ? 0 : 1);
    exercise.reason = *reason;
    return true;
}

} // namespace raft::exercises
