// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// Plans the video of a lecture or a lesson.

#include "raftcore/lesson/Lecture.h"
#include "widgets/export/VideoPlanning.h"

#include <list>

namespace raftarium {

/// A clip for each example, and the runs that they show.
class LectureVideo {
public:
    raft::Expected<void> plan(const raft::Lecture& lecture, const ExportSettings& settings, const ExportFormat& format,
                              const ExportProgress& progress);
    [[nodiscard]] const Clips& clips() const { return clips_; }

private:
    struct Run {
        raft::Scenario scenario;
        ExportSettings settings;
        std::unique_ptr<ExportSource> source{};
    };

    raft::Expected<void> addExample(const raft::Example& example, const raft::Lecture& lecture,
                                    const ExportSettings& settings, const ExportFormat& format,
                                    const ExportProgress& progress);

    /// A list, since each source refers to the scenario and the settings beside it.
    std::list<Run> runs_;
    Clips clips_;
};

} // namespace raftarium
