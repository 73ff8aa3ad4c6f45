// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/overtime/TimelineFrame.h"
#include "widgets/scene/sheet/Sheet.h"
#include "widgets/scene/stage/Stage.h"

/// Draws the parts of a sheet that are widgets in the window.
namespace scene {

/// The title on the left, and a muted note on the right if there is room.
Picture titleLine(const std::string& title, const std::string& note, double textScale, const Canvas& canvas);

/// A list of captions, as many as fit around the present one, which is marked if there is one. A hint follows if there
/// is room.
Picture captionList(const std::vector<TimelineBookmark>& captions, std::optional<std::size_t> present,
                    const std::string& hint, double textScale, const Canvas& canvas);

/// What the buttons do now.
struct ControlState {
    bool isPlaying = false;
    /// Whether the logs are shown instead of the stage; none if there is room for both, and no need for a button.
    std::optional<bool> showsLogs{};
};

/// The buttons, side by side: a step back, play or pause, a step forward, and one for the logs if it is needed.
Picture controls(const ControlState& state, double textScale, const Canvas& canvas);

std::string controlWords(Control control, const ControlState& state, const Words& words);

} // namespace scene
