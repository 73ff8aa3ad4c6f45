// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/LectureCommands.h"

#include "app/commands/KeptLesson.h"
#include "app/storage/Settings.h"
#include "raftcore/history/scenario/Recording.h"
#include "widgets/controls/SaveDialog.h"
#include "widgets/export/Export.h"
#include "widgets/export/VideoPlanning.h"

#include <QMenu>

namespace raftarium {

LectureCommands::LectureCommands(Workspace& work, FileCommands& files, Commands& commands, QWidget* window)
    : QObject(window)
    , player_(work.lecturePlayer)
    , lecture_(work.lecture)
    , lessons_(work.lessons)
    , session_(work.session)
    , document_(work.document)
    , files_(files)
    , commands_(commands)
    , window_(window) {
    connect(&files, &FileCommands::lectureOpened, this, [this](const QString& path) {
        open({{QStringLiteral("file"), QFileInfo(path).absoluteFilePath()}});
    });
    connect(&files, &FileCommands::recovered, this, [this](DocumentKind kind) {
        if (kind != DocumentKind::lecture)
            return;
        if (!document_.isWorthSaving() && document_.path().isEmpty())
            player_.show(0);
        emit listWanted();
    });
}

void LectureCommands::fill(QMenu& menu) {
    const auto addExport = [&](const QString& text, const QString& filter, const QString& ending) {
        menu.addAction(text, this, [=, this] {
            auto* dialog =
                makeSaveDialog(window_, tr("Export the lecture"), dialogs().proposedPath(ending), filter, ending);
            connect(dialog, &QFileDialog::fileSelected, this, &LectureCommands::exportTo);
            dialog->open();
        });
    };
    addExport(tr("Export as slides…"), tr("Slides (*.pdf)"), QStringLiteral("pdf"));
    addExport(tr("Export as a video…"), tr("Videos and subtitles (*.mp4 *.webm *.vtt)"), QStringLiteral("mp4"));
    addExport(tr("Export as a page…"), tr("Pages (*.html)"), QStringLiteral("html"));
    menu.addSeparator();
    menu.addAction(tr("Save the lecture as…"), this, [this] { dialogs().saveAs(); });
    menu.addAction(tr("Close the lecture"), this, [this] { dialogs().confirmUnsaved([this] { lecture_.open({}); }); });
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

/// Gives a run without bookmarks those of the present branch. If none follows its last action, key moments do.
static void keepCaptions(const raft::Timeline& timeline, raft::Scenario& run) {
    const auto captions = timeline.tree().captions();
    const auto& actions = timeline.history().actions();
    const raft::EventIndex last = captions.empty() ? 0 : captions.back()->events;
    if (!actions.empty() && actions.back().event >= last)
        addKeyMoments(run, timeline.history().known());
    std::erase_if(run.bookmarks, [last](const raft::ScenarioBookmark& each) { return each.event <= last; });
    for (const raft::Bookmark* each : captions)
        run.bookmarks.push_back({run.branches.front().name, each->events, each->caption, {}, each->until, each->notes});
    std::ranges::sort(run.bookmarks, {}, &raft::ScenarioBookmark::event);
}

void LectureCommands::addShown() {
    if (lessons_.guide() != nullptr && session_.timeline().branch() == raft::kMainBranch)
        return add(raft::examplesOf({lessons_.guide()->stop()}).front());
    player_.storeShownRun();
    const QString title = document_.title().isEmpty() ? tr("A run of my own") : document_.title();
    raft::Example example{title.toStdString(), document_.recording()};
    if (const raft::Example* original = player_.shown())
        std::tie(example.title, example.notes, example.whatIfs) =
            std::tie(original->title, original->notes, original->whatIfs);
    const raft::Timeline& timeline = session_.timeline();
    // A what-if becomes an example by itself, so its run is not kept whole.
    if (session_.isExcursion() || example.whatIfs.contains(timeline.tree().nameOf(timeline.branch()))) {
        example.whatIfs.clear();
        example.run.branches = raft::presentBranchOf(timeline).branches;
        example.run.description.clear();
        example.run.bookmarks.clear();
        example.run.outcome.clear();
        example.run.waypoints.clear();
        keepCaptions(timeline, example.run);
    } else if (document_.path().isEmpty()) {
        document_.markDiscarded();
    }
    addKeyMoments(example.run, timeline.history().actions().empty() ? session_.events() : timeline.history().known());
    add(std::move(example));
}

void LectureCommands::add(raft::Example example) {
    if (lecture_.lecture().title.empty())
        lecture_.setTitle(tr("A lecture on Raft"));
    lecture_.insert(lecture_.count(), std::move(example));
    commands_.say(tr("Added to the lecture as example %1.").arg(lecture_.count()));
    emit listWanted();
}

void LectureCommands::open(const QJsonObject& origin) {
    files_.confirmUnsaved([this, origin] {
        dialogs().confirmUnsaved([this, origin] {
            if (const QStringList problems = lecture_.open(origin); !problems.isEmpty())
                return files_.complain(tr("%1 cannot be opened.").arg(QFileInfo(origin[u"file"].toString()).fileName()),
                                       problems);
            show(0);
        });
    });
}

void LectureCommands::show(int position, const std::function<void()>& then) {
    files_.confirmUnsaved([this, position, then] {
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

void LectureCommands::exportTo(const QString& path) {
    player_.storeShownRun();
    ExportSettings settings;
    settings.source = lecture_.path();
    if (path.endsWith(QLatin1String(".pdf"), Qt::CaseInsensitive))
        settings.handout = Handout::slides;
    files_.startExport(path, [lecture = lecture_.lecture(), settings, path](const ExportProgress& progress) {
        return exportLecture(lecture, settings, path, progress);
    });
}

} // namespace raftarium
