// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/window/start/FreeCluster.h"

#include "raftcore/trace/Trace.h"

#include <memory>

namespace raftarium {

bool isFreeCluster(const Workspace& work) {
    return work.document.title().isEmpty() && !work.lessons.guide() && !work.lecturePlayer.shown() &&
           !work.session.cluster().hasGuests() && !raft::isLogged(work.session.timeline());
}

void followFreeCluster(const Workspace& work, const QObject& context, const std::function<void(bool)>& follow) {
    const auto check = [&work, follow, known = std::make_shared<std::optional<bool>>()] {
        if (const bool isFree = isFreeCluster(work); std::exchange(*known, isFree) != isFree)
            follow(isFree);
    };
    QObject::connect(&work.session, &Session::runReplaced, &context, check);
    QObject::connect(&work.document, &Document::stateChanged, &context, check);
    QObject::connect(&work.lessons, &LessonPlayer::opened, &context, check);
    QObject::connect(&work.lecturePlayer, &LecturePlayer::changed, &context, check);
    check();
}

} // namespace raftarium
