// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/LessonCommands.h"

#include "app/commands/KeptLesson.h"
#include "app/storage/Settings.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/system/Files.h"
#include "widgets/controls/MessageBox.h"
#include "widgets/controls/SaveDialog.h"
#include "widgets/export/Export.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"
#include "widgets/views/reasons/GlossaryTips.h"

#include <QFileInfo>
#include <QMenu>

#include <algorithm>
#include <utility>

namespace raftarium {

LessonCommands::LessonCommands(Workspace& work, FileCommands& files, Commands& commands, QWidget* window)
    : QObject(window)
    , session_(work.session)
    , lessons_(work.lessons)
    , files_(files)
    , document_(work.document)
    , draft_(work.draft)
    , commands_(commands)
    , window_(window)
    , kept_(Settings().openLesson()) {
    connect(&lessons_, &LessonPlayer::changed, this, &LessonCommands::remember);
    connect(&lessons_, &LessonPlayer::discardWanted, this, &LessonCommands::askToDiscard);
    connect(&lessons_, &LessonPlayer::keepingFailed, this, [this](const raft::Error& error) {
        files_.complain(tr("The result could not be saved."), {errorText(error)});
    });
    connect(&files, &FileCommands::lessonOpened, this, &LessonCommands::openFile);
    connect(&files, &FileCommands::recovered, this, [this](DocumentKind kind) {
        if (kind == DocumentKind::lesson)
            newEditor().showDraft();
    });
    connect(&lessons_, &LessonPlayer::opened, this, [this](bool isOpen) {
        if (!isOpen && editor_)
            editor_->show();
    });
}

void LessonCommands::askToDiscard(const QString& question, const std::function<void()>& proceed) {
    auto* box = makeMessageBox("discardQuestion", QMessageBox::Question, tr("Lesson"), question, window_);
    named("discardSolution", addAnswer(*box, tr("Start again"), QMessageBox::DestructiveRole, proceed));
    box->setDefaultButton(box->addButton(QMessageBox::Cancel));
    box->open();
}

void LessonCommands::adopt(LessonEditor* editor) {
    editor_ = editor;
    connect(editor_, &LessonEditor::tryWanted, this, &LessonCommands::tryOut);
}

void LessonCommands::takeEditorFrom(LessonCommands& other) {
    LessonEditor* editor = std::exchange(other.editor_, nullptr);
    if (!editor)
        return;
    const bool isShown = editor->isVisible();
    editor->setParent(window_, editor->windowFlags());
    adopt(editor);
    editor->setVisible(isShown);
}

/// Adds an entry that is enabled only while a lesson is open.
void LessonCommands::addWhileOpen(QMenu& menu, QAction* entry) {
    menu.addAction(entry);
    const auto refresh = [this, entry] { entry->setEnabled(lessons_.guide() != nullptr); };
    connect(&lessons_, &LessonPlayer::opened, entry, refresh);
    refresh();
}

void LessonCommands::fillWriting(QMenu& menu) {
    const QString group = tr("Lesson");
    menu.addAction(commands_.command(group, tr("New lesson from this run…"), {}, [this] { write(true); }));
    addWhileOpen(menu, commands_.command(group, tr("Edit the lesson…"), {}, [this] { write(false); }));
}

void LessonCommands::write(bool isNew) {
    // The author was trying the lesson out: return to the editor.
    if (editor_ && !isNew && editor_->isHidden())
        return editor_->show();
    if (editor_ && draft_.isWorthSaving())
        editor_->show();
    DocumentDialogs(draft_, editor_ ? editor_.data() : window_).confirmUnsaved([this, isNew] {
        const QString path = lessons_.source().key[u"file"].toString();
        LessonEditor& editor = newEditor();
        if (isNew || !lessons_.guide())
            editor.begin(document_.title());
        else if (!path.isEmpty() && draft_.open(path).isEmpty())
            editor.showDraft();
        else
            editor.edit(*lessons_.guide()->stop().lesson);
    });
}

LessonEditor& LessonCommands::newEditor() {
    if (editor_) {
        session_.disconnect(editor_);
        editor_->hide();
        editor_->deleteLater();
    }
    adopt(new LessonEditor(session_, draft_, window_));
    editor_->show();
    return *editor_;
}

/// Opens the lesson being written; the editor returns when the author leaves the lesson.
void LessonCommands::tryOut(const std::string& text) {
    files_.confirmUnsaved([this, text] {
        if (editor_)
            editor_->hide();
        openFile({}, text);
    });
}

void LessonCommands::saveResult() {
    const raft::Guide* guide = lessons_.guide();
    const QString name = guide != nullptr ? QString::fromStdString(guide->lesson().title) : QString();
    auto* dialog = makeSaveDialog(window_, tr("Save the result"), fileNameFor(name) + QStringLiteral(".raft"),
                                  tr("Raftarium runs (*.raft)"), QStringLiteral("raft"),
                                  [this](const QString& path) { saveResultTo(path); });
    dialog->open();
}

void LessonCommands::saveResultTo(const QString& path) {
    raft::Scenario run = raft::presentBranchOf(session_.timeline());
    run.title = lessons_.guide() != nullptr ? lessons_.guide()->lesson().title : std::string();
    run.bookmarks.push_back({"main", session_.events(), tr("The goal is reached").toStdString()});
    const QFileInfo file(path);
    // The dialog only confirmed the run's file name, so the picture needs an unused one.
    const QString picture =
        freePath(file.absolutePath() + QLatin1Char('/') + file.completeBaseName() + QStringLiteral(".png"));
    const auto text = raft::writeRecording(run);
    const auto saved = text ? raft::saveFile(systemName(path), *text) : std::unexpected(text.error());
    ExportSettings settings;
    settings.to = ExportPlace{session_.events(), 0};
    const auto drawn = saved ? exportTo(run, settings, picture, [](double /*share*/) { return true; })
                             : raft::Expected<QStringList>(std::unexpected(saved.error()));
    if (drawn)
        commands_.say(tr("Saved: %1 and %2").arg(file.fileName(), QFileInfo(picture).fileName()));
    else
        files_.complain(tr("The result could not be saved."), {errorText(drawn.error())});
}

void LessonCommands::fill(QMenu& menu) {
    const QString group = tr("Lesson");
    const auto add = [&](const QString& text, const QList<QKeySequence>& keys, void (LessonPlayer::*verb)()) {
        addWhileOpen(menu, commands_.command(group, text, keys, [this, verb] { (lessons_.*verb)(); }));
    };
    add(tr("Back to the lesson"), {Qt::CTRL | Qt::Key_L}, &LessonPlayer::comeBack);
    add(tr("Show the answer again, slowly"), {Qt::Key_G}, &LessonPlayer::showAgain);
    add(tr("Leave the lesson"), {}, &LessonPlayer::leave);
    menu.addAction(commands_.command(group, tr("Lesson on the last explained term"), {Qt::Key_F2}, [this] {
        if (lessonOfLastWord() != 0)
            open(lessonOfLastWord());
        else
            commands_.say(tr("Point at a Raft term first."));
    }));
    commands_.listKey(group, tr("Page Down  Page Up"), tr("Next, back"));
    commands_.listKey(group, tr("0 … 9"), tr("Answer: a choice, a server or a number"));
    commands_.listKey(group, tr("Enter"), tr("Show what happens"));
}

/// The number of the first question at these stops; 0 if there is none. The course numbers its questions in order.
static std::uint32_t firstQuestionOf(const std::vector<raft::LessonStop>& stops) {
    for (const raft::LessonStop& stop : stops) {
        const auto& asked = stop.lesson->lesson.parts[stop.part].steps[stop.step].questions;
        if (!asked.empty())
            return asked.front().number;
    }
    return 0;
}

void LessonCommands::openIntroduction() {
    files_.confirmUnsaved([this] { lessons_.begin(introduction()); });
}

void LessonCommands::open(std::uint32_t number) {
    openAt(number, static_cast<std::size_t>(Settings().lessonStep(number).value_or(0)));
}

void LessonCommands::openAt(std::uint32_t number, std::size_t step) {
    files_.confirmUnsaved([this, number, step] {
        lessons_.begin(courseLesson(number, {}), {step < lessonStops(number).size() ? step : 0});
    });
}

std::vector<std::uint32_t> LessonCommands::questionsToReview() const {
    if (lessons_.source().number == 0 || lessons_.source().again > 0)
        return {};
    std::vector<std::uint32_t> missed = Settings().missedQuestions();
    // Leave out questions of this lesson and later ones: their topics are still to come.
    std::erase_if(missed, [first = firstQuestionOf(lessons_.guide()->stops())](std::uint32_t question) {
        return question >= first;
    });
    missed.resize(std::min(missed.size(), kMostAgain));
    return missed;
}

void LessonCommands::review() { lessons_.begin(courseLesson(lessons_.source().number, questionsToReview())); }

void LessonCommands::openFile(const QString& path, const std::string& text) {
    std::vector<raft::Error> problems;
    LessonSource lesson = lessonInFile(path, text, problems);
    if (!lesson.stops) {
        files_.complain(tr("The lesson %1 cannot be opened.").arg(QFileInfo(path).fileName()), errorTexts(problems));
        return;
    }
    lessons_.begin(std::move(lesson));
}

void LessonCommands::openFollowing() {
    if (const auto lesson = following())
        open(lesson->number);
    else
        commands_.say(tr("This is the end. Ctrl+G shows all lessons."));
}

bool LessonCommands::resume() { return openKept(Settings().openLesson(), lessons_); }

std::optional<raft::Lesson> LessonCommands::following() const {
    const std::vector<raft::Lesson> course = shippedLessons();
    auto place = std::find_if(course.begin(), course.end(), [this](const raft::Lesson& each) {
        return lessons_.source().number != 0 && each.number == lessons_.source().number;
    });
    return place == course.end() || ++place == course.end() ? std::nullopt : std::optional(*place);
}

QString LessonCommands::followingTitle() const {
    const auto lesson = following();
    return lesson ? QString::fromStdString(lesson->title) : QString();
}

/// Saves the open lesson for the next start, the step reached, and which questions were answered wrong.
void LessonCommands::remember() {
    if (QByteArray kept = keptLesson(lessons_); kept != kept_) {
        Settings().openLesson.set(kept);
        kept_ = std::move(kept);
    }
    const std::uint32_t number = lessons_.source().number;
    const std::size_t again = lessons_.source().again;
    if (number == 0)
        return;
    const raft::Guide& guide = *lessons_.guide();
    Settings settings;
    if (guide.isPassed())
        settings.setLessonFinished(number);
    // A finished lesson reopens at its beginning.
    const int own = guide.isPassed() ? 0 : static_cast<int>(guide.at()) - static_cast<int>(again);
    if (own >= 0 && settings.lessonStep(number) != own)
        settings.setLessonStep(number, own);
    if (guide.phase() != raft::Guide::Phase::explains)
        return;
    const std::vector<std::uint32_t> before = settings.missedQuestions();
    std::vector<std::uint32_t> missed = before;
    for (const raft::Explained& each : guide.explained()) {
        std::erase(missed, each.question->number);
        if (!each.isRight)
            missed.push_back(each.question->number);
    }
    if (missed != before)
        settings.setMissedQuestions(missed);
}

} // namespace raftarium
