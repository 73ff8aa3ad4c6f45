// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/live/wire/StateReader.h"

#include "raftcore/simulation/ClusterConfiguration.h"

#include <algorithm>

// Reads a server's variables, and maps them to the paper's.

namespace raft::own {

/// The variables of a state, with those of the structs in it, and what each means.
struct StateReader::Found {
    using Variable = StateVariable;

    Found(const Json& state, const OwnNames& names) : all(variablesOf(state)), learned(names) {}

    Variable* at(const std::string& path) {
        const auto found =
            std::find_if(all.begin(), all.end(), [&path](const Variable& each) { return each.path == path; });
        return found == all.end() ? nullptr : &*found;
    }

    /// The variable with the best name among those that `fit`. Variables nested in a struct rank lower.
    const Json* take(const char* meaning, const auto& fits) {
        const auto name = learned.find(meaning);
        if (Variable* known = name == learned.end() ? nullptr : at(name->second); known && fits(*known->value)) {
            known->meaning = meaning;
            return known->value;
        }
        Variable* best = nullptr;
        std::size_t bestRank = std::string::npos;
        for (Variable& each : all) {
            constexpr std::size_t kInside = 3;
            auto rank = rankOf(each.name, meaning);
            const bool isInside = each.path != each.name;
            // The list in a struct "log" can have any name.
            if (!rank && isInside && each.value->is_array())
                rank = rankOf(each.path.substr(0, each.path.find('.')), meaning);
            if (rank && *rank + (isInside ? kInside : 0) < bestRank && *each.meaning == '\0' && fits(*each.value)) {
                best = &each;
                bestRank = *rank + (isInside ? kInside : 0);
            }
        }
        if (best)
            best->meaning = meaning;
        return best ? best->value : nullptr;
    }
    std::optional<std::int64_t> whole(const char* meaning) {
        return wholeOf(take(meaning, [](const Json& value) { return wholeOf(&value).has_value(); }));
    }

    std::vector<Variable> all;
    const OwnNames& learned;
};

static std::optional<Role> roleNamed(const std::string& value) {
    const std::string name = plain(value);
    const auto says = [&name](const char* word) { return name.find(word) != std::string::npos; };
    if (says("cand"))
        return says("pre") ? Role::preCandidate : Role::candidate;
    if (says("follow"))
        return Role::follower;
    return says("lead") ? std::optional(Role::leader) : std::nullopt;
}

/// A variable with one of the paper's names must have the paper's type.
static Expected<void> checkTypes(const Json& state) {
    if (!state.is_object())
        return wrongValue("state", state, QT_TRANSLATE_NOOP("text", "allowed: an object"));
    for (const char* name : {"currentTerm", "commitIndex", "lastApplied"}) {
        if (const auto value = state.find(name); value != state.end() && !value->is_object() && !wholeOf(&*value))
            return wrongValue(std::string("state/") + name, *value, allowedWhole());
    }
    if (const auto log = state.find("log"); log != state.end() && !log->is_structured() && !log->is_null())
        return wrongValue("state/log", *log, QT_TRANSLATE_NOOP("text", "allowed: a list of entries"));
    return {};
}

Expected<void> StateReader::read(const Json& line, std::uint32_t servers) {
    const Json& state = line["state"];
    if (auto sound = checkTypes(state); !sound)
        return sound;
    Found found(state, dialect_.vocabulary.variables);
    readCounts(found, line);
    readVoteAndRole(found, line, servers);
    if (auto read = findLog(found, state); !read)
        return read;
    listVariables(found);
    return {};
}

void StateReader::readCounts(Found& found, const Json& line) {
    const auto atLeast0 = [](std::optional<std::int64_t> value, std::int64_t shift) {
        return value ? std::optional(notNegative(*value + shift)) : std::nullopt;
    };
    const Json fallbackTerm = line.value("term", Json(said_.currentTerm ? Json(*said_.currentTerm) : Json()));
    const auto term = found.whole("currentTerm");
    const auto claimed = line.contains("term") ? wholeOf(&fallbackTerm) : std::nullopt;
    claimedTerm_ = atLeast0(claimed, 0);
    const auto commit = found.whole("commitIndex");
    if (dialect_.isLearning && !dialect_.dummies && commit == -1)
        dialect_.stateShift = 1;
    said_ = {{},
             atLeast0(term ? term : wholeOf(&fallbackTerm), 0),
             {},
             atLeast0(commit, dialect_.stateShift),
             atLeast0(found.whole("lastApplied"), dialect_.stateShift)};
}

void StateReader::readVoteAndRole(Found& found, const Json& line, std::uint32_t servers) {
    if (const Json* vote = found.take("votedFor", [](const Json& it) { return it.is_null() || it.is_number(); })) {
        const std::int64_t id = wholeOf(vote).value_or(-1) - dialect_.traits.first + 1;
        said_.votedFor = id >= 1 && id <= servers && said_.currentTerm != 0U ? static_cast<ServerId>(id) : 0;
    }
    const Json* role = found.take("role", [](const Json& it) { return it.is_string() || it.is_number(); });
    roleValue_ = role ? onOneLine(*role) : std::string();
    said_.role = roleNamed(roleValue_);
    const Json leads = line.value("leads", Json());
    leads_ = leads.is_boolean() ? std::optional(leads.get<bool>()) : std::nullopt;
}

std::int64_t StateReader::baseOf(Found& found, const Json* log) const {
    const Vocabulary& known = dialect_.vocabulary;
    if (known.base.empty())
        return dialect_.traits.isLab ? 0 : found.whole("lastIncludedIndex").value_or(0);
    const Json* value = nullptr;
    if (Found::Variable* variable = found.at(known.base)) {
        value = variable->value;
        variable->meaning = known.baseShift == 0 ? "lastIncludedIndex" : "";
    } else if (log && !log->empty() && log->front().contains(known.base.substr(1))) {
        value = &log->front()[known.base.substr(1)];
    }
    return wholeOf(value).value_or(-known.baseShift) + known.baseShift;
}

Expected<void> StateReader::findLog(Found& found, const Json& state) {
    const Json* terms = fieldOf(state, "logTerms");
    const Json* log = nullptr;
    std::optional<std::vector<OwnEntry>> entries;
    // A log that was unreadable when it had entries is also ignored while it is empty.
    if (dialect_.isLearning || (dialect_.traits.parts & part::kLog) != 0) {
        log = found.take("log", [&](const Json& it) {
            auto read = entriesOf(terms && terms->is_array() ? state : it, dialect_.vocabulary.entry);
            return read && (entries = std::move(read));
        });
    }
    const std::int64_t base = baseOf(found, log);
    if (base > static_cast<std::int64_t>(kMaximumStartIndex))
        return wrongValue("state/lastIncludedIndex", base,
                          {QT_TRANSLATE_NOOP("text", "allowed: 0 to %1"), {number(kMaximumStartIndex)}});
    if (const Vocabulary& known = dialect_.vocabulary; known.isCommitRelative && said_.commitIndex && base > 0)
        *said_.commitIndex += notNegative(base) + dialect_.dummies.value_or(0) - known.laterDummies.value_or(0);
    if (entries && base <= 0)
        dropDeleted(found.whole("lastLogIndex"), *entries);
    if (entries)
        readLog(*entries, base, found.whole("lastIncludedTerm").value_or(0));
    else if (dialect_.isLearning)
        log_.reset();
    return {};
}

void StateReader::listVariables(Found& found) {
    for (const char* meaning : {"nextIndex", "matchIndex"})
        found.take(meaning, [](const Json& it) { return it.is_structured() || it.is_null(); });
    std::vector<OwnVariable> variables;
    for (const Found::Variable& each : found.all) {
        constexpr std::size_t kLongest = 120;
        const std::string value = std::string_view(each.meaning) == "log" ? logText()
                                  : each.value->is_string()               ? each.value->get<std::string>()
                                                                          : onOneLine(*each.value);
        variables.push_back({each.path, printable(shortened(value, kLongest)), each.meaning});
    }
    variables_ = Shared<std::vector<OwnVariable>>(std::move(variables));
}

void StateReader::dropDeleted(std::optional<std::int64_t> last, std::vector<OwnEntry>& entries) {
    const std::size_t dummies = dialect_.dummies.value_or(entries.size());
    const auto end = static_cast<std::size_t>(std::max<std::int64_t>(last.value_or(0), 0)) + dummies;
    if (dialect_.isLearning && entries.size() > dummies)
        dialect_.reportsEnd = dialect_.reportsEnd.value_or(true) && end == entries.size();
    else if (last && dialect_.reportsEnd.value_or(false) && end < entries.size())
        entries.resize(end);
}

/// Keeps the unchanged entries, so that the logs of all moments share them.
void StateReader::readLog(const std::vector<OwnEntry>& entries, std::int64_t base, std::int64_t baseTerm) {
    if (dialect_.isLearning && !dialect_.dummies)
        dialect_.dummies = entries.size();
    const std::optional<std::size_t> later = base > 0 ? dialect_.vocabulary.laterDummies : std::nullopt;
    std::size_t dummies = std::min(later.value_or(dialect_.dummies.value_or(0)), entries.size());
    // Some programs add the dummy entry only with the first real one.
    while (dummies < entries.size() && entries[dummies].term <= 0)
        ++dummies;
    const std::vector<OwnEntry> real(entries.begin() + static_cast<std::ptrdiff_t>(dummies), entries.end());
    const auto first = notNegative(base);
    if (!log_ || log_->baseIndex() != first) {
        log_ = Log();
        entries_.clear();
        if (first > 0)
            log_->startAfter(first, notNegative(baseTerm), first);
    }
    const auto same = static_cast<std::size_t>(
        std::mismatch(real.begin(), real.end(), entries_.begin(), entries_.end()).first - real.begin());
    if (same < entries_.size())
        log_->truncateFrom(first + same + 1);
    for (std::size_t i = same; i < real.size(); ++i)
        log_->append(real[i].entry());
    entries_ = real;
}

/// The terms of the last entries, which is what people compare.
std::string StateReader::logText() const {
    constexpr std::size_t kShown = 24;
    std::vector<std::string> terms;
    if (entries_.size() > kShown)
        terms.push_back("…" + number(entries_.size() - kShown));
    for (std::size_t i = entries_.size() - std::min(kShown, entries_.size()); i < entries_.size(); ++i)
        terms.push_back(number(entries_[i].term));
    return "[" + listOf(terms, " ") + "]";
}

void StateReader::infer(const Message& message) {
    const MessageKind kind = message.kind();
    if (!message.provesTerm() || message.term < std::max(shownTerm_, said_.currentTerm.value_or(0)))
        return;
    const bool follows = kind == MessageKind::appendEntriesReply || kind == MessageKind::installSnapshotReply;
    // A slow thread of a leader can still ask for votes.
    const bool asksAgain = kind == MessageKind::requestVote && message.term == shownTerm_;
    if (asksAgain || (message.term == shownTerm_ && message.isReply() && (!follows || message.isDenial())))
        return;
    shown_ = kind == MessageKind::requestVote                                             ? Role::candidate
             : kind == MessageKind::appendEntries || kind == MessageKind::installSnapshot ? Role::leader
                                                                                          : Role::follower;
    shownTerm_ = message.term;
    shownValue_ = roleValue_;
}

void StateReader::addTo(LiveOutput& output) {
    for (const LiveMessage& each : output.sent)
        infer(each.message);
    output.state = said_;
    output.log = log_;
    output.claimedTerm = claimedTerm_;
    output.variables = variables_;
    KnownState& state = output.state;
    output.isTermInferred = !said_.currentTerm;
    state.currentTerm = said_.currentTerm.value_or(shownTerm_);
    if (!state.role)
        state.role = state.currentTerm == shownTerm_ && roleValue_ == shownValue_ ? shown_ : Role::follower;
    if (leads_ && *leads_ != (state.role == Role::leader))
        state.role = *leads_ ? Role::leader : Role::follower;
    if (leads_ && (*leads_ || shown_ == Role::leader)) {
        shown_ = *state.role;
        shownTerm_ = *state.currentTerm;
        shownValue_ = roleValue_;
    }
    if (!dialect_.isLearning)
        return;
    const auto bit = [](bool isSaid, std::uint8_t each) { return isSaid ? each : 0; };
    dialect_.traits.parts = static_cast<std::uint8_t>(
        part::kRole | part::kCurrentTerm | part::kLastApplied | bit(state.votedFor.has_value(), part::kVotedFor) |
        bit(log_.has_value(), part::kLog) | bit(state.commitIndex.has_value(), part::kCommitIndex));
}

} // namespace raft::own
