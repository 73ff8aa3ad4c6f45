// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/picture/TextMeasure.h"

/// How large the text of a picture has to be.
namespace scene {

/// On a slide of this height, no text is smaller than kSlideText, and no name or term smaller than kSlideTerm.
inline constexpr double kSlideHeight = 720;
inline constexpr double kSlideText = 18;
inline constexpr double kSlideTerm = 28;

/// The required text sizes.
struct TextSizes {
    /// Scale factor for everything that grows with text.
    double unit = 1;
    double least = kSmallestText;     ///< any text
    double leastName = kSmallestText; ///< names, terms and captions

    friend bool operator==(const TextSizes&, const TextSizes&) = default;
};

/// The required text sizes in a picture of this height.
inline TextSizes textSizes(const ViewOptions& options, double height) {
    TextSizes sizes;
    sizes.unit = std::clamp(options.textScale, 1.0, 3.0);
    if (options.presentation)
        sizes.unit = std::max({1.0, options.textScale, height / kSlideHeight * kSlideText / kSmallestText});
    sizes.least = kSmallestText * sizes.unit;
    sizes.leastName = options.presentation ? sizes.least * kSlideTerm / kSlideText : sizes.least;
    return sizes;
}

} // namespace scene
