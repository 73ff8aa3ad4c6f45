// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/sheet/VideoScript.h"
#include "widgets/scene/sheet/VideoWay.h"

// What videos of captions and of steps share: each text stands still, and then the run plays under it.

namespace scene {

/// The minimum time that a text is shown over a still picture before the run continues under it.
inline constexpr double kStill = 0.9;
/// The maximum time for what happens between two texts, in seconds, unless the user has set a speed.
inline constexpr double kLongestMove = 8;

/// A text, the moment that it describes, and its timing.
struct Beat {
    raft::EventIndex events = 0;
    SheetText text{};
    /// The last event count at which the text is true.
    raft::EventIndex until = raft::kNoEvent;
    /// Whether its text has been there since the beat before.
    bool goesOn = false;
    /// Whether a request travels under it.
    bool isRequest = false;
    /// What plays under it.
    VideoWay way{};
    /// The seconds for which the picture stands still, and those for the way.
    double still = 0;
    double moves = 0;
};
using Beats = std::vector<Beat>;

double readingTimeOf(const SheetText& text);
/// In seconds, with the title.
double lengthOf(const Beats& beats, const ScriptPlan& plan);

/// Plays at this speed, but for at most `most` seconds between two texts. A slow request gets more.
void setMoves(Beats& beats, const ScriptPlan& plan, double speed, double most = kLongestMove);

/// Finds the value between `low` and `high` at which the video takes this many seconds, assuming that larger values
/// make it longer through `apply`.
template <class Apply>
void reachLength(const Beats& beats, const ScriptPlan& plan, double seconds, std::pair<double, double> range,
                 const Apply& apply) {
    constexpr int kHalvings = 30;
    auto [low, high] = range;
    for (int i = 0; i < kHalvings; ++i) {
        const double middle = (low + high) / 2;
        apply(middle);
        (lengthOf(beats, plan) <= seconds ? low : high) = middle;
    }
    apply(low);
}

/// Adds frames to a script, and moves the timeline's present moment with them.
class FrameWriter {
public:
    FrameWriter(raft::Timeline& timeline, VideoScript& script, int rate)
        : timeline_(timeline)
        , script_(script)
        , rate_(rate) {}

    /// Shows the title over a moment. False if the video would be too long; it then has one frame too many.
    bool open(const Beats& beats, const ScriptPlan& plan, raft::EventIndex moment, const std::string& below = {});
    /// Shows a text at its moment, and plays its way at this speed. If there is no time for all of that, it leaves out
    /// the middle.
    void play(const Beat& beat, double speed);

private:
    [[nodiscard]] bool isDue() const;
    void addFrame(double speed);
    void addSamples();
    void stay(double seconds, double speed, double lossesStay);

    raft::Timeline& timeline_;
    VideoScript& script_;
    int rate_;
    /// How many seconds the frames should take so far.
    double due_ = 0;
};

} // namespace scene
