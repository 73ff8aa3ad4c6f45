// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/search/Confirmation.h"

#include "raftcore/explain/Reach.h"
#include "raftcore/explore/model/FormulaReading.h"
#include "raftcore/history/Conditions.h"

// Nothing that the model finds is shown unless a Cluster has done it too.

namespace raft::explore {

namespace {

/// Each move of a state must have a number of 16 bits, and a message can arrive in six manners.
constexpr std::size_t kMostInFlight = 5'000;

Repairs repairsFor(const Plan& plan, const Cluster& cluster) {
    ServerSet acting;
    Repairs needed;
    for (const Step& step : plan) {
        acting.insert(step.server);
        if (const Message* message = step.message.get(); message && !message->isClients())
            needed.healsLinks =
                needed.healsLinks || !explaining::passes(cluster, message->kind(), message->from, message->to);
    }
    const Repairs all = allRepairs(cluster);
    return {all.restarted.intersection(acting), all.resumed.intersection(acting), all.cleared.intersection(acting),
            all.healsLinks && needed.healsLinks};
}

/// The same steps with the commands x=1, x=2 and so on.
Plan withPlainValues(Plan plan) {
    std::uint64_t count = 0;
    for (Step& step : plan) {
        if (step.kind == StepKind::command)
            step.command.own().value = number(++count);
    }
    return plan;
}

} // namespace

Expected<World> worldOf(const Start& start, const Goal& goal, const Limits& limits, const Reductions& reductions) {
    for (const ServerId id : serversOf(goal)) {
        if (!start.cluster.findHost(id)) {
            return failure("server", {QT_TRANSLATE_NOOP("text", "there is no server %1"), {number(id)}},
                           {QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(start.cluster.servers())}});
        }
    }
    const auto* condition = std::get_if<Condition>(&goal);
    if (const auto* before = condition ? condition->as<condition::Before>() : nullptr) {
        if (auto seen = checkSearchedKind(before->choice.message.value_or(MessageKind())); !seen)
            return std::unexpected(seen.error());
    }
    if (start.cluster.inFlight().size() > kMostInFlight) {
        return failure({}, QT_TRANSLATE_NOOP("text", "too many messages are in flight for a search"),
                       {QT_TRANSLATE_NOOP("text", "allowed: 0 to %1"), {number(kMostInFlight)}});
    }
    WitnessReplay replay(start, goal);
    if (auto prepared = replay.prepare(limits.repairs ? allRepairs(start.cluster) : Repairs()); !prepared)
        return std::unexpected(prepared.error());
    return World(replay.cluster(), goal, limits, reductions);
}

std::optional<Witness> confirm(const Start& start, const World& world, const Plan& plan, bool needsGoal) {
    const Repairs all = world.limits.repairs ? allRepairs(start.cluster) : Repairs();
    std::vector<Repairs> repairs{world.limits.repairs ? repairsFor(plan, start.cluster) : all};
    if (repairs.front() != all)
        repairs.push_back(all);
    // The values matter where bytes are limited. And where leases and time limits run out, the steps must follow each
    // other so soon that time stands as still as it does in the model.
    for (const Repairs& mended : repairs) {
        for (const Plan& steps : {withPlainValues(plan), plan}) {
            for (const Time gap : {kStepTime, Time{2'000}, Time{100}, Time{1}}) {
                WitnessReplay replay(start, world.goal, gap);
                if (replay.prepare(mended) && replay.execute(steps) && (replay.isReached() || !needsGoal))
                    return replay.finish();
            }
        }
    }
    return std::nullopt;
}

} // namespace raft::explore
