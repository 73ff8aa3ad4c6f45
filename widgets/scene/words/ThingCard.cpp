// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/words/ThingCard.h"

#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/SettingActions.h"
#include "widgets/scene/frame/Choices.h"
#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/words/Describe.h"
#include "widgets/scene/words/OrderWords.h"

namespace scene {
namespace {

class CardMaker {
public:
    CardMaker(const raft::Cluster& cluster, const Words& words) : cluster_(cluster), words_(words) {}

    ThingCard ofServer(const raft::Host& host, bool isPlaying) {
        const raft::ServerState& state = host.server.state();
        const raft::ServerId id = host.id();
        card_.title = serverTitle(host);
        if (host.knows(raft::part::kVotedFor))
            addFact("votedFor", state.persistent.votedFor == 0 ? "–" : cluster_.nameOf(state.persistent.votedFor));
        if (!host.stopped && host.knows(raft::part::kCommitIndex))
            addFact("commitIndex", raft::number(state.commitIndex));
        if (!host.stopped && host.knows(raft::part::kLastApplied))
            addFact("lastApplied", raft::number(state.lastApplied));
        const bool leads = state.role == raft::Role::leader;
        if (const raft::Due& timer = leads ? host.heartbeatTimer : host.electionTimer; host.isActive() && timer.isSet())
            addFact(words_.say(leads ? QT_TRANSLATE_NOOP("text", "next heartbeat")
                                     : QT_TRANSLATE_NOOP("text", "election timeout")),
                    timeUntil(timer.time));
        addButton(host.stopped ? QT_TRANSLATE_NOOP("text", "Restart") : QT_TRANSLATE_NOOP("text", "Stop"),
                  {stopOrRestart(host)});
        if (!host.stopped && (!host.isGuest() || cluster_.isLive()))
            card_.buttons.push_back({words_.say(QT_TRANSLATE_NOOP("text", "Send")), {raft::action::Submit{{}, id}}});
        const auto isCutOff = [&](const raft::Host& other) {
            return other.id() == id || cluster_.network().isCut(id, other.id());
        };
        if (!std::all_of(cluster_.hosts().begin(), cluster_.hosts().end(), isCutOff))
            addButton(QT_TRANSLATE_NOOP("text", "Isolate"),
                      {raft::refinedPartition(cluster_, raft::action::Partition{{{id}}})});
        else if (cluster_.network().hasCuts())
            addButton(QT_TRANSLATE_NOOP("text", "Heal all"), {raft::action::HealAll{}});
        if (auto losing = stopLosingMessages(cluster_, id); !isPlaying && losing.size() > 1)
            addButton(QT_TRANSLATE_NOOP("text", "Stop, and lose its messages in flight"), std::move(losing), true);
        return std::move(card_);
    }

    ThingCard ofLink(const Id& link) {
        const std::vector<std::string> ends{cluster_.nameOf(link.server), cluster_.nameOf(link.peer)};
        const bool up = cluster_.network().isCut(link.server, link.peer);
        const bool down = cluster_.network().isCut(link.peer, link.server);
        card_.title = words_.say({up && down ? QT_TRANSLATE_NOOP("text", "The link %1–%2 is cut")
                                  : up       ? QT_TRANSLATE_NOOP("text", "The link is cut from %1 to %2")
                                  : down     ? QT_TRANSLATE_NOOP("text", "The link is cut from %2 to %1")
                                             : QT_TRANSLATE_NOOP("text", "The link %1–%2"),
                                  ends});
        addButton(up || down ? QT_TRANSLATE_NOOP("text", "Heal") : QT_TRANSLATE_NOOP("text", "Cut"),
                  {toggledLink(cluster_.network(), link.server, link.peer)});
        const raft::TimeRange latency = cluster_.linkTiming(link.server, link.peer).latency;
        if (cluster_.check(delayOfLink(link, latency.high).front()))
            card_.delay = (latency.low + latency.high) / 2;
        return std::move(card_);
    }

    ThingCard ofMessage(const raft::InFlight& flight) {
        constexpr raft::Time kDelay = 50'000;
        const raft::Message& message = *flight.message;
        card_.title = capitalized(message.isHeartbeat() ? words_.say(QT_TRANSLATE_NOOP("text", "Heartbeat"))
                                                        : messageKindWords(message, words_));
        addFact(words_.say(QT_TRANSLATE_NOOP("text", "way")),
                cluster_.nameOf(message.from) + " → " + cluster_.nameOf(message.to));
        if (!message.isClients())
            addFact("term", raft::number(message.term));
        if (const auto* request = std::get_if<raft::AppendEntries>(&message.body); request && !request->entries.empty())
            addFact("entries", shortCommand(request->entries.front()) + (request->entries.size() > 1 ? " …" : ""));
        const raft::action::MessageChoice choice{flight.id, {}, 0, 0};
        addButton(QT_TRANSLATE_NOOP("text", "Drop"), {raft::action::Drop{choice}});
        addButton(QT_TRANSLATE_NOOP("text", "Delay"), {raft::action::Delay{choice, kDelay}});
        addButton(QT_TRANSLATE_NOOP("text", "Deliver"), {raft::action::Deliver{choice}});
        return std::move(card_);
    }

private:
    [[nodiscard]] std::string serverTitle(const raft::Host& host) const {
        const raft::ServerState& state = host.server.state();
        const std::vector<std::string> values{cluster_.nameOf(host.id()), raft::number(state.persistent.currentTerm)};
        if (!host.knows(raft::part::kRole) || !host.knows(raft::part::kCurrentTerm))
            return values.front();
        return words_.say({host.stopped                         ? QT_TRANSLATE_NOOP("text", "%1, stopped in term %2")
                           : host.paused                        ? QT_TRANSLATE_NOOP("text", "%1, paused in term %2")
                           : state.role == raft::Role::leader   ? QT_TRANSLATE_NOOP("text", "%1, leader of term %2")
                           : state.role == raft::Role::follower ? QT_TRANSLATE_NOOP("text", "%1, follower in term %2")
                                                                : QT_TRANSLATE_NOOP("text", "%1, candidate in term %2"),
                           values});
    }
    [[nodiscard]] std::string timeUntil(raft::Time time) const {
        constexpr raft::Time kMillisecond = 1'000;
        return words_.say({QT_TRANSLATE_NOOP("text", "in %1 ms"),
                           {raft::number((time - cluster_.now() + kMillisecond - 1) / kMillisecond)}});
    }
    void addFact(std::string name, std::string value) { card_.facts.push_back({std::move(name), std::move(value)}); }
    void addButton(const char* label, std::vector<raft::Action> actions, bool isVariant = false) {
        if (cluster_.check(actions.back()))
            card_.buttons.push_back({words_.say(label), std::move(actions), isVariant});
    }

    const raft::Cluster& cluster_;
    const Words& words_;
    ThingCard card_;
};

} // namespace

std::optional<ThingCard> cardOf(const raft::Cluster& cluster, const Id& id, const Words& words, bool isPlaying) {
    CardMaker maker(cluster, words);
    const raft::Host* host = id.server == 0 ? nullptr : cluster.findHost(id.server);
    if (id.subject == Subject::server && host)
        return maker.ofServer(*host, isPlaying);
    if (id.subject == Subject::link && host && cluster.findHost(id.peer))
        return maker.ofLink(id);
    const raft::InFlight* flight = id.subject == Subject::message ? cluster.findMessage(id.number) : nullptr;
    return flight ? std::optional(maker.ofMessage(*flight)) : std::nullopt;
}

std::vector<raft::Action> delayOfLink(const Id& link, raft::Time delay) {
    raft::action::SetTiming up;
    up.latency = raft::TimeRange{delay, delay};
    raft::action::SetTiming down = up;
    up.from = down.to = link.server;
    up.to = down.from = link.peer;
    return {up, down};
}

} // namespace scene
