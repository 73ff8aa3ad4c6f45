// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/panels/SlideText.h"

/// A whole slide without a stage.
namespace scene {

// The margins within a cell or around code, and the size of their letters, relative to the slide's font size.
inline constexpr double kBlockSide = 0.5;
inline constexpr double kBlockAbove = 0.22;
inline constexpr double kBlockLetters = 0.85;

/// Where a block of a slide stands, for a program that sets it itself.
struct PlacedBlock {
    raft::SlideBlock block;
    Rect box{};
    /// The widths and heights within a table.
    std::vector<double> columns{};
    std::vector<double> rows{};
};

struct TextSlidePicture {
    Picture words;
    /// The room that they leave for the slide's pictures.
    Rect pictures;
    TextPlace heading;
    TextPlace body;
    std::vector<PlacedBlock> blocks;
};

/// With `isTitle`, it opens a lecture. Nothing is cut: a long text shrinks until all of it fits.
TextSlidePicture textSlide(const std::string& title, const raft::TextSlide& slide, bool isTitle, const Canvas& canvas);

} // namespace scene
