// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"
#include "raftcore/simulation/actions/SettingActions.h"

// What a story says about a change of the timing or of the protocol's options: what is different from now on.

namespace raft::story {

inline constexpr const char* kLinkTakes = QT_TRANSLATE_NOOP("text", "Messages from %2 to %3 now take %1 ms.");

/// Whether a change does nothing but let manual timers run.
bool startsTimers(const action::SetTiming& change);
/// `cluster` has the change already. Empty if there are no words for it.
Text timingText(const action::SetTiming& change, const Cluster& cluster);

/// For a switch that the window turns on by itself, together with the first action that needs it. Empty for others.
Text preparationText(const action::SetOptions& change);
/// Empty if there are no words for it, or if it changes too much to tell.
Text optionsText(const action::SetOptions& change);

} // namespace raft::story
