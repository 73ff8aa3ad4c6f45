// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Invariants.h"
#include "raftcore/simulation/MadeUp.h"
#include "raftcore/simulation/actions/Actions.h"

#include <algorithm>
#include <array>

// Which actions are impossible now, and why.

namespace raft {

namespace {

/// Checks one action against the present state of a cluster.
class ActionCheck {
public:
    explicit ActionCheck(const Cluster& cluster) : cluster_(cluster) {}

    Expected<void> operator()(const action::Stop& stop) const {
        const Host* host = cluster_.findHost(stop.server);
        if (!host)
            return unknownServer(stop.server);
        if (host->stopped)
            return refuse(stop.server, QT_TRANSLATE_NOOP("text", "is already stopped"));
        const PersistentState& disk = host->durable();
        const Index held = disk.log.lastIndex() - disk.snapshotIndex();
        if (stop.lostEntries > held) {
            return failure("lostEntries",
                           {QT_TRANSLATE_NOOP("text", "the disk holds %1 entries after its snapshot"), {number(held)}},
                           {QT_TRANSLATE_NOOP("text", "allowed: 0 to %1"), {number(held)}});
        }
        if (stop.lostVote && disk.votedFor == 0)
            return failure("lostVote", QT_TRANSLATE_NOOP("text", "there is no vote on the disk"));
        return {};
    }

    Expected<void> operator()(const action::Restart& restart) const {
        const Host* host = cluster_.findHost(restart.server);
        if (!host)
            return unknownServer(restart.server);
        if (!host->stopped) {
            return refuse(restart.server,
                          QT_TRANSLATE_NOOP("text", "is running; only a stopped server can be restarted"));
        }
        return {};
    }

    Expected<void> operator()(const action::Pause& pause) const {
        if (auto running = mustRun(pause.server); !running)
            return running;
        if (cluster_.findHost(pause.server)->paused)
            return refuse(pause.server, QT_TRANSLATE_NOOP("text", "is already paused"));
        return {};
    }

    Expected<void> operator()(const action::Resume& resume) const {
        if (auto running = mustRun(resume.server); !running)
            return running;
        if (!cluster_.findHost(resume.server)->paused)
            return refuse(resume.server, QT_TRANSLATE_NOOP("text", "is not paused"));
        return {};
    }

    Expected<void> operator()(const action::Timeout& timeout) const { return mustBeActive(timeout.server); }
    Expected<void> operator()(const action::Heartbeat& heartbeat) const { return mustBeActive(heartbeat.server); }

    Expected<void> operator()(const action::Submit& submit) const { return mustServe(submit.server); }

    Expected<void> operator()(const action::Cut& cut) const {
        if (auto link = mustBeLink(cut.from, cut.to); !link)
            return link;
        const Network& network = cluster_.network();
        if (network.isCut(cut.from, cut.to) && (cut.oneWay || network.isCut(cut.to, cut.from)))
            return failure(linkName(cut.from, cut.to), QT_TRANSLATE_NOOP("text", "the link is already cut"));
        return {};
    }

    Expected<void> operator()(const action::Heal& heal) const {
        if (auto link = mustBeLink(heal.from, heal.to); !link)
            return link;
        const Network& network = cluster_.network();
        if (!network.isCut(heal.from, heal.to) && (heal.oneWay || !network.isCut(heal.to, heal.from)))
            return failure(linkName(heal.from, heal.to), QT_TRANSLATE_NOOP("text", "the link is not cut"));
        return {};
    }

    Expected<void> operator()(const action::Partition& partition) const {
        ServerSet named;
        std::size_t groups = 0;
        for (const auto& group : partition.groups) {
            groups += group.empty() ? 0 : 1;
            for (const ServerId id : group) {
                if (!cluster_.findHost(id))
                    return unknownServer(id);
                if (!named.insert(id))
                    return refuse(id, QT_TRANSLATE_NOOP("text", "is in two groups"));
            }
        }
        if (named.size() < cluster_.hosts().size())
            ++groups;
        if (groups < 2)
            return failure("groups", QT_TRANSLATE_NOOP("text", "a partition needs servers on both sides"));
        return {};
    }

    Expected<void> operator()(const action::HealAll&) const {
        if (cluster_.network().hasCuts())
            return {};
        return failure({}, QT_TRANSLATE_NOOP("text", "no link is cut"));
    }

    Expected<void> operator()(const action::Block& block) const {
        for (const ServerId id : {block.blockade.from, block.blockade.to}) {
            if (id != 0 && !isClientParty(id) && !cluster_.findHost(id))
                return unknownServer(id);
        }
        return {};
    }

    Expected<void> operator()(const action::Unblock& unblock) const {
        const auto& blockades = cluster_.network().blockades();
        if (std::any_of(blockades.begin(), blockades.end(),
                        [&unblock](const Blockade& each) { return unblock.blockade.covers(each); }))
            return {};
        return failure({}, QT_TRANSLATE_NOOP("text", "these messages are not blocked"));
    }

    Expected<void> operator()(const action::Drop& drop) const { return mustBeInFlight(drop.choice); }
    Expected<void> operator()(const action::Duplicate& duplicate) const { return mustBeInFlight(duplicate.choice); }

    Expected<void> operator()(const action::Delay& delay) const {
        if (delay.by < 0 || delay.by > kMaximumStretch) {
            return failure("by", {QT_TRANSLATE_NOOP("text", "%1 ms is not a valid delay"), {milliseconds(delay.by)}},
                           {QT_TRANSLATE_NOOP("text", "allowed: 0 to %1 ms"), {milliseconds(kMaximumStretch)}});
        }
        return mustBeInFlight(delay.choice);
    }

    Expected<void> operator()(const action::Deliver& deliver) const {
        const auto id = cluster_.choose(deliver.choice);
        if (!id)
            return std::unexpected(id.error());
        const InFlight& flight = *cluster_.findMessage(*id);
        const Message& message = *flight.message;
        if (!flight.arrived && !message.isClients() && cluster_.network().isCut(message.from, message.to))
            return failure(linkName(message.from, message.to), QT_TRANSLATE_NOOP("text", "the link is cut"));
        if (!flight.arrived && cluster_.network().isBlocked(message.kind(), message.from, message.to))
            return failure(messageKindName(message.kind()), QT_TRANSLATE_NOOP("text", "such messages are blocked"));
        return isClientParty(message.to) ? Expected<void>() : mustBeActive(message.to);
    }

    Expected<void> operator()(const action::SetTiming& set) const {
        if ((set.from == 0) != (set.to == 0))
            return failure(set.from == 0 ? "from" : "to", QT_TRANSLATE_NOOP("text", "a link has two ends"));
        if (set.from != 0) {
            if (auto link = mustBeLink(set.from, set.to); !link)
                return link;
        }
        return validate(set.appliedTo(cluster_.timing()));
    }

    Expected<void> operator()(const action::SetWeather& set) const { return validate(set.weather); }

    Expected<void> operator()(const action::SetLoad& set) const { return validate(set.load); }

    Expected<void> operator()(const action::SetDefects& set) const {
        if (set.server != 0 && !cluster_.findHost(set.server))
            return unknownServer(set.server);
        const auto differs = [&set](const Host& host) {
            return (set.server == 0 || set.server == host.id()) && host.server.defects() != set.defects;
        };
        if (std::any_of(cluster_.hosts().begin(), cluster_.hosts().end(), differs))
            return {};
        return failure("defects", QT_TRANSLATE_NOOP("text", "this is already the case"));
    }

    Expected<void> operator()(const action::SetPriority& set) const {
        if (!cluster_.findHost(set.server))
            return unknownServer(set.server);
        if (!cluster_.options().electionPriority)
            return optionIsOff("electionPriority");
        if (cluster_.findHost(set.server)->server.priority() == set.priority)
            return refuse(set.server, {QT_TRANSLATE_NOOP("text", "already has priority %1"), {number(set.priority)}});
        return mustBeWithin("priority", QT_TRANSLATE_NOOP("text", "priority %1"), set.priority, 0, kMaximumPriority);
    }

    Expected<void> operator()(const action::SetOptions& set) const {
        if (set.server != 0) {
            const Host* host = cluster_.findHost(set.server);
            return host ? set.checkOwn(host->server.options()) : unknownServer(set.server);
        }
        const Options wanted = set.appliedTo(cluster_.options());
        if (wanted.applyTimeConfiguration != cluster_.options().applyTimeConfiguration && hasChangedConfiguration()) {
            return failure("applyTimeConfiguration",
                           QT_TRANSLATE_NOOP("text",
                                             "the configuration has changed already: with two rules for when a change "
                                             "takes effect, servers could form majorities that do not overlap"));
        }
        return validate(wanted);
    }

    Expected<void> operator()(const action::ChangeConfiguration& change) const {
        std::vector<ServerId> servers = change.voters;
        servers.insert(servers.end(), change.learners.begin(), change.learners.end());
        if (auto possible = mayExist(servers); !possible)
            return possible;
        if (change.leavesOnRequest && !change.joint)
            return failure("leave", QT_TRANSLATE_NOOP("text", "only a joint configuration can be left"));
        return mayChange(change.joint ? cluster_.options().jointConsensus : cluster_.options().singleServerChanges,
                         change.joint ? "jointConsensus" : "singleServerChanges");
    }
    Expected<void> operator()(const action::LeaveJoint&) const {
        // A cluster in a joint configuration must be able to leave it, even if the option has been switched off since.
        const Host* leader = cluster_.findHost(cluster_.leader());
        const bool isJoint = leader && !leader->server.state().configuration.outgoing.empty();
        return mayChange(cluster_.options().jointConsensus || isJoint, "jointConsensus");
    }
    Expected<void> operator()(const action::AddServer& add) const {
        return firstFailure({mayExist({add.server}), mayChangeAtAll()});
    }
    Expected<void> operator()(const action::RemoveServer& remove) const { return mayChangeMember(remove.server); }
    Expected<void> operator()(const action::Promote& promote) const { return mayChangeMember(promote.server); }

    Expected<void> operator()(const action::Read& read) const {
        const Options& options = cluster_.options();
        if (read.mode == ReadMode::readIndex && !options.readIndex)
            return optionIsOff("readIndex");
        if (read.mode == ReadMode::lease && !options.leaseReads)
            return optionIsOff("leaseReads");
        if (read.key.empty() || read.key.size() > kMaximumWordLength)
            return failure("key", QT_TRANSLATE_NOOP("text", "a key has 1 to 256 bytes"));
        return mustServe(read.server);
    }

    Expected<void> operator()(const action::TakeSnapshot& take) const {
        if (auto active = mustBeActive(take.server); !active)
            return active;
        const Host& host = *cluster_.findHost(take.server);
        const bool isLive = cluster_.isLive() && host.isGuest();
        if (!cluster_.options().snapshots.on && !isLive)
            return optionIsOff("snapshots");
        if (host.diskState == DiskState::full)
            return refuse(take.server, QT_TRANSLATE_NOOP("text", "has no room on its disk"));
        const ServerState& state = cluster_.server(take.server);
        if (isLive ? state.lastApplied <= host.knowledge->covered
                   : state.settledEnd() <= state.persistent.snapshotIndex())
            return refuse(take.server, QT_TRANSLATE_NOOP("text", "has no applied entries left in its log"));
        return {};
    }

    Expected<void> operator()(const action::Transfer& transfer) const {
        if (!cluster_.options().leadershipTransfer)
            return optionIsOff("leadershipTransfer");
        const ServerId leader = cluster_.leader();
        if (leader == 0)
            return failure("leader", QT_TRANSLATE_NOOP("text", "no running server leads"));
        if (!cluster_.findHost(transfer.to))
            return unknownServer(transfer.to);
        if (transfer.to == leader)
            return refuse(transfer.to, QT_TRANSLATE_NOOP("text", "already leads"));
        const ServerState& state = cluster_.server(leader);
        if (!state.configuration.isVoter(transfer.to))
            return refuse(transfer.to, QT_TRANSLATE_NOOP("text", "is not a voter, so it cannot lead"));
        if (state.transferTarget != 0)
            return refuse(leader, QT_TRANSLATE_NOOP("text", "is already transferring its leadership"));
        return mustBeActive(leader);
    }

    Expected<void> operator()(const action::Clock& set) const {
        if (!cluster_.findHost(set.server))
            return unknownServer(set.server);
        if (set.speed && (*set.speed < kSlowestClock || *set.speed > kFastestClock)) {
            return failure("speed", QT_TRANSLATE_NOOP("text", "a clock cannot run this fast or this slowly"),
                           QT_TRANSLATE_NOOP("text", "allowed: 0.01 to 100"));
        }
        if (set.jump < -kMaximumStretch || set.jump > kMaximumStretch) {
            return failure(
                "jump", {QT_TRANSLATE_NOOP("text", "%1 ms is too far"), {milliseconds(set.jump)}},
                {QT_TRANSLATE_NOOP("text", "allowed: at most %1 ms, ahead or back"), {milliseconds(kMaximumStretch)}});
        }
        if (set.speed || set.jump != 0)
            return {};
        return failure("clock", QT_TRANSLATE_NOOP("text", "neither a speed nor a jump is given"));
    }

    Expected<void> operator()(const action::Disk& disk) const {
        const Host* host = cluster_.findHost(disk.server);
        if (!host)
            return unknownServer(disk.server);
        if (disk.by && disk.state != DiskState::slow) {
            return failure("by", QT_TRANSLATE_NOOP("text", "only a slow disk takes longer"),
                           QT_TRANSLATE_NOOP("text", "allowed only with the state slow"));
        }
        const TimeRange slowness = disk.by.value_or(kSlowDisk);
        if (slowness.low < 0 || slowness.low > slowness.high || slowness.high > kMaximumStretch || slowness.high == 0) {
            return failure("by",
                           {QT_TRANSLATE_NOOP("text", "a write cannot take %1 to %2 ms longer"),
                            {milliseconds(slowness.low), milliseconds(slowness.high)}},
                           {QT_TRANSLATE_NOOP("text", "allowed: 0 to %1 ms, the lower one first"),
                            {milliseconds(kMaximumStretch)}});
        }
        const bool isOtherwiseSlow = disk.state == DiskState::slow && !(host->slowDisk == slowness);
        if (host->diskState == disk.state && !isOtherwiseSlow) {
            // A disk never stays lost.
            constexpr std::array<const char*, 3> kAlready{QT_TRANSLATE_NOOP("text", "its disk is already ok"),
                                                          QT_TRANSLATE_NOOP("text", "its disk is already slow"),
                                                          QT_TRANSLATE_NOOP("text", "its disk is already full")};
            return refuse(disk.server, kAlready[static_cast<std::size_t>(disk.state)]);
        }
        return {};
    }

    /// Refuses any message that a server with a well-formed log could not send; the receiver handles the rest.
    Expected<void> operator()(const action::Send& send) const {
        const Message& message = send.message;
        if (std::find(kMadeUpKinds.begin(), kMadeUpKinds.end(), message.kind()) == kMadeUpKinds.end()) {
            return failure("message",
                           {QT_TRANSLATE_NOOP("text", "a %1 cannot be injected"), {messageKindName(message.kind())}});
        }
        auto valid = firstFailure(
            {mustBeLink(message.from, message.to),
             mustBeWithin("term", QT_TRANSLATE_NOOP("text", "term %1"), message.term, 1, kMaximumStartTerm)});
        if (!valid)
            return valid;
        if (const auto* append = std::get_if<AppendEntries>(&message.body))
            return mustBeOrdered(*append, message.term);
        if (const auto* install = std::get_if<InstallSnapshot>(&message.body)) {
            const Index last = cluster_.server(message.from).persistent.log.lastIndex();
            if (install->lastIncludedIndex < 1 || install->lastIncludedIndex > last) {
                return failure("lastIncludedIndex",
                               {QT_TRANSLATE_NOOP("text", "%1's log ends at index %2"),
                                {cluster_.nameOf(message.from), number(last)}},
                               {QT_TRANSLATE_NOOP("text", "allowed: 1 to %1"), {number(last)}});
            }
        }
        return {};
    }

    /// A client of external servers has one request at a time, and only gets answers to its own requests.
    Expected<void> mustBeHeard(const Observation& seen) const {
        if (!seen.client)
            return {};
        const std::uint64_t id = seen.client->client;
        if (auto valid = mustBeWithin("client", QT_TRANSLATE_NOOP("text", "client %1"), id, 1, kMaximumClients); !valid)
            return valid;
        const bool isNew = id > cluster_.clients().size();
        const Client client = isNew ? Client() : cluster_.clients()[static_cast<std::size_t>(id - 1)];
        const bool isAsking = seen.client->heard == Heard::nothing;
        if (isAsking && !seen.command)
            return failure("command", QT_TRANSLATE_NOOP("text", "nothing is reported"));
        const bool isPossible =
            isAsking ? client.isIdle() : client.request != 0 && cluster_.requestAt(client.request).isObserved;
        if (isPossible)
            return {};
        return failure("client", {isAsking ? QT_TRANSLATE_NOOP("text", "client %1 is already waiting for an answer")
                                           : QT_TRANSLATE_NOOP("text", "client %1 has asked for nothing"),
                                  {number(id)}});
    }

    Expected<void> operator()(const action::Observe& observe) const {
        if (!observe.what)
            return failure("observe", QT_TRANSLATE_NOOP("text", "nothing is reported"));
        const Observation& seen = *observe.what;
        const Host* host = observe.server == 0 ? nullptr : cluster_.findHost(observe.server);
        if (observe.server != 0 && !host)
            return unknownServer(observe.server);
        if (host && !host->isGuest())
            return refuse(observe.server, QT_TRANSLATE_NOOP("text", "is not a guest: its state follows from the run"));
        if (seen.kind == EventKind::lose || seen.message != 0) {
            const InFlight* flight = cluster_.findMessage(seen.message);
            if (!flight || (seen.kind != EventKind::lose && flight->message->to != observe.server)) {
                return failure("id", {QT_TRANSLATE_NOOP("text", "message %1 is not in flight to this server"),
                                      {number(seen.message)}});
            }
        }
        if (auto heard = mustBeHeard(seen); !heard)
            return heard;
        for (const Sending& each : seen.sent) {
            if (auto link = mustBeLink(each.message.from, each.message.to); !link)
                return link;
        }
        if (host && seen.log) {
            const Index most = host->server.state().persistent.log.lastIndex() + kMaximumStartIndex;
            auto valid =
                mustBeWithin("prevLogIndex", QT_TRANSLATE_NOOP("text", "index %1"), seen.log->prevLogIndex, 0, most);
            if (!valid)
                return valid;
        }
        if (!seen.action)
            return {};
        if (seen.action->is<action::Observe, action::TakeOver>())
            return failure("action", QT_TRANSLATE_NOOP("text", "this cannot be done to a server"));
        return visit(*this, *seen.action);
    }

    /// A server can continue only from a state that is known and valid.
    Expected<void> operator()(const action::HoldGoroutine& hold) const {
        if (!cluster_.isLive())
            return failure({}, QT_TRANSLATE_NOOP("text", "only the servers of a lab have goroutines"));
        return mustBeActive(hold.server);
    }

    Expected<void> operator()(const action::TakeOver& over) const {
        if (over.server != 0 && !cluster_.findHost(over.server))
            return unknownServer(over.server);
        bool hasAny = false;
        for (const Host& host : cluster_.hosts()) {
            if (!host.isGuest() || (over.server != 0 && over.server != host.id()))
                continue;
            hasAny = true;
            if (auto known = mustBeKnown(host); !known)
                return known;
        }
        if (hasAny)
            return {};
        return failure("server", QT_TRANSLATE_NOOP("text", "there is no guest"));
    }

    Expected<void> operator()(const action::AlignTimers&) const { return mustHaveTimers(); }
    Expected<void> operator()(const action::SpreadTimers&) const { return mustHaveTimers(); }

private:
    [[nodiscard]] Expected<void> mustBeKnown(const Host& host) const {
        const Knowledge& known = *host.knowledge;
        for (const auto& [name, isKnown] :
             {std::pair("role", known.has(part::kRole)), std::pair("currentTerm", known.has(part::kCurrentTerm)),
              std::pair("votedFor", known.has(part::kVotedFor)), std::pair("log", known.hasWholeLog())}) {
            if (!isKnown)
                return refuse(host.id(), {QT_TRANSLATE_NOOP("text", "cannot go on: its %1 is unknown"), {name}});
        }
        const std::vector<Text> broken = brokenInvariants(host.server.state());
        return broken.empty() ? Expected<void>() : refuse(host.id(), broken.front());
    }

    /// True when some server knows of a configuration other than its initial one.
    [[nodiscard]] bool hasChangedConfiguration() const {
        const auto& hosts = cluster_.hosts();
        return std::any_of(hosts.begin(), hosts.end(), [](const Host& host) {
            const ServerState& state = host.server.state();
            return state.nextConfiguration || state.configurationIndex > state.persistent.snapshotIndex() ||
                   state.configuration != *host.initial;
        });
    }

    /// Terms never decrease along a log, nor exceed its leader's.
    [[nodiscard]] static Expected<void> mustBeOrdered(const AppendEntries& append, Term leaders) {
        Term last = std::max<Term>(append.prevLogTerm, 1);
        for (std::size_t i = 0; i < append.entries.size(); ++i) {
            const Term term = append.entries[i].term;
            if (term < last || term > leaders) {
                return failure("entries/" + number(std::uint64_t{i}),
                               {QT_TRANSLATE_NOOP("text", "term %1"), {number(term)}},
                               {QT_TRANSLATE_NOOP("text", "allowed: %1 to %2; terms never decrease along a log"),
                                {number(last), number(leaders)}});
            }
            last = term;
        }
        return {};
    }

    [[nodiscard]] std::string linkName(ServerId from, ServerId to) const {
        return cluster_.nameOf(from) + "–" + cluster_.nameOf(to);
    }

    [[nodiscard]] Expected<void> refuse(ServerId server, Text why) const {
        return failure(cluster_.nameOf(server), std::move(why));
    }

    [[nodiscard]] static Expected<void> optionIsOff(const char* option) {
        return failure(option, QT_TRANSLATE_NOOP("text", "this option is off"));
    }

    [[nodiscard]] Expected<void> unknownServer(ServerId id) const {
        return failure("server", {QT_TRANSLATE_NOOP("text", "there is no server %1"), {number(id)}},
                       {QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(cluster_.servers())}});
    }

    /// Succeeds if all of these servers exist or can be created.
    [[nodiscard]] Expected<void> mayExist(const std::vector<ServerId>& servers) const {
        ServerSet created;
        for (const ServerId id : servers) {
            if (cluster_.findHost(id))
                continue;
            const bool isNumber = id >= 1 && id <= kMaximumServerId;
            if (isNumber)
                created.insert(id);
            if (!isNumber || cluster_.hosts().size() + created.size() > kMaximumServers) {
                return failure("server", {QT_TRANSLATE_NOOP("text", "there can be no server %1"), {number(id)}},
                               {QT_TRANSLATE_NOOP("text", "allowed: numbers from 1 to %1, and %2 servers"),
                                {number(kMaximumServerId), number(std::uint64_t{kMaximumServers})}});
            }
        }
        return {};
    }

    [[nodiscard]] Expected<void> mayChangeAtAll() const {
        const Options& options = cluster_.options();
        return mayChange(options.jointConsensus || options.singleServerChanges, "jointConsensus");
    }

    [[nodiscard]] Expected<void> mayChangeMember(ServerId server) const {
        return cluster_.findHost(server) ? mayChangeAtAll() : unknownServer(server);
    }

    [[nodiscard]] Expected<void> mayChange(bool isOn, const char* option) const {
        if (!isOn)
            return optionIsOff(option);
        return mustServe(0);
    }

    /// Succeeds if clients can ask this server; 0 stands for the leader.
    [[nodiscard]] Expected<void> mustServe(ServerId server) const {
        const ServerId asked = server == 0 ? cluster_.leader() : server;
        if (asked == 0)
            return failure("leader", QT_TRANSLATE_NOOP("text", "no running server leads"));
        return mustBeActive(asked);
    }

    [[nodiscard]] Expected<void> mustRun(ServerId server) const {
        const Host* host = cluster_.findHost(server);
        if (!host)
            return unknownServer(server);
        if (host->stopped)
            return refuse(server, QT_TRANSLATE_NOOP("text", "is stopped; restart it first"));
        return {};
    }

    [[nodiscard]] Expected<void> mustBeActive(ServerId server) const {
        if (auto running = mustRun(server); !running)
            return running;
        if (cluster_.findHost(server)->paused)
            return refuse(server, QT_TRANSLATE_NOOP("text", "is paused; resume it first"));
        return {};
    }

    [[nodiscard]] Expected<void> mustBeLink(ServerId from, ServerId to) const {
        for (const ServerId id : {from, to}) {
            if (!cluster_.findHost(id))
                return unknownServer(id);
        }
        if (from != to)
            return {};
        return refuse(from, QT_TRANSLATE_NOOP("text", "has no link to itself"));
    }

    [[nodiscard]] Expected<void> mustBeInFlight(const action::MessageChoice& choice) const {
        const auto id = cluster_.choose(choice);
        if (!id)
            return std::unexpected(id.error());
        return {};
    }

    [[nodiscard]] Expected<void> mustHaveTimers() const {
        if (cluster_.timing().electionTimers == TimerMode::automatic)
            return {};
        return failure({}, QT_TRANSLATE_NOOP("text", "the election timers are manual"));
    }

    const Cluster& cluster_;
};

} // namespace

Expected<void> Cluster::check(const Action& action) const {
    if (!action.is<action::Observe, action::TakeOver>() && hasGuests()) {
        return failure({}, QT_TRANSLATE_NOOP("text", "these servers run elsewhere"),
                       QT_TRANSLATE_NOOP("text", "allowed once they are taken over"));
    }
    return checkAsOwn(action);
}

Expected<void> Cluster::checkAsOwn(const Action& action) const { return visit(ActionCheck(*this), action); }

const InFlight* Cluster::findMessage(std::uint64_t id) const {
    const auto found =
        std::find_if(inFlight_.begin(), inFlight_.end(), [id](const InFlight& message) { return message.id == id; });
    return found == inFlight_.end() ? nullptr : &*found;
}

Expected<std::uint64_t> Cluster::choose(const action::MessageChoice& choice) const {
    const InFlight* oldest = nullptr;
    for (const InFlight& flight : inFlight_) {
        if (choice.fits(flight.id, *flight.message) && (!oldest || flight.id < oldest->id))
            oldest = &flight;
    }
    if (oldest)
        return oldest->id;
    if (choice.id != 0) {
        return failure("message",
                       {QT_TRANSLATE_NOOP("text", "message %1 is no longer in flight"), {number(choice.id)}});
    }
    return failure("message", QT_TRANSLATE_NOOP("text", "no such message is in flight"));
}

} // namespace raft
