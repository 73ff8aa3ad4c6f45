// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/stage/Division.h"
#include "widgets/scene/stage/StageLayout.h"

/// Draws links between servers: faint, or marked if something is unusual.
namespace scene {

/// The visible part of the link between two servers, from edge to edge.
Route linkLine(const StageLayout& layout, raft::ServerId low, raft::ServerId high);

/// Draws the links. With many servers, leaves out plain links, and those that a partition cuts. A cut link has one
/// cross, on the line between the sides if that crosses it.
void drawLinks(Sketch& sketch, const StageFacts& facts, const StageLayout& layout, const Division& division);

/// Draws the signs of links that are cut in one direction. They belong above the arrows that pass the other way.
void drawOneWayCuts(Sketch& sketch, const StageFacts& facts, const StageLayout& layout);

/// An arrow that leads up to a bar. `step` points the same way, and is a quarter of the sign's length.
void drawOneWaySign(Sketch& sketch, Point bar, Point step, const Stroke& stroke);
/// How much of its way a message gets before the sign of such a link, from 0 to 1.
double partBeforeOneWayCut(const MessageFact& message, const StageFacts& facts, const StageLayout& layout);

/// Where the signs of links that are cut in one direction stand. Messages that pass the other way would hide them.
std::vector<Rect> placesOfOneWayCuts(const StageFacts& facts, const StageLayout& layout);

/// Draws a link that is selected or under the pointer.
void drawChosenLink(Sketch& sketch, const StageLayout& layout, const Id& link, bool selected);

/// Whether to draw links with nothing unusual on them.
bool drawsPlainLinks(const StageFacts& facts);

void drawRoute(Sketch& sketch, const Route& route, Stroke stroke);

/// The links that rows show, sorted: those that carry something or are unusual. A partition has its shade instead.
std::vector<Id> busyLinks(const StageFacts& facts);

} // namespace scene
