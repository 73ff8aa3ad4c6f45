// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/explore/Distribution.h"

#include "raftcore/explore/likelihood/OddsWords.h"
#include "raftcore/explore/model/Limits.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"

#include <QLocale>

#include <algorithm>

// Random futures prove nothing, so every sentence gives counts, and none says what is possible.

namespace raftarium {

QString Distributions::futuresWords(std::size_t count) { return figureText(raft::explore::countOfFutures(count)); }

QString Distributions::countWords(std::size_t count) { return figureText(raft::explore::countOf(count)); }

QString Distributions::durationWords(raft::Time duration) {
    return figureText(raft::explore::roundedDuration(duration));
}

QString Distributions::leadersSentence(const raft::explore::Odds& odds, const raft::Cluster& cluster) {
    constexpr std::size_t kMostNamed = 7;
    const std::size_t margin = raft::explore::marginOfChance(odds.done);
    std::size_t most = 0;
    for (const auto& [id, count] : odds.wins)
        most = std::max(most, count);
    // By their numbers, since an order by counts would rank what chance has decided.
    QStringList parts;
    QStringList favourites;
    std::size_t others = 0;
    for (const auto& [id, count] : odds.wins) {
        const bool isFavourite = count + 2 * margin >= most;
        if (isFavourite)
            favourites += nameOf(cluster, id);
        if (!isFavourite && odds.wins.size() > kMostNamed)
            others += count;
        else
            parts += (parts.empty() ? tr("%1 is elected next in %2")
                                    : tr("%1 in %2", "a server, and a number of futures")) //
                         .arg(nameOf(cluster, id), countWords(count));
    }
    if (odds.leader != 0)
        parts.prepend(tr("%1 stays leader in %2").arg(nameOf(cluster, odds.leader), countWords(odds.stays)));
    if (others > 0)
        parts += tr("other servers in %1").arg(countWords(others));
    if (odds.nobody > 0)
        parts += tr("nobody leads after %1 in %2").arg(durationWords(odds.horizon), countWords(odds.nobody));
    QStringList all(tr("Of %1, %2.").arg(futuresWords(odds.done), clauses(parts)));
    if (favourites.size() > 1)
        all += tr("Too close to rank, at ±%1: %2.").arg(countWords(margin), clauses(favourites));
    return sentences(all);
}

Distribution Distributions::ofLeaders(const raft::explore::Odds& odds, const raft::Cluster& cluster) {
    // In a larger cluster, servers that never win would push the other charts out of sight.
    constexpr std::size_t kMostWithEmptyRows = 9;
    Distribution leaders{tr("Next leader"), leadersSentence(odds, cluster), {}, odds.done};
    if (odds.leader != 0)
        leaders.bars.push_back(
            {tr("%1 stays").arg(nameOf(cluster, odds.leader)), odds.stays, Distribution::Tone::absence});
    for (const raft::Host& host : cluster.hosts()) {
        const auto found = odds.wins.find(host.id());
        if (found != odds.wins.end() || cluster.hosts().size() <= kMostWithEmptyRows)
            leaders.bars.push_back({nameOf(cluster, host.id()), found == odds.wins.end() ? 0 : found->second});
    }
    leaders.bars.push_back({tr("nobody"), odds.nobody, Distribution::Tone::trouble});
    return leaders;
}

QString Distributions::commitsSentence(const raft::explore::Odds& odds) {
    const QString horizon = durationWords(odds.horizon);
    const QString count = countWords(odds.commitTimes.size());
    const QString whole = futuresWords(odds.done);
    const auto median = odds.commitWithin(50);
    if (const auto most = odds.commitWithin(95))
        return tr("A commit comes within %1 in %2 of %3: within %4 in half of all, and within %5 in 95%.")
            .arg(horizon, count, whole, durationWords(median.value_or(0)), durationWords(*most));
    if (median)
        return tr("A commit comes within %1 in %2 of %3: within %4 in half of all.")
            .arg(horizon, count, whole, durationWords(*median));
    return tr("A commit comes within %1 in %2 of %3.").arg(horizon, count, whole);
}

/// The smallest of 1, 2, 5, 10, 20, … that is at least `least`.
static raft::Time roundBinWidth(raft::Time least) {
    for (raft::Time power = 1;; power *= 10) {
        for (const raft::Time factor : {1, 2, 5}) {
            if (factor * power >= least)
                return factor * power;
        }
    }
}

Distribution Distributions::ofCommits(const raft::explore::Odds& odds) {
    constexpr raft::Time kMostBins = 40;
    constexpr raft::Time kMostTicks = 4;
    constexpr raft::Time kShortestAxis = 4'000;
    const std::vector<raft::Time>& times = odds.commitTimes;
    const raft::Time longest = std::max(kShortestAxis, times.empty() ? odds.horizon : times.back());
    const raft::Time width = roundBinWidth((longest + kMostBins - 1) / kMostBins);
    const auto place = [width](raft::Time time) { return static_cast<double>(time) / static_cast<double>(width); };

    Distribution commits{tr("Time to the next commit"), commitsSentence(odds), {}, odds.done, true};
    commits.bars.resize(static_cast<std::size_t>(longest / width + 1));
    for (const raft::Time time : times)
        ++commits.bars[static_cast<std::size_t>(time / width)].count;
    if (times.size() < odds.done) {
        // A gap sets this bar apart, since it has no time.
        commits.bars.resize(commits.bars.size() + commits.bars.size() / 5);
        commits.bars.push_back({tr("no commit"), odds.done - times.size(), Distribution::Tone::absence});
    }
    const raft::Time step = roundBinWidth(longest / kMostTicks);
    for (raft::Time time = 0; time <= longest; time += step)
        commits.ticks.push_back({time == 0 ? QLocale().toString(0) : durationWords(time), place(time)});
    if (const auto median = odds.commitWithin(50))
        commits.percentiles.push_back({tr("median %1").arg(durationWords(*median)), place(*median)});
    if (const auto most = odds.commitWithin(95))
        commits.percentiles.push_back({tr("95th percentile %1").arg(durationWords(*most)), place(*most)});
    return commits;
}

Distribution Distributions::ofEntry(const raft::explore::Odds& odds, const raft::Cluster& cluster,
                                    const raft::explore::HeldEntry& held) {
    if (held.index == 0)
        return {tr("Entry"), tr("No entry is waiting to be committed at this moment. To follow a particular entry, "
                                "ask “How likely?” in its menu.")};
    const raft::explore::Survival survival = raft::explore::survivalOf(odds, cluster, held);
    return {sayText(survival.title),
            sayText(survival.sentence),
            {{sayText(survival.committed.label), survival.committed.count},
             {sayText(survival.lost.label), survival.lost.count, Distribution::Tone::trouble},
             {sayText(survival.open.label), survival.open.count, Distribution::Tone::absence}},
            odds.done};
}

} // namespace raftarium
