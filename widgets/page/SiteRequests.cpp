// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/Requests.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "widgets/page/PageLibrary.h"
#include "widgets/page/Panels.h"
#include "widgets/page/RequestFields.h"
#include "widgets/page/RunView.h"

#include <algorithm>

// The requests that only the page with the whole program makes: for its panels, and to keep what a reader has done.

namespace scene {

using Json = nlohmann::ordered_json;

namespace {

/// A count of events or microseconds, which `count` could not hold in a browser.
template <class Count>
Count largeCount(const Json& json, const char* name) {
    constexpr double kMost = 9e15;
    return static_cast<Count>(std::clamp(number(json, name), 0.0, kMost));
}

/// The reader's actions as a run, since files are what later versions can still read.
std::string attemptText(const std::vector<raft::PlacedAction>& attempt, const raft::Timeline& timeline) {
    raft::Scenario run;
    run.minorVersion = raft::kLiveSnapshotsSince;
    run.cluster = timeline.configuration();
    for (const raft::PlacedAction& each : attempt)
        run.branches.front().steps.push_back({raft::placement::AtEvent{each.event, each.time}, each.action, {}});
    return raft::writeScenario(run);
}

std::vector<raft::PlacedAction> attemptIn(const std::string& text) {
    std::vector<raft::PlacedAction> attempt;
    const auto run = raft::readScenario(text);
    if (!run)
        return attempt;
    for (const raft::ScenarioStep& step : run->branches.front().steps) {
        const auto* place = std::get_if<raft::placement::AtEvent>(&step.placement);
        const auto* action = std::get_if<raft::Action>(&step.what);
        if (place != nullptr && action != nullptr)
            attempt.push_back({place->event, place->time.value_or(0), *action});
    }
    return attempt;
}

Json lessonPlaceJson(const LessonPlace& place, const raft::Timeline& timeline) {
    const raft::LessonPosition& position = place.position;
    Json json{{"at", position.at},
              {"isDone", position.isDone},
              {"place", position.place},
              {"picked", position.picked},
              {"isOver", place.isOver}};
    for (const auto& given : position.given)
        json["given"].push_back(given ? Json(*given) : Json());
    for (const auto& [stop, score] : position.scores)
        json["scores"].push_back({{"at", stop}, {"answered", score.answered}, {"right", score.right}});
    if (!place.attempt.empty())
        json["attempt"] = attemptText(place.attempt, timeline);
    if (place.reached)
        json["reached"] = *place.reached;
    if (place.away)
        json["away"] = {{"event", place.away->events}, {"time", place.away->time}};
    return json;
}

LessonPlace lessonPlaceIn(const Json& json) {
    LessonPlace place{{count(json, "at").value_or(0),
                       {},
                       flag(json, "isDone"),
                       largeCount<raft::EventIndex>(json, "place"),
                       text(json, "picked")},
                      flag(json, "isOver"),
                      attemptIn(text(json, "attempt"))};
    for (const Json& given : list(json, "given"))
        place.position.given.push_back(given.is_string() ? std::optional(given.get<std::string>()) : std::nullopt);
    for (const Json& each : list(json, "scores"))
        place.position.scores[count(each, "at").value_or(0)] = {count(each, "answered").value_or(0),
                                                                count(each, "right").value_or(0)};
    if (json.contains("reached"))
        place.reached = largeCount<raft::EventIndex>(json, "reached");
    if (const auto away = json.find("away"); away != json.end())
        place.away = {raft::kMainBranch, largeCount<raft::EventIndex>(*away, "event"),
                      largeCount<raft::Time>(*away, "time")};
    return place;
}

} // namespace

struct SiteAnswering {
    Requests& link;
    const Json& said;
    Json& answer;

    Page& page() const { return *link.page(); }

    /// Goes to the next event of a kind.
    void next() const {
        static const std::vector<std::pair<std::string, std::uint16_t>> kinds{
            {"election", raft::mark::kElection},
            {"leader", raft::mark::kLeader | raft::mark::kStepDown},
            {"commit", raft::mark::kCommit},
            {"answer", raft::mark::kAnswer},
            {"trouble", raft::mark::kStop | raft::mark::kCut | raft::mark::kLoss},
            {"deletion", raft::mark::kDeleted}};
        const std::string kind = text(said, "kind");
        for (const auto& [name, marks] : kinds) {
            if (name == kind) {
                answer["moved"] = page().seekNext({marks});
                return;
            }
        }
        answer["error"] = "kind: there is no such kind of event";
    }
    /// The content of a panel: `start`, `events`, `why`, `safety`, `rules`, `lines`, `clients`, or `server` for the
    /// selected one.
    void panel() const {
        const raft::Timeline& timeline = page().timeline();
        const std::string name = text(said, "name");
        if (name == "why")
            answer["panel"] = whyJson(timeline, page().eventsTold(), link.words_);
        else if (name == "start")
            answer["panel"] = triesJson(timeline, link.words_);
        else if (name == "events")
            answer["panel"] = stepsJson(page().story(), page().book(), timeline, page().events(), link.words_);
        else if (name == "safety")
            answer["panel"] = safetyJson(timeline, link.summary_, link.words_);
        else if (name == "rules")
            answer["panel"] = rulesJson(timeline, link.words_);
        else if (name == "lines")
            answer["panel"] = linesJson(timeline, link.summary_);
        else if (name == "clients")
            answer["panel"] = clientsJson(timeline, link.words_);
        else if (name == "server" && page().selected() && page().selected()->server != 0)
            answer["panel"] = serverJson(timeline, page().selected()->server, link.words_);
    }
    /// The lower edge of the room that the sheet keeps free.
    void free() const {
        double bottom = page().sheet().size.height;
        for (const PlacedPicture& each : page().sheet().parts) {
            if (each.part == Part::strip || each.part == Part::controls)
                bottom = std::min(bottom, each.place.y);
        }
        answer["bottom"] = bottom;
    }
    /// Where the reader is: in a run, with the fields of a file's `view`.
    void place() const {
        const raft::Timeline& timeline = page().timeline();
        Json place = link.lesson_ ? lessonPlaceJson(link.lesson_->place(), timeline)
                                  : Json::parse(withMoment({}, timeline), nullptr, false);
        if (!link.lesson_)
            place["known"] = timeline.history().known();
        place["speed"] = page().speed();
        answer["place"] = std::move(place);
    }
    /// Goes back to such a `place`. It may come from a link, so whatever cannot be read is left out.
    void resume() const {
        const auto place = said.find("place");
        if (place == said.end())
            return;
        const std::string view = place->dump(-1, ' ', false, Json::error_handler_t::replace);
        if (link.lesson_)
            link.lesson_->resume(lessonPlaceIn(*place));
        else if (const auto moment = readMoment(view, page().timeline()))
            page().resume(*moment, largeCount<raft::EventIndex>(*place, "known"));
        if (const double speed = number(*place, "speed"); speed > 0)
            page().setSpeed(speed);
    }
    /// See PageLibrary. The first request carries its `files`.
    void library() const {
        if (const auto files = said.find("files"); files != said.end())
            link.library_ = std::make_shared<PageLibrary>(*files);
        answer["entries"] = link.library_ ? link.library_->entries(said) : Json::array();
    }
    /// Tells the `moments` of the captions `from` to `to`. It can `play` them, or go to the one `at` a position.
    void stretch() const {
        const auto at = count(said, "at");
        if (at || flag(said, "play"))
            page().goTo(0);
        const auto moments =
            captionMoments(page().timeline(), count(said, "from").value_or(0), count(said, "to").value_or(0));
        answer["moments"] = moments;
        page().setLessonView({.showsValues = flag(said, "values")});
        if (flag(said, "play") && moments.size() > 1 && !page().look().options.reducedMotion) {
            page().seek(moments.front());
            page().play();
            page().playCaptionsTo(moments.back());
        } else if (at || flag(said, "play")) {
            page().seek(moments[std::min(at.value_or(moments.size()), moments.size() - 1)]);
        }
    }
    /// The run with all its branches, as a file.
    void whole() const {
        const auto text = raft::writeRecording(page().recording());
        answer[text ? "run" : "error"] = text ? *text : text.error().message();
    }
};

bool Requests::answerForSite(const std::string& name, const Json& said, Json& answer) {
    using Function = void (SiteAnswering::*)() const;
    static constexpr std::pair<std::string_view, Function> kFunctions[]{
        {"next", &SiteAnswering::next},       {"panel", &SiteAnswering::panel},    {"free", &SiteAnswering::free},
        {"place", &SiteAnswering::place},     {"resume", &SiteAnswering::resume},  {"whole", &SiteAnswering::whole},
        {"library", &SiteAnswering::library}, {"stretch", &SiteAnswering::stretch}};
    for (const auto& [known, function] : kFunctions) {
        if (known == name) {
            (SiteAnswering{*this, said, answer}.*function)();
            return true;
        }
    }
    return false;
}

} // namespace scene
