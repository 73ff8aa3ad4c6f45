// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/JsonLayout.h"
#include "raftcore/files/JsonReading.h"
#include "raftcore/history/Remark.h"

#include <optional>
#include <string>
#include <type_traits>
#include <vector>

// The values of a file while it is read: each knows its place, and notes every problem. Internal to raftcore/files.

namespace raft {

/// The longest line for a problem, in characters.
inline constexpr std::size_t kMaximumProblemLength = 200;
/// How many problems are reported per file.
inline constexpr std::size_t kMaximumProblems = 1000;

/// How many unknown fields of a newer minor version are kept.
inline constexpr std::size_t kMaximumUnknownFields = 10'000;

/// What was found while reading a file.
struct Findings {
    std::vector<Error> problems;
    /// True for a file of a newer minor version: its unknown fields are kept.
    bool newer = false;
    std::vector<UnknownField> unknownFields;
    /// How many fields were kept, including those taken out since.
    std::size_t keptFields = 0;
    /// True once a newer file used a name that this version does not know.
    bool sawUnknownName = false;

    /// Notes a problem, shortened to fit on a line.
    void add(std::string where, Text problem, Text allowed = {});
    /// Keeps a field that only a newer program understands.
    void keep(std::string parent, std::string name, const Json& value);
    /// Takes out the fields kept since there were `before` of them, all at or below `where`; their places become
    /// relative to `where`.
    std::vector<UnknownField> takeUnknownFields(std::size_t before, const std::string& where);
};

/// A value in a file, and its place. A getter for the wrong type notes a problem and returns nothing.
class JsonValue {
public:
    JsonValue(const Json& json, std::string where, Findings& findings)
        : json_(&json)
        , where_(std::move(where))
        , findings_(&findings) {}

    [[nodiscard]] const Json& json() const { return *json_; }
    [[nodiscard]] const std::string& where() const { return where_; }
    [[nodiscard]] Findings& findings() const { return *findings_; }

    [[nodiscard]] std::optional<bool> boolean() const;
    /// An integer from `low` to `high`; 2.0 counts as one.
    [[nodiscard]] std::optional<std::uint64_t> integer(std::uint64_t low, std::uint64_t high) const;
    [[nodiscard]] std::optional<std::string> text() const;
    /// Milliseconds, with up to three decimals, as microseconds; at most kMaximumFileTime.
    [[nodiscard]] std::optional<Time> milliseconds() const;
    /// How far a clock jumps: milliseconds, with up to three decimals and an optional minus, as microseconds; at most
    /// kMaximumStretch either way.
    [[nodiscard]] std::optional<Time> jump() const;
    /// A number with up to six decimals, in millionths, from `low` to `high`.
    [[nodiscard]] std::optional<std::int64_t> millionths(std::int64_t low, std::int64_t high) const;
    /// A range of times in milliseconds.
    [[nodiscard]] std::optional<TimeRange> range() const;
    /// The position of this name in `names`.
    [[nodiscard]] std::optional<std::size_t> name(const std::vector<const char*>& names) const;
    /// The items of a list with at most `most` items; none for any other value.
    [[nodiscard]] std::vector<JsonValue> items(std::size_t most) const;
    /// The results of `read` for these items, skipping those for which it returns nothing.
    template <typename Read>
    [[nodiscard]] auto items(std::size_t most, const Read& read) const {
        std::vector<typename std::invoke_result_t<Read, const JsonValue&>::value_type> found;
        for (const JsonValue& each : items(most)) {
            if (auto one = read(each))
                found.push_back(std::move(*one));
        }
        return found;
    }
    /// The members of an object with arbitrary names; none for anything else.
    [[nodiscard]] std::vector<std::pair<std::string, JsonValue>> members(Text allowed) const;
    [[nodiscard]] bool isList() const { return json_->is_array(); }
    [[nodiscard]] bool isObject() const { return json_->is_object(); }
    [[nodiscard]] bool isNull() const { return json_->is_null(); }
    [[nodiscard]] bool isText(const char* text) const {
        return json_->is_string() && json_->get_ref<const std::string&>() == text;
    }

    /// Notes that the value is wrong, and what is allowed.
    void refuse(Text allowed) const;

private:
    [[nodiscard]] std::optional<std::int64_t> parts(double one, std::int64_t low, std::int64_t high) const;

    const Json* json_;
    std::string where_;
    Findings* findings_;
};

/// The longest time in a file, in microseconds: about four months.
inline constexpr Time kMaximumFileTime = 10'000'000'000'000;

/// The fields of an object, by name. Fields that are never asked for count as unknown.
class JsonObject {
public:
    /// Notes a problem when the value is not an object; it then has no fields.
    explicit JsonObject(const JsonValue& value);

    /// The field of this name, if it is there.
    std::optional<JsonValue> find(const char* name);
    /// The field of this name; a problem when it is missing.
    std::optional<JsonValue> require(const char* name);
    [[nodiscard]] bool has(const char* name) const;
    /// Handles the fields that were never requested: keeps them if the file is newer, otherwise notes problems.
    void finish() const;
    /// True when the value is an object.
    [[nodiscard]] bool isSound() const { return object_ != nullptr; }
    [[nodiscard]] const std::string& where() const { return where_; }
    [[nodiscard]] Findings& findings() const { return *findings_; }

private:
    const Json::object_t* object_ = nullptr;
    std::string where_;
    Findings* findings_;
    std::vector<const char*> asked_;
};

} // namespace raft
