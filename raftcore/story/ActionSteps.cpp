// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/story/ActionSteps.h"

#include "raftcore/check/DefectText.h"
#include "raftcore/explain/Majorities.h"
#include "raftcore/explain/Reach.h"
#include "raftcore/simulation/Parting.h"
#include "raftcore/simulation/actions/Actions.h"
#include "raftcore/story/Followers.h"
#include "raftcore/story/Retries.h"
#include "raftcore/story/Settings.h"
#include "raftcore/story/Standing.h"

#include <algorithm>

namespace raft::story {
namespace {

/// The message that an action is about.
std::string messageWords(const Message& message) {
    if (const auto* reply = std::get_if<RequestVoteReply>(&message.body); reply && reply->voteGranted)
        return asWords(QT_TRANSLATE_NOOP("text", "A vote"));
    if (const auto* request = std::get_if<AppendEntries>(&message.body))
        return asWords(request->entries.empty() ? QT_TRANSLATE_NOOP("text", "A heartbeat")
                                                : QT_TRANSLATE_NOOP("text", "A message"));
    // It would be taken for the confirmation of a command.
    if (message.isBeat())
        return asWords(QT_TRANSLATE_NOOP("text", "An answer to a heartbeat"));
    switch (message.kind()) {
    case MessageKind::requestVote:
    case MessageKind::preVote:
        return asWords(QT_TRANSLATE_NOOP("text", "A request for a vote"));
    case MessageKind::installSnapshot:
        return asWords(QT_TRANSLATE_NOOP("text", "A part of a snapshot"));
    case MessageKind::timeoutNow:
    case MessageKind::readIndex:
    case MessageKind::clientRequest:
        return asWords(QT_TRANSLATE_NOOP("text", "A request"));
    default:
        return asWords(kAnAnswer);
    }
}

/// All messages of a kind.
std::string blockedWords(std::optional<MessageKind> kind) {
    if (!kind)
        return asWords(QT_TRANSLATE_NOOP("text", "Messages"));
    if (kind == MessageKind::appendEntries)
        return asWords(QT_TRANSLATE_NOOP("text", "Entries and heartbeats"));
    if (kind == MessageKind::requestVote || kind == MessageKind::preVote)
        return asWords(QT_TRANSLATE_NOOP("text", "Requests for votes"));
    if (kind == MessageKind::requestVoteReply || kind == MessageKind::preVoteReply)
        return asWords(QT_TRANSLATE_NOOP("text", "Votes"));
    if (kind == MessageKind::appendEntriesReply)
        return asWords(QT_TRANSLATE_NOOP("text", "Answers to the leader's messages"));
    return kind == MessageKind::clientReply ? asWords(QT_TRANSLATE_NOOP("text", "Answers to clients"))
                                            : asWords(QT_TRANSLATE_NOOP("text", "Some messages"));
}

/// Without a sender or a receiver, with a receiver, with a sender, and with both.
constexpr std::array<const char*, 4> kBlocked{QT_TRANSLATE_NOOP("text", "%1 no longer get through."),
                                              QT_TRANSLATE_NOOP("text", "%1 no longer get to %3."),
                                              QT_TRANSLATE_NOOP("text", "%1 from %2 no longer get through."),
                                              QT_TRANSLATE_NOOP("text", "%1 from %2 no longer get to %3.")};
constexpr const char* kStopsAndLosesDisk =
    QT_TRANSLATE_NOOP("text", "%1 goes down, and loses all that was on its disk.");
constexpr const char* kNoneBlocked = QT_TRANSLATE_NOOP("text", "Messages are no longer blocked.");
constexpr const char* kFewerBlocked = QT_TRANSLATE_NOOP("text", "Fewer messages are blocked.");

/// A restart could be expected to reset the term. `isAlone` says that nothing else is said of it.
Text keptTermText(const Cluster& cluster, ServerId id, bool isAlone) {
    const Term term = cluster.server(id).persistent.currentTerm;
    const ServerId leader = knownLeader(cluster);
    if (cluster.findHost(id)->isGuest() || term == 0)
        return {};
    if (leader != 0 && term > cluster.server(leader).persistent.currentTerm)
        return {kKeepsHigherTerm, {number(term)}};
    const ServerId vote = cluster.server(id).persistent.votedFor;
    // During an election, the vote is what matters.
    if (const Host* chosen = cluster.findHost(vote); isAlone && vote != id && chosen && !chosen->stopped &&
                                                     chosen->server.state().role == Role::candidate &&
                                                     chosen->server.state().persistent.currentTerm == term)
        return {QT_TRANSLATE_NOOP("text", "Its disk has kept term %1, and its vote for %2."),
                {number(term), cluster.nameOf(vote)}};
    return isAlone ? Text(kKeepsTerm, {number(term)}) : Text();
}

class ActionTeller {
public:
    explicit ActionTeller(const Telling& telling)
        : telling_(telling)
        , cluster_(telling.cluster)
        , action_(*telling.event.action) {}

    void tell() const {
        static_cast<void>(tellOfServer() || tellOfSurroundings() || tellOfLinks() || tellOfMessage() ||
                          tellOfSettings() || tellOfClient() || tellOfMembers());
    }

private:
    [[nodiscard]] std::string nameOf(ServerId id) const { return cluster_.nameOf(id); }

    bool say(Text text, std::vector<ServerId> servers = {}) const {
        std::erase_if(servers, [](ServerId id) { return id == 0 || isClientParty(id); });
        telling_.tell(StoryKind::action, std::move(text), std::move(servers));
        return true;
    }
    bool sayOf(ServerId id, const char* sentence) const { return say({sentence, {nameOf(id)}}, {id}); }
    bool mention(Text text, std::vector<ServerId> servers = {}) const {
        say(std::move(text), std::move(servers));
        return telling_.steps.back().isMinor = true;
    }

    bool tellReturn(ServerId id, const char* sentence) const {
        sayOf(id, sentence);
        StoryStep& step = telling_.steps.back();
        step.commands = missedBy(cluster_, *cluster_.findHost(id));
        // Whoever lacks a committed command also lacks those that wait behind it. Those of a leader behind a cut
        // will never be its own.
        const ServerId leader = knownLeader(cluster_);
        if (!step.commands.empty() && telling_.isSound && leader != 0 && !cluster_.network().isCut(leader, id))
            step.commands.append_range(openAtLeader(cluster_));
        // A paused server has other words for a later term.
        const bool missedElection =
            action_.is<action::Restart>() && leader != 0 &&
            cluster_.server(leader).persistent.currentTerm > cluster_.server(id).persistent.currentTerm;
        std::vector<IndexedEntry> own = inPlacesOf(step.commands, cluster_.server(id).persistent.log);
        own.append_range(earlierTriesOf(step.commands, cluster_.server(id).persistent.log));
        if (!step.commands.empty())
            addSentences(step.text,
                         {!telling_.isSound ? kLacks
                          : missedElection  ? kHasMissedElection
                                            : kHasMissed,
                          {nameOf(id), commandNamesBeside(step.commands, own), missedElection ? nameOf(leader) : ""}});
        else if (telling_.isSound && action_.is<action::Restart>() &&
                 cluster_.server(id).persistent.log.lastIndex() > cluster_.server(id).persistent.log.baseIndex())
            addSentences(step.text, kKeptOnDisk);
        const auto isStopped = [](const Host& host) { return host.stopped; };
        if (step.commands.empty() && action_.is<action::Resume>() && cluster_.server(id).commitIndex > 0 &&
            leader != 0 && openAtLeader(cluster_).empty() && std::ranges::any_of(cluster_.hosts(), isStopped))
            addSentences(step.text, QT_TRANSLATE_NOOP(
                                        "text", "Unlike a crash, a pause loses nothing, not even the commit index."));
        if (telling_.isSound && action_.is<action::Restart>())
            addSentences(step.text, keptTermText(cluster_, id, step.text.next.empty()));
        addSentences(step.text, unopposedText(cluster_, id));
        // That is why its term is about to jump. A pre-vote names a term that has not begun.
        const auto hasWaited = [this, id](const InFlight& each) {
            return each.arrived && each.message->to == id && each.message->kind() != MessageKind::preVote &&
                   each.message->term > cluster_.server(id).persistent.currentTerm;
        };
        if (std::none_of(cluster_.inFlight().begin(), cluster_.inFlight().end(), hasWaited))
            return true;
        addSentences(step.text, {leads(*cluster_.findHost(id)) ? kBelievesItLeads : kLaterTermWaits,
                                 {nameOf(id), number(cluster_.server(id).persistent.currentTerm)}});
        return true;
    }

    [[nodiscard]] bool tellOfServer() const {
        if (const auto* stop = action_.as<action::Stop>())
            return sayOf(stop->server,
                         isTampering(action_)
                             ? QT_TRANSLATE_NOOP("text", "%1 crashes, and its disk forgets what it had last written.")
                             : kCrashes);
        if (const auto* restart = action_.as<action::Restart>())
            return tellReturn(restart->server, kRestarts);
        if (const auto* pause = action_.as<action::Pause>())
            return sayOf(pause->server, kIsPaused);
        if (const auto* resume = action_.as<action::Resume>())
            return tellReturn(resume->server, kRunsAgain);
        if (const auto* timeout = action_.as<action::Timeout>())
            return sayOf(timeout->server, kTimerRunsOut);
        if (action_.is<action::Heartbeat>() && telling_.host)
            return mention({QT_TRANSLATE_NOOP("text", "%1 sends a heartbeat."), {telling_.name()}},
                           {telling_.host->id()});
        if (const auto* snapshot = action_.as<action::TakeSnapshot>())
            return mention({QT_TRANSLATE_NOOP("text", "%1 is asked for a snapshot."), {nameOf(snapshot->server)}},
                           {snapshot->server});
        if (action_.is<action::AlignTimers>())
            return say(kTimersAligned);
        return action_.is<action::SpreadTimers>() &&
               say(QT_TRANSLATE_NOOP("text", "The election timers are set far apart."));
    }

    /// Whether a follower with a clock of this speed can time out under a leader that works.
    [[nodiscard]] bool outrunsHeartbeats(ServerId id, std::uint32_t speed) const {
        const Timing& timing = cluster_.timing();
        return speed > kCertain && knownLeader(cluster_) != 0 && knownLeader(cluster_) != id &&
               timing.electionTimers == TimerMode::automatic &&
               timing.electionTimeout.low * kCertain / speed < timing.heartbeat;
    }

    [[nodiscard]] bool tellDisk(const action::Disk& disk) const {
        const auto hearsIt = [&](const Host& host) {
            return host.id() == disk.server ||
                   (host.isActive() &&
                    explaining::passes(cluster_, MessageKind::appendEntries, disk.server, host.id()));
        };
        // A reader would expect Raft to replace such a leader.
        if (disk.state == DiskState::full && knownLeader(cluster_) == disk.server && isPredictable(cluster_) &&
            cluster_.findHost(disk.server)->isActive() && cluster_.hosts().size() > 1 &&
            std::ranges::all_of(cluster_.hosts(), hearsIt)) {
            Text text(QT_TRANSLATE_NOOP("text", "The disk of the leader %1 is full, so it can take no more commands."),
                      {nameOf(disk.server)});
            addSentences(text, kHeartbeatsGoOn);
            return say(std::move(text), {disk.server});
        }
        if (disk.state == DiskState::lost && (telling_.event.record.marks & mark::kStop) != 0)
            return sayOf(disk.server, kStopsAndLosesDisk);
        return sayOf(disk.server,
                     std::array{QT_TRANSLATE_NOOP("text", "The disk of %1 works normally again."),
                                QT_TRANSLATE_NOOP("text", "The disk of %1 becomes slow."),
                                QT_TRANSLATE_NOOP("text", "The disk of %1 is full, so it can store no more entries."),
                                kLosesDisk}[static_cast<std::size_t>(disk.state)]);
    }

    [[nodiscard]] bool tellOfSurroundings() const {
        if (const auto* clock = action_.as<action::Clock>()) {
            if (!clock->speed)
                return say(
                    {clock->jump < 0
                         ? QT_TRANSLATE_NOOP("text", "The clock of %1 jumps %2 ms back, so its timers run out late.")
                         : QT_TRANSLATE_NOOP("text", "The clock of %1 jumps %2 ms ahead, so its timers run out early."),
                     {nameOf(clock->server), asFigure(milliseconds(std::abs(clock->jump)))}},
                    {clock->server});
            if (*clock->speed < kCertain && knownLeader(cluster_) == clock->server)
                return sayOf(
                    clock->server,
                    QT_TRANSLATE_NOOP("text", "The clock of %1 runs slow, so its heartbeats come less often."));
            if (outrunsHeartbeats(clock->server, *clock->speed))
                return sayOf(clock->server,
                             QT_TRANSLATE_NOOP("text", "The clock of %1 runs so fast that its election timer can run "
                                                       "out between two heartbeats."));
            return sayOf(clock->server,
                         *clock->speed < kCertain
                             ? QT_TRANSLATE_NOOP("text", "The clock of %1 runs slow, so its timers take longer.")
                         : *clock->speed > kCertain
                             ? QT_TRANSLATE_NOOP("text", "The clock of %1 runs fast, so its timers run out sooner.")
                             : QT_TRANSLATE_NOOP("text", "The clock of %1 keeps time again."));
        }
        if (const auto* disk = action_.as<action::Disk>())
            return tellDisk(*disk);
        const auto* priority = action_.as<action::SetPriority>();
        return priority && say({QT_TRANSLATE_NOOP("text", "%1 gets the priority %2 in elections."),
                                {nameOf(priority->server), number(priority->priority)}},
                               {priority->server});
    }

    [[nodiscard]] bool tellPartition(const action::Partition& partition) const {
        std::vector<ServerSet> sides;
        ServerSet rest = cluster_.servers();
        // A link that was cut before can divide a group further.
        const auto add = [&](const ServerSet& group) {
            for (const std::vector<ServerId>& members : sidesOf(cluster_.network(), group)) {
                ServerSet& side = sides.emplace_back();
                for (const ServerId id : members)
                    side.insert(id);
            }
            rest = rest.without(group);
        };
        for (const std::vector<ServerId>& members : partition.groups) {
            ServerSet group;
            for (const ServerId id : members)
                group.insert(id);
            add(group);
        }
        add(ServerSet(rest));
        const bool isEven = sides.size() == 2 && sides[0].size() == sides[1].size() && sides[0].size() > 1;
        if (sides.size() == 2)
            return say({isEven ? kSplitsInHalves : kCutsOff,
                        {serverNames(sides[sides[0].size() < sides[1].size() ? 0 : 1], cluster_)}},
                       serversWith(0, cluster_.servers()));
        std::vector<std::string> groups;
        groups.reserve(sides.size());
        for (const ServerSet& side : sides)
            groups.push_back("(" + serverNames(side, cluster_) + ")");
        return say({kSplitsIntoGroups, {enumerated(groups)}}, serversWith(0, cluster_.servers()));
    }

    [[nodiscard]] bool tellBlockade(const Blockade& blockade) const {
        const char* sentence = kBlocked[(blockade.from == 0 ? 0U : 2U) + (blockade.to == 0 ? 0U : 1U)];
        // The commands that the user submits still arrive.
        const bool isDeaf = !blockade.message && blockade.from == 0 && blockade.to != 0;
        return mention({sentence,
                        {isDeaf ? asWords(QT_TRANSLATE_NOOP("text", "Messages of the other servers"))
                                : blockedWords(blockade.message),
                         nameOf(blockade.from), nameOf(blockade.to)}},
                       {blockade.from, blockade.to});
    }

    [[nodiscard]] bool tellOfLinks() const {
        if (const auto* cut = action_.as<action::Cut>())
            return say({cut->oneWay ? kIsCutOneWay : kLinkIsCut, {nameOf(cut->from), nameOf(cut->to)}},
                       {cut->from, cut->to});
        if (const auto* heal = action_.as<action::Heal>())
            return say({heal->oneWay ? QT_TRANSLATE_NOOP("text", "The link from %1 to %2 is healed.")
                                     : QT_TRANSLATE_NOOP("text", "The link between %1 and %2 is healed."),
                        {nameOf(heal->from), nameOf(heal->to)}},
                       {heal->from, heal->to});
        if (const auto* partition = action_.as<action::Partition>())
            return tellPartition(*partition);
        if (action_.is<action::HealAll>())
            return say(kHeals);
        if (const auto* block = action_.as<action::Block>())
            return tellBlockade(block->blockade);
        return action_.is<action::Unblock>() &&
               mention(cluster_.network().blockades().empty() ? kNoneBlocked : kFewerBlocked);
    }

    [[nodiscard]] bool tellOfMessage() const {
        const auto* send = action_.as<action::Send>();
        const Message* message = send                     ? &send->message
                                 : telling_.event.message ? &*telling_.event.message->message
                                                          : nullptr;
        const char* sentence =
            send                              ? QT_TRANSLATE_NOOP("text", "%1 from %2 to %3 is made up.")
            : action_.is<action::Drop>()      ? kIsDropped
            : action_.is<action::Delay>()     ? QT_TRANSLATE_NOOP("text", "%1 from %2 to %3 is delayed by %4 ms.")
            : action_.is<action::Duplicate>() ? QT_TRANSLATE_NOOP("text", "%1 from %2 to %3 is duplicated.")
            : action_.is<action::Deliver>()   ? QT_TRANSLATE_NOOP("text", "%1 from %2 to %3 is delivered now.")
                                              : nullptr;
        if (!sentence || !message)
            return false;
        const auto* delay = action_.as<action::Delay>();
        const std::string by = delay ? milliseconds(delay->by) : "";
        if (delay && telling_.copiesOfMessage() == 1)
            return say({QT_TRANSLATE_NOOP("text", "One of the two copies is delayed by %1 ms."), {by}},
                       {message->from, message->to});
        say({sentence, {messageWords(*message), nameOf(message->from), nameOf(message->to), by}},
            {message->from, message->to});
        StoryStep& step = telling_.steps.back();
        // A storm does this many times a second.
        step.isMinor = action_.is<action::Deliver>() || !cluster_.weather().isCalm();
        step.commands = commandsIn(*message);
        if (!step.commands.empty())
            addSentences(step.text, {QT_TRANSLATE_NOOP("text", "It carries %1."), {commandNames(step.commands)}});
        if (action_.is<action::Drop>() && !step.isMinor)
            addSentences(step.text, heldUpCommitText(cluster_, *message));
        return true;
    }

    /// A change without words of its own only sets the scene, if it comes at the start.
    [[nodiscard]] bool tellSetting(Text text, const char* otherwise, std::vector<ServerId> servers = {}) const {
        if (!text.empty())
            return say(std::move(text), std::move(servers));
        return telling_.event.record.time > 0 ? say(otherwise) : mention(otherwise);
    }

    [[nodiscard]] bool tellOfSettings() const {
        if (const auto* timing = action_.as<action::SetTiming>())
            return startsTimers(*timing)
                       ? mention(QT_TRANSLATE_NOOP("text", "The timers run by themselves now."))
                       : tellSetting(timingText(*timing, cluster_), QT_TRANSLATE_NOOP("text", "The timing changes."),
                                     {timing->from, timing->to});
        if (const auto* options = action_.as<action::SetOptions>()) {
            const Text preparation = preparationText(*options);
            return preparation.empty() ? tellSetting(optionsText(*options),
                                                     QT_TRANSLATE_NOOP("text", "The settings of the protocol change."))
                                       : mention(preparation);
        }
        if (const auto* weather = action_.as<action::SetWeather>())
            return say(weather->weather.isCalm() ? QT_TRANSLATE_NOOP("text", "The random faults end.")
                                                 : QT_TRANSLATE_NOOP("text", "Faults happen at random from now on."));
        if (const auto* load = action_.as<action::SetLoad>())
            return say(load->load.isOn() ? QT_TRANSLATE_NOOP("text", "Clients keep sending commands from now on.")
                                         : QT_TRANSLATE_NOOP("text", "The clients send no new commands."));
        return action_.is<action::SetDefects>() &&
               say(explaining::followsEveryRule(cluster_)
                       ? QT_TRANSLATE_NOOP("text", "The servers keep every rule again.")
                       : defectsText(cluster_));
    }

    /// What a server makes of it usually replaces this step.
    [[nodiscard]] bool tellOfClient() const {
        if (const auto* submit = action_.as<action::Submit>()) {
            const std::vector<IndexedEntry> command{{0, Entry{0, Shared(submit->command)}}};
            mention({QT_TRANSLATE_NOOP("text", "A client is given %1 to send."), {commandNames(command)}});
            telling_.steps.back().commands = command;
            return true;
        }
        const auto* read = action_.as<action::Read>();
        return read && telling_.host &&
               say({QT_TRANSLATE_NOOP("text", "A client asks %1 for %2."),
                    {telling_.name(), shortened(printable(read->key), 24)}},
                   {telling_.host->id()});
    }

    [[nodiscard]] bool tellTransfer(ServerId target) const {
        Text text(kTransfers, {telling_.name(), nameOf(target)});
        const auto isOrder = [](const InFlight& each) { return each.message->kind() == MessageKind::timeoutNow; };
        if (std::any_of(telling_.event.sent.begin(), telling_.event.sent.end(), isOrder))
            addSentences(text,
                         {QT_TRANSLATE_NOOP("text", "%1 tells %2 to start an election at once."), text.arguments});
        else if (const Host* host = cluster_.findHost(target);
                 host && host->server.state().persistent.log.lastIndex() < telling_.state().persistent.log.lastIndex())
            addSentences(text, {kCatchesUpFirst, {nameOf(target)}});
        if (const Host* host = cluster_.findHost(target); host && host->stopped)
            addSentences(text, {kTargetIsDown, {nameOf(target)}});
        else if (host && host->paused)
            addSentences(text, {kTargetIsPaused, {nameOf(target)}});
        else if (host && cluster_.network().isCut(telling_.host->id(), target))
            addSentences(text, {kTargetIsCutOff, text.arguments});
        return say(std::move(text), {telling_.host->id(), target});
    }

    [[nodiscard]] bool tellOfMembers() const {
        if (const auto* transfer = action_.as<action::Transfer>();
            transfer && telling_.host && telling_.state().transferTarget != 0)
            return tellTransfer(telling_.state().transferTarget);
        if (action_.is<action::Transfer>())
            return say(QT_TRANSLATE_NOOP("text", "The leader is asked to transfer its leadership."));
        if (const auto* add = action_.as<action::AddServer>())
            return sayOf(add->server, kIsToJoin);
        if (const auto* remove = action_.as<action::RemoveServer>())
            return sayOf(remove->server, QT_TRANSLATE_NOOP("text", "An operator asks to remove %1."));
        if (const auto* promote = action_.as<action::Promote>())
            return sayOf(promote->server, QT_TRANSLATE_NOOP("text", "An operator asks to make %1 a voter."));
        if (const auto* change = action_.as<action::ChangeConfiguration>()) {
            ServerSet voters;
            for (const ServerId id : change->voters)
                voters.insert(id);
            return say({QT_TRANSLATE_NOOP("text", "An operator asks to change the voters to %1."),
                        {serverNames(voters, cluster_)}},
                       change->voters);
        }
        return action_.is<action::LeaveJoint>() &&
               say(QT_TRANSLATE_NOOP("text", "An operator asks to end the joint configuration."));
    }

    const Telling& telling_;
    const Cluster& cluster_;
    const Action& action_;
};

} // namespace

Text defectsText(const Cluster& cluster) {
    constexpr std::size_t kMostNamed = 2;
    Text text;
    for (std::size_t i = 0; i < kDefects && text.next.size() + 1 < kMostNamed; ++i) {
        const auto defect = static_cast<Defect>(i);
        ServerSet careless;
        for (const Host& host : cluster.hosts()) {
            if (host.server.defects().has(defect))
                careless.insert(host.id());
        }
        if (!careless.empty())
            addSentences(text, {careless == cluster.servers()
                                    ? QT_TRANSLATE_NOOP("text", "Each server has this mistake: “%1”.")
                                    : QT_TRANSLATE_NOOP("text", "This mistake is built into %2: “%1”."),
                                {asWords(defectText(defect).title), serverNames(careless, cluster)}});
    }
    return text;
}

void tellAction(const Telling& telling) { ActionTeller(telling).tell(); }

bool isAboutBlockade(const Text& text) {
    return text.source == kNoneBlocked || text.source == kFewerBlocked ||
           std::any_of(kBlocked.begin(), kBlocked.end(), [&text](const char* each) { return text.source == each; });
}

bool tellsWhatIsKept(const Text& text) { return text.source == kKeptOnDisk || text.source == kKeepsTerm; }

bool isTampering(const Action& action) {
    const auto* stop = action.as<action::Stop>();
    const auto* disk = action.as<action::Disk>();
    return action.is<action::Send>() || (stop && (stop->lostEntries > 0 || stop->lostVote)) ||
           (disk && disk->state == DiskState::lost);
}

} // namespace raft::story
