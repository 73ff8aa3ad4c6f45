// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Members.h"

#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/story/ActionSteps.h"
#include "raftcore/story/CommitReasons.h"

#include <algorithm>
#include <array>

namespace raft::story {

Members::Members(const Cluster& start) : searched_(start.committed().lastIndex()) {
    Index latest = 0;
    for (const Host& host : start.hosts()) {
        const ServerState& state = host.server.state();
        if (committed_.voters.empty() || (state.configurationIndex > latest && state.configurationIndex <= searched_))
            std::tie(committed_, latest) = std::tie(state.configuration, state.configurationIndex);
    }
}

static constexpr const char* kChangeRefused = QT_TRANSLATE_NOOP("text", "%1 refuses the change.");
static constexpr auto kChangeRefusals = std::to_array<std::pair<ChangeRefusal, const char*>>({
    {ChangeRefusal::pending,
     QT_TRANSLATE_NOOP("text", "%1 refuses the change, because an earlier one is not finished.")},
    {ChangeRefusal::tooEarly,
     QT_TRANSLATE_NOOP("text", "%1 refuses the change, because it has not yet committed an entry of its own term.")},
    {ChangeRefusal::tooMany,
     QT_TRANSLATE_NOOP("text", "%1 refuses the change, because only one voter may change at a time.")},
});

static Text changeRefusalText(const Telling& telling, ChangeRefusal cause) {
    for (const auto& [each, sentence] : kChangeRefusals) {
        if (each == cause)
            return {sentence, {telling.name()}};
    }
    return {kChangeRefused, {telling.name()}};
}

bool isChangeRefusal(const Text& text) {
    return text.source == kChangeRefused ||
           std::any_of(kChangeRefusals.begin(), kChangeRefusals.end(),
                       [&text](const auto& each) { return text.source == each.second; });
}

/// The voters that the event's action asks for; empty if it is another one.
static ServerSet wantedVoters(const Telling& telling) {
    ServerSet voters;
    if (const auto* change = telling.event.action ? telling.event.action->as<action::ChangeConfiguration>() : nullptr) {
        for (const ServerId id : change->voters)
            voters.insert(id);
    }
    return voters;
}

/// Two lists of voters would leave the comparing to the reader.
static void nameDifference(const Telling& telling, const Configuration& earlier) {
    const ServerSet& before = earlier.voters;
    const ServerSet members = earlier.members();
    const ServerSet wanted = wantedVoters(telling);
    StoryStep* step = telling.actionStep();
    if (wanted.empty() || !step || !telling.isSound)
        return;
    const ServerSet added = wanted.without(before);
    const ServerSet removed = before.without(wanted);
    const std::vector<std::string> names{serverNames(added, telling.cluster), serverNames(removed, telling.cluster)};
    if (added.size() == 1 && removed.size() == 1)
        step->text = {QT_TRANSLATE_NOOP("text", "An operator asks to replace the voter %2 with %1."), names};
    else if (removed.empty() && added.size() == 1 && !members.contains(*added.begin()))
        step->text = {kIsToJoin, {names.front()}};
    else if (!added.empty() && removed.empty())
        step->text = counted(added.size(), QT_TRANSLATE_NOOP("text", "An operator asks to make %1 a voter."),
                             QT_TRANSLATE_NOOP("text", "An operator asks to make %1 voters."), {names.front()});
    else if (const ServerSet gone = earlier.learners.without(telling.state().configuration.members());
             added.empty() && removed.empty() && !gone.empty())
        step->text = {QT_TRANSLATE_NOOP("text", "An operator asks to remove %1."),
                      {serverNames(gone, telling.cluster)}};
    else if (const auto& learners = telling.event.action->as<action::ChangeConfiguration>()->learners;
             added.empty() && removed.size() == 1 && std::count(learners.begin(), learners.end(), *removed.begin()) > 0)
        step->text = {QT_TRANSLATE_NOOP("text", "An operator asks to make %1 a learner, without a vote."),
                      {names.back()}};
    else if (added.empty() && !removed.empty() &&
             std::none_of(learners.begin(), learners.end(), [&removed](ServerId id) { return removed.contains(id); }))
        step->text = {QT_TRANSLATE_NOOP("text", "An operator asks to remove %1."), {names.back()}};
}

static void tellFailedTransfer(const Telling& telling, const Because& because) {
    const auto waited = static_cast<Time>(because.values[1]);
    // The target has taken over, or is about to. Only the news of that is late.
    if (const Host* target = telling.cluster.findHost(static_cast<ServerId>(because.values[0]));
        target && target->server.state().persistent.currentTerm > telling.state().persistent.currentTerm &&
        (leads(*target) || reachesMajority(telling.cluster, target->id(), MessageKind::requestVote))) {
        telling
            .tellOfHost(StoryKind::detail,
                        QT_TRANSLATE_NOOP("text", "%1 has not heard of the new term, and gives up the transfer."))
            .isMinor = true;
        return;
    }
    telling.tellOfHost(StoryKind::detail,
                       waited > 0 ? kTransferTimesOut
                                  : QT_TRANSLATE_NOOP("text", "%1 gives up the transfer, and goes on leading."),
                       {telling.cluster.nameOf(static_cast<ServerId>(because.values[0])), milliseconds(waited)});
}

/// Names the learners that the leader has waited for in vain. It may have dismissed them in the same event.
static Text givingUpText(const Telling& telling, const Configuration& committed) {
    const ServerState& leader = telling.state();
    ServerSet learners = committed.learners.without(leader.configuration.members());
    if (learners.empty())
        learners = leader.configuration.learners;
    ServerSet behind;
    for (const Host& host : telling.cluster.hosts()) {
        if (learners.contains(host.id()) && host.server.state().persistent.log.lastIndex() < leader.commitIndex)
            behind.insert(host.id());
    }
    if (behind.empty())
        return {QT_TRANSLATE_NOOP("text", "%1 gives up the change, because the new servers do not catch up."),
                {telling.name()}};
    return counted(behind.size(),
                   QT_TRANSLATE_NOOP("text", "The learner %2 has not caught up in time, so %1 gives up the change."),
                   QT_TRANSLATE_NOOP("text", "The learners %2 have not caught up in time, so %1 gives up the change."),
                   {telling.name(), serverNames(behind, telling.cluster)});
}

/// A picture shows a server that returns in the role that it believes to have, and among the voters that it knows.
static void tellMissedChange(const Telling& telling, const Configuration& committed) {
    const ServerState& own = telling.state();
    const bool isPromoted = committed.isVoter(own.id) && own.configuration.learners.contains(own.id);
    const bool isDemoted = committed.learners.contains(own.id) && own.configuration.isVoter(own.id);
    // Otherwise its own configuration can be the newer one.
    const Log& log = telling.cluster.committed();
    const bool isBehind = own.configurationIndex == 0 ||
                          (log.has(own.configurationIndex) && own.persistent.log.has(own.configurationIndex) &&
                           log.termAt(own.configurationIndex) == own.persistent.log.termAt(own.configurationIndex));
    // Missed commands are news enough.
    const bool hasOtherVoters = telling.actionStep()->commands.empty() && committed.outgoing.empty() &&
                                own.configuration.isVoter(own.id) && own.configuration.voters != committed.voters;
    if (!isBehind || (!isPromoted && !isDemoted && !hasOtherVoters))
        return;
    std::vector<Text>& asides = telling.actionStep()->text.next;
    std::erase_if(asides, tellsWhatIsKept);
    asides.insert(asides.begin(), {isPromoted  ? kIsVoterUnaware
                                   : isDemoted ? kIsLearnerUnaware
                                               : kHasMissedChange,
                                   {telling.name()}});
}

/// Adds to the crash of a leader that it leaves a change open. Its role is gone by now, but its own vote is not.
static void tellOpenChange(const Telling& telling) {
    const ServerState& state = telling.state();
    const Log& log = state.persistent.log;
    if (telling.cluster.leader() != 0 || state.configurationIndex <= telling.cluster.committed().lastIndex() ||
        state.persistent.votedFor != state.id || log.lastTerm() != state.persistent.currentTerm)
        return;
    std::vector<Text>& asides = telling.actionStep()->text.next;
    asides.insert(asides.begin(), kChangeIsOpen);
}

void Members::observe(const Telling& telling) {
    // A refused request changes nothing, so it is compared with the voters in force. Those can be an open change's.
    if (telling.event.action && telling.host)
        nameDifference(telling, telling.reason(Reason::changeRefused) ? telling.state().configuration : committed_);
    // A leader that is the only voter commits an entry as it appends it.
    const ServerSet membersBefore = committed_.members();
    if (telling.cluster.committed().lastIndex() > searched_)
        followCommits(telling);
    if (!telling.host || telling.host->isGuest())
        return;
    if (telling.isSound && telling.actionStep() && telling.event.action->is<action::Restart, action::Resume>())
        tellMissedChange(telling, committed_);
    if (telling.isSound && telling.actionStep() && telling.event.action->is<action::Stop>())
        tellOpenChange(telling);
    if (telling.host->id() == stuckLeader_)
        followStuckChange(telling);
    const Log& log = telling.state().persistent.log;
    for (const Because& because : telling.event.reasons) {
        const bool isAppended =
            because.reason == Reason::configurationAppended || because.reason == Reason::configurationProposed;
        if (isAppended && log.has(because.values[0]) && log.at(because.values[0]).configuration())
            tellAppended(telling, *log.at(because.values[0]).configuration(), membersBefore);
        else if (because.reason == Reason::changeRefused)
            telling.tell(StoryKind::configuration,
                         changeRefusalText(telling, static_cast<ChangeRefusal>(because.values[0])),
                         {telling.host->id()});
        else if (because.reason == Reason::catchUpGivenUp)
            telling.tell(StoryKind::configuration, givingUpText(telling, committed_), {telling.host->id()});
        else if (because.reason == Reason::commitHeldBack)
            tellInheritedChange(telling, because.values[0]);
        else if (because.reason == Reason::transferGivenUp)
            tellFailedTransfer(telling, because);
    }
}

void Members::observeRollback(const Telling& telling) {
    if (telling.host && !telling.host->isGuest() && telling.reason(Reason::configurationRolledBack) &&
        !std::exchange(isRollbackTold_, true))
        telling.tellOfHost(StoryKind::configuration,
                           QT_TRANSLATE_NOOP("text", "%1 deletes a change of members, and goes back to the voters %2."),
                           {serverNames(telling.state().configuration.voters, telling.cluster)});
}

/// A leader that has no entry of its own term cannot finish the change of its predecessor.
void Members::tellInheritedChange(const Telling& telling, Index heldBack) {
    const ServerState& leader = telling.state();
    const Term term = leader.persistent.currentTerm;
    // Its predecessor may have committed the change without telling anybody.
    if (heldBack != leader.configurationIndex || heldBack <= telling.cluster.committed().lastIndex() ||
        leader.persistent.log.lastTerm() == term || std::exchange(inheritedIn_, term) == term)
        return;
    Text text(QT_TRANSLATE_NOOP("text", "Enough servers hold the change, but its entry is from an earlier term."));
    addSentences(text, {kNeedsOwnEntry, {telling.name()}});
    telling.tell(StoryKind::configuration, std::move(text), {leader.id});
}

ServerSet Members::removedButRunning(const Cluster& cluster) const {
    ServerSet running;
    for (const Host& host : cluster.hosts()) {
        if (host.isActive() && removed_.contains(host.id()))
            running.insert(host.id());
    }
    return running;
}

/// Whether the event's server waits for a confirmation of its configuration that can still come.
static bool awaitsConfirmation(const Telling& telling) {
    const ServerState& leader = telling.state();
    const ServerSet reached = reachOf(telling.cluster, leader.id, MessageKind::appendEntries);
    for (const ServerId id : reached) {
        if (const Progress* peer = leader.progressOf(id);
            id != leader.id && peer && peer->matchIndex < leader.configurationIndex)
            return true;
    }
    return false;
}

static Text stuckChangeText(const Telling& telling) {
    Text text(kChangeIsStuck, {telling.name()});
    addSentences(text, shortfallOf(telling.cluster, telling.host->id(), MessageKind::appendEntries));
    const auto lack = std::find_if(text.next.begin(), text.next.end(),
                                   [](const Text& each) { return each.source == kLacksNewMajority; });
    // After a sentence about the old voters, "them" would mean those.
    if (lack != text.next.end() && !telling.state().configuration.voters.contains(telling.host->id()))
        text.next.insert(std::next(lack), QT_TRANSLATE_NOOP("text", "The leader itself is not among them."));
    return text;
}

/// Only when the entry has got as far as it can does a picture show that it is stuck.
void Members::followStuckChange(const Telling& telling) {
    const bool isStuck = leads(*telling.host) && isPredictable(telling.cluster) &&
                         telling.state().configurationIndex > telling.state().commitIndex &&
                         !mayCommitNewEntries(telling.cluster, stuckLeader_);
    if (isStuck && (telling.event.action || awaitsConfirmation(telling)))
        return;
    stuckLeader_ = 0;
    if (isStuck)
        telling.tell(StoryKind::configuration, stuckChangeText(telling),
                     serversWith(telling.host->id(), telling.state().configuration.members()));
}

void Members::tellAppended(const Telling& telling, const Configuration& next, const ServerSet& membersBefore) {
    const Cluster& cluster = telling.cluster;
    const std::string voters = serverNames(next.voters, cluster);
    const ServerSet learners = next.learners.without(membersBefore);
    const bool isInForce = telling.state().configuration == next;
    const bool isStuck = isInForce && isPredictable(cluster) && !mayCommitNewEntries(cluster, telling.host->id());
    const auto* add = telling.event.action ? telling.event.action->as<action::AddServer>() : nullptr;
    isRollbackTold_ = false;
    Text text;
    if (!next.outgoing.empty()) {
        text = {kBeginsJoint, {telling.name(), serverNames(next.outgoing, cluster), voters}};
        if (isInForce && isPredictable(cluster) && !isStuck)
            addSentences(text, kNeedsBothMajorities);
    } else if (!committed_.outgoing.empty()) {
        text = {kEndsJoint, {telling.name()}};
        if (isInForce && !next.isVoter(telling.host->id()))
            addSentences(text, {kLeadsWithoutVote, {telling.name()}});
        else if (const ServerSet added = next.voters.without(committed_.outgoing);
                 isInForce && added.size() == 1 && committed_.outgoing.without(next.voters).empty())
            addSentences(text, {kCountsAsVoter, {serverNames(added, cluster)}});
        else if (isInForce)
            addSentences(text, {next.voters.size() == 2
                                    ? QT_TRANSLATE_NOOP("text", "From now on, a commit needs both %1.")
                                    : QT_TRANSLATE_NOOP("text", "From now on, a majority of %1 is enough."),
                                {voters}});
    } else if (next.voters != committed_.voters && isInForce && isPredictable(cluster) && next.voters.size() > 1) {
        text = {kCountsAtOnce, {telling.name(), voters, number(next.votesNeeded()), number(next.voters.size())}};
        counted_ = next.voters;
    } else if (next.voters != committed_.voters) {
        text = {QT_TRANSLATE_NOOP("text", "%1 begins to change the voters to %2."), {telling.name(), voters}};
    } else if (!learners.empty() && add && add->voting) {
        text = {kIsToJoin, {cluster.nameOf(add->server)}};
        addSentences(text, {kFirstLearner, text.arguments});
    } else if (!learners.empty() && learners.without(wantedVoters(telling)).empty()) {
        text = counted(learners.size(), kFirstLearner, kFirstLearners, {serverNames(learners, cluster)});
    } else if (!learners.empty()) {
        text = counted(learners.size(),
                       QT_TRANSLATE_NOOP("text", "%1 joins as a learner, which gets the log but has no vote."),
                       QT_TRANSLATE_NOOP("text", "%1 join as learners, which get the log but have no vote."),
                       {serverNames(learners, cluster)});
    } else {
        return;
    }
    // Once for each change of the voters is enough.
    if (!isInForce && text.source != kEndsJoint && (!next.outgoing.empty() || next.voters != committed_.voters))
        addSentences(text, QT_TRANSLATE_NOOP("text", "The change takes effect only when it is applied."));
    if (isStuck && awaitsConfirmation(telling))
        stuckLeader_ = telling.host->id();
    else if (isStuck)
        addSentences(text, stuckChangeText(telling));
    // An action that adds a learner, or names the same voters again, needs no sentence of its own.
    if (StoryStep* action = telling.actionStep(); action && !learners.empty() && next.voters == committed_.voters &&
                                                  next.outgoing.empty() &&
                                                  (wantedVoters(telling) == committed_.voters || add))
        action->text = std::move(text);
    else
        telling.tell(StoryKind::configuration, std::move(text), serversWith(telling.host->id(), next.members()));
}

/// The arguments of `kChangeCommitted`.
static std::vector<std::string> namesOfChange(const Configuration& before, const Configuration& next,
                                              const Cluster& cluster) {
    const ServerSet& earlier = before.outgoing.empty() ? before.voters : before.outgoing;
    const ServerSet added = next.voters.without(earlier);
    const ServerSet removed = earlier.without(next.voters);
    const auto nameOf = [&](const ServerSet& servers) {
        return servers.empty() || added.size() > 1 || removed.size() > 1 ? "" : serverNames(servers, cluster);
    };
    return {serverNames(next.voters, cluster), nameOf(added), nameOf(removed)};
}

static Text stoppedVotersText(const Configuration& members, const Cluster& cluster) {
    ServerSet stopped;
    for (const Host& host : cluster.hosts()) {
        if (host.stopped && members.voters.contains(host.id()))
            stopped.insert(host.id());
    }
    if (stopped.empty())
        return {};
    return counted(stopped.size(), kStoppedIsVoter, QT_TRANSLATE_NOOP("text", "The stopped %1 are still voters."),
                   {serverNames(stopped, cluster)});
}

void Members::followCommits(const Telling& telling) {
    const Log& log = telling.cluster.committed();
    for (Index index = std::max(searched_, log.baseIndex()) + 1; index <= log.lastIndex(); ++index) {
        const Configuration* next = log.at(index).configuration();
        if (!next)
            continue;
        const Configuration before = std::exchange(committed_, *next);
        removed_ = removed_.united(before.members()).without(next->members());
        const ServerSet gone = before.members().without(next->members());
        const bool hasSameVoters = next->voters == before.voters && before.outgoing.empty();
        if (hasSameVoters && next->outgoing.empty() && gone.size() == 1)
            telling.tell(StoryKind::configuration,
                         {QT_TRANSLATE_NOOP("text", "The learner %1 is removed, and gets no more entries."),
                          {serverNames(gone, telling.cluster)}},
                         serversWith(0, gone));
        if (!next->outgoing.empty() || hasSameVoters)
            continue;
        Text text = counted(next->voters.size(),
                            QT_TRANSLATE_NOOP("text", "The change of members is committed: %1 is the only voter."),
                            kChangeCommitted, namesOfChange(before, *next, telling.cluster));
        // A leader that has removed itself is said to step down.
        const bool isOnlyLeader =
            telling.reason(Reason::leaderRemoved) && gone.size() == 1 && gone.contains(telling.host->id());
        if (gone.size() == 1 && !text.arguments[1].empty() && text.arguments[2] == serverNames(gone, telling.cluster))
            addSentences(text, {kHasReplaced, text.arguments});
        else if (!gone.empty() && !isOnlyLeader)
            addSentences(text, counted(gone.size(), kIsRemoved, kAreRemoved, {serverNames(gone, telling.cluster)}));
        if (const Host* host = gone.size() == 1 ? telling.cluster.findHost(*gone.begin()) : nullptr;
            host && host != telling.host && !host->isGuest() && leads(*host) &&
            host->server.state().configurationIndex < index && host->server.state().configuration.isVoter(host->id()))
            addSentences(text, {QT_TRANSLATE_NOOP("text", "%1 has not heard of that, and still acts as leader."),
                                {telling.cluster.nameOf(host->id())}});
        if (const std::size_t earlier = (before.outgoing.empty() ? before.voters : before.outgoing).size();
            earlier != next->voters.size() && next->voters.size() > 1 && std::exchange(counted_, {}) != next->voters)
            addSentences(text, {kMajorityIsNow,
                                {number(next->votesNeeded()), number(next->voters.size()), number(earlier / 2 + 1),
                                 number(earlier)}});
        const Text absent = roleOfAbsentCopies(telling);
        addSentences(text, absent.empty() ? stoppedVotersText(*next, telling.cluster) : absent);
        telling.tell(StoryKind::configuration, std::move(text), serversWith(0, next->voters));
    }
    searched_ = log.lastIndex();
}

} // namespace raft::story
