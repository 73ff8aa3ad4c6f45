// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/PrivateNotes.h"

namespace raft {

Scenario withoutNotes(Scenario run) {
    for (ScenarioBookmark& bookmark : run.bookmarks)
        bookmark.notes.clear();
    for (ScenarioBranch& branch : run.branches) {
        for (ScenarioStep& step : branch.steps) {
            if (auto* bookmark = std::get_if<BookmarkStep>(&step.what))
                bookmark->notes.clear();
        }
    }
    return run;
}

static void removeNotes(Lesson& lesson) {
    for (LessonPart& part : lesson.parts) {
        part.run.clear();
        for (LessonStep& step : part.steps)
            step.notes.clear();
    }
}

PlayedLesson withoutNotes(PlayedLesson lesson) {
    removeNotes(lesson.lesson);
    for (PlayedPart& part : lesson.parts) {
        for (std::shared_ptr<const Scenario>* run : {&part.scenario, &part.shown}) {
            if (*run)
                *run = std::make_shared<const Scenario>(withoutNotes(**run));
        }
    }
    return lesson;
}

Lecture withoutNotes(Lecture lecture) {
    lecture.source = nullptr;
    lecture.notes.clear();
    for (Example& example : lecture.examples) {
        removeNotes(example.lesson);
        example.notes.clear();
        example.run = withoutNotes(std::move(example.run));
    }
    return lecture;
}

} // namespace raft
