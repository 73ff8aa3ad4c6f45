// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/MentionedCommands.h"

#include "widgets/scene/frame/StageFacts.h"

#include <array>
#include <cctype>

// Searches the text for the short form of each command, instead of parsing the text.

namespace scene {

MentionedCommands::MentionedCommands(const std::string& text) : text_(text) {
    for (const std::string_view sign : std::array<std::string_view, 2>{" = ", " is "}) {
        for (std::size_t at = text_.find(sign); at != std::string::npos; at = text_.find(sign, at))
            text_.replace(at, sign.size(), "=");
    }
}

MentionedCommands MentionedCommands::all() {
    MentionedCommands commands;
    commands.isAll_ = true;
    return commands;
}

/// Whether a text contains these words, and not just as parts of longer words.
static bool hasWords(const std::string& text, const std::string& words) {
    const auto isLetter = [&text](std::size_t at) {
        return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
    };
    for (std::size_t at = text.find(words); at != std::string::npos; at = text.find(words, at + 1)) {
        if ((at == 0 || !isLetter(at - 1)) && !isLetter(at + words.size()))
            return true;
    }
    return false;
}

bool MentionedCommands::has(const raft::Entry& entry) const {
    const std::string command = isEmpty() ? std::string() : shortCommand(entry);
    return command.size() > 1 && (isAll_ || hasWords(text_, command) || hasWords(text_, entry.command()->text()));
}

/// Calls `use` for each entry that the stage can show, with its server and index.
template <typename Use>
static void forEachShownEntry(const raft::Cluster& cluster, const Use& use) {
    for (const raft::Host& host : cluster.hosts()) {
        const raft::Log& log = host.server.state().persistent.log;
        const raft::Index last = log.lastIndex();
        for (raft::Index index = last; index > log.baseIndex() && last - index < kMostTailEntries; --index)
            use(std::pair(host.id(), index), log.at(index));
    }
}

EntryLabels labelsOf(const raft::Cluster& cluster, const MentionedCommands& commands) {
    EntryLabels labels;
    if (commands.isEmpty())
        return labels;
    bool isAnyMentioned = false;
    forEachShownEntry(cluster, [&](const auto& place, const raft::Entry& entry) {
        const bool isMentioned = commands.has(entry);
        isAnyMentioned = isAnyMentioned || isMentioned;
        labels[place] = {entry.term, shortCommand(entry), isMentioned};
    });
    return isAnyMentioned ? labels : EntryLabels();
}

EntryLabels commandLabels(const raft::Cluster& cluster, bool areMentioned) {
    EntryLabels labels;
    forEachShownEntry(cluster, [&](const auto& place, const raft::Entry& entry) {
        labels[place] = {entry.term, shortCommand(entry), areMentioned};
    });
    return labels;
}

} // namespace scene
