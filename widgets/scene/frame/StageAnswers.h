// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/protocol/Log.h"

#include <string>
#include <vector>

/// What searches have found out about the present moment, as the stage writes it. Texts are in the user's language.
namespace scene {

/// Whether a server could win the next election.
struct ServerAnswer {
    raft::ServerId server = 0;
    std::string verdict;
    /// Who would vote for it.
    std::string voters;
    bool isYes = false;
    friend bool operator==(const ServerAnswer&, const ServerAnswer&) = default;
};

/// What a rule or a run has proved about an entry.
enum class EntryFate : std::uint8_t {
    unknown,
    safe,        ///< it cannot be lost
    committable, ///< a run commits it
    losable,     ///< a run loses it
    open,        ///< both runs exist
    doomed,      ///< it can never be committed
};

struct EntryAnswer {
    raft::ServerId server = 0;
    raft::Index index = 0;
    EntryFate fate = EntryFate::unknown;
    friend bool operator==(const EntryAnswer&, const EntryAnswer&) = default;
};

struct StageAnswers {
    std::vector<ServerAnswer> servers{};
    std::vector<EntryAnswer> entries{};

    [[nodiscard]] bool empty() const { return servers.empty() && entries.empty(); }
    friend bool operator==(const StageAnswers&, const StageAnswers&) = default;
};

} // namespace scene
