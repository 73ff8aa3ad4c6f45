// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/sheet/Sheet.h"

#include <functional>
#include <string>

/// Writes sheets as SVG, with vectors for all shapes.
namespace scene {

/// The content of an SVG besides its shapes.
struct SvgWords {
    /// The title of the whole picture, for screen readers.
    std::string title{};
    /// The name of a thing, which browsers show when the pointer is over it; may be empty.
    std::function<std::string(const Sheet::Hit& hit)> describe{};
    /// The id of an object's group: "server-S1". Without this function, groups have no ids, so that several pictures
    /// can share one page.
    std::function<std::string(const Sheet::Hit& hit)> idOf{};
    /// A style sheet that precedes everything else, for example with the font.
    std::string style{};
    /// The outline of a text as SVG path data, for programs that lack the font. Without it, text stays text.
    std::function<std::string(const Text& text)> outline{};
};

/// The sheet as an `<svg>` element of this size, in pixels or in another unit of SVG such as "mm"; without a size, it
/// is as wide as its container.
std::string svg(const Sheet& sheet, const SvgWords& words, const std::optional<Size>& size = {},
                const std::string& unit = {});

/// Escapes text for XML and HTML, in elements and in attributes.
std::string escaped(const std::string& text);

} // namespace scene
