// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/system/ScreenAwake.h"

#include "raftcore/system/windows/Win32.h"

namespace raftarium {

/// The state is the thread's, and a new presentation can begin before the old one is gone.
struct ScreenAwake::Request {
    static inline int count = 0;
};

ScreenAwake::ScreenAwake() {
    ++Request::count;
    ::SetThreadExecutionState(ES_CONTINUOUS | ES_DISPLAY_REQUIRED | ES_SYSTEM_REQUIRED);
}

ScreenAwake::~ScreenAwake() {
    if (--Request::count == 0)
        ::SetThreadExecutionState(ES_CONTINUOUS);
}

} // namespace raftarium
