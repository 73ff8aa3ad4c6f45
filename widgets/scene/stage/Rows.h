// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/logs/ShownLogs.h"
#include "widgets/scene/picture/Canvas.h"
#include "widgets/scene/picture/Picture.h"
#include "widgets/scene/stage/StageLayout.h"

/// The stage in rows: a server per row, with its whole log.
namespace scene {

/// The height of a row depends only on the number of servers and on the picture's size. Each has a gap above it, in
/// which a message can open without moving anything.
StageLayout rowsLayout(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const Canvas& canvas);

/// All but discs, links and messages, in four layers: the shade, the cells, the marks on them, and what lies above the
/// timers.
Picture rowsPicture(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const StageLayout& layout,
                    const Canvas& canvas);

/// The font of a row's labels and answers.
inline Font labelFont(const LogGeometry& logs, Weight weight) {
    return {std::max(logs.texts.least, std::min(std::floor(logs.rowStep * 0.21), 1.25 * logs.texts.least)), weight};
}

/// Whether they have room for two lines.
inline bool hasTwoLines(const LogGeometry& logs) { return logs.rowStep >= 2.6 * logs.texts.least; }

} // namespace scene
