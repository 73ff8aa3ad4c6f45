// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/GuidedRun.h"
#include "widgets/page/Page.h"
#include "widgets/scene/panels/LessonCard.h"

#include <functional>
#include <memory>
#include <optional>

/// A lesson in an exported page.
namespace scene {

/// Where a reader has left a lesson.
struct LessonPlace {
    raft::LessonPosition position{};
    bool isOver = false;
    /// The reader's own actions on the step's run.
    std::vector<raft::PlacedAction> attempt{};
    /// The event count at which they reached the step's goal.
    std::optional<raft::EventIndex> reached{};
    /// The moment shown, if the reader has moved away from the lesson's. Its branch does not count.
    std::optional<raft::Moment> away{};
};

/// Leads a reader through a lesson; its runs are in pages that follow one another.
class LessonPage : private raft::ShownRun {
public:
    /// Starts a lesson that contains its scenarios. The measure and the words must outlive this object. The runs of a
    /// shipped lesson are in English, and are translated with these words.
    LessonPage(const raft::Lesson& lesson, bool isShipped, const TextMeasure& measure, const Words& words,
               std::optional<Layout> layout = {});

    [[nodiscard]] Page& page() { return *page_; }
    [[nodiscard]] LessonCard card() const {
        return lessonCard(*lesson_, page_->timeline().present(), words_, Medium::page);
    }
    [[nodiscard]] const raft::GuidedRun& run() const { return *lesson_; }
    /// Calls a function of the lesson, and then highlights what the step points at.
    void call(const std::function<void(raft::GuidedRun&)>& verb);
    [[nodiscard]] LessonPlace place() const;
    /// Goes back to a place. If the lesson has changed since, what no longer fits is left out.
    void resume(const LessonPlace& place);
    /// Checks what the reader has just done to the run.
    void watch();
    /// What the reader can do with an object now; the action that the step asks for comes first.
    [[nodiscard]] std::vector<Offer> offers(const Id& id) const;

private:
    [[nodiscard]] const raft::Timeline& timeline() const override { return page_->timeline(); }
    [[nodiscard]] bool isPlaying() const override { return page_->isPlaying(); }
    void open(const raft::Scenario& scenario, raft::EventIndex events) override;
    void go(raft::EventIndex events) override { page_->goTo(events); }
    void playTo(raft::EventIndex events, raft::Tempo tempo) override;
    void arrange();
    void deselect() override { page_->select({}); }

    const TextMeasure& measure_;
    const Words& words_;
    /// The layout of all parts, if the author has chosen one.
    std::optional<Layout> layout_;
    std::shared_ptr<const raft::PlayedLesson> played_;
    /// True if the run jumped to its playback target instead of playing there.
    bool hasJumped_ = false;
    /// The event count at which the reader last did what a step asks for.
    raft::EventIndex doneAt_ = 0;
    bool isNewPage_ = true;
    std::unique_ptr<Page> page_;
    std::optional<raft::GuidedRun> lesson_;
};

} // namespace scene
