// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/Commands.h"

#include <QObject>

class QMenu;

/// Jumps through a run.
namespace raftarium {

class UntilDialog;

/// Entries of the Time menu: jump to the next or previous event of a kind, or run until a condition holds.
class GoCommands : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object; dialogs belong to `window`.
    GoCommands(Session& session, Player& player, Commands& commands, QWidget* window);

    void fill(QMenu& menu, QMenu& forward, QMenu& back);

private:
    void askUntil();
    void addJump(QMenu& menu, const QString& text, const QKeySequence& keys, std::function<bool()> jump,
                 std::function<QString()> whyNot);

    Session& session_;
    Player& player_;
    Commands& commands_;
    QWidget* window_;
    /// Created on first use and kept, so that it remembers its input.
    UntilDialog* until_ = nullptr;
};

} // namespace raftarium
