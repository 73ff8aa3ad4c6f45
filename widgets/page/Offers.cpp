// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/Offers.h"

#include "raftcore/simulation/Parting.h"
#include "raftcore/simulation/actions/ActionPlace.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/MembershipActions.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/simulation/actions/SettingActions.h"
#include "widgets/scene/frame/Choices.h"
#include "widgets/scene/frame/Pace.h"
#include "widgets/scene/sheet/SheetParts.h"
#include "widgets/scene/words/Asking.h"
#include "widgets/scene/words/Describe.h"
#include "widgets/scene/words/OrderWords.h"

#include <algorithm>
#include <utility>

// Offers only what is possible at the present moment.

namespace scene {

using namespace raft::action;

namespace {

class OfferMaker {
public:
    OfferMaker(const raft::Cluster& cluster, const Words& words, bool all)
        : cluster_(cluster)
        , words_(words)
        , all_(all) {}

    std::vector<Offer> run(const Id& id) {
        for (AnsweredQuestion& each : questionsAbout(cluster_, id, words_))
            offers_.push_back({std::move(each.text), std::nullopt, false, false, std::move(each.answer)});
        if (all_ && id.number != 0 && (id.subject == Subject::entry || id.subject == Subject::committed))
            addForEntry(id);
        if (id.subject == Subject::message) {
            addForMessage(id.number);
        } else if (id.subject == Subject::link) {
            addForLink(id.server, id.peer);
        } else if (const raft::Host* host = id.server == 0 ? nullptr : cluster_.findHost(id.server)) {
            addForServer(*host);
        } else if (all_) {
            addForCluster();
        }
        isMore_ = false;
        if (cluster_.network().hasCuts())
            add(HealAll{});
        // Rarely used offers come last.
        std::stable_partition(offers_.begin(), offers_.end(), [](const Offer& each) { return !each.isMore; });
        return std::move(offers_);
    }

private:
    void add(const raft::Action& action) { add(action, orderWords(action, cluster_, words_)); }
    void add(const raft::Action& action, std::string label) {
        if (cluster_.check(action))
            offers_.push_back({std::move(label), action, false, isMore_});
    }

    void addForEntry(const Id& id) {
        const bool isCommitted = id.subject == Subject::committed;
        Offer origin{words_.say(isCommitted ? QT_TRANSLATE_NOOP("text", "Go to where it was committed")
                                            : QT_TRANSLATE_NOOP("text", "Go to the event that wrote it")),
                     std::nullopt};
        origin.origin = raft::Variable{id.server, raft::Field::log, 0, id.number};
        offers_.push_back(std::move(origin));
        if (!isCommitted)
            offers_.push_back({words_.say(QT_TRANSLATE_NOOP("text", "Show all fields")), std::nullopt, false, false,
                               capitalized(describe(Frame{cluster_}, id, words_))});
    }

    void addForMessage(std::uint64_t number) {
        // It is clear which message is meant, and its number means nothing to a reader.
        const std::string message = words_.say(QT_TRANSLATE_NOOP("text", "this message"));
        const auto addFor = [&](const auto& action) {
            add(action, capitalized(words_.say({action.kOrder, {message}})));
        };
        const MessageChoice choice{number, {}, 0, 0};
        addFor(Deliver{choice});
        addFor(Drop{choice});
        addFor(Duplicate{choice});
        if (all_)
            add(Delay{choice, 50'000}, words_.say(QT_TRANSLATE_NOOP("text", "Delay it by 50 ms")));
    }

    void addForLink(raft::ServerId from, raft::ServerId to) {
        add(toggledLink(cluster_.network(), from, to));
        if (!all_)
            return;
        add(Cut{from, to, true});
        add(Cut{to, from, true});
    }

    void addForServer(const raft::Host& host) {
        const raft::ServerId id = host.id();
        add(stopOrRestart(host));
        if (all_)
            add(pauseOrResume(host));
        if (host.server.state().role != raft::Role::leader)
            add(Timeout{id});
        const Partition alone{{{id}}};
        add(raft::refinedPartition(cluster_, alone), orderWords(alone, cluster_, words_));
        if (!host.stopped && !host.isGuest())
            offers_.push_back(
                {words_.say({QT_TRANSLATE_NOOP("text", "Submit a command to %1…"), {cluster_.nameOf(id)}}),
                 Submit{{}, id}, true, false});
        if (!all_)
            return;
        addReads(host);
        if (host.server.state().role == raft::Role::leader)
            addConfigurations(host);
        isMore_ = true;
        if (host.server.state().role == raft::Role::leader)
            add(Heartbeat{id});
        add(TakeSnapshot{id});
        add(Transfer{id});
        add(RemoveServer{id});
        add(Promote{id});
        for (const raft::DiskState state : {raft::DiskState::ok, raft::DiskState::slow, raft::DiskState::full})
            add(Disk{id, state});
        const std::vector<std::string> name{cluster_.nameOf(id)};
        add(Clock{id, raft::kTrueSpeed * 2, 0},
            words_.say({QT_TRANSLATE_NOOP("text", "Let %1's clock run twice as fast"), name}));
        add(Clock{id, raft::kTrueSpeed / 2, 0},
            words_.say({QT_TRANSLATE_NOOP("text", "Let %1's clock run half as fast"), name}));
    }

    /// Reads the way this cluster's clients do: without a log entry, if that option is on.
    void addReads(const raft::Host& host) {
        constexpr std::size_t kMostKeys = 3;
        const auto mode = cluster_.options().readIndex ? raft::ReadMode::readIndex : raft::ReadMode::log;
        for (const std::string& key : firstKeys(host, kMostKeys))
            add(Read{key, host.id(), mode});
    }

    /// Learners can join the voters, or replace all of them but the leader.
    void addConfigurations(const raft::Host& leader) {
        const raft::Configuration& now = leader.server.state().configuration;
        if (now.learners.empty())
            return;
        raft::ServerSet replaced = now.learners;
        replaced.insert(leader.id());
        for (const raft::ServerSet& voters : {now.voters.united(now.learners), replaced}) {
            raft::Configuration target;
            target.voters = voters;
            add(changeTo(target, /*joint=*/true));
        }
    }

    void addForCluster() {
        if (const raft::ServerId leader = cluster_.leader())
            add(Stop{leader});
        const AddServer joins{lowestFreeId(cluster_), true};
        add(joins);
        if (!cluster_.options().jointConsensus && !cluster_.options().singleServerChanges && cluster_.leader() != 0 &&
            !cluster_.hasGuests()) {
            SetOptions joint{};
            joint.jointConsensus = true;
            offers_.push_back({words_.say({QT_TRANSLATE_NOOP("text", "Switch joint consensus on, and add %1"),
                                           {cluster_.nameOf(joins.server)}}),
                               joins});
            offers_.back().before = {joint};
        }
        isMore_ = true;
        for (const raft::Action& each : raft::plainActions()) {
            if (!each.is<HealAll>())
                add(each);
        }
        for (std::size_t i = 0; i < 3; ++i) {
            if (!(raft::weatherAt(i) == cluster_.weather()))
                add(SetWeather{raft::weatherAt(i)});
        }
    }

    const raft::Cluster& cluster_;
    const Words& words_;
    bool all_;
    bool isMore_ = false;
    std::vector<Offer> offers_;
};

} // namespace

std::vector<Offer> offersFor(const raft::Cluster& cluster, const Id& id, const Words& words, bool all) {
    return OfferMaker(cluster, words, all).run(id);
}

void addCard(std::vector<Offer>& offers, const ThingCard& card) {
    std::vector<Offer> all;
    for (const ThingCard::Button& button : card.buttons) {
        Offer& offer = all.emplace_back(Offer{button.label, button.actions.back(), button.actions.back().is<Submit>()});
        offer.before.assign(button.actions.begin(), button.actions.end() - 1);
        offer.isOnCard = true;
        // The other one asks which command to send.
        if (!offer.asksCommand)
            std::erase_if(offers, [&offer](const Offer& each) { return each.action == offer.action; });
    }
    for (Offer& each : offers) {
        each.isMore = true;
        all.push_back(std::move(each));
    }
    offers = std::move(all);
}

std::vector<Offer> speedOffers(double present, const Words& words) {
    std::vector<double> speeds{1.0 / 200, 1.0 / 100, kOpeningSpeed, 1.0 / 20, 1.0 / 5, 1, 10};
    const auto next = std::lower_bound(speeds.begin(), speeds.end(), present);
    if (next == speeds.end() || *next != present)
        speeds.insert(next, present);
    std::vector<Offer> offers;
    for (const double speed : speeds) {
        const std::string label = words.say({speed == 1  ? QT_TRANSLATE_NOOP("text", "Real time")
                                             : speed < 1 ? QT_TRANSLATE_NOOP("text", "%1 of real time")
                                                         : QT_TRANSLATE_NOOP("text", "%1 real time"),
                                             {speedLabel(speed, words)}});
        offers.push_back({speed == present ? "✓ " + label : label, std::nullopt});
        offers.back().speed = speed;
    }
    return offers;
}

} // namespace scene
