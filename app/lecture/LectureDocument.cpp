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

namespace {

class LectureCommand : public QUndoCommand {
public:
    LectureCommand(ExampleEdit edit, std::function<void()> undo, std::function<void()> redo)
        : edit_(std::move(edit))
        , undo_(std::move(undo))
        , redo_(std::move(redo)) {
        // Qt would end the text at a line break.
        setText(edit_.what.simplified());
    }

    [[nodiscard]] const ExampleEdit& edit() const { return edit_; }
    void undo() override { undo_(); }
    void redo() override { redo_(); }
    [[nodiscard]] int id() const override { return edit_.field.isEmpty() ? -1 : 0; }
    bool mergeWith(const QUndoCommand* command) override {
        const auto& next = *static_cast<const LectureCommand*>(command);
        if (next.edit_.field != edit_.field || next.edit_.before.position != edit_.after.position ||
            next.edit_.before.events != edit_.after.events)
            return false;
        redo_ = next.redo_;
        edit_.after = next.edit_.after;
        edit_.isWhatIf = edit_.isWhatIf && next.edit_.isWhatIf;
        setText(next.text());
        return true;
    }

private:
    ExampleEdit edit_;
    std::function<void()> undo_;
    std::function<void()> redo_;
};

} // namespace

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
static std::expected<raft::Lecture, QStringList> lectureIn(const std::string& text, const QString& path) {
    const auto read = raft::readLessonFile(text);
    if (!read)
        return std::unexpected(errorTexts(read.error()));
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
        return std::unexpected(errors);
    raft::Lecture lecture = raft::lectureOf(text, played);
    lecture.folder = folderOfLecture(path).toStdString();
    return lecture;
}

LectureDocument::LectureDocument() : FileDocument(DocumentKind::lecture) {
    // Each edit holds two copies of its example.
    constexpr int kMostEdits = 500;
    stack_.setUndoLimit(kMostEdits);
    connect(this, &FileDocument::saved, this, [this](const QString& path) {
        base_ = bytesOfLecture(path);
        stack_.setClean();
    });
}

void LectureDocument::take(raft::Lecture lecture) {
    lecture_ = std::move(lecture);
    stack_.clear();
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
    take(lectureOfProgram(origin));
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
    take(std::move(*read));
    base_ = baseOf(copy);
    if (base_.empty())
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
    // The copy of an older version does not say what the file held before the crash.
    if (isMerged && !wasInFile(base_))
        return {tr("The version from which your changes were made is no longer known.")};
    if (isMerged) {
        raft::LectureTarget target = targetAt(own);
        target.takenNumbers = raft::newQuestionNumbers(base_, file->text);
        text = raft::writeLecture(lecture_, target).and_then([&](const std::string& ours) {
            return raft::mergeLectures(base_, ours, file->text);
        });
    }
    auto read = text ? lectureIn(*text, own) : std::unexpected(QStringList(errorText(text.error())));
    if (!read)
        return read.error();
    emit rereading();
    take(std::move(*read));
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
    const auto set = [this](bool isConfirmed) { return [this, isConfirmed] { lecture_.isConfirmed = isConfirmed; }; };
    push({tr("confirming the notice")}, set(lecture_.isConfirmed), set(true));
}

void LectureDocument::translate() {
    if (isChanged() || shipped_.isEmpty() || !path().isEmpty())
        return;
    take(lectureOfProgram(shipped_));
    emit translated();
    emit stateChanged();
}

void LectureDocument::push(ExampleEdit edit, std::function<void()> undo, std::function<void()> redo) {
    // After a crash or a merge, no undo leads to what the file holds.
    if (isChanged() && stack_.isClean())
        stack_.resetClean();
    edit.isWhatIf = edit.isWhatIf && !shipped_.isEmpty() && path().isEmpty();
    const bool staysClean = edit.isWhatIf && !isChanged();
    stack_.push(new LectureCommand(std::move(edit), std::move(undo), std::move(redo)));
    if (staysClean)
        stack_.setClean();
    followStack();
}

static const ExampleEdit& editAt(const QUndoStack& stack, int position) {
    return static_cast<const LectureCommand*>(stack.command(position))->edit();
}

void LectureDocument::followStack() {
    bool differs = stack_.cleanIndex() < 0;
    const auto [first, end] = std::minmax({stack_.cleanIndex(), stack_.index()});
    for (int position = first; position < end && !differs; ++position)
        differs = !editAt(stack_, position).isWhatIf;
    setChanged(differs);
}

PlaceInLecture LectureDocument::undo() {
    PlaceInLecture place = editAt(stack_, stack_.index() - 1).before;
    stack_.undo();
    followStack();
    return place;
}

PlaceInLecture LectureDocument::redo() {
    PlaceInLecture place = editAt(stack_, stack_.index()).after;
    stack_.redo();
    followStack();
    return place;
}

void LectureDocument::setTitle(const QString& title) {
    const auto set = [this](std::string words) { return [this, words = std::move(words)] { lecture_.title = words; }; };
    push({tr("changing the title"), QStringLiteral("title")}, set(lecture_.title), set(title.toStdString()));
}

std::function<void()> LectureDocument::inserting(int position, raft::Example example) {
    return [this, position, example = std::move(example)] {
        lecture_.examples.insert(lecture_.examples.begin() + position, example);
        emit moved(-1, position);
    };
}

std::function<void()> LectureDocument::removing(int position) {
    return [this, position] {
        lecture_.examples.erase(lecture_.examples.begin() + position);
        emit moved(position, -1);
    };
}

void LectureDocument::insert(int position, raft::Example example) {
    if (!example.slide && example.lesson.parts.empty()) {
        example = raft::withStepsOfCaptions(std::move(example));
        // The column for the other captions should not stand empty.
        if (std::vector<raft::LessonStep>& steps = example.part().steps; steps.size() > 1 && steps.front().text.empty())
            steps.front().text = pictureWords().say(QT_TRANSLATE_NOOP("text", "This is how the cluster starts."));
    }
    const bool isFirst = count() == 0 && !stack_.canUndo();
    if (lecture_.title.empty())
        lecture_.title = tr("A lecture on Raft").toStdString();
    push({tr("adding an example"), {}, {std::max(0, position - 1)}, {position}}, removing(position),
         inserting(position, std::move(example)));
    // The lecture begins with this, and may have the only copy of its run.
    if (isFirst) {
        stack_.clear();
        stack_.resetClean();
        followStack();
    }
}

void LectureDocument::replace(int position, raft::Example example, ExampleEdit edit) {
    if (example == at(position))
        return;
    const auto set = [this, position](raft::Example state) {
        return [this, position, state = std::move(state)] {
            lecture_.examples[static_cast<std::size_t>(position)] = state;
        };
    };
    edit.before.position = edit.after.position = position;
    push(std::move(edit), set(at(position)), set(std::move(example)));
}

void LectureDocument::remove(int position) {
    push({tr("removing an example"), {}, {position}, {position}}, inserting(position, at(position)),
         removing(position));
}

void LectureDocument::move(int from, int to) {
    const auto moving = [this](int one, int other) {
        return [this, one, other] {
            raft::Example example = at(one);
            lecture_.examples.erase(lecture_.examples.begin() + one);
            lecture_.examples.insert(lecture_.examples.begin() + other, std::move(example));
            emit moved(one, other);
        };
    };
    if (from != to)
        push({tr("moving an example"), {}, {from}, {to}}, moving(to, from), moving(from, to));
}

} // namespace raftarium
