// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/LessonFile.h"

#include "raftcore/files/FieldReader.h"
#include "raftcore/files/LessonSpelling.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/files/ScenarioFileParts.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <set>
#include <utility>

// Reads line by line, with one function per kind of line.

namespace raft {

namespace {

/// The prefixes of the lines that belong to a step's action or goal.
constexpr std::string_view kHint = "- **Hint.**";
constexpr std::string_view kDetour = "- **Not if**";
/// The prefix of the line that only the window shows.
constexpr std::string_view kInWindow = "- **In the window.**";

/// Consumes a line from the front, piece by piece.
class Cursor {
public:
    explicit Cursor(std::string_view line) : rest_(line) {}

    bool take(std::string_view piece) {
        if (!rest_.starts_with(piece))
            return false;
        rest_.remove_prefix(piece.size());
        return true;
    }
    std::optional<std::uint64_t> number() {
        std::uint64_t value = 0;
        const auto read = std::from_chars(rest_.data(), rest_.data() + rest_.size(), value);
        if (read.ec != std::errc())
            return std::nullopt;
        rest_.remove_prefix(static_cast<std::size_t>(read.ptr - rest_.data()));
        return value;
    }
    /// Everything up to `piece`, which is consumed too; nothing if it doesn't occur.
    std::optional<std::string_view> upTo(std::string_view piece) {
        const std::size_t end = rest_.find(piece);
        if (end == std::string_view::npos)
            return std::nullopt;
        const std::string_view before = rest_.substr(0, end);
        rest_.remove_prefix(end + piece.size());
        return before;
    }
    /// Everything up to the bracket that closes an already consumed one.
    std::optional<std::string_view> upToClosing() {
        int open = 1;
        for (std::size_t i = 0; i < rest_.size(); ++i) {
            open += rest_[i] == '[' ? 1 : rest_[i] == ']' ? -1 : 0;
            if (open != 0)
                continue;
            const std::string_view before = rest_.substr(0, i);
            rest_.remove_prefix(i + 1);
            return before;
        }
        return std::nullopt;
    }
    [[nodiscard]] std::string_view rest() const { return trimmed(rest_); }

private:
    std::string_view rest_;
};

std::optional<Highlight> highlightOf(std::string_view word) {
    Cursor cursor(word);
    if (cursor.take("C")) {
        if (const auto client = cursor.number(); client && cursor.rest().empty())
            return Highlight{Highlight::Kind::client, static_cast<std::uint32_t>(*client)};
    }
    cursor = Cursor(word);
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

std::string highlightText(const Highlight& each) {
    using Kind = Highlight::Kind;
    if (each.kind == Kind::panel)
        return each.panel;
    std::string text = (each.kind == Kind::client ? "C" : "S") + number(each.from);
    if (each.kind == Kind::link || each.kind == Kind::messages)
        text += (each.kind == Kind::link ? "-S" : ">S") + number(each.to);
    if (each.kind == Kind::log || each.kind == Kind::entry)
        text += ".log";
    return each.kind == Kind::entry ? text + "[" + number(each.index) + "]" : text;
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

std::string joinedValues(const std::vector<std::string>& values) {
    std::string text;
    for (std::size_t i = 0; i < values.size(); ++i)
        text += (i == 0 ? "" : i + 1 == values.size() ? " or " : ", ") + values[i];
    return text;
}

/// A JSON object in a text, or an error without its place.
Expected<Json> parseLessonObject(std::string_view text) {
    std::vector<Error> duplicateKeys;
    auto json = readJson(text, duplicateKeys);
    if (json && !duplicateKeys.empty())
        return tl::unexpected(duplicateKeys.front());
    if (json && !json->is_object())
        return failure({}, {QT_TRANSLATE_NOOP("text", "“%1” is not an object"), {shortened(printable(text), 40)}});
    return json;
}

/// The result of `read` for a JSON object, or the first problem.
template <typename Result>
Expected<Result> readObject(std::string_view text, const std::function<std::optional<Result>(const JsonValue&)>& read) {
    const auto json = parseLessonObject(text);
    if (!json)
        return tl::unexpected(json.error());
    Findings findings;
    auto result = read(JsonValue(*json, "", findings));
    if (!findings.problems.empty())
        return tl::unexpected(findings.problems.front());
    if (!result)
        return failure({}, {QT_TRANSLATE_NOOP("text", "“%1” cannot be read"), {shortened(printable(text), 40)}});
    return std::move(*result);
}

class LessonReader {
public:
    /// The text, as `respelled` gives it, must outlive the reader.
    explicit LessonReader(std::string_view text) : text_(text) {}

    tl::expected<std::vector<Lesson>, std::vector<Error>> read() {
        while (next()) {
            const bool isHeading = line_.starts_with("# ") || line_.starts_with("## ");
            if (isHeading)
                begin();
            else if (lesson_)
                readLine();
        }
        end();
        if (lessons_.empty() && problems_.empty())
            add(1, QT_TRANSLATE_NOOP("text", "no lesson found"),
                QT_TRANSLATE_NOOP("text", "allowed: a heading and, below it, a line Scenario **`name`** (seed 7)"));
        if (!problems_.empty())
            return tl::unexpected(std::move(problems_));
        return std::move(lessons_);
    }

private:
    bool next() {
        if (at_ >= text_.size())
            return false;
        line_ = following();
        at_ += line_.size() + 1;
        number_ += 1 + std::exchange(joinedLines_, 0);
        return true;
    }
    /// The line after the current one.
    [[nodiscard]] std::string_view following() const { return text_.substr(at_, text_.find('\n', at_) - at_); }
    /// Appends the current line's continuation lines, as Markdown defines them.
    void joinLines() {
        while (at_ < text_.size()) {
            const std::string_view more = trimmed(following());
            if (more.empty() || isBeginning(more))
                return;
            if (joinedLines_++ == 0)
                joined_ = trimmed(line_);
            joined_ += " " + std::string(more);
            line_ = joined_;
            at_ += following().size() + 1;
        }
    }
    /// True if a line starts something new instead of continuing the previous line.
    static bool isBeginning(std::string_view line) {
        const std::size_t digits = line.find_first_not_of("0123456789");
        const bool isCounted = digits != 0 && digits != std::string_view::npos && line.substr(digits).starts_with(". ");
        return isCounted || line.starts_with("#") || line.starts_with("- ") || line.starts_with("```") ||
               line.starts_with("Scenario **`");
    }
    void add(std::size_t line, Text problem, Text allowed = {}) {
        if (problems_.size() < kMaximumProblems)
            problems_.push_back({"line " + number(line), std::move(problem), std::move(allowed)});
    }
    /// Notes a problem in a piece of the current line; the error can have its own position within that piece.
    void add(const Error& error) {
        add(number_, error.problem, error.allowed);
        // Keep JSON pointers only: a syntax error's position within the piece would not help the user.
        if (error.where.starts_with('/'))
            problems_.back().where += ", " + error.where;
    }

    /// A heading: "# Title" or "## 3. Title".
    void begin() {
        end();
        Cursor cursor(line_.substr(line_.find(' ') + 1));
        lesson_.emplace();
        lesson_->line = number_;
        if (const auto count = cursor.number(); count && cursor.take(". "))
            lesson_->number = static_cast<std::uint32_t>(*count);
        else
            cursor = Cursor(line_.substr(line_.find(' ') + 1));
        lesson_->title = cursor.rest();
    }
    /// A heading without a scenario is not a lesson.
    void end() {
        if (lesson_ && !lesson_->parts.empty())
            lessons_.push_back(std::move(*lesson_));
        lesson_.reset();
        step_ = nullptr;
        question_ = nullptr;
    }

    /// "Scenario **`name`** (seed 7)", also with a typo in the first word: otherwise its questions would be lost
    /// silently.
    static bool isScenarioLine(std::string_view line) {
        return line.starts_with("Scenario **`") ||
               (!line.starts_with("- ") && !line.starts_with('>') && line.find(" **`") == line.find(' ') &&
                line.find("`** (seed ") != std::string_view::npos);
    }

    void readLine() {
        const std::string_view line = trimmed(line_);
        if (line.empty())
            return;
        if (isScenarioLine(line))
            return readScenarioLine(line);
        if (line.starts_with("```"))
            return readBlock();
        if (lesson_->parts.empty())
            return readOpening(line);
        const bool isStep = isDigit(line[0]);
        joinLines();
        const std::string_view whole = trimmed(line_);
        if (isStep)
            return readStep(whole);
        if (whole.starts_with("- **Q"))
            return readQuestion(whole);
        if (whole.starts_with(kHint))
            return readHint(whole.substr(kHint.size()));
        if (whole.starts_with(kDetour))
            return readDetour(whole.substr(kDetour.size()));
        if (whole.starts_with(kInWindow))
            return readInWindow(trimmed(whole.substr(kInWindow.size())));
        if (whole.starts_with("- "))
            return readChoice(whole.substr(2));
        add(number_, QT_TRANSLATE_NOOP("text", "this text does not belong to a step"),
            QT_TRANSLATE_NOOP("text", "allowed: text in the line of its step, or right below it"));
    }

    /// "*After this you can …* 8 min · §5.1", or a paragraph.
    void readOpening(std::string_view line) {
        const char sign = line[0];
        const std::size_t end = line.find(std::string{sign, ' '}, 1);
        const bool isAim = lesson_->aim.empty() && (sign == '_' || sign == '*') && line.find(sign, 1) > 1;
        if (!isAim) {
            lesson_->notes.emplace_back(line);
            return;
        }
        lesson_->aim = line.substr(1, (end == std::string_view::npos ? line.rfind(sign) : end) - 1);
        if (end == std::string_view::npos)
            return;
        Cursor cursor(line.substr(end + 2));
        if (const auto minutes = cursor.number(); minutes && cursor.take(" min"))
            lesson_->minutes = static_cast<std::uint32_t>(*minutes);
        cursor.take(" · ");
        lesson_->section = cursor.rest();
    }

    void readScenarioLine(std::string_view line) {
        Cursor cursor(line);
        const auto name = cursor.take("Scenario **`") ? cursor.upTo("`**") : std::nullopt;
        const auto seed = name && cursor.take(" (seed ") ? cursor.number() : std::nullopt;
        if (!seed || name->empty() || name->find_first_of("/\\") != std::string_view::npos) {
            add(number_, QT_TRANSLATE_NOOP("text", "the scenario cannot be read"),
                QT_TRANSLATE_NOOP("text", "allowed: Scenario **`name`** (seed 7)"));
            return;
        }
        LessonPart part;
        part.scenario = *name;
        part.seed = *seed;
        part.line = number_;
        lesson_->parts.push_back(std::move(part));
        step_ = nullptr;
        question_ = nullptr;
    }

    /// A code block after the scenario line holds the scenario file's text.
    void readBlock() {
        const std::size_t begin = number_;
        std::string text;
        while (next() && !trimmed(line_).starts_with("```"))
            text += std::string(line_) + "\n";
        if (!lesson_->parts.empty() && step_ == nullptr && lesson_->parts.back().run.empty())
            lesson_->parts.back().run = std::move(text);
        else
            add(begin, QT_TRANSLATE_NOOP("text", "unexpected block of code"),
                QT_TRANSLATE_NOOP("text", "allowed: one after the line of a scenario, with its file"));
    }

    /// "1. `moment` [highlights] text"
    void readStep(std::string_view line) {
        Cursor cursor(line);
        LessonStep step;
        step.line = number_;
        cursor.number();
        const bool isCounted = cursor.take(". `");
        const auto moment = isCounted ? cursor.upTo("` [") : std::nullopt;
        const auto marks = moment ? cursor.upToClosing() : std::nullopt;
        question_ = nullptr;
        step_ = nullptr;
        if (!marks) {
            add(number_, QT_TRANSLATE_NOOP("text", "the step cannot be read"),
                QT_TRANSLATE_NOOP("text", "allowed: 1. `{\"quiet\":true}` [S1] Text"));
            return;
        }
        if (auto read = readMoment(*moment))
            step.moment = std::move(*read);
        else
            add(read.error());
        readHighlights(*marks, step);
        step.text = cursor.rest();
        readRequest(step);
        lesson_->parts.back().steps.push_back(std::move(step));
        step_ = &lesson_->parts.back().steps.back();
    }

    void readHighlights(std::string_view marks, LessonStep& step) {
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
    void readReveal(std::string_view word, LessonStep& step) {
        if (const auto reveal = revealNamed(word.substr(1)))
            step.reveals.insert(*reveal);
        else
            add(number_, {QT_TRANSLATE_NOOP("text", "“%1” reveals nothing"), {printable(word)}},
                {QT_TRANSLATE_NOOP("text", "allowed: %1"), {revealNames()}});
    }

    /// The action or goal in a step's text.
    void readRequest(LessonStep& step) {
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
    bool isBelowRequest() {
        if (step_ != nullptr && question_ == nullptr && (step_->action || step_->goal))
            return true;
        add(number_, QT_TRANSLATE_NOOP("text", "this line has no action or goal to belong to"),
            QT_TRANSLATE_NOOP("text", "allowed: right below the step that asks for one"));
        return false;
    }

    /// "- **Hint.** text"
    void readHint(std::string_view text) {
        if (!isBelowRequest())
            return;
        if (!step_->hint.empty() || trimmed(text).empty())
            return add(number_, QT_TRANSLATE_NOOP("text", "the hint cannot be read"),
                       QT_TRANSLATE_NOOP("text", "allowed, once below a step: - **Hint.** Text"));
        step_->hint = trimmed(text);
    }

    /// "- **In the window.** text"
    void readInWindow(std::string_view text) {
        if (step_ == nullptr || !step_->inWindow.empty() || text.empty())
            return add(number_, QT_TRANSLATE_NOOP("text", "the text for the window cannot be read"),
                       QT_TRANSLATE_NOOP("text", "allowed, once below a step: - **In the window.** Text"));
        step_->inWindow = text;
    }

    /// "- **Not if** `expression`: text"
    void readDetour(std::string_view line) {
        if (!isBelowRequest())
            return;
        Cursor cursor(line);
        const auto condition = cursor.take(" `") ? cursor.upTo("`: ") : std::nullopt;
        if (!condition || cursor.rest().empty() || !step_->goal)
            return add(number_, QT_TRANSLATE_NOOP("text", "the exception cannot be read"),
                       QT_TRANSLATE_NOOP("text", "allowed, below a goal: - **Not if** `expression`: why not"));
        step_->detours.push_back({std::string(*condition), std::string(cursor.rest()), number_});
    }

    /// "- **Q5 number.** text `moment` → `expression`"
    void readQuestion(std::string_view line) {
        Cursor cursor(line);
        cursor.take("- **Q");
        Question question;
        question.line = number_;
        question_ = nullptr;
        const auto count = cursor.number();
        const auto kind = count && cursor.take(" ") ? cursor.upTo(".** ") : std::nullopt;
        const auto text = kind ? cursor.upTo(" `{") : std::nullopt;
        const auto moment = text ? cursor.upTo("`") : std::nullopt;
        if (!moment || step_ == nullptr) {
            add(number_, QT_TRANSLATE_NOOP("text", "the question cannot be read"),
                QT_TRANSLATE_NOOP("text",
                                  "allowed, below a step: - **Q1 number.** Text `{\"quiet\":true}` → `S1.term`"));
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

    void readKind(std::string_view name, Question& question) {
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
    void readChoice(std::string_view line) {
        if (question_ == nullptr) {
            add(number_, QT_TRANSLATE_NOOP("text", "this answer has no question"));
            return;
        }
        Choice choice;
        choice.line = number_;
        Cursor cursor(line);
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
            choice.label = *label;
            choice.condition = *condition;
        } else if (*label != "right") {
            choice.values = valuesOf(*label);
        }
        if (!isLabelled && choice.values.empty() != question_->choices.empty())
            add(number_, QT_TRANSLATE_NOOP("text", "the right answer must come first, and only once"),
                QT_TRANSLATE_NOOP("text", "allowed: - right: why"));
        question_->choices.push_back(std::move(choice));
    }

    std::string_view text_;
    std::size_t at_ = 0;
    std::size_t number_ = 0;
    std::string_view line_;
    /// The current line joined with its continuation lines, and how many of those there are.
    std::string joined_;
    std::size_t joinedLines_ = 0;
    std::vector<Lesson> lessons_;
    std::vector<Error> problems_;
    std::optional<Lesson> lesson_;
    LessonStep* step_ = nullptr;
    Question* question_ = nullptr;
    std::set<std::uint32_t> numbers_;
};

void writeQuestion(const Question& question, std::string& text) {
    text += "   - **Q" + number(question.number) + " " + questionKindName(question.kind) + ".** " + question.text +
            " `" + momentText(question.shown) + "`";
    if (!question.value.empty())
        text += " → `" + question.value + "`";
    text += "\n";
    for (const Choice& choice : question.choices) {
        text += "     - ";
        if (question.kind == QuestionKind::answers)
            text += choice.label + " `" + choice.condition + "`";
        else
            text += choice.values.empty() ? "right" : joinedValues(choice.values);
        text += ": " + choice.text + "\n";
    }
}

} // namespace

bool isLessonText(std::string_view text) {
    // The beginning is enough to recognize a run, which can be long.
    constexpr std::size_t kBeginning = 256;
    const std::string first = inUtf8(text.substr(0, kBeginning));
    const std::size_t begin = first.find_first_not_of(" \r\n\t");
    if (begin == std::string::npos || first[begin] == '{')
        return false;
    const std::string lesson = respelled(inUtf8(text.substr(0, kMaximumLessonBytes)));
    return lesson.find("Scenario **`") != std::string::npos || lesson.find("`** (seed ") != std::string::npos;
}

tl::expected<std::vector<Lesson>, std::vector<Error>> readLessons(std::string_view text) {
    if (text.size() > kMaximumLessonBytes)
        return tl::unexpected(
            std::vector<Error>{{{},
                                {QT_TRANSLATE_NOOP("text", "the file has %1 bytes"), {number(text.size())}},
                                {QT_TRANSLATE_NOOP("text", "allowed: at most %1"), {number(kMaximumLessonBytes)}}}});
    const std::string plain = inUtf8(text);
    if (const auto wrong = firstWrongByte(plain))
        return tl::unexpected(
            std::vector<Error>{{placeAfter(std::string_view(plain).substr(0, *wrong)), kNoUtf8, kSaveAsUtf8}});
    const std::string spelled = respelled(plain);
    return LessonReader(spelled).read();
}

std::string writeLesson(const Lesson& lesson) {
    std::string text = "# " + (lesson.number == 0 ? "" : number(lesson.number) + ". ") + lesson.title + "\n";
    if (!lesson.aim.empty()) {
        text += "*" + lesson.aim + "*";
        const std::string minutes = lesson.minutes == 0 ? "" : number(lesson.minutes) + " min";
        const std::string both = minutes + (minutes.empty() || lesson.section.empty() ? "" : " · ") + lesson.section;
        text += (both.empty() ? "" : " " + both) + "\n";
    }
    for (const std::string& note : lesson.notes)
        text += "\n" + note + "\n";
    for (const LessonPart& part : lesson.parts) {
        text += "\nScenario **`" + part.scenario + "`** (seed " + number(part.seed) + ")\n";
        if (!part.run.empty())
            text += "```json\n" + part.run + (part.run.ends_with('\n') ? "" : "\n") + "```\n";
        for (std::size_t i = 0; i < part.steps.size(); ++i) {
            const LessonStep& step = part.steps[i];
            std::string marks;
            for (const Highlight& each : step.highlights)
                marks += (marks.empty() ? "" : " ") + highlightText(each);
            for (const Reveal each : step.reveals)
                marks += (marks.empty() ? "+" : " +") + std::string(revealName(each));
            text += number(i + 1) + ". `" + momentText(step.moment) + "` [" + marks + "] " + step.text + "\n";
            if (!step.inWindow.empty())
                text += "   " + std::string(kInWindow) + " " + step.inWindow + "\n";
            if (!step.hint.empty())
                text += "   " + std::string(kHint) + " " + step.hint + "\n";
            for (const Detour& each : step.detours)
                text += "   " + std::string(kDetour) + " `" + each.condition + "`: " + each.text + "\n";
            for (const Question& question : step.questions)
                writeQuestion(question, text);
        }
    }
    return text;
}

std::string jsonText(const std::string& text) { return onOneLine(text); }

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

std::string momentText(const LessonMoment& moment) {
    if (const auto* placed = std::get_if<placement::AtEvent>(&moment))
        return "{\"event\":" + number(placed->event) + "}";
    return onOneLine(conditionJson(std::get<Condition>(moment)));
}

} // namespace raft
