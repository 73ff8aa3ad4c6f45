// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/monkey/Deed.h"
#include "tests/monkey/Program.h"

class QFileDialog;
class QMenu;

/// Performs gestures as the window system reports them, so that menus, dialogs and the focus interfere as they would
/// for a user.
namespace monkey {

/// The open file dialog; null if there is none.
QFileDialog* fileDialog();

class Hands {
public:
    /// The program must outlive this object.
    explicit Hands(Program& program) : program_(program) {}

    /// Performs the gesture; false if its target is missing. Only touches files in the process's working folder.
    bool perform(const Deed& deed);

private:
    bool start(const Deed& deed);
    bool press(const Deed& deed);
    bool write(const Deed& deed);
    bool useMouse(const Deed& deed);
    bool choose(const Deed& deed);
    QMenu* menuOfBar(const QString& title);
    static bool fillIn(const Deed& deed);
    bool drop(const Deed& deed);
    static bool close();

    Program& program_;
};

} // namespace monkey
