// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <nlohmann/json.hpp>

#include <optional>
#include <string>

/// Fields of requests. Internal to widgets/page.
namespace scene {

/// A string field; empty for any other type.
inline std::string text(const nlohmann::ordered_json& json, const char* name) {
    const auto found = json.find(name);
    return found != json.end() && found->is_string() ? found->get<std::string>() : std::string();
}

/// Whether a field is `true`.
inline bool flag(const nlohmann::ordered_json& json, const char* name) {
    const auto found = json.find(name);
    return found != json.end() && found->is_boolean() && found->get<bool>();
}

/// A non-negative integer field; nothing for anything else.
inline std::optional<std::size_t> count(const nlohmann::ordered_json& json, const char* name) {
    const auto found = json.find(name);
    return found != json.end() && found->is_number_unsigned() ? std::optional(found->get<std::size_t>()) : std::nullopt;
}

/// A number; `otherwise` for anything else.
inline double number(const nlohmann::ordered_json& json, const char* name, double otherwise = 0) {
    const auto found = json.find(name);
    return found != json.end() && found->is_number() ? found->get<double>() : otherwise;
}

/// A list; an empty one for anything else.
inline const nlohmann::ordered_json& list(const nlohmann::ordered_json& json, const char* name) {
    static const auto kNone = nlohmann::ordered_json::array();
    const auto found = json.find(name);
    return found != json.end() && found->is_array() ? *found : kNone;
}

} // namespace scene
