// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/LectureVideo.h"

#include "raftcore/lesson/Screens.h"
#include "widgets/page/RunView.h"
#include "widgets/scene/frame/Pointing.h"
#include "widgets/text/Catalogue.h"

#include <QTextBoundaryFinder>

namespace raftarium {
namespace {

/// How long a question or a board stays after it is read, in seconds.
constexpr double kTimeToThink = 4;

/// Makes the script for the screens of one example. The run stands still while a text is read, and plays in between.
class ScreenScript {
public:
    ScreenScript(ExportSource& source, int rate, const raft::Moment& first) : source_(source), rate_(rate), at_(first) {
        script_.from = script_.to = first.events;
    }

    void show(const scene::SheetText& text, double longer = 0) {
        script_.texts.push_back(text);
        script_.views.push_back(view_);
        source_.go(at_);
        const double seconds = scene::readingTime(text.main + " " + text.below) + longer;
        script_.frames.insert(script_.frames.end(), static_cast<std::size_t>(seconds * rate_),
                              {at_.events, source_.timeline().history().timeAfter(at_.events), source_.speed(),
                               script_.texts.size(), true, false, script_.endings.size()});
    }

    void add(const raft::Screens& screens) {
        const raft::Screen* last = nullptr;
        for (const raft::Screen& screen : screens.all) {
            if (screen.kind == raft::Screen::Kind::text)
                continue;
            playTo(screen.moment);
            view_ = scene::screenView(screens, screen, source_.timeline().present());
            const bool beginsStep = screen.hasStep() && (!last || !last->hasStep() || last->step != screen.step);
            tell(screens, screen, beginsStep);
            last = &screen;
        }
        scene::SlideSurvey survey = source_.survey();
        survey.addScreens(screens);
        script_.needs = survey.needs();
    }

    [[nodiscard]] const scene::VideoScript& script() const { return script_; }

private:
    void tell(const raft::Screens& screens, const raft::Screen& screen, bool beginsStep) {
        if (!screen.hasStep() && !screen.caption.empty()) {
            show({screen.caption});
            captions_.emplace_back(screen.moment, screen.caption);
        }
        if (beginsStep) {
            const raft::LessonStep& step = screens.stepOf(screen);
            const raft::StepText text = raft::partsOf(step);
            captions_.emplace_back(screen.moment, raft::withoutMarkup(text.before));
            for (const std::string& paragraph : {text.before, text.request, step.goal ? std::string() : text.after})
                showSentences(paragraph);
        }
        if (!screen.hasQuestion())
            return;
        const raft::Question& question = screens.questionOf(screen);
        if (screen.kind == raft::Screen::Kind::answer) {
            show({"✓ " + raft::answerLabel(question, screens.answerOf(screen)), raft::withoutMarkup(question.text)});
            showSentences(question.choices.empty() ? "" : question.choices[screens.answerOf(screen).right].text);
            return;
        }
        std::vector<std::string> labels;
        labels.reserve(question.choices.size());
        for (const raft::Choice& choice : question.choices)
            labels.push_back(choice.label);
        std::erase(labels, "");
        show({raft::withoutMarkup(question.text), raft::listOf(labels, " · ")}, kTimeToThink);
    }

    /// One after the other: a frame has no room for a paragraph.
    void showSentences(const std::string& paragraph) {
        const QString text = QString::fromStdString(raft::withoutMarkup(paragraph));
        QTextBoundaryFinder sentences(QTextBoundaryFinder::Sentence, text);
        for (qsizetype begin = 0; sentences.toNextBoundary() > begin; begin = sentences.position())
            show({text.mid(begin, sentences.position() - begin).trimmed().toStdString()});
    }

    /// The caption of the moment to which the video has gone back, if it has one.
    [[nodiscard]] std::string captionHere() const {
        for (const auto& [moment, caption] : captions_) {
            if (moment.events == at_.events && raft::startOfWay(source_.timeline(), moment, at_) == moment.events)
                return caption;
        }
        return {};
    }

    void playTo(const raft::Moment& goal) {
        // A question can be about a moment that the recording has not reached.
        source_.go(goal);
        if (goal.branch != at_.branch) {
            at_ = {goal.branch, raft::startOfWay(source_.timeline(), at_, goal), 0};
            script_.endings.push_back({goal.branch, at_.events, at_.events});
            show({pictureWords().say({kAnotherEnding, {source_.timeline().tree().nameOf(goal.branch)}}),
                  at_ == goal ? std::string() : captionHere()});
        }
        for (scene::VideoFrame frame : framesOnWay(source_, at_.events, goal, rate_)) {
            frame.text = script_.texts.size();
            frame.isSilent = true;
            frame.ending = script_.endings.size();
            script_.frames.push_back(frame);
        }
        at_ = goal;
        (script_.endings.empty() ? script_.to : script_.endings.back().to) = goal.events;
        source_.go(goal);
    }

    ExportSource& source_;
    int rate_;
    raft::Moment at_;
    scene::VideoScript script_;
    scene::LessonView view_;
    /// Those that have been shown.
    std::vector<std::pair<raft::Moment, std::string>> captions_;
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
        examples.push_back(example);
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
    if (!example.slide)
        run.settings.layout = settings.layout.value_or(scene::layoutOf(example.part(), example.run.view));
    run.settings.ownTitle = example.title;
    auto source = ExportSource::make(run.scenario, run.settings, progress);
    if (!source)
        return std::unexpected(source.error());
    run.source = std::move(*source);
    const raft::Screens screens = raft::screensOf(example, run.source->timeline(), raft::Misfits::leftOut);
    ScreenScript script(*run.source, settings.rate.value_or(format.rate), screens.all.front().moment);
    if (example.slide) {
        script.show({example.title, raft::wordsOf(*example.slide)});
        const bool isTitle = clips_.all.empty() && example.title == lecture.title;
        clips_.all.push_back({run.source.get(), script.script(),
                              TextSlidePainter(example.title, *example.slide, lecture.folder, isTitle)});
        return {};
    }
    const bool hasNoText = !example.hasTexts();
    // A teacher plays such a run by hand. A video has nobody to do that, and tells its story.
    if (hasNoText && run.source->to() > 0)
        return videoOf(*run.source, run.settings, format, progress).transform([&](scene::VideoScript&& story) {
            clips_.all.push_back({run.source.get(), std::move(story)});
        });
    script.show({example.title}, hasNoText ? kTimeToThink : 0);
    script.add(screens);
    clips_.all.push_back({run.source.get(), script.script()});
    return {};
}

} // namespace raftarium
