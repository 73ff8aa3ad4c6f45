// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/lines/LogMapping.h"

#include "raftcore/files/PlainText.h"
#include "raftcore/logs/lines/LineReader.h"
#include "raftcore/logs/lines/LogTime.h"
#include "raftcore/logs/lines/TextPattern.h"

#include <algorithm>
#include <utility>

// Reads and writes `.raftmap` files.

namespace raft {

namespace {

constexpr const char* kFormat = "raftarium-mapping";
constexpr const char* kRoles = "follower, preCandidate, candidate, leader";
constexpr std::size_t kMostMapped = 1'000;

/// An expression. Its groups, and the constants next to it, are named after fields.
std::string expressionIn(const JsonValue& value) {
    const std::string expression = value.text().value_or("");
    const auto pattern = TextPattern::compile(expression);
    if (!pattern) {
        value.findings().add(value.where(), pattern.error().problem, pattern.error().allowed);
        return expression;
    }
    const std::vector<const char*>& known = mappedFieldNames();
    for (const std::string& name : pattern->names()) {
        if (!name.empty() && std::find(known.begin(), known.end(), name) == known.end())
            value.findings().add(value.where(), {QT_TRANSLATE_NOOP("text", "unknown group %1"), {printable(name)}},
                                 {QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(known)}});
    }
    return expression;
}

MappedLine lineIn(const JsonValue& value, const std::map<std::string, std::string>& roles) {
    MappedLine line;
    JsonObject fields(value);
    if (const auto match = fields.require("match"))
        line.match = expressionIn(*match);
    for (const char* name : mappedFieldNames()) {
        const auto constant = fields.find(name);
        if (!constant)
            continue;
        const Json& json = constant->json();
        if (json.is_string())
            line.says[name] = json.get<std::string>();
        else if (json.is_boolean() || json.is_number_integer())
            line.says[name] = json.dump();
        else
            constant->refuse(QT_TRANSLATE_NOOP("text", "allowed: a string, a number, true or false"));
    }
    if (const auto role = fields.find("role");
        role && line.says.contains("role") && !roleNamedIn(line.says["role"]) && !roles.contains(line.says["role"]))
        role->refuse({QT_TRANSLATE_NOOP("text", "allowed: %1"), {kRoles}});
    fields.finish();
    return line;
}

} // namespace

bool matchesAnyLine(const std::string& expression, std::string_view text) {
    // All lines are searched at once, which is much faster in a browser.
    const auto pattern =
        TextPattern::compile(expression.starts_with('^') ? "(?:^|\\n)" + expression.substr(1) : expression);
    std::vector<std::string_view> groups;
    return pattern && pattern->find(text, groups) != std::string_view::npos;
}

std::expected<LogMapping, std::vector<Error>> readMapping(std::string_view text) {
    std::vector<Error> duplicateKeys;
    const auto json = readJson(inUtf8(text), duplicateKeys);
    if (!json)
        return std::unexpected(std::vector<Error>{json.error()});
    Findings findings;
    findings.problems = std::move(duplicateKeys);
    JsonObject fields(JsonValue(*json, {}, findings));
    LogMapping mapping;
    const auto format = fields.require("format");
    if (format && !format->isText(kFormat))
        format->refuse({QT_TRANSLATE_NOOP("text", "allowed: %1"), {kFormat}});
    fields.find("version");
    for (const auto& [name, into] : {std::pair("id", &mapping.id), std::pair("title", &mapping.title)}) {
        if (const auto value = fields.find(name))
            *into = value->text().value_or("");
    }
    for (const auto& [name, into] : {std::pair("time", &mapping.time), std::pair("run", &mapping.run)}) {
        if (const auto value = fields.find(name))
            *into = expressionIn(*value);
    }
    if (const auto unit = fields.find("unit"))
        mapping.unit = timeUnitNames()[unit->name(timeUnitNames()).value_or(0)];
    if (const auto base = fields.find("indexBase"))
        mapping.countsFromZero = base->integer(0, 1) == 0U;
    if (const auto server = fields.find("server")) {
        mapping.isFileServer = server->isText("file");
        if (!mapping.isFileServer)
            server->refuse({QT_TRANSLATE_NOOP("text", "allowed: %1"), {"file"}});
    }
    if (const auto roles = fields.find("roles"); roles && roles->isObject()) {
        for (const auto& [word, role] : roles->members({})) {
            const std::string name = role.text().value_or("");
            mapping.roles[word] = name;
            if (!roleNamedIn(name))
                role.refuse({QT_TRANSLATE_NOOP("text", "allowed: %1"), {kRoles}});
        }
    }
    if (const auto otherwise = fields.find("otherwise")) {
        mapping.otherwise = otherwise->text().value_or("");
        std::vector<std::string> forms;
        for (const LogForm& form : logForms())
            forms.push_back(form.id);
        if (!formNamed(mapping.otherwise))
            otherwise->refuse({QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(forms)}});
    }
    if (const auto lines = fields.require("lines")) {
        for (const JsonValue& each : lines->items(kMostMapped))
            mapping.lines.push_back(lineIn(each, mapping.roles));
    }
    fields.finish();
    if (!findings.problems.empty())
        return std::unexpected(std::move(findings.problems));
    return mapping;
}

std::string writeMapping(const LogMapping& mapping) {
    Json json{{"format", kFormat}, {"version", "1.0"}};
    const LogMapping usual;
    const auto add = [&json](const char* name, const std::string& value, const std::string& otherwise) {
        if (value != otherwise)
            json[name] = value;
    };
    add("id", mapping.id, usual.id);
    add("title", mapping.title, usual.title);
    add("time", mapping.time, usual.time);
    add("unit", mapping.unit, usual.unit);
    add("run", mapping.run, usual.run);
    if (mapping.isFileServer)
        json["server"] = "file";
    if (mapping.countsFromZero)
        json["indexBase"] = 0;
    for (const auto& [word, role] : mapping.roles)
        json["roles"][word] = role;
    add("otherwise", mapping.otherwise, usual.otherwise);
    Json& lines = json["lines"] = Json::array();
    for (const MappedLine& line : mapping.lines) {
        Json each{{"match", line.match}};
        for (const auto& [name, value] : line.says)
            each[name] = value;
        lines.push_back(std::move(each));
    }
    return json.dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

} // namespace raft
