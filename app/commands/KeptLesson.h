// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/lessons/LessonPlayer.h"

#include <QByteArray>

/// Restores the lesson that was open when the program quit.
namespace raftarium {

/// The data needed to reopen the lesson at the same place on the next start; empty if there is no lesson, it is
/// finished without a solution to hand in, or it was never saved.
QByteArray keptLesson(const LessonPlayer& lessons);

/// Reopens a lesson at its stored position; false if none is stored or it can no longer be found.
bool openKept(const QByteArray& kept, LessonPlayer& lessons);

/// The key of the lesson's source, and the position in it.
std::pair<QJsonObject, raft::LessonPosition> readKept(const QByteArray& kept);

} // namespace raftarium
