// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Explain.h"

#include "raftcore/explain/Clauses.h"
#include "raftcore/protocol/MessageFields.h"

#include <algorithm>

// Puts an event into words: a sentence, further details, its rules and changes.

namespace raft {

namespace {

using explaining::Explainer;
using explaining::Phrase;

Phrase mainPhrase(const Explainer& explainer) {
    if (auto acted = explaining::actionPhrase(explainer))
        return std::move(*acted);
    if (explainer.event.reasons.size() > 0)
        return explaining::phraseOf(*explaining::mainReason(explainer.event), explainer);
    return explaining::eventPhrase(explainer);
}

/// True when the event's own sentence already says what became of the request.
bool isInSentence(const Request& request) { return request.isObserved || request.status == RequestStatus::refused; }

/// Appends an item unless the list already holds it.
void addNew(auto& list, auto item) {
    if (std::find(list.begin(), list.end(), item) == list.end())
        list.push_back(std::move(item));
}

} // namespace

std::string ChangeText::english() const { return what.english() + " " + from.english() + " → " + to.english(); }

std::vector<Rule> rulesOf(const Event& event) {
    std::vector<Rule> rules;
    const auto addThoseOf = [&rules](const Because& because) {
        const explaining::Rules both = explaining::rulesOf(because);
        if (both.isEmpty)
            return;
        addNew(rules, both.first);
        addNew(rules, both.second);
    };
    if (event.reasons.size() > 0)
        addThoseOf(*explaining::mainReason(event));
    for (const Because& because : event.reasons)
        addThoseOf(because);
    if (std::any_of(event.requests.begin(), event.requests.end(),
                    [](const Request& request) { return request.status == RequestStatus::answered && !request.read; }))
        addNew(rules, Rule::answerAfterApply);
    return rules;
}

Explanation explain(const Event& event, const Cluster& after) {
    const Explainer explainer(event, after);
    Explanation explanation;
    explaining::Description description = explaining::describeEvent(explainer);
    explanation.sentence = std::move(description.sentence);
    explanation.mentions = description.mentions;
    for (const Because& because : event.reasons) {
        if (std::find(description.reasons.begin(), description.reasons.end(), &because) == description.reasons.end())
            addNew(explanation.more, explaining::phraseOf(because, explainer).sentence);
    }
    for (const Request& request : event.requests) {
        if (!isInSentence(request))
            addNew(explanation.more, outcome(request, after));
    }
    explaining::addCircumstances(explainer, explanation.more);
    explanation.rules = rulesOf(event);
    for (const Change& change : event.changes)
        explanation.changes.push_back(explaining::changeText(change, after));
    return explanation;
}

Text explainBriefly(const Event& event, const Cluster& after) {
    return explaining::describeEvent(Explainer(event, after)).sentence;
}

Expected<Text> foretell(const Cluster& cluster, std::uint64_t message) {
    Cluster future = cluster;
    Event event;
    if (const auto done = future.act(action::Deliver{{message, {}, 0, 0}}, &event); !done)
        return std::unexpected(done.error());
    return explainBriefly(event, future);
}

/// A message's fields, by the paper's names: "term 3, voteGranted false".
static std::string contentsOf(const Message& message) {
    std::string text = "term " + number(message.term);
    forEachField(message, [&text](const char* name, const auto& value) {
        if constexpr (std::is_same_v<decltype(value), const bool&>)
            text += std::string(", ") + name + (value ? " true" : " false");
        else if constexpr (std::is_same_v<decltype(value), const std::uint64_t&>)
            text += std::string(", ") + name + " " + number(value);
    });
    return text;
}

Expected<Text> foretell(const Cluster& cluster, const action::Send& send) {
    Cluster future = cluster.withoutDefects();
    Event event;
    if (const auto done = future.act(send, &event); !done)
        return std::unexpected(done.error());
    const std::uint64_t id = event.sent.front().id;
    if (const auto done = future.act(action::Deliver{{id, {}, 0, 0}}, &event); !done)
        return std::unexpected(done.error());
    Text text = explainBriefly(event, future);
    const std::string server = future.nameOf(send.message.to);
    for (const InFlight& flight : event.sent) {
        const Message& answer = *flight.message;
        if (answer.to == send.message.from && answer.isReply()) {
            text.next.push_back({QT_TRANSLATE_NOOP("text", "%1 answers with %2: %3."),
                                 {server, messageKindName(answer.kind()), contentsOf(answer)}});
            return text;
        }
    }
    text.next.push_back({QT_TRANSLATE_NOOP("text", "%1 sends no answer."), {server}});
    return text;
}

Headline headline(const Event& event, const Cluster& after) {
    const Explainer explainer(event, after);
    return {explainer.self, mainPhrase(explainer).brief};
}

} // namespace raft
