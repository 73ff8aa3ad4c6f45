// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/Expression.h"

#include "raftcore/lesson/RunFacts.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <array>
#include <charconv>

// Parses and evaluates in one pass: expressions are short, and are evaluated only a few times.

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

class Evaluation {
public:
    Evaluation(std::string_view text, const RunFacts& names) : text_(text), names_(names) {}

    Expected<LessonValue> run() {
        auto value = either();
        if (value && (skip(), at_ < text_.size()))
            return unexpected(QT_TRANSLATE_NOOP("text", "allowed: and, or, + −, or a comparison"));
        return value;
    }

private:
    using Result = Expected<LessonValue>;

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
    [[nodiscard]] tl::unexpected<Error> unexpected(Text allowed) const {
        const std::string rest = shortened(text_.substr(std::min(at_, text_.size())), 30);
        if (rest.empty())
            return failure({}, QT_TRANSLATE_NOOP("text", "the expression ends too early"), std::move(allowed));
        return failure({}, {QT_TRANSLATE_NOOP("text", "“%1” is not expected in the expression"), {printable(rest)}},
                       std::move(allowed));
    }

    Result either() { return joined("or", &Evaluation::both); }
    Result both() { return joined("and", &Evaluation::comparison); }

    /// Booleans joined by a keyword.
    Result joined(const char* word, Result (Evaluation::*part)()) {
        auto left = (this->*part)();
        while (left && take(word)) {
            const auto right = (this->*part)();
            if (!right)
                return right;
            const bool* one = std::get_if<bool>(&*left);
            const bool* other = std::get_if<bool>(&*right);
            if (one == nullptr || other == nullptr)
                return failure({}, {QT_TRANSLATE_NOOP("text", "“%1” needs true or false on both sides"), {word}},
                               QT_TRANSLATE_NOOP("text", "allowed: comparisons, as in leader==2"));
            left = LessonValue(word[0] == 'o' ? *one || *other : *one && *other);
        }
        return left;
    }

    Result comparison() {
        auto left = sum();
        static constexpr std::array<const char*, 6> kSigns{"==", "!=", "<=", ">=", "<", ">"};
        for (const char* sign : kSigns) {
            if (!left || !take(sign))
                continue;
            const auto right = sum();
            return right ? compared(*left, sign, *right) : right;
        }
        return left;
    }

    static Result compared(const LessonValue& left, std::string_view sign, const LessonValue& right) {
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

    Result sum() {
        auto left = value();
        for (;;) {
            const bool isPlus = left && take("+");
            if (!isPlus && !(left && take("-")))
                return left;
            const auto right = value();
            if (!right)
                return right;
            const auto* one = std::get_if<std::int64_t>(&*left);
            const auto* other = std::get_if<std::int64_t>(&*right);
            if (one == nullptr || other == nullptr)
                return failure({},
                               {QT_TRANSLATE_NOOP("text", "%1 and %2 cannot be added"),
                                {printable(valueText(*left)), printable(valueText(*right))}},
                               QT_TRANSLATE_NOOP("text", "allowed: numbers"));
            left = LessonValue(isPlus ? *one + *other : *one - *other);
        }
    }

    Result value() {
        skip();
        const char next = at_ < text_.size() ? text_[at_] : '\0';
        if (isDigit(next))
            return whole();
        if (next == '"')
            return quoted();
        if (next == '[')
            return list();
        if (take("("))
            return inside();
        if (take("null"))
            return LessonValue();
        if (take("true"))
            return LessonValue(true);
        if (take("false"))
            return LessonValue(false);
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
        return LessonValue(parsed);
    }

    Result quoted() {
        const std::size_t end = text_.find('"', at_ + 1);
        if (end == std::string_view::npos)
            return unexpected(QT_TRANSLATE_NOOP("text", "allowed: a string that ends with \""));
        std::string text(text_.substr(at_ + 1, end - at_ - 1));
        at_ = end + 1;
        return LessonValue(std::move(text));
    }

    Result list() {
        auto items = values("[", "]");
        if (!items)
            return tl::unexpected(items.error());
        std::vector<std::int64_t> numbers;
        for (const LessonValue& item : *items) {
            const auto* each = std::get_if<std::int64_t>(&item);
            if (each == nullptr)
                return failure({}, {QT_TRANSLATE_NOOP("text", "%1 cannot be in a list"), {printable(valueText(item))}},
                               QT_TRANSLATE_NOOP("text", "allowed: numbers"));
            numbers.push_back(*each);
        }
        return LessonValue(std::move(numbers));
    }

    /// Comma-separated values.
    Expected<std::vector<LessonValue>> values(const char* open, const char* close) {
        std::vector<LessonValue> items;
        take(open);
        if (take(close))
            return items;
        if (++depth_ > kMaximumDepth)
            return failure({}, QT_TRANSLATE_NOOP("text", "the expression is nested too deeply"));
        do {
            auto item = sum();
            if (!item)
                return tl::unexpected(item.error());
            items.push_back(std::move(*item));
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
        std::vector<PathPart> parts{{PathPart::Kind::name, name(), {}}};
        while (at_ < text_.size()) {
            const char next = text_[at_];
            if (next == '.') {
                ++at_;
                parts.push_back({PathPart::Kind::name, name(), {}});
            } else if (next == '[' || next == '(') {
                const bool isCall = next == '(';
                auto inner = isCall ? values("(", ")") : values("[", "]");
                if (!inner)
                    return tl::unexpected(inner.error());
                parts.push_back({isCall ? PathPart::Kind::call : PathPart::Kind::place, {}, std::move(*inner)});
            } else {
                break;
            }
        }
        return names_.valueOf(parts);
    }

    std::string_view text_;
    const RunFacts& names_;
    std::size_t at_ = 0;
    int depth_ = 0;
};

} // namespace

Expected<LessonValue> evaluate(std::string_view expression, const RunFacts& names) {
    return Evaluation(expression, names).run();
}

} // namespace raft
