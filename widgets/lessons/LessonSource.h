// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/lesson/Guide.h"

#include <QJsonObject>
#include <QString>

#include <functional>
#include <string>
#include <vector>

/// Where the stops of a lesson come from.
namespace raftarium {

/// A lesson that can be opened. Each call of `stops` returns its stops in the current language.
struct LessonSource {
    std::function<std::vector<raft::LessonStop>()> stops;
    /// Its number in the course, from 1; 0 for any other lesson.
    std::uint32_t number = 0;
    /// How many of the stops come before the lesson's own: questions that are asked again.
    std::size_t again = 0;
    /// Lets `lessonFrom` find the same lesson after a restart of the program; empty if that is impossible.
    QJsonObject key{};
};

/// "Raft in five minutes".
LessonSource introduction();
/// A lesson of the course, by its number from 1. It starts with these questions, which are asked again.
LessonSource courseLesson(std::uint32_t number, const std::vector<std::uint32_t>& missed);
/// The first lesson of a file with this text; the path is empty if it was never saved. Errors are added to `problems`;
/// the lesson then has no stops.
LessonSource lessonInFile(const QString& path, const std::string& text, std::vector<raft::Error>& problems);

/// The lesson with this key. It has no stops if it is gone, or can no longer be read.
LessonSource lessonFrom(const QJsonObject& key);

} // namespace raftarium
