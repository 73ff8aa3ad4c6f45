// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Narration.h"
#include "widgets/scene/stage/Stage.h"

#include <optional>
#include <string>
#include <vector>

/// Draws the texts under the stage: what just happened in one sentence, and an author's caption while it is true.
namespace scene {

/// How the texts are arranged.
enum class FootForm : std::uint8_t {
    line,     ///< they share one line
    twoLines, ///< the caption or the story, and below it the reason or the event
    stacked,  ///< the caption over the sentence, aligned left
    slide,    ///< for an audience: only one of them, without the rule
};

struct FootStyle {
    double caption = 16;
    double sentence = 16;
    double least = kSmallestText;
    FootForm form = FootForm::line;
};

/// The picture of these texts. Rather than cutting a long sentence, it uses the short form, then smaller text on two
/// lines.
Picture foot(const Narration& texts, const FootStyle& style, const Canvas& canvas);

} // namespace scene
