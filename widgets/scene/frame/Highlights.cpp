// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/frame/Highlights.h"

#include "raftcore/trace/Trace.h"
#include "widgets/scene/frame/StageFacts.h"
#include "widgets/scene/picture/Joining.h"

#include <algorithm>
#include <set>

// Reads a few states of the run, and the entries that were lost on the way.

namespace scene {

namespace {

/// With more commands than this, only their number is reported.
constexpr std::size_t kMostNamed = 5;

/// The running leaders, the highest term first.
std::vector<const raft::Host*> runningLeaders(const raft::Cluster& cluster) {
    std::vector<const raft::Host*> leaders;
    for (const raft::Host& host : cluster.hosts()) {
        if (!host.stopped && host.server.state().role == raft::Role::leader)
            leaders.push_back(&host);
    }
    std::stable_sort(leaders.begin(), leaders.end(), [](const raft::Host* a, const raft::Host* b) {
        return a->server.state().persistent.currentTerm > b->server.state().persistent.currentTerm;
    });
    return leaders;
}

/// Commands by their short names, each once.
class Commands {
public:
    void add(const raft::Entry& entry) {
        const raft::Command* command = entry.command();
        if (command == nullptr || command->kind == raft::CommandKind::openSession ||
            command->kind == raft::CommandKind::get)
            return;
        const std::string name = shortCommand(entry);
        if (!name.empty() && known_.insert(name).second)
            names_.push_back(name);
    }
    void remove(const Commands& others) {
        std::erase_if(names_, [&others](const std::string& name) { return others.known_.contains(name); });
    }
    /// "Committed: x=1, y=2."; empty without commands.
    [[nodiscard]] std::string sentence(const char* pattern, const Words& words) const {
        if (names_.empty())
            return {};
        const std::string all =
            names_.size() > kMostNamed
                ? words.say({QT_TRANSLATE_NOOP("text", "%1 commands"), {raft::number(names_.size())}})
                : enumeration(names_, words);
        return words.say({pattern, {all}});
    }

private:
    /// In the order in which they were added.
    std::vector<std::string> names_;
    std::set<std::string> known_;
};

/// The outcomes of the commands that clients have sent.
std::string commandOutcomes(const raft::Timeline& timeline, raft::EventIndex from, EventBook& book,
                            const Words& words) {
    const raft::Cluster& cluster = timeline.present();
    const raft::Log& log = cluster.committed();
    Commands committed;
    for (raft::Index index = log.baseIndex() + 1; index <= log.lastIndex(); ++index)
        committed.add(log.at(index));
    Commands waiting;
    for (const raft::Host& host : cluster.hosts()) {
        const raft::Log& held = host.server.state().persistent.log;
        for (raft::Index index = std::max(log.lastIndex(), held.baseIndex()) + 1; index <= held.lastIndex(); ++index)
            waiting.add(held.at(index));
    }
    waiting.remove(committed);
    Commands lost;
    for (raft::EventIndex event = from; event < cluster.eventCount(); ++event) {
        if ((timeline.history().record(event).marks & raft::mark::kDeleted) == 0)
            continue;
        for (const raft::LostEntry& each : book.at(event).event.lost)
            lost.add(each.entry);
    }
    lost.remove(committed);
    lost.remove(waiting);
    // The commands in a snapshot can no longer be counted.
    std::string all =
        log.baseIndex() > 0
            ? words.say({QT_TRANSLATE_NOOP("text", "Committed up to index %1."), {raft::number(log.lastIndex())}})
            : committed.sentence(QT_TRANSLATE_NOOP("text", "Committed: %1."), words);
    all = raft::sideBySide(all, waiting.sentence(QT_TRANSLATE_NOOP("text", "Not committed: %1."), words));
    return raft::sideBySide(all, lost.sentence(QT_TRANSLATE_NOOP("text", "Lost: %1."), words));
}

/// A score for how informative a picture of this moment is.
int weightOf(const raft::Timeline& timeline, raft::EventIndex events) {
    const raft::Cluster cluster = timeline.history().stateAfter(events);
    const StageFacts facts = factsOf(Frame{cluster, cluster.now()});
    int weight = raft::brokenIn(timeline, timeline.branch(), events).empty() ? 0 : 9;
    weight += 3 * static_cast<int>(std::min<std::size_t>(2, runningLeaders(cluster).size()));
    const auto campaigns = [](const ServerFact& each) { return each.role == RoleFact::candidate; };
    weight += std::count_if(facts.servers.begin(), facts.servers.end(), campaigns) > 1 ? 5 : 0;
    weight += facts.sides.empty() ? 0 : 4;
    weight += facts.messages.empty() ? 0 : 1;
    const bool hasStopped = std::any_of(facts.servers.begin(), facts.servers.end(),
                                        [](const ServerFact& each) { return each.health == Health::stopped; });
    weight += hasStopped ? 2 : 0;
    const bool differ = std::any_of(facts.servers.begin(), facts.servers.end(),
                                    [&](const ServerFact& each) { return each.tail != facts.servers.front().tail; });
    return weight + (differ ? 2 : 0);
}

} // namespace

std::string leadersOf(const raft::Cluster& cluster, const Words& words) {
    const std::vector<const raft::Host*> leaders = runningLeaders(cluster);
    const auto name = [&](std::size_t place) { return cluster.nameOf(leaders[place]->id()); };
    const auto term = [&](std::size_t place) {
        return raft::number(leaders[place]->server.state().persistent.currentTerm);
    };
    if (leaders.empty())
        return cluster.hosts().front().isGuest() ? std::string()
                                                 : words.say(QT_TRANSLATE_NOOP("text", "No server leads"));
    if (leaders.size() == 1)
        return words.say({QT_TRANSLATE_NOOP("text", "%1 leads term %2"), {name(0), term(0)}});
    if (term(0) == term(1))
        return words.say({QT_TRANSLATE_NOOP("text", "%1 and %2 both lead term %3"), {name(0), name(1), term(0)}});
    return words.say({QT_TRANSLATE_NOOP("text", "%1 leads term %2, and %3 still leads term %4"),
                      {name(0), term(0), name(1), term(1)}});
}

std::vector<std::string> candidateNames(const raft::Cluster& cluster, raft::Term term) {
    std::vector<std::string> names;
    for (const raft::Host& host : cluster.hosts()) {
        const raft::ServerState& state = host.server.state();
        if (!host.stopped && state.role == raft::Role::candidate && state.persistent.currentTerm == term)
            names.push_back(cluster.nameOf(host.id()));
    }
    return names;
}

std::vector<std::string> voterNames(const raft::Cluster& cluster, raft::ServerId candidate, raft::Term term) {
    std::vector<std::string> names;
    for (const raft::Host& host : cluster.hosts()) {
        const raft::PersistentState& state = host.server.state().persistent;
        if (host.id() != candidate && state.currentTerm == term && state.votedFor == candidate)
            names.push_back(cluster.nameOf(host.id()));
    }
    return names;
}

std::string outcomeOf(const raft::Timeline& timeline, raft::EventIndex from, EventBook& book, const Words& words) {
    const raft::Cluster& cluster = timeline.present();
    const auto broken = raft::brokenIn(timeline, timeline.branch(), cluster.eventCount());
    if (!broken.empty()) {
        const std::string title = words.translated(raft::propertyText(broken.back().property).title);
        return withFullStop(words.say({QT_TRANSLATE_NOOP("text", "%1 is broken"), {title}}), words);
    }
    return beforeSentence(leadersOf(cluster, words), commandOutcomes(timeline, from, book, words), words);
}

raft::EventIndex mostInformativeMoment(const raft::Timeline& timeline, const std::vector<raft::EventIndex>& moments) {
    raft::EventIndex best = 0;
    int most = -1;
    for (const raft::EventIndex events : moments) {
        const int weight = weightOf(timeline, events);
        if (weight > most) {
            most = weight;
            best = events;
        }
    }
    return best;
}

std::string proposedTitle(const std::string& fileName, const raft::Timeline& timeline, raft::EventIndex events,
                          const Words& words) {
    if (fileName.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.") != std::string::npos)
        return fileName;
    // Another program's run is best known by its file.
    const auto has = [&](std::uint16_t mark) {
        return !timeline.present().hasGuests() && timeline.history().previous(events, raft::EventFilter{mark});
    };
    if (has(raft::mark::kCut))
        return words.say(QT_TRANSLATE_NOOP("text", "Raft with a broken network"));
    if (has(raft::mark::kCommit))
        return words.say(has(raft::mark::kStop) ? QT_TRANSLATE_NOOP("text", "Raft when a server fails")
                                                : QT_TRANSLATE_NOOP("text", "Log replication in Raft"));
    if (has(raft::mark::kLeader))
        return words.say(QT_TRANSLATE_NOOP("text", "Leader election in Raft"));
    return fileName.empty() ? "Raft" : fileName;
}

} // namespace scene
