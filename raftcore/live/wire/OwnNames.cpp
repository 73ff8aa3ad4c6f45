// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/live/wire/OwnNames.h"

#include "raftcore/simulation/ClusterConfiguration.h"
#include "raftcore/values/Letters.h"

#include <algorithm>

// The names that public labs use, and entries in all their shapes.

namespace raft::own {

/// The paper's name, then its aliases, the likeliest first. An alias that begins with a star is the end of a name.
static constexpr const char* kNames[] = {
    "currentTerm curterm currterm termid nowterm term *currentterm",
    "votedFor votefor votedfore votesfor votedto voteto vote voted *votedfor *votefor",
    "commitIndex commitidx committedindex commitedindex committed commited commit commitid commitlength *commitindex "
    "*commitidx *committedindex *commitedindex *committed *commited",
    "lastApplied lastappliedindex appliedindex lastapply applyindex applied *lastapplied *appliedindex",
    "log logs raftlog logentries logentry entries loglist logbuf *log *logs *entries",
    "role state status raftstate serverstate currentstate curstate nodestate identity currentrole serverrole noderole "
    "raftrole mystate myrole character position",
    "nextIndex nextindexes nextindices nextidx next *nextindex",
    "matchIndex matchindexes matchindices matchidx match *matchindex",
    "lastIncludedIndex lastincludeindex lastincludedidx snapshotindex lastsnapshotindex lastsnapshotidx "
    "snapshotlastindex snapshotlastincludeindex lastincludedlogindex",
    "lastIncludedTerm lastincludeterm snapshotterm lastsnapshotterm snapshotlastterm snapshotlastincludeterm",
    "term currentterm curterm leaderterm candidateterm candidatesterm replyterm followerterm logterm entryterm "
    "receivedterm termreceived termid",
    "entryTerm term logterm currentterm termreceived termid *term epoch view ballot",
    "candidateId candidate candidateindex",
    "leaderId leader leaderindex",
    "lastLogIndex lastlogidx lastindex",
    "lastLogTerm lastterm",
    "voteGranted granted votedgranted votegrant isvotegranted voted agree",
    "prevLogIndex prelogindex prevlogidx previndex preindex previouslogindex lastlogindex",
    "prevLogTerm prelogterm prevterm preterm previouslogterm lastlogterm",
    "entries logentries logs log entry",
    "leaderCommit leadercommitindex leadercommitidx leadercommitted commitindex commit",
    "success succeeded succeed issuccess ok",
    "command cmd data op value content *command",
    "index commandindex logindex idx",
    "logTerms logterm terms entryterms",
    "preVote isprevote ispre",
};

std::string plain(std::string_view name) {
    std::string letters;
    for (const char each : name) {
        if (isAsciiLetter(each))
            letters += lowerCase(each);
    }
    return letters;
}

std::optional<std::size_t> rankOf(std::string_view name, std::string_view meaning) {
    static const auto table = [] {
        std::map<std::string, std::vector<std::string>, std::less<>> all;
        for (std::string_view row : kNames) {
            std::vector<std::string>& names = all[std::string(row.substr(0, row.find(' ')))];
            while (!row.empty())
                names.push_back(lowerCase(std::string(takeUntil(row, ' '))));
        }
        return all;
    }();
    const std::vector<std::string>& names = table.find(meaning)->second;
    const auto found = std::find_if(names.begin(), names.end(), [own = plain(name)](std::string_view each) {
        return each.starts_with('*') ? own.ends_with(each.substr(1)) : own == each;
    });
    return found == names.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - names.begin()));
}

const Json* fieldOf(const Json& object, std::string_view meaning, const OwnNames& learned) {
    if (const auto name = learned.find(meaning); name != learned.end() && object.contains(name->second))
        return &object[name->second];
    const Json* best = nullptr;
    std::optional<std::size_t> bestRank;
    for (auto each = object.begin(); object.is_object() && each != object.end() && bestRank != 0U; ++each) {
        if (const auto rank = rankOf(each.key(), meaning); rank && (!bestRank || rank < bestRank)) {
            best = &*each;
            bestRank = rank;
        }
    }
    return best;
}

std::optional<std::int64_t> wholeOf(const Json* value) {
    if (!value || !value->is_number())
        return std::nullopt;
    // Some libraries write every number with a decimal point.
    const auto real = value->get<double>();
    if (std::abs(real) > static_cast<double>(kMaximumSeed) || real != std::floor(real))
        return std::nullopt;
    return static_cast<std::int64_t>(real);
}

std::unexpected<Error> wrongValue(std::string field, const Json& value, Text allowed) {
    constexpr std::size_t kLongest = 60;
    return failure(std::move(field), {"%1", {printable(shortened(onOneLine(value), kLongest))}}, std::move(allowed));
}

Text allowedWhole() {
    return {QT_TRANSLATE_NOOP("text", "allowed: a whole number from -%1 to %1"), {number(kMaximumSeed)}};
}

Entry OwnEntry::entry() const {
    Entry made{notNegative(term)};
    if (Command named = command ? Command::named(*command) : Command(); named.kind != CommandKind::noOp)
        made.content = Shared<Command>(std::move(named));
    return made;
}

std::optional<std::string> commandOf(const Json& object, const OwnNames& learned) {
    const Json* command = fieldOf(object, "command", learned);
    // Some programs wrap the value that they will apply in an entry.
    for (auto each = object.begin(); !command && object.is_object() && each != object.end(); ++each)
        command = fieldOf(*each, "command");
    if (const Json* inner = command ? fieldOf(*command, "command") : nullptr)
        command = inner;
    if (!command || command->is_null())
        return std::nullopt;
    const std::string text = command->is_string() ? command->get<std::string>() : onOneLine(*command);
    return text.empty() ? std::nullopt : std::optional(text);
}

static std::optional<OwnEntry> entryOf(const Json& value, const OwnNames& learned) {
    if (value.is_null())
        return OwnEntry();
    if (const auto term = wholeOf(value.is_object() ? fieldOf(value, "entryTerm", learned) : &value))
        return OwnEntry{*term, commandOf(value, learned)};
    return std::nullopt;
}

/// The values of a list, or of a map from indexes, by index; nothing for other values.
static std::optional<std::map<std::uint64_t, const Json*>> itemsOf(const Json& value) {
    std::map<std::uint64_t, const Json*> items;
    constexpr std::size_t kMostDigits = 9;
    for (auto each = value.begin(); value.is_structured() && each != value.end(); ++each) {
        const std::string key = value.is_array() ? number(items.size()) : each.key();
        const auto index = numberIn(key);
        if (!index || key.size() > kMostDigits)
            return std::nullopt;
        items[*index] = &*each;
    }
    return value.is_structured() ? std::optional(std::move(items)) : std::nullopt;
}

/// Some programs keep terms and commands in two lists.
static std::optional<std::vector<OwnEntry>> zipped(const Json& terms, const Json& commands) {
    if (!commands.is_array() || commands.size() != terms.size())
        return std::nullopt;
    std::vector<OwnEntry> entries;
    entries.reserve(terms.size());
    for (std::size_t i = 0; i < terms.size(); ++i)
        entries.push_back({wholeOf(&terms[i]).value_or(0), commandOf(Json{{"command", commands[i]}})});
    return entries;
}

std::optional<std::vector<OwnEntry>> entriesOf(const Json& value, const OwnNames& learned) {
    std::vector<OwnEntry> entries;
    if (const auto items = itemsOf(value)) {
        for (const auto& [index, item] : *items) {
            auto entry = entryOf(*item, learned);
            if (!entry)
                return std::nullopt;
            entries.push_back(std::move(*entry));
        }
        return entries;
    }
    if (!value.is_object())
        return value.is_null() ? std::optional(std::move(entries)) : std::nullopt;
    const Json* named = fieldOf(value, "log");
    if (const Json* terms = fieldOf(value, "logTerms"); named && terms && terms->is_array())
        return zipped(*terms, *named);
    if (named)
        return entriesOf(*named, learned);
    const auto list = std::find_if(value.begin(), value.end(), [](const Json& each) { return each.is_array(); });
    return list == value.end() ? std::nullopt : entriesOf(*list, learned);
}

static void addVariables(const Json& object, const std::string& prefix, std::vector<StateVariable>& all) {
    for (auto each = object.begin(); object.is_object() && each != object.end(); ++each) {
        const bool isStruct = each->is_object() && !each->empty() && !plain(each->begin().key()).empty();
        if (isStruct && std::count(prefix.begin(), prefix.end(), '.') < 2)
            addVariables(*each, prefix + each.key() + ".", all);
        else
            all.push_back({prefix + each.key(), each.key(), &*each});
    }
}

std::vector<StateVariable> variablesOf(const Json& state) {
    std::vector<StateVariable> all;
    addVariables(state, {}, all);
    return all;
}

std::vector<const Json*> itemsAt(const Json& line, const char* name) {
    std::vector<const Json*> items;
    const auto value = line.find(name);
    if (value == line.end() || value->is_null())
        return items;
    if (!value->is_array())
        return {&*value};
    for (const Json& each : *value)
        items.push_back(&each);
    return items;
}

} // namespace raft::own
