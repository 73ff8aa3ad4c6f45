// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"

/// Which moments of a run get a picture of their own.
namespace raftarium {

struct ExportedStep {
    raft::Moment moment;
    std::string text;
    /// False for a step of the story.
    bool isCaption = false;
};

/// The bookmarks; of a branch without any, at most `most` steps of its folded story.
raft::Expected<std::vector<ExportedStep>> exportedSteps(ExportSource& source, const ExportProgress& progress,
                                                        std::size_t most = ~std::size_t{0});

/// Gives a run without bookmarks one for each of those steps.
raft::Expected<void> bookmarkSteps(ExportSource& source, const ExportProgress& progress);

} // namespace raftarium
