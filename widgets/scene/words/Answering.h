// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/explore/questions/Inquiry.h"
#include "widgets/scene/frame/StageAnswers.h"
#include "widgets/scene/picture/Words.h"

/// Turns a search's reply into what the stage writes, in the window and on pages.
namespace scene {

/// What a reply proves about its entry. A search that found nothing within its limits proves nothing.
EntryAnswer entryAnswerOf(const raft::explore::FutureQuestion& question, const raft::explore::Reply& reply);

void addAnswer(StageAnswers& answers, const raft::explore::FutureQuestion& question, const raft::explore::Reply& reply,
               const raft::Cluster& cluster, const Words& words);

} // namespace scene
