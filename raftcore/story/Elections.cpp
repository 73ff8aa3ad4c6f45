// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Elections.h"

#include "raftcore/check/StepRules.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/story/ActionSteps.h"
#include "raftcore/story/Followers.h"

#include <algorithm>

namespace raft::story {

Elections::Elections(const Cluster& start) : knowsAttempts_(start.eventCount() == 0 || isSettled(start)) {
    for (const Host& host : start.hosts()) {
        const ServerState& state = host.server.state();
        seen(host.id()) = {host.stopped ? Role::follower : state.role, state.persistent.currentTerm,
                           state.votesGranted};
        won_ =
            std::max(won_, state.role == Role::leader ? state.persistent.currentTerm : state.persistent.log.lastTerm());
    }
}

Elections::Seen& Elections::seen(ServerId id) {
    if (seen_.size() <= id)
        seen_.resize(id + 1);
    return seen_[id];
}

void Elections::forgetFailures() { hopeless_ = ignored_ = refused_ = {}; }

static void tellStepDown(const Telling& telling, Term led) {
    const Term term = telling.state().persistent.currentTerm;
    const Host* sender = telling.cluster.findHost(telling.sender());
    const bool isOldRequest =
        sender && telling.event.message->message->kind() == MessageKind::requestVote &&
        (leads(*sender) || (telling.event.message->arrived && sender->server.state().persistent.currentTerm > term));
    const bool isRefused = sender && telling.event.message->message->kind() == MessageKind::appendEntriesReply;
    // The step is about the sender too if that is a candidate.
    ServerSet candidate;
    if (sender && sender->server.state().role == Role::candidate)
        candidate.insert(sender->id());
    if (telling.reason(Reason::quorumLost))
        telling.tellOfHost(StoryKind::stepsDown, kLosesQuorum);
    else if (telling.reason(Reason::leaderRemoved))
        telling.tellOfHost(StoryKind::stepsDown, kIsNoVoter);
    else if (term > led && telling.host->knows(part::kCurrentTerm) && isOldRequest)
        telling.tellOfHost(StoryKind::stepsDown, kHearsOfTermLate, {number(term)});
    else if (term > led && telling.host->knows(part::kCurrentTerm) && sender)
        telling
            .tellOfHost(StoryKind::stepsDown, isRefused ? kRejectsOldLeader : kHearsOfTermFrom,
                        {number(term), telling.cluster.nameOf(sender->id())})
            .servers = serversWith(telling.host->id(), candidate);
    else if (term > led && telling.host->knows(part::kCurrentTerm))
        telling.tellOfHost(StoryKind::stepsDown, kHearsOfTerm, {number(term)});
    else if (telling.host->diskState == DiskState::full)
        telling.tellOfHost(StoryKind::stepsDown, QT_TRANSLATE_NOOP("text", "%1 steps down, because its disk is full."));
    else
        telling.tellOfHost(StoryKind::stepsDown, kStepsDown);
}

/// Adds to the text of a candidate's crash how far its election had got. `votes` are those that it had counted.
static void tellCandidateCrash(const Telling& telling, const ServerSet& votes, Text& crash) {
    const ServerState& candidate = telling.state();
    // A joint configuration has two counts, and a guest's count is not known.
    if (telling.host->isGuest() || !candidate.configuration.outgoing.empty())
        return;
    ServerSet late;
    for (const Host& host : telling.cluster.hosts()) {
        const PersistentState& voter = host.server.state().persistent;
        const auto isVote = [&](const InFlight& each) {
            return each.message->kind() == MessageKind::requestVoteReply && each.message->from == host.id() &&
                   each.message->to == candidate.id && each.fate == LossReason::none;
        };
        // A vote that was lost would not have come at any time.
        const bool isComing = !host.held.empty() || std::ranges::any_of(telling.cluster.inFlight(), isVote);
        if (voter.votedFor == candidate.id && voter.currentTerm == candidate.persistent.currentTerm &&
            !votes.contains(host.id()) && isComing)
            late.insert(host.id());
    }
    std::vector<Text> asides;
    asides.push_back(
        {kWasCandidate, {telling.name(), number(votes.size()), number(candidate.configuration.votesNeeded())}});
    if (!late.empty())
        asides.push_back(
            counted(late.size(), kVoteComesTooLate, kVotesComeTooLate, {serverNames(late, telling.cluster)}));
    crash.next.insert(crash.next.begin(), asides.begin(), asides.end());
}

/// That is what a pre-vote is for. A server that lacks entries has its step when it has caught up.
static void tellQuietReturn(const Telling& telling) {
    const ServerId leader = knownLeader(telling.cluster);
    if (leader != 0 && telling.sender() == leader && telling.state().leader == leader && telling.isSound &&
        !telling.reason(Reason::entriesAppended) &&
        telling.state().persistent.log.hash() == telling.cluster.server(leader).persistent.log.hash())
        telling.tellOfHost(StoryKind::caughtUp, kRejoinsQuietly, {telling.cluster.nameOf(leader)});
}

/// A request for a vote can outlive its candidate.
static void tellVoteForStopped(const Telling& telling) {
    const Host* candidate = telling.cluster.findHost(telling.sender());
    if (candidate && candidate->stopped && !telling.host->isGuest() && telling.reason(Reason::voteGranted))
        telling.tellOfHost(StoryKind::detail, kVotesForStopped, {telling.cluster.nameOf(candidate->id())}).isMinor =
            !telling.cluster.weather().isCalm();
}

void Elections::observe(const Telling& telling) {
    if (!telling.host || !telling.host->knows(part::kRole))
        return;
    const ServerState& state = telling.state();
    const Role role = telling.host->stopped ? Role::follower : state.role;
    Seen& now = seen(state.id);
    const bool isNew = role != now.role || state.persistent.currentTerm != now.term;
    if (isNew) {
        const Seen before = std::exchange(now, {role, state.persistent.currentTerm});
        if (before.role == Role::leader && role != Role::leader && !telling.host->stopped) {
            tellStepDown(telling, before.term);
            addSentences(telling.steps.back().text, unopposedText(telling.cluster, state.id));
        }
        if (StoryStep* crash = telling.actionStep(); crash && before.role == Role::candidate && telling.host->stopped &&
                                                     !hopeless_.contains(state.id) && before.term > won_)
            tellCandidateCrash(telling, before.votes, crash->text);
        // Whoever has begun a candidacy wants to see how it ends.
        if (before.role == Role::candidate && role == Role::follower && before.term == now.term &&
            prompted_.contains(state.id) && telling.sender() != 0 && state.leader == telling.sender())
            telling.tellOfHost(StoryKind::detail, kRivalGivesUp, {telling.cluster.nameOf(state.leader)});
        if (before.role == Role::preCandidate && before.wasCutOff && role == Role::follower)
            tellQuietReturn(telling);
        if (before.role == Role::leader && telling.host->stopped)
            crashedLeader_ = state.id;
        if (role == Role::leader)
            win(telling, before);
        else if (role != Role::follower)
            campaign(telling, before);
    } else if (role == Role::preCandidate && telling.reason(Reason::preVoteStarted)) {
        campaign(telling, std::exchange(now, {role, now.term}));
    }
    // Nobody has replaced it yet, so it could be expected to lead on.
    if (StoryStep* restart = telling.actionStep(); restart && state.id == crashedLeader_ &&
                                                   restart->text.source == kRestarts && !telling.host->isGuest() &&
                                                   telling.isSound) {
        std::erase_if(restart->text.next, tellsWhatIsKept);
        restart->text.next.insert(restart->text.next.begin(), {kLedBefore, {telling.name()}});
    }
    if (role == Role::candidate || role == Role::preCandidate) {
        seen(state.id).votes = state.votesGranted;
        if (!isNew && telling.sender() != 0)
            checkDefeat(telling);
    }
    if (telling.sender() == 0)
        return;
    noteRefusal(telling);
    tellVoteForStopped(telling);
}

/// Whether the event's server counts its majority among other voters than those that are committed.
static bool hasMissedChange(const Telling& telling) {
    const ServerState& own = telling.state();
    const auto hasCommittedOthers = [&own](const Host& host) {
        const ServerState& other = host.server.state();
        return other.configurationIndex > own.configurationIndex && other.configurationIndex <= other.commitIndex &&
               other.configuration.allVoters() != own.configuration.allVoters();
    };
    return std::any_of(telling.cluster.hosts().begin(), telling.cluster.hosts().end(), hasCommittedOthers);
}

static void tellNoMajority(const Telling& telling, MessageKind request) {
    const ServerId id = telling.host->id();
    Text text(
        request == MessageKind::preVote
            ? QT_TRANSLATE_NOOP("text", "%1 asks in a pre-vote whether it could win, and keeps its term meanwhile.")
            : kCannotWin,
        {telling.name(), number(telling.state().persistent.currentTerm)});
    addSentences(text, shortfallOf(telling.cluster, id, request));
    addSentences(
        text, uncountedText(telling.state().configuration.learners.intersection(reachOf(telling.cluster, id, request)),
                            telling.cluster));
    if (hasMissedChange(telling))
        addSentences(text, {kHasMissedChange, {telling.name()}});
    if (request == MessageKind::requestVote && telling.cluster.timing().electionTimers == TimerMode::automatic)
        addSentences(text, kRaisesTerm);
    telling.tell(StoryKind::noMajority, std::move(text), serversWith(id, reachOf(telling.cluster, id, request)));
}

/// Whether the leader that has sent the event's message no longer waits for this server to take over.
static bool hasGivenUpTransfer(const Telling& telling) {
    const Host* sender = telling.cluster.findHost(telling.sender());
    // While the request has waited at a paused server, its sender may have lost its office.
    return sender && !sender->isGuest() && (leads(*sender) || telling.event.message->arrived) &&
           sender->server.state().transferTarget != telling.host->id();
}

static Text firstCandidateText(const Telling& telling, Role before) {
    const std::vector<std::string> arguments{telling.name(), number(telling.state().persistent.currentTerm)};
    if (!telling.host->knows(part::kCurrentTerm))
        return {QT_TRANSLATE_NOOP("text", "%1 asks for votes."), arguments};
    if (telling.state().role == Role::preCandidate)
        return {kBeginsPreVote, arguments};
    if (telling.reason(Reason::electionTransferred))
        return {hasGivenUpTransfer(telling) ? kTakesOverLate : kTakesOver, arguments};
    if (telling.host->isGuest() || telling.event.action || before != Role::follower)
        return {kAsksForVotes, arguments};
    return {kHearsNoLeader, arguments};
}

/// A server that has missed an election can ask for its term. Empty if the event's candidate does not.
static Text takenTermText(const Telling& telling) {
    const ServerId leader = knownLeader(telling.cluster);
    if (leader == 0 || !telling.isSound || !isPredictable(telling.cluster) ||
        telling.cluster.server(leader).persistent.currentTerm != telling.state().persistent.currentTerm)
        return {};
    return {kTermIsTaken, {telling.cluster.nameOf(leader), number(telling.state().persistent.currentTerm)}};
}

/// Whether a server has committed a configuration without the event's server, which has not heard of it.
static bool isRemoved(const Telling& telling) {
    const auto hasRemoved = [&telling](const Host& host) {
        const ServerState& other = host.server.state();
        return other.configurationIndex > telling.state().configurationIndex &&
               other.configurationIndex <= other.commitIndex &&
               !other.configuration.members().contains(telling.host->id());
    };
    const auto knowsMore = [&telling](const Host& host) {
        const ServerState& other = host.server.state();
        return other.configurationIndex > telling.state().configurationIndex && other.configuration.outgoing.empty() &&
               other.configuration.members().contains(telling.host->id());
    };
    const auto& hosts = telling.cluster.hosts();
    return telling.isSound && isPredictable(telling.cluster) && std::any_of(hosts.begin(), hosts.end(), hasRemoved) &&
           std::none_of(hosts.begin(), hosts.end(), knowsMore);
}

bool isOvertaken(const Cluster& cluster, const ServerState& candidate) {
    return furthestAhead(cluster, candidate.id, MessageKind::requestVote) != candidate.id;
}

static void tellRemovedCandidate(const Telling& telling) {
    StoryStep& step = telling.tellOfHost(StoryKind::detail, kAsksThoughRemoved);
    if (telling.isSound && telling.state().persistent.log.lastIndex() < telling.cluster.committed().lastIndex() &&
        telling.state().persistent.log.lastTerm() <= telling.cluster.committed().lastTerm())
        addSentences(step.text, QT_TRANSLATE_NOOP("text", "It cannot win, because its log is out of date."));
}

/// A timeout by hand can come right after a vote. The new term would seem to come from nowhere.
static Text spoiledVoteText(const Telling& telling) {
    const auto isOwnVote = [&telling](const InFlight& each) {
        const Message& vote = *each.message;
        return vote.kind() == MessageKind::requestVoteReply && !vote.isDenial() && vote.from == telling.host->id() &&
               vote.term + 1 == telling.state().persistent.currentTerm;
    };
    const auto& flights = telling.cluster.inFlight();
    const auto vote = std::ranges::find_if(flights, isOwnVote);
    if (vote == flights.end())
        return {};
    return {QT_TRANSLATE_NOOP("text", "%1 had just voted for %2 in term %3."),
            {telling.name(), telling.cluster.nameOf(vote->message->to), number(vote->message->term)}};
}

void Elections::campaign(const Telling& telling, const Seen& before) {
    const ServerId id = telling.host->id();
    const Term term = telling.state().persistent.currentTerm;
    const bool isPreVote = telling.state().role == Role::preCandidate;
    const MessageKind request = isPreVote ? MessageKind::preVote : MessageKind::requestVote;
    const bool isByHand = telling.actionStep() && telling.event.action->is<action::Timeout>();
    if (isByHand && !isPreVote)
        addSentences(telling.actionStep()->text, spoiledVoteText(telling));
    if (isByHand || telling.reason(Reason::electionTransferred))
        prompted_.insert(id);
    else if (before.role != Role::preCandidate || isPreVote)
        prompted_.erase(id);
    if (isRemoved(telling)) {
        if (isByHand || !removed_.contains(id))
            tellRemovedCandidate(telling);
        removed_.insert(id);
    } else if (isPredictable(telling.cluster) && !reachesMajority(telling.cluster, id, request)) {
        if (isByHand || hopeless_.intersection(reachOf(telling.cluster, id, request)).empty())
            tellNoMajority(telling, request);
        hopeless_.insert(id);
        seen(id).wasCutOff = true;
    } else if (prospectOf(telling.cluster) == Prospect::electionImpossible && hasMissedChange(telling)) {
        if (isByHand || !hopeless_.contains(id))
            addSentences(telling.tellOfHost(StoryKind::noMajority, kCannotWin, {number(term)}).text,
                         {kIsTooOldForVote, {telling.name()}});
        hopeless_.insert(id);
    } else if (isPreVote) {
        if (isByHand || (attempts_ == 0 && !isPreVoteTold_ && !ignored_.contains(id)))
            telling.tell(StoryKind::election, firstCandidateText(telling, before.role), {id});
        isPreVoteTold_ = true;
    } else if (!isByHand && isPredictable(telling.cluster) && isOvertaken(telling.cluster, telling.state())) {
        return;
    } else if (attempts_ > 0 && term <= term_) {
        if (isByHand || (term == term_ && candidates_.size() == 1 && attempts_ <= 2))
            telling.tellOfHost(StoryKind::election, kAsksForVotesToo, {number(term)});
        if (term == term_)
            candidates_.insert(id);
    } else {
        if (attempts_ > 0 && !isByHand && !telling.reason(Reason::electionTransferred))
            tryAgain(telling);
        else if (isByHand || !ignored_.contains(id))
            addSentences(telling.tell(StoryKind::election, firstCandidateText(telling, before.role), {id}).text,
                         takenTermText(telling));
        // A server that is behind can ask for a term that has had its winner.
        attempts_ = term_ <= won_ ? 1 : attempts_ + 1;
        first_ = id;
        termBefore_ = std::exchange(term_, term);
        candidates_ = {};
        candidates_.insert(id);
        wasSplit_ = std::exchange(isSplit_, false);
        isDefeatTold_ = false;
    }
}

/// The first attempts are told, and then fewer and fewer.
static bool isWorthTelling(std::size_t attempts) { return (attempts & (attempts - 1)) == 0; }

void Elections::tryAgain(const Telling& telling) {
    const std::string term = number(telling.state().persistent.currentTerm);
    if (!isWorthTelling(attempts_) || ignored_.contains(telling.host->id()) || !telling.host->knows(part::kCurrentTerm))
        return;
    // A log need not have a line about the winner.
    if (isSplit_ && attempts_ > 2)
        return;
    if ((isDefeatTold_ && attempts_ <= 2) || term_ <= won_ || (telling.host->isGuest() && !telling.cluster.isLive())) {
        telling.tellOfHost(StoryKind::election, kAsksForVotes, {term}).isMinor = attempts_ > 1;
        return;
    }
    Text text(attempts_ > 2 && knowsAttempts_
                  ? QT_TRANSLATE_NOOP("text", "After %4 rounds, nobody has won, and %1 asks for votes in term %2.")
                  : kTriesAfterFailure,
              {telling.name(), term, number(term_), number(attempts_)});
    const auto isLate = [this](const InFlight& each) {
        return each.message->term == term_ && each.message->kind() <= MessageKind::requestVoteReply;
    };
    if (std::any_of(telling.cluster.inFlight().begin(), telling.cluster.inFlight().end(), isLate))
        addSentences(text, QT_TRANSLATE_NOOP("text", "The timer ran out before all answers had arrived."));
    telling.tell(StoryKind::noWinner, std::move(text), serversWith(telling.host->id(), candidates_));
}

void Elections::noteRefusal(const Telling& telling) {
    const ServerId asker = telling.sender();
    if (telling.reason(Reason::voteRefusedLog) || telling.reason(Reason::preVoteRefusedLog))
        seen(asker).ahead.insert(telling.host->id());
    const bool isHeldOff = telling.reason(Reason::voteHeldOff) || telling.reason(Reason::preVoteRefusedLeader);
    if (!isHeldOff || ignored_.contains(asker))
        return;
    ignored_.insert(asker);
    Text text(telling.state().role == Role::leader
                  ? QT_TRANSLATE_NOOP("text", "%1 still leads, and gives %2 no vote.")
                  : QT_TRANSLATE_NOOP("text", "%1 has recently heard from its leader, and gives %2 no vote."),
              {telling.name(), telling.cluster.nameOf(asker)});
    // The step in which it asks is often folded away.
    if (const ServerState& asking = telling.cluster.server(asker); asking.role == Role::preCandidate)
        addSentences(text,
                     {QT_TRANSLATE_NOOP("text", "%1 has only asked whether it could win, so it is still in term %2."),
                      {telling.cluster.nameOf(asker), number(asking.persistent.currentTerm)}});
    // The request has waited at a paused server, and its election is long over.
    telling.tell(StoryKind::noWinner, std::move(text), {asker, telling.host->id()}).isMinor =
        telling.cluster.server(asker).role == Role::leader;
}

/// The commands that `voter` holds and `candidate` lacks. Looks at the end of a long log only.
static std::vector<IndexedEntry> lackedBy(const Log& candidate, const Log& voter) {
    constexpr std::size_t kMost = 5;
    std::vector<IndexedEntry> lacked;
    for (Index index = voter.lastIndex(); voter.has(index) && index + 2 * kMost > voter.lastIndex(); --index) {
        if (index <= candidate.baseIndex() || (candidate.has(index) && candidate.termAt(index) == voter.termAt(index)))
            return lacked;
        if (voter.at(index).command())
            lacked.insert(lacked.begin(), {index, voter.at(index)});
    }
    return voter.baseIndex() == 0 && voter.lastIndex() <= 2 * kMost ? lacked : std::vector<IndexedEntry>();
}

static void tellRefusal(const Telling& telling, ServerSet ahead) {
    // Those whose answers are under way would otherwise seem to be on its side.
    const auto endOf = [](const ServerState& each) {
        return LogEnd{each.persistent.log.lastIndex(), each.persistent.log.lastTerm()};
    };
    const ServerState& candidate = telling.state();
    const ServerSet open = reachOf(telling.cluster, candidate.id, MessageKind::requestVote)
                               .intersection(candidate.configuration.allVoters())
                               .without(candidate.votesGranted)
                               .without(candidate.votesDenied);
    for (const ServerId id : telling.isSound ? open : ServerSet()) {
        const ServerState& voter = telling.cluster.server(id);
        const bool wasAsked = voter.persistent.currentTerm >= candidate.persistent.currentTerm;
        if (wasAsked && isLessUpToDate(endOf(candidate), endOf(voter)))
            ahead.insert(id);
    }
    Text text(kGetsNoVote, {telling.name(), serverNames(ahead, telling.cluster)});
    const Log& newer = telling.cluster.server(*ahead.begin()).persistent.log;
    std::vector<IndexedEntry> lacked = lackedBy(candidate.persistent.log, newer);
    // The voter can have them in its snapshot.
    if (lacked.empty() && telling.isSound && newer.baseIndex() > 0)
        lacked = lackedBy(candidate.persistent.log, telling.cluster.committed());
    if (!lacked.empty()) {
        Text lack(kLacks, {telling.name(), commandNamesBeside(lacked, inPlacesOf(lacked, candidate.persistent.log))});
        // Beside the picture of a later election, the short form of this step has to name its term.
        if (candidate.role == Role::candidate)
            lack.arguments.push_back(number(candidate.persistent.currentTerm));
        addSentences(text, std::move(lack));
    }
    // The voter's log looks empty if its snapshot has taken all entries.
    if (newer.lastIndex() == newer.baseIndex())
        addSentences(
            text, {QT_TRANSLATE_NOOP("text", "The snapshot of %1 counts as a log that ends at index %2, in term %3."),
                   {telling.cluster.nameOf(*ahead.begin()), number(newer.lastIndex()), number(newer.lastTerm())}});
    // Otherwise the picture would suggest that the longer log wins.
    if (const LogEnd own = endOf(candidate), other = endOf(telling.cluster.server(*ahead.begin()));
        own.index >= other.index && own.term < other.term)
        addSentences(
            text, {own.index > other.index ? kEndsInOlderTerm : kHasOlderTerm, {number(own.term), number(other.term)}});
    // With a vote besides its own, a reader would ask why one refusal matters.
    if (telling.isSound && candidate.role == Role::candidate && candidate.configuration.outgoing.empty() &&
        candidate.votesGranted.united(open.without(ahead)).size() > 1)
        addSentences(text, {kFallsShort, {telling.name(), number(candidate.configuration.votesNeeded())}});
    telling.tell(StoryKind::noWinner, std::move(text), serversWith(telling.host->id(), ahead), lacked);
}

/// Whether the answers that a candidate can still get are too few.
static bool hasLost(const Cluster& cluster, const ServerState& candidate) {
    const ServerSet open = reachOf(cluster, candidate.id, MessageKind::requestVote).without(candidate.votesDenied);
    return !candidate.configuration.isMajority(open.united(candidate.votesGranted));
}

void Elections::checkDefeat(const Telling& telling) {
    const ServerState& state = telling.state();
    const Cluster& cluster = telling.cluster;
    if (telling.host->isGuest() || state.votesDenied.empty() || hopeless_.contains(state.id) ||
        !hasLost(cluster, state))
        return;
    if (const ServerSet ahead = seen(state.id).ahead.intersection(state.votesDenied); !ahead.empty()) {
        if (!refused_.contains(state.id))
            tellRefusal(telling, ahead);
        refused_.insert(state.id);
        isDefeatTold_ = isDefeatTold_ || (state.persistent.currentTerm == term_ && candidates_.size() == 1);
        return;
    }
    if (isDefeatTold_ || state.role != Role::candidate || state.persistent.currentTerm != term_ ||
        candidates_.size() < 2 || !isPredictable(cluster))
        return;
    std::string counts;
    for (const ServerId id : candidates_) {
        const ServerState& rival = cluster.server(id);
        const auto isVoter = [&](const Host& host) {
            const PersistentState& vote = host.server.state().persistent;
            return vote.currentTerm == term_ && vote.votedFor == id;
        };
        const auto votes =
            static_cast<std::uint64_t>(std::count_if(cluster.hosts().begin(), cluster.hosts().end(), isVoter));
        if (rival.role != Role::candidate || rival.persistent.currentTerm != term_ || !hasLost(cluster, rival) ||
            votes >= rival.configuration.votesNeeded())
            return;
        counts += (counts.empty() ? "" : ":") + number(votes);
    }
    isDefeatTold_ = isSplit_ = true;
    if (!isWorthTelling(attempts_))
        return;
    Text text(kVotesSplit, {number(term_), counts, serverNames(candidates_, cluster)});
    addSentences(text, {QT_TRANSLATE_NOOP("text", "A winner needs %1."), {number(state.configuration.votesNeeded())}});
    if (attempts_ > 2 && knowsAttempts_)
        addSentences(text, {QT_TRANSLATE_NOOP("text", "That was round %1."), {number(attempts_)}});
    telling.tell(StoryKind::noWinner, std::move(text), serversWith(0, candidates_));
}

Text victoryText(const Cluster& cluster, ServerId leader, const ServerSet& voters) {
    const std::vector<std::string> arguments{
        cluster.nameOf(leader), number(cluster.server(leader).persistent.currentTerm), serverNames(voters, cluster)};
    if (!cluster.findHost(leader)->knows(part::kCurrentTerm))
        return {QT_TRANSLATE_NOOP("text", "%1 becomes leader."), arguments};
    if (voters.empty())
        return {QT_TRANSLATE_NOOP("text", "%1 becomes leader in term %2."), arguments};
    return counted(voters.size(), kWinsWithVote, kWinsWithVotes, arguments);
}

/// Says why none of the voters could have won instead. Empty unless the winner is the only one of several running
/// servers that has all committed commands. A single voter is named only if it has been the winner's rival.
static Text onlyHolderText(const Telling& telling, const ServerSet& voters, bool hadRival) {
    std::vector<IndexedEntry> lacked;
    for (const Host& host : telling.cluster.hosts()) {
        if (host.id() == telling.host->id() || !host.isActive())
            continue;
        const std::vector<IndexedEntry> missed = missedBy(telling.cluster, host);
        if (missed.empty())
            return {};
        lacked = {missed.back()};
    }
    if (!telling.isSound || voters.empty() || lacked.empty() || (voters.size() == 1 && !hadRival))
        return {};
    if (voters.size() == 1)
        return {QT_TRANSLATE_NOOP("text", "%1 could not have won, because it lacks the committed %2."),
                {serverNames(voters, telling.cluster), commandNames(lacked)}};
    return {QT_TRANSLATE_NOOP("text", "No other running server has the committed %1, so none of them could win."),
            {commandNames(lacked)}};
}

/// Whether the winner has a majority only by a configuration that is not committed.
static bool winsByOpenChange(const Telling& telling, ServerSet voters) {
    const ServerState& state = telling.state();
    voters.insert(state.id);
    return telling.isSound && !telling.host->isGuest() && !state.earlierConfigurations.empty() &&
           state.configurationIndex > telling.cluster.committed().lastIndex() &&
           state.configuration.isMajority(voters) &&
           !state.earlierConfigurations.back().configuration.isMajority(voters);
}

/// Its votes wait for it, so it can still win a term that seems to have no winner.
static bool hasPausedCandidate(const Cluster& cluster) {
    return std::ranges::any_of(cluster.hosts(), [](const Host& host) {
        return host.paused && !host.stopped && host.server.state().role == Role::candidate;
    });
}

void Elections::win(const Telling& telling, const Seen& before) {
    const ServerState& state = telling.state();
    const Term term = state.persistent.currentTerm;
    ServerSet voters = before.role == Role::candidate && before.term == term ? before.votes : ServerSet();
    if (telling.sender() != 0 && telling.event.message->message->kind() == MessageKind::requestVoteReply)
        voters.insert(telling.sender());
    voters.erase(state.id);
    if (telling.host->isGuest())
        voters = {};
    Text text = victoryText(telling.cluster, state.id, voters);
    if (!voters.empty() && winsByOpenChange(telling, voters))
        addSentences(text, kWinsByOpenChange);
    else if (telling.isSound && prospectOf(telling.cluster) == Prospect::leaderHasMajority &&
             telling.cluster.leader() == state.id && state.configuration.outgoing.empty())
        addSentences(text, gainOfChangeText(telling.cluster, state.id));
    if (telling.host->clock.speed() > kTrueSpeed && !prompted_.contains(state.id))
        addSentences(text, {attempts_ == 1 && first_ == state.id
                                ? QT_TRANSLATE_NOOP("text", "With its fast clock, %1 was the first to time out.")
                                : QT_TRANSLATE_NOOP("text", "The fast clock of %1 has shortened its timeout."),
                            {telling.name()}});
    if (!before.ahead.empty() && !voters.empty())
        addSentences(
            text,
            counted(before.ahead.size(),
                    QT_TRANSLATE_NOOP("text", "%1 has a newer log and refuses its vote, but a majority is enough."),
                    QT_TRANSLATE_NOOP("text", "%1 have newer logs and refuse their votes, but a majority is enough."),
                    {serverNames(before.ahead, telling.cluster)}));
    // The step of a refusal has said why the other one has failed.
    addSentences(text, onlyHolderText(telling, voters, attempts_ > 1 && refused_.empty()));
    const auto hasVotedAndCrashed = [&voters](const Host& host) { return host.stopped && voters.contains(host.id()); };
    if (std::any_of(telling.cluster.hosts().begin(), telling.cluster.hosts().end(), hasVotedAndCrashed))
        addSentences(text, kAbsentVoteCounts);
    ServerSet unaware;
    for (const Host& other : telling.cluster.hosts()) {
        // A log can lack the line in which the old leader steps down.
        const bool isKnown = !other.isGuest() || telling.cluster.isLive();
        if (!leads(other) || !isKnown || other.server.state().persistent.currentTerm >= term)
            continue;
        if (other.paused)
            addSentences(text, {QT_TRANSLATE_NOOP("text", "The paused %1 still believes that it leads."),
                                {telling.cluster.nameOf(other.id())}});
        else
            unaware.insert(other.id());
    }
    if (!unaware.empty())
        addSentences(text, counted(unaware.size(), kStillActsAsLeader, kStillActAsLeaders,
                                   {serverNames(unaware, telling.cluster), number(term)}));
    if (term < won_ && telling.isSound && !telling.host->isGuest())
        addSentences(text, {kWinsTooLate, {telling.name(), number(won_)}});
    if (term == term_ && knowsAttempts_ && attempts_ > 1 && !hasPausedCandidate(telling.cluster))
        addSentences(text, attempts_ == 2 ? Text(wasSplit_ ? kSplitBefore : kNoWinnerBefore, {number(termBefore_)})
                                          : Text(kNoWinnersBefore, {number(attempts_ - 1)}));
    telling.tell(StoryKind::leader, std::move(text), serversWith(state.id, voters));
    crashedLeader_ = 0;
    attempts_ = 0;
    won_ = std::max(won_, term);
    knowsAttempts_ = true;
    isPreVoteTold_ = false;
    ignored_ = refused_ = {};
}

} // namespace raft::story
