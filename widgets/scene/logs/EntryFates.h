// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"

/// Carries what is proved about some entries over to the others.
namespace scene {

/// Whether an answer holds for an entry of a server, too. What keeps or commits an entry does so for all before it;
/// what loses or dooms it, for all after it.
bool holdsFor(const EntryAnswer& answer, const raft::Cluster& cluster, raft::ServerId server, raft::Index index);

/// What all answers together say about an entry.
EntryFate fateOf(const StageAnswers& answers, const raft::Cluster& cluster, raft::ServerId server, raft::Index index);

raft::Text fateWords(EntryFate fate);

} // namespace scene
