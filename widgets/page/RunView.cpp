// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/RunView.h"

#include "widgets/page/RequestFields.h"
#include "widgets/scene/frame/Controller.h"

#include <cmath>

// Keeps valid values and ignores the rest.

namespace scene {

std::optional<Layout> layoutNamed(const std::string& name) {
    const auto found = std::find(kLayoutNames.begin(), kLayoutNames.end(), name);
    return found == kLayoutNames.end() ? std::nullopt
                                       : std::optional(static_cast<Layout>(found - kLayoutNames.begin()));
}

Layout layoutOf(const raft::LessonPart& part, const std::string& json) {
    const auto said = layoutNamed(text(nlohmann::ordered_json::parse(json, nullptr, false), "layout"));
    return said.value_or(raft::looksAtLogs(part) ? Layout::rows : Layout::ring);
}

RunView readView(const std::string& json, const raft::Cluster& cluster) {
    RunView view;
    const nlohmann::ordered_json said = nlohmann::ordered_json::parse(json, nullptr, false);
    if (const double speed = number(said, "speed"); speed > 0)
        view.speed = speed;
    view.layout = layoutNamed(text(said, "layout")).value_or(Layout::ring);
    const auto places = said.find("servers");
    if (places == said.end())
        return view;
    for (const raft::ServerId id : cluster.servers()) {
        const auto& place = list(*places, raft::number(id).c_str());
        if (place.size() == 2 && place[0].is_number() && place[1].is_number())
            view.places[id] = {std::clamp(place[0].get<double>(), 0.0, 1.0),
                               std::clamp(place[1].get<double>(), 0.0, 1.0)};
    }
    return view;
}

static constexpr const char* kMoment = "moment";
static constexpr double kMillisecond = 1000;

std::optional<raft::Moment> readMoment(const std::string& json, const raft::Timeline& timeline) {
    const nlohmann::ordered_json said = nlohmann::ordered_json::parse(json, nullptr, false);
    const auto moment = said.find(kMoment);
    if (moment == said.end())
        return std::nullopt;
    const auto event = count(*moment, "event");
    const auto branch = branchNamed(timeline, text(*moment, "branch"));
    if (!event || !branch)
        return std::nullopt;
    const double time = number(*moment, "time");
    const bool isTime = time >= 0 && time < static_cast<double>(raft::kNever) / kMillisecond;
    return raft::Moment{*branch, *event, isTime ? std::llround(time * kMillisecond) : 0};
}

std::string withMoment(const std::string& json, const raft::Timeline& timeline) {
    // Sorted by key, as the window writes the rest.
    nlohmann::json view = nlohmann::json::parse(json, nullptr, false);
    if (!view.is_object())
        view = nlohmann::json::object();
    const raft::Moment now = timeline.moment();
    view[kMoment] = {{"branch", timeline.tree().nameOf(now.branch)},
                     {"event", now.events},
                     {"time", static_cast<double>(now.time) / kMillisecond}};
    return view.dump();
}

} // namespace scene
