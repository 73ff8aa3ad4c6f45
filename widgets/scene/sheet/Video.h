// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Pace.h"

#include <functional>
#include <vector>

/// The moments of a video: which moment of a run each of its frames shows.
namespace scene {

/// The longest video, in frames: four hours at thirty frames per second.
inline constexpr std::size_t kLongestVideo = 432'000;

/// How a run becomes a video.
struct VideoPlan {
    /// The event counts at its beginning and end, on the current branch.
    raft::EventIndex from = 0;
    raft::EventIndex to = 0;
    /// Frames per second.
    int rate = 30;
    /// Logical seconds per second of video.
    double speed = kOpeningSpeed;
    bool skipsIdle = true;
    /// If above 0, every event takes this many seconds, whatever the speed.
    double eventTakes = 0;
    /// How long the video pauses when a caption appears, and at its end, in seconds.
    double captionPause = 2;
    /// The event count at which each caption appears, in order.
    std::vector<raft::EventIndex> captions{};
    /// The maximum number of frames. A longer video is cut off one frame later, so that callers notice.
    std::size_t mostFrames = kLongestVideo;
};

/// What one frame shows.
struct VideoFrame {
    raft::EventIndex events = 0;
    raft::Time time = 0;
    /// Logical seconds per second of video at this moment, which determine how long a loss stays visible.
    double speed = kOpeningSpeed;
    /// The number of the text that it shows, from 1; 0 for what just happened.
    std::size_t text = 0;
    /// Whether the moment has been shown long enough for lost messages to fade out.
    bool isSettled = false;
    /// Whether its text has stopped being true, and is no longer shown.
    bool isSilent = false;
    /// The number of the other branch that it shows, from 1; 0 for the video's first.
    std::size_t ending = 0;
    /// See `MessageFact::towardsLoss`.
    double towardsLoss = 0;
    /// While a long text appears sentence by sentence, the second of that, from 1. 0 once the whole text is shown.
    int secondOfText = 0;

    friend bool operator==(const VideoFrame&, const VideoFrame&) = default;
};

/// The frames in order, with one extra if the video exceeds the limit. Moves the current moment of the timeline; all
/// events up to the end must be known. Calls `goesOn` periodically, and stops early if it returns false.
std::vector<VideoFrame> framesOf(raft::Timeline& timeline, const VideoPlan& plan,
                                 const std::function<bool()>& goesOn = {});

/// The shortest and longest time per event, in seconds, if all events take equally long.
inline constexpr double kShortestEvent = 0.02;
inline constexpr double kLongestEvent = 60;

/// The frames of a video with this many frames: finds the speed that fits or, if `eventTakes` is set, the time for each
/// event. If none fits, there are fewer frames, or one too many.
std::vector<VideoFrame> framesOfLength(raft::Timeline& timeline, VideoPlan plan, std::size_t frames,
                                       const std::function<bool()>& goesOn = {});

} // namespace scene
