// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/ScenarioFile.h"

#include "raftcore/check/Reachability.h"
#include "raftcore/files/FieldReader.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/files/ScenarioFileParts.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <set>

// Reads a whole file.

namespace raft {

namespace {

/// A version such as "1.0".
struct Version {
    std::uint32_t major = 0;
    std::uint32_t minor = 0;
};

/// A number of at most `most` digits, without leading zeros.
std::optional<std::uint64_t> numberOf(std::string_view digits, std::size_t most) {
    if (digits.size() > most || (digits.size() > 1 && digits.front() == '0'))
        return {};
    return numberIn(digits);
}

std::optional<Version> versionOf(const JsonValue& value) {
    const std::string text = value.json().is_string() ? value.json().get<std::string>() : std::string();
    if (const std::size_t dot = text.find('.'); dot != std::string::npos) {
        const auto major = numberOf(text.substr(0, dot), 4);
        const auto minor = numberOf(text.substr(dot + 1), 4);
        if (major && minor && *major > 0)
            return Version{static_cast<std::uint32_t>(*major), static_cast<std::uint32_t>(*minor)};
    }
    value.refuse(QT_TRANSLATE_NOOP("text", "allowed: a version such as \"1.0\""));
    return {};
}

/// A hash of 16 hexadecimal digits.
std::optional<std::uint64_t> hashOf(const JsonValue& value) {
    const std::string text = value.json().is_string() ? value.json().get<std::string>() : std::string();
    if (text.size() != 16 || text.find_first_not_of("0123456789abcdef") != std::string::npos) {
        value.refuse(QT_TRANSLATE_NOOP("text", "allowed: a hash of 16 hexadecimal digits, lower case"));
        return {};
    }
    std::uint64_t hash = 0;
    for (const char c : text)
        hash = hash * 16 + static_cast<std::uint64_t>(c <= '9' ? c - '0' : c - 'a' + 10);
    return hash;
}

/// A number of events, written as a field's name.
std::optional<EventIndex> eventOf(std::string_view digits) {
    const auto events = numberOf(digits, 16);
    return events && *events <= kMaximumSeed ? events : std::nullopt;
}

class FileReader {
public:
    FileReader(const Json& json, Findings& findings) : object_(JsonValue(json, "", findings)), findings_(findings) {}

    Scenario read() {
        if (!readHead())
            return std::move(scenario_);
        readWords();
        readCluster();
        if (const auto program = object_.find("program"))
            readProgram(*program);
        readBranches();
        if (const auto bookmarks = object_.find("bookmarks"))
            readBookmarks(*bookmarks);
        if (const auto ends = object_.find("ends"))
            readEnds(*ends);
        if (const auto story = object_.find("story"))
            readStory(*story);
        if (const auto view = object_.find("view"))
            readView(*view);
        if (const auto outcome = object_.find("outcome"))
            readOutcome(*outcome);
        if (const auto waypoints = object_.find("waypoints"))
            readWaypoints(*waypoints);
        if (!namesBehaviour_)
            scenario_.cluster.behaviour = scenario_.unnamedBehaviour();
        object_.finish();
        scenario_.unknownFields = std::move(findings_.unknownFields);
        return std::move(scenario_);
    }

private:
    /// False when the rest of the file cannot be checked.
    bool readHead() {
        if (!object_.isSound())
            return false;
        const auto format = object_.require("format");
        const auto version = object_.require("version");
        if (!format || !version)
            return false;
        if (!format->isText("raftarium")) {
            format->refuse(QT_TRANSLATE_NOOP("text", "allowed: \"raftarium\""));
            return false;
        }
        const auto written = versionOf(*version);
        if (!written)
            return false;
        if (written->major > kFormatMajor) {
            findings_.add(version->where(),
                          {QT_TRANSLATE_NOOP("text", "the file was written by a newer program, in version %1.%2"),
                           {number(written->major), number(written->minor)}},
                          {QT_TRANSLATE_NOOP("text", "this program reads versions %1.x"), {number(kFormatMajor)}});
            return false;
        }
        findings_.newer = written->minor > kPresentMinor;
        scenario_.minorVersion = written->minor;
        return true;
    }

    void readWords() {
        const FieldReader reader(object_, {});
        reader.words("title", scenario_.title);
        reader.words("description", scenario_.description);
        reader.words("author", scenario_.author);
        reader.words("license", scenario_.license);
    }

    void readCluster() {
        const auto cluster = object_.require("cluster");
        if (!cluster)
            return;
        const auto problems = static_cast<std::ptrdiff_t>(findings_.problems.size());
        scenario_.cluster = raft::readCluster(*cluster);
        namesBehaviour_ = cluster->isObject() && cluster->json().contains("behaviour");
        // If the list of servers has problems, steps are not checked for unknown servers.
        const std::string place = cluster->where() + "/servers";
        const bool inDoubt = std::any_of(findings_.problems.begin() + problems, findings_.problems.end(),
                                         [&place](const Error& each) { return each.where.rfind(place, 0) == 0; });
        if (inDoubt)
            return;
        for (const StartingServer& server : scenario_.cluster.servers)
            servers_.insert(server.id);
        // A live run can begin with the logs of an older scenario.
        const bool isAsWritten = scenario_.minorVersion < kJudgedSince || scenario_.cluster.isLive;
        if (!findings_.problems.empty() || (isAsWritten && !scenario_.cluster.tellsPast()))
            return;
        // In a newer file, fields that this version ignores may explain the start.
        if (auto chosen = withChosenTerms(scenario_.cluster))
            scenario_.cluster = std::move(*chosen);
        else if (!findings_.newer)
            findings_.add(place, chosen.error().reason,
                          QT_TRANSLATE_NOOP("text", "allowed: a start that Raft can reach"));
    }

    void readProgram(const JsonValue& value) {
        constexpr std::size_t kMostWords = 1'000;
        JsonObject object(value);
        FieldReader(object, {}).words("folder", scenario_.program.folder);
        if (const auto command = object.find("command"))
            scenario_.program.command = command->items(kMostWords, [](const JsonValue& word) { return word.text(); });
        object.finish();
    }

    void readBranches() {
        StepReader reader(servers_);
        const auto actions = object_.find("actions");
        const auto branches = object_.find("branches");
        if (actions && branches) {
            findings_.add(branches->where(), QT_TRANSLATE_NOOP("text", "the file has actions and branches"),
                          QT_TRANSLATE_NOOP("text", "allowed: either actions or branches"));
            return;
        }
        if (actions)
            scenario_.branches.front().steps = reader.steps(*actions);
        if (!branches) {
            names_.insert("main");
            return;
        }
        scenario_.branches.clear();
        const std::vector<JsonValue> items = branches->items(kMaximumBranches);
        if (branches->isList() && branches->json().empty())
            branches->refuse(QT_TRANSLATE_NOOP("text", "allowed: at least one branch"));
        for (const JsonValue& item : items)
            readBranch(item, reader);
    }

    void readBranch(const JsonValue& value, StepReader& reader) {
        JsonObject object(value);
        ScenarioBranch branch;
        const std::size_t unknown = findings_.unknownFields.size();
        const auto name = object.require("name");
        if (name)
            branch.name = name->text().value_or("");
        const auto from = object.find("from");
        if (from)
            branch.from = readOrigin(*from);
        else if (!scenario_.branches.empty() && object.isSound())
            findings_.add(value.where() + "/from", QT_TRANSLATE_NOOP("text", "the field is missing"),
                          QT_TRANSLATE_NOOP("text", "only the first branch starts at the beginning of the run"));
        if (from && scenario_.branches.empty())
            findings_.add(from->where(),
                          QT_TRANSLATE_NOOP("text", "the first branch starts at the beginning of the run"));
        if (const auto actions = object.find("actions"))
            branch.steps = reader.steps(*actions);
        object.finish();
        branch.unknownFields = findings_.takeUnknownFields(unknown, value.where());
        if (name && name->json().is_string())
            checkName(*name, branch.name);
        scenario_.branches.push_back(std::move(branch));
    }

    void checkName(const JsonValue& value, const std::string& name) {
        if (name.empty())
            value.refuse(QT_TRANSLATE_NOOP("text", "allowed: a name"));
        else if (!names_.insert(name).second)
            findings_.add(value.where(), {QT_TRANSLATE_NOOP("text", "there are two branches \"%1\""), {name}});
    }

    std::optional<BranchOrigin> readOrigin(const JsonValue& value) {
        JsonObject object(value);
        BranchOrigin origin;
        if (const auto branch = object.require("branch"))
            origin.branch = knownBranch(*branch);
        FieldReader(object, {}).number("event", origin.event);
        if (const auto time = object.find("time"))
            origin.time = time->integer(0, kMaximumFileTime);
        object.finish();
        return origin;
    }

    /// The name of a branch that comes earlier in the file.
    std::string knownBranch(const JsonValue& value) {
        const std::string name = value.text().value_or("");
        if (value.json().is_string() && names_.count(name) == 0)
            findings_.add(value.where(), {QT_TRANSLATE_NOOP("text", "there is no earlier branch \"%1\""), {name}});
        return name;
    }

    void readBookmarks(const JsonValue& value) {
        for (const JsonValue& item : value.items(kMaximumBookmarks)) {
            JsonObject object(item);
            ScenarioBookmark bookmark;
            const std::size_t unknown = findings_.unknownFields.size();
            if (const auto branch = object.find("branch"))
                bookmark.branch = knownBranch(*branch);
            else if (names_.count(bookmark.branch) == 0)
                object.require("branch");
            FieldReader(object, {}).number("event", bookmark.event);
            StepReader({}).readCaption(object, bookmark);
            object.finish();
            bookmark.unknownFields = findings_.takeUnknownFields(unknown, item.where());
            scenario_.bookmarks.push_back(std::move(bookmark));
        }
    }

    void readView(const JsonValue& value) {
        if (!value.isObject())
            value.refuse(QT_TRANSLATE_NOOP("text", "allowed: an object"));
        else if (!value.json().empty())
            scenario_.view = spaced(value.json());
    }

    /// An older program keeps this field as it is, even if it removes a branch. So an unknown name is no error.
    void readEnds(const JsonValue& value) {
        for (const auto& [name, end] :
             value.members(QT_TRANSLATE_NOOP("text", "allowed: an object of branches and their numbers of events"))) {
            if (const auto events = end.integer(0, kMaximumSeed); events && names_.contains(name))
                scenario_.ends[name] = *events;
        }
    }

    void readStory(const JsonValue& value) {
        JsonObject story(value);
        if (const auto beside = story.find("besideCaptions"))
            scenario_.story.besideCaptions = beside->boolean().value_or(false);
        const auto steps = story.find("steps");
        for (const JsonValue& item : steps ? steps->items(kMaximumBookmarks) : std::vector<JsonValue>()) {
            JsonObject object(item);
            StepTick& tick = scenario_.story.ticks.emplace_back();
            FieldReader(object, {}).number("event", tick.events);
            if (const auto shown = object.require("shown"))
                tick.isShown = shown->boolean().value_or(false);
            if (const auto state = object.find("state"))
                tick.state = hashOf(*state);
            object.finish();
        }
        story.finish();
    }

    void readOutcome(const JsonValue& value) {
        for (const auto& [name, hash] :
             value.members(QT_TRANSLATE_NOOP("text", "allowed: an object of branches and their hashes"))) {
            if (const auto found = hashOf(hash))
                scenario_.outcome[name] = *found;
            if (names_.count(name) == 0)
                findings_.add(hash.where(), QT_TRANSLATE_NOOP("text", "there is no such branch"));
        }
    }

    void readWaypoints(const JsonValue& value) {
        const Text allowed = QT_TRANSLATE_NOOP("text", "allowed: an object of numbers of events and their hashes");
        for (const auto& [name, hashes] :
             value.members(QT_TRANSLATE_NOOP("text", "allowed: an object of branches and their waypoints"))) {
            if (names_.count(name) == 0)
                findings_.add(hashes.where(), QT_TRANSLATE_NOOP("text", "there is no such branch"));
            const auto members = hashes.members(allowed);
            if (members.size() > kMaximumWaypoints)
                findings_.add(hashes.where(),
                              {QT_TRANSLATE_NOOP("text", "there are %1 waypoints"), {number(members.size())}},
                              {QT_TRANSLATE_NOOP("text", "allowed: at most %1"), {number(kMaximumWaypoints)}});
            for (const auto& [events, hash] : members) {
                const auto found = hashOf(hash);
                const auto place = eventOf(events);
                if (!place)
                    findings_.add(hash.where(), QT_TRANSLATE_NOOP("text", "the name is not a number of events"));
                if (found && place)
                    scenario_.waypoints[name][*place] = *found;
            }
        }
    }

    JsonObject object_;
    Findings& findings_;
    Scenario scenario_;
    ServerSet servers_;
    std::set<std::string> names_;
    bool namesBehaviour_ = false;
};

} // namespace

std::expected<Scenario, std::vector<Error>> readScenario(std::string_view text) {
    Findings findings;
    std::vector<Error> problems;
    const auto json = readJson(inUtf8(text), problems);
    if (!json)
        problems.push_back(json.error());
    for (Error& problem : problems)
        findings.add(std::move(problem.where), std::move(problem.problem), std::move(problem.allowed));
    if (!json)
        return std::unexpected(std::move(findings.problems));
    Scenario scenario = FileReader(*json, findings).read();
    if (!findings.problems.empty())
        return std::unexpected(std::move(findings.problems));
    return scenario;
}

Expected<Action> readAction(std::string_view text, const ServerSet& servers) {
    std::vector<Error> problems;
    Findings findings;
    const auto json = readJson(text, problems);
    if (!json)
        return std::unexpected(json.error());
    const Json list = Json::array({*json});
    const std::vector<ScenarioStep> steps = StepReader(servers).steps(JsonValue(list, "", findings));
    if (!findings.problems.empty()) {
        // Strip the index of the one-item list that the action was wrapped in; its author never saw that list.
        Error problem = findings.problems.front();
        problem.where = problem.where.substr(std::min<std::size_t>(2, problem.where.size()));
        return std::unexpected(std::move(problem));
    }
    const auto* action = std::get_if<Action>(&steps.front().what);
    if (action == nullptr || !std::holds_alternative<placement::Next>(steps.front().placement))
        return failure("", QT_TRANSLATE_NOOP("text", "this is not an action that can be taken at once"),
                       QT_TRANSLATE_NOOP("text", "allowed: what changes the cluster, without a placement"));
    return *action;
}

} // namespace raft
