// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/overtime/Operations.h"

#include "widgets/scene/picture/Joining.h"

#include <algorithm>
#include <map>
#include <utility>

// Reads requests from the end, since only a few are pending at a time.

namespace scene {

namespace {

/// How long before a time span its operations may have begun, in microseconds; the search goes no further back.
constexpr raft::Time kLongest = 20'000'000;

Instant instantAt(const raft::Timeline& timeline, raft::Time time) { return {time, timeline.history().eventsAt(time)}; }

/// When an answered operation took effect. For a command, when its entry was committed; for a read, when the last entry
/// that it saw was committed or when the read began, whichever is later.
std::optional<Instant> effectOf(const raft::Timeline& timeline, const raft::Request& request) {
    if (request.status != raft::RequestStatus::answered || request.isObserved)
        return std::nullopt;
    const raft::BranchHistory& history = timeline.history();
    const raft::EventIndex event = history.safety().committedBy(request.index);
    const bool isDirect = request.index == 0 && request.client == 0;
    const bool isKnown = event != raft::kNoEvent && event < history.known();
    const raft::Time committed = isDirect ? request.ended : isKnown ? history.record(event).time : request.submitted;
    return instantAt(timeline, std::clamp(committed, request.submitted, request.ended));
}

/// The index up to which any server knows that entries are committed, and that server's log.
std::pair<raft::Index, const raft::Log*> longestCommitted(const raft::Cluster& known) {
    std::pair<raft::Index, const raft::Log*> longest{0, nullptr};
    for (const raft::Host& host : known.hosts()) {
        const raft::ServerState& state = host.server.state();
        if (state.commitIndex > longest.first)
            longest = {state.commitIndex, &state.persistent.log};
    }
    return longest;
}

/// Looks up in the log which commands with an unknown outcome are committed. One that a snapshot covers by now stays
/// unknown.
void addCommitted(const raft::Cluster& known, std::vector<OperationFact>& facts) {
    // Commands are compared by address, because two clients can send equal ones.
    std::map<const raft::Command*, OperationFact*> open;
    for (OperationFact& fact : facts) {
        if (fact.status == raft::RequestStatus::unknown)
            open[known.requestAt(fact.request).command.get()] = &fact;
    }
    const auto [end, log] = longestCommitted(known);
    for (raft::Index index = end; !open.empty() && log != nullptr && index > log->baseIndex(); --index) {
        const auto found = open.find(log->at(index).command());
        if (found == open.end())
            continue;
        found->second->isCommitted = true;
        open.erase(found);
    }
}

} // namespace

/// If no order explains all answers so far, numbers the operations in an order that explains the answers before the
/// first unexplained one.
void OperationReader::addExplanation(const raft::Cluster& known, std::vector<OperationFact>& facts) {
    const auto& violations = timeline_.history().safety().violations();
    const bool isBroken = std::any_of(violations.begin(), violations.end(), [&](const raft::Violation& each) {
        return each.property == raft::Property::linearizability && each.event < known.eventCount();
    });
    if (!isBroken)
        return;
    if (std::exchange(version_, timeline_.version()) != version_ || !explanation_)
        explanation_ = raft::checkLinearizability(known);
    const raft::LinearizabilityResult& result = *explanation_;
    for (OperationFact& fact : facts) {
        const auto place = std::find(result.order.begin(), result.order.end(), fact.request);
        fact.place = place == result.order.end() ? 0 : static_cast<std::size_t>(place - result.order.begin()) + 1;
        fact.isUnexplained = fact.request == result.request;
        if (fact.isUnexplained || fact.place > 0)
            fact.effect.reset();
    }
}

std::vector<OperationFact> OperationReader::read(const raft::Cluster& known, const Stretch& stretch, std::size_t most) {
    const auto& requests = known.requests();
    const auto after = std::partition_point(requests.begin(), requests.end(), [&](const raft::Request& request) {
        return request.submitted <= stretch.to;
    });
    std::vector<OperationFact> facts;
    for (auto place = static_cast<std::size_t>(after - requests.begin()); place > 0 && facts.size() < most; --place) {
        const raft::Request& request = requests[place - 1];
        if (request.submitted < stretch.from - kLongest)
            break;
        const bool hasEnded = request.status == raft::RequestStatus::answered ||
                              request.status == raft::RequestStatus::refused || request.ended > 0;
        if (hasEnded && request.ended < stretch.from)
            continue;
        OperationFact fact;
        fact.request = request.id;
        fact.client = request.client;
        fact.command = request.command->text();
        fact.submitted = {request.submitted, request.event + 1};
        if (hasEnded)
            fact.ended = instantAt(timeline_, request.ended);
        fact.last = fact.ended.value_or(Instant{known.now(), known.eventCount()});
        fact.status = request.status;
        fact.result = request.result;
        fact.effect = effectOf(timeline_, request);
        facts.push_back(std::move(fact));
    }
    std::reverse(facts.begin(), facts.end());
    addCommitted(known, facts);
    addExplanation(known, facts);
    return facts;
}

std::string outcomeWords(const OperationFact& operation, const Words& words) {
    if (operation.isUnexplained)
        return words.say(QT_TRANSLATE_NOOP("text", "no order explains this answer"));
    switch (operation.status) {
    case raft::RequestStatus::waiting:
        return words.say(QT_TRANSLATE_NOOP("text", "no answer yet"));
    case raft::RequestStatus::refused:
        return words.say(QT_TRANSLATE_NOOP("text", "refused"));
    case raft::RequestStatus::unknown:
        return operation.isCommitted ? words.say(QT_TRANSLATE_NOOP("text", "committed, without an answer"))
                                     : words.say(QT_TRANSLATE_NOOP("text", "outcome unknown"));
    case raft::RequestStatus::answered:
        break;
    }
    switch (operation.result.kind) {
    case raft::ResultKind::value:
        return "= " + operation.result.value.text();
    case raft::ResultKind::absent:
        return words.say(QT_TRANSLATE_NOOP("text", "no value"));
    case raft::ResultKind::mismatch:
        return words.say({QT_TRANSLATE_NOOP("text", "not set, it is %1"), {operation.result.value}});
    case raft::ResultKind::expired:
        return words.say(QT_TRANSLATE_NOOP("text", "session expired"));
    case raft::ResultKind::done:
    case raft::ResultKind::opened:
        break;
    }
    return words.say(QT_TRANSLATE_NOOP("text", "done"));
}

void drawOperation(Sketch& sketch, const OperationFact& operation, const TimeAxis& axis, double y, double limit,
                   Font font, const Words& words) {
    const Theme& theme = sketch.theme();
    const double unit = font.size / kSmallestText;
    const double left = std::clamp(axis.x(operation.submitted), axis.left, axis.right);
    const double end = axis.x(operation.last);
    const double right = std::clamp(end, left + 2, axis.right + 2);
    const bool isBad = operation.isUnexplained;
    const bool isAnswered = operation.status == raft::RequestStatus::answered;
    const Color color = isBad ? theme.danger : isAnswered ? theme.ink : theme.soft;
    const Stroke line{color, 2.4 * unit, isAnswered ? std::array<double, 2>{} : std::array<double, 2>{6, 4}};
    sketch.line({left, y}, {right, y}, line);
    const Stroke bar{color, 2.4 * unit, {}};
    if (axis.x(operation.submitted) >= axis.left)
        sketch.line({left, y - 5 * unit}, {left, y + 5 * unit}, bar);
    if (operation.ended && end <= axis.right) {
        if (isAnswered && !isBad)
            sketch.line({right, y - 5 * unit}, {right, y + 5 * unit}, bar);
        else
            sketch.cross({right, y}, 4 * unit, {theme.danger, 2.2 * unit, {}});
    }
    if (operation.effect) {
        const double x = axis.x(*operation.effect);
        if (x >= axis.left && x <= axis.right)
            sketch.disc({x, y}, 4 * unit, theme.panel, {theme.accent, 2.2 * unit, {}});
    }
    std::string text = labelled(operation.command, outcomeWords(operation, words), words);
    if (operation.place > 0)
        text = std::to_string(operation.place) + ". " + text;
    const double width = sketch.measure().width(text, font);
    const double room = std::min(limit, axis.right) - right - 8 * unit;
    if (width <= room || (room > 6 * font.size && right - left < width + 20)) {
        sketch.centeredText({right + 8 * unit, y}, elided(sketch.measure(), text, font, room), font, color,
                            Anchor::left);
    } else if (limit > 0 && right - left > width + 20) {
        // The label doesn't fit after the line, but it fits on it.
        sketch.box({left + 8, y - font.size * 0.6, width + 8, font.size * 1.2}, 2, theme.panel);
        sketch.centeredText({left + 12, y}, text, font, color, Anchor::left);
    }
}

} // namespace scene
