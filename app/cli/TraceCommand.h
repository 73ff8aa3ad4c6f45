// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QStringList>

namespace raftarium {

/// The files to check, and how.
struct CheckArguments {
    QStringList files;
    /// The files are one log of another Raft, a file a server.
    bool isTrace = false;
    /// Print one JSON object instead of a line for each wrong step.
    bool asJson = false;
    /// Where to write the result as JUnit's XML; empty for nowhere.
    QString junit{};
    /// A file that says what the lines mean; empty to leave that to their content.
    QString mapping{};
    /// Which cluster of a log that tells of several; empty for the one with the most lines.
    QString group{};
};

/// Looks for steps in a log that no correct Raft could take. Wrong steps go to stderr, one a line: "out.log:97: …".
/// Returns the exit status: 0 if there is none, 1 if there is, 2 if the log cannot be read.
int checkTrace(const CheckArguments& arguments);

} // namespace raftarium
