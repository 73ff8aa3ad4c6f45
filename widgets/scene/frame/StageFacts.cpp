// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/StageFacts.h"

#include "raftcore/simulation/Parting.h"
#include "raftcore/story/LogValues.h"
#include "widgets/scene/frame/Details.h"
#include "widgets/scene/frame/Revealing.h"

#include <algorithm>
#include <tuple>

// Reads what the stage shows from a cluster. Nothing here knows positions or colours.

namespace scene {

namespace {

Answer voteOf(const raft::ServerSet& granted, const raft::ServerSet& denied, raft::ServerId voter) {
    if (granted.contains(voter))
        return Answer::granted;
    return denied.contains(voter) ? Answer::denied : Answer::none;
}

std::vector<VoteFact> votesOf(const raft::ServerState& state, const Frame::Victory& victory) {
    std::vector<VoteFact> votes;
    const bool hasWon = victory.winner == state.id;
    if (state.role != raft::Role::candidate && state.role != raft::Role::preCandidate && !hasWon)
        return votes;
    for (const raft::ServerId voter : state.configuration.allVoters())
        votes.push_back({voter, hasWon ? voteOf(victory.granted, victory.denied, voter)
                                       : voteOf(state.votesGranted, state.votesDenied, voter)});
    return votes;
}

/// A still draws the answers that are on their way like those that have arrived. So a refused candidate counts them
/// too, unless that would make it a winner.
void countDrawnVotes(const Frame& frame, const raft::ServerState& candidate, std::vector<VoteFact>& votes) {
    if (!frame.arrows || !frame.options.isOfStory || candidate.role != raft::Role::candidate ||
        candidate.votesDenied.empty())
        return;
    raft::ServerSet granted = candidate.votesGranted;
    raft::ServerSet denied;
    for (const FigureArrow& arrow : *frame.arrows) {
        const raft::Message& vote = *arrow.message.message;
        if (!arrow.isLost && vote.kind() == raft::MessageKind::requestVoteReply && vote.to == candidate.id &&
            vote.term == candidate.persistent.currentTerm)
            (vote.isDenial() ? denied : granted).insert(vote.from);
    }
    if (candidate.configuration.isMajority(granted))
        return;
    for (VoteFact& each : votes)
        each.answer = granted.contains(each.voter)  ? Answer::granted
                      : denied.contains(each.voter) ? Answer::denied
                                                    : each.answer;
}

void readTimer(const raft::Host& host, const raft::Timing& timing, raft::Time time, ServerFact& fact) {
    if (host.stopped)
        return;
    if (fact.role == RoleFact::leader) {
        fact.timer = TimerKind::leading;
    } else if (timing.electionTimers == raft::TimerMode::manual) {
        fact.timer = TimerKind::manual;
    } else if (host.electionTimer.isSet() && !host.server.state().configuration.learners.contains(host.id())) {
        fact.timer = TimerKind::running;
        const raft::Time whole = std::max(timing.electionTimeout.high, host.electionTimer.time - host.electionStarted);
        const raft::Time left = host.electionTimer.time - time;
        if (whole > 0)
            fact.timerLeft = std::clamp(static_cast<double>(left) / static_cast<double>(whole), 0.0, 1.0);
    }
}

void readTail(const raft::Host& host, const Frame& frame, ServerFact& fact) {
    const raft::ServerState& state = host.server.state();
    const raft::Log log = host.compactedLog();
    const raft::Index last = log.lastIndex();
    const raft::Index base = log.baseIndex();
    const raft::Index first = last > base + kMostTailEntries ? last - kMostTailEntries + 1 : base + 1;
    fact.hasMore = first > base + 1;
    fact.snapshotIndex = base;
    fact.snapshotTerm = log.baseTerm();
    for (raft::Index index = first; index <= last; ++index)
        fact.tail.push_back(shownEntry(frame, state, index));
}

/// The longest write time on a slow disk; 0 if the disk is not slow.
raft::Time slowWrite(const raft::Cluster& cluster, const raft::Host& host) {
    return host.diskState == raft::DiskState::slow ? cluster.timing().diskWrite.high + host.slowDisk.high : 0;
}

/// The first keys with their values, few and short enough to read at a glance.
std::string keysOf(const raft::Store& store) {
    constexpr std::size_t kMost = 3;
    constexpr std::size_t kLetters = 8;
    std::string text;
    std::size_t count = 0;
    store.keys().forEach([&](const std::string& key, const std::string& value) {
        if (++count <= kMost)
            text +=
                (text.empty() ? "" : ", ") + raft::shortened(key, kLetters) + "=" + raft::shortened(value, kLetters);
    });
    return text.empty() ? "–" : count > kMost ? text + ", …" : text;
}

/// A server applies in an event of its own, at the time of the commit. A recording stops between the two, and would
/// show the old value under a text about the new one.
raft::Store shownStore(const raft::Host& host, const Frame& frame) {
    raft::Store store = host.store;
    const raft::ServerState& state = host.server.state();
    const bool isDue = frame.options.isRecording && !host.paused && host.apply.time <= frame.cluster.now();
    const raft::Index covered = state.persistent.snapshotIndex();
    if (isDue && state.lastApplied < covered && !host.isGuest())
        store = raft::Store::fromBytes(state.persistent.snapshot->data);
    for (raft::Index index = std::max(state.lastApplied, covered) + 1;
         isDue && index <= state.commitIndex && state.persistent.log.has(index); ++index) {
        if (const raft::Command* command = state.persistent.log.at(index).command())
            store.apply(*command, index);
    }
    return store;
}

void readBlockades(const raft::Network& network, ServerFact& fact) {
    for (const raft::Blockade& blockade : network.blockades()) {
        const bool isOut = blockade.from == fact.id && blockade.to == 0;
        const bool isIn = blockade.to == fact.id && blockade.from == 0;
        if (!isOut && !isIn)
            continue;
        const std::string kind = blockade.message ? raft::messageKindName(*blockade.message) : "";
        const bool isFirst = !fact.blockedOut && !fact.blockedIn;
        fact.blockedKind = isFirst || fact.blockedKind == kind ? kind : "";
        fact.blockedOut = fact.blockedOut || isOut;
        fact.blockedIn = fact.blockedIn || isIn;
    }
}

bool isVoteShown(const Frame& frame, const raft::Host& host) {
    const raft::ServerState& state = host.server.state();
    const raft::ServerId votedFor = state.persistent.votedFor;
    const raft::Host* chosen = frame.cluster.findHost(votedFor);
    // A vote for a candidate that has crashed is spent all the same.
    const auto isWastedVote = [&](const raft::InFlight& each) {
        return each.message->kind() == raft::MessageKind::requestVoteReply && each.message->to == votedFor;
    };
    const auto& flights = frame.cluster.inFlight();
    const bool isUndecided =
        chosen && state.leader == 0 &&
        (chosen->server.state().role == raft::Role::candidate ||
         (frame.options.isRecording && chosen->stopped && std::any_of(flights.begin(), flights.end(), isWastedVote)));
    // That vote is why a late candidate gets none. After a restart, it must not seem lost until such a one asks.
    const auto mayAskForVote = [&state](const raft::Host& each) {
        const raft::ServerState& other = each.server.state();
        const bool isAsking =
            other.role == raft::Role::candidate && other.persistent.currentTerm == state.persistent.currentTerm;
        const bool mayAsk = state.leader == 0 && other.persistent.currentTerm + 1 == state.persistent.currentTerm;
        return !each.stopped && (isAsking || mayAsk);
    };
    const bool isContested = frame.options.isRecording && state.role == raft::Role::follower && votedFor != host.id() &&
                             std::any_of(frame.cluster.hosts().begin(), frame.cluster.hosts().end(), mayAskForVote);
    // Beside a text that names the winner's voters, a vote that is still on its way would seem to be forgotten.
    const bool isUncounted =
        frame.options.isOfStory && votedFor == frame.victory.winner && !frame.victory.granted.contains(host.id());
    // A vote of an earlier term would be taken for one against the winner.
    const bool isOfVictory =
        frame.victory.winner != 0 &&
        frame.cluster.server(frame.victory.winner).persistent.currentTerm == state.persistent.currentTerm;
    // Such a vote has to be seen before it is forgotten.
    const bool isAtRisk =
        frame.options.isOfStory && votedFor != host.id() && host.server.defects().has(raft::Defect::forgetVote);
    return ((isUndecided || isContested || isOfVictory) && !isUncounted) || isAtRisk || wantedDetails(frame).votes;
}

ServerFact serverFact(const Frame& frame, const Members& members, const raft::Host& host, raft::Time time) {
    const raft::ServerState& state = host.server.state();
    ServerFact fact;
    fact.id = host.id();
    fact.name = frame.cluster.nameOf(host.id());
    fact.role = state.role;
    fact.health = healthOf(host);
    fact.membership = members.of(host);
    fact.term = state.persistent.currentTerm;
    fact.isRoleKnown = host.knows(raft::part::kRole);
    fact.isTermKnown = host.knows(raft::part::kCurrentTerm);
    fact.votedFor = state.persistent.votedFor;
    if (fact.votedFor != 0)
        fact.votedForName = frame.cluster.nameOf(fact.votedFor);
    fact.isVoteShown = isVoteShown(frame, host);
    fact.votes = votesOf(state, frame.victory);
    countDrawnVotes(frame, state, fact.votes);
    fact.hasNumberedMarks = !frame.options.presentation;
    fact.hasNumberedWitnesses = fact.hasNumberedMarks && !frame.options.isRecording;
    readTimer(host, frame.cluster.timing(), time, fact);
    // An audience would take the dots of such a timer for the dashes of a candidate.
    if (frame.options.presentation && fact.timer == TimerKind::manual)
        fact.timer = TimerKind::none;
    readTail(host, frame, fact);
    fact.clockSpeed = host.clock.speed();
    // In the window, a badge is a condition that the user can end.
    fact.clockJump = frame.options.presentation || frame.options.isRecording ? host.clock.jumped() : 0;
    fact.priority = frame.cluster.options().electionPriority ? host.server.priority() : 0;
    fact.disk = {host.diskState == raft::DiskState::full, slowWrite(frame.cluster, host)};
    if ((frame.options.showKeys || frame.options.lesson.showsValues) && !host.stopped)
        fact.keys = keysOf(shownStore(host, frame));
    else if (frame.options.showsData && !frame.options.hasRows() && !frame.options.hasRoles())
        fact.data = latestValueOf(host, frame.cluster.committed());
    fact.differs = frame.differing.contains(host.id());
    for (std::size_t i = 0; i < frame.witnesses.size(); ++i) {
        if (frame.witnesses[i].server == host.id())
            fact.witnesses.push_back(i + 1);
    }
    // Rows say in words what is blocked. Only a user who can click the badge needs it as well.
    if (!frame.options.hasRows() || !(frame.options.presentation || frame.options.isRecording))
        readBlockades(frame.cluster.network(), fact);
    return fact;
}

ClientFact clientFact(const raft::Cluster& cluster, const raft::Client& client) {
    const std::string command = client.request == 0 ? std::string() : cluster.requestAt(client.request).command->text();
    return {client.id, cluster.nameOf(raft::clientParty(client.id)), client.session, command, client.attempts};
}

void readMessages(const Frame& frame, raft::Time time, StageFacts& facts) {
    facts.hasArrows = frame.arrows.has_value();
    const auto add = [&](const raft::InFlight& flight, raft::Time at) -> MessageFact& {
        MessageFact& fact = facts.messages.emplace_back(messageFact(flight, at));
        fact.isDelayed = std::ranges::contains(frame.delayed, flight.id);
        return fact;
    };
    if (facts.hasArrows) {
        for (const FigureArrow& arrow : *frame.arrows) {
            MessageFact& fact = add(arrow.message, arrow.message.since);
            fact.isLost = arrow.isLost;
            fact.isPending = arrow.isPending;
            if (fact.isDelayed)
                fact.part = fact.isPending ? 0 : 1;
        }
        return;
    }
    const auto isShown = [&frame](const raft::InFlight& flight) {
        return !std::binary_search(frame.unseen.begin(), frame.unseen.end(), flight.id) &&
               (!frame.options.hideHeartbeats || !flight.message->isBeat());
    };
    for (const raft::InFlight& flight : frame.cluster.inFlight()) {
        if (!isShown(flight))
            continue;
        MessageFact& fact = add(flight, time);
        // In a recording, nobody can ask why a blocked message does not arrive.
        fact.isLost = frame.options.isRecording && flight.fate == raft::LossReason::blocked;
        if (frame.towardsLoss > 0 && isLostAtOnce(flight))
            fact.towardsLoss = frame.towardsLoss;
        // It has waited at a paused server since before the cut, and must not be drawn as lost there.
        if (flight.arrived && frame.cluster.network().isCut(fact.from, fact.to))
            std::tie(fact.part, fact.queued) = std::pair(1.0, 1U);
    }
    for (const raft::Host& host : frame.cluster.hosts()) {
        std::uint32_t place = 0;
        for (const raft::InFlight& flight : host.inbox) {
            if (!isShown(flight))
                continue;
            facts.messages.push_back(messageFact(flight, time));
            facts.messages.back().part = 1;
            facts.messages.back().queued = ++place;
        }
    }
    std::sort(facts.messages.begin(), facts.messages.end(),
              [](const MessageFact& a, const MessageFact& b) { return a.id < b.id; });
}

/// Whether some kind of message is blocked on this link alone. Wider blocks are shown at a server or for the whole
/// cluster.
bool isBlocked(const raft::Network& network, raft::ServerId from, raft::ServerId to) {
    const auto& all = network.blockades();
    return std::any_of(all.begin(), all.end(),
                       [&](const raft::Blockade& blockade) { return blockade.from == from && blockade.to == to; });
}

void readLosses(const Frame& frame, StageFacts& facts) {
    for (const Loss& loss : frame.losses) {
        // The cross on a cut or blocked link says enough.
        const raft::Message& message = *loss.message.message;
        const bool isCut =
            loss.reason == raft::LossReason::cut ||
            (loss.reason == raft::LossReason::blocked && isBlocked(frame.cluster.network(), message.from, message.to));
        if (isCut || loss.age >= kLossFades || (frame.options.hideHeartbeats && message.isBeat()))
            continue;
        const double faded = frame.options.reducedMotion ? 0 : std::clamp(loss.age / kLossFades, 0.0, 1.0);
        facts.losses.push_back({messageFact(loss.message, loss.when), faded});
    }
}

/// The configuration that defines majorities among these servers. Their leader has the latest log among them, and so
/// knows the latest change; a server without any configuration knows nothing.
const raft::Configuration& decidingConfiguration(const raft::Cluster& cluster,
                                                 const std::vector<raft::ServerId>& servers) {
    const auto rank = [&cluster](raft::ServerId id) {
        const raft::Host& host = *cluster.findHost(id);
        const raft::ServerState& state = host.server.state();
        const raft::Log& log = state.persistent.log;
        return std::tuple(!state.configuration.voters.empty(), host.isActive(), log.lastTerm(), log.lastIndex(),
                          state.persistent.currentTerm);
    };
    const auto latest = std::max_element(servers.begin(), servers.end(),
                                         [&rank](raft::ServerId a, raft::ServerId b) { return rank(a) < rank(b); });
    return cluster.server(*latest).configuration;
}

SideFact sideFact(const raft::Cluster& cluster, const std::vector<raft::ServerId>& servers) {
    const raft::Configuration& members = decidingConfiguration(cluster, servers);
    SideFact side{servers};
    raft::ServerSet all;
    raft::ServerSet running;
    for (const raft::ServerId id : servers) {
        all.insert(id);
        if (cluster.findHost(id)->isActive())
            running.insert(id);
    }
    side.voters = all.intersection(members.voters).size();
    side.running = running.intersection(members.voters).size();
    side.all = members.voters.size();
    side.outgoing = all.intersection(members.outgoing).size();
    side.allOutgoing = members.outgoing.size();
    side.decides = members.isMajority(running);
    side.couldDecide = members.isMajority(all);
    return side;
}

void readSides(const raft::Cluster& cluster, StageFacts& facts) {
    if (!cluster.network().hasCuts())
        return;
    const raft::Sides sides = raft::sidesOf(cluster.network(), cluster.servers());
    if (sides.size() < 2)
        return;
    for (const auto& side : sides)
        facts.sides.push_back(sideFact(cluster, side));
    std::stable_sort(facts.sides.begin(), facts.sides.end(), [](const SideFact& a, const SideFact& b) {
        return a.couldDecide != b.couldDecide ? a.couldDecide : a.servers.size() > b.servers.size();
    });
}

void readCommitted(const raft::Cluster& cluster, StageFacts& facts) {
    const raft::Log& committed = cluster.committed();
    const raft::Index last = committed.lastIndex();
    const raft::Index count = std::min<raft::Index>(kMostTailEntries, last - committed.baseIndex());
    for (raft::Index index = last - count + 1; index <= last; ++index)
        facts.committed.push_back(
            {entryFact(cluster, index, committed.at(index), EntryState::known), shortCommand(committed.at(index))});
}

ClientKnows whatClientKnows(const raft::Cluster& cluster, std::uint64_t request) {
    if (request == 0 || request > cluster.requests().size())
        return ClientKnows::nothing;
    switch (cluster.requestAt(request).status) {
    case raft::RequestStatus::waiting:
        return ClientKnows::noAnswer;
    case raft::RequestStatus::unknown:
        return ClientKnows::unclear;
    case raft::RequestStatus::answered:
    case raft::RequestStatus::refused:
        break;
    }
    return ClientKnows::otherwise;
}

void readBlocked(const raft::Network& network, StageFacts& facts) {
    for (const raft::Blockade& blockade : network.blockades()) {
        if (blockade.from == 0 && blockade.to == 0)
            facts.blocked.emplace_back(blockade.message ? raft::messageKindName(*blockade.message) : "");
    }
}

WayFact wayFact(const raft::Cluster& cluster, raft::ServerId from, raft::ServerId to) {
    WayFact way;
    way.cut = cluster.network().isCut(from, to);
    way.blocked = isBlocked(cluster.network(), from, to);
    if (const raft::LinkTiming* own = cluster.network().ownTiming(from, to)) {
        const raft::LinkTiming& common = cluster.timing().link;
        way.latency = own->latency != common.latency ? own->latency.high : 0;
        way.loss = own->loss != common.loss ? own->loss : 0;
    }
    return way;
}

void readLinks(const raft::Cluster& cluster, StageFacts& facts) {
    const raft::Network& network = cluster.network();
    if (!network.hasCuts() && network.blockades().empty() && network.ownTimings().empty())
        return;
    for (const ServerFact& low : facts.servers) {
        for (const ServerFact& high : facts.servers) {
            if (low.id >= high.id)
                continue;
            const LinkFact link{low.id, high.id, wayFact(cluster, low.id, high.id), wayFact(cluster, high.id, low.id)};
            if (link.up.remarkable() || link.down.remarkable())
                facts.links.push_back(link);
        }
    }
}

bool isJoint(const raft::Host* host) {
    return host != nullptr && !host->stopped && !host->server.state().configuration.outgoing.empty();
}

/// Picks whose joint configuration to show: the selected server's if it leads or campaigns, else the leader's; without
/// a leader, a candidate's, else the selected server's.
const raft::Host* jointHost(const Frame& frame) {
    const raft::Cluster& cluster = frame.cluster;
    const bool isChosen = frame.selected && frame.selected->subject == Subject::server;
    const raft::Host* chosen = isChosen ? cluster.findHost(frame.selected->server) : nullptr;
    const auto acts = [](const raft::Host& host) { return host.server.state().role != raft::Role::follower; };
    if (isJoint(chosen) && acts(*chosen))
        return chosen;
    if (const raft::ServerId leader = cluster.leader(); leader != 0)
        return isJoint(cluster.findHost(leader)) ? cluster.findHost(leader) : nullptr;
    for (const raft::Host& host : cluster.hosts()) {
        // A removed server can campaign with a joint configuration that the others have long left.
        const auto isLater = [&host](const raft::Host& other) {
            const raft::ServerState& state = other.server.state();
            return state.configurationIndex > host.server.state().configurationIndex &&
                   state.configurationIndex <= other.server.state().commitIndex;
        };
        if (isJoint(&host) && acts(host) && std::none_of(cluster.hosts().begin(), cluster.hosts().end(), isLater))
            return &host;
    }
    return isJoint(chosen) ? chosen : nullptr;
}

/// The entry that a leader is working to commit: the first uncommitted one of its own term, else the last in its log.
raft::Index entryInProgress(const raft::ServerState& state) {
    const raft::Log& log = state.persistent.log;
    for (raft::Index index = std::max(state.commitIndex, log.baseIndex()) + 1; index <= log.lastIndex(); ++index) {
        if (log.termAt(index) == state.persistent.currentTerm)
            return index;
    }
    return log.lastIndex();
}

Answer answerOf(const raft::ServerState& state, const JointFact& joint, raft::ServerId voter) {
    if (joint.counted == Counted::votes)
        return voteOf(state.votesGranted, state.votesDenied, voter);
    if (joint.counted != Counted::entry)
        return Answer::none;
    const raft::Progress* peer = state.progressOf(voter);
    const raft::Index held = voter == state.id ? state.durableIndex : peer != nullptr ? peer->matchIndex : 0;
    return held >= joint.index ? Answer::granted : Answer::none;
}

void readJoint(const Frame& frame, StageFacts& facts) {
    const raft::Host* host = jointHost(frame);
    if (host == nullptr)
        return;
    const raft::ServerState& state = host->server.state();
    JointFact joint;
    joint.server = state.id;
    if (state.role == raft::Role::leader) {
        joint.counted = Counted::entry;
        // Beside the news of a commit, the count of the next entry would be taken for the one that was enough.
        // The entry that adds a learner was committed before the joint configuration began.
        const raft::Log& log = state.persistent.log;
        const bool isOfLearner = state.commitIndex < state.configurationIndex && log.has(state.commitIndex) &&
                                 log.at(state.commitIndex).configuration();
        const bool hasCommitted = frame.committer == state.id && !isOfLearner;
        joint.index = hasCommitted ? state.commitIndex : entryInProgress(state);
    } else if (state.role != raft::Role::follower) {
        joint.counted = Counted::votes;
    }
    for (const raft::ServerId voter : state.configuration.outgoing)
        joint.old.push_back({voter, answerOf(state, joint, voter)});
    for (const raft::ServerId voter : state.configuration.voters)
        joint.next.push_back({voter, answerOf(state, joint, voter)});
    facts.joint = std::move(joint);
}

} // namespace

Health healthOf(const raft::Host& host) {
    return host.stopped ? Health::stopped : host.paused ? Health::paused : Health::running;
}

const ServerFact* StageFacts::find(raft::ServerId id) const { return withServerId(servers, id); }

std::size_t StageFacts::sideOf(raft::ServerId id) const {
    for (std::size_t i = 0; i < sides.size(); ++i) {
        if (std::binary_search(sides[i].servers.begin(), sides[i].servers.end(), id))
            return i;
    }
    return 0;
}

EntryFact entryFact(const raft::Cluster& cluster, raft::Index index, const raft::Entry& entry, EntryState state) {
    EntryFact fact = entryFact(index, entry, state);
    // Somebody else's log may only have left the command out.
    fact.isNoOp = entry.kind() == raft::EntryKind::noOp && !cluster.hasGuests();
    // This must not depend on later entries. If an entry changed its name, the log would seem to be rewritten.
    const auto hasSameVoters = [&](const raft::Host& host) {
        const raft::Log& log = host.server.state().persistent.log;
        if (!log.has(index) || log.termAt(index) != entry.term)
            return false;
        for (raft::Index earlier = index - 1; log.has(earlier); --earlier) {
            if (const raft::Configuration* before = log.at(earlier).configuration())
                return before->outgoing.empty() && before->voters == entry.configuration()->voters;
        }
        return true;
    };
    fact.addsLearner = fact.isConfiguration && !fact.isJoint && !entry.configuration()->learners.empty() &&
                       std::any_of(cluster.hosts().begin(), cluster.hosts().end(), hasSameVoters);
    return fact;
}

std::vector<LostFact> lostFacts(const Frame& frame) {
    std::vector<LostFact> facts;
    for (const raft::LostEntry& lost : frame.lost) {
        const EntryFact entry{lost.index, lost.entry.term, EntryState::lost, lost.entry.configuration() != nullptr};
        const raft::Host* host = frame.cluster.findHost(lost.server);
        const bool hasSameCommand =
            host && host->server.state().persistent.log.has(lost.index) &&
            shortCommand(host->server.state().persistent.log.at(lost.index)) == shortCommand(lost.entry);
        facts.push_back({lost.server,
                         {entry, shortCommand(lost.entry)},
                         whatClientKnows(frame.cluster, lost.request),
                         hasSameCommand});
    }
    return facts;
}

EntryState entryState(const raft::ServerState& server, const raft::Log& committed, raft::Index index) {
    if (index <= server.lastApplied)
        return EntryState::applied;
    if (index <= server.commitIndex)
        return EntryState::known;
    // Entries of the same index and term are the same, and so are those before them (Log Matching). Of a snapshot
    // that a run begins with, only the last term is known.
    const raft::Log& log = server.persistent.log;
    const raft::Index known = std::max(index, committed.baseIndex());
    const bool isSafe =
        known <= std::min(committed.lastIndex(), log.lastIndex()) && committed.termAt(known) == log.termAt(known);
    return isSafe ? EntryState::committed : EntryState::uncommitted;
}

EntryState entryState(const raft::ServerState& server, const raft::Cluster& cluster, raft::Index index) {
    const EntryState state = entryState(server, cluster.committed(), index);
    if (state != EntryState::uncommitted || index > cluster.committed().lastIndex())
        return state;
    const auto hasCommittedIt = [&](const raft::Host& host) {
        const raft::ServerState& other = host.server.state();
        return index <= other.commitIndex && other.persistent.log.has(index) &&
               other.persistent.log.termAt(index) == server.persistent.log.termAt(index);
    };
    return std::any_of(cluster.hosts().begin(), cluster.hosts().end(), hasCommittedIt) ? EntryState::committed : state;
}

static EntryState shownState(const Frame& frame, const raft::ServerState& server, raft::Index index) {
    const EntryState state = entryState(server, frame.cluster, index);
    // A log that fades at a crash looks like one that is lost. It fades at the restart instead.
    if (const auto last = frame.lastCommitIndexes.find(server.id);
        state == EntryState::committed && last != frame.lastCommitIndexes.end() && index <= last->second)
        return EntryState::known;
    return state == EntryState::applied && !frame.options.showsApplied ? EntryState::known : state;
}

static bool isUnwritten(const raft::Host& host, raft::Index index) {
    const raft::Log& stored = host.durable().log;
    const bool isStored =
        index <= stored.baseIndex() ||
        (stored.has(index) && stored.termAt(index) == host.server.state().persistent.log.termAt(index));
    // On a sound disk, the sign would flicker at every entry.
    return !isStored && host.diskState != raft::DiskState::ok;
}

EntryFact shownEntry(const Frame& frame, const raft::ServerState& server, raft::Index index) {
    const raft::Log& log = server.persistent.log;
    EntryFact fact = entryFact(frame.cluster, index, log.at(index), shownState(frame, server, index));
    const raft::Host* host = frame.options.isOfStory ? frame.cluster.findHost(server.id) : nullptr;
    if (host && isUnwritten(*host, index))
        fact.sign = EntrySign::unwritten;
    // Its new value would be read as the latest one.
    else if (host && fact.state != EntryState::uncommitted && raft::isFailedSwap(log, index))
        fact.sign = EntrySign::failedSwap;
    return fact;
}

std::string shortCommand(const raft::Entry& entry) {
    if (!entry.command())
        return {};
    const raft::Command& command = *entry.command();
    switch (command.kind) {
    case raft::CommandKind::set:
        return command.key + "=" + command.value;
    case raft::CommandKind::get:
        return command.key + "?";
    case raft::CommandKind::del:
        return "−" + command.key;
    case raft::CommandKind::compareAndSet:
        return command.key + " " + command.expected.text() + "→" + command.value;
    case raft::CommandKind::openSession:
        return "+";
    case raft::CommandKind::noOp:
    case raft::CommandKind::unnamed:
        break;
    }
    return {};
}

raft::ServerId shownLeader(const Frame& frame) {
    const raft::Host* chosen =
        frame.selected && frame.selected->server != 0 ? frame.cluster.findHost(frame.selected->server) : nullptr;
    const bool leads = chosen != nullptr && !chosen->stopped && chosen->server.state().role == raft::Role::leader;
    return leads ? chosen->id() : frame.cluster.leader();
}

std::vector<DefectFact> defectsIn(const raft::Cluster& cluster) {
    std::vector<DefectFact> found;
    const auto add = [&found](const std::string& server, const raft::Defects& defects, const raft::Defects& known) {
        for (std::size_t i = 0; i < raft::kDefects; ++i) {
            const auto defect = static_cast<raft::Defect>(i);
            if (defects.has(defect) && !known.has(defect))
                found.push_back({server, defect});
        }
    };
    // A rule that is off for all servers is listed once, unless one of them follows it after all.
    const bool isForAll = std::none_of(cluster.hosts().begin(), cluster.hosts().end(),
                                       [](const raft::Host& host) { return host.ownDefects.has_value(); });
    if (isForAll)
        add({}, cluster.defects(), {});
    for (const raft::Host& host : cluster.hosts())
        add(cluster.nameOf(host.id()), host.server.defects(), isForAll ? cluster.defects() : raft::Defects());
    return found;
}

StageFacts factsOf(const Frame& frame) {
    const raft::Cluster& cluster = frame.cluster;
    const raft::Time time = frame.options.reducedMotion ? cluster.now() : frame.time;
    StageFacts facts;
    const Members members(cluster);
    for (const raft::Host& host : cluster.hosts())
        facts.servers.push_back(serverFact(frame, members, host, time));
    for (const raft::Client& client : cluster.clients())
        facts.clients.push_back(clientFact(cluster, client));
    facts.voters =
        static_cast<std::size_t>(std::count_if(facts.servers.begin(), facts.servers.end(),
                                               [](const ServerFact& s) { return s.membership == Membership::voter; }));
    facts.manualTimers = cluster.timing().electionTimers == raft::TimerMode::manual;
    facts.quiet = cluster.isQuiet();
    readMessages(frame, time, facts);
    for (MessageFact& each : facts.messages)
        each.meetsOneWayCut = !each.isClients && isCutOneWay(cluster.network(), each.from, each.to);
    readLosses(frame, facts);
    readLinks(cluster, facts);
    readSides(cluster, facts);
    facts.isAboutLinks = facts.sides.empty() && (frame.healsLinks || cluster.network().hasCuts());
    readCommitted(cluster, facts);
    facts.lost = lostFacts(frame);
    readBlocked(cluster.network(), facts);
    if (frame.options.namesMistakes)
        facts.defects = defectsIn(cluster);
    readJoint(frame, facts);
    if (frame.options.lesson.reveals)
        showOnly(*frame.options.lesson.reveals, cluster, facts);
    if (!frame.options.rowOrder.empty())
        std::stable_sort(facts.servers.begin(), facts.servers.end(), [&frame](const auto& one, const auto& other) {
            return frame.options.isRowAbove(one.id, other.id);
        });
    return facts;
}

std::string latestValueOf(const raft::Host& host, const raft::Log& committed) {
    constexpr raft::Index kMostLookedAt = 20;
    constexpr std::size_t kLetters = 12;
    if (host.stopped || host.store.keys().empty())
        return {};
    const auto written = [](const std::string& key, const std::string& value) {
        return raft::shortened(raft::printable(key), kLetters) + " = " +
               raft::shortened(raft::printable(value), kLetters);
    };
    const raft::ServerState& state = host.server.state();
    for (raft::Index index = state.lastApplied; index > 0 && state.lastApplied - index < kMostLookedAt; --index) {
        // After its snapshot, a server must show the same key as the others, or they would seem to differ.
        const raft::Log& log = state.persistent.log.has(index) ? state.persistent.log : committed;
        const raft::Command* command = log.has(index) ? log.at(index).command() : nullptr;
        if (!command || (command->kind != raft::CommandKind::set && command->kind != raft::CommandKind::compareAndSet))
            continue;
        // It can have failed, or the key can have been deleted since.
        if (const raft::Result now = host.store.read(command->key);
            now.kind == raft::ResultKind::value && now.value.text() == command->value)
            return written(command->key, command->value);
    }
    std::string first;
    host.store.keys().forEach([&](const std::string& key, const std::string& value) {
        if (first.empty())
            first = written(key, value);
    });
    return first;
}

} // namespace scene
