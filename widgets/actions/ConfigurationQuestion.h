// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/actions/ActionMenus.h"

/// The way to a change of membership.
namespace raftarium {

/// Opens the dialog for the members of the cluster. If changes are off, first offers to switch them on. The other
/// arguments must outlive the window.
void askConfiguration(Session& session, Player& player, ActionMenus& menus, QWidget& window);

/// Asks whether to switch joint consensus on, and calls `then` once it is.
void offerJointConsensus(Session& session, Player& player, QWidget& window, const std::function<void()>& then);

} // namespace raftarium
