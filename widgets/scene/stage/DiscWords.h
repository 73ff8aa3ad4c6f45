// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Words.h"
#include "widgets/scene/stage/StageSizes.h"

#include <string>
#include <vector>

/// Chooses and places the text in a server's disc: as much as fits, in a fixed order.
namespace scene {

/// The width that a name may take above the term, relative to the radius inside the rim.
inline constexpr double kNameRoom = 1.4;

/// The parts of the text in a disc, from top to bottom.
enum class DiscPart : std::uint8_t { sign, name, role, term };

/// One line in a disc.
struct DiscLine {
    DiscPart part = DiscPart::name;
    std::string text; ///< empty for a sign that is a shape, or for a reserved space
    Font font;
    Size size;      ///< of the whole line, including a pill's padding
    double gap = 0; ///< above the line, unless it is the first
    double y = 0;   ///< of the line's middle, below the disc's centre
};

/// The lines that fit into a server's disc of this radius; the most important ones are dropped last.
std::vector<DiscLine> discWords(const ServerFact& fact, double radius, const StageSizes& sizes,
                                const TextMeasure& measure, const Words& words);

/// The word for a server's state: its role, or that it is stopped or paused.
std::string roleWord(const ServerFact& fact, const Words& words);

/// The word for a server that is neither leader nor candidate, based on its membership.
std::string membershipWord(Membership membership, const Words& words);

/// "voted for S1"
std::string votedWords(const ServerFact& fact, const Words& words);

/// The vote count of a candidate, like "3 of 9 ✓".
std::string voteCount(const ServerFact& fact, const Words& words);

/// The names of all servers in at most this width. If one is too wide, all are shortened alike, and stay different:
/// "fra…1", "dub…2"; then "f1", "d2"; at last their numbers.
std::vector<std::string> fittingNames(const StageFacts& facts, const TextMeasure& measure, Font font, double room);

} // namespace scene
