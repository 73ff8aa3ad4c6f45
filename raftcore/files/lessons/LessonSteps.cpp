// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/LessonSteps.h"

#include "raftcore/files/FieldReader.h"
#include "raftcore/files/ScenarioFileParts.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/files/lessons/LineCursor.h"
#include "raftcore/values/Typesetting.h"

namespace raft {
namespace {

std::optional<Highlight> highlightOf(std::string_view word) {
    LineCursor cursor(word);
    if (cursor.take("C")) {
        if (const auto client = cursor.number(); client && cursor.rest().empty())
            return Highlight{Highlight::Kind::client, static_cast<std::uint32_t>(*client)};
    }
    cursor = LineCursor(word);
    const auto server = cursor.take("S") ? cursor.number() : std::nullopt;
    if (!server)
        return Highlight{Highlight::Kind::panel, 0, 0, 0, std::string(word)};
    const auto from = static_cast<ServerId>(*server);
    if (cursor.rest().empty())
        return Highlight{Highlight::Kind::server, from};
    const bool isLink = cursor.take("-");
    if (isLink || cursor.take(">")) {
        const auto to = cursor.take("S") ? cursor.number() : std::nullopt;
        if (to && cursor.rest().empty())
            return Highlight{isLink ? Highlight::Kind::link : Highlight::Kind::messages, from,
                             static_cast<ServerId>(*to)};
    }
    if (!cursor.take(".log"))
        return std::nullopt;
    if (cursor.rest().empty())
        return Highlight{Highlight::Kind::log, from};
    const auto index = cursor.take("[") ? cursor.number() : std::nullopt;
    if (!index || !cursor.take("]") || !cursor.rest().empty())
        return std::nullopt;
    return Highlight{Highlight::Kind::entry, from, 0, *index};
}

/// "4", "S2, S3 or S4" as single values.
std::vector<std::string> valuesOf(std::string_view label) {
    std::vector<std::string> values;
    while (!label.empty()) {
        const std::size_t comma = label.find(", ");
        const std::size_t word = label.find(" or ");
        const std::size_t end = std::min({comma, word, label.size()});
        values.emplace_back(trimmed(label.substr(0, end)));
        const std::size_t skipped = end == label.size() ? 0 : end == comma ? 2 : 4;
        label.remove_prefix(end + skipped);
    }
    return values;
}

/// A JSON object in a text, or an error without its place.
Expected<Json> parseLessonObject(std::string_view text) {
    std::vector<Error> duplicateKeys;
    auto json = readJson(text, duplicateKeys);
    if (json && !duplicateKeys.empty())
        return std::unexpected(duplicateKeys.front());
    if (json && !json->is_object())
        return failure({}, {QT_TRANSLATE_NOOP("text", "“%1” is not an object"), {shortened(printable(text), 40)}});
    return json;
}

/// The result of `read` for a JSON object, or the first problem.
template <typename Result>
Expected<Result> readObject(std::string_view text, const std::function<std::optional<Result>(const JsonValue&)>& read) {
    const auto json = parseLessonObject(text);
    if (!json)
        return std::unexpected(json.error());
    Findings findings;
    auto result = read(JsonValue(*json, "", findings));
    if (!findings.problems.empty())
        return std::unexpected(findings.problems.front());
    if (!result)
        return failure({}, {QT_TRANSLATE_NOOP("text", "“%1” cannot be read"), {shortened(printable(text), 40)}});
    return std::move(*result);
}

} // namespace

void LessonStepReader::add(std::size_t line, Text problem, Text allowed) {
    if (problems_.size() < kMaximumProblems)
        problems_.push_back({"line " + number(line), std::move(problem), std::move(allowed)});
}

/// Notes a problem in a piece of the current line; the error can have its own position within that piece.
void LessonStepReader::add(const Error& error) {
    add(number_, error.problem, error.allowed);
    // Keep JSON pointers only: a syntax error's position within the piece would not help the user.
    if (error.where.starts_with('/'))
        problems_.back().where += ", " + error.where;
}

void LessonStepReader::readStep(std::string_view line, LessonPart& part) {
    LineCursor cursor(line);
    LessonStep step;
    step.line = number_;
    const auto moment = cursor.take("`") ? cursor.upTo("`") : std::nullopt;
    cursor = LineCursor(cursor.rest());
    const auto marks = moment && cursor.take("[") ? cursor.upToClosing() : std::nullopt;
    endStep();
    if (!marks) {
        add(number_, kUnreadableStep, kAllowedStep);
        return;
    }
    if (auto read = readMoment(*moment))
        step.moment = std::move(*read);
    else
        add(read.error());
    readHighlights(*marks, step);
    step.text = cursor.rest();
    readRequest(step);
    part.steps.push_back(std::move(step));
    step_ = &part.steps.back();
}

void LessonStepReader::readHighlights(std::string_view marks, LessonStep& step) {
    while (!marks.empty()) {
        const std::string_view word = takeUntil(marks, ' ');
        if (word.starts_with('+'))
            readReveal(word, step);
        else if (const auto highlight = highlightOf(word))
            step.highlights.push_back(*highlight);
        else
            add(number_, {QT_TRANSLATE_NOOP("text", "“%1” points at nothing"), {printable(word)}},
                QT_TRANSLATE_NOOP("text", "allowed: S1, S1.log, S1.log[2], S1-S2, S1>S2, C1, or a panel"));
    }
}

/// "+timers": what the stage of an introduction shows from here on.
void LessonStepReader::readReveal(std::string_view word, LessonStep& step) {
    if (const auto reveal = revealNamed(word.substr(1)))
        step.reveals.insert(*reveal);
    else
        add(number_, {QT_TRANSLATE_NOOP("text", "“%1” reveals nothing"), {printable(word)}},
            {QT_TRANSLATE_NOOP("text", "allowed: %1"), {revealNames()}});
}

/// The action or goal in a step's text.
void LessonStepReader::readRequest(LessonStep& step) {
    const std::size_t begin = step.text.find(kRequestCode);
    if (begin == std::string::npos)
        return;
    const std::size_t end = step.text.find('`', begin + 1);
    const std::string code = step.text.substr(begin + 1, end - begin - 1);
    const auto json = parseLessonObject(code);
    if (!json)
        return add(json.error());
    if (json->contains("goal") && (*json)["goal"].is_string() && json->size() == 1) {
        step.goal = (*json)["goal"].get<std::string>();
        return;
    }
    const auto read = readObject<ScenarioStep>(code, [](const JsonValue& value) -> std::optional<ScenarioStep> {
        const Json list = Json::array({value.json()});
        const auto steps = StepReader(ServerSet()).steps(JsonValue(list, "", value.findings()));
        return steps.empty() ? std::nullopt : std::optional(steps.front());
    });
    if (!read)
        return add(read.error());
    if (const auto* action = std::get_if<Action>(&read->what))
        step.action = *action;
    else if (const auto* expected = std::get_if<Expectation>(&read->what))
        step.goal = *expected;
}

/// True if the current line can belong to a task for the learner, which comes before any question.
bool LessonStepReader::isBelowRequest() {
    if (step_ != nullptr && question_ == nullptr && (step_->action || step_->goal))
        return true;
    add(number_, QT_TRANSLATE_NOOP("text", "this line has no action or goal to belong to"),
        QT_TRANSLATE_NOOP("text", "allowed: right below the step that asks for one"));
    return false;
}

/// "- **Hint.** text"
void LessonStepReader::readHint(std::string_view text) {
    if (!isBelowRequest())
        return;
    if (!step_->hint.empty() || trimmed(text).empty())
        return add(number_, QT_TRANSLATE_NOOP("text", "the hint cannot be read"),
                   QT_TRANSLATE_NOOP("text", "allowed, once below a step: - **Hint.** Text"));
    step_->hint = trimmed(text);
}

/// "- **In the window.** text"
void LessonStepReader::readInWindow(std::string_view text) {
    if (step_ == nullptr || !step_->inWindow.empty() || text.empty())
        return add(number_, QT_TRANSLATE_NOOP("text", "the text for the window cannot be read"),
                   QT_TRANSLATE_NOOP("text", "allowed, once below a step: - **In the window.** Text"));
    step_->inWindow = text;
}

/// "- **Not if** `expression`: text"
void LessonStepReader::readDetour(std::string_view line) {
    if (!isBelowRequest())
        return;
    LineCursor cursor(line);
    const auto condition = cursor.take(" `") ? cursor.upTo("`: ") : std::nullopt;
    if (!condition || cursor.rest().empty() || !step_->goal)
        return add(number_, QT_TRANSLATE_NOOP("text", "the exception cannot be read"),
                   QT_TRANSLATE_NOOP("text", "allowed, below a goal: - **Not if** `expression`: why not"));
    step_->detours.push_back({std::string(*condition), std::string(cursor.rest()), number_});
}

/// "- **Q5 number.** text `moment` → `expression`"
void LessonStepReader::readQuestion(std::string_view line) {
    LineCursor cursor(line);
    cursor.take("**Q");
    Question question;
    question.line = number_;
    question_ = nullptr;
    const auto count = cursor.number();
    const auto kind = count && cursor.take(" ") ? cursor.upTo(".** ") : std::nullopt;
    const auto text = kind ? cursor.upTo(" `{") : std::nullopt;
    const auto moment = text ? cursor.upTo("`") : std::nullopt;
    if (!moment || step_ == nullptr) {
        add(number_, QT_TRANSLATE_NOOP("text", "the question cannot be read"),
            QT_TRANSLATE_NOOP("text", "allowed, below a step: - **Q1 number.** Text `{\"quiet\":true}` → `S1.term`"));
        return;
    }
    question.number = static_cast<std::uint32_t>(*count);
    question.text = trimmed(*text);
    if (!numbers_.insert(question.number).second)
        add(number_, {QT_TRANSLATE_NOOP("text", "there is already a Q%1"), {number(question.number)}});
    if (auto read = readMoment("{" + std::string(*moment)))
        question.shown = std::move(*read);
    else
        add(read.error());
    if (cursor.take(" → `") || cursor.take(" -> `"))
        question.value = cursor.upTo("`").value_or("");
    readKind(*kind, question);
    step_->questions.push_back(std::move(question));
    question_ = &step_->questions.back();
}

void LessonStepReader::readKind(std::string_view name, Question& question) {
    std::string names;
    for (const QuestionKind kind :
         {QuestionKind::server, QuestionKind::entry, QuestionKind::number, QuestionKind::answers}) {
        names += (names.empty() ? "" : ", ") + std::string(questionKindName(kind));
        if (name != questionKindName(kind))
            continue;
        question.kind = kind;
        if ((kind == QuestionKind::answers) != question.value.empty())
            add(number_, QT_TRANSLATE_NOOP("text", "the right answer is missing or misplaced"),
                QT_TRANSLATE_NOOP("text", "allowed: → `expression`; for the kind answers, one in each answer"));
        return;
    }
    add(number_, {QT_TRANSLATE_NOOP("text", "there is no question of the kind “%1”"), {printable(name)}},
        {QT_TRANSLATE_NOOP("text", "allowed: %1"), {names}});
}

/// "label `condition`: text", "right: text", or "1 or 2: text"
void LessonStepReader::readChoice(std::string_view line) {
    if (question_ == nullptr) {
        add(number_, QT_TRANSLATE_NOOP("text", "this answer has no question"));
        return;
    }
    Choice choice;
    choice.line = number_;
    LineCursor cursor(line);
    const bool isLabelled = question_->kind == QuestionKind::answers;
    const auto label = cursor.upTo(isLabelled ? " `" : ": ");
    const auto condition = isLabelled && label ? cursor.upTo("`: ") : std::nullopt;
    choice.text = cursor.rest();
    if (!label || (isLabelled && !condition) || choice.text.empty()) {
        add(number_, QT_TRANSLATE_NOOP("text", "the answer cannot be read"),
            isLabelled ? Text(QT_TRANSLATE_NOOP("text", "allowed: - Answer `expression`: why it is right or wrong"))
                       : Text(QT_TRANSLATE_NOOP("text", "allowed: - right: why, and - 3: why that is wrong")));
        return;
    }
    if (isLabelled) {
        choice.label = keepsMarkup_ ? std::string(*label) : withoutMarkup(std::string(*label));
        choice.condition = *condition;
    } else if (*label != "right") {
        choice.values = valuesOf(withoutMarkup(std::string(*label)));
    }
    if (!isLabelled && choice.values.empty() != question_->choices.empty())
        add(number_, QT_TRANSLATE_NOOP("text", "the right answer must come first, and only once"),
            QT_TRANSLATE_NOOP("text", "allowed: - right: why"));
    question_->choices.push_back(std::move(choice));
}

void LessonStepReader::readItem(std::string_view line) {
    if (line.starts_with("**Q") &&
        (!question_ || line.find("`{") != std::string_view::npos || leadingNumber(line.substr(3)) > 0))
        return readQuestion(line);
    if (line.starts_with(kHintLabel))
        return readHint(line.substr(kHintLabel.size()));
    if (line.starts_with(kDetourLabel))
        return readDetour(line.substr(kDetourLabel.size()));
    if (line.starts_with(kInWindowLabel))
        return readInWindow(trimmed(line.substr(kInWindowLabel.size())));
    readChoice(line);
}

bool LessonStepReader::readParagraph(const std::string& text, bool isInItem) {
    if (isInItem && question_ && !question_->choices.empty()) {
        question_->choices.back().text = sideBySide(question_->choices.back().text, text);
        return true;
    }
    // The step's text is shown before its questions, so what follows them could give an answer away.
    if (isInItem || !step_ || question_)
        return false;
    step_->text = sideBySide(step_->text, text);
    readRequest(*step_);
    return true;
}

void LessonStepReader::endStep() {
    step_ = nullptr;
    question_ = nullptr;
}

Expected<LessonMoment> readMoment(std::string_view text) {
    return readObject<LessonMoment>(text, [](const JsonValue& value) -> std::optional<LessonMoment> {
        if (value.json().contains("event") && value.json().size() == 1) {
            const auto event = JsonObject(value).find("event")->integer(0, kMaximumSeed);
            return event ? std::optional<LessonMoment>(placement::AtEvent{*event, {}}) : std::nullopt;
        }
        auto condition = StepReader(ServerSet()).condition(value);
        return condition ? std::optional<LessonMoment>(std::move(*condition)) : std::nullopt;
    });
}

} // namespace raft
