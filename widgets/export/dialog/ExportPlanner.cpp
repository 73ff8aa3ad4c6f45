// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/dialog/ExportPlanner.h"

#include "widgets/export/FigureSheet.h"
#include "widgets/export/PageFile.h"
#include "widgets/export/PictureFile.h"
#include "widgets/export/SlidesFile.h"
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
    if (plan.settings.handout == Handout::slides)
        return keyMomentsOf(source, plan.settings, goesOn).map([&source](const std::vector<KeyMoment>& all) {
            return all.empty() ? scene::Sheet() : slideOf(source, slideLook(source, all), all.front());
        });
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

/// Computes the plan; returns the error, if any.
QString complete(PlannedExport& plan, const ExportProgress& goesOn) {
    auto source = ExportSource::make(plan.run, plan.settings, goesOn);
    if (!source)
        return exportErrorText(source.error());
    plan.source = std::move(*source);
    if (plan.format.kind == ExportKind::page) {
        plan.sheet = pageIn(plan);
    } else if (plan.format.kind == ExportKind::video) {
        auto video = videoOf(*plan.source, plan.settings, plan.format, goesOn);
        if (!video)
            return exportErrorText(video.error());
        plan.video = std::move(*video);
        plan.videoLook =
            plan.source->videoLook(plan.video, plan.settings.size.value_or(plan.format.size), plan.format.parts);
    } else {
        auto sheet = pictureIn(plan, goesOn);
        if (!sheet)
            return exportErrorText(sheet.error());
        plan.sheet = std::move(*sheet);
    }
    return {};
}

} // namespace

double PlannedExport::seconds() const {
    return static_cast<double>(video.frames.size()) / settings.rate.value_or(std::max(1, format.rate));
}

ExportPlanner::ExportPlanner(std::function<raft::Scenario()> run, QObject* parent)
    : QObject(parent)
    , run_(std::move(run)) {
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
    wish_->run = run_();
    job_.start([this, plan = wish_](const BackgroundJob::Control& control) {
        const QString problem = complete(*plan, [&control](double /*share*/) { return control.keepRunning(); });
        return [this, plan, problem] { emit planned(plan, problem); };
    });
}

} // namespace raftarium
