// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Commands.h"

#include "raftcore/explain/Reach.h"
#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/story/CommitReasons.h"
#include "raftcore/story/LogValues.h"
#include "raftcore/story/Retries.h"

#include <algorithm>

namespace raft::story {

static constexpr std::size_t kMostDoomed = 64;
/// Opening a session is no command of a user.
static bool isCommandEntry(const Entry& entry) {
    return entry.command() && entry.command()->kind != CommandKind::openSession &&
           entry.command()->kind != CommandKind::noOp;
}

static bool hasWholeLog(const Host& host) { return !host.knowledge || host.knowledge->hasWholeLog(); }

static bool isCrash(const Telling& telling) { return telling.event.action && telling.event.action->is<action::Stop>(); }

/// Whether the event can take entries from a disk.
static bool isLossOfDisk(const Telling& telling) {
    return telling.event.action && telling.event.action->is<action::Stop, action::Disk>();
}

Commands::Commands(const Cluster& start) : committed_(start.committed().lastIndex()), countedAt_(start.now()) {
    for (const Host& host : start.hosts()) {
        const Log& log = host.server.state().persistent.log;
        logs_.resize(std::max<std::size_t>(logs_.size(), host.id() + 1));
        logs_[host.id()] = {log.lastIndex(), log.hash(), host.server.state().commitIndex};
        for (Index index = std::max(committed_, log.baseIndex()) + 1; hasWholeLog(host) && index <= log.lastIndex();
             ++index) {
            if (!isCommandEntry(log.at(index)))
                continue;
            Open& open = open_.try_emplace({index, log.termAt(index)}, Open{log.at(index)}).first->second;
            open.holders.insert(host.id());
            open.isRetried = !start.clients().empty();
        }
    }
}

void Commands::observe(const Telling& telling) {
    justDeleted_.clear();
    const auto* submit = telling.event.action ? telling.event.action->as<action::Submit>() : nullptr;
    if (const auto* timing = telling.event.action ? telling.event.action->as<action::SetTiming>() : nullptr)
        isTimed_ = isTimed_ || timing->latency;
    if (const auto* disk = telling.event.action ? telling.event.action->as<action::Disk>() : nullptr)
        isTimed_ = isTimed_ || disk->state == DiskState::slow;
    if (submit && telling.reason(Reason::clientEnqueues))
        awaited_.push_back(submit->command);
    if (telling.host && hasWholeLog(*telling.host)) {
        followLog(telling);
        if (telling.reason(Reason::commitHeldBack))
            tellOldTerm(telling);
        if ((telling.event.record.marks & mark::kLeader) != 0)
            tellLack(telling);
        if (isCrash(telling))
            tellOpenAtCrash(telling);
    }
    if (telling.cluster.committed().lastIndex() > committed_)
        commit(telling);
    if (telling.host && hasWholeLog(*telling.host))
        logs_[telling.host->id()].commitIndex = telling.state().commitIndex;
    // The last copy can also be on a disk whose write ends, or in a message that is lost.
    if (!orphans_.empty())
        checkCopies(telling);
    if (!counted_.empty() && telling.event.record.time >= countedAt_ + countEvery_) {
        constexpr Time kLongestSilence = 16'000'000;
        countEvery_ = std::min(2 * countEvery_, kLongestSilence);
        flush(telling);
    }
}

void Commands::followLog(const Telling& telling) {
    const ServerId id = telling.host->id();
    const Log& log = telling.state().persistent.log;
    if (logs_.size() <= id)
        logs_.resize(id + 1);
    const LogSeen before = std::exchange(logs_[id], {log.lastIndex(), log.hash(), logs_[id].commitIndex});
    if (before.hash == log.hash() && before.last == log.lastIndex())
        return;
    Index kept = before.last;
    if (before.last < log.baseIndex() || before.last > log.lastIndex() || log.hashUpTo(before.last) != before.hash) {
        kept = telling.cluster.justDeleted().first > 0 ? telling.cluster.justDeleted().first - 1 : 0;
        noteDeletions(telling, kept + 1);
        if (!telling.isSound && (telling.cluster.justDeleted().first > 0 || isLossOfDisk(telling)))
            tellCommittedDeleted(telling, kept + 1, before.last);
    }
    tellArrivalOverCommitted(telling, kept);
    // The followers on its side get such an entry too.
    for (auto& [key, doomed] : doomed_) {
        if (holdsEntry(log, key.first, key.second))
            doomed.holders.insert(id);
    }
    for (Index index = std::max({kept, log.baseIndex(), committed_}) + 1; index <= log.lastIndex(); ++index) {
        const Key key{index, log.termAt(index)};
        // A follower can get an entry that was already called lost.
        const bool isOwn = leads(*telling.host) && key.second == telling.state().persistent.currentTerm;
        // A message that was made up can have put something else in that place.
        if (const auto other = open_.find(key); isOwn && other != open_.end() && other->second.entry != log.at(index))
            open_.erase(other);
        auto open = open_.find(key);
        if (open == open_.end() && isCommandEntry(log.at(index)) &&
            (isOwn || telling.host->isGuest() || !telling.isSound)) {
            open = open_.emplace(key, Open{log.at(index)}).first;
            if (isOwn)
                tellArrival(telling, {index, log.at(index)}, open->second);
        }
        if (open == open_.end())
            continue;
        open->second.holders.insert(id);
        if (const Host* sender = telling.cluster.findHost(telling.sender()); sender && sender->stopped)
            open->second.fromCrashed.insert(id);
        if (open->second.awaited.contains(id))
            tellCopies(telling, {index, log.at(index)}, open->second);
        if (open->second.isStuck)
            tellUnheard(telling, {index, log.at(index)}, open->second);
    }
}

/// Only a broken rule or a lying disk makes this possible.
void Commands::tellCommittedDeleted(const Telling& telling, Index from, Index last) {
    const Log& log = telling.state().persistent.log;
    std::vector<IndexedEntry> deleted;
    for (auto each = done_.lower_bound({from, 0}); each != done_.end() && each->first.first <= last; ++each) {
        if (each->second.holders.contains(telling.host->id()) && each->first.first > log.baseIndex() &&
            !holdsEntry(log, each->first.first, each->first.second)) {
            each->second.holders.erase(telling.host->id());
            deleted.push_back({each->first.first, each->second.entry});
        }
    }
    if (StoryStep* crash = telling.actionStep(); crash && isLossOfDisk(telling) && !deleted.empty())
        crash->text.next.insert(crash->text.next.begin(),
                                {QT_TRANSLATE_NOOP("text", "%1 loses %2, which it had reported as stored."),
                                 {telling.name(), commandNames(deleted)}});
    else if (!deleted.empty())
        telling.tell(StoryKind::overwritten,
                     counted(deleted.size(), QT_TRANSLATE_NOOP("text", "%1 deletes %2, although it was committed."),
                             QT_TRANSLATE_NOOP("text", "%1 deletes %2, although they were committed."),
                             {telling.name(), commandNames(deleted)}),
                     {telling.host->id()}, deleted);
}

/// Why a leader that has been replaced cannot commit the command that it has just got.
static Text doomedText(const Telling& telling) {
    const ServerState& leader = telling.state();
    const ServerSet reached = reachOf(telling.cluster, leader.id, MessageKind::appendEntries);
    ServerSet ahead;
    for (const Host& host : telling.cluster.hosts()) {
        if (reached.contains(host.id()) && host.server.state().persistent.currentTerm > leader.persistent.currentTerm)
            ahead.insert(host.id());
    }
    if (ahead.size() < 2)
        return {QT_TRANSLATE_NOOP("text", "%1 can never commit that: another entry is committed in its place."),
                {telling.name()}};
    return {QT_TRANSLATE_NOOP("text", "%1 can never commit that: its term %3 is over, and %2 know it."),
            {telling.name(), serverNames(ahead, telling.cluster), number(leader.persistent.currentTerm)}};
}

/// A leader that lacks committed entries puts a new command in the place of one of them.
void Commands::tellArrivalOverCommitted(const Telling& telling, Index kept) {
    const Log& log = telling.state().persistent.log;
    const Index last = log.lastIndex();
    if (!telling.event.action || !leads(*telling.host) || last <= kept || last > committed_ || !log.has(last) ||
        !isCommandEntry(log.at(last)))
        return;
    // A guest can report an old entry with the same line as the action.
    if (const Log& committed = telling.cluster.committed();
        telling.isSound && committed.has(last) && committed.termAt(last) == log.termAt(last))
        return;
    const std::vector<IndexedEntry> command{{last, log.at(last)}};
    telling.dropActionStep();
    Text text(kSent, {telling.name(), commandNames(command)});
    // In a sound run, this is a leader that has been replaced without knowing it.
    addSentences(
        text, telling.isSound
                  ? doomedText(telling)
                  : Text(QT_TRANSLATE_NOOP("text", "%1 stores it as entry %2, although another entry %2 is committed."),
                         {telling.name(), number(last)}));
    telling.tell(telling.isSound ? StoryKind::lost : StoryKind::command, std::move(text), {telling.host->id()},
                 command);
    if (doomed_.size() < kMostDoomed)
        doomed_.try_emplace({last, log.termAt(last)}, Open{log.at(last)})
            .first->second.holders.insert(telling.host->id());
}

void Commands::noteDeletions(const Telling& telling, Index from) {
    const ServerState& state = telling.state();
    std::vector<IndexedEntry> news;
    bool wasOnMajority = false;
    for (auto each = open_.lower_bound({from, 0}); each != open_.end(); ++each) {
        auto& [key, open] = *each;
        if (!open.holders.contains(state.id) || holdsEntry(state.persistent.log, key.first, key.second))
            continue;
        open.wasOnMajority = open.wasOnMajority || state.configuration.isMajority(open.holders);
        open.holders.erase(state.id);
        justDeleted_.push_back({key.first, open.entry});
        if (open.holders.empty())
            orphans_.push_back(key);
        else if (!open.isCounted && !std::exchange(open.isDeletionTold, true)) {
            news.push_back(justDeleted_.back());
            wasOnMajority = open.wasOnMajority;
        }
    }
    for (auto each = doomed_.lower_bound({from, 0}); each != doomed_.end();) {
        auto& [key, open] = *each;
        if (open.holders.contains(state.id) && !holdsEntry(state.persistent.log, key.first, key.second)) {
            open.holders.erase(state.id);
            justDeleted_.push_back({key.first, open.entry});
        }
        each = open.holders.empty() ? doomed_.erase(each) : std::next(each);
    }
    std::sort(justDeleted_.begin(), justDeleted_.end(),
              [](const IndexedEntry& a, const IndexedEntry& b) { return a.index < b.index; });
    if (news.empty() || telling.cluster.justDeleted().first == 0)
        return;
    Text text(QT_TRANSLATE_NOOP("text", "%1 deletes %2, because the leader has another entry at that index."),
              {telling.name(), commandNamesBeside(news, inPlacesOf(news, state.persistent.log))});
    if (wasOnMajority && news.size() == 1 && telling.isSound)
        addSentences(text, QT_TRANSLATE_NOOP("text", "A majority held it, but it was not committed."));
    telling.tell(StoryKind::overwritten, std::move(text), {state.id}, std::move(news));
}

/// A client gives each attempt its session's numbers.
static bool isSameOrder(const Command& one, const Command& other) { return one.text() == other.text(); }

/// Whether two entries would be taken for one, because a story has the same name for both.
static bool areDuplicates(const Entry& one, const Entry& other) {
    return one.command()->isNamed() && isSameOrder(*one.command(), *other.command());
}

/// The same command can be the leader's last one, or one that is not committed yet. Others are no cause for confusion.
Index Commands::duplicateOf(const Telling& telling, const IndexedEntry& command) const {
    constexpr Index kFarthest = 8;
    const Log& log = telling.state().persistent.log;
    if (command.entry.command()->kind == CommandKind::get)
        return 0;
    bool isLast = true;
    for (Index index = command.index - 1; log.has(index) && index + kFarthest > command.index; --index) {
        if (!isCommandEntry(log.at(index)))
            continue;
        if ((std::exchange(isLast, false) || index > committed_) && areDuplicates(command.entry, log.at(index)))
            return index;
    }
    return 0;
}

/// A follower that hears the leader would be expected to get this entry. Empty if none is held up by a lost answer.
static Text unconfirmedText(const Telling& telling, Index index) {
    const Cluster& cluster = telling.cluster;
    const ServerState& leader = telling.state();
    const Options& options = cluster.options();
    if (options.entriesPerMessage > 1 || options.pipelining > 0 || options.batching)
        return {};
    ServerSet held;
    for (const Host& host : cluster.hosts()) {
        const Progress* peer = leader.progressOf(host.id());
        if (peer && host.id() != leader.id && host.isActive() && peer->nextIndex < index &&
            explaining::passes(cluster, MessageKind::appendEntries, leader.id, host.id()) &&
            !explaining::passes(cluster, MessageKind::appendEntriesReply, host.id(), leader.id))
            held.insert(host.id());
    }
    if (held.empty())
        return {};
    return {QT_TRANSLATE_NOOP("text", "The answers of %2 get lost, so %1 only repeats an earlier entry there."),
            {telling.name(), serverNames(held, cluster)}};
}

void Commands::tellArrival(const Telling& telling, const IndexedEntry& command, Open& open) {
    constexpr std::size_t kNamedOfLoad = 3;
    const Cluster& cluster = telling.cluster;
    const ServerId id = telling.host->id();
    const Command& words = *command.entry.command();
    const auto awaited = std::find_if(awaited_.begin(), awaited_.end(),
                                      [&words](const Command& each) { return isSameOrder(each, words); });
    const bool isByHand = telling.event.action && !telling.host->isGuest();
    if (awaited != awaited_.end())
        awaited_.erase(awaited);
    else if (!isByHand)
        open.isCounted = ++fromLoad_ > kNamedOfLoad;
    open.isRetried = !isByHand && (!cluster.clients().empty() || telling.host->isGuest());
    open.since = telling.event.record.time;
    open.leader = id;
    const bool isStuck = (!open.isCounted || stuckTerm_ != command.entry.term) && isPredictable(cluster) &&
                         !mayCommitNewEntries(cluster, id);
    if (open.isCounted && !isStuck)
        return;
    telling.dropActionStep();
    Text text(words.isNamed() ? kSent : QT_TRANSLATE_NOOP("text", "%1 gets a command, and stores it as %2."),
              {telling.name(), commandNames({command})});
    if (isStuck) {
        open.isStuck = stuckTerm_ != command.entry.term;
        stuckTerm_ = command.entry.term;
        const Text shortfall = shortfallOf(cluster, id, MessageKind::appendEntries);
        ServerSet reached = reachOf(cluster, id, MessageKind::appendEntries);
        reached.erase(id);
        const bool isJoint = !cluster.server(id).configuration.outgoing.empty();
        open.awaited = shortfall.source == kReachesOnly || isJoint ? reached : ServerSet();
        addSentences(text, {open.awaited.empty() ? kOnlyAppends : kCopiesOnlyTo,
                            {telling.name(), serverNames(open.awaited, cluster)}});
        const Text unconfirmed = shortfall.source == kHearsOnly ? unconfirmedText(telling, command.index) : Text();
        addSentences(text, unconfirmed.empty() ? shortfall : unconfirmed);
        addSentences(text,
                     uncountedText(open.awaited.intersection(cluster.server(id).configuration.learners), cluster));
    } else if (open.sameAs = isByHand ? duplicateOf(telling, command) : 0; open.sameAs != 0) {
        addSentences(text, isRetry(cluster, words) ? arrivalOfRetry(telling)
                                                   : Text(kAppendsDuplicate, {telling.name(), number(open.sameAs)}));
    }
    telling.tell(isStuck ? StoryKind::stuck : StoryKind::command, std::move(text), {id}, {command});
}

/// Only now does a picture show that a command is stuck. Folding moves the step of its arrival here.
void Commands::tellCopies(const Telling& telling, const IndexedEntry& command, Open& open) {
    open.awaited.erase(telling.host->id());
    const Cluster& cluster = telling.cluster;
    if (open.awaited.empty() && open.holders.size() > 1 &&
        !cluster.server(open.leader).configuration.isMajority(open.holders))
        telling
            .tell(StoryKind::detail, {kHeldByFew, {serverNames(open.holders, cluster), commandNames({command})}},
                  serversWith(open.leader, open.holders), {command})
            .isMinor = true;
}

/// The entries get through, but the answers don't.
void Commands::tellUnheard(const Telling& telling, const IndexedEntry& command, Open& open) const {
    const Cluster& cluster = telling.cluster;
    const ServerId leader = knownLeader(cluster);
    if (leader == 0 || cluster.server(leader).persistent.currentTerm != command.entry.term ||
        !cluster.server(leader).configuration.isMajority(open.holders))
        return;
    ServerSet unheard;
    for (const Host& host : cluster.hosts()) {
        if (host.isActive() && host.id() != leader &&
            explaining::passes(cluster, MessageKind::appendEntries, leader, host.id()) &&
            !explaining::passes(cluster, MessageKind::appendEntriesReply, host.id(), leader))
            unheard.insert(host.id());
    }
    // The picture should show the entry in each log that it gets to, and an answer that gets lost.
    if (!unheard.without(open.holders).empty())
        return;
    open.isStuck = false;
    if (isPredictable(cluster) && command.index > cluster.committed().lastIndex() && !unheard.empty() &&
        !mayCommitNewEntries(cluster, leader))
        telling.tell(StoryKind::stuck, {kHeldUnheard, {cluster.nameOf(leader), commandNames({command})}},
                     serversWith(leader, open.holders), {command});
}

/// Adds to the step of a leader's crash what it leaves undecided.
void Commands::tellOpenAtCrash(const Telling& telling) {
    constexpr std::size_t kMostNamed = 3;
    StoryStep* step = telling.actionStep();
    const ServerState& state = telling.state();
    std::vector<IndexedEntry> left;
    for (const auto& [key, open] : open_) {
        if (key.second == state.persistent.currentTerm && open.leader == state.id && !open.isCounted &&
            open.entry.command()->isNamed())
            left.push_back({key.first, open.entry});
    }
    if (!step || left.empty() || left.size() > kMostNamed)
        return;
    step->text.next.insert(step->text.next.begin(),
                           {Text(kStillOpen, {telling.name(), commandNames(left)}), Text(kHasNoAnswer)});
    for (const IndexedEntry& each : left)
        open_.at({each.index, each.entry.term}).isUnanswered = true;
    step->commands = std::move(left);
}

void Commands::tellOldTerm(const Telling& telling) {
    const ServerState& state = telling.state();
    const Log& log = state.persistent.log;
    const Index index = telling.reason(Reason::commitHeldBack)->values[0];
    const auto open = log.has(index) ? open_.find({index, log.termAt(index)}) : open_.end();
    if (open == open_.end() || oldEntryTerm_ == state.persistent.currentTerm)
        return;
    // With an entry of its own on the way, the leader waits no longer than for any other commit.
    const bool hasOwnEntry = log.lastTerm() == state.persistent.currentTerm;
    const Options& options = telling.cluster.options();
    if (hasOwnEntry && (options.noOp || options.entriesPerMessage > log.lastIndex() - index) &&
        reachesMajority(telling.cluster, state.id, MessageKind::appendEntries))
        return;
    oldEntryTerm_ = state.persistent.currentTerm;
    const ServerSet voters = state.configuration.allVoters();
    const std::vector<IndexedEntry> command{{index, open->second.entry}};
    Text text(kOfEarlierTerm, {number(open->second.holders.intersection(voters).size()),
                               countOfVoters(voters, telling.cluster), commandNames(command)});
    addSentences(text, {kNeedsOwnEntry, {telling.name()}});
    telling.tell(StoryKind::stuck, std::move(text), serversWith(state.id, open->second.holders), command).isMinor =
        !open->second.entry.command()->isNamed();
}

/// Adds to the step of a new leader what it does not hold, or else what it takes over.
void Commands::tellLack(const Telling& telling) const {
    constexpr std::size_t kMostOpen = 16;
    if (open_.size() > kMostOpen || telling.steps.empty() || telling.steps.back().kind != StoryKind::leader ||
        telling.steps.back().event != telling.event.record.index)
        return;
    StoryStep& step = telling.steps.back();
    std::vector<IndexedEntry> held;
    for (const auto& [key, open] : open_) {
        if (!open.isCounted && open.entry.command()->isNamed() && !open.holders.empty())
            (open.holders.contains(telling.host->id()) ? held : step.commands).push_back({key.first, open.entry});
    }
    if (!step.commands.empty())
        return addSentences(step.text, {kNotHeld, {commandNames(step.commands)}});
    if (held.empty() || telling.cluster.hasGuests())
        return;
    // The picture of the crash shows its log without them.
    const bool cameLate =
        open_.at({held.front().index, held.front().entry.term}).fromCrashed.contains(telling.host->id());
    addSentences(step.text,
                 {cameLate ? QT_TRANSLATE_NOOP("text", "The new leader holds %1, which was on its way at the crash.")
                           : QT_TRANSLATE_NOOP("text", "The new leader still holds %1."),
                  {commandNames(held)}});
}

/// Tells these commits if they are only those of a retry and, perhaps, of its first try at index `first`.
static bool tellRetryCommitted(const Telling& telling, const std::vector<IndexedEntry>& commands, Index first) {
    const bool isWithFirst = commands.size() == 2 && commands.front().index == first;
    const Log& log = telling.cluster.committed();
    if (!telling.isSound || (commands.size() > 1 && !isWithFirst) || !log.has(first) ||
        !isRetry(telling.cluster, *commands.back().entry.command()))
        return false;
    const Text text = commitOfRetry(log, commands.back(), first, isWithFirst);
    if (!text.empty())
        telling.tell(StoryKind::committed, text, serversWith(telling.host ? telling.host->id() : 0), commands);
    return !text.empty();
}

void Commands::commit(const Telling& telling) {
    const Log& log = telling.cluster.committed();
    committed_ = log.lastIndex();
    std::vector<IndexedEntry> done;
    std::vector<IndexedEntry> unanswered;
    std::vector<Key> replaced;
    bool hasOldEntries = false;
    Time since = kNever;
    Index sameAs = 0;
    for (auto each = open_.begin(); each != open_.end() && each->first.first <= committed_;) {
        const auto& [key, open] = *each;
        // What every server has already compacted was in all their logs.
        const bool isDone = log.has(key.first) ? log.at(key.first) == open.entry
                                               : telling.host && open.holders.contains(telling.host->id());
        if (!isDone) {
            replaced.push_back(key);
            ++each;
            continue;
        }
        (open.isCounted ? counted_ : done).push_back({key.first, open.entry});
        if (open.isUnanswered && !open.isRetried)
            unanswered.push_back(done.back());
        hasOldEntries = hasOldEntries || (!open.isCounted && key.second < log.lastTerm());
        since = open.since;
        sameAs = open.sameAs;
        if (constexpr std::size_t kMostDone = 16;
            !open.isCounted && done_.emplace(key, open).second && done_.size() > kMostDone)
            done_.erase(done_.begin());
        each = open_.erase(each);
    }
    const bool hasToldRetry = !done.empty() && tellRetryCommitted(telling, done, sameAs);
    if (!done.empty() && !hasToldRetry)
        tellCommitted(telling, std::move(done), hasOldEntries, since);
    if (!unanswered.empty() && !hasToldRetry)
        addSentences(telling.steps.back().text,
                     counted(unanswered.size(), kUnansweredIsKept, kUnansweredAreKept, {commandNames(unanswered)}));
    if (!replaced.empty())
        tellLost(telling, replaced, true);
}

static bool hasDuplicates(const std::vector<IndexedEntry>& commands) {
    const auto areSame = [](const IndexedEntry& a, const IndexedEntry& b) { return areDuplicates(a.entry, b.entry); };
    return std::adjacent_find(commands.begin(), commands.end(), areSame) != commands.end();
}

/// Says whether each compare-and-set among these committed commands finds what it expects. Empty if that is not known.
static Text resultsOfSwaps(const Log& committed, const std::vector<IndexedEntry>& commands) {
    Text text;
    for (const IndexedEntry& entry : commands) {
        const Command& command = *entry.entry.command();
        const std::optional<Store> store =
            command.kind == CommandKind::compareAndSet ? storeAfter(committed, entry.index - 1) : std::nullopt;
        if (!store || store->knows(command))
            continue;
        const std::string* value = store->find(command.key);
        // Two commands with the same words would be taken for one.
        const IndexedEntry named = hasDuplicates(commands) ? IndexedEntry{entry.index} : entry;
        const std::vector<std::string> words{commandNames({named}, Place::atBeginning),
                                             shortened(printable(command.key), 24), value ? valueName(*value) : "",
                                             valueName(command.value), valueName(command.expected.text())};
        addSentences(text, {!value                              ? kSwapFindsNothing
                            : *value == command.expected.text() ? kSwapSucceeds
                                                                : kSwapFindsOther,
                            words});
    }
    return text;
}

/// A leader that has restarted, or was not told of its predecessor's last commits, learns of them with its own first
/// one.
static Text commitsLearntLate(const Telling& telling, Index known, Index firstNew) {
    const Log& log = telling.cluster.committed();
    std::vector<IndexedEntry> earlier;
    for (Index index = std::max(known, log.baseIndex()) + 1; index < firstNew; ++index) {
        if (isCommandEntry(log.at(index)) && log.at(index).command()->isNamed())
            earlier.push_back({index, log.at(index)});
    }
    // If another server knows of that commit, nobody has doubted it.
    const auto knows = [&](const Host& host) {
        return host.id() != telling.host->id() && !host.stopped &&
               host.server.state().commitIndex >= earlier.back().index;
    };
    if (earlier.empty() || std::any_of(telling.cluster.hosts().begin(), telling.cluster.hosts().end(), knows))
        return {};
    return {kHasSurvived, {telling.name(), commandNames(earlier)}};
}

/// Says which of two equal commands is meant, if only one is among those just committed.
Text Commands::duplicatesText(const std::vector<IndexedEntry>& committed) const {
    for (const auto& [key, open] : open_) {
        if (open.sameAs >= committed.front().index && open.sameAs <= committed.back().index)
            return {QT_TRANSLATE_NOOP("text", "That includes entry %1, but not yet the same command in entry %2."),
                    {number(open.sameAs), number(key.first)}};
    }
    const auto done = done_.find({committed.back().index, committed.back().entry.term});
    // A session can keep a command from being executed again.
    if (done == done_.end() || done->second.sameAs == 0 || done->second.entry.command()->session != 0)
        return {};
    return {kExecutedAgain, {number(done->second.sameAs)}};
}

/// Empty unless the event's server has a retry in the place of this entry. "Lost" would seem to be about that one.
static Text lossOfFirstTry(const Telling& telling, const IndexedEntry& lost) {
    // Where rules are left out, nobody knows that it was never committed.
    const Log* log = telling.host && telling.isSound ? &telling.state().persistent.log : nullptr;
    if (!log || !log->has(lost.index) || !log->at(lost.index).command() ||
        !areDuplicates(lost.entry, log->at(lost.index)))
        return {};
    return QT_TRANSLATE_NOOP("text", "The retry has taken the place of the first try, which was never committed.");
}

void Commands::tellCommitted(const Telling& telling, std::vector<IndexedEntry> commands, bool hasOldEntries,
                             Time since) {
    constexpr std::size_t kRemembered = 4;
    const Command& first = *commands.front().entry.command();
    const auto isSame = [&first](const Command& each) { return each == first; };
    const bool isAgain = commands.size() == 1 && first.isNamed() && !telling.cluster.clients().empty() &&
                         std::any_of(named_.begin(), named_.end(), isSame);
    for (const IndexedEntry& each : commands)
        named_.push_back(*each.entry.command());
    named_.erase(named_.begin(), named_.end() - static_cast<std::ptrdiff_t>(std::min(named_.size(), kRemembered)));
    Text text = counted(commands.size(), isAgain ? kCommittedAgain : kIsCommitted,
                        QT_TRANSLATE_NOOP("text", "%1 are committed."), {commandNames(commands, Place::atBeginning)});
    const bool isTwice = commands.size() == 2 && hasDuplicates(commands);
    if (isTwice)
        text = {QT_TRANSLATE_NOOP("text", "%1 is committed twice."), {commandNames({commands.front()})}};
    else if (const Text duplicates = duplicatesText(commands); !duplicates.empty())
        addSentences(text, duplicates);
    const Time took = since != kNever && commands.size() == 1 ? telling.event.record.time - since : 0;
    const Time tookBefore = std::exchange(took_, first.kind == CommandKind::get ? 0 : took);
    if (hasOldEntries && telling.isSound && !isTwice) {
        addSentences(text, roleOfOwnTerm(telling));
    } else if (isTimed_ && took > 0) {
        addSentences(text, durationText(took, tookBefore));
        const Text ofDisks = roleOfSlowDisks(telling, commands.front());
        addSentences(text, ofDisks.empty() ? roleOfSlowLinks(telling) : ofDisks);
    }
    if (telling.isSound) {
        const Text ofOldLeader = roleOfOldAnswers(telling);
        addSentences(text, ofOldLeader.empty() ? roleOfAbsentCopies(telling) : ofOldLeader);
        if (telling.host && leads(*telling.host) && telling.state().configuration.allVoters().size() == 1 &&
            !std::exchange(isLoneVoterTold_, true))
            addSentences(text, {QT_TRANSLATE_NOOP("text", "%1 is the only voter, and so a majority by itself."),
                                {telling.name()}});
        // Beside a repeated command, one name would stand for two entries.
        if (telling.host && !telling.cluster.hasGuests() && telling.cluster.clients().empty() &&
            !says(text, kExecutedAgain))
            addSentences(text,
                         commitsLearntLate(telling, logs_[telling.host->id()].commitIndex, commands.front().index));
        addSentences(text, resultsOfSwaps(telling.cluster.committed(), commands));
    }
    telling.tell(StoryKind::committed, std::move(text), serversWith(telling.host ? telling.host->id() : 0),
                 std::move(commands));
}

void Commands::tellLost(const Telling& telling, const std::vector<Key>& keys, bool isReplaced) {
    std::vector<IndexedEntry> lost;
    ServerSet holders;
    bool wasOnMajority = false;
    for (const Key& key : keys) {
        const auto node = open_.extract(key);
        if (!node.mapped().holders.empty() && !node.mapped().isCounted && doomed_.size() < kMostDoomed)
            doomed_.emplace(key, node.mapped());
        // Where rules are left out, an entry can come back for as long as there is a copy.
        if (node.mapped().isRetried || (isReplaced && !telling.isSound))
            continue;
        lost.push_back({key.first, node.mapped().entry});
        holders = holders.united(node.mapped().holders);
        wasOnMajority = node.mapped().wasOnMajority;
    }
    if (lost.empty())
        return;
    std::vector<IndexedEntry> others = inPlacesOf(lost, telling.cluster.committed());
    if (isReplaced && lost.size() == 1 && !others.empty() && others.front().entry.command() &&
        lost.front().entry.term < others.front().entry.term &&
        areDuplicates(lost.front().entry, others.front().entry)) {
        telling.tell(StoryKind::lost, kRetryReplaces, serversWith(0, holders), std::move(lost));
        return;
    }
    if (Text text = isReplaced || lost.size() > 1 ? Text() : lossOfFirstTry(telling, lost.front()); !text.empty()) {
        telling.tell(StoryKind::lost, std::move(text), serversWith(0, holders), std::move(lost));
        return;
    }
    // An entry without a name is called by its index, whatever has taken its place.
    for (IndexedEntry& each : others)
        each.entry = lost.front().entry.command()->isNamed() ? each.entry : Entry{each.entry.term};
    const std::vector<std::string> names{commandNamesBeside(lost, others, Place::atBeginning)};
    Text text =
        isReplaced
            ? counted(lost.size(), kLosesItsPlace,
                      QT_TRANSLATE_NOOP("text", "%1 are lost: different entries are committed in their places."), names)
            : counted(lost.size(), kIsHeldNowhere,
                      QT_TRANSLATE_NOOP("text", "%1 are lost: no server holds them any more."), names);
    if (isReplaced && lost.size() > 1 && lost.front().index == lost.back().index)
        text.source = QT_TRANSLATE_NOOP("text", "%1 are lost: another entry is committed at their index.");
    // No step tells of a no-op, so the reader would look for another command.
    if (isReplaced && lost.size() == 1 && !others.empty() && others.front().entry.kind() == EntryKind::noOp &&
        lost.front().entry.command()->isNamed())
        text.source = QT_TRANSLATE_NOOP("text", "%1 is lost: the new leader's no-op is committed in its place.");
    if (!isReplaced && telling.isSound && isCrash(telling) && telling.host &&
        telling.host->diskState == DiskState::slow)
        addSentences(text,
                     {QT_TRANSLATE_NOOP("text", "The slow disk of %1 had not finished writing."), {telling.name()}});
    else if (telling.isSound)
        addSentences(text, counted(lost.size(),
                                   wasOnMajority ? QT_TRANSLATE_NOOP(
                                                       "text", "It was never committed, although a majority held it.")
                                                 : kWasNeverCommitted,
                                   QT_TRANSLATE_NOOP("text", "They were never committed."), {}));
    telling.tell(StoryKind::lost, std::move(text), serversWith(0, holders), std::move(lost));
}

static bool carriesEntry(const Message& message, Index index, Term term) {
    const auto* request = std::get_if<AppendEntries>(&message.body);
    return request && index > request->prevLogIndex && index - request->prevLogIndex <= request->entries.size() &&
           request->entries[static_cast<std::size_t>(index - request->prevLogIndex - 1)].term == term;
}

static bool hasCopy(const Cluster& cluster, Index index, Term term) {
    const auto isCarried = [=](const InFlight& each) { return carriesEntry(*each.message, index, term); };
    const auto isOnHost = [&](const Host& host) {
        const auto isHeld = [=](const HeldMessage& each) { return carriesEntry(each.message, index, term); };
        const auto isWritten = [=](const DiskWrite& each) { return holdsEntry(each.content.log, index, term); };
        return !hasWholeLog(host) || holdsEntry(host.server.state().persistent.log, index, term) ||
               holdsEntry(host.durable().log, index, term) ||
               std::any_of(host.inbox.begin(), host.inbox.end(), isCarried) ||
               std::any_of(host.held.begin(), host.held.end(), isHeld) ||
               std::any_of(host.writes.begin(), host.writes.end(), isWritten);
    };
    return std::any_of(cluster.hosts().begin(), cluster.hosts().end(), isOnHost) ||
           std::any_of(cluster.inFlight().begin(), cluster.inFlight().end(), isCarried);
}

void Commands::checkCopies(const Telling& telling) {
    std::vector<Key> gone;
    std::sort(orphans_.begin(), orphans_.end());
    orphans_.erase(std::unique(orphans_.begin(), orphans_.end()), orphans_.end());
    std::erase_if(orphans_, [&](const Key& key) {
        const auto open = open_.find(key);
        // Of a guest we know neither the disk nor all messages.
        if (open == open_.end() || !open->second.holders.empty() || telling.cluster.hasGuests())
            return true;
        if (hasCopy(telling.cluster, key.first, key.second))
            return false;
        gone.push_back(key);
        return true;
    });
    if (!gone.empty())
        tellLost(telling, gone, false);
}

void Commands::flush(const Telling& telling) {
    countedAt_ = telling.event.record.time;
    if (counted_.empty())
        return;
    Text text = counted(counted_.size(), QT_TRANSLATE_NOOP("text", "One more command is committed."),
                        QT_TRANSLATE_NOOP("text", "%1 more commands are committed."), {number(counted_.size())});
    telling.tell(StoryKind::committed, std::move(text), {}, std::exchange(counted_, {})).isMinor = true;
}

} // namespace raft::story
