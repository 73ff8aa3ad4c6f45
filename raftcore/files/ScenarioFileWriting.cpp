// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/FieldWriter.h"
#include "raftcore/files/ScenarioFileParts.h"
#include "raftcore/files/StepFields.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/values/Letters.h"

#include <algorithm>

// Writes a whole file.

namespace raft {

namespace {

/// The lists and objects that have one item per line.
const std::vector<std::string> kBroken{
    "",           "/cluster",   "/cluster/servers", "/actions",     "/branches", "/branches/*", "/branches/*/actions",
    "/bookmarks", "/waypoints", "/story",           "/story/steps",
};

bool isNumber(const std::string& text) { return !text.empty() && std::all_of(text.begin(), text.end(), isDigit); }

/// What to do when the object that contained a field is missing.
enum class Missing : std::uint8_t {
    make, ///< create it: it was omitted because it had only defaults
    drop, ///< drop the field: the object is gone for good
};

/// The list or object at a JSON pointer; null when it is missing and must not be created, or when there is a plain
/// value.
Json* parentAt(Json& root, const std::string& pointer, bool ofList, Missing missing) {
    Json* parent = &root;
    for (std::size_t begin = 1; begin <= pointer.size();) {
        const std::size_t end = std::min(pointer.find('/', begin), pointer.size());
        const std::string part = pointer.substr(begin, end - begin);
        begin = end + 1;
        if (parent->is_array()) {
            const std::size_t position = isNumber(part) && part.size() < 8 ? std::stoul(part) : parent->size();
            if (position >= parent->size())
                return nullptr;
            parent = &(*parent)[position];
        } else if (parent->is_object()) {
            const bool isLast = end == pointer.size();
            if (!parent->contains(part) && missing == Missing::drop)
                return nullptr;
            if (!parent->contains(part))
                (*parent)[part] = isLast && ofList ? Json::array() : Json::object();
            parent = &(*parent)[part];
        } else {
            return nullptr;
        }
    }
    return parent;
}

void addUnknown(Json& root, const std::vector<UnknownField>& fields, Missing missing) {
    for (const UnknownField& field : fields) {
        Json* parent = parentAt(root, field.parent, isNumber(field.name), missing);
        if (parent && parent->is_array())
            parent->push_back(ownJson(field.json));
        else if (parent && parent->is_object())
            (*parent)[field.name] = ownJson(field.json);
    }
}

Json stepsJson(const std::vector<ScenarioStep>& steps) {
    Json list = Json::array();
    for (const ScenarioStep& step : steps) {
        Json json = stepJson(step);
        // A condition that has been reached was replaced by an event, so fields about the waiting are dropped.
        addUnknown(json, step.unknownFields, Missing::drop);
        list.push_back(std::move(json));
    }
    return list;
}

Json branchesJson(const std::vector<ScenarioBranch>& branches) {
    Json list = Json::array();
    for (const ScenarioBranch& branch : branches) {
        Json json{{"name", branch.name}};
        if (branch.from)
            json["from"] = {{"branch", branch.from->branch}, {"event", branch.from->event}};
        if (branch.from && branch.from->time)
            json["from"]["time"] = *branch.from->time;
        json["actions"] = stepsJson(branch.steps);
        addUnknown(json, branch.unknownFields, Missing::drop);
        list.push_back(std::move(json));
    }
    return list;
}

Json bookmarksJson(const std::vector<ScenarioBookmark>& bookmarks) {
    Json list = Json::array();
    for (const ScenarioBookmark& bookmark : bookmarks) {
        Json json{{"branch", bookmark.branch}, {"event", bookmark.event}};
        addCaption(json, bookmark);
        addUnknown(json, bookmark.unknownFields, Missing::drop);
        list.push_back(std::move(json));
    }
    return list;
}

Json fileJson(const Scenario& scenario) {
    Json json{{"format", "raftarium"}, {"version", number(kFormatMajor) + "." + number(scenario.minorVersion)}};
    const FieldWriter writer(json);
    writer.words("title", scenario.title);
    writer.words("description", scenario.description);
    writer.words("author", scenario.author);
    writer.words("license", scenario.license);
    json["cluster"] = clusterJson(scenario.cluster, scenario.unknownFields);
    if (scenario.cluster.behaviour != scenario.unnamedBehaviour())
        json["cluster"]["behaviour"] = static_cast<std::uint32_t>(scenario.cluster.behaviour);
    if (scenario.cluster.isLive)
        json["cluster"]["live"] = true;
    if (scenario.cluster.surroundings != Surroundings())
        json["cluster"]["surroundings"] = fieldsJson(scenario.cluster.surroundings);
    if (!scenario.program.empty()) {
        json["program"]["folder"] = scenario.program.folder;
        for (const std::string& word : scenario.program.command)
            json["program"]["command"].push_back(word);
    }
    if (scenario.isOneBranch())
        json["actions"] = stepsJson(scenario.branches.front().steps);
    else
        json["branches"] = branchesJson(scenario.branches);
    if (!scenario.bookmarks.empty())
        json["bookmarks"] = bookmarksJson(scenario.bookmarks);
    for (const auto& [branch, end] : scenario.ends)
        json["ends"][branch] = end;
    if (scenario.story.besideCaptions)
        json["story"]["besideCaptions"] = true;
    for (const StepTick& tick : scenario.story.ticks) {
        Json& step = json["story"]["steps"].emplace_back(Json{{"event", tick.events}, {"shown", tick.isShown}});
        if (tick.state)
            step["state"] = hexadecimal(*tick.state);
    }
    if (!scenario.view.empty())
        json["view"] = ownJson(scenario.view);
    for (const auto& [branch, hash] : scenario.outcome)
        json["outcome"][branch] = hexadecimal(hash);
    for (const auto& [branch, waypoints] : scenario.waypoints) {
        for (const auto& [events, hash] : waypoints)
            json["waypoints"][branch][number(events)] = hexadecimal(hash);
    }
    addUnknown(json, scenario.unknownFields, Missing::make);
    return json;
}

std::string textOf(const Json& json) { return laidOut(json, kBroken) + "\n"; }

/// The number of values, including nested ones.
std::size_t valuesIn(const Json& json) {
    std::size_t values = 1;
    if (json.is_structured()) {
        for (const Json& each : json)
            values += valuesIn(each);
    }
    return values;
}

/// The latest logical time of a step; 0 when there is none.
Time lastTime(const Scenario& recording) {
    Time last = 0;
    for (const ScenarioBranch& branch : recording.branches) {
        for (const ScenarioStep& step : branch.steps) {
            if (const auto* at = std::get_if<placement::AtEvent>(&step.placement))
                last = std::max(last, at->time.value_or(0));
        }
    }
    return last;
}

/// An error if a recording exceeds a limit of the reader, with its size and that limit. Checked before it is written.
Expected<void> checkSizeLimits(const Scenario& recording) {
    std::size_t steps = 0;
    for (const ScenarioBranch& branch : recording.branches)
        steps += branch.steps.size();
    const auto most = [](Text problem, std::uint64_t allowed) {
        return failure({}, std::move(problem),
                       {QT_TRANSLATE_NOOP("text", "a file holds at most %1"), {number(allowed)}});
    };
    if (steps > kMaximumSteps)
        return most({QT_TRANSLATE_NOOP("text", "the run has %1 actions, including random faults"), {number(steps)}},
                    kMaximumSteps);
    if (recording.branches.size() > kMaximumBranches)
        return most({QT_TRANSLATE_NOOP("text", "the run has %1 branches"), {number(recording.branches.size())}},
                    kMaximumBranches);
    if (recording.bookmarks.size() > kMaximumBookmarks)
        return most({QT_TRANSLATE_NOOP("text", "the run has %1 bookmarks"), {number(recording.bookmarks.size())}},
                    kMaximumBookmarks);
    if (const EventIndex events = eventsOf(recording); events > maximumEvents(recording.cluster))
        return most({QT_TRANSLATE_NOOP("text", "the branches have %1 events up to their last actions and bookmarks"),
                     {number(events)}},
                    maximumEvents(recording.cluster));
    if (const Time time = lastTime(recording); time > kMaximumFileTime)
        return failure(
            {}, {QT_TRANSLATE_NOOP("text", "the last action was taken at %1 ms"), {milliseconds(time)}},
            {QT_TRANSLATE_NOOP("text", "a file can hold runs up to %1 ms"), {milliseconds(kMaximumFileTime)}});
    return {};
}

} // namespace

std::string writeScenario(const Scenario& scenario) { return textOf(fileJson(scenario)); }

Expected<std::string> writeRecording(const Scenario& recording) {
    if (auto fits = checkSizeLimits(recording); !fits)
        return std::unexpected(fits.error());
    const Json json = fileJson(recording);
    std::string text = textOf(json);
    if (text.size() <= kMaximumJsonBytes && valuesIn(json) <= kMaximumJsonValues)
        return text;
    return failure({}, {QT_TRANSLATE_NOOP("text", "the run's file would have %1 bytes"), {number(text.size())}},
                   {QT_TRANSLATE_NOOP("text", "allowed: at most %1 bytes, and %2 values"),
                    {number(kMaximumJsonBytes), number(kMaximumJsonValues)}});
}

} // namespace raft
