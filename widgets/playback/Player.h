// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Session.h"

#include <QElapsedTimer>
#include <QObject>
#include <QSet>
#include <QTimer>

#include <functional>
#include <optional>
#include <utility>

/// Maps wall time to logical time.
namespace raftarium {

/// Advances a session's present moment during playback. It only ever seeks.
class Player : public QObject {
    Q_OBJECT

public:
    /// Starts paused, at the opening speed. The session must outlive it.
    explicit Player(Session& session, QObject* parent = nullptr);

    /// True from play() to pause(), even while held.
    [[nodiscard]] bool isPlaying() const { return playing_; }
    /// Whether the story is told in place of the last event: while it plays, and where it was paused.
    [[nodiscard]] bool tellsStory() const { return playing_ || session_.playback().hasPlayedHere(); }
    [[nodiscard]] bool isHeld() const { return !holders_.isEmpty(); }
    /// The chosen speed: seconds of logical time per second of wall time.
    [[nodiscard]] double speed() const { return pace().speed(); }
    /// The speed actually reached over the last half second; below speed() when the machine cannot keep up. 0 if
    /// unknown.
    [[nodiscard]] double reachedSpeed() const { return reached_; }
    /// Whether playback speeds through periods with nothing in flight.
    [[nodiscard]] bool skipsIdle() const { return pace().skipsIdle(); }

    /// How fast logical time passes.
    [[nodiscard]] const scene::Pace& pace() const { return session_.playback().pace(); }

    /// Advances by `seconds` of wall time, capped at scene::Pace::kLongestTick.
    void advance(double seconds);

    /// Adds a hook that is called when the user starts playback. If it returns true, it has handled the request
    /// instead.
    void addPlayTaker(std::function<bool()> taker) { playTakers_.push_back(std::move(taker)); }

    /// Reports why a step or jump was impossible.
    void explain(const QString& reason) { emit stuck(reason); }

public slots:
    /// Plays. If nothing is due, reports that and pauses, then resumes after the next action.
    void play();
    void pause();
    void togglePlaying();
    /// Sets the speed, from scene::kSlowest to scene::kFastest.
    void setSpeed(double speed);
    void setSkipsIdle(bool skips);
    /// Stops the clock until `holder` releases it or is destroyed.
    void hold(QObject* holder);
    void release(QObject* holder);

    // ---- Each of these pauses first.
    /// Goes one event forward; false when nothing is due.
    bool stepForward();
    /// Goes one event back; false before the first event.
    bool stepBack();
    bool stepToNextInteresting();
    bool stepToPreviousInteresting();
    void goToStart();
    /// Goes to the last known event.
    void goToEnd();

public:
    /// Plays to just after the first `events` events of this branch, which must be known, and pauses there. However far
    /// that is, it takes at most `longest` seconds. Pausing interrupts it, and seeking elsewhere cancels it. Where
    /// something happens, it plays `slower` times slower than the chosen speed.
    void playTo(raft::EventIndex events, double longest, double slower = 1);

signals:
    /// Playing, held, the speed or idle skipping changed.
    void stateChanged();
    /// The speed actually reached changed noticeably.
    void reachedSpeedChanged();
    /// A step or jump was impossible; says why.
    void stuck(const QString& reason);
    /// The run has reached the target of playTo.
    void arrived();

private:
    void tick();
    void rest();
    void runClock();
    void measure(double seconds, double logicalSeconds, double wanted);

    Session& session_;
    QTimer timer_;
    QElapsedTimer clock_;
    QSet<QObject*> holders_;
    bool playing_ = false;
    /// The time at which playback was requested but nothing was due.
    std::optional<raft::Time> waitsAt_;
    std::vector<std::function<bool()>> playTakers_;
    double reached_ = 0;
    /// Wall time and logical time since the reached speed was last computed, and the logical time that was wanted, in
    /// seconds.
    double measuredWall_ = 0;
    double measuredLogical_ = 0;
    double measuredWanted_ = 0;
};

} // namespace raftarium
