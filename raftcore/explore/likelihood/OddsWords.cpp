// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/likelihood/OddsWords.h"

#include "raftcore/explore/model/Limits.h"

namespace raft::explore {

std::string roundedDuration(Time duration) {
    constexpr Time kSecond = 1'000'000;
    const Time unit = duration < 1'000 ? 1 : duration < 100'000 ? 100 : duration < kSecond ? 1'000 : 10'000;
    const Time rounded = (duration + unit - 1) / unit * unit;
    return rounded < kSecond ? milliseconds(rounded) + " ms"
                             : asFigure(decimalText(static_cast<std::uint64_t>(rounded), kSecond)) + " s";
}

std::string countOfFutures(std::size_t count) {
    //: After a count that follows "of", "in" or "from": "in 4 of 1,000 futures"
    const char* futures = count == 1 ? QT_TRANSLATE_NOOP("text", "future") : QT_TRANSLATE_NOOP("text", "futures");
    return countOf(count) + " " + asWords(futures);
}

std::size_t marginOfChance(std::size_t futures) {
    std::size_t margin = 0;
    while (margin * margin < futures)
        ++margin;
    return margin;
}

static Text followedEntryWords(const Entry& entry, Index index) {
    constexpr std::size_t kLongestCommand = 24;
    const Command* command = entry.command();
    if (!command || !command->isNamed())
        return {QT_TRANSLATE_NOOP("text", "Entry %1 of term %2"), {number(index), number(entry.term)}};
    return {QT_TRANSLATE_NOOP("text", "Entry %1 of term %2: %3"),
            {number(index), number(entry.term), shortened(command->text(), kLongestCommand)}};
}

Survival survivalOf(const Odds& odds, const Cluster& cluster, const HeldEntry& held) {
    const char* sentence =
        odds.lostAfterCommit == 0
            ? QT_TRANSLATE_NOOP("text",
                                "After %1, the entry is committed in %2 of %3, lost in %4, and still open in %5.")
            : QT_TRANSLATE_NOOP("text", "After %1, the entry is committed in %2 of %3, lost in %4 (in %6 although it "
                                        "was committed), and still open in %5.");
    return {followedEntryWords(cluster.server(held.server).persistent.log.at(held.index), held.index),
            {sentence,
             {roundedDuration(odds.horizon), countOf(odds.committed), countOfFutures(odds.done), countOf(odds.lost),
              countOf(odds.open), countOf(odds.lostAfterCommit)}},
            {QT_TRANSLATE_NOOP("text", "committed"), odds.committed},
            {QT_TRANSLATE_NOOP("text", "lost"), odds.lost},
            {QT_TRANSLATE_NOOP("text", "still open"), odds.open}};
}

std::vector<Text> notesOn(const Odds& odds, const Cluster& cluster, const Assumptions& assumptions) {
    const Timing& timing = cluster.timing();
    const bool areTimersManual = timing.electionTimers == TimerMode::manual;
    std::vector<Text> notes;
    if (assumptions.incident == Incident::leaderStops && cluster.leader() == 0)
        notes.emplace_back(QT_TRANSLATE_NOOP("text", "No server leads at this moment, so none stops."));
    else if (assumptions.incident == Incident::leaderStops)
        notes.push_back({QT_TRANSLATE_NOOP("text", "%1 stops at the start."), {cluster.nameOf(cluster.leader())}});
    if (cluster.hasGuests())
        notes.emplace_back(QT_TRANSLATE_NOOP(
            "text", "Raftarium's own servers take over from those of the log, and may behave differently."));
    if (areTimersManual || timing.heartbeats == TimerMode::manual)
        notes.emplace_back(QT_TRANSLATE_NOOP("text", "The manual timers of this run are automatic in the futures."));
    if (!areTimersManual && !assumptions.redrawsTimers && !cluster.hasGuests())
        notes.emplace_back(
            QT_TRANSLATE_NOOP("text", "Running timers and messages in flight are the same in all futures."));
    if (odds.withCommand > 0)
        notes.emplace_back(QT_TRANSLATE_NOOP("text", "A leader with nothing to commit gets one command."));
    notes.push_back({QT_TRANSLATE_NOOP("text", "Each count has a margin of chance of ±%1, at 95% confidence."),
                     {countOf(marginOfChance(odds.done))}});
    notes.emplace_back(QT_TRANSLATE_NOOP("text", "What happens in none of these futures may still be possible."));
    return notes;
}

} // namespace raft::explore
