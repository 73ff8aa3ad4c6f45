// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/files/lessons/Notices.h"
#include "raftcore/lesson/Lecture.h"
#include "raftcore/lesson/PlayedLesson.h"
#include "raftcore/loading/OpenFile.h"

#include <QStringList>
#include <expected>
#include <optional>
#include <vector>

/// Opens and checks the files named on the command line.
namespace raftarium {

/// All problems with a file: it is unreadable, its content is invalid, or a run does not confirm it.
using Problems = std::vector<raft::Error>;

/// Opens a file of any kind. The problems omit the file name, which `printErrors` adds.
std::expected<raft::OpenedFile, Problems> openInput(const QString& file);

/// Loads a scenario, also from a recording or an exported page.
std::expected<raft::Scenario, Problems> loadScenario(const QString& file);

/// The branch that `--branch` names, or the first if `wanted` is empty. If there is none, prints why.
std::optional<std::string> branchIn(const raft::Scenario& scenario, const std::string& wanted);

/// What a file holds: a run, or lessons with the results of their runs.
struct FileContent {
    std::optional<raft::Scenario> run{};
    std::vector<raft::PlayedLesson> lessons{};
    /// The same lessons, if there are several or they are a lecture.
    std::optional<raft::Lecture> lecture{};
    /// What its author should know.
    std::vector<raft::FileNotice> notices{};
};
/// Prints the notices.
std::expected<FileContent, Problems> loadContent(const QString& file);

/// Prints each as a warning, after the file name.
void printNotices(const QString& file, const std::vector<raft::FileNotice>& notices);

/// Prints each error on its own line, after the file name. Returns the exit status for a bad file.
int printErrors(const QString& file, const Problems& problems);

/// Prints whether each file is valid; problems go to stderr, one per line. Returns the program's exit status.
int checkFiles(const QStringList& files);

} // namespace raftarium
