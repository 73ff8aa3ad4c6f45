// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/stage/Division.h"
#include "widgets/scene/stage/Stage.h"

/// Draws the text on the stage that belongs to no server: committed entries, hints, the names of sides.
namespace scene {

/// The row of committed entries, the hint, and the names of the sides of a partition, or of one that is being drawn.
Layer stageWords(const StageFacts& facts, const Frame& frame, const StageLayout& layout, const Division& division,
                 const Canvas& canvas);

/// A one-line hint on what to do next, if the cluster needs one: no server is running, or nothing happens by itself.
/// Otherwise empty.
raft::Text stageHint(const StageFacts& facts);

/// What the side of a partition with this position can do, and its numbers: "majority" and "3 of 5", "no majority" and
/// "2 of 5 running".
std::array<std::string, 2> sideWords(const StageFacts& facts, std::size_t number, const Words& words);

/// A rule that is turned off, in words: "S3: A heartbeat clears its vote".
std::string defectWords(const DefectFact& fact, const Words& words);

/// The frame's own hint, or else the stage's where it gives any.
std::string shownHint(const StageFacts& facts, const Frame& frame, const Words& words);

/// Which messages are blocked everywhere; empty if none are.
std::string blockedWords(const StageFacts& facts, const Words& words);

/// "S1 S4 S5"
std::string namesOn(const std::vector<raft::ServerId>& side, const StageFacts& facts);

/// The sides that the line being drawn would create: "S1 S4 S5 | S2 S3"; empty if it separates nothing.
std::string partingPreview(const StageFacts& facts, const Frame& frame, const StageLayout& layout, const Canvas& canvas,
                           Font font);

} // namespace scene
