// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Letters.h"
#include "raftcore/values/Text.h"
#include "widgets/export/ExportSettings.h"

#include <QList>
#include <QString>

#include <algorithm>
#include <functional>
#include <string>
#include <utility>
#include <vector>

/// The options of the command line, as rows of a table.
namespace raftarium {

/// Groups of options, in the order of the help text. At most one option of kLimit and one of kOutput can be given.
/// Errors that list the allowed options leave out kWritten, which is for the shell and for packages.
enum Group { kCluster, kLoad, kRun, kLimit, kOutput, kCheck, kTest, kExport, kExplore, kExercises, kProgram, kWritten };

struct Value {
    /// The allowed values, as messages show them; empty for an option without a value.
    std::string allowed;
    /// Parses and stores the value; false if it is not allowed.
    std::function<bool(const std::string&)> take;
    /// The default value for the help text; empty if there is none to show.
    std::string usual = {};
    /// In an error, `problem` follows the rejected value and `kind` precedes the allowed ones.
    const char* problem = "";
    const char* kind = "";
    /// What shell completion offers: allowed values, or prefixes of them that end with "="; empty if the allowed values
    /// have no names.
    std::vector<std::string> choices = {};
    /// Whether the value is a comma-separated list of choices.
    bool isList = false;
};

struct Option {
    Group group;
    const char* name;
    /// The value's placeholder in the help text; empty for an option without a value.
    const char* placeholder;
    const char* meaning;
    Value value = {};
};

/// An integer from `least` to `greatest`.
template <typename Number>
Value whole(Number& into, std::uint64_t least, std::uint64_t greatest) {
    const auto take = [=, &into](const std::string& text) {
        const auto number = raft::numberIn(text);
        const bool fits = number && *number >= least && *number <= greatest;
        if (fits)
            into = static_cast<Number>(*number);
        return fits;
    };
    std::string usual;
    if constexpr (std::is_integral_v<Number>)
        usual = raft::number(static_cast<std::uint64_t>(into));
    return {raft::number(least) + " to " + raft::number(greatest), take, usual, "", "a whole number from "};
}

/// A number from `least` to `greatest`, with decimals.
template <typename Into>
Value decimal(Into& into, double least, double greatest, const std::string& allowed) {
    return {allowed, [=, &into](const std::string& text) {
                bool isGood = false;
                const double number = QString::fromStdString(text).toDouble(&isGood);
                isGood = isGood && number >= least && number <= greatest;
                if (isGood)
                    into = number;
                return isGood;
            }};
}

/// Any non-empty text; `allowed` describes what it names.
inline Value someText(QString& into, std::string allowed) {
    return {std::move(allowed), [&into](const std::string& text) {
                into = QString::fromStdString(text);
                return !text.empty();
            }};
}

/// One of `names`; `take` gets its position.
template <typename Names, typename Take>
Value named(const Names& names, Take take) {
    Value value{raft::listOf(names), [names, take](const std::string& text) {
                    const auto found = std::find(names.begin(), names.end(), text);
                    if (found != names.end())
                        take(found - names.begin());
                    return found != names.end();
                }};
    value.choices.assign(names.begin(), names.end());
    return value;
}

/// One of `names`, with a default; its position is stored in `into`.
template <typename Position>
Value oneOf(Position& into, const std::vector<const char*>& names) {
    Value value = named(names, [&into](auto position) { into = static_cast<Position>(position); });
    value.usual = names[static_cast<std::size_t>(into)];
    value.problem = " is not available";
    return value;
}

/// A branch name. Whether the branch exists is checked when the file is read.
inline Value branchName(std::string& into) {
    return {"the name of a branch", [&into](const std::string& text) {
                into = text;
                return true;
            }};
}

/// An option without a value: giving it stores `choice`.
template <typename Choice>
Value chosen(Choice& into, Choice choice) {
    return {{}, [=, &into](const std::string&) {
                into = choice;
                return true;
            }};
}

/// One of the languages that the program speaks.
Value languageInto(QString& into);

struct ExportArguments;
/// The options of `raftarium export`. They store their values in `to`, which must outlive them.
std::vector<Option> exportOptions(ExportArguments& to);

} // namespace raftarium
