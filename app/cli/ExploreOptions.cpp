// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/ExploreCommand.h"
#include "app/cli/ExploreGoal.h"
#include "app/cli/Option.h"
#include "raftcore/explore/model/Limits.h"
#include "widgets/text/Duration.h"

#include <QRegularExpression>

#include <cmath>
#include <map>

// The options of `raftarium explore`.

namespace raftarium::exploring {

namespace {

/// The factors of units, by their names in lower case.
using AmountUnits = std::map<std::string, double>;

/// A number with one of `units`, such as "10M", "1.5 GB" or "1e6"; it must be at least `least`.
Value amountInto(std::optional<std::uint64_t>& into, const AmountUnits& units, double least, const char* allowed) {
    return {allowed, [=, &into](const std::string& text) {
                constexpr double kMostAmount = 1e15;
                const QRegularExpression form(QStringLiteral(R"(\A(\d+(?:\.\d+)?(?:e\+?\d+)?) ?([a-z]*)\z)"));
                const QRegularExpressionMatch parts = form.match(QString::fromStdString(text).toLower());
                const auto unit = units.find(parts.captured(2).toStdString());
                if (!parts.hasMatch() || unit == units.end())
                    return false;
                const double amount = parts.captured(1).toDouble() * unit->second;
                const bool fits = amount >= least && amount <= kMostAmount;
                if (fits)
                    into = static_cast<std::uint64_t>(std::llround(amount));
                return fits;
            }};
}

Value statesInto(ExploreArguments& to) {
    return amountInto(to.states, {{"", 1}, {"k", 1e3}, {"m", 1e6}, {"g", 1e9}}, 1,
                      "1 to 1e15, as in 500000, 1e6 or 10M");
}

Value memoryInto(ExploreArguments& to) {
    constexpr double kBinary = 1024;
    AmountUnits units{{"", 1e6}};
    double power = 1;
    for (const std::string prefix : {"k", "m", "g", "t"}) {
        units[prefix] = units[prefix + "b"] = std::pow(1000.0, power);
        units[prefix + "ib"] = std::pow(kBinary, power++);
    }
    Value memory = amountInto(to.memory, units, 1e6, "megabytes from 1, or with a unit, as in 500MB, 2G or 2GiB");
    memory.usual = "4GB, but at most half of what the machine or the job has left";
    return memory;
}

Value seedsInto(ExploreArguments& to) {
    return {"one seed, or a range such as 1-1000; seeds are from 0 to " + raft::number(raft::kMaximumSeed),
            [&to](const std::string& text) {
                const std::size_t dash = text.find('-');
                const auto first = raft::numberIn(text.substr(0, dash));
                const auto last = dash == std::string::npos ? first : raft::numberIn(text.substr(dash + 1));
                const bool isGood = first && last && *first <= *last && *last <= raft::kMaximumSeed;
                if (isGood)
                    to.walk = SeedRange{*first, *last};
                return isGood;
            }};
}

Value momentInto(ExploreArguments& to) {
    return {"a number of events, or a time such as 1.5s",
            [&to](const std::string& text) {
                // `export` writes a number of events as #K.
                to.atEvent = raft::numberIn(text.substr(text.starts_with('#') ? 1 : 0));
                to.atTime = parseDuration(text);
                return to.atEvent || to.atTime;
            },
            "the end of its run"};
}

Value goalInto(ExploreArguments& to) {
    Value goal{goalForms(),
               [&to](const std::string& text) {
                   to.until = text;
                   return true;
               },
               to.until};
    goal.choices = goalNames();
    return goal;
}

Value limitsInto(ExploreArguments& to) {
    std::vector<std::string> names;
    names.reserve(raft::explore::kAllowances + 1);
    for (std::size_t i = 0; i < raft::explore::kAllowances; ++i)
        names.emplace_back(raft::explore::textOf(static_cast<raft::explore::Allowance>(i)).name);
    names.emplace_back("repairs");
    Value limits{"NAME=N or NAME=any, for " + raft::listOf(names), [&to](const std::string& text) {
                     to.allowed.push_back(text);
                     return true;
                 }};
    for (const std::string& name : names)
        limits.choices.push_back(name + '=');
    limits.isList = true;
    return limits;
}

} // namespace

} // namespace raftarium::exploring

std::vector<raftarium::Option> raftarium::exploreOptions(ExploreArguments& to) {
    Value time = decimal(to.seconds, 0.001, 1e7, "0.001 to 10000000");
    time.kind = "a number from ";
    Value threads = whole(to.threads, 1, 1024);
    threads.usual = "one per core";
    const std::vector<const char*> topics{"winners", "entries"};
    Value term = whole(to.term, 1, raft::kMaximumStartTerm);
    term.usual = "the next election";
    return {
        {kExplore, "until", "CONDITION", "what to look for", exploring::goalInto(to)},
        {kExplore, "ask", "WHAT",
         "instead, says who could win, or which entries can be lost and committed; exit status 3 if an answer is "
         "unknown",
         named(topics, [&to, topics](auto position) { to.ask = topics[position]; })},
        {kExplore, "term", "T", "with --ask winners, the term to win", term},
        {kExplore, "since", "", "with --ask, also the event at which each answer turned", chosen(to.asksSince, true)},
        {kExplore, "allow", "LIMITS",
         "how often each thing may happen, as in elections=2,crashes=1; the other limits keep their usual values, "
         "which follow the defects and options; can be repeated",
         exploring::limitsInto(to)},
        {kExplore, "at", "K", "starts after K events of the file; 0 is its start", exploring::momentInto(to)},
        {kExplore, "branch", "B", "the branch of the file to start in, instead of the first", branchName(to.branch)},
        {kExplore, "max-states", "N", "stops after N situations", exploring::statesInto(to)},
        {kExplore, "memory", "M", "stops before the search needs more memory", exploring::memoryInto(to)},
        {kExplore, "seconds", "S", "stops after S seconds", time},
        {kExplore, "threads", "N", "number of threads; the result does not depend on it", threads},
        {kExplore, "walk", "SEEDS",
         "tries one random run per seed instead of all runs; prints a line of JSON for each seed that found "
         "something, and one with the totals",
         exploring::seedsInto(to)},
        {kExplore, "o", "OUT", "writes the shortest run that was found, if there is one",
         someText(to.path, "the name of a .raft file")},
    };
}
