// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/logs/MentionedCommands.h"
#include "widgets/scene/panels/Logs.h"

/// The table of logs on a sheet, which has no scroll bars.
namespace scene {

/// The positions of rows and columns. Columns are wide enough for the commands that the sheet's texts mention, even if
/// fewer columns then fit.
LogGeometry sheetLogGeometry(const Frame& frame, LogScroll scroll, const Canvas& canvas,
                             const MentionedCommands& commands);

/// The end of the logs, beginning with a whole column. If not all rows fit, row `chosen` (from 0) is visible.
/// From there the table is scrolled by `moved`, which is shortened to what is possible.
Picture sheetLogs(const Frame& frame, const Canvas& canvas, const MentionedCommands& commands, std::size_t chosen,
                  Point& moved);

} // namespace scene
