// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"
#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/panels/SlideText.h"

/// The one layout of the projector, of slides and of videos. It is made once for a whole example, so that nothing moves
/// or changes its size from one step to the next.
namespace scene {

/// All that an example will show.
struct SlideNeeds {
    StageRoom room;
    std::vector<SlideText> texts;
    /// Without a title, the stage gets its room.
    bool hasTitle = true;
};

/// Collects those needs. Only known events count.
class SlideSurvey {
public:
    /// The arguments must outlive this object.
    SlideSurvey(const raft::Timeline& timeline, const TextMeasure& measure, const Words& words)
        : timeline_(timeline)
        , measure_(measure)
        , words_(words) {}

    /// The moments that are added from now on show the servers' values.
    void showValues() { showsValues_ = true; }
    /// Rows will have one value such as nextIndex beside each log.
    void keepRoomForIndex() { needs_.room.indexes = std::max(needs_.room.indexes, 1); }
    /// The moments between two numbers of events. Of very many, it takes a sample.
    void addStretch(raft::BranchId branch, raft::EventIndex from, raft::EventIndex to);
    void addCaption(const std::string& caption) { addText(captionText(caption)); }
    void addText(SlideText text) { needs_.texts.push_back(std::move(text)); }
    /// Each branch up to its last bookmark, with the captions.
    void addBookmarks();
    /// The steps of a lesson about the main branch.
    void addSteps(const raft::LessonPart& part, const raft::PlayedPart& played);
    /// The screens of a lecture's example.
    void addScreens(const raft::Screens& screens);
    /// Only what their texts need, which plays no run.
    void addTexts(const raft::Screens& screens);

    [[nodiscard]] const SlideNeeds& needs() const { return needs_; }

private:
    void addMoment(const raft::Cluster& cluster);

    const raft::Timeline& timeline_;
    const TextMeasure& measure_;
    const Words& words_;
    SlideNeeds needs_;
    bool showsValues_ = false;
};

struct SlideLayout {
    Rect title;
    Rect stage;
    Rect text;
    double fontSize = 0;
    /// For `ViewOptions`.
    double textScale = 1;

    friend bool operator==(const SlideLayout&, const SlideLayout&) = default;
};

/// The text stands beside a ring or short logs, and below long ones.
SlideLayout slideLayout(Size size, const SlideNeeds& needs, Layout layout, const TextMeasure& measure);

} // namespace scene
