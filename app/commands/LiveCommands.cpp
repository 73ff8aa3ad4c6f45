// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/LiveCommands.h"

#include "app/storage/Settings.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/system/Files.h"
#include "widgets/controls/MessageBox.h"
#include "widgets/controls/SaveDialog.h"
#include "widgets/jobs/LiveTest.h"
#include "widgets/jobs/OwnRaft.h"
#include "widgets/live/FailureView.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"
#include "widgets/text/JoinedText.h"

#include <QFileDialog>
#include <QMenu>
#include <QProgressDialog>

// The prompts, builds and window updates for live servers.

namespace raftarium {

LiveCommands::LiveCommands(Workspace& work, FileCommands& files, Commands& commands, QWidget* window)
    : QObject(window)
    , session_(work.session)
    , document_(work.document)
    , player_(work.player)
    , files_(files)
    , commands_(commands)
    , test_(work.test)
    , window_(window)
    , name_(named("ownRaft", new QAction(this)))
    , buildAgain_(commands.command(tr("Your Raft"), tr("Build again"), {Qt::Key_F7}, [this] { buildAgain(); }))
    , testIt_(commands.command(tr("Your Raft"), tr("Test it"), {Qt::Key_F8}, [this] { this->test(); }))
    , goOn_(commands.command({}, tr("Go on live"), {},
                             [this] { askToRun(document_.program(), [this] { buildAgain(); }); })) {
    name_->setEnabled(false);
    buildAgain_->setObjectName(QStringLiteral("buildAgain"));
    testIt_->setObjectName(QStringLiteral("testIt"));
    goOn_->setObjectName(QStringLiteral("goOnLive"));
    connect(&files, &FileCommands::labWanted, this, &LiveCommands::openLab);
    connect(&session_, &Session::runReplaced, this, &LiveCommands::showRun);
    connect(&session_, &Session::momentChanged, this, &LiveCommands::followMoment);
    realTime_.setTimerType(Qt::PreciseTimer);
    realTime_.setInterval(3);
    connect(&realTime_, &QTimer::timeout, this, &LiveCommands::followRealTime);
    showRun();
}

void LiveCommands::fill(QMenu& menu) {
    menu.addActions({commands_.command(tr("Files"), tr("Open your Raft…"), {}, [this] { askForLab(); }), buildAgain_,
                     testIt_, goOn_});
}

QList<QAction*> LiveCommands::tools() const {
    if (session_.live())
        return {name_, buildAgain_, testIt_};
    return goOn_->isEnabled() ? QList<QAction*>{goOn_} : QList<QAction*>();
}

LiveNotes& LiveCommands::notes() {
    notes_.follow(session_.timeline());
    return notes_;
}

void LiveCommands::showRun() {
    const std::shared_ptr<raft::LiveRun>& live = session_.live();
    // A program is only given the number of servers, so their IDs cannot have gaps.
    const std::vector<raft::Host>& hosts = session_.cluster().hosts();
    const bool isRecording = !live && session_.timeline().configuration().isLive && !document_.program().empty() &&
                             hosts.back().id() == hosts.size();
    for (const auto& [action, isThere] : {std::pair(buildAgain_, live != nullptr), std::pair(testIt_, live != nullptr),
                                          std::pair(goOn_, isRecording)}) {
        action->setEnabled(isThere);
        action->setVisible(isThere);
    }
    if (live) {
        const QString name = nameOf(document_.program());
        const bool isBuilt = document_.program().command.empty() && built_.lock() == live->program();
        name_->setText(isBuilt ? tr("%1 · built %2").arg(name, builtAt_.toString(QStringLiteral("HH:mm"))) : name);
    }
    if (!live || live->program() != test_.program())
        test_.clear();
    if (live && live->traits().isRealTime)
        realTime_.start();
    else
        realTime_.stop();
    difference_ = {};
    failed_ = nullptr;
    shown_ = session_.events();
    emit toolsChanged();
}

/// Playback pauses at a wrong step or when a process exits, as it does at a safety violation.
void LiveCommands::followMoment() {
    const std::shared_ptr<raft::LiveRun>& live = session_.live();
    const raft::EventIndex before = std::exchange(shown_, session_.events());
    if (!live)
        return;
    if (const raft::Text& difference = live->replayTree().difference();
        difference != difference_ && !difference.empty()) {
        difference_ = difference;
        commands_.say(sayText(difference));
    }
    const raft::EventIndex remark = notes().lastRemark();
    if (remark == raft::kNoEvent || remark < before || !player_.isPlaying() || live->traits().isRealTime)
        return;
    player_.pause();
    session_.seek(remark + 1);
}

/// The servers keep running while the view is paused.
void LiveCommands::followRealTime() {
    const raft::Moment before = session_.timeline().moment();
    session_.followLive();
    if (!player_.isPlaying() && session_.events() != before.events)
        session_.go(before);
}

void LiveCommands::askForLab() {
    const QString beside = QFile::decodeName(document_.program().folder.c_str());
    auto* dialog = new QFileDialog(window_, tr("The folder of your lab"), beside);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, this,
            [this](const QString& folder) { files_.confirmUnsaved([this, folder] { openLab(folder); }); });
    dialog->open();
}

void LiveCommands::openLab(const QString& folder) {
    const raft::ProgramSource source{systemName(QFileInfo(folder).absoluteFilePath())};
    constexpr std::size_t kUsual = 3;
    constexpr std::size_t kMost = 9;
    const std::size_t now = session_.timeline().configuration().servers.size();
    const auto begin = [this, source, servers = now < kUsual || now > kMost ? kUsual : now] {
        start(source, raft::ClusterConfiguration::ofSize(servers, 0));
    };
    // Nothing runs from a folder that is not a lab: `start` reports what is missing.
    if (raftFileIn(folder).isEmpty() || Settings().allowedLabs().contains(QFileInfo(folder).canonicalFilePath()))
        begin();
    else
        askToRun(source, begin);
}

void LiveCommands::askToRun(const raft::ProgramSource& source, const std::function<void()>& then) {
    const QString folder = QString::fromStdString(raft::printable(source.folder));
    const QString command = QString::fromStdString(raft::printable(argumentsFor(source).mid(3).toStdString()));
    const QString title = tr("Run this program?");
    const QString text = source.command.empty()
                             ? tr("Build the lab in %1 with “go build”, and run it?").arg(folder)
                             : tr("Run this command in %1?").arg(folder) + QStringLiteral("\n\n") + command;
    auto* question = makeMessageBox("runQuestion", QMessageBox::Question, title, text, window_);
    question->setInformativeText(tr("It can do all that you can do on this computer. Run only what you trust."));
    addAnswer(*question, tr("Run it"), QMessageBox::AcceptRole, then);
    question->setDefaultButton(question->addButton(QMessageBox::Cancel));
    question->open();
}

void LiveCommands::inBackground(const QString& label, const Work& work) {
    delete progress_;
    // The run must not change until its replacement is ready.
    progress_ = named("building", new QProgressDialog(label, tr("Cancel"), 0, 0, window_));
    progress_->setWindowTitle(tr("Your Raft"));
    progress_->setWindowModality(Qt::WindowModal);
    progress_->show();
    connect(progress_, &QProgressDialog::canceled, &job_, &BackgroundJob::cancel);
    connect(progress_, &QProgressDialog::canceled, progress_, &QObject::deleteLater);
    job_.start([this, work](const BackgroundJob::Control& control) {
        return [this, then = work([&control] { return control.keepRunning(); })] {
            delete progress_;
            then();
        };
    });
}

void LiveCommands::whenBuilt(const raft::ProgramSource& source,
                             const std::function<Then(const Program&, const KeepRunning&)>& then) {
    player_.pause();
    test_.stop();
    const QString folder = QFile::decodeName(source.folder.c_str());
    if (source.command.empty() && !raftFileIn(folder).isEmpty()) {
        Settings settings;
        QStringList allowed = settings.allowedLabs() << QFileInfo(folder).canonicalFilePath();
        allowed.removeDuplicates();
        settings.allowedLabs.set(allowed);
    }
    const QString label = source.command.empty() ? tr("Building your Raft…") : tr("Starting your Raft…");
    inBackground(label, [this, source, then](const KeepRunning& keepRunning) -> Then {
        const auto program = startOwnRaft(source, keepRunning);
        if (!program)
            return [this, problems = program.error()] { files_.complain(problems.constFirst(), problems.mid(1)); };
        return [this, program = *program, show = then(*program, keepRunning)] {
            built_ = program;
            builtAt_ = QTime::currentTime();
            show();
        };
    });
}

void LiveCommands::start(const raft::ProgramSource& source, const raft::ClusterConfiguration& cluster) {
    whenBuilt(source, [this, source, cluster](const Program& program, const KeepRunning&) {
        return [=, this] { begin(program, source, cluster); };
    });
}

void LiveCommands::begin(const Program& program, const raft::ProgramSource& source,
                         const raft::ClusterConfiguration& cluster) {
    const auto live = std::make_shared<raft::LiveRun>(program, logWording());
    document_.beginWith(raft::LiveRun::timelineOf(live, raft::liveCluster(cluster, live->traits())), live, source,
                        nameOf(source));
    if (live->traits().isRealTime)
        commands_.say(tr("These servers keep their own time: they go on while you look back."));
    player_.play();
}

/// A verdict is about one build, so its caption is not repeated.
static raft::Script withoutVerdicts(raft::Script script, const std::vector<std::string>& verdicts) {
    for (raft::ScriptBranch& branch : script.branches) {
        std::erase_if(branch.steps, [&verdicts](const raft::ScriptStep& step) {
            return std::any_of(verdicts.begin(), verdicts.end(), [&step](const std::string& each) {
                return !each.empty() && step.caption.caption.starts_with(each);
            });
        });
    }
    return script;
}

/// The same actions need not lead a new build into the same situation, and cannot show a lack of progress.
static QString verdictOn(const raft::Trial& failed, const raft::TrialSetting& setting) {
    const raft::Trial trial = failed.again(setting);
    if (trial.outcome == raft::TrialOutcome::passed)
        return LiveCommands::tr("The failure did not come again.");
    if (!trial.failure)
        return LiveCommands::tr("It cannot be told whether the failure is gone: %1")
            .arg(QString::fromStdString(trial.reason));
    return (trial.failure->cause == failed.failure->cause ? LiveCommands::tr("The failure came again: %1")
                                                          : LiveCommands::tr("The run fails: %1"))
        .arg(QString::fromStdString(trial.failure->text));
}

/// This also continues from a recording, whose program may have changed since.
void LiveCommands::buildAgain() {
    const std::string before = raft::firstFailureOf(session_.timeline().history(), logWording());
    const auto script = std::make_shared<const raft::Script>(
        withoutVerdicts(raft::scriptOf(session_.timeline()), {before, failed_ ? failed_->failure->text : ""}));
    const raft::ProgramSource source = document_.program();
    whenBuilt(source,
              [this, script, source, before, failed = failed_](const Program& program,
                                                               const KeepRunning& keepRunning) -> Then {
                  if (program->traits().isRealTime)
                      return
                          [=, this] { files_.confirmUnsaved([=, this] { begin(program, source, script->cluster); }); };
                  const auto live = std::make_shared<raft::LiveRun>(program, logWording());
                  const auto again = std::make_shared<raft::Repetition>(
                      raft::repeat(*script, live, [&keepRunning](raft::EventIndex) { return keepRunning(); }));
                  const std::string after = raft::firstFailureOf(again->timeline.history(), logWording());
                  QString verdict;
                  if (!after.empty())
                      verdict = (after == before ? tr("The failure came again: %1") : tr("The run fails: %1"))
                                    .arg(QString::fromStdString(after));
                  else if (failed)
                      verdict = verdictOn(*failed, {program, logWording(), true, keepRunning});
                  else if (!before.empty())
                      verdict = tr("The failure did not come again.");
                  return [this, live, again, verdict, failed] {
                      showRepetition(*again, live, verdict);
                      failed_ = failed;
                  };
              });
}

void LiveCommands::showRepetition(raft::Repetition& again, const std::shared_ptr<raft::LiveRun>& live,
                                  const QString& verdict) {
    document_.goOnLive(std::move(again.timeline), live);
    QString news =
        again.difference == raft::kNoEvent
            ? tr("The same actions were taken again, and the run is the same.")
            : tr("The same actions were taken again. From event %L1 on, the run is another one.").arg(again.difference);
    if (again.leftOut > 0)
        news = sentences({news, tr("%n actions were not possible.", nullptr, static_cast<int>(again.leftOut))});
    commands_.say(verdict.isEmpty() ? news : sentences({verdict, news}));
}

void LiveCommands::test() {
    player_.pause();
    test_.start(session_.live()->program(),
                QStringLiteral("raftarium test --junit out.xml ") + argumentsFor(document_.program()));
    emit testBegun();
}

void LiveCommands::showFailure(const raft::Trial& trial, bool isCompared) {
    test_.stop();
    files_.confirmUnsaved([this, trial, isCompared] {
        // The trial's servers cache their answers, so this is the same run even if the program is nondeterministic.
        std::shared_ptr<raft::LiveRun> live = trial.live;
        raft::Timeline timeline = raft::LiveRun::timelineOf(live, trial.timeline->configuration());
        raft::run(raft::presentBranchOf(*trial.timeline), timeline);
        std::optional<raft::BranchId> other;
        if (const auto branch = isCompared ? raft::addCorrectBranch(timeline, *live, tr("a correct Raft").toStdString())
                                           : raft::failure({}, {}))
            other = *branch;
        const raft::Failure& failure = *trial.failure;
        {
            const raft::UndoBlocker blocker(timeline);
            timeline.editor().setBookmark({raft::kMainBranch, failure.event + 1, failure.text});
        }
        timeline.go({raft::kMainBranch, failure.event + 1, 0});
        if (live->traits().isRealTime) {
            timeline.setNextAction({});
            live = nullptr;
        }
        const raft::ProgramSource source = document_.program();
        document_.beginWith(std::move(timeline), live, source, titleOf(trial));
        failed_ = std::make_shared<const raft::Trial>(trial);
        emit failureShown(other);
    });
}

void LiveCommands::saveReport() {
    auto* dialog =
        makeSaveDialog(window_, tr("Save the report"), QStringLiteral("report.xml"), tr("JUnit reports (*.xml)"),
                       QStringLiteral("xml"), [this](const QString& path) {
                           const auto saved = raft::saveFile(systemName(path), test_.results().junit().toStdString());
                           if (saved)
                               commands_.say(tr("Saved: %1").arg(path));
                           else
                               files_.complain(tr("%1 could not be saved.").arg(path), {errorText(saved.error())});
                       });
    dialog->open();
}

} // namespace raftarium
