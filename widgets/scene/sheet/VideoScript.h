// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/frame/Pace.h"
#include "widgets/scene/sheet/SheetMaker.h"
#include "widgets/scene/sheet/Video.h"

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

/// The timing of a video that tells a run by its captions or its story: repetitive parts pass quickly, and every text
/// stays long enough to read.
namespace scene {

/// A text, and the moment that it describes.
struct ScriptStep {
    raft::EventIndex events = 0;
    SheetText text{};
    /// Where there is no time for all texts, the one with the lowest number goes first. 0 for those that always stay.
    std::size_t rank = 0;
    /// If the text tells of commands from their sending to their commit: what is shown while they travel.
    std::string sending{};
    /// A shorter text, for where time is short; empty if there is none.
    std::string brief{};
    /// What is still said if there is no time for the step; empty if it may vanish.
    std::string shortest{};
    /// If the text begins with a leader's stepping down: that sentence, which is shown from its own moment on.
    std::string stepDown{};
    /// False if there is no time to play what leads to it.
    bool isPlayed = true;
};

/// What a video says besides the steps of its plan.
enum class ScriptAdds : std::uint8_t {
    nothing,
    opening,          ///< how things stand before the first step
    whatCaptionsOmit, ///< the run's captions, the story where they leave a gap, and how things stand in the end
};

struct ScriptPlan {
    /// The event counts at its beginning and end, on the current branch.
    raft::EventIndex from = 0;
    raft::EventIndex to = 0;
    /// Whether it begins exactly there, instead of after a leader is elected.
    bool beginsThere = false;
    /// The moment shown behind the opening title.
    raft::EventIndex preview = 0;
    /// Whether the user has chosen that moment. Otherwise only a video of captions opens with it.
    bool opensThere = false;
    std::string title;
    /// Frames per second.
    int rate = 30;
    /// The minimum and maximum length in seconds, if no speed is set.
    double shortest = 20;
    double longest = 40;
    /// Logical seconds per second of video.
    std::optional<double> speed{};
    /// Whether it takes the time for all that the captions omit, even beyond `longest`.
    bool namesAll = false;
    /// In the order of their moments.
    std::vector<ScriptStep> steps{};
    ScriptAdds adds = ScriptAdds::whatCaptionsOmit;
    /// The event counts of steps that the author has taken out. The video passes over what leads to them.
    std::vector<raft::EventIndex> unticked{};
};

/// Another branch that a video goes on to show. The fields are those of `VideoScript`.
struct ScriptEnding {
    raft::BranchId branch = raft::kMainBranch;
    raft::EventIndex from = 0;
    raft::EventIndex to = 0;
    std::set<MessageWay> hidden{};
};

/// The frames of a video, and what they show.
struct VideoScript {
    std::vector<VideoFrame> frames;
    /// The event counts at its beginning and end, not counting the title.
    raft::EventIndex from = 0;
    raft::EventIndex to = 0;
    /// The texts, by `VideoFrame::text` from 1 on.
    std::vector<SheetText> texts{};
    /// The messages that only repeat what was shown before.
    std::set<MessageWay> hidden{};
    /// By `VideoFrame::ending` from 1 on.
    std::vector<ScriptEnding> endings{};
    /// For the steps of a lesson: what they need, and how each text changes the stage.
    std::optional<SlideNeeds> needs{};
    std::vector<LessonView> views{};
    /// What it tells of its first branch.
    std::vector<ScriptStep> steps{};
};

/// The script of a run's video. It is longer than planned if its texts need more time. Moves the current moment of the
/// timeline; all events up to the end must be known. Calls `goesOn` periodically, and stops early if it returns false.
VideoScript scriptOf(raft::Timeline& timeline, const ScriptPlan& plan, const Words& words,
                     const std::function<bool()>& goesOn = {});

} // namespace scene
