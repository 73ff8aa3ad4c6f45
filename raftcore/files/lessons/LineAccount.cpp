// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/LineAccount.h"

#include "raftcore/values/Letters.h"

#include <algorithm>

namespace raft {

void LineAccount::set(LineRange range, Fate fate) {
    for (std::size_t number = range.first; number <= range.last; ++number)
        fates_[number] = std::max(fates_[number], fate);
}

void LineAccount::use(LineRange range) { set(range, Fate::used); }
void LineAccount::useOnSlide(LineRange range) { set(range, Fate::onSlide); }
void LineAccount::drop(LineRange range) { set(range, Fate::dropped); }

/// False for rules, fences and empty points, and for the addresses of links. A footnote only looks like one of those.
static bool hasWords(std::string_view line) {
    line = trimmed(line);
    if (isLinkDefinition(line) && !line.starts_with("[^"))
        return false;
    return line.find_first_not_of("-=*_+|:>#`~ \t") != std::string_view::npos;
}

void LineAccount::report(LessonFile& file) const {
    const bool isLecture = file.kind == LessonFileKind::lecture;
    FileNotice onSlides{{},
                        QT_TRANSLATE_NOOP("text", "a lesson does not show this"),
                        {QT_TRANSLATE_NOOP("text", "to show it on a slide, make the file a lecture with the line %1"),
                         {markText(LessonFileKind::lecture)}}};
    FileNotice unshown{
        {},
        QT_TRANSLATE_NOOP("text", "this is not shown"),
        QT_TRANSLATE_NOOP("text",
                          "text is shown only before or after the steps, and only if it is Markdown without HTML")};
    const FileNotice* open = nullptr;
    for (std::size_t number = 1; number <= lines_.count(); ++number) {
        if (!hasWords(lines_.line(number)))
            continue;
        const Fate fate = fates_[number];
        const bool isShown = fate == Fate::used || (fate == Fate::onSlide && isLecture);
        FileNotice* notice = isShown ? nullptr : fate == Fate::onSlide ? &onSlides : &unshown;
        if (notice && notice != open)
            notice->lines.push_back({number, number});
        if (notice)
            notice->lines.back().last = number;
        open = notice;
    }
    for (const FileNotice* each : {&onSlides, &unshown}) {
        if (!each->lines.empty())
            file.notices.push_back(*each);
    }
}

void addUpgradeNotice(LessonFile& file, LineRange lines, const char* problem, const char* advice) {
    if (!file.mark && !file.lessons.empty())
        addNotice(file.notices, {{lines}, problem, {advice, {markText(file.kind)}}, true});
}

/// Only in such a file were the quotations above a scenario private.
static bool wasLecture(const LessonFile& file) {
    const auto holdsRun = [](const Lesson& lesson) { return !lesson.parts.front().run.empty(); };
    return std::any_of(file.lessons.begin(), file.lessons.end(), holdsRun) &&
           (file.lessons.size() > 1 || !file.title.empty());
}

void reportUpgrade(LessonFile& file, const EditedLines& lines) {
    for (std::size_t i = 0; file.kind == LessonFileKind::lecture && i < file.sections.size(); ++i) {
        const std::size_t first = file.sections[i].lines.parts.front().all.first;
        addUpgradeNotice(
            file, {first, first},
            QT_TRANSLATE_NOOP("text", "version 1.0.0 kept this text out of all exports, but now it is a slide"),
            QT_TRANSLATE_NOOP("text",
                              "make it a quotation to keep it private, or add the line %1 to confirm the slide"));
    }
    const auto report = [&file](LineRange quotation) {
        addUpgradeNotice(file, quotation,
                         QT_TRANSLATE_NOOP("text", "version 1.0.0 showed this quotation, but now it is a private note"),
                         QT_TRANSLATE_NOOP("text", "remove its > to show it, or add the line %1 to confirm the note"));
    };
    const bool hadNotes = wasLecture(file);
    for (const LessonLines& lesson : file.lines) {
        for (const PartLines& part : lesson.parts) {
            std::vector<LineRange> quotations = part.notes;
            for (const auto& [step, notes] : part.stepNotes)
                quotations.insert(quotations.end(), notes.begin(), notes.end());
            for (const LineRange& each : quotations) {
                const bool isOpening = each.first < lesson.parts.front().scenario.first;
                // Without an empty line above it, it was a part of the step's text.
                const bool continuesStep = !part.steps.empty() && each.first > part.steps.front().front().first &&
                                           !trimmed(lines.line(each.first - 1)).empty();
                if ((isOpening && !hadNotes) || continuesStep)
                    report(each);
            }
        }
    }
}

} // namespace raft
