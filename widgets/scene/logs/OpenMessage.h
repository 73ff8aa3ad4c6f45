// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/picture/Words.h"

#include <span>

/// The message that the stage shows with its fields, and how it compares with the log that it will meet.
namespace scene {

/// The entry that a request names: prevLogIndex and prevLogTerm, or lastLogIndex and lastLogTerm.
struct LogComparison {
    bool isForVote = false;
    raft::Index index = 0;
    raft::Term term = 0;
    /// The receiver's entry that it is compared with; no term if it has none there, or that is not known.
    raft::Index ownIndex = 0;
    std::optional<raft::Term> ownTerm{};
    /// By Figure 2, if it arrived now. Nothing if that must not be told, or is not known.
    std::optional<bool> passes{};
    /// Why it fails, if that is not for the logs.
    raft::Text objection{};

    /// "✓", "✗" or "?".
    [[nodiscard]] const char* sign() const { return !passes ? "?" : *passes ? "✓" : "✗"; }
};

/// It points into the frame.
struct OpenMessage {
    std::uint64_t id = 0;
    const raft::Message* message = nullptr;
    /// False if it is only the next to arrive.
    bool isChosen = false;
    std::optional<LogComparison> comparison{};
    std::span<const raft::Entry> entries{};
};

/// The selected message, else one that a lesson points at, else the next request to arrive while the user steps.
std::optional<OpenMessage> openMessage(const Frame& frame);

/// Its fields in words; those that it does not have are empty.
struct MessageWords {
    /// "AppendEntries from S1, term 8"
    std::string title;
    /// "prevLogIndex 10", "prevLogTerm 6"
    std::string index;
    std::string term;
    /// "leaderCommit 0", "success false"
    std::string rest;
    /// Their terms: "entries [6 8]"
    std::string entries;
    /// "✗ f has term 3 at index 10"
    std::string outcome;
};

MessageWords wordsOf(const OpenMessage& open, const raft::Cluster& cluster, const Words& words);

} // namespace scene
