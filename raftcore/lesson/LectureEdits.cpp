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

static std::string plainPoint(const std::string& paragraph) {
    return withoutMarkup(paragraph.substr(paragraph.starts_with("- ") ? 2 : 0));
}

std::string linesOf(const TextSlide& slide) {
    std::string lines;
    for (const std::string& paragraph : slide.paragraphs)
        lines += (lines.empty() ? "" : "\n") + plainPoint(paragraph);
    return lines;
}

void setLines(TextSlide& slide, std::string_view lines) {
    std::vector<std::string_view> typed;
    while (!lines.empty()) {
        if (const std::string_view line = trimmed(takeUntil(lines, '\n')); !line.empty())
            typed.push_back(line);
    }
    const std::vector<std::string> before = std::exchange(slide.paragraphs, {});
    for (const std::string_view line : typed) {
        const auto same = std::find_if(before.begin(), before.end(),
                                       [line](const std::string& each) { return plainPoint(each) == line; });
        if (same != before.end()) {
            slide.paragraphs.push_back(*same);
            continue;
        }
        const std::size_t marker = markerLength(line);
        const auto old = typed.size() == before.size() ? slide.paragraphs.size() : likelyOriginal(before, line);
        const std::string words =
            withMarkupOf(old ? before[*old].substr(markerLength(before[*old])) : "", line.substr(marker));
        const bool wasProse = typed.size() == before.size() && markerLength(before[slide.paragraphs.size()]) == 0;
        if (marker > 0 && isDigit(line.front()))
            slide.paragraphs.push_back(number(leadingNumber(line)) + ". " + words);
        else
            slide.paragraphs.push_back(wasProse && marker == 0 ? words : "- " + words);
    }
}

} // namespace raft
