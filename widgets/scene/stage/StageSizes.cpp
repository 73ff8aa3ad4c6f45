// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/StageSizes.h"

#include <algorithm>
#include <cmath>

// The proportions of the design, as functions of one radius.

namespace scene {

/// With this many servers or more, gaps are narrow and selection rings are tight.
static constexpr std::size_t kCrowded = 26;
static constexpr std::size_t kMostWithTallTails = 6;

static Detail detailOf(double radius, double unit) {
    if (radius >= kFullRadius * unit)
        return Detail::full;
    if (radius >= kTermRadius * unit)
        return Detail::term;
    return radius >= kNameRadius * unit ? Detail::name : Detail::dot;
}

static void setPips(const Crowd& crowd, StageSizes& sizes) {
    sizes.pips = sizes.detail != Detail::dot && crowd.voters <= kMostPips && !crowd.isCramped;
    if (!sizes.pips)
        return;
    const double forDigits = crowd.greatestId > 99 ? 15 : 11;
    sizes.pipRadius = std::max(forDigits * sizes.texts.unit, std::min(sizes.scaled(forDigits), 17.0));
    // Selection rings pass behind the pips, which keeps the end of the log close to its server.
    sizes.pipDistance = sizes.edge + 2 + sizes.pipRadius;
    sizes.pipStep = 2 * std::asin(std::min(1.0, (sizes.pipRadius + 2) / sizes.pipDistance));
}

StageSizes stageSizes(double radius, const TextSizes& texts, const Crowd& crowd, const Rect& area) {
    StageSizes sizes;
    sizes.texts = texts;
    sizes.radius = radius;
    sizes.detail = detailOf(radius, texts.unit);
    const bool dot = sizes.detail == Detail::dot;
    const bool crowded = crowd.servers >= kCrowded;
    sizes.rim = std::clamp(sizes.scaled(4), 2.0, 9.0);
    sizes.ring = dot ? 0 : std::clamp(sizes.scaled(6), 3.0, 14.0);
    sizes.edge = radius + sizes.rim / 2 + sizes.ring;
    sizes.selection = sizes.edge + (crowded ? 7 : std::clamp(sizes.scaled(11), 9.0, 20.0));
    setPips(crowd, sizes);
    sizes.outer = std::max(sizes.selection, sizes.pipDistance + sizes.pipRadius) + 5;
    // Beside a large disc, an entry has room for its command below its term.
    const bool isTall = sizes.detail == Detail::full && !crowd.hasTailsBelow && crowd.servers <= kMostWithTallTails;
    const double small = std::max(texts.least, std::min(sizes.scaled(11), 24.0));
    const CellFonts fonts{std::max(texts.leastName, isTall ? 1.25 * small : small), small};
    sizes.tailFonts = fonts;
    sizes.cell = {2 * small, isTall ? fonts.twoLines() + 1 : fonts.term + 0.7 * small};
    sizes.tailsBelow = crowd.hasTailsBelow;
    // In a message of height 28, the sign is 15 tall and should be as large as any text; a small stage omits it.
    const double forSign = std::min(texts.least * 28 / 15, std::min(area.width, area.height) * 0.09);
    sizes.glyph = std::max({28.0, forSign, std::min(sizes.scaled(28), 60.0)});
    // Hundreds of messages would cover each other and their small servers.
    if (crowded && sizes.detail <= Detail::name)
        sizes.glyph *= 0.7;
    sizes.track = sizes.glyph * 0.56;
    return sizes;
}

} // namespace scene
