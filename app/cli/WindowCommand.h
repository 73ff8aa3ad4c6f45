// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/Scenario.h"

#include <QStringList>

/// The program's window.
namespace raftarium {

struct WindowArguments {
    /// The starting point of the run; must be valid (`raft::problemsOf` finds nothing).
    raft::ClusterConfiguration configuration;
    /// A file to open, or several that form one log; none for a new run.
    QStringList files;
    /// True if the command line asks for nothing: the window then starts with the last lesson or a running cluster.
    bool welcomes = false;
    /// The user's own Raft, to run as the servers of the new cluster; usually empty.
    raft::ProgramSource program = {};
};

class MainWindow;

/// Opens the file, or plays the run the window was created with; if nothing was asked for, resumes the lesson that was
/// open last time, or shows the welcome page. Problems with the file are shown as after File → Open.
void startWith(MainWindow& window, const WindowArguments& arguments);

/// Opens the window and returns the exit status when it is closed. Without a display, prints a line that says so, or
/// what is wrong with the file, and exits with status 2. `argc` and `argv` are the program's; Qt takes its own options
/// from them.
int openWindow(const WindowArguments& arguments, int& argc, char** argv);

} // namespace raftarium
