// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Narrator.h"

#include "raftcore/check/DefectText.h"
#include "raftcore/explain/Reach.h"
#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/story/ActionSteps.h"

#include <algorithm>

namespace raft {

using namespace story;

static constexpr const char* kNoSideHasMajority =
    QT_TRANSLATE_NOOP("text", "Now no side has a majority, so nobody can be elected.");

static Text openingText(const Cluster& start) {
    Text text;
    if (start.eventCount() > 0 || start.hasGuests())
        return text;
    if (const ServerId leader = start.leader(); leader != 0)
        text = {QT_TRANSLATE_NOOP("text", "At the start, %1 leads term %2."),
                {start.nameOf(leader), number(start.server(leader).persistent.currentTerm)}};
    const Log& first = start.hosts().front().server.state().persistent.log;
    const auto differs = [&first](const Host& host) {
        return host.server.state().persistent.log.hash() != first.hash();
    };
    if (std::any_of(start.hosts().begin(), start.hosts().end(), differs))
        addSentences(text, QT_TRANSLATE_NOOP("text", "The servers begin with different logs."));
    ServerSet stopped;
    for (const Host& host : start.hosts()) {
        if (host.stopped)
            stopped.insert(host.id());
    }
    if (!stopped.empty())
        addSentences(text, counted(stopped.size(), QT_TRANSLATE_NOOP("text", "%1 is stopped from the start."),
                                   QT_TRANSLATE_NOOP("text", "%1 are stopped from the start."),
                                   {serverNames(stopped, start)}));
    addSentences(text, defectsText(start));
    return text;
}

Narrator::Narrator(const Cluster& start)
    : opening_(openingText(start))
    , isSound_(isPredictable(start))
    , elections_(start)
    , commands_(start)
    , followers_(start)
    , members_(start)
    , prospect_(prospectOf(start))
    , isReplaceable_(prospect_ == Prospect::leaderLacksMajority && explaining::mayElect(start))
    , sides_(sidesOf(start.network(), start.servers()))
    , first_(start.eventCount()) {}

bool Narrator::hasViolation(const Safety& safety) const {
    return violations_ < safety.violations().size() && safety.violations()[violations_].event <= last_.index;
}

/// Two different commands that were applied at one index. Empty if the logs no longer have both, or not their names.
static Text clashText(const Violation& violation, const Cluster& cluster) {
    std::vector<std::string> words;
    for (const ServerId id : {violation.witness.server, violation.other.server}) {
        const Host* host = violation.property == Property::stateMachineSafety ? cluster.findHost(id) : nullptr;
        const Log* log = host && !host->isGuest() ? &host->server.state().persistent.log : nullptr;
        const Command* command = log && log->has(violation.index) ? log->at(violation.index).command() : nullptr;
        if (!command || !command->isNamed())
            return {};
        words.insert(words.end(), {cluster.nameOf(id), commandNames({{violation.index, log->at(violation.index)}})});
    }
    if (words[1] == words[3])
        return {};
    return {QT_TRANSLATE_NOOP("text", "%1 has applied %2 where %3 has applied %4."), words};
}

/// Names the last committed write that the read of this event has not returned. Empty if there is none.
static Text missedWriteText(const Violation& violation, const Telling& telling) {
    const auto isRead = [](const Request& each) {
        return each.command->kind == CommandKind::get && each.status == RequestStatus::answered;
    };
    const auto read = std::find_if(telling.event.requests.begin(), telling.event.requests.end(), isRead);
    if (violation.property != Property::linearizability || read == telling.event.requests.end())
        return {};
    const Log& log = telling.cluster.committed();
    for (Index index = log.lastIndex(); log.has(index); --index) {
        const Command* command = log.at(index).command();
        if (!command || command->key != read->command->key || command->kind == CommandKind::get)
            continue;
        if (command->kind != CommandKind::set || command->value == read->result.value.text())
            break;
        return {kReadMisses, {commandNames({{index, log.at(index)}})}};
    }
    return {};
}

void Narrator::tellViolations(const Telling& telling, const Safety& safety) {
    for (; hasViolation(safety); ++violations_) {
        const Violation& each = safety.violations()[violations_];
        const bool isAgain = std::exchange(isBroken_[static_cast<std::size_t>(each.property)], true);
        if (each.event < first_)
            continue;
        Text text(isAgain ? QT_TRANSLATE_NOOP("text", "%1 is broken again.")
                          : QT_TRANSLATE_NOOP("text", "%1 is broken."),
                  {asWords(propertyText(each.property).title)});
        const Log& committed = telling.cluster.committed();
        const Command* missing = each.property == Property::leaderCompleteness && committed.has(each.index)
                                     ? committed.at(each.index).command()
                                     : nullptr;
        const Host* leader = telling.cluster.findHost(each.witness.server);
        if (missing && missing->isNamed() && leader && leads(*leader) &&
            !explaining::holdsEntryOf(committed, leader->server.state().persistent.log, each.index)) {
            addSentences(text, {kLeadsWithoutCommitted,
                                {telling.cluster.nameOf(leader->id()),
                                 commandNames({{each.index, committed.at(each.index)}}, Place::atBeginning)}});
        } else if (Text clash = clashText(each, telling.cluster); !clash.empty()) {
            addSentences(text, std::move(clash));
        } else if (Text missed = missedWriteText(each, telling); !missed.empty()) {
            addSentences(text, std::move(missed));
        } else {
            addSentences(text, each.text);
            text.next.emplace_back(kFullStop);
        }
        ServerSet witnesses;
        for (const ServerId id : {each.witness.server, each.other.server}) {
            if (id != 0)
                witnesses.insert(id);
        }
        telling.tell(StoryKind::violation, std::move(text), serversWith(each.witness.server, witnesses)).isMinor =
            isAgain;
    }
}

static int turnOf(const StoryStep& step) {
    const StoryKind kind = step.kind;
    if (kind == StoryKind::start || kind == StoryKind::action || kind == StoryKind::command ||
        kind == StoryKind::election)
        return 0;
    if (kind == StoryKind::detail && step.isMinor)
        return 0;
    return kind == StoryKind::mistake ? 1 : 2;
}

/// What has waited at a paused server would otherwise seem to cross the cut.
void Narrator::tellQueuedMessage(const Telling& telling, StoryStep& step) {
    if ((step.kind == StoryKind::stepsDown || step.kind == StoryKind::caughtUp) && telling.sender() != 0 &&
        telling.event.message->arrived && !telling.host->isGuest() &&
        telling.cluster.network().isCut(telling.sender(), telling.host->id()) &&
        std::exchange(queueToldAt_, step.time) != step.time)
        addSentences(step.text, kWasQueued);
}

void Narrator::observe(const Event& event, const Cluster& after, const Safety& safety, std::vector<StoryStep>& steps) {
    const std::size_t before = steps.size();
    last_ = event.record;
    if (event.action && (isTampering(*event.action) || !isPredictable(after)))
        isSound_ = false;
    const Telling telling{event, after, event.record.server == 0 ? nullptr : after.findHost(event.record.server),
                          isSound_ && !hasViolation(safety), steps};
    // After a stale read alone, Raft still keeps its promises. It is the client that has asked for less.
    const auto isOfRaft = [&event](const Violation& each) {
        return each.event <= event.record.index && each.property != Property::linearizability;
    };
    isSound_ = isSound_ && (telling.isSound || std::ranges::none_of(safety.violations(), isOfRaft));
    if (!opening_.empty())
        telling.tell(StoryKind::start, std::exchange(opening_, {}), {});
    if (event.action)
        observeAction(telling);
    details_.observe(telling);
    members_.observe(telling);
    elections_.observe(telling);
    members_.observeRollback(telling);
    commands_.observe(telling);
    clients_.observe(telling);
    followers_.observe(telling, commands_.justDeleted());
    tellMistakes(telling);
    tellViolations(telling, safety);
    if (steps.size() == before)
        return;
    tellQueuedMessage(telling, steps[before]);
    // Within an event, causes come before their effects.
    std::stable_sort(steps.begin() + static_cast<std::ptrdiff_t>(before), steps.end(),
                     [](const StoryStep& a, const StoryStep& b) { return turnOf(a) < turnOf(b); });
    prospect_ = prospectOf(after);
    isReplaceable_ = prospect_ == Prospect::leaderLacksMajority && explaining::mayElect(after);
    // What was counted has happened before these steps.
    const auto isTurn = [](const StoryStep& each) {
        return !each.isMinor && each.kind != StoryKind::snapshot && each.kind != StoryKind::detail;
    };
    if (const auto told = static_cast<std::ptrdiff_t>(steps.size());
        commands_.hasCounted() &&
        std::any_of(steps.begin() + static_cast<std::ptrdiff_t>(before), steps.end(), isTurn)) {
        commands_.flush(telling);
        std::rotate(steps.begin() + static_cast<std::ptrdiff_t>(before), steps.begin() + told, steps.end());
    }
}

static ServerSet learnersOf(const Cluster& cluster) {
    ServerSet learners;
    for (const Host& host : cluster.hosts()) {
        // Without a leader, each server knows best what it is.
        const ServerState& judge = cluster.leader() == 0 ? host.server.state() : cluster.server(cluster.leader());
        if (judge.configuration.learners.contains(host.id()) && (cluster.leader() != 0 || host.isActive()))
            learners.insert(host.id());
    }
    return learners;
}

/// The attempts of a server that was cut off are told once, so this says where they have led.
static Text termAtHealingText(const Cluster& cluster) {
    const ServerId leader = knownLeader(cluster);
    if (leader == 0 || !isPredictable(cluster) || cluster.findHost(leader)->paused)
        return {};
    const auto termOf = [&cluster](ServerId id) { return cluster.server(id).persistent.currentTerm; };
    const ServerId ahead = furthestAhead(cluster, leader, MessageKind::appendEntries);
    for (const ServerId id : ahead == leader ? reachOf(cluster, leader, MessageKind::appendEntries) : ServerSet()) {
        if (cluster.server(id).role == Role::preCandidate)
            return {QT_TRANSLATE_NOOP("text", "%1 is still in term %2, so %3 has no reason to step down."),
                    {cluster.nameOf(id), number(termOf(id)), cluster.nameOf(leader)}};
    }
    if (ahead == leader)
        return {};
    // Any of them can be the one that deposes the leader.
    ServerSet furthest;
    for (const ServerId id : reachOf(cluster, leader, MessageKind::appendEntries)) {
        if (cluster.findHost(id) && termOf(id) == termOf(ahead))
            furthest.insert(id);
    }
    return counted(
        furthest.size(), QT_TRANSLATE_NOOP("text", "%1 has reached term %2 by now, while %3 still leads term %4."),
        QT_TRANSLATE_NOOP("text", "%1 have reached term %2 by now, while %3 still leads term %4."),
        {serverNames(furthest, cluster), number(termOf(ahead)), cluster.nameOf(leader), number(termOf(leader))});
}

/// What the servers that meet again do not agree on: the term, or else an entry that no heartbeat will remove.
static Text healingText(const Cluster& cluster) {
    const ServerId leader = knownLeader(cluster);
    if (Text ofTerm = termAtHealingText(cluster); !ofTerm.empty() || leader == 0)
        return ofTerm;
    for (const ServerId id : reachOf(cluster, leader, MessageKind::appendEntries)) {
        // An old leader gets that sentence when it steps down.
        const Host* host = cluster.findHost(id);
        if (Text ofEntry = host && !leads(*host) ? unopposedText(cluster, id) : Text(); !ofEntry.empty())
            return ofEntry;
    }
    return {};
}

/// A follower that no longer hears its leader, but can still get a majority's votes, is why an election follows.
static Text deafFollowerText(const Telling& telling) {
    const Cluster& cluster = telling.cluster;
    const auto* cut = telling.event.action->as<action::Cut>();
    const ServerId leader = knownLeader(cluster);
    if (!cut || leader == 0 || (cut->from != leader && (cut->oneWay || cut->to != leader)))
        return {};
    const ServerId follower = cut->from == leader ? cut->to : cut->from;
    const Host* host = cluster.findHost(follower);
    if (!host || !host->isActive() || !reachesMajority(cluster, follower, MessageKind::requestVote))
        return {};
    // With these options, the others refuse it as long as they hear the leader.
    if (cluster.options().preVote || cluster.options().leaderStickiness)
        return {QT_TRANSLATE_NOOP("text", "%1 no longer hears its leader."), {cluster.nameOf(follower)}};
    return {kNoLongerHears, {cluster.nameOf(follower)}};
}

/// A server that is cut off is expected to ask for votes. Empty unless the leader has lost just one learner.
static Text quietLearnerText(const Telling& telling) {
    const Cluster& cluster = telling.cluster;
    const Configuration& members = cluster.server(cluster.leader()).configuration;
    const ServerSet lost = members.members().without(reachOf(cluster, cluster.leader(), MessageKind::appendEntries));
    if ((telling.event.record.marks & mark::kCut) == 0 || lost.size() != 1 || !members.learners.contains(*lost.begin()))
        return {};
    return {QT_TRANSLATE_NOOP("text", "The learner %1 never asks for votes, so it keeps its term."),
            {serverNames(lost, cluster)}};
}

/// Whether the leader does not count this server as a member. Without a leader, all that run have to agree on that.
static bool isOutsider(const Cluster& cluster, ServerId id) {
    bool isKnown = false;
    for (const Host& host : cluster.hosts()) {
        if (!host.isActive() || (cluster.leader() != 0 && host.id() != cluster.leader()))
            continue;
        if (host.server.state().configuration.members().contains(id) || !isPredictable(cluster))
            return false;
        isKnown = isKnown || !host.server.state().configuration.voters.empty();
    }
    return isKnown;
}

/// Whether the entry that has taken this server out of the leader's configuration is still open. A new leader may
/// not know that it is committed.
static bool isRemoving(const Cluster& cluster, ServerId id) {
    const ServerState& leader = cluster.server(cluster.leader());
    return leader.configurationIndex > cluster.committed().lastIndex() && !leader.earlierConfigurations.empty() &&
           leader.earlierConfigurations.back().configuration.members().contains(id);
}

/// What it means that a server is shut down which is not a member.
static Text outsiderText(const Cluster& cluster, ServerId id) {
    const ServerState& own = cluster.server(id);
    const bool hasDisturbed =
        own.configuration.isVoter(id) && own.persistent.currentTerm > own.persistent.log.lastTerm();
    if (cluster.leader() != 0 && !hasDisturbed && isRemoving(cluster, id))
        return QT_TRANSLATE_NOOP("text", "Its removal is not committed yet, but the leader already counts without it.");
    // Without a leader, the last would sound as if all were well.
    return {cluster.leader() == 0 ? QT_TRANSLATE_NOOP("text", "%1 is not a member, and now disturbs no election.")
            : hasDisturbed ? QT_TRANSLATE_NOOP("text", "%1 is not a member, and can no longer disturb the leader.")
                           : QT_TRANSLATE_NOOP("text", "%1 is not a member, so the cluster does not miss it."),
            {cluster.nameOf(id)}};
}

/// Whether the leader has this server as a learner, and not also as a voter of the configuration that it is leaving.
static bool isOnlyLearner(const Cluster& cluster, ServerId id) {
    return learnersOf(cluster).contains(id) && !cluster.server(cluster.leader()).configuration.isVoter(id);
}

/// A leader that was out of reach stays only because nobody has timed out meanwhile.
static Text backInTimeText(const Telling& telling, Prospect now) {
    const Cluster& cluster = telling.cluster;
    if (now != Prospect::leaderHasMajority)
        return {};
    const ServerState& leader = cluster.server(cluster.leader());
    const auto* resume = telling.event.action->as<action::Resume>();
    const auto stillFollows = [&leader](const Host& host) {
        const ServerState& state = host.server.state();
        return !host.isActive() || state.id == leader.id ||
               (state.role == Role::follower && state.leader == leader.id &&
                state.persistent.currentTerm == leader.persistent.currentTerm);
    };
    const bool isLeaderBack = resume ? resume->server == leader.id : telling.event.action->is<action::HealAll>();
    if (!isLeaderBack || cluster.timing().electionTimers != TimerMode::automatic ||
        !std::all_of(cluster.hosts().begin(), cluster.hosts().end(), stillFollows))
        return {};
    return kBackInTime;
}

/// Nothing in a picture shows a follower whose messages are blocked, and nothing happens to it.
static Text muteFollowerText(const Telling& telling) {
    const Cluster& cluster = telling.cluster;
    const auto* block = telling.event.action->as<action::Block>();
    const ServerId id = block ? block->blockade.from : 0;
    const Host* host = cluster.findHost(id);
    if (!host || !host->isActive() || id == cluster.leader() ||
        !explaining::passes(cluster, MessageKind::appendEntries, cluster.leader(), id) ||
        explaining::passes(cluster, MessageKind::appendEntriesReply, id, cluster.leader()))
        return {};
    return {QT_TRANSLATE_NOOP("text", "%1 still hears the leader, but no longer counts for a majority."),
            {cluster.nameOf(id)}};
}

static Text stillCutOffText(const Telling& telling, Prospect now) {
    const Cluster& cluster = telling.cluster;
    if (now != Prospect::leaderHasMajority || !telling.host ||
        !telling.event.action->is<action::Restart, action::Resume>() ||
        !cluster.network().isCut(cluster.leader(), telling.host->id()))
        return {};
    const auto waits = [&](const InFlight& each) {
        return each.arrived && each.message->to == telling.host->id() &&
               cluster.network().isCut(each.message->from, each.message->to) && each.message->provesTerm() &&
               each.message->term > telling.state().persistent.currentTerm;
    };
    if (std::ranges::any_of(cluster.inFlight(), waits))
        return {kQueueOutlastsCut, {telling.name()}};
    const bool leadsOn = leads(*telling.host) &&
                         furthestAhead(cluster, telling.host->id(), MessageKind::appendEntries) == telling.host->id();
    return {leadsOn ? QT_TRANSLATE_NOOP("text", "%1 is cut off, and so still believes that it leads.") : kIsStillCutOff,
            {telling.name()}};
}

/// Only the first of the elections without a majority is told, so this says where they have led.
static void addRaisedTerm(Text& text, const Cluster& cluster, Term won) {
    Term highest = 0;
    ServerSet raised;
    for (const Host& host : cluster.hosts()) {
        const Term term = host.server.state().persistent.currentTerm;
        highest = std::max(highest, term);
        if (term > won)
            raised.insert(host.id());
    }
    if (won == 0 || highest <= won + 1)
        return;
    // One reason for the jump of a term is enough.
    std::erase_if(text.next, [](const Text& each) { return each.source == kLaterTermWaits; });
    const auto isRaisedLess = [&](const Host& host) {
        return raised.contains(host.id()) && host.server.state().persistent.currentTerm < highest;
    };
    addSentences(text, {raised.size() == 1 ? kHasRaisedTerm
                        : std::ranges::any_of(cluster.hosts(), isRaisedLess)
                            ? QT_TRANSLATE_NOOP("text", "Failed elections have raised the terms as far as %1.")
                            : QT_TRANSLATE_NOOP("text", "Failed elections have raised the term to %1."),
                        {number(highest), serverNames(raised, cluster)}});
}

/// What a fault or a restart means if the cluster stays in the trouble that it was in.
static Text lastingTroubleText(const Cluster& cluster, Prospect prospect, bool isFault, bool wasReplaceable) {
    const auto reachesEnough = [&cluster](const Host& host) {
        return host.isActive() && reachesMajority(cluster, host.id(), MessageKind::requestVote);
    };
    if (prospect == Prospect::electionPossible && isFault && cluster.leader() == 0)
        return std::any_of(cluster.hosts().begin(), cluster.hosts().end(), reachesEnough)
                   ? kCanStillElect
                   : QT_TRANSLATE_NOOP("text", "No majority is left, but votes that were already given still count.");
    // During a change, a server that still counts the old voters may only seem to have a majority.
    if (prospect == Prospect::leaderLacksMajority && !cluster.server(cluster.leader()).configuration.outgoing.empty())
        return prospectText(cluster, prospect, prospect);
    if (prospect == Prospect::leaderLacksMajority && explaining::mayElect(cluster) != wasReplaceable)
        return wasReplaceable ? kNoSideHasMajority : kCanElectAgain;
    const bool isStuck =
        prospect == Prospect::electionImpossible || (prospect == Prospect::leaderLacksMajority && !wasReplaceable);
    return isStuck ? prospectText(cluster, prospect, prospect) : Text();
}

/// If the actions of this moment have done nothing but join some sides into one: its servers.
ServerSet Narrator::followSides(const Telling& telling) {
    if ((telling.event.record.marks & (mark::kCut | mark::kHeal)) == 0)
        return {};
    if (std::exchange(changedAt_, telling.event.record.time) != telling.event.record.time)
        sidesBefore_ = sides_;
    sides_ = sidesOf(telling.cluster.network(), telling.cluster.servers());
    const auto isNew = [this](const auto& side) {
        return std::count(sidesBefore_.begin(), sidesBefore_.end(), side) == 0;
    };
    ServerSet joined;
    if (sides_.size() >= sidesBefore_.size() || std::count_if(sides_.begin(), sides_.end(), isNew) != 1)
        return joined;
    for (const ServerId id : *std::find_if(sides_.begin(), sides_.end(), isNew))
        joined.insert(id);
    return joined;
}

/// Names the servers that have gone from the smaller of two sides to the larger. Empty if anything else has changed.
static Text changeOfSideText(const Sides& before, const Sides& after, const Cluster& cluster) {
    const auto smallerOf = [](const Sides& sides) {
        ServerSet smaller;
        for (const ServerId id : sides[sides[0].size() < sides[1].size() ? 0 : 1])
            smaller.insert(id);
        return smaller;
    };
    if (before.size() != 2 || after.size() != 2 || !smallerOf(after).without(smallerOf(before)).empty())
        return {};
    const ServerSet moved = smallerOf(before).without(smallerOf(after));
    return moved.empty() ? Text() : counted(moved.size(), kOneRejoins, kSeveralRejoin, {serverNames(moved, cluster)});
}

/// Adds to the step of an action what it does to the majority.
void Narrator::addProspect(const Telling& telling, StoryStep& step, Prospect now, bool isFault, bool isHarmless) {
    if (prospect_ == Prospect::electionImpossible && now == Prospect::electionPossible)
        addRaisedTerm(step.text, telling.cluster, elections_.lastWonTerm());
    // Joining sides takes no majority from a leader, so its lack of one is no news.
    const bool enablesElection = step.text.source == kJoinsSides && now == Prospect::leaderLacksMajority &&
                                 explaining::mayElect(telling.cluster);
    if (isHarmless && telling.event.action->is<action::Stop, action::Pause>() &&
        isOnlyLearner(telling.cluster, step.servers.front()))
        return addSentences(step.text, {kIsOnlyLearner, {step.text.arguments.front()}});
    addSentences(step.text, enablesElection ? kCanElectAgain : prospectText(telling.cluster, now, prospect_));
    // The first sentence has just said so.
    if (telling.event.action->is<action::Disk>())
        std::erase(step.text.next, Text(kRunsWithFullDisk, step.text.arguments));
    if (now == Prospect::leaderLacksMajority && step.text.source == kSplitsIntoGroups &&
        !explaining::mayElect(telling.cluster))
        addSentences(step.text, kNoSideHasMajority);
    addSentences(step.text, isFault ? Text() : backInTimeText(telling, now));
    // The picture shows running servers that would seem to make a majority.
    const bool isStuck = now == Prospect::leaderLacksMajority || now == Prospect::electionImpossible;
    addSentences(step.text, isStuck ? uncountedText(learnersOf(telling.cluster), telling.cluster) : Text());
    if (const ServerSet removed = members_.removedButRunning(telling.cluster); !removed.empty() && isStuck)
        addSentences(step.text, counted(removed.size(), QT_TRANSLATE_NOOP("text", "%1 is removed, and does not count."),
                                        QT_TRANSLATE_NOOP("text", "%1 are removed, and do not count."),
                                        {serverNames(removed, telling.cluster)}));
    addSentences(step.text, isHarmless ? deafFollowerText(telling) : Text());
    addSentences(step.text, isHarmless ? quietLearnerText(telling) : Text());
    step.isMinor = false;
}

void Narrator::observeAction(const Telling& telling) {
    tellAction(telling);
    StoryStep* step = telling.actionStep();
    const std::uint16_t marks = telling.event.record.marks;
    const bool isFault = (marks & (mark::kStop | mark::kCut)) != 0;
    const bool wasDivided = std::exchange(isDivided_, telling.event.action->is<action::Partition>() ||
                                                          (isDivided_ && telling.cluster.network().hasCuts()));
    const bool continuesPartition =
        wasDivided && changedAt_ == telling.event.record.time && telling.event.action->is<action::Partition>();
    const ServerSet joined = followSides(telling);
    if (!step)
        return;
    if (!joined.empty() && telling.event.action->is<action::Partition>())
        step->text = {kJoinsSides, {serverNames(joined, telling.cluster)}};
    // It takes a click for each server to make one partition, while the clock stands still.
    else if (splitsInTwo(step->text) && wasDivided && sidesBefore_.size() > 1)
        step->text.source = kNowCutsOff;
    // The sides are those of an earlier moment if this action has changed no link.
    if (telling.event.action->is<action::Partition>() && changedAt_ == telling.event.record.time)
        addSentences(step->text, changeOfSideText(sidesBefore_, sides_, telling.cluster));
    if (isFault || (marks & (mark::kStart | mark::kHeal)) != 0)
        elections_.forgetFailures();
    if ((marks & mark::kHeal) != 0)
        addSentences(step->text, healingText(telling.cluster));
    const Prospect now = prospectOf(telling.cluster);
    const bool isHarmless = isFault && !step->isMinor && now == Prospect::leaderHasMajority;
    // Only the last click of a new partition is told, so it has to say what the first one has done to the leader.
    const bool isNewsAgain = continuesPartition && sidesBefore_.size() == 1 && now == Prospect::leaderLacksMajority;
    // A timeout or a change of members has steps of its own for that.
    const bool changesLinks =
        isFault || (marks & (mark::kStart | mark::kHeal)) != 0 || telling.event.action->is<action::Disk>();
    // Without a leader, a crash can be all that keeps a timer from running out.
    if (const auto* restart = telling.event.action->as<action::Restart>();
        restart && now == Prospect::electionPossible && prospect_ == now &&
        telling.cluster.timing().electionTimers == TimerMode::automatic && step->text.next.empty())
        addSentences(step->text, kTimerBeginsAgain);
    const auto* stop = telling.event.action->as<action::Stop>();
    if (stop && (isHarmless || now == prospect_) && !step->isMinor &&
        (isOutsider(telling.cluster, stop->server) ||
         (telling.cluster.leader() == 0 && members_.isRemoved(stop->server)))) {
        if (step->text.source == kCrashes)
            step->text.source = kIsShutDown;
        addSentences(step->text, outsiderText(telling.cluster, stop->server));
    } else if (changesLinks && (now != prospect_ || isHarmless || isNewsAgain) && now != Prospect::unknown) {
        addProspect(telling, *step, now, isFault, isHarmless);
    } else if (changesLinks && !step->isMinor && step->text.source != kLosesDisk) {
        addSentences(step->text, lastingTroubleText(telling.cluster, now, isFault, isReplaceable_));
        addSentences(step->text, stillCutOffText(telling, now));
    } else if (changesLinks && now == Prospect::leaderHasMajority) {
        addSentences(step->text, muteFollowerText(telling));
    }
}

/// No event leaves this rule out: the vote has never reached the disk. It matters while somebody wants that term.
static void tellForgottenVote(const Telling& telling) {
    if (!telling.host || !telling.host->server.defects().has(Defect::forgetVote) || !telling.actionStep() ||
        !telling.event.action->is<action::Restart>())
        return;
    const Term term = telling.state().persistent.currentTerm;
    const auto wantsTerm = [term](const Host& each) {
        const ServerState& state = each.server.state();
        return !each.stopped && state.role >= Role::candidate && state.persistent.currentTerm == term;
    };
    if (std::ranges::any_of(telling.cluster.hosts(), wantsTerm))
        telling.tellOfHost(StoryKind::mistake,
                           QT_TRANSLATE_NOOP("text", "%1 remembers no vote of term %2, and so is free to vote in it."),
                           {number(term)});
}

void Narrator::tellMistakes(const Telling& telling) {
    tellForgottenVote(telling);
    // A mistake that only costs progress is often harmless until the next fault.
    if (telling.event.action && (telling.event.record.marks & (mark::kStop | mark::kCut)) != 0 &&
        telling.cluster.weather().isCalm())
        std::erase_if(mistakes_, [](Defect each) { return !defectText(each).breaks; });
    for (const Because& because : telling.event.reasons) {
        const auto defect = static_cast<Defect>(because.values[0]);
        if (because.reason != Reason::ruleLeftOut || !telling.host ||
            std::find(mistakes_.begin(), mistakes_.end(), defect) != mistakes_.end())
            continue;
        // A new command cannot have been held up yet, but would seem to be meant.
        if (telling.event.action && !defectText(defect).breaks && telling.event.action->is<action::Submit>())
            continue;
        mistakes_.push_back(defect);
        addSentences(
            telling.tellOfHost(StoryKind::mistake, QT_TRANSLATE_NOOP("text", "Here %1 makes its mistake.")).text,
            defectText(defect).how);
    }
}

void Narrator::finish(const Cluster& end, const Safety& safety, std::vector<StoryStep>& steps) {
    Event last;
    last.record = last_;
    const Telling telling{last, end, nullptr, isSound_, steps};
    commands_.flush(telling);
    tellViolations(telling, safety);
}

} // namespace raft
