// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/history/Origin.h"

#include <algorithm>

// Searches back from keyframe to keyframe for an interval in which the value changed, and replays only that interval.

namespace raft {

namespace {

/// A number that changes when the value does.
std::uint64_t fingerprintOf(const Cluster& cluster, const Variable& variable) {
    const Host* host = cluster.findHost(variable.server);
    if (!host)
        return 0;
    const ServerState& state = host->server.state();
    const Log& log = state.persistent.log;
    const Progress* peer = state.progressOf(variable.peer);
    switch (variable.field) {
    case Field::currentTerm:
        return state.persistent.currentTerm;
    case Field::votedFor:
        return hashOf(std::array<std::uint64_t, 2>{state.persistent.currentTerm, state.persistent.votedFor});
    case Field::role:
        return static_cast<std::uint64_t>(state.role) + (host->stopped ? 16U : 0U) + (host->paused ? 32U : 0U);
    case Field::leader:
        return state.leader;
    case Field::log:
        if (variable.index == 0)
            return log.hash();
        // An entry that a snapshot has replaced counts as still there.
        return log.has(variable.index) ? log.at(variable.index).hash(variable.index)
                                       : std::uint64_t{variable.index <= log.baseIndex()};
    case Field::commitIndex:
        return state.commitIndex;
    case Field::lastApplied:
        return state.lastApplied;
    case Field::nextIndex:
        return peer ? peer->nextIndex : 0;
    case Field::matchIndex:
        return peer ? peer->matchIndex + 1 : 0;
    case Field::key: {
        const std::string* value = host->store.find(variable.key);
        return value ? hashOf(*value) : 0;
    }
    case Field::configuration:
        return hashOf(state.configuration);
    case Field::snapshot:
        return state.persistent.snapshotIndex();
    case Field::votes:
        return hashOf(std::array<std::uint64_t, 2>{state.votesGranted.hash(), state.votesDenied.hash()});
    default:
        return host->hash();
    }
}

/// Searches one branch for the last event that changed a value.
class Search {
public:
    Search(const Timeline& timeline, const Variable& variable) : timeline_(timeline), variable_(variable) {}

    std::optional<EventIndex> run() {
        Cluster after = timeline_.present();
        while (after.eventCount() > 0) {
            const EventIndex end = after.eventCount();
            const EventIndex begin = (end - 1) / BranchHistory::kKeyframeEvery * BranchHistory::kKeyframeEvery;
            Cluster before = timeline_.history().stateAfter(begin);
            if (!isSurelySame(before, after)) {
                if (const auto found = lastChange(begin, end))
                    return found;
            }
            after = std::move(before);
        }
        return std::nullopt;
    }

private:
    /// True if the value is the same at both ends, and cannot have changed in between.
    [[nodiscard]] bool isSurelySame(const Cluster& before, const Cluster& after) const {
        if (fingerprintOf(before, variable_) != fingerprintOf(after, variable_))
            return false;
        if (variable_.field == Field::key && !isKeyUntouched(before, after))
            return false;
        const BranchHistory& history = timeline_.history();
        for (EventIndex i = before.eventCount(); i < after.eventCount(); ++i) {
            const EventRecord record = history.record(i);
            const bool isHere = record.server == variable_.server || record.server == 0;
            const bool mayRun = record.kind == EventKind::timeout && variable_.field == Field::role;
            if (isHere && ((record.marks & revertingMarks()) != 0 || mayRun))
                return false;
        }
        return true;
    }

    /// The marks of events after which a value can return to an earlier one.
    [[nodiscard]] std::uint16_t revertingMarks() const {
        constexpr std::uint16_t kRestarts = mark::kStop | mark::kStart;
        switch (variable_.field) {
        case Field::currentTerm:
        case Field::commitIndex:
        case Field::lastApplied:
        case Field::key:
        case Field::snapshot:
            return kRestarts;
        case Field::log:
            return kRestarts | mark::kDeleted;
        case Field::role:
        case Field::votedFor:
            return kRestarts | mark::kTerm | mark::kElection | mark::kLeader | mark::kStepDown;
        default:
            // These can change and change back in any event except a heartbeat that changes nothing.
            return kRestarts | mark::kInteresting;
        }
    }

    /// True if no entry that was applied in between writes the key.
    [[nodiscard]] bool isKeyUntouched(const Cluster& before, const Cluster& after) const {
        const Log& log = after.committed();
        const Host* host = before.findHost(variable_.server);
        if (!host || host->server.state().lastApplied < log.baseIndex())
            return false;
        const Index last = std::min(after.server(variable_.server).lastApplied, log.lastIndex());
        for (Index index = host->server.state().lastApplied + 1; index <= last; ++index) {
            const Command* command = log.at(index).command();
            if (command && command->key == variable_.key && command->kind != CommandKind::get)
                return false;
        }
        return true;
    }

    [[nodiscard]] std::optional<EventIndex> lastChange(EventIndex begin, EventIndex end) const {
        std::optional<EventIndex> found;
        TimelineCursor cursor(timeline_);
        cursor.seek(timeline_.branch(), begin);
        std::uint64_t value = fingerprintOf(cursor.cluster(), variable_);
        const BranchHistory& history = timeline_.history();
        for (EventIndex i = begin; i < end; ++i) {
            const ServerId server = history.record(i).server;
            if (server != variable_.server && server != 0)
                continue;
            cursor.seek(timeline_.branch(), i + 1);
            const std::uint64_t now = fingerprintOf(cursor.cluster(), variable_);
            if (now != value)
                found = i;
            value = now;
        }
        return found;
    }

    const Timeline& timeline_;
    const Variable& variable_;
};

} // namespace

std::optional<EventIndex> originOf(const Timeline& timeline, const Variable& variable) {
    if (variable.server != 0)
        return timeline.present().findHost(variable.server) ? Search(timeline, variable).run() : std::nullopt;
    const EventIndex event = timeline.history().safety().committedBy(variable.index);
    return event < timeline.present().eventCount() ? std::optional(event) : std::nullopt;
}

} // namespace raft
