// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/model/Formula.h"

#include "raftcore/explore/model/FormulaReading.h"
#include "raftcore/lesson/RunFacts.h"
#include "raftcore/values/Letters.h"

#include <set>

namespace raft::explore {

namespace {

std::unexpected<Error> unknownToSearch(const std::string& name) {
    return failure({}, {QT_TRANSLATE_NOOP("text", "a search does not know “%1”"), {printable(name)}},
                   {QT_TRANSLATE_NOOP("text", "allowed: %1"),
                    {"S1.FIELD, was.S1.FIELD, before.S1.FIELD, message.FIELD, leader, leaders, committed, elected, "
                     "applied(INDEX), cut(SERVER), count(\"MESSAGES\")"}});
}

/// The position of "S1" in a path.
std::size_t serverPartOf(const std::vector<PathPart>& path) {
    return path.size() > 1 && (path[0].name == "was" || path[0].name == "before") ? 1 : 0;
}

std::optional<ServerId> serverInPath(const std::vector<PathPart>& path) {
    const std::string& name = path[serverPartOf(path)].name;
    return name.starts_with('S') ? numberIn<ServerId>(name.substr(1)) : std::nullopt;
}

/// Null unless the path is a call with one such argument.
template <class Value>
const Value* soleArgumentOf(const std::vector<PathPart>& path) {
    return path.size() == 2 && path[1].values.size() == 1 ? std::get_if<Value>(path[1].values.data()) : nullptr;
}

Expected<void> checkMessageField(const std::string& name) {
    std::set<std::string> names{"kind", "from", "to"};
    for (const Message::Body& body : std::initializer_list<Message::Body>{RequestVote(), RequestVoteReply(),
                                                                          AppendEntries(), AppendEntriesReply()}) {
        for (const auto& field : fieldTextsOf(Message(1, 2, 1, body)))
            names.insert(field.first);
    }
    names.insert({"lastIncludedIndex", "lastIncludedTerm"});
    if (names.contains(name))
        return {};
    return failure({}, {QT_TRANSLATE_NOOP("text", "there is no “%1”"), {"message." + printable(name)}},
                   {QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(names)}});
}

Expected<void> checkSelection(const MessageSelection& selection) {
    const MessageKind kind = selection.choice.message.value_or(MessageKind());
    for (const auto& field : selection.fields) {
        // The fields of the rarer kinds are not listed.
        if (auto known = checkMessageField(field.first); !known && kind <= MessageKind::appendEntriesReply)
            return known;
    }
    return checkSearchedKind(kind);
}

LessonValue valueOfMessage(const Message& message, const std::string& name) {
    if (name == "kind")
        return std::string(messageKindName(message.kind()));
    if (name == "from" || name == "to")
        return std::int64_t{name == "to" ? message.to : message.from};
    const std::string text = fieldTextsOf(message)[name];
    if (const auto whole = numberIn(text))
        return static_cast<std::int64_t>(*whole);
    return text == "true" || text == "false" ? LessonValue(text == "true") : LessonValue();
}

LessonValue valueOfLeaders(const Formula::Situation& situation, bool isCount) {
    const ServerState* latest = nullptr;
    std::int64_t count = 0;
    for (const ServerState* each : situation.servers) {
        if (each->role != Role::leader)
            continue;
        ++count;
        if (!latest || each->persistent.currentTerm > latest->persistent.currentTerm)
            latest = each;
    }
    return isCount ? LessonValue(count) : latest ? LessonValue(std::int64_t{latest->id}) : LessonValue();
}

/// What is counted must be known before the search begins.
bool hasComputedArgument(const Expression& expression) {
    return std::any_of(expression.operands.begin(), expression.operands.end(), [&expression](const Expression& each) {
        return expression.part.kind == PathPart::Kind::call ? each.kind != Expression::Kind::literal
                                                            : hasComputedArgument(each);
    });
}

} // namespace

Formula::Situation Formula::situationOf(const Cluster& cluster) {
    Situation situation;
    for (const Host& host : cluster.hosts())
        situation.servers.push_back(&host.server.state());
    return situation;
}

Expected<Formula> Formula::read(std::string text, const Cluster& start) {
    auto parsed = parseExpression(text);
    if (!parsed)
        return std::unexpected(parsed.error());
    if (hasComputedArgument(*parsed))
        return failure({}, QT_TRANSLATE_NOOP("text", "the function takes other arguments"),
                       {QT_TRANSLATE_NOOP("text", "allowed: %1"), {"applied(2), cut(1), count(\"RequestVote\")"}});
    Formula formula(std::move(text), start);
    formula.expression_ = std::move(*parsed);
    // Nothing is short-circuited, so one evaluation meets every name.
    const auto value = evaluateWithNulls(formula.expression_, [&](const Path& path) {
        return formula.valueOf(path, situationOf(start)).and_then([&](const LessonValue& found) {
            return formula.note(path).transform([&found] { return found; });
        });
    });
    if (!value)
        return std::unexpected(value.error());
    if (!std::holds_alternative<bool>(*value))
        return failure({}, QT_TRANSLATE_NOOP("text", "the expression is neither true nor false"),
                       QT_TRANSLATE_NOOP("text", "allowed: comparisons, as in leader==2"));
    return checkComparedWords(formula.expression_).transform([&formula] { return formula; });
}

Expected<void> Formula::note(const Path& path) {
    const std::string& name = path[0].name;
    seesSteps_ = seesSteps_ || name == "before" || name == "message";
    seesMessages_ = seesMessages_ || name == "count" || name == "message";
    const auto server = serverInPath(path);
    const std::string& field = path[std::min(serverPartOf(path) + 1, path.size() - 1)].name;
    // These tell servers apart without naming them.
    for (const char* each :
         {"leader", "leaders", "votedFor", "voters", "nextIndex", "matchIndex", "from", "to", "count", "cut"}) {
        if (name == each || field == each)
            servers_ = start_.servers();
    }
    if (server)
        servers_.insert(*server);
    if (name == "message")
        return checkMessageField(field);
    if (auto noted = noteApplying(path, field); !noted)
        return noted;
    return server || name.starts_with("leader") || name == "cut" ? Expected<void>() : addCounter(path);
}

Expected<void> Formula::noteApplying(const Path& path, const std::string& field) {
    const auto server = serverPartOf(path) == 0 ? serverInPath(path) : std::nullopt;
    if (server && field == "commitIndex")
        committing_.insert(*server);
    if (server && field == "lastApplied")
        applying_.insert(*server);
    if (!applying_.empty() || path[0].name == "applied")
        seesApplying_ = seesSteps_ = true;
    if (committing_.intersection(applying_).size() < 2)
        return {};
    return failure(
        {}, QT_TRANSLATE_NOOP("text", "in a search, each server applies its entries before the next one takes a step"),
        QT_TRANSLATE_NOOP("text", "allowed: both commitIndex and lastApplied of one server at a time"));
}

Expected<void> Formula::addCounter(const Path& path) {
    if (counterOf(path) < counters_.size())
        return {};
    const std::string& name = path[0].name;
    Counter counter{name, path.back().values, {}, name == "committed"};
    if (const auto* text = soleArgumentOf<std::string>(path); text && name == "count") {
        const auto selection = messageSelectionOf(*text);
        if (!selection)
            return std::unexpected(selection.error());
        counter.messages = *selection;
        if (auto seen = checkSelection(counter.messages); !seen)
            return seen;
    } else if (name == "applied" ? !soleArgumentOf<std::int64_t>(path)
                                 : path.size() > 1 || (name != "elected" && !counter.isLevel)) {
        return unknownToSearch(name);
    }
    counters_.push_back(std::move(counter));
    return mustBeWithin("", QT_TRANSLATE_NOOP("text", "the expression counts %1 things"), counters_.size(), 0,
                        Counts().size());
}

std::size_t Formula::counterOf(const Path& path) const {
    const auto isIt = [&path](const Counter& each) {
        return each.name == path[0].name && each.arguments == path.back().values;
    };
    return static_cast<std::size_t>(std::find_if(counters_.begin(), counters_.end(), isIt) - counters_.begin());
}

Expected<LessonValue> Formula::valueOfServer(const Path& path, const Situation& situation) const {
    const auto* cut = path[0].name == "cut" ? soleArgumentOf<std::int64_t>(path) : nullptr;
    const ServerId id = cut ? static_cast<ServerId>(*cut) : serverInPath(path).value_or(0);
    const Host* host = start_.findHost(id);
    if (!host)
        return failure({}, {QT_TRANSLATE_NOOP("text", "there is no server %1"), {number(id)}},
                       {QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(start_.servers())}});
    const ServerState* state = situation.servers[static_cast<std::size_t>(host - start_.hosts().data())];
    if (cut && host->server.state().persistent.log.lastIndex() == 0)
        return failure(
            {},
            {QT_TRANSLATE_NOOP("text",
                               "cut(%1) is about the entries that S%1 holds when the search starts, and it holds none"),
             {number(id)}},
            {QT_TRANSLATE_NOOP("text", "allowed: %1"), {"{\"deleted\":1}, before.S1.log[1]<S1.log[1]"}});
    if (cut)
        return firstLostIndex(host->server.state().persistent.log, state->persistent.log);
    // A search makes up its own commands, and restarts a server in the step in which it crashes.
    for (const PathPart& part : path) {
        if (part.name == "keys" || part.name == "lastAnswer" || part.name == "stopped")
            return unknownToSearch(part.name);
    }
    if (path[0].name == "was")
        state = &host->server.state();
    if (path[0].name == "before" && situation.before && situation.before->id == id)
        state = situation.before;
    return serverField(start_, *state, path, serverPartOf(path) + 1);
}

Expected<LessonValue> Formula::valueOf(const Path& path, const Situation& situation) const {
    const std::string& name = path[0].name;
    if (serverInPath(path) || name == "cut")
        return valueOfServer(path, situation);
    if (name == "message" && path.size() == 2)
        return situation.message ? valueOfMessage(*situation.message, path[1].name) : LessonValue();
    if (path.size() == 1 && (name == "leader" || name == "leaders"))
        return valueOfLeaders(situation, name == "leaders");
    if (name != "committed" && name != "elected" && name != "applied" && name != "count")
        return unknownToSearch(name);
    const std::size_t counter = counterOf(path);
    const Index first = name == "committed" ? start_.committed().lastIndex() : 0;
    return static_cast<std::int64_t>(first + (counter < counters_.size() ? situation.counts[counter] : 0));
}

Formula::Counts Formula::countsOf(const ServerState& before, const ServerState& after, const Message* message) const {
    Counts counts{};
    for (std::size_t i = 0; i < counters_.size(); ++i) {
        const Counter& counter = counters_[i];
        if (counter.isLevel) {
            const Index first = start_.committed().lastIndex();
            counts[i] = static_cast<std::uint8_t>(std::clamp(after.commitIndex, first, first + 255) - first);
        } else if (counter.name == "applied") {
            const auto index = static_cast<Index>(std::get<std::int64_t>(counter.arguments[0]));
            counts[i] = before.lastApplied < index && index <= after.lastApplied ? 1 : 0;
        } else if (counter.name == "count") {
            counts[i] = message && counter.messages.fits(*message) ? 1 : 0;
        } else {
            counts[i] = before.role != Role::leader && after.role == Role::leader ? 1 : 0;
        }
    }
    return counts;
}

Formula::Counts Formula::combined(Counts run, const Counts& step) const {
    for (std::size_t i = 0; i < counters_.size(); ++i)
        run[i] = counters_[i].isLevel ? std::max(run[i], step[i])
                                      : static_cast<std::uint8_t>(std::min(255, run[i] + step[i]));
    return run;
}

bool Formula::holds(const Situation& situation) const {
    const auto holdsIn = [this](const Situation& moment) {
        return evaluateWithNulls(expression_, [&](const Path& path) { return valueOf(path, moment); }) ==
               LessonValue(true);
    };
    if (holdsIn(situation))
        return true;
    if (!seesApplying_ || !situation.before)
        return false;
    Situation within = situation;
    const ServerState*& own =
        within.servers[static_cast<std::size_t>(start_.findHost(situation.before->id) - start_.hosts().data())];
    if (own->lastApplied <= situation.before->lastApplied)
        return false;
    ServerState unapplied = *own;
    unapplied.lastApplied = situation.before->lastApplied;
    const Counts applied = countsOf(unapplied, *std::exchange(own, &unapplied), nullptr);
    for (std::size_t i = 0; i < counters_.size(); ++i)
        within.counts[i] = static_cast<std::uint8_t>(within.counts[i] - (counters_[i].isLevel ? 0 : applied[i]));
    return holdsIn(within);
}

} // namespace raft::explore
