// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/VideoNews.h"

#include "raftcore/simulation/actions/ClientActions.h"

#include <algorithm>
#include <tuple>

namespace scene {

std::vector<News>::const_iterator firstNewsFrom(const std::vector<News>& news, raft::EventIndex event) {
    return std::partition_point(news.begin(), news.end(), [event](const News& each) { return each.event < event; });
}

MessageWay wayOf(const raft::EventRecord& record) {
    const bool isMessage = record.kind == raft::EventKind::deliver || record.kind == raft::EventKind::lose;
    return {isMessage ? record.cause : raft::kNoEvent, record.server};
}

bool endsWithInstantAnswer(const raft::BranchHistory& history, raft::EventIndex events) {
    const raft::PlacedAction* last = events > 0 ? history.actionAt(events - 1) : nullptr;
    return last && last->action.is<raft::action::Read>() &&
           (history.record(events - 1).marks & raft::mark::kAnswer) != 0;
}

/// What a viewer can see of a server.
static auto looksOf(const raft::Host& host, bool isOfSteps) {
    const raft::ServerState& state = host.server.state();
    raft::Index next = 0;
    for (const raft::Progress& peer : state.peers)
        next += peer.nextIndex;
    const bool showsDisk = isOfSteps && host.diskState == raft::DiskState::slow;
    return std::tuple(showsDisk ? host.durable().log.hash() : 0, state.role, host.stopped, host.paused,
                      state.persistent.currentTerm, state.persistent.votedFor, state.persistent.log.hash(),
                      state.commitIndex, state.votesGranted.size(), state.votesDenied.size(), next,
                      isOfSteps ? state.leader : raft::ServerId{0});
}

/// `cluster` is as it is before the event.
static bool isVoteForLeader(const raft::EventRecord& record, const raft::Cluster& cluster) {
    const raft::InFlight* next = record.kind == raft::EventKind::deliver ? cluster.nextDelivery() : nullptr;
    const raft::Host* host = next ? cluster.findHost(record.server) : nullptr;
    return host && next->message->kind() == raft::MessageKind::requestVoteReply &&
           host->server.state().role == raft::Role::leader &&
           next->message->term == host->server.state().persistent.currentTerm;
}

/// A leader sends its entries to a stopped server again and again. Only their first way is worth watching.
static bool isResentToStopped(const raft::EventRecord& record, const raft::Cluster& cluster,
                              const raft::BranchHistory& history) {
    const raft::Host* host = record.kind == raft::EventKind::lose ? cluster.findHost(record.server) : nullptr;
    return host && host->stopped && record.cause < record.index &&
           history.record(record.cause).kind == raft::EventKind::heartbeat;
}

/// Whether the event ends a message from a stopped server, or the answer to one. If that changes nothing, it would only
/// hang in the picture while the next actions are read, and look as if it were about to matter.
static bool isLeftByStopped(const raft::EventRecord& record, const raft::Cluster& cluster,
                            const raft::BranchHistory& history) {
    const auto isFromStopped = [&](const raft::EventRecord& each) {
        if (each.kind != raft::EventKind::deliver || each.cause >= each.index)
            return false;
        const raft::EventRecord sending = history.record(each.cause);
        const raft::Host* sender = cluster.findHost(sending.server);
        // The votes for a stopped candidate are told.
        return sender && sender->stopped && (sending.marks & raft::mark::kElection) == 0;
    };
    return isFromStopped(record) || (record.kind == raft::EventKind::lose && record.cause < record.index &&
                                     isFromStopped(history.record(record.cause)));
}

/// The message that a cut or blocked link loses in this event; null for other events. `cluster` is as it is before.
static const raft::Message* swallowedIn(const raft::EventRecord& record, const raft::Cluster& cluster) {
    if (record.kind != raft::EventKind::lose || record.cause >= record.index)
        return nullptr;
    for (const raft::InFlight& each : cluster.inFlight()) {
        if (MessageWay(each.cause, each.message->to) == wayOf(record) &&
            (each.fate == raft::LossReason::cut || each.fate == raft::LossReason::blocked))
            return &*each.message;
    }
    return nullptr;
}

namespace {

class NewsFinder {
public:
    NewsFinder(const raft::BranchHistory& history, raft::EventIndex from, bool isOfSteps)
        : history_(history)
        , from_(from)
        , isOfSteps_(isOfSteps) {}

    /// The first message that each broken link swallows shows what the fault means. A reply needs its request.
    void noteSwallowed(const raft::EventRecord& record, const raft::Message& lost) {
        const raft::EventRecord sending = history_.record(record.cause);
        // A request that is shown would seem to get no reply at all.
        const bool isAwaited = lost.isReply() ? isShown(sending.index) : sending.kind == raft::EventKind::action;
        if (!seen_.insert({record.kind, lost.from, lost.to}).second && !isAwaited)
            return note(record, false, true);
        if (lost.isReply())
            addRequest(sending);
        found_.events.push_back({record.index, sending.time, record.time});
    }

    void note(const raft::EventRecord& record, bool hasChanged, bool isNeverNews) {
        const bool isMessage = (record.kind == raft::EventKind::deliver || record.kind == raft::EventKind::lose) &&
                               record.cause < record.index;
        const raft::EventRecord sending = isMessage ? history_.record(record.cause) : record;
        const bool isAction = record.kind == raft::EventKind::action;
        if (isAction)
            seen_.clear();
        // Each attempt of a candidate is seen to fail.
        const bool beginsPreVote = record.kind == raft::EventKind::timeout && hasChanged;
        if (isOfSteps_ && ((record.marks & raft::mark::kElection) != 0 || beginsPreVote))
            std::erase_if(seen_, [&record](const auto& each) { return std::get<1>(each) == record.server; });
        // An event that changes nothing is worth showing once: a lost or refused message, a late duplicate.
        const bool isInteresting = (record.marks & raft::mark::kInteresting) != 0;
        const bool isFirst = isMessage && isInteresting && !isNeverNews &&
                             seen_.insert({record.kind, sending.server, record.server}).second;
        // Each try of a leader's search looks like the one before, but its answer would come from nowhere.
        if (isOfSteps_ && isMessage && hasChanged && (record.marks & raft::mark::kCommit) == 0)
            addRequest(sending);
        // The heartbeats of a read change nothing, but they are how it works.
        const bool isSentByHand =
            isOfSteps_ && record.kind == raft::EventKind::deliver && sending.kind == raft::EventKind::action;
        if (isAction || hasChanged || isFirst || isSentByHand || (record.marks & raft::mark::kAnswer) != 0)
            found_.events.push_back({record.index, sending.time, record.time});
        // A new leader would seem to leave out the servers that have heard of it in some other way.
        else if (isMessage && (sending.marks & raft::mark::kLeader) == 0)
            found_.repeated.insert(wayOf(record));
    }

    VideoNews found() && {
        for (const News& each : found_.events)
            found_.repeated.erase(wayOf(history_.record(each.event)));
        return std::move(found_);
    }

private:
    [[nodiscard]] bool isShown(raft::EventIndex event) const {
        const auto place = firstNewsFrom(found_.events, event);
        return place != found_.events.end() && place->event == event;
    }
    /// Shows the message that has arrived in the event that sends an answer.
    void addRequest(const raft::EventRecord& sending) {
        if (sending.kind == raft::EventKind::deliver && sending.cause < sending.index && sending.index >= from_ &&
            !isShown(sending.index))
            found_.events.insert(firstNewsFrom(found_.events, sending.index),
                                 {sending.index, history_.record(sending.cause).time, sending.time});
    }

    const raft::BranchHistory& history_;
    raft::EventIndex from_;
    bool isOfSteps_;
    /// Messages since the last action that changed nothing: how they ended, their senders and their receivers.
    std::set<std::tuple<raft::EventKind, raft::ServerId, raft::ServerId>> seen_;
    VideoNews found_;
};

} // namespace

std::optional<VideoNews> newsOf(raft::Timeline& timeline, raft::EventIndex from, raft::EventIndex to, bool isOfSteps,
                                const std::function<bool()>& goesOn) {
    NewsFinder finder(timeline.history(), from, isOfSteps);
    raft::TimelineCursor cursor(timeline);
    cursor.seek(timeline.branch(), from);
    for (raft::EventIndex event = from; event < to; ++event) {
        constexpr raft::EventIndex kAsked = 1'000;
        if (event % kAsked == 0 && goesOn && !goesOn())
            return std::nullopt;
        const raft::EventRecord record = timeline.history().record(event);
        if (const auto lost = isOfSteps ? swallowedIn(record, cursor.cluster()) : nullptr) {
            finder.noteSwallowed(record, *lost);
            cursor.seek(timeline.branch(), event + 1);
            continue;
        }
        const auto looks = [&] {
            const raft::Host* host = record.server == 0 ? nullptr : cursor.cluster().findHost(record.server);
            return host == nullptr ? std::nullopt : std::optional(looksOf(*host, isOfSteps));
        };
        const auto before = looks();
        // Under a text that names the winner's voters, the votes that come too late would be taken for theirs.
        const bool isNeverNews = isOfSteps && (isVoteForLeader(record, cursor.cluster()) ||
                                               isResentToStopped(record, cursor.cluster(), timeline.history()));
        const bool isLeftOver = isOfSteps && isLeftByStopped(record, cursor.cluster(), timeline.history());
        cursor.seek(timeline.branch(), event + 1);
        finder.note(record, !isNeverNews && before != looks(), isNeverNews || isLeftOver);
    }
    return std::move(finder).found();
}

void addArrival(VideoNews& news, const raft::BranchHistory& history, raft::EventIndex event) {
    const raft::EventRecord record = history.record(event);
    const auto place = firstNewsFrom(news.events, event);
    if (record.kind != raft::EventKind::deliver || record.cause >= event ||
        (record.marks & raft::mark::kInteresting) == 0 || (place != news.events.end() && place->event == event))
        return;
    news.events.insert(place, {event, history.record(record.cause).time, record.time});
    news.repeated.erase(wayOf(record));
}

} // namespace scene
