// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/text/Vocabulary.h"
#include "raftcore/protocol/KnownState.h"

#include <map>
#include <string>
#include <vector>

// Finds out what each value of a template is, from the words around it. Internal to raftcore/logs.

namespace raft {

enum class Use : std::uint8_t {
    word,
    /// The label of a value, or irrelevant.
    none,
    server,
    /// A number without a label that can be a server.
    bare,
    term,
    ownTerm,
    /// The term that the server enters.
    newTerm,
    /// The term of a message.
    otherTerm,
    vote,
    commit,
    index,
    log,
    /// A list of entries somewhere after the word for a log.
    entries,
    group,
    /// A number for a role.
    role,
};

/// What the lines of one log have in common, as `TextStudy` learns it from their values.
struct LogHabits {
    /// A word in capitals comes first and is not part of the sentence.
    bool hasTopics = false;
    /// Servers have words for names: "node=alice".
    bool hasWordNames = false;
    /// Lines begin with their server as a bare number, so "server 2" is a different server.
    bool isBareFirst = false;
    /// Lines of all containers begin with the same number, their process number.
    bool hasProcessNumber = false;
    /// Of two bare numbers at the beginning, the second is the server.
    bool isServerSecond = false;
    /// The columns that hold the server and the term, where no word says so; usually empty.
    std::string serverColumn{};
    std::string termColumn{};
    /// If a header line names columns: their separator, and what each holds; `Use::word` for anything else.
    char separator = 0;
    std::vector<Use> columns{};
    /// The roles that numbers stand for: "state=2".
    std::map<std::int64_t, Role> roles{};
};

/// A token, and what it stands for.
struct UsedToken : LogToken {
    Use use = Use::word;
    /// For a server: the sense of the word that labels it; empty for a bare number.
    std::string_view noun{};
    /// For a server: it follows "to", "from" or the like.
    bool isObject = false;
    /// For a server: it is the value of a JSON field, whose position means nothing.
    bool isField = false;
    /// No verb comes before it.
    bool isInHead = false;
    /// For the first numbers of a line that no word explains: the label, if any, and the position. Else empty.
    std::string column{};
};

/// The tokens of a template's example with their uses. `areSmall` has a bit for each slot whose values can all be
/// server numbers.
std::vector<UsedToken> usesIn(const LineShape& line, std::uint32_t areSmall, const LogHabits& habits);

/// Takes the headings of a table, which name a server and its term or role. Any other line changes nothing.
void learnHeadings(std::string_view line, LogHabits& habits);

} // namespace raft
