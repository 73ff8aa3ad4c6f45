// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/LessonPlayer.h"

#include "widgets/lessons/Solutions.h"
#include "widgets/page/RunView.h"
#include "widgets/scene/frame/Pace.h"
#include "widgets/scene/frame/Pointing.h"
#include "widgets/text/Catalogue.h"

#include <QScopedValueRollback>

#include <QFile>
#include <utility>

// Passes everything on to raft::GuidedRun, and shows the result.

namespace raftarium {

/// How long a user needs to notice that playback has arrived and hold back a key press.
static constexpr std::chrono::milliseconds kReactionTime{600};

LessonPlayer::LessonPlayer(Session& session, Player& player, ViewState& view, Opener open, QObject* parent)
    : QObject(parent)
    , session_(session)
    , player_(player)
    , view_(view)
    , open_(std::move(open)) {
    connect(&session, &Session::momentChanged, this, [this] {
        if (!isMoving_)
            callLesson(&raft::GuidedRun::watch);
    });
    connect(&session, &Session::runReplaced, this, [this] {
        if (!isMoving_)
            leave();
    });
    connect(&player, &Player::arrived, this, [this] {
        arrivedAt_ = now_();
        callLesson(&raft::GuidedRun::arrive);
    });
    player.addPlayTaker([this] {
        if (isUnseen())
            return true;
        bool isTaken = false;
        callLesson([&isTaken](raft::GuidedRun& lesson) { isTaken = lesson.takePlay(); });
        return isTaken;
    });
    // A click on the stage or in the logs answers, too.
    connect(&view, &ViewState::selectionChanged, this, [this] {
        const std::optional<scene::Id> selected = view_.selected();
        if (selected && lesson_)
            take(*selected);
    });
}

std::optional<scene::LessonCard> LessonPlayer::card(bool isPresented) const {
    if (!lesson_)
        return std::nullopt;
    return scene::lessonCard(*lesson_, session_.cluster(), pictureWords(),
                             isPresented ? scene::Medium::projector : scene::Medium::window);
}

QString LessonPlayer::cardKey() const {
    return QString::fromStdString(lesson_ ? scene::cardKey(*lesson_) + " " + guide()->lesson().title : "none");
}

template <typename Verb>
void LessonPlayer::callLesson(Verb verb) {
    if (!lesson_)
        return;
    {
        const QScopedValueRollback<bool> moving(isMoving_, true);
        std::invoke(verb, *lesson_);
    }
    show();
}

void LessonPlayer::take(const scene::Id& thing) {
    const bool isEntry = thing.subject == scene::Subject::entry;
    bool isTaken = false;
    {
        const QScopedValueRollback<bool> moving(isMoving_, true);
        isTaken = lesson_->takeThing(thing.server, isEntry ? thing.number : 0);
        if (thing == scene::wantedLineId())
            lesson_->next();
    }
    if (isTaken || thing == scene::wantedLineId())
        show();
}

void LessonPlayer::begin(LessonSource source, const raft::LessonPosition& from) {
    std::vector<raft::LessonStop> stops = source.stops ? source.stops() : std::vector<raft::LessonStop>();
    if (stops.empty())
        return;
    source_ = std::move(source);
    if (!lesson_) {
        hidFuture_ = session_.hidesFuture();
        speed_ = player_.speed();
    }
    // The previous lesson's speed could be too fast for this one.
    player_.setSpeed(scene::kOpeningSpeed);
    {
        const QScopedValueRollback<bool> moving(isMoving_, true);
        step_ = nullptr;
        task_.clear();
        unhurried_.reset();
        wasThere_ = true;
        lesson_.emplace(static_cast<raft::ShownRun&>(*this), std::move(stops), from);
    }
    emit opened(true);
    show();
}

void LessonPlayer::translate() {
    if (!lesson_)
        return;
    lesson_->translate(source_.stops());
    step_ = &lesson_->guide().step();
    show();
}

void LessonPlayer::leave() {
    if (!lesson_)
        return;
    lesson_.reset();
    source_ = {};
    session_.setKeepsMain(false);
    session_.setHidesFuture(hidFuture_);
    view_.setLesson({});
    player_.setSpeed(speed_);
    view_.setCaptionsUntil({});
    emit opened(false);
    emit changed();
}

void LessonPlayer::open(const raft::Scenario& scenario, raft::EventIndex events) {
    open_(scenario, events);
    isNewRun_ = true;
    session_.setKeepsMain(true);
    session_.setHidesFuture(true);
}

void LessonPlayer::go(raft::EventIndex events) {
    player_.pause();
    session_.go({raft::kMainBranch, events, 0});
}

void LessonPlayer::playTo(raft::EventIndex events, raft::Tempo tempo) {
    // Even with reduced motion, learners who ask to see something slowly want it to move.
    if (!view_.options().reducedMotion || tempo.slower > 1) {
        player_.playTo(events, tempo.longest, tempo.slower);
        return;
    }
    go(events);
    // Queued, because the lesson expects the signal only after this function has returned.
    QMetaObject::invokeMethod(
        this, [this] { callLesson(&raft::GuidedRun::arrive); }, Qt::QueuedConnection);
}

/// Whether playback has only just arrived: a key pressed now was meant to skip ahead, and the learner has not read the
/// text yet. An answer always counts, whenever it comes.
bool LessonPlayer::isUnseen() const {
    // An introduction shows all its text during playback.
    return lesson_ && !isIntroduction() && lesson_->picked().empty() && arrivedAt_ &&
           now_() - *arrivedAt_ <= kReactionTime;
}

/// A task is kept as soon as it is solved, and is solved again whenever the learner comes back to it.
void LessonPlayer::followTask() {
    const raft::EventIndex begin = guide()->part().steps[guide()->stop().step].at;
    const QString path = isComing() && !isSolved() ? QString() : solutionPath(source_, guide()->stop());
    if (std::exchange(task_, path) != path && !isSolved() && QFile::exists(path))
        restoreSolution(path, begin);
    if (std::exchange(isTaskKept_, isSolved()) || !isSolved() || path.isEmpty())
        return;
    if (const auto written = keepSolution(path, session_.timeline(), begin); !written)
        emit keepingFailed(written.error());
}

void LessonPlayer::restoreSolution(const QString& path, raft::EventIndex begin) {
    const std::optional<Solution> solution = keptSolution(path, session_.timeline(), begin);
    if (!solution)
        return;
    const QScopedValueRollback<bool> moving(isMoving_, true);
    const raft::EventIndex known = session_.timeline().history(raft::kMainBranch).known();
    player_.pause();
    open(solution->run, known);
    session_.seek(known);
    for (const raft::BranchInfo& branch : session_.timeline().tree().branches()) {
        if (branch.name == solution->branch)
            session_.go({branch.id, branch.known, 0});
    }
    session_.seek(solution->events);
    session_.go({session_.timeline().branch(), session_.events(), solution->time});
    isTaskKept_ = lesson_->watch();
}

/// Two logical seconds would take minutes at the speed of a lesson.
void LessonPlayer::followCountdown() {
    constexpr double kHurried = 0.5;
    if (lesson_->timeToGoal() && !unhurried_) {
        unhurried_ = player_.speed();
        player_.setSpeed(std::max(kHurried, player_.speed()));
    } else if (!lesson_->timeToGoal() && unhurried_) {
        player_.setSpeed(*unhurried_);
        unhurried_.reset();
    }
}

/// Highlights what the step names, opens its panels, and signals the change.
void LessonPlayer::show() {
    followTask();
    followCountdown();
    if (std::exchange(isNewRun_, false) && !isIntroduction())
        view_.setLayout(scene::layoutOf(guide()->lesson().parts[guide()->stop().part], guide()->part().scenario->view));
    view_.setLesson(scene::lessonView(*lesson_, session_.cluster()));
    // Captions can give an answer away.
    view_.setCaptionsUntil(guide()->question() ? 0 : guide()->place());
    if (const raft::LessonStep* step = &lesson_->guide().step(); std::exchange(step_, step) != step) {
        emit stepChanged();
    }
    emit changed();
    if (const bool isThere = lesson_->isThere(); std::exchange(wasThere_, isThere) && !isThere)
        emit left(QString::fromStdString(card()->waits));
}

void LessonPlayer::next() {
    if (!isUnseen())
        callLesson(&raft::GuidedRun::next);
}

void LessonPlayer::back() {
    if (!isSolved() || guide()->isOver())
        return callLesson(&raft::GuidedRun::back);
    emit discardWanted(tr("Start the task again, and discard your solution?"), [this] {
        if (QFile::exists(task_))
            QFile::remove(task_);
        callLesson(&raft::GuidedRun::back);
    });
}
void LessonPlayer::showAgain() { callLesson(&raft::GuidedRun::showAgain); }
void LessonPlayer::startAgain() {
    if (!lesson_)
        return;
    QStringList solved;
    for (const raft::LessonStop& stop : guide()->stops()) {
        if (const QString path = solutionPath(source_, stop); QFile::exists(path))
            solved += path;
    }
    if (solved.isEmpty() && !isSolved())
        return callLesson(&raft::GuidedRun::startAgain);
    emit discardWanted(tr("Start the lesson again, and discard your answers and your solution?"), [this, solved] {
        for (const QString& path : solved)
            QFile::remove(path);
        callLesson(&raft::GuidedRun::startAgain);
    });
}
void LessonPlayer::confirm() { callLesson(&raft::GuidedRun::confirm); }
void LessonPlayer::dontKnow() { callLesson(&raft::GuidedRun::dontKnow); }
void LessonPlayer::showHint() { callLesson(&raft::GuidedRun::showHint); }

void LessonPlayer::comeBack() {
    callLesson(&raft::GuidedRun::comeBack);
    if (lesson_)
        emit textWanted();
}

void LessonPlayer::pick(const QString& answer) {
    callLesson([&answer](raft::GuidedRun& lesson) { lesson.pick(answer.toStdString()); });
}

bool LessonPlayer::takeDigit(int digit) {
    if (!lesson_ || !lesson_->takeDigit(digit))
        return false;
    emit changed();
    return true;
}

bool LessonPlayer::leavesEnter() const {
    const bool isOwnTurn = lesson_ && !isSolved() && !guide()->isOver() &&
                           (lesson_->guide().phase() == raft::Guide::Phase::acts || !lesson_->isThere());
    return isOwnTurn && view_.selected() && lesson_->picked().empty();
}

bool LessonPlayer::takeEnter() {
    if (!lesson_)
        return false;
    if (isUnseen())
        return true;
    if (lesson_->guide().isOver())
        // Queued, because the next lesson replaces this one.
        QMetaObject::invokeMethod(this, &LessonPlayer::followingWanted, Qt::QueuedConnection);
    else if (lesson_->enterKey() == raft::EnterKey::nothing)
        emit kept(QString::fromStdString(card()->waits));
    else if (lesson_->enterKey() == raft::EnterKey::comesBack)
        comeBack();
    else
        callLesson(&raft::GuidedRun::enter);
    return true;
}

} // namespace raftarium
