// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/StoryBook.h"
#include "widgets/page/Page.h"

#include <nlohmann/json_fwd.hpp>

/// The text panels beside a page's pictures, as JSON for its script.
namespace scene {

/// Why the last of these events happened: `sentence`, `more`, the `rules` behind it, and what `changes` it made.
nlohmann::ordered_json whyJson(const raft::Timeline& timeline, raft::EventIndex events, const Words& words);
/// Each property of Figure 3, and linearizability: its `title`, whether it `holds` (null if unknown), and its
/// violation or its definition. For a log: its wrong steps, then the summary without a title.
nlohmann::ordered_json safetyJson(const raft::Timeline& timeline, const std::string& summary, const Words& words);
/// The rules in the order of Figure 2, group by group, those of the last event marked as `isLit`.
nlohmann::ordered_json rulesJson(const raft::Timeline& timeline, const Words& words);
/// The clients' requests and their outcomes, latest first.
nlohmann::ordered_json clientsJson(const raft::Timeline& timeline, const Words& words);
/// The lines of the run's source log around the current one; null if the run does not come from a log. `summary` says
/// what they contain and lack.
nlohmann::ordered_json linesJson(const raft::Timeline& timeline, const std::string& summary);
/// Every variable of a server, as Figure 2 lists them.
nlohmann::ordered_json serverJson(const raft::Timeline& timeline, raft::ServerId server, const Words& words);

/// The steps of the story. The latest one that has happened comes with its events.
nlohmann::ordered_json stepsJson(raft::StoryBook& story, EventBook& book, const raft::Timeline& timeline,
                                 raft::EventIndex shown, const Words& words);

/// The things to try, and as bits those that the run shows to be done.
nlohmann::ordered_json triesJson(const raft::Timeline& timeline, const Words& words);

} // namespace scene
