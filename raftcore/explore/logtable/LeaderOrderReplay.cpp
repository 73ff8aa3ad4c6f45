// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/logtable/LeaderOrderReplay.h"

#include "raftcore/explain/Reach.h"
#include "raftcore/explore/search/WitnessReplay.h"

#include <algorithm>

namespace raft::explore {

static constexpr std::size_t kMostLogScenes = 6;

LeaderOrderReplay::LeaderOrderReplay(std::size_t servers, std::vector<TermPlan> termPlans)
    : run_(withManualTimers(ClusterConfiguration::ofSize(servers, 1)))
    , termPlans_(std::move(termPlans)) {}

/// A bare majority without the candidate. The next leader is asked first: it then needs only one timeout.
ServerSet LeaderOrderReplay::votersFor(const TermPlan& plan) const {
    const auto rankOf = [this](ServerId id) {
        const Log& log = cluster().server(id).persistent.log;
        return std::pair(log.lastTerm(), log.lastIndex());
    };
    const std::size_t servers = cluster().hosts().size();
    const std::size_t first = termPlans_[std::min(chapters_.size() + 1, termPlans_.size() - 1)].leader - std::size_t{1};
    ServerSet voters;
    for (std::size_t i = 0; i < servers && voters.size() < servers / 2; ++i) {
        const auto id = static_cast<ServerId>((first + i) % servers + 1);
        if (id != plan.leader && plan.electorate.contains(id) && rankOf(id) <= rankOf(plan.leader))
            voters.insert(id);
    }
    return voters;
}

bool LeaderOrderReplay::advance() {
    if (chapters_.size() == termPlans_.size())
        return false;
    const TermPlan& plan = termPlans_[chapters_.size()];
    if (!run_.elect(plan.leader, plan.term, votersFor(plan)))
        return false;
    Text elected = run_.witness().captions.back().text;
    for (std::size_t i = 0; i < plan.commands; ++i) {
        if (!run_.submit(plan.leader))
            return false;
    }
    Chapter chapter{plan, std::move(elected), run_.witness().captions.back(), {}, {}};
    for (const ServerId id : cluster().servers()) {
        if (plan.lengths[id - std::size_t{1}] == 0)
            continue;
        if (!run_.replicate(plan.leader, id, plan.lengths[id - std::size_t{1}]))
            return false;
        chapter.followers.insert(id);
    }
    chapter.ended = run_.witness().captions.back();
    chapters_.push_back(std::move(chapter));
    return true;
}

/// What the leaders of the chapters from `first` to before `end` do.
Text LeaderOrderReplay::summaryOf(std::size_t first, std::size_t end) const {
    const TermPlan& plan = chapters_[first].plan;
    if (end - first == 1) {
        Text text = chapters_[first].elected;
        if (plan.commands > 0)
            addSentences(text, {plan.commands == 1 ? QT_TRANSLATE_NOOP("text", "%1 takes one command.")
                                                   : QT_TRANSLATE_NOOP("text", "%1 takes %2 commands."),
                                {cluster().nameOf(plan.leader), number(plan.commands)}});
        return text;
    }
    std::vector<std::string> leaders;
    for (std::size_t each = first; each < end; ++each)
        leaders.push_back(cluster().nameOf(chapters_[each].plan.leader));
    return {QT_TRANSLATE_NOOP("text", "The leaders from term %1 to term %2 are %3."),
            {number(plan.term), number(chapters_[end - 1].plan.term),
             listOf(leaders, asWords(QT_TRANSLATE_NOOP("text", ", ")).c_str())}};
}

Text LeaderOrderReplay::followersOf(const Chapter& chapter) const {
    return {chapter.followers.size() == 1 ? QT_TRANSLATE_NOOP("text", "%2 accepts entries from %1.")
                                          : QT_TRANSLATE_NOOP("text", "%2 accept entries from %1."),
            {cluster().nameOf(chapter.plan.leader), explaining::namesOf(chapter.followers, cluster())}};
}

/// A scene for each term, and one more for its followers while there is room. With too many terms, the early ones
/// share.
std::vector<Caption> LeaderOrderReplay::scenes() const {
    const std::size_t count = std::min(chapters_.size(), kMostLogScenes);
    std::size_t room = kMostLogScenes - count;
    std::vector<Caption> scenes;
    for (std::size_t scene = 0, first = 0; scene < count; ++scene) {
        const std::size_t end = (chapters_.size() * (scene + 1) + count - 1) / count;
        const Chapter& last = chapters_[end - 1];
        Text text = summaryOf(first, end);
        if (!last.followers.empty() && room > 0) {
            --room;
            scenes.push_back({last.led.events, last.led.time, std::exchange(text, followersOf(last))});
        } else if (!last.followers.empty() && end - first == 1) {
            text.next.push_back(followersOf(last));
        }
        scenes.push_back({last.ended.events, last.ended.time, std::move(text)});
        first = end;
    }
    return scenes;
}

static std::string countedInRun(std::size_t count, const char* one, const char* many) {
    return count == 1 ? asWords(one) : number(count) + " " + asWords(many);
}

static bool hasReachedStart(const Cluster& cluster, const ClusterConfiguration& wanted, const ServerSet& open) {
    const auto isReached = [&](const StartingServer& server) {
        const ServerState& state = cluster.server(server.id);
        const Index last = state.persistent.log.lastIndex();
        bool isSame = last == server.lastIndex() || (last > server.lastIndex() && open.contains(server.id));
        for (Index index = 1; isSame && index <= server.lastIndex(); ++index)
            isSame = state.persistent.log.termAt(index) == server.termAt(index);
        return isSame && (server.id != wanted.leader || state.role == Role::leader);
    };
    return cluster.committed().lastIndex() >= wanted.committed &&
           std::all_of(wanted.servers.begin(), wanted.servers.end(), isReached);
}

std::optional<OccurrenceReply> LeaderOrderReplay::finish(const ClusterConfiguration& wanted, const ServerSet& open) {
    if (chapters_.size() != termPlans_.size() || !hasReachedStart(cluster(), wanted, open) || !run_.keepsPromises())
        return std::nullopt;
    OccurrenceReply reply{OccurrenceReply::Verdict::yes};

    const std::size_t accepted = run_.witness().steps - termPlans_.size() - run_.commands();
    reply.scenes = scenes();
    reply.brief = {QT_TRANSLATE_NOOP("text", "Yes, in %1 steps"), {number(run_.witness().steps)}};
    reply.detail = {
        accepted == 0   ? QT_TRANSLATE_NOOP("text", "%1 and %2")
        : accepted == 1 ? QT_TRANSLATE_NOOP("text", "%1, %2, and a follower accepts entries once")
                        : QT_TRANSLATE_NOOP("text", "%1, %2, and followers accept entries %3 times"),
        {countedInRun(termPlans_.size(), QT_TRANSLATE_NOOP("text", "1 election"),
                      QT_TRANSLATE_NOOP("text", "elections")),
         countedInRun(run_.commands(), QT_TRANSLATE_NOOP("text", "1 command"), QT_TRANSLATE_NOOP("text", "commands")),
         number(accepted)}};
    if (termPlans_.empty()) {
        reply.brief = QT_TRANSLATE_NOOP("text", "Yes, at the start");
        reply.detail = QT_TRANSLATE_NOOP("text", "Every cluster starts with empty logs.");
        run_.caption(reply.detail);
        reply.scenes = run_.witness().captions;
    }
    reply.cluster = cluster().configuration();
    reply.witness = Shared(run_.finish());
    reply.witness.own().steps -= termPlans_.empty() ? 1 : 0;
    reply.start = wanted;
    for (StartingServer& server : reply.start->servers) {
        const Log& log = cluster().server(server.id).persistent.log;
        while (server.lastIndex() < log.lastIndex())
            server.log.push_back({log.termAt(server.lastIndex() + 1)});
    }
    return reply;
}

} // namespace raft::explore
