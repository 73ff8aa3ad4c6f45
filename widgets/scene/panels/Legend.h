// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/stage/Stage.h"

#include <map>
#include <string>
#include <vector>

/// Explains the notation by samples that the stage, the logs and the timeline draw themselves.
namespace scene {

/// A key, and what it does, in the user's language.
struct KeyHint {
    std::string key;
    std::string does;
};

/// The legend at this text size, with these keys at its end. The picture is as wide as the canvas, and at least as
/// tall.
Picture legend(const std::vector<KeyHint>& keys, double textScale, const Canvas& canvas);

/// Draws key caps with their descriptions, in lines that begin at the top of `place`; returns their lower edge. Leaves
/// out lines that do not fit into `place`, unless its height is 0.
double drawKeys(Sketch& sketch, const std::vector<KeyHint>& keys, const Rect& place, double font);

/// What a sample shows. Below a figure, it is taken from the figure.
struct LegendExample {
    raft::Term term = 2;
    std::string command = "z=9";
    /// The terms of the entries in a message.
    std::vector<raft::Term> entries{1, 2};
    /// The term of a replaced entry, or the last index of a snapshot.
    std::uint64_t number = 0;
    /// What the tag of a replaced entry says.
    std::string tag{};
    /// How wide a snapshot is drawn, which decides its words; 0 for other things.
    double width = 0;
    /// That of a configuration's entry.
    EntryState state = EntryState::uncommitted;
};

/// Items of a figure's legend, in the order in which they are shown.
using LegendMarks = std::map<std::size_t, LegendExample>;

/// The marks in a picture of this frame's stage or logs.
LegendMarks marksIn(const Picture& picture, const Frame& frame);

/// Only these items, as wide as the canvas and as high as they need.
Picture legendOf(const LegendMarks& marks, const Canvas& canvas);

} // namespace scene
