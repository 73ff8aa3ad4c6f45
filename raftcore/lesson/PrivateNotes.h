// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Lecture.h"

// The one place where a presenter's notes are removed. Every export begins here, so no writer of a format gets them.

namespace raft {

Scenario withoutNotes(Scenario run);
PlayedLesson withoutNotes(PlayedLesson lesson);
Lecture withoutNotes(Lecture lecture);

} // namespace raft
