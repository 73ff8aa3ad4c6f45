// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/picture/Words.h"

#include <string>

/// Actions in words, as menus, lessons and undo name them.
namespace scene {

/// An action as a short command: "stop S2", "partition S1 S2 | S3 S4 S5". The cluster supplies the names.
std::string actionWords(raft::Action action, const raft::Cluster& cluster, const Words& words);

/// The same as a menu item: "Stop S2", "Isolate S1".
std::string orderWords(const raft::Action& action, const raft::Cluster& cluster, const Words& words);

/// The groups of a partition: "S1 S2 | S3 S4 S5". Servers that are in no group form one more group.
std::string partitionWords(const std::vector<std::vector<raft::ServerId>>& groups, const raft::Cluster& cluster);

/// A load in brief: "no load", "40 commands per second, 3 clients".
std::string loadWords(const raft::Load& load, const Words& words);

/// The name of the random fault level at `position` in raft::weatherNames(): "none", "moderate", "heavy".
std::string weatherWords(std::size_t position, const Words& words);

/// What the preset at `position` in raft::presetNames() has, in English that is to be translated.
const char* presetText(std::size_t position);
/// The same translated, with the name that files use: "Figure 2 alone (paper-basic)".
std::string presetWords(std::size_t position, const Words& words);

std::string capitalized(std::string text);

} // namespace scene
