// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/LectureDocument.h"

#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

#include <QFileInfo>

namespace raftarium {

static raft::Lecture plannedLecture(int plan) {
    const std::vector<raft::Plan> plans = shippedPlans();
    const auto position = static_cast<std::size_t>(plan);
    return position < plans.size() ? lectureOf(plans[position]) : raft::Lecture();
}

static QString folderOfLecture(const QString& path) { return path.isEmpty() ? path : QFileInfo(path).absolutePath(); }

QJsonObject LectureDocument::origin() const {
    if (!path().isEmpty())
        return {{QStringLiteral("file"), QFileInfo(path()).absoluteFilePath()}};
    return plan_ < 0 ? QJsonObject() : QJsonObject{{QStringLiteral("plan"), plan_}};
}

QStringList LectureDocument::open(const QJsonObject& origin) {
    if (const QString file = origin[u"file"].toString(); !file.isEmpty())
        return openCopy(file, file);
    plan_ = origin[u"plan"].toInt(-1);
    lecture_ = plannedLecture(plan_);
    emit opened();
    setFile();
    return {};
}

QStringList LectureDocument::openCopy(const QString& copy, const QString& path) {
    const auto file = raft::openFile(systemName(copy));
    if (!file)
        return {errorText(file.error())};
    const auto lessons = raft::readLessons(file->text);
    if (!lessons)
        return errorTexts(lessons.error());
    std::vector<raft::Error> problems;
    std::vector<raft::PlayedLesson> played;
    for (const raft::Lesson& lesson : *lessons)
        played.push_back(raft::play(lesson, scenariosFrom(folderOfLecture(path)), problems));
    if (!problems.empty())
        return errorTexts(problems);
    lecture_ = raft::lectureOf(file->text, played);
    plan_ = -1;
    folder_ = folderOfLecture(path);
    emit opened();
    setFile(file->isOwn ? path : QString(), file->text);
    return {};
}

raft::Expected<std::string> LectureDocument::contentFor(const QString& path) const {
    return raft::writeLecture(lecture_, [&](const raft::LessonPart& part) {
        return fileOfScenario(part, folderOfLecture(path)) == fileOfScenario(part, folder_);
    });
}

void LectureDocument::translate() {
    if (isChanged() || !origin().contains(u"plan"))
        return;
    lecture_ = plannedLecture(plan_);
    emit stateChanged();
}

void LectureDocument::setTitle(const QString& title) {
    lecture_.title = title.toStdString();
    setChanged(true);
}

void LectureDocument::insert(int position, raft::Example example) {
    lecture_.examples.insert(lecture_.examples.begin() + position, std::move(example));
    emit moved(-1, position);
    setChanged(true);
}

void LectureDocument::replace(int position, raft::Example example) {
    // What learners try in a playlist is no more worth a question than in a lesson.
    const bool isTrial =
        origin().contains(u"plan") && example.title == at(position).title && example.notes == at(position).notes;
    lecture_.examples[static_cast<std::size_t>(position)] = std::move(example);
    setChanged(isChanged() || !isTrial);
}

void LectureDocument::remove(int position) {
    lecture_.examples.erase(lecture_.examples.begin() + position);
    emit moved(position, -1);
    setChanged(true);
}

void LectureDocument::move(int from, int to) {
    raft::Example example = at(from);
    lecture_.examples.erase(lecture_.examples.begin() + from);
    lecture_.examples.insert(lecture_.examples.begin() + to, std::move(example));
    emit moved(from, to);
    setChanged(true);
}

} // namespace raftarium
