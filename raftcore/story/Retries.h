// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/story/Telling.h"

#include <set>

// A client that was refused, or has had no answer, sends its command again. Without a session, both tries are executed
// (§8).

namespace raft::story {

inline constexpr const char* kIsRetry = QT_TRANSLATE_NOOP("text", "That is a retry: the first try has had no answer.");
inline constexpr const char* kRetryMisleads =
    QT_TRANSLATE_NOOP("text", "The client is told “failed”, although its command has worked.");
inline constexpr const char* kRetried = QT_TRANSLATE_NOOP("text", "The client retries %2 at %1.");
inline constexpr const char* kRetryCommitted =
    QT_TRANSLATE_NOOP("text", "The client retries %2 at %1, and it is committed.");
inline constexpr const char* kRetryReplaces =
    QT_TRANSLATE_NOOP("text", "The retry has the index of the first try, so that one is never committed.");

/// Whether a text begins by saying that a client sends commands, for the first time or again.
inline bool tellsSending(const Text& text) { return text.source == kSent || text.source == kRetried; }
/// Rewords the folded steps that send a write whose last try was refused, stuck or lost, and those that delete that
/// try.
void nameRetries(std::vector<StoryStep>& steps, const Log& committed);
/// The events in which such writes arrive. Empty under a load, whose clients send the same command many times.
std::set<EventIndex> retriesIn(const std::vector<StoryStep>& steps, const Cluster& end);

/// Whether this command was given by hand before, to a server that has not answered and no longer leads.
bool isRetry(const Cluster& cluster, const Command& command);
/// What follows the sentence that a leader gets a retry.
Text arrivalOfRetry(const Telling& telling);
/// Tells that a retry is committed, and what it does. `first` is the index of the first try, and `isWithFirst` says
/// that it is committed in the same event. Empty for a compare-and-set, unless it fails because of the first try.
Text commitOfRetry(const Log& committed, const IndexedEntry& retry, Index first, bool isWithFirst);
/// Whether a text is one of those.
bool tellsOutcomeOfRetry(const Text& text);

/// The commands of a log that have the same words as one of these, but stand before it.
std::vector<IndexedEntry> earlierTriesOf(const std::vector<IndexedEntry>& commands, const Log& log);

} // namespace raft::story
