// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/Linearizability.h"

#include "raftcore/check/OrderSearch.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <utility>

// Turns a history of requests into operations on single keys, and finds the first answer that cannot be explained.

namespace raft {

namespace {

/// An answered operation, both with and without the information from its answer.
struct Answered {
    Operation known;
    Operation open;
};

/// The history of one key.
struct KeyHistory {
    std::vector<Answered> answered;
    std::vector<Operation> open;
    std::map<std::string, ValueNumber> values;

    ValueNumber numberOf(const std::string& value) {
        return values.try_emplace(value, static_cast<ValueNumber>(values.size() + 1)).first->second;
    }
};

/// What a command does if its result is unknown.
Operation operationOf(const Command& command, KeyHistory& history) {
    Operation operation;
    operation.writes = command.kind != CommandKind::get;
    if (command.kind == CommandKind::set || command.kind == CommandKind::compareAndSet)
        operation.left = history.numberOf(command.value);
    if (command.kind == CommandKind::del)
        operation.finds = Found::present;
    if (command.kind == CommandKind::compareAndSet) {
        operation.finds = Found::value;
        operation.found = history.numberOf(command.expected);
    }
    return operation;
}

/// Adds the information from the answer.
void describeAnswer(const Command& command, const Result& result, KeyHistory& history, Operation& operation) {
    const bool isCompare = command.kind == CommandKind::compareAndSet;
    switch (result.kind) {
    case ResultKind::done:
        if (command.kind == CommandKind::get)
            operation.finds = Found::impossible;
        break;
    case ResultKind::absent:
        operation.finds = command.kind == CommandKind::set ? Found::impossible : Found::value;
        operation.found = kAbsent;
        operation.writes = false;
        break;
    case ResultKind::value:
    case ResultKind::mismatch: {
        const auto wanted = isCompare ? ResultKind::mismatch : ResultKind::value;
        const bool possible = (isCompare && result.value != command.expected) || command.kind == CommandKind::get;
        operation.finds = possible && result.kind == wanted ? Found::value : Found::impossible;
        operation.found = history.numberOf(result.value);
        operation.writes = false;
        break;
    }
    case ResultKind::opened:
    case ResultKind::expired:
        operation.finds = Found::impossible;
        break;
    }
    if (operation.finds == Found::value && operation.found == operation.left)
        operation.writes = false;
}

/// The lines of a log that have the same time may have happened in any order. Our own events have one.
bool hasEventOrder(const Request& request) {
    return request.status == RequestStatus::refused || (!request.isObserved && request.event != kNoEvent);
}

void addRequest(const Request& request, bool byEvents, KeyHistory& history) {
    Operation operation = operationOf(*request.command, history);
    operation.request = request.id;
    operation.submitted = request.submitted;
    operation.answered = request.ended;
    if (byEvents) {
        // Within one event, a client hears an answer before it sends its next request.
        operation.submitted = static_cast<Time>(2 * request.event + 1);
        operation.answered = std::max(operation.submitted, static_cast<Time>(2 * request.endedIn));
    }
    if (request.status == RequestStatus::answered) {
        Answered answered{operation, operation};
        describeAnswer(*request.command, request.result, history, answered.known);
        history.answered.push_back(answered);
    } else {
        history.open.push_back(operation);
    }
}

bool concernsKey(const Command& command) {
    return command.kind != CommandKind::noOp && command.kind != CommandKind::openSession &&
           command.kind != CommandKind::unnamed;
}

/// The answer of a request, as part of a sentence about it.
Text textOf(const Request& request) {
    std::vector<std::string> words{request.command->key, number(request.id), request.command->text()};
    if (request.result.kind == ResultKind::done)
        return {QT_TRANSLATE_NOOP("text", "No order of the requests for %1 explains that request %2, %3, was done"),
                words};
    if (request.result.kind == ResultKind::absent)
        return {
            QT_TRANSLATE_NOOP("text", "No order of the requests for %1 explains that request %2, %3, found no value"),
            words};
    words.push_back(request.result.value);
    return {QT_TRANSLATE_NOOP("text", "No order of the requests for %1 explains that request %2, %3, found %4"), words};
}

/// Checks the history of one key, and finds its first answer that no order explains.
class KeyCheck {
public:
    KeyCheck(const KeyHistory& history, SearchLimit limit)
        : history_(history)
        , limit_(limit)
        , byAnswer_(history.answered) {
        std::stable_sort(byAnswer_.begin(), byAnswer_.end(),
                         [](const Answered& a, const Answered& b) { return a.known.answered < b.known.answered; });
    }

    OrderSearch::Outcome run() { return search(byAnswer_.size(), nullptr); }

    /// Binary search for the first answer that no order explains; more answers never make an order possible. Requires
    /// that the full history has no valid order.
    std::uint64_t firstUnexplained(std::vector<std::uint64_t>& order) {
        std::size_t low = 1;
        std::size_t high = byAnswer_.size();
        while (low < high) {
            const std::size_t middle = low + (high - low) / 2;
            if (search(middle, nullptr) == OrderSearch::Outcome::none)
                high = middle;
            else
                low = middle + 1;
        }
        search(high - 1, &order);
        return byAnswer_[high - 1].known.request;
    }

private:
    /// Searches the history up to answer number `count`, from 1; later answers count as still open.
    OrderSearch::Outcome search(std::size_t count, std::vector<std::uint64_t>* order) const {
        const Time now = count == byAnswer_.size() ? std::numeric_limits<Time>::max()
                         : count == 0              ? 0
                                                   : byAnswer_[count - 1].known.answered;
        std::vector<Operation> answered;
        std::vector<Operation> open;
        for (std::size_t i = 0; i < byAnswer_.size(); ++i)
            (i < count ? answered : open).push_back(i < count ? byAnswer_[i].known : byAnswer_[i].open);
        open.insert(open.end(), history_.open.begin(), history_.open.end());
        std::erase_if(open, [now](const Operation& operation) { return operation.submitted > now; });
        for (auto* operations : {&answered, &open}) {
            std::stable_sort(operations->begin(), operations->end(),
                             [](const Operation& a, const Operation& b) { return a.submitted < b.submitted; });
        }
        OrderSearch search(answered, open);
        const auto outcome = search.run(limit_.deadEnds);
        if (order && outcome == OrderSearch::Outcome::found)
            *order = search.order();
        return outcome;
    }

    const KeyHistory& history_;
    SearchLimit limit_;
    std::vector<Answered> byAnswer_;
};

} // namespace

LinearizabilityResult checkLinearizability(const PersistentVector<Request>& requests,
                                           const std::vector<Command>& earlier, SearchLimit limit) {
    std::map<std::string, KeyHistory> histories;
    for (const Command& command : earlier) {
        if (concernsKey(command))
            histories[command.key].open.push_back(operationOf(command, histories[command.key]));
    }
    const bool byEvents = std::all_of(requests.begin(), requests.end(), hasEventOrder);
    for (const Request& request : requests) {
        if (concernsKey(*request.command) && request.status != RequestStatus::refused)
            addRequest(request, byEvents, histories[request.command->key]);
    }
    LinearizabilityResult result;
    for (const auto& [key, history] : histories) {
        KeyCheck check(history, limit);
        const auto outcome = check.run();
        if (outcome == OrderSearch::Outcome::none) {
            result.verdict = Verdict::violated;
            result.key = key;
            result.request = check.firstUnexplained(result.order);
            result.text = textOf(requests[static_cast<std::size_t>(result.request - 1)]);
            return result;
        }
        if (outcome == OrderSearch::Outcome::gaveUp && result.verdict == Verdict::linearizable) {
            result.verdict = Verdict::gaveUp;
            result.key = key;
            result.text = {QT_TRANSLATE_NOOP("text", "The requests for %1 have too many possible orders to try"),
                           {key}};
        }
    }
    return result;
}

/// The requests to check. An imported log with clients can begin in the middle of a run: a value that they read but
/// never wrote was there before. Simulated servers that continue from the log have their own store, unrelated to what
/// the external servers answered.
static PersistentVector<Request> judgedRequests(const Cluster& cluster, std::vector<Command>& earlier) {
    PersistentVector<Request> requests = cluster.requests();
    if (std::none_of(requests.begin(), requests.end(), [](const Request& each) { return each.isObserved; }))
        return requests;
    const auto counts = [&cluster](const Request& each) { return cluster.hasGuests() || !each.isObserved; };
    std::set<std::pair<std::string, std::string>> written;
    for (std::size_t i = 0; i < requests.size(); ++i) {
        Request request = requests[i];
        if (counts(request)) {
            written.emplace(request.command->key, request.command->value);
        } else {
            request.status = RequestStatus::refused;
            requests.set(i, request);
        }
    }
    for (const Request& each : requests) {
        if (counts(each) && each.result.kind == ResultKind::value &&
            written.emplace(each.command->key, each.result.value).second)
            earlier.push_back({CommandKind::set, each.command->key, each.result.value, {}});
    }
    return requests;
}

LinearizabilityResult checkLinearizability(const Cluster& cluster, SearchLimit limit) {
    // An entry in several servers' starting logs takes effect once.
    std::map<std::pair<Index, Term>, Command> starting;
    std::set<std::pair<std::string, std::string>> stored;
    for (const StartingServer& server : cluster.configuration().servers) {
        for (std::size_t i = 0; i < server.log.size(); ++i) {
            if (const Command* command = server.log[i].command())
                starting.try_emplace({server.covered() + i + 1, server.log[i].term}, *command);
        }
        if (server.snapshot)
            stored.insert(server.snapshot->keys.begin(), server.snapshot->keys.end());
    }
    std::vector<Command> earlier;
    earlier.reserve(stored.size() + starting.size());
    for (const auto& [key, value] : stored)
        earlier.push_back({CommandKind::set, key, value, {}});
    for (const auto& [place, command] : starting)
        earlier.push_back(command);
    const PersistentVector<Request> requests = judgedRequests(cluster, earlier);
    return checkLinearizability(requests, earlier, limit);
}

} // namespace raft
