// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/picture/InterMeasure.h"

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

std::vector<std::string> wrapped(const TextMeasure& measure, const std::string& text, Font font, double room,
                                 std::size_t most) {
    std::vector<std::string> lines;
    std::size_t begin = 0;
    while (begin < text.size() && lines.size() < most) {
        const std::string rest = text.substr(begin, text.find('\n', begin) - begin);
        if (lines.size() + 1 == most || measure.width(rest, font) <= room) {
            begin += rest.size() + 1;
            const bool isCut = lines.size() + 1 == most && begin < text.size();
            lines.push_back(elided(measure, isCut ? rest + " …" : rest, font, room));
            continue;
        }
        std::size_t end = std::string::npos;
        for (std::size_t next = raft::nextLineEnd(rest, 0); next < rest.size(); next = raft::nextLineEnd(rest, next)) {
            if (measure.width(std::string_view(rest).substr(0, next), font) > room)
                break;
            end = next;
        }
        if (end == std::string::npos) {
            lines.push_back(elided(measure, rest, font, room));
            begin += rest.size() + 1;
            continue;
        }
        lines.push_back(rest.substr(0, end));
        begin += end + (rest[end] == ' ' ? 1 : 0);
    }
    return lines;
}

} // namespace scene
