// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Measures text without knowing who will draw it.
namespace scene {

/// The weights of the one font family that pictures use.
enum class Weight : std::uint8_t { regular, medium, semiBold, bold };

/// A size in logical pixels (the em) and a weight.
struct Font {
    double size = 13;
    Weight weight = Weight::regular;

    friend bool operator==(const Font&, const Font&) = default;
};

/// The font family that pictures use: Inter with tabular figures, bundled (see script/fonts).
inline constexpr std::string_view kFontFamily = "Inter Tabular";

/// Height of a capital letter above the baseline, in em.
inline constexpr double kCapHeight = 0.7273;
/// How far text can extend above its baseline (accents excluded), in em.
inline constexpr double kAscent = 0.77;
/// How far text can extend below its baseline, in em.
inline constexpr double kDescent = 0.21;
/// The minimum text size, in logical pixels.
inline constexpr double kSmallestText = 13;

/// Measures text. Equal arguments must always give equal results.
class TextMeasure {
public:
    TextMeasure() = default;
    TextMeasure(const TextMeasure&) = default;
    TextMeasure& operator=(const TextMeasure&) = default;
    virtual ~TextMeasure() = default;

    /// The advance of a UTF-8 text on one line, in logical pixels, without kerning.
    virtual double width(std::string_view text, Font font) const = 0;
};

/// The text, cut and ended with "…" if it is wider than `room` pixels; empty if not even "…" fits.
std::string elided(const TextMeasure& measure, std::string_view text, Font font, double room);

/// The text broken between words into at most `most` lines; the last one is cut if the text is longer. A word that is
/// wider than a line goes on in the next.
std::vector<std::string> wrapped(const TextMeasure& measure, const std::string& text, Font font, double room,
                                 std::size_t most);

} // namespace scene
