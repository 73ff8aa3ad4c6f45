// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/DefectText.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/Repair.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/system/Files.h"
#include "widgets/controls/SaveDialog.h"
#include "widgets/explore/DisasterView.h"
#include "widgets/explore/WitnessPlayback.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

// A run in a new cluster is opened as a recording. A run from a moment of the session becomes a branch there.

namespace raftarium {

namespace explore = raft::explore;

/// Whether the run still leads to the cluster in which a search began. Undo, or another run, can have changed that.
static bool stillHasStart(const raft::Timeline& timeline, const DisasterQuestion& question) {
    const raft::Moment& moment = *question.moment;
    if (!timeline.has(question.version) || timeline.history(moment.branch).known() < moment.events)
        return false;
    raft::TimelineCursor cursor(timeline);
    cursor.seek(moment.branch, moment.events);
    raft::Cluster there = cursor.cluster();
    there.advanceTo(std::clamp(moment.time, there.now(), there.nextEventTime()));
    return there.hash() == question.start.cluster.hash();
}

/// Shows the branch with the storyboard's run, and adds it the first time.
bool DisasterView::enterBranch() {
    const DisasterQuestion& question = selected_->question();
    const raft::Timeline& timeline = session_.timeline();
    if (branch_ && timeline.has(*branch_) && timeline.version(branch_->branch) == *branch_) {
        session_.go({branch_->branch, question.moment->events, question.moment->time});
        return true;
    }
    if (!stillHasStart(timeline, question)) {
        tell(tr("The moment at which this search began is gone. Search again."));
        return false;
    }
    session_.go(*question.moment);
    const auto played = addBranchOf(*run_, session_, run_->violation ? tr("disaster") : tr("deepest run"));
    if (!played) {
        tell(errorText(played.error()));
        return false;
    }
    branch_ = timeline.version();
    return true;
}

raft::Scenario DisasterView::titled(raft::Scenario scenario) const {
    scenario.title = selected_->title().toStdString();
    if (run_->violation)
        scenario.description = selected_->verdict().toStdString();
    return scenario;
}

std::optional<raft::Scenario> DisasterView::recording() {
    const DisasterQuestion& question = selected_->question();
    if (question.moment)
        return enterBranch() ? std::optional(titled(raft::presentBranchOf(session_.timeline()))) : std::nullopt;
    auto recorded = explore::recordingOf(question.start.cluster.configuration(), *run_, logWording());
    if (!recorded)
        tell(errorText(recorded.error()));
    return recorded ? std::optional(titled(std::move(*recorded))) : std::nullopt;
}

void DisasterView::play() {
    if (selected_->question().moment) {
        if (enterBranch())
            emit playWanted();
    } else if (const auto scenario = recording()) {
        emit runWanted(*scenario, 0);
    }
}

void DisasterView::showScene(int scene) {
    const raft::EventIndex events = run_->captions[static_cast<std::size_t>(scene)].events;
    if (selected_->question().moment) {
        if (enterBranch())
            session_.seek(events);
    } else if (const auto scenario = recording()) {
        emit runWanted(*scenario, events);
    }
}

void DisasterView::playWithRule() {
    const DisasterQuestion& question = selected_->question();
    if (question.moment) {
        if (!enterBranch())
            return;
        session_.followRules(run_->firstEvent);
        emit playWanted();
        return;
    }
    raft::Timeline timeline(question.start.cluster.configuration());
    const auto followed = explore::play(*run_, timeline, {}, logWording()).and_then([&timeline] {
        return raft::followRules(timeline, 0, tr("with the rule").toStdString());
    });
    if (!followed)
        return tell(errorText(followed.error()));
    timeline.seekTime(run_->captions.back().time);
    timeline.conclude();
    const raft::EventIndex end = timeline.present().eventCount();
    const auto broken = raft::brokenIn(timeline, timeline.branch(), end);
    const QString outcome =
        broken.empty() ? tr("With the rule, the same actions break no promise.") : sayText(broken.front().text);
    timeline.editor().setBookmark({timeline.branch(), end, outcome.toStdString()});
    raft::Scenario scenario = raft::presentBranchOf(timeline);
    scenario.title = tr("With the rule: %1").arg(selected_->title()).toStdString();
    scenario.description = outcome.toStdString();
    emit runWanted(scenario, 0);
}

void DisasterView::save() {
    const auto scenario = recording();
    if (!scenario)
        return;
    auto* dialog =
        makeSaveDialog(this, tr("Save the run"), fileNameFor(selected_->title()) + QStringLiteral(".raft"),
                       tr("Raftarium runs (*.raft)"), QStringLiteral("raft"), [this, scenario](const QString& path) {
                           const auto saved = raft::writeRecording(*scenario).and_then(
                               [&path](const std::string& text) { return raft::saveFile(systemName(path), text); });
                           tell(saved ? tr("Saved: %1").arg(path)
                                      : tr("The run could not be saved: %1").arg(errorText(saved.error())));
                       });
    dialog->open();
}

void DisasterView::showCost() {
    const raft::DefectText& about = raft::defectText(*selected_->question().defect);
    if (const auto scenario = shippedScenario(QString::fromLatin1(about.scenario)))
        emit runWanted(*scenario, 0);
}

} // namespace raftarium
