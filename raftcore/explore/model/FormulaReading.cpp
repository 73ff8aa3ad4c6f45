// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/model/FormulaReading.h"

#include "raftcore/explore/model/Goal.h"
#include "raftcore/lesson/MessageSelection.h"

#include <set>

namespace raft::explore {

namespace {

/// What stands on both sides of one comparison.
struct ComparedParts {
    explicit ComparedParts(const Expression& comparison) { add(comparison); }

    void add(const Expression& expression) {
        const auto* whole = std::get_if<std::int64_t>(&expression.literal);
        if (whole)
            largest = std::max(largest, static_cast<std::uint64_t>(std::max<std::int64_t>(*whole, 0)));
        if (const auto* word = std::get_if<std::string>(&expression.literal))
            words.push_back(*word);
        if (expression.kind == Expression::Kind::list)
            place = std::max<Index>(place, expression.operands.size());
        if (!expression.part.name.empty())
            names.insert(lastName = expression.part.name);
        isRelative = isRelative || expression.sign == "+" || expression.sign == "-";
        isStrict = isStrict || expression.sign == "<" || expression.sign == ">";
        for (const Expression& operand : expression.operands) {
            if (expression.part.kind == PathPart::Kind::name)
                add(operand);
            else if (lastName == "log" || lastName == "applied")
                place = std::max(place, ComparedParts(operand).largest);
        }
    }

    [[nodiscard]] bool hasAny(std::initializer_list<const char*> wanted) const {
        return std::any_of(wanted.begin(), wanted.end(), [this](const char* each) { return names.contains(each); });
    }

    std::set<std::string> names;
    std::string lastName;
    std::vector<std::string> words;
    /// The largest number that is compared, and the largest index that is looked up.
    std::uint64_t largest = 0;
    Index place = 0;
    bool isRelative = false;
    bool isStrict = false;
};

std::vector<ComparedParts> comparisonsIn(const Expression& expression) {
    std::vector<ComparedParts> found;
    for (const Expression& operand : expression.operands) {
        const std::vector<ComparedParts> inner = comparisonsIn(operand);
        found.insert(found.end(), inner.begin(), inner.end());
    }
    if (found.empty() && expression.kind == Expression::Kind::comparison)
        found.emplace_back(expression);
    return found;
}

Expected<void> checkComparedWord(const std::string& word, const ComparedParts& parts) {
    if (parts.hasAny({"kind"}))
        return messageKindNamed(word).and_then(checkSearchedKind);
    if (!parts.hasAny({"role"}))
        return failure(
            {}, {QT_TRANSLATE_NOOP("text", "“%1” is compared with something that is never a word"), {printable(word)}},
            {QT_TRANSLATE_NOOP("text", "allowed: %1"), {"leader==2, S1.role==\"leader\", message.success==true"}});
    std::vector<std::string> roles;
    for (const Role role : {Role::follower, Role::preCandidate, Role::candidate, Role::leader})
        roles.emplace_back(roleName(role));
    if (std::find(roles.begin(), roles.end(), word) != roles.end())
        return {};
    return failure({}, {QT_TRANSLATE_NOOP("text", "there is no role “%1”"), {printable(word)}},
                   {QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(roles)}});
}

} // namespace

Expected<void> checkSearchedKind(MessageKind kind) {
    if (kind < MessageKind::clientRequest)
        return {};
    return failure(
        {}, QT_TRANSLATE_NOOP("text", "a search hands commands to the leader, so it sees no message of a client"),
        QT_TRANSLATE_NOOP("text", "allowed: the messages between servers"));
}

Expected<void> checkComparedWords(const Expression& expression) {
    for (const ComparedParts& parts : comparisonsIn(expression)) {
        for (const std::string& word : parts.words) {
            if (auto known = checkComparedWord(word, parts); !known)
                return known;
        }
    }
    return {};
}

void raiseForTerm(Limits& limits, Term term, const Cluster& start) {
    limits.raise(Allowance::elections, term - std::min(term, highestTermIn(start)));
}

void raiseForIndex(Limits& limits, Index index, const Cluster& start) {
    Index longest = 0;
    for (const Host& host : start.hosts())
        longest = std::max(longest, host.server.state().persistent.log.lastIndex());
    limits.raise(Allowance::commands, index - std::min(index, longest));
}

void raiseForNumbers(Limits& limits, const Expression& expression, const Cluster& start) {
    for (const ComparedParts& parts : comparisonsIn(expression)) {
        // These are the numbers of servers.
        if (parts.hasAny({"leader", "votedFor", "voters", "from", "to", "candidateId", "leaderId"}))
            continue;
        const std::uint64_t wanted = parts.largest + (parts.isStrict ? 1 : 0);
        const bool isTerm = parts.hasAny({"term", "log"}) || parts.lastName.ends_with("Term");
        raiseForIndex(limits, parts.place, start);
        if (parts.hasAny({"count", "applied"}))
            limits.raise(parts.hasAny({"count"}) ? Allowance::heartbeats : Allowance::crashes,
                         wanted / start.hosts().size());
        else if (parts.hasAny({"elected", "leaders"}) || (isTerm && parts.isRelative))
            limits.raise(Allowance::elections, wanted);
        else if (isTerm)
            raiseForTerm(limits, wanted, start);
        else if (parts.isRelative)
            limits.raise(Allowance::commands, parts.largest);
        else
            raiseForIndex(limits, wanted, start);
    }
}

} // namespace raft::explore
