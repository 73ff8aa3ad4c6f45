// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Picture.h"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

/// Words with a meaning in Raft.
namespace scene {

struct GlossaryEntry {
    /// The word in its basic form; a template for translation (context "text"), like the meaning.
    const char* word;
    /// Other forms of it, separated by spaces or, in Chinese, by "、"; a template.
    const char* forms;
    const char* meaning;
    /// A shipped scenario that shows it: "figure-8-d".
    const char* scenario;
    /// The lesson of the course that teaches it.
    std::uint32_t lesson;
};

/// All words, each once.
std::span<const GlossaryEntry> glossary();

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
