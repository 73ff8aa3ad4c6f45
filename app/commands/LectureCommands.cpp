// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/LectureCommands.h"

#include "app/commands/KeptLesson.h"
#include "app/storage/Settings.h"
#include "raftcore/history/scenario/Recording.h"
#include "widgets/controls/ChangedFileQuestion.h"
#include "widgets/controls/SaveDialog.h"
#include "widgets/controls/Setup.h"
#include "widgets/controls/UnsavedQuestion.h"
#include "widgets/export/Export.h"
#include "widgets/export/VideoPlanning.h"
#include "widgets/jobs/BackgroundJob.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"

#include <QMenu>
#include <QProgressDialog>

#include <atomic>

namespace raftarium {

LectureCommands::LectureCommands(LecturePlayer& player, const LessonPlayer& lessons, const Session& session,
                                 Document& document, FileCommands& files, Commands& commands, QWidget* window)
    : QObject(window)
    , player_(player)
    , lecture_(player.document())
    , lessons_(lessons)
    , session_(session)
    , document_(document)
    , files_(files)
    , commands_(commands)
    , window_(window) {
    files.setSaveTaker([this] {
        const bool isMeant = document_.isExample() || (lecture_.isUnsaved() && !document_.isWorthSaving());
        if (isMeant)
            save();
        return isMeant;
    });
    connect(&files, &FileCommands::lectureOpened, this, [this](const QString& path) {
        open({{QStringLiteral("file"), QFileInfo(path).absoluteFilePath()}});
    });
    connect(&lecture_, &LectureDocument::copyFailed, this,
            [this](const QString& why) { emit document_.copyFailed(why); });
}

void LectureCommands::fill(QMenu& menu) {
    const auto addExport = [&](const QString& text, const QString& filter, const QString& ending) {
        menu.addAction(text, this, [=, this] {
            auto* dialog = makeSaveDialog(window_, tr("Export the lecture"), proposedPath(ending), filter, ending);
            connect(dialog, &QFileDialog::fileSelected, this, &LectureCommands::exportTo);
            dialog->open();
        });
    };
    addExport(tr("Export as slides…"), tr("Slides (*.pdf)"), QStringLiteral("pdf"));
    addExport(tr("Export as a video…"), tr("Videos and subtitles (*.mp4 *.webm *.vtt)"), QStringLiteral("mp4"));
    addExport(tr("Export as a page…"), tr("Pages (*.html)"), QStringLiteral("html"));
    menu.addSeparator();
    menu.addAction(tr("Save the lecture as…"), this, [this] { saveAs({}); });
    menu.addAction(tr("Close the lecture"), this, [this] { whenSettled([this] { lecture_.open({}); }); });
}

/// Page Down needs places to stop at. A run without bookmarks gets those that its video would name.
static void addKeyMoments(raft::Scenario& run, raft::EventIndex shown) {
    const auto isOnMain = [&run](const raft::ScenarioBookmark& each) {
        return each.branch == run.branches.front().name;
    };
    if (std::ranges::any_of(run.bookmarks, isOnMain) || shown == 0)
        return;
    ExportSettings settings;
    settings.to = ExportPlace{shown, 0};
    const auto always = [](double /*share*/) { return true; };
    const auto moments = ExportSource::make(run, settings, always).and_then([&](const auto& source) {
        return keyMomentsOf(*source, settings, always);
    });
    for (const KeyMoment& each : moments.value_or(std::vector<KeyMoment>()))
        run.bookmarks.push_back({run.branches.front().name, each.moment.events, each.text});
}

void LectureCommands::addShown() {
    if (lessons_.guide() != nullptr && session_.timeline().branch() == raft::kMainBranch)
        return add(raft::examplesOf({lessons_.guide()->stop()}).front());
    player_.keep();
    const QString title = document_.title().isEmpty() ? tr("A run of my own") : document_.title();
    raft::Example example{title.toStdString(), document_.recording()};
    if (const raft::Example* original = player_.shown())
        example.whatIfs = original->whatIfs;
    const raft::Timeline& timeline = session_.timeline();
    // A what-if becomes an example by itself, so its run is not kept whole.
    if (session_.isExcursion() || example.whatIfs.contains(timeline.tree().nameOf(timeline.branch()))) {
        example.whatIfs.clear();
        example.run.branches = raft::presentBranchOf(timeline).branches;
        example.run.description.clear();
        example.run.bookmarks.clear();
        example.run.outcome.clear();
        example.run.waypoints.clear();
    } else if (document_.path().isEmpty()) {
        document_.giveUp();
    }
    addKeyMoments(example.run, timeline.history().actions().empty() ? session_.events() : timeline.history().known());
    add(std::move(example));
}

void LectureCommands::add(raft::Example example) {
    if (lecture_.lecture().title.empty())
        lecture_.setTitle(tr("A lecture on Raft"));
    lecture_.insert(lecture_.count(), std::move(example));
    commands_.say(tr("Added to the lecture as example %1.").arg(lecture_.count()));
    emit added();
}

void LectureCommands::open(const QJsonObject& origin) {
    files_.whenSettled([this, origin] {
        whenSettled([this, origin] {
            if (const QStringList problems = lecture_.open(origin); !problems.isEmpty())
                return files_.complain(tr("%1 cannot be opened.").arg(QFileInfo(origin[u"file"].toString()).fileName()),
                                       problems);
            show(0);
        });
    });
}

void LectureCommands::show(int position, const std::function<void()>& then) {
    files_.whenSettled([this, position, then] {
        if (position >= lecture_.count())
            return;
        player_.show(position);
        if (then)
            then();
    });
}

void LectureCommands::comeBack() {
    if (document_.isWorthSaving())
        add({document_.title().toStdString(), document_.recording()});
    player_.comeBack();
}

bool LectureCommands::resume() {
    const auto [key, position] = readKept(Settings().openLesson());
    const int example = key[u"example"].toInt(-1);
    if (example < 0 || !lecture_.open(key[u"lecture"].toObject()).isEmpty() || example >= lecture_.count())
        return false;
    player_.show(example, position);
    return true;
}

void LectureCommands::recover() {
    if (lecture_.recover())
        files_.complain(
            tr("Raftarium ended unexpectedly, and a lecture was not saved. It is in the panel Lecture again."), {});
}

bool LectureCommands::isUnsaved() {
    player_.keep();
    return lecture_.isUnsaved();
}

void LectureCommands::whenSettled(const std::function<void()>& proceed) {
    if (!isUnsaved())
        return proceed();
    askToSave(
        window_, tr("Unsaved lecture"), tr("This lecture has not been saved. Save it first?"),
        [this](const std::function<void()>& then) { save(then); }, proceed);
}

void LectureCommands::save(const std::function<void()>& then) {
    const QString path = lecture_.path();
    if (path.isEmpty())
        return saveAs(then);
    if (!lecture_.isFileReplaced())
        return saveTo(path, then);
    askAboutChangedFile(window_, path,
                        {[this, then](const QString& proposal) { saveAs(then, proposal); },
                         [this, path, then] { saveTo(path, then); }});
}

QString LectureCommands::proposedPath(const QString& ending) const {
    const QFileInfo file(lecture_.path());
    const QString name = lecture_.path().isEmpty() ? fileNameFor(QString::fromStdString(lecture_.lecture().title))
                                                   : file.dir().filePath(file.completeBaseName());
    return name + u'.' + ending;
}

void LectureCommands::saveAs(const std::function<void()>& then, const QString& proposal) {
    const QString ending = QStringLiteral("md");
    auto* dialog = makeSaveDialog(window_, tr("Save the lecture"), proposal.isEmpty() ? proposedPath(ending) : proposal,
                                  tr("Lessons (*.md)"), ending);
    connect(dialog, &QFileDialog::fileSelected, this, [this, then](const QString& path) { saveTo(path, then); });
    dialog->open();
}

void LectureCommands::saveTo(const QString& path, const std::function<void()>& then) {
    player_.keep();
    if (const auto saved = lecture_.save(path); !saved)
        return files_.complain(tr("%1 could not be saved.").arg(path), {errorText(saved.error())});
    files_.remember(path);
    commands_.say(tr("Saved: %1").arg(path));
    if (then)
        then();
}

void LectureCommands::exportTo(const QString& path) {
    player_.keep();
    ExportSettings settings;
    settings.source = lecture_.path();
    if (path.endsWith(QLatin1String(".pdf"), Qt::CaseInsensitive))
        settings.handout = Handout::slides;
    // A video takes minutes. The dialog owns the job, so closing it cancels the export.
    auto* dialog =
        named("lectureProgress", new QProgressDialog(QFileInfo(path).fileName(), tr("Cancel"), 0, 0, window_));
    dialog->setWindowTitle(tr("Export the lecture"));
    connect(dialog, &QProgressDialog::canceled, dialog, &QObject::deleteLater);
    dialog->setMinimumWidth(24 * dialog->fontMetrics().height());
    dialog->show();
    const auto percent = std::make_shared<std::atomic<int>>(0);
    auto* clock = new QTimer(dialog);
    connect(clock, &QTimer::timeout, dialog, [dialog, percent] {
        dialog->setMaximum(100);
        dialog->setValue(*percent);
    });
    clock->start(200);
    (new BackgroundJob(dialog))->start([=, this, lecture = lecture_.lecture()](const BackgroundJob::Control& control) {
        const auto written = exportLecture(lecture, settings, path, [&](double share) {
            *percent = static_cast<int>(99 * share);
            return control.keepRunning();
        });
        return [this, dialog, path, written] {
            dialog->deleteLater();
            written ? commands_.say(tr("Saved: %1").arg(path))
                    : files_.complain(tr("%1 could not be saved.").arg(path), {errorText(written.error())});
        };
    });
}

} // namespace raftarium
