// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSource.h"
#include "widgets/paint/TextSlidePainter.h"
#include "widgets/scene/sheet/Story.h"

/// Plans videos: which moment each frame shows.
namespace raftarium {

/// The video that these settings give; an error if it would be too long.
raft::Expected<scene::Story> videoOf(ExportSource& source, const ExportSettings& settings, const ExportFormat& format,
                                     const ExportProgress& progress);

/// A moment that is worth a picture of its own.
struct KeyMoment {
    raft::Moment moment;
    std::string text;
    /// Why that happened, if the story says so.
    std::string reason{};
};

/// The bookmarks; of a branch without any, the moments that its story names.
raft::Expected<std::vector<KeyMoment>> keyMomentsOf(ExportSource& source, const ExportSettings& settings,
                                                    const ExportProgress& progress);

/// Gives a run without bookmarks one for each key moment.
raft::Expected<void> bookmarkKeyMoments(ExportSource& source, const ExportSettings& settings,
                                        const ExportProgress& progress);

/// The frames of a video that show one run. Its source must outlive it.
struct Clip {
    ExportSource* source = nullptr;
    scene::Story story;
    /// If this is set, the frames show it instead of the run.
    std::optional<TextSlidePainter> slide{};
};

/// What a video file shows.
struct Clips {
    std::string title;
    std::vector<Clip> all{};
};

/// A picture of a video, which is made only when it is needed, and for how many frames it stays.
struct Shot {
    std::function<IllustratedSheet()> picture;
    std::size_t frames = 1;
};
using Film = std::vector<Shot>;

std::size_t lengthOf(const Film& film);

/// The clips must outlive the result.
Film filmOf(const Clips& clips, const ExportSettings& settings, const ExportFormat& format);

} // namespace raftarium
