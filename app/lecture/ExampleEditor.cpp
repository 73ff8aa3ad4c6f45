// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/ExampleEditor.h"

#include "raftcore/lesson/LectureEdits.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "widgets/lessons/QuestionForm.h"
#include "widgets/scene/frame/Pointing.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/EditWords.h"

#include <QJsonDocument>
#include <QScopedValueRollback>

#include <algorithm>

namespace raftarium {

ExampleEditor::ExampleEditor(LectureDocument& lecture, int position, Document& document, Session& session)
    : lecture_(lecture)
    , position_(position)
    , document_(document)
    , session_(session)
    , stored_(session.timeline().undoStack().revision())
    , original_(lecture.at(position))
    , originalView_(presentView())
    , originalRecording_(recordingWithoutView())
    , lastRecording_(originalRecording_)
    , lesson_(original_.lesson)
    , actions_(session.timeline().history(raft::kMainBranch).actions()) {
    for (const raft::BranchInfo& branch : session.timeline().tree().branches()) {
        if (original_.presents(branch))
            presented_.insert(branch.id);
    }
    connect(&session, &Session::forked, this, &ExampleEditor::followFork);
    connect(&session, &Session::structureChanged, this, &ExampleEditor::followRun);
}

void ExampleEditor::setLocked(bool isLocked) {
    isLocked_ = isLocked;
    session_.setKeptBranches(isLocked ? std::vector(presented_.begin(), presented_.end())
                                      : std::vector<raft::BranchId>());
}

/// With its layout, even if that is the usual one.
QJsonObject ExampleEditor::presentView() const {
    return QJsonDocument::fromJson(document_.view(R"({"layout": ""})")).object();
}

raft::Scenario ExampleEditor::recordingWithoutView() const {
    raft::Scenario recording = document_.recording();
    recording.view.clear();
    return recording;
}

/// Only what the user has changed of the view goes into the file.
std::string ExampleEditor::changedView() const {
    const QJsonObject now = presentView();
    QJsonObject view = QJsonDocument::fromJson(original_.run.view.c_str()).object();
    for (const QString& key : now.keys() + originalView_.keys()) {
        if (now.value(key) != originalView_.value(key))
            view.insert(key, now.value(key));
    }
    return now == originalView_ ? original_.run.view : QJsonDocument(view).toJson(QJsonDocument::Compact).toStdString();
}

/// The steps as far as they fit the main branch, which can have been continued or replaced.
raft::Lesson ExampleEditor::lesson() const {
    raft::Lesson lesson = lesson_;
    const auto& before = actions_;
    const auto& now = session_.timeline().history(raft::kMainBranch).actions();
    const auto isSame = [](const raft::PlacedAction& one, const raft::PlacedAction& other) {
        return one.event == other.event && one.time == other.time && one.action == other.action;
    };
    const auto [old, added] = std::mismatch(before.begin(), before.end(), now.begin(), now.end(), isSame);
    const raft::EventIndex shared =
        std::min(old == before.end() ? raft::kNoEvent : old->event, added == now.end() ? raft::kNoEvent : added->event);
    if (shared != raft::kNoEvent)
        raft::followChangedRun(lesson.parts.front(), shared, session_.timeline());
    return lesson;
}

/// All that a person has typed into a run: captions, notes, commands and the names of servers.
static std::set<std::string> typedInto(const raft::Scenario& run) {
    std::set<std::string> texts;
    for (const raft::ScenarioBookmark& bookmark : run.bookmarks)
        texts.insert({bookmark.caption, bookmark.notes});
    for (const raft::ScenarioBranch& branch : run.branches) {
        for (const raft::ScenarioStep& step : branch.steps) {
            const auto* action = std::get_if<raft::Action>(&step.what);
            if (const auto* submit = action ? action->as<raft::action::Submit>() : nullptr)
                texts.insert(branch.name + submit->command.text());
        }
    }
    for (const raft::StartingServer& server : run.cluster.servers)
        texts.insert(server.name);
    return texts;
}

/// False if `after` only has other what-ifs, made by keys and clicks. Both runs are recordings.
static bool hasTypedChanges(const raft::Scenario& before, const raft::Scenario& after) {
    const auto nameOf = &raft::ScenarioBranch::name;
    const bool isRenamed = before.branches.size() == after.branches.size() &&
                           !std::ranges::equal(before.branches, after.branches, {}, nameOf, nameOf);
    return isRenamed || typedInto(before) != typedInto(after);
}

void ExampleEditor::followRun() {
    const raft::Timeline& timeline = session_.timeline();
    if (std::exchange(stored_, timeline.undoStack().revision()) == timeline.undoStack().revision())
        return;
    const raft::Edit* last = timeline.undoStack().undoable();
    // The place of a server is a part of the view, and undo needs the view from before.
    if (!last || !std::holds_alternative<raft::edit::Elsewhere>(*last))
        storeView();
    ExampleEdit edit = editHere(last ? editWords(*last, timeline) : tr("changing the run"));
    const bool isAction = typedField_.isEmpty() && last && !std::holds_alternative<raft::edit::Mark>(*last) &&
                          session_.events() > 0 && timeline.history().actionAt(session_.events() - 1);
    edit.before.events -= isAction ? 1 : 0;
    store(std::move(edit));
}

ExampleEdit ExampleEditor::editHere(const QString& what) const {
    const raft::Timeline& timeline = session_.timeline();
    const PlaceInLecture here{position_, timeline.tree().branchInfo(timeline.branch()).name, session_.events()};
    return {what, typedField_, here, here};
}

void ExampleEditor::store(ExampleEdit edit) {
    raft::Example changed = example();
    changed.run = recordingWithoutView();
    const bool isTyped = hasTypedChanges(std::exchange(lastRecording_, changed.run), changed.run);
    // If only steps or questions were edited, the run stays as its author wrote it.
    if (changed.run == originalRecording_)
        changed.run = original_.run;
    changed.run.view = changedView();
    changed.lesson = lesson();
    changed.whatIfs.clear();
    changed.endings.clear();
    for (const raft::BranchInfo& branch : session_.timeline().tree().branches()) {
        if (!presents(branch.id))
            changed.whatIfs.insert(branch.name);
        else if (branch.id != raft::kMainBranch)
            changed.endings.insert(branch.name);
    }
    edit.isWhatIf = isLocked_ && !isTyped && changed.lesson == example().lesson;
    lecture_.replace(position_, std::move(changed), std::move(edit));
    emit edited();
}

/// What follows from an action is a part of it, for undo too.
void ExampleEditor::followFork(raft::BranchId from) {
    const raft::Timeline& timeline = session_.timeline();
    const raft::BranchId made = timeline.branch();
    presented_.erase(made);
    if (isLocked_ || !presents(from))
        return;
    const raft::EventIndex end = raft::screensOf(example(), timeline).endOf(from);
    if (from != raft::kMainBranch || session_.events() <= end) {
        presented_.insert(made);
        if (session_.events() <= end)
            emit session_.statusMessage(
                tr("This is another ending of the example now. It is shown once it has a step."));
        else
            emit session_.statusMessage(tr("The example goes on from here. Add a step to show that."));
        return;
    }
    const auto& actions = timeline.history(from).actions();
    const bool hasLaterActions = !actions.empty() && actions.back().event + 1 >= session_.events();
    session_.continueEdit([made](raft::Timeline& run) { run.editor().makeMain(made); });
    // The old future stays as a what-if, unless it was only time passing. A run can have captions that no step shows.
    const bool hasLaterCaptions = std::ranges::count(timeline.tree().bookmarks(), made, &raft::Bookmark::branch) > 0;
    if (!hasLaterActions && !hasLaterCaptions)
        session_.continueEdit([made](raft::Timeline& run) { std::ignore = run.editor().remove(made); });
    emit session_.statusMessage(tr("The example goes on from here. Add a step to show that."));
}

void ExampleEditor::change(raft::Lesson lesson, ExampleEdit edit) {
    storeView();
    lesson_ = std::move(lesson);
    actions_ = session_.timeline().history(raft::kMainBranch).actions();
    store(std::move(edit));
}

QString ExampleEditor::fieldHere() const {
    return QStringLiteral("step %1 %2").arg(session_.timeline().branch()).arg(session_.events());
}

static void addHighlights(raft::LessonStep& step, const std::vector<raft::Highlight>& shown) {
    for (const raft::Highlight& each : shown) {
        if (std::ranges::count(step.highlights, each) == 0)
            step.highlights.push_back(each);
    }
}

void ExampleEditor::setStep(const std::string& caption, const std::string& notes,
                            const std::vector<raft::Highlight>& shown) {
    const QScopedValueRollback<QString> typing(typedField_, fieldHere());
    if (session_.timeline().branch() != raft::kMainBranch)
        return session_.setBookmark(QString::fromStdString(caption), QString::fromStdString(notes));
    raft::Lesson changed = lesson();
    raft::LessonPart& part = changed.parts.front();
    raft::LessonStep& step = raft::stepAt(part, session_.events());
    raft::setCaption(step, caption);
    addHighlights(step, shown);
    step.notes = notes;
    if (!raft::hasAnswersInOrder(part))
        emit session_.refused(tr("A step cannot stand between a question and its answer."));
    else
        change(std::move(changed), editHere(tr("changing a step")));
}

void ExampleEditor::setStep(const raft::Screens& screens, const raft::Screen& screen, const std::string& caption,
                            const std::string& notes, const std::vector<raft::Highlight>& shown) {
    if (!screen.hasStep())
        return setStep(caption, notes, shown);
    const QScopedValueRollback<QString> typing(typedField_, fieldHere());
    raft::Lesson changed = lesson();
    raft::LessonStep& step = changed.parts.front().steps[screen.step];
    if (screen.kind != raft::Screen::Kind::answer) {
        raft::setCaption(step, caption);
        addHighlights(step, shown);
    } else if (caption != raft::captionOf(screens, screen)) {
        const bool isBlank = QString::fromStdString(caption).trimmed().isEmpty();
        raft::setReason(step.questions[screen.question], screens.answerOf(screen).right,
                        isBlank ? QuestionForm::defaultReason() : caption);
    }
    step.notes = notes;
    change(std::move(changed), editHere(tr("changing a step")));
}

void ExampleEditor::remove(const raft::Screen& screen) {
    if (screen.kind == raft::Screen::Kind::caption)
        session_.removeBookmark();
    if (!screen.hasStep())
        return;
    raft::Lesson changed = lesson();
    std::vector<raft::LessonStep>& steps = changed.parts.front().steps;
    const auto step = steps.begin() + static_cast<std::ptrdiff_t>(screen.step);
    if (screen.hasQuestion())
        step->questions.erase(step->questions.begin() + static_cast<std::ptrdiff_t>(screen.question));
    else if (steps.size() > 1)
        steps.erase(step);
    else
        *step = {step->moment};
    change(std::move(changed), editHere(tr("removing a step")));
}

void ExampleEditor::removeWhatIf(raft::BranchId branch) { static_cast<void>(session_.remove(branch)); }

void ExampleEditor::togglePointing(const raft::Screen& screen, const raft::Highlight& thing, bool showsValues) {
    raft::Lesson changed = lesson();
    std::vector<raft::Highlight>& highlights = changed.parts.front().steps[screen.step].highlights;
    if (std::erase(highlights, thing) == 0)
        highlights.push_back(thing);
    showsValues = std::erase(highlights, scene::valuesHighlight()) > 0 || showsValues;
    if (showsValues && std::ranges::count(highlights, raft::Highlight::Kind::server, &raft::Highlight::kind) > 0)
        highlights.push_back(scene::valuesHighlight());
    change(std::move(changed), editHere(tr("changing a step")));
}

void ExampleEditor::move(const raft::Screen& screen, int by) {
    raft::Lesson changed = lesson();
    raft::LessonPart& part = changed.parts.front();
    if (!screen.hasStep() || screen.kind == raft::Screen::Kind::answer) {
        emit session_.refused(tr("Only the steps of the first ending can be moved."));
        return;
    }
    const QScopedValueRollback<QString> moving(typedField_, QStringLiteral("moving"));
    ExampleEdit edit = editHere(tr("moving a step"));
    edit.after.events += static_cast<raft::EventIndex>(by);
    if (!raft::moveStep(part, screen.step, by) || !session_.seek(edit.after.events))
        emit session_.refused(tr("The step cannot go any further: steps follow the order of the run."));
    else
        change(std::move(changed), std::move(edit));
}

QString ExampleEditor::putQuestion(raft::Question question, const raft::Screen* replaced, bool isTrial) {
    raft::Example changed = example();
    changed.lesson = lesson();
    raft::LessonPart& part = changed.lesson.parts.front();
    raft::LessonStep& step = replaced ? part.steps[replaced->step] : raft::stepAt(part, session_.events());
    const std::size_t place = replaced ? replaced->question : step.questions.size();
    step.questions.resize(std::max(step.questions.size(), place + 1));
    question.number = std::max(question.number, 1U);
    question.problem = {};
    step.questions[place] = std::move(question);
    std::vector<raft::Error> problems;
    const raft::PlayedLesson played = raft::play(
        changed.lesson, [&changed](const raft::LessonPart&) { return changed.run; }, problems);
    const auto position = static_cast<std::size_t>(&step - part.steps.data());
    const raft::EventIndex shown = played.parts.front().steps[position].questions[place].shown;
    if (position + 1 < part.steps.size() &&
        shown > std::get<raft::placement::AtEvent>(part.steps[position + 1].moment).event)
        return tr("That moment comes only after the next step. Choose an earlier one under “Revealed”.");
    // Other problems are marked where they belong.
    const raft::Text& own = played.lesson.parts.front().steps[position].questions[place].problem;
    if (const auto found = std::ranges::find(problems, own, &raft::Error::problem); found != problems.end())
        return errorText({{}, found->problem, found->allowed});
    step.questions[place].shown = raft::placement::AtEvent{shown, {}};
    if (!isTrial)
        change(std::move(changed.lesson), editHere(tr("changing a question")));
    return {};
}

void ExampleEditor::keepChangedRun() {
    raft::Example changed = example();
    original_.run = originalRecording_;
    original_.run.view = changed.run.view;
    changed.run = recordingWithoutView();
    changed.run.view = original_.run.view;
    changed.problem = {};
    lecture_.replace(position_, std::move(changed), editHere(tr("keeping the changed run")));
    emit edited();
}

void ExampleEditor::keepAsEnding() {
    presented_.insert(session_.timeline().branch());
    setLocked(isLocked_);
    if (session_.isExcursion())
        session_.setBookmark(tr("Another ending"));
    else
        store(editHere(tr("keeping a what-if")));
}

} // namespace raftarium
