// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/ExportSettings.h"

#include <QApplication>
#include <QString>

/// `raftarium export`.
namespace raftarium {

struct ExportArguments {
    /// Where to write; the file name extension selects the format.
    QString path;
    /// A language code such as "en".
    QString language;
    /// Their `source` is the scenario, recording or lesson to export.
    ExportSettings settings;
};

/// Exports a file's run or lesson without a window or a screen, and prints the names of the files written. Interrupting
/// it leaves no files behind. `argc` and `argv` are the program's. Returns the exit status.
int exportFile(const ExportArguments& arguments, int& argc, char** argv);

/// Writes the whole program as web pages, and prints their names. Returns the exit status.
int exportSite(const QString& folder, int& argc, char** argv);

/// Prepares an export, which needs no screen, even where there is one.
std::unique_ptr<QApplication> applicationFor(const QString& language, int& argc, char** argv);

/// Prints the names of the written files, or the error. Returns the exit status.
int reportWritten(const raft::Expected<QStringList>& written);

} // namespace raftarium
