// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/Simulate.h"

#include "app/cli/Printing.h"
#include "app/cli/ScenarioInput.h"
#include "raftcore/check/Safety.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "widgets/page/RunView.h"

#include <algorithm>
#include <cerrno>
#include <cstring>

// Chooses what is run, and turns its end into messages and an exit status.

namespace raftarium {

namespace {

using raft::Cluster;
using Ending = raft::PrintedRun::Ending;

/// Where the run ends; `otherwise` if the arguments do not say.
Ending endingOf(const SimulateArguments& arguments, Ending otherwise) {
    if (!arguments.untilTime && !arguments.untilEvent)
        return otherwise;
    return {arguments.untilEvent.value_or(Ending::kEndless), arguments.untilTime.value_or(raft::kNever - 1)};
}

/// The branches that have to run to compute `branch`, each with the number of its events that `branch` shares.
std::map<std::string, raft::EventIndex> sharedEvents(const raft::Scenario& scenario, const std::string& branch) {
    std::map<std::string, raft::EventIndex> shared{{branch, Ending::kEndless}};
    raft::EventIndex limit = Ending::kEndless;
    std::string wanted = branch;
    for (auto each = scenario.branches.rbegin(); each != scenario.branches.rend(); ++each) {
        if (each->name != wanted || !each->from)
            continue;
        // `branch` cannot share more events with an ancestor than the branches in between do.
        limit = std::min(limit, each->from->event);
        wanted = each->from->branch;
        shared.emplace(wanted, limit);
    }
    return shared;
}

/// The scenario in the file, ready to run. If it is bad, prints why and returns nothing.
std::optional<raft::Scenario> scenarioOf(const SimulateArguments& arguments) {
    auto scenario = loadScenario(arguments.file);
    if (!scenario) {
        printErrors(arguments.file, scenario.error());
        return {};
    }
    if (!branchIn(*scenario, arguments.branch))
        return {};
    if (arguments.configuration.load.isOn()) {
        // The file was recorded without this load, so its recorded outcome does not apply.
        scenario->cluster.load = arguments.configuration.load;
        scenario->outcome.clear();
        scenario->waypoints.clear();
    }
    return std::move(*scenario);
}

std::string eventText(raft::EventIndex event) {
    return event == raft::kNoEvent ? "at the beginning" : "event " + raft::number(event);
}

void printViolations(const std::vector<raft::Violation>& violations, const Cluster& cluster) {
    for (const raft::Violation& violation : violations) {
        std::string witnesses;
        for (const raft::Evidence* each : {&violation.other, &violation.witness}) {
            if (each->server != 0 && each->event != raft::kNoEvent)
                witnesses +=
                    (witnesses.empty() ? " (" : ", ") + cluster.nameOf(each->server) + " in " + eventText(each->event);
        }
        printLine("raftarium: " + eventText(violation.event) + ": " + raft::propertyText(violation.property).title +
                      ": " + violation.text.english() + witnesses + (witnesses.empty() ? "" : ")"),
                  stderr);
    }
    if (!violations.empty() && !violations.front().cause.empty())
        printLine("raftarium: " + violations.front().cause.english(), stderr);
}

/// Prints the end of the output and all problems found. Returns the exit status.
int finish(const SimulateArguments& arguments, raft::PrintedRun& simulation, const raft::RunResult& scenario) {
    const bool isUnknown = simulation.conclude();
    simulation.printEnd();
    if (std::fflush(stdout) != 0 || std::ferror(stdout)) {
        std::fprintf(stderr, "raftarium: stdout: cannot be written: %s\n", std::strerror(errno));
        return 2;
    }
    printErrors(arguments.file, scenario.problems);
    const std::vector<raft::Violation> violations = simulation.violations();
    printViolations(violations, simulation.cluster());
    if (isUnknown)
        std::fprintf(stderr, "raftarium: Linearizability: unknown, there are too many possible orders to try\n");
    if (scenario.status != raft::RunStatus::good)
        return static_cast<int>(scenario.status);
    if (!violations.empty())
        return 1;
    const raft::EventIndex events = simulation.cluster().eventCount();
    if (arguments.untilEvent && events < *arguments.untilEvent) {
        std::fprintf(stderr, "raftarium: --until-event: nothing more is scheduled after %s events\n",
                     raft::number(events).c_str());
        return 3;
    }
    return 0;
}

/// Runs one branch of a file once, printing events as they are computed.
int simulateFile(const SimulateArguments& arguments) {
    const auto scenario = scenarioOf(arguments);
    if (!scenario)
        return 2;
    const std::string branch = arguments.branch.empty() ? scenario->branches.front().name : arguments.branch;
    raft::Timeline timeline(scenario->cluster);
    const Ending ending = endingOf(arguments, {});
    raft::PrintedRun simulation(arguments.printed, scenario->cluster, ending);
    simulation.follow(timeline, sharedEvents(*scenario, branch));
    // Stop computing once past the limit.
    bool isOver = false;
    const auto keepRunning = [&](raft::EventIndex) {
        isOver = timeline.tree().branchInfo(timeline.branch()).name == branch &&
                 (timeline.history().known() > ending.events || timeline.history().knownTime() > ending.time);
        return !isOver;
    };
    raft::RunResult result = raft::runBranch(*scenario, branch, timeline, {std::nullopt, keepRunning});
    const raft::Moment end = timeline.moment();
    // Without a limit the run ends with its last action. Problems after the limit do not count.
    if (isOver || end.events > ending.events || end.time > ending.time)
        result = {};
    // A story goes on to the outcome that the file's author saw: the last bookmark, or the moment that was saved.
    if (arguments.printed.story && ending.isEndless()) {
        const auto saved = scene::readMoment(scenario->view, timeline);
        const raft::EventIndex seen = saved && saved->branch == end.branch ? saved->events : 0;
        simulation.endAfter(
            std::max(timeline.history().known(), std::min(seen, raft::maximumEvents(scenario->cluster))));
    }
    simulation.continueFrom(timeline, !result.isWhole);
    return finish(arguments, simulation, result);
}

} // namespace

int simulate(const SimulateArguments& arguments) {
    if (!arguments.file.isEmpty())
        return simulateFile(arguments);
    raft::PrintedRun simulation(arguments.printed, arguments.configuration,
                                endingOf(arguments, {Ending::kEndless, kDefaultRun}));
    simulation.run();
    return finish(arguments, simulation, {});
}

} // namespace raftarium
