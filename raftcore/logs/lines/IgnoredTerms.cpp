// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/lines/IgnoredTerms.h"

#include <algorithm>
#include <map>
#include <utility>

// Between printing a message and handling it, a server's other threads can still send. So it matters how soon a leader
// steps down.

namespace raft {

namespace {

/// Longer than any server takes to handle a message, even if its log has whole seconds; and the same in lines.
constexpr Time kHandlingTime = 2'000'000;
constexpr std::size_t kHandlingLines = 40;

struct LedTerm {
    Term term = 0;
    /// The first message with a higher term, and how many of those were replies.
    LogLine* received = nullptr;
    std::size_t replies = 0;
    /// The first line after it in which the server still leads.
    LogLine* goesOn = nullptr;
    bool isCertain = false;

    enum class State : std::uint8_t { notLeading, leading, shouldStepDown };
    [[nodiscard]] State state() const {
        if (term == 0)
            return State::notLeading;
        return received ? State::shouldStepDown : State::leading;
    }
};

/// 0 for none. A leader may ignore a request for votes (§6).
Term termReceivedIn(const LogLine& line) {
    if (line.message) {
        const Message& message = line.message->message;
        const bool binds = line.kind == LineKind::deliver && line.message->to == line.server && message.provesTerm() &&
                           !std::holds_alternative<RequestVote>(message.body);
        return binds ? message.term : 0;
    }
    return line.clue && (line.clue->isReply || line.clue->doesOtherLead) ? line.clue->receivedTerm.value_or(0) : 0;
}

bool isMuchLater(const LogLine& earlier, const LogLine& later) {
    return earlier.time && later.time ? *later.time - *earlier.time >= kHandlingTime
                                      : later.place.line > earlier.place.line + kHandlingLines;
}

/// A follower's word, or a line with no role, shows that a leader is still in its term only long after the message.
void noteLateSign(LedTerm& led, LogLine& line, std::optional<Term> term) {
    if (led.received && !led.goesOn && term == led.term && isMuchLater(*led.received, line))
        led.goesOn = &line;
}

/// `end` is the line in which the server no longer leads the term; null if there is none.
void reportIgnoredTerm(const LedTerm& led, const LogLine* end) {
    if (!led.goesOn || (end && !isMuchLater(*led.received, *end)))
        return;
    std::optional<Excuse> excuse = led.isCertain ? std::nullopt : std::optional(Excuse::unhandled);
    for (LogLine* line : {led.received, led.goesOn}) {
        if (!line->clue)
            line->clue = Clue();
        for (const Excuse each : {Excuse::sameName, Excuse::guessedWho})
            excuse = line->clue->excuses.has(each) ? each : excuse;
    }
    led.received->clue->isWitness = true;
    if (!led.goesOn->clue->doubt)
        led.goesOn->clue->doubt = Doubt{Doubt::Step::ignoredTerm, excuse, termReceivedIn(*led.received),
                                        led.received->place, led.received->server};
}

} // namespace

void findIgnoredTerms(LogLines& lines) {
    std::map<std::string, LedTerm> leaders;
    Term highest = 0;
    for (LogLine& line : lines) {
        highest = std::max(highest, line.state.currentTerm.value_or(0));
        // The server did not print such a line itself.
        if ((line.clue && line.clue->claim == Claim::heard) || (line.message && line.message->joint.isInferred))
            continue;
        if (line.clue && line.clue->doesOtherLead && line.clue->otherTerm)
            noteLateSign(leaders[line.clue->other], line, line.clue->otherTerm);
        LedTerm& led = leaders[line.server];
        noteLateSign(led, line, line.state.role ? std::nullopt : line.state.currentTerm);
        const bool sends = line.message && line.kind == LineKind::send &&
                           std::holds_alternative<AppendEntries>(line.message->message.body);
        const std::optional<Term> term = sends ? line.message->message.term : line.state.currentTerm;
        const bool leads = sends || line.state.role == Role::leader || (line.clue && line.clue->sendsEntries);
        const Term received = termReceivedIn(line);
        const bool hasLeftTerm = line.kind == LineKind::start || line.kind == LineKind::stop ||
                                 (line.state.role && !leads) || term > led.term;
        if (hasLeftTerm)
            reportIgnoredTerm(std::exchange(led, {}), &line);
        const bool leadsSameTerm = leads && term.value_or(led.term) == led.term;
        if (led.state() == LedTerm::State::notLeading) {
            led.term = leads ? term.value_or(0) : 0;
        } else if (led.state() == LedTerm::State::shouldStepDown && leadsSameTerm &&
                   (received <= led.term || isMuchLater(*led.received, line))) {
            led.goesOn = led.goesOn ? led.goesOn : &line;
            led.isCertain = led.isCertain || (term && line.time && led.replies > 1 && isMuchLater(*led.received, line));
        }
        if (led.state() != LedTerm::State::notLeading && received > led.term) {
            led.received = led.received ? led.received : &line;
            // In text, a number that no server has reached may not be a term.
            led.replies +=
                (line.message ? line.message->message.isReply() : line.clue->isReply && received <= highest) ? 1 : 0;
        }
    }
    for (const auto& [server, led] : leaders)
        reportIgnoredTerm(led, nullptr);
}

} // namespace raft
