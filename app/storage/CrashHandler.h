// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

class QMessageBox;

/// The crash message, after a failed assertion or a signal such as SIGSEGV.
namespace raftarium {

class FileDocument;

/// From now on, a crash that `catchCrashes` notices also shows a message before the window disappears, which says
/// whether the work is kept. The crashed process does not show it itself: it starts the program again, which must call
/// `showCrashMessage`. There must be an application object.
void installCrashHandler(const QList<FileDocument*>& documents);

/// Whether this process was started to show another process's crash message.
bool isCrashMessage(int argc, char** argv);
/// Shows the message until the user closes it, and returns the exit status.
int showCrashMessage(int argc, char** argv);
/// Creates the message box without showing it. `arguments` are those of the process that shows it.
QMessageBox* makeCrashMessage(const QStringList& arguments);

} // namespace raftarium
