// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/logs/lines/LineShape.h"

#include "raftcore/values/Letters.h"

#include <algorithm>
#include <utility>

// Looks at each byte once.

namespace raft {

namespace {

constexpr std::uint8_t kDigitBit = 1;
constexpr std::uint8_t kHexBit = 2;
constexpr std::uint8_t kLetterBit = 4;

constexpr std::array<std::uint8_t, 256> kByteKinds = [] {
    std::array<std::uint8_t, 256> kinds{};
    for (std::size_t c = 0; c < 26; ++c) {
        kinds['a' + c] = c < 6 ? kHexBit : kLetterBit;
        kinds['A' + c] = kLetterBit;
        kinds['0' + c % 10] = kDigitBit;
    }
    return kinds;
}();

std::uint8_t bitsAt(std::string_view text, std::size_t at) {
    return at < text.size() ? kByteKinds[static_cast<unsigned char>(text[at])] : std::uint8_t{0};
}

std::size_t skipAll(std::string_view text, std::size_t at, std::uint8_t bits) {
    while ((bitsAt(text, at) & bits) != 0)
        ++at;
    return at;
}

/// The end of the parts that follow `at`, each after a `sign`: ".0.0.1".
std::size_t endOfParts(std::string_view text, std::size_t at, char sign, std::uint8_t bits) {
    while ((bitsAt(text, at + 1) & bits) != 0 && text[at] == sign)
        at = skipAll(text, at + 1, bits);
    return at;
}

/// The end of the list that opens at `at`; `at` if none does. One number in brackets is not a list.
std::size_t endOfList(std::string_view text, std::size_t at) {
    if (text.substr(0, at).ends_with("map") && text.find(']', at) != std::string_view::npos)
        return text.find(']', at) + 1;
    const std::size_t plain = std::min(text.find_first_not_of("0123456789-, ", at + 1), text.size());
    if (plain < text.size() && text[plain] == ']') {
        // Go's types begin like this: "[]raft.Entry{".
        if (bitsAt(text, plain + 1) > kDigitBit && plain == at + 1)
            return at;
        const std::string_view inside = trimmed(text.substr(at + 1, plain - at - 1));
        return inside.empty() || inside.find_first_of(", ") != std::string_view::npos ? plain + 1 : at;
    }
    if (plain != at + 1 || plain == text.size() || text[plain] != '{')
        return at;
    for (std::size_t depth = 0, i = at; i < text.size(); ++i) {
        depth += text[i] == '[' ? 1 : 0;
        if (text[i] == ']' && --depth == 0)
            return i + 1;
    }
    return text.size();
}

/// The end of the random string that begins at `at`, such as a key, a command or a node's identifier; `at` for any
/// other word.
std::size_t endOfRandomWord(std::string_view text, std::size_t at) {
    constexpr std::size_t kShortest = 16;
    if (bitsAt(text, at + kShortest / 2) == 0 || bitsAt(text, at + kShortest - 1) == 0)
        return at;
    const auto classAt = [text](std::size_t i) { return isDigit(text[i]) ? 0 : text[i] >= 'a' ? 1 : 2; };
    std::size_t end = at + 1;
    std::size_t changes = 0;
    for (; bitsAt(text, end) != 0 || (end < text.size() && (text[end] == '-' || text[end] == '_')); ++end)
        changes += classAt(end) != classAt(end - 1) ? 1 : 0;
    return end - at >= kShortest && 2 * changes > end - at ? end : at;
}

/// "node1-1  | …", "[pod/raft-0/raft] …".
std::string_view containerIn(std::string_view line) {
    if (line.starts_with("[pod/"))
        return line.substr(5, std::min(line.find_first_of("/]", 5), line.size()) - 5);
    const std::size_t end = line.substr(0, 60).find(' ');
    const std::size_t bar = line.find_first_not_of(' ', end);
    const bool isName =
        bar != std::string_view::npos && line.substr(bar, 2) == "| " && line[0] >= 'a' && line[0] <= 'z';
    return isName ? line.substr(0, end) : std::string_view();
}

} // namespace

std::size_t endOfColour(std::string_view line, std::size_t at) {
    return std::min(line.find_first_not_of("[0123456789;", at + 1), line.size() - 1) + 1;
}

std::string withoutColours(std::string_view text) {
    std::string plain;
    for (std::size_t at = text.find('\x1b'); at != std::string_view::npos; at = text.find('\x1b')) {
        plain += text.substr(0, at);
        text.remove_prefix(endOfColour(text, at));
    }
    plain += text;
    return plain;
}

std::size_t LineShape::add(std::size_t begin, std::size_t end, LineValue::Kind kind) {
    values_[size_++] = {static_cast<std::uint32_t>(begin), static_cast<std::uint32_t>(end), kind};
    // An identifier can happen to consist only of digits.
    mix(kind == LineValue::Kind::list ? '\1' : kind == LineValue::Kind::time ? '\2' : '\3');
    return end;
}

/// Consumes the letters or the value that begin at `at`, and returns where they end.
std::size_t LineShape::scanWord(std::size_t at) {
    constexpr std::size_t kShortestName = 4;
    constexpr std::string_view kHost = "localhost";
    const std::size_t hexadecimal = skipAll(text_, at, kDigitBit | kHexBit);
    const bool isWhole = at == 0 || bitsAt(text_, at - 1) == 0;
    if ((hexadecimal - at >= kShortestName || isDigit(text_[at])) && isWhole && bitsAt(text_, hexadecimal) == 0 &&
        skipAll(text_, at, kDigitBit) != hexadecimal && skipAll(text_, at, kHexBit) != hexadecimal)
        return add(at, endOfParts(text_, hexadecimal, '-', kDigitBit | kHexBit), LineValue::Kind::name);
    if (const std::size_t end = isWhole ? endOfRandomWord(text_, at) : at;
        end > at && (!time_ || end <= time_->begin || at >= time_->end))
        return add(at, end, LineValue::Kind::name);
    if (bitsAt(text_, at) != kDigitBit) {
        const std::size_t begin = at;
        const std::size_t last = time_ && time_->begin > at ? time_->begin : text_.size();
        for (; at < last && bitsAt(text_, at) > kDigitBit; ++at)
            mix(text_[at]);
        const std::size_t port = text_.substr(begin, at - begin) == kHost ? endOfParts(text_, at, ':', kDigitBit) : at;
        return port > at ? add(begin, port, LineValue::Kind::name) : at;
    }
    if (text_.substr(at, 2) == "0x")
        return add(at, skipAll(text_, at + 2, kDigitBit | kHexBit), LineValue::Kind::number);
    const std::size_t digits = skipAll(text_, at, kDigitBit);
    const std::size_t end = endOfParts(text_, digits, '.', kDigitBit);
    if (end > digits && std::count(text_.begin() + digits, text_.begin() + end, '.') == 3)
        return add(at, endOfParts(text_, end, ':', kDigitBit), LineValue::Kind::name);
    return add(at, end, LineValue::Kind::number);
}

void LineShape::scan(std::string_view line, bool hasShortCounts) {
    constexpr std::size_t kMostBytes = 1'000'000;
    constexpr std::size_t kMostPieces = 160;
    text_ = line.substr(0, kMostBytes);
    container_ = containerIn(text_);
    text_.remove_prefix(container_.empty() ? 0 : std::min(text_.find_first_of("|]") + 2, text_.size()));
    time_ = timeInLine(text_, hasShortCounts);
    hash_ = 0xcbf29ce484222325U;
    size_ = 0;
    const std::size_t time = time_ ? time_->begin : text_.size();
    std::size_t at = 0;
    char sign = 0;
    for (std::size_t pieces = 0; at < text_.size() && pieces < kMostPieces && size_ < kMostValues;) {
        const char c = text_[at];
        if (c == ' ' || c == '\t' || c == '\x1b') {
            at = c == '\x1b' ? endOfColour(text_, at) : at + 1;
            continue;
        }
        // Separator lines such as "-----" count the same at any length.
        const bool isAgain = std::exchange(sign, c) == c && c > 0 && c != ',' && c != ';';
        pieces += isAgain || !beginsCharacter(c) ? 0 : 1;
        if (at == time) {
            at = add(at, time_->end, LineValue::Kind::time);
        } else if (bitsAt(text_, at) != 0) {
            at = scanWord(at);
            sign = 0;
        } else if (c == '-' && !isAgain && bitsAt(text_, at + 1) == kDigitBit &&
                   (at == 0 || bitsAt(text_, at - 1) == 0)) {
            at = add(at, skipAll(text_, at + 1, kDigitBit), LineValue::Kind::number);
            sign = 0;
        } else if (const std::size_t end = c == '[' ? endOfList(text_, at) : at; end > at) {
            at = add(at, end, LineValue::Kind::list);
            sign = 0;
        } else {
            if (!isAgain)
                mix(c);
            ++at;
        }
    }
    text_ = text_.substr(0, at);
}

std::optional<std::int64_t> LineShape::numberOf(std::size_t slot) const {
    std::string_view digits = textOf(slot);
    // Spreadsheets write whole numbers like this.
    digits.remove_suffix(digits.ends_with(".0") ? 2 : 0);
    // Keeps sums and differences from overflowing.
    constexpr std::size_t kMostDigits = 18;
    return digits.size() <= kMostDigits ? numberIn<std::int64_t>(digits) : std::nullopt;
}

} // namespace raft
