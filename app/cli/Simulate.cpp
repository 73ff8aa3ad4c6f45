// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/Simulate.h"

#include "app/cli/Printing.h"
#include "app/cli/ScenarioInput.h"
#include "raftcore/check/Safety.h"
#include "raftcore/explain/Explain.h"
#include "raftcore/files/EventJson.h"
#include "raftcore/files/StateJson.h"
#include "raftcore/history/Faults.h"
#include "raftcore/history/ScenarioRun.h"

#include <algorithm>
#include <cerrno>
#include <cstring>

// Runs a cluster at full speed and prints its events or state.

namespace raftarium {

namespace {

using raft::Cluster;
using raft::Event;

/// A logical time in seconds with six decimals.
std::string seconds(raft::Time time) {
    const std::string decimals = std::to_string(1'000'000 + time % 1'000'000).substr(1);
    return std::to_string(time / 1'000'000) + "." + decimals + " s";
}

std::string padded(std::string text, std::size_t width) {
    // Names can have more bytes than characters; the column is then slightly off, which does no harm.
    return text.size() < width ? text.append(width - text.size(), ' ') : text;
}

std::string rightAligned(const std::string& text, std::size_t width) {
    return text.size() < width ? std::string(width - text.size(), ' ') + text : text;
}

/// "2", or "2 to 5" if the servers differ.
std::string span(const std::vector<std::uint64_t>& values) {
    const auto [least, greatest] = std::minmax_element(values.begin(), values.end());
    return *least == *greatest ? raft::number(*least) : raft::number(*least) + " to " + raft::number(*greatest);
}

std::string requestsText(const Cluster& cluster) {
    const auto count = [&all = cluster.requests()](raft::RequestStatus status) {
        return raft::number(std::int64_t{std::count_if(
            all.begin(), all.end(), [status](const raft::Request& each) { return each.status == status; })});
    };
    return count(raft::RequestStatus::answered) + " answered, " + count(raft::RequestStatus::refused) + " refused, " +
           count(raft::RequestStatus::unknown) + " unknown, " + count(raft::RequestStatus::waiting) + " waiting";
}

/// Where a run ends.
struct Ending {
    /// At most this many events.
    raft::EventIndex events = kEndless;
    /// All events up to this time.
    raft::Time time = raft::kNever - 1;

    static constexpr raft::EventIndex kEndless = ~raft::EventIndex{0};
    [[nodiscard]] bool isByTime() const { return time < raft::kNever - 1; }
    [[nodiscard]] bool isEndless() const { return !isByTime() && events == kEndless; }
    [[nodiscard]] bool includes(const raft::EventRecord& record) const {
        return record.index < events && record.time <= time;
    }
};

/// One simulation from beginning to end.
class Simulation {
public:
    Simulation(const SimulateArguments& arguments, const raft::ClusterConfiguration& configuration, Ending ending)
        : arguments_(arguments)
        , ending_(ending)
        , printsEvents_(arguments.output == Output::text || arguments.output == Output::json)
        , cluster_(configuration)
        , seed_(configuration.seed) {
        if (arguments.check)
            safety_.emplace(cluster_);
        for (const raft::Host& host : cluster_.hosts())
            nameWidth_ = std::max(nameWidth_, cluster_.nameOf(host.id()).size());
    }

    /// Prints and checks the events that the timeline computes from now on. `shared` maps each branch that has to run
    /// to the number of its events that also belong to the wanted branch; all later ones are ignored.
    void follow(raft::Timeline& timeline, std::map<std::string, raft::EventIndex> shared) {
        if (!printsEvents_ && !safety_)
            return;
        timeline.setListener([this, &timeline, shared = std::move(shared)](const Event& event, const Cluster& after) {
            if (timeline.branch() != followed_) {
                followed_ = timeline.branch();
                const auto limit = shared.find(timeline.tree().branchInfo(*followed_).name);
                shared_ = limit == shared.end() ? 0 : limit->second;
            }
            if (event.record.index < shared_ && ending_.includes(event.record))
                note(event.record, after, event);
        });
    }

    /// Takes over the timeline's current state, then runs forward or rewinds to the end of this run. A failed run stays
    /// where it is.
    void continueFrom(const raft::Timeline& timeline, bool hasFailed) {
        cluster_ = timeline.present();
        if (ending_.isEndless() || hasFailed)
            return;
        const raft::EventIndex end = cluster_.eventCount();
        const raft::EventIndex events = ending_.isByTime() ? timeline.history().eventsAt(ending_.time) : ending_.events;
        if (events >= end)
            return run();
        cluster_ = timeline.history().stateAfter(events);
        if (ending_.isByTime())
            cluster_.advanceTo(ending_.time);
    }

    void run() {
        Event event;
        raft::NextStep next = raft::nextFault(cluster_, seed_);
        while (cluster_.eventCount() < ending_.events && raft::timeOfNext(cluster_, next) <= ending_.time &&
               !std::ferror(stdout)) {
            // Record the event in full only to print it: that takes most of the time.
            note(raft::doNext(cluster_, next, printsEvents_ ? &event : nullptr), cluster_, event);
            next = raft::nextFault(cluster_, seed_);
        }
        if (ending_.isByTime() && ending_.time >= cluster_.now() && ending_.time <= raft::timeOfNext(cluster_, next))
            cluster_.advanceTo(ending_.time);
    }

    [[nodiscard]] const Cluster& cluster() const { return cluster_; }

    void printEnd() {
        if (arguments_.output == Output::state)
            print(raft::stateJson(cluster_, safety_ ? std::optional(violations()) : std::nullopt) + "\n");
        if (arguments_.output == Output::text)
            print("\n");
        if (arguments_.output == Output::clients)
            printClients();
        if (arguments_.output != Output::state && arguments_.output != Output::json)
            printSummary();
    }

    /// Finishes the checks that were postponed. Returns true if one of them remains undecided.
    bool conclude() {
        if (safety_)
            safety_->conclude(cluster_);
        return safety_ && safety_->isUnknown();
    }

    /// The violations found, oldest first; empty without --check.
    [[nodiscard]] std::vector<raft::Violation> violations() const {
        if (!safety_)
            return {};
        return {safety_->violations().begin(), safety_->violations().end()};
    }

private:
    void note(const raft::EventRecord& record, const Cluster& after, const Event& event) {
        if (safety_)
            safety_->observe(after, record);
        if (printsEvents_)
            print(event, after);
    }

    static void print(const std::string& text) { std::fwrite(text.data(), 1, text.size(), stdout); }

    void print(const Event& event, const Cluster& after) {
        if (arguments_.output == Output::json)
            return print(raft::eventJson(event, after) + "\n");
        const raft::EventRecord& record = event.record;
        const std::string server = record.server == 0 ? "-" : after.nameOf(record.server);
        printLine(rightAligned(raft::number(record.index), 6) + "  " + rightAligned(seconds(record.time), 12) + "  " +
                  padded(server, nameWidth_) + "  " + raft::explainBriefly(event, after).english());
    }

    /// Prints one line per request: start and end time, client and server, and the outcome.
    void printClients() {
        for (const raft::Request& request : cluster_.requests()) {
            const bool isOpen = request.status == raft::RequestStatus::waiting;
            const std::string client = request.client == 0 ? "-" : cluster_.nameOf(raft::clientParty(request.client));
            printLine(rightAligned(raft::number(request.id), 6) + "  " + rightAligned(seconds(request.submitted), 12) +
                      "  " + rightAligned(isOpen ? "-" : seconds(request.ended), 12) + "  " + padded(client, 4) + "  " +
                      padded(request.command->text(), 14) + "  " + raft::outcome(request, cluster_).english());
        }
        print("\n");
    }

    void printSummary() {
        std::vector<std::uint64_t> terms;
        std::vector<std::uint64_t> commits;
        // There can be several leaders: a deposed one may not know it yet.
        std::string leaders;
        for (const raft::Host& host : cluster_.hosts()) {
            terms.push_back(host.server.state().persistent.currentTerm);
            commits.push_back(host.server.state().commitIndex);
            if (!host.stopped && host.server.state().role == raft::Role::leader)
                leaders += (leaders.empty() ? "" : ", ") + cluster_.nameOf(host.id());
        }
        print("time      " + seconds(cluster_.now()) + "\n");
        print("events    " + raft::number(cluster_.eventCount()) + "\n");
        print("leader    " + (leaders.empty() ? "none" : raft::printable(leaders)) + "\n");
        print("term      " + span(terms) + "\n");
        print("commit    " + span(commits) + "\n");
        print("requests  " + requestsText(cluster_) + "\n");
        print("hash      " + raft::hexadecimal(cluster_.hash()) + "\n");
    }

    const SimulateArguments& arguments_;
    Ending ending_;
    bool printsEvents_;
    Cluster cluster_;
    /// The seed for random faults.
    std::uint64_t seed_;
    std::optional<raft::Safety> safety_;
    std::size_t nameWidth_ = 0;
    /// The branch being computed, and how many of its events also belong to the wanted branch.
    std::optional<raft::BranchId> followed_;
    raft::EventIndex shared_ = 0;
};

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
        for (const raft::Witness* each : {&violation.other, &violation.witness}) {
            if (each->server != 0 && each->event != raft::kNoEvent)
                witnesses +=
                    (witnesses.empty() ? " (" : ", ") + cluster.nameOf(each->server) + " in " + eventText(each->event);
        }
        std::fprintf(stderr, "raftarium: %s: %s: %s\n", eventText(violation.event).c_str(),
                     raft::propertyText(violation.property).title,
                     raft::printable(violation.text.english() + witnesses + (witnesses.empty() ? "" : ")")).c_str());
    }
    if (!violations.empty() && !violations.front().cause.empty())
        printLine("raftarium: " + violations.front().cause.english(), stderr);
}

/// Prints the end of the output and all problems found. Returns the exit status.
int finish(const SimulateArguments& arguments, Simulation& simulation, const raft::RunResult& scenario) {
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
    Simulation simulation(arguments, scenario->cluster, ending);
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
    simulation.continueFrom(timeline, !result.isWhole);
    return finish(arguments, simulation, result);
}

} // namespace

int simulate(const SimulateArguments& arguments) {
    if (!arguments.file.isEmpty())
        return simulateFile(arguments);
    Simulation simulation(arguments, arguments.configuration, endingOf(arguments, {Ending::kEndless, kDefaultRun}));
    simulation.run();
    return finish(arguments, simulation, {});
}

} // namespace raftarium
