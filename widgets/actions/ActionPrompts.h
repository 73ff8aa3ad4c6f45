// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Player.h"

#include <QObject>

class QDialog;
class QInputDialog;
class QWidget;

/// Prompts for values that no menu entry offers.
namespace raftarium {

/// Small dialogs, each for one value; the action is taken once the value is entered. Playback is paused meanwhile.
class ActionPrompts : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object; dialogs belong to `parent`.
    ActionPrompts(Session& session, Player& player, QWidget* parent);

    /// Asks for a key, which a client then reads from the server.
    void askRead(raft::ServerId server, raft::ReadMode mode);
    /// Asks for the speed of the server's clock.
    void askSpeed(raft::ServerId server);
    void askName(raft::ServerId server);
    /// Asks how far the server's clock jumps, forward or back.
    void askJump(raft::ServerId server);
    /// Asks how much longer each write of the server's disk takes.
    void askSlowness(raft::ServerId server);
    /// Shows the server's options, which can be changed for it alone.
    void showOptions(raft::ServerId server);
    /// Asks for a made-up message from one server to another.
    void askMessage(raft::ServerId from, raft::ServerId to);

private:
    /// Makes a dialog for one value; the title gets the server's name.
    QInputDialog* make(const char* name, const QString& title, raft::ServerId server, const QString& label);
    /// Opens a dialog, which closes when the run is replaced.
    void open(QDialog* dialog);

    Session& session_;
    Player& player_;
    QWidget* parent_;
};

} // namespace raftarium
