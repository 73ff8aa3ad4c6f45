// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/lessons/EditedLines.h"
#include "raftcore/values/Error.h"

// What the author of a valid lesson or lecture should know: lines that are not shown, or not as they expect.

namespace raft {

struct FileNotice {
    /// In ascending order; none if it is about something that has no file yet.
    std::vector<LineRange> lines{};
    /// Without a full stop, as in an `Error`.
    Text problem{};
    Text advice{};
    /// True if it only says that version 1.0.0 read these lines differently. A marked file has none of those.
    bool isAboutUpgrade = false;

    /// For printing. Its place is like "line 5–9, line 24".
    [[nodiscard]] Error asError() const;
};

/// Notices that say the same become one.
void addNotice(std::vector<FileNotice>& notices, FileNotice notice);

} // namespace raft
