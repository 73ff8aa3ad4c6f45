// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Settings.h"

#include "raftcore/check/Requirement.h"

#include <array>

namespace raft::story {
namespace {

struct SwitchText {
    std::optional<bool> action::SetOptions::*option;
    const char* on;
    const char* off;
};

constexpr auto kSwitchTexts = std::to_array<SwitchText>({
    {&action::SetOptions::noOp,
     QT_TRANSLATE_NOOP("text", "From now on, a new leader begins its term with an empty entry."),
     QT_TRANSLATE_NOOP("text", "A new leader no longer begins its term with an empty entry.")},
    {&action::SetOptions::leaderStickiness,
     QT_TRANSLATE_NOOP("text", "From now on, a server that hears its leader gives no vote."),
     QT_TRANSLATE_NOOP("text", "From now on, a server also votes while it hears its leader.")},
    {&action::SetOptions::preVote,
     QT_TRANSLATE_NOOP("text",
                       "PreVote is turned on: a server now asks whether it could win before it begins a new term."),
     QT_TRANSLATE_NOOP("text", "A server no longer asks whether it could win before it begins a new term.")},
    {&action::SetOptions::checkQuorum,
     QT_TRANSLATE_NOOP("text",
                       "CheckQuorum is turned on: a leader now steps down if it does not hear from a majority."),
     QT_TRANSLATE_NOOP("text", "A leader no longer steps down if it does not hear from a majority.")},
    {&action::SetOptions::leaseReads,
     QT_TRANSLATE_NOOP("text", "From now on, a leader with a lease answers reads at once."),
     QT_TRANSLATE_NOOP("text", "Leaders no longer rely on a lease.")},
    {&action::SetOptions::sessions,
     QT_TRANSLATE_NOOP("text", "From now on, clients number their commands, so that none is executed twice."),
     QT_TRANSLATE_NOOP("text", "Clients no longer number their commands.")},
    {&action::SetOptions::acceleratedBackoff,
     QT_TRANSLATE_NOOP("text", "From now on, a leader goes back by whole terms when a log does not match."),
     QT_TRANSLATE_NOOP("text", "From now on, a leader goes back entry by entry when a log does not match.")},
    {&action::SetOptions::readIndex,
     QT_TRANSLATE_NOOP("text", "From now on, a read needs no entry if a majority confirms the leader."),
     QT_TRANSLATE_NOOP("text", "From now on, a safe read goes through the log.")},
    {&action::SetOptions::asyncWrites,
     QT_TRANSLATE_NOOP("text", "From now on, a leader sends entries while its own disk is still writing them."),
     QT_TRANSLATE_NOOP("text", "From now on, a leader writes entries before it sends them.")},
    {&action::SetOptions::stepDownWhenFull,
     QT_TRANSLATE_NOOP("text", "From now on, a leader steps down if its disk is full."),
     QT_TRANSLATE_NOOP("text", "A leader no longer steps down if its disk is full.")},
});

constexpr auto kSilentSwitches = std::to_array<std::pair<std::optional<bool> action::SetOptions::*, const char*>>({
    {&action::SetOptions::leadershipTransfer, QT_TRANSLATE_NOOP("text", "Transfers of leadership are turned on.")},
    {&action::SetOptions::jointConsensus, QT_TRANSLATE_NOOP("text", "Joint consensus is turned on.")},
    {&action::SetOptions::singleServerChanges, QT_TRANSLATE_NOOP("text", "Changes of a single server are turned on.")},
    {&action::SetOptions::electionPriority, QT_TRANSLATE_NOOP("text", "Priorities in elections are turned on.")},
});

struct LimitText {
    std::optional<std::uint32_t> action::SetOptions::*option;
    /// For a limit above 1, and for 1 or none.
    const char* several;
    const char* single;
};

constexpr const char* kSeveralPerMessage =
    QT_TRANSLATE_NOOP("text", "From now on, a message can carry up to %1 entries.");
constexpr auto kLimitTexts = std::to_array<LimitText>({
    {&action::SetOptions::entriesPerMessage, kSeveralPerMessage,
     QT_TRANSLATE_NOOP("text", "From now on, a message carries one entry at most.")},
    {&action::SetOptions::batching, kSeveralPerMessage, QT_TRANSLATE_NOOP("text", "Entries are no longer batched.")},
    {&action::SetOptions::pipelining,
     QT_TRANSLATE_NOOP("text",
                       "From now on, a leader sends up to %1 messages to a follower without waiting for answers."),
     QT_TRANSLATE_NOOP("text", "From now on, a leader waits for each answer before it sends more entries.")},
});

Text lossText(const action::SetTiming& change, const Cluster& cluster) {
    const std::vector words{asFigure(decimalText(*change.loss, kCertain / 100)), cluster.nameOf(change.from),
                            cluster.nameOf(change.to)};
    if (change.from != 0 && change.to != 0)
        return {*change.loss > 0
                    ? QT_TRANSLATE_NOOP("text", "The link from %2 to %3 now loses %1 percent of its messages.")
                    : QT_TRANSLATE_NOOP("text", "The link from %2 to %3 is reliable again."),
                words};
    return {*change.loss > 0 ? QT_TRANSLATE_NOOP("text", "The network now loses %1 percent of its messages.")
                             : QT_TRANSLATE_NOOP("text", "The network no longer loses messages at random."),
            words};
}

} // namespace

bool startsTimers(const action::SetTiming& change) {
    action::SetTiming rest = change;
    rest.electionTimers = rest.heartbeats = std::nullopt;
    return rest == action::SetTiming{} &&
           (change.electionTimers == TimerMode::automatic || change.heartbeats == TimerMode::automatic);
}

Text timingText(const action::SetTiming& change, const Cluster& cluster) {
    if (change.latency && change.from != 0 && change.to != 0)
        return {kLinkTakes, {millisecondsOf(*change.latency), cluster.nameOf(change.from), cluster.nameOf(change.to)}};
    Text text;
    if (change.latency && change.from == 0 && change.to == 0)
        addSentences(text, {QT_TRANSLATE_NOOP("text", "Messages now take %1 ms."), {millisecondsOf(*change.latency)}});
    if (change.electionTimeout)
        addSentences(text, {QT_TRANSLATE_NOOP("text", "Election timers now run for %1 ms."),
                            {millisecondsOf(*change.electionTimeout)}});
    if (change.heartbeat)
        addSentences(text,
                     {QT_TRANSLATE_NOOP("text", "Heartbeats now come every %1 ms, and election timers run for %2 ms."),
                      {milliseconds(*change.heartbeat), millisecondsOf(cluster.timing().electionTimeout)}});
    if ((change.heartbeat || change.electionTimeout) && areHeartbeatsTooRare(cluster.timing()) &&
        cluster.timing().electionTimers == TimerMode::automatic)
        addSentences(text, QT_TRANSLATE_NOOP("text", "So a follower can time out between two heartbeats."));
    if (change.loss)
        addSentences(text, lossText(change, cluster));
    if (change.duplication.value_or(0) > 0)
        addSentences(text, QT_TRANSLATE_NOOP("text", "Some messages arrive twice from now on."));
    if (change.diskWrite)
        addSentences(
            text, {QT_TRANSLATE_NOOP("text", "A write to disk now takes %1 ms."), {millisecondsOf(*change.diskWrite)}});
    if (change.electionTimers == TimerMode::manual)
        addSentences(text, QT_TRANSLATE_NOOP("text", "Election timers no longer run out by themselves."));
    if (change.heartbeats == TimerMode::manual)
        addSentences(text, QT_TRANSLATE_NOOP("text", "Leaders no longer send heartbeats by themselves."));
    return text;
}

Text preparationText(const action::SetOptions& change) {
    for (const auto& [option, sentence] : kSilentSwitches) {
        action::SetOptions alone{};
        alone.*option = true;
        if (change == alone)
            return sentence;
    }
    action::SetOptions ofSnapshots{};
    ofSnapshots.snapshots = change.snapshots;
    if (change.snapshots && change.snapshots->everyEntries == 0 && change == ofSnapshots)
        return QT_TRANSLATE_NOOP("text", "The settings for snapshots change.");
    return {};
}

Text optionsText(const action::SetOptions& change) {
    // A lease needs two other switches.
    constexpr std::size_t kMostTold = 3;
    if (change.server != 0 || change.preset)
        return {};
    Text text;
    for (const SwitchText& each : kSwitchTexts) {
        if (const std::optional<bool> isOn = change.*each.option)
            addSentences(text, *isOn ? each.on : each.off);
    }
    for (const LimitText& each : kLimitTexts) {
        if (const std::optional<std::uint32_t> limit = change.*each.option)
            addSentences(text, {*limit > 1 ? each.several : each.single, {number(std::uint64_t{*limit})}});
    }
    if (change.snapshots && change.snapshots->on && change.snapshots->everyEntries > 1)
        addSentences(text, {QT_TRANSLATE_NOOP("text", "From now on, each server takes a snapshot every %1 entries."),
                            {number(std::uint64_t{change.snapshots->everyEntries})}});
    return text.next.size() < kMostTold ? text : Text();
}

} // namespace raft::story
