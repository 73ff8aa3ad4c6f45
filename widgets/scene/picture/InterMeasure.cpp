// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/picture/InterMeasure.h"

#include "raftcore/values/Letters.h"
#include "raftcore/values/Typesetting.h"
#include "widgets/scene/picture/InterAdvances.h"

#include <algorithm>
#include <optional>

// Measures by table. A Chinese character is one em wide in every font. Text in other scripts goes to the other measure
// as a whole, because its characters can join.

namespace scene {

char32_t nextCharacter(std::string_view text, std::size_t& position) {
    const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(text[at]); };
    const unsigned char lead = byte(position++);
    if (lead < 0x80)
        return lead;
    const int following = lead >= 0xF0 && lead < 0xF8 ? 3 : lead >= 0xE0 ? 2 : lead >= 0xC2 ? 1 : 0;
    if (following == 0 || lead >= 0xF8 || position + static_cast<std::size_t>(following) > text.size())
        return U'\uFFFD';
    char32_t value = lead & (0x3FU >> following);
    for (int i = 0; i < following; ++i) {
        const unsigned char next = byte(position + static_cast<std::size_t>(i));
        if ((next & 0xC0U) != 0x80U)
            return U'\uFFFD';
        value = value << 6 | (next & 0x3FU);
    }
    position += static_cast<std::size_t>(following);
    return value;
}

static std::optional<double> advanceInEm(char32_t character, Weight weight) {
    const auto rows = interAdvances();
    const auto row = std::lower_bound(rows.begin(), rows.end(), character,
                                      [](const InterAdvance& a, char32_t c) { return a.character < c; });
    if (row == rows.end() || row->character != character)
        return std::nullopt;
    return static_cast<double>(row->advance[static_cast<std::size_t>(weight)]) / kInterUnitsPerEm;
}

/// Moves the digit 1, whose tabular cell is wide, closer to the letter before it, as in "S1". In em.
static double pairAdjustment(char32_t left, char32_t right) {
    const bool letter = (left >= U'A' && left <= U'Z') || (left >= U'a' && left <= U'z');
    return letter && right == U'1' ? -0.075 : 0;
}

/// Whether the width of each character is known without asking a font.
static bool isMeasurable(std::string_view text) {
    for (std::size_t at = 0; at < text.size();) {
        const bool isWide = raft::beginsWide(text.substr(at));
        if (!advanceInEm(nextCharacter(text, at), Weight::regular) && !isWide)
            return false;
    }
    return true;
}

std::vector<double> InterMeasure::positions(std::string_view text, Font font) {
    std::vector<double> places;
    double sum = 0;
    char32_t before = 0;
    for (std::size_t at = 0; at < text.size();) {
        const char32_t character = nextCharacter(text, at);
        sum += pairAdjustment(before, character);
        places.push_back(sum * font.size);
        sum += advanceInEm(character, font.weight).value_or(1.0);
        before = character;
    }
    return places;
}

std::vector<InterMeasure::Run> InterMeasure::runs(std::string_view text, Font font) {
    if (!isMeasurable(text))
        return {{0, std::string(text)}};
    std::vector<Run> pieces{{0, {}}};
    const std::vector<double> places = positions(text, font);
    char32_t before = 0;
    std::size_t character = 0;
    for (std::size_t at = 0; at < text.size(); ++character) {
        const std::size_t begin = at;
        const char32_t next = nextCharacter(text, at);
        if (pairAdjustment(before, next) != 0)
            pieces.push_back({places[character], {}});
        pieces.back().text += text.substr(begin, at - begin);
        before = next;
    }
    return pieces;
}

bool InterMeasure::covers(std::string_view text) {
    for (std::size_t at = 0; at < text.size();) {
        if (!advanceInEm(nextCharacter(text, at), Weight::regular))
            return false;
    }
    return true;
}

double InterMeasure::width(std::string_view text, Font font) const {
    double sum = 0;
    char32_t before = 0;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t begin = at;
        const char32_t character = nextCharacter(text, at);
        const auto advance = advanceInEm(character, font.weight);
        if (!advance && other_ != nullptr && !raft::beginsWide(text.substr(begin)))
            return other_->width(text, font);
        sum += advance.value_or(1.0) + pairAdjustment(before, character);
        before = character;
    }
    return sum * font.size;
}

std::string elided(const TextMeasure& measure, std::string_view text, Font font, double room) {
    if (measure.width(text, font) <= room)
        return std::string(text);
    std::string best;
    for (std::size_t at = 0; at < text.size();) {
        const std::string shorter = std::string(text.substr(0, at)) + "…";
        if (measure.width(shorter, font) > room)
            break;
        best = shorter;
        nextCharacter(text, at);
    }
    return best;
}

/// How much of a word fits: at least one character, and if possible up to a sign such as the slash in an address.
static std::size_t fittingPart(const TextMeasure& measure, std::string_view word, Font font, double room) {
    std::size_t end = 0;
    for (std::size_t next = 0; next < word.size(); end = next) {
        nextCharacter(word, next);
        if (end > 0 && measure.width(word.substr(0, next), font) > room)
            break;
    }
    const std::size_t sign = word.substr(0, end).find_last_of("/-_.,");
    return end < word.size() && sign != std::string_view::npos && sign >= end / 2 ? sign + 1 : end;
}

/// Where the first line of a paragraph ends. It looks no further than a line can reach, so that wrapping takes linear
/// time.
static std::size_t lineEnd(const TextMeasure& measure, std::string_view text, Font font, double room) {
    // No visible character takes more bytes for each em of its width.
    constexpr double kMostBytesPerEm = 24;
    auto reach = static_cast<std::size_t>(std::clamp(room / font.size, 1.0, 1e6) * kMostBytesPerEm);
    while (reach < text.size() && (text[reach] & 0xC0) == 0x80)
        ++reach;
    if (reach >= text.size() && measure.width(text, font) <= room)
        return text.size();
    const std::string_view near = text.substr(0, reach);
    std::size_t end = 0;
    std::size_t wordBefore = 0;
    double width = 0;
    for (std::size_t next = raft::nextLineEnd(near, 0); next < near.size(); next = raft::nextLineEnd(near, next)) {
        width += measure.width(near.substr(end, next - end), font);
        // The sum of the words is close to the line's width, but only the latter counts.
        if (width > room - font.size && measure.width(near.substr(0, next), font) > room)
            break;
        wordBefore = std::exchange(end, next);
    }
    // "term 2", "index 1", "entry 3" and "50 ms" stay together.
    const std::string_view word = near.substr(wordBefore, end - wordBefore);
    if ((word == " term" || word == " index" || word == " entry" || word == " Term" || word == " Index") &&
        wordBefore > 0 && near.find_first_of("0123456789", end) == end + 1)
        return wordBefore;
    // A very short last word would be lost on a line of its own.
    constexpr std::size_t kLonelyWord = 5;
    if (wordBefore > 0 && text.size() - end <= kLonelyWord && text.substr(end).starts_with(' ') &&
        text.ends_with('.') && measure.width(text.substr(wordBefore), font) <= room / 2)
        return wordBefore;
    const bool isNumber = word.size() > 1 && word.back() >= '0' && word.back() <= '9';
    if (isNumber && wordBefore > 0 && near.substr(end).starts_with(" ms"))
        return wordBefore;
    return end > 0 ? end : fittingPart(measure, near.substr(0, raft::nextLineEnd(near, 0)), font, room);
}

std::vector<std::string> wrapped(const TextMeasure& measure, const std::string& text, Font font, double room,
                                 std::size_t most) {
    std::vector<std::string> lines;
    for (std::string_view later = text; !later.empty() && lines.size() < most;) {
        std::string_view rest = raft::takeUntil(later, '\n');
        do {
            if (lines.size() + 1 == most) {
                lines.push_back(elided(measure, std::string(rest) + (later.empty() ? "" : " …"), font, room));
                return lines;
            }
            const std::size_t end = lineEnd(measure, rest, font, room);
            lines.emplace_back(rest.substr(0, end));
            rest.remove_prefix(end + (rest.substr(end).starts_with(' ') ? 1 : 0));
        } while (!rest.empty());
    }
    return lines;
}

} // namespace scene
