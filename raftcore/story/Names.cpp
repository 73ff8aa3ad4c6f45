// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/Names.h"

namespace raft::story {

/// The most characters of a key or a value.
static constexpr std::size_t kLongest = 24;

std::string enumerated(const std::vector<std::string>& names) {
    std::string text;
    for (std::size_t i = 0; i < names.size(); ++i) {
        if (i > 0)
            //: Between the last two names of a list
            text +=
                asWords(i + 1 == names.size() ? QT_TRANSLATE_NOOP("text", " and ") : QT_TRANSLATE_NOOP("text", ", "));
        text += names[i];
    }
    return text;
}

std::string serverNames(const ServerSet& servers, const Cluster& cluster) {
    constexpr std::size_t kMostNamed = 8;
    if (servers.size() > kMostNamed)
        return number(servers.size()) + asWords(QT_TRANSLATE_NOOP("text", " servers"));
    std::vector<std::string> names;
    for (const ServerId id : servers)
        names.push_back(cluster.nameOf(id));
    return enumerated(names);
}

std::string countOfVoters(const ServerSet& voters, const Cluster& cluster) {
    //: After the second number of "2 of 3"
    return number(voters.size()) + asWords(voters == cluster.servers() ? QT_TRANSLATE_NOOP("text", " servers")
                                                                       : QT_TRANSLATE_NOOP("text", " voters"));
}

Text uncountedText(const ServerSet& learners, const Cluster& cluster) {
    if (learners.empty())
        return {};
    return counted(learners.size(), kLearnerDoesNotCount, kLearnersDoNotCount, {serverNames(learners, cluster)});
}

static std::string inQuotes(const std::string& words) {
    return asWords(QT_TRANSLATE_NOOP("text", "“")) + words + asWords(QT_TRANSLATE_NOOP("text", "”"));
}

std::string valueName(const std::string& value) {
    const std::string name = shortened(printable(value), kLongest);
    return name.find_first_not_of("-.0123456789") == std::string::npos ? name : inQuotes(name);
}

static std::string commandName(const IndexedEntry& placed, Place place) {
    const Command* command = placed.entry.command();
    if (!command || !command->isNamed())
        //: Before the index of an entry
        return asWords(place == Place::within ? QT_TRANSLATE_NOOP("text", "entry ")
                                              : QT_TRANSLATE_NOOP("text", "Entry ")) +
               number(placed.index);
    if (command->kind == CommandKind::set)
        return shortened(printable(command->key), kLongest) + "=" + shortened(printable(command->value), kLongest);
    return inQuotes(shortened(printable(command->text()), 2 * kLongest));
}

std::string commandNames(const std::vector<IndexedEntry>& commands, Place place) {
    constexpr std::size_t kMostNamed = 4;
    if (commands.size() > kMostNamed) {
        const Command* first = commands.front().entry.command();
        //: After a number above 4
        const char* noun = QT_TRANSLATE_NOOP("text", " commands");
        //: After a number above 4
        return number(commands.size()) +
               asWords(first && first->isNamed() ? noun : QT_TRANSLATE_NOOP("text", " entries"));
    }
    std::vector<std::string> names;
    names.reserve(commands.size());
    for (const IndexedEntry& each : commands)
        names.push_back(commandName(each, names.empty() ? place : Place::within));
    return enumerated(names);
}

std::string commandNamesBeside(const std::vector<IndexedEntry>& commands, const std::vector<IndexedEntry>& others,
                               Place place) {
    const auto differInTerm = [](const IndexedEntry& one, const IndexedEntry& other) {
        return one.entry.term != other.entry.term &&
               commandName(one, Place::within) == commandName(other, Place::within);
    };
    if (std::find_first_of(commands.begin(), commands.end(), others.begin(), others.end(), differInTerm) ==
            commands.end() ||
        commands.front().entry.term != commands.back().entry.term)
        return commandNames(commands, place);
    //: After "x=1", "Entry 2" or "5 entries", and before the number of a term
    return commandNames(commands, place) + asWords(QT_TRANSLATE_NOOP("text", " of term ")) +
           number(commands.front().entry.term);
}

std::vector<IndexedEntry> inPlacesOf(const std::vector<IndexedEntry>& commands, const Log& log) {
    std::vector<IndexedEntry> found;
    for (const IndexedEntry& each : commands) {
        if (log.has(each.index))
            found.push_back({each.index, log.at(each.index)});
    }
    return found;
}

std::vector<IndexedEntry> commandsIn(const Message& message) {
    std::vector<IndexedEntry> commands;
    if (const auto* request = std::get_if<AppendEntries>(&message.body)) {
        Index index = request->prevLogIndex;
        for (const Entry& entry : request->entries) {
            if (++index; entry.command() && entry.command()->isNamed())
                commands.push_back({index, entry});
        }
    }
    return commands;
}

std::vector<ServerId> serversWith(ServerId first, const ServerSet& others) {
    std::vector<ServerId> all(first == 0 ? 0 : 1, first);
    for (const ServerId id : others) {
        if (id != first)
            all.push_back(id);
    }
    return all;
}

} // namespace raft::story
