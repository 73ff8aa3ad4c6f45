// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/ScenarioFileParts.h"
#include "raftcore/files/lessons/ForeignNotes.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/files/lessons/LessonSteps.h"
#include "raftcore/files/lessons/MarkdownBlocks.h"
#include "raftcore/values/Letters.h"

// Writes lessons as Markdown that formatters leave alone: an empty line stands before each list and each block of code.

namespace raft {
namespace {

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

std::string joinedValues(const std::vector<std::string>& values) {
    std::string text;
    for (std::size_t i = 0; i < values.size(); ++i)
        text += (i == 0 ? "" : i + 1 == values.size() ? " or " : ", ") + values[i];
    return text;
}

void writeQuestion(const Question& question, std::string& text) {
    text += "   - **Q" + number(question.number) + " " + questionKindName(question.kind) + ".** " + question.text +
            " `" + momentText(question.shown) + "`";
    if (!question.value.empty())
        text += " → `" + question.value + "`";
    text += "\n";
    for (const Choice& choice : question.choices) {
        text += "     - ";
        if (question.kind == QuestionKind::answers)
            text += asParagraph(literalLine(choice.label)) + " `" + choice.condition + "`";
        else
            text += choice.values.empty() ? "right" : joinedValues(choice.values);
        text += ": " + choice.text + "\n";
    }
}

/// A step without its number, its questions and its notes.
std::string writtenHead(const LessonStep& step) {
    std::string marks;
    for (const Highlight& each : step.highlights)
        marks += (marks.empty() ? "" : " ") + highlightText(each);
    for (const Reveal each : step.reveals)
        marks += (marks.empty() ? "+" : " +") + std::string(revealName(each));
    std::string text = "`" + momentText(step.moment) + "` [" + marks + "] " + step.text + "\n";
    if (!step.inWindow.empty())
        text += "   - " + std::string(kInWindowLabel) + " " + step.inWindow + "\n";
    if (!step.hint.empty())
        text += "   - " + std::string(kHintLabel) + " " + step.hint + "\n";
    for (const Detour& each : step.detours)
        text += "   - " + std::string(kDetourLabel) + " `" + each.condition + "`: " + each.text + "\n";
    return text;
}

/// Pandoc sees a quotation only after an empty line.
std::string writtenNotes(const LessonStep& step) {
    return step.notes.empty() ? "" : "\n" + quotationOf(step.notes, "   ") + "\n";
}

std::string writtenStep(const LessonStep& step) {
    std::string text = writtenHead(step);
    for (const Question& question : step.questions)
        writeQuestion(question, text);
    return text + writtenNotes(step);
}

/// Indents the items of a step as far as its number needs.
std::string belowNumber(std::size_t position, std::string text) {
    text.insert(0, "\n");
    replaceAll(text, "\n   ", "\n" + std::string(number(position + 1).size() + 2, ' '));
    return text.substr(1);
}

std::string numberedStep(std::size_t position, const std::string& text) {
    return number(position + 1) + ". " + belowNumber(position, text);
}

std::string scenarioLine(const LessonPart& part) {
    return "Scenario **`" + part.scenario + "`** (seed " + number(part.seed) + ")\n";
}

std::string writtenSteps(const std::vector<LessonStep>& steps) {
    std::string text = steps.empty() ? "" : "\n";
    for (std::size_t i = 0; i < steps.size(); ++i)
        text += numberedStep(i, writtenStep(steps[i]));
    return text;
}

/// Whether a formatter has put two steps, or a step and the scenario, on one line.
bool sharesLines(const PartLines& place) {
    std::size_t last = place.scenario.last;
    for (const std::vector<LineRange>& step : place.steps) {
        if (step.front().first <= std::exchange(last, step.back().last))
            return true;
    }
    return false;
}

/// The lines of one step in a file.
class StepLines {
public:
    StepLines(EditedLines& lines, const PartLines& place, std::size_t position)
        : lines_(lines)
        , blocks_(place.steps[position]) {
        if (const auto found = place.stepNotes.find(position); found != place.stepNotes.end())
            notes_ = found->second;
    }

    [[nodiscard]] std::size_t first() const { return blocks_.front().first; }
    [[nodiscard]] std::size_t last() const {
        return std::max(blocks_.back().last, notes_.empty() ? 0 : notes_.back().last);
    }

    void remove() {
        replace(0, last() + 1, {});
        for (const LineRange& range : notes_)
            lines_.replace(range, {});
    }

    /// Its text, each of its questions and its notes keep their lines unless they differ.
    void edit(const LessonStep& before, std::size_t from, const LessonStep& after, std::size_t to) {
        const auto beginOf = [&](std::size_t i) {
            return i < before.questions.size() ? before.questions[i].line : last() + 1;
        };
        const std::string line(lines_.line(first()));
        if (writtenHead(before) != writtenHead(after))
            replace(0, beginOf(0),
                    editedHead(numberedStep(from, writtenHead(before)), numberedStep(to, writtenHead(after))));
        else if (from != to && leadingNumber(line) == from + 1)
            lines_.replace({first(), first()}, number(to + 1) + line.substr(number(from + 1).size()) + "\n");
        for (std::size_t i = 0; i < std::max(before.questions.size(), after.questions.size()); ++i) {
            if (i >= before.questions.size())
                lines_.insertAfter(blocks_.back().last, belowNumber(to, questionOf(after, i)));
            else if (questionOf(before, i) != questionOf(after, i))
                replace(beginOf(i), beginOf(i + 1), belowNumber(to, questionOf(after, i)));
        }
        if (before.notes != after.notes && notes_.empty())
            lines_.insertAfter(blocks_.back().last, belowNumber(to, writtenNotes(after)));
        else if (before.notes != after.notes)
            editQuotations(lines_, notes_, after.notes);
    }

private:
    /// The first line of a head has the step's text.
    [[nodiscard]] std::string editedHead(const std::string& before, const std::string& after) const {
        const std::size_t end = after.find('\n');
        return editedBlock(lines_, blocks_.front(), before.substr(0, before.find('\n')), after.substr(0, end)) +
               after.substr(end);
    }

    static std::string questionOf(const LessonStep& step, std::size_t position) {
        std::string text;
        if (position < step.questions.size())
            writeQuestion(step.questions[position], text);
        return text;
    }

    /// Replaces the blocks that begin on these lines; `end` is not one of them.
    void replace(std::size_t begin, std::size_t end, std::string text) {
        for (const LineRange& range : blocks_) {
            if (range.first >= begin && range.first < end)
                lines_.replace(range, std::exchange(text, {}));
        }
    }

    EditedLines& lines_;
    const std::vector<LineRange>& blocks_;
    std::vector<LineRange> notes_;
};

/// A step that was read from the file is known by its line, and any other by its text.
void editSteps(EditedLines& lines, const PartLines& place, const std::vector<LessonStep>& before,
               const std::vector<LessonStep>& after) {
    const auto isSame = [](const LessonStep& one, const LessonStep& other) {
        return one.line == other.line && (one.line != 0 || writtenHead(one) == writtenHead(other));
    };
    std::size_t next = 0;
    for (std::size_t i = 0; i < after.size(); ++i) {
        std::size_t same = next;
        while (same < before.size() && !isSame(before[same], after[i]))
            ++same;
        if (same == before.size()) {
            const std::string text = numberedStep(i, writtenStep(after[i]));
            if (next < before.size())
                lines.insertBefore(StepLines(lines, place, next).first(), text);
            else
                lines.insertAfter(StepLines(lines, place, next - 1).last(), text);
            continue;
        }
        for (; next < same; ++next)
            StepLines(lines, place, next).remove();
        StepLines(lines, place, next++).edit(before[same], same, after[i], i);
    }
    for (; next < before.size(); ++next)
        StepLines(lines, place, next).remove();
}

} // namespace

std::string asParagraph(std::string text) {
    if (const std::size_t sign = text.find_first_not_of("0123456789"); sign != std::string::npos) {
        const std::string_view rest = std::string_view(text).substr(sign);
        if (sign > 0 ? rest.starts_with(". ") || rest.starts_with(") ") : rest.find_first_of("#>+-~[") == 0)
            text.insert(sign, "\\");
    }
    if (!beginsForeignNote(text))
        return text;
    constexpr std::string_view kWideColon = "：";
    const std::size_t sign = text.find_first_of(":?^{<");
    // A backslash works only before a sign of ASCII.
    return text.find(kWideColon) < sign ? text.replace(text.find(kWideColon), kWideColon.size(), "&#65306;")
                                        : text.insert(std::min(sign, text.size()), "\\");
}

std::string writtenParagraph(const std::string& paragraph) {
    SlideBlock block = slideBlockOf(paragraph);
    block.depth = 0;
    if (block.isText())
        block.text = asParagraph(block.text);
    return paragraphOf(block);
}

std::string indentedLike(const std::string& paragraph, std::string written) {
    // Four spaces are enough below "- " and below "12. ", and too few to make code.
    const std::string indent(std::size_t{4} * slideBlockOf(paragraph).depth, ' ');
    replaceAll(written, "\n", "\n" + indent);
    return indent + written + "\n";
}

std::string writtenPicture(std::string path) {
    for (const char* sign : {"\\", "<", ">"})
        replaceAll(path, sign, std::string("\\") + sign);
    return "![](<" + path + ">)";
}

std::string writtenBlocks(const TextSlide& slide, const std::function<std::string(const std::string&)>& write) {
    std::string text;
    bool followsPoint = false;
    for (const std::string& each : slide.paragraphs) {
        const bool isPoint = slideBlockOf(each).marker == "-";
        if (std::exchange(followsPoint, isPoint) && isPoint)
            text.pop_back();
        text += indentedLike(each, write(each)) + "\n";
    }
    for (const std::string& picture : slide.pictures)
        text += writtenPicture(picture) + "\n\n";
    return text;
}

std::string runBlock(const std::string& run) {
    return run.empty() ? "" : "\n```json\n" + run + (run.ends_with('\n') ? "" : "\n") + "```\n";
}

std::string writeLesson(const Lesson& lesson, const std::string& quotation) {
    std::string text =
        "# " + (lesson.number == 0 ? "" : number(lesson.number) + ". ") + literalLine(lesson.title) + "\n";
    if (!lesson.aim.empty()) {
        text += "*" + literalLine(lesson.aim) + "*";
        const std::string minutes = lesson.minutes == 0 ? "" : number(lesson.minutes) + " min";
        const std::string both =
            minutes + (minutes.empty() || lesson.section.empty() ? "" : " · ") + literalLine(lesson.section);
        text += (both.empty() ? "" : " " + both) + "\n";
    }
    text += "\n" + writtenBlocks(lesson.opening);
    text.pop_back();
    if (!quotation.empty())
        text += "\n" + quotation;
    for (const LessonPart& part : lesson.parts)
        text += "\n" + scenarioLine(part) + runBlock(part.run) + writtenSteps(part.steps);
    return text;
}

void editPart(EditedLines& lines, const PartLines& place, const LessonPart& before, const LessonPart& after) {
    if (before == after)
        return;
    const bool isRunNew = place.run.first == 0;
    if (!isRunNew && before.run != after.run) {
        // A block without fences is code by its indentation.
        const std::string_view first = lines.line(place.run.first);
        const std::string indent(first.substr(0, first.find_first_not_of(" \t")));
        std::string run;
        for (std::string_view rest = after.run; !rest.empty();)
            run.append(before.run.starts_with(indent) ? "" : indent).append(takeUntil(rest, '\n')).append("\n");
        lines.replace(place.run, run);
    }
    if (sharesLines(place)) {
        for (std::size_t i = 0; i < place.steps.size(); ++i)
            StepLines(lines, place, i).remove();
    }
    if (sharesLines(place) || before.seed != after.seed)
        lines.replace(place.scenario, scenarioLine(after));
    if (isRunNew)
        lines.insertAfter(place.scenario.last, runBlock(after.run));
    if (sharesLines(place))
        lines.insertAfter(place.steps.back().back().last, writtenSteps(after.steps));
    else if (!before.steps.empty())
        editSteps(lines, place, before.steps, after.steps);
    else if (!after.steps.empty())
        lines.insertAfter(place.all.last, writtenSteps(after.steps) + "\n");
}

std::string jsonText(const std::string& text) { return onOneLine(text); }

std::string momentText(const LessonMoment& moment) {
    if (const auto* placed = std::get_if<placement::AtEvent>(&moment))
        return "{\"event\":" + number(placed->event) + "}";
    return onOneLine(conditionJson(std::get<Condition>(moment)));
}

} // namespace raft
