// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/LectureDocument.h"

#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/lessons/LectureSource.h"
#include "widgets/paint/TextSlidePainter.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

#include <QDir>
#include <QFileInfo>

namespace raftarium {

static raft::Lecture lectureOfProgram(const QJsonObject& origin) {
    if (origin.contains(u"shipped"))
        return shippedLecture(origin[u"shipped"].toString());
    const std::vector<raft::Plan> plans = shippedPlans();
    const auto position = static_cast<std::size_t>(origin[u"plan"].toInt(-1));
    return position < plans.size() ? lectureOf(plans[position]) : raft::Lecture();
}

static QString folderOfLecture(const QString& path) { return path.isEmpty() ? path : QFileInfo(path).absolutePath(); }

QJsonObject LectureDocument::origin() const {
    if (!path().isEmpty())
        return {{QStringLiteral("file"), QFileInfo(path()).absoluteFilePath()}};
    return shipped_;
}

bool LectureDocument::isCourse() const {
    return shipped_.contains(u"plan") || (lecture_.source && lecture_.source->file.title.empty());
}

QStringList LectureDocument::open(const QJsonObject& origin) {
    if (const QString file = origin[u"file"].toString(); !file.isEmpty())
        return openCopy(file, file);
    shipped_ = origin;
    lecture_ = lectureOfProgram(origin);
    emit opened();
    setFile();
    return {};
}

QStringList LectureDocument::openCopy(const QString& copy, const QString& path) {
    const auto file = raft::openFile(systemName(copy));
    if (!file)
        return {errorText(file.error())};
    const auto read = raft::readLessonFile(file->text);
    if (!read)
        return errorTexts(read.error());
    std::vector<raft::Error> problems;
    std::vector<raft::PlayedLesson> played;
    for (const raft::Lesson& lesson : read->lessons)
        played.push_back(raft::play(lesson, scenariosFrom(folderOfLecture(path)), problems));
    if (!problems.empty())
        return errorTexts(problems);
    lecture_ = raft::lectureOf(file->text, played);
    shipped_ = {};
    lecture_.folder = folderOfLecture(path).toStdString();
    emit opened();
    setFile(file->isOwn ? path : QString(), file->text);
    return {};
}

raft::Expected<std::string> LectureDocument::contentFor(const QString& path) const {
    const QString folder = folderOfLecture(path);
    const QString own = QString::fromStdString(lecture_.folder);
    raft::Lecture written = lecture_;
    // A picture is named from the file's folder on, so that both can move together.
    for (raft::Example& example : written.examples) {
        if (!example.slide || example.slide->picture.empty() || folder.isEmpty())
            continue;
        const bool isFromFile =
            lecture_.source && example.origin &&
            lecture_.source->examples[*example.origin].example.slide->picture == example.slide->picture;
        const QString picture = pathOfPicture(example.slide->picture, lecture_.folder);
        if ((!isFromFile || folder != own) && QFile::exists(picture))
            example.slide->picture = QDir(folder).relativeFilePath(picture).toStdString();
    }
    return raft::writeLecture(written, [&](const raft::LessonPart& part) {
        return fileOfScenario(part, folder) == fileOfScenario(part, own);
    });
}

void LectureDocument::translate() {
    if (isChanged() || shipped_.isEmpty() || !path().isEmpty())
        return;
    lecture_ = lectureOfProgram(shipped_);
    emit translated();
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

void LectureDocument::replace(int position, raft::Example example, bool isWhatIf) {
    lecture_.examples[static_cast<std::size_t>(position)] = std::move(example);
    setChanged(isChanged() || !isWhatIf || shipped_.isEmpty() || !path().isEmpty());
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
