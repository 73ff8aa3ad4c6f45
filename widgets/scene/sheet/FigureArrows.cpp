// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/FigureArrows.h"

#include "raftcore/explain/Majorities.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/Standing.h"
#include "widgets/scene/frame/MessageFacts.h"

#include <algorithm>
#include <set>

namespace scene {

/// How far from a step its messages are looked for, however busy the run is.
static constexpr raft::EventIndex kMostEventsSearched = 400;

/// It is crossed out if it cannot arrive as things stand.
static FigureArrow arrowUnderWay(const raft::InFlight& flight, const raft::Cluster& cluster) {
    const raft::Message& message = *flight.message;
    const raft::Host* receiver = cluster.findHost(message.to);
    return {flight, flight.fate != raft::LossReason::none || (receiver && receiver->stopped)};
}

static bool isDrop(const raft::Event& event) {
    return event.action && event.message && event.loss != raft::LossReason::none;
}

/// Messages that somebody has dropped one after the other are told in one step, and so are those that go down with
/// their sender.
static void addEarlierDrops(const raft::Event& last, EventBook& book, std::vector<FigureArrow>& arrows) {
    constexpr raft::Time kSoon = 20'000;
    const bool isCrash = (last.record.marks & raft::mark::kStop) != 0;
    for (raft::EventIndex back = 1;
         (isDrop(last) || isCrash) && back <= std::min(last.record.index, kMostEventsSearched); ++back) {
        const raft::Event& earlier = book.at(last.record.index - back).event;
        if (last.record.time - earlier.record.time >= (isCrash ? 1 : kSoon))
            return;
        if (isDrop(earlier) && (!isCrash || earlier.message->message->from == last.record.server))
            arrows.push_back({*earlier.message, true});
    }
}

/// Servers that catch up with the same entries are told in one step. A new command has its own rules.
static void addEarlierCatchUps(const raft::Event& last, const raft::BranchHistory& history, EventBook& book,
                               std::vector<FigureArrow>& arrows) {
    constexpr raft::Time kSoon = 50'000;
    const raft::InFlight& copy = *last.message;
    if (!last.reason(raft::Reason::entriesAppended) || copy.cause >= last.record.index ||
        history.record(copy.cause).kind == raft::EventKind::action)
        return;
    for (raft::EventIndex back = 1; back <= std::min(last.record.index, kMostEventsSearched); ++back) {
        const raft::EventRecord record = history.record(last.record.index - back);
        if (record.kind == raft::EventKind::action || last.record.time - record.time > kSoon)
            return;
        if (record.kind != raft::EventKind::deliver || (record.marks & raft::mark::kInteresting) == 0)
            continue;
        if (const raft::Event& earlier = book.at(record.index).event;
            earlier.reason(raft::Reason::entriesAppended) && earlier.message &&
            earlier.message->message->term == copy.message->term &&
            history.record(earlier.message->cause).kind != raft::EventKind::action)
            arrows.push_back({*earlier.message});
    }
}

/// Servers that give up their entries for those of the same leader are told in one step.
static void addEarlierDeletions(const raft::Event& last, const raft::BranchHistory& history, EventBook& book,
                                std::vector<FigureArrow>& arrows) {
    const bool isDeletion = (last.record.marks & raft::mark::kDeleted) != 0;
    for (raft::EventIndex back = 1; isDeletion && back <= std::min(last.record.index, kMostEventsSearched); ++back) {
        const raft::EventRecord record = history.record(last.record.index - back);
        if (record.kind == raft::EventKind::action)
            return;
        if ((record.marks & raft::mark::kDeleted) == 0)
            continue;
        if (const std::optional<raft::InFlight>& earlier = book.at(record.index).event.message;
            earlier && earlier->message->term == last.message->message->term)
            arrows.push_back({*earlier});
    }
}

/// Timers that somebody lets run out together are told in one step.
static void addEarlierTimeouts(const raft::Cluster& cluster, const raft::BranchHistory& history, EventBook& book,
                               std::vector<FigureArrow>& arrows) {
    const raft::EventIndex last = cluster.eventCount() - 1;
    const auto isTimeout = [&](raft::EventIndex event) {
        const raft::PlacedAction* placed = history.actionAt(event);
        return placed && placed->action.is<raft::action::Timeout>() &&
               history.record(event).time == history.record(last).time;
    };
    for (raft::EventIndex event = last; event > 0 && isTimeout(event) && isTimeout(event - 1); --event) {
        for (const raft::InFlight& flight : book.at(event - 1).event.sent)
            arrows.push_back(arrowUnderWay(flight, cluster));
    }
}

/// The votes, or the denials, that belong to the same candidacy as `last`, and have not arrived yet.
static void addAnswersUnderWay(const raft::Message& last, bool areDenials, const raft::Cluster& cluster,
                               std::vector<FigureArrow>& arrows) {
    for (const raft::InFlight& flight : cluster.inFlight()) {
        const raft::Message& vote = *flight.message;
        if (vote.kind() == last.kind() && vote.term == last.term && vote.to == last.to && vote.isDenial() == areDenials)
            arrows.push_back(arrowUnderWay(flight, cluster));
    }
}

/// An election that fails is explained by who has voted for whom. A single candidate also has all its denials.
static void addEarlierVotes(const raft::Message& last, const raft::Cluster& cluster, const raft::BranchHistory& history,
                            EventBook& book, std::vector<FigureArrow>& arrows) {
    const bool hasRival = std::any_of(cluster.hosts().begin(), cluster.hosts().end(), [&last](const raft::Host& host) {
        return host.id() != last.to && host.server.state().role == raft::Role::candidate;
    });
    const raft::EventIndex events = cluster.eventCount();
    for (raft::EventIndex back = 2; back <= std::min(events, kMostEventsSearched); ++back) {
        if (history.record(events - back).kind != raft::EventKind::deliver)
            continue;
        const std::optional<raft::InFlight>& reply = book.at(events - back).event.message;
        if (reply && reply->message->kind() == last.kind() && reply->message->term == last.term &&
            (!reply->message->isDenial() || (reply->message->to == last.to && !hasRival)))
            arrows.push_back({*reply});
    }
    // The candidate's count would seem to miss a vote that the picture shows as given.
    addAnswersUnderWay(last, false, cluster, arrows);
    if (!hasRival)
        addAnswersUnderWay(last, true, cluster, arrows);
}

/// The votes for a candidate that has crashed are told in one step. They take the place of its request.
static void addVotesForStopped(const raft::Event& last, const raft::Cluster& cluster,
                               std::vector<FigureArrow>& arrows) {
    const raft::Host* candidate = cluster.findHost(last.message->message->from);
    if (!last.reason(raft::Reason::voteGranted) || !candidate || !candidate->stopped)
        return;
    arrows.clear();
    for (const raft::InFlight& flight : cluster.inFlight()) {
        if (flight.message->kind() == raft::MessageKind::requestVoteReply && flight.message->to == candidate->id())
            arrows.push_back({flight, true});
    }
}

/// A command that gets to some followers and not to others was sent to all of them at once.
static void addOtherCopies(const raft::Event& last, const raft::Cluster& cluster, const raft::BranchHistory& history,
                           EventBook& book, std::vector<FigureArrow>& arrows) {
    const raft::InFlight& copy = *last.message;
    if (!last.reason(raft::Reason::entriesAppended) || copy.cause >= cluster.eventCount() ||
        (history.record(copy.cause).marks & raft::mark::kClient) == 0)
        return;
    // A copy that has waited at a paused server arrives long after the others.
    if (constexpr raft::Time kSoon = 50'000; last.record.time - history.record(copy.cause).time > kSoon)
        return;
    std::vector<FigureArrow> others;
    for (const raft::InFlight& flight : book.at(copy.cause).event.sent) {
        const raft::Host* receiver = cluster.findHost(flight.message->to);
        if (flight.message->kind() == copy.message->kind() && flight.message->to != copy.message->to &&
            !(receiver && receiver->paused))
            others.push_back(arrowUnderWay(flight, cluster));
    }
    if (std::any_of(others.begin(), others.end(), [](const FigureArrow& each) { return each.isLost; }))
        arrows.insert(arrows.end(), others.begin(), others.end());
}

/// Whether all of a leader's messages are lost, although it reaches a majority. The others get theirs later.
static bool isOnlyLostForNow(const std::vector<FigureArrow>& arrows, const raft::Cluster& cluster) {
    return !arrows.empty() && std::all_of(arrows.begin(), arrows.end(), [&cluster](const FigureArrow& each) {
        const raft::Message& message = *each.message.message;
        return each.isLost && message.kind() == raft::MessageKind::appendEntries &&
               raft::explaining::reachesMajority(cluster, message.from, message.kind());
    });
}

/// Opposite messages share a line, so the cross of one would seem to stop the other.
static void dropCrossesOnOtherArrows(std::vector<FigureArrow>& arrows) {
    std::set<std::pair<raft::ServerId, raft::ServerId>> arriving;
    for (const FigureArrow& each : arrows) {
        if (!each.isLost)
            arriving.emplace(each.message.message->from, each.message.message->to);
    }
    std::erase_if(arrows, [&arriving](const FigureArrow& each) {
        return each.isLost && arriving.contains({each.message.message->to, each.message.message->from});
    });
}

/// A healthy follower whose copy of the entries up to `last` is still on its way would seem to be left out.
static void addCopiesUnderWay(raft::ServerId leader, raft::Index last, const raft::Cluster& cluster,
                              std::vector<FigureArrow>& arrows) {
    for (const raft::InFlight& flight : cluster.inFlight()) {
        const auto* request = std::get_if<raft::AppendEntries>(&flight.message->body);
        const raft::Host* receiver = cluster.findHost(flight.message->to);
        if (request && !request->entries.empty() && flight.message->from == leader &&
            flight.fate == raft::LossReason::none && receiver && receiver->isActive() &&
            receiver->server.state().persistent.log.lastIndex() < last)
            arrows.push_back({flight});
    }
}

/// The leader whose entries an action drops or delays, or who gets a command; 0 for other events.
static raft::ServerId leaderActedOn(const raft::Event& last) {
    if (!last.action)
        return 0;
    if (last.action->is<raft::action::Drop, raft::action::Delay>() && last.message &&
        last.message->message->kind() == raft::MessageKind::appendEntries)
        return last.message->message->from;
    return (last.record.marks & raft::mark::kClient) != 0 ? last.record.server : 0;
}

static constexpr std::uint16_t kMajorityMarks = raft::mark::kLeader | raft::mark::kCommit;

/// The reply that completes a majority stands for all that belong to it.
static void addRestOfMajority(const raft::Message& deciding, const raft::Cluster& cluster,
                              const raft::BranchHistory& history, EventBook& book, std::vector<FigureArrow>& arrows) {
    constexpr int kChangesReach = raft::mark::kStop | raft::mark::kStart | raft::mark::kCut | raft::mark::kHeal;
    const raft::EventIndex events = cluster.eventCount();
    for (raft::EventIndex back = 2; back <= std::min(events, kMostEventsSearched); ++back) {
        const raft::EventRecord record = history.record(events - back);
        // An answer from before a fault would seem to come from a server that is down by now.
        if ((record.marks & kChangesReach) != 0)
            break;
        if (record.server != deciding.to || (record.marks & raft::mark::kInteresting) == 0)
            continue;
        if ((record.marks & (kMajorityMarks | raft::mark::kElection)) != 0)
            break;
        const std::optional<raft::InFlight>& reply = book.at(record.index).event.message;
        if (record.kind != raft::EventKind::deliver || !reply || reply->message->kind() != deciding.kind() ||
            reply->message->term != deciding.term ||
            cluster.server(deciding.to).configuration.learners.contains(reply->message->from))
            continue;
        // A late reply about an earlier entry has no part in this commit.
        const auto* stored = std::get_if<raft::AppendEntriesReply>(&reply->message->body);
        if (!stored || (stored->success && stored->matchIndex >= cluster.server(deciding.to).commitIndex))
            arrows.push_back({*reply});
    }
}

/// The text of a victory explains a refusal only if it is for the winner's log. One for a rival would look like that.
static void dropVotesForRivals(const raft::Cluster& cluster, std::vector<FigureArrow>& arrows) {
    std::erase_if(arrows, [&cluster](const FigureArrow& each) {
        const raft::Message& answer = *each.message.message;
        const raft::Host* voter = cluster.findHost(answer.from);
        return answer.isDenial() && voter && voter->server.state().persistent.votedFor != 0;
    });
}

/// If a fault stops one request for a vote, the others must be seen to go on. Their votes may win the election.
static void addOtherRequests(const raft::Cluster& cluster, std::vector<FigureArrow>& arrows) {
    for (const raft::InFlight& flight : cluster.inFlight()) {
        const auto isSibling = [&flight](const FigureArrow& each) { return each.message.cause == flight.cause; };
        const auto isSame = [&](const FigureArrow& each) {
            return isSibling(each) && each.message.message->to == flight.message->to;
        };
        if (const FigureArrow arrow = arrowUnderWay(flight, cluster);
            flight.message->kind() == raft::MessageKind::requestVote && !arrow.isLost &&
            std::ranges::any_of(arrows, isSibling) && std::ranges::none_of(arrows, isSame))
            arrows.push_back(arrow);
    }
}

/// Whether these are entries that their receiver has already.
static bool bringsNothing(const raft::Message& message, const raft::Host* receiver) {
    if (!receiver)
        return false;
    const raft::Log& log = receiver->server.state().persistent.log;
    const std::vector<raft::IndexedEntry> commands = raft::story::commandsIn(message);
    return !commands.empty() && log.has(commands.back().index) &&
           log.at(commands.back().index) == commands.back().entry;
}

/// The text of a restart says that a snapshot is on its way.
static void addSnapshotsFor(raft::ServerId server, const raft::Cluster& cluster, std::vector<FigureArrow>& arrows) {
    for (const raft::InFlight& flight : cluster.inFlight()) {
        if (flight.message->to == server && flight.message->kind() == raft::MessageKind::installSnapshot &&
            flight.fate == raft::LossReason::none)
            arrows.push_back({flight});
    }
}

/// What a crash or a cut does depends on the entries and votes that are under way.
static void addMessagesAtFault(const raft::Event& last, const raft::Cluster& cluster,
                               std::vector<FigureArrow>& arrows) {
    for (const raft::InFlight& flight : cluster.inFlight()) {
        const raft::Message& message = *flight.message;
        // That an earlier crash has stopped the receiver is no news, and it may be back in time.
        const raft::Host* receiver = cluster.findHost(message.to);
        const bool isToStopped = receiver && receiver->stopped && message.to != last.record.server;
        if (!isToStopped && !message.isBeat() && !bringsNothing(message, receiver) &&
            message.kind() != raft::MessageKind::appendEntriesReply &&
            (last.record.server == message.from || arrowUnderWay(flight, cluster).isLost))
            arrows.push_back(arrowUnderWay(flight, cluster));
    }
}

/// An answer that decides a commit or an election is one of several.
static void addOtherAnswers(const raft::Event& last, const raft::Cluster& cluster, const raft::BranchHistory& history,
                            EventBook& book, std::vector<FigureArrow>& arrows) {
    const raft::Message& deciding = *last.message->message;
    if (deciding.isReply() && (last.record.marks & raft::mark::kCommit) != 0)
        addCopiesUnderWay(deciding.to, cluster.server(deciding.to).commitIndex, cluster, arrows);
    // The text of a victory names all that have refused.
    if (deciding.isReply() && (last.record.marks & raft::mark::kLeader) != 0)
        addAnswersUnderWay(deciding, true, cluster, arrows);
    if (deciding.isReply() && (last.record.marks & kMajorityMarks) != 0)
        addRestOfMajority(deciding, cluster, history, book, arrows);
    else if (deciding.kind() == raft::MessageKind::requestVoteReply)
        addEarlierVotes(deciding, cluster, history, book, arrows);
    if ((last.record.marks & raft::mark::kLeader) != 0)
        dropVotesForRivals(cluster, arrows);
}

static std::vector<FigureArrow> arrowsOfLastEvent(const raft::Cluster& cluster, const raft::BranchHistory& history,
                                                  EventBook& book) {
    const raft::EventIndex events = cluster.eventCount();
    std::vector<FigureArrow> arrows;
    if (events == 0)
        return arrows;
    const raft::Event last = book.at(events - 1).event;
    const bool isRoutine = (last.record.marks & raft::mark::kInteresting) == 0;
    // A snapshot leaves with an ordinary heartbeat, or in answer to a refusal.
    for (const raft::InFlight& flight : last.sent) {
        if ((!last.message && (!isRoutine || !flight.message->isBeat())) ||
            flight.message->kind() == raft::MessageKind::installSnapshot)
            arrows.push_back(arrowUnderWay(flight, cluster));
    }
    // If only a stopped server is sent a command at once, the command would seem to have failed.
    if ((last.record.marks & raft::mark::kClient) != 0 && isOnlyLostForNow(arrows, cluster))
        return {};
    // A snapshot would lie on the same line as the refusal that it answers.
    if (last.message && last.message->message->isDenial() && !arrows.empty())
        return arrows;
    addEarlierTimeouts(cluster, history, book, arrows);
    const bool isFault = (last.record.marks & (raft::mark::kStop | raft::mark::kCut)) != 0;
    if (isFault)
        addMessagesAtFault(last, cluster, arrows);
    if ((last.record.marks & raft::mark::kStart) != 0)
        addSnapshotsFor(last.record.server, cluster, arrows);
    addEarlierDrops(last, book, arrows);
    if (isFault) {
        addOtherRequests(cluster, arrows);
        dropCrossesOnOtherArrows(arrows);
    }
    if (isRoutine || !last.message)
        return arrows;
    // The reply that makes a leader go on with a change of members is about something else.
    if ((last.record.marks & raft::mark::kCommit) == 0 && last.message->message->isReply() &&
        last.reason(raft::Reason::configurationAppended)) {
        for (const raft::InFlight& flight : last.sent)
            arrows.push_back(arrowUnderWay(flight, cluster));
        return arrows;
    }
    arrows.push_back({*last.message, last.loss != raft::LossReason::none});
    addEarlierDeletions(last, history, book, arrows);
    addEarlierCatchUps(last, history, book, arrows);
    addVotesForStopped(last, cluster, arrows);
    // A refusal or a lost answer is the news, and would lie on the same line as its request.
    for (const raft::InFlight& answer : last.sent) {
        const bool isLost = answer.message->isReply() && answer.fate != raft::LossReason::none;
        if ((answer.message->isDenial() || isLost) && (last.record.marks & raft::mark::kStepDown) == 0)
            arrows.back() = arrowUnderWay(answer, cluster);
    }
    if (last.record.kind == raft::EventKind::deliver)
        addOtherCopies(last, cluster, history, book, arrows);
    addOtherAnswers(last, cluster, history, book, arrows);
    return arrows;
}

/// Whether a message arrives in the known future of the run.
static bool arrivesLater(const raft::InFlight& flight, raft::EventIndex now, const raft::BranchHistory& history) {
    for (raft::EventIndex event = now; event < std::min(history.known(), now + kMostEventsSearched); ++event) {
        const raft::EventRecord record = history.record(event);
        if (record.kind == raft::EventKind::deliver && record.cause == flight.cause &&
            record.server == flight.message->to)
            return true;
    }
    return false;
}

/// Entries that a crashed leader has left waiting at a paused server would otherwise seem lost, and then come back.
static void addWaitingEntries(const raft::Cluster& cluster, std::vector<FigureArrow>& arrows) {
    const auto consider = [&](const raft::InFlight& flight) {
        const raft::Host* sender = cluster.findHost(flight.message->from);
        if (sender && sender->stopped && flight.message->kind() == raft::MessageKind::appendEntries &&
            !flight.message->isBeat())
            arrows.push_back({flight, false});
    };
    for (const raft::Host& host : cluster.hosts())
        std::for_each(host.inbox.begin(), host.inbox.end(), consider);
    for (const raft::InFlight& flight : cluster.inFlight()) {
        if (flight.arrived)
            consider(flight);
    }
}

/// Whether the last event is a fault after which the leader can commit nothing new.
static bool disablesLeader(const raft::Cluster& cluster, const raft::BranchHistory& history) {
    const auto isUseless = [](const raft::Cluster& each) {
        const raft::Host* leader = each.findHost(each.leader());
        return leader && (leader->diskState == raft::DiskState::full ||
                          raft::story::prospectOf(each) == raft::story::Prospect::leaderLacksMajority);
    };
    return isUseless(cluster) && !isUseless(history.stateAfter(cluster.eventCount() - 1));
}

/// The text of such a fault says so if all servers go on hearing that leader.
static void addNextHeartbeats(const raft::Cluster& cluster, std::vector<FigureArrow>& arrows) {
    // The run itself can go on with another action.
    raft::Cluster later = cluster;
    for (raft::EventIndex i = 0; i < kMostEventsSearched && later.nextEventTime() != raft::kNever; ++i) {
        raft::Event event;
        if (later.step(&event).kind != raft::EventKind::heartbeat || event.record.server != cluster.leader())
            continue;
        const auto getsThrough = [&cluster](const raft::InFlight& each) {
            const raft::Host* receiver = cluster.findHost(each.message->to);
            return each.fate == raft::LossReason::none && receiver && receiver->isActive();
        };
        if (!std::ranges::all_of(event.sent, getsThrough))
            return;
        for (const raft::InFlight& flight : event.sent)
            arrows.push_back({flight});
        return;
    }
}

/// A message that somebody has delayed would seem to be gone until it arrives.
static void addDelayedMessages(const Frame& frame, std::vector<FigureArrow>& arrows) {
    for (const std::uint64_t id : frame.delayed) {
        const auto isDrawn = [id](const FigureArrow& each) { return each.message.id == id; };
        if (const raft::InFlight* flight = frame.cluster.findMessage(id);
            flight && std::ranges::none_of(arrows, isDrawn))
            arrows.push_back({*flight});
    }
}

/// Whether a message waits at a server that is paused, or has only just gone on.
static bool isQueued(const raft::InFlight& flight, const raft::Cluster& cluster) {
    const raft::InFlight* now = cluster.findMessage(flight.id);
    const raft::Host* receiver = cluster.findHost(flight.message->to);
    return (now && now->arrived) ||
           (receiver && std::ranges::contains(receiver->inbox, flight.id, &raft::InFlight::id));
}

/// A head would say that a message has been read, although it waits, is delayed, or is about to be dropped.
static void markPending(const Frame& frame, const raft::BranchHistory& history, EventBook& book,
                        std::vector<FigureArrow>& arrows) {
    std::vector<std::uint64_t> heldUp = frame.delayed;
    const raft::EventIndex now = frame.cluster.eventCount();
    const raft::EventIndex end = std::min(history.known(), now + kMostEventsSearched);
    for (raft::EventIndex event = now; event < end; ++event) {
        if (const raft::PlacedAction* placed = history.actionAt(event);
            placed && placed->action.is<raft::action::Drop>() && book.at(event).event.message)
            heldUp.push_back(book.at(event).event.message->id);
    }
    for (FigureArrow& each : arrows)
        each.isPending =
            (std::ranges::contains(heldUp, each.message.id) && frame.cluster.findMessage(each.message.id)) ||
            isQueued(each.message, frame.cluster);
}

/// That a stopped server misses what a leader sends again is no news. Its cross would compete with the one that is.
static void dropRepeatsToStopped(const raft::Cluster& cluster, std::vector<FigureArrow>& arrows) {
    if (std::ranges::all_of(arrows, &FigureArrow::isLost))
        return;
    std::erase_if(arrows, [&cluster](const FigureArrow& each) {
        const raft::Host* receiver = cluster.findHost(each.message.message->to);
        return each.isLost && receiver && receiver->stopped;
    });
}

void addArrows(Frame& frame, Arrows which, const raft::BranchHistory& history, EventBook& book) {
    std::vector<FigureArrow> wanted;
    for (const raft::InFlight& flight : frame.cluster.inFlight()) {
        if (which == Arrows::allUnderWay || (which == Arrows::withoutHeartbeats && !flight.message->isBeat()))
            wanted.push_back(arrowUnderWay(flight, frame.cluster));
    }
    std::stable_partition(wanted.begin(), wanted.end(),
                          [](const FigureArrow& each) { return !each.message.message->isBeat(); });
    // When an election is decided, the votes that have counted matter more than those that come too late.
    if ((wanted.empty() && which != Arrows::none) || (which == Arrows::withoutHeartbeats && frame.victory.winner != 0))
        wanted = arrowsOfLastEvent(frame.cluster, history, book);
    const raft::EventIndex events = frame.cluster.eventCount();
    if (const raft::ServerId leader = events > 0 ? leaderActedOn(book.at(events - 1).event) : 0;
        which == Arrows::ofLastEvent && frame.cluster.findHost(leader))
        addCopiesUnderWay(leader, frame.cluster.server(leader).persistent.log.lastIndex(), frame.cluster, wanted);
    if (which == Arrows::ofLastEvent && events > 0 && history.actionAt(events - 1)) {
        addWaitingEntries(frame.cluster, wanted);
        if (frame.options.isOfStory && wanted.empty() && disablesLeader(frame.cluster, history))
            addNextHeartbeats(frame.cluster, wanted);
    }
    // An author blocks messages only to set up what the caption describes.
    std::erase_if(wanted, [which](const FigureArrow& each) {
        return which == Arrows::withoutHeartbeats && each.isLost && each.message.fate != raft::LossReason::cut;
    });
    // Its receiver is back in time, or the link heals. So neither a cross nor an arrow would be true.
    std::erase_if(wanted, [&](const FigureArrow& each) {
        return which == Arrows::ofLastEvent && each.isLost && arrivesLater(each.message, events, history);
    });
    std::set<std::pair<raft::ServerId, raft::ServerId>> ways;
    std::erase_if(wanted, [&ways](const FigureArrow& each) {
        return !ways.emplace(each.message.message->from, each.message.message->to).second;
    });
    const raft::PlacedAction* last = events > 0 ? history.actionAt(events - 1) : nullptr;
    if (which == Arrows::ofLastEvent && last && last->action.is<raft::action::Duplicate>() && wanted.size() == 1)
        wanted.push_back(FigureArrow(wanted.front()));
    if (which == Arrows::ofLastEvent)
        addDelayedMessages(frame, wanted);
    if (frame.options.isOfStory && events > 0 && history.record(events - 1).kind == raft::EventKind::heartbeat)
        dropRepeatsToStopped(frame.cluster, wanted);
    if (frame.options.isOfStory)
        markPending(frame, history, book, wanted);
    frame.arrows = std::move(wanted);
    frame.losses.clear();
}

} // namespace scene
