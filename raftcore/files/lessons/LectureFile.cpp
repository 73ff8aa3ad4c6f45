// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/LectureFile.h"

#include "raftcore/files/Json.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LectureSource.h"
#include "raftcore/files/lessons/LessonSpelling.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/lesson/Screens.h"
#include "raftcore/values/Letters.h"
#include "raftcore/values/Typesetting.h"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace raft {
namespace {

/// The words of a step without what formatters change: spaces, and the forms of quotation marks and dashes.
std::string comparable(const std::string& text) {
    std::string words = withoutMarkup(text);
    for (const char* sign : {" ", "\u00A0", "\u202F", "\u2007", "\"", "'", "“", "”", "„", "‘", "’", "-", "–", "—"})
        replaceAll(words, sign, "");
    replaceAll(words, "…", "...");
    return words;
}

/// How a caption reads that an older version wrote as a step: without escapes, and with two signs replaced.
std::string asOlderStep(const std::string& caption) {
    std::string line = "[] " + withoutMarkup(caption);
    replaceAll(line, "`", "ˋ");
    replaceAll(line, "*", "∗");
    return std::string(trimmed(markdownBlocks(respelled(line)).front().text.substr(2)));
}

bool hasOnlyCaptions(const Example& example) {
    const auto repeats = [](LessonStep step, const LessonStep& caption) {
        const std::vector<TextRun> runs = runsOf(step.text);
        const bool hasBold = std::any_of(runs.begin(), runs.end(), [](const TextRun& each) { return each.isBold; });
        const std::string words = comparable(std::exchange(step.text, caption.text));
        step.line = caption.line;
        step.notes = caption.notes;
        // A bookmark cannot hold bold words.
        return step == caption &&
               (words == comparable(caption.text) ? !hasBold : words == comparable(asOlderStep(caption.text)));
    };
    const std::vector<LessonStep>& steps = example.part().steps;
    const std::vector<LessonStep> captions = stepsFromCaptions(example.run);
    return std::equal(steps.begin(), steps.end(), captions.begin(), captions.end(), repeats);
}

/// Null if the run's `view` does not have the field.
Json takeFromView(Scenario& run, const char* field) {
    Json view = Json::parse(run.view, nullptr, false);
    Json value = view.is_object() ? view.value(field, Json()) : Json();
    if (view.is_object() && view.erase(field) > 0)
        run.view = view.empty() ? "" : view.dump();
    return value;
}

std::set<std::string> takeBranches(Scenario& run, const char* field) {
    std::set<std::string> names;
    for (const Json& name : takeFromView(run, field)) {
        if (name.is_string())
            names.insert(name.get<std::string>());
    }
    return names;
}

/// If a file's steps only repeat the captions, the bookmarks have the exact texts and the notes. Steps that have notes
/// themselves stay as they are.
void takeCaptions(LectureSource::Original& original) {
    Example& example = original.example;
    const std::vector<LessonStep>& steps = example.part().steps;
    if (std::all_of(steps.begin(), steps.end(), [](const LessonStep& each) { return each.notes.empty(); })) {
        original.captioned = example.run;
        example = withStepsOfCaptions(std::move(example));
    }
    for (std::size_t i = 1; i < example.run.branches.size(); ++i) {
        if (!example.whatIfs.contains(example.run.branches[i].name))
            example.endings.insert(example.run.branches[i].name);
    }
}

/// One example for each part.
std::vector<Example> examplesOfLesson(PlayedLesson played) {
    // Whoever adds an example by hand need not write out its captions.
    for (std::size_t i = 0; i < played.parts.size(); ++i) {
        if (!played.parts[i].steps.empty())
            continue;
        played.lesson.parts[i].steps = stepsFromCaptions(*played.parts[i].scenario);
        for (const LessonStep& step : played.lesson.parts[i].steps)
            played.parts[i].steps.push_back({std::get<placement::AtEvent>(step.moment).event});
    }
    std::vector<Example> examples = examplesOf(stopsOf(std::make_shared<const PlayedLesson>(std::move(played))));
    for (Example& example : examples) {
        example.whatIfs = takeBranches(example.run, kWhatIfs);
        example.endings = takeBranches(example.run, kEndings);
        if (takeFromView(example.run, kUnchecked) == true && example.problem.empty())
            example.problem = kChangedRun;
    }
    return examples;
}

/// Puts the file's text slides between its examples.
void addTextSlides(LectureSource& source, const EditedLines& lines) {
    const LessonFile& file = source.file;
    for (std::size_t i = 0; i < file.sections.size(); ++i) {
        const TextSection& each = file.sections[i];
        source.examples.push_back(
            {{.title = each.title, .notes = notesIn(lines, each.lines.parts.front().notes), .slide = each.slide},
             i,
             0});
    }
    const auto lineOf = [&file](const LectureSource::Original& each) {
        return (each.example.slide ? file.sections[each.lesson].lines : file.lines[each.lesson])
            .parts[each.part]
            .all.first;
    };
    std::sort(source.examples.begin(), source.examples.end(),
              [&lineOf](const auto& one, const auto& other) { return lineOf(one) < lineOf(other); });
}

LessonPart handoutOfSlide(const std::string& title, const TextSlide& slide) {
    std::string text = "**" + literalLine(title.empty() ? "Raft" : title) + "**";
    for (const std::string& paragraph : proseOf(slide)) {
        // Code that holds JSON would be taken for a task.
        text = sideBySide(text, literalLine(withoutMarkup(paragraph)));
    }
    const Scenario run = spareRun();
    return {"run", run.cluster.seed, writeScenario(run), {{placement::AtEvent{0, {}}, {}, {}, text}}};
}

} // namespace

std::vector<LessonStep> stepsFromCaptions(const Scenario& run) {
    return captionSteps(timelineOf(run), 0, run.description);
}

void numberQuestions(LessonPart& part, std::set<std::uint32_t>& taken, bool onlyNew) {
    for (LessonStep& step : part.steps) {
        for (Question& question : step.questions) {
            while (!taken.insert(question.number).second && (!onlyNew || question.line == 0))
                ++question.number;
        }
    }
}

bool isLecture(std::string_view text) {
    const auto file = readLessonFile(text);
    return file && file->kind == LessonFileKind::lecture;
}

Lecture lectureOf(std::string_view text, const std::vector<PlayedLesson>& lessons) {
    LectureSource source{std::string(text), readLessonFile(text).value_or(LessonFile())};
    const LessonFile& file = source.file;
    const EditedLines lines(inUtf8(text));
    Lecture lecture{file.title.empty() && !lessons.empty() ? lessons.front().lesson.title : file.title, {}, file.about};
    lecture.notes = notesIn(lines, file.notes);
    for (std::size_t i = 0; i < lessons.size(); ++i) {
        std::size_t part = 0;
        for (Example& example : examplesOfLesson(lessons[i])) {
            if (!file.title.empty() && lessons[i].lesson.number != 0)
                example.title.insert(0, number(lessons[i].lesson.number) + ". ");
            if (!text.empty())
                example.notes = notesIn(lines, file.lines[i].parts[part].notes);
            source.examples.push_back({std::move(example), i, part++});
            if (hasOnlyCaptions(source.examples.back().example))
                takeCaptions(source.examples.back());
        }
    }
    if (!text.empty())
        addTextSlides(source, lines);
    for (LectureSource::Original& each : source.examples) {
        if (!text.empty())
            each.example.origin = lecture.examples.size();
        lecture.examples.push_back(each.example);
    }
    if (!text.empty())
        lecture.source = std::make_shared<const LectureSource>(std::move(source));
    return lecture;
}

static bool hasOnlyWords(const TextSlide& slide) {
    return slide.pictures.empty() && std::all_of(slide.paragraphs.begin(), slide.paragraphs.end(),
                                                 [](const std::string& each) { return slideBlockOf(each).isText(); });
}

std::vector<Example> examplesForHandout(const Lecture& lecture) {
    std::vector<Example> all;
    if (!hasOnlyWords(lecture.about))
        all.push_back(titleOf(lecture));
    for (const Example& example : lecture.examples) {
        if (const TextSlide opening = openingOf(example); !opening.empty())
            all.push_back({.title = example.title, .slide = opening});
        if (example.slide)
            all.push_back(example);
        else
            all.append_range(withEndingsApart(example));
    }
    return all;
}

Expected<PlayedLesson> handoutOf(const Lecture& lecture) {
    Lesson lesson{0, trimmed(lecture.title).empty() ? "Raft" : lecture.title};
    if (hasOnlyWords(lecture.about))
        lesson.opening.paragraphs = proseOf(lecture.about);
    std::set<std::uint32_t> numbers;
    for (const Example& example : examplesForHandout(lecture)) {
        if (example.slide) {
            lesson.parts.push_back(handoutOfSlide(example.title, *example.slide));
            continue;
        }
        LessonPart part{"run", example.run.cluster.seed, writeScenario(example.run), example.part().steps};
        part.steps.front().text.insert(0, "**" + literalLine(example.title) + "** ");
        numberQuestions(part, numbers);
        lesson.parts.push_back(std::move(part));
    }
    std::vector<Error> problems;
    PlayedLesson played = play(
        lesson, [](const LessonPart& part) { return readScenario(part.run); }, problems);
    return problems.empty() ? Expected<PlayedLesson>(std::move(played)) : std::unexpected(problems.front());
}

} // namespace raft
