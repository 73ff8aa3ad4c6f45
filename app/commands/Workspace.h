// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/lecture/LecturePlayer.h"
#include "app/storage/Document.h"
#include "app/theme/Appearance.h"
#include "widgets/controls/LiteralText.h"
#include "widgets/lessons/LessonDraft.h"
#include "widgets/lessons/LessonPlayer.h"
#include "widgets/live/TestRun.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/frame/FrameMaker.h"

/// The state that a window works on.
namespace raftarium {

/// The documents, the running jobs, and how the run is played and shown: everything that survives when the window is
/// replaced.
struct Workspace {
    /// A run at its beginning. The configuration must be valid (`raft::problemsOf` finds nothing).
    explicit Workspace(const raft::ClusterConfiguration& configuration) : session(configuration) {}

    LiteralText literalText;
    Session session;
    Player player{session};
    ViewState view;
    scene::EventBook book{session.timeline()};
    scene::FrameMaker frames{session.timeline(), player.pace(), book};
    Appearance appearance{view};
    Document document{session};
    LessonPlayer lessons{session, player, view, [this](const raft::Scenario& scenario, raft::EventIndex events) {
                             document.openLesson(scenario, events);
                         }};
    LectureDocument lecture;
    LecturePlayer lecturePlayer{lecture, document, session, player, view, lessons};
    LessonDraft draft;
    TestRun test;
    /// The parent of each ExportJob that has no dialog of its own.
    QObject exports;
    /// Starts the program once more with a file; false if it cannot.
    std::function<bool(const QString& path)> openInNewWindow = [](const QString&) { return false; };

    /// In the order of `DocumentKind`.
    [[nodiscard]] QList<FileDocument*> documents() { return {&document, &lecture, &draft}; }
    /// What Save and Save as mean: the lecture while it holds the run, or has the only changes.
    [[nodiscard]] FileDocument& documentInUse() {
        if (document.isExample() || (lecture.isWorthSaving() && !document.isWorthSaving()))
            return lecture;
        return document;
    }
};

} // namespace raftarium
