// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/Event.h"

#include <array>

// Names of events and fields.

namespace raft {

namespace {

constexpr std::array<const char*, kEventKinds> kKindNames{
    "timeout", "heartbeat", "deliver", "wait", "lose", "persisted", "apply", "action", "client", "limit", "report"};

constexpr std::array<const char*, 21> kFieldNames{
    "currentTerm",   "votedFor", "role",          "leader",         "log",           "commitIndex",
    "lastApplied",   "votes",    "nextIndex",     "matchIndex",     "electionTimer", "transferTarget",
    "configuration", "snapshot", "receivedBytes", "snapshotOffset", "stopped",       "paused",
    "keys",          "clock",    "disk"};

} // namespace

const char* eventKindName(EventKind kind) { return kKindNames[static_cast<std::size_t>(kind)]; }

const char* fieldName(Field field) { return kFieldNames[static_cast<std::size_t>(field)]; }

std::uint32_t InFlight::partAt(Time time) const {
    if (time <= since)
        return part;
    if (time >= due)
        return end;
    const auto gone = static_cast<std::uint64_t>(time - since) * (end - part) / static_cast<std::uint64_t>(due - since);
    return part + static_cast<std::uint32_t>(gone);
}

std::uint64_t InFlight::hash() const {
    InFlight plain = *this;
    plain.token = 0;
    return Hasher().addFields(plain).value();
}

} // namespace raft
