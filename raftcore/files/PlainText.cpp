// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/PlainText.h"

#include "raftcore/values/Letters.h"

#include <algorithm>
#include <array>
#include <cstdint>

// Converts UTF-16 by hand: the tables of iconv would double the program that every exported page carries.

namespace raft {

namespace {

constexpr std::string_view kMark = "\xEF\xBB\xBF";
constexpr char32_t kReplacement = 0xfffd;

std::uint32_t byteAt(std::string_view text, std::size_t place) { return static_cast<unsigned char>(text[place]); }

void appendUtf8(char32_t character, std::string& text) {
    // The first byte says how many follow; each of those holds six bits.
    constexpr std::array<std::uint32_t, 4> kFirstBytes{0x00, 0xc0, 0xe0, 0xf0};
    std::size_t following = character < 0x80 ? 0 : character < 0x800 ? 1 : character < 0x10000 ? 2 : 3;
    text += static_cast<char>(kFirstBytes[following] | character >> (6 * following));
    while (following-- > 0)
        text += static_cast<char>(0x80U | (character >> (6 * following) & 0x3fU));
}

/// `low` is the place of the lower byte in each pair: 0 or 1.
std::string fromUtf16(std::string_view file, std::size_t low) {
    const auto unitAt = [&](std::size_t place) {
        return byteAt(file, place + low) | byteAt(file, place + 1 - low) << 8;
    };
    const auto isHalf = [](std::uint32_t unit, std::uint32_t kind) { return (unit & 0xfc00U) == kind; };
    std::string text;
    text.reserve(file.size() / 2);
    for (std::size_t place = 0; place + 1 < file.size(); place += 2) {
        const std::uint32_t unit = unitAt(place);
        const bool isPair = isHalf(unit, 0xd800) && place + 3 < file.size() && isHalf(unitAt(place + 2), 0xdc00);
        if (isPair) {
            appendUtf8(0x10000 + ((unit & 0x3ffU) << 10) + (unitAt(place + 2) & 0x3ffU), text);
            place += 2;
        } else {
            appendUtf8(isHalf(unit, 0xd800) || isHalf(unit, 0xdc00) ? kReplacement : unit, text);
        }
    }
    return text;
}

} // namespace

std::string inUtf8(std::string_view file) {
    if (file.starts_with(kMark))
        return std::string(file.substr(kMark.size()));
    if (file.starts_with("\xFF\xFE"))
        return fromUtf16(file.substr(2), 0);
    if (file.starts_with("\xFE\xFF"))
        return fromUtf16(file.substr(2), 1);
    // Without a byte-order mark, the first character decides: files begin with an ASCII character, whose upper byte is
    // zero.
    if (file.size() >= 2 && (file[0] == '\0') != (file[1] == '\0'))
        return fromUtf16(file, file[0] == '\0' ? 1 : 0);
    return std::string(file);
}

std::string encodedLike(std::string_view file, std::string_view text) {
    const bool hasMark = file.starts_with("\xFF\xFE") || file.starts_with("\xFE\xFF");
    if (!hasMark && (file.size() < 2 || (file[0] == '\0') == (file[1] == '\0')))
        return std::string(file.starts_with(kMark) ? kMark : "").append(text);
    std::string encoded(file.substr(0, hasMark ? 2 : 0));
    const auto add = [&encoded, isHighFirst = file[0] == (hasMark ? '\xFE' : '\0')](std::uint32_t unit) {
        encoded += static_cast<char>(isHighFirst ? unit >> 8 : unit);
        encoded += static_cast<char>(isHighFirst ? unit : unit >> 8);
    };
    while (!text.empty()) {
        const std::size_t length = std::max<std::size_t>(1, firstCharacter(text));
        std::uint32_t character = byteAt(text, 0) & (length == 1 ? 0xffU : 0x7fU >> length);
        for (std::size_t i = 1; i < length; ++i)
            character = character << 6 | (byteAt(text, i) & 0x3fU);
        if (character >= 0x10000)
            add(0xd800 + ((character - 0x10000) >> 10));
        add(character >= 0x10000 ? 0xdc00 + (character & 0x3ffU) : character);
        text.remove_prefix(length);
    }
    return encoded;
}

bool needsDecoding(std::string_view file) {
    constexpr std::size_t kBeginning = 1'000;
    return file.starts_with(kMark) || file.starts_with("\xFF\xFE") || file.starts_with("\xFE\xFF") ||
           file.substr(0, kBeginning).find('\0') != std::string_view::npos;
}

std::size_t firstCharacter(std::string_view text) {
    const std::uint32_t first = byteAt(text, 0);
    if (first < 0x80)
        return 1;
    const std::size_t length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
    if (first < 0xc2 || first > 0xf4 || text.size() < length ||
        std::any_of(text.begin() + 1, text.begin() + static_cast<std::ptrdiff_t>(length), beginsCharacter))
        return 0;
    // Reject overlong encodings, UTF-16 surrogates and code points out of range.
    const std::uint32_t second = byteAt(text, 1);
    const bool isWrong = (first == 0xe0 && second < 0xa0) || (first == 0xed && second >= 0xa0) ||
                         (first == 0xf0 && second < 0x90) || (first == 0xf4 && second >= 0x90);
    return isWrong ? 0 : length;
}

std::optional<std::size_t> firstWrongByte(std::string_view text) {
    for (std::size_t place = 0; place < text.size();) {
        const std::size_t length = firstCharacter(text.substr(place));
        if (length == 0)
            return place;
        place += length;
    }
    return std::nullopt;
}

std::string placeAfter(std::string_view before) {
    const std::size_t newline = before.rfind('\n');
    const std::string_view line = newline == std::string_view::npos ? before : before.substr(newline + 1);
    return fillPlaces("line %1, column %2", {number(std::count(before.begin(), before.end(), '\n') + 1),
                                             number(std::count_if(line.begin(), line.end(), beginsCharacter) + 1)});
}

} // namespace raft
