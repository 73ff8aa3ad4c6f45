// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/Panels.h"

#include "raftcore/explain/Explain.h"
#include "raftcore/trace/LineText.h"
#include "raftcore/trace/Trace.h"
#include "widgets/scene/panels/RulePage.h"

#include <algorithm>
#include <utility>

// Describes the current moment as lists of text.

namespace scene {

using Json = nlohmann::ordered_json;

namespace {

/// How many requests of clients are listed.
constexpr std::size_t kMostRequests = 100;
/// How many events before and after the current one are searched for their lines.
constexpr std::size_t kLinesAround = 60;

/// The last event of the present moment in full; nothing before the first.
std::optional<std::pair<raft::Event, raft::Cluster>> lastEvent(const raft::Timeline& timeline) {
    const raft::EventIndex events = timeline.moment().events;
    if (events == 0)
        return std::nullopt;
    raft::Cluster after = timeline.present();
    raft::Event event = timeline.event(events - 1, &after);
    return std::pair(std::move(event), std::move(after));
}

Json ruleJson(raft::Rule rule, const Words& words) {
    const raft::RuleText& text = raft::ruleText(rule);
    return {{"title", words.translated(text.title)},
            {"section", words.section(text.section)},
            {"text", words.translated(text.sentence)}};
}

} // namespace

Json whyJson(const raft::Timeline& timeline, const Words& words) {
    Json json{{"sentence", ""}, {"more", Json::array()}, {"rules", Json::array()}, {"changes", Json::array()}};
    const auto last = lastEvent(timeline);
    if (!last)
        return json;
    const raft::Explanation explanation = raft::explain(last->first, last->second);
    json["sentence"] = words.say(explanation.sentence);
    for (const raft::Text& each : explanation.more)
        json["more"].push_back(words.say(each));
    for (const raft::Rule rule : explanation.rules)
        json["rules"].push_back(ruleJson(rule, words));
    for (const raft::ChangeText& change : explanation.changes)
        json["changes"].push_back({words.say(change.what), words.say(change.from), words.say(change.to)});
    return json;
}

Json safetyJson(const raft::Timeline& timeline, const std::string& summary, const Words& words) {
    Json json = Json::array();
    // For a log, only its wrong steps and its missing information are known.
    if (raft::isJudgedByLines(timeline)) {
        for (const raft::Bookmark* each : raft::wrongSteps(timeline))
            json.push_back({{"title", each->caption}, {"holds", false}, {"text", ""}, {"event", each->events}});
        json.push_back({{"title", ""}, {"holds", nullptr}, {"text", summary}, {"event", nullptr}});
        return json;
    }
    const auto broken = raft::brokenIn(timeline, timeline.branch(), timeline.moment().events);
    for (std::size_t i = 0; i < raft::kProperties; ++i) {
        const auto property = static_cast<raft::Property>(i);
        const auto found = std::find_if(broken.begin(), broken.end(),
                                        [property](const auto& each) { return each.property == property; });
        const raft::PropertyText& text = raft::propertyText(property);
        const bool holds = found == broken.end();
        json.push_back({{"title", words.translated(text.title)},
                        {"holds", holds},
                        {"text", holds ? words.translated(text.sentence) : words.say(found->text)},
                        {"event", holds || found->event == raft::kNoEvent ? Json() : Json(found->event + 1)}});
    }
    return json;
}

Json rulesJson(const raft::Timeline& timeline, const Words& words) {
    const auto last = lastEvent(timeline);
    const std::vector<raft::Rule> lit = last ? raft::rulesOf(last->first) : std::vector<raft::Rule>();
    Json groups = Json::array();
    for (const RuleGroup& group : ruleGroups()) {
        Json rules = Json::array();
        for (const raft::Rule rule : group.rules) {
            if (!isInUse(rule, timeline.present().options()))
                continue;
            Json json = ruleJson(rule, words);
            json["isLit"] = std::find(lit.begin(), lit.end(), rule) != lit.end();
            rules.push_back(std::move(json));
        }
        if (!rules.empty())
            groups.push_back({{"title", words.translated(group.title)},
                              {"section", words.section(group.section)},
                              {"rules", std::move(rules)}});
    }
    return groups;
}

Json clientsJson(const raft::Timeline& timeline, const Words& words) {
    const raft::Cluster& cluster = timeline.present();
    const auto& requests = cluster.requests();
    Json json = Json::array();
    for (std::size_t i = requests.size(); i > 0 && json.size() < kMostRequests; --i) {
        const raft::Request& request = requests[i - 1];
        json.push_back({{"command", request.command->text()},
                        {"text", words.say(raft::outcome(request, cluster))},
                        {"event", request.event == raft::kNoEvent ? Json() : Json(request.event + 1)}});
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
    return {{"summary", summary}, {"next", hasNext}, {"lines", std::move(lines)}};
}

Json serverJson(const raft::Timeline& timeline, raft::ServerId server, const Words& words) {
    const auto last = lastEvent(timeline);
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
