// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/ScenarioFile.h"
#include "tests/raftcore/files/FieldSchema.h"

#include <algorithm>

// Generates the JSON Schema of `.raft` files from a frame and the tables that the reader uses.

namespace raft {

/// The limits and names that the frame refers to.
inline Json schemaConstants() {
    Json versions = Json::array();
    for (std::uint32_t minor = 0; minor <= kPresentMinor; ++minor)
        versions.push_back(number(kFormatMajor) + "." + number(minor));
    return {{"versions", versions},
            {"defectNames", defectNames()},
            {"messageNames", messageNames()},
            {"presetNames", presetNames()},
            {"roleNames", roleNames()},
            {"timerModeNames", timerModeNames()},
            {"weatherNames", weatherNames()},
            {"kCertain", kCertain},
            {"kMaximumBranches", kMaximumBranches},
            {"kMaximumChunkBytes", kMaximumChunkBytes},
            {"kMaximumFileTime", kMaximumFileTime},
            {"kMaximumFileTime in ms", millisecondsJson(kMaximumFileTime)},
            {"kMaximumLoad", kMaximumLoad},
            {"kMaximumPriority", kMaximumPriority},
            {"kMaximumSeed", kMaximumSeed},
            {"kMaximumServerId", kMaximumServerId},
            {"kMaximumServers", kMaximumServers},
            {"kMaximumSnapshotEntries", kMaximumSnapshotEntries},
            {"kMaximumStartIndex", kMaximumStartIndex},
            {"kMaximumSteps", kMaximumSteps},
            {"kMaximumStretch in ms", millisecondsJson(kMaximumStretch)},
            {"kLatestBehaviour", kLatestBehaviour}};
}

/// The schema of an object with the fields that `describe` adds.
Json objectSchema(const auto& describe) {
    FieldSchema io;
    describe(io);
    return io.schema();
}

/// The objects in the field `cluster` that a table describes.
inline Json clusterSchemas() {
    Load load;
    Weather weather;
    Surroundings surroundings;
    return {{"options", objectSchema([](FieldSchema& io) { io.options({}); })},
            {"ownOptions", objectSchema([](FieldSchema& io) { io.options({}, /*ofOneServer=*/true); })},
            {"timing", objectSchema([](FieldSchema& io) { io.times({}); })},
            {"load", objectSchema([&](FieldSchema& io) { fields(io, load); })},
            {"surroundings", objectSchema([&](FieldSchema& io) { fields(io, surroundings); })},
            {"weather", objectSchema([&](FieldSchema& io) { fields(io, weather); })}};
}

/// Fills in tests/data/schema-frame.jsonc, whose first lines explain its notation.
class SchemaFrame {
public:
    explicit SchemaFrame(const std::string& text)
        : frame_(Json::parse(text, nullptr, /*allow_exceptions=*/true, /*ignore_comments=*/true))
        , parts_(frame_.at("parts")) {
        parts_.update(schemaConstants());
        parts_.update(clusterSchemas());
        parts_["steps"] = steps();
        parts_["conditions"] = conditions();
    }

    /// The text of the schema's file.
    [[nodiscard]] std::string schema() const { return filled(frame_.at("schema")).dump(2) + "\n"; }

private:
    /// The value with parts in place of their names.
    [[nodiscard]] Json filled(Json json) const {
        if (json.is_string() && json.get<std::string>().starts_with('@'))
            return filled(parts_.at(json.get<std::string>().substr(1)));
        if (json.contains("@")) {
            const Json part = parts_.at(json["@"].get<std::string>());
            json.erase("@");
            return patched(part, json);
        }
        if (json.is_structured()) {
            for (Json& each : json)
                each = filled(each);
        }
        return json;
    }

    [[nodiscard]] Json patched(const Json& schema, const Json& patch) const {
        Json json = filled(schema);
        json.merge_patch(filled(patch));
        return json;
    }

    /// One kind of step, whose field `do` is still empty.
    [[nodiscard]] Json step(const std::string& name) const {
        FieldSchema io;
        for (const auto& field : parts_.at("placement").items())
            io.allow(field.key(), field.value());
        io.require("do", Json::object());
        for (Action action : allActions()) {
            if (action.name() == name)
                visit([&io](auto& each) { fields(io, each); }, action);
        }
        if (KnownState state; name == "expect")
            fields(io, state);
        return patched(io.schema(), frame_.at("steps").value(name, Json::object()));
    }

    /// Steps with the same fields share one schema.
    [[nodiscard]] Json steps() const {
        std::vector<std::string> names(stepNames().begin(), stepNames().end());
        // The published schema lists these two before the later actions.
        std::rotate(std::find(names.begin(), names.end(), "clock"), std::find(names.begin(), names.end(), "bookmark"),
                    names.end());
        std::vector<Json> schemas;
        std::vector<Json> namesOf(names.size());
        for (const std::string& name : names) {
            const Json schema = step(name);
            const auto same = std::find(schemas.begin(), schemas.end(), schema);
            namesOf[static_cast<std::size_t>(same - schemas.begin())].push_back(name);
            if (same == schemas.end())
                schemas.push_back(schema);
        }
        for (std::size_t i = 0; i < schemas.size(); ++i) {
            const Json& group = namesOf[i];
            schemas[i]["properties"]["do"] = group.size() == 1 ? Json{{"const", group[0]}} : Json{{"enum", group}};
        }
        return schemas;
    }

    [[nodiscard]] Json conditions() const {
        Json schemas = Json::array();
        for (Condition condition : allConditions()) {
            FieldSchema io;
            // The field that identifies the condition comes first.
            io.require(condition.name(), Json::object());
            visit([&io](auto& each) { fields(io, each); }, condition);
            schemas.push_back(patched(io.schema(), frame_.at("conditions").value(condition.name(), Json::object())));
        }
        return schemas;
    }

    Json frame_;
    Json parts_;
};

} // namespace raft
