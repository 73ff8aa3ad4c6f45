// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/LectureFile.h"

#include "raftcore/files/Json.h"
#include "raftcore/files/LessonFile.h"
#include "raftcore/files/LessonSpelling.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/values/Letters.h"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace raft {
namespace {

/// The field of a run's `view` that lists `Example::whatIfs`.
constexpr const char* kWhatIfs = "whatIfs";

/// The heading and the paragraphs above the line of the first lesson.
Lecture lectureHead(std::string_view file, std::size_t firstLine) {
    const std::string whole = respelled(inUtf8(file));
    std::string_view text = whole;
    Lecture head;
    for (std::size_t count = 1; count < firstLine && !text.empty(); ++count) {
        const std::string_view line = trimmed(takeUntil(text, '\n'));
        if (head.title.empty() && line.starts_with("# "))
            head.title = trimmed(line.substr(2));
        else if (!line.empty())
            head.about.emplace_back(line);
    }
    return head;
}

std::string headingOf(std::string title) {
    std::replace_if(
        title.begin(), title.end(), [](unsigned char sign) { return sign < ' '; }, ' ');
    return trimmed(title).empty() ? "Raft" : title;
}

/// The steps that a file has for an example without any of its own.
std::vector<LessonStep> stepsFromCaptions(const Scenario& run) {
    return captionSteps(timelineOf(run), 0, run.description);
}

bool hasOnlyCaptions(const Example& example) {
    Lesson plain{0, example.lesson.title};
    plain.parts = example.lesson.parts;
    plain.parts.front().steps = stepsFromCaptions(example.run);
    return respelled(writeLesson(plain)) == respelled(writeLesson(example.lesson));
}

void takePresentersNotes(Example& example) {
    std::vector<std::string> lines;
    std::erase_if(example.lesson.notes, [&lines](const std::string& line) {
        if (line.starts_with('>'))
            lines.push_back(line.substr(line.starts_with("> ") ? 2 : 1));
        return line.starts_with('>');
    });
    for (std::size_t i = 0; i < lines.size(); ++i)
        example.notes += (i == 0 ? "" : "\n") + lines[i];
}

Json viewOfRun(const Scenario& run) {
    const Json view = Json::parse(run.view, nullptr, false);
    return view.is_object() ? view : Json::object();
}

void takeWhatIfs(Example& example) {
    Json view = viewOfRun(example.run);
    for (const Json& name : view.value(kWhatIfs, Json())) {
        if (name.is_string())
            example.whatIfs.insert(name.get<std::string>());
    }
    if (view.erase(kWhatIfs) > 0)
        example.run.view = view.dump();
}

/// A question keeps its number unless an earlier one has it.
void numberQuestions(LessonPart& part, std::set<std::uint32_t>& taken) {
    for (LessonStep& step : part.steps) {
        for (Question& question : step.questions) {
            while (!taken.insert(question.number).second)
                ++question.number;
        }
    }
}

Expected<Lesson> lessonOfExample(const Example& example) {
    Lesson lesson = example.lesson;
    lesson.title = headingOf(example.title);
    if (!example.hasSteps())
        lesson.parts = {{"run", example.run.cluster.seed, {}, stepsFromCaptions(example.run)}};
    std::string quotation = "> ";
    for (const char sign : example.notes)
        quotation += sign == '\n' || sign == '\r' ? std::string("\n> ") : std::string(1, sign);
    if (!example.notes.empty())
        lesson.notes.push_back(quotation);
    Scenario run = example.run;
    if (!example.whatIfs.empty()) {
        Json view = viewOfRun(run);
        view[kWhatIfs] = example.whatIfs;
        run.view = view.dump();
    }
    const Expected<std::string> text = run.isRecorded() ? writeRecording(run) : writeScenario(run);
    if (!text)
        return failure(example.title, text.error().problem, text.error().allowed);
    lesson.parts.front().run = *text;
    return lesson;
}

} // namespace

bool isLecture(std::string_view text, const std::vector<Lesson>& lessons) {
    const auto holdsRun = [](const Lesson& lesson) { return !lesson.parts.front().run.empty(); };
    return std::any_of(lessons.begin(), lessons.end(), holdsRun) &&
           (lessons.size() > 1 || !lectureHead(text, lessons.front().line).title.empty());
}

Lecture lectureOf(std::string_view text, const std::vector<PlayedLesson>& lessons) {
    Lecture lecture = lectureHead(text, lessons.front().lesson.line);
    const bool hasOwnTitle = !lecture.title.empty();
    if (!hasOwnTitle)
        lecture.title = lessons.front().lesson.title;
    for (PlayedLesson played : lessons) {
        if (hasOwnTitle && played.lesson.number != 0)
            played.lesson.title.insert(0, number(played.lesson.number) + ". ");
        // Whoever adds an example by hand need not write out its captions.
        for (std::size_t i = 0; i < played.parts.size(); ++i) {
            if (!played.parts[i].steps.empty())
                continue;
            played.lesson.parts[i].steps = stepsFromCaptions(*played.parts[i].scenario);
            for (const LessonStep& step : played.lesson.parts[i].steps)
                played.parts[i].steps.push_back({std::get<placement::AtEvent>(step.moment).event});
        }
        for (Example& example : examplesOf(stopsOf(std::make_shared<const PlayedLesson>(std::move(played))))) {
            takePresentersNotes(example);
            takeWhatIfs(example);
            if (hasOnlyCaptions(example))
                example.lesson = {};
            lecture.examples.push_back(std::move(example));
        }
    }
    return lecture;
}

Expected<std::string> writeLecture(const Lecture& lecture) {
    std::string text = "# " + headingOf(lecture.title) + "\n";
    for (const std::string& paragraph : lecture.about)
        text += "\n" + paragraph + "\n";
    std::set<std::uint32_t> numbers;
    for (const Example& example : lecture.examples) {
        auto lesson = lessonOfExample(example);
        if (!lesson)
            return tl::unexpected(lesson.error());
        numberQuestions(lesson->parts.front(), numbers);
        text += "\n#" + writeLesson(*lesson);
    }
    if (const auto read = readLessons(text); !read)
        return tl::unexpected(read.error().front());
    return text;
}

Expected<PlayedLesson> handoutOf(const Lecture& lecture) {
    Lesson lesson{0, headingOf(lecture.title)};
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
            part.steps.front().text.insert(0, "**" + literalLine(title) + "** ");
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
