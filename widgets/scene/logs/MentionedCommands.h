// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/simulation/Cluster.h"

#include <map>
#include <string>
#include <utility>

/// Finds the log entries that a text mentions, so that the picture beside it can show their commands.
namespace scene {

/// The commands in a text, in the forms in which people write them: "x=1", "x = 1", "x is 1", "set x 1".
class MentionedCommands {
public:
    MentionedCommands() = default;
    explicit MentionedCommands(const std::string& text);

    /// Stands for a text that mentions every command.
    static MentionedCommands all();

    [[nodiscard]] bool has(const raft::Entry& entry) const;
    [[nodiscard]] bool isEmpty() const { return !isAll_ && text_.empty(); }

private:
    /// The text, with "=" as in an entry's short command.
    std::string text_;
    bool isAll_ = false;
};

/// What the end of a log shows for an entry besides its term.
struct EntryLabel {
    raft::Term term = 0;
    std::string command;
    /// Whether its command is mentioned. Other entries' labels are shown only if all of them fit.
    bool isMentioned = false;
};

/// Labels by server and index. All other entries show only their term.
using EntryLabels = std::map<std::pair<raft::ServerId, raft::Index>, EntryLabel>;

/// The labels of all commands at the ends of logs; none if no text mentions any of them.
EntryLabels labelsOf(const raft::Cluster& cluster, const MentionedCommands& commands);

/// The commands of all entries at the ends of logs.
EntryLabels commandLabels(const raft::Cluster& cluster, bool areMentioned);

} // namespace scene
