// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/RulePage.h"

#include "raftcore/simulation/ServerVariables.h"
#include "widgets/scene/panels/Columns.h"
#include "widgets/scene/panels/Sentence.h"

#include <algorithm>
#include <array>

// Groups flow into one or two columns; each line is as tall as its text.

namespace scene {

namespace {

using raft::Rule;

const std::array kGroups{
    RuleGroup{QT_TRANSLATE_NOOP("text", "AppendEntries, at the receiver"),
              "Figure 2",
              {Rule::appendEntriesReceiver1, Rule::appendEntriesReceiver2, Rule::appendEntriesReceiver3,
               Rule::appendEntriesReceiver4, Rule::appendEntriesReceiver5}},
    RuleGroup{QT_TRANSLATE_NOOP("text", "RequestVote, at the receiver"),
              "Figure 2",
              {Rule::requestVoteReceiver1, Rule::requestVoteReceiver2}},
    RuleGroup{QT_TRANSLATE_NOOP("text", "All servers"),
              "Figure 2",
              {Rule::allServers1, Rule::allServers2, Rule::statePersistent}},
    RuleGroup{QT_TRANSLATE_NOOP("text", "Followers"), "Figure 2", {Rule::followers1, Rule::followers2}},
    RuleGroup{QT_TRANSLATE_NOOP("text", "Candidates"),
              "Figure 2",
              {Rule::candidates1, Rule::candidates2, Rule::candidates3, Rule::candidates4}},
    RuleGroup{QT_TRANSLATE_NOOP("text", "Leaders"),
              "Figure 2",
              {Rule::leaders1, Rule::leaders2, Rule::leaders3, Rule::leaders3Success, Rule::leaders3Failure,
               Rule::leaders4, Rule::stateNextIndex, Rule::stateMatchIndex}},
    RuleGroup{QT_TRANSLATE_NOOP("text", "From the paper's text"),
              "§5",
              {Rule::electionRestriction, Rule::firstComeFirstServed, Rule::randomizedTimeouts, Rule::electionTimer,
               Rule::ownTermCommit, Rule::retryForever, Rule::restartFromDisk, Rule::lateReplies,
               Rule::acceleratedBackoff}},
    RuleGroup{QT_TRANSLATE_NOOP("text", "Membership changes"),
              "§6",
              {Rule::configurationInForce, Rule::jointConsensus, Rule::singleServerChange, Rule::oneChangeAtATime,
               Rule::catchUp, Rule::leaderLeaves, Rule::leaderStickiness, Rule::configurationWhenApplied}},
    RuleGroup{QT_TRANSLATE_NOOP("text", "Snapshots"),
              "§7, Figure 13",
              {Rule::snapshotTake, Rule::snapshotSend, Rule::installSnapshotReceiver1, Rule::installSnapshotReceiver2,
               Rule::installSnapshotReceiver3, Rule::installSnapshotReceiver4, Rule::installSnapshotReceiver5,
               Rule::installSnapshotReceiver6, Rule::installSnapshotReceiver7, Rule::installSnapshotReceiver8,
               Rule::snapshotKnown}},
    RuleGroup{QT_TRANSLATE_NOOP("text", "Clients"),
              "§8",
              {Rule::redirectClients, Rule::answerAfterApply, Rule::clientRetry, Rule::clientSessions,
               Rule::exactlyOnce, Rule::monotonicReads, Rule::noOpEntry, Rule::readIndex, Rule::followerReads,
               Rule::leaseReads, Rule::localReads}},
    RuleGroup{QT_TRANSLATE_NOOP("text", "From the dissertation"),
              "D 3, 9, 10",
              {Rule::preVote, Rule::checkQuorum, Rule::leadershipTransfer, Rule::electionPriority, Rule::pipelining,
               Rule::batching, Rule::parallelWrites, Rule::flowControl}},
};

constexpr double kLine = 1.42;

/// Flows lines into columns.
class RulePagePainter : Columns {
public:
    RulePagePainter(const RulePageFrame& frame, const Canvas& canvas)
        : Columns(canvas, frame.textScale)
        , frame_(frame) {}

    Picture picture() {
        if (!frame_.filter)
            drawState();
        const auto groups = ruleGroups();
        for (std::size_t i = 0; i < groups.size(); ++i) {
            beginGroup(i, kFigureTwoGroups);
            drawGroup(groups[i], i < kFigureTwoGroups);
        }
        return finish();
    }

private:
    void drawState() {
        heading(canvas_.words.say(QT_TRANSLATE_NOOP("text", "State")),
                canvas_.words.say({QT_TRANSLATE_NOOP("text", "of %1"), {frame_.server}}));
        double names = 0;
        for (const StateLine& line : frame_.state)
            names = std::max(names, canvas_.measure.width(line.name, bold_));
        const double step = font_.size * kLine + 4;
        for (std::size_t i = 0; i < frame_.state.size(); ++i) {
            const StateLine& line = frame_.state[i];
            const Rect place{left() - 6, y(), width_ + 12, step};
            if (line.isLit)
                highlight(place.grown(-0.5), false);
            const double baseline = y() + step / 2 + kCapHeight * font_.size / 2;
            const Id id{Subject::value, 0, 0, i};
            words_.show(id);
            words_.text({left(), baseline}, line.name, bold_, canvas_.theme.ink);
            const std::string where = canvas_.words.say(line.place);
            const double whereWidth = canvas_.measure.width(where, font_);
            const double from = left() + names + 14;
            const bool showsWhere = width_ > 330 * unit_;
            const double room = left() + width_ - from - (showsWhere ? whereWidth + 10 : 0);
            words_.text({from, baseline}, elided(canvas_.measure, line.value, font_, room), font_, canvas_.theme.ink);
            if (showsWhere)
                words_.text({left() + width_, baseline}, where, font_, canvas_.theme.soft, Anchor::right);
            if (line.variable)
                hits_.push_back({hitArea(place), kPartRank, id});
            y() += step;
        }
    }

    void drawGroup(const RuleGroup& group, bool isNumbered) {
        // A search also finds the rules of features that are off.
        std::vector<Rule> rules = frame_.filter ? group.rules : rulesInUse(group, frame_.options);
        std::erase_if(rules,
                      [this](Rule rule) { return frame_.filter && !frame_.filter(searchedText(rule, canvas_.words)); });
        if (rules.empty())
            return;
        heading(canvas_.words.say(group.title), isNumbered ? std::string() : canvas_.words.section(group.section));
        for (const Rule rule : rules)
            drawRule(rule, isNumbered ? numberOf(rule) : std::string());
    }

    void drawRule(Rule rule, const std::string& number) {
        const std::uint32_t count = frame_.counts[static_cast<std::size_t>(rule)];
        const bool isLit = std::find(frame_.lit.begin(), frame_.lit.end(), rule) != frame_.lit.end();
        const double indent = 20 * unit_;
        const double counts = 44 * unit_;
        const Font font = isLit ? bold_ : font_;
        const std::vector<std::string> lines = wrapped(
            canvas_.measure, canvas_.words.say(raft::ruleText(rule).sentence), font, width_ - indent - counts, 8);
        const double line = font_.size * 1.3;
        // The rules of Figure 2 end with their section, as they do there.
        const std::string section =
            number.empty() ? std::string() : canvas_.words.section(raft::ruleText(rule).section);
        const double end = lines.empty() ? 0 : canvas_.measure.width(lines.back() + " ", font);
        const bool isBelow = !section.empty() && end + canvas_.measure.width(section, font_) > width_ - indent - counts;
        const auto rows = static_cast<double>(lines.size() + (isBelow ? 1 : 0));
        const double height = line * rows + 7;
        const Rect place{left() - 6, y(), width_ + 12, height};
        if (isLit)
            highlight(place.grown(-0.5), true);
        const Color ink = count == 0 ? canvas_.theme.soft : canvas_.theme.ink;
        const Id id{Subject::rule, 0, 0, static_cast<std::uint64_t>(rule) + 1};
        words_.show(id);
        const double baseline = y() + 3.5 + line / 2 + kCapHeight * font_.size / 2;
        words_.text({left(), baseline}, number.empty() ? "·" : number, bold_,
                    isLit ? canvas_.theme.accent : canvas_.theme.soft);
        words_.text({left() + width_, baseline}, count == 0 ? "–" : std::to_string(count) + "×", font, ink,
                    Anchor::right);
        words_.lines({left() + indent, baseline}, lines, font, ink, line, 0);
        words_.text({left() + indent + (isBelow ? 0 : end), baseline + line * (rows - 1)}, section, font_,
                    canvas_.theme.accent);
        hits_.push_back({hitArea(place), kPartRank, id});
        y() += height;
    }

    const RulePageFrame& frame_;
};

std::string peersText(const raft::Cluster& cluster, const raft::ServerState& state,
                      raft::Index raft::Progress::*value) {
    std::string text;
    for (const raft::Progress& peer : state.peers)
        text += (text.empty() ? "" : " · ") + cluster.nameOf(peer.peer) + " " + std::to_string(peer.*value);
    return text.empty() ? "—" : text;
}

/// The terms of the last entries.
std::string termsText(const raft::Log& log) {
    constexpr raft::Index kShown = 12;
    const raft::Index first = std::max(log.baseIndex(), log.lastIndex() > kShown ? log.lastIndex() - kShown : 0) + 1;
    std::string text = first > 1 ? "…" : "";
    for (raft::Index index = first; index <= log.lastIndex(); ++index)
        text += (text.empty() ? "" : " ") + std::to_string(log.termAt(index));
    return text.empty() ? "—" : text;
}

} // namespace

std::span<const RuleGroup> ruleGroups() { return kGroups; }

std::string searchedText(Rule rule, const Words& words) {
    const raft::RuleText& text = raft::ruleText(rule);
    return words.say(text.title) + " " + words.section(text.section) + " " + words.say(text.sentence);
}

std::string numberOf(Rule rule) {
    const std::string id = raft::ruleText(rule).id;
    const std::size_t digit = id.find_first_of("0123456789");
    return digit == std::string::npos ? std::string() : id.substr(digit, 1);
}

static bool isInUse(Rule rule, const raft::Options& options) {
    // The rules about snapshots are consecutive in the catalogue.
    if (rule >= Rule::snapshotTake && rule <= Rule::installSnapshotReceiver8)
        return options.snapshots.on;
    const bool changes = options.jointConsensus || options.singleServerChanges;
    const std::initializer_list<std::pair<Rule, bool>> optional{
        {Rule::acceleratedBackoff, options.acceleratedBackoff},
        {Rule::noOpEntry, options.noOp},
        {Rule::leaderStickiness, options.leaderStickiness},
        {Rule::preVote, options.preVote},
        {Rule::checkQuorum, options.checkQuorum},
        {Rule::leadershipTransfer, options.leadershipTransfer},
        {Rule::readIndex, options.readIndex},
        {Rule::followerReads, options.readIndex},
        {Rule::leaseReads, options.leaseReads},
        {Rule::clientSessions, options.sessions},
        {Rule::exactlyOnce, options.sessions},
        {Rule::jointConsensus, options.jointConsensus},
        {Rule::singleServerChange, options.singleServerChanges},
        {Rule::configurationInForce, changes},
        {Rule::oneChangeAtATime, changes},
        {Rule::catchUp, changes},
        {Rule::leaderLeaves, changes},
        {Rule::configurationWhenApplied, options.applyTimeConfiguration},
        {Rule::electionPriority, options.electionPriority},
        {Rule::pipelining, options.pipelining > 0},
        {Rule::batching, options.batching > 0},
        {Rule::parallelWrites, options.asyncWrites},
        {Rule::flowControl, options.uncommittedEntries > 0 || options.inFlightBytes > 0}};
    return std::none_of(optional.begin(), optional.end(),
                        [rule](const auto& each) { return each.first == rule && !each.second; });
}

std::vector<Rule> rulesInUse(const RuleGroup& group, const raft::Options& options) {
    std::vector<Rule> rules = group.rules;
    std::erase_if(rules, [&options](Rule rule) { return !isInUse(rule, options); });
    return rules;
}

std::vector<StateLine> stateLines(const raft::Cluster& cluster, raft::ServerId server,
                                  const std::vector<raft::Change>& changes) {
    using raft::Field;
    const raft::ServerState& state = cluster.server(server);
    const char* disk = QT_TRANSLATE_NOOP("text", "on disk");
    std::vector<StateLine> lines;
    const auto add = [&](Field field, std::string value, const char* place, bool isOne = true) {
        const auto changed = std::find_if(changes.begin(), changes.end(), [&](const raft::Change& change) {
            return change.server == server && change.field == field;
        });
        const bool isLit = changed != changes.end();
        const auto* before = isLit ? std::get_if<std::int64_t>(&changed->from) : nullptr;
        if (before && isOne && field != Field::votedFor)
            value = std::to_string(*before) + " → " + value;
        StateLine line{raft::fieldName(field) + std::string(isOne ? "" : "[]"), std::move(value), place};
        if (isOne || field == Field::log)
            line.variable = raft::Variable{server, field};
        line.isLit = isLit;
        lines.push_back(std::move(line));
    };
    const auto textOf = [&](const raft::ServerVariable& variable) {
        const std::uint64_t value = variable.read(state);
        return !variable.isServer ? std::to_string(value)
               : value == 0       ? "—"
                                  : cluster.nameOf(static_cast<raft::ServerId>(value));
    };
    for (const raft::ServerVariable& each : raft::kPersistentVariables)
        add(each.field, textOf(each), disk);
    add(Field::log, termsText(state.persistent.log), disk, false);
    for (const raft::ServerVariable& each : raft::kVolatileVariables)
        add(each.field, textOf(each), QT_TRANSLATE_NOOP("text", "in memory"));
    if (state.role != raft::Role::leader)
        return lines;
    for (const raft::LeaderVariable& each : raft::kLeaderVariables)
        add(each.field, peersText(cluster, state, each.member), QT_TRANSLATE_NOOP("text", "while it leads"), false);
    return lines;
}

Picture rulePage(const RulePageFrame& frame, const Canvas& canvas) { return RulePagePainter(frame, canvas).picture(); }

} // namespace scene
