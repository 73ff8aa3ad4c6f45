// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/ExploreCommand.h"
#include "app/cli/ExportCommand.h"
#include "app/cli/LessonCommand.h"
#include "app/cli/ScenarioInput.h"
#include "app/cli/Simulate.h"
#include "app/cli/TestCommand.h"
#include "app/cli/TraceCommand.h"
#include "app/cli/WindowCommand.h"

#include "app/cli/ExercisesCommand.h"
#include "app/cli/FindCommand.h"
#include <QStringList>
#include <variant>

/// Parses the command line and runs what it asks for.
namespace raftarium {

/// Text to print: the help or the version.
struct ShowText {
    std::string text;
};

/// Where to write the program as web pages.
struct SiteArguments {
    QString folder;
};

/// What the command line asks for: one alternative for each thing the program can do.
using Command =
    std::variant<ShowText, WindowArguments, SimulateArguments, CheckArguments, LessonArguments, ExportArguments,
                 SiteArguments, TestArguments, ExploreArguments, ExercisesArguments, FindArguments>;

/// Parses the arguments, without the program's name. An error names the argument and what is allowed.
raft::Expected<Command> parseCommandLine(const QStringList& arguments);

/// Runs what the command line asks for. Results go to stdout; errors go to stderr, one per line. Returns the exit
/// status: 0 success, 1 an expectation or a property did not hold, 2 bad arguments or a bad file, 3 a condition was not
/// reached in time. For `explore`, 1 means that it found a run, and 3 that it was stopped.
int runCommandLine(int& argc, char** argv);

} // namespace raftarium
