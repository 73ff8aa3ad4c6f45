// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/questions/Subquestion.h"

#include "raftcore/explain/Reach.h"
#include "raftcore/explore/questions/Prelude.h"
#include "raftcore/explore/questions/RuleDeductions.h"
#include "raftcore/explore/search/Captions.h"

#include "raftcore/explore/questions/TermSearch.h"
#include <algorithm>

// Plans the searches for a question, and puts their results into words.

namespace raft::explore {

namespace {

Limits limitsOfQuestions(const Cluster& cluster) {
    // A server lets each higher priority go first, for one timeout each.
    std::vector<std::uint32_t> priorities;
    for (const Host& host : cluster.hosts()) {
        const std::uint32_t priority = host.server.options().electionPriority ? host.server.priority() : 0;
        if (std::find(priorities.begin(), priorities.end(), priority) == priorities.end())
            priorities.push_back(priority);
    }
    Limits limits;
    limits[Allowance::elections] =
        static_cast<std::uint8_t>(std::min<std::size_t>(2 + priorities.size(), kHighestLimit));
    limits[Allowance::crashes] = 1;
    limits[Allowance::commands] = 1;
    limits[Allowance::heartbeats] = 2;
    limits[Allowance::silences] = dependsOnTime(cluster) ? 3 : 0;
    limits.repairs = false;
    return limits;
}

/// The same approaches once more with repairs, if anything is broken.
std::vector<Approach> thenWithRepairs(const std::vector<Approach>& asItIs, const Cluster& cluster) {
    std::vector<Approach> all = asItIs;
    if (allRepairs(cluster).empty())
        return all;
    for (Approach approach : asItIs) {
        approach.limits.repairs = true;
        all.push_back(approach);
    }
    return all;
}

Subquestion subquestionOfWin(const Cluster& cluster, bool trustsRules, ServerId server, Term term) {
    Subquestion subquestion{goal::Wins{server, term}, server};
    if (trustsRules)
        subquestion.deduction = term == 0 ? ruleOutWin(cluster, server) : decideTerm(cluster, server, term);
    if (subquestion.deduction)
        return subquestion;
    Limits limits = limitsOfQuestions(cluster);
    const Term timeouts = term - std::min(term, cluster.server(server).persistent.currentTerm);
    limits[Allowance::elections] =
        static_cast<std::uint8_t>(std::clamp<Term>(timeouts + 1, limits[Allowance::elections], kHighestLimit));
    subquestion.approaches = thenWithRepairs({{limits}}, cluster);
    subquestion.approaches.front().isHopeless =
        subquestion.approaches.size() > 1 &&
        (!cluster.findHost(server)->isActive() || (trustsRules && isCutOffFromVotes(cluster, server)));
    return subquestion;
}

Subquestion alreadyWon(const Cluster& cluster, ServerId server, Term term) {
    return {goal::Wins{server, term}, server,
            Claim{Certainty::yes,
                  server,
                  QT_TRANSLATE_NOOP("text", "Yes: it has won"),
                  {QT_TRANSLATE_NOOP("text", "%1 has already won term %2."), {cluster.nameOf(server), number(term)}}}};
}

Subquestion subquestionOfLoss(const Cluster& cluster, Index index, Term term) {
    ServerSet writing;
    for (const Host& host : cluster.hosts()) {
        if (!host.stopped && mayHold(host.server.state().persistent.log, index, term, cluster.committed()) &&
            !mayHold(host.durable().log, index, term, cluster.committed()))
            writing.insert(host.id());
    }
    std::vector<Approach> approaches{{limitsOfQuestions(cluster)}};
    if (!writing.empty())
        approaches.insert(approaches.begin(), Approach{limitsOfQuestions(cluster), writing});
    return {goal::Loses{index, term}, 0, {}, thenWithRepairs(approaches, cluster)};
}

Subquestion subquestionOfCommit(const Cluster& cluster, Index index, Term term) {
    Limits calm = limitsOfQuestions(cluster);
    calm[Allowance::elections] = calm[Allowance::crashes] = calm[Allowance::silences] = 0;
    return {goal::Commits{index, term}, 0, {}, thenWithRepairs({{calm}, {limitsOfQuestions(cluster)}}, cluster)};
}

void askByTerms(Subquestion& subquestion, const Cluster& cluster, const FutureQuestion& question) {
    const TermFinding finding = searchByTerms(cluster, question);
    subquestion.byTerms = finding.witness;
    if (!finding.isImpossible)
        return;
    const bool isLoss = question.topic == Topic::loss;
    subquestion.deduction = {
        Certainty::no, 0,
        isLoss ? QT_TRANSLATE_NOOP("text", "No: safe, but not committed yet") : QT_TRANSLATE_NOOP("text", "No"),
        isLoss ? QT_TRANSLATE_NOOP("text",
                                   "Whichever leaders come first, no server can win an election without this entry.")
               : QT_TRANSLATE_NOOP(
                     "text", "Whichever leaders come first, no server can win an election while it holds this entry."),
        Rule::electionRestriction};
}

Claim alreadyCommitted(const Background& background) {
    return {Certainty::yes, 0,
            background.committedAt
                ? Text(QT_TRANSLATE_NOOP("text", "Yes: committed since %1 s"), {secondsOf(*background.committedAt)})
                : Text(QT_TRANSLATE_NOOP("text", "Yes: it is committed")),
            QT_TRANSLATE_NOOP("text", "It is already committed, even if some servers do not know that yet."),
            Rule::leaders4};
}

/// What a search without a run has covered.
Text coverageIn(const Finding& finding, const Cluster& cluster) {
    if (finding.ending != Ending::exhausted || isSearchedWhole(cluster))
        return coverageOf(finding);
    return {
        QT_TRANSLATE_NOOP("text", "Not unless a crash loses a write in progress or a waiting message: %1, up to %2."),
        {statesOf(finding.states), wordsOf(finding.limits)}};
}

/// What the searches that assumed less have shown: that the run cannot do without its election, or its repairs.
Text necessityOf(const Subquestion& subquestion, const Cluster& cluster) {
    if (subquestion.foundBy == 0 || !isSearchedWhole(cluster))
        return {};
    const bool needsRepairs = subquestion.needs->first == Precondition::repairs;
    const std::size_t asItIs = subquestion.approaches.size() / 2;
    const Approach& failed = subquestion.approaches[needsRepairs ? asItIs - 1 : subquestion.foundBy - 1];
    if (failed.finding.ending != Ending::exhausted)
        return {};
    const std::vector<std::string> covered{statesOf(failed.finding.states), wordsOf(failed.limits),
                                           cluster.leader() != 0 ? cluster.nameOf(cluster.leader()) : "",
                                           number(leadersTerm(cluster))};
    if (needsRepairs)
        return {QT_TRANSLATE_NOOP("text", "Not as things stand (%1, up to %2)."), covered};
    if (failed.limits[Allowance::elections] > 0 || !subquestion.needs->hasElection || cluster.leader() == 0)
        return {};
    return {QT_TRANSLATE_NOOP("text", "Not while %3 leads term %4 (%1, up to %2): it takes a new election."), covered};
}

/// Says so if a server cannot win before repairs, and the number of running voters explains that.
Text tooFewRunning(const Subquestion& subquestion, const Cluster& cluster) {
    if (subquestion.server == 0 || !subquestion.approaches.front().isClosed())
        return {};
    const Configuration& own = cluster.server(subquestion.server).configuration;
    ServerSet running;
    for (const Host& host : cluster.hosts()) {
        if (host.isActive() && own.isVoter(host.id()))
            running.insert(host.id());
    }
    if (own.isMajority(running) || !own.outgoing.empty())
        return {};
    return {running.size() == 1 ? QT_TRANSLATE_NOOP("text", "Not now: %1 of its %2 voters runs")
                                : QT_TRANSLATE_NOOP("text", "Not now: %1 of its %2 voters run"),
            {number(running.size()), number(own.voters.size())}};
}

/// The search that allows most, among those that have begun; null if there is none.
const Approach* widestOf(const Subquestion& subquestion) {
    const auto found = std::find_if(subquestion.approaches.rbegin(), subquestion.approaches.rend(),
                                    [](const Approach& each) { return each.finding.states > 0; });
    return found == subquestion.approaches.rend() ? nullptr : &*found;
}

void addGroup(Text& text, const ServerSet& servers, const char* sentence, const Cluster& cluster) {
    if (!servers.empty())
        addSentences(text, {sentence, {namesIn(servers, cluster)}});
}

/// That nobody can win without repairs, if rules and searches show it.
Text nobodyAsThingsStand(const std::vector<Subquestion>& subquestions, const Cluster& cluster) {
    std::uint64_t states = 0;
    for (const Subquestion& subquestion : subquestions) {
        if (subquestion.deduction || subquestion.approaches.front().isHopeless)
            continue;
        if (!subquestion.approaches.front().isClosed() || !isSearchedWhole(cluster))
            return {};
        states += subquestion.approaches.front().finding.states;
    }
    Text plain = QT_TRANSLATE_NOOP("text", "Nobody can win as things stand.");
    if (explaining::addOutdatedConfigurations(cluster, plain) || states == 0)
        return plain;
    return {QT_TRANSLATE_NOOP("text", "Nobody can win as things stand (%1, up to %2)."),
            {statesOf(states), wordsOf(limitsOfQuestions(cluster))}};
}

/// The servers of an election question, by what is known of them.
struct Contenders {
    /// By Precondition.
    std::array<ServerSet, 3> winners;
    ServerSet ruledOut;
    ServerSet searchedOut;
    ServerSet open;
    bool isSearching = false;
    /// The run that assumes least, and among those the shortest.
    const Needs* best = nullptr;

    void add(const Subquestion& subquestion, const Claim& claim) {
        isSearching = isSearching || claim.certainty == Certainty::searching;
        if (!subquestion.needs) {
            (subquestion.deduction              ? ruledOut
             : claim.certainty == Certainty::no ? searchedOut
                                                : open)
                .insert(subquestion.server);
            return;
        }
        const auto costOf = [](const Needs& needs) { return std::pair(needs.first, needs.claim.witness->steps); };
        winners[static_cast<std::size_t>(subquestion.needs->first)].insert(subquestion.server);
        if (!best || costOf(*subquestion.needs) < costOf(*best))
            best = &*subquestion.needs;
    }
};

} // namespace

Expected<std::vector<Subquestion>> subquestionsOf(const Cluster& cluster, const Background& background,
                                                  const FutureQuestion& question) {
    const bool isAboutAll = question.topic == Topic::election && question.server == 0;
    if (!isAboutAll && !cluster.findHost(question.server)) {
        return failure({}, {QT_TRANSLATE_NOOP("text", "there is no server %1"), {number(question.server)}},
                       {QT_TRANSLATE_NOOP("text", "allowed: %1"), {listOf(cluster.servers())}});
    }
    const bool trustsRules = !background.isTampered && !cluster.hasGuests() && explaining::followsEveryRule(cluster);
    std::vector<Subquestion> subquestions;
    if (question.topic == Topic::election) {
        for (const ServerId id : cluster.servers()) {
            if (isAboutAll || id == question.server)
                subquestions.push_back(id == background.winner
                                           ? alreadyWon(cluster, id, question.term)
                                           : subquestionOfWin(cluster, trustsRules, id, question.term));
        }
        return subquestions;
    }
    const Log& log = cluster.server(question.server).persistent.log;
    const Index index = question.index;
    if (!log.has(index)) {
        return failure({}, {QT_TRANSLATE_NOOP("text", "the log of %1 has no entry at index %2"),
                            {cluster.nameOf(question.server), number(index)}});
    }
    const Term term = log.termAt(index);
    const bool isLoss = question.topic == Topic::loss;
    Subquestion subquestion =
        isLoss ? subquestionOfLoss(cluster, index, term) : subquestionOfCommit(cluster, index, term);
    if (!isLoss && isCommitted(cluster, index, term))
        subquestion.deduction = alreadyCommitted(background);
    else if (trustsRules && isLoss)
        subquestion.deduction = ruleOutLoss(cluster, index, term, background);
    else if (trustsRules)
        subquestion.deduction = ruleOutCommit(cluster, question.server, index);
    if (!subquestion.deduction && trustsRules && hasFixedVoters(cluster))
        askByTerms(subquestion, cluster, question);
    if (subquestion.deduction)
        subquestion.approaches.clear();
    subquestions.push_back(std::move(subquestion));
    return subquestions;
}

Claim claimOf(const Subquestion& subquestion, const Cluster& cluster, bool isOver) {
    if (subquestion.deduction)
        return *subquestion.deduction;
    if (subquestion.needs) {
        Claim claim = subquestion.needs->claim;
        Text detail = necessityOf(subquestion, cluster);
        if (Text few = tooFewRunning(subquestion, cluster); !few.empty()) {
            claim.brief = std::move(few);
            detail = QT_TRANSLATE_NOOP("text", "It could after repairs.");
        }
        addSentences(detail, std::move(claim.detail));
        claim.detail = std::move(detail);
        return claim;
    }
    const Approach& last = subquestion.approaches.back();
    if (last.isClosed() && isSearchedWhole(cluster))
        return {Certainty::no, subquestion.server, QT_TRANSLATE_NOOP("text", "No, within limits"),
                coverageOf(last.finding)};
    if (!isOver)
        return {Certainty::searching, subquestion.server, QT_TRANSLATE_NOOP("text", "Searching…")};
    Claim claim{Certainty::unknown, subquestion.server, QT_TRANSLATE_NOOP("text", "No run found")};
    if (subquestion.server != 0) {
        addGroup(claim.detail, votersAheadOf(cluster, subquestion.server),
                 QT_TRANSLATE_NOOP("text", "Its log is less up to date than that of %1."), cluster);
    }
    const Approach* widest = widestOf(subquestion);
    addSentences(claim.detail, widest ? coverageIn(widest->finding, cluster)
                                      : QT_TRANSLATE_NOOP("text", "The search was stopped before it began."));
    return claim;
}

Claim summaryOf(const std::vector<Subquestion>& subquestions, const std::vector<Claim>& claims,
                const Cluster& cluster) {
    for (const Claim& claim : claims) {
        // It has already won the term in question.
        if (claim.certainty == Certainty::yes && !claim.witness)
            return {Certainty::yes, 0, {"%1", {cluster.nameOf(claim.server)}}, claim.detail};
    }
    Contenders field;
    for (std::size_t i = 0; i < subquestions.size(); ++i)
        field.add(subquestions[i], claims[i]);
    const auto& [asItIs, catchingUp, repaired] = field.winners;
    Claim summary;
    if (asItIs.empty() && catchingUp.empty() && !allRepairs(cluster).empty())
        summary.detail = nobodyAsThingsStand(subquestions, cluster);
    const bool isOnly = !summary.detail.empty();
    addGroup(summary.detail, asItIs, QT_TRANSLATE_NOOP("text", "As things stand, %1 could win."), cluster);
    addGroup(summary.detail, catchingUp, QT_TRANSLATE_NOOP("text", "After catching up, %1 could win."), cluster);
    addGroup(summary.detail, repaired, QT_TRANSLATE_NOOP("text", "After repairs, %1 could win."), cluster);
    if (field.best && field.best->first == Precondition::repairs) {
        addSentences(summary.detail, QT_TRANSLATE_NOOP("text", "For example:"));
        addSentences(summary.detail, field.best->claim.detail);
    }
    addGroup(summary.detail, field.ruledOut, QT_TRANSLATE_NOOP("text", "The rules leave no chance for %1."), cluster);
    if (!field.searchedOut.empty()) {
        addSentences(summary.detail, {QT_TRANSLATE_NOOP("text", "No run with up to %2 elects %1."),
                                      {namesIn(field.searchedOut, cluster), wordsOf(limitsOfQuestions(cluster))}});
    }
    addGroup(summary.detail, field.open,
             field.isSearching ? QT_TRANSLATE_NOOP("text", "The search for %1 goes on.")
                               : QT_TRANSLATE_NOOP("text", "For %1, no run was found; longer runs are open."),
             cluster);
    if (!field.best) {
        summary.certainty = field.open.empty()  ? Certainty::no
                            : field.isSearching ? Certainty::searching
                                                : Certainty::unknown;
        const char* nobody = field.searchedOut.empty() ? QT_TRANSLATE_NOOP("text", "Nobody")
                                                       : QT_TRANSLATE_NOOP("text", "Nobody, within limits");
        summary.brief = field.open.empty()  ? nobody
                        : field.isSearching ? QT_TRANSLATE_NOOP("text", "Searching…")
                                            : QT_TRANSLATE_NOOP("text", "No run found");
        return summary;
    }
    summary.certainty = Certainty::yes;
    summary.witness = field.best->claim.witness;
    summary.brief = {!asItIs.empty()       ? "%1"
                     : !catchingUp.empty() ? QT_TRANSLATE_NOOP("text", "After catching up: %1")
                     : isOnly              ? QT_TRANSLATE_NOOP("text", "Only after repairs: %1")
                                           : QT_TRANSLATE_NOOP("text", "After repairs: %1"),
                     {namesIn(field.winners[static_cast<std::size_t>(field.best->first)], cluster)}};
    return summary;
}

} // namespace raft::explore
