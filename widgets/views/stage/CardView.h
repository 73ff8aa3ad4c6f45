// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Player.h"
#include "widgets/scene/words/ThingCard.h"

#include <QFrame>

class QBoxLayout;
class QGridLayout;
class QLabel;
class QSpinBox;

namespace raftarium {

class ThrottledUpdate;

/// Shows a thing's card on top of its parent. A message's card holds playback, or the message would be gone.
class CardView : public QFrame {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    CardView(Session& session, Player& player, QWidget* parent);

    /// Shows the card near `anchor`, and over none of `servers` if there is room. False if the thing has no card.
    bool open(const scene::Id& thing, const QRect& anchor, const QList<QRect>& servers);
    [[nodiscard]] const scene::Id& thing() const { return thing_; }
    /// Gives its usual button the keyboard.
    void takeFocus();

signals:
    /// The command in the command field is to go to this server.
    void sendWanted(raft::ServerId server);
    void detailsWanted(const scene::Id& id);
    void menuWanted(const scene::Id& id, const QPoint& globalPlace);
    /// One of its actions was taken.
    void acted();

protected:
    void hideEvent(QHideEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    QWidget* makeDelay();
    void refresh();
    void showFacts();
    void makeButtons();
    void press(std::size_t button);
    void settle();

    Session& session_;
    Player& player_;
    scene::Id thing_;
    scene::ThingCard card_;
    QRect anchor_;
    QList<QRect> servers_;
    QLabel* title_;
    QGridLayout* facts_;
    QSpinBox* delay_;
    QWidget* delayRow_;
    QWidget* buttons_;
    ThrottledUpdate* updater_;
};

} // namespace raftarium
