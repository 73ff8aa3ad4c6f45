// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/LessonSource.h"

#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/loading/OpenFile.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/FileNames.h"

#include <QFileInfo>
#include <QJsonArray>

#include <algorithm>

// A key names what was chosen: a lesson of the course with the questions before it, a plan, or a file.

namespace raftarium {

static const QString kLesson = QStringLiteral("lesson");
static const QString kIntroduction = QStringLiteral("introduction");
static const QString kMissed = QStringLiteral("missed");
static const QString kPlan = QStringLiteral("plan");
static const QString kFile = QStringLiteral("file");

LessonSource introduction() { return {introductionStops, 0, 0, {{kIntroduction, true}}}; }

LessonSource courseLesson(std::uint32_t number, const std::vector<std::uint32_t>& missed) {
    const auto stops = [number, missed] {
        std::vector<raft::LessonStop> all = questionStops(missed);
        for (raft::LessonStop& stop : all)
            stop.isAgain = true;
        const std::vector<raft::LessonStop> own = lessonStops(number);
        all.insert(all.end(), own.begin(), own.end());
        return all;
    };
    QJsonArray questions;
    for (const std::uint32_t question : missed)
        questions.append(static_cast<int>(question));
    return {stops, number, questionStops(missed).size(), {{kLesson, static_cast<int>(number)}, {kMissed, questions}}};
}

/// Plans open as lectures, but older settings can hold a place in one as a single lesson.
static LessonSource lecturersPlan(std::size_t position) {
    const auto stops = [position] {
        const std::vector<raft::Plan> plans = shippedPlans();
        return position < plans.size() ? planStops(plans[position]) : std::vector<raft::LessonStop>();
    };
    return {stops, 0, 0, {{kPlan, static_cast<int>(position)}}};
}

LessonSource lessonInFile(const QString& path, const std::string& text, std::vector<raft::Error>& problems) {
    auto lessons = raft::readLessons(text);
    if (!lessons) {
        problems.insert(problems.end(), lessons.error().begin(), lessons.error().end());
        return {};
    }
    translate(lessons->front());
    const auto played = playedLesson(lessons->front(), QFileInfo(path).absolutePath(), problems);
    if (!played)
        return {};
    return {[played] { return raft::stopsOf(played); }, 0, 0,
            path.isEmpty() ? QJsonObject() : QJsonObject{{kFile, QFileInfo(path).absoluteFilePath()}}};
}

LessonSource lessonFrom(const QJsonObject& key) {
    if (key.contains(kLesson)) {
        std::vector<std::uint32_t> missed;
        for (const auto& question : key[kMissed].toArray())
            missed.push_back(static_cast<std::uint32_t>(std::max(0, question.toInt())));
        return courseLesson(static_cast<std::uint32_t>(std::max(0, key[kLesson].toInt())), missed);
    }
    if (key.contains(kIntroduction))
        return introduction();
    if (key.contains(kPlan))
        return lecturersPlan(static_cast<std::size_t>(std::max(0, key[kPlan].toInt())));
    const QString path = key[kFile].toString();
    const auto file = raft::openFile(systemName(path));
    std::vector<raft::Error> problems;
    return file ? lessonInFile(path, file->text, problems) : LessonSource();
}

} // namespace raftarium
