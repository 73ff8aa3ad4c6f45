// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/Panels.h"

#include "raftcore/explain/Explain.h"
#include "raftcore/trace/LineText.h"
#include "raftcore/trace/LogSummary.h"
#include "raftcore/trace/Trace.h"
#include "widgets/scene/panels/RulePage.h"
#include "widgets/scene/words/FirstTries.h"
#include "widgets/scene/words/PanelContent.h"
#include "widgets/scene/words/StepList.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

// Describes the current moment as lists of text.

namespace scene {

using Json = nlohmann::ordered_json;

namespace {

/// How many requests of clients are listed.
constexpr std::size_t kMostRequests = 100;
/// How many events before and after the current one are searched for their lines.
constexpr std::size_t kLinesAround = 60;

/// The last of the first `events` events in full; nothing before the first.
std::optional<std::pair<raft::Event, raft::Cluster>> lastEvent(const raft::Timeline& timeline,
                                                               raft::EventIndex events) {
    if (events == 0)
        return std::nullopt;
    raft::Cluster after = timeline.present();
    raft::Event event = timeline.event(events - 1, &after);
    return std::pair(std::move(event), std::move(after));
}

Json ruleJson(const RuleContent& rule) {
    return {{"title", rule.title}, {"section", rule.section}, {"text", rule.sentence}};
}

/// How many events lead up to just after this one; null for none.
Json eventJson(raft::EventIndex event) { return event == raft::kNoEvent ? Json() : Json(event + 1); }

} // namespace

Json whyJson(const raft::Timeline& timeline, raft::EventIndex events, const Words& words) {
    const auto last = lastEvent(timeline, events);
    const WhyContent why = last ? whyContent(raft::explain(last->first, last->second), words) : WhyContent();
    Json json{{"sentence", why.sentence}, {"more", why.more}, {"rules", Json::array()}, {"changes", Json::array()}};
    for (const RuleContent& rule : why.rules)
        json["rules"].push_back(ruleJson(rule));
    for (const WhyContent::Change& change : why.changes)
        json["changes"].push_back({change.what, change.from, change.to});
    return json;
}

Json safetyJson(const raft::Timeline& timeline, const std::string& summary, const Words& words) {
    const SafetyState safety(timeline);
    Json json = Json::array();
    const auto add = [&json](const PropertyContent& row) {
        json.push_back({{"title", row.title},
                        {"holds", row.finding == Finding::unknown ? Json() : Json(row.finding == Finding::holds)},
                        {"text", row.text},
                        {"event", eventJson(row.event)}});
    };
    for (const raft::Bookmark* step : safety.wrongSteps)
        add({step->caption, Finding::broken, "", step->events - 1});
    if (safety.isLog) {
        const auto [headline, lines] = raft::LogSummary::of(summary);
        if (!headline.empty())
            add({headline, Finding::unknown, ""});
        for (const std::string& line : lines)
            add({"", Finding::unknown, line});
        return json;
    }
    for (const PropertyContent& property : propertyContents(safety, words))
        add(property);
    return json;
}

Json rulesJson(const raft::Timeline& timeline, const Words& words) {
    const auto last = lastEvent(timeline, timeline.moment().events);
    const std::vector<raft::Rule> lit = last ? raft::rulesOf(last->first) : std::vector<raft::Rule>();
    Json groups = Json::array();
    for (const RuleGroup& group : ruleGroups()) {
        Json rules = Json::array();
        for (const raft::Rule rule : rulesInUse(group, timeline.present().options())) {
            rules.push_back(ruleJson(ruleContent(rule, words)));
            rules.back()["isLit"] = std::find(lit.begin(), lit.end(), rule) != lit.end();
        }
        if (!rules.empty())
            groups.push_back({{"title", words.translated(group.title)},
                              {"section", words.section(group.section)},
                              {"rules", std::move(rules)}});
    }
    return groups;
}

Json stepsJson(raft::StoryBook& story, EventBook& book, const raft::Timeline& timeline, raft::EventIndex shown,
               const Words& words) {
    const std::vector<ListedStep> steps = listedSteps(story, timeline, shown);
    const raft::EventIndex now = timeline.moment().events;
    Json json = Json::array();
    for (std::size_t i = 0; i < steps.size(); ++i) {
        const raft::EventIndex end = i + 1 < steps.size() ? steps[i + 1].event : shown;
        const bool isPresent = steps[i].event < now && now <= end;
        Json events = Json::array();
        for (const raft::EventIndex event :
             isPresent ? eventsOfStep(timeline, steps[i].event, end) : std::vector<raft::EventIndex>())
            events.push_back({{"event", event + 1}, {"text", words.headline(book.at(event).headline)}});
        json.push_back({{"event", steps[i].event + 1},
                        {"time", steps[i].time},
                        {"text", words.say(steps[i].text)},
                        {"isPresent", isPresent},
                        {"events", std::move(events)}});
    }
    return json;
}

Json triesJson(const raft::Timeline& timeline, const Words& words) {
    Json json{{"invitation", words.say(kInvitation)}, {"texts", Json::array()}, {"done", triesDoneIn(timeline)}};
    for (const char* text : kTryTexts)
        json["texts"].push_back(words.say(text));
    return json;
}

Json clientsJson(const raft::Timeline& timeline, const Words& words) {
    const raft::Cluster& cluster = timeline.present();
    const auto& requests = cluster.requests();
    Json json = Json::array();
    for (std::size_t i = requests.size(); i > 0 && json.size() < kMostRequests; --i) {
        const raft::Request& request = requests[i - 1];
        json.push_back({{"command", request.command->text()},
                        {"text", words.say(raft::outcome(request, cluster))},
                        {"event", eventJson(request.event)}});
    }
    return json;
}

Json linesJson(const raft::Timeline& timeline, const std::string& summary) {
    if (!raft::isLogged(timeline))
        return nullptr;
    const raft::EventIndex events = timeline.moment().events;
    const std::vector<const raft::Bookmark*> captions = timeline.tree().captions();
    const std::vector<const raft::Bookmark*> wrong = raft::wrongSteps(timeline);
    Json lines = Json::array();
    raft::EventIndex event = events > kLinesAround ? events - kLinesAround : 0;
    std::uint64_t last = 0;
    for (; event < timeline.history().known() && lines.size() < 2 * kLinesAround; ++event) {
        const raft::Observation* said = raft::saidOf(timeline.history().actions(), event);
        const bool isMarked = std::any_of(wrong.begin(), wrong.end(),
                                          [event](const auto* caption) { return caption->events == event + 1; });
        // One line can describe several events, and an event without a line has no text.
        if (said && !said->text.empty() && said->line != std::exchange(last, said->line))
            lines.push_back({{"line", said->line}, {"text", raft::messageIn(said->text.text())}});
        if (lines.empty())
            continue;
        Json& line = lines.back();
        line["event"] = event + 1;
        line["isPresent"] = line.value("isPresent", false) || event + 1 == events;
        line["isMarked"] = line.value("isMarked", false) || isMarked;
    }
    const bool hasNext = std::any_of(captions.begin(), captions.end(),
                                     [events](const auto* caption) { return caption->events > events; });
    const auto said = raft::LogSummary::of(summary);
    return {{"headline", said.headline},
            {"summary", said.lines.empty() ? "" : said.lines.front()},
            {"next", hasNext},
            {"lines", std::move(lines)}};
}

Json serverJson(const raft::Timeline& timeline, raft::ServerId server, const Words& words) {
    const auto last = lastEvent(timeline, timeline.moment().events);
    Json lines = Json::array();
    for (const StateLine& line :
         stateLines(timeline.present(), server, last ? last->first.changes : std::vector<raft::Change>()))
        lines.push_back({{"name", line.name},
                         {"value", line.value},
                         {"place", words.translated(line.place)},
                         {"isLit", line.isLit}});
    return lines;
}

} // namespace scene
