// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/lessons/Notices.h"
#include "raftcore/lesson/Lecture.h"
#include "widgets/paint/TextSlidePainter.h"

/// What an author should know before a class sees the lecture. `check`, `export` and the window all say the same.
namespace raftarium {

/// Those of its file, and then: steps that do not fit, pictures that are missing or come from elsewhere, and letters
/// that are too small.
std::vector<raft::FileNotice> noticesOf(const raft::Lecture& lecture);

/// Whether its letters have to shrink until a class cannot read them.
bool isTooSmall(const TextSlidePainter& slide);

} // namespace raftarium
