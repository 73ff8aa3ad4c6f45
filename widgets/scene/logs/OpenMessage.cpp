// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/OpenMessage.h"

namespace scene {

namespace {

std::optional<LogComparison> entryNamedBy(const raft::Message& message) {
    if (const auto* append = std::get_if<raft::AppendEntries>(&message.body))
        return LogComparison{false, append->prevLogIndex, append->prevLogTerm};
    if (const auto* vote = std::get_if<raft::RequestVote>(&message.body))
        return LogComparison{true, vote->lastLogIndex, vote->lastLogTerm};
    if (const auto* vote = std::get_if<raft::PreVote>(&message.body))
        return LogComparison{true, vote->lastLogIndex, vote->lastLogTerm};
    return std::nullopt;
}

void compareWithReceiver(LogComparison& named, const raft::Message& message, const Frame& frame) {
    const raft::Host& host = *frame.cluster.findHost(message.to);
    const raft::PersistentState& own = host.server.state().persistent;
    named.ownIndex = named.isForVote ? own.log.lastIndex() : named.index;
    if (!host.knows(raft::part::kLog))
        return;
    if (named.ownIndex >= own.log.baseIndex() && named.ownIndex <= own.log.lastIndex())
        named.ownTerm = own.log.termAt(named.ownIndex);
    // Another Raft's log can say that an entry exists, and not its term.
    if (named.ownTerm == 0U && named.ownIndex > 0)
        return named.ownTerm.reset();
    if (frame.hidesFuture || frame.options.lesson.isAsking)
        return;
    const std::string name = frame.cluster.nameOf(message.to);
    const bool hasVoted = message.term == own.currentTerm && own.votedFor != 0 && own.votedFor != message.from;
    if (message.term < own.currentTerm)
        named.objection = {QT_TRANSLATE_NOOP("text", "%1 is in term %2 already"),
                           {name, raft::number(own.currentTerm)}};
    else if (message.kind() == raft::MessageKind::requestVote && hasVoted)
        named.objection = {QT_TRANSLATE_NOOP("text", "%1 voted for %2"), {name, frame.cluster.nameOf(own.votedFor)}};
    named.passes =
        named.objection.empty() &&
        (named.isForVote ? std::pair(named.term, named.index) >= std::pair(own.log.lastTerm(), named.ownIndex)
                         : named.index < own.log.baseIndex() || named.ownTerm == named.term);
}

const raft::InFlight* chosenMessage(const Frame& frame) {
    const auto find = [&frame](const Id& id) {
        return id.subject == Subject::message ? frame.cluster.findMessage(id.number) : nullptr;
    };
    const raft::InFlight* chosen = find(frame.selected.value_or(Id{}));
    for (const Id& id : frame.options.lesson.pointedAt)
        chosen = chosen || !frame.options.hasRows() ? chosen : find(id);
    return chosen;
}

const raft::InFlight* nextToArrive(const Frame& frame) {
    const raft::InFlight* next = nullptr;
    for (const raft::InFlight& each : frame.cluster.inFlight()) {
        const raft::Message& message = *each.message;
        const raft::Host* receiver = frame.cluster.findHost(message.to);
        const bool arrives = receiver && receiver->isActive() && entryNamedBy(message) &&
                             !frame.cluster.network().isCut(message.from, message.to);
        const bool isHidden = frame.options.hideHeartbeats && message.isHeartbeat();
        if (arrives && !isHidden &&
            (!next || std::pair(each.due, each.sequence) < std::pair(next->due, next->sequence)))
            next = &each;
    }
    // It would cover what its receiver has just lost, or the marks of an answer.
    const auto isCovered = [next](const raft::LostEntry& lost) { return next && lost.server == next->message->to; };
    return frame.options.answers.empty() && std::none_of(frame.lost.begin(), frame.lost.end(), isCovered) ? next
                                                                                                          : nullptr;
}

raft::Text outcomeOf(const LogComparison& named, const std::string& receiver) {
    const std::vector<std::string> values{receiver, raft::number(named.ownIndex),
                                          raft::number(named.ownTerm.value_or(0))};
    if (!named.objection.empty())
        return named.objection;
    if (named.ownTerm && named.isForVote)
        return {QT_TRANSLATE_NOOP("text", "%1's log ends at index %2, term %3"), values};
    if (named.ownTerm)
        return {named.index == 0 ? QT_TRANSLATE_NOOP("text", "all logs agree at index 0")
                                 : QT_TRANSLATE_NOOP("text", "%1 has term %3 at index %2"),
                values};
    if (!named.passes)
        return {};
    return {*named.passes ? QT_TRANSLATE_NOOP("text", "%1's snapshot covers index %2")
                          : QT_TRANSLATE_NOOP("text", "%1 has no entry at index %2"),
            values};
}

} // namespace

std::optional<OpenMessage> openMessage(const Frame& frame) {
    const raft::InFlight* chosen = chosenMessage(frame);
    // An audience, and a lesson that points at something else, would only be distracted.
    const ViewOptions& options = frame.options;
    const bool opensNext =
        frame.isStepping && options.hasRows() && !options.presentation && options.lesson.pointedAt.empty();
    const raft::InFlight* flight = !chosen && opensNext ? nextToArrive(frame) : chosen;
    if (!flight || flight->message->isClients() || !frame.cluster.findHost(flight->message->to) ||
        frame.options.lesson.reveals)
        return std::nullopt;
    OpenMessage open{flight->id, flight->message.get(), chosen != nullptr, entryNamedBy(*flight->message)};
    if (open.comparison)
        compareWithReceiver(*open.comparison, *open.message, frame);
    if (const auto* append = std::get_if<raft::AppendEntries>(&open.message->body))
        open.entries = append->entries;
    return open;
}

MessageWords wordsOf(const OpenMessage& open, const raft::Cluster& cluster, const Words& words) {
    const raft::Message& message = *open.message;
    MessageWords said;
    said.title =
        words.say({QT_TRANSLATE_NOOP("text", "%1 from %2, term %3"),
                   {raft::messageKindName(message.kind()), cluster.nameOf(message.from), raft::number(message.term)}});
    const std::string agrees = message.isDenial() ? "false" : "true";
    if (const auto* append = std::get_if<raft::AppendEntries>(&message.body))
        said.rest = "leaderCommit " + raft::number(append->leaderCommit);
    else if (const auto* install = std::get_if<raft::InstallSnapshot>(&message.body))
        said.rest = "lastIncludedIndex " + raft::number(install->lastIncludedIndex);
    else if (message.kind() == raft::MessageKind::appendEntriesReply)
        said.rest = "success " + agrees;
    else if (message.kind() == raft::MessageKind::requestVoteReply || message.kind() == raft::MessageKind::preVoteReply)
        said.rest = "voteGranted " + agrees;
    if (!open.comparison)
        return said;
    const LogComparison& named = *open.comparison;
    said.index = (named.isForVote ? "lastLogIndex " : "prevLogIndex ") + raft::number(named.index);
    said.term = (named.isForVote ? "lastLogTerm " : "prevLogTerm ") + raft::number(named.term);
    if (const raft::Text outcome = outcomeOf(named, cluster.nameOf(message.to)); !outcome.empty())
        said.outcome = std::string(named.sign()) + " " + words.say(outcome);
    if (named.isForVote)
        return said;
    constexpr std::size_t kMostNamed = 8;
    std::vector<raft::Term> terms;
    for (const raft::Entry& entry : open.entries.first(std::min(kMostNamed, open.entries.size())))
        terms.push_back(entry.term);
    said.entries = "entries [" + raft::listOf(terms, " ") + (open.entries.size() > kMostNamed ? " …]" : "]");
    return said;
}

} // namespace scene
