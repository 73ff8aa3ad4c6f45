// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/LectureVideo.h"

#include "raftcore/lesson/LectureEdits.h"
#include "widgets/page/RunView.h"
#include "widgets/scene/frame/Pointing.h"

#include <QTextBoundaryFinder>

namespace raftarium {
namespace {

/// How long a question or a board stays after it is read, in seconds.
constexpr double kTimeToThink = 4;

/// Makes a script of texts at chosen moments. The run stands still while they are read, and plays in between.
class StepScript {
public:
    StepScript(ExportSource& source, int rate, raft::EventIndex from) : source_(source), rate_(rate) {
        script_.from = script_.to = from;
    }

    void show(const scene::SheetText& text, double longer = 0) {
        script_.texts.push_back(text);
        script_.views.push_back(view_);
        const double seconds = scene::readingTime(text.main + " " + text.below) + longer;
        script_.frames.insert(script_.frames.end(), static_cast<std::size_t>(seconds * rate_),
                              {script_.to, timeAfter(script_.to), source_.speed(), script_.texts.size(), true});
    }

    void add(const raft::LessonPart& part, const raft::PlayedPart& played) {
        script_.needs = source_.needsOf(part, played);
        for (std::size_t i = 0; i < part.steps.size(); ++i)
            addStep(part, played, i);
    }

    [[nodiscard]] const scene::VideoScript& script() const { return script_; }

private:
    void addStep(const raft::LessonPart& part, const raft::PlayedPart& all, std::size_t number) {
        const raft::LessonStep& step = part.steps[number];
        const raft::PlayedStep& played = all.steps[number];
        const auto arriveAt = [&](raft::EventIndex events, bool isAsking) {
            playTo(events);
            source_.go(source_.moment(events));
            view_ = scene::stepView(part, all, number, isAsking, source_.timeline().present());
        };
        arriveAt(played.at, !step.questions.empty());
        const raft::StepText text = raft::partsOf(step);
        for (const std::string& paragraph : {text.before, text.request, step.goal ? std::string() : text.after})
            tell(paragraph);
        std::multimap<raft::EventIndex, std::size_t> answers;
        for (std::size_t i = 0; i < step.questions.size(); ++i) {
            std::vector<std::string> labels;
            for (const raft::Choice& choice : step.questions[i].choices)
                labels.push_back(choice.label);
            std::erase(labels, "");
            show({raft::withoutMarkup(step.questions[i].text), raft::listOf(labels, " · ")}, kTimeToThink);
            answers.emplace(played.questions[i].shown, i);
        }
        for (const auto& [shown, i] : answers) {
            const raft::Question& question = step.questions[i];
            const raft::Choice right =
                question.choices.empty() ? raft::Choice() : question.choices[played.questions[i].right];
            arriveAt(shown, false);
            show({"✓ " + raft::answerLabel(question, played.questions[i]), raft::withoutMarkup(question.text)});
            tell(right.text);
        }
    }

    raft::Time timeAfter(raft::EventIndex events) {
        source_.go(source_.moment(events));
        return source_.timeline().history().timeAfter(events);
    }

    /// Sentence by sentence: a frame has no room for a paragraph.
    void tell(const std::string& paragraph) {
        const QString text = QString::fromStdString(raft::withoutMarkup(paragraph));
        QTextBoundaryFinder sentences(QTextBoundaryFinder::Sentence, text);
        for (qsizetype begin = 0; sentences.toNextBoundary() > begin; begin = sentences.position())
            show({text.mid(begin, sentences.position() - begin).trimmed().toStdString()});
    }

    void playTo(raft::EventIndex to) {
        const auto events = static_cast<double>(to - script_.to);
        const auto count = static_cast<int>(std::min(4.0, 0.4 * events) * rate_);
        for (int frame = 0; frame < count; ++frame) {
            const double passed = events * frame / count;
            const raft::EventIndex at = script_.to + static_cast<raft::EventIndex>(passed);
            const raft::Time time = timeAfter(at);
            const auto more =
                static_cast<raft::Time>((passed - std::floor(passed)) * static_cast<double>(timeAfter(at + 1) - time));
            script_.frames.push_back({at, time + more, source_.speed(), script_.texts.size(), false, true});
        }
        script_.to = to;
    }

    ExportSource& source_;
    int rate_;
    scene::VideoScript script_;
    scene::LessonView view_;
};

} // namespace

raft::Expected<void> LectureVideo::plan(const raft::Lecture& lecture, const ExportSettings& settings,
                                        const ExportFormat& format, const ExportProgress& progress) {
    clips_ = {lecture.title};
    std::vector<raft::Example> examples;
    if (lecture.title != lecture.examples.front().title || !lecture.about.empty())
        examples.push_back(raft::titleOf(lecture));
    for (const raft::Example& example : lecture.examples) {
        // An aim alone is no more than the title, with which the example begins anyway.
        if (!example.lesson.opening.empty())
            examples.push_back({.title = example.title, .slide = raft::openingOf(example)});
        const bool hasEndings = example.hasSteps() && !example.endings.empty();
        for (raft::Example& each : hasEndings ? raft::withEndingsApart(example) : std::vector{example})
            examples.push_back(std::move(each));
    }
    for (const raft::Example& example : examples) {
        if (auto added = addExample(example, lecture, settings, format, progress); !added)
            return added;
    }
    return {};
}

raft::Expected<void> LectureVideo::addExample(const raft::Example& example, const raft::Lecture& lecture,
                                              const ExportSettings& settings, const ExportFormat& format,
                                              const ExportProgress& progress) {
    Run& run = runs_.emplace_back(
        Run{example.slide ? raft::spareRun() : raft::handoutOf(example), settingsForExample(settings)});
    const auto played = example.hasSteps() ? raft::playedOf(example) : nullptr;
    if (played)
        run.settings.layout = settings.layout.value_or(scene::layoutOf(example.lesson.parts.front(), example.run.view));
    run.settings.ownTitle = example.title;
    auto source = ExportSource::make(run.scenario, run.settings, progress);
    if (!source)
        return tl::unexpected(source.error());
    run.source = std::move(*source);
    StepScript steps(*run.source, settings.rate.value_or(format.rate),
                     played ? played->parts.front().steps.front().at : 0);
    if (example.slide) {
        steps.show({example.title, raft::wordsOf(*example.slide)});
        const bool isTitle = clips_.all.empty() && example.title == lecture.title;
        clips_.all.push_back({run.source.get(), steps.script(),
                              TextSlidePainter(example.title, *example.slide, lecture.folder, isTitle)});
        return {};
    }
    const bool isBoard = run.source->to() == 0 && run.source->bookmarked().empty();
    if (!played && !isBoard)
        return videoOf(*run.source, run.settings, format, progress).map([&](scene::VideoScript&& script) {
            clips_.all.push_back({run.source.get(), std::move(script)});
        });
    steps.show({example.title}, played ? 0 : kTimeToThink);
    if (played)
        steps.add(example.lesson.parts.front(), played->parts.front());
    clips_.all.push_back({run.source.get(), steps.script()});
    return {};
}

} // namespace raftarium
