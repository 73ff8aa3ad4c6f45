// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Clients.h"

#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/story/LogValues.h"

#include <algorithm>

namespace raft::story {

static IndexedEntry unloggedCommand(const Request& request) { return {0, Entry{0, request.command}}; }

static Text refusalText(const Telling& telling, const Request& request) {
    if (telling.reason(Reason::commandHeldBack))
        return {QT_TRANSLATE_NOOP("text", "%1 refuses, because it is transferring its leadership."), {telling.name()}};
    if (telling.reason(Reason::commandWithoutRoom))
        return {QT_TRANSLATE_NOOP("text", "%1 refuses, because its disk is full."), {telling.name()}};
    if (telling.reason(Reason::commandRefusedFull))
        return {QT_TRANSLATE_NOOP("text", "%1 refuses, because too many commands are waiting."), {telling.name()}};
    if (leads(*telling.host))
        return {QT_TRANSLATE_NOOP("text", "%1 refuses."), {telling.name()}};
    // With a leader, a follower would serve this read.
    if (request.read == ReadMode::readIndex && telling.reason(Reason::readRefused) && request.hint == 0)
        return {QT_TRANSLATE_NOOP("text", "%1 refuses, because it knows no leader to ask."), {telling.name()}};
    if (request.hint == 0 || request.hint == telling.host->id()) {
        Text text(kRefusesWithoutLeader, {telling.name()});
        addSentences(text, {QT_TRANSLATE_NOOP("text", "%1 knows no leader."), text.arguments});
        return text;
    }
    const std::vector<std::string> names{telling.name(), telling.cluster.nameOf(request.hint)};
    Text text(kRedirects, names);
    const Host* named = telling.cluster.findHost(request.hint);
    if (named && named->stopped)
        addSentences(text, {QT_TRANSLATE_NOOP("text", "%1 does not know that %2 is down."), names});
    else if (named && !named->isGuest() && knownLeader(telling.cluster) != request.hint)
        addSentences(text, {QT_TRANSLATE_NOOP("text", "%1 does not know that the term of %2 is over."), names});
    return text;
}

void Clients::observe(const Telling& telling) {
    const Event& event = telling.event;
    const bool isOrder = event.action && event.action->is<action::Submit, action::Read>();
    for (const Request& request : event.requests) {
        const bool isOwn = isOrder && request.event == event.record.index && telling.host && !request.isObserved;
        if (isOwn && request.status == RequestStatus::refused) {
            telling.dropActionStep();
            Text text(kSent, {telling.name(), commandNames({unloggedCommand(request)})});
            // The same server would answer a local read.
            if (request.command->kind == CommandKind::get && !request.read)
                text = {kAsksThroughLog, {telling.name(), shortened(printable(request.command->key), 24)}};
            addSentences(text, refusalText(telling, request));
            telling.tell(StoryKind::command, std::move(text), {telling.host->id()}, {unloggedCommand(request)});
            continue;
        }
        if (isOwn && request.command->kind == CommandKind::get)
            beginRead(telling, request);
        if (const auto read = reads_.find(request.id); read != reads_.end() && request.status != RequestStatus::waiting)
            endRead(telling, request, reads_.extract(read).mapped());
        else if (request.client != 0 && request.read && request.status == RequestStatus::answered &&
                 !std::exchange(isLoadReadTold_, true))
            endRead(telling, request, {});
    }
    if (!telling.cluster.clients().empty() || !reads_.empty())
        tellRoutine(telling);
}

static bool leadsButCannotCommit(const Telling& telling) {
    const Cluster& cluster = telling.cluster;
    const bool hasFullDisk = std::any_of(cluster.hosts().begin(), cluster.hosts().end(),
                                         [](const Host& each) { return each.diskState == DiskState::full; });
    return isPredictable(cluster) && leads(*telling.host) && !hasFullDisk &&
           !mayCommitNewEntries(cluster, telling.host->id());
}

/// A read through the log has just been told as a command. If it is stuck, that is what keeps the read safe.
static void tellStuckRead(const Telling& telling, const Request& request) {
    if (request.status != RequestStatus::waiting || !leadsButCannotCommit(telling) || telling.steps.empty())
        return;
    StoryStep& step = telling.steps.back();
    if (step.event != telling.event.record.index || step.text.source != kSent)
        return;
    step.kind = StoryKind::stuck;
    step.text = {kAsksThroughLog, {telling.name(), shortened(printable(request.command->key), 24)}};
    addSentences(
        step.text,
        {QT_TRANSLATE_NOOP("text", "%1 cannot commit that read, so it gives no answer rather than risk an old one."),
         {telling.name()}});
}

/// Why a read without an entry is not answered at once. Empty if a later step says so.
static Text waitingReadText(const Telling& telling, ReadMode mode, bool isStuck) {
    const bool hadLease = mode == ReadMode::lease && telling.cluster.options().leaseReads && leads(*telling.host) &&
                          telling.state().leadership.leaseBegan && !telling.reason(Reason::readByLease) &&
                          !telling.reason(Reason::readAwaitsCommit);
    if (hadLease)
        return {isStuck
                    ? QT_TRANSLATE_NOOP("text", "%1 cannot answer: its lease has run out, and no majority renews it.")
                    : QT_TRANSLATE_NOOP("text", "%1 has to check with the others, because its lease has run out."),
                {telling.name()}};
    if (telling.reason(Reason::readForwarded)) {
        const ServerId leader = telling.state().leader;
        const Host* host = telling.cluster.findHost(leader);
        const bool isReached = host && host->isActive() && !telling.cluster.network().isCut(telling.host->id(), leader);
        return {isReached ? QT_TRANSLATE_NOOP("text", "%1 does not lead, so it asks %2 how much is committed.")
                          : QT_TRANSLATE_NOOP("text", "%1 has to ask %2 how much is committed, but does not reach it."),
                {telling.name(), telling.cluster.nameOf(leader)}};
    }
    if (isStuck)
        return {QT_TRANSLATE_NOOP("text", "%1 cannot answer, because no majority confirms that it still leads."),
                {telling.name()}};
    if (!telling.reason(Reason::readIndexNoted))
        return {};
    return {mode == ReadMode::lease && telling.state().transferTarget != 0
                ? QT_TRANSLATE_NOOP("text", "%1 has to check with the others, because a transfer ends its lease.")
                : kChecksLeadership,
            {telling.name()}};
}

Clients::Latest Clients::latestOf(const Telling& telling, const std::string& key) {
    const Cluster& cluster = telling.cluster;
    const Host& host =
        *std::max_element(cluster.hosts().begin(), cluster.hosts().end(), [](const Host& a, const Host& b) {
            return a.server.state().lastApplied < b.server.state().lastApplied;
        });
    const Index applied = host.server.state().lastApplied;
    // The only server that has applied a write may have crashed since.
    const Log& committed = cluster.committed();
    for (Index index = committed.lastIndex(); isPredictable(cluster) && index > applied && committed.has(index);
         --index) {
        const Command* command = committed.at(index).command();
        if (!command || command->key != key || command->kind == CommandKind::get)
            continue;
        // A session can keep a command from being executed.
        if (command->kind == CommandKind::set && command->session == 0)
            return {index, {ResultKind::value, command->value}};
        if (const std::optional<Store> store = storeAfter(committed, index))
            return {index, store->read(key)};
        break;
    }
    return {applied, host.store.read(key)};
}

void Clients::beginRead(const Telling& telling, const Request& request) {
    reads_[request.id] = latestOf(telling, request.command->key);
    if (!request.read)
        return tellStuckRead(telling, request);
    StoryStep* step = telling.actionStep();
    if (!step)
        return;
    if (request.status == RequestStatus::answered)
        return telling.dropActionStep();
    step->commands = {unloggedCommand(request)};
    const bool isStuck = leadsButCannotCommit(telling);
    // At a leader that has been replaced, the check is no routine.
    if (isStuck || (leads(*telling.host) && knownLeader(telling.cluster) != telling.host->id()))
        step->kind = StoryKind::read;
    addSentences(step->text, waitingReadText(telling, *request.read, isStuck));
}

/// Why a read does not return a newer value that its server's log has. Empty if there is none.
static Text unseenWriteText(const Cluster& cluster, const Request& request) {
    constexpr Index kMostLookedAt = 10;
    const Log& log = cluster.server(request.server).persistent.log;
    const Index committed = cluster.committed().lastIndex();
    for (Index index = committed + 1; log.has(index) && index <= committed + kMostLookedAt; ++index) {
        const Command* command = log.at(index).command();
        if (request.read && command && command->kind == CommandKind::set && command->key == request.command->key)
            return {QT_TRANSLATE_NOOP("text", "It does not see %1, which is not committed."),
                    {commandNames({{index, log.at(index)}})}};
    }
    return {};
}

/// Without this, a read that finds nothing sounds like a loss. Empty unless the last committed write to its key is a
/// recent deletion.
static Text deletionText(const Cluster& cluster, const Request& request) {
    constexpr Index kMostLookedAt = 10;
    const Log& log = cluster.committed();
    for (Index index = log.lastIndex(); log.has(index) && index + kMostLookedAt > log.lastIndex(); --index) {
        const Command* command = log.at(index).command();
        if (!command || command->key != request.command->key || command->kind == CommandKind::get)
            continue;
        const bool isDeleted = command->kind == CommandKind::del && request.result.kind != ResultKind::value;
        return isDeleted ? Text(kStaysDeleted, {shortened(printable(command->key), 24)}) : Text();
    }
    return {};
}

static Text readThroughLogText(const Cluster& cluster, bool isStale) {
    Text text(kReadThroughLog);
    // Behind a cut, other reads can be stale, and that difference is what the author is after.
    if (!isStale && isPredictable(cluster) && cluster.network().hasCuts())
        addSentences(text, QT_TRANSLATE_NOOP("text", "So it is up to date."));
    return text;
}

/// Whether a recent local read of the same key at the same server has had another answer.
static bool repeatsLocalRead(const Cluster& cluster, const Request& request) {
    constexpr std::uint64_t kFarthest = 4;
    for (std::uint64_t back = 1; back <= kFarthest && back < request.id; ++back) {
        const Request& earlier = cluster.requestAt(request.id - back);
        if (earlier.read == ReadMode::local && earlier.server == request.server &&
            earlier.command->key == request.command->key)
            return earlier.result != request.result;
    }
    return false;
}

/// Without this, no answer would look like the failure. Empty unless a running server has an old value of the key.
Text Clients::avoidedValueText(const Telling& telling, const Request& request, const Latest& latest) {
    const Host* host = telling.cluster.findHost(request.server);
    if (!telling.isSound || !host || host->stopped || host->server.state().lastApplied >= latest.applied)
        return {};
    const Result own = host->store.read(request.command->key);
    if (own.kind != ResultKind::value || own == latest.value)
        return {};
    return {kAvoidsStaleRead, {valueName(own.value.text())}};
}

void Clients::endRead(const Telling& telling, const Request& request, const Latest& latest) {
    const std::string server = telling.cluster.nameOf(request.server);
    const std::string key = shortened(printable(request.command->key), 24);
    const auto valueOf = [](const Result& result) { return shortened(printable(result.value.text()), 24); };
    Text text(QT_TRANSLATE_NOOP("text", "The client that asked %1 for %2 gets no value."), {server, key});
    if (request.status == RequestStatus::answered) {
        text = request.result.kind == ResultKind::value
                   ? Text(QT_TRANSLATE_NOOP("text", "A client reads %2=%3 from %1."),
                          {server, key, valueOf(request.result)})
                   : Text(QT_TRANSLATE_NOOP("text", "A client reads %2 from %1, and finds no value."), {server, key});
        const bool isStale =
            telling.cluster.server(request.server).lastApplied < latest.applied && request.result != latest.value;
        if (isStale && latest.value.kind == ResultKind::value)
            addSentences(text,
                         {QT_TRANSLATE_NOOP("text", "That is out of date: %1 was already %2 when the client asked."),
                          {key, valueName(latest.value.value.text())}});
        else if (isStale)
            addSentences(
                text, {QT_TRANSLATE_NOOP("text", "That is out of date: %1 was already deleted when the client asked."),
                       {key}});
        const Log& log = telling.cluster.server(request.server).persistent.log;
        const Log& committed = telling.cluster.committed();
        const bool holdsIt = isStale && telling.cluster.server(request.server).commitIndex < latest.applied &&
                             log.has(latest.applied) && committed.has(latest.applied) &&
                             log.at(latest.applied) == committed.at(latest.applied);
        if (!isStale) {
            addSentences(text, deletionText(telling.cluster, request));
            addSentences(text, unseenWriteText(telling.cluster, request));
        }
        if (holdsIt && telling.reason(Reason::readLocally))
            addSentences(
                text,
                {knownLeader(telling.cluster) == request.server
                     ? QT_TRANSLATE_NOOP("text", "This is a local read, and the new leader learns of that commit only "
                                                 "with an entry of its own term.")
                     : QT_TRANSLATE_NOOP(
                           "text",
                           "This is a local read, and %1 holds the entry, but does not know that it is committed."),
                 {server}});
        else if (telling.reason(Reason::readLocally) && !isStale && repeatsLocalRead(telling.cluster, request))
            addSentences(text, QT_TRANSLATE_NOOP("text", "This local read is up to date."));
        else if (telling.reason(Reason::readLocally))
            addSentences(text, {QT_TRANSLATE_NOOP("text", "This is a local read: %1 does not check with the others."),
                                {server}});
        else if (telling.reason(Reason::readByLease))
            addSentences(text, {QT_TRANSLATE_NOOP("text", "%1 trusts its lease, and does not check with the others."),
                                {server}});
        else if (!request.read)
            addSentences(text, readThroughLogText(telling.cluster, isStale));
        else if (telling.isSound)
            addSentences(text,
                         QT_TRANSLATE_NOOP("text", "This read needs no entry: a majority has confirmed the leader."));
    } else {
        addSentences(text, avoidedValueText(telling, request, latest));
    }
    telling.tell(StoryKind::read, std::move(text), {request.server}, {unloggedCommand(request)});
}

bool Clients::isFirst(Reason reason, const Telling& telling) {
    if (!telling.reason(reason) || std::find(told_.begin(), told_.end(), reason) != told_.end())
        return false;
    told_.push_back(reason);
    return true;
}

void Clients::tellRoutine(const Telling& telling) {
    if (isFirst(Reason::clientRetries, telling))
        telling.tell(StoryKind::command,
                     QT_TRANSLATE_NOOP("text", "A client has no result yet, and sends its request again."), {});
    if (!telling.host)
        return;
    if (isFirst(Reason::commandKnown, telling))
        telling.tellOfHost(
            StoryKind::command,
            QT_TRANSLATE_NOOP("text", "%1 recognises a command by its session, and does not execute it again."));
    if (isFirst(Reason::readAwaitsCommit, telling))
        telling.tellOfHost(
            StoryKind::read,
            QT_TRANSLATE_NOOP("text", "%1 lets the read wait until an entry of its own term is committed."));
    if (!telling.event.action && !leads(*telling.host) && telling.state().leader != 0 &&
        isFirst(Reason::commandRefused, telling))
        telling.tellOfHost(StoryKind::command, kRedirects, {telling.cluster.nameOf(telling.state().leader)});
}

} // namespace raft::story
