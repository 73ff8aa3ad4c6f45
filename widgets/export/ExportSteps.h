// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"

/// Which moments of a run get a picture of their own. Every export of a run takes its steps from here.
namespace raftarium {

/// What the steps are for. A figure has room for fewer, and a video can show one in passing.
enum class StepsFor : std::uint8_t { slides, figure, video };

/// The author's captions and the steps of the folded story, by branch and moment, whether they are shown or not. From
/// now on, the source draws these moments as steps.
raft::Expected<ExportedSteps> listedSteps(ExportSource& source, const ExportProgress& progress,
                                          StepsFor use = StepsFor::slides);

/// Those of them that are shown.
raft::Expected<ExportedSteps> exportedSteps(ExportSource& source, const ExportProgress& progress,
                                            StepsFor use = StepsFor::slides);

/// How long the exported scene may be, as a multiple of a scene of five actions. It is at least 1.
double sizeOfScene(ExportSource& source, raft::BranchId branch);

} // namespace raftarium
