// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/Answers.h"

#include "raftcore/check/Linearizability.h"

#include <algorithm>

// Compares each answer with those before it, and searches all orders only in doubt.

namespace raft {

/// Below this many answers, every answer triggers a search.
static constexpr std::size_t kFewAnswers = 200;
/// A search between two events gives up sooner than one at the end of a run.
static constexpr SearchLimit kQuickSearch{5'000};

std::optional<Violation> Answers::observe(const Cluster& after, const EventRecord& record, bool holds) {
    if ((record.marks & (mark::kAnswer | mark::kCommit)) == 0 || isViolated_)
        return {};
    if ((record.marks & mark::kCommit) != 0)
        noteCommitted(after);
    for (const std::uint64_t id : after.justEnded())
        noteAnswer(after, after.requestAt(id), record);
    isInDoubt_ = isInDoubt_ || !holds;
    const std::size_t wait = answers_.size() < kFewAnswers ? 0 : searched_ / 2;
    return isInDoubt_ && answers_.size() > searched_ + wait ? search(after) : std::nullopt;
}

std::optional<Violation> Answers::conclude(const Cluster& end) {
    return isInDoubt_ && !isViolated_ && answers_.size() > searched_ ? search(end) : std::nullopt;
}

/// Without a session a command that its client has sent again can be executed twice.
void Answers::noteCommitted(const Cluster& after) {
    const Log& log = after.committed();
    const bool canRepeat = !after.clients().empty();
    for (Index index = std::max(committed_, log.baseIndex()) + 1; canRepeat && index <= log.lastIndex(); ++index) {
        const Command* command = log.at(index).command();
        if (!command || command->session != 0 || command->kind == CommandKind::get ||
            command->kind == CommandKind::openSession)
            continue;
        const std::uint64_t name = hashOf(*command);
        isInDoubt_ = isInDoubt_ || commands_.find(name);
        commands_.set(name, index);
    }
    committed_ = log.lastIndex();
}

void Answers::noteAnswer(const Cluster& after, const Request& request, const EventRecord& record) {
    if (request.status != RequestStatus::answered || request.command->kind == CommandKind::openSession)
        return;
    // A read handed directly to a server is answered at once, from what that server has applied. An answer from
    // external servers has no index, so it is always in doubt.
    const bool isDirect = request.client == 0 && request.index == 0;
    const Index upTo = isDirect ? after.server(request.server).lastApplied : request.index;
    const Index before = reflectedUpTo(request.event);
    isInDoubt_ = isInDoubt_ || upTo < before || (!request.read && upTo == before);
    answers_.push_back({record.index, request.id, answers_.empty() ? upTo : std::max(upTo, answers_.back().upTo)});
}

/// The last index reflected by any answer up to `event`. Few requests are in flight at once, so it is near the end.
Index Answers::reflectedUpTo(EventIndex event) const {
    std::size_t before = answers_.size();
    while (before > 0 && answers_[before - 1].event > event)
        --before;
    return before == 0 ? 0 : answers_[before - 1].upTo;
}

std::optional<Violation> Answers::search(const Cluster& cluster) {
    searched_ = answers_.size();
    const LinearizabilityResult result = checkLinearizability(cluster, kQuickSearch);
    isUnknown_ = result.verdict == Verdict::gaveUp;
    if (result.verdict != Verdict::violated)
        return {};
    isViolated_ = true;
    const Request& request = cluster.requestAt(result.request);
    Violation violation{Property::linearizability, cluster.eventCount() - 1, request.ended, 0, 0, {}, {}, {}};
    const auto given = std::find_if(answers_.begin(), answers_.end(),
                                    [&](const Answer& answer) { return answer.request == result.request; });
    if (given != answers_.end())
        violation.event = given->event;
    violation.witness = {request.server, 0, {}, violation.event};
    violation.text = result.text;
    violation.request = result.request;
    return violation;
}

} // namespace raft
