// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <QStringList>

namespace raftarium {

struct CheckArguments {
    QStringList files;
    /// The files form one log of another Raft implementation, one file per server.
    bool isTrace = false;
    /// Print one JSON object instead of a line for each wrong step.
    bool asJson = false;
    /// Where to write the JUnit XML report; empty for none.
    QString junit{};
    /// A file that defines what the log lines mean; empty to detect that from their content.
    QString mapping{};
    /// The cluster to check if the log covers several; empty for the one with the most lines.
    QString group{};
    /// A run fails, too, if a step of it cannot be told or nothing could be checked.
    bool isStrict = false;
};

/// Looks for steps in a log that no correct Raft could take. Wrong steps go to stderr, one per line: "out.log:97: …".
/// Returns the exit status: 0 if there is none, 1 if there is, 2 if the log cannot be read, 3 for what only `isStrict`
/// refuses.
int checkTrace(const CheckArguments& arguments);

} // namespace raftarium
