// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/words/Describe.h"

#include "raftcore/check/DefectText.h"
#include "raftcore/values/Typesetting.h"
#include "widgets/scene/logs/EntryFates.h"
#include "widgets/scene/logs/OpenMessage.h"
#include "widgets/scene/picture/Joining.h"
#include "widgets/scene/stage/DiscWords.h"
#include "widgets/scene/stage/MajorityRings.h"
#include "widgets/scene/stage/StageWords.h"

#include <algorithm>

// Sentences are built from clauses. Each clause is its own template, so that a translation can reorder its words.

namespace scene {

namespace {

/// Joins clauses into one line.
class Clauses {
public:
    explicit Clauses(const Words& words) : words_(words) {}
    Clauses& add(const raft::Text& text) { return addSpoken(words_.say(text)); }
    Clauses& addSpoken(const std::string& clause) {
        if (!clause.empty())
            parts_.push_back(clause);
        return *this;
    }
    std::string line() const { return clauses(parts_, words_); }

private:
    const Words& words_;
    std::vector<std::string> parts_;
};

class Formatter {
public:
    Formatter(const Frame& frame, std::optional<StageFacts>& facts, const Words& words)
        : frame_(frame)
        , facts_(facts)
        , words_(words)
        , cluster_(frame.cluster) {}

    /// Computed only when needed: this takes most of the time, and many descriptions do without.
    const StageFacts& facts() const {
        if (!facts_)
            facts_ = factsOf(frame_);
        return *facts_;
    }

    /// Describes a server in an introduction, using only the concepts revealed so far.
    std::string revealed(const ServerFact& fact) const {
        Clauses line(words_);
        line.addSpoken(fact.name);
        if (fact.role != RoleFact::follower || fact.health == Health::stopped)
            line.addSpoken(roleWord(fact, words_));
        line.addSpoken(*fact.value);
        if (fact.isTermShown)
            line.addSpoken(term(fact.term));
        return line.line();
    }

    std::string server(raft::ServerId id) const {
        const raft::Host* host = cluster_.findHost(id);
        if (host == nullptr)
            return {};
        const StageFacts& facts = this->facts();
        const ServerFact& fact = *facts.find(id);
        if (fact.value)
            return revealed(fact);
        const raft::ServerState& state = host->server.state();
        Clauses line(words_);
        line.addSpoken(fact.name).addSpoken(roleWord(fact, words_));
        if (fact.isTermKnown)
            line.addSpoken(term(fact.term));
        if (fact.health == Health::paused)
            line.addSpoken(roleWord(running(fact), words_));
        // For a running follower, the membership word has already replaced the role.
        if (!isMember(fact.membership) && (fact.role != RoleFact::follower || fact.health == Health::stopped))
            line.addSpoken(membershipWord(fact.membership, words_));
        if (fact.votedFor != 0)
            line.add({QT_TRANSLATE_NOOP("text", "voted for %1"), {cluster_.nameOf(fact.votedFor)}});
        if (!fact.votes.empty())
            line.add({fact.role == RoleFact::preCandidate ? QT_TRANSLATE_NOOP("text", "pre-votes %1")
                                                          : QT_TRANSLATE_NOOP("text", "votes %1"),
                      {voteCount(fact, words_)}});
        if (host->knows(raft::part::kLog))
            line.add({QT_TRANSLATE_NOOP("text", "log up to %1"), {std::to_string(state.persistent.log.lastIndex())}});
        if (fact.health != Health::stopped && host->knows(raft::part::kCommitIndex))
            line.add({QT_TRANSLATE_NOOP("text", "knows that %1 is committed"), {std::to_string(state.commitIndex)}});
        addConditions(fact, line);
        if (facts.joint && facts.joint->server == id)
            line.addSpoken(clauses(majorityLines(facts, words_), words_));
        return line.addSpoken(timer(id)).line();
    }

    std::string snapshot(raft::ServerId id) const {
        const raft::Host* host = cluster_.findHost(id);
        if (host && host->knowledge && host->knowledge->covered > 0)
            return Clauses(words_)
                .add({QT_TRANSLATE_NOOP("text", "snapshot of %1 up to index %2"),
                      {cluster_.nameOf(id), std::to_string(host->knowledge->covered)}})
                .line();
        if (host == nullptr || !host->server.state().persistent.snapshot)
            return {};
        const raft::Snapshot& snapshot = *host->server.state().persistent.snapshot;
        return Clauses(words_)
            .add({QT_TRANSLATE_NOOP("text", "snapshot of %1 up to index %2"),
                  {cluster_.nameOf(id), std::to_string(snapshot.lastIncludedIndex)}})
            .addSpoken(term(snapshot.lastIncludedTerm))
            .add({QT_TRANSLATE_NOOP("text", "%1 bytes"), {std::to_string(snapshot.data.size())}})
            .line();
    }

    std::string timer(raft::ServerId id) const {
        const raft::Host* host = cluster_.findHost(id);
        if (host == nullptr || host->stopped || host->isGuest() || host->server.state().role == raft::Role::leader)
            return {};
        if (cluster_.timing().electionTimers == raft::TimerMode::manual)
            return words_.say(QT_TRANSLATE_NOOP("text", "election timer manual"));
        if (!host->electionTimer.isSet())
            return {};
        const raft::Time left = std::max<raft::Time>(0, host->electionTimer.time - frame_.time);
        return words_.say({QT_TRANSLATE_NOOP("text", "election timer %1 ms left"), {std::to_string(left / 1000)}});
    }

    std::string message(std::uint64_t number) const {
        if (const raft::InFlight* flight = cluster_.findMessage(number))
            return message(*flight);
        for (const raft::Host& host : cluster_.hosts()) {
            for (const raft::InFlight& flight : host.inbox) {
                if (flight.id == number)
                    return Clauses(words_)
                        .addSpoken(message(flight))
                        .add(QT_TRANSLATE_NOOP("text", "waits at the paused server"))
                        .line();
            }
        }
        return {};
    }

    std::string client(std::uint64_t number) const {
        const StageFacts& facts = this->facts();
        if (number < 1 || number > facts.clients.size())
            return {};
        const ClientFact& client = facts.clients[static_cast<std::size_t>(number - 1)];
        Clauses line(words_);
        line.add({QT_TRANSLATE_NOOP("text", "client %1"), {client.name}});
        if (client.session != 0)
            line.add({QT_TRANSLATE_NOOP("text", "session %1"), {std::to_string(client.session)}});
        if (!client.waits())
            return line.add(QT_TRANSLATE_NOOP("text", "idle")).line();
        return line
            .add({QT_TRANSLATE_NOOP("text", "waits for the answer to %1, attempt %2"),
                  {client.command, std::to_string(client.attempts)}})
            .line();
    }

    std::string clients() const {
        const StageFacts& facts = this->facts();
        const auto waiting = std::count_if(facts.clients.begin(), facts.clients.end(),
                                           [](const ClientFact& each) { return each.waits(); });
        return words_.say({QT_TRANSLATE_NOOP("text", "%1 clients, of which %2 wait for an answer"),
                           {std::to_string(facts.clients.size()), std::to_string(waiting)}});
    }

    std::string loss(std::uint64_t number) const {
        for (const Loss& loss : frame_.losses) {
            if (loss.message.id == number)
                return Clauses(words_).addSpoken(message(loss.message)).add(QT_TRANSLATE_NOOP("text", "lost")).line();
        }
        return {};
    }

    std::string link(raft::ServerId low, raft::ServerId high) const {
        if (cluster_.findHost(low) == nullptr || cluster_.findHost(high) == nullptr)
            return {};
        Clauses line(words_);
        line.add({QT_TRANSLATE_NOOP("text", "link between %1 and %2"), {cluster_.nameOf(low), cluster_.nameOf(high)}});
        const raft::Network& network = cluster_.network();
        const bool up = network.isCut(low, high);
        const bool down = network.isCut(high, low);
        if (up && down)
            line.add(QT_TRANSLATE_NOOP("text", "cut"));
        else if (up || down)
            line.add({QT_TRANSLATE_NOOP("text", "cut from %1 to %2"),
                      {cluster_.nameOf(up ? low : high), cluster_.nameOf(up ? high : low)}});
        return line.addSpoken(timing(low, high)).addSpoken(timing(high, low)).line();
    }

    std::string entry(raft::ServerId id, raft::Index index) const {
        const raft::Host* host = cluster_.findHost(id);
        if (host == nullptr || !host->server.state().persistent.log.has(index))
            return {};
        const raft::ServerState& state = host->server.state();
        const raft::Entry& entry = state.persistent.log.at(index);
        Clauses line(words_);
        line.add({QT_TRANSLATE_NOOP("text", "entry %1 of %2"), {std::to_string(index), cluster_.nameOf(id)}});
        line.addSpoken(term(entry.term));
        line.addSpoken(commandOf(entry));
        const EntryState progress = entryState(state, cluster_, index);
        const std::string words = line.add(stateWords(progress)).line();
        if (progress != EntryState::uncommitted || frame_.options.lesson.isAsking)
            return words;
        return beforeSentence(words, words_.say(raft::whyNotCommitted(cluster_, id, index).text), words_);
    }

    std::string committed(raft::Index index) const {
        const raft::Log& log = cluster_.committed();
        if (!log.has(index))
            return words_.say({QT_TRANSLATE_NOOP("text", "the cluster has committed up to index %1"),
                               {std::to_string(log.lastIndex())}});
        const raft::Entry& entry = log.at(index);
        return Clauses(words_)
            .add({QT_TRANSLATE_NOOP("text", "entry %1 is committed in the cluster"), {std::to_string(index)}})
            .addSpoken(term(entry.term))
            .addSpoken(commandOf(entry))
            .line();
    }

    std::string lostEntry(raft::ServerId id, raft::Index index) const {
        for (const LostFact& lost : lostFacts(frame_)) {
            if (lost.server != id || lost.lost.entry.index != index)
                continue;
            Clauses line(words_);
            line.add(
                {QT_TRANSLATE_NOOP("text", "%1 has lost its entry %2"), {cluster_.nameOf(id), std::to_string(index)}});
            line.addSpoken(term(lost.lost.entry.term)).addSpoken(lost.lost.command);
            if (lost.client == ClientKnows::noAnswer)
                line.add(QT_TRANSLATE_NOOP("text", "its client was never answered"));
            if (lost.client == ClientKnows::unclear)
                line.add(QT_TRANSLATE_NOOP("text", "its client knows that the outcome is unknown"));
            return line.line();
        }
        return {};
    }

    [[nodiscard]] std::string answer(const Id& id) const {
        const StageAnswers& answers = frame_.options.answers;
        const std::vector<std::string> values{cluster_.nameOf(id.server), std::to_string(id.number)};
        if (const EntryFate fate = fateOf(answers, cluster_, id.server, id.number); fate != EntryFate::unknown)
            return labelled(words_.say({QT_TRANSLATE_NOOP("text", "%1 from index %2 on"), values}),
                            words_.say(fateWords(fate)), words_);
        for (const ServerAnswer& each : answers.servers) {
            if (each.server == id.server && id.number == 0)
                return raft::sideBySide(words_.say({QT_TRANSLATE_NOOP("text", "Could %1 win?"), values}),
                                        Clauses(words_).addSpoken(each.verdict).addSpoken(each.voters).line());
        }
        return {};
    }

    /// The conditions of a server, or what is blocked everywhere.
    std::string conditions(raft::ServerId id) const {
        const StageFacts& facts = this->facts();
        Clauses line(words_);
        const ServerFact* fact = facts.find(id);
        if (fact == nullptr) {
            for (const std::string& kind : facts.blocked)
                line.add(kind.empty() ? raft::Text(QT_TRANSLATE_NOOP("text", "all messages are blocked"))
                                      : raft::Text(QT_TRANSLATE_NOOP("text", "%1 is blocked everywhere"), {kind}));
        } else {
            addConditions(*fact, line.addSpoken(fact->name));
        }
        return line.line();
    }

    std::string side(std::size_t number) const {
        const StageFacts& facts = this->facts();
        if (number >= facts.sides.size())
            return {};
        const auto [name, numbers] = sideWords(facts, number, words_);
        Clauses line(words_);
        line.addSpoken(name).addSpoken(numbers);
        for (const raft::ServerId id : facts.sides[number].servers)
            line.addSpoken(cluster_.nameOf(id));
        return line.line();
    }

    std::string vote(raft::ServerId candidate, raft::ServerId voter) const {
        const raft::Host* host = cluster_.findHost(candidate);
        if (host == nullptr)
            return {};
        const raft::ServerState& state = host->server.state();
        const std::vector<std::string> names{cluster_.nameOf(voter), cluster_.nameOf(candidate)};
        const bool asksFirst = state.role == raft::Role::preCandidate;
        if (asksFirst && state.votesGranted.contains(voter))
            return words_.say({QT_TRANSLATE_NOOP("text", "%1 would vote for %2"), names});
        if (asksFirst && state.votesDenied.contains(voter))
            return words_.say({QT_TRANSLATE_NOOP("text", "%1 would not vote for %2"), names});
        if (state.votesGranted.contains(voter))
            return words_.say({QT_TRANSLATE_NOOP("text", "%1 voted for %2"), names});
        if (state.votesDenied.contains(voter))
            return words_.say({QT_TRANSLATE_NOOP("text", "%1 denied %2 its vote"), names});
        return words_.say({QT_TRANSLATE_NOOP("text", "%1's answer has not reached %2"), names});
    }

    std::string progress(const Id& id) const {
        const std::vector<std::string> values{cluster_.nameOf(id.peer), cluster_.nameOf(id.server),
                                              std::to_string(id.number)};
        if (id.subject == Subject::nextIndex)
            return words_.say({QT_TRANSLATE_NOOP("text", "nextIndex of %1 for %2: %3"), values});
        return words_.say({QT_TRANSLATE_NOOP("text", "matchIndex of %1 for %2: %3"), values});
    }

private:
    std::string commandOf(const raft::Entry& entry) const {
        if (entry.configuration())
            return words_.say(QT_TRANSLATE_NOOP("text", "a configuration"));
        if (entry.command() && !entry.command()->isNamed())
            return words_.say(QT_TRANSLATE_NOOP("text", "a command"));
        return entry.command() ? entry.command()->text() : words_.say(QT_TRANSLATE_NOOP("text", "a no-op"));
    }

    static raft::Text stateWords(EntryState state) {
        switch (state) {
        case EntryState::applied:
            return QT_TRANSLATE_NOOP("text", "applied");
        case EntryState::known:
            return QT_TRANSLATE_NOOP("text", "committed");
        case EntryState::committed:
            return QT_TRANSLATE_NOOP("text", "committed, but this server does not know it yet");
        case EntryState::lost:
        case EntryState::uncommitted:
            break;
        }
        return QT_TRANSLATE_NOOP("text", "not committed");
    }

    static void addConditions(const ServerFact& fact, Clauses& line) {
        const std::string& kind = fact.blockedKind;
        if (fact.priority > 0)
            line.add({QT_TRANSLATE_NOOP("text", "priority %1"), {std::to_string(fact.priority)}});
        if (fact.clockSpeed != raft::kTrueSpeed)
            line.add({QT_TRANSLATE_NOOP("text", "clock at %1 times the speed"), {raft::speedText(fact.clockSpeed)}});
        if (fact.disk.full)
            line.add(QT_TRANSLATE_NOOP("text", "disk full"));
        if (fact.disk.slow > 0)
            line.add({QT_TRANSLATE_NOOP("text", "slow disk: a write takes up to %1 ms"),
                      {raft::milliseconds(fact.disk.slow)}});
        if (fact.blockedOut)
            line.add(kind.empty() ? raft::Text(QT_TRANSLATE_NOOP("text", "messages that it sends are blocked"))
                                  : raft::Text{QT_TRANSLATE_NOOP("text", "%1 that it sends are blocked"), {kind}});
        if (fact.blockedIn)
            line.add(kind.empty() ? raft::Text(QT_TRANSLATE_NOOP("text", "messages to it are blocked"))
                                  : raft::Text{QT_TRANSLATE_NOOP("text", "%1 to it are blocked"), {kind}});
    }

    static ServerFact running(ServerFact fact) {
        fact.health = Health::running;
        return fact;
    }

    std::string term(raft::Term number) const {
        return words_.say({QT_TRANSLATE_NOOP("text", "term %1"), {std::to_string(number)}});
    }

    std::string message(const raft::InFlight& flight) const {
        const raft::Message& message = *flight.message;
        Clauses line(words_);
        line.addSpoken(messageKindWords(message, words_));
        line.add(
            {QT_TRANSLATE_NOOP("text", "from %1 to %2"), {cluster_.nameOf(message.from), cluster_.nameOf(message.to)}});
        if (const auto* request = std::get_if<raft::ClientRequest>(&message.body))
            line.addSpoken(request->command->text());
        else if (!message.isClients())
            line.addSpoken(term(message.term));
        if (const auto* append = std::get_if<raft::AppendEntries>(&message.body);
            append != nullptr && !append->entries.empty())
            line.add({QT_TRANSLATE_NOOP("text", "entries %1 to %2"),
                      {std::to_string(append->prevLogIndex + 1),
                       std::to_string(append->prevLogIndex + append->entries.size())}});
        if (const auto open = openMessage(frame_); open && open->id == flight.id && open->comparison) {
            const MessageWords said = wordsOf(*open, cluster_, words_);
            line.addSpoken(said.index).addSpoken(said.term).addSpoken(said.rest).addSpoken(said.outcome);
        }
        if (message.isReply())
            line.add(message.isUndecided() ? raft::Text(QT_TRANSLATE_NOOP("text", "outcome unknown"))
                     : message.isDenial()  ? raft::Text(QT_TRANSLATE_NOOP("text", "no"))
                                           : raft::Text(QT_TRANSLATE_NOOP("text", "yes")));
        return line.line();
    }

    std::string timing(raft::ServerId from, raft::ServerId to) const {
        const raft::LinkTiming* own = cluster_.network().ownTiming(from, to);
        if (own == nullptr)
            return {};
        return words_.say({QT_TRANSLATE_NOOP("text", "%1 to %2 takes %3 to %4 ms and loses %5 %"),
                           {cluster_.nameOf(from), cluster_.nameOf(to), raft::milliseconds(own->latency.low),
                            raft::milliseconds(own->latency.high), std::to_string(own->loss / 10'000)}});
    }

    const Frame& frame_;
    std::optional<StageFacts>& facts_;
    const Words& words_;
    const raft::Cluster& cluster_;
};

} // namespace

std::optional<raft::Diagnosis> answerAbout(const raft::Cluster& cluster, const Id& id) {
    // Only an external server's own log can explain its behaviour.
    if (cluster.hasGuests())
        return std::nullopt;
    const raft::Host* host = cluster.findHost(id.server);
    if (id.subject == Subject::entry && host && host->server.state().persistent.log.has(id.number))
        return raft::whyNotCommitted(cluster, id.server, id.number);
    if (id.subject == Subject::client && id.number >= 1 && id.number <= cluster.clients().size()) {
        const std::uint64_t request = cluster.clients()[static_cast<std::size_t>(id.number - 1)].request;
        return request == 0 ? std::nullopt : std::optional(raft::whyNotAnswered(cluster, request));
    }
    if (id.subject == Subject::server && host)
        return raft::whyNotCampaigning(cluster, id.server);
    return cluster.leader() == 0 ? std::optional(raft::whyNobodyLeads(cluster)) : std::nullopt;
}

std::string messageKindWords(const raft::Message& message, const Words& words) {
    if (message.isHeartbeat())
        return words.say(QT_TRANSLATE_NOOP("text", "heartbeat (AppendEntries without entries)"));
    if (message.kind() == raft::MessageKind::clientRequest)
        return words.say(QT_TRANSLATE_NOOP("text", "a client's request"));
    if (message.kind() == raft::MessageKind::clientReply)
        return words.say(QT_TRANSLATE_NOOP("text", "reply to a client"));
    const std::string name = raft::messageKindName(message.kind());
    if (!message.isReply())
        return name;
    return words.say({QT_TRANSLATE_NOOP("text", "reply to %1"), {name.substr(0, name.rfind("Reply"))}});
}

std::string describe(const Frame& frame, const Id& id, const Words& words) {
    std::optional<StageFacts> facts;
    return describe(frame, facts, id, words);
}

std::string describe(const Frame& frame, std::optional<StageFacts>& facts, const Id& id, const Words& words) {
    // An introduction has not revealed anything else yet.
    if (frame.options.lesson.reveals && id.subject != Subject::server)
        return {};
    const Formatter formatter(frame, facts, words);
    switch (id.subject) {
    case Subject::server:
    case Subject::tail:
    case Subject::commit:
    case Subject::votes:
    case Subject::difference:
        return formatter.server(id.server);
    case Subject::message:
        return formatter.message(id.number);
    case Subject::answer:
        return formatter.answer(id);
    case Subject::folded:
        return words.say({QT_TRANSLATE_NOOP("text", "entries 1 to %2 of %1; scroll back to see them"),
                          {frame.cluster.nameOf(id.server), std::to_string(id.number)}});
    case Subject::loss:
        return formatter.loss(id.number);
    case Subject::client:
        return formatter.client(id.number);
    case Subject::clients:
        return formatter.clients();
    case Subject::link:
        return formatter.link(id.server, id.peer);
    case Subject::entry:
        return formatter.entry(id.server, id.number);
    case Subject::snapshot:
        return formatter.snapshot(id.server);
    case Subject::timer:
        return formatter.timer(id.server);
    case Subject::vote:
        return formatter.vote(id.server, id.peer);
    case Subject::nextIndex:
    case Subject::matchIndex:
        return formatter.progress(id);
    case Subject::indexHeader:
        return words.say({QT_TRANSLATE_NOOP("text", "index %1"), {std::to_string(id.number)}});
    case Subject::majorities:
        return clauses(majorityLines(formatter.facts(), words), words);
    case Subject::committed:
        return formatter.committed(id.number);
    case Subject::lostEntry:
        return formatter.lostEntry(id.server, id.number);
    case Subject::condition:
        return formatter.conditions(id.server);
    case Subject::side:
        return formatter.side(static_cast<std::size_t>(id.number));
    case Subject::defect: {
        Clauses line(words);
        for (const DefectFact& each : formatter.facts().defects)
            line.addSpoken(defectWords(each, words));
        return words.say({QT_TRANSLATE_NOOP("text", "left out here: %1"), {line.line()}});
    }
    case Subject::hint:
        return frame.hint.empty() ? words.say(stageHint(formatter.facts())) : frame.hint;
    default:
        return {};
    }
}

std::vector<Id> spokenIds(const Frame& frame) {
    const StageFacts facts = factsOf(frame);
    std::vector<Id> ids;
    if (frame.options.lesson.reveals) {
        for (const ServerFact& server : facts.servers)
            ids.push_back(serverId(server.id));
        return ids;
    }
    if (!facts.committed.empty())
        ids.push_back({Subject::committed, 0, 0, 0});
    if (!facts.defects.empty())
        ids.push_back({Subject::defect, 0, 0, raft::kDefectTexts});
    for (std::size_t i = 0; i < facts.sides.size(); ++i)
        ids.push_back({Subject::side, 0, 0, i});
    for (const ServerFact& server : facts.servers) {
        ids.push_back(serverId(server.id));
        for (const VoteFact& vote : server.votes)
            ids.push_back(voteId(server.id, vote.voter));
    }
    for (const LostFact& lost : facts.lost)
        ids.push_back({Subject::lostEntry, lost.server, 0, lost.lost.entry.index});
    for (const ClientFact& client : facts.clients)
        ids.push_back(clientId(client.id));
    for (const MessageFact& message : facts.messages)
        ids.push_back(messageId(message.id));
    for (const LinkFact& link : facts.links)
        ids.push_back(linkId(link.low, link.high));
    return ids;
}

} // namespace scene
