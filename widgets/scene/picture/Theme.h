// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Color.h"

#include <array>
#include <cstdint>

/// The colours that pictures are drawn in; each has one meaning everywhere.
namespace scene {

/// The shipped themes. `paper` is for monochrome printers and readers: it has greys, over which `hatched` draws
/// patterns.
enum class ThemeKind : std::uint8_t { light, dark, highContrastLight, highContrastDark, paper };

/// The colours of one term: for filled bodies, for text on them, and for outlines and dashes on the stage.
struct TermColors {
    Color fill;
    Color ink;
    Color line;

    friend bool operator==(const TermColors&, const TermColors&) = default;
};

/// The number of term colours before the cycle repeats.
inline constexpr std::size_t kTermColors = 12;

/// A theme. Tests check the contrast of ink, soft, danger and accent on window, panel and stage (at least 4.5:1).
struct Theme {
    ThemeKind kind = ThemeKind::light;
    Color window;    ///< behind everything
    Color panel;     ///< background of panels
    Color stage;     ///< background of the stage
    Color shade;     ///< over the part of the stage that is cut off
    Color ink;       ///< text and signs
    Color soft;      ///< muted text, and timer arcs
    Color faint;     ///< outlines of what is inactive; never text
    Color line;      ///< links, and edges of panels; never text
    Color track;     ///< the track of a timer, empty cells; never text
    Color danger;    ///< only for trouble
    Color accent;    ///< selection, focus, the present moment
    Color accentInk; ///< text on accent
    std::array<TermColors, kTermColors> terms;
    TermColors noTerm;      ///< of term 0, before the first election
    double weight = 1;      ///< the width of lines, relative to those on a screen
    double minimumLine = 0; ///< minimum line width, in logical pixels
    bool outlined = false;  ///< whether filled bodies get an ink outline

    /// The colours of a term; they repeat after kTermColors terms.
    const TermColors& term(std::uint64_t number) const;

    friend bool operator==(const Theme&, const Theme&) = default;
};

Theme makeTheme(ThemeKind kind);

/// The theme adapted for a projector: tracks, links and faint outlines at 3:1 on the stage.
Theme presented(Theme theme);

} // namespace scene
