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
    Layout layout = Layout::ring;
    /// None for no button.
    std::optional<double> speed{};
};

/// The height of the row of buttons, at a text scale of 1.
inline constexpr double kControlsRow = 62;

/// A speed of playback in few letters: "1/50", "2×".
std::string speedLabel(double speed, const Words& words);
/// Its number alone, with a decimal only below 10: "49", "1.5".
std::string speedFactor(double speed, const Words& words);

/// The buttons, side by side: a step back, play or pause, a step forward, the other layout, and the speed if it is
/// needed. They keep their distance from the lower edge, however high the picture is.
Picture controls(const ControlState& state, double textScale, const Canvas& canvas);

std::string controlWords(Control control, const ControlState& state, const Words& words);

} // namespace scene
