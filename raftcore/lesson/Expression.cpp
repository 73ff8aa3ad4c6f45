// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/Expression.h"

#include "raftcore/lesson/RunFacts.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <charconv>

namespace raft {

std::string valueText(const LessonValue& value) {
    if (const auto* truth = std::get_if<bool>(&value))
        return *truth ? "true" : "false";
    if (const auto* whole = std::get_if<std::int64_t>(&value))
        return number(*whole);
    if (const auto* text = std::get_if<std::string>(&value))
        return *text;
    if (const auto* list = std::get_if<std::vector<std::int64_t>>(&value))
        return "[" + listOf(*list) + "]";
    return "null";
}

namespace {

bool isLetter(char c) { return isAsciiLetter(c) || c == '_'; }

/// Deeper nesting than this is refused.
constexpr int kMaximumDepth = 32;

class ExpressionParser {
public:
    explicit ExpressionParser(std::string_view text) : text_(text) {}

    Expected<Expression> run() {
        auto value = either();
        if (value && (skip(), at_ < text_.size()))
            return unexpected(QT_TRANSLATE_NOOP("text", "allowed: and, or, + −, or a comparison"));
        return value;
    }

private:
    using Result = Expected<Expression>;
    using Kind = Expression::Kind;

    void skip() {
        while (at_ < text_.size() && text_[at_] == ' ')
            ++at_;
    }
    /// Consumes a symbol, if it comes next.
    bool take(std::string_view sign) {
        skip();
        if (text_.substr(at_, sign.size()) != sign)
            return false;
        const bool isWord = isLetter(sign.front());
        const char next = at_ + sign.size() < text_.size() ? text_[at_ + sign.size()] : ' ';
        if (isWord && (isLetter(next) || isDigit(next)))
            return false;
        at_ += sign.size();
        return true;
    }
    [[nodiscard]] std::unexpected<Error> unexpected(Text allowed) const {
        const std::string rest = shortened(text_.substr(std::min(at_, text_.size())), 30);
        if (rest.empty())
            return failure({}, QT_TRANSLATE_NOOP("text", "the expression ends too early"), std::move(allowed));
        return failure({}, {QT_TRANSLATE_NOOP("text", "“%1” is not expected in the expression"), {printable(rest)}},
                       std::move(allowed));
    }

    Result either() { return joined(Kind::either, {"or"}, &ExpressionParser::both); }
    Result both() { return joined(Kind::both, {"and"}, &ExpressionParser::comparison); }
    Result comparison() { return joined(Kind::comparison, {"==", "!=", "<=", ">=", "<", ">"}, &ExpressionParser::sum); }
    Result sum() { return joined(Kind::sum, {"+", "-"}, &ExpressionParser::value); }

    /// Operands with signs between them; a single one is returned as it is.
    Result joined(Kind kind, std::initializer_list<std::string_view> signs, Result (ExpressionParser::*operand)()) {
        Expression all{kind};
        for (std::string_view sign; kind != Kind::comparison || all.operands.size() < 2;) {
            if (!all.operands.empty()) {
                const auto* found = std::find_if(signs.begin(), signs.end(), [this](auto each) { return take(each); });
                if (found == signs.end())
                    break;
                sign = *found;
            }
            auto next = (this->*operand)();
            if (!next)
                return next;
            all.operands.emplace_back(std::move(*next)).sign = sign;
        }
        return std::move(all.operands.size() == 1 ? all.operands.front() : all);
    }

    static Expression literal(LessonValue value = {}) { return {Kind::literal, std::move(value)}; }

    Result value() {
        skip();
        const char next = at_ < text_.size() ? text_[at_] : '\0';
        if (isDigit(next))
            return whole();
        if (next == '"')
            return quoted();
        if (next == '[')
            return values("[", "]");
        if (take("("))
            return inside();
        if (take("null"))
            return literal();
        if (take("true"))
            return literal(true);
        if (take("false"))
            return literal(false);
        if (isLetter(next))
            return path();
        return unexpected(QT_TRANSLATE_NOOP("text", "allowed: a number, a \"string\", null, or a name such as S1"));
    }

    Result inside() {
        if (++depth_ > kMaximumDepth)
            return failure({}, QT_TRANSLATE_NOOP("text", "the expression is nested too deeply"));
        auto inner = either();
        --depth_;
        if (inner && !take(")"))
            return unexpected(QT_TRANSLATE_NOOP("text", "allowed: )"));
        return inner;
    }

    Result whole() {
        std::int64_t parsed = 0;
        const char* end = text_.data() + text_.size();
        const auto read = std::from_chars(text_.data() + at_, end, parsed);
        // Sums of such numbers cannot overflow.
        constexpr std::int64_t kMost = std::int64_t{1} << 53;
        if (read.ec != std::errc() || parsed > kMost)
            return unexpected(QT_TRANSLATE_NOOP("text", "allowed: a smaller number"));
        at_ = static_cast<std::size_t>(read.ptr - text_.data());
        return literal(parsed);
    }

    Result quoted() {
        const std::size_t end = text_.find('"', at_ + 1);
        if (end == std::string_view::npos)
            return unexpected(QT_TRANSLATE_NOOP("text", "allowed: a string that ends with \""));
        std::string text(text_.substr(at_ + 1, end - at_ - 1));
        at_ = end + 1;
        return literal(std::move(text));
    }

    /// Comma-separated values.
    Result values(const char* open, const char* close) {
        Expression items{Kind::list};
        take(open);
        if (take(close))
            return items;
        if (++depth_ > kMaximumDepth)
            return failure({}, QT_TRANSLATE_NOOP("text", "the expression is nested too deeply"));
        do {
            auto item = sum();
            if (!item)
                return std::unexpected(item.error());
            items.operands.push_back(std::move(*item));
        } while (take(","));
        --depth_;
        if (!take(close))
            return unexpected({QT_TRANSLATE_NOOP("text", "allowed: a comma, or %1"), {close}});
        return items;
    }

    std::string name() {
        const std::size_t begin = at_;
        while (at_ < text_.size() && (isLetter(text_[at_]) || isDigit(text_[at_])))
            ++at_;
        return std::string(text_.substr(begin, at_ - begin));
    }

    Result path() {
        std::vector<Expression> parts{{Kind::pathPart, {}, {PathPart::Kind::name, name()}}};
        while (at_ < text_.size()) {
            const char next = text_[at_];
            if (next == '.') {
                ++at_;
                parts.push_back({Kind::pathPart, {}, {PathPart::Kind::name, name()}});
            } else if (next == '[' || next == '(') {
                const bool isCall = next == '(';
                auto inner = isCall ? values("(", ")") : values("[", "]");
                if (!inner)
                    return std::unexpected(inner.error());
                parts.push_back({Kind::pathPart,
                                 {},
                                 {isCall ? PathPart::Kind::call : PathPart::Kind::place},
                                 std::move(inner->operands)});
            } else {
                break;
            }
        }
        return Expression{Kind::path, {}, {}, std::move(parts)};
    }

    std::string_view text_;
    std::size_t at_ = 0;
    int depth_ = 0;
};

Expected<LessonValue> compared(const LessonValue& left, std::string_view sign, const LessonValue& right) {
    if (sign == "==" || sign == "!=")
        return LessonValue((left == right) == (sign == "=="));
    const auto* one = std::get_if<std::int64_t>(&left);
    const auto* other = std::get_if<std::int64_t>(&right);
    if (one == nullptr || other == nullptr)
        return failure({},
                       {QT_TRANSLATE_NOOP("text", "%1 and %2 cannot be ordered"),
                        {printable(valueText(left)), printable(valueText(right))}},
                       QT_TRANSLATE_NOOP("text", "allowed: numbers"));
    if (sign[0] == '<')
        return LessonValue(*one < *other || (sign.size() == 2 && *one == *other));
    return LessonValue(*one > *other || (sign.size() == 2 && *one == *other));
}

Expected<LessonValue> added(const LessonValue& left, std::string_view sign, const LessonValue& right) {
    const auto* one = std::get_if<std::int64_t>(&left);
    const auto* other = std::get_if<std::int64_t>(&right);
    if (one == nullptr || other == nullptr)
        return failure({},
                       {QT_TRANSLATE_NOOP("text", "%1 and %2 cannot be added"),
                        {printable(valueText(left)), printable(valueText(right))}},
                       QT_TRANSLATE_NOOP("text", "allowed: numbers"));
    return LessonValue(sign == "+" ? *one + *other : *one - *other);
}

Expected<LessonValue> connected(const LessonValue& left, std::string_view word, const LessonValue& right) {
    const bool* one = std::get_if<bool>(&left);
    const bool* other = std::get_if<bool>(&right);
    if (one == nullptr || other == nullptr)
        return failure({}, {QT_TRANSLATE_NOOP("text", "“%1” needs true or false on both sides"), {std::string(word)}},
                       QT_TRANSLATE_NOOP("text", "allowed: comparisons, as in leader==2"));
    return LessonValue(word == "or" ? *one || *other : *one && *other);
}

Expected<LessonValue> asNumbers(const std::vector<LessonValue>& items) {
    std::vector<std::int64_t> numbers;
    for (const LessonValue& item : items) {
        const auto* each = std::get_if<std::int64_t>(&item);
        if (each == nullptr)
            return failure({}, {QT_TRANSLATE_NOOP("text", "%1 cannot be in a list"), {printable(valueText(item))}},
                           QT_TRANSLATE_NOOP("text", "allowed: numbers"));
        numbers.push_back(*each);
    }
    return LessonValue(std::move(numbers));
}

struct Evaluation {
    const NameValues& names;
    bool allowsNull = false;

    [[nodiscard]] Expected<LessonValue> of(const Expression& expression) const {
        using Kind = Expression::Kind;
        const Kind kind = expression.kind;
        if (kind == Kind::literal)
            return expression.literal;
        if (kind == Kind::path)
            return ofPath(expression);
        const auto values = ofOperands(expression);
        if (!values)
            return std::unexpected(values.error());
        if (kind == Kind::list)
            return asNumbers(*values);
        if (allowsNull && std::find(values->begin(), values->end(), LessonValue()) != values->end()) {
            if (kind == Kind::sum)
                return LessonValue();
            if (expression.operands[1].sign.find_first_of("<>") == 0)
                return LessonValue(false);
        }
        const auto combined = kind == Kind::sum ? added : kind == Kind::comparison ? compared : connected;
        Expected<LessonValue> value = values->front();
        for (std::size_t i = 1; value && i < values->size(); ++i)
            value = combined(*value, expression.operands[i].sign, (*values)[i]);
        return value;
    }

    [[nodiscard]] Expected<std::vector<LessonValue>> ofOperands(const Expression& expression) const {
        std::vector<LessonValue> values;
        for (const Expression& operand : expression.operands) {
            auto value = of(operand);
            if (!value)
                return std::unexpected(value.error());
            values.push_back(std::move(*value));
        }
        return values;
    }

    [[nodiscard]] Expected<LessonValue> ofPath(const Expression& path) const {
        std::vector<PathPart> parts;
        for (const Expression& each : path.operands) {
            auto values = ofOperands(each);
            if (!values)
                return std::unexpected(values.error());
            parts.emplace_back(each.part).values = std::move(*values);
        }
        return names(parts);
    }
};

} // namespace

Expected<Expression> parseExpression(std::string_view text) { return ExpressionParser(text).run(); }

Expected<LessonValue> evaluate(std::string_view expression, const RunFacts& names) {
    const NameValues values = [&names](const std::vector<PathPart>& path) { return names.valueOf(path); };
    return parseExpression(expression).and_then([&values](const Expression& tree) {
        return Evaluation{values}.of(tree);
    });
}

Expected<LessonValue> evaluateWithNulls(const Expression& expression, const NameValues& names) {
    return Evaluation{names, true}.of(expression);
}

} // namespace raft
