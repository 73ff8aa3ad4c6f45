// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/Video.h"

#include <algorithm>
#include <cmath>

// Plays the run without painting anything, and notes the moment of each frame.

namespace scene {

namespace {

class VideoPlanner {
public:
    VideoPlanner(raft::Timeline& timeline, const VideoPlan& plan, const std::function<bool()>& goesOn)
        : timeline_(timeline)
        , plan_(plan)
        , goesOn_(goesOn) {
        pace_.setSpeed(plan.speed);
        pace_.setSkipsIdle(plan.skipsIdle);
        nextCaption_ = std::upper_bound(plan.captions.begin(), plan.captions.end(), plan.from);
    }

    std::vector<VideoFrame> frames() {
        timeline_.seek(plan_.from);
        const bool beginsWithCaption = std::binary_search(plan_.captions.begin(), plan_.captions.end(), plan_.from);
        stay(beginsWithCaption ? plan_.captionPause : 0);
        if (plan_.eventTakes > 0)
            playByEvent();
        else
            playByTime();
        stay(plan_.captionPause);
        return std::move(frames_);
    }

private:
    [[nodiscard]] bool isFull() const { return isStopped_ || frames_.size() > plan_.mostFrames; }

    void addFrame(double speed) {
        const raft::Moment now = timeline_.moment();
        frames_.push_back({now.events, now.time, speed});
        constexpr std::size_t kAsked = 1'000;
        isStopped_ = isStopped_ || (frames_.size() % kAsked == 0 && goesOn_ && !goesOn_());
    }

    /// Shows the present moment for some seconds, at least for one frame.
    void stay(double seconds) {
        const auto count = std::max<std::int64_t>(1, std::llround(seconds * plan_.rate));
        for (std::int64_t i = 0; i < count && !isFull(); ++i)
            addFrame(plan_.speed);
    }

    /// Pauses at each caption that was passed, at the caption's own event.
    void stayAtCaptions(raft::EventIndex events) {
        for (; hasCaption() && *nextCaption_ <= events; ++nextCaption_) {
            const raft::Moment reached = timeline_.moment();
            timeline_.seek(*nextCaption_);
            stay(plan_.captionPause);
            timeline_.go(reached);
        }
    }
    [[nodiscard]] bool hasCaption() const { return plan_.captionPause > 0 && nextCaption_ != plan_.captions.end(); }

    void playByTime() {
        while (timeline_.moment().events < plan_.to && !isFull()) {
            const double speed = pace_.at(timeline_);
            // A tick counts at most kLongestTick, so a long frame takes several ticks.
            for (double left = 1.0 / plan_.rate; left > 1e-9; left -= Pace::kLongestTick)
                timeline_.seekTime(pace_.after(std::min(left, Pace::kLongestTick), timeline_), 0);
            if (timeline_.moment().events > plan_.to)
                timeline_.seek(plan_.to);
            stayAtCaptions(timeline_.moment().events);
            addFrame(speed);
        }
    }

    void playByEvent() {
        const double each = std::max(1.0, plan_.eventTakes * plan_.rate);
        double done = 0;
        for (raft::EventIndex event = plan_.from; event < plan_.to && !isFull(); ++event) {
            const raft::Time begin = timeline_.moment().time;
            const raft::Time end = timeline_.history().record(event).time;
            const double speed = static_cast<double>(end - begin) / 1e6 / plan_.eventTakes;
            for (; done < each && !isFull(); ++done) {
                timeline_.advanceTo(begin + static_cast<raft::Time>(done / each * static_cast<double>(end - begin)));
                addFrame(std::clamp(speed, kSlowest, kFastest));
            }
            done -= each;
            timeline_.seek(event + 1);
            stayAtCaptions(event + 1);
        }
    }

    raft::Timeline& timeline_;
    const VideoPlan& plan_;
    const std::function<bool()>& goesOn_;
    bool isStopped_ = false;
    Pace pace_;
    std::vector<raft::EventIndex>::const_iterator nextCaption_;
    std::vector<VideoFrame> frames_;
};

} // namespace

std::vector<VideoFrame> framesOf(raft::Timeline& timeline, const VideoPlan& plan, const std::function<bool()>& goesOn) {
    return VideoPlanner(timeline, plan, goesOn).frames();
}

std::vector<VideoFrame> framesOfLength(raft::Timeline& timeline, VideoPlan plan, std::size_t frames,
                                       const std::function<bool()>& goesOn) {
    plan.mostFrames = std::min(frames, kLongestVideo);
    const bool isByEvent = plan.eventTakes > 0;
    double& pace = isByEvent ? plan.eventTakes : plan.speed;
    // The pace that gives the shortest video, and the one that gives the longest.
    double fast = std::log(isByEvent ? kShortestEvent : kFastest);
    double slow = std::log(isByEvent ? kLongestEvent : kSlowest);
    const auto framesAt = [&](double logarithm) {
        pace = std::exp(logarithm);
        return framesOf(timeline, plan, goesOn);
    };
    std::vector<VideoFrame> best = framesAt(fast);
    constexpr int kTries = 20;
    for (int i = 0; i < kTries && best.size() < frames && (!goesOn || goesOn()); ++i) {
        const double middle = i == 0 ? slow : (fast + slow) / 2;
        std::vector<VideoFrame> found = framesAt(middle);
        const bool fits = found.size() <= frames;
        (fits ? fast : slow) = middle;
        if (fits)
            best = std::move(found);
        if (fits && i == 0)
            return best;
    }
    // If no speed gives exactly this length, the last frame stays longer.
    if (best.size() < frames)
        best.resize(frames, best.back());
    return best;
}

} // namespace scene
