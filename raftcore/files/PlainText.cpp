// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/PlainText.h"

#include "raftcore/values/Letters.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <iconv.h>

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

/// The length in bytes of the text's first character; 0 if it is not valid UTF-8.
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

/// How many bytes beyond ASCII are wrong in UTF-8, and how many characters the others make.
struct Utf8Count {
    std::size_t wrong = 0;
    std::size_t characters = 0;
};

Utf8Count countAsUtf8(std::string_view text) {
    Utf8Count count;
    while (!text.empty()) {
        const std::size_t length = firstCharacter(text);
        count.wrong += length == 0 ? 1 : 0;
        count.characters += length > 1 ? 1 : 0;
        text.remove_prefix(std::max<std::size_t>(length, 1));
    }
    return count;
}

/// A letter with an accent in Latin-1 and the letter after it can pass for one Chinese character, but hardly for two.
bool hasTwoWideCharactersInARow(std::string_view text) {
    std::size_t characters = 0;
    bool hasWidePair = false;
    for (std::size_t at = 0; at + 1 < text.size(); ++at) {
        // The second byte of a traditional character can be ASCII; "été" has nothing but such pairs.
        const bool isWide = isBeyondAscii(text[at]) && byteAt(text, at + 1) >= 0x40;
        characters = isWide ? characters + 1 : 0;
        hasWidePair = isWide && (hasWidePair || isBeyondAscii(text[at + 1]));
        if (characters >= (hasWidePair ? 2U : 4U))
            return true;
        at += isWide ? 1 : 0;
    }
    return false;
}

struct Converted {
    std::string text;
    /// How many bytes begin no character. One that the end of the text cuts short does not count.
    std::size_t wrong = 0;
};

/// Nothing if the system lacks the encoding.
std::optional<Converted> convertGb18030(std::string_view file) {
    iconv_t converter = ::iconv_open("UTF-8", "GB18030");
    if (reinterpret_cast<std::intptr_t>(converter) == -1)
        return std::nullopt;
    Converted converted;
    converted.text.reserve(file.size());
    // It only reads its input, though its declaration does not say so.
    char* next = const_cast<char*>(file.data());
    std::array<char, 16'384> piece{};
    for (std::size_t left = file.size(); left > 0;) {
        char* end = piece.data();
        std::size_t room = piece.size();
        ::iconv(converter, &next, &left, &end, &room);
        converted.text.append(piece.data(), end);
        if (end == piece.data()) {
            converted.wrong += errno == EILSEQ ? 1 : 0;
            appendUtf8(kReplacement, converted.text);
            ++next;
            --left;
        }
    }
    ::iconv_close(converter);
    return converted;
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

bool needsDecoding(std::string_view file) {
    constexpr std::size_t kBeginning = 1'000;
    return file.starts_with(kMark) || file.starts_with("\xFF\xFE") || file.starts_with("\xFE\xFF") ||
           file.substr(0, kBeginning).find('\0') != std::string_view::npos;
}

// `decoded` in resources/page/sharing.js decides in the same way.
std::optional<std::string> fromGb18030(std::string_view file) {
    constexpr std::size_t kLookedAt = 100'000;
    const auto first = static_cast<std::size_t>(std::find_if(file.begin(), file.end(), isBeyondAscii) - file.begin());
    const std::string_view sample = file.substr(first, kLookedAt);
    // UTF-8 stays UTF-8 where a few characters are torn, as when two servers write at once.
    const Utf8Count utf8 = countAsUtf8(sample);
    if (needsDecoding(file) || 2 * utf8.wrong <= utf8.characters || !hasTwoWideCharactersInARow(sample))
        return std::nullopt;
    // In an alphabet of single bytes, such as Russian, every other word ends in half a character.
    const auto tried = convertGb18030(sample);
    auto whole = tried && 50 * tried->wrong < utf8.wrong ? convertGb18030(file) : std::nullopt;
    return whole ? std::optional(std::move(whole->text)) : std::nullopt;
}

std::string withGbkDecoded(std::string file) {
    auto chinese = fromGb18030(file);
    return chinese ? std::move(*chinese) : std::move(file);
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
