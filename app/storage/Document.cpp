// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/storage/Document.h"

#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "widgets/page/RunView.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

#include <QFileInfo>
#include <QScopedValueRollback>

#include <utility>

#include <algorithm>

namespace raftarium {

Document::Document(Session& session)
    : FileDocument(DocumentKind::run)
    , session_(session)
    , metadata_(std::make_unique<raft::Scenario>())
    , saved_(session.timeline().undoStack().revision()) {
    connect(&session, &Session::structureChanged, this, &Document::noteChange);
    connect(this, &Document::stateChanged, this, [this] {
        if (isChanged())
            return;
        saved_ = session_.timeline().undoStack().revision();
        discarded_.reset();
    });
}

Document::~Document() = default;

QString Document::title() const {
    if (!metadata_->title.empty())
        return QString::fromStdString(metadata_->title);
    return path().isEmpty() ? QString() : QFileInfo(path()).completeBaseName();
}

QString Document::description() const { return QString::fromStdString(metadata_->description); }

void Document::begin(const raft::ClusterConfiguration& configuration) {
    beginWith(raft::Timeline(configuration), nullptr, {}, {});
}

void Document::beginWith(raft::Timeline timeline, std::shared_ptr<raft::LiveRun> live,
                         const raft::ProgramSource& program, const QString& title) {
    emit closing();
    const QScopedValueRollback<bool> loading(loading_, true);
    isLesson_ = isExample_ = false;
    *metadata_ = {};
    metadata_->title = title.toStdString();
    metadata_->program = program;
    story_ = {timeline.tree().bookmarks().empty()};
    shipped_.clear();
    differences_.clear();
    session_.replace(std::move(timeline), std::move(live));
    setFile();
}

void Document::goOnLive(raft::Timeline timeline, std::shared_ptr<raft::LiveRun> live) {
    const QScopedValueRollback<bool> loading(loading_, true);
    session_.replace(std::move(timeline), std::move(live));
    // Undo can no longer reach either the saved or the unsaved state.
    if (isChanged())
        saved_.reset();
    setChanged(isChanged());
}

const raft::ProgramSource& Document::program() const { return metadata_->program; }

QStringList Document::open(const QString& path) { return open(path, raft::openFile(systemName(path), logWording())); }

QStringList Document::open(const QString& path, const raft::Expected<raft::OpenedFile>& file) {
    if (!file)
        return {errorText(file.error())};
    const QStringList problems =
        file->logged ? openScenario(*file->logged, std::exchange(*file->computed, std::nullopt)) : openText(file->text);
    // Never overwrite an exported page or storyboard, nor a file with actions that this run lacks: saving asks for a
    // new file.
    if (problems.isEmpty())
        setFile(file->isOwn && hasAllActions_ ? path : QString(), file->text);
    return problems;
}

void Document::openLesson(const raft::Scenario& scenario, raft::EventIndex events) {
    show(scenario, events);
    isLesson_ = true;
}

QStringList Document::openText(const std::string& text) {
    const auto scenario = raft::readScenario(text);
    return scenario ? openScenario(*scenario) : errorTexts(scenario.error());
}

QStringList Document::openShipped(const QString& name) {
    const auto scenario = shippedScenario(name);
    QStringList problems = scenario ? openScenario(*scenario) : QStringList();
    if (scenario && problems.isEmpty()) {
        shipped_ = name;
        shippedTexts_ = textsOf(*scenario);
    }
    return problems;
}

void Document::translate() {
    const auto scenario = shipped_.isEmpty() ? std::nullopt : shippedScenario(shipped_);
    if (!scenario)
        return;
    std::vector<std::string> before = std::exchange(shippedTexts_, textsOf(*scenario));
    const auto retranslate = [&](std::string& text) {
        const auto found = std::find(before.begin(), before.end(), text);
        if (found != before.end())
            text = shippedTexts_[static_cast<std::size_t>(found - before.begin())];
    };
    retranslate(metadata_->title);
    retranslate(metadata_->description);
    const QScopedValueRollback<bool> loading(loading_, true);
    session_.changeCaptions(retranslate);
    emit stateChanged();
}

QStringList Document::openScenario(const raft::Scenario& scenario, std::optional<raft::Timeline> computed) {
    return opening_ ? QStringList(tr("Another file is being opened.")) : show(scenario, 0, std::move(computed));
}

raft::RunResult Document::compute(const raft::Scenario& scenario, raft::Timeline& timeline) {
    const QScopedValueRollback<bool> opening(opening_, true);
    return raft::run(scenario, timeline, raft::WhenRefuted::keepRunning,
                     {std::nullopt, goOnMaker_ ? goOnMaker_() : raft::GoOn()});
}

/// Runs a scenario to its end, unless it is already `computed`, and shows its beginning. Failed expectations are
/// reported, but the run is shown anyway.
QStringList Document::show(const raft::Scenario& scenario, raft::EventIndex events,
                           std::optional<raft::Timeline> computed) {
    raft::Timeline timeline = computed ? std::move(*computed) : raft::Timeline(scenario.cluster);
    const raft::RunResult result = computed ? raft::RunResult() : compute(scenario, timeline);
    if (result.status == raft::RunStatus::impossible || result.status == raft::RunStatus::notReached)
        return errorTexts(result.problems);
    if (timeline.history(raft::kMainBranch).known() < events) {
        timeline.go({raft::kMainBranch, 0, 0});
        timeline.seek(events, static_cast<std::size_t>(events));
    }
    // The run may have been saved at a moment after its last action.
    const raft::Moment moment = scene::readMoment(scenario.view, timeline).value_or(raft::Moment{});
    timeline.go({moment.branch, 0, 0});
    timeline.seek(std::min(moment.events, raft::maximumEvents(scenario.cluster)));
    timeline.go({moment.branch, timeline.moment().events, moment.time});
    emit closing();
    const QScopedValueRollback<bool> loading(loading_, true);
    isLesson_ = isExample_ = false;
    *metadata_ = scenario;
    // A first caption adds to the story. A run that came with captions keeps its slides.
    story_ = scenario.story;
    story_.besideCaptions = story_.besideCaptions || timeline.tree().bookmarks().empty();
    shipped_.clear();
    differences_ = errorTexts(result.problems);
    hasAllActions_ = result.leftOut == 0;
    session_.replace(std::move(timeline));
    setFile();
    if (!metadata_->view.empty())
        emit viewOpened(QByteArray::fromStdString(metadata_->view));
    return {};
}

raft::Scenario Document::recording() const {
    raft::Scenario recording = raft::recordingOf(session_.timeline());
    // Keep everything in the file that is not part of the run.
    raft::Scenario whole = *metadata_;
    whole.minorVersion = std::max(whole.minorVersion, recording.minorVersion);
    whole.cluster = std::move(recording.cluster);
    whole.branches = std::move(recording.branches);
    whole.bookmarks = std::move(recording.bookmarks);
    whole.outcome = std::move(recording.outcome);
    whole.waypoints = std::move(recording.waypoints);
    whole.ends.clear();
    whole.view = scene::withMoment(view(QByteArray::fromStdString(whole.view)).toStdString(), session_.timeline());
    return whole;
}

raft::Scenario Document::recordingWithEnds() const {
    return raft::withStory(raft::withEnds(recording(), session_.timeline()), story_);
}

void Document::tickStep(const raft::Moment& moment, std::optional<bool> isShown) {
    const auto restore = [this] { return [this, state = story_] { story_ = state; }; };
    const auto undo = restore();
    session_.reach(moment);
    story_.setTick(session_.timeline(), moment, isShown);
    session_.note({QT_TRANSLATE_NOOP("text", "choosing the steps to export"), undo, restore()});
}

raft::Expected<QByteArray> Document::text() const { return contentFor({}).transform(&QByteArray::fromStdString); }

raft::Expected<std::string> Document::contentFor(const QString& /*path*/) const {
    return raft::writeRecording(recordingWithEnds());
}

void Document::noteChange() {
    // Looking at another branch or hiding the future changes nothing, and undo can lead back to what was saved.
    const bool differs = saved_ != session_.timeline().undoStack().revision();
    if (!loading_ && !isLesson_ && (differs || isChanged()))
        setChanged(differs);
}

QStringList Document::openCopy(const QString& copy, const QString& /*path*/) {
    QStringList problems = open(copy);
    if (problems.isEmpty())
        saved_.reset();
    return problems;
}

} // namespace raftarium
