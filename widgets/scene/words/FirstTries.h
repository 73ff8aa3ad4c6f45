// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Timeline.h"

#include <array>

/// The few things that the tab Start asks a newcomer to try, in the window and on the page.
namespace scene {

enum class Try : std::uint8_t { command, stop, partition, rewind };

inline constexpr const char* kInvitation = QT_TRANSLATE_NOOP("text", "This is a real Raft cluster. Try to break it.");
inline constexpr std::array kTryTexts{QT_TRANSLATE_NOOP("text", "Send a command"),
                                      QT_TRANSLATE_NOOP("text", "Click the leader, and stop it"),
                                      QT_TRANSLATE_NOOP("text", "Isolate a server, or draw a partition"),
                                      QT_TRANSLATE_NOOP("text", "Drag the timeline back")};

/// Those that the run shows to be done, each as the bit of its number.
unsigned triesDoneIn(const raft::Timeline& timeline);

} // namespace scene
