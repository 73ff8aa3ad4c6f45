// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/cli/ExploreCommand.h"
#include "app/cli/ExportCommand.h"
#include "app/cli/Option.h"
#include "app/cli/Simulate.h"
#include "app/cli/TraceCommand.h"

#include "app/cli/ExercisesCommand.h"
#include <array>
#include <span>

/// The tables of commands and options. Parsing, errors, the help text, the manual page and the completion are all based
/// on them.
namespace raftarium {

/// What the program does.
enum class Mode : std::uint8_t { window, simulate, check, lesson, exporting, site, test, explore, exercises, find };

/// One way to call the program.
struct CommandForm {
    Mode mode;
    /// The first argument; empty for the window.
    const char* name;
    /// What follows the name, as the help text shows it.
    const char* arguments;
    const char* meaning;
    /// Name patterns of the files that it accepts, quoted for the shell.
    const char* files;
    /// For its line in the list of commands.
    const char* brief;
    /// What follows the name.
    std::array<const char*, 2> examples;
};

/// All commands; the window comes first.
std::span<const CommandForm> commandForms();

/// The names that `raftarium help` takes, in the same order.
std::vector<std::string> helpTopics();
/// The words that are commands when they come first.
std::vector<std::string> commandNames();

/// The parsed values of the options, before they are combined.
struct Given {
    std::uint64_t servers = 3;
    std::uint64_t seed = 0;
    std::size_t preset = 0;
    std::size_t weather = 0;
    std::vector<std::string> features;
    raft::Defects defects;
    raft::Load load;
    /// In milliseconds.
    raft::Time thinkTime = load.thinkTime / 1'000;
    SimulateArguments run;
    ExportArguments exported;
    ExploreArguments explored;
    ExercisesArguments exercises;
    CheckArguments check;
    double minutes = 0;
    std::optional<std::size_t> part;
    QString situation;
    QString savedSituation;
};

/// All options, group by group. They store their values in `to`, which must outlive them.
std::vector<Option> optionsInto(Given& to);

/// Whether an option is allowed in this mode.
bool accepts(Mode mode, const Option& option);

/// In the list of all options, and in the help for one command.
const char* headingOf(Group group);
const char* headingOf(Group group, Mode mode);

/// The option as it is typed: "-n", "--seed".
std::string dashed(const std::string& name);

} // namespace raftarium
