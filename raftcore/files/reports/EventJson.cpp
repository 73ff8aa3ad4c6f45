// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/reports/EventJson.h"

#include "raftcore/explain/Explain.h"
#include "raftcore/files/JsonParts.h"
#include "raftcore/files/ScenarioFileParts.h"

#include <algorithm>

// Writes events as the command line's --json prints them.

namespace raft {

namespace {

struct ValueWriter {
    Field field;

    Json operator()(std::monostate) const { return {}; }
    Json operator()(std::int64_t value) const {
        if (field == Field::stopped || field == Field::paused)
            return value != 0;
        return value;
    }
    Json operator()(const std::string& value) const { return value; }
    Json operator()(const LogEnd& end) const { return {{"index", end.index}, {"term", end.term}}; }
};

Json changeJson(const Change& change) {
    Json json{{"server", change.server}, {"field", fieldName(change.field)}};
    json["peer"] = serverJson(change.peer);
    json["key"] = change.field == Field::key ? Json(change.key) : Json();
    json["from"] = std::visit(ValueWriter{change.field}, change.from);
    json["to"] = std::visit(ValueWriter{change.field}, change.to);
    return json;
}

/// The entry that a client's command became at this event; null when there is none.
Json entryOf(const Event& event) {
    const auto appended = std::find_if(event.reasons.begin(), event.reasons.end(), [](const Because& because) {
        return because.reason == Reason::commandAppended;
    });
    return appended == event.reasons.end()
               ? Json()
               : Json{{"index", appended->values[of::NewEntry::index]}, {"term", appended->values[of::NewEntry::term]}};
}

Json causeJson(EventIndex cause) { return cause == kNoEvent ? Json() : Json(cause); }

/// The event's message, and the event that sent it.
Json ownMessageJson(const InFlight& flight) {
    Json json = messageJson(flight);
    json["cause"] = causeJson(flight.cause);
    return json;
}

/// A client's request, and what is known of its answer.
Json requestJson(const Request& request) {
    const bool hasValue = request.status == RequestStatus::answered && request.result.kind == ResultKind::value;
    return {{"call", request.id},
            {"command", request.command->text()},
            {"read", request.read ? Json(readModeName(*request.read)) : Json()},
            {"status", statusName(request.status)},
            {"answer", hasValue ? Json(request.result.value) : Json()}};
}

} // namespace

std::string eventJson(const Event& event, const Cluster& after) {
    Json rules = Json::array();
    for (const Rule rule : rulesOf(event))
        rules.push_back(ruleText(rule).id);
    Json changes = Json::array();
    for (const Change& change : event.changes)
        changes.push_back(changeJson(change));
    Json requests = Json::array();
    for (const Request& request : event.requests)
        requests.push_back(requestJson(request));
    const EventRecord& record = event.record;
    return onOneLine({{"event", record.index},
                      {"time", record.time},
                      {"kind", eventKindName(record.kind)},
                      {"server", serverJson(record.server)},
                      {"client", event.record.client == 0 ? Json() : Json(event.record.client)},
                      {"cause", causeJson(record.cause)},
                      {"rules", std::move(rules)},
                      {"message", event.message ? ownMessageJson(*event.message) : Json()},
                      {"changes", std::move(changes)},
                      {"action", event.action ? actionJson(*event.action) : Json()},
                      {"entry", entryOf(event)},
                      {"requests", std::move(requests)},
                      {"text", explainBriefly(event, after).english()}});
}

std::string storyStepJson(const StoryStep& step) {
    Json commands = Json::array();
    for (const IndexedEntry& each : step.commands) {
        if (const Command* command = each.entry.command(); command && command->isNamed())
            commands.push_back(command->text());
    }
    return onOneLine({{"event", step.event},
                      {"time", step.time},
                      {"kind", storyKindName(step.kind)},
                      {"text", step.text.english()},
                      {"servers", step.servers},
                      {"commands", std::move(commands)}});
}

} // namespace raft
