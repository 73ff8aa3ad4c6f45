// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Followers.h"

#include "raftcore/explain/Reach.h"
#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/story/Retries.h"

namespace raft::story {

static std::vector<IndexedEntry> commandsFrom(const Log& log, Index first) {
    std::vector<IndexedEntry> commands;
    for (Index index = first; log.has(index); ++index) {
        if (const Command* command = log.at(index).command(); command && command->kind != CommandKind::openSession)
            commands.push_back({index, log.at(index)});
    }
    return commands;
}

std::vector<IndexedEntry> missedBy(const Cluster& cluster, const Host& host) {
    constexpr Index kMostLookedAt = 1'000;
    const Log& own = host.server.state().persistent.log;
    const Log& committed = cluster.committed();
    Index shared = std::min(own.lastIndex(), committed.lastIndex());
    while (own.has(shared) && committed.has(shared) && own.termAt(shared) != committed.termAt(shared))
        --shared;
    return host.isGuest() || committed.lastIndex() - shared > kMostLookedAt ? std::vector<IndexedEntry>()
                                                                            : commandsFrom(committed, shared + 1);
}

std::vector<IndexedEntry> openAtLeader(const Cluster& cluster) {
    const ServerId leader = knownLeader(cluster);
    if (leader == 0)
        return {};
    const Log& log = cluster.server(leader).persistent.log;
    const Index committed = cluster.committed().lastIndex();
    if (!log.has(committed) || log.termAt(committed) != cluster.committed().lastTerm())
        return {};
    return commandsFrom(log, committed + 1);
}

Followers::Followers(const Cluster& start) {
    if (const ServerId leader = knownLeader(start); leader != 0)
        compareWith(start, leader, false);
}

Followers::Repair& Followers::repairOf(ServerId id) {
    if (repairs_.size() <= id)
        repairs_.resize(id + 1);
    return repairs_[id];
}

void Followers::markBehind(const Host& host) {
    const ServerState& state = host.server.state();
    if (Repair& repair = repairOf(host.id()); !repair.isBehind && !host.isGuest())
        repair = {true, state.persistent.log.lastIndex() + 1,
                  state.configuration.isVoter(state.id) ? state.configuration.voters : ServerSet()};
}

static bool endAlike(const Log& one, const Log& other) {
    return one.lastIndex() == other.lastIndex() && one.lastTerm() == other.lastTerm();
}

void Followers::compareWith(const Cluster& cluster, ServerId leader, bool onlyUnreached) {
    const Log& log = cluster.server(leader).persistent.log;
    // Nobody can have the entry with which a leader begins its term.
    const bool isNew = !onlyUnreached && log.has(log.lastIndex()) && !log.at(log.lastIndex()).command() &&
                       log.lastTerm() == cluster.server(leader).persistent.currentTerm;
    for (const Host& host : cluster.hosts()) {
        const Log& own = host.server.state().persistent.log;
        const bool lacksOnlyThat =
            isNew && own.lastIndex() + 1 == log.lastIndex() && own.lastTerm() == log.termAt(own.lastIndex());
        // It was behind an earlier leader only. The next command would be told as its catch-up.
        if (Repair& repair = repairOf(host.id());
            !onlyUnreached && endAlike(own, log) && repair.deleted.empty() && !repair.hasSnapshot)
            repair = {};
        if (host.id() == leader || repairOf(host.id()).isBehind || endAlike(own, log) || lacksOnlyThat)
            continue;
        if (!onlyUnreached || !host.isActive() ||
            !explaining::passes(cluster, MessageKind::appendEntries, leader, host.id()))
            markBehind(host);
    }
}

/// A message that was under way when its sender crashed can still bring a follower what it has missed.
void Followers::tellLastMessage(const Telling& telling) {
    const Host* sender = telling.cluster.findHost(telling.sender());
    const bool hasRestarted = pasts_[telling.sender()].returnedIn == telling.event.message->message->term;
    std::vector<IndexedEntry> commands = commandsIn(*telling.event.message->message);
    // Within its term, a leader that has restarted is a follower.
    const bool hasCrashed = sender && (sender->stopped || (hasRestarted && !leads(*sender)));
    if (!hasCrashed || commands.empty() || !telling.reason(Reason::entriesAppended))
        return;
    Text text(kLastMessage, {telling.name(), telling.cluster.nameOf(sender->id()), commandNames(commands)});
    telling.tell(StoryKind::detail, std::move(text), {telling.host->id()}, std::move(commands));
}

/// Why the log still has commands after a snapshot. Empty if it has none that are open.
static Text leftOutOfSnapshotText(const Telling& telling) {
    const ServerState& state = telling.state();
    const std::vector<IndexedEntry> open = commandsFrom(state.persistent.log, state.commitIndex + 1);
    const Index committed = telling.cluster.committed().lastIndex();
    // Neither reason would hold for all of them if only some are committed.
    if (open.empty() || !telling.event.action || (open.front().index <= committed && committed < open.back().index))
        return {};
    return {open.front().index > committed
                ? QT_TRANSLATE_NOOP("text", "A snapshot holds only what is committed, so the log keeps %1.")
                : QT_TRANSLATE_NOOP("text", "The log keeps %1, because %2 has not heard of that commit."),
            {commandNames(open), telling.name()}};
}

/// A deletion leaves no trace in a snapshot. Empty unless the event's server has one without a key that was deleted.
static Text deletionInSnapshotText(const Telling& telling) {
    const Log& log = telling.state().persistent.log;
    const std::string key = deletedKey(telling.cluster.committed(), log.baseIndex());
    // An entry after the snapshot could set it again.
    if (key.empty() || log.lastIndex() > log.baseIndex() || !telling.isSound || !telling.cluster.clients().empty())
        return {};
    return {QT_TRANSLATE_NOOP("text", "The snapshot has no %1, so that key stays deleted."), {key}};
}

/// What a snapshot has kept of the commands that it replaces. Empty if there are no values, or many.
static Text valuesInSnapshotText(const Host& host) {
    constexpr std::size_t kMostNamed = 3;
    constexpr std::size_t kLongestName = 24;
    if (host.store.keys().empty() || host.store.keys().size() > kMostNamed)
        return {};
    std::vector<std::string> values;
    host.store.keys().forEach([&values](const std::string& key, const std::string& value) {
        values.push_back(shortened(printable(key), kLongestName) + "=" + shortened(printable(value), kLongestName));
    });
    return {QT_TRANSLATE_NOOP("text", "That state is %1."), {enumerated(values)}};
}

static bool hasSnapshotOnItsWay(const Telling& telling) {
    return std::ranges::any_of(telling.cluster.inFlight(), [&telling](const InFlight& each) {
        return each.message->to == telling.host->id() && each.message->kind() == MessageKind::installSnapshot &&
               each.fate == LossReason::none && each.message->from == knownLeader(telling.cluster);
    });
}

void Followers::observe(const Telling& telling, const std::vector<IndexedEntry>& deleted) {
    const Event& event = telling.event;
    // Whoever drops or delays entries wants to see them sent again, unless a copy is on its way.
    if (event.action && event.message && event.action->is<action::Drop, action::Delay>()) {
        const auto* request = std::get_if<AppendEntries>(&event.message->message->body);
        if (request && !request->entries.empty() && telling.copiesOfMessage() == 0)
            markBehind(*telling.cluster.findHost(event.message->message->to));
    }
    if (!telling.host || telling.host->isGuest())
        return;
    if (const Because* taken = telling.reason(Reason::snapshotTaken);
        taken && (telling.actionStep() || snapshots_++ == 0)) {
        telling.dropActionStep();
        const auto lastIncluded = taken->values[0];
        const auto discardedEntries = taken->values[2];
        // An option lets the log keep its last entries.
        const bool discards = discardedEntries > 0;
        telling.tellOfHost(
            StoryKind::snapshot,
            discards ? kTakesSnapshot
                     : QT_TRANSLATE_NOOP("text",
                                         "%1 takes a snapshot of its state, which stands for its log up to entry %2."),
            {number(discards ? telling.state().persistent.log.baseIndex() : lastIncluded)});
        if (telling.event.action)
            addSentences(telling.steps.back().text, valuesInSnapshotText(*telling.host));
        addSentences(telling.steps.back().text, leftOutOfSnapshotText(telling));
    }
    followRead(telling);
    followRestart(telling);
    followReturn(telling);
    if (leads(*telling.host))
        return observeLeader(telling);
    const Index firstDeleted = telling.cluster.justDeleted().first;
    if (firstDeleted > 0 || telling.reason(Reason::appendRefusedTerm))
        markBehind(*telling.host);
    Repair& repair = repairOf(telling.host->id());
    if (telling.sender() != 0 &&
        (repair.isBehind || pasts_[telling.host->id()].returnedIn != 0 || event.message->arrived))
        tellLastMessage(telling);
    if (!repair.isBehind)
        return;
    repair.from = firstDeleted > 0 ? std::min(repair.from, firstDeleted) : repair.from;
    repair.deleted.insert(repair.deleted.end(), deleted.begin(), deleted.end());
    const Because* installed = telling.reason(Reason::snapshotInstalled);
    const bool isSecond = installed && std::exchange(repair.hasSnapshot, true);
    if (telling.sender() != 0)
        checkCaughtUp(telling);
    // Under a load, a slow follower can need one snapshot after the other.
    if (constexpr std::size_t kMostTold = 2; installed && repair.isBehind && ++repair.installed <= kMostTold)
        telling.tellOfHost(StoryKind::snapshot,
                           isSecond ? QT_TRANSLATE_NOOP("text", "%1 installs a newer snapshot, up to entry %2.")
                                    : kInstallsSnapshot,
                           {number(installed->values[0])});
}

/// Without this step, a second read would give another answer for no reason.
void Followers::followRead(const Telling& telling) {
    const ServerState& state = telling.state();
    const Log& committed = telling.cluster.committed();
    if (telling.reason(Reason::readLocally) && state.id != restarted_ && state.commitIndex < committed.lastIndex() &&
        state.persistent.log.hash() == committed.hash())
        std::tie(unaware_, unknownFrom_) = std::pair(state.id, state.commitIndex + 1);
    if (state.id != unaware_ || state.commitIndex < unknownFrom_)
        return;
    unaware_ = 0;
    const Log& log = state.persistent.log;
    if (telling.sender() != 0 && !leads(*telling.host) && log.has(state.commitIndex) &&
        log.at(state.commitIndex).command())
        telling.tellOfHost(
            StoryKind::detail, QT_TRANSLATE_NOOP("text", "A message from %2 tells %1 that %3 is committed."),
            {telling.cluster.nameOf(telling.sender()), commandNames({{state.commitIndex, log.at(state.commitIndex)}})});
}

/// Such a server has nothing to catch up on, so no other step says that it has recovered.
void Followers::followRestart(const Telling& telling) {
    constexpr Index kMostNamed = 5;
    const Cluster& cluster = telling.cluster;
    const ServerState& state = telling.state();
    Index& applied = pasts_[state.id].applied;
    const bool isRestart = telling.event.action && telling.event.action->is<action::Restart>();
    if (isRestart && knownLeader(cluster) != 0 && telling.isSound && applied > state.persistent.log.baseIndex() &&
        applied == state.persistent.log.lastIndex() && endAlike(state.persistent.log, cluster.committed()) &&
        !std::exchange(isRestartFollowed_, true))
        restarted_ = state.id;
    const Index before = std::exchange(applied, std::max(applied, state.lastApplied));
    const Index base = state.persistent.log.baseIndex();
    if (state.id != restarted_ || telling.sender() == 0 || state.commitIndex <= base)
        return;
    restarted_ = 0;
    const std::vector<IndexedEntry> commands = state.commitIndex == state.persistent.log.lastIndex() &&
                                                       state.commitIndex <= std::min(before, base + kMostNamed)
                                                   ? commandsFrom(state.persistent.log, base + 1)
                                                   : std::vector<IndexedEntry>();
    if (!commands.empty() && !repairOf(state.id).isBehind && !telling.reason(Reason::entriesAppended))
        telling.tellOfHost(StoryKind::detail, kLearnsCommits,
                           {cluster.nameOf(telling.sender()), commandNames(commands)});
}

/// A server that has only missed elections has no entries to catch up on, but its term changes.
void Followers::followReturn(const Telling& telling) {
    const ServerState& state = telling.state();
    const Term term = state.persistent.currentTerm;
    Term& returnedIn = pasts_[state.id].returnedIn;
    const ServerId leader = knownLeader(telling.cluster);
    if (telling.event.action && telling.event.action->is<action::Restart>() && telling.isSound) {
        returnedIn = term;
        // What it lacks need not be committed yet.
        if (leader != 0 && !endAlike(state.persistent.log, telling.cluster.server(leader).persistent.log))
            markBehind(*telling.host);
        // The leader has sent it while the server was away, so no other step comes before its arrival.
        if (telling.actionStep() && hasSnapshotOnItsWay(telling) &&
            !std::exchange(repairOf(state.id).getsSnapshot, true))
            addSentences(
                telling.actionStep()->text,
                {QT_TRANSLATE_NOOP("text", "The leader has discarded entries that %1 needs, so it sends its snapshot."),
                 {telling.name()}});
    }
    if (returnedIn == 0 || returnedIn == term)
        return;
    const Term before = std::exchange(returnedIn, 0);
    // The same message can tell it what is committed, and one sentence about it is enough.
    const bool isTold = !telling.steps.empty() && telling.steps.back().event == telling.event.record.index &&
                        telling.steps.back().text.source == kLearnsCommits && term == before + 1;
    if (leader == 0 || telling.sender() != leader || state.leader != leader || !telling.isSound || isTold ||
        repairOf(state.id).isBehind || !endAlike(state.persistent.log, telling.cluster.server(leader).persistent.log))
        return;
    telling.tellOfHost(
        StoryKind::caughtUp,
        term > before + 1
            ? QT_TRANSLATE_NOOP("text", "%1 hears from the leader %2, and goes from term %3 straight to term %4.")
            : QT_TRANSLATE_NOOP("text", "%1 hears from the leader %2, and follows it in term %4."),
        {telling.cluster.nameOf(leader), number(before), number(term)});
}

/// `names` are those of the leader and the follower.
static Text searchText(const Because& stepBack, bool isSecond, Index first, const std::vector<std::string>& names) {
    Text text(stepBack.reason == Reason::nextSkippedBack
                  ? QT_TRANSLATE_NOOP("text", "%1 goes back by whole terms, until the log of %2 matches.")
                  : QT_TRANSLATE_NOOP("text", "%1 goes back entry by entry, until the log of %2 matches."),
              names);
    addSentences(text,
                 {isSecond ? QT_TRANSLATE_NOOP("text", "It had guessed index %2, and tries %1 after two refusals.")
                           : QT_TRANSLATE_NOOP("text", "It had guessed index %2, and tries %1 after a refusal."),
                  {number(stepBack.values[of::PeerIndex::after]),
                   number(isSecond ? first : stepBack.values[of::PeerIndex::before])}});
    return text;
}

/// Whether a snapshot from the event's server gets to this follower, and is not refused for its term.
static bool canTakeSnapshot(const Host& follower, const Telling& telling) {
    return follower.isActive() &&
           follower.server.state().persistent.currentTerm <= telling.state().persistent.currentTerm &&
           explaining::passes(telling.cluster, MessageKind::installSnapshot, telling.host->id(), follower.id());
}

void Followers::observeLeader(const Telling& telling) {
    const ServerState& state = telling.state();
    const std::uint16_t marks = telling.event.record.marks;
    if (telling.cluster.leader() == state.id)
        repairOf(state.id).isBehind = false;
    // Nobody has to catch up with a leader whose term is over.
    if ((marks & (mark::kLeader | mark::kCommit)) != 0 && telling.cluster.leader() == state.id)
        compareWith(telling.cluster, state.id, (marks & mark::kLeader) == 0);
    // A learner has caught up far enough once it is made a voter. It can stay one entry behind for the whole change,
    // and would be said to get its commands long after it has them.
    if (telling.reason(Reason::configurationAppended) && !telling.event.action) {
        for (const ServerId id : state.configuration.voters) {
            if (!state.configuration.outgoing.empty() && !state.configuration.outgoing.contains(id))
                repairOf(id) = {};
        }
    }
    for (const Because& because : telling.event.reasons) {
        const bool isBack = because.reason == Reason::nextSteppedBack || because.reason == Reason::nextSkippedBack;
        if (!isBack && because.reason != Reason::chunkSent)
            continue;
        const auto peer = static_cast<ServerId>(because.values[0]);
        const Host* follower = telling.cluster.findHost(peer);
        const bool lacksNothing = follower && endAlike(follower->server.state().persistent.log, state.persistent.log);
        if (!follower || (isBack && lacksNothing))
            continue;
        if (!lacksNothing)
            markBehind(*follower);
        const bool skips = because.reason == Reason::nextSkippedBack &&
                           follower->server.state().persistent.log.lastIndex() > because.values[of::PeerIndex::after];
        Repair& repair = repairOf(peer);
        if (isBack && repair.stepsBack == 0)
            repair.searchedFrom = because.values[of::PeerIndex::before];
        const std::vector<std::string> names{telling.name(), telling.cluster.nameOf(peer)};
        if (!isBack && canTakeSnapshot(*follower, telling) && !std::exchange(repair.getsSnapshot, true))
            telling.tell(StoryKind::snapshot, {kSendsSnapshot, names}, {state.id, peer});
        else if (isBack && (++repair.stepsBack == 2 || skips) &&
                 std::exchange(repairTerm_, state.persistent.currentTerm) != state.persistent.currentTerm)
            // For a server that joins with an empty log, that is routine.
            telling
                .tell(StoryKind::repair, searchText(because, repair.stepsBack == 2, repair.searchedFrom, names),
                      {state.id, peer})
                .isMinor = !state.configuration.isVoter(peer);
    }
}

/// Why the last entry of a follower that has caught up stays uncommitted on a majority. Empty if it does not.
static Text waitingEntryText(const Telling& telling) {
    const ServerState& state = telling.state();
    const Log& log = state.persistent.log;
    const Index last = log.lastIndex();
    if (!telling.isSound || !log.has(last) || !log.at(last).command() || !log.at(last).command()->isNamed() ||
        log.lastTerm() == state.persistent.currentTerm || last <= telling.cluster.committed().lastIndex())
        return {};
    ServerSet holders;
    for (const Host& host : telling.cluster.hosts()) {
        if (endAlike(host.server.state().persistent.log, log))
            holders.insert(host.id());
    }
    if (!state.configuration.isMajority(holders))
        return {};
    return {kWaitsForNewEntry, {commandNames({{last, log.at(last)}})}};
}

/// Says where these entries come from, if a snapshot or an earlier leader could be expected to have brought them.
static Text originText(const Telling& telling, const std::vector<IndexedEntry>& got) {
    const auto hasSnapshot = [](const Host& host) { return host.server.state().persistent.log.baseIndex() > 0; };
    if (!got.empty() && telling.cluster.options().snapshots.everyEntries == 0 &&
        std::any_of(telling.cluster.hosts().begin(), telling.cluster.hosts().end(), hasSnapshot))
        return {QT_TRANSLATE_NOOP("text", "The log of the leader %1 still had that, so no snapshot was needed."),
                {telling.cluster.nameOf(telling.sender())}};
    if (got.empty() || got.front().entry.term != got.back().entry.term ||
        got.back().entry.term >= telling.state().persistent.currentTerm)
        return {};
    return counted(got.size(), kInheritedEntry, kInheritedEntries,
                   {telling.cluster.nameOf(telling.sender()), number(got.back().entry.term)});
}

/// The arrow of the message that brings these commands would be taken for one that somebody has delayed.
static Text resendingText(const Telling& telling, const std::vector<IndexedEntry>& got) {
    constexpr Time kLate = 50'000;
    const auto isDelayed = [&](const InFlight& each) {
        return each.message->to == telling.host->id() && each.fate == LossReason::none &&
               each.cause < telling.event.message->cause && each.due > telling.cluster.now() + kLate &&
               std::ranges::contains(commandsIn(*each.message), got.front());
    };
    return !got.empty() && std::ranges::any_of(telling.cluster.inFlight(), isDelayed)
               ? QT_TRANSLATE_NOOP("text", "The leader has sent that again, and the first message is still on its way.")
               : Text();
}

void Followers::checkCaughtUp(const Telling& telling) {
    const Log& log = telling.state().persistent.log;
    const ServerId leader = telling.sender();
    if (leader != telling.cluster.leader() || !endAlike(log, telling.cluster.server(leader).persistent.log))
        return;
    const Repair repair = std::exchange(repairOf(telling.host->id()), {});
    const std::vector<IndexedEntry> got =
        repair.hasSnapshot ? std::vector<IndexedEntry>() : commandsFrom(log, repair.from);
    // If its log has not changed just now, the entries came from an earlier leader.
    const bool hasChanged = telling.reason(Reason::entriesAppended) || telling.reason(Reason::snapshotInstalled) ||
                            telling.cluster.justDeleted().first > 0;
    const bool hasNoCommands = got.empty() && repair.deleted.empty() && !repair.hasSnapshot;
    const Configuration& members = telling.state().configuration;
    if (hasChanged && hasNoCommands && !repair.voters.empty() && repair.voters != members.voters &&
        members.outgoing.empty() && telling.state().configurationIndex <= telling.cluster.committed().lastIndex())
        telling.tellOfHost(
            StoryKind::caughtUp,
            repair.voters.contains(leader)
                ? QT_TRANSLATE_NOOP("text", "%1 catches up, and only now learns of the change of members.")
                : QT_TRANSLATE_NOOP("text", "%1 takes entries from %2, and only now learns that %2 is a voter."),
            {telling.cluster.nameOf(leader)});
    if (!hasChanged || hasNoCommands)
        return;
    Text text(telling.reason(Reason::snapshotInstalled)
                  ? QT_TRANSLATE_NOOP("text", "%1 installs the snapshot, and has caught up.")
              : repair.hasSnapshot ? kCaughtUpAfterSnapshot
              : got.empty()        ? QT_TRANSLATE_NOOP("text", "%1 has caught up.")
                                   : kHasCaughtUp,
              {telling.name(),
               commandNamesBeside(got, repair.deleted.empty() ? earlierTriesOf(got, telling.state().persistent.log)
                                                              : repair.deleted)});
    if (telling.reason(Reason::snapshotInstalled))
        addSentences(text, deletionInSnapshotText(telling));
    // The snapshot was sent while the server was away, so no step has told why.
    if (repair.hasSnapshot && !repair.getsSnapshot)
        addSentences(text,
                     {QT_TRANSLATE_NOOP("text", "The leader had discarded entries that %1 lacked."), {telling.name()}});
    addSentences(text, resendingText(telling, got));
    // Its copy looks like the one that the leader is waiting for.
    if (isPredictable(telling.cluster) && !reachesMajority(telling.cluster, leader, MessageKind::appendEntries) &&
        telling.cluster.server(leader).configuration.learners.contains(telling.host->id()))
        addSentences(text, {kLearnerDoesNotCount, {telling.name()}});
    if (!repair.deleted.empty())
        addSentences(text, {kHasDeleted, {telling.name(), commandNamesBeside(repair.deleted, got)}});
    const Text waiting = waitingEntryText(telling);
    addSentences(text, waiting.empty() && text.next.empty() ? originText(telling, got) : waiting);
    telling.tell(StoryKind::caughtUp, std::move(text), {telling.host->id()}, got);
}

} // namespace raft::story
