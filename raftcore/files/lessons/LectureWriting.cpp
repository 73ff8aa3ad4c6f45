// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/Json.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/ForeignNotes.h"
#include "raftcore/files/lessons/LectureFile.h"
#include "raftcore/files/lessons/LectureSource.h"
#include "raftcore/files/lessons/MarkdownBlocks.h"
#include "raftcore/history/scenario/Recording.h"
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

/// A line in which a picture has a different path, or is gone if that is empty.
std::string withPictureReplaced(std::string line, const std::string& before, const std::string& after) {
    const std::size_t path = line.find(before, std::min(line.find("!["), line.size()));
    const std::size_t begin = path == std::string::npos ? line.find("![") : line.rfind("![", path);
    if (begin == std::string::npos)
        return line;
    const bool isInPlace = path != std::string::npos && line[begin + 2] != '[' && !after.empty() &&
                           after.find_first_of(line[path - 1] == '<' ? "<>\\" : "<>\\ ()") == std::string::npos;
    if (isInPlace)
        return line.replace(path, before.size(), after);
    // It is like ![a](b), ![a][b] or ![[b]].
    std::size_t end = line.find_first_of(")]", path == std::string::npos ? begin : path + before.size());
    if (end != std::string::npos && line[end] == ']' && end + 1 < line.size() &&
        std::string_view("([]").find(line[end + 1]) != std::string_view::npos)
        end = line.find_first_of(")]", end + 1);
    return line.replace(begin, std::min(end, line.size() - 1) + 1 - begin, after.empty() ? "" : writtenPicture(after));
}

std::string writtenSlide(const std::string& title, const TextSlide& slide, const std::string& notes) {
    const std::string text = headingLine(2, title) + "\n" + writtenBlocks(slide);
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

/// The run's `view` with the example's what-ifs, endings and mark; empty if there is none of them.
std::string viewInFile(const Example& example) {
    if (example.whatIfs.empty() && example.endings.empty() && example.problem.empty())
        return example.run.view;
    Json view = Json::parse(example.run.view, nullptr, false);
    if (!view.is_object())
        view = Json::object();
    if (!example.whatIfs.empty())
        view[kWhatIfs] = example.whatIfs;
    if (!example.endings.empty())
        view[kEndings] = example.endings;
    if (!example.problem.empty())
        view[kUnchecked] = true;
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
    const LessonPart& part = example.part();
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
    // A step that does not fit has the same problem as before.
    const bool fits = examplesOf(stopsOf(played)).front().lesson.parts.front().steps == part.steps;
    return fits ? lesson.parts.front().steps : part.steps;
}

/// An example whose file has its texts in the bookmarks of its run, in that form again: without a part. If bookmarks
/// cannot hold its steps, it stays as it is.
Example asCaptioned(const Example& example, const LectureSource::Original& original) {
    Example captioned = example;
    captioned.lesson.parts.clear();
    captioned.endings.clear();
    Scenario& run = captioned.run;
    run.view = original.example.run.view;
    const bool isUnchanged = run == original.example.run && example.part().steps == original.example.part().steps;
    if (isUnchanged)
        run = *original.captioned;
    run.view = example.run.view;
    if (isUnchanged)
        return captioned;
    const std::vector<ScenarioBookmark> before = recordingOf(timelineOf(*original.captioned)).bookmarks;
    std::vector<ScenarioBookmark> captions;
    for (const LessonStep& step : example.part().steps) {
        const ScenarioBookmark added{run.branches.front().name, std::get<placement::AtEvent>(step.moment).event, {}};
        if (added.event == 0 && step.text.empty() && step.notes.empty())
            continue;
        const auto same = std::find_if(before.begin(), before.end(), [&added](const ScenarioBookmark& each) {
            return each.branch == added.branch && each.event == added.event;
        });
        ScenarioBookmark& bookmark = captions.emplace_back(same == before.end() ? added : *same);
        if (literalLine(bookmark.caption) != step.text)
            bookmark.caption = withoutMarkup(step.text);
        bookmark.notes = step.notes;
    }
    run.bookmarks.insert(run.bookmarks.begin(), captions.begin(), captions.end());
    const bool holdsAll = run.isRecorded() && captionSteps(timelineOf(run), 0, {}, true) == example.part().steps;
    return holdsAll ? captioned : example;
}

class LectureWriter {
public:
    LectureWriter(const Lecture& lecture, const LectureSource& source, const LectureTarget& target)
        : lecture_(lecture)
        , source_(source)
        , isFound_(target.isFound)
        , lines_(inUtf8(source.bytes))
        , numbers_(target.takenNumbers) {}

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
                return std::unexpected(added.error());
        }
        for (std::size_t origin = 0; origin < source_.examples.size(); ++origin) {
            if (!done.contains(origin))
                addLinkDefinitions(placeOf(origin).all);
        }
        return text_;
    }

private:
    [[nodiscard]] bool isInFile(const Example& example) const {
        return example.origin && *example.origin < source_.examples.size();
    }
    [[nodiscard]] const PartLines& placeOf(std::size_t origin) const { return source_.placeOf(origin); }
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

    /// Keeps the definitions of links in a removed section, since other sections may use them.
    void addLinkDefinitions(LineRange removed) {
        for (std::size_t number = removed.first; number <= removed.last; ++number) {
            if (isLinkDefinition(lines_.line(number)))
                addLines({number, number});
        }
    }

    void retitle(LineRange heading, unsigned level, const std::string& title) {
        const std::string words = literalLine(headingOf(title));
        // Above a line, "1. Elections" would be a list.
        if (isUnderlined(heading) && (isAsciiLetter(words[0]) || isBeyondAscii(words[0])) && !beginsForeignNote(words))
            lines_.replace(heading, words + "\n");
        else
            lines_.replace({heading.first, heading.last + (isUnderlined(heading) ? 1 : 0)}, headingLine(level, title));
    }

    void addHead() {
        if (source_.examples.empty()) {
            Lesson head{0, headingOf(lecture_.title)};
            head.opening = lecture_.about;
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
        else if (file.heading.first == 0 && (isRenamed || hasNewOpening))
            addText(headingLine(1, lecture_.title));
        addLines({file.frontMatter.last + 1, placeOf(0).all.first - 1});
    }

    Expected<void> addNew(const Example& example) {
        if (example.slide) {
            addText(writtenSlide(example.title, *example.slide, example.notes));
            return {};
        }
        return runTextOf(example).transform([&](const std::string& run) {
            Lesson lesson = example.lesson;
            lesson.title = headingOf(example.title);
            lesson.parts.front().run = run;
            numberQuestions(lesson.parts.front(), numbers_);
            addText("#" + writeLesson(lesson, quotationOf(example.notes)));
        });
    }

    Expected<void> addKept(const Example& example) {
        const LectureSource::Original& original = source_.examples[*example.origin];
        const LessonLines& lesson = source_.sectionOf(*example.origin);
        const PartLines& place = placeOf(*example.origin);
        const bool hasHeading = original.part == 0 && lesson.level > 0;
        if (hasHeading && example.title != original.example.title)
            retitle(lesson.heading, lesson.level, example.title);
        const bool getsHeading = !hasHeading && !sharesHeading(example, original.example);
        if (getsHeading)
            addText(headingLine(2, example.title));
        lastTitle_ = example.title;
        isAfterRun_ = !example.slide || (!hasHeading && !getsHeading);
        isLastChanged_ = example != original.example;
        if (example.slide) {
            const TextSection& section = source_.file.sections[original.lesson];
            editParagraphs(section, example.slide->paragraphs);
            editPictures(section, example.slide->pictures);
        }
        const auto asInFile = [&original](const Example& each) {
            return original.captioned ? asCaptioned(each, original) : each;
        };
        return (example.slide ? Expected<void>() : editRun(asInFile(example), asInFile(original.example)))
            .transform([&] {
                if (example.notes != original.example.notes)
                    editNotes(place, example.notes);
                addLines(place.all);
            });
    }

    /// The later runs of a lesson and the texts after its runs share its heading, for as long as they follow it and
    /// keep its title.
    [[nodiscard]] bool sharesHeading(const Example& example, const Example& original) const {
        if (nextLine_ != placeOf(*example.origin).all.first || example.title != lastTitle_ || !isAfterRun_)
            return false;
        if (!example.slide)
            return true;
        // Right below steps, a list would be taken for more of them.
        const std::vector<std::string>& paragraphs = example.slide->paragraphs;
        const auto first = std::find_if(paragraphs.begin(), paragraphs.end(),
                                        [](const std::string& each) { return slideBlockOf(each).isText(); });
        const bool beginsWithList = first != paragraphs.end() && markerLength(*first) > 0;
        return !example.slide->empty() && (!beginsWithList || (!isLastChanged_ && example.slide == original.slide));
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
        const bool mayBeNamed = !isFound_ || isFound_(before);
        if (isSameRun && !isSameView && !before.run.empty() && !viewInFile(example).empty()) {
            after.run = withViewReplaced(before.run, viewInFile(example));
        } else if (!isSameRun || !isSameView || (before.run.empty() && !mayBeNamed)) {
            const auto run = runTextOf(example);
            if (!run)
                return std::unexpected(run.error());
            after.run = *run;
            after.seed = example.run.cluster.seed;
        }
        const bool hasSteps = !example.lesson.parts.empty();
        if (!hasSteps && !isSameRun && !before.steps.empty()) {
            before.steps = stepsFromCaptions(original.run);
            after.steps = stepsFromCaptions(example.run);
        } else if (hasSteps && (!isSameRun || example.lesson != original.lesson)) {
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
        const auto isNested = [](const std::string& each) { return each.starts_with(' '); };
        const bool hasNesting =
            std::any_of(before.begin(), before.end(), isNested) || std::any_of(after.begin(), after.end(), isNested);
        if (hasNesting ? std::equal(before.begin(), before.end(), after.begin(), after.end(), hasSamePlaceInList)
                       : before.size() == after.size()) {
            for (std::size_t i = 0; i < before.size(); ++i) {
                const LineRange place = section.paragraphs[i];
                const std::string_view line = file.line(place.first);
                const std::string indent(line.substr(0, line.find_first_not_of(" \t")));
                const bool staysPoint = markerLength(trimmed(before[i])) > 0 && hasSamePlaceInList(before[i], after[i]);
                if (before[i] == after[i])
                    continue;
                std::string text = (staysPoint || isNested(before[i]) ? indent : "") + write(after[i]);
                if (isNested(before[i]) && !slideBlockOf(after[i]).isText())
                    replaceAll(text, "\n", "\n" + indent);
                lines_.replace(place,
                               staysPoint ? text + "\n" : gapTo(place.first - 1) + text + "\n" + gapTo(place.last + 1));
            }
            return;
        }
        // New points cannot follow the indentation of their author, so nested lists are written anew.
        auto [old, added] = std::mismatch(before.begin(), before.end(), after.begin(), after.end());
        auto [oldEnd, addedEnd] =
            std::mismatch(before.rbegin(), std::reverse_iterator(old), after.rbegin(), std::reverse_iterator(added));
        if (hasNesting)
            std::tie(old, added, oldEnd, addedEnd) =
                std::tuple(before.begin(), after.begin(), before.rbegin(), after.rbegin());
        const auto first = static_cast<std::size_t>(old - before.begin());
        for (std::size_t i = first; i < static_cast<std::size_t>(before.rend() - oldEnd); ++i)
            lines_.replace(section.paragraphs[i], {});
        if (added != addedEnd.base())
            insertBlocks(section, first, writtenBlocks({{added, addedEnd.base()}}, write));
    }

    static bool hasSamePlaceInList(const std::string& before, const std::string& after) {
        const SlideBlock one = slideBlockOf(before);
        const SlideBlock other = slideBlockOf(after);
        return one.depth == other.depth && one.kind == other.kind && one.marker == other.marker;
    }

    /// After this many of a section's paragraphs.
    void insertBlocks(const TextSection& section, std::size_t count, const std::string& text) {
        const LineRange heading = section.lines.heading;
        if (count > 0)
            lines_.insertAfter(section.paragraphs[count - 1].last, "\n" + text);
        else if (heading.first != 0)
            lines_.insertAfter(heading.last + (isUnderlined(heading) ? 1 : 0), "\n" + text);
        else
            lines_.insertBefore(section.lines.parts.front().all.first, "\n" + text);
    }

    void editPictures(const TextSection& section, const std::vector<std::string>& after) {
        const std::vector<std::string>& before = section.slide.pictures;
        std::map<std::size_t, std::string> changed;
        for (std::size_t i = 0, kept = 0; i < before.size(); ++i) {
            const bool isGone =
                before.size() - i > after.size() - kept && (kept == after.size() || before[i] != after[kept]);
            const std::string path = isGone ? std::string() : after[kept++];
            if (path == before[i])
                continue;
            std::string& line =
                changed.try_emplace(section.pictureLines[i], lines_.line(section.pictureLines[i])).first->second;
            line = withPictureReplaced(line, before[i], path);
        }
        for (const auto& [number, line] : changed)
            lines_.replace({number, number}, line + "\n");
        if (after.size() <= before.size())
            return;
        const std::string added = writtenBlocks({{}, {after.begin() + std::ssize(before), after.end()}});
        if (!before.empty() &&
            (section.paragraphs.empty() || section.pictureLines.back() > section.paragraphs.back().last))
            lines_.insertAfter(section.pictureLines.back(), "\n" + added);
        else
            insertBlocks(section, section.paragraphs.size(), added);
    }

    const Lecture& lecture_;
    const LectureSource& source_;
    const std::function<bool(const LessonPart&)>& isFound_;
    EditedLines lines_;
    std::string text_;
    /// The line of the old file that follows what was added last; 0 after new text.
    std::size_t nextLine_ = 1;
    std::string lastTitle_ = source_.file.title;
    /// About the example that was added last: whether a run stands between its heading and its end, and whether it was
    /// edited.
    bool isAfterRun_ = true;
    bool isLastChanged_ = false;
    std::set<std::uint32_t> numbers_;
};

bool hasUpgradeNotice(const LessonFile& file) {
    return std::any_of(file.notices.begin(), file.notices.end(),
                       [](const FileNotice& each) { return each.isAboutUpgrade; });
}

/// An author's own file is marked only if it would otherwise be read as something else, or with a new notice.
std::string withMarkIfNeeded(const std::string& text, const Lecture& lecture) {
    const auto plain = readLessonFile(text);
    if (plain && plain->mark && plain->kind == LessonFileKind::lecture)
        return text;
    const bool isNeeded = !plain || plain->kind != LessonFileKind::lecture;
    const bool isWanted = !lecture.source || lecture.isConfirmed || lecture.source->file.mark ||
                          (plain && hasUpgradeNotice(*plain) && !hasUpgradeNotice(lecture.source->file));
    if (!isNeeded && !isWanted)
        return text;
    const EditedLines lines(text);
    const std::size_t above = lecture.source ? lecture.source->file.frontMatter.last : 0;
    std::string marked = lines.text({1, above}) + lines.withEndings(markText(LessonFileKind::lecture) + "\n\n") +
                         lines.text({above + 1, lines.count()});
    // A marked file is read more strictly.
    return isNeeded || readLessonFile(marked) ? marked : text;
}

std::string withPicturesMoved(const std::string& text, const LessonFile& file, const LectureTarget& target) {
    EditedLines lines(text);
    std::map<std::size_t, std::string> changed;
    for (const PictureLine& picture : file.pictures) {
        const std::string path = target.pathOf ? target.pathOf(picture.path) : picture.path;
        if (path == picture.path)
            continue;
        std::string& line = changed.try_emplace(picture.line, lines.line(picture.line)).first->second;
        line = withPictureReplaced(line, picture.path, path);
    }
    for (const auto& [number, line] : changed)
        lines.replace({number, number}, line + "\n");
    return lines.text();
}

} // namespace

Expected<std::string> writeLecture(const Lecture& lecture, const LectureTarget& target) {
    const LectureSource none;
    const LectureSource& source = lecture.source ? *lecture.source : none;
    return LectureWriter(lecture, source, target)
        .write()
        .and_then([&](const std::string& plain) -> Expected<std::string> {
            const std::string text = withMarkIfNeeded(plain, lecture);
            const auto read = readLessonFile(text);
            if (!read)
                return std::unexpected(read.error().front());
            return encodedLike(source.bytes, withPicturesMoved(text, *read, target));
        });
}

} // namespace raft
