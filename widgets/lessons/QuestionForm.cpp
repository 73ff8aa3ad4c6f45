// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/QuestionForm.h"

#include "raftcore/files/lessons/LessonFile.h"
#include "widgets/controls/Setup.h"
#include "widgets/lessons/AnswerRows.h"
#include "widgets/text/Catalogue.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QFormLayout>
#include <QLineEdit>

#include <array>

namespace raftarium {

/// A choice in the form: its text, and the expression or moment that it stands for. %1 is a server.
struct FormChoice {
    const char* words;
    const char* expression;
};
/// Two subjects that are no expressions.
static constexpr const char* kWinners = "winners";
static constexpr const char* kOwnAnswers = "own";
/// A comparison is answered by yes or no.
static constexpr std::array kSubjects{
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "Who will lead?"), "leader"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "How many servers will believe that they lead?"), "leaders"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "Which term will %1 be in?"), "%1.term"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "What will the commitIndex of %1 be?"), "%1.commitIndex"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "How many entries will %1 hold?"), "%1.entries"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "Up to which index will %1 have applied its log?"), "%1.lastApplied"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "How many leaders will be elected?"), "elected"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "Will %1 be a leader?"), R"(%1.role=="leader")"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "Will %1 have committed its whole log?"), "%1.commitIndex==%1.last"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "Who could win an election now?"), kWinners},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "Something else, with my own answers"), kOwnAnswers},
};

static constexpr const char* kOnceLed = R"({"role":"leader"})";
/// The moments at which the answer can be seen. The last is that of the question itself.
static constexpr std::array kMoments{
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "when nothing is in flight"), "{\"quiet\":true}"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "after the next event"), "{\"events\":1}"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "once there is a leader"), kOnceLed},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "a second later"), "{\"elapsed\":1000}"},
    FormChoice{QT_TRANSLATE_NOOP("QuestionForm", "at this very moment"), ""},
};

static QString formWords(const char* text) { return QCoreApplication::translate("QuestionForm", text); }

QuestionForm::QuestionForm(bool takesExpressions)
    : form_(new QFormLayout(this))
    , answers_(new AnswerRows)
    , about_(named("newSubject", new QComboBox))
    , server_(named("newServer", new QComboBox))
    , question_(named("newQuestion", new QLineEdit))
    , shown_(named("newShown", new QComboBox))
    , answer_(withMarkup(makeParagraph("newAnswer")))
    , why_(named("newWhy", new QLineEdit)) {
    about_->setEditable(takesExpressions);
    about_->setAccessibleName(tr("Ask about"));
    about_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    server_->setAccessibleName(tr("Server"));
    for (const FormChoice& each : kMoments)
        shown_->addItem(formWords(each.words), QString::fromLatin1(each.expression));
    why_->setPlaceholderText(tr("Why this is the right answer"));
    about_->setMaxVisibleItems(static_cast<int>(kSubjects.size()) + 1);
    connect(about_, &QComboBox::currentIndexChanged, this, &QuestionForm::followSubject);
    connect(answers_, &AnswerRows::changed, this, &QuestionForm::changed);
    connect(question_, &QLineEdit::textEdited, this, [this] {
        if (hasOwnAnswers())
            emit changed();
    });
    connect(server_, &QComboBox::currentIndexChanged, this, &QuestionForm::fillSubjects);
    connect(about_, &QComboBox::currentTextChanged, this, &QuestionForm::changed);
    connect(shown_, &QComboBox::currentIndexChanged, this, &QuestionForm::changed);
    auto* subject = makeRow(nullptr, {}, 6);
    subject->addWidget(about_, 1);
    subject->addWidget(server_);
    form_->setContentsMargins({});
    form_->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    form_->addRow(tr("Ask about"), subject);
    form_->addRow(tr("Question"), question_);
    form_->addRow(tr("Answers"), answers_);
    form_->addRow(tr("Revealed"), shown_);
    form_->addRow(tr("Answer"), answer_);
    form_->addRow(tr("Why"), why_);
    form_->setRowVisible(answers_, false);
}

bool QuestionForm::isAsBefore() const { return original_ && about_->findText(about_->currentText()) == 0; }

bool QuestionForm::hasOwnAnswers() const {
    if (isAsBefore())
        return original_->kind == raft::QuestionKind::answers && original_->choices.size() <= AnswerRows::kMost;
    return about_->itemData(about_->findText(about_->currentText())) == QLatin1String(kOwnAnswers);
}

void QuestionForm::followSubject(int position) {
    const QString subject = about_->itemData(position).toString();
    const bool isOwn = subject == QLatin1String(kOwnAnswers);
    server_->setEnabled(position < 0 || subject.startsWith(u'S'));
    // Keep what the author has typed.
    if (position >= 0 && !question_->isModified())
        question_->setText(original_ && (position == 0 || isOwn) ? originalWords_.first
                           : isOwn                               ? QString()
                                                                 : about_->itemText(position));
    if (isOwn || subject == QLatin1String(kWinners))
        shown_->setCurrentIndex(shown_->count() - 1);
    form_->setRowVisible(answers_, hasOwnAnswers());
}

/// An answer that the run decides keeps its expression. The others are as they are ticked.
std::vector<raft::Choice> QuestionForm::ownChoices() const {
    const std::vector<AnswerRows::Answer> rows = answers_->answers();
    std::vector<raft::Choice> choices;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (rows[i].label.isEmpty())
            continue;
        const bool isKept = isAsBefore() && i < original_->choices.size();
        raft::Choice& choice = choices.emplace_back(isKept ? original_->choices[i] : raft::Choice());
        choice.label = rows[i].label.toStdString();
        if (isKept && choice.condition != (rows[i].isRight ? "false" : "true"))
            continue;
        choice.condition = rows[i].isRight ? "true" : "false";
        const QString why = why_->text().trimmed().isEmpty() ? tr("This is the correct answer.") : why_->text();
        choice.text = raft::literalLine((rows[i].isRight ? why : tr("This is not the correct answer.")).toStdString());
    }
    return choices;
}

/// Empty if the question can be asked. `played` is null until the run has given its answer.
QString QuestionForm::whatOwnAnswersLack(const raft::PlayedQuestion* played) const {
    std::vector<AnswerRows::Answer> rows = answers_->answers();
    std::erase_if(rows, [](const AnswerRows::Answer& each) { return each.label.isEmpty(); });
    if (question_->text().trimmed().isEmpty() || rows.size() < 2)
        return tr("Type the question and at least two answers.");
    if (std::ranges::none_of(rows, &AnswerRows::Answer::isRight))
        return tr("Tick each answer that is correct.");
    for (std::size_t i = 0; played && i < rows.size(); ++i) {
        if (played->isRight(i) != rows[i].isRight)
            return tr("The run decides this question, and shows that “%1” is correct.").arg(rows[played->right].label);
    }
    return {};
}

void QuestionForm::setServers(const raft::Cluster& cluster) {
    {
        const QSignalBlocker quiet(server_);
        server_->clear();
        for (const raft::ServerId id : cluster.servers())
            server_->addItem(QString::fromStdString(cluster.nameOf(id)), id);
        server_->setCurrentIndex(std::max(0, server_->findData(cluster.leader())));
    }
    // The first subject is who will lead, which no earlier moment could answer.
    if (cluster.leader() == 0)
        shown_->setCurrentIndex(shown_->findData(QLatin1String(kOnceLed)));
    fillSubjects();
}

void QuestionForm::fillSubjects() {
    const int chosen = std::max(0, about_->currentIndex());
    {
        const QSignalBlocker quiet(about_);
        about_->clear();
        if (original_)
            about_->addItem(tr("As before: %1").arg(originalWords_.first));
        for (const FormChoice& each : kSubjects)
            about_->addItem(formWords(each.words).replace(QLatin1String("%1"), server_->currentText()),
                            QString::fromLatin1(each.expression)
                                .replace(QLatin1String("%1"), u'S' + server_->currentData().toString()));
        about_->setCurrentIndex(-1);
    }
    about_->setCurrentIndex(chosen);
}

void QuestionForm::offerNextStep(raft::EventIndex events) {
    shown_->insertItem(0, tr("at the next step"),
                       QString::fromStdString(raft::momentText(raft::placement::AtEvent{events, {}})));
    shown_->setCurrentIndex(0);
}

void QuestionForm::edit(const raft::Question& question, const raft::PlayedQuestion& played) {
    original_ = question;
    originalWords_ = {QString::fromStdString(raft::withoutMarkup(question.text)),
                      question.choices.empty()
                          ? QString()
                          : QString::fromStdString(raft::withoutMarkup(question.choices[played.right].text))};
    why_->setText(originalWords_.second);
    std::vector<AnswerRows::Answer> rows;
    for (const raft::Choice& choice : question.choices) {
        if (question.kind == raft::QuestionKind::answers)
            rows.push_back({QString::fromStdString(choice.label), played.isRight(rows.size())});
    }
    answers_->setAnswers(rows);
    shown_->insertItem(0, tr("after event %1").arg(played.shown),
                       QString::fromStdString(raft::momentText(question.shown)));
    shown_->setCurrentIndex(0);
    fillSubjects();
}

void QuestionForm::clear() {
    why_->clear();
    answers_->setAnswers({});
    question_->setModified(false);
}

std::string QuestionForm::defaultReason() { return tr("This is what the run shows.").toStdString(); }

raft::Question QuestionForm::question(raft::EventIndex now) const {
    const int position = about_->findText(about_->currentText());
    raft::Question question = original_.value_or(raft::Question());
    if (!original_ || question_->text() != originalWords_.first)
        question.text = raft::literalLine(
            (question_->text().trimmed().isEmpty() ? about_->currentText() : question_->text()).toStdString());
    question.shown =
        raft::readMoment(shown_->currentData().toString().toStdString()).value_or(raft::placement::AtEvent{now, {}});
    if (hasOwnAnswers()) {
        question.kind = raft::QuestionKind::answers;
        question.value.clear();
        question.choices = ownChoices();
    }
    if (isAsBefore() || hasOwnAnswers())
        return question;
    QString value = position < 0 ? about_->currentText() : about_->itemData(position).toString();
    const std::string reason = defaultReason();
    if (position >= 0 && value == QLatin1String(kWinners)) {
        const std::string rule =
            tr("A candidate needs the votes of a majority. It gets none from a server whose log is more up to date.")
                .toStdString();
        question.kind = raft::QuestionKind::answers;
        question.value.clear();
        question.choices.clear();
        for (int i = 0; i < server_->count(); ++i)
            question.choices.push_back({server_->itemText(i).toStdString(),
                                        {},
                                        "S" + server_->itemData(i).toString().toStdString() + ".couldWin",
                                        rule});
        return question;
    }
    if (position >= 0 && value.contains(QLatin1String("=="))) {
        question.kind = raft::QuestionKind::answers;
        question.value.clear();
        question.choices = {{tr("Yes").toStdString(), {}, value.toStdString(), reason}};
        question.choices.push_back({tr("No").toStdString(),
                                    {},
                                    value.replace(QLatin1String("=="), QLatin1String("!=")).toStdString(),
                                    reason});
        return question;
    }
    question.value = value.toStdString();
    question.kind = question.value == "leader" ? raft::QuestionKind::server : raft::QuestionKind::number;
    question.choices = {{{}, {}, {}, reason}};
    return question;
}

std::optional<raft::Question> QuestionForm::ask(raft::Timeline& run, raft::EventIndex now) {
    raft::Question asked = question(now);
    const auto shown = raft::findMoment(run, asked.shown, now, 0);
    const auto played = shown ? raft::answer(asked, run, now, *shown) : raft::Expected<raft::PlayedQuestion>();
    if (const QString lack = hasOwnAnswers() ? whatOwnAnswersLack(shown && played ? &*played : nullptr) : QString();
        !lack.isEmpty()) {
        setProblem(lack);
        return std::nullopt;
    }
    if (!shown || !played) {
        if (!shown)
            setProblem(tr("That moment is never reached."));
        else if (asked.value == "leader")
            setProblem(tr("Nobody leads at that moment. Choose another moment under “Revealed”."));
        else
            setProblem(errorText({{}, played.error().problem, played.error().allowed}));
        return std::nullopt;
    }
    const bool isNewReason = !original_ || about_->currentIndex() != 0 || why_->text() != originalWords_.second;
    if (!why_->text().trimmed().isEmpty() && isNewReason && !asked.choices.empty())
        asked.choices[played->right].text = raft::literalLine(why_->text().toStdString());
    const std::string answer = raft::answerLabel(asked, *played);
    answer_->setText(
        tr("<b>%1</b>, after event %2").arg(QString::fromStdString(answer).toHtmlEscaped(), QString::number(*shown)));
    return asked;
}

void QuestionForm::setProblem(const QString& problem) { answer_->setText(problem.toHtmlEscaped()); }

} // namespace raftarium
