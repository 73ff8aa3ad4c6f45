// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/PlayedLesson.h"

#include <QString>

/// `raftarium lesson`.
namespace raftarium {

struct LessonArguments {
    QString file;
    /// Print a JSON object for each question instead of a line of text.
    bool json = false;
};

/// The lessons of a file with the results of their runs.
struct LessonsInFile {
    std::vector<raft::PlayedLesson> lessons{};
    /// Read errors, and claims that the runs do not confirm, such as a moment that is never reached. Each has a line
    /// number.
    std::vector<raft::Error> problems{};
    bool isReadable = true;
};
/// Reads and plays the lessons in `text`, the content of `file`. Their scenarios can be in the same folder.
LessonsInFile playLessons(const QString& file, const std::string& text);

/// Plays the lessons of a file without a window, and prints for each question when it is asked, when it is answered,
/// and the answer. Returns the program's exit status: 1 if a moment never comes or not exactly one answer is right.
int showLesson(const LessonArguments& arguments);

} // namespace raftarium
