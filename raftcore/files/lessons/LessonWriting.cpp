// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/ScenarioFileParts.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/files/lessons/LessonSteps.h"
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

/// Keeps a text from beginning a heading, a quotation, a list or code.
std::string asParagraph(std::string text) {
    if (const std::size_t sign = text.find_first_not_of("0123456789"); sign != std::string::npos) {
        const std::string_view rest = std::string_view(text).substr(sign);
        if (sign > 0 ? rest.starts_with(". ") || rest.starts_with(") ") : rest.find_first_of("#>+-~[") == 0)
            text.insert(sign, "\\");
    }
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

/// A step without its number.
std::string writtenStep(const LessonStep& step) {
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
    for (const Question& question : step.questions)
        writeQuestion(question, text);
    return text;
}

std::string numberedStep(std::size_t position, const LessonStep& step) {
    const std::string marker = number(position + 1) + ". ";
    std::string text = writtenStep(step);
    replaceAll(text, "\n   ", "\n" + std::string(marker.size(), ' '));
    return marker + text;
}

std::string scenarioLine(const LessonPart& part) {
    return "Scenario **`" + part.scenario + "`** (seed " + number(part.seed) + ")\n";
}

std::string writtenSteps(const std::vector<LessonStep>& steps) {
    std::string text = steps.empty() ? "" : "\n";
    for (std::size_t i = 0; i < steps.size(); ++i)
        text += numberedStep(i, steps[i]);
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

void removeStep(EditedLines& lines, const std::vector<LineRange>& step) {
    for (const LineRange& range : step)
        lines.replace(range, {});
}

/// Steps that stay, or only get more questions, keep their lines.
void editSteps(EditedLines& lines, const PartLines& place, const std::vector<LessonStep>& before,
               const std::vector<LessonStep>& after) {
    std::vector<std::string> written(before.size());
    std::transform(before.begin(), before.end(), written.begin(), writtenStep);
    std::size_t next = 0;
    for (std::size_t i = 0; i < after.size(); ++i) {
        const std::string text = writtenStep(after[i]);
        std::size_t same = next;
        while (same < before.size() && !text.starts_with(written[same]))
            ++same;
        if (same == before.size()) {
            if (next < before.size())
                lines.insertBefore(place.steps[next].front().first, numberedStep(i, after[i]));
            else
                lines.insertAfter(place.steps.back().back().last, numberedStep(i, after[i]));
            continue;
        }
        for (; next < same; ++next)
            removeStep(lines, place.steps[next]);
        const std::size_t first = place.steps[same].front().first;
        if (const std::string line(lines.line(first)); i != same && leadingNumber(line) == same + 1)
            lines.replace({first, first}, number(i + 1) + line.substr(number(same + 1).size()) + "\n");
        lines.insertAfter(place.steps[next++].back().last, text.substr(written[same].size()));
    }
    for (; next < before.size(); ++next)
        removeStep(lines, place.steps[next]);
}

} // namespace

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
    for (const std::string& note : lesson.notes)
        text += "\n" + asParagraph(note) + "\n";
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
        for (const std::vector<LineRange>& step : place.steps)
            removeStep(lines, step);
        lines.replace(place.scenario, scenarioLine(after));
    }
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
