// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/RunFacts.h"

#include "raftcore/explain/Majorities.h"
#include "raftcore/explain/Reach.h"
#include "raftcore/history/Condition.h"
#include "raftcore/lesson/RulesKept.h"
#include "raftcore/simulation/ServerVariables.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/simulation/actions/SettingActions.h"
#include "raftcore/values/Letters.h"

#include "raftcore/lesson/MessageSelection.h"
#include <algorithm>
#include <map>

// The fields of a server, and a table of the names of the run. A new name is one entry in one of them.

namespace raft {

namespace {

using Values = std::vector<LessonValue>;

LessonValue whole(std::uint64_t value) { return LessonValue(static_cast<std::int64_t>(value)); }
LessonValue wholeOrNull(std::uint64_t value) { return value == 0 ? LessonValue() : whole(value); }

LessonValue listValue(const auto& numbers) {
    std::vector<std::int64_t> list;
    list.reserve(numbers.size());
    for (const auto each : numbers)
        list.push_back(static_cast<std::int64_t>(each));
    return LessonValue(std::move(list));
}

/// The first value, if it is a positive number.
std::optional<std::uint64_t> countIn(const Values& values) {
    const auto* first = values.empty() ? nullptr : std::get_if<std::int64_t>(&values.front());
    return first == nullptr || *first < 1 ? std::nullopt : std::optional(static_cast<std::uint64_t>(*first));
}

/// S1.log[2]: the term there, or null.
LessonValue termAt(const Log& log, Index index) { return log.has(index) ? whole(log.termAt(index)) : LessonValue(); }

/// Whether a majority of its voters is running, can be reached, and has no log that is more up to date (§5.4.1).
bool couldWin(const Cluster& cluster, const Host& candidate) {
    ServerSet votes;
    for (const ServerId voter : explaining::reachOf(cluster, candidate.id(), MessageKind::requestVote)) {
        if (!explaining::isBehind(candidate.server.state().persistent.log, cluster.server(voter).persistent.log))
            votes.insert(voter);
    }
    const Configuration& members = candidate.server.state().configuration;
    const bool isVoter = members.voters.contains(candidate.id()) || members.outgoing.contains(candidate.id());
    return candidate.isActive() && isVoter && members.isMajority(votes);
}

/// A field that has one value.
Expected<LessonValue> plainField(const Cluster& cluster, const Host& host, const ServerState& state,
                                 const std::string& name, bool isLast) {
    const Log& log = state.persistent.log;
    // Collects the names on the way, for the error.
    std::string names;
    const auto is = [&](const char* known) {
        names += std::string(known) + ", ";
        return isLast && name == known;
    };
    const auto valueOf = [&state](const ServerVariable& variable) {
        return variable.isServer ? wholeOrNull(variable.read(state)) : whole(variable.read(state));
    };
    if (is("term"))
        return whole(state.persistent.currentTerm);
    for (const ServerVariable& each : kPersistentVariables) {
        if (is(fieldName(each.field)))
            return valueOf(each);
    }
    if (is("role"))
        return LessonValue(std::string(roleName(state.role)));
    if (is("stopped"))
        return LessonValue(host.stopped);
    for (const ServerVariable& each : kVolatileVariables) {
        if (is(fieldName(each.field)))
            return valueOf(each);
    }
    if (is("log"))
        return listValue(heldTerms(log));
    if (is("last"))
        return whole(log.lastIndex());
    if (is("entries"))
        return whole(log.lastIndex() - log.baseIndex());
    if (is("voters"))
        return listValue(state.configuration.voters);
    if (is("couldWin"))
        return LessonValue(couldWin(cluster, host));
    if (is("lastAnswer")) {
        const auto answer = lastAnswer(cluster, host.id());
        return answer ? LessonValue(*answer) : LessonValue();
    }
    return failure({}, {QT_TRANSLATE_NOOP("text", "a server has no “%1”"), {printable(name)}},
                   {QT_TRANSLATE_NOOP("text", "allowed: %1log[N], keys.NAME, nextIndex[N], matchIndex[N]"), {names}});
}

} // namespace

Expected<LessonValue> serverField(const Cluster& cluster, const ServerState& state, const std::vector<PathPart>& path,
                                  std::size_t at) {
    const Host& host = *cluster.findHost(state.id);
    const std::string name = at < path.size() ? path[at].name : std::string();
    if (name == "keys" && at + 2 == path.size() && path[at + 1].kind == PathPart::Kind::name) {
        const std::string* value = host.store.find(path[at + 1].name);
        return value != nullptr ? LessonValue(*value) : LessonValue();
    }
    if (at + 2 == path.size() && path[at + 1].kind == PathPart::Kind::place) {
        const auto place = countIn(path[at + 1].values);
        if (place && name == "log")
            return termAt(state.persistent.log, *place);
        // Null if the server does not lead.
        const Progress* peer = place ? state.progressOf(static_cast<ServerId>(*place)) : nullptr;
        for (const LeaderVariable& each : kLeaderVariables) {
            if (place && name == fieldName(each.field))
                return peer == nullptr ? LessonValue() : whole(peer->*each.member);
        }
    }
    return plainField(cluster, host, state, name, at + 1 == path.size());
}

LessonValue firstLostIndex(const Log& old, const Log& log) {
    for (Index index = old.baseIndex() + 1; index <= old.lastIndex(); ++index) {
        if (termAt(log, index) != termAt(old, index))
            return whole(index);
    }
    return {};
}

/// The names of the run. A function gets the values in its brackets.
struct Facts {
    const RunFacts& run;
    const Values& values;

    using Result = Expected<LessonValue>;

    [[nodiscard]] const BranchHistory& history() const { return run.timeline_.history(); }
    [[nodiscard]] EventIndex begin() const { return run.then_.eventCount(); }
    [[nodiscard]] EventIndex end() const { return run.now_.eventCount(); }

    [[nodiscard]] static std::unexpected<Error> needs(const char* what) {
        return failure({}, QT_TRANSLATE_NOOP("text", "the function takes other arguments"),
                       {QT_TRANSLATE_NOOP("text", "allowed: %1"), {what}});
    }

    // ---- Now.
    [[nodiscard]] Result leader() const { return wholeOrNull(run.now_.leader()); }
    [[nodiscard]] Result leaders() const { return whole(leadersIn(run.now_)); }
    [[nodiscard]] Result committed() const { return whole(run.now_.committed().lastIndex()); }

    /// How many servers are stopped or paused.
    [[nodiscard]] Result down() const {
        const auto& hosts = run.now_.hosts();
        return whole(static_cast<std::uint64_t>(
            std::count_if(hosts.begin(), hosts.end(), [](const Host& each) { return !each.isActive(); })));
    }
    /// Whether clients send requests automatically.
    [[nodiscard]] Result load() const { return LessonValue(run.now_.load().isOn()); }
    /// A running server that can send entries to a majority, itself included, and get the answers; null if none can.
    [[nodiscard]] Result majority() const {
        for (const Host& host : run.now_.hosts()) {
            if (host.isActive() && host.server.state().configuration.isMajority(reachedFrom(host.id())))
                return whole(host.id());
        }
        return LessonValue();
    }
    [[nodiscard]] ServerSet reachedFrom(ServerId from) const {
        const Network& network = run.now_.network();
        const auto passes = [&network](MessageKind kind, ServerId sender, ServerId receiver) {
            return !network.isCut(sender, receiver) && !network.isBlocked(kind, sender, receiver);
        };
        ServerSet reached;
        for (const Host& host : run.now_.hosts()) {
            const ServerId to = host.id();
            if (to == from || (host.isActive() && passes(MessageKind::appendEntries, from, to) &&
                               passes(MessageKind::appendEntriesReply, to, from)))
                reached.insert(to);
        }
        return reached;
    }

    // ---- Since the earlier moment.
    /// The time since the last action, in ms.
    [[nodiscard]] Result sinceAction() const {
        Time since = run.then_.now();
        for (const PlacedAction& each : actions())
            since = each.time;
        return LessonValue((run.now_.now() - since) / 1'000);
    }
    [[nodiscard]] std::vector<PlacedAction> actions() const {
        const auto& all = history().actions();
        return {firstActionFrom(all, begin()), firstActionFrom(all, end())};
    }
    /// How often the user made up a message, made a disk lose its writes, changed which rules the servers leave out, or
    /// changed the rates of random faults.
    [[nodiscard]] Result tampered() const {
        const auto taken = actions();
        return whole(static_cast<std::uint64_t>(std::count_if(
            taken.begin(), taken.end(), [](const PlacedAction& each) { return isTampering(each.action); })));
    }
    static bool isTampering(const Action& action) { return isOutsideRaft(action) || action.is<action::SetWeather>(); }
    /// How many leaders were elected.
    [[nodiscard]] Result elected() const {
        std::uint64_t sum = 0;
        for (EventIndex event = begin(); event < end(); ++event)
            sum += (history().record(event).marks & mark::kLeader) != 0 ? 1 : 0;
        return whole(sum);
    }
    static LessonValue nameOf(Property property) { return LessonValue(std::string(propertyText(property).id)); }
    /// The first property of Figure 3 that broke, by its name in files; null if none did.
    [[nodiscard]] Result broken() const {
        for (const Violation& violation : history().safety().violations()) {
            if (violation.event >= begin() && violation.event < end())
                return nameOf(violation.property);
        }
        return LessonValue();
    }
    /// The first property that the same actions break if the rules that were left out at the start of the run are kept.
    [[nodiscard]] Result brokenAnyway() const {
        const auto property = brokenWithRulesKept(run.timeline_, end());
        return property ? nameOf(*property) : LessonValue();
    }
    /// How much time has passed, in ms.
    [[nodiscard]] Result elapsed() const { return LessonValue((run.now_.now() - run.then_.now()) / 1'000); }
    /// The time since the last commit, in ms.
    [[nodiscard]] Result sinceCommit() const {
        const auto last = history().previous(end(), EventFilter{mark::kCommit});
        const Time since = last && *last >= begin() ? history().record(*last).time : run.then_.now();
        return LessonValue((run.now_.now() - since) / 1'000);
    }

    // ---- Functions.
    [[nodiscard]] Expected<std::vector<const Message*>> selected() const {
        const auto* text = values.size() == 1 ? std::get_if<std::string>(&values[0]) : nullptr;
        if (text == nullptr)
            return needs("\"AppendEntries 1>2 term=3\"");
        const auto selection = messageSelectionOf(*text);
        if (!selection)
            return std::unexpected(selection.error());
        if (!run.delivered_) {
            run.delivered_.emplace();
            TimelineCursor cursor(run.timeline_);
            for (EventIndex event = begin(); event < end(); ++event) {
                const Event replayed = cursor.event(run.timeline_.branch(), event, Extent::withoutChanges);
                if (replayed.record.kind == EventKind::deliver && replayed.message)
                    run.delivered_->push_back(*replayed.message);
            }
        }
        std::vector<const Message*> found;
        for (const InFlight& each : *run.delivered_) {
            if (selection->fits(*each.message))
                found.push_back(&*each.message);
        }
        return found;
    }
    /// count("Type from>to field=value"): how many such messages were delivered.
    [[nodiscard]] Result count() const {
        return selected().transform([](const auto& found) { return whole(found.size()); });
    }
    /// sender(…): the one server that sent all of them.
    [[nodiscard]] Result sender() const {
        const auto found = selected();
        if (!found)
            return std::unexpected(found.error());
        for (const Message* each : *found) {
            if (each->from != found->front()->from)
                return failure({}, QT_TRANSLATE_NOOP("text", "several servers sent such messages"));
        }
        return found->empty() ? LessonValue() : whole(found->front()->from);
    }
    /// cut(4): the first index whose entry S4 has lost.
    [[nodiscard]] Result cut() const {
        const Host* before = run.then_.findHost(static_cast<ServerId>(countIn(values).value_or(0)));
        if (before == nullptr)
            return needs("a server's number");
        return firstLostIndex(before->server.state().persistent.log, run.now_.server(before->id()).persistent.log);
    }
    /// spread(2): the most servers that ever held the first entry that S2 has lost; 0 if it has lost none.
    [[nodiscard]] Result spread() const {
        const auto lost = cut();
        if (!lost)
            return lost;
        if (*lost == LessonValue())
            return whole(0);
        const auto index = static_cast<Index>(std::get<std::int64_t>(*lost));
        const auto server = static_cast<ServerId>(countIn(values).value_or(0));
        const LessonValue term = termAt(run.then_.server(server).persistent.log, index);
        std::ptrdiff_t most = 0;
        TimelineCursor cursor(run.timeline_);
        for (EventIndex event = begin(); event <= end(); ++event) {
            cursor.seek(run.timeline_.branch(), event);
            const auto& hosts = cursor.cluster().hosts();
            most = std::max(most, std::count_if(hosts.begin(), hosts.end(), [&](const Host& each) {
                                return termAt(each.server.state().persistent.log, index) == term;
                            }));
        }
        return LessonValue(std::int64_t{most});
    }
    /// copies(1,"set x 1"): how many entries of S1's log hold the command.
    [[nodiscard]] Result copies() const {
        const Host* host = run.now_.findHost(static_cast<ServerId>(countIn(values).value_or(0)));
        const auto* command = values.size() == 2 ? std::get_if<std::string>(&values[1]) : nullptr;
        if (host == nullptr || command == nullptr)
            return needs("a server's number, and a \"command\"");
        const Log& log = host->server.state().persistent.log;
        std::uint64_t sum = 0;
        for (Index index = log.baseIndex() + 1; index <= log.lastIndex(); ++index) {
            const Command* each = log.at(index).command();
            sum += each != nullptr && each->text() == *command ? 1 : 0;
        }
        return whole(sum);
    }
    /// answered(2): how many reads S2 has answered.
    [[nodiscard]] Result answered() const {
        const auto server = countIn(values);
        if (!server)
            return needs("a server's number");
        const auto answeredBy = [&server](const Cluster& cluster) {
            std::uint64_t sum = 0;
            for (const Request& request : cluster.requests()) {
                if (request.server == *server && request.status == RequestStatus::answered &&
                    (request.read || request.command->kind == CommandKind::get))
                    ++sum;
            }
            return sum;
        };
        return whole(answeredBy(run.now_) - answeredBy(run.then_));
    }
    /// gap(2): the longest time from a crash to the next leader, in ms, after the second change of timing and before
    /// the third.
    [[nodiscard]] Result gap() const {
        const auto wanted = countIn(values);
        if (!wanted)
            return needs("which change of timing");
        std::uint64_t changes = 0;
        Time longest = 0;
        std::optional<Time> since;
        auto action = history().actions().begin();
        for (EventIndex event = 0; event < end(); ++event) {
            const EventRecord record = history().record(event);
            if (action != history().actions().end() && action->event == event) {
                changes += action->action.is<action::SetTiming>() ? 1 : 0;
                if (action->action.is<action::Stop>())
                    since = record.time;
                ++action;
            }
            if (since && (record.marks & mark::kLeader) != 0) {
                longest = changes == *wanted ? std::max(longest, record.time - *since) : longest;
                since.reset();
            }
        }
        return LessonValue(longest / 1'000);
    }
};

RunFacts::RunFacts(const Timeline& timeline, EventIndex since, EventIndex now)
    : timeline_(timeline)
    , then_(timeline.history().stateAfter(since))
    , now_(now == timeline.present().eventCount() ? timeline.present() : timeline.history().stateAfter(now)) {}

Expected<LessonValue> RunFacts::valueOf(const std::vector<PathPart>& path) const {
    using Function = Expected<LessonValue> (Facts::*)() const;
    static const std::vector<std::pair<std::string, Function>> plain{
        {"leader", &Facts::leader},
        {"leaders", &Facts::leaders},
        {"committed", &Facts::committed},
        {"elected", &Facts::elected},
        {"broken", &Facts::broken},
        {"elapsed", &Facts::elapsed},
        {"sinceCommit", &Facts::sinceCommit},
        {"sinceAction", &Facts::sinceAction},
        {"down", &Facts::down},
        {"load", &Facts::load},
        {"majority", &Facts::majority},
        {"brokenAnyway", &Facts::brokenAnyway},
        {"tampered", &Facts::tampered},
    };
    static const std::vector<std::pair<std::string, Function>> functions{
        {"count", &Facts::count},   {"sender", &Facts::sender},     {"cut", &Facts::cut}, {"copies", &Facts::copies},
        {"spread", &Facts::spread}, {"answered", &Facts::answered}, {"gap", &Facts::gap}};
    const bool isEarlier = path.front().name == "was" && path.size() > 1;
    const std::size_t at = isEarlier ? 1 : 0;
    const std::string& name = path[at].name;
    const Cluster& cluster = isEarlier ? then_ : now_;
    if (name.size() > 1 && name[0] == 'S' && name.find_first_not_of("0123456789", 1) == std::string::npos) {
        const ServerId id = leadingNumber(std::string_view(name).substr(1));
        const Host* host = cluster.findHost(id);
        if (host != nullptr)
            return serverField(cluster, host->server.state(), path, at + 1);
        return failure({}, {QT_TRANSLATE_NOOP("text", "there is no server %1"), {printable(name)}},
                       {QT_TRANSLATE_NOOP("text", "allowed: %1"), {"S" + listOf(cluster.servers(), ", S")}});
    }
    const bool isCall = path.size() == 2 && path[1].kind == PathPart::Kind::call;
    std::string names = "S1, was.S1";
    for (const auto& [known, function] : isCall ? functions : plain) {
        if (!isEarlier && known == name && (isCall || path.size() == 1))
            return (Facts{*this, isCall ? path[1].values : Values()}.*function)();
        names += ", " + known;
    }
    return failure({}, {QT_TRANSLATE_NOOP("text", "there is no “%1”"), {printable(name)}},
                   {QT_TRANSLATE_NOOP("text", "allowed: %1"), {names}});
}

} // namespace raft
