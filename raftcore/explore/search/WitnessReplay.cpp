// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/search/WitnessReplay.h"

#include "raftcore/explore/search/Captions.h"
#include "raftcore/history/Conditions.h"
#include "raftcore/simulation/actions/Actions.h"

#include <algorithm>

// Each message is dealt with as soon as it is sent: it is delayed until the step that delivers it, or dropped if none
// does. So the stage shows only the messages that matter.

namespace raft::explore {

namespace {

/// What tells a message from others, without the values of commands, which a run renames.
std::uint64_t shapeOf(Message message) {
    if (auto* append = std::get_if<AppendEntries>(&message.body)) {
        for (Entry& entry : append->entries)
            entry.content = {};
    } else if (auto* install = std::get_if<InstallSnapshot>(&message.body)) {
        install->data = {};
        install->logHash = 0;
    } else if (auto* chunk = std::get_if<InstallSnapshotReply>(&message.body)) {
        chunk->nextOffset = chunk->matchIndex > 0 ? 0 : chunk->nextOffset;
    }
    return message.hash();
}

bool isAlike(const Message& one, const Message& other) {
    return one.from == other.from && one.to == other.to && one.kind() == other.kind() && shapeOf(one) == shapeOf(other);
}

Action changeTo(const Configuration& target, bool isJoint) {
    action::ChangeConfiguration change{{}, {}, isJoint};
    for (const ServerId id : target.voters)
        change.voters.push_back(id);
    for (const ServerId id : target.learners)
        change.learners.push_back(id);
    return change;
}

} // namespace

WitnessReplay::WitnessReplay(const Start& start, Goal goal, Time gap)
    : cluster_(start.cluster)
    , goal_(std::move(goal))
    , gap_(gap)
    , since_{kMainBranch, cluster_.eventCount(), cluster_.now()}
    , leadersTerm_(leadersTerm(cluster_)) {
    witness_.firstEvent = cluster_.eventCount();
    if (std::holds_alternative<goal::Broken>(goal_))
        safety_ = start.safety ? *start.safety : Safety(cluster_);
}

bool WitnessReplay::act(const Action& action) {
    PlacedAction placed{cluster_.eventCount(), cluster_.now(), action};
    Event event;
    const auto record = cluster_.act(action, &event, Extent::withoutChanges);
    if (!record)
        return false;
    witness_.actions.push_back(std::move(placed));
    note(event);
    return true;
}

void WitnessReplay::next() {
    Event event;
    cluster_.step(&event, Extent::withoutChanges);
    note(event);
}

void WitnessReplay::note(const Event& event) {
    reasons_.insert(reasons_.end(), event.reasons.begin(), event.reasons.end());
    if (std::holds_alternative<goal::Broken>(goal_))
        safety_.observe(cluster_, event.record);
    if (narrator_)
        narrator_->observe(event, cluster_, safety_, told_);
    // Other conditions may hold in the middle of a step, where a search does not look.
    const auto* condition = std::get_if<Condition>(&goal_);
    if (condition ? condition->is<condition::Deleted>() : std::holds_alternative<goal::Commits>(goal_))
        isReached_ = isReached_ || holdsNow();
}

static std::optional<Violation> violationOf(const Safety& safety, const goal::Broken& wanted) {
    for (const Violation& each : safety.violations()) {
        if (each.property == wanted.property.value_or(each.property))
            return each;
    }
    return std::nullopt;
}

Formula::Counts WitnessReplay::countsNow(const Formula& formula) const {
    return before_ ? formula.combined(counts_,
                                      formula.countsOf(*before_, cluster_.server(before_->id), step_.message.get()))
                   : counts_;
}

bool WitnessReplay::holdsNow() const {
    if (const Formula* formula = formulaOf(goal_))
        return formula->holds({Formula::situationOf(cluster_).servers, before_ ? &*before_ : nullptr,
                               step_.message.get(), countsNow(*formula)});
    const auto& hosts = cluster_.hosts();
    if (const auto* broken = std::get_if<goal::Broken>(&goal_)) {
        Safety concluded = safety_;
        concluded.conclude(cluster_);
        return violationOf(concluded, *broken).has_value();
    }
    if (const auto* condition = std::get_if<Condition>(&goal_))
        return holds(*condition, cluster_, since_);
    if (const auto* wanted = std::get_if<goal::Logs>(&goal_)) {
        return std::all_of(wanted->logs.begin(), wanted->logs.end(), [this](const goal::PartialLog& each) {
            return fits(each, cluster_.server(each.server).persistent.log);
        });
    }
    if (const auto* wins = std::get_if<goal::Wins>(&goal_)) {
        const ServerState& state = cluster_.server(wins->server);
        const Term term = state.persistent.currentTerm;
        return state.role == Role::leader && (wins->term != 0 ? term == wins->term : term > leadersTerm_);
    }
    const Log& committed = cluster_.committed();
    if (const auto* commits = std::get_if<goal::Commits>(&goal_))
        return commits->index >= committed.baseIndex() && mayHold(committed, commits->index, commits->term, committed);
    const auto& loses = std::get<goal::Loses>(goal_);
    return std::none_of(hosts.begin(), hosts.end(), [&](const Host& host) {
        return (loses.server == 0 || loses.server == host.id()) &&
               mayHold(host.server.state().persistent.log, loses.index, loses.term, committed);
    });
}

/// The time of each step, and of one more.
std::vector<Time> WitnessReplay::timesOf(const Plan& plan) const {
    Time silence = kNever;
    for (const Host& host : cluster_.hosts())
        silence = std::min(silence, host.clock.lasting(cluster_.timing().electionTimeout.low));
    std::vector<Time> times;
    Time time = cluster_.now();
    for (const Step& step : plan)
        times.push_back(time += gap_ + (step.kind == StepKind::silence ? silence : 0));
    times.push_back(time + gap_);
    return times;
}

/// The message with the number that the plan has for its read.
Message WitnessReplay::asPlanned(Message message) const {
    auto* request = std::get_if<ReadIndex>(&message.body);
    auto* answer = std::get_if<ReadIndexReply>(&message.body);
    std::uint64_t* read = request ? &request->read : answer ? &answer->read : nullptr;
    for (const auto& [real, planned] : reads_) {
        if (read && *read == real)
            *read = planned;
    }
    return message;
}

/// Gives a message to the first step from `from` on that waits for one like it; false if there is none.
bool WitnessReplay::assign(std::uint64_t message, std::size_t from) {
    const Message content = asPlanned(*cluster_.findMessage(message)->message);
    for (std::size_t step = from; step < plan_.size(); ++step) {
        if (deliveries_[step] != 0 || !plan_[step].message || !isAlike(*plan_[step].message, content))
            continue;
        deliveries_[step] = message;
        if (plan_[step].isDuplicated)
            act(action::Duplicate{{message, {}}});
        const Time due = std::max(cluster_.findMessage(message)->due, cluster_.now());
        if (due < times_[step])
            act(action::Delay{{message, {}}, times_[step] - due});
        return true;
    }
    return false;
}

/// Deals with the messages that were sent since the last call; the steps from `from` on are still to come.
void WitnessReplay::dispatch(std::size_t from) {
    const auto* condition = std::get_if<Condition>(&goal_);
    const auto* awaited = condition ? condition->as<condition::Before>() : nullptr;
    for (;;) {
        const InFlight* oldest = nullptr;
        for (const InFlight& flight : cluster_.inFlight()) {
            if (flight.id > dispatched_ && (!oldest || flight.id < oldest->id))
                oldest = &flight;
        }
        if (!oldest)
            return;
        const InFlight flight = *oldest;
        dispatched_ = flight.id;
        if (cluster_.lossOf(flight) != LossReason::none || assign(flight.id, from))
            continue;
        if (awaited && awaited->choice.fits(flight.id, *flight.message))
            act(action::Delay{{flight.id, {}},
                              std::max<Time>(0, times_.back() - std::max(flight.due, cluster_.now()))});
        else if (from < plan_.size() || awaited || (condition && condition->is<condition::Quiet>()))
            act(action::Drop{{flight.id, {}}});
    }
}

/// Takes the events up to `time`, but not the delivery of the step itself.
void WitnessReplay::runUntil(Time time, std::size_t step) {
    while (cluster_.nextEventTime() <= time) {
        const InFlight* message = cluster_.nextMessage();
        if (step < plan_.size() && message && message->id == deliveries_[step])
            return;
        next();
        dispatch(step);
    }
    cluster_.advanceTo(time);
}

bool WitnessReplay::take(std::size_t step) {
    const Step& own = plan_[step];
    const bool isLatest = cluster_.leader() == own.server;
    switch (own.kind) {
    case StepKind::delivery: {
        const InFlight* due = cluster_.nextDelivery();
        if (!due || due->id != deliveries_[step] || due->due > times_[step])
            return deliveries_[step] != 0 && act(action::Deliver{{deliveries_[step], {}}});
        next();
        return true;
    }
    case StepKind::timeout:
        return act(action::Timeout{own.server});
    case StepKind::heartbeat:
        return act(action::Heartbeat{own.server});
    case StepKind::command:
        return act(action::Submit{*own.command, own.server});
    case StepKind::read:
        if (!act(action::Read{own.command->key, own.server, own.mode}))
            return false;
        reads_.emplace_back(cluster_.requests().back().id, own.read);
        return true;
    case StepKind::change:
        return isLatest && act(changeTo(*own.configuration, own.isJoint));
    case StepKind::leaveJoint:
        return isLatest && act(action::LeaveJoint{});
    case StepKind::snapshot:
        return act(action::TakeSnapshot{own.server});
    case StepKind::transfer:
        return isLatest && act(action::Transfer{own.target});
    case StepKind::crash:
        return act(action::Stop{own.server, own.lostEntries}) && act(action::Restart{own.server});
    case StepKind::silence:
        break;
    }
    return true;
}

/// What is due at the microsecond of a step belongs to it.
void WitnessReplay::settle(std::size_t step) {
    dispatch(step);
    runUntil(cluster_.now(), step);
    isReached_ = isReached_ || holdsNow();
}

bool WitnessReplay::execute(const Plan& plan) {
    plan_ = plan;
    narrator_.emplace(cluster_);
    times_ = timesOf(plan);
    deliveries_.assign(plan.size(), 0);
    if (!isReached_)
        settle(0);
    if (!witness_.repairs.empty() || plan.empty())
        witness_.captions.push_back({cluster_.eventCount(), cluster_.now(), captionOf(witness_.repairs, cluster_)});
    for (std::size_t step = 0; step < plan.size(); ++step) {
        if (isReached_)
            return false;
        reasons_.clear();
        told_.clear();
        if (const Formula* formula = formulaOf(goal_)) {
            counts_ = countsNow(*formula);
            step_ = plan[step];
            before_ = step_.server == 0 ? std::nullopt : std::optional(cluster_.server(step_.server));
        }
        runUntil(times_[step], step);
        if (!take(step))
            return false;
        settle(step + 1);
        // Two captions cannot share a moment, and a silence may have no event.
        if (!witness_.captions.empty() && witness_.captions.back().events == cluster_.eventCount())
            act(action::SetWeather{});
        witness_.captions.push_back(
            {cluster_.eventCount(), cluster_.now(), captionOf(plan[step], reasons_, told_, cluster_)});
    }
    witness_.steps = plan.size();
    return true;
}

bool WitnessReplay::wait() {
    constexpr EventIndex kMostEvents = 1'000'000;
    const auto* elapsed = std::get<Condition>(goal_).as<condition::Elapsed>();
    const Time end = elapsed ? since_.time + elapsed->time : kNever;
    // The run must be the same in a timeline, which would add random faults.
    if (!cluster_.weather().isCalm())
        change(action::SetWeather{}, action::SetWeather{cluster_.weather()});
    while (!holdsNow() && cluster_.nextEventTime() < end && cluster_.eventCount() - since_.events < kMostEvents)
        next();
    if (elapsed && cluster_.nextEventTime() >= end)
        cluster_.advanceTo(std::max(end, cluster_.now()));
    witness_.captions.push_back({cluster_.eventCount(), cluster_.now(), captionOf(Repairs(), cluster_)});
    return isReached_ = holdsNow();
}

Witness WitnessReplay::finish() {
    if (const auto* broken = std::get_if<goal::Broken>(&goal_)) {
        safety_.conclude(cluster_);
        witness_.violation = violationOf(safety_, *broken);
    }
    // Random faults come last, for the same reason that they stopped first.
    for (auto action = restoring_.rbegin(); action != restoring_.rend(); ++action)
        act(*action);
    return std::move(witness_);
}

} // namespace raft::explore
