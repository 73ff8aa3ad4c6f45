// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/live/trials/TrialRunner.h"

#include "raftcore/values/Letters.h"
#include <algorithm>

// Says why a cluster that works gets nowhere.

namespace raft {

void TrialRunner::stall(const ServerSet& group, const std::optional<Command>& command) {
    if (failure_ || (!isFlooded() && !goesOn()))
        return;
    Stall why = whyStalled(group, command);
    EventIndex event = now().eventCount() - 1;
    const auto most = std::max_element(refusals_.begin(), refusals_.end(),
                                       [](const auto& a, const auto& b) { return a.second.count < b.second.count; });
    if (most != refusals_.end() && most->second.count > 2 && !most->second.fields.empty()) {
        std::vector<std::string> fields;
        for (std::string_view rest = most->second.fields.text(); !rest.empty();)
            fields.emplace_back(takeUntil(rest, '\n'));
        why.text.next.push_back(
            {QT_TRANSLATE_NOOP("text", "%1 keeps answering: %2."), {now().nameOf(most->first), listOf(fields)}});
        event = most->second.event;
        why.suspect = most->first;
    }
    // A lab reports a call that has not returned after some seconds, and that says more.
    if (traits().isLab && judges_)
        pass(kRecovery);
    if (!failure_)
        failure_ = Failure{why.rule,
                           {},
                           why.text.in(setting_.say),
                           event,
                           kNoEvent,
                           true,
                           "stall",
                           FailureCost::progress,
                           setting_.say(QT_TRANSLATE_NOOP("text", "It did in this run, although a majority worked.")),
                           why.suspect};
}

Text TrialRunner::effortWithoutProgress(const ServerSet& group) const {
    if (now().inFlight().size() > kMostInFlight)
        return {QT_TRANSLATE_NOOP("text", "The messages multiply: more than %1 are in flight at once."),
                {number(kMostInFlight)}};
    if (stuck_ != 0) {
        return {QT_TRANSLATE_NOOP("text", "%1 has refused prevLogIndex %2 more than %3 times in a row."),
                {now().nameOf(stuck_), number(refusals_.find(stuck_)->second.prevLogIndex), number(kMostRefusals)}};
    }
    if (group.size() < now().hosts().size()) {
        Text text{QT_TRANSLATE_NOOP("text", "%1 of %2 servers work and can reach each other."),
                  {number(group.size()), number(now().hosts().size())}};
        if (now().configuration().surroundings.unreachableDelay > 0 && traits().isLab)
            text.next.emplace_back(QT_TRANSLATE_NOOP(
                "text", "Calls to the others take seconds to fail, as in the course, so nothing may wait for them."));
        return text;
    }
    if (isFlooded())
        return {QT_TRANSLATE_NOOP("text", "All servers and links have worked for %1 events."),
                {number(setting_.mostEvents)}};
    return {QT_TRANSLATE_NOOP("text", "All servers and links have worked for %1 s."), {number(kRecovery / 1'000'000)}};
}

/// Finds the first stage at which the last command got stuck.
TrialRunner::Stall TrialRunner::whyStalled(const ServerSet& group, const std::optional<Command>& command) const {
    const ServerId leader = leaderOf(group);
    const auto blame = [&](Rule rule, const char* what, ServerId server = 0) {
        Text text = effortWithoutProgress(group);
        text.next.push_back({what, {server == 0 ? std::string() : now().nameOf(server), now().nameOf(leader)}});
        return Stall{rule, std::move(text), server};
    };
    const auto lacks = [&](const auto& has) {
        const auto found = std::find_if(now().hosts().begin(), now().hosts().end(), [&](const Host& host) {
            return group.contains(host.id()) && !has(host.server.state());
        });
        return found == now().hosts().end() ? 0 : found->id();
    };
    if (lacks([](const ServerState& each) { return each.persistent.currentTerm == 0; }) == 0)
        return blame(Rule::followers2, QT_TRANSLATE_NOOP("text", "No server has started an election."));
    if (now().inFlight().size() > kMostInFlight)
        return {leader == 0 ? Rule::candidates1 : Rule::leaders3, effortWithoutProgress(group)};
    if (!hadLeader_ && traits().isLab && !refusals_.empty())
        return blame(Rule::candidates2,
                     QT_TRANSLATE_NOOP("text", "AppendEntries are sent, but no GetState says that its server leads."));
    if (leader != 0 && !command)
        return blame(Rule::allServers2, QT_TRANSLATE_NOOP("text", "%1 is not in the term of the leader %2."),
                     lacks([&](const ServerState& each) {
                         return each.persistent.currentTerm == now().server(leader).persistent.currentTerm;
                     }));
    if (leader == 0)
        return blame(Rule::candidates2, QT_TRANSLATE_NOOP("text", "No server leads."));
    const ServerId behind = lacks([&](const ServerState& each) { return hasApplied(each.id, *command); });
    const char* const unapplied = QT_TRANSLATE_NOOP("text", "%1 has not applied the command that %2 was given.");
    if (!knows(part::kLog))
        return blame(Rule::allServers1, unapplied, behind);
    const Index index = indexOf(*command, now().server(leader).persistent.log);
    if (index == 0)
        return blame(Rule::leaders2, QT_TRANSLATE_NOOP("text", "The leader %1 does not have the command in its log."),
                     leader);
    if (const ServerId id = lacks([&](const ServerState& each) { return indexOf(*command, each.persistent.log); }))
        return blame(Rule::leaders3, QT_TRANSLATE_NOOP("text", "%1 has not got the entries of its leader %2."), id);

    if (!knows(part::kCommitIndex))
        return blame(Rule::allServers1, unapplied, behind);
    if (now().server(leader).commitIndex < index)
        return blame(Rule::leaders4,
                     QT_TRANSLATE_NOOP("text", "%1 leads, and has not committed what a majority holds."), leader);
    if (const ServerId id = lacks([index](const ServerState& each) { return each.commitIndex >= index; }))
        return blame(Rule::appendEntriesReceiver5,
                     QT_TRANSLATE_NOOP("text", "%1 has not learned what its leader %2 has committed."), id);
    return blame(Rule::allServers1, QT_TRANSLATE_NOOP("text", "%1 has not applied what it knows to be committed."),
                 behind);
}

} // namespace raft
