// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/ClientView.h"

#include "raftcore/history/TimelineCursor.h"
#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/story/LogValues.h"
#include "raftcore/story/Standing.h"
#include "raftcore/story/StoryBook.h"

#include <algorithm>

namespace raft {

static constexpr Time kShortestOutage = 30'000;

bool canCommitWrites(const Cluster& cluster) {
    const ServerId id = story::knownLeader(cluster);
    if (id == 0)
        return false;
    const Host& host = *cluster.findHost(id);
    const ServerState& leader = host.server.state();
    if (host.paused || host.diskState == DiskState::full || leader.transferTarget != 0)
        return false;
    if (!story::reachesMajority(cluster, id, MessageKind::appendEntries))
        return story::mayCommitNewEntries(cluster, id);
    ServerSet followers;
    for (const ServerId each : story::reachOf(cluster, id, MessageKind::appendEntries)) {
        if (cluster.server(each).persistent.currentTerm <= leader.persistent.currentTerm)
            followers.insert(each);
    }
    return leader.configuration.isMajority(followers);
}

ClientView::ClientView(const Timeline& timeline, BranchId branch, EventIndex from, EventIndex to) {
    const Cluster end = timeline.history(branch).stateAfter(to);
    if (to - from > StoryBook::kLookBack || end.hasGuests() || !end.clients().empty() || end.load().rate > 0)
        return;
    TimelineCursor cursor(timeline);
    cursor.seek(branch, from);
    bool wasWorking = canCommitWrites(cursor.cluster());
    for (EventIndex index = from; index < to; ++index) {
        const Event event = cursor.event(branch, index, Extent::withoutChanges);
        addRequests(event, cursor.cluster());
        followOutdatedReads(cursor.cluster());
        if ((event.record.marks & mark::kCommit) != 0 && !requests_.empty())
            addAnswersOfCommit(cursor.cluster());
        const bool isWorking = canCommitWrites(cursor.cluster()) && (wasWorking || !hasWaitingWrite(cursor.cluster()));
        followOutages(event, cursor.cluster(), std::exchange(wasWorking, isWorking), isWorking);
    }
    // People change several things while the clock stands still. No client notices what lies between, nor the few
    // milliseconds in which a candidate unseats a leader. Those of a handover are what its author wants to show.
    std::erase_if(outages_, [&end](const Span& each) {
        const auto isAffected = [&each](const Request& request) {
            return request.submitted <= each.end &&
                   (request.status == RequestStatus::waiting || request.ended >= each.begin);
        };
        const bool isUnnoticed = each.leaving == 0 && each.end - each.begin < kShortestOutage &&
                                 std::ranges::none_of(end.requests(), isAffected);
        return each.last != kNoEvent && (each.end == each.begin || isUnnoticed);
    });
    // With a rule left out, even a leader without a majority may commit.
    if (!story::isPredictable(end))
        outages_.clear();
}

/// False as soon as the first of the writes that wait at the leader is committed. A change of members does not count.
bool ClientView::hasWaitingWrite(const Cluster& cluster) const {
    const auto first = std::ranges::find_if(requests_, [&cluster](const auto& each) {
        const Request& request = cluster.requests()[static_cast<std::size_t>(each.first - 1)];
        return each.second.index > 0 && request.status == RequestStatus::waiting && request.server == cluster.leader();
    });
    return first != requests_.end() && first->second.index > cluster.committed().lastIndex();
}

void ClientView::followOutages(const Event& event, const Cluster& after, bool wasWorking, bool isWorking) {
    const EventIndex events = after.eventCount();
    if (event.action && !event.action->is<action::Submit, action::Read>()) {
        // Of several repairs at one moment, the first can end the outage.
        if (outages_.empty() || outages_.back().last == kNoEvent || outages_.back().end < event.record.time)
            changes_.push_back(event.record.index);
        // Shutting the old leader down is what a handover is for.
        const auto* stop = event.action->as<action::Stop>();
        if (!outages_.empty() && outages_.back().last == kNoEvent && !(stop && stop->server == outages_.back().leaving))
            outages_.back().leaving = 0;
    }
    if (wasWorking && !isWorking)
        outages_.push_back({.first = events,
                            .begin = after.now(),
                            .leaving = event.action && event.action->is<action::Transfer>() ? after.leader() : 0});
    else if (!wasWorking && isWorking && !outages_.empty())
        std::tie(outages_.back().last, outages_.back().end) = std::pair(events, after.now());
}

static bool missesCommittedValue(const Request& read, const Cluster& cluster) {
    const std::optional<Store> store = storeAfter(cluster.committed(), cluster.committed().lastIndex());
    return store && store->read(read.command->key) != read.result;
}

bool ClientView::hasChangedSince(EventIndex events, const Cluster& cluster) const {
    const auto next = std::ranges::lower_bound(changes_, events);
    return next != changes_.end() && *next < cluster.eventCount();
}

void ClientView::addRequests(const Event& event, const Cluster& after) {
    for (const Request& request : event.requests) {
        // A crash can come between a commit and its answer.
        if (const auto known = requests_.find(request.id);
            known != requests_.end() && request.status == RequestStatus::unknown)
            known->second.answer.reset();
        if (request.event != event.record.index || !event.action || request.command->kind == CommandKind::noOp)
            continue;
        Traced& traced = requests_[request.id];
        if (request.status == RequestStatus::waiting && request.command->kind != CommandKind::get) {
            const Log& log = after.server(request.server).persistent.log;
            traced = {log.lastIndex(), log.lastTerm()};
        }
        traced.isOutOfDate =
            request.read && request.status == RequestStatus::answered && missesCommittedValue(request, after);
    }
}

void ClientView::followOutdatedReads(const Cluster& after) {
    for (auto& [id, traced] : requests_) {
        if (!traced.isOutOfDate || traced.caughtUpAfter != kNoEvent)
            continue;
        const Host* host = after.findHost(after.requests()[static_cast<std::size_t>(id - 1)].server);
        if (host && host->server.state().commitIndex >= after.committed().lastIndex())
            traced.caughtUpAfter = after.eventCount();
    }
}

/// Applying an entry is an event of its own, but takes no time. Nobody would understand why a client still waits in the
/// picture of its commit.
void ClientView::addAnswersOfCommit(Cluster future) {
    constexpr EventIndex kMostEvents = 64;
    const EventIndex commit = future.eventCount();
    while (future.nextEventTime() == future.now() && future.eventCount() < commit + kMostEvents) {
        Event event;
        future.step(&event, Extent::withoutChanges);
        for (const Request& request : event.requests) {
            const auto traced = requests_.find(request.id);
            if (traced != requests_.end() && request.status == RequestStatus::answered && !traced->second.answer)
                std::tie(traced->second.answer, traced->second.committedAfter) = std::pair(request, commit);
        }
    }
}

WriteFate ClientView::fateOf(const Traced& write, const Cluster& cluster) {
    const Log& committed = cluster.committed();
    if (write.index == 0 || !story::isPredictable(cluster))
        return WriteFate::open;
    if (committed.has(write.index))
        return committed.termAt(write.index) == write.term ? WriteFate::committed : WriteFate::lost;
    if (write.index == committed.baseIndex())
        return committed.baseTerm() == write.term ? WriteFate::committed : WriteFate::lost;
    // No entry can follow one of a later term.
    const bool isOvertaken = committed.lastIndex() < write.index && committed.lastTerm() > write.term;
    return isOvertaken ? WriteFate::lost : WriteFate::open;
}

ClientFacts ClientView::factsOf(const Cluster& cluster, Time time) const {
    ClientFacts facts;
    for (const auto& [id, traced] : requests_) {
        if (id > cluster.requests().size())
            break;
        const Request& request = traced.answer && traced.committedAfter <= cluster.eventCount()
                                     ? *traced.answer
                                     : cluster.requests()[static_cast<std::size_t>(id - 1)];
        // A write that is sent again takes the place of its refusal. Once it has succeeded, nobody waits for a first
        // try.
        std::erase_if(facts.requests, [&request](const SeenRequest& old) {
            const bool isGivenUp = request.status == RequestStatus::answered && old.request.server != request.server &&
                                   (old.request.status == RequestStatus::waiting || old.fate == WriteFate::lost);
            return (old.request.status == RequestStatus::refused || isGivenUp) &&
                   request.command->kind != CommandKind::get && *old.request.command == *request.command;
        });
        const bool isPlainWrite =
            request.command->kind == CommandKind::set || request.command->kind == CommandKind::del;
        if (request.status == RequestStatus::answered && isPlainWrite && hasChangedSince(request.endedIn, cluster))
            continue;
        // Its server has the new value by now, and must not seem to be still wrong.
        if (traced.caughtUpAfter <= cluster.eventCount())
            continue;
        const Time until = request.status == RequestStatus::waiting ? time : request.ended;
        const WriteFate fate = request.status == RequestStatus::unknown ? fateOf(traced, cluster) : WriteFate::open;
        // After a repair, the same question has got a new answer, and the old one would spoil that.
        std::erase_if(facts.requests, [&](const SeenRequest& old) {
            return old.isOutOfDate && request.status == RequestStatus::answered &&
                   old.request.server == request.server && *old.request.command == *request.command &&
                   hasChangedSince(old.request.endedIn, cluster);
        });
        facts.requests.push_back({request, until - request.submitted, fate, traced.isOutOfDate});
    }
    for (const Span& each : outages_) {
        if (each.first > cluster.eventCount())
            break;
        const bool isOver = each.last <= cluster.eventCount();
        facts.outage = {each.first, (isOver ? each.end : time) - each.begin, isOver, each.leaving != 0};
        if (isOver && hasChangedSince(each.last, cluster))
            facts.outage.reset();
    }
    return facts;
}

} // namespace raft
