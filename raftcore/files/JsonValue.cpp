// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/JsonValue.h"

#include "raftcore/values/Letters.h"

#include <algorithm>
#include <cmath>

// Reads single values, and reports what was found and what is allowed, one line per problem.

namespace raft {

namespace {

/// A whole number that is not negative, however it is written: 2, 2.0 and 2e0 are the same.
std::optional<std::uint64_t> wholeNumber(const Json& json) {
    if (json.is_number_unsigned())
        return json.get<std::uint64_t>();
    // Above this, a double cannot represent every whole number.
    constexpr double kExact = 9'007'199'254'740'992;
    const double value = json.is_number_float() ? json.get<double>() : -1;
    if (value >= 0 && value < kExact && std::trunc(value) == value)
        return static_cast<std::uint64_t>(value);
    return {};
}

/// A value as it appears in a message.
std::string shown(const Json& json) {
    if (json.is_object())
        return "an object";
    if (json.is_array())
        return json.empty() ? "an empty list" : "a list";
    if (json.is_string())
        return onOneLine(shortened(json.get_ref<const std::string&>(), 40));
    return shortened(onOneLine(json), 40);
}

std::size_t charactersOf(const std::string& text) {
    return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), beginsCharacter));
}

/// Shortens the longest argument until the whole message fits on a line.
void fitLine(Error& error) {
    for (std::size_t tries = 0; tries < 4; ++tries) {
        const std::size_t length = charactersOf(error.message());
        if (length <= kMaximumProblemLength)
            return;
        std::string* longest = &error.where;
        for (Text* text : {&error.problem, &error.allowed}) {
            for (std::string& argument : text->arguments) {
                if (charactersOf(argument) > charactersOf(*longest))
                    longest = &argument;
            }
        }
        const std::size_t excess = length - kMaximumProblemLength;
        const std::size_t now = charactersOf(*longest);
        *longest = shortened(*longest, std::max<std::size_t>(10, now > excess ? now - excess : 0));
    }
}

} // namespace

void Findings::add(std::string where, Text problem, Text allowed) {
    if (problems.size() >= kMaximumProblems)
        return;
    if (problems.size() + 1 == kMaximumProblems) {
        where.clear();
        problem = QT_TRANSLATE_NOOP("text", "there are more problems than are listed");
        allowed = {};
    }
    Error error{std::move(where), std::move(problem), std::move(allowed)};
    for (Text* text : {&error.problem, &error.allowed}) {
        for (std::string& argument : text->arguments)
            argument = printableArgument(argument);
    }
    fitLine(error);
    problems.push_back(std::move(error));
}

void Findings::keep(std::string parent, std::string name, const Json& value) {
    if (keptFields < kMaximumUnknownFields) {
        ++keptFields;
        unknownFields.push_back({std::move(parent), std::move(name), spaced(value)});
        return;
    }
    add(std::move(parent), QT_TRANSLATE_NOOP("text", "too many fields from a newer version"),
        {QT_TRANSLATE_NOOP("text", "allowed: at most %1"), {number(kMaximumUnknownFields)}});
}

std::vector<UnknownField> Findings::takeUnknownFields(std::size_t before, const std::string& where) {
    const auto first = unknownFields.begin() + static_cast<std::ptrdiff_t>(before);
    std::vector<UnknownField> taken(std::make_move_iterator(first), std::make_move_iterator(unknownFields.end()));
    unknownFields.erase(first, unknownFields.end());
    for (UnknownField& field : taken)
        field.parent.erase(0, where.size());
    return taken;
}

void JsonValue::refuse(Text allowed) const {
    findings_->add(where_, {QT_TRANSLATE_NOOP("text", "found %1"), {shown(*json_)}}, std::move(allowed));
}

std::optional<bool> JsonValue::boolean() const {
    if (json_->is_boolean())
        return json_->get<bool>();
    refuse(QT_TRANSLATE_NOOP("text", "allowed: true, false"));
    return {};
}

std::optional<std::uint64_t> JsonValue::integer(std::uint64_t low, std::uint64_t high) const {
    const auto value = wholeNumber(*json_);
    if (value && *value >= low && *value <= high)
        return value;
    refuse({QT_TRANSLATE_NOOP("text", "allowed: an integer from %1 to %2"), {number(low), number(high)}});
    return {};
}

std::optional<std::string> JsonValue::text() const {
    if (json_->is_string())
        return json_->get<std::string>();
    refuse(QT_TRANSLATE_NOOP("text", "allowed: a string"));
    return {};
}

std::optional<Time> JsonValue::milliseconds() const {
    if (const auto microseconds = parts(1e3, 0, kMaximumFileTime))
        return microseconds;
    refuse({QT_TRANSLATE_NOOP("text", "allowed: milliseconds from 0 to %1, with at most three decimals"),
            {number(kMaximumFileTime / 1000)}});
    return {};
}

/// A number in units of 1/`one`, if it is a whole number of them and within the range.
std::optional<std::int64_t> JsonValue::parts(double one, std::int64_t low, std::int64_t high) const {
    if (!json_->is_number())
        return {};
    const double exact = json_->get<double>() * one;
    const double nearest = std::round(exact);
    // A number with so few decimals is this close to its nearest double. Written so that NaN is refused too.
    if (!(nearest >= static_cast<double>(low) && nearest <= static_cast<double>(high)) ||
        std::abs(exact - nearest) >= 0.005)
        return {};
    return static_cast<std::int64_t>(nearest);
}

std::optional<Time> JsonValue::jump() const {
    if (const auto microseconds = parts(1e3, -kMaximumStretch, kMaximumStretch))
        return microseconds;
    refuse({QT_TRANSLATE_NOOP("text", "allowed: milliseconds from −%1 to %1, with at most three decimals"),
            {raft::milliseconds(kMaximumStretch)}});
    return {};
}

std::optional<std::int64_t> JsonValue::millionths(std::int64_t low, std::int64_t high) const {
    if (const auto found = parts(1e6, low, high))
        return found;
    const auto decimal = [](std::int64_t value) { return speedText(static_cast<std::uint32_t>(value)); };
    refuse({QT_TRANSLATE_NOOP("text", "allowed: a number from %1 to %2, with at most six decimals"),
            {decimal(low), decimal(high)}});
    return {};
}

std::optional<TimeRange> JsonValue::range() const {
    if (!json_->is_array() || json_->size() != 2) {
        refuse(QT_TRANSLATE_NOOP("text", "allowed: [lowest, highest], in milliseconds"));
        return {};
    }
    const std::vector<JsonValue> ends = items(2);
    const auto low = ends[0].milliseconds();
    const auto high = ends[1].milliseconds();
    if (!low || !high)
        return {};
    return TimeRange{*low, *high};
}

std::optional<std::size_t> JsonValue::name(const std::vector<const char*>& names) const {
    const auto found = std::find_if(names.begin(), names.end(), [this](const char* each) { return isText(each); });
    if (found != names.end())
        return static_cast<std::size_t>(found - names.begin());
    if (findings_->newer && json_->is_string()) {
        const std::size_t slash = where_.rfind('/');
        findings_->keep(where_.substr(0, slash), where_.substr(slash + 1), *json_);
        findings_->sawUnknownName = true;
        return {};
    }
    refuse({QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(names)}});
    return {};
}

std::vector<JsonValue> JsonValue::items(std::size_t most) const {
    std::vector<JsonValue> values;
    if (!json_->is_array()) {
        refuse(QT_TRANSLATE_NOOP("text", "allowed: a list"));
        return values;
    }
    if (json_->size() > most) {
        findings_->add(where_, {QT_TRANSLATE_NOOP("text", "the list has %1 items"), {number(json_->size())}},
                       {QT_TRANSLATE_NOOP("text", "allowed: at most %1"), {number(most)}});
        return values;
    }
    values.reserve(json_->size());
    for (std::size_t i = 0; i < json_->size(); ++i)
        values.emplace_back((*json_)[i], where_ + "/" + number(i), *findings_);
    return values;
}

std::vector<std::pair<std::string, JsonValue>> JsonValue::members(Text allowed) const {
    std::vector<std::pair<std::string, JsonValue>> members;
    if (!isObject()) {
        refuse(std::move(allowed));
        return members;
    }
    for (const auto& [key, member] : json_->get_ref<const Json::object_t&>())
        members.emplace_back(key, JsonValue(member, where_ + "/" + pointerPart(key), *findings_));
    return members;
}

JsonObject::JsonObject(const JsonValue& value) : where_(value.where()), findings_(&value.findings()) {
    if (value.isObject())
        object_ = &value.json().get_ref<const Json::object_t&>();
    else
        value.refuse(QT_TRANSLATE_NOOP("text", "allowed: an object"));
}

std::optional<JsonValue> JsonObject::find(const char* name) {
    asked_.push_back(name);
    if (!object_)
        return {};
    const auto found = object_->find(name);
    if (found == object_->end())
        return {};
    return JsonValue(found->second, where_ + "/" + name, *findings_);
}

std::optional<JsonValue> JsonObject::require(const char* name) {
    auto value = find(name);
    if (!value && object_)
        findings_->add(where_ + "/" + name, QT_TRANSLATE_NOOP("text", "the field is missing"));
    return value;
}

bool JsonObject::has(const char* name) const { return object_ && object_->count(name) != 0; }

void JsonObject::finish() const {
    if (!object_)
        return;
    for (const auto& [key, value] : *object_) {
        if (std::any_of(asked_.begin(), asked_.end(), [&name = key](const char* each) { return name == each; }))
            continue;
        if (findings_->newer)
            findings_->keep(where_, key, value);
        else
            findings_->add(where_ + "/" + pointerPart(key), QT_TRANSLATE_NOOP("text", "unknown field"),
                           {QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(asked_)}});
    }
}

} // namespace raft
