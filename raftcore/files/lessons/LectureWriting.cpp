// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/Json.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/lessons/LectureSource.h"
#include "raftcore/values/Letters.h"

#include <nlohmann/json.hpp>

// A lecture's file is its author's. So saving edits the lines of that file, and moves examples as whole ranges of
// lines.

namespace raft {
namespace {

std::string headingOf(const std::string& title) { return literalLine(title).empty() ? "Raft" : title; }

std::string headingLine(unsigned level, const std::string& title) {
    return std::string(level, '#') + " " + literalLine(headingOf(title)) + "\n";
}

std::string quotationOf(const std::string& notes) {
    std::string quotation = "> ";
    for (const char sign : notes)
        quotation += sign == '\n' || sign == '\r' ? std::string("\n> ") : std::string(1, sign);
    return notes.empty() ? "" : quotation + "\n";
}

/// The run's `view` with the example's what-ifs; empty if there is neither.
std::string viewWithWhatIfs(const Example& example) {
    if (example.whatIfs.empty())
        return example.run.view;
    Json view = Json::parse(example.run.view, nullptr, false);
    if (!view.is_object())
        view = Json::object();
    view[kWhatIfs] = example.whatIfs;
    return view.dump();
}

Expected<std::string> runTextOf(const Example& example) {
    Scenario run = example.run;
    run.view = viewWithWhatIfs(example);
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

/// Whether the steps as the author wrote them, with conditions, still find the example's moments in its run.
bool stillFit(const LessonPart& written, const Example& example) {
    Lesson lesson;
    lesson.parts = {written};
    std::vector<Error> problems;
    const auto played = std::make_shared<const PlayedLesson>(play(
        lesson, [&example](const LessonPart&) { return example.run; }, problems));
    return problems.empty() && !written.steps.empty() &&
           examplesOf(stopsOf(played)).front().lesson.parts == example.lesson.parts;
}

class LectureWriter {
public:
    LectureWriter(const Lecture& lecture, const LectureSource& source, const IsRunFound& isFound)
        : lecture_(lecture)
        , source_(source)
        , isFound_(isFound)
        , lines_(inUtf8(source.bytes)) {}

    Expected<std::string> write() {
        std::set<std::size_t> slots;
        for (const Example& example : lecture_.examples) {
            if (!isInFile(example))
                continue;
            slots.insert(*example.origin);
            LessonPart part = writtenPart(*example.origin);
            numberQuestions(part, numbers_);
        }
        addHead();
        // The author's own sections stay where they are, and the examples change places between them.
        auto slot = slots.begin();
        std::set<std::size_t> done;
        for (const Example& example : lecture_.examples) {
            const bool isKept = isInFile(example) && done.insert(*example.origin).second;
            if (isKept)
                addSectionsBefore(*slot++);
            if (const auto added = isKept ? addKept(example) : addNew(example); !added)
                return tl::unexpected(added.error());
        }
        addSectionsBefore(source_.examples.size());
        return encodedLike(source_.bytes, text_);
    }

private:
    [[nodiscard]] bool isInFile(const Example& example) const {
        return example.origin && *example.origin < source_.examples.size();
    }
    [[nodiscard]] const PartLines& placeOf(std::size_t origin) const {
        return source_.file.lines[source_.examples[origin].lesson].parts[source_.examples[origin].part];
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

    void addSectionsBefore(std::size_t origin) {
        for (; sectionsDone_ < origin; ++sectionsDone_) {
            const bool isLast = sectionsDone_ + 1 == source_.examples.size();
            addLines({placeOf(sectionsDone_).all.last + 1,
                      isLast ? lines_.count() : placeOf(sectionsDone_ + 1).all.first - 1});
        }
    }

    void retitle(LineRange heading, unsigned level, const std::string& title) {
        const std::string words = literalLine(headingOf(title));
        const bool isUnderlined = !trimmed(lines_.line(heading.first)).starts_with('#');
        // Above a line, "1. Elections" would be a list.
        if (isUnderlined && (isAsciiLetter(words[0]) || isBeyondAscii(words[0])))
            lines_.replace(heading, words + "\n");
        else
            lines_.replace({heading.first, heading.last + (isUnderlined ? 1 : 0)}, headingLine(level, title));
    }

    void addHead() {
        if (source_.examples.empty()) {
            Lesson head{0, headingOf(lecture_.title)};
            head.notes = lecture_.about;
            return addText(writeLesson(head));
        }
        const LessonFile& file = source_.file;
        const bool takesFirstTitle = file.title.empty() && !lecture_.examples.empty();
        const bool isRenamed = lecture_.title != (takesFirstTitle ? lecture_.examples.front().title : file.title);
        addLines({1, file.frontMatter.last});
        if (file.heading.first != 0 && isRenamed)
            retitle(file.heading, 1, lecture_.title);
        else if (file.heading.first == 0 && (isRenamed || isLastOneLeft()))
            addText(headingLine(1, lecture_.title));
        addLines({file.frontMatter.last + 1, placeOf(0).all.first - 1});
    }

    /// To be read as a lecture again, a single lesson needs a title above it, and its run inside.
    [[nodiscard]] bool isLastOneLeft() const {
        const auto isInFirstLesson = [this](const Example& each) {
            const Example& first = lecture_.examples.front();
            return each.hasSteps() && each.title == first.title && each.notes.empty();
        };
        const std::vector<Example>& examples = lecture_.examples;
        const bool isChanged = examples.size() != source_.examples.size() ||
                               examples.front().notes != source_.examples.front().example.notes;
        return isChanged && (examples.size() == 1 || std::all_of(examples.begin(), examples.end(), isInFirstLesson));
    }

    Expected<void> addNew(const Example& example) {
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
        const LessonLines& lesson = source_.file.lines[original.lesson];
        const PartLines& place = placeOf(*example.origin);
        const bool hasHeading = original.part == 0 && lesson.level > 0;
        if (hasHeading && example.title != original.example.title)
            retitle(lesson.heading, lesson.level, example.title);
        // The later runs of a lesson share its heading, for as long as they follow it and keep its title.
        if (!hasHeading && (nextLine_ != place.all.first || example.title != lastTitle_))
            addText(headingLine(2, example.title));
        lastTitle_ = example.title;
        return editRun(example, original.example).map([&] {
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
        const bool isSameView = viewWithWhatIfs(example) == viewWithWhatIfs(original);
        const bool mayBeNamed = (!isFound_ || isFound_(before)) && !(isLastOneLeft() && !before.steps.empty());
        if (isSameRun && !isSameView && !before.run.empty() && !example.run.view.empty()) {
            after.run = withViewReplaced(before.run, viewWithWhatIfs(example));
        } else if (!isSameRun || !isSameView || (before.run.empty() && !mayBeNamed)) {
            const auto run = runTextOf(example);
            if (!run)
                return tl::unexpected(run.error());
            after.run = *run;
        }
        if (!example.hasSteps() && !isSameRun && !before.steps.empty()) {
            before.steps = original.hasSteps() ? before.steps : stepsFromCaptions(original.run);
            after.steps = stepsFromCaptions(example.run);
        } else if (example.hasSteps() && (!isSameRun || example.lesson != original.lesson) &&
                   !stillFit(before, example)) {
            after.steps = example.lesson.parts.front().steps;
        }
        editPart(lines_, placeOf(*example.origin), before, after);
        return {};
    }

    /// The notes can be several quotations. The lines before and after the change stay in theirs.
    void editNotes(const PartLines& place, const std::string& notes) {
        std::vector<std::size_t> old;
        for (const LineRange& range : place.notes) {
            for (std::size_t number = range.first; number <= range.last; ++number)
                old.push_back(number);
        }
        if (old.empty() && place.all.first < place.scenario.first)
            return lines_.insertAfter(place.scenario.first - 1, quotationOf(notes) + "\n");
        if (old.empty())
            return lines_.insertAfter(place.all.last, "\n" + quotationOf(notes) + "\n");
        const EditedLines wanted(quotationOf(notes));
        // A line without ">" is private only because of the line above it, so it cannot stay after a change.
        const auto stays = [&](std::size_t position, std::size_t number, bool needsSign) {
            const std::string_view line = lines_.line(old[position]);
            return unquoted(line) == unquoted(wanted.line(number)) && (!needsSign || trimmed(line).starts_with('>'));
        };
        std::size_t begin = 0;
        std::size_t end = old.size();
        std::size_t last = wanted.count();
        while (begin < std::min(end, last) && stays(begin, begin + 1, false))
            ++begin;
        for (; begin < std::min(end, last) && stays(end - 1, last, true); --end)
            --last;
        const std::size_t anchor = old[begin == end && begin > 0 ? begin - 1 : begin];
        const std::string indent(lines_.line(anchor).substr(0, lines_.line(anchor).find_first_not_of(" \t")));
        std::string added;
        for (std::size_t number = begin + 1; number <= last; ++number)
            added += indent + wanted.text({number, number});
        for (std::size_t position = begin; position < end; ++position)
            lines_.replace({old[position], old[position]}, {});
        if (end == 0)
            lines_.insertBefore(anchor, added);
        else
            lines_.insertAfter(anchor, added);
    }

    const Lecture& lecture_;
    const LectureSource& source_;
    const IsRunFound& isFound_;
    EditedLines lines_;
    std::string text_;
    /// The line of the old file that follows what was added last; 0 after new text.
    std::size_t nextLine_ = 1;
    /// For how many of the old file's examples the sections after them were added.
    std::size_t sectionsDone_ = 0;
    std::string lastTitle_ = source_.file.title;
    std::set<std::uint32_t> numbers_;
};

} // namespace

Expected<std::string> writeLecture(const Lecture& lecture, const IsRunFound& isFound) {
    const LectureSource none;
    auto text = LectureWriter(lecture, lecture.source ? *lecture.source : none, isFound).write();
    if (const auto read = readLessons(text.value_or("")); text && !read)
        return tl::unexpected(read.error().front());
    return text;
}

} // namespace raft
