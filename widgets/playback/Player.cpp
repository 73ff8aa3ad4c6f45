// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/playback/Player.h"

#include "raftcore/live/LiveRun.h"
#include "widgets/text/Catalogue.h"

#include <QGuiApplication>
#include <QScreen>

#include "widgets/scene/frame/MessageFacts.h"

#include <algorithm>
#include <cmath>

// Turns wall time into seeks.

namespace raftarium {

/// The most time a tick may compute, in milliseconds, so that the window stays responsive at any speed.
static constexpr int kTickBudget = 8;
/// How long a frame of the routine stays, in milliseconds.
static constexpr int kRoutineFrame = 33;
/// The reached speed is averaged over this many seconds.
static constexpr double kMeasured = 0.5;
static constexpr double kMicroseconds = 1e6;

/// How long the screen shows one frame, in milliseconds.
static int frameInterval() {
    const QScreen* screen = QGuiApplication::primaryScreen();
    const double rate = screen ? screen->refreshRate() : 60;
    return std::max(1, static_cast<int>(std::floor(1000 / std::clamp(rate, 20.0, 240.0))));
}

/// True if no event is due only because a live server has not answered yet.
static bool awaitsServer(const Session& session) { return session.live() && session.live()->replayTree().isBusy(); }

/// Whether only timers and heartbeats move, and slowly. Nobody follows those, and a window may show them for hours.
static bool showsRoutine(const Session& session, double speed) {
    const auto isRoutine = [](const raft::InFlight& each) { return each.message->isBeat(); };
    return speed <= scene::kOpeningSpeed && !session.live() && !session.playback().hasGoal() &&
           std::all_of(session.cluster().inFlight().begin(), session.cluster().inFlight().end(), isRoutine);
}

Player::Player(Session& session, QObject* parent) : QObject(parent), session_(session) {
    timer_.setTimerType(Qt::PreciseTimer);
    timer_.setInterval(frameInterval());
    connect(&timer_, &QTimer::timeout, this, &Player::tick);
    connect(&session_, &Session::runReplaced, this, &Player::pause);
    connect(&session_, &Session::structureChanged, this, [this] {
        if (waitsAt_ == session_.cluster().now() &&
            (session_.timeline().nextTime() != raft::kNever || awaitsServer(session_)))
            play();
    });
}

static QString nothingIsDue(const Session& session) {
    if (awaitsServer(session))
        return Player::tr("One of your servers has not answered yet.");
    if (!session.live() && session.cluster().isLive())
        return Player::tr("The recording ends here; “Go on live” starts your servers again.");
    if (std::ranges::all_of(session.cluster().hosts(), &raft::Host::stopped))
        return Player::tr("All servers are stopped. Restart one to go on.");
    return Player::tr("Nothing is scheduled: trigger an election timeout, or submit a command.");
}

void Player::advance(double seconds) {
    const raft::Timeline& timeline = session_.timeline();
    const double wanted = pace().at(timeline) * seconds;
    const bool isIdle = pace().at(timeline) > speed();
    const raft::Time start = session_.cluster().now();
    const scene::Progress progress = session_.advance(seconds, kTickBudget);
    switch (progress.halt) {
    case scene::Halt::rest:
        return awaitsServer(session_) ? void() : rest();
    case scene::Halt::arrived:
        pause();
        emit arrived();
        return;
    case scene::Halt::broken:
        pause();
        emit stuck(tr("Playback stopped: this broke one of Raft's promises, %1.")
                       .arg(translatedTemplate(raft::propertyText(progress.property).title)));
        return;
    case scene::Halt::none:
        break;
    }
    if (!session_.playback().hasGoal())
        measure(seconds, static_cast<double>(session_.cluster().now() - start) / kMicroseconds,
                isIdle || progress.waitsForReader ? static_cast<double>(progress.wanted) / kMicroseconds : wanted);
}

void Player::playTo(raft::EventIndex events, double longest, double slower) {
    session_.playTo(events, longest, slower);
    play();
}

void Player::measure(double seconds, double logicalSeconds, double wanted) {
    measuredWall_ += seconds;
    measuredLogical_ += logicalSeconds;
    measuredWanted_ += wanted;
    if (measuredWall_ < kMeasured)
        return;
    const double share = measuredWanted_ > 0 ? std::min(1.0, measuredLogical_ / measuredWanted_) : 1;
    const double reached = speed() * share;
    const bool changed = std::abs(reached - reached_) > 0.02 * speed();
    measuredWall_ = measuredLogical_ = measuredWanted_ = 0;
    if (!changed)
        return;
    reached_ = reached;
    emit reachedSpeedChanged();
}

void Player::tick() {
    advance(static_cast<double>(clock_.nsecsElapsed()) / 1e9);
    clock_.restart();
    const int interval = showsRoutine(session_, speed()) ? std::max(kRoutineFrame, frameInterval()) : frameInterval();
    if (timer_.interval() != interval)
        timer_.setInterval(interval);
}

/// Starts or stops the timer to match the state, and announces the change.
void Player::runClock() {
    const bool runs = playing_ && holders_.isEmpty();
    if (runs && !timer_.isActive()) {
        clock_.start();
        timer_.start();
    } else if (!runs) {
        timer_.stop();
        measuredWall_ = measuredLogical_ = measuredWanted_ = 0;
    }
    emit stateChanged();
}

void Player::play() {
    if (!session_.playback().hasGoal() && session_.timeline().nextTime() == raft::kNever && !awaitsServer(session_))
        return rest();
    waitsAt_.reset();
    playing_ = true;
    runClock();
}

/// Pauses because nothing is due; otherwise time would stand still while the button says "Pause".
void Player::rest() {
    pause();
    waitsAt_ = session_.cluster().now();
    emit stuck(nothingIsDue(session_));
}

void Player::pause() {
    waitsAt_.reset();
    session_.stopPlayingAt({});
    if (std::exchange(playing_, false))
        session_.conclude();
    runClock();
}

void Player::togglePlaying() {
    if (playing_)
        pause();
    else if (std::ranges::none_of(playTakers_, [](const auto& takes) { return takes(); }))
        play();
}

void Player::setSpeed(double speed) {
    session_.pace().setSpeed(speed);
    reached_ = 0;
    measuredWall_ = measuredLogical_ = measuredWanted_ = 0;
    emit stateChanged();
}

void Player::setSkipsIdle(bool skips) {
    session_.pace().setSkipsIdle(skips);
    emit stateChanged();
}

void Player::hold(QObject* holder) {
    if (holders_.contains(holder))
        return;
    holders_.insert(holder);
    connect(holder, &QObject::destroyed, this, [this, holder] {
        holders_.remove(holder);
        // The holder's parent may be half destroyed and still connected to us, so the signal has to wait.
        QMetaObject::invokeMethod(this, &Player::runClock, Qt::QueuedConnection);
    });
    runClock();
}

void Player::release(QObject* holder) {
    if (!holders_.remove(holder))
        return;
    disconnect(holder, &QObject::destroyed, this, nullptr);
    runClock();
}

bool Player::stepForward() {
    pause();
    return session_.jump([this] { return session_.seek(session_.events() + 1); },
                         [this] { emit stuck(nothingIsDue(session_)); });
}

bool Player::stepBack() {
    pause();
    const bool moved = session_.events() > 0;
    if (moved)
        session_.seek(session_.events() - 1);
    else if (session_.cluster().now() > 0)
        session_.seek(0);
    else
        emit stuck(tr("This is the beginning."));
    return moved;
}

bool Player::stepToNextInteresting() {
    pause();
    return session_.jump([this] { return session_.seekNextInteresting(); },
                         [this] { emit stuck(tr("No interesting event ahead: only heartbeats, or nothing at all.")); });
}

bool Player::stepToPreviousInteresting() {
    pause();
    const bool moved = session_.seekPreviousInteresting();
    if (!moved)
        emit stuck(tr("This is the beginning."));
    return moved;
}

void Player::goToStart() {
    pause();
    session_.seek(0);
}

void Player::goToEnd() {
    pause();
    session_.seek(session_.timeline().history().known());
}

} // namespace raftarium
