// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/ScreenAwake.h"

#include "raftcore/system/ChildProcess.h"

namespace raftarium {

struct ScreenAwake::Request {
    raft::ChildProcess process{raft::Launch{{"/usr/bin/caffeinate", "-d"}}};
};

ScreenAwake::ScreenAwake() : request_(std::make_unique<Request>()) {}

ScreenAwake::~ScreenAwake() = default;

} // namespace raftarium
