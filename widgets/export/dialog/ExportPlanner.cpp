// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportPlanner.h"

#include "widgets/export/Export.h"
#include "widgets/export/ExportSteps.h"
#include "widgets/export/FigureSheet.h"
#include "widgets/export/PageFile.h"
#include "widgets/export/PictureFile.h"
#include "widgets/export/StoryboardFile.h"
#include "widgets/export/VideoPlanning.h"
#include "widgets/export/dialog/ExportJob.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/text/Catalogue.h"

// Runs the export's own steps, up to the first picture.

namespace raftarium {

namespace {

/// The delay before planning, in milliseconds: stepping through a list with the keyboard changes the settings several
/// times a second.
constexpr int kSettling = 120;

raft::Expected<scene::Sheet> pictureIn(PlannedExport& plan, const ExportProgress& goesOn) {
    ExportSource& source = *plan.source;
    std::vector<raft::Moment> moments;
    for (const ExportedStep& step : plan.steps) {
        if (plan.isSeries && step.isShown())
            moments.push_back(step.moment);
    }
    if (moments.empty())
        moments.push_back(source.moment(source.to()));
    const PictureLayout layout = layoutOf(source, plan.settings, plan.format, moments, plan.isSeries);
    return plan.settings.handout ? panelsOf(source, plan.settings, layout, goesOn)
                                 : figureOf(source, plan.settings, layout, moments.front());
}

/// A page as it opens in a frame of the usual size.
scene::Sheet pageIn(const PlannedExport& plan, const scene::PageSettings& page) {
    ExportSource& source = *plan.source;
    scene::SheetLook look = source.look({}, {});
    look.size = kPageFrame;
    look.parts = page.parts;
    look.theme = scene::makeTheme(plan.settings.theme.value_or(plan.usualTheme));
    return scene::openingSheet(source.timeline(), source.maker(), source.moment(0).branch, page, look,
                               scene::pageWords(source.title(), page.watchOnly, pictureWords()), source.shown(),
                               pictureWords(), page.speed);
}

raft::Expected<ExportedSteps> stepsIn(const PlannedExport& plan, const ExportProgress& goesOn) {
    if (plan.format.kind == ExportKind::page)
        return stepsOfPage(*plan.source, plan.settings, goesOn);
    if (plan.format.kind == ExportKind::video && !plan.settings.handout)
        return stepsOfVideo(*plan.source, plan.settings, goesOn);
    return listedSteps(*plan.source, goesOn,
                       plan.settings.handout == Handout::figure ? StepsFor::figure : StepsFor::slides);
}

raft::Expected<void> openRun(PlannedExport& plan, const ExportProgress& goesOn) {
    auto source = ExportSource::make(std::get<raft::Scenario>(plan.subject), plan.settings, goesOn);
    if (!source)
        return std::unexpected(source.error());
    plan.source = std::move(*source);
    if (!plan.hasSteps)
        return {};
    return stepsIn(plan, goesOn).and_then([&plan](ExportedSteps&& steps) -> raft::Expected<void> {
        plan.steps = std::move(steps);
        if (plan.format.kind != ExportKind::page && std::ranges::none_of(plan.steps, &ExportedStep::isShown))
            return noStepIsTicked();
        return {};
    });
}

raft::Expected<scene::Sheet> firstSheetIn(PlannedExport& plan, const ExportProgress& goesOn) {
    if (plan.format.kind == ExportKind::page)
        return pageSettings(*plan.source, plan.settings, goesOn).transform([&plan](const scene::PageSettings& page) {
            return pageIn(plan, page);
        });
    if (plan.hasSteps && !plan.isSeries && !plan.settings.handout)
        return plan.pictureOf(*std::ranges::find_if(plan.steps, &ExportedStep::isShown)).sheet;
    return pictureIn(plan, goesOn);
}

raft::Expected<void> planRun(PlannedExport& plan, const ExportProgress& goesOn) {
    if (plan.format.kind == ExportKind::video)
        return videoOf(*plan.source, plan.settings, plan.format, goesOn)
            .transform([&plan](scene::VideoScript&& script) {
                plan.clips.all.push_back({plan.source.get(), std::move(script)});
                plan.film = filmOf(plan.clips, plan.settings, plan.format);
            });
    return firstSheetIn(plan, goesOn).transform([&plan](const scene::Sheet& sheet) {
        plan.film.push_back({[sheet] { return IllustratedSheet{sheet}; }});
    });
}

raft::Expected<void> planSlides(PlannedExport& plan, const ExportProgress& goesOn) {
    plan.slides = std::make_unique<Slideshow>(plan.settings, kSlide);
    return plan.slides->add(plan.subject, titleSlideOf(plan.format, plan.isSeries), goesOn).transform([&plan] {
        for (std::size_t i = 0; i < plan.slides->slides().size(); ++i)
            plan.film.push_back({[&plan, i] { return plan.slides->still(i); }});
    });
}

raft::Expected<void> complete(PlannedExport& plan, const ExportProgress& goesOn) {
    const QString name = QLatin1String(plan.isSeries ? "%d." : "a.") + QLatin1String(plan.format.ending);
    if (auto prepared = prepareExport(plan.subject, plan.settings, name); !prepared)
        return prepared;
    plan.settings.endsOnOutcome = plan.hasSteps && tellsStory(plan.settings, name);
    const bool hasSlides = showsSlides(plan.subject, plan.settings, name);
    if (std::holds_alternative<raft::Scenario>(plan.subject))
        return openRun(plan, goesOn).and_then([&] {
            return hasSlides ? planSlides(plan, goesOn) : planRun(plan, goesOn);
        });
    // A browser lays out the page of a lesson, so the preview can only show its steps.
    if (hasSlides || plan.format.kind == ExportKind::page)
        return planSlides(plan, goesOn);
    plan.lecture = std::make_unique<LectureVideo>();
    return plan.lecture->plan(asLecture(plan.subject), plan.settings, plan.format, goesOn).transform([&plan] {
        plan.film = filmOf(plan.lecture->clips(), plan.settings, plan.format);
    });
}

} // namespace

int PlannedExport::rate() const { return slides ? 1 : settings.rate.value_or(std::max(1, format.rate)); }

std::optional<std::size_t> PlannedExport::frameOf(const ExportedStep& step) const {
    for (std::size_t i = 0; slides && i < slides->slides().size(); ++i) {
        if (const Slide& slide = slides->slides()[i]; slide.run && slide.moment == step.moment)
            return i;
    }
    if (clips.all.empty() || !step.isShown())
        return std::nullopt;
    const scene::VideoScript& video = clips.all.front().script;
    for (std::size_t i = 1; i < video.frames.size(); ++i) {
        if (video.texts[video.frames[i].text - 1].main == step.text && video.frames[i].secondOfText == 0 &&
            source->momentOf(video, i) == step.moment)
            return i;
    }
    return std::nullopt;
}

IllustratedSheet PlannedExport::pictureOf(const ExportedStep& step) const {
    if (settings.handout == Handout::figure && step.isShown() && !film.empty()) {
        IllustratedSheet figure = film.front().picture();
        const auto before = std::count_if(steps.begin(), std::ranges::find(steps, step.moment, &ExportedStep::moment),
                                          std::mem_fn(&ExportedStep::isShown));
        scene::Picture& panels = figure.sheet.parts.front().picture;
        const scene::Theme theme = scene::makeTheme(usualTheme);
        scene::Sketch sketch(theme, pictureMeasure());
        sketch.box(scene::bounds(panels.hits.at(static_cast<std::size_t>(before))).grown(-2), 8, {},
                   {theme.accent, 3, {}});
        panels.layers.push_back(std::move(sketch).layer(scene::LayerKind::selection, true));
        return figure;
    }
    scene::SheetLook look = source->look({960, 540}, {scene::Part::stage, scene::Part::sentence});
    look.size = sheetSize({960, 540});
    if (format.kind == ExportKind::storyboard && !isSeries && !settings.handout) {
        const scene::ViewOptions options = look.options;
        look = boardLook(settings);
        look.options = options;
    }
    return {source->sheet(step.moment, look, step.text)};
}

ExportPlanner::ExportPlanner(std::function<ExportSubject()> subject, QObject* parent)
    : QObject(parent)
    , subject_(std::move(subject)) {
    soon_.setSingleShot(true);
    soon_.setInterval(kSettling);
    connect(&soon_, &QTimer::timeout, this, &ExportPlanner::begin);
}

void ExportPlanner::ask(PlannedExport wish) {
    forget();
    wish_ = std::make_shared<PlannedExport>(std::move(wish));
    soon_.start();
}

void ExportPlanner::forget() {
    soon_.stop();
    job_.cancel();
}

void ExportPlanner::begin() {
    wish_->subject = subject_();
    job_.start([this, plan = wish_](const BackgroundJob::Control& control) {
        const auto done = complete(*plan, [&control](double /*share*/) { return control.keepRunning(); });
        const QString problem = done ? QString() : exportErrorText(done.error());
        return [this, plan, problem] { emit planned(plan, problem); };
    });
}

} // namespace raftarium
