// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/values/Text.h"

#include "raftcore/values/Letters.h"
#include "raftcore/values/Typesetting.h"

#include <algorithm>

// Fills templates and formats numbers, independent of any locale.

namespace raft {

Text::Text(const char* source_) : source(source_) {}
Text::Text(const char* source_, std::vector<std::string> arguments_)
    : source(source_)
    , arguments(std::move(arguments_)) {}
Text::Text(const Text& other) = default;
Text::Text(Text&& other) noexcept = default;
Text& Text::operator=(const Text& other) = default;
Text& Text::operator=(Text&& other) noexcept = default;
Text::~Text() = default;

std::string fillPlaces(const std::string& pattern, const std::vector<std::string>& arguments) {
    std::string out;
    out.reserve(pattern.size() + 16 * arguments.size());
    // A Chinese template has spaces around its places, for names and numbers. Chinese words need none.
    const bool isChinese = hasWide(pattern);
    const auto add = [&](std::string_view piece) {
        if (isChinese)
            appendClosely(out, piece);
        else
            out += piece;
    };
    std::size_t done = 0;
    for (std::size_t i = 0; i + 1 < pattern.size(); ++i) {
        const bool place = pattern[i] == '%' && pattern[i + 1] >= '1' && pattern[i + 1] <= '9';
        const std::size_t which = place ? static_cast<std::size_t>(pattern[i + 1] - '1') : 0;
        if (!place || which >= arguments.size())
            continue;
        add(std::string_view(pattern).substr(done, i - done));
        add(arguments[which]);
        done = i + 2;
    }
    add(std::string_view(pattern).substr(done));
    return out;
}

// Characters that no name, value or command can contain: the core refuses them, or shows a "?".
static constexpr char kWordsBegin = '\x1e';
static constexpr char kWordsEnd = '\x1f';

std::string asWords(const char* source) { return kWordsBegin + std::string(source) + kWordsEnd; }

std::string asFigure(std::string number) {
    const std::size_t point = number.find('.');
    //: The sign between a number and its decimals: "12.5"
    return point == std::string::npos ? number : number.replace(point, 1, asWords(QT_TRANSLATE_NOOP("text", ".")));
}

/// Translates what `asWords` has marked.
static std::string spoken(const std::string& value, const Text::Wording& wording) {
    std::string out;
    std::size_t begin = value.find(kWordsBegin);
    std::size_t done = 0;
    while (begin != std::string::npos) {
        const std::size_t end = std::min(value.find(kWordsEnd, begin), value.size());
        const std::string words = wording(value.substr(begin + 1, end - begin - 1));
        out += value.substr(done, begin - done);
        if (hasWide(words))
            appendClosely(out, words);
        else
            out += words;
        done = std::min(end + 1, value.size());
        begin = value.find(kWordsBegin, done);
    }
    return out + value.substr(done);
}

void addSentences(Text& text, Text more) {
    if (text.empty()) {
        text = std::move(more);
    } else if (!more.empty()) {
        const std::vector<Text> later = std::exchange(more.next, {});
        text.next.push_back(std::move(more));
        text.next.insert(text.next.end(), later.begin(), later.end());
    }
}

std::string Text::english() const {
    return in([](const std::string& text) { return text; });
}

/// The word that stands for a subject: a name, a list such as "S4 and S5", or a count such as "9 servers".
static const char* pronounFor(const std::string& subject) {
    const bool isCount = subject.find(asWords(" servers")) != std::string::npos;
    return isCount || subject.find(asWords(" and ")) != std::string::npos ? QT_TRANSLATE_NOOP("text", "They")
                                                                          : QT_TRANSLATE_NOOP("text", "It");
}

std::string Text::in(const Wording& wording) const {
    constexpr std::string_view kSubject = "%1 ";
    const auto filled = [&](const std::string& words, std::vector<std::string> values) {
        for (std::string& each : values)
            each = spoken(each, wording);
        return fillPlaces(words, values);
    };
    const auto subjectOf = [kSubject](const std::string& words, const Text& text) {
        // "%1's disk" begins with "%1 " in Chinese, but its subject is the disk. In "%1 from S1 to S2", %1 is only a
        // part of the subject.
        const bool hasSubject =
            words.starts_with(kSubject) && text.source.starts_with(kSubject) && !text.source.starts_with("%1 from ");
        return hasSubject && !text.arguments.empty() ? text.arguments.front() : std::string();
    };
    const std::string first = wording(source);
    std::string subject = subjectOf(first, *this);
    std::string out = filled(first, arguments);
    for (const Text& each : next) {
        std::string words = wording(each.source);
        if (each.source == kFullStop && each.arguments.empty()) {
            out = fillPlaces(words, {out});
            continue;
        }
        const std::string own = subjectOf(words, each);
        const bool isSame = !own.empty() && own == subject;
        subject = own;
        if (isSame)
            words.erase(0, kSubject.size());
        if (isSame && withoutFullStop(out) != out)
            words = sideBySide(wording(pronounFor(own)), words);
        out = sideBySide(std::move(out), filled(words, each.arguments));
    }
    return out;
}

namespace {

/// The length in bytes of an unprintable character at the start of a text; 0 if there is none.
std::size_t unprintableAt(std::string_view text) {
    const auto first = static_cast<unsigned char>(text[0]);
    if (first < 0x20 || first == 0x7f)
        return 1;
    const auto second = static_cast<unsigned char>(text.size() > 1 ? text[1] : 0);
    if (first == 0xc2 && second >= 0x80 && second <= 0x9f)
        return 2;
    const auto third = static_cast<unsigned char>(text.size() > 2 ? text[2] : 0);
    const bool separates = second == 0x80 && third >= 0xa8 && third <= 0xae;
    const bool turns = second == 0x81 && third >= 0xa6 && third <= 0xa9;
    return first == 0xe2 && (separates || turns) ? 3 : 0;
}

} // namespace

std::string printable(std::string_view text) {
    std::string out;
    out.reserve(text.size());
    while (!text.empty()) {
        const std::size_t bad = unprintableAt(text);
        out += bad > 0 ? '?' : text[0];
        text.remove_prefix(bad > 0 ? bad : 1);
    }
    return out;
}

std::string printableArgument(std::string_view argument) {
    static const std::string point = asFigure(".");
    std::string out;
    for (std::size_t next = argument.find(point); next != std::string_view::npos; next = argument.find(point)) {
        out += printable(argument.substr(0, next)) + point;
        argument.remove_prefix(next + point.size());
    }
    return out + printable(argument);
}

std::string shortened(std::string_view text, std::size_t characters) {
    std::size_t kept = 0;
    std::size_t end = text.size();
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (!beginsCharacter(text[i]))
            continue;
        if (kept + 1 == characters)
            end = i;
        if (++kept > characters)
            return std::string(text.substr(0, end)) + "…";
    }
    return std::string(text);
}

std::string hexadecimal(std::uint64_t value) {
    std::string out(16, '0');
    for (auto digit = out.rbegin(); digit != out.rend(); ++digit) {
        *digit = "0123456789abcdef"[value % 16];
        value /= 16;
    }
    return out;
}

std::string decimalText(std::uint64_t parts, std::uint64_t whole) {
    std::string decimals = std::to_string(whole + parts % whole).substr(1);
    while (!decimals.empty() && decimals.back() == '0')
        decimals.pop_back();
    return number(parts / whole) + (decimals.empty() ? "" : "." + decimals);
}

std::string milliseconds(std::int64_t microseconds) {
    const bool negative = microseconds < 0;
    const std::int64_t size = negative ? -microseconds : microseconds;
    return (negative ? "-" : "") + asFigure(decimalText(static_cast<std::uint64_t>(size), 1000));
}

std::string wholeMilliseconds(std::int64_t microseconds) { return number((microseconds + 500) / 1000); }

} // namespace raft
