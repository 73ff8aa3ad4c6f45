// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/library/Glossary.h"
#include "widgets/scene/picture/Picture.h"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

/// Finds the word under the pointer, to look it up in the glossary.
namespace scene {

/// A text, and a position in it, counted in bytes.
struct PlaceInText {
    std::string text;
    std::size_t position = 0;
};

/// The character under this point of a picture; in an empty text if there is none.
PlaceInText characterAt(const Picture& picture, const TextMeasure& measure, Point place);
/// The word around a position of a text, counted in bytes. Empty in Chinese, whose words have no spaces around them.
std::string wordAround(std::string_view text, std::size_t position);

} // namespace scene
