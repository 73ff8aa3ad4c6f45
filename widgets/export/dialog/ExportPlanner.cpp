// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportPlanner.h"
#include "widgets/export/ExportSteps.h"

#include "widgets/export/Export.h"
#include "widgets/export/FigureSheet.h"
#include "widgets/export/PageFile.h"
#include "widgets/export/PictureFile.h"
#include "widgets/export/VideoPlanning.h"
#include "widgets/export/dialog/ExportJob.h"
#include "widgets/text/Catalogue.h"

// Runs the export's own steps, up to the first picture.

namespace raftarium {

namespace {

/// The delay before planning, in milliseconds: stepping through a list with the keyboard changes the settings several
/// times a second.
constexpr int kSettling = 120;

raft::Expected<scene::Sheet> pictureIn(PlannedExport& plan, const ExportProgress& goesOn) {
    ExportSource& source = *plan.source;
    if (plan.isSeries && plan.settings.each == ExportEach::bookmark) {
        if (auto marked = bookmarkSteps(source, goesOn); !marked)
            return tl::unexpected(marked.error());
    }
    const std::vector<raft::Moment> captions = source.bookmarked();
    const bool hasCaptions = plan.isSeries && plan.settings.each == ExportEach::bookmark && !captions.empty();
    const std::vector<raft::Moment> moments = hasCaptions ? captions : std::vector{source.moment(source.to())};
    const PictureLayout layout = layoutOf(source, plan.settings, plan.format, moments, plan.isSeries);
    return plan.settings.handout ? panelsOf(source, plan.settings, layout, goesOn)
                                 : figureOf(source, plan.settings, layout, moments.front());
}

/// A page as it opens in a frame of the usual size.
scene::Sheet pageIn(const PlannedExport& plan) {
    ExportSource& source = *plan.source;
    const scene::PageSettings page = pageSettings(source, plan.settings);
    scene::SheetLook look = source.look({}, {});
    look.size = kPageFrame;
    look.parts = page.parts;
    look.theme = scene::makeTheme(plan.settings.theme.value_or(plan.usualTheme));
    return scene::openingSheet(source.timeline(), source.maker(), source.moment(*page.preview), look,
                               scene::pageWords(source.title(), page.watchOnly, pictureWords()), source.shown(),
                               pictureWords(), page.speed);
}

raft::Expected<void> planRun(PlannedExport& plan, const ExportProgress& goesOn) {
    auto source = ExportSource::make(std::get<raft::Scenario>(plan.subject), plan.settings, goesOn);
    if (!source)
        return tl::unexpected(source.error());
    plan.source = std::move(*source);
    if (plan.format.kind == ExportKind::video)
        return videoOf(*plan.source, plan.settings, plan.format, goesOn).map([&plan](scene::VideoScript&& script) {
            plan.clips.all.push_back({plan.source.get(), std::move(script)});
            plan.film = filmOf(plan.clips, plan.settings, plan.format);
        });
    const raft::Expected<scene::Sheet> first =
        plan.format.kind == ExportKind::page ? pageIn(plan) : pictureIn(plan, goesOn);
    return first.map(
        [&plan](const scene::Sheet& sheet) { plan.film.push_back({[sheet] { return IllustratedSheet{sheet}; }}); });
}

raft::Expected<void> planSlides(PlannedExport& plan, const ExportProgress& goesOn) {
    plan.slides = std::make_unique<Slideshow>(plan.settings, kSlide);
    return plan.slides->add(plan.subject, plan.isSeries, goesOn).map([&plan] {
        for (std::size_t i = 0; i < plan.slides->slides().size(); ++i)
            plan.film.push_back({[&plan, i] { return plan.slides->still(i); }});
    });
}

raft::Expected<void> complete(PlannedExport& plan, const ExportProgress& goesOn) {
    const QString name = QLatin1String(plan.isSeries ? "%d." : "a.") + QLatin1String(plan.format.ending);
    if (auto prepared = prepareExport(plan.subject, plan.settings, name); !prepared)
        return prepared;
    if (showsSlides(plan.subject, plan.settings, name))
        return planSlides(plan, goesOn);
    if (std::holds_alternative<raft::Scenario>(plan.subject))
        return planRun(plan, goesOn);
    // A browser lays out the page of a lesson, so the preview can only show its steps.
    if (plan.format.kind == ExportKind::page)
        return planSlides(plan, goesOn);
    plan.lecture = std::make_unique<LectureVideo>();
    return plan.lecture->plan(asLecture(plan.subject), plan.settings, plan.format, goesOn).map([&plan] {
        plan.film = filmOf(plan.lecture->clips(), plan.settings, plan.format);
    });
}

} // namespace

int PlannedExport::rate() const { return slides ? 1 : settings.rate.value_or(std::max(1, format.rate)); }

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
