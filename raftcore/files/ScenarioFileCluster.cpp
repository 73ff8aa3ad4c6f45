// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/FieldReader.h"
#include "raftcore/files/ScenarioFileParts.h"
#include "raftcore/files/StepFields.h"
#include "raftcore/simulation/actions/SettingActions.h"

#include <algorithm>

// Reads the field `cluster`.

namespace raft {

namespace {

class ClusterReader {
public:
    explicit ClusterReader(const JsonValue& value) : object_(value) {}

    ClusterConfiguration read() {
        if (const auto servers = object_.require("servers"))
            readServers(*servers);
        FieldReader(object_, {}).count("seed", configuration_.seed);
        if (const auto preset = object_.find("preset")) {
            if (const auto position = preset->name(presetNames()))
                configuration_.options = presetAt(*position);
        }
        if (const auto options = object_.find("options"))
            configuration_.options = readOptions(*options).appliedTo(configuration_.options);
        if (const auto defects = object_.find("defects"))
            configuration_.defects = readDefects(*defects);
        if (const auto timing = object_.find("timing"))
            readTimes(*timing);
        if (const auto load = object_.find("load"))
            configuration_.load = readLoad(*load);
        if (const auto weather = object_.find("weather"))
            configuration_.weather = readWeather(*weather);
        if (const auto behaviour = object_.find("behaviour")) {
            if (const auto number = behaviour->integer(1, static_cast<std::uint64_t>(kLatestBehaviour)))
                configuration_.behaviour = static_cast<Behaviour>(*number);
        }
        if (const auto leader = object_.find("leader"))
            configuration_.leader = FieldReader(object_, {}).serverOf(*leader).value_or(0);
        FieldReader(object_, {}).count("committed", configuration_.committed);
        FieldReader(object_, {}).boolean("live", configuration_.isLive);
        if (const auto surroundings = object_.find("surroundings"))
            configuration_.surroundings = readFields<Surroundings>(*surroundings);
        object_.finish();
        return std::move(configuration_);
    }

private:
    /// The load, given as a rate or as an object.
    static Load readLoad(const JsonValue& value) {
        if (value.isObject())
            return readFields<Load>(value);
        return Load(static_cast<std::uint32_t>(value.integer(0, kMaximumLoad).value_or(0)));
    }

    void readServers(const JsonValue& servers) {
        if (servers.isList()) {
            for (const JsonValue& each : servers.items(kMaximumServers))
                configuration_.servers.push_back(readServer(each));
        } else if (!servers.json().is_number()) {
            servers.refuse({QT_TRANSLATE_NOOP("text", "allowed: a number from 1 to %1, or a list of starting states"),
                            {number(kMaximumServers)}});
        } else if (const auto count = servers.integer(1, kMaximumServers)) {
            configuration_.servers = ClusterConfiguration::ofSize(static_cast<std::size_t>(*count), 0).servers;
        }
    }

    StartingServer readServer(const JsonValue& value) {
        StartingServer server;
        JsonObject object(value);
        const FieldReader reader(object, {});
        reader.anyServer("id", server.id);
        reader.words("name", server.name);
        if (const auto term = object.find("currentTerm"))
            server.currentTerm = term->integer(0, kMaximumStartTerm);
        if (const auto vote = object.find("votedFor"); vote && !vote->isNull())
            server.votedFor = reader.serverOf(*vote).value_or(0);
        if (const auto snapshot = object.find("snapshot"); snapshot && !snapshot->isNull())
            server.snapshot = readSnapshot(*snapshot);
        if (const auto log = object.find("log"))
            server.log = readLog(*log);
        reader.count("commitIndex", server.commitIndex);
        if (const auto options = object.find("options"))
            server.options = readOptions(*options);
        if (const auto defects = object.find("defects"))
            server.defects = readDefects(*defects);
        reader.boolean("voting", server.voting);
        reader.boolean("stopped", server.stopped);
        reader.numberUnless(0, "priority", server.priority, kMaximumPriority);
        reader.boolean("guest", server.guest);
        reader.boolean("known", server.known);
        object.finish();
        return server;
    }

    /// The entries before the first invalid one.
    std::vector<Entry> readLog(const JsonValue& value) {
        std::vector<Entry> log;
        const std::vector<JsonValue> items = value.items(kMaximumStartEntries - entries_);
        entries_ += items.size();
        log.reserve(items.size());
        bool sound = true;
        for (const JsonValue& item : items) {
            auto entry = readEntry(item);
            sound = sound && entry.has_value();
            if (sound)
                log.push_back(std::move(*entry));
        }
        return log;
    }

    static StartingSnapshot readSnapshot(const JsonValue& value) {
        StartingSnapshot snapshot;
        JsonObject object(value);
        const FieldReader reader(object, {});
        reader.number("lastIncludedIndex", snapshot.lastIncludedIndex);
        reader.number("lastIncludedTerm", snapshot.lastIncludedTerm);
        if (const auto keys = object.find("keys")) {
            for (const auto& [key, text] : readKeys(*keys)) {
                if (text)
                    snapshot.keys[key] = *text;
            }
        }
        object.finish();
        return snapshot;
    }

    static action::SetOptions readOptions(const JsonValue& value) {
        JsonObject object(value);
        action::SetOptions set;
        FieldReader(object, {}).options(set);
        object.finish();
        return set;
    }

    void readTimes(const JsonValue& value) {
        JsonObject object(value);
        action::SetTiming set;
        FieldReader(object, {}).times(set);
        object.finish();
        configuration_.timing = set.appliedTo(configuration_.timing);
    }

    JsonObject object_;
    ClusterConfiguration configuration_;
    std::size_t entries_ = 0;
};

/// True when `problem` is at `place` or below it.
bool liesBelow(const Error& problem, const std::string& place) {
    const std::string& where = problem.where;
    return where.starts_with(place) && (where.size() == place.size() || where[place.size()] == '/');
}

} // namespace

ClusterConfiguration readCluster(const JsonValue& value) {
    ClusterConfiguration configuration = ClusterReader(value).read();
    Findings& findings = value.findings();
    if (!value.isObject())
        return configuration;
    const std::vector<Error> shape = findings.problems;
    for (Error& problem : problemsOf(configuration)) {
        const std::string where = value.where() + problem.where;
        // Values that could not be read are not checked any further.
        if (std::none_of(shape.begin(), shape.end(), [&](const Error& each) { return liesBelow(each, where); }))
            findings.add(where, std::move(problem.problem), std::move(problem.allowed));
    }
    return configuration;
}

} // namespace raft
