// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/Json.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/lessons/LectureSource.h"
#include "raftcore/files/lessons/MarkdownBlocks.h"
#include "raftcore/lesson/MarkupMerge.h"
#include "raftcore/values/Letters.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <functional>

// A lecture's file is its author's. So saving edits the lines of that file, and moves examples as whole ranges of
// lines.

namespace raft {
namespace {

std::string headingOf(const std::string& title) { return literalLine(title).empty() ? "Raft" : title; }

std::string headingLine(unsigned level, const std::string& title) {
    return std::string(level, '#') + " " + literalLine(headingOf(title)) + "\n";
}

std::string writtenParagraph(const std::string& paragraph) {
    const std::size_t marker = markerLength(paragraph);
    return paragraph.substr(0, marker) + asParagraph(paragraph.substr(marker));
}

std::string writtenParagraphs(const std::vector<std::string>& paragraphs,
                              const std::function<std::string(const std::string&)>& write = writtenParagraph) {
    std::string text;
    bool followsPoint = false;
    for (const std::string& each : paragraphs) {
        const bool isPoint = each.starts_with("- ");
        if (std::exchange(followsPoint, isPoint) && isPoint)
            text.pop_back();
        text += write(each) + "\n\n";
    }
    return text;
}

std::string writtenPicture(std::string path) {
    for (const char* sign : {"\\", "<", ">"})
        replaceAll(path, sign, std::string("\\") + sign);
    return path.empty() ? "" : "![](<" + path + ">)";
}

std::string writtenSlide(const std::string& title, const TextSlide& slide, const std::string& notes) {
    std::string text = headingLine(2, title) + "\n" + writtenParagraphs(slide.paragraphs);
    text += slide.picture.empty() ? "" : writtenPicture(slide.picture) + "\n\n";
    return notes.empty() ? text.substr(0, text.size() - 1) : text + quotationOf(notes);
}

std::vector<const Example*> runsIn(const std::vector<Example>& examples) {
    std::vector<const Example*> runs;
    for (const Example& each : examples) {
        if (!each.slide)
            runs.push_back(&each);
    }
    return runs;
}

/// The run's `view` with the example's what-ifs and endings; empty if there is none of them.
std::string viewInFile(const Example& example) {
    if (example.whatIfs.empty() && example.endings.empty())
        return example.run.view;
    Json view = Json::parse(example.run.view, nullptr, false);
    if (!view.is_object())
        view = Json::object();
    if (!example.whatIfs.empty())
        view[kWhatIfs] = example.whatIfs;
    if (!example.endings.empty())
        view[kEndings] = example.endings;
    return view.dump();
}

Expected<std::string> runTextOf(const Example& example) {
    Scenario run = example.run;
    run.view = viewInFile(example);
    const Expected<std::string> text = run.isRecorded() ? writeRecording(run) : writeScenario(run);
    return text ? text : failure(example.title, text.error().problem, text.error().allowed);
}

/// The valid JSON of a run with a different `view`, and otherwise the same bytes.
std::string withViewReplaced(std::string run, const std::string& view) {
    int depth = 0;
    std::size_t value = 0;
    for (std::size_t at = 0; at < run.size(); ++at) {
        if (run[at] == '"') {
            const bool isView = depth == 1 && run.compare(at, 6, "\"view\"") == 0;
            for (++at; run[at] != '"'; ++at)
                at += run[at] == '\\' ? 1U : 0U;
            if (isView && run[run.find_first_not_of(" \t\n", at + 1)] == ':')
                value = run.find_first_not_of(" \t\n:", at + 1);
        } else if (run[at] == '{' || run[at] == '[') {
            ++depth;
        } else if ((run[at] == '}' || run[at] == ']') && --depth == 1 && value != 0) {
            return run.replace(value, at + 1 - value, view);
        }
    }
    return run.insert(run.find_last_not_of(" \t\n", run.rfind('}') - 1) + 1, ", \"view\": " + view);
}

/// The example's steps with the conditions that their author wrote, as long as those still find the same moments.
std::vector<LessonStep> stepsToWrite(const LessonPart& written, const Example& example) {
    const LessonPart& part = example.lesson.parts.front();
    Lesson lesson;
    lesson.parts = {part};
    for (LessonStep& step : lesson.parts.front().steps) {
        const auto same = std::find_if(written.steps.begin(), written.steps.end(),
                                       [&step](const LessonStep& each) { return each.line == step.line; });
        if (same == written.steps.end())
            continue;
        step.moment = same->moment;
        step.reveals = same->reveals;
        for (Question& question : step.questions) {
            for (const Question& each : same->questions)
                question.shown = each.line == question.line ? each.shown : question.shown;
        }
    }
    std::vector<Error> problems;
    const auto played = std::make_shared<const PlayedLesson>(play(
        lesson, [&example](const LessonPart&) { return example.run; }, problems));
    const bool fits = problems.empty() && examplesOf(stopsOf(played)).front().lesson.parts.front().steps == part.steps;
    return fits ? lesson.parts.front().steps : part.steps;
}

class LectureWriter {
public:
    LectureWriter(const Lecture& lecture, const LectureSource& source, const IsRunFound& isFound)
        : lecture_(lecture)
        , source_(source)
        , isFound_(isFound)
        , lines_(inUtf8(source.bytes)) {}

    Expected<std::string> write() {
        for (const Example* example : runsIn(lecture_.examples)) {
            if (!isInFile(*example))
                continue;
            LessonPart part = writtenPart(*example->origin);
            numberQuestions(part, numbers_);
        }
        addHead();
        std::set<std::size_t> done;
        for (const Example& example : lecture_.examples) {
            const bool isKept = isInFile(example) && done.insert(*example.origin).second;
            if (const auto added = isKept ? addKept(example) : addNew(example); !added)
                return tl::unexpected(added.error());
        }
        for (std::size_t origin = 0; origin < source_.examples.size(); ++origin) {
            if (!done.contains(origin))
                addLinkDefinitions(placeOf(origin).all);
        }
        if (runsIn(lecture_.examples).empty() && text_.find(kLectureMark) == std::string::npos)
            addText(std::string(kLectureMark) + "\n");
        return encodedLike(source_.bytes, text_);
    }

private:
    [[nodiscard]] bool isInFile(const Example& example) const {
        return example.origin && *example.origin < source_.examples.size();
    }
    [[nodiscard]] const LessonLines& sectionOf(std::size_t origin) const {
        const LectureSource::Original& original = source_.examples[origin];
        return original.example.slide ? source_.file.sections[original.lesson].lines
                                      : source_.file.lines[original.lesson];
    }
    [[nodiscard]] const PartLines& placeOf(std::size_t origin) const {
        return sectionOf(origin).parts[source_.examples[origin].part];
    }
    [[nodiscard]] bool isUnderlined(LineRange heading) const {
        return !trimmed(lines_.line(heading.first)).starts_with('#');
    }
    [[nodiscard]] const LessonPart& writtenPart(std::size_t origin) const {
        return source_.file.lessons[source_.examples[origin].lesson].parts[source_.examples[origin].part];
    }

    void addEmptyLine() {
        while (!text_.empty() && !text_.ends_with(lines_.withEndings("\n\n")))
            text_ += lines_.withEndings("\n");
    }

    void addText(const std::string& text) {
        addEmptyLine();
        text_ += lines_.withEndings(text);
        nextLine_ = 0;
    }

    void addLines(LineRange range) {
        if (range.first > range.last)
            return;
        if (std::exchange(nextLine_, range.last + 1) != range.first)
            addEmptyLine();
        text_ += lines_.text(range);
    }

    /// They outlive their section.
    void addLinkDefinitions(LineRange removed) {
        for (std::size_t number = removed.first; number <= removed.last; ++number) {
            if (isLinkDefinition(lines_.line(number)))
                addLines({number, number});
        }
    }

    void retitle(LineRange heading, unsigned level, const std::string& title) {
        const std::string words = literalLine(headingOf(title));
        // Above a line, "1. Elections" would be a list.
        if (isUnderlined(heading) && (isAsciiLetter(words[0]) || isBeyondAscii(words[0])))
            lines_.replace(heading, words + "\n");
        else
            lines_.replace({heading.first, heading.last + (isUnderlined(heading) ? 1 : 0)}, headingLine(level, title));
    }

    void addHead() {
        if (source_.examples.empty()) {
            Lesson head{0, headingOf(lecture_.title)};
            head.notes = lecture_.about;
            return addText(writeLesson(head, quotationOf(lecture_.notes)));
        }
        const LessonFile& file = source_.file;
        const std::vector<const Example*> runs = runsIn(lecture_.examples);
        const bool isRenamed =
            lecture_.title != (file.title.empty() && !runs.empty() ? runs.front()->title : file.title);
        // The first heading of a file can be taken for its title.
        const bool hasNewOpening =
            !lecture_.examples.empty() && lecture_.examples.front().slide && lecture_.examples.front().origin != 0U;
        addLines({1, file.frontMatter.last});
        if (file.heading.first != 0 && isRenamed)
            retitle(file.heading, 1, lecture_.title);
        else if (file.heading.first == 0 && (isRenamed || hasNewOpening || isLastOneLeft()))
            addText(headingLine(1, lecture_.title));
        addLines({file.frontMatter.last + 1, placeOf(0).all.first - 1});
    }

    /// To be read as a lecture again, a single lesson needs a title above it, and its run inside.
    [[nodiscard]] bool isLastOneLeft() const {
        const std::vector<const Example*> runs = runsIn(lecture_.examples);
        const auto isRun = [](const LectureSource::Original& each) { return !each.example.slide; };
        const auto first = std::find_if(source_.examples.begin(), source_.examples.end(), isRun);
        if (runs.empty() || first == source_.examples.end())
            return false;
        const auto isInFirstLesson = [&runs](const Example* each) {
            return each->hasSteps() && each->title == runs.front()->title && each->notes.empty();
        };
        const bool isChanged = std::ssize(runs) != std::count_if(first, source_.examples.end(), isRun) ||
                               runs.front()->notes != first->example.notes ||
                               runs.front()->lesson != first->example.lesson;
        return isChanged && (runs.size() == 1 || std::all_of(runs.begin(), runs.end(), isInFirstLesson));
    }

    Expected<void> addNew(const Example& example) {
        if (example.slide) {
            addText(writtenSlide(example.title, *example.slide, example.notes));
            return {};
        }
        return runTextOf(example).map([&](const std::string& run) {
            Lesson lesson = example.lesson;
            lesson.title = headingOf(example.title);
            if (!example.hasSteps())
                lesson.parts = {{"run", example.run.cluster.seed, {}, stepsFromCaptions(example.run)}};
            lesson.parts.front().run = run;
            numberQuestions(lesson.parts.front(), numbers_);
            addText("#" + writeLesson(lesson, quotationOf(example.notes)));
        });
    }

    Expected<void> addKept(const Example& example) {
        const LectureSource::Original& original = source_.examples[*example.origin];
        const LessonLines& lesson = sectionOf(*example.origin);
        const PartLines& place = placeOf(*example.origin);
        const bool hasHeading = original.part == 0 && lesson.level > 0;
        if (hasHeading && example.title != original.example.title)
            retitle(lesson.heading, lesson.level, example.title);
        // The later runs of a lesson share its heading, for as long as they follow it and keep its title.
        if (!hasHeading && (nextLine_ != place.all.first || example.title != lastTitle_))
            addText(headingLine(2, example.title));
        lastTitle_ = example.title;
        if (example.slide) {
            const TextSection& section = source_.file.sections[original.lesson];
            editParagraphs(section, example.slide->paragraphs);
            if (example.slide->picture != section.slide.picture)
                editPicture(section, example.slide->picture);
        }
        return (example.slide ? Expected<void>() : editRun(example, original.example)).map([&] {
            if (example.notes != original.example.notes)
                editNotes(place, example.notes);
            addLines(place.all);
        });
    }

    Expected<void> editRun(const Example& example, const Example& original) {
        LessonPart before = writtenPart(*example.origin);
        LessonPart after = before;
        Scenario apartFromView = example.run;
        apartFromView.view = original.run.view;
        const bool isSameRun = apartFromView == original.run;
        // Steps that only repeat the captions have their endings without naming them.
        const bool mustNameEndings = !example.endings.empty() && example.lesson != original.lesson;
        const bool isSameView = viewInFile(example) == viewInFile(original) && !mustNameEndings;
        const bool mayBeNamed = (!isFound_ || isFound_(before)) && !(isLastOneLeft() && !before.steps.empty());
        if (isSameRun && !isSameView && !before.run.empty() && !viewInFile(example).empty()) {
            after.run = withViewReplaced(before.run, viewInFile(example));
        } else if (!isSameRun || !isSameView || (before.run.empty() && !mayBeNamed)) {
            const auto run = runTextOf(example);
            if (!run)
                return tl::unexpected(run.error());
            after.run = *run;
        }
        if (!example.hasSteps() && !isSameRun && !before.steps.empty()) {
            before.steps = original.hasSteps() ? before.steps : stepsFromCaptions(original.run);
            after.steps = stepsFromCaptions(example.run);
        } else if (example.hasSteps() && (!isSameRun || example.lesson != original.lesson)) {
            after.steps = stepsToWrite(before, example);
            numberQuestions(after, numbers_, true);
        }
        editPart(lines_, placeOf(*example.origin), before, after);
        return {};
    }

    void editNotes(const PartLines& place, const std::string& notes) {
        if (!place.notes.empty())
            editQuotations(lines_, place.notes, notes);
        else if (place.all.first < place.scenario.first)
            lines_.insertAfter(place.scenario.first - 1, quotationOf(notes) + "\n");
        else
            lines_.insertAfter(place.all.last, "\n" + quotationOf(notes) + "\n");
    }

    /// The paragraphs before and after the change keep their lines.
    void editParagraphs(const TextSection& section, const std::vector<std::string>& after) {
        const std::vector<std::string>& before = section.slide.paragraphs;
        if (before == after)
            return;
        const EditedLines file = lines_;
        const auto write = [&](const std::string& paragraph) {
            const std::optional<std::size_t> i = likelyOriginal(before, paragraph);
            return i ? editedBlock(file, section.paragraphs[*i], writtenParagraph(before[*i]),
                                   writtenParagraph(paragraph))
                     : writtenParagraph(paragraph);
        };
        // A paragraph needs a blank line on each side.
        const auto gapTo = [&file](std::size_t line) {
            return line == 0 || line > file.count() || trimmed(file.line(line)).empty() ? "" : "\n";
        };
        if (before.size() == after.size()) {
            for (std::size_t i = 0; i < before.size(); ++i) {
                const bool staysPoint = markerLength(before[i]) > 0 && before[i][0] == after[i][0];
                const std::string_view line = file.line(section.paragraphs[i].first);
                const std::string indent(line.substr(0, line.find_first_not_of(" \t")));
                const LineRange place = section.paragraphs[i];
                if (before[i] != after[i])
                    lines_.replace(place, staysPoint ? indent + write(after[i]) + "\n"
                                                     : gapTo(place.first - 1) + write(after[i]) + "\n" +
                                                           gapTo(place.last + 1));
            }
            return;
        }
        const auto [old, added] = std::mismatch(before.begin(), before.end(), after.begin(), after.end());
        const auto [oldEnd, addedEnd] =
            std::mismatch(before.rbegin(), std::reverse_iterator(old), after.rbegin(), std::reverse_iterator(added));
        const auto first = static_cast<std::size_t>(old - before.begin());
        for (std::size_t i = first; i < static_cast<std::size_t>(before.rend() - oldEnd); ++i)
            lines_.replace(section.paragraphs[i], {});
        if (added == addedEnd.base())
            return;
        const LineRange heading = section.lines.heading;
        lines_.insertAfter(first > 0 ? section.paragraphs[first - 1].last
                                     : heading.last + (isUnderlined(heading) ? 1 : 0),
                           "\n" + writtenParagraphs({added, addedEnd.base()}, write));
    }

    void editPicture(const TextSection& section, const std::string& picture) {
        if (section.pictureLine == 0)
            return lines_.insertAfter(section.lines.parts.front().all.last, "\n" + writtenPicture(picture) + "\n\n");
        std::string line(lines_.line(section.pictureLine));
        const std::size_t begin = line.find("![");
        line.replace(begin, line.find_last_of(")]") + 1 - begin, writtenPicture(picture));
        lines_.replace({section.pictureLine, section.pictureLine}, line + "\n");
    }

    const Lecture& lecture_;
    const LectureSource& source_;
    const IsRunFound& isFound_;
    EditedLines lines_;
    std::string text_;
    /// The line of the old file that follows what was added last; 0 after new text.
    std::size_t nextLine_ = 1;
    std::string lastTitle_ = source_.file.title;
    std::set<std::uint32_t> numbers_;
};

} // namespace

Expected<std::string> writeLecture(const Lecture& lecture, const IsRunFound& isFound) {
    const LectureSource none;
    auto text = LectureWriter(lecture, lecture.source ? *lecture.source : none, isFound).write();
    if (const auto read = readLessonFile(text.value_or("")); text && !read)
        return tl::unexpected(read.error().front());
    return text;
}

} // namespace raft
