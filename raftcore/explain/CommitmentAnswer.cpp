// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explain/Questions.h"
#include "raftcore/explain/Reach.h"

#include <algorithm>

// Why an entry is not committed (§5.3, §5.4.2, §6).

namespace raft {

namespace {

/// Looks at one entry of one server.
class Commitment {
public:
    Commitment(const Cluster& cluster, ServerId server, Index index)
        : cluster_(cluster)
        , own_(cluster.server(server))
        , index_(index)
        , term_(own_.persistent.log.termAt(index)) {}

    [[nodiscard]] Diagnosis answer() const {
        const Log& committed = cluster_.committed();
        if (index_ <= committed.baseIndex() || (committed.has(index_) && committed.termAt(index_) == term_))
            return {committedText(), own_.role == Role::leader ? Rule::ownTermCommit : Rule::leaders4,
                    Outlook::reached};
        if (committed.has(index_)) {
            return {{QT_TRANSLATE_NOOP(
                         "text",
                         "It is not committed: at index %1 the cluster has committed a different entry, of term %2."),
                     {number(index_), number(committed.termAt(index_))}},
                    Rule::appendEntriesReceiver3};
        }
        const ServerId leader = cluster_.leader();
        if (leader == 0) {
            Text text = QT_TRANSLATE_NOOP("text", "Only a leader commits entries, and there is no leader.");
            text.next.push_back(whyNobodyLeads(cluster_).text);
            return {std::move(text), Rule::leaders4};
        }
        const ServerState& state = cluster_.server(leader);
        const Log& log = state.persistent.log;
        if (!log.has(index_) || log.termAt(index_) != term_)
            return unknownToLeader(state);
        return heldByLeader(state);
    }

private:
    [[nodiscard]] std::string name(ServerId id) const { return cluster_.nameOf(id); }

    [[nodiscard]] Text committedText() const {
        if (cluster_.findHost(own_.id)->stopped)
            return {QT_TRANSLATE_NOOP("text", "It is committed. %1 is stopped."), {name(own_.id)}};
        if (own_.commitIndex >= index_)
            return {QT_TRANSLATE_NOOP("text", "It is committed, and %1 knows that."), {name(own_.id)}};
        // §5.4.2: a new leader counts copies only of its own entries.
        const Log& log = own_.persistent.log;
        const Index known = own_.committedEnd();
        const bool isNew = own_.role == Role::leader && (known == 0 || log.termAt(known) < own_.persistent.currentTerm);
        return {isNew
                    ? QT_TRANSLATE_NOOP("text", "It is committed, but %1 does not know that yet: it has not committed "
                                                "an entry of its own term %2.")
                    : QT_TRANSLATE_NOOP("text", "It is committed, but %1 does not know that yet."),
                {name(own_.id), number(own_.persistent.currentTerm)}};
    }

    /// While a leader leads, only entries in its log can be committed.
    [[nodiscard]] Diagnosis unknownToLeader(const ServerState& leader) const {
        const bool isShort = leader.persistent.log.lastIndex() < index_;
        Diagnosis answer{
            {isShort ? QT_TRANSLATE_NOOP("text", "%1, the leader of term %2, does not have it.")
                     : QT_TRANSLATE_NOOP("text", "%1, the leader of term %2, has a different entry at index %3."),
             {name(leader.id), number(leader.persistent.currentTerm), number(index_)}},
            Rule::appendEntriesReceiver3};
        addPause(leader, answer.text);
        return answer;
    }

    /// The leader holds it, and counts who else does.
    [[nodiscard]] Diagnosis heldByLeader(const ServerState& leader) const {
        const Configuration& now = leader.configuration;
        const ServerSet holders = holdersOf(leader);
        Diagnosis answer{holdersText(leader, holders), Rule::leaders4};
        addPause(leader, answer.text);
        if (leader.durableIndex < index_)
            answer.text.next.push_back(
                {QT_TRANSLATE_NOOP("text", "The leader %1 is still writing it to its disk."), {name(leader.id)}});
        // A leader can only count the copies that it knows about.
        const ServerSet counted = leader.holdersOf(index_);
        if (now.isMajority(holders) && !now.isMajority(counted)) {
            answer.text.next.push_back(
                {QT_TRANSLATE_NOOP("text", "%1, the leader of term %2, knows this of only %3 of them."),
                 {name(leader.id), number(leader.persistent.currentTerm),
                  number(counted.intersection(now.allVoters()).size())}});
        }
        ServerSet silent = now.allVoters().without(counted);
        silent.erase(leader.id);
        explaining::addObstacles(cluster_, leader.id, silent, MessageKind::appendEntries, answer.text);
        addLosses(leader, answer.text);
        addOldTerm(leader, answer);
        return answer;
    }

    /// The servers that actually have the entry on disk, judging by all logs.
    [[nodiscard]] ServerSet holdersOf(const ServerState& leader) const {
        ServerSet holders;
        for (const Host& host : cluster_.hosts()) {
            if (explaining::holdsEntryOf(leader.persistent.log, host.durable().log, index_))
                holders.insert(host.id());
        }
        return holders;
    }

    [[nodiscard]] static Text holdersText(const ServerState& leader, const ServerSet& holders) {
        const Configuration& now = leader.configuration;
        const std::vector<std::string> values = explaining::majorityCounts(now, holders);
        const bool isEnough = now.isMajority(holders);
        if (!now.outgoing.empty()) {
            return {isEnough ? QT_TRANSLATE_NOOP("text", "It is held by %1 of the %2 new voters and %4 of the %5 old "
                                                         "ones, a majority of both.")
                             : QT_TRANSLATE_NOOP("text", "It is held by %1 of the %2 new voters and %4 of the %5 old "
                                                         "ones; a majority of both is needed."),
                    values};
        }
        return {isEnough ? QT_TRANSLATE_NOOP("text", "It is held by %1 of the %2 voters, a majority.")
                         : QT_TRANSLATE_NOOP("text", "It is held by %1 of the %2 voters; a majority is %3."),
                values};
    }

    void addPause(const ServerState& leader, Text& text) const {
        if (cluster_.findHost(leader.id)->paused)
            text.next.push_back({QT_TRANSLATE_NOOP("text", "The leader %1 is paused."), {name(leader.id)}});
    }

    /// A leader doesn't resend acknowledged entries, so it never learns that a follower has lost them.
    void addLosses(const ServerState& leader, Text& text) const {
        for (const ServerId id : leader.configuration.allVoters()) {
            const Progress* peer = leader.progressOf(id);
            const Host* host = cluster_.findHost(id);
            if (!peer || !host)
                continue;
            // With a rule left out, matchIndex can exceed the leader's own log.
            const Index counted = std::min(peer->matchIndex, leader.persistent.log.lastIndex());
            if (explaining::holdsEntryOf(leader.persistent.log, host->durable().log, counted))
                continue;
            text.next.push_back({QT_TRANSLATE_NOOP("text", "%1 counts on %2 to hold the entry at index %3, but %2 does "
                                                           "not hold it."),
                                 {name(leader.id), name(id), number(counted)}});
            if (explaining::followsEveryRule(cluster_)) {
                text.next.push_back(QT_TRANSLATE_NOOP(
                    "text", "A server that has lost what it acknowledged may rejoin only as a new one."));
            }
        }
    }

    /// §5.4.2: a leader counts copies only of entries of its own term.
    void addOldTerm(const ServerState& leader, Diagnosis& answer) const {
        const Log& log = leader.persistent.log;
        const Term present = leader.persistent.currentTerm;
        const Defects& defects = cluster_.findHost(leader.id)->server.defects();
        if (term_ >= present || defects.has(Defect::commitOldTerms))
            return;
        const Index firstOwn = log.lastIndexWithTermAtMost(present - 1, log.lastIndex()) + 1;
        answer.rule = Rule::ownTermCommit;
        answer.text.next.push_back(
            {firstOwn > log.lastIndex()
                 ? QT_TRANSLATE_NOOP("text", "The entry is of term %1, and %2 counts copies only of entries of its own "
                                             "term %3. Its log has none yet.")
                 : QT_TRANSLATE_NOOP("text", "The entry is of term %1, and %2 counts copies only of entries of its own "
                                             "term %3. The first of those is at index %4."),
             {number(term_), name(leader.id), number(present), number(firstOwn)}});
    }

    const Cluster& cluster_;
    const ServerState& own_;
    Index index_;
    Term term_;
};

} // namespace

Diagnosis whyNotCommitted(const Cluster& cluster, ServerId server, Index index) {
    return Commitment(cluster, server, index).answer();
}

} // namespace raft
