// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/OptionText.h"

#include "raftcore/files/FieldReader.h"
#include "raftcore/simulation/actions/SettingActions.h"

// Reads an option from a command line like the same field of a file.

namespace raft {

namespace {

/// The value that the option would have in a file: true when none is given, and an object for snapshots that are on.
Json valueOf(const std::string& name, const std::string& text) {
    const Json value = Json::parse(text.empty() ? "true" : text, nullptr, false);
    if (value.is_discarded())
        return text;
    return name == "snapshots" && value == true ? Json::object() : value;
}

} // namespace

std::vector<std::string> optionNames() {
    std::vector<std::string> all;
    const Options options;
    forEachOption(options, options, [&all](const char* name, const auto&...) { all.emplace_back(name); });
    return all;
}

Expected<void> setOption(Options& options, const std::string& text) {
    const std::size_t equals = text.find('=');
    const std::string name = text.substr(0, equals);
    const std::vector<std::string> all = optionNames();
    if (std::find(all.begin(), all.end(), name) == all.end()) {
        return failure("option", {QT_TRANSLATE_NOOP("text", "there is no option \"%1\""), {name}},
                       {QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(all)}});
    }
    const Json json{{name, valueOf(name, equals == std::string::npos ? "" : text.substr(equals + 1))}};
    Findings findings;
    action::SetOptions set;
    JsonObject object(JsonValue(json, {}, findings));
    FieldReader(object, {}).options(set);
    object.finish();
    if (!findings.problems.empty()) {
        Error problem = findings.problems.front();
        problem.where = name;
        return std::unexpected(std::move(problem));
    }
    options = set.appliedTo(options);
    return {};
}

} // namespace raft
