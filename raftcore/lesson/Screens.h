// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lecture.h"

// What a class sees of an example, press by press: the same on the projector, on slides, in the video, on the
// page and in the outline.

namespace raft {

struct Screen {
    enum class Kind : std::uint8_t { text, caption, step, question, answer };
    Kind kind = Kind::caption;
    Moment moment{};
    /// The title of a text slide, or the caption of a bookmark in another ending.
    std::string caption{};
    /// Its own, without those of the example.
    std::string notes{};
    TextSlide slide{};
    /// Its positions in the example's lesson, for the last three kinds.
    std::size_t step = 0;
    std::size_t question = 0;

    [[nodiscard]] bool hasStep() const { return kind >= Kind::step; }
    [[nodiscard]] bool hasQuestion() const { return kind >= Kind::question; }
};

struct Screens {
    /// At least one.
    std::vector<Screen> all{};
    /// Null for a text slide.
    std::shared_ptr<const PlayedLesson> played{};
    /// Whether it plays on from a board on which a leader has logs to repair. That cannot be followed without
    /// nextIndex.
    bool isAboutRepair = false;

    [[nodiscard]] const LessonStep& stepOf(const Screen& screen) const {
        return played->lesson.parts.front().steps[screen.step];
    }
    [[nodiscard]] const Question& questionOf(const Screen& screen) const {
        return stepOf(screen).questions[screen.question];
    }
    [[nodiscard]] const PlayedQuestion& answerOf(const Screen& screen) const {
        return played->parts.front().steps[screen.step].questions[screen.question];
    }
    /// Why the screen's step or question does not fit the run; usually empty.
    [[nodiscard]] Text problemOf(const Screen& screen) const;
    /// How many events of a branch its screens need.
    [[nodiscard]] EventIndex endOf(BranchId branch) const;
};

/// Steps and questions that do not fit their run are there for their author, but not for a class.
enum class Misfits : std::uint8_t { kept, leftOut };

/// The main branch, and then each other ending. `timeline` has the example's run. `earlier` is as for `playedOf`.
Screens screensOf(const Example& example, const Timeline& timeline, Misfits misfits = Misfits::kept,
                  const PlayedLesson* earlier = nullptr);

/// The number of events from which a run plays to `goal`. Another ending begins where it parts from the last one.
EventIndex startOfWay(const Timeline& timeline, const Moment& last, const Moment& goal);

/// The screens of an example as lessons, which have no branches: an example with steps for each ending.
std::vector<Example> withEndingsApart(const Example& example);

} // namespace raft
