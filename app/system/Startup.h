// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// What a system needs before the program begins.

namespace raftarium {

/// The first call of `main`.
void prepareProcess();

/// Before the application object of a command that draws, but opens no window.
void prepareDrawingWithoutWindow();

} // namespace raftarium
