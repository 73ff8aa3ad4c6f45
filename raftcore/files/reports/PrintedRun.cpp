// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/reports/PrintedRun.h"

#include "raftcore/explain/Explain.h"
#include "raftcore/files/reports/EventJson.h"
#include "raftcore/files/reports/StateJson.h"
#include "raftcore/history/Faults.h"

#include <algorithm>
#include <cstdio>

namespace raft {

namespace {

void print(const std::string& text) { std::fwrite(text.data(), 1, text.size(), stdout); }

void printLine(const std::string& line) { print(printable(line) + "\n"); }

/// A logical time in seconds with six decimals.
std::string seconds(Time time) {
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
    return *least == *greatest ? number(*least) : number(*least) + " to " + number(*greatest);
}

std::string requestsText(const Cluster& cluster) {
    const auto count = [&all = cluster.requests()](RequestStatus status) {
        return number(std::int64_t{
            std::count_if(all.begin(), all.end(), [status](const Request& each) { return each.status == status; })});
    };
    return count(RequestStatus::answered) + " answered, " + count(RequestStatus::refused) + " refused, " +
           count(RequestStatus::unknown) + " unknown, " + count(RequestStatus::waiting) + " waiting";
}

} // namespace

PrintedRun::PrintedRun(Settings settings, const ClusterConfiguration& configuration, Ending ending)
    : output_(settings.output)
    , checks_(settings.check)
    , ending_(ending)
    , printsEvents_(output_ == Output::text || output_ == Output::json)
    , cluster_(configuration)
    , seed_(configuration.seed) {
    if (settings.check || settings.story)
        safety_.emplace(cluster_);
    if (settings.story)
        narrator_.emplace(cluster_);
    for (const Host& host : cluster_.hosts())
        nameWidth_ = std::max(nameWidth_, cluster_.nameOf(host.id()).size());
}

void PrintedRun::follow(Timeline& timeline, std::map<std::string, EventIndex> shared) {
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

void PrintedRun::continueFrom(const Timeline& timeline, bool hasFailed) {
    cluster_ = timeline.present();
    if (ending_.isEndless() || hasFailed)
        return;
    const EventIndex end = cluster_.eventCount();
    const EventIndex events = ending_.isByTime() ? timeline.history().eventsAt(ending_.time) : ending_.events;
    if (events >= end)
        return run();
    cluster_ = timeline.history().stateAfter(events);
    if (ending_.isByTime())
        cluster_.advanceTo(ending_.time);
}

void PrintedRun::run() {
    Event event;
    NextStep next = nextFault(cluster_, seed_);
    const Extent extent = narrator_ ? Extent::withoutChanges : Extent::full;
    while (cluster_.eventCount() < ending_.events && timeOfNext(cluster_, next) <= ending_.time &&
           !std::ferror(stdout)) {
        // Record the event in full only to print it: that takes most of the time.
        note(doNext(cluster_, next, printsEvents_ ? &event : nullptr, extent), cluster_, event);
        next = nextFault(cluster_, seed_);
    }
    if (ending_.isByTime() && ending_.time >= cluster_.now() && ending_.time <= timeOfNext(cluster_, next))
        cluster_.advanceTo(ending_.time);
}

void PrintedRun::printEnd() {
    if (narrator_ && safety_) {
        narrator_->finish(cluster_, *safety_, steps_);
        return printSteps();
    }
    if (output_ == Output::state)
        print(stateJson(cluster_, safety_ ? std::optional(violations()) : std::nullopt) + "\n");
    if (output_ == Output::text)
        print("\n");
    if (output_ == Output::clients)
        printClients();
    if (output_ != Output::state && output_ != Output::json)
        printSummary();
}

bool PrintedRun::conclude() {
    if (safety_)
        safety_->conclude(cluster_);
    return checks_ && safety_ && safety_->isUnknown();
}

std::vector<Violation> PrintedRun::violations() const {
    if (!checks_ || !safety_)
        return {};
    return {safety_->violations().begin(), safety_->violations().end()};
}

void PrintedRun::note(const EventRecord& record, const Cluster& after, const Event& event) {
    if (safety_)
        safety_->observe(after, record);
    if (narrator_ && safety_) {
        narrator_->observe(event, after, *safety_, steps_);
        printSteps();
    } else if (printsEvents_) {
        printEvent(event, after);
    }
}

void PrintedRun::printSteps() {
    for (const StoryStep& step : steps_) {
        if (output_ == Output::json)
            print(storyStepJson(step) + "\n");
        else
            printLine(rightAligned(number(step.event), 6) + "  " + rightAligned(seconds(step.time), 12) + "  " +
                      step.text.english());
    }
    steps_.clear();
}

void PrintedRun::printEvent(const Event& event, const Cluster& after) {
    if (output_ == Output::json)
        return print(eventJson(event, after) + "\n");
    const EventRecord& record = event.record;
    const std::string server = record.server == 0 ? "-" : after.nameOf(record.server);
    printLine(rightAligned(number(record.index), 6) + "  " + rightAligned(seconds(record.time), 12) + "  " +
              padded(server, nameWidth_) + "  " + explainBriefly(event, after).english());
}

void PrintedRun::printClients() {
    for (const Request& request : cluster_.requests()) {
        const bool isOpen = request.status == RequestStatus::waiting;
        const std::string client = request.client == 0 ? "-" : cluster_.nameOf(clientParty(request.client));
        printLine(rightAligned(number(request.id), 6) + "  " + rightAligned(seconds(request.submitted), 12) + "  " +
                  rightAligned(isOpen ? "-" : seconds(request.ended), 12) + "  " + padded(client, 4) + "  " +
                  padded(request.command->text(), 14) + "  " + outcome(request, cluster_).english());
    }
    print("\n");
}

void PrintedRun::printSummary() {
    std::vector<std::uint64_t> terms;
    std::vector<std::uint64_t> commits;
    // There can be several leaders: a deposed one may not know it yet.
    std::string leaders;
    for (const Host& host : cluster_.hosts()) {
        terms.push_back(host.server.state().persistent.currentTerm);
        commits.push_back(host.server.state().commitIndex);
        if (!host.stopped && host.server.state().role == Role::leader)
            leaders += (leaders.empty() ? "" : ", ") + cluster_.nameOf(host.id());
    }
    print("time      " + seconds(cluster_.now()) + "\n");
    print("events    " + number(cluster_.eventCount()) + "\n");
    print("leader    " + (leaders.empty() ? "none" : printable(leaders)) + "\n");
    print("term      " + span(terms) + "\n");
    print("commit    " + span(commits) + "\n");
    print("requests  " + requestsText(cluster_) + "\n");
    print("hash      " + hexadecimal(cluster_.hash()) + "\n");
}

} // namespace raft
