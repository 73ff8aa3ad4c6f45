// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Error.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

// The expressions of lessons: S1.commitIndex==2 and leader==null. RunFacts.h says what the names stand for.

namespace raft {

/// The value of an expression: null, a boolean, a number, a string, or a list of numbers.
using LessonValue = std::variant<std::monostate, bool, std::int64_t, std::string, std::vector<std::int64_t>>;

/// The value as the user writes it: "null", "true", "3", "new", "[1, 2, 3]".
std::string valueText(const LessonValue& value);

/// One step of a path of names: ".log", "[2]", or "(1,"set x 1")".
struct PathPart {
    enum class Kind : std::uint8_t { name, place, call };
    Kind kind = Kind::name;
    std::string name{};
    std::vector<LessonValue> values{};
};

/// The syntax tree of an expression. Brackets leave no trace in it.
struct Expression {
    enum class Kind : std::uint8_t { literal, list, path, pathPart, sum, comparison, both, either };
    Kind kind = Kind::literal;
    LessonValue literal{};
    /// Without its values, which are the operands.
    PathPart part{};
    std::vector<Expression> operands{};
    /// What stands before it in a sum, a comparison or a row of conditions: "+", "<=", "and". Empty for the first.
    std::string_view sign{};
};

/// Errors quote the place.
Expected<Expression> parseExpression(std::string_view text);

/// The value of a path of names, or an error that says what is allowed there.
using NameValues = std::function<Expected<LessonValue>(const std::vector<PathPart>&)>;

/// As below, but for states in which a name may have no value: a sum with null is null, and null is neither less nor
/// greater than anything.
Expected<LessonValue> evaluateWithNulls(const Expression& expression, const NameValues& names);

class RunFacts;

/// Evaluates an expression: values compared by == != < <= > >=, added and subtracted, joined by "and" and "or". There
/// is no short-circuiting, so that a condition cannot hide a mistake. Errors quote the place.
Expected<LessonValue> evaluate(std::string_view expression, const RunFacts& names);

} // namespace raft
