// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/Safety.h"
#include "raftcore/check/Reachability.h"
#include "raftcore/values/Bisection.h"

#include <algorithm>
#include <utility>

// Checks each property from what one event changed.

namespace raft {

namespace {

class StatesOf final : public ServerStates {
public:
    explicit StatesOf(const Cluster& cluster) : cluster_(cluster) {}
    [[nodiscard]] const ServerState* find(ServerId id) const override {
        const Host* host = cluster_.findHost(id);
        return host ? &host->server.state() : nullptr;
    }
    [[nodiscard]] bool hasWholeLog(ServerId id) const override {
        const Host* host = cluster_.findHost(id);
        return !host || !host->isGuest() || host->knowledge->hasWholeLog();
    }
    [[nodiscard]] bool hasUnknownSnapshot(ServerId id) const override {
        const Host* host = cluster_.findHost(id);
        const auto* snapshot = host && host->isGuest() ? host->server.state().persistent.snapshot.get() : nullptr;
        return snapshot && snapshot->logHash == 0;
    }
    [[nodiscard]] std::string nameOf(ServerId id) const override { return cluster_.nameOf(id); }

private:
    const Cluster& cluster_;
};

std::optional<Entry> entryAt(const Log& log, Index index) {
    return log.has(index) ? std::optional(log.at(index)) : std::nullopt;
}

/// What an entry holds: its command, or its configuration, as "configuration S1 S2 | S2 S3" if two majorities decide.
std::string contentText(const Entry& entry, const ServerStates& states) {
    const Configuration* configuration = entry.configuration();
    if (!configuration)
        return !entry.command()             ? Command().text()
               : entry.command()->isNamed() ? entry.command()->text()
                                            : asWords(QT_TRANSLATE_NOOP("text", "a command"));
    std::string text = "configuration";
    const auto add = [&](const ServerSet& servers) {
        for (const ServerId id : servers)
            text += " " + states.nameOf(id);
    };
    add(configuration->outgoing);
    text += configuration->outgoing.empty() ? "" : " |";
    add(configuration->voters);
    return text;
}

} // namespace

struct Safety::Look {
    const ServerStates& states;
    EventIndex event;
    Time time;
    bool held = true;
};

Safety::Safety(const Cluster& start) : answers_(start) {
    const StatesOf states(start);
    Look look{states, kNoEvent, start.now()};
    for (const Host& host : start.hosts())
        checkServer(host.server.state(), look);
    if (start.eventCount() == 0 && !start.hasGuests())
        noteCommittedAtStart(start);
    noteCause(start, 0);
}

/// Nobody knows who committed these entries; every leader from the last term with entries on must have them.
void Safety::noteCommittedAtStart(const Cluster& start) {
    const Log& log = start.committed();
    const StartingServer& latest = start.configuration().servers[start.configuration().mostUpToDate()];
    committedAtStart_ = log.lastIndex();
    committed_ = {};
    while (committed_.size() < log.baseIndex())
        committed_.push_back({});
    std::uint64_t prefix = log.hashUpTo(log.baseIndex());
    for (Index index = log.baseIndex() + 1; index <= log.lastIndex(); ++index) {
        prefix += log.at(index).hash(index);
        committed_.push_back({log.at(index), prefix, latest.lastTerm() - 1, kNoEvent, latest.id});
    }
}

/// Names an impossible start in the violations after the first `known`.
void Safety::noteCause(const Cluster& cluster, std::size_t known) {
    for (std::size_t i = known; i < violations_.size(); ++i) {
        Violation violation = violations_[i];
        if (i > 0) {
            violation.cause = violations_[0].cause;
        } else if (const StartVerdict start = judgeStart(cluster.configuration()); start.reachable == Reachable::no) {
            const bool hasDefects = std::any_of(cluster.hosts().begin(), cluster.hosts().end(),
                                                [](const Host& each) { return !each.server.defects().empty(); });
            violation.cause = hasDefects || keepsInvariants(cluster.configuration())
                                  ? QT_TRANSLATE_NOOP("text", "The cause may be the start, which Raft cannot reach:")
                                  : QT_TRANSLATE_NOOP("text", "The cause is the start, which Raft cannot reach:");
            violation.cause.next.push_back(start.refusal.reason);
        }
        violations_.set(i, std::move(violation));
    }
}

bool Safety::observe(const Cluster& after, const EventRecord& record) {
    const StatesOf states(after);
    const std::size_t known = violations_.size();
    bool held = true;
    if (record.server != 0) {
        held = observe(states, record.server, record.index, record.time);
    } else if (record.client == 0) {
        for (const Host& host : after.hosts())
            held = observe(states, host.id(), record.index, record.time) && held;
    }
    if (auto broken = answers_.observe(after, record, holds())) {
        held = false;
        violations_.push_back(std::move(*broken));
    }
    if (!held)
        noteCause(after, known);
    return held;
}

std::vector<Violation> Safety::firstViolations(EventIndex events) const {
    std::vector<Violation> first;
    for (const Violation& each : violations_) {
        const bool isNew = std::none_of(first.begin(), first.end(), [&each](const Violation& earlier) {
            return earlier.property == each.property;
        });
        if (isNew && (each.event == kNoEvent || each.event < events))
            first.push_back(each);
    }
    std::stable_sort(first.begin(), first.end(),
                     [](const Violation& a, const Violation& b) { return a.time < b.time; });
    return first;
}

bool Safety::conclude(const Cluster& end) {
    if (auto broken = answers_.conclude(end)) {
        violations_.push_back(std::move(*broken));
        noteCause(end, violations_.size() - 1);
    }
    return holds();
}

bool Safety::observe(const ServerStates& after, ServerId changed, EventIndex event, Time time) {
    Look look{after, event, time};
    if (const ServerState* state = after.find(changed))
        checkServer(*state, look);
    return look.held;
}

void Safety::checkServer(const ServerState& state, Look& look) {
    if (state.id >= seen_.size())
        seen_.resize(state.id + 1);
    Seen& seen = seen_[state.id];
    const Term term = state.persistent.currentTerm;
    const bool leads = state.role == Role::leader;
    const bool led = seen.leads(term);
    seen.isUnknown = seen.isUnknown || look.states.hasUnknownSnapshot(state.id);
    if (seen.isUnknown || !look.states.hasWholeLog(state.id)) {
        // Only Election Safety can be checked without the log.
        seen = Seen{state.role, term, state.commitIndex, state.lastApplied, 0, 0, {}, seen.isUnknown};
        if (leads && !led)
            noteLeader(state, look);
        return;
    }
    const Log& log = state.persistent.log;
    if (log.lastIndex() != seen.lastIndex() || log.hash() != seen.prefix(seen.lastIndex()))
        followLog(state, seen, look);
    seen.role = state.role;
    seen.term = term;
    const Index committedBefore = std::exchange(seen.commitIndex, state.commitIndex);
    const Index appliedBefore = std::exchange(seen.lastApplied, state.lastApplied);
    if (leads && !led) {
        noteLeader(state, look);
        checkCompleteness(state.id, 0, committedUpToTerm(term - 1), look);
    }
    // A leader that commits its own removal has stepped down by the end of the event (§6).
    if ((leads || led) && state.commitIndex > committedBefore)
        noteCommitted(state, committedBefore, look);
    if (state.lastApplied > appliedBefore)
        noteApplied(state, appliedBefore, look);
}

/// True if exactly one entry was appended and the log now equals another log.
bool Safety::isKnownAppend(const Log& log, const Seen& seen) const {
    const Index last = log.lastIndex();
    return last == seen.lastIndex() + 1 && last <= compared_.size() &&
           compared_[static_cast<std::size_t>(last - 1)] == Ending{log.hash(), seen.prefix(last - 1)};
}

/// Finds how much of the log is unchanged, and records the rest.
void Safety::followLog(const ServerState& state, Seen& seen, Look& look) {
    const Log& log = state.persistent.log;
    if (isKnownAppend(log, seen)) {
        seen.prefixes.push_back(log.hash());
        return;
    }
    const Index known = std::max(seen.start, log.baseIndex());
    Index kept = std::max(std::min(seen.lastIndex(), log.lastIndex()), log.baseIndex());
    std::uint64_t hash = log.hash();
    for (Index i = log.lastIndex(); i > kept; --i)
        hash -= log.at(i).hash(i);
    const auto agrees = [&] { return kept >= seen.start && kept <= seen.lastIndex() && hash == seen.prefix(kept); };
    for (; kept > known && !agrees(); --kept)
        hash -= log.at(kept).hash(kept);
    checkAppendOnly(state, seen, agrees() ? kept : std::min(kept, seen.lastIndex()), look);
    if (agrees()) {
        seen.prefixes.truncate(static_cast<std::size_t>(kept - seen.start));
    } else {
        // A snapshot replaced everything that was there.
        seen.start = kept;
        seen.startHash = hash;
        seen.prefixes = {};
    }
    for (Index i = kept + 1; i < log.lastIndex(); ++i)
        seen.prefixes.push_back(hash += log.at(i).hash(i));
    if (kept < log.lastIndex())
        seen.prefixes.push_back(log.hash());
    checkMatching(state, seen, kept, look);
}

void Safety::checkAppendOnly(const ServerState& state, const Seen& seen, Index kept, Look& look) {
    const Term term = state.persistent.currentTerm;
    if (state.role != Role::leader || !seen.leads(term) || kept == seen.lastIndex())
        return;
    const Index index = kept + 1;
    Violation violation{Property::leaderAppendOnly, look.event, look.time, index, 0, {}, {}, {}};
    violation.witness = {state.id, term, entryAt(state.persistent.log, index), look.event};
    violation.text = {violation.witness.entry
                          ? QT_TRANSLATE_NOOP("text", "%1 replaced index %2 of its log while it led term %3")
                          : QT_TRANSLATE_NOOP("text", "%1 deleted index %2 of its log while it led term %3"),
                      {look.states.nameOf(state.id), number(index), number(term)}};
    report(std::move(violation), look);
}

/// Compares the new part of a log with all other logs, from its end. Where two logs agree up to an index, everything
/// before it agrees too.
void Safety::checkMatching(const ServerState& state, const Seen& seen, Index kept, Look& look) {
    const Log& log = state.persistent.log;
    if (log.lastIndex() == 0)
        return;
    const auto last = static_cast<std::size_t>(log.lastIndex() - 1);
    if (last < compared_.size() && compared_[last].all == log.hash())
        return;
    while (compared_.size() <= last)
        compared_.push_back({});
    compared_.set(last, {log.hash(), log.lastIndex() > seen.start ? seen.prefix(log.lastIndex() - 1) : 0});
    for (ServerId id = 1; id < seen_.size(); ++id) {
        const Seen& other = seen_[id];
        const ServerState* otherState = id == state.id || other.prefixes.empty() ? nullptr : look.states.find(id);
        if (!otherState)
            continue;
        const Log& otherLog = otherState->persistent.log;
        const Index low = std::max({kept, seen.start, other.start, log.baseIndex(), otherLog.baseIndex()});
        for (Index i = std::min({log.lastIndex(), other.lastIndex(), otherLog.lastIndex()}); i > low; --i) {
            if (seen.prefix(i) == other.prefix(i))
                break;
            if (log.termAt(i) != otherLog.termAt(i))
                continue;
            return reportDifference(state, id, i, look);
        }
    }
}

/// Reports that Log Matching is broken: both logs hold an entry of the same term at `agreeing`, but differ there or
/// before.
void Safety::reportDifference(const ServerState& state, ServerId other, Index agreeing, Look& look) {
    const Log& mine = state.persistent.log;
    const Log& theirs = look.states.find(other)->persistent.log;
    const Index low = std::max({seen_[state.id].start, seen_[other].start, mine.baseIndex(), theirs.baseIndex()}) + 1;
    const Index index =
        firstWhere(low, agreeing, [&](Index i) { return seen_[state.id].prefix(i) != seen_[other].prefix(i); });
    Violation violation{Property::logMatching, look.event, look.time, index, agreeing, {}, {}, {}};
    violation.witness = {state.id, 0, mine.at(index), look.event};
    violation.other = {other, 0, theirs.at(index), kNoEvent};
    std::vector<std::string> words{look.states.nameOf(state.id), look.states.nameOf(other),
                                   number(mine.termAt(agreeing)), number(agreeing)};
    if (index == agreeing) {
        words.insert(words.end(),
                     {contentText(mine.at(index), look.states), contentText(theirs.at(index), look.states)});
        violation.text = {QT_TRANSLATE_NOOP("text", "%1 and %2 both hold an entry of term %3 at index %4, but with "
                                                    "different commands: %5 and %6"),
                          std::move(words)};
    } else {
        words.insert(words.end(), {number(index), number(mine.at(index).term), contentText(mine.at(index), look.states),
                                   number(theirs.at(index).term), contentText(theirs.at(index), look.states)});
        violation.text = {QT_TRANSLATE_NOOP("text", "%1 and %2 both hold an entry of term %3 at index %4, but differ "
                                                    "at index %5: term %6 (%7) and term %8 (%9)"),
                          std::move(words)};
    }
    report(std::move(violation), look);
}

/// Election Safety: at most one leader per term.
void Safety::noteLeader(const ServerState& state, Look& look) {
    const Term term = state.persistent.currentTerm;
    const Elected* first = elected_.find(term);
    if (!first) {
        elected_.set(term, {state.id, look.event});
    } else if (first->server != state.id) {
        Violation violation{Property::electionSafety, look.event, look.time, 0, 0, {}, {}, {}};
        violation.witness = {state.id, term, {}, look.event};
        violation.other = {first->server, term, {}, first->event};
        violation.text = {QT_TRANSLATE_NOOP("text", "%1 and %2 were both elected leader of term %3"),
                          {look.states.nameOf(first->server), look.states.nameOf(state.id), number(term)}};
        report(std::move(violation), look);
    }
}

/// The last index committed in `term` or earlier.
Index Safety::committedUpToTerm(Term term) const {
    if (committed_.empty() || committed_.back().term <= term)
        return committed_.size();
    return firstWhere(1, committed_.size(), [&](Index i) { return committedAt(i).term > term; }) - 1;
}

/// Leader Completeness: checks that the leader holds the committed entries from `after` + 1 to `upTo`; earlier ones
/// were checked before.
void Safety::checkCompleteness(ServerId leader, Index after, Index upTo, Look& look) {
    const Seen& seen = seen_[leader];
    const auto lacks = [&](Index i) {
        const Committed& committed = committedAt(i);
        // Entries before the snapshot's last index are in it; a difference shows at that index.
        return committed.server != 0 && i >= seen.start && (i > seen.lastIndex() || seen.prefix(i) != committed.prefix);
    };
    if (upTo <= after || !lacks(upTo))
        return;
    const Index index = firstWhere(1, upTo, lacks);
    if (index <= after)
        return;
    const Elected* elected = elected_.find(seen.term);
    const Evidence lacking{leader, seen.term, entryAt(look.states.find(leader)->persistent.log, index),
                           elected && elected->server == leader ? elected->event : kNoEvent};
    reportLacking(lacking, index, committedAt(index), look);
}

/// Reports that Leader Completeness is broken: a leader lacks an entry committed in an earlier term, or has a different
/// one in its place.
void Safety::reportLacking(const Evidence& leader, Index index, const Committed& lost, Look& look) {
    Violation violation{Property::leaderCompleteness, look.event, look.time, index, 0, leader, {}, {}};
    violation.other = {lost.server, lost.term, lost.entry, lost.event};
    const std::string name = look.states.nameOf(leader.server);
    const std::string committer = look.states.nameOf(lost.server);
    if (index <= committedAtStart_) {
        violation.text = {
            QT_TRANSLATE_NOOP(
                "text",
                "%1 leads term %2 without the entry of term %3 at index %4, which was committed before the start"),
            {name, number(leader.term), number(lost.entry.term), number(index)}};
    } else if (leader.entry) {
        violation.text = {QT_TRANSLATE_NOOP("text", "%1 leads term %2 with an entry of term %3 (%4) at index %5, where "
                                                    "%6 committed one of term %7 (%8) in term %9"),
                          {name, number(leader.term), number(leader.entry->term),
                           contentText(*leader.entry, look.states), number(index), committer, number(lost.entry.term),
                           contentText(lost.entry, look.states), number(lost.term)}};
    } else {
        violation.text = {QT_TRANSLATE_NOOP("text", "%1 leads term %2 without index %3, where %4 committed an entry of "
                                                    "term %5 (%6) in term %7"),
                          {name, number(leader.term), number(index), committer, number(lost.entry.term),
                           contentText(lost.entry, look.states), number(lost.term)}};
    }
    report(std::move(violation), look);
}

/// A leader's commitIndex rose: the new entries are committed in its term, if not in an earlier one. Leaders of later
/// terms may already exist, because acknowledgements can arrive late; they must hold the entries too.
void Safety::noteCommitted(const ServerState& state, Index from, Look& look) {
    const Term term = state.persistent.currentTerm;
    const Log& log = state.persistent.log;
    const Seen& seen = seen_[state.id];
    const Index last = std::min(state.commitIndex, log.lastIndex());
    // If checking began in the middle of a run, it may have missed who committed what.
    const Index known = std::max(std::min<Index>(from, committed_.size()), committedUpToTerm(term));
    while (committed_.size() < std::max(seen.start, log.baseIndex()) && committed_.size() < last)
        committed_.push_back({});
    for (Index i = std::max({known, seen.start, log.baseIndex()}) + 1; i <= last; ++i) {
        Committed committed{log.at(i), seen.prefix(i), term, look.event, state.id};
        if (i > committed_.size()) {
            committed_.push_back(std::move(committed));
            continue;
        }
        const Committed later = committedAt(i);
        if (later.server != 0 && !seen_[later.server].leads(later.term) && !(later.entry == committed.entry))
            reportLacking({later.server, later.term, later.entry, later.event}, i, committed, look);
        committed_.set(static_cast<std::size_t>(i - 1), std::move(committed));
    }
    if (known >= last)
        return;
    for (ServerId id = 1; id < seen_.size(); ++id) {
        if (seen_[id].role == Role::leader && seen_[id].term > term)
            checkCompleteness(id, known, last, look);
    }
}

void Safety::noteApplied(const ServerState& state, Index from, Look& look) {
    const Log& log = state.persistent.log;
    if (from < state.persistent.snapshotIndex())
        noteSnapshot(state, look);
    for (Index i = std::max(from, log.baseIndex()) + 1; i <= state.appliedEnd(); ++i) {
        const Entry& entry = log.at(i);
        if (i > applied_.size()) {
            applied_.push_back({entry, look.event, state.id});
            continue;
        }
        const Applied& first = applied_[static_cast<std::size_t>(i - 1)];
        if (first.server == 0 || first.entry == entry)
            continue;
        Violation violation{Property::stateMachineSafety, look.event, look.time, i, 0, {}, {}, {}};
        violation.witness = {state.id, 0, entry, look.event};
        violation.other = {first.server, 0, first.entry, first.event};
        violation.text = {QT_TRANSLATE_NOOP("text", "%1 applied an entry of term %2 (%3) at index %4, where %5 applied "
                                                    "one of term %6 (%7)"),
                          {look.states.nameOf(state.id), number(entry.term), contentText(entry, look.states), number(i),
                           look.states.nameOf(first.server), number(first.entry.term),
                           contentText(first.entry, look.states)}};
        return report(std::move(violation), look);
    }
}

/// The entries in a snapshot were applied, here or by the server that made it, so they must be the committed ones.
void Safety::noteSnapshot(const ServerState& state, Look& look) {
    const Log& log = state.persistent.log;
    const Index last = state.persistent.snapshotIndex();
    for (Index i = applied_.size() + 1; i <= last; ++i) {
        const bool isKnown = i <= committed_.size() && committedAt(i).server != 0;
        applied_.push_back(isKnown ? Applied{committedAt(i).entry, look.event, state.id} : Applied{});
    }
    if (last > committed_.size())
        return;
    const Committed& committed = committedAt(last);
    if (committed.server == 0 || committed.prefix == log.hashUpTo(last))
        return;
    Violation violation{Property::stateMachineSafety, look.event, look.time, last, 0, {}, {}, {}};
    violation.witness = {state.id, 0, {}, look.event};
    violation.other = {committed.server, 0, committed.entry, committed.event};
    violation.text = {QT_TRANSLATE_NOOP("text",
                                        "%1 has a snapshot of the entries up to index %2, but not of those that "
                                        "%3 committed"),
                      {look.states.nameOf(state.id), number(last), look.states.nameOf(committed.server)}};
    report(std::move(violation), look);
}

void Safety::report(Violation violation, Look& look) {
    look.held = false;
    const auto isSame = [&](const Violation& each) { return each.property == violation.property; };
    if (violations_.size() < kMaximumViolations || std::none_of(violations_.begin(), violations_.end(), isSame))
        violations_.push_back(std::move(violation));
}

} // namespace raft
