// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/words/Glossary.h"

#include "raftcore/values/Letters.h"
#include "raftcore/values/Text.h"
#include "raftcore/values/Typesetting.h"

namespace scene {

namespace {

/// True for a letter, a digit or a hyphen. Non-ASCII characters count too, except quotation marks, dashes and Chinese.
bool isPartOfWord(std::string_view text, std::size_t position) {
    const char letter = text[position];
    if (!raft::isBeyondAscii(letter))
        return raft::isAsciiLetter(letter) || raft::isDigit(letter) || letter == '-';
    while (position > 0 && !raft::beginsCharacter(text[position]))
        --position;
    return static_cast<unsigned char>(text[position]) != 0xe2 && !raft::beginsWide(text.substr(position));
}

} // namespace

std::string wordAround(std::string_view text, std::size_t position) {
    if (position >= text.size() || !isPartOfWord(text, position))
        return {};
    std::size_t begin = position;
    while (begin > 0 && isPartOfWord(text, begin - 1))
        --begin;
    std::size_t end = position;
    while (end < text.size() && isPartOfWord(text, end))
        ++end;
    return std::string(text.substr(begin, end - begin));
}

PlaceInText characterAt(const Picture& picture, const TextMeasure& measure, Point place) {
    for (auto layer = picture.layers.rbegin(); layer != picture.layers.rend(); ++layer) {
        for (const Primitive& primitive : layer->primitives) {
            const Text* text = std::get_if<Text>(&primitive.shape);
            if (!text || !bounds(primitive).contains(place))
                continue;
            std::size_t position = 0;
            for (std::size_t end = 1; end <= text->text.size(); ++end) {
                if (end < text->text.size() && !raft::beginsCharacter(text->text[end]))
                    continue;
                if (text->origin.x + measure.width(std::string_view(text->text).substr(0, end), text->font) >= place.x)
                    break;
                position = end;
            }
            return {text->text, position};
        }
    }
    return {};
}

} // namespace scene
