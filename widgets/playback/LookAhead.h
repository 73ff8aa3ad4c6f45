// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Session.h"

namespace raftarium {

/// How many new events a search computes in this session. Live servers take a second for some thousand.
inline std::size_t lookAhead(const Session& session) { return session.live() ? 1'000 : Session::kLookAhead; }

} // namespace raftarium
