// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/LessonEditor.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "widgets/controls/Setup.h"
#include "widgets/documents/DocumentDialogs.h"
#include "widgets/text/Catalogue.h"

#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextBlock>
#include <QTextCursor>
#include <QVBoxLayout>

#include <algorithm>

// The text is the lesson; the form only writes into it.

namespace raftarium {

static QString newLessonText(const raft::Lesson& lesson) {
    return QString::fromStdString(raft::markText(raft::LessonFileKind::lesson) + "\n\n" + raft::writeLesson(lesson));
}

/// How long the author must pause before the lesson is played, in milliseconds.
static constexpr int kRest = 350;

LessonEditor::LessonEditor(Session& session, LessonDraft& draft, QWidget* window)
    : QDialog(window)
    , session_(session)
    , draft_(draft)
    , lesson_(named("lessonSource", new QPlainTextEdit))
    , findings_(makeParagraph("lessonFindings"))
    , news_(styled("quiet", named("lessonNews", new QLabel)))
    , form_(new QuestionForm(true))
    , add_(named("addQuestion", new QPushButton(tr("Add question here")))) {
    setObjectName(QStringLiteral("lessonEditor"));
    setWindowTitle(tr("Lesson"));
    setAttribute(Qt::WA_DeleteOnClose);
    lesson_->setAccessibleName(tr("The lesson as text"));
    findings_->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    auto* tryIt = named("tryLesson", new QPushButton(tr("Try it")));
    connect(tryIt, &QPushButton::clicked, this, [this] {
        // If something is wrong, check() says so below the text.
        auto played = check();
        if (!played)
            return;
        // It is tried without its file, so it must hold the runs that lie beside that.
        for (std::size_t i = 0; i < played->parts.size(); ++i)
            played->lesson.parts[i].run = raft::writeScenario(*played->parts[i].scenario);
        emit tryWanted(raft::writeLesson(played->lesson));
    });
    auto* keep = named("saveLesson", new QPushButton(tr("Save")));
    keep->setShortcut(QKeySequence::Save);
    connect(keep, &QPushButton::clicked, this, [this] { DocumentDialogs(draft_, this).save(); });
    auto* keepAs = new QPushButton(tr("Save as…"));
    connect(keepAs, &QPushButton::clicked, this, [this] { DocumentDialogs(draft_, this).saveAs(); });
    auto* row = new QHBoxLayout;
    for (QPushButton* button : {tryIt, keep, keepAs}) {
        button->setAutoDefault(false);
        row->addWidget(button);
    }
    row->addWidget(news_, 1);
    auto* column = new QVBoxLayout(this);
    column->addWidget(form_);
    column->addWidget(add_, 0, Qt::AlignRight);
    column->addWidget(lesson_, 1);
    column->addWidget(findings_);
    column->addLayout(row);
    add_->setDefault(true);
    connect(add_, &QPushButton::clicked, this, &LessonEditor::addQuestion);
    connect(form_, &QuestionForm::changed, this, &LessonEditor::refreshAnswer);
    resize(QSize(760, 680).boundedTo(window->size()));
    checkTimer_.setSingleShot(true);
    checkTimer_.setInterval(kRest);
    connect(&checkTimer_, &QTimer::timeout, this, &LessonEditor::check);
    connect(lesson_, &QPlainTextEdit::textChanged, this, [this] {
        // toPlainText would replace no-break spaces.
        draft_.setText(lesson_->document()->toRawText().replace(QChar::ParagraphSeparator, u'\n'));
        checkTimer_.start();
    });
    connect(&draft, &LessonDraft::saved, this, [this](const QString& path) {
        news_->setText(check() ? tr("Saved: %1").arg(path) : tr("Saved with errors: %1").arg(path));
    });
    movingTimer_.setSingleShot(true);
    movingTimer_.setInterval(kRest);
    connect(&movingTimer_, &QTimer::timeout, this, [this] {
        if (answeredAt_ != session_.events())
            refreshAnswer();
    });
    connect(&session, &Session::momentStays, this, &LessonEditor::followMoment);
    connect(&session, &Session::structureChanged, this, &LessonEditor::followRun);
    connect(&session, &Session::runReplaced, this, &LessonEditor::adoptRun);
}

void LessonEditor::begin(const QString& title) {
    draft_.begin();
    runName_ = "run";
    isFollowed_ = true;
    followRun();
    raft::Lesson lesson;
    lesson.title = title.isEmpty() ? tr("A lesson of my own").toStdString() : title.toStdString();
    lesson.aim = tr("After this you can …").toStdString();
    lesson.parts.push_back({runName_, session_.timeline().configuration().seed});
    for (const raft::Bookmark* bookmark : session_.timeline().tree().captions()) {
        raft::LessonStep step;
        step.moment = raft::placement::AtEvent{bookmark->events, {}};
        step.text = raft::literalLine(bookmark->caption);
        lesson.parts.front().steps.push_back(std::move(step));
    }
    if (lesson.parts.front().steps.empty())
        lesson.parts.front().steps.push_back(stepHere());
    lesson_->setPlainText(newLessonText(lesson));
    form_->setServers(session_.cluster());
    refreshAnswer();
    check();
}

void LessonEditor::edit(const raft::PlayedLesson& played) {
    raft::Lesson lesson = played.lesson;
    LessonDraft::Runs runs;
    for (std::size_t i = 0; i < lesson.parts.size(); ++i) {
        runs[lesson.parts[i].scenario] = raft::writeScenario(*played.parts[i].scenario);
        lesson.parts[i].run.clear();
    }
    draft_.begin(newLessonText(lesson), std::move(runs));
    showDraft();
}

void LessonEditor::showDraft() {
    const QSignalBlocker quiet(lesson_);
    lesson_->setPlainText(draft_.text());
    news_->setText(QFileInfo(draft_.path()).fileName());
    form_->setServers(session_.cluster());
    adoptRun();
    check();
}

/// The name of the window's run in the lesson. Empty if the run is not part of the lesson; then there can be no
/// questions about its moments.
std::string LessonEditor::nameOfRun() const {
    const auto& actions = session_.timeline().history().actions();
    for (const auto& [name, text] : draft_.runs()) {
        const auto run = raft::readScenario(text);
        if (!run || run->cluster != session_.timeline().configuration())
            continue;
        std::vector<raft::Action> taken;
        for (const raft::ScenarioStep& step : run->branches.front().steps) {
            if (const auto* action = std::get_if<raft::Action>(&step.what))
                taken.push_back(*action);
        }
        const auto isSame = [](const raft::PlacedAction& placed, const raft::Action& action) {
            return placed.action == action;
        };
        if (std::equal(actions.begin(), actions.end(), taken.begin(), taken.end(), isSame))
            return name;
    }
    return {};
}

/// Copies changes in the window's run into the lesson.
void LessonEditor::followRun() {
    if (!isFollowed_) {
        // The window may have left the lesson's run.
        refreshAnswer();
        return;
    }
    const raft::Scenario run = raft::presentBranchOf(session_.timeline());
    playRun(run);
    draft_.setRun(runName_, raft::writeScenario(run));
    refreshAnswer();
    checkTimer_.start();
}

/// Checks whether the run that was opened in the window is part of the lesson. If so, the lesson keeps it as it is.
void LessonEditor::adoptRun() {
    isFollowed_ = false;
    run_.reset();
    runName_ = nameOfRun();
    if (!runName_.empty())
        playRun(*raft::readScenario(draft_.runs().at(runName_)));
    refreshAnswer();
}

void LessonEditor::playRun(const raft::Scenario& run) {
    run_.emplace(run.cluster);
    raft::run(run, *run_, raft::WhenRefuted::keepRunning);
    run_->seek(session_.timeline().history().known(), Session::kLookAhead);
}

/// Whether the window shows a moment of the lesson's run. That ends as soon as the user takes an action that is not in
/// the lesson.
bool LessonEditor::isAtMomentOfRun() {
    const raft::EventIndex now = session_.events();
    return run_ && run_->seek(now, Session::kLookAhead) &&
           run_->history().stateAfter(now).hash() == session_.timeline().history().stateAfter(now).hash();
}

/// Finding the answer can mean computing the run far ahead. While the moment keeps changing, do it only for the first
/// moment and the last.
void LessonEditor::followMoment() {
    const bool isFirst = !movingTimer_.isActive();
    movingTimer_.start();
    if (isFirst)
        refreshAnswer();
}

/// Shows the answer to the question in the form, while the author is still writing it.
void LessonEditor::refreshAnswer() {
    answeredAt_ = session_.events();
    const bool isThere = isAtMomentOfRun();
    if (!isThere)
        form_->setProblem(tr("Open the lesson's run in the window to ask about one of its moments."));
    add_->setEnabled(isThere && form_->ask(*run_, session_.events()));
}

/// A step for the present moment of the window's run.
raft::LessonStep LessonEditor::stepHere() const {
    raft::LessonStep step;
    step.moment = raft::placement::AtEvent{session_.events(), {}};
    step.text = tr("What can be seen at this moment.").toStdString();
    return step;
}

/// The highest question number.
static std::uint32_t lastNumber(const raft::Lesson& lesson) {
    std::uint32_t last = 0;
    for (const raft::LessonPart& part : lesson.parts) {
        for (const raft::LessonStep& step : part.steps) {
            for (const raft::Question& each : step.questions)
                last = std::max(last, each.number);
        }
    }
    return last;
}

/// Adds the question to the step of the present moment. If there is no such step, adds that first.
void LessonEditor::addQuestion() {
    const auto played = check();
    if (!played) {
        form_->setProblem(tr("First fix the errors listed below the lesson."));
        return;
    }
    const auto found = isAtMomentOfRun() ? form_->ask(*run_, session_.events()) : std::nullopt;
    if (!found)
        return;
    raft::Question asked = *found;
    raft::Lesson lesson = played->lesson;
    asked.number = lastNumber(lesson) + 1;
    const auto part = std::find_if(lesson.parts.begin(), lesson.parts.end(),
                                   [this](const raft::LessonPart& each) { return each.scenario == runName_; });
    if (part == lesson.parts.end())
        return;
    const auto& moments = played->parts[static_cast<std::size_t>(part - lesson.parts.begin())].steps;
    const auto moment =
        std::find_if(moments.begin(), moments.end(),
                     [now = session_.events()](const raft::PlayedStep& step) { return step.at >= now; });
    auto place = part->steps.begin() + (moment - moments.begin());
    if (moment == moments.end() || moment->at != session_.events())
        place = part->steps.insert(place, stepHere());
    place->questions.push_back(asked);
    std::vector<raft::Error> problems;
    raft::play(lesson, draft_.finder(), problems);
    // For instance, the answer may come only after the next step.
    if (!problems.empty()) {
        form_->setProblem(tr("This question does not work here: %1")
                              .arg(errorText({{}, problems.front().problem, problems.front().allowed})));
        return;
    }
    raft::EditedLines lines(draft_.text().toStdString());
    const auto position = static_cast<std::size_t>(part - lesson.parts.begin());
    raft::editPart(lines, raft::readLessonFile(lines.text())->lines.front().parts[position],
                   played->lesson.parts[position], *part);
    // Unlike setPlainText, this can be undone.
    QTextCursor cursor(lesson_->document());
    cursor.select(QTextCursor::Document);
    cursor.insertText(QString::fromStdString(lines.text()));
    lesson_->moveCursor(QTextCursor::Start);
    lesson_->find(QStringLiteral("**Q%1 ").arg(asked.number));
    form_->clear();
    check();
}

/// A run in a file can have hundreds of lines, and the lesson is about the others.
void LessonEditor::foldRuns(const raft::LessonFile& file) {
    QTextDocument& text = *lesson_->document();
    for (QTextBlock block = text.begin(); block.isValid(); block = block.next()) {
        const auto number = static_cast<std::size_t>(block.blockNumber()) + 1;
        const auto hides = [number](const raft::PartLines& part) {
            return number > part.run.first && number < part.run.last;
        };
        block.setVisible(file.lines.empty() || std::ranges::none_of(file.lines.front().parts, hides));
    }
    text.markContentsDirty(0, text.characterCount());
}

/// The answers to a lesson's questions: "Q4: 2".
static QStringList answersTo(const raft::PlayedLesson& played) {
    QStringList answers;
    for (std::size_t part = 0; part < played.parts.size(); ++part) {
        const auto& steps = played.lesson.parts[part].steps;
        for (std::size_t step = 0; step < steps.size(); ++step) {
            for (std::size_t i = 0; i < steps[step].questions.size(); ++i) {
                const raft::Question& question = steps[step].questions[i];
                const std::string answer = raft::answerText(question, played.parts[part].steps[step].questions[i]);
                answers += QStringLiteral("Q%1: %2").arg(question.number).arg(QString::fromStdString(answer));
            }
        }
    }
    return answers;
}

/// Plays the lesson and shows all answers below it. If there are mistakes, shows those with their lines, and returns
/// nothing.
std::optional<raft::PlayedLesson> LessonEditor::check() {
    checkTimer_.stop();
    std::optional<raft::PlayedLesson> played;
    std::vector<raft::Error> problems;
    QStringList notices;
    const std::string text = draft_.text().toStdString();
    if (const auto file = raft::readLessonFile(text); file && !file->lessons.empty()) {
        played = raft::play(file->lessons.front(), draft_.finder(), problems);
        const auto isRead = [](const raft::PlayedPart& part) { return part.scenario != nullptr; };
        foldRuns(std::ranges::all_of(played->parts, isRead) ? *file : raft::LessonFile());
        for (const raft::FileNotice& notice : file->notices)
            notices += errorText(notice.asError());
    } else {
        problems = raft::readLessons(text).error();
    }
    findings_->setProperty("trouble", !problems.empty());
    if (problems.empty()) {
        const QStringList answers = answersTo(*played);
        notices.prepend(answers.empty() ? tr("No question yet.")
                                        : tr("Answers: %1").arg(answers.join(QStringLiteral(" · "))));
        findings_->setText(notices.join(QLatin1Char('\n')));
        return played;
    }
    constexpr qsizetype kMost = 6;
    findings_->setText(errorTexts(problems).mid(0, kMost).join(QLatin1Char('\n')));
    return std::nullopt;
}

std::string LessonEditor::text() const { return draft_.contentFor(draft_.path()).value_or(""); }

void LessonEditor::reject() {
    DocumentDialogs(draft_, this).confirmUnsaved([this] {
        draft_.begin();
        isFollowed_ = false;
        QDialog::reject();
    });
}

} // namespace raftarium
