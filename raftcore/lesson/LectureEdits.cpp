// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/LectureEdits.h"

#include "raftcore/lesson/MarkupMerge.h"
#include "raftcore/values/Letters.h"

#include <algorithm>

namespace raft {

/// An example names its moments by their events.
static EventIndex eventsOf(const LessonMoment& moment) {
    const auto* placed = std::get_if<placement::AtEvent>(&moment);
    return placed ? placed->event : 0;
}

LessonStep& stepAt(LessonPart& part, EventIndex events) {
    const auto place = std::find_if(part.steps.begin(), part.steps.end(),
                                    [events](const LessonStep& each) { return eventsOf(each.moment) >= events; });
    if (place != part.steps.end() && eventsOf(place->moment) == events)
        return *place;
    return *part.steps.insert(place, {placement::AtEvent{events, {}}});
}

/// A typed line, with the bold words and the code of the text that it replaces.
static std::string withMarkupOf(const std::string& old, std::string_view typed) {
    const std::string plain = literalLine(typed);
    const std::string before = literalLine(withoutMarkup(old));
    const std::string merged = old == before ? plain : withSameChange(old, before, plain);
    return withoutMarkup(merged) == withoutMarkup(plain) ? merged : plain;
}

std::string captionOf(const LessonStep& step) { return withoutMarkup(partsOf(step).before); }

void setCaption(LessonStep& step, const std::string& caption) {
    if (caption == captionOf(step))
        return;
    const std::string rest(trimmed(std::string_view(step.text).substr(partsOf(step).before.size())));
    step.text = trimmed(withMarkupOf(partsOf(step).before, caption) + " " + rest);
}

std::string captionOf(const Screens& screens, const Screen& screen) {
    if (screen.kind != Screen::Kind::answer)
        return captionOf(screens.stepOf(screen));
    const std::vector<Choice>& choices = screens.questionOf(screen).choices;
    return choices.empty() ? std::string() : withoutMarkup(choices[screens.answerOf(screen).right].text);
}

void setReason(Question& question, std::size_t right, const std::string& reason) {
    Choice& choice = question.choices.empty() ? question.choices.emplace_back() : question.choices[right];
    if (reason != withoutMarkup(choice.text))
        choice.text = trimmed(withMarkupOf(choice.text, reason));
}

void followChangedRun(LessonPart& part, EventIndex shared, const Timeline& timeline) {
    std::erase_if(part.steps,
                  [shared](const LessonStep& each) { return eventsOf(each.moment) + (each.action ? 1 : 0) > shared; });
    for (LessonStep& step : part.steps)
        std::erase_if(step.questions, [shared](const Question& each) { return eventsOf(each.shown) > shared; });
    for (const Bookmark& bookmark : timeline.tree().bookmarks()) {
        if (bookmark.branch != kMainBranch || bookmark.events <= shared)
            continue;
        LessonStep& step = stepAt(part, bookmark.events);
        setCaption(step, bookmark.caption);
        step.notes = bookmark.notes;
    }
    if (part.steps.empty())
        stepAt(part, 0);
}

static std::string typedParagraph(const std::string& paragraph) {
    SlideBlock block = slideBlockOf(paragraph);
    if (block.marker == "-")
        block.marker.clear();
    if (block.isText())
        block.text = withoutMarkup(block.text);
    for (std::vector<std::string>& row : block.rows)
        std::transform(row.begin(), row.end(), row.begin(), withoutMarkup);
    return paragraphOf(block);
}

std::string linesOf(const TextSlide& slide) {
    std::vector<std::string> lines(slide.paragraphs.size());
    std::transform(slide.paragraphs.begin(), slide.paragraphs.end(), lines.begin(), typedParagraph);
    return listOf(lines, "\n");
}

/// Takes one line, or all those of code or a table.
static std::string_view takeTypedParagraph(std::string_view& lines) {
    const std::string_view all = lines;
    const std::string_view first = takeUntil(lines, '\n');
    const std::string_view begin = trimmed(first);
    const std::string_view fence = begin.substr(0, begin.find_first_not_of('`'));
    const bool isTable = begin.starts_with('|') && isTableRule(lines.substr(0, lines.find('\n')));
    for (std::string_view rest = lines; !rest.empty() && (isTable || fence.size() >= 3);) {
        const std::string_view line = trimmed(takeUntil(rest, '\n'));
        if (isTable ? !trimmed(rest).starts_with('|') : line == fence) {
            lines = rest;
            return all.substr(0, static_cast<std::size_t>(line.data() + line.size() - all.data()));
        }
    }
    return first.substr(0, first.find_last_not_of(" \r") + 1);
}

/// `old` is what the block was made from, if anything.
static SlideBlock withMarkupOf(const SlideBlock& old, SlideBlock typed) {
    if (typed.isText())
        typed.text = withMarkupOf(old.isText() ? old.text : "", typed.text);
    // Markdown would do the same to the indentation of code.
    replaceAll(typed.text, "\t", "    ");
    for (std::size_t row = 0; row < typed.rows.size(); ++row) {
        for (std::size_t column = 0; column < typed.columns.size(); ++column) {
            const bool wasThere = row < old.rows.size() && column < old.columns.size();
            typed.rows[row][column] = withMarkupOf(wasThere ? old.rows[row][column] : "", typed.rows[row][column]);
        }
    }
    return typed;
}

void setLines(TextSlide& slide, std::string_view lines) {
    std::vector<std::string_view> typed;
    while (!lines.empty()) {
        if (const std::string_view paragraph = takeTypedParagraph(lines); !paragraph.empty())
            typed.push_back(paragraph);
    }
    const std::vector<std::string> before = std::exchange(slide.paragraphs, {});
    const bool isInPlace = typed.size() == before.size();
    for (const std::string_view line : typed) {
        const auto same = std::find_if(before.begin(), before.end(),
                                       [line](const std::string& each) { return typedParagraph(each) == line; });
        if (same != before.end()) {
            slide.paragraphs.push_back(*same);
            continue;
        }
        const auto position = isInPlace ? slide.paragraphs.size() : likelyOriginal(before, line);
        const SlideBlock old = position ? slideBlockOf(before[*position]) : SlideBlock();
        SlideBlock block = withMarkupOf(old, slideBlockOf(line));
        if (block.kind == SlideBlock::Kind::prose && !(isInPlace && old.kind == SlideBlock::Kind::prose))
            block.marker = "-";
        if (block.kind != SlideBlock::Kind::code || block.text.find_first_not_of(" \t\n") != std::string::npos)
            slide.paragraphs.push_back(paragraphOf(block));
    }
    tidyLists(slide.paragraphs);
}

} // namespace raft
