// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/StepEditor.h"

#include "raftcore/lesson/LectureEdits.h"
#include "widgets/controls/FlowLayout.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/lessons/LectureNotices.h"
#include "widgets/lessons/QuestionForm.h"
#include "widgets/scene/frame/Pointing.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QImageReader>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScopedValueRollback>

namespace raftarium {

void leaveUndoToWindow(QWidget& field) {
    new EventHandler(field, field, QEvent::ShortcutOverride, [](QEvent& event) {
        const auto& key = static_cast<QKeyEvent&>(event);
        return key.matches(QKeySequence::Undo) || key.matches(QKeySequence::Redo);
    });
}

/// Puts ** around the selection or the word at the cursor, or takes it away.
static void toggleBold(QPlainTextEdit& field) {
    QTextCursor cursor = field.textCursor();
    if (!cursor.hasSelection())
        cursor.select(QTextCursor::WordUnderCursor);
    const QString text = field.toPlainText();
    const QString marker = QStringLiteral("**");
    int begin = cursor.selectionStart();
    int end = cursor.selectionEnd();
    const auto isOutside = [](QChar sign) { return sign.isSpace() || sign == u'*'; };
    while (begin < end && isOutside(text[begin]))
        ++begin;
    while (begin < end && isOutside(text[end - 1]))
        --end;
    if (begin == end)
        return;
    const bool isBold = text.left(begin).endsWith(marker) && text.mid(end).startsWith(marker);
    const QString words = text.mid(begin, end - begin);
    cursor.setPosition(isBold ? begin - 2 : begin);
    cursor.setPosition(isBold ? end + 2 : end, QTextCursor::KeepAnchor);
    cursor.insertText(isBold ? words : marker + words + marker);
}

static void takeBoldKey(QPlainTextEdit& field) {
    const auto isBoldKey = [](const QKeyEvent& key) { return key.keyCombination() == (Qt::CTRL | Qt::Key_B); };
    claimKeys(field, isBoldKey);
    new EventHandler(field, field, QEvent::KeyPress, [&field, isBoldKey](QEvent& event) {
        const bool isTaken = isBoldKey(static_cast<QKeyEvent&>(event)) && !field.isReadOnly();
        if (isTaken)
            toggleBold(field);
        return isTaken;
    });
}

static QPlainTextEdit* makeStepField(const char* name) {
    constexpr int kLeastHeight = 34;
    auto* field = named(name, new QPlainTextEdit);
    field->setTabChangesFocus(true);
    field->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    field->setMinimumHeight(kLeastHeight);
    field->setUndoRedoEnabled(false);
    leaveUndoToWindow(*field);
    return field;
}

static void setPurpose(QPlainTextEdit& field, const QString& purpose) {
    field.setPlaceholderText(purpose);
    field.setAccessibleName(purpose);
}

StepEditor::StepEditor(LecturePlayer& player, const LectureOutline& outline)
    : player_(player)
    , lecture_(player.document())
    , outline_(outline)
    , hint_(styled("quiet", makeParagraph("stepHint")))
    , caption_(makeStepField("stepCaption"))
    , notes_(makeStepField("exampleNotes")) {
    auto* column = makeColumn(this, {}, 4);
    column->addWidget(hint_);
    column->addWidget(caption_, 1);
    column->addWidget(notes_, 1);
    column->addLayout(makeButtons());
    takeBoldKey(*caption_);
    // A warning and a second row of buttons take their room from the outline.
    for (const QEvent::Type type : {QEvent::LayoutRequest, QEvent::Resize}) {
        new EventHandler(*this, *this, type, [this, column](QEvent& /*event*/) {
            setMinimumHeight(std::max(0, column->minimumHeightForWidth(width())));
            return false;
        });
    }

    connect(&outline, &LectureOutline::choiceChanged, this, &StepEditor::refresh);
    connect(&outline, &QListWidget::itemDoubleClicked, editQuestion_, &QPushButton::click);
    for (const QPlainTextEdit* field : {caption_, notes_})
        connect(field, &QPlainTextEdit::textChanged, this, &StepEditor::takeTexts);
    connect(&player_.view(), &ViewState::selectionChanged, this, &StepEditor::showButtons);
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
    point_ = add("pointAtSelection", {}, [this] { togglePointing(); });
    keepEnding_ = add("keepEnding", tr("Keep as an ending"), [this] { player_.editor()->keepAsEnding(); });
    keepExample_ = add("keepExample", tr("Keep as an example"), [this] { emit whatIfWanted(); });
    keepRun_ = add("keepChangedRun", tr("Keep this run"), [this] { player_.editor()->keepChangedRun(); });
    editLogs_ = add("editLogs", tr("Edit the logs…"), [this] { emit logsWanted(); });
    addShown_ = add("addShownRun", tr("Add this run"), [this] { emit whatIfWanted(); });
    picture_ = add("choosePicture", tr("Choose a picture…"), [this] { askPicture(); });
    noPicture_ = add("removePicture", tr("Remove the picture"), [this] { setPicture({}); });
    return row;
}

void StepEditor::refresh() {
    showTexts();
    showButtons();
    showHint();
}

const raft::Bookmark* StepEditor::bookmarkHere() const {
    const raft::Timeline& timeline = player_.session().timeline();
    const raft::Bookmark* last = player_.isWhatIf() ? timeline.tree().bookmarkAt(timeline.moment()) : nullptr;
    return last && last->events == timeline.moment().events && last->branch == timeline.branch() ? last : nullptr;
}

bool StepEditor::editsExampleNotes() const {
    const raft::Screen* screen = player_.screen();
    return screen && (outline_.isOnExample() || screen->kind == raft::Screen::Kind::text);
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
    setPurpose(*notes_, editsExampleNotes() && !(example && example->slide)
                            ? tr("Your notes for the whole example; the class does not see them")
                            : tr("Your notes; the class does not see them"));
    caption_->setVisible(isText || !editsExampleNotes());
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
    offer(addStep_, isRun && !screen);
    offer(addQuestion_, isRun && isMain && (!screen || (isStep && !screen->hasQuestion())));
    offer(editQuestion_, isRun && screen && screen->hasQuestion());
    offer(remove_, isRun && isStep && !outline_.isOnExample() && example->hasTexts());
    const auto hasLog = [](const raft::StartingServer& each) { return !each.log.empty(); };
    offer(editLogs_, isRun && std::ranges::any_of(example->run.cluster.servers, hasLog));
    offer(addShown_, !player_.shown());
    const std::optional<raft::Highlight> thing = selectedThing();
    const bool isPointedAt =
        thing && screen && std::ranges::count(player_.screens().stepOf(*screen).highlights, *thing) > 0;
    point_->setText(isPointedAt ? tr("Remove the highlight") : tr("Highlight for the class"));
    offer(point_, thing.has_value());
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
        return QStringLiteral("⚠ ") + (problem.next.empty() ? withFullStop(text) : text);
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

/// In rows, a selected server shows its indexes, and a selected message lies over a log. A caption that is written
/// meanwhile is about that picture, so its step keeps it.
static std::vector<raft::Highlight> openedBySelection(LecturePlayer& player) {
    using Kind = raft::Highlight::Kind;
    const std::optional<scene::Id> selected = player.view().selected();
    const auto thing = selected ? scene::highlightOf(*selected, player.session().cluster()) : std::nullopt;
    if (!thing || !player.view().options().hasRows())
        return {};
    if (thing->kind == Kind::server)
        return {*thing, scene::valuesHighlight()};
    return thing->kind == Kind::messages ? std::vector{*thing} : std::vector<raft::Highlight>();
}

void StepEditor::takeTexts() {
    const QScopedValueRollback<bool> typing(isTyping_, true);
    const std::string caption = caption_->toPlainText().toStdString();
    const std::string notes = notes_->toPlainText().toStdString();
    const std::optional<raft::Screen> screen = player_.screen() ? std::optional(*player_.screen()) : std::nullopt;
    if (editsExampleNotes()) {
        raft::Example example = *player_.shown();
        example.notes = notes;
        if (example.slide)
            raft::setLines(*example.slide, caption);
        return lecture_.replace(player_.position(), std::move(example), {tr("typing"), sender()->objectName()});
    }
    const auto shown = sender() == caption_ ? openedBySelection(player_) : std::vector<raft::Highlight>();
    if (screen)
        player_.editor()->setStep(player_.screens(), *screen, caption, notes, shown);
    else
        player_.editor()->setStep(caption, notes, shown);
}

std::optional<raft::Highlight> StepEditor::selectedThing() const {
    const raft::Screen* screen = player_.editor() ? player_.screen() : nullptr;
    // An answer has the highlights of its step, which are checked at the moment of the question.
    if (!screen || !screen->hasStep() || screen->kind == raft::Screen::Kind::answer || !player_.view().selected())
        return std::nullopt;
    return scene::highlightOf(*player_.view().selected(), player_.session().cluster());
}

void StepEditor::togglePointing() {
    if (const std::optional<raft::Highlight> thing = selectedThing())
        player_.editor()->togglePointing(raft::Screen(*player_.screen()), *thing,
                                         thing->kind == raft::Highlight::Kind::server &&
                                             player_.view().options().hasRows());
    player_.view().select({});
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
    auto* column = new QVBoxLayout(dialog);
    column->addWidget(makeParagraph(
        "questionAbout",
        tr("The class is asked at the moment on the stage. The run gives the answer, or you give your own.")));
    column->addWidget(form);
    column->addStretch();
    column->addWidget(buttons);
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
    // With room for three answers, so that the buttons stay where they are.
    const int answers = 3 * (buttons->sizeHint().height() + column->spacing());
    dialog->resize(std::min(2 * dialog->sizeHint().width(), window()->width() / 2),
                   dialog->sizeHint().height() + answers);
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
    lecture_.replace(player_.position(), std::move(example), {tr("changing the picture")});
}

} // namespace raftarium
