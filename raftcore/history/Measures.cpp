// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Measures.h"

#include <algorithm>
#include <utility>

// Reads events in order, and adds their changes to the column for their time.

namespace raft {

/// Whether somebody leads, and is not cut off from most of the servers.
static bool hasHeardLeader(const Cluster& cluster) {
    const ServerId leader = cluster.leader();
    const auto hears = [&](const Host& each) { return !cluster.network().isCut(leader, each.id()); };
    return leader != 0 &&
           2 * std::count_if(cluster.hosts().begin(), cluster.hosts().end(), hears) > std::ssize(cluster.hosts());
}

void Spread::add(std::uint64_t value) { add(Spread{value, value, value, 1}); }

void Spread::add(const Spread& later) {
    if (later.count == 0)
        return;
    least = count == 0 ? later.least : std::min(least, later.least);
    greatest = count == 0 ? later.greatest : std::max(greatest, later.greatest);
    last = later.last;
    count += later.count;
}

Measures::Measures(const Timeline& timeline, Time from, Time to)
    : timeline_(timeline)
    , version_(timeline.version())
    , from_(from)
    , width_(std::max<Time>(1, (to - from + static_cast<Time>(kColumns) - 1) / static_cast<Time>(kColumns)))
    , elections_(kColumns)
    , electedIn_(kColumns)
    , commits_(kColumns) {
    messages_.fill(std::vector<std::uint32_t>(kColumns));
}

/// Starts from the state at the first moment, or at the end of the run if that is earlier.
void Measures::begin() {
    servers_.clear();
    guests_.clear();
    isWhole_ = true;
    cursor_.emplace(timeline_);
    // Events at the first moment count.
    if (from_ > 0)
        cursor_->seekTime(version_.branch, from_ - 1);
    else
        cursor_->seek(version_.branch, 0);
    next_ = cursor_->cluster().eventCount();
    for (const Host& host : cursor_->cluster().hosts()) {
        noteServer(host, 0);
        guests_[host.id()] = guestOf(host);
        isWhole_ = isWhole_ && host.server.state().role != Role::candidate;
    }
}

bool Measures::read(Time until, std::size_t most) {
    RAFT_ASSERT(timeline_.has(version_));
    const BranchHistory& history = timeline_.history(version_.branch);
    const EventIndex known = history.known();
    // The run had not reached the measured interval but has grown since: skip the events before the interval.
    if (!cursor_ || (next_ < known && history.record(next_).time < from_))
        begin();
    for (std::size_t i = 0; i < most && next_ < known; ++i, ++next_) {
        if (history.record(next_).time > until)
            return true;
        const Event event = cursor_->event(version_.branch, next_, Extent::withoutChanges);
        note(event, cursor_->cluster());
    }
    return next_ == known;
}

std::size_t Measures::columnOf(Time time) {
    while ((time - from_) / width_ >= static_cast<Time>(kColumns))
        halve();
    return static_cast<std::size_t>((time - from_) / width_);
}

/// Merges each pair of columns into one.
void Measures::halve() {
    const auto join = [](auto& columns, const auto& add) {
        for (std::size_t i = 0; i < kColumns / 2; ++i) {
            auto both = columns[2 * i];
            add(both, columns[2 * i + 1]);
            columns[i] = both;
        }
        std::fill(columns.begin() + kColumns / 2, columns.end(),
                  typename std::decay_t<decltype(columns)>::value_type{});
    };
    const auto spread = [](Spread& one, const Spread& later) { one.add(later); };
    for (std::size_t i = 0; i < kColumns / 2; ++i) {
        const bool isLonger = elections_[2 * i + 1].greatest > elections_[2 * i].greatest;
        electedIn_[i] = electedIn_[2 * i + (isLonger ? 1 : 0)];
    }
    std::fill(electedIn_.begin() + kColumns / 2, electedIn_.end(), 0);
    join(elections_, spread);
    join(commits_, spread);
    for (ServerMeasures& server : servers_) {
        for (auto* columns : {&server.term, &server.commitIndex, &server.logLength})
            join(*columns, spread);
    }
    for (auto& columns : messages_)
        join(columns, [](std::uint32_t& one, std::uint32_t other) { one += other; });
    width_ *= 2;
}

void Measures::note(const Event& event, const Cluster& after) {
    const std::size_t column = columnOf(event.record.time);
    if (event.record.server != 0) {
        const Host& host = *after.findHost(event.record.server);
        noteServer(host, column);
        if (host.isGuest())
            noteGuest(host, column, event.record.time);
    } else if (event.record.client == 0) {
        for (const Host& host : after.hosts())
            noteServer(host, column);
    }
    for (const InFlight& message : event.sent)
        ++messages_[static_cast<std::size_t>(message.message->kind())][column];
    noteReasons(event, column, hasHeardLeader(after));
}

void Measures::noteServer(const Host& host, std::size_t column) {
    const auto place = std::lower_bound(servers_.begin(), servers_.end(), host.id(),
                                        [](const ServerMeasures& each, ServerId id) { return each.server < id; });
    const bool isNew = place == servers_.end() || place->server != host.id();
    ServerMeasures& server =
        isNew ? *servers_.insert(place, {host.id(), std::vector<Spread>(kColumns), std::vector<Spread>(kColumns),
                                         std::vector<Spread>(kColumns)})
              : *place;
    const ServerState& state = host.server.state();
    const auto add = [&](std::vector<Spread>& columns, std::uint8_t part, std::uint64_t value) {
        if (host.knows(part))
            columns[column].add(value);
    };
    add(server.term, part::kCurrentTerm, state.persistent.currentTerm);
    add(server.commitIndex, part::kCommitIndex, state.commitIndex);
    add(server.logLength, part::kLog, state.persistent.log.lastIndex());
}

void Measures::noteCampaign(Time now, bool hasLeader) {
    // While there is a leader, an unsuccessful campaign doesn't start an election.
    if (!candidateSince_ || hasLeader)
        candidateSince_ = now;
}

void Measures::noteElection(std::size_t column, Time now, Term term) {
    const auto took = static_cast<std::uint64_t>(now - candidateSince_.value_or(now));
    if (isWhole_ && took >= elections_[column].greatest)
        electedIn_[column] = term;
    if (isWhole_)
        elections_[column].add(took);
    candidateSince_.reset();
    isWhole_ = true;
}

void Measures::noteCommit(std::size_t column, Time now, Index committed) {
    const auto end = appended_.upper_bound(committed);
    for (auto each = appended_.begin(); each != end; ++each)
        commits_[column].add(static_cast<std::uint64_t>(now - each->second));
    appended_.erase(appended_.begin(), end);
}

Measures::Guest Measures::guestOf(const Host& host) {
    const ServerState& state = host.server.state();
    return {state.role, state.persistent.currentTerm, state.persistent.log.lastIndex(), state.commitIndex};
}

void Measures::noteGuest(const Host& host, std::size_t column, Time now) {
    const Guest last = guestOf(host);
    const Guest before = std::exchange(guests_[host.id()], last);
    const bool isNew = last.role != before.role || last.term != before.term;
    if (last.role == Role::candidate && isNew)
        noteCampaign(now, hasHeardLeader(cursor_->cluster()));
    if (last.role != Role::leader)
        return;
    if (isNew) {
        noteElection(column, now, last.term);
        appended_.clear();
    }
    for (Index index = before.end + 1; !isNew && index <= last.end; ++index)
        appended_[index] = now;
    if (last.committed > before.committed)
        noteCommit(column, now, last.committed);
}

void Measures::noteReasons(const Event& event, std::size_t column, bool hasLeader) {
    const Time now = event.record.time;
    if ((event.record.marks & mark::kElection) != 0)
        noteCampaign(now, hasLeader);
    for (const Because& because : event.reasons) {
        const auto& values = because.values;
        if (because.reason == Reason::commandAppended)
            appended_[values[of::NewEntry::index]] = now;
        // Another leader's entry has replaced a command.
        if (because.reason == Reason::noOpAppended || because.reason == Reason::configurationAppended)
            appended_.erase(values[of::NewEntry::index]);
        if (because.reason == Reason::electionWon)
            noteElection(column, now, values[of::Victory::term]);
        if (because.reason == Reason::commitAdvanced)
            noteCommit(column, now, values[of::Commit::after]);
    }
}

} // namespace raft
