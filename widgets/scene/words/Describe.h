// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explain/Questions.h"
#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Words.h"

#include <optional>
#include <string>
#include <vector>

/// Describes what pictures show, in words: for screen readers, tooltips and the status line.
namespace scene {

/// One sentence about the thing with this id in the frame's cluster; empty if it no longer exists.
std::string describe(const Frame& frame, const Id& id, const Words& words);
/// The same, for describing many things of one frame: `facts` keeps the frame's facts, which are computed when first
/// needed.
std::string describe(const Frame& frame, std::optional<StageFacts>& facts, const Id& id, const Words& words);

/// Everything on the stage that can be described, in reading order: what is committed, the sides of a partition, each
/// server with its votes, lost entries, clients, messages by id, unusual links.
std::vector<Id> spokenIds(const Frame& frame);

/// The answer to the likely question about an object: why an entry is not committed, a client has no answer, or a
/// server does not campaign; without an object, why there is no leader. None if there is nothing to ask.
std::optional<raft::Diagnosis> answerAbout(const raft::Cluster& cluster, const Id& id);

/// The kind of a message in the paper's terms: "AppendEntries" or "reply to AppendEntries".
std::string messageKindWords(const raft::Message& message, const Words& words);

} // namespace scene
