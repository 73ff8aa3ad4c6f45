// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/folding/StepTexts.h"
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

/// What a video needs to know of a step besides its text.
struct StepParts {
    /// Where there is no time for all, the step with the lowest number goes first. 0 for those that always stay whole.
    std::size_t rank = 0;
    /// Whether the outcome is understood without it.
    bool isRoutine = false;
    /// Sentences with which the text begins, and which come before its moment: that a client sends commands, or that a
    /// leader steps down. Empty if it has none.
    std::string sending{};
    std::string stepDown{};
    /// The text without its details.
    std::string brief{};
    /// The fewest words for a step that must not vanish soon; empty for others.
    std::string shortest{};
    /// Whether those leave out something that few runs have.
    bool hasRareAside = false;
    raft::Keeping keeping = raft::Keeping::usually;
    /// Whether it only remarks on messages, which can play under another text just as well.
    bool isRemark = false;
    /// The program's own text, if the author has reworded the step.
    std::string original{};
};

/// What a step can lose where time is short.
enum class Cut : std::uint8_t {
    aside,       ///< a repair on the way to it
    details,     ///< it has its brief text
    explanation, ///< it has its shortest text
    way,         ///< what leads to it does not play
    step,
};

/// A text, and the moment that it describes.
struct ScriptStep {
    raft::EventIndex events = 0;
    SheetText text{};
    StepParts parts{};
    /// Whether its text is the author's. The words on the way to it stay the program's.
    bool isReworded = false;
    std::set<Cut> cuts{};

    [[nodiscard]] bool has(Cut cut) const { return cuts.contains(cut); }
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
    /// If it is empty, the video opens with its first text.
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
    /// Whether it may say how things stand before the first of them.
    bool addsOpening = true;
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
    /// One message of each kind that is seen, for the key.
    std::vector<MessageFact> samples{};
    /// By `VideoFrame::ending` from 1 on.
    std::vector<ScriptEnding> endings{};
    /// For the steps of a lesson: what they need, and how each text changes the stage.
    std::optional<SlideNeeds> needs{};
    std::vector<LessonView> views{};
    /// What it tells of its first branch. The words on the way to a step are in `SheetText::before`.
    std::vector<ScriptStep> steps{};
};

// A script is longer than planned if its texts need more time. These functions move the current moment of the timeline,
// and all events up to the end must be known. They call `goesOn` periodically, and stop early if it returns false.

/// Tells the run's captions, the story where they leave a gap, and how things stand in the end.
VideoScript scriptOfCaptions(raft::Timeline& timeline, const ScriptPlan& plan, const Words& words,
                             const std::function<bool()>& goesOn = {});
/// Tells the steps of the plan.
VideoScript scriptOfSteps(raft::Timeline& timeline, const ScriptPlan& plan, const Words& words,
                          const std::function<bool()>& goesOn = {});
/// Only the way from one step to the next, for a slide.
VideoScript clipOfStep(raft::Timeline& timeline, raft::EventIndex from, raft::EventIndex to, int rate);

} // namespace scene
