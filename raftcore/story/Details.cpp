// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Details.h"

#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/story/ActionSteps.h"

#include <algorithm>

namespace raft::story {
namespace {

/// %1 is the server, %2 the sender of the message, and %3 what it carries.
struct DetailText {
    Reason reason;
    const char* text;
};

constexpr const char* kDelayedArrives = QT_TRANSLATE_NOOP("text", "The delayed message from %2 reaches %1.");

/// What a server makes of a late message.
constexpr auto kLateTexts = std::to_array<DetailText>({
    {Reason::answerOfEarlierLife,
     QT_TRANSLATE_NOOP("text", "%1 ignores it, because %2 has left and joined again since.")},
    {Reason::replyLate, QT_TRANSLATE_NOOP("text", "%1 ignores it, because it is of an earlier term.")},
    {Reason::appendRefusedOldTerm, QT_TRANSLATE_NOOP("text", "%1 refuses it, because it is of an earlier term.")},
    {Reason::voteRefusedOldTerm, QT_TRANSLATE_NOOP("text", "%1 refuses it, because it is of an earlier term.")},
    {Reason::voteRefusedGiven,
     QT_TRANSLATE_NOOP("text", "%1 refuses, because it has already given its vote of this term.")},
    {Reason::voteGrantedAgain, QT_TRANSLATE_NOOP("text", "%1 gives the same vote again.")},
    {Reason::answerKnown, QT_TRANSLATE_NOOP("text", "%1 has counted that answer already.")},
    {Reason::entriesKnown, QT_TRANSLATE_NOOP("text", "%1 has these entries already, and deletes nothing.")},
});

/// What is told the first time that it happens.
constexpr auto kFirstTexts = std::to_array<DetailText>({
    {Reason::appendRefusedOldTerm, kOldLeaderRefused},
    {Reason::snapshotRefusedOldTerm, QT_TRANSLATE_NOOP("text", "%1 refuses the snapshot of %2, whose term is over.")},
    {Reason::snapshotKnown,
     QT_TRANSLATE_NOOP("text", "%1 gets a snapshot that brings nothing new, and keeps its log.")},
    {Reason::suffixKept, QT_TRANSLATE_NOOP("text", "%1 installs the snapshot, and keeps the entries after it.")},
    {Reason::electionLeftToOthers,
     QT_TRANSLATE_NOOP("text",
                       "%1 times out, but lets a server with a higher priority go first. Its timer begins again.")},
    {Reason::writeGathered,
     QT_TRANSLATE_NOOP("text", "%1 collects what comes while its disk is busy, and writes it in one go.")},
    {Reason::pipelineBroken,
     QT_TRANSLATE_NOOP("text",
                       "%1 hears that %2 has missed a message, and now waits for each answer before it sends more.")},
});

/// The same, but only for entries of a term in which a message was steered by hand. They are routine otherwise.
constexpr auto kSteeredTexts = std::to_array<DetailText>({
    {Reason::appendRefusedMissing,
     QT_TRANSLATE_NOOP("text", "%1 refuses entries from %2, because it lacks those before them.")},
    {Reason::entriesKnown, QT_TRANSLATE_NOOP("text", "%1 gets %3 again, and stores nothing twice.")},
});

Text textOf(const char* sentence, const Telling& telling) {
    if (telling.sender() == 0)
        return {sentence, {telling.name(), ""}};
    const std::vector<IndexedEntry> carried = commandsIn(*telling.event.message->message);
    return {sentence,
            {telling.name(), telling.cluster.nameOf(telling.sender()),
             carried.empty() ? asWords(QT_TRANSLATE_NOOP("text", "the same entries")) : commandNames(carried)}};
}

/// Names the commands in the log of the event's server that come after these. They could seem to be cut off.
Text newerEntryText(const Telling& telling, const std::vector<IndexedEntry>& carried) {
    const Log& log = telling.state().persistent.log;
    std::vector<IndexedEntry> newer;
    for (Index index = log.lastIndex(); !carried.empty() && index > carried.back().index && log.has(index); --index) {
        if (log.at(index).command())
            newer.push_back({index, log.at(index)});
    }
    if (newer.empty())
        return {};
    std::reverse(newer.begin(), newer.end());
    return counted(newer.size(), QT_TRANSLATE_NOOP("text", "The newer %1 stays in the log."),
                   QT_TRANSLATE_NOOP("text", "The newer %1 stay in the log."), {commandNames(newer)});
}

/// Why a timeout by hand has no effect; null if it has one.
const char* idleTimeoutText(const Telling& telling) {
    if (telling.reason(Reason::electionLeftToOthers))
        return QT_TRANSLATE_NOOP("text", "%1 lets a server with a higher priority go first.");
    const Because* idle = telling.reason(Reason::timeoutWithoutEffect);
    if (!idle)
        return nullptr;
    const auto obstacle = static_cast<ElectionObstacle>(idle->values[of::Why::cause]);
    return obstacle == ElectionObstacle::leads ? QT_TRANSLATE_NOOP("text", "%1 leads already, so nothing happens.")
           : obstacle == ElectionObstacle::notVoter
               ? QT_TRANSLATE_NOOP("text", "%1 believes that it has no vote, so it starts no election.")
               : QT_TRANSLATE_NOOP("text", "%1 cannot start an election now.");
}

/// For a follower that has just got a command whose commit has to wait for its slow disk; empty otherwise.
Text diskWaitText(const Telling& telling) {
    const Cluster& cluster = telling.cluster;
    const ServerId leader = knownLeader(cluster);
    if (telling.host->diskState != DiskState::slow || leader == 0 || telling.sender() != leader ||
        !isPredictable(cluster) || !reachesMajority(cluster, leader, MessageKind::appendEntries))
        return {};
    const std::vector<IndexedEntry> commands = commandsIn(*telling.event.message->message);
    if (commands.empty() || commands.back().index <= cluster.committed().lastIndex() ||
        !commands.back().entry.command()->isNamed())
        return {};
    const ServerSet reached = reachOf(cluster, leader, MessageKind::appendEntries);
    ServerSet writing;
    for (const Host& host : cluster.hosts()) {
        if (host.id() == leader || host.diskState != DiskState::slow || !reached.contains(host.id()))
            continue;
        // The picture should show the entry in each of these logs.
        if (!holdsEntry(host.server.state().persistent.log, commands.back().index, commands.back().entry.term))
            return {};
        if (!holdsEntry(host.durable().log, commands.back().index, commands.back().entry.term))
            writing.insert(host.id());
    }
    if (cluster.server(leader).configuration.isMajority(reached.without(writing)))
        return {};
    Text text = counted(
        writing.size(),
        QT_TRANSLATE_NOOP("text", "%1 has got %2, but its slow disk must store it before %1 may confirm it."),
        QT_TRANSLATE_NOOP("text", "%1 have got %2, but their slow disks must store it before they may confirm it."),
        {serverNames(writing, cluster), commandNames({commands.back()})});
    addSentences(text, QT_TRANSLATE_NOOP("text", "So the commit has to wait."));
    return text;
}

/// Pictures show a delayed message until it is due, so it must not vanish without a word.
void tellLossOfDelayed(const Telling& telling) {
    const Message& message = *telling.event.message->message;
    const Host* receiver = telling.cluster.findHost(message.to);
    if (!receiver || message.isClients())
        return;
    telling.tell(StoryKind::detail,
                 {receiver->stopped
                      ? QT_TRANSLATE_NOOP("text", "The delayed message from %2 is lost, because %1 is down.")
                      : QT_TRANSLATE_NOOP("text", "The delayed message from %2 does not get through to %1."),
                  {telling.cluster.nameOf(message.to), telling.cluster.nameOf(message.from)}},
                 {message.to, message.from});
}

} // namespace

void Details::observe(const Telling& telling) {
    if (telling.event.action)
        noteAction(telling);
    if (!unanswered_.empty())
        tellRetry(telling);
    const bool isAwaited = (duplicated_ && tellSecondCopy(telling)) || (!awaited_.empty() && tellArrival(telling));
    if (!isAwaited && telling.host && !telling.host->isGuest() && !tellOvertaken(telling)) {
        tellFirsts(telling);
        followVotes(telling);
    }
}

/// Whoever forces a timeout while entries or votes are under way wants to see what becomes of them.
bool Details::tellOvertaken(const Telling& telling) {
    if (telling.sender() == 0 || !telling.isSound || telling.state().persistent.currentTerm != forcedTerm_)
        return false;
    const Message& message = *telling.event.message->message;
    const std::string sender = telling.cluster.nameOf(message.from);
    if (telling.reason(Reason::replyLate) && message.kind() == MessageKind::requestVoteReply && !message.isDenial() &&
        telling.state().role == Role::candidate) {
        if (overtaken_.emplace(message.from, message.to).second)
            telling.tell(StoryKind::detail,
                         {kVoteIsLate, {sender, telling.name(), number(message.term), number(forcedTerm_)}},
                         {message.from});
        return true;
    }
    // Later messages of that leader are refused like those of any other.
    const auto isLacked = [&](const InFlight& each) {
        const std::vector<IndexedEntry> carried = commandsIn(*each.message);
        return each.cause < forcedAt_ && each.fate == LossReason::none && each.message->to == message.to &&
               !carried.empty() &&
               !holdsEntry(telling.state().persistent.log, carried.back().index, carried.back().entry.term);
    };
    // What a crashed leader has left under way is there by chance.
    if (const Host* host = telling.cluster.findHost(message.from);
        !telling.reason(Reason::appendRefusedOldTerm) || !host || host->stopped)
        return false;
    if (isLacked(*telling.event.message) && overtaken_.emplace(message.from, message.to).second)
        telling.tell(
            StoryKind::detail,
            {kRefusesOvertaken, {telling.name(), sender, commandNames(commandsIn(message)), number(forcedTerm_)}},
            {message.to}, commandsIn(message));
    return overtaken_.contains({message.from, message.to}) ||
           std::any_of(telling.cluster.inFlight().begin(), telling.cluster.inFlight().end(), isLacked);
}

/// Whoever acts in the middle of an election wants to see single votes.
void Details::followVotes(const Telling& telling) {
    const Cluster& cluster = telling.cluster;
    const PersistentState& voter = telling.state().persistent;
    const bool hasVoted = voter.votedFor != 0 && voter.votedFor != telling.host->id();
    const auto campaigns = [&](const Host& host) {
        const ServerState& state = host.server.state();
        return host.id() != telling.host->id() && !host.stopped && state.role == Role::candidate &&
               state.persistent.currentTerm == voter.currentTerm;
    };
    StoryStep* action = telling.isSound && cluster.weather().isCalm() ? telling.actionStep() : nullptr;
    if (action && hasVoted && telling.event.action->is<action::Restart>())
        remembering_[telling.host->id()] = voter.currentTerm;
    if (action && std::any_of(cluster.hosts().begin(), cluster.hosts().end(), campaigns)) {
        steeredTerm_ = voter.currentTerm;
        if (hasVoted && telling.event.action->is<action::Stop>())
            addSentences(action->text, {QT_TRANSLATE_NOOP("text", "%1 has voted for %2 in term %3."),
                                        {telling.name(), cluster.nameOf(voter.votedFor), number(voter.currentTerm)}});
    }
    if (!hasVoted || !telling.reason(Reason::voteRefusedGiven))
        return;
    const bool hasRestarted = remembering_[telling.host->id()] == voter.currentTerm;
    if ((!hasRestarted && voter.currentTerm != steeredTerm_) ||
        (hasRestarted ? rememberedIn_ : refusedIn_) >= voter.currentTerm)
        return;
    refusedIn_ = voter.currentTerm;
    rememberedIn_ = hasRestarted ? voter.currentTerm : rememberedIn_;
    StoryStep& step = telling.tellOfHost(
        StoryKind::detail, QT_TRANSLATE_NOOP("text", "%1 gives %2 no vote, because it has voted for %3 in this term."),
        {cluster.nameOf(telling.sender()), cluster.nameOf(voter.votedFor)});
    if (hasRestarted)
        addSentences(step.text, kRemembersVote);
}

void Details::noteAction(const Telling& telling) {
    constexpr std::size_t kMostAwaited = 8;
    const Event& event = telling.event;
    if (event.message && telling.cluster.weather().isCalm() &&
        event.action->is<action::Drop, action::Delay, action::Duplicate>()) {
        steeredIn_ = event.message->message->term;
        isRepeatedByHand_ = !event.action->is<action::Drop>() || event.message->message->isReply();
        const Message& message = *event.message->message;
        const bool hasEntries = !commandsIn(message).empty();
        if (event.action->is<action::Duplicate>() && hasEntries)
            std::tie(duplicated_, isCopyStored_) = std::pair(message, false);
        if (event.action->is<action::Drop>() && (hasEntries || message.kind() == MessageKind::appendEntriesReply)) {
            const std::pair leader(hasEntries ? message.from : message.to, message.term);
            if (std::exchange(retrier_, leader) != leader)
                unanswered_ = {};
            unanswered_.insert(hasEntries ? message.to : message.from);
        }
        if (event.action->is<action::Drop>())
            awaited_.erase(event.message->id);
        else if (awaited_.size() < kMostAwaited)
            awaited_[event.message->id] =
                event.action->is<action::Delay>()
                    ? kDelayedArrives
                    : QT_TRANSLATE_NOOP("text", "The copy of the message from %2 reaches %1.");
    }
    StoryStep* step = telling.actionStep();
    if (!step || !telling.host || telling.host->isGuest())
        return;
    if (event.action->is<action::Timeout>() && telling.state().persistent.currentTerm > forcedTerm_ &&
        telling.state().role == Role::candidate && telling.cluster.weather().isCalm()) {
        forcedTerm_ = telling.state().persistent.currentTerm;
        forcedAt_ = event.record.index;
        overtaken_.clear();
    }
    if (const char* idle = idleTimeoutText(telling)) {
        addSentences(step->text, textOf(idle, telling));
        told_.push_back(Reason::electionLeftToOthers);
        told_.erase(std::unique(told_.begin(), told_.end()), told_.end());
    }
    if (event.action->is<action::Restart>() && telling.state().persistent.log.baseIndex() > 0)
        addSentences(step->text, textOf(kStartsFromSnapshot, telling));
}

bool Details::tellArrival(const Telling& telling) {
    const Event& event = telling.event;
    const bool hasEnded = event.message && (!event.action || event.action->is<action::Deliver>());
    const auto awaited = hasEnded ? awaited_.find(event.message->id) : awaited_.end();
    if (awaited == awaited_.end())
        return false;
    const char* arrival = awaited_.extract(awaited).mapped();
    if (event.loss != LossReason::none && arrival == kDelayedArrives)
        tellLossOfDelayed(telling);
    if (!telling.host || telling.sender() == 0)
        return false;
    Text text = textOf(arrival, telling);
    const auto late = std::find_if(kLateTexts.begin(), kLateTexts.end(),
                                   [&telling](const DetailText& each) { return telling.reason(each.reason); });
    const bool isHarmless = late != kLateTexts.end() && !telling.reason(Reason::ruleLeftOut) &&
                            !telling.reason(Reason::entriesAppended) && !telling.reason(Reason::entriesDeleted);
    const std::vector<IndexedEntry> carried = commandsIn(*event.message->message);
    if (isHarmless && late->reason == Reason::entriesKnown && !carried.empty()) {
        addSentences(text, {QT_TRANSLATE_NOOP("text", "%1 already has %2 from another message, and deletes nothing."),
                            {telling.name(), commandNames(carried)}});
        addSentences(text, newerEntryText(telling, carried));
    } else if (const ServerState& own = telling.state();
               isHarmless && late->reason == Reason::answerKnown && own.role == Role::candidate &&
               !event.message->message->isDenial() && own.configuration.outgoing.empty()) {
        addSentences(
            text,
            {QT_TRANSLATE_NOOP("text", "%1 counts each voter once, and still has %2 of the %3 votes that it needs."),
             {telling.name(), number(own.votesGranted.size()), number(own.configuration.votesNeeded())}});
    } else if (isHarmless) {
        addSentences(text, textOf(late->text, telling));
    }
    telling.tell(StoryKind::detail, std::move(text), {telling.host->id(), telling.sender()}).isMinor = !isHarmless;
    return true;
}

bool Details::tellSecondCopy(const Telling& telling) {
    if (telling.sender() == 0 || !telling.host || telling.event.record.kind != EventKind::deliver ||
        !(*telling.event.message->message == *duplicated_))
        return false;
    const bool isStored = telling.reason(Reason::entriesAppended) != nullptr;
    if (!std::exchange(isCopyStored_, isStored) || isStored || !telling.reason(Reason::entriesKnown) ||
        !telling.isSound)
        return false;
    duplicated_.reset();
    awaited_.erase(telling.event.message->id);
    isRepeatedByHand_ = false;
    const std::vector<IndexedEntry> carried = commandsIn(*telling.event.message->message);
    StoryStep& step = telling.tellOfHost(
        StoryKind::detail,
        QT_TRANSLATE_NOOP("text",
                          "The second copy of %2 reaches %1. %1 has stored the first, so this one changes nothing."),
        {commandNames(carried)});
    addSentences(step.text, newerEntryText(telling, carried));
    return true;
}

/// Only the first message to each of those followers counts. Others that get the same are named, since a picture shows
/// their messages too.
void Details::tellRetry(const Telling& telling) {
    ServerSet again;
    std::vector<IndexedEntry> commands;
    for (const InFlight& flight : telling.event.sent) {
        const Message& message = *flight.message;
        if (message.kind() != MessageKind::appendEntries || std::pair(message.from, message.term) != retrier_ ||
            !unanswered_.contains(message.to))
            continue;
        unanswered_.erase(message.to);
        if (commands.empty())
            commands = commandsIn(message);
    }
    if (commands.empty())
        return;
    const ServerSet reached = reachOf(telling.cluster, retrier_.first, MessageKind::appendEntries);
    for (const InFlight& flight : telling.event.sent) {
        if (commands == commandsIn(*flight.message) && reached.contains(flight.message->to))
            again.insert(flight.message->to);
    }
    if (!again.empty() && telling.event.record.kind == EventKind::heartbeat)
        telling.tell(
            StoryKind::detail,
            {QT_TRANSLATE_NOOP("text", "%1 has no answer from %2 yet, and sends %3 again."),
             {telling.cluster.nameOf(retrier_.first), serverNames(again, telling.cluster), commandNames(commands)}},
            serversWith(retrier_.first, again), commands);
}

void Details::tellFirsts(const Telling& telling) {
    const auto tellOnce = [&](Reason reason, const char* sentence) {
        if (std::find(told_.begin(), told_.end(), reason) != told_.end() || telling.reason(Reason::ruleLeftOut))
            return;
        // While a server catches up, repeated messages are routine, and would sound as if it lacked nothing.
        if ((reason == Reason::snapshotKnown || reason == Reason::entriesKnown) &&
            telling.state().persistent.log.lastIndex() < telling.cluster.committed().lastIndex())
            return;
        told_.push_back(reason);
        // The last message of a leader that has crashed or stepped down is there by chance, and so is a snapshot that
        // it has sent twice. Any fault breaks a pipeline.
        const Host* sender = telling.cluster.findHost(telling.sender());
        const bool isByChance = (reason == Reason::appendRefusedOldTerm && sender && !leads(*sender)) ||
                                reason == Reason::snapshotKnown || reason == Reason::pipelineBroken;
        telling.tell(StoryKind::detail, textOf(sentence, telling), {telling.host->id()}).isMinor =
            isByChance && !steeredIn_;
    };
    const Message* message = telling.event.message ? &*telling.event.message->message : nullptr;
    const auto* request = message ? std::get_if<AppendEntries>(&message->body) : nullptr;
    const bool hasSteeredEntries = request && !request->entries.empty() && message->term == steeredIn_;
    for (const Because& because : telling.event.reasons) {
        for (const DetailText& each : kFirstTexts) {
            if (each.reason == because.reason)
                tellOnce(each.reason, each.text);
        }
        for (const DetailText& each : kSteeredTexts) {
            // After a drop alone, entries that come twice are as much routine as ever. While a late message is under
            // way, they would be taken for it.
            const bool isCaused = each.reason != Reason::entriesKnown || (isRepeatedByHand_ && awaited_.empty());
            if (hasSteeredEntries && isCaused && each.reason == because.reason &&
                !telling.reason(Reason::entriesAppended))
                tellOnce(each.reason, each.text);
        }
        if (request && because.reason == Reason::entriesAppended && !std::ranges::contains(told_, because.reason)) {
            if (Text wait = diskWaitText(telling); !wait.empty()) {
                told_.push_back(because.reason);
                telling.tell(StoryKind::detail, std::move(wait), {telling.host->id()}, commandsIn(*message));
            }
        }
        if (because.reason == Reason::sentAhead && telling.host->diskState == DiskState::slow)
            tellOnce(
                because.reason,
                QT_TRANSLATE_NOOP("text", "%1 sends entries to the others while its own disk is still writing them."));
    }
}

} // namespace raft::story
