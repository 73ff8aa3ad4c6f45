// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/LectureCommands.h"

#include "app/commands/KeptLesson.h"
#include "app/storage/Settings.h"
#include "raftcore/history/scenario/Recording.h"
#include "raftcore/lesson/LectureEdits.h"
#include "widgets/controls/Handlers.h"
#include "widgets/export/ExportSteps.h"

#include <QFileInfo>
#include <QJsonDocument>
#include <QMenu>
#include <QRandomGenerator>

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
    connect(&player_, &LecturePlayer::screenChanged, this, &LectureCommands::remember);
    new EventHandler(*this, *window, QEvent::WindowActivate, [this](QEvent& /*event*/) {
        followFile();
        return false;
    });
}

/// Whoever has edited the file in another program expects to see that on coming back.
void LectureCommands::followFile() {
    if (player_.isPresenting() || lessons_.guide() || !lecture_.isFileReplaced())
        return;
    const QString name = QFileInfo(lecture_.path()).fileName();
    if (const QStringList problems = lecture_.readAgain(); !problems.isEmpty())
        commands_.say(tr("Another program has changed %1, but it was not read again.").arg(name) + u' ' +
                      problems.constFirst());
    else if (lecture_.isChanged())
        commands_.say(tr("Another program has changed %1. The lecture now has those changes and yours.").arg(name));
    else
        commands_.say(tr("Another program has changed %1, so it was read again.").arg(name));
}

/// A file is among the recent ones, but the place in a shipped lecture would be lost.
void LectureCommands::remember() {
    const QJsonObject origin = lecture_.origin();
    const bool isKept = player_.shown() && !origin.isEmpty() && !origin.contains(u"file") && !lecture_.isChanged();
    const QJsonObject place{{QStringLiteral("lecture"), origin},
                            {QStringLiteral("example"), player_.position()},
                            {QStringLiteral("screen"), static_cast<int>(player_.at())}};
    Settings().lecturePlace.set(isKept ? QJsonDocument(place).toJson(QJsonDocument::Compact) : QByteArray());
}

void LectureCommands::fill(QMenu& menu) {
    menu.addAction(tr("Export…"), &files_, &FileCommands::askExportOfLecture);
    menu.addAction(tr("Save the lecture as…"), this, [this] { dialogs().saveAs(); });
    menu.addAction(tr("Close the lecture"), this, [this] { dialogs().confirmUnsaved([this] { lecture_.open({}); }); });
}

/// Page Down needs places to stop at. A run without bookmarks gets those that its video would name.
static void addStorySteps(raft::Scenario& run, raft::EventIndex shown) {
    const auto isOnMain = [&run](const raft::ScenarioBookmark& each) {
        return each.branch == run.branches.front().name;
    };
    if (std::ranges::any_of(run.bookmarks, isOnMain) || shown == 0)
        return;
    ExportSettings settings;
    settings.to = ExportPlace{shown, 0};
    const auto always = [](double /*share*/) { return true; };
    const auto moments = ExportSource::make(run, settings, always).and_then([&](const auto& source) {
        return exportedSteps(*source, always);
    });
    for (const ExportedStep& each : moments.value_or(std::vector<ExportedStep>()))
        run.bookmarks.push_back({run.branches.front().name, each.moment.events, each.text});
}

/// Gives a run without bookmarks those of the present branch. If none follows its last action, the story's steps do.
static void keepCaptions(const raft::Timeline& timeline, raft::Scenario& run) {
    const auto captions = timeline.tree().captions();
    const auto& actions = timeline.history().actions();
    const raft::EventIndex last = captions.empty() ? 0 : captions.back()->events;
    if (!actions.empty() && actions.back().event >= last)
        addStorySteps(run, timeline.history().known());
    std::erase_if(run.bookmarks, [last](const raft::ScenarioBookmark& each) { return each.event <= last; });
    for (const raft::Bookmark* each : captions)
        run.bookmarks.push_back({run.branches.front().name, each->events, each->caption, {}, each->until, each->notes});
    std::ranges::sort(run.bookmarks, {}, &raft::ScenarioBookmark::event);
}

/// The branch on the stage as an example by itself, with the steps or captions that led there.
static raft::Example exampleOfBranch(raft::Example example, const raft::Timeline& timeline) {
    example.whatIfs.clear();
    example.endings.clear();
    example.origin.reset();
    example.run.branches = raft::presentBranchOf(timeline).branches;
    example.run.description.clear();
    example.run.bookmarks.clear();
    example.run.outcome.clear();
    example.run.waypoints.clear();
    keepCaptions(timeline, example.run);
    if (!example.lesson.parts.empty()) {
        raft::followChangedRun(example.part(), timeline.history().sharedWith(timeline.history(raft::kMainBranch)),
                               raft::timelineOf(example.run));
        example.run.bookmarks.clear();
    }
    return example;
}

void LectureCommands::addShown() {
    const raft::Timeline& timeline = session_.timeline();
    const bool isOnMain = timeline.branch() == raft::kMainBranch;
    if (lessons_.guide() != nullptr && isOnMain)
        return add(raft::examplesOf({lessons_.guide()->stop()}).front());
    player_.storeShownRun();
    const raft::Example* original = player_.shown();
    if (original && isOnMain) {
        raft::Example copy = *original;
        copy.origin.reset();
        return add(std::move(copy));
    }
    const QString title = document_.title().isEmpty() ? tr("A run of my own") : document_.title();
    raft::Example example{title.toStdString()};
    if (original && !original->slide)
        example = *original;
    example.run = document_.recording();
    if (original || session_.isExcursion())
        example = exampleOfBranch(std::move(example), timeline);
    else if (document_.path().isEmpty())
        document_.markDiscarded();
    if (example.lesson.parts.empty())
        addStorySteps(example.run,
                      timeline.history().actions().empty() ? session_.events() : timeline.history().known());
    const raft::EventIndex events = session_.events();
    add(std::move(example));
    // From here on, captions and actions belong to the example.
    if (document_.isWorthSaving() || session_.live() || lessons_.guide())
        return;
    player_.show(lecture_.count() - 1);
    session_.seek(events);
}

void LectureCommands::add(raft::Example example) {
    lecture_.insert(lecture_.count(), std::move(example));
    commands_.say(tr("Added to the lecture as example %1.").arg(lecture_.count()));
    emit listWanted();
}

void LectureCommands::begin() {
    files_.confirmUnsaved([this] {
        dialogs().confirmUnsaved([this] {
            lecture_.open({});
            document_.markDiscarded();
            addTextSlide(0);
        });
    });
}

void LectureCommands::addTextSlide(int after) {
    insertAndShow(after + 1, {.title = tr("A text slide").toStdString(), .slide = raft::TextSlide()});
}

void LectureCommands::addCluster(int after, int servers) {
    const raft::Timeline start(raft::ClusterConfiguration::ofSize(static_cast<std::size_t>(servers),
                                                                  QRandomGenerator::global()->bounded(1000U)));
    insertAndShow(after + 1, {tr("A run of my own").toStdString(), raft::recordingOf(start)});
}

void LectureCommands::insertAndShow(int position, raft::Example example) {
    files_.confirmUnsaved([this, position, example = std::move(example)] {
        const int place = std::min(position, lecture_.count());
        lecture_.insert(place, example);
        player_.show(place);
        emit listWanted();
        // In a run, the next key is likely to be Space, which must not replace the title.
        if (example.slide)
            emit titleWanted();
    });
}

void LectureCommands::open(const QJsonObject& origin) {
    files_.confirmUnsaved([this, origin] {
        dialogs().confirmUnsaved([this, origin] {
            if (const QStringList problems = lecture_.open(origin); !problems.isEmpty())
                return files_.complain(tr("%1 cannot be opened.").arg(QFileInfo(origin[u"file"].toString()).fileName()),
                                       problems);
            show(0, [this] { emit listWanted(); });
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

void LectureCommands::showTitle(const std::function<void()>& then) {
    files_.confirmUnsaved([this, then] {
        if (lecture_.count() == 0)
            return;
        player_.showTitle();
        then();
    });
}

void LectureCommands::comeBack() {
    if (document_.isWorthSaving())
        add({document_.title().toStdString(), document_.recording()});
    player_.comeBack();
}

bool LectureCommands::resume() {
    auto [key, position] = readKept(Settings().openLesson());
    if (key.isEmpty()) {
        key = QJsonDocument::fromJson(Settings().lecturePlace()).object();
        position.at = static_cast<std::size_t>(std::max(0, key.value(u"screen").toInt()));
    }
    const int example = key.value(u"example").toInt(-1);
    if (example < 0 || !lecture_.open(key.value(u"lecture").toObject()).isEmpty() || example >= lecture_.count())
        return false;
    player_.show(example, position);
    emit listWanted();
    return true;
}

} // namespace raftarium
