// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/StepEditor.h"

#include "raftcore/lesson/LectureEdits.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Keyboard.h"
#include "widgets/controls/Setup.h"
#include "widgets/lessons/LectureNotices.h"
#include "widgets/lessons/QuestionForm.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QImageReader>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScopedValueRollback>

namespace raftarium {

static QPlainTextEdit* makeStepField(const char* name) {
    constexpr int kLeastHeight = 34;
    auto* field = named(name, new QPlainTextEdit);
    field->setTabChangesFocus(true);
    field->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    field->setMinimumHeight(kLeastHeight);
    return field;
}

static void setPurpose(QPlainTextEdit& field, const QString& purpose) {
    field.setPlaceholderText(purpose);
    field.setAccessibleName(purpose);
}

StepEditor::StepEditor(LecturePlayer& player)
    : player_(player)
    , lecture_(player.document())
    , list_(named("steps", new QListWidget))
    , hint_(styled("quiet", makeParagraph("stepHint")))
    , caption_(makeStepField("stepCaption"))
    , notes_(makeStepField("exampleNotes")) {
    list_->setAccessibleName(tr("Steps"));
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    list_->setMinimumHeight(caption_->minimumHeight());
    setPurpose(*notes_, tr("Your notes; the class does not see them"));
    auto* column = makeColumn(this, {}, 4);
    column->addWidget(list_, 2);
    column->addWidget(hint_);
    column->addWidget(caption_, 1);
    column->addWidget(notes_, 1);
    column->addLayout(makeButtons());
    QAction* removing = list_->addAction(tr("Remove"), remove_, &QPushButton::click);
    removing->setShortcuts(keysFor(Qt::Key_Delete));
    removing->setShortcutContext(Qt::WidgetShortcut);

    connect(list_, &QListWidget::currentRowChanged, this, &StepEditor::chooseRow);
    connect(list_, &QListWidget::itemDoubleClicked, editQuestion_, &QPushButton::click);
    for (const QPlainTextEdit* field : {caption_, notes_})
        connect(field, &QPlainTextEdit::textChanged, this, &StepEditor::takeTexts);
    connect(&player_, &LecturePlayer::changed, this, &StepEditor::refresh);
    connect(&player_, &LecturePlayer::screenChanged, this, &StepEditor::refresh);
    connect(&player_.session(), &Session::momentStays, this, [this] {
        if (player_.isWhatIf())
            showTexts();
    });
    refresh();
}

QLayout* StepEditor::makeButtons() {
    auto* row = new FlowLayout(4);
    const auto add = [this, row](const char* name, const QString& text, const std::function<void()>& act) {
        auto* button = named(name, new QPushButton(text));
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QPushButton::clicked, this, act);
        row->addWidget(button);
        return button;
    };
    showNotes_ = add("showHiddenNotes", tr("Show your notes"), [this] { player_.setHidesNotes(false); });
    addStep_ = add("addStep", tr("Add step"), [this] { addStep(); });
    addQuestion_ = add("addLectureQuestion", tr("Add question…"), [this] { askQuestion(true); });
    editQuestion_ = add("editQuestion", tr("Edit question…"), [this] { askQuestion(false); });
    remove_ = add("removeStep", tr("Remove"), [this] { player_.editor()->remove(raft::Screen(*player_.screen())); });
    keepEnding_ = add("keepEnding", tr("Keep as an ending"), [this] { player_.editor()->keepAsEnding(); });
    keepExample_ = add("keepExample", tr("Keep as an example"), [this] { emit whatIfWanted(); });
    keepRun_ = add("keepChangedRun", tr("Keep this run"), [this] { player_.editor()->keepChangedRun(); });
    picture_ = add("choosePicture", tr("Choose a picture…"), [this] { askPicture(); });
    noPicture_ = add("removePicture", tr("Remove the picture"), [this] { setPicture({}); });
    return row;
}

void StepEditor::refresh() {
    fillList();
    showTexts();
    showButtons();
    showHint();
}

/// One line of the list.
static QString wordsOfScreen(const raft::Screens& screens, const raft::Screen& screen) {
    std::string words = screen.caption;
    if (screen.kind == raft::Screen::Kind::answer)
        return StepEditor::tr("Answer: %1")
            .arg(QString::fromStdString(
                raft::withoutMarkup(scene::answerText(screens.questionOf(screen), screens.answerOf(screen))[1].text)));
    if (screen.hasQuestion())
        return StepEditor::tr("Question: %1")
            .arg(QString::fromStdString(raft::withoutMarkup(screens.questionOf(screen).text)));
    if (screen.hasStep())
        words = raft::captionOf(screens.stepOf(screen));
    if (words.empty())
        return screen.moment.events == 0 ? StepEditor::tr("The start") : StepEditor::tr("A step without a caption");
    return QString::fromStdString(words).simplified();
}

/// The screens, and then the what-ifs. Each row has its branch.
void StepEditor::fillList() {
    const QSignalBlocker quiet(list_);
    const raft::Timeline& timeline = player_.session().timeline();
    const raft::Screens& screens = player_.screens();
    int rows = 0;
    // The rows are used again, since a click may still hold one.
    const auto put = [this, &rows](const QString& text, raft::BranchId branch) {
        QListWidgetItem* item = rows < list_->count() ? list_->item(rows) : new QListWidgetItem(list_);
        item->setText(text);
        item->setData(Qt::UserRole, branch);
        return rows++;
    };
    for (const raft::Screen& each : screens.all) {
        const QString words =
            (screens.problemOf(each).empty() ? QString() : QStringLiteral("⚠ ")) + wordsOfScreen(screens, each);
        put(each.moment.branch == raft::kMainBranch ? words : tr("Other ending: %1").arg(words), each.moment.branch);
    }
    int current = player_.screen() ? static_cast<int>(player_.at()) : -1;
    for (const raft::BranchInfo& branch : timeline.tree().branches()) {
        if (screens.all.empty() || !player_.editor() || player_.editor()->presents(branch.id))
            continue;
        const int row = put(tr("What-if: %1").arg(QString::fromStdString(branch.name)), branch.id);
        current = branch.id == timeline.branch() ? row : current;
    }
    while (list_->count() > rows)
        delete list_->takeItem(rows);
    list_->setCurrentRow(current);
    list_->setVisible(player_.editor() != nullptr && rows > 0);
}

void StepEditor::chooseRow(int row) {
    if (row >= std::ssize(player_.screens().all))
        player_.goToEndOf(list_->item(row)->data(Qt::UserRole).toUInt());
    else if (row >= 0)
        player_.goTo(static_cast<std::size_t>(row));
}

const raft::Bookmark* StepEditor::bookmarkHere() const {
    const raft::Timeline& timeline = player_.session().timeline();
    const raft::Bookmark* last = player_.isWhatIf() ? timeline.tree().bookmarkAt(timeline.moment()) : nullptr;
    return last && last->events == timeline.moment().events && last->branch == timeline.branch() ? last : nullptr;
}

bool StepEditor::editsExampleNotes() const {
    const raft::Screen* screen = player_.screen();
    return screen && player_.at() == 0 && screen->notes.empty();
}

void StepEditor::showTexts() {
    if (isTyping_)
        return;
    const raft::Example* example = player_.screens().all.empty() || player_.isAtTitle() ? nullptr : player_.shown();
    const raft::Screen* screen = example ? player_.screen() : nullptr;
    const bool isText = screen && screen->kind == raft::Screen::Kind::text;
    std::string caption = screen ? screen->caption : std::string();
    std::string notes = screen ? screen->notes : std::string();
    if (isText)
        caption = raft::linesOf(screen->slide);
    else if (screen && screen->hasStep())
        caption = raft::captionOf(player_.screens(), *screen);
    else if (const raft::Bookmark* own = bookmarkHere())
        std::tie(caption, notes) = std::tie(own->caption, own->notes);
    if (example && editsExampleNotes())
        notes = example->notes;
    for (const auto& [field, text] : {std::pair(caption_, caption), std::pair(notes_, notes)}) {
        const QSignalBlocker quiet(field);
        // Setting the same text would move the cursor of whoever is typing it.
        if (field->toPlainText() != QString::fromStdString(text))
            field->setPlainText(QString::fromStdString(text));
        field->setEnabled(example && (player_.editor() || isText));
    }
    notes_->setVisible(!player_.hidesNotes());
    // The paragraphs above an example's steps are written in its file.
    caption_->setReadOnly(isText && !example->slide);
    setPurpose(*caption_, isText   ? tr("The points of the slide, one on each line")
                          : screen ? tr("The caption; the class reads it")
                                   : tr("Type a caption to make this moment a step"));
}

void StepEditor::showButtons() {
    const raft::Screen* screen = player_.screen();
    const raft::Example* example = player_.screens().all.empty() || player_.isAtTitle() ? nullptr : player_.shown();
    const bool isRun = example && player_.editor() && !player_.isWhatIf();
    const bool isMain = player_.session().timeline().branch() == raft::kMainBranch;
    const bool isStep = screen && screen->kind != raft::Screen::Kind::text;
    const auto offer = [](QPushButton* button, bool isOffered) {
        button->setVisible(isOffered);
        button->setEnabled(isOffered);
    };
    offer(showNotes_, player_.hidesNotes());
    offer(addStep_, isRun);
    addStep_->setEnabled(isRun && !screen);
    offer(addQuestion_, isRun && isMain && (!screen || (isStep && !screen->hasQuestion())));
    offer(editQuestion_, isRun && screen && screen->hasQuestion());
    offer(remove_, isRun && isStep && (screen->hasStep() || !screen->caption.empty()));
    offer(keepEnding_, example && player_.editor() && player_.isWhatIf());
    offer(keepExample_, example && (player_.isWhatIf() || !isMain));
    offer(picture_, example && example->slide && screen);
    offer(noPicture_, example && example->slide && screen && !example->slide->pictures.empty());
    offer(keepRun_, isRun && !example->problem.empty());
}

static QString hintFor(const TextSlidePainter& slide) {
    if (slide.pictures().size() < slide.slide().pictures.size())
        return StepEditor::tr("A picture cannot be read, so it is left out.");
    return isTooSmall(slide) ? StepEditor::tr("The letters are too small for a class. Make two slides of it.")
                             : QString();
}

void StepEditor::showHint() {
    const raft::Screen* screen = player_.screen();
    const auto asSentence = [](const raft::Text& problem) {
        QString text = sayText(problem);
        text[0] = text[0].toUpper();
        return QStringLiteral("⚠ ") + withFullStop(text);
    };
    QString hint;
    if (!player_.shown())
        hint = tr("The stage shows a run that is not in the lecture. Click an example to edit it.");
    else if (player_.isWhatIf() && !player_.editor())
        hint = tr("This what-if is saved only if you keep it as an example.");
    else if (player_.isWhatIf())
        hint = tr("This is a what-if: it is saved, but not presented or handed out.");
    else if (screen && !player_.screens().problemOf(*screen).empty())
        hint = asSentence(player_.screens().problemOf(*screen)) + u' ' + tr("The class will not see this.");
    else if (!player_.shown()->problem.empty())
        hint = asSentence(player_.shown()->problem) + u' ' + tr("Are its captions still true?");
    else if (const auto slide = player_.slide())
        hint = hintFor(*slide);
    hint_->setText(hint);
    hint_->setVisible(!hint.isEmpty());
}

void StepEditor::takeTexts() {
    const QScopedValueRollback<bool> typing(isTyping_, true);
    const std::string caption = caption_->toPlainText().toStdString();
    std::string notes = notes_->toPlainText().toStdString();
    const std::optional<raft::Screen> screen = player_.screen() ? std::optional(*player_.screen()) : std::nullopt;
    if (editsExampleNotes()) {
        raft::Example example = *player_.shown();
        example.notes = std::exchange(notes, {});
        if (example.slide)
            raft::setLines(*example.slide, caption);
        if (example != *player_.shown())
            lecture_.replace(player_.position(), std::move(example));
        if (screen->kind == raft::Screen::Kind::text || sender() == notes_)
            return;
    }
    if (screen)
        player_.editor()->setStep(player_.screens(), *screen, caption, notes);
    else
        player_.editor()->setStep(caption, notes);
}

void StepEditor::addStep() {
    player_.editor()->setStep(tr("What can be seen at this moment").toStdString(), {});
    caption_->setFocus();
    caption_->selectAll();
}

void StepEditor::askQuestion(bool isNew) {
    const raft::Screens& screens = player_.screens();
    const auto edited = isNew ? std::nullopt : std::optional(*player_.screen());
    const raft::EventIndex now = edited ? screens.answerOf(*edited).asked : player_.session().events();
    auto* dialog = named("questionDialog", new QDialog(window()));
    dialog->setWindowTitle(tr("A question for the class"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    auto* form = new QuestionForm(false);
    form->setServers(player_.session().cluster());
    const auto later = std::ranges::find_if(screens.all, [now](const raft::Screen& each) {
        return each.moment.branch == raft::kMainBranch && each.moment.events > now &&
               each.kind != raft::Screen::Kind::answer;
    });
    if (later != screens.all.end())
        form->offerNextStep(later->moment.events);
    if (edited)
        form->edit(screens.questionOf(*edited), screens.answerOf(*edited));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    addWidgets(
        *new QVBoxLayout(dialog),
        {makeParagraph("questionAbout", tr("The class is asked at the moment on the stage. The run gives the answer.")),
         form, buttons});
    const auto run = std::make_shared<raft::Timeline>(raft::timelineOf(player_.shown()->run));
    run->seek(now, Session::kLookAhead);
    // The editor goes with its example, and the dialog with it.
    ExampleEditor* editor = player_.editor();
    connect(editor, &QObject::destroyed, dialog, &QDialog::reject);
    const auto put = [form, run, now, edited, editor, buttons](bool isTrial) {
        const auto question = form->ask(*run, now);
        const QString problem =
            question ? editor->putQuestion(*question, edited ? &*edited : nullptr, isTrial) : QString();
        if (!problem.isEmpty())
            form->setProblem(problem);
        buttons->button(QDialogButtonBox::Ok)->setEnabled(question && problem.isEmpty());
    };
    connect(form, &QuestionForm::changed, editor, [put] { put(true); });
    connect(dialog, &QDialog::accepted, editor, [put] { put(false); });
    connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    put(true);
    dialog->resize(std::min(2 * dialog->sizeHint().width(), window()->width() / 2), dialog->sizeHint().height());
    dialog->open();
}

void StepEditor::askPicture() {
    QStringList patterns;
    for (const QByteArray& format : QImageReader::supportedImageFormats())
        patterns += QStringLiteral("*.") + QString::fromLatin1(format);
    auto* dialog =
        new QFileDialog(window(), tr("A picture for the slide"), QString::fromStdString(lecture_.lecture().folder),
                        tr("Pictures (%1)").arg(patterns.join(u' ')));
    dialog->setFileMode(QFileDialog::ExistingFile);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QFileDialog::fileSelected, this, &StepEditor::setPicture);
    dialog->open();
}

void StepEditor::setPicture(const QString& path) {
    if (!player_.shown() || !player_.shown()->slide || player_.isAtTitle())
        return;
    raft::Example example = *player_.shown();
    // The buttons are for the last picture; a slide with several is written in its file.
    std::vector<std::string>& pictures = example.slide->pictures;
    if (!pictures.empty())
        pictures.pop_back();
    if (!path.isEmpty())
        pictures.push_back(path.toStdString());
    lecture_.replace(player_.position(), std::move(example));
}

} // namespace raftarium
