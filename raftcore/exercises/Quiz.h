// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/exercises/Exercise.h"

// An exercise as a multiple-choice question.

namespace raft::exercises {

struct QuizOption {
    Text text;
    /// What ticking it says.
    Answer answer;
    bool isRight = false;
};

/// True if each option is a whole answer, so that exactly one is right. Otherwise each is a part.
bool isSingleChoice(const Exercise& exercise);

std::vector<QuizOption> quizOptionsOf(const Exercise& exercise);

} // namespace raft::exercises
