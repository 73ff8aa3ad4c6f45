// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commands/PresentationCommands.h"

#include "app/storage/Settings.h"
#include "raftcore/lesson/LectureEdits.h"
#include "widgets/actions/CaptionDialog.h"
#include "widgets/controls/Keyboard.h"
#include "widgets/controls/Setup.h"
#include "widgets/export/Slideshow.h"

#include <QApplication>
#include <QLocale>
#include <QMenu>
#include <QScreen>
#include <QTime>
#include <QWindow>

// Bookmarks, and switching the projector on and off.

namespace raftarium {

PresentationCommands::PresentationCommands(Workspace& work, Commands& commands, QWidget* window)
    : QObject(window)
    , work_(work)
    , session_(work.session)
    , player_(work.player)
    , lessons_(work.lessons)
    , lecture_(work.lecturePlayer)
    , commands_(commands)
    , window_(window)
    , presentsLogs_(Settings().presentsLogs()) {
    // Often enough for a clock that shows minutes.
    clock_.setInterval(5000);
    connect(&clock_, &QTimer::timeout, this, &PresentationCommands::refreshPrompter);
}

PresentationCommands::~PresentationCommands() {
    delete presentation_.data();
    delete ended_.data();
}

void PresentationCommands::followScreen() {
    if (presentation_) {
        isInLecture_ = isInLecture_ || lecture_.shown() != nullptr;
        assignKeys();
        presentation_->setScreens(lecture_.screens());
        presentation_->setScreen(lecture_.text(), lecture_.slide());
    }
    const auto next = hasOwnScreen() && lecture_.shown() ? lecture_.following() : std::nullopt;
    if (std::exchange(nextPlace_, next) != next) {
        constexpr QSize kPreview(960, 540);
        nextScreen_ =
            next ? screenImage(work_.lecture.at(next->first), next->second, work_.lecture.lecture().folder, kPreview)
                 : QImage();
    }
    refreshPrompter();
}

bool PresentationCommands::hasOwnScreen() const {
    return presentation_ && presentation_->isVisible() && !presentation_->coversControls();
}

QString PresentationCommands::timeWords() const {
    constexpr qint64 kMinute = 60'000;
    //: The time of day, and for how many minutes the presentation has run
    return tr("%1, %2 min")
        .arg(QLocale().toString(QTime::currentTime(), QLocale::ShortFormat))
        .arg(presented_.elapsed() / kMinute);
}

void PresentationCommands::fillTime(QMenu& menu) {
    QMenu* bookmarks = menu.addMenu(tr("Bookmarks"));
    const QString group = tr("Present");
    const auto add = [&](const QString& text, const QKeySequence& key, const std::function<void()>& run) {
        QAction* action = commands_.command(group, text, {key}, run);
        bookmarks->addAction(action);
        return action;
    };
    bookmark_ = add(tr("Bookmark…"), Qt::Key_B, commands_.unlessClassSees([this] { askCaption(); }));
    removeBookmark_ = add(tr("Remove bookmark"), Qt::SHIFT | Qt::Key_B, [this] { removeBookmark(); });
    next_ = add(tr("Next bookmark, or back to the main branch"), Qt::Key_PageDown, [this] { toNextBookmark(); });
    previous_ = add(tr("Previous bookmark"), Qt::Key_PageUp, [this] { toPreviousBookmark(); });
    menu.addSeparator();
    QAction* hide = named("hideFuture", commands_.command(group, tr("Hide the future"), {Qt::Key_K}, [] {}));
    menu.addAction(hide);
    hide->setCheckable(true);
    hide->setChecked(session_.hidesFuture());
    hide->setToolTip(tr("Shows nothing beyond the present moment, so that you can ask a class what comes next"));
    connect(hide, &QAction::toggled, &session_, &Session::setHidesFuture);
    // A lesson can hide the future, too.
    connect(&session_, &Session::structureChanged, hide, [this, hide] { hide->setChecked(session_.hidesFuture()); });
}

void PresentationCommands::fill(QMenu& menu) {
    const QString group = tr("Present");
    menu.addAction(commands_.command(group, tr("Start presentation"), {Qt::Key_F5}, [this] { togglePresentation(); }));
    QMenu* more = menu.addMenu(tr("Presentation"));
    QMenu* screens = more->addMenu(tr("Present on screen"));
    connect(screens, &QMenu::aboutToShow, this, [this, screens] { fillScreens(*screens); });
    black_ = commands_.command({}, tr("Black screen"), {Qt::Key_Period}, [this] { toggleBlack(); });
    more->addAction(black_);
    commands_.listKey(group, QStringLiteral("B  ."), tr("Black screen, in a presentation"));
    commands_.listKey(group, QStringLiteral("→  ↓  ←  ↑"), tr("Next or previous screen of a presented lecture"));
    commands_.listKey(group,
                      keyName(Qt::SHIFT | Qt::Key_Right) + QStringLiteral("  ") + keyName(Qt::SHIFT | Qt::Key_Left),
                      tr("One event, in a presentation"));
    showsNotes_ = commands_.command(group, tr("Show your notes"), {Qt::Key_I}, [this] {
        if (showsNotes_->isChecked() && notes().isEmpty())
            commands_.say(tr("There are no notes for this moment."));
        if (!presentation_)
            lecture_.setHidesNotes(false);
    });
    showsNotes_->setObjectName(QStringLiteral("showNotes"));
    showsNotes_->setCheckable(true);
    connect(showsNotes_, &QAction::toggled, this, &PresentationCommands::refreshNotes);
    more->addAction(showsNotes_);
    QAction* logs = named("presentLogs", more->addAction(tr("Show logs below the ring")));
    logs->setCheckable(true);
    logs->setChecked(presentsLogs_);
    connect(logs, &QAction::toggled, this, &PresentationCommands::setPresentsLogs);
    connect(&session_, &Session::momentChanged, this, &PresentationCommands::refreshPrompter);
    connect(&lessons_, &LessonPlayer::changed, this, &PresentationCommands::refreshPrompter);
    connect(&work_.document, &Document::stateChanged, this, &PresentationCommands::refreshPrompter);
    connect(&lecture_, &LecturePlayer::changed, this, &PresentationCommands::followScreen);
    connect(&lecture_, &LecturePlayer::screenChanged, this, &PresentationCommands::followScreen);
}

/// A presentation has the keys of PowerPoint, which are also those that remote controls send. None of them edits.
void PresentationCommands::assignKeys() {
    using Keys = QList<QKeySequence>;
    const bool isPresented = classSeesControls_.has_value();
    const auto onlyIf = [](bool holds, const Keys& keys) { return holds ? keys : Keys(); };
    bookmark_->setShortcuts(onlyIf(!isPresented, {Qt::Key_B}));
    removeBookmark_->setShortcuts(onlyIf(!isPresented, {Qt::SHIFT | Qt::Key_B}));
    black_->setShortcuts(Keys{Qt::Key_Period} + onlyIf(isPresented, {Qt::Key_B, Qt::SHIFT | Qt::Key_B}));
    // A text slide has no events. A step would show the cluster that waits behind it.
    const bool isOnSlide = isInLecture_ && lecture_.slide() != nullptr;
    next_->setShortcuts(keysFor(Qt::Key_PageDown) + onlyIf(isInLecture_, {Qt::Key_Right, Qt::Key_Down}) +
                        onlyIf(isOnSlide, {Qt::SHIFT | Qt::Key_Right}));
    previous_->setShortcuts(keysFor(Qt::Key_PageUp) +
                            onlyIf(isInLecture_, {Qt::Key_Left, Qt::Key_Up, Qt::Key_Backspace}));
    commands_.transport().forward->setShortcuts(onlyIf(!isInLecture_, {Qt::Key_Right}) +
                                                onlyIf(isPresented && !isOnSlide, {Qt::SHIFT | Qt::Key_Right}));
    commands_.transport().back->setShortcuts(onlyIf(!isInLecture_, {Qt::Key_Left}) +
                                             onlyIf(isPresented, {Qt::SHIFT | Qt::Key_Left}));
    if (presentation_)
        presentation_->setLectureKeys(isInLecture_);
}

void PresentationCommands::askCaption() {
    // Nothing would keep a caption in the run behind a text slide.
    if (lecture_.shown() && !lecture_.editor())
        return commands_.say(tr("A text slide has no captions. Keep the what-if as an example first."));
    player_.pause();
    const raft::Bookmark* last = session_.timeline().tree().bookmarkAt(session_.timeline().moment());
    raft::Bookmark here = last && last->events == session_.events() ? *last : raft::Bookmark();
    if (const raft::Screen* screen = lecture_.screen(); screen && screen->hasStep()) {
        here.caption = raft::captionOf(lecture_.screens(), *screen);
        here.notes = screen->notes;
    }
    auto* dialog = new CaptionDialog(QString::fromStdString(here.caption), QString::fromStdString(here.notes), window_);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &CaptionDialog::accepted, this, [this, dialog] {
        const std::string caption = dialog->caption().toStdString();
        if (!lecture_.editor() || lessons_.guide())
            session_.setBookmark(dialog->caption(), dialog->notes());
        else if (lecture_.screen())
            lecture_.editor()->setStep(lecture_.screens(), *lecture_.screen(), caption, dialog->notes().toStdString());
        else
            lecture_.editor()->setStep(caption, dialog->notes().toStdString());
    });
    dialog->open();
}

void PresentationCommands::removeBookmark() {
    if (const raft::Screen* screen = lecture_.screen(); screen && screen->hasStep())
        lecture_.editor()->remove(raft::Screen(*screen));
    else if (!session_.removeBookmark())
        commands_.say(tr("There is no bookmark at this moment."));
}

bool PresentationCommands::prepareToTurn() {
    // Otherwise the next key of a remote control would be typed into a caption.
    if (QWidget* focus = QApplication::focusWidget();
        presentation_ && focus && focus->window() == window_ &&
        (focus->inherits("QPlainTextEdit") || focus->inherits("QLineEdit")))
        focus->clearFocus();
    const bool isBlack = presentation_ && presentation_->isBlack();
    if (isBlack)
        toggleBlack();
    return isBlack;
}

void PresentationCommands::toNextBookmark() {
    if (prepareToTurn())
        return;
    if (presentation_)
        presentation_->endPartitioning();
    if (lecture_.shown())
        return lecture_.next();
    if (lessons_.guide() != nullptr)
        return lessons_.next();
    // A second press skips to the end.
    const bool isComing = player_.isPlaying() && session_.playback().hasGoal();
    const bool plays = presentation_ && !isComing && !session_.isExcursion() && !work_.view.options().reducedMotion;
    if (const raft::Bookmark* next = session_.nextBookmark(); next && plays)
        return player_.playTo(next->events, raft::kPresented.longest);
    player_.pause();
    // During an excursion, the first press returns to the point where the main branch was left.
    if (session_.isExcursion() ? session_.returnToMainBranch()
                               : session_.seekNextBookmark() || session_.returnToMainBranch())
        return;
    reportEnd(tr("There is no later bookmark."));
}

void PresentationCommands::toPreviousBookmark() {
    if (prepareToTurn())
        return;
    if (presentation_)
        presentation_->endPartitioning();
    if (lecture_.shown())
        return lecture_.back();
    if (lessons_.guide() != nullptr)
        return lessons_.back();
    player_.pause();
    if (!session_.seekPreviousBookmark())
        reportEnd(tr("There is no earlier bookmark."));
}

void PresentationCommands::reportEnd(const QString& words) {
    if (presentation_ && lecture_.position() >= 0)
        emit lectureWanted();
    else
        commands_.say(words);
}

void PresentationCommands::togglePresentation() {
    if (presentation_)
        presentation_->close();
    else
        present(usualScreen());
}

void PresentationCommands::present(QScreen* screen) {
    const bool isNew = !presentation_;
    if (isNew) {
        presentation_ =
            new PresentationWindow(session_, player_, work_.view, work_.frames, work_.book, lessons_, *window_);
        presentation_->setAttribute(Qt::WA_DeleteOnClose);
        presentation_->setShowsLogs(presentsLogs_);
        presented_.start();
        clock_.start();
        connect(presentation_, &PresentationWindow::ended, this, [this] {
            clock_.stop();
            chosenScreen_.clear();
            isInLecture_ = false;
            presentation_->disconnect(this);
            delete ended_.data();
            ended_ = std::exchange(presentation_, nullptr);
            decideWhatClassSees();
            lecture_.setPresenting(false);
            commands_.setPresenting(false);
            nextPlace_.reset();
            nextScreen_ = {};
            emit nextScreenChanged({}, {});
            emit promptChanged({});
            window_->activateWindow();
        });
        connect(presentation_, &PresentationWindow::nextWanted, this, &PresentationCommands::toNextBookmark);
        emit opened(*presentation_);
        lecture_.setPresenting(true);
        commands_.setPresenting(true);
    }
    presentation_->showOn(screen);
    if (isNew)
        watchScreens();
    decideWhatClassSees();
    followScreen();
}

void PresentationCommands::watchScreens() {
    // Queued, because Qt moves the windows of a screen only after it has said that the screen is gone.
    const auto watch = [this](auto* sender, auto signal) {
        connect(
            sender, signal, presentation_, [this] { placeAnew(); }, Qt::QueuedConnection);
    };
    watch(qApp, &QGuiApplication::screenAdded);
    watch(qApp, &QGuiApplication::screenRemoved);
    // A screen that begins to mirror another one moves onto it.
    for (QScreen* screen : QGuiApplication::screens())
        watch(screen, &QScreen::geometryChanged);
    connect(qApp, &QGuiApplication::screenAdded, presentation_,
            [watch](QScreen* screen) { watch(screen, &QScreen::geometryChanged); });
    // The presenter can also drag the controls onto the class's screen.
    for (const QWidget* each : std::initializer_list<const QWidget*>{window_, presentation_}) {
        if (each->windowHandle())
            connect(
                each->windowHandle(), &QWindow::screenChanged, presentation_, [this] { followScreen(); },
                Qt::QueuedConnection);
    }
}

void PresentationCommands::placeAnew() {
    if (!presentation_)
        return;
    // One that already has a screen of its own stays there.
    present(chosenScreen_ ? chosenScreen_.data() : hasOwnScreen() ? presentation_->screen() : usualScreen());
}

/// The class sees the notes only after I, and that choice holds only for the screens as they were.
void PresentationCommands::decideWhatClassSees() {
    const auto sees = presentation_ ? std::optional(presentation_->coversControls()) : std::nullopt;
    const auto before = std::exchange(classSeesControls_, sees);
    if (before == sees)
        return;
    assignKeys();
    commands_.setClassSeesControls(sees == true);
    // After the presentation, the class still sees that screen.
    if (sees.has_value())
        lecture_.setHidesNotes(*sees);
    showsNotes_->setChecked(sees == false);
    for (const QPointer<QWidget>& dialog : std::exchange(hiddenDialogs_, {})) {
        if (dialog)
            dialog->show();
    }
    // Closing one would lose what was typed.
    for (QDialog* dialog : window_->findChildren<QDialog*>()) {
        if (sees != true || !dialog->isVisible())
            continue;
        hiddenDialogs_ += dialog;
        dialog->hide();
    }
}

void PresentationCommands::setPresentsLogs(bool presents) {
    presentsLogs_ = presents;
    Settings().presentsLogs.set(presents);
    if (presentation_)
        presentation_->setShowsLogs(presents);
}

/// Which caption the next press of Page Down leads to.
QString PresentationCommands::nextWords() const {
    if (lessons_.guide() != nullptr)
        return {};
    if (lecture_.hasOutcomeAhead())
        return tr("Page Down: what happens then");
    if (lecture_.shown())
        return lecture_.isWhatIf() ? tr("Page Down: back to the lecture") : QString();
    if (session_.isExcursion())
        return tr("Page Down: back to the main branch");
    // The presenter's screen can be visible to the class too.
    if (session_.hidesFuture())
        return {};
    const raft::Bookmark* next = session_.nextBookmark();
    return next ? tr("Next (Page Down): %1").arg(QString::fromStdString(next->caption)) : tr("No more bookmarks");
}

/// The notes of the step or the caption at this moment, or of the last one before it.
QString PresentationCommands::notes() const {
    if (const raft::Guide* guide = lessons_.guide(); guide && !guide->step().notes.empty())
        return QString::fromStdString(guide->step().notes);
    if (lecture_.shown())
        return QString::fromStdString(lecture_.notes());
    const raft::Bookmark* last = session_.timeline().tree().bookmarkAt(session_.timeline().moment());
    return last && !lessons_.guide() ? QString::fromStdString(last->notes) : QString();
}

void PresentationCommands::refreshNotes() {
    if (presentation_ && presentation_->isVisible())
        decideWhatClassSees();
    const QString shown = showsNotes_->isChecked() ? notes() : QString();
    const bool isOnStage = presentation_ && presentation_->isVisible() && presentation_->coversControls();
    if (presentation_)
        presentation_->setNotes(isOnStage ? shown : QString());
    emit notesChanged(isOnStage ? QString() : shown);
}

void PresentationCommands::refreshPrompter() {
    refreshNotes();
    const bool isPresented = presentation_ && presentation_->isVisible();
    if (!isPresented) {
        emit promptChanged(session_.isExcursion() ? nextWords() : QString());
        return;
    }
    QString title =
        lessons_.guide() ? QString::fromStdString(lessons_.guide()->lesson().title) : work_.document.title();
    if (lecture_.shown())
        title = QString::fromStdString(lecture_.shown()->title);
    presentation_->setHeading(title, lecture_.isWhatIf());
    const QString next = nextPlace_ ? tr("%1 · next:").arg(timeWords()) : timeWords();
    emit nextScreenChanged(hasOwnScreen() && lecture_.shown() ? next : QString(), nextScreen_);
    // Most important first: the audience sees nothing, or less than this screen shows.
    QStringList parts;
    if (presentation_->isBlack())
        parts += tr("Black screen (B)");
    if (session_.hidesFuture())
        parts += tr("Future hidden (K)");
    parts += timeWords();
    parts += nextWords();
    parts.removeAll(QString());
    emit promptChanged(parts.join(QStringLiteral(" · ")));
}

void PresentationCommands::toggleBlack() {
    if (presentation_)
        presentation_->toggleBlack();
    else
        commands_.say(tr("There is no presentation; F5 starts one."));
    refreshPrompter();
}

void PresentationCommands::fillScreens(QMenu& menu) {
    menu.clear();
    for (QScreen* screen : QGuiApplication::screens()) {
        const QSize size = screen->size();
        menu.addAction(tr("%1, %2 × %3").arg(screen->name()).arg(size.width()).arg(size.height()), this,
                       [this, screen = QPointer(screen)] {
                           chosenScreen_ = screen;
                           present(screen ? screen.data() : usualScreen());
                       });
    }
}

/// A screen other than the one with the controls, if there is one.
QScreen* PresentationCommands::usualScreen() const {
    for (QScreen* screen : QGuiApplication::screens()) {
        if (!showSame(*screen, *window_->screen()))
            return screen;
    }
    return window_->screen();
}

} // namespace raftarium
