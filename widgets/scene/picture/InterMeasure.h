// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/TextMeasure.h"

#include <vector>

/// Measures text with the bundled font's table of advances, so that every back end gets the same layout.
namespace scene {

class InterMeasure final : public TextMeasure {
public:
    /// `other` measures text with characters that the font lacks (it must outlive this object); without it, each such
    /// character counts as one em.
    explicit InterMeasure(const TextMeasure* other = nullptr) : other_(other) {}

    double width(std::string_view text, Font font) const override;

    /// The x of each character, in logical pixels from the text's origin, for text that the font covers. Back ends draw
    /// glyph by glyph at these positions, so that the text is exactly as wide as `width` says.
    static std::vector<double> positions(std::string_view text, Font font);

    /// A piece of a text, and the x where it begins.
    struct Run {
        double x = 0;
        std::string text;
    };
    /// The text in as few pieces as possible that, drawn without kerning, put every character where `positions` says:
    /// for back ends that lay out text by themselves. Text that the font does not cover is one piece.
    static std::vector<Run> runs(std::string_view text, Font font);

    /// Whether every character of the UTF-8 text is in the table.
    static bool covers(std::string_view text);

private:
    const TextMeasure* other_;
};

/// Reads the UTF-8 character at `position` and moves `position` past it; an invalid byte gives U+FFFD. `position` must
/// be inside the text.
char32_t nextCharacter(std::string_view text, std::size_t& position);

} // namespace scene
