// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/LectureDocument.h"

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

static std::string bytesOfLecture(const QString& path) { return raft::loadFile(systemName(path)).value_or(""); }

/// Steps that do not fit their run are only marked, so that their author can mend them here.
static tl::expected<raft::Lecture, QStringList> lectureIn(const std::string& text, const QString& path) {
    const auto read = raft::readLessonFile(text);
    if (!read)
        return tl::unexpected(errorTexts(read.error()));
    std::vector<raft::Error> problems;
    std::vector<raft::PlayedLesson> played;
    QStringList errors;
    for (const raft::Lesson& lesson : read->lessons) {
        played.push_back(raft::play(lesson, scenariosFrom(folderOfLecture(path)), problems));
        for (const raft::PlayedPart& part : played.back().parts) {
            if (part.state == raft::PlayedPart::State::unplayable)
                errors += errorTexts(part.problems);
        }
    }
    if (!errors.isEmpty())
        return tl::unexpected(errors);
    raft::Lecture lecture = raft::lectureOf(text, played);
    lecture.folder = folderOfLecture(path).toStdString();
    return lecture;
}

LectureDocument::LectureDocument() : FileDocument(DocumentKind::lecture) {
    connect(this, &FileDocument::saved, this, [this](const QString& path) { base_ = bytesOfLecture(path); });
}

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
    auto read = lectureIn(file->text, path);
    if (!read)
        return read.error();
    lecture_ = std::move(*read);
    base_ = bytesOfLecture(path);
    shipped_ = {};
    emit opened();
    setFile(file->isOwn ? path : QString(), file->text);
    return {};
}

QStringList LectureDocument::readAgain() {
    emit changesWanted();
    const QString own = path();
    const auto file = raft::openFile(systemName(own));
    if (!file)
        return {errorText(file.error())};
    raft::Expected<std::string> text = file->text;
    const bool isMerged = isChanged();
    // After a crash, the file can have changed before it was read.
    if (isMerged && !wasInFile(base_))
        return {tr("The version from which your changes were made is no longer known.")};
    if (isMerged) {
        raft::LectureTarget target = targetAt(own);
        target.takenNumbers = raft::newQuestionNumbers(base_, file->text);
        text = raft::writeLecture(lecture_, target).and_then([&](const std::string& ours) {
            return raft::mergeLectures(base_, ours, file->text);
        });
    }
    auto read = text ? lectureIn(*text, own) : tl::unexpected(QStringList(errorText(text.error())));
    if (!read)
        return read.error();
    emit rereading();
    lecture_ = std::move(*read);
    base_ = file->text;
    emit opened();
    setFile(file->isOwn ? own : QString(), base_);
    setChanged(isMerged);
    emit reread();
    return {};
}

raft::LectureTarget LectureDocument::targetAt(const QString& path) const {
    const QString folder = folderOfLecture(path);
    const QString own = QString::fromStdString(lecture_.folder);
    const auto isFound = [=](const raft::LessonPart& part) {
        return fileOfScenario(part, folder) == fileOfScenario(part, own);
    };
    // A picture is named from the file's folder on, so that both can move together.
    const auto pathOf = [=, this](const std::string& picture) {
        const bool isFromFile = lecture_.source && std::ranges::count(lecture_.source->file.pictures, picture,
                                                                      &raft::PictureLine::path) > 0;
        const QString file = pathOfPicture(picture, lecture_.folder);
        const bool stays = folder.isEmpty() || (isFromFile && folder == own) || !QFile::exists(file);
        return stays ? picture : QDir(folder).relativeFilePath(file).toStdString();
    };
    return {isFound, pathOf};
}

raft::Expected<std::string> LectureDocument::contentFor(const QString& path) const {
    return raft::writeLecture(lecture_, targetAt(path));
}

void LectureDocument::confirm() {
    lecture_.isConfirmed = true;
    setChanged(true);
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
