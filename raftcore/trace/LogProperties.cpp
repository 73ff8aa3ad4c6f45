// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/trace/LogProperties.h"

#include <algorithm>
#include <utility>

// The violations reported here hold in any interleaving of the servers' lines.

namespace raft {

/// The term of an entry, and its command if that is known: "3 (set x 1)".
static std::string termAndCommand(const Entry& entry) {
    const Command* command = entry.command();
    return number(entry.term) + (command && command->isNamed() ? " (" + command->text() + ")" : "");
}

void LogProperties::Committed::add(const SaidLog& own, const Claim& claim) {
    if (claim.last <= log.size())
        return;
    log.extend(own, claim.last);
    claims.push_back(claim);
}

const LogProperties::Claim& LogProperties::Committed::claimOf(Index index) const {
    return *std::lower_bound(claims.begin(), claims.end(), index,
                             [](const Claim& each, Index wanted) { return each.last < wanted; });
}

LogProperties::LogProperties(const LogRun& run, const std::vector<std::string>& files,
                             const std::vector<std::string>& names, const std::vector<SaidServer>& servers)
    : run_(run)
    , files_(files)
    , names_(names)
    , servers_(servers)
    , compared_(servers.size(), Compared{std::vector<Pair>(servers.size())}) {}

void LogProperties::broke(Property property, Text text, std::optional<std::size_t> witness) {
    broken_.push_back({step_, std::nullopt, property, std::move(text), witness});
}

bool LogProperties::holds(Property property) const {
    return std::none_of(broken_.begin(), broken_.end(),
                        [property](const WrongStep& each) { return each.property == property; });
}

void LogProperties::change(ServerId id, Index kept) {
    Compared& own = compared_[id];
    own.isChanged = true;
    own.committed = std::min(own.committed, kept);
    for (ServerId other = 1; other < compared_.size(); ++other) {
        Pair& pair = compared_[std::min(id, other)].pairs[std::max(id, other)];
        pair = {std::min(pair.same, kept), std::min(pair.apart, kept)};
    }
}

std::optional<LogProperties::Mismatch> LogProperties::mismatchOf(ServerId one, ServerId other) {
    const SaidLog& own = servers_[one].log;
    const SaidLog& theirs = servers_[other].log;
    const Index both = std::min(own.size(), theirs.size());
    Pair& pair = compared_[std::min(one, other)].pairs[std::max(one, other)];
    const Index index = own.firstWhere(theirs, pair.same + 1, areDifferentEntries);
    pair.same = index != 0 ? index - 1 : both;
    if (index == 0)
        return std::nullopt;
    const auto isSameTerm = [](const Entry& a, const Entry& b) { return a.term != 0 && a.term == b.term; };
    const Index agreeing = own.firstWhere(theirs, std::max(index, pair.apart + 1), isSameTerm);
    pair.apart = agreeing != 0 ? agreeing - 1 : both;
    return agreeing != 0 ? std::optional(Mismatch{index, agreeing}) : std::nullopt;
}

void LogProperties::look(ServerId id, std::size_t step, Index dropped) {
    const SaidServer& server = servers_[id];
    if (!server.isLogSaid)
        return;
    id_ = id;
    step_ = step;
    if (dropped != 0 && !run_.isFreeText && holds(Property::leaderAppendOnly))
        broke(Property::leaderAppendOnly,
              {dropped <= server.log.size()
                   ? QT_TRANSLATE_NOOP("text", "%1 replaced index %2 of its log while it led term %3")
                   : QT_TRANSLATE_NOOP("text", "%1 deleted index %2 of its log while it led term %3"),
               {names_[id], number(dropped), number(server.led())}});
    if (std::exchange(compared_[id].isChanged, false)) {
        for (ServerId other = 1; other < servers_.size() && holds(Property::logMatching); ++other)
            checkMatching(other);
    }
    // Entries with the same index and term always have the same predecessors. All other checks need the current log.
    if (run_.isFreeText && server.logStep != step)
        return;
    if (server.led() != 0 && std::exchange(compared_[id].led, server.led()) != server.led())
        checkCompleteness(id, 1);
    checkCommitted();
}

void LogProperties::checkMatching(ServerId other) {
    const auto mismatch = other != id_ && servers_[other].isLogSaid ? mismatchOf(id_, other) : std::nullopt;
    if (!mismatch)
        return;
    const auto [index, agreeing] = *mismatch;
    const SaidLog& own = servers_[id_].log;
    broke(Property::logMatching,
          {QT_TRANSLATE_NOOP("text", "%1 and %2 both hold an entry of term %3 at index %4, but differ at "
                                     "index %5: term %6 and term %7."),
           {names_[id_], names_[other], number(own.at(agreeing).term), number(agreeing), number(index),
            termAndCommand(own.at(index)), termAndCommand(servers_[other].log.at(index))}},
          servers_[other].logStep);
}

/// A leader holds everything that was committed in earlier terms; entries before `from` were already checked.
void LogProperties::checkCompleteness(ServerId leader, Index from) {
    const SaidServer& server = servers_[leader];
    const std::vector<Claim>& claims = byLeaders_.claims;
    const auto last =
        std::find_if(claims.rbegin(), claims.rend(), [&server](const Claim& each) { return each.term < server.led(); });
    if (last == claims.rend() || !holds(Property::leaderCompleteness))
        return;
    const Index other = server.log.firstWhere(byLeaders_.log, from, areDifferentEntries);
    const Index index = other != 0 ? other : server.log.size() + 1;
    if (index > last->last)
        return;
    const Claim& claim = byLeaders_.claimOf(index);
    broke(Property::leaderCompleteness,
          {QT_TRANSLATE_NOOP("text", "%1 leads term %2 without entry %3, which %4 committed at line %5."),
           {names_[leader], number(server.led()), number(index), names_[claim.server], lineOf(claim.step)}},
          claim.step);
}

/// A server applies whatever it considers committed, so no line has to report that.
void LogProperties::checkCommitted() {
    const SaidServer& server = servers_[id_];
    // Programs that count from 0 often print 0 too, when nothing is committed yet.
    const auto held = [&](const std::optional<Index>& index) {
        return index == 1U && run_.countsFromZero ? 0 : std::min(index.value_or(0), server.log.size());
    };
    const Index committed = held(server.commitIndex);
    if (const Index before = byLeaders_.log.size(); server.led() != 0 && committed > before) {
        byLeaders_.add(server.log, {committed, id_, server.led(), step_});
        // Acknowledgements can arrive after the next leader has been elected.
        for (ServerId other = 1; other < servers_.size(); ++other) {
            if (servers_[other].led() > server.led() && servers_[other].isLogSaid && !run_.isFreeText)
                checkCompleteness(other, before + 1);
        }
    }
    const Index last = std::max(run_.isFreeText ? 0 : committed, held(server.lastApplied));
    Index& compared = compared_[id_].committed;
    if (last <= compared || !holds(Property::stateMachineSafety))
        return;
    const Index index = server.log.firstWhere(byAnybody_.log, compared + 1, areDifferentEntries);
    compared = last;
    if (index == 0 || index > last)
        return byAnybody_.add(server.log, {last, id_, server.led(), step_});
    const Claim& claim = byAnybody_.claimOf(index);
    broke(Property::stateMachineSafety,
          {index <= committed
               ? QT_TRANSLATE_NOOP("text", "%1 commits entry %2 of term %3: for %4 it was one of term %5 at line %6.")
               : QT_TRANSLATE_NOOP("text", "%1 applies entry %2 of term %3: for %4 it was one of term %5 at line %6."),
           {names_[id_], number(index), termAndCommand(server.log.at(index)), names_[claim.server],
            termAndCommand(byAnybody_.log.at(index)), lineOf(claim.step)}},
          claim.step);
}

} // namespace raft
