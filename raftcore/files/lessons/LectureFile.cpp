// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/LectureFile.h"

#include "raftcore/files/Json.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LectureSource.h"
#include "raftcore/files/lessons/LessonSpelling.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/values/Letters.h"
#include "raftcore/values/Typesetting.h"

#include <nlohmann/json.hpp>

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
        const std::string words = comparable(std::exchange(step.text, caption.text));
        step.line = caption.line;
        return step == caption && (words == comparable(caption.text) || words == comparable(asOlderStep(caption.text)));
    };
    const std::vector<LessonStep>& steps = example.lesson.parts.front().steps;
    const std::vector<LessonStep> captions = stepsFromCaptions(example.run);
    return std::equal(steps.begin(), steps.end(), captions.begin(), captions.end(), repeats);
}

void takeWhatIfs(Example& example) {
    Json view = Json::parse(example.run.view, nullptr, false);
    if (!view.is_object())
        return;
    for (const Json& name : view.value(kWhatIfs, Json())) {
        if (name.is_string())
            example.whatIfs.insert(name.get<std::string>());
    }
    if (view.erase(kWhatIfs) > 0)
        example.run.view = view.dump();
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
        takeWhatIfs(example);
        if (hasOnlyCaptions(example))
            example.lesson.parts.clear();
    }
    return examples;
}

std::string notesAt(const EditedLines& lines, const PartLines& place) {
    std::string notes;
    for (const LineRange& range : place.notes) {
        for (std::size_t number = range.first; number <= range.last; ++number)
            notes.append(unquoted(lines.line(number))).append("\n");
    }
    return notes.substr(0, notes.size() - 1);
}

} // namespace

std::vector<LessonStep> stepsFromCaptions(const Scenario& run) {
    return captionSteps(timelineOf(run), 0, run.description);
}

std::string_view unquoted(std::string_view line) {
    skipLeading(line, " \t");
    return line.substr(line.starts_with("> ") ? 2 : line.starts_with('>') ? 1 : 0);
}

void numberQuestions(LessonPart& part, std::set<std::uint32_t>& taken) {
    for (LessonStep& step : part.steps) {
        for (Question& question : step.questions) {
            while (!taken.insert(question.number).second)
                ++question.number;
        }
    }
}

bool isLecture(std::string_view text) {
    const auto file = readLessonFile(text);
    if (!file)
        return false;
    const std::vector<LessonPart>& parts = file->lessons.front().parts;
    const LessonLines& place = file->lines.front();
    // A lesson would pass over a run without steps.
    const bool hasBareRun =
        std::any_of(parts.begin(), parts.end(), [](const LessonPart& part) { return part.steps.empty(); });
    const bool isBelowTitle = file->heading.first != 0 || (!file->title.empty() && place.level == 2);
    return file->lessons.size() > 1 || hasBareRun ||
           (isBelowTitle && (!parts.front().run.empty() || !place.parts.front().notes.empty()));
}

Lecture lectureOf(std::string_view text, const std::vector<PlayedLesson>& lessons) {
    LectureSource source{std::string(text), readLessonFile(text).value_or(LessonFile())};
    const LessonFile& file = source.file;
    const EditedLines lines(inUtf8(text));
    Lecture lecture{file.title.empty() ? lessons.front().lesson.title : file.title, {}, file.about};
    for (std::size_t i = 0; i < lessons.size(); ++i) {
        std::size_t part = 0;
        for (Example& example : examplesOfLesson(lessons[i])) {
            if (!file.title.empty() && lessons[i].lesson.number != 0)
                example.title.insert(0, number(lessons[i].lesson.number) + ". ");
            if (!text.empty()) {
                example.notes = notesAt(lines, file.lines[i].parts[part]);
                example.origin = source.examples.size();
                source.examples.push_back({example, i, part++});
            }
            lecture.examples.push_back(std::move(example));
        }
    }
    if (!text.empty())
        lecture.source = std::make_shared<const LectureSource>(std::move(source));
    return lecture;
}

Expected<PlayedLesson> handoutOf(const Lecture& lecture) {
    Lesson lesson{0, trimmed(lecture.title).empty() ? "Raft" : lecture.title};
    lesson.notes = lecture.about;
    std::set<std::uint32_t> numbers;
    for (const Example& example : lecture.examples) {
        const Scenario whole = handoutOf(example);
        Timeline timeline = timelineOf(whole);
        for (const BranchInfo& branch : timeline.tree().branches()) {
            const bool isMain = branch.id == kMainBranch;
            timeline.go({branch.id, 0, 0});
            Scenario run = presentBranchOf(timeline);
            std::tie(run.view, run.author, run.license) = std::tie(whole.view, whole.author, whole.license);
            LessonPart part{"run", run.cluster.seed, writeScenario(run)};
            part.steps = example.hasSteps() ? example.lesson.parts.front().steps
                                            : captionSteps(timeline, branch.fork, isMain ? whole.description : "");
            const std::string title = isMain ? example.title : example.title + " · " + branch.name;
            std::string opening = "**" + literalLine(title) + "**";
            for (const std::string& paragraph : isMain ? example.lesson.notes : std::vector<std::string>())
                opening = sideBySide(opening, paragraph);
            part.steps.front().text.insert(0, opening + " ");
            numberQuestions(part, numbers);
            lesson.parts.push_back(std::move(part));
        }
    }
    std::vector<Error> problems;
    PlayedLesson played = play(
        lesson, [](const LessonPart& part) { return readScenario(part.run); }, problems);
    return problems.empty() ? Expected<PlayedLesson>(std::move(played)) : tl::unexpected(problems.front());
}

} // namespace raft
