// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/actions/Action.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/GuestActions.h"
#include "raftcore/simulation/actions/MembershipActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/simulation/actions/SettingActions.h"

// The list of all actions, for source files that handle every kind.

namespace raft {

/// All kinds of action. Files and lists have them in this order.
template <>
struct KindsOf<ActionFamily> {
    using List =
        KindList<action::Stop, action::Restart, action::Pause, action::Resume, action::Timeout, action::Heartbeat,
                 action::Submit, action::Cut, action::Heal, action::Partition, action::HealAll, action::Block,
                 action::Unblock, action::Drop, action::Delay, action::Duplicate, action::Deliver, action::SetTiming,
                 action::SetOptions, action::AlignTimers, action::SpreadTimers, action::Transfer, action::TakeSnapshot,
                 action::Read, action::ChangeConfiguration, action::AddServer, action::RemoveServer, action::Promote,
                 action::Clock, action::Disk, action::SetWeather, action::LeaveJoint, action::SetLoad,
                 action::SetPriority, action::SetDefects, action::Send, action::Observe, action::TakeOver,
                 action::HoldGoroutine>;
};

inline bool isChangeOfMembers(const Action& action) {
    return action.is<action::ChangeConfiguration, action::AddServer, action::RemoveServer, action::Promote>();
}

} // namespace raft
