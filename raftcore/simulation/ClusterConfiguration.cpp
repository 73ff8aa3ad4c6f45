// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/simulation/ClusterConfiguration.h"

#include "raftcore/simulation/StartingDisks.h"

#include <algorithm>

// Checks whether a configuration is valid.

namespace raft {

namespace {

/// Collects the problems of one configuration.
class Inspection {
public:
    explicit Inspection(const ClusterConfiguration& configuration) : configuration_(configuration) {}

    std::vector<Error> run() {
        const std::size_t count = configuration_.servers.size();
        inspectRange("/servers", QT_TRANSLATE_NOOP("text", "%1 servers"), count, 1, kMaximumServers);
        for (std::size_t i = 0; i < count; ++i)
            inspectServer(configuration_.servers[i], "/servers/" + number(i));
        const auto& servers = configuration_.servers;
        if (count > 0 && std::none_of(servers.begin(), servers.end(), [](const auto& each) { return each.voting; })) {
            add("/servers", QT_TRANSLATE_NOOP("text", "no server votes"),
                QT_TRANSLATE_NOOP("text", "allowed: at least one voting server"));
        }
        inspectLogMatching();
        for (std::size_t i = 0; i < count; ++i)
            inspectCommitment(configuration_.servers[i], "/servers/" + number(i));
        if (count > 0)
            inspectPast();
        inspectScalars();
        return std::move(problems_);
    }

private:
    void add(std::string where, Text problem, Text allowed = {}) {
        problems_.push_back(Error{std::move(where), std::move(problem), std::move(allowed)});
    }

    void inspectServer(const StartingServer& server, const std::string& where) {
        if (!inspectRange(where + "/id", QT_TRANSLATE_NOOP("text", "%1 is not a server number"), server.id, 1,
                          kMaximumServerId))
            return;
        if (!known_.insert(server.id))
            add(where + "/id", {QT_TRANSLATE_NOOP("text", "there are two servers %1"), {number(server.id)}});
        inspectRange(where + "/priority", QT_TRANSLATE_NOOP("text", "priority %1"), server.priority, 0,
                     kMaximumPriority);
        if (!(server.options == action::SetOptions()))
            inspectPart(where + "/options/", server.options.checkOwn(configuration_.options));
        if (server.snapshot)
            inspectSnapshot(*server.snapshot, where + "/snapshot");
        inspectTerms(server, where);
    }

    void inspectSnapshot(const StartingSnapshot& snapshot, const std::string& where) {
        inspectRange(where + "/lastIncludedIndex", QT_TRANSLATE_NOOP("text", "index %1"), snapshot.lastIncludedIndex, 1,
                     kMaximumStartIndex);
        inspectRange(where + "/lastIncludedTerm", QT_TRANSLATE_NOOP("text", "term %1"), snapshot.lastIncludedTerm, 1,
                     kMaximumStartTerm);
        for (const auto& [key, value] : snapshot.keys) {
            if (key.empty() || key.size() > kMaximumWordLength || value.size() > kMaximumWordLength) {
                add(where + "/keys",
                    {QT_TRANSLATE_NOOP("text", "the key \"%1\" or its value is too long or empty"), {key}},
                    {QT_TRANSLATE_NOOP("text", "allowed: 1 to %1 bytes"), {number(kMaximumWordLength)}});
            }
        }
    }

    /// A server's commitIndex must be justified: a majority holds those entries (§5.3).
    void inspectCommitment(const StartingServer& server, const std::string& where) {
        if (server.commitIndex > server.lastIndex() ||
            (server.commitIndex != 0 && server.commitIndex < server.covered())) {
            add(where + "/commitIndex", {QT_TRANSLATE_NOOP("text", "commitIndex %1"), {number(server.commitIndex)}},
                {QT_TRANSLATE_NOOP("text", "allowed: from the snapshot's end, %1, to the log's end, %2"),
                 {number(server.covered()), number(server.lastIndex())}});
            return;
        }
        const Index index = std::max(server.commitIndex, server.covered());
        if (index == 0)
            return;
        std::size_t voters = 0;
        std::size_t holders = 0;
        for (const StartingServer& each : configuration_.servers) {
            voters += each.voting ? 1 : 0;
            const bool isCovered = each.covered() > index;
            const bool isHeld = each.lastIndex() >= index && (isCovered || each.termAt(index) == server.termAt(index));
            holders += each.voting && isHeld ? 1 : 0;
        }
        if (holders > voters / 2)
            return;
        add(where + (server.commitIndex == 0 ? "/snapshot" : "/commitIndex"),
            {QT_TRANSLATE_NOOP("text", "index %1 of term %2 cannot be committed: it is held by %3 of the %4 voters"),
             {number(index), number(server.termAt(index)), number(holders), number(voters)}},
            QT_TRANSLATE_NOOP("text", "allowed: what a majority of the voters holds"));
    }

    void inspectTerms(const StartingServer& server, const std::string& where) {
        Term last = server.snapshot ? server.snapshot->lastIncludedTerm : 0;
        for (std::size_t i = 0; i < server.log.size(); ++i) {
            const Term term = server.log[i].term;
            const std::string place = where + "/log/" + number(i);
            if (term < last) {
                add(place, {QT_TRANSLATE_NOOP("text", "term %1 after term %2; terms never decrease"),
                            {number(term), number(last)}});
            } else {
                inspectRange(place, QT_TRANSLATE_NOOP("text", "term %1"), term, 1, kMaximumStartTerm);
            }
            last = std::max(last, term);
        }
        if (server.currentTerm && (*server.currentTerm < last || *server.currentTerm > kMaximumStartTerm)) {
            add(where + "/currentTerm", {QT_TRANSLATE_NOOP("text", "term %1"), {number(*server.currentTerm)}},
                {QT_TRANSLATE_NOOP("text", "allowed: from the log's last term, %1, to %2"),
                 {number(last), number(kMaximumStartTerm)}});
        }
        if (server.votedFor > kMaximumServerId) {
            add(where + "/votedFor",
                {QT_TRANSLATE_NOOP("text", "%1 is not a server number"), {number(server.votedFor)}},
                {QT_TRANSLATE_NOOP("text", "allowed: 1 to %1, or null"), {number(kMaximumServerId)}});
        }
    }

    /// Log Matching (Figure 3): if two logs have an entry with the same index and term, they are identical up to it.
    void inspectLogMatching() {
        struct Seen {
            std::uint64_t prefix;
            ServerId server;
        };
        std::map<std::pair<Index, Term>, Seen> seen;
        // A server with a snapshot is assumed to agree with the servers that hold the snapshot's last entry.
        for (const std::size_t s : byBeginningOfLog(configuration_.servers)) {
            const StartingServer& server = configuration_.servers[s];
            std::uint64_t prefix = 0;
            if (server.snapshot) {
                const Index end = server.covered();
                const Term term = server.snapshot->lastIncludedTerm;
                prefix = seen.try_emplace({end, term}, Seen{Hasher().add(end).add(term).value(), server.id})
                             .first->second.prefix;
            }
            for (std::size_t i = 0; i < server.log.size(); ++i) {
                const Index index = server.covered() + i + 1;
                prefix = Hasher().add(prefix).add(server.log[i].hash(index)).value();
                const auto [place, isNew] = seen.try_emplace({index, server.log[i].term}, Seen{prefix, server.id});
                if (isNew || place->second.prefix == prefix)
                    continue;
                add("/servers/" + number(s) + "/log/" + number(i),
                    {QT_TRANSLATE_NOOP("text",
                                       "S%1 and S%2 both have index %3 of term %4, but their logs differ up to there"),
                     {number(place->second.server), number(server.id), number(index), number(server.log[i].term)}});
                break;
            }
        }
    }

    void inspectPast() {
        const auto& servers = configuration_.servers;
        const ServerId leader = configuration_.leader;
        const auto canLead = [leader](const StartingServer& each) {
            return each.id == leader && each.voting && !each.stopped && each.currentTerm.value_or(1) > 0 &&
                   (each.votedFor == 0 || each.votedFor == leader);
        };
        const auto isGuest = [](const StartingServer& each) { return each.guest; };
        if (configuration_.tellsPast() && std::any_of(servers.begin(), servers.end(), isGuest)) {
            add(leader != 0 ? "/leader" : "/committed", QT_TRANSLATE_NOOP("text", "guests report this themselves"));
        } else if (leader != 0 && std::none_of(servers.begin(), servers.end(), canLead)) {
            add("/leader", {QT_TRANSLATE_NOOP("text", "server %1 cannot lead"), {number(leader)}},
                QT_TRANSLATE_NOOP("text",
                                  "allowed: a running voter, in a term from 1, that has voted for no other server"));
        }
        inspectRange("/committed", QT_TRANSLATE_NOOP("text", "index %1"), configuration_.committed, 0,
                     servers[configuration_.mostUpToDate()].lastIndex());
    }

    void inspectScalars() {
        inspectRange("/seed", QT_TRANSLATE_NOOP("text", "the seed %1 is too large"), configuration_.seed, 0,
                     kMaximumSeed);
        inspectPart("/options/", validate(configuration_.options));
        if (auto load = validate(configuration_.load); !load) {
            // In a file, a plain rate can stand for the whole load.
            const bool isRate = configuration_.load == Load(configuration_.load.rate);
            add(isRate ? "/load" : "/load/" + load.error().where, load.error().problem, load.error().allowed);
        }
        inspectPart("/weather/", validate(configuration_.weather));
        inspectPart("/timing/", validate(configuration_.timing));
    }

    /// False if the value is outside its range.
    bool inspectRange(const std::string& where, const char* found, std::uint64_t value, std::uint64_t low,
                      std::uint64_t high) {
        const Expected<void> valid = mustBeWithin("", found, value, low, high);
        inspectPart(where, valid);
        return valid.has_value();
    }

    void inspectPart(const std::string& place, const Expected<void>& valid) {
        if (!valid)
            add(place + valid.error().where, valid.error().problem, valid.error().allowed);
    }

    const ClusterConfiguration& configuration_;
    ServerSet known_;
    std::vector<Error> problems_;
};

} // namespace

ClusterConfiguration ClusterConfiguration::ofSize(std::size_t servers, std::uint64_t seed) {
    ClusterConfiguration configuration;
    configuration.seed = seed;
    for (ServerId id = 1; id <= servers; ++id)
        configuration.servers.emplace_back().id = id;
    return configuration;
}

std::size_t ClusterConfiguration::mostUpToDate() const {
    const auto isBehind = [](const StartingServer& a, const StartingServer& b) {
        return std::pair(a.lastTerm(), a.lastIndex()) < std::pair(b.lastTerm(), b.lastIndex());
    };
    return static_cast<std::size_t>(std::max_element(servers.begin(), servers.end(), isBehind) - servers.begin());
}

std::vector<Error> problemsOf(const ClusterConfiguration& configuration) { return Inspection(configuration).run(); }

} // namespace raft
