// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/questions/TurningPoint.h"

#include "raftcore/explore/questions/RuleDeductions.h"

// What has become impossible stays so, and so the run is halved for entries and given terms. "The next election" is a
// different one after each leader, so there the question is asked again event by event.

namespace raft::explore {

static std::uint64_t electionKeyOf(const Cluster& cluster) {
    Hasher key;
    for (const Host& host : cluster.hosts()) {
        const ServerState& own = host.server.state();
        key.add(own.persistent)
            .add(host.durable())
            .add(own.role)
            .add(own.votesGranted)
            .add(host.server.options())
            .add(host.server.defects());
    }
    std::uint64_t sum = key.value();
    for (const InFlight& flight : cluster.inFlight()) {
        const auto* append = std::get_if<AppendEntries>(&flight.message->body);
        if (append ? !append->entries.empty() : flight.message->kind() != MessageKind::appendEntriesReply)
            sum += Hasher().add(flight.id).add(flight.fate).value();
    }
    return sum;
}

TurningPoint::TurningPoint(const Timeline& timeline, const FutureQuestion& question, const Bounds& bounds)
    : past_(pastOf(timeline))
    , moment_(timeline.moment())
    , question_(question)
    , bounds_(bounds)
    , background_(backgroundOf(timeline, {}))
    , high_(moment_.events)
    , asked_(high_) {}

void TurningPoint::askAt(EventIndex events) {
    asked_ = events;
    Cluster then = timeline_->history().stateAfter(events);
    FutureQuestion question = question_;
    if (answer_ && question.topic != Topic::election) {
        // Back then, other servers may have held the entry.
        const Term term = timeline_->present().server(question.server).persistent.log.termAt(question.index);
        question.server = 0;
        for (const Host& host : then.hosts()) {
            const Log& log = host.server.state().persistent.log;
            if (log.has(question.index) && log.termAt(question.index) == term)
                question.server = host.id();
        }
    }
    if (!then.findHost(question.server))
        return take(std::nullopt);
    if (const std::uint64_t key = electionKeyOf(then); std::exchange(key_, key) == key && !turnsOnce())
        return take(answer_);
    inquiry_.emplace(std::move(then), background_, question, bounds_);
}

/// Nothing if the entry or the server did not exist.
void TurningPoint::take(std::optional<Answer> answer) {
    inquiry_.reset();
    if (!answer_ && answer != Answer::unknown)
        answer_ = answer;
    if (answer == answer_) {
        high_ = asked_;
    } else {
        low_ = asked_ + 1;
        isExact_ = answer != Answer::unknown;
    }
    isOver_ = !answer_ || low_ >= high_;
}

bool TurningPoint::advance(std::size_t effort, const Workers& workers) {
    if (isOver_)
        return false;
    if (!timeline_) {
        timeline_.emplace(timelineAt(past_, moment_.events, moment_.time));
        askAt(high_);
    } else if (!inquiry_) {
        askAt(turnsOnce() ? low_ + (high_ - low_) / 2 : high_ - 1);
    } else {
        inquiry_->advance(effort, workers);
        const Claim claim = inquiry_->reply().answer;
        if (claim.certainty == Certainty::yes)
            take(claim.witness ? Answer::possible : Answer::happened);
        else if (claim.certainty != Certainty::searching)
            take(claim.certainty == Certainty::no ? Answer::impossible : Answer::unknown);
    }
    return !isOver_;
}

Turning TurningPoint::turning() const {
    if (!answer_)
        return {{}, 0, false, QT_TRANSLATE_NOOP("text", "There is no answer now, so it is not known since when.")};
    const Time time = high_ == 0 ? 0 : timeline_->history().timeAfter(high_);
    const bool isExact = isExact_ && isOver_;
    const char* text =
        high_ == 0 ? QT_TRANSLATE_NOOP("text", "Since the start of the run.")
        : isExact  ? QT_TRANSLATE_NOOP("text", "Since event %1, at %2 s.")
                   : QT_TRANSLATE_NOOP("text", "At least since event %1, at %2 s; the answer before that is unknown.");
    return {high_, time, isExact, {text, {number(high_ - 1), secondsOf(time)}}};
}

} // namespace raft::explore
