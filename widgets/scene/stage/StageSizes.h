// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/frame/TextSizes.h"
#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/picture/Geometry.h"
#include "widgets/scene/picture/TextMeasure.h"

#include <cstdint>

/// The sizes of everything on the stage, computed from the disc radius and the required text size.
namespace scene {

/// How much a server shows; depends on the diameter of its disc in pixels.
enum class Detail : std::uint8_t {
    dot,  ///< no text
    name, ///< from 30 px: the name
    term, ///< from 56 px: name and term
    full, ///< from 84 px: name, role, term, and the end of the log beside the disc
};

/// The minimum disc radius for each detail, in logical pixels at a text scale of 1.
inline constexpr double kFullRadius = 42;
inline constexpr double kTermRadius = 28;
inline constexpr double kNameRadius = 15;
/// The minimum disc radius.
inline constexpr double kLeastRadius = 4;
/// The radius of a learner's disc, relative to that of a voter.
inline constexpr double kLearnerShare = 0.78;

/// The height of the row in the upper left corner, relative to the text size.
inline constexpr double kCornerHeight = 2;

/// With more voters than this, a candidate's votes are counted instead of shown one by one.
inline constexpr std::size_t kMostPips = 7;

/// The properties of the cluster that affect sizes.
struct Crowd {
    std::size_t servers = 1;
    std::size_t voters = 1;
    raft::ServerId greatestId = 1;
    /// Whether there is no room around the discs: votes are counted, and neighbours nearly touch.
    bool isCramped = false;
    /// Whether the ends of logs go below the discs: a narrow stage has no room beside them.
    bool hasTailsBelow = false;

    friend bool operator==(const Crowd&, const Crowd&) = default;
};

/// All sizes that follow from one radius.
struct StageSizes {
    TextSizes texts;
    double radius = 0;
    Detail detail = Detail::dot;
    double rim = 0;       ///< width of a disc's outline
    double ring = 0;      ///< width of the timer's ring; 0 if there is none
    double edge = 0;      ///< radius of the disc including its ring
    double selection = 0; ///< radius of the disc including its ring and the selection rings
    bool pips = false;    ///< whether votes for a candidate are shown one by one
    double pipRadius = 0;
    double pipDistance = 0; ///< from the server's centre to a pip's centre
    double pipStep = 0;     ///< angle between two pips, in radians
    double outer = 0;       ///< radius of everything around the server; the tail starts there
    CellFonts tailFonts;
    Size cell; ///< of a tail's entry, including its gap
    bool tailsBelow = false;
    double glyph = 0; ///< height of a message
    double track = 0; ///< how far replies run beside the path of the requests

    /// Scales a size from the design, in which a disc has the radius 58.
    double scaled(double designSize) const { return designSize * radius / 58; }
};

/// The sizes for discs of this radius in an area.
StageSizes stageSizes(double radius, const TextSizes& texts, const Crowd& crowd, const Rect& area);

} // namespace scene
