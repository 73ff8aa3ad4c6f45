// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"

#include <QWidget>

#include <utility>
#include <vector>

class QAction;
class QHBoxLayout;
class QLabel;
class QSlider;
class QToolButton;

/// Controls for playing, stepping and speed.
namespace raftarium {

class FutureSign;
class LiveLabel;

/// The actions that move the present moment.
struct TransportActions {
    QAction* toStart = nullptr;
    QAction* back = nullptr;
    QAction* play = nullptr;
    QAction* forward = nullptr;
    QAction* nextInteresting = nullptr;
    QAction* previousInteresting = nullptr;
    QAction* toEnd = nullptr;
};

/// Buttons, clock, event number, and a logarithmic speed slider; in a small window, only the most important ones.
class TransportBar : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    TransportBar(Session& session, Player& player, const ViewState& view, const TransportActions& actions,
                 QWidget* parent = nullptr);

    /// Shows everything, or only three buttons, the clock and a short form of the speed.
    void setFull(bool full);
    /// Puts a widget between the clock and the speed.
    void setBeside(QWidget* widget);
    /// Puts a widget before that one, where it takes all the room; null removes it.
    void setMiddle(QWidget* widget);

protected:
    void changeEvent(QEvent* event) override;

private:
    void sizeButtons();
    QWidget* makeSpeed();
    void showMoment();
    void showState();
    void drawIcons();

    Session& session_;
    Player& player_;
    const ViewState& view_;
    TransportActions actions_;
    LiveLabel* clock_;
    LiveLabel* count_;
    FutureSign* sign_;
    QLabel* held_;
    QLabel* speed_;
    QSlider* slider_;
    QHBoxLayout* row_;
    std::vector<QToolButton*> buttons_;
    QWidget* middle_ = nullptr;
    bool full_ = true;
};

} // namespace raftarium
