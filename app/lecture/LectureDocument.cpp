// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/LectureDocument.h"

#include "raftcore/files/LectureFile.h"
#include "raftcore/files/LessonFile.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

#include <QDir>

namespace raftarium {

LectureDocument::LectureDocument(const Document& run)
    : copy_(run.copy() + QStringLiteral(".md"))
    , lock_(copy_ + QStringLiteral(".lock")) {
    copyTimer_.setSingleShot(true);
    copyTimer_.setInterval(2 * Document::kCopyDelay);
    connect(&copyTimer_, &QTimer::timeout, this, &LectureDocument::writeCopy);
}

LectureDocument::~LectureDocument() { QFile::remove(copy_); }

bool LectureDocument::isFileReplaced() const { return !path().isEmpty() && known_.isReplacedAt(systemName(path())); }

static raft::Lecture plannedLecture(const QJsonObject& origin) {
    const std::vector<raft::Plan> plans = shippedPlans();
    const auto position = static_cast<std::size_t>(origin[u"plan"].toInt(-1));
    return position < plans.size() ? lectureOf(plans[position]) : raft::Lecture();
}

QStringList LectureDocument::open(const QJsonObject& origin) {
    if (const QString path = origin[u"file"].toString(); path.isEmpty()) {
        lecture_ = plannedLecture(origin);
    } else {
        const auto file = raft::openFile(systemName(path));
        if (!file)
            return {errorText(file.error())};
        const auto lessons = raft::readLessons(file->text);
        if (!lessons)
            return errorTexts(lessons.error());
        std::vector<raft::Error> problems;
        std::vector<raft::PlayedLesson> played;
        for (const raft::Lesson& lesson : *lessons)
            played.push_back(raft::play(lesson, scenariosFrom(QFileInfo(path).absolutePath()), problems));
        if (!problems.empty())
            return errorTexts(problems);
        lecture_ = raft::lectureOf(file->text, played);
        known_ = raft::KnownContent(file->text);
    }
    origin_ = origin;
    emit opened();
    setChanged(false);
    return {};
}

bool LectureDocument::recover() {
    const QString copy = Document::leftBehind(QStringLiteral("*.md")).value(0);
    if (copy.isEmpty() || !open({{QStringLiteral("file"), copy}}).isEmpty())
        return false;
    origin_ = {};
    setChanged(true);
    if (writeCopy())
        QFile::remove(copy);
    return true;
}

raft::Expected<void> LectureDocument::save(const QString& path) {
    return raft::writeLecture(lecture_).and_then([&](const std::string& text) {
        return raft::saveFile(systemName(path), text).map([&] {
            known_ = raft::KnownContent(text);
            origin_ = {{QStringLiteral("file"), QFileInfo(path).absoluteFilePath()}};
            setChanged(false);
        });
    });
}

void LectureDocument::translate() {
    if (isChanged_ || !origin_.contains(u"plan"))
        return;
    lecture_ = plannedLecture(origin_);
    emit changed();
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
        origin_.contains(u"plan") && example.title == at(position).title && example.notes == at(position).notes;
    lecture_.examples[static_cast<std::size_t>(position)] = std::move(example);
    setChanged(isChanged_ || !isTrial);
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

void LectureDocument::setChanged(bool isChanged) {
    isChanged_ = isChanged;
    if (isUnsaved()) {
        copyTimer_.start();
    } else {
        copyTimer_.stop();
        QFile::remove(copy_);
        lock_.unlock();
    }
    emit changed();
}

bool LectureDocument::writeCopy() {
    QDir().mkpath(QFileInfo(copy_).path());
    lock_.tryLock(0);
    const auto written = raft::writeLecture(lecture_).and_then(
        [this](const std::string& text) { return raft::saveFile(systemName(copy_), text); });
    if (!written)
        emit copyFailed(errorText(written.error()));
    return written.has_value();
}

} // namespace raftarium
