// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/FileCommands.h"

#include "app/storage/OpeningProgress.h"
#include "app/storage/Settings.h"
#include "raftcore/check/Reachability.h"
#include "raftcore/files/PlainText.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/loading/LogFiles.h"
#include "raftcore/loading/OpenFile.h"
#include "raftcore/loading/RunText.h"
#include "raftcore/system/Files.h"
#include "raftcore/trace/Trace.h"
#include "widgets/controls/MessageBox.h"
#include "widgets/controls/SaveDialog.h"
#include "widgets/export/BrowserProgram.h"
#include "widgets/export/dialog/ExportDialog.h"
#include "widgets/export/site/SiteFile.h"
#include "widgets/jobs/OwnRaft.h"
#include "widgets/mapping/MappingDialog.h"
#include "widgets/settings/NewRunDialog.h"
#include "widgets/shipped/Shipped.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"
#include "widgets/text/JoinedText.h"

#include <QClipboard>
#include <QFileDialog>
#include <QFileInfo>
#include <QGuiApplication>
#include <QMenu>
#include <QMimeData>
#include <QUrl>

#include <algorithm>
#include <memory>
#include <utility>

// The dialogs for files.

namespace raftarium {

/// The maximum number of recent files.
static constexpr qsizetype kRecent = 9;

/// The scenario in text pasted from a chat or a mail: either a run as short text or the content of a file.
static raft::Expected<std::string> fileIn(const QString& text) {
    std::string plain = text.trimmed().toStdString();
    if (plain.starts_with('{'))
        return plain;
    return raft::fromRunText(plain);
}

FileCommands::FileCommands(Workspace& work, Commands& commands, QWidget* window)
    : QObject(window)
    , work_(work)
    , session_(work.session)
    , document_(work.document)
    , commands_(commands)
    , window_(window) {
    for (const FileDocument* each : work.documents()) {
        connect(each, &FileDocument::saved, this, [this](const QString& path) {
            remember(path);
            commands_.say(tr("Saved: %1").arg(path));
        });
        connect(each, &FileDocument::copyFailed, this, [this](const QString& why) {
            emit session_.statusMessage(tr("Save soon: the recovery copy could not be written. %1").arg(why));
        });
    }
    for (ExportJob* job : work.exports.findChildren<ExportJob*>())
        follow(job);
    document_.setGoOnMaker([window] {
        return [progress = std::make_shared<OpeningProgress>(window)](raft::EventIndex events) {
            return progress->keepRunning(events);
        };
    });
}

void FileCommands::add(QMenu& menu, const QString& text, const QList<QKeySequence>& keys,
                       void (FileCommands::*verb)()) {
    menu.addAction(commands_.command(tr("Files"), text, keys, [this, verb] { (this->*verb)(); }));
}

void FileCommands::addPrivate(QMenu& menu, const QString& text, const QKeySequence& key,
                              const std::function<void()>& run) {
    menu.addAction(commands_.command(tr("Files"), text, {key}, commands_.unlessClassSees(run)));
}

void FileCommands::save() {
    FileDocument& document = work_.documentInUse();
    const auto save = [&] {
        DocumentDialogs(document, window_).save({}, [this, path = document.path()] { open(path); });
    };
    // Without a file, saving begins with a dialog.
    if (document.path().isEmpty())
        commands_.unlessClassSees(save)();
    else
        save();
}

void FileCommands::fill(QMenu& menu) {
    add(menu, tr("New cluster…"), {QKeySequence::New}, &FileCommands::askNew);
    add(menu, tr("Start from logs…"), {Qt::CTRL | Qt::Key_T}, &FileCommands::logsWanted);
    addPrivate(menu, tr("Open…"), QKeySequence::Open, [this] { askOpen(); });
    add(menu, tr("The paper, lessons and scenarios"), {Qt::CTRL | Qt::Key_G}, &FileCommands::welcomeWanted);
    QMenu* recent = menu.addMenu(tr("Open recent"));
    connect(recent, &QMenu::aboutToShow, this, [this, recent] { fillRecent(*recent); });
    menu.addSeparator();
    add(menu, tr("Save"), {QKeySequence::Save}, &FileCommands::save);
    addPrivate(menu, tr("Save as…"), Qt::CTRL | Qt::SHIFT | Qt::Key_S,
               [this] { DocumentDialogs(work_.documentInUse(), window_).saveAs(); });
    menu.addSeparator();
    addPrivate(menu, tr("Export…"), Qt::CTRL | Qt::Key_E, [this] { askExport(); });
}

void FileCommands::fillExports(QMenu& menu) {
    addPrivate(menu, tr("Export again"), Qt::CTRL | Qt::SHIFT | Qt::Key_E, [this] { exportAgain(); });
    add(menu, tr("Export everything as a web page…"), {}, &FileCommands::askExportAll);
}

void FileCommands::fillLogs(QMenu& menu) {
    add(menu, tr("Log format…"), {}, &FileCommands::explainLog);
    add(menu, tr("Compare with another log…"), {}, &FileCommands::compareLogs);
}

void FileCommands::fillClipboard(QMenu& menu) {
    add(menu, tr("Copy run"), {Qt::CTRL | Qt::SHIFT | Qt::Key_C}, &FileCommands::copyRun);
    add(menu, tr("Paste run"), {Qt::CTRL | Qt::SHIFT | Qt::Key_V}, &FileCommands::pasteRun);
}

void FileCommands::confirmUnsaved(const std::function<void()>& proceed) {
    DocumentDialogs(document_, window_).confirmUnsaved([this, proceed] {
        // Do not ask again about work that the user chose to discard.
        if (document_.isWorthSaving())
            document_.markDiscarded();
        proceed();
    });
}

const ExportJob* FileCommands::runningExport() const {
    const auto jobs = work_.exports.findChildren<ExportJob*>() + window_->findChildren<ExportJob*>();
    const auto running = std::ranges::find_if(jobs, &ExportJob::isRunning);
    return running == jobs.end() ? nullptr : *running;
}

bool FileCommands::canQuitAtOnce() {
    work_.lecturePlayer.storeShownRun();
    return !runningExport() && std::ranges::none_of(work_.documents(), &FileDocument::isWorthSaving);
}

void FileCommands::confirmQuit(const std::function<void()>& proceed) {
    std::function<void()> then = proceed;
    for (FileDocument* each : work_.documents())
        then = [this, each, then] { DocumentDialogs(*each, window_).confirmUnsaved(then); };
    const ExportJob* job = runningExport();
    if (!job)
        return then();
    auto* box = makeMessageBox(
        "exportQuestion", QMessageBox::Question, tr("Export"),
        tr("%1 is still being exported. Quit without it?").arg(QFileInfo(job->path()).fileName()), window_);
    addAnswer(*box, tr("Quit"), QMessageBox::DestructiveRole, then);
    box->setDefaultButton(box->addButton(tr("Keep exporting"), QMessageBox::RejectRole));
    box->open();
}

void FileCommands::askNew() {
    confirmUnsaved([this] {
        // Keep only the number of servers: the current run may belong to a lesson.
        const std::size_t servers = session_.timeline().configuration().servers.size();
        auto* dialog = new NewRunDialog(raft::ClusterConfiguration::ofSize(servers, 0), window_);
        if (draft_)
            dialog->fill(*draft_);
        connect(dialog, &NewRunDialog::chosen, this, [this](const raft::ClusterConfiguration& configuration) {
            draft_.reset();
            // A name that was being typed is in the run only since the dialog took the focus.
            begin(configuration);
        });
        connect(dialog, &NewRunDialog::logsWanted, this, &FileCommands::logsWanted);
        connect(dialog, &NewRunDialog::putAside, this,
                [this](const raft::ClusterConfiguration& configuration) { draft_ = configuration; });
        dialog->open();
    });
}

void FileCommands::askFiles(const QString& title, const QString& beside, const QString& filter,
                            void (FileCommands::*then)(const QStringList&)) {
    auto* dialog = new QFileDialog(window_, title, QFileInfo(beside).path(), filter);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    connect(dialog, &QFileDialog::filesSelected, this, then);
    dialog->open();
}

void FileCommands::askOpen() {
    // Exported pages and storyboards contain the run that they show, so they can be opened too.
    const QString filter = tr("Runs, lessons, exported pages and storyboards (*.raft *.md *.html *.pdf)") +
                           QStringLiteral(";;") + tr("Logs of your own Raft, and all other files (*)");
    askFiles(tr("Open a run"), document_.path(), filter, &FileCommands::openAll);
}

void FileCommands::openAll(const QStringList& paths) {
    confirmUnsaved([this, paths] { openFiles(paths, {}); });
}

std::optional<raft::Expected<raft::OpenedFile>> FileCommands::readWithProgress(const Reading& reading) {
    if (std::exchange(isReading_, true))
        return std::nullopt;
    OpeningProgress progress(window_);
    auto file = reading([&progress](raft::EventIndex lines) { return progress.keepReading(lines); });
    isReading_ = false;
    return file;
}

void FileCommands::openFiles(const QStringList& paths, const std::optional<raft::LogMapping>& mapping,
                             bool isExplained) {
    if (paths.size() == 1 && !raftFileIn(paths.constFirst()).isEmpty()) {
        remember(paths.constFirst());
        emit labWanted(paths.constFirst());
        return;
    }
    const auto opened = readWithProgress([&](const raft::GoOn& keepReading) {
        return raft::openFiles(systemNames(paths), logWording(), keepReading, mapping);
    });
    if (!opened)
        return;
    emit noticesFound({}, {});
    const raft::Expected<raft::OpenedFile>& file = *opened;
    const QString& path = paths.constFirst();
    if (!file && !isExplained && raft::saysNothing(file.error()))
        return explainLines(paths);
    const auto nameEncoding = [&] {
        if (file && file->isEncodingGuessed)
            commands_.say(sayText(raft::kReadAsGbk));
    };
    if (file && file->kind == raft::FileKind::lessons) {
        remember(path);
        const raft::LessonFile read = raft::readLessonFile(file->text).value_or(raft::LessonFile());
        if (read.kind == raft::LessonFileKind::lecture) {
            emit lectureOpened(path);
        } else {
            emit lessonOpened(path, file->text);
            emit noticesFound(path, read.notices);
        }
        for (const QString& scenario : scenariosReadAsGbk(file->text, QFileInfo(path).absolutePath()))
            commands_.say(QFileInfo(scenario).fileName() + QStringLiteral(": ") + sayText(raft::kReadAsGbk));
        nameEncoding();
        return;
    }
    const QStringList problems = document_.open(path, file);
    if (problems.isEmpty()) {
        logs_ = file->logged ? paths : QStringList();
        if (file->logged)
            commands_.say(sayText(raft::kReadAsLog));
        if (paths.size() == 1)
            remember(path);
    }
    showOutcome(QFileInfo(path).fileName(), problems);
    nameEncoding();
    if (problems.isEmpty() && file->saysLittle && !isExplained)
        explainLines(paths);
}

void FileCommands::explainLog() {
    if (!logs_.isEmpty() && raft::isLogged(session_.timeline()))
        return explainLines(logs_);
    askFiles(tr("Open the log of your own Raft"), document_.path(), {}, &FileCommands::explainLines);
}

void FileCommands::compareLogs() {
    if (logs_.isEmpty() || !raft::isLogged(session_.timeline())) {
        commands_.say(tr("Open a log first; then choose the one to compare it with."));
        return;
    }
    askFiles(tr("Compare with this log"), logs_.constFirst(), {}, &FileCommands::compareWith);
}

void FileCommands::compareWith(const QStringList& paths) {
    confirmUnsaved([this, paths] {
        const auto file = readWithProgress([&](const raft::GoOn& keepReading) {
            return raft::openComparison(systemNames(logs_), systemNames(paths), logWording(), keepReading);
        });
        if (!file)
            return;
        const QStringList problems = document_.open(logs_.constFirst(), *file);
        showOutcome(QFileInfo(paths.constFirst()).fileName(), problems);
        if (problems.isEmpty())
            emit comparisonWanted();
    });
}

void FileCommands::explainLines(const QStringList& paths) {
    const std::vector<std::string> names = systemNames(paths);
    auto files = raft::loadLogs(names);
    const auto how = raft::readingOf(names.front());
    if (!files || !how) {
        complain(tr("%1 cannot be opened.").arg(QFileInfo(paths.constFirst()).fileName()),
                 {errorText(files ? how.error().front() : files.error())});
        return;
    }
    auto* dialog = new MappingDialog(std::move(*files), *how, work_.view, window_);
    const QString beside = QFile::decodeName(raft::mappingPathFor(names.front()).c_str());
    connect(dialog, &MappingDialog::saveWanted, this, [this, dialog, beside] {
        auto* place = makeSaveDialog(
            dialog, tr("Save the mapping"), beside, tr("Mappings (*.raftmap)"), QStringLiteral("raftmap"),
            [this, dialog](const QString& path) { saveMapping(path, dialog->log().mapping()); });
        place->open();
    });
    connect(dialog, &MappingDialog::accepted, this, [this, dialog, paths, beside] {
        const auto mapping = dialog->log().needsMapping() ? std::optional(dialog->log().mapping()) : std::nullopt;
        confirmUnsaved([this, paths, beside, mapping] {
            openFiles(paths, mapping, true);
            // Saved beside the log, the mapping is found automatically next time.
            if (mapping)
                saveMapping(beside, *mapping);
        });
    });
    dialog->open();
}

void FileCommands::saveMapping(const QString& path, const raft::LogMapping& mapping) {
    const auto saved = raft::saveFile(systemName(path), raft::writeMapping(mapping));
    if (saved)
        commands_.say(tr("Saved: %1").arg(path));
    else
        complain(tr("%1 could not be saved.").arg(path), {errorText(saved.error())});
}

/// Shows what is wrong with the file, or where the run differs from what the file expects.
void FileCommands::showOutcome(const QString& name, const QStringList& problems) {
    if (!problems.isEmpty())
        return complain(tr("%1 cannot be opened.").arg(name), problems);
    if (const raft::Text warning = raft::warningAboutStart(session_.timeline().configuration()); !warning.empty())
        complain(tr("%1 is open, with a warning about its start.").arg(name),
                 QStringList(withFullStop(sayText(warning))) + document_.differences());
    else if (!document_.differences().isEmpty())
        complain(tr("%1 is open, but the run differs from what the file expects.").arg(name), document_.differences());
}

void FileCommands::openShipped(const QString& name, const QString& title) {
    confirmUnsaved([this, name, title] { showOutcome(title, document_.openShipped(name)); });
}

void FileCommands::openMade(const raft::Scenario& scenario, const std::function<void()>& then) {
    confirmUnsaved([this, scenario, then] {
        const QStringList problems = document_.openMade(scenario);
        showOutcome(scenario.title.empty() ? tr("The run") : QString::fromStdString(scenario.title), problems);
        if (problems.isEmpty())
            then();
    });
}

void FileCommands::begin(const raft::ClusterConfiguration& configuration) {
    confirmUnsaved([this, configuration] { document_.begin(configuration); });
}

ExportDialog* FileCommands::openExport() {
    // Pause, so that the preview still shows the present moment when it is exported.
    work_.player.pause();
    work_.lecturePlayer.storeShownRun();
    std::vector<ExportDialog::Offer> offers;
    const LectureDocument& lecture = work_.lecture;
    if (lecture.count() > 0)
        offers.push_back({tr("The whole lecture"), QString::fromStdString(lecture.lecture().title), lecture.path(),
                          [&lecture] { return ExportSubject(lecture.lecture()); }});
    // What is on the stage is proposed.
    const raft::Example* example = work_.lecturePlayer.shown();
    const int proposed = example ? 0 : static_cast<int>(offers.size());
    if (const raft::Guide* guide = work_.lessons.guide())
        offers.push_back({tr("The whole lesson"), QString::fromStdString(guide->lesson().title),
                          work_.lessons.source().key[u"file"].toString(),
                          [lesson = guide->stop().lesson] { return ExportSubject(*lesson); }});
    else if (example && lecture.count() > 1)
        offers.push_back({tr("Only this example"), QString::fromStdString(example->title), lecture.path(),
                          [one = raft::Lecture{.title = example->title,
                                               .examples = {*example},
                                               .folder = lecture.lecture().folder}] { return ExportSubject(one); }});
    offers.push_back({tr("The run on the stage"), document_.title(), document_.path(),
                      [this] { return ExportSubject(document_.recordingWithEnds()); }});
    auto* dialog = new ExportDialog(session_, work_.view, std::move(offers), window_);
    dialog->chooseOffer(proposed);
    connect(dialog, &ExportDialog::tickWanted, &document_, &Document::tickStep);
    connect(dialog, &QDialog::accepted, this, [this, dialog] {
        Settings().lastExport.set(dialog->chosen());
        exported_ = session_.timeline().version(raft::kMainBranch);
    });
    connect(dialog, &ExportDialog::exported, this, &FileCommands::sayExported);
    connect(dialog, &ExportDialog::detached, this, &FileCommands::adopt);
    dialog->open();
    return dialog;
}

void FileCommands::sayExported(const QStringList& files) {
    const QFileInfo first(files.constFirst());
    if (files.size() == 1)
        commands_.say(tr("Exported “%1” to %2.").arg(first.fileName(), first.absolutePath()));
    else
        commands_.say(
            tr("Exported %Ln files to %1.", nullptr, static_cast<int>(files.size())).arg(first.absolutePath()));
}

/// Notes are private, so each deck has to ask for them anew. A title, moments and a length belong to their run.
static QVariantMap choicesToOffer(bool isSameRun) {
    static const QStringList kOfOneRun = QStringLiteral("title from to preview length branch").split(u' ');
    QVariantMap last = Settings().lastExport();
    last.removeIf([isSameRun](const QVariantMap::iterator& each) {
        const QString option = each.key().section(u'/', -1);
        return option == u"notes" || (!isSameRun && kOfOneRun.contains(option));
    });
    return last;
}

void FileCommands::askExport() {
    // Nobody wants a picture of the spare run behind a text slide.
    if (work_.lecturePlayer.slide())
        return askExportOfLecture();
    openExport()->choose(choicesToOffer(session_.timeline().has(exported_)));
}

void FileCommands::askExportOfLecture() {
    ExportDialog* dialog = openExport();
    dialog->choose(choicesToOffer(false));
    dialog->chooseOffer(0);
}

void FileCommands::exportAgain() {
    ExportDialog* dialog = openExport();
    dialog->choose(choicesToOffer(false));
    dialog->repeat(Settings().lastExport(), session_.timeline().has(exported_));
}

void FileCommands::askExportAll() {
    auto* dialog = new QFileDialog(window_, tr("Folder for the web page"), QFileInfo(document_.path()).path());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, this, &FileCommands::exportAllTo);
    dialog->open();
}

void FileCommands::exportAllTo(const QString& folder) {
    if (isBrowserProgramBeingBuilt())
        commands_.say(sayText(kBrowserProgramIsBeingBuilt));
    auto* job = new ExportJob(folder, this);
    job->start([folder](const ExportProgress& progress) { return writeSite(folder, progress); });
    adopt(job);
}

void FileCommands::adopt(ExportJob* job) {
    job->setParent(&work_.exports);
    connect(job, &ExportJob::ended, job, &QObject::deleteLater);
    follow(job);
}

void FileCommands::follow(ExportJob* job) {
    if (job->isRunning())
        job->showProgress(window_);
    connect(job, &ExportJob::ended, this, [this, path = job->path()](const QStringList& files, const QString& problem) {
        if (!problem.isEmpty())
            complain(tr("%1 could not be saved.").arg(path), {problem});
        else if (!files.isEmpty() && QFileInfo(path).isDir())
            commands_.say(
                tr("raftarium.html is in %1. It opens in any browser, with all lessons and scenarios.").arg(path));
        else if (!files.isEmpty())
            sayExported(files);
    });
}

void FileCommands::copyRun() {
    const auto text = document_.text();
    if (!text) {
        complain(tr("This run cannot be copied."), {errorText(text.error())});
        return;
    }
    QGuiApplication::clipboard()->setText(QString::fromStdString(raft::toRunText(text->toStdString())));
    commands_.say(tr("The run is on the clipboard, as text."));
}

void FileCommands::pasteRun() {
    const QMimeData* data = QGuiApplication::clipboard()->mimeData();
    if (data && canTake(*data)) {
        take(*data);
        return;
    }
    const auto file = fileIn(data ? data->text() : QString());
    complain(tr("There is no run on the clipboard."), file ? QStringList() : QStringList(errorText(file.error())));
}

bool FileCommands::canTake(const QMimeData& data) {
    const auto urls = data.urls();
    const bool areFiles =
        !urls.isEmpty() && std::all_of(urls.begin(), urls.end(), [](const QUrl& url) { return url.isLocalFile(); });
    return areFiles || (data.hasText() && fileIn(data.text()).has_value());
}

void FileCommands::take(const QMimeData& data) {
    QStringList paths;
    for (const QUrl& url : data.urls())
        paths.append(url.toLocalFile());
    if (!paths.isEmpty())
        openAll(paths);
    else if (const auto file = fileIn(data.text()))
        confirmUnsaved([this, text = *file] { showOutcome(tr("The text"), document_.openText(text)); });
}

void FileCommands::offerRecovery(const QStringList& copies) {
    if (copies.isEmpty())
        return;
    const QString& copy = copies.constFirst();
    DocumentDialogs(*work_.documents().at(static_cast<int>(FileDocument::kindOf(copy))), window_)
        .offerRecovery(
            copy, [this, copy] { recover(copy); }, [this, copies] { offerRecovery(copies.mid(1)); });
}

void FileCommands::recover(const QString& copy) {
    FileDocument* document = work_.documents().at(static_cast<int>(FileDocument::kindOf(copy)));
    const bool hasOtherFile =
        !document->path().isEmpty() && QFileInfo(document->path()) != QFileInfo(FileDocument::fileOf(copy));
    if ((hasOtherFile || document->isWorthSaving()) && work_.openInNewWindow(copy))
        return;
    DocumentDialogs(*document, window_).confirmUnsaved([this, document, copy] {
        if (const QStringList problems = document->recover(copy); !problems.isEmpty())
            return complain(tr("%1 cannot be opened.").arg(copy), problems);
        emit recovered(document->kind());
    });
}

void FileCommands::fillRecent(QMenu& menu) {
    menu.clear();
    for (const QString& path : Settings().recentFiles()) {
        QAction* entry = menu.addAction(QFileInfo(path).fileName(), this, [this, path] { open(path); });
        entry->setToolTip(path);
        entry->setEnabled(QFileInfo::exists(path));
    }
    if (menu.isEmpty())
        menu.addAction(tr("No files yet"))->setEnabled(false);
}

void FileCommands::remember(const QString& path) {
    Settings settings;
    QStringList files = settings.recentFiles();
    // The command line can give a relative path, or one with backslashes.
    const QString absolute = QFileInfo(path).absoluteFilePath();
    files.removeAll(absolute);
    files.prepend(absolute);
    settings.recentFiles.set(files.mid(0, kRecent));
}

} // namespace raftarium
