// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/actions/NetworkActions.h"

#include <map>

// How expressions speak of messages.

namespace raft {

/// The term and the fields of a message as `--json` prints them; a list by its length.
std::map<std::string, std::string> fieldTextsOf(const Message& message);

struct MessageSelection {
    action::MessageChoice choice{};
    std::vector<std::pair<std::string, std::string>> fields{};

    bool fits(const Message& message) const;
};

/// Which messages a text selects: "AppendEntriesReply 2>1 success=true".
Expected<MessageSelection> messageSelectionOf(const std::string& text);

} // namespace raft
