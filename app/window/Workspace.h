// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/lecture/LecturePlayer.h"
#include "app/storage/Document.h"
#include "app/theme/Appearance.h"
#include "widgets/controls/LiteralText.h"
#include "widgets/lessons/LessonPlayer.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/frame/FrameMaker.h"

/// The state that a window works on.
namespace raftarium {

/// A run, and how it is played and shown: everything that survives when the window is replaced.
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
    LectureDocument lecture{document};
    LecturePlayer lecturePlayer{lecture, document, session, player, lessons};
};

} // namespace raftarium
