// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/questions/TermSearch.h"

#include "raftcore/check/LeaderOrderSearch.h"
#include "raftcore/explore/questions/Prelude.h"
#include "raftcore/explore/search/DirectedRun.h"

#include <map>

namespace raft::explore {

namespace {

/// Some tenths of a second.
constexpr std::size_t kMostTermStages = 2'000;

/// The logs that servers can get, without the beginning that all share, which is log 0.
struct FutureLogs {
    struct Node {
        /// The last term and index, as voters compare them.
        std::pair<Term, Index> tip;
        std::size_t parent = 0;
        bool holdsEntry = false;
        LogSet prefixes{};
        LogSet extensions{};
        LogSet voters{};
    };

    std::size_t extended(std::size_t log, Term term) {
        for (std::size_t each = log + 1; each < nodes.size(); ++each) {
            if (nodes[each].parent == log && nodes[each].tip.first == term)
                return each;
        }
        const std::pair tip(term, nodes[log].tip.second + 1);
        nodes.push_back({tip, log, nodes[log].holdsEntry || tip == entry});
        return nodes.size() - 1;
    }

    /// Adds for each log the same with an entry of a future term.
    void complete() {
        present = nodes.size();
        for (std::size_t log = 0; log < present; ++log)
            extended(log, kAnyTerm);
        for (std::size_t log = 0; log < nodes.size(); ++log) {
            Node& own = nodes[log];
            own.prefixes = nodes[own.parent].prefixes | LogSet::of(log);
            for (std::size_t other = 0; other < nodes.size(); ++other) {
                if (own.prefixes.has(other))
                    nodes[other].extensions = nodes[other].extensions | LogSet::of(log);
                if (log >= present || nodes[other].tip <= own.tip)
                    own.voters = own.voters | LogSet::of(other);
            }
        }
    }

    std::size_t withNewEntry(std::size_t log) const { return log < present ? log + present : log; }

    /// A follower keeps its log, or gets a prefix of the leader's that it does not hold: only a conflict truncates.
    LogSet afterLeader(const LogSet& held, std::size_t leaders) const {
        LogSet after = held;
        for (std::size_t log = leaders; (held & nodes[log].extensions) != held; log = nodes[log].parent)
            after = after | LogSet::of(log);
        return after;
    }

    std::pair<Term, Index> entry;
    std::vector<Node> nodes{};
    std::size_t present = 0;
};

/// False if a write, a vote or entries of a former leader may still make a difference.
bool isAtRest(const Cluster& cluster) {
    return isSearchedWhole(cluster) &&
           std::all_of(cluster.inFlight().begin(), cluster.inFlight().end(), [&cluster](const InFlight& flight) {
               const Message& message = *flight.message;
               const MessageKind kind = message.kind();
               if (cluster.lossOf(flight) == LossReason::dropped || message.isDenial())
                   return true;
               if (kind == MessageKind::requestVote || kind == MessageKind::requestVoteReply)
                   return cluster.server(message.isReply() ? message.to : message.from).role != Role::candidate;
               if (kind != MessageKind::appendEntries && kind != MessageKind::installSnapshot)
                   return true;
               const ServerState& sender = cluster.server(message.from);
               return sender.role == Role::leader && sender.persistent.currentTerm == message.term;
           });
}

class TermSearch {
public:
    TermSearch(const Cluster& cluster, const FutureQuestion& question)
        : cluster_(cluster)
        , servers_(cluster.hosts().size())
        , wantsHolder_(question.topic == Topic::commitment)
        , logs_{{cluster.server(question.server).persistent.log.termAt(question.index), question.index}} {}

    TermFinding run() {
        if (servers_ > kMostTableServers || !readLogs())
            return {};
        std::size_t failures = 0;
        for (std::size_t at = addPresentLeaders(); at < stages_.size(); ++at) {
            if (!mayReachGoal(stages_[at].after))
                continue;
            for (const Stage& last : electionsAfter(at, true)) {
                if (auto witness = execute(last))
                    return {false, Shared(std::move(*witness))};
                // Options such as PreVote can forbid what Figure 2 allows.
                if (++failures > 2 * servers_)
                    return {};
            }
            if (stages_.size() > kMostTermStages) {
                isComplete_ = false;
                continue;
            }
            for (const Stage& next : electionsAfter(at, false)) {
                add(led(next, next.base));
                add(led(next, logs_.withNewEntry(next.base)));
            }
        }
        return {isComplete_ && failures == 0 && isAtRest(cluster_)};
    }

private:
    using Sets = std::array<LogSet, kMostTableServers>;

    /// One leader's term.
    struct Stage {
        /// The logs that the servers may have at its election, and at its end.
        Sets before{};
        Sets after{};
        std::size_t previous = 0;
        std::size_t leader = 0;
        /// The leader's own log at these two moments.
        std::size_t base = 0;
        std::size_t end = 0;
        /// For a server that leads already.
        Term term = kAnyTerm;
    };

    const ServerState& stateOf(std::size_t row) const { return cluster_.hosts()[row].server.state(); }
    const Log& logOf(std::size_t row) const { return stateOf(row).persistent.log; }
    bool isGoal(std::size_t log) const { return logs_.nodes[log].holdsEntry == wantsHolder_; }

    bool isShared(Index index) const {
        for (std::size_t row = 0; row < servers_; ++row) {
            if (index > logOf(row).lastIndex() || logOf(row).termAt(index) != logOf(0).termAt(index))
                return false;
        }
        return true;
    }

    /// False if the logs differ in too many entries, or within a snapshot.
    bool readLogs() {
        Index shared = 0;
        for (std::size_t row = 0; row < servers_; ++row)
            shared = std::max(shared, logOf(row).baseIndex());
        if (!isShared(shared))
            return false;
        while (isShared(shared + 1))
            ++shared;
        logs_.nodes.push_back({{logOf(0).termAt(shared), shared}, 0, logs_.entry.second <= shared});
        Stage& start = stages_.emplace_back();
        for (std::size_t row = 0; row < servers_; ++row) {
            for (Index index = shared + 1; index <= logOf(row).lastIndex(); ++index) {
                rows_[row] = logs_.extended(rows_[row], logOf(row).termAt(index));
                if (2 * (logs_.nodes.size() + servers_) > LogSet::kCapacity)
                    return false;
            }
            start.after[row] = LogSet::of(rows_[row]);
            if (stateOf(row).role == Role::leader)
                leaders_[stateOf(row).persistent.currentTerm] = row;
        }
        for (const auto& [term, row] : leaders_)
            logs_.extended(rows_[row], term);
        logs_.complete();
        return true;
    }

    /// They go on first, each with or without one more entry. Returns the first stage after all of them.
    std::size_t addPresentLeaders() {
        std::size_t at = 0;
        for (const auto& [term, row] : leaders_) {
            for (const std::size_t end = stages_.size(); at < end; ++at) {
                const Stage next{stages_[at].after, {}, at, row, rows_[row], 0, term};
                stages_.push_back(led(next, next.base));
                stages_.push_back(led(next, logs_.extended(next.base, term)));
            }
        }
        return at;
    }

    Stage led(Stage stage, std::size_t end) const {
        stage.end = end;
        for (std::size_t row = 0; row < servers_; ++row)
            stage.after[row] = stateOf(row).persistent.currentTerm > stage.term
                                   ? stage.before[row]
                                   : logs_.afterLeader(stage.before[row], end);
        stage.after[stage.leader] = LogSet::of(end);
        return stage;
    }

    void add(const Stage& stage) {
        const auto covers = [&](const Stage& known) {
            return std::equal(stage.after.begin(), stage.after.end(), known.after.begin(),
                              [](const LogSet& own, const LogSet& other) { return (own & other) == own; });
        };
        if (std::none_of(stages_.begin(), stages_.end(), covers))
            stages_.push_back(stage);
    }

    /// As if every server kept each log that it ever had. That settles most questions without any choice.
    bool mayReachGoal(Sets sets) const {
        for (Sets former{}; std::exchange(former, sets) != sets;) {
            for (std::size_t log = 0; log < logs_.nodes.size(); ++log) {
                const auto votes = std::count_if(sets.begin(), sets.end(), [&](const LogSet& each) {
                    return (each & logs_.nodes[log].voters) != LogSet();
                });
                if (static_cast<std::size_t>(votes) <= servers_ / 2 ||
                    std::none_of(sets.begin(), sets.end(), [log](const LogSet& each) { return each.has(log); }))
                    continue;
                if (isGoal(log))
                    return true;
                for (std::size_t row = 0; row < servers_; ++row)
                    sets[row] = logs_.afterLeader(sets[row], logs_.withNewEntry(log));
            }
        }
        return false;
    }

    /// Each choice of a leader, its log and its voters; only those that reach the goal, or only the others.
    std::vector<Stage> electionsAfter(std::size_t at, bool reachGoal) const {
        std::vector<Stage> found;
        const Sets& sets = stages_[at].after;
        for (std::size_t log = 0; log < logs_.nodes.size(); ++log) {
            for (std::size_t row = 0; row < servers_; ++row) {
                if (!sets[row].has(log) || isGoal(log) != reachGoal)
                    continue;
                Stage next{sets, {}, at, row, log, log};
                next.before[row] = LogSet::of(log);
                addVoters(next, 0, found);
            }
        }
        return found;
    }

    /// Narrows the logs of rows from `first` on, until a majority is sure to vote.
    void addVoters(Stage& stage, std::size_t first, std::vector<Stage>& found) const {
        const LogSet& willing = logs_.nodes[stage.base].voters;
        std::size_t votes = 0;
        for (std::size_t row = 0; row < servers_; ++row)
            votes += (stage.before[row] & willing) == stage.before[row] ? 1 : 0;
        if (votes > servers_ / 2)
            return found.push_back(stage);
        for (std::size_t row = first; row < servers_; ++row) {
            const LogSet all = stage.before[row];
            stage.before[row] = all & willing;
            if (stage.before[row] != all && stage.before[row] != LogSet())
                addVoters(stage, row + 1, found);
            stage.before[row] = all;
        }
    }

    /// The terms before the last. Backwards: a follower gets entries only if it needs a log that it did not have.
    std::vector<TermPlan> plansBefore(const Stage& last) const {
        std::vector<TermPlan> plans;
        Sets wanted = last.before;
        for (std::size_t at = last.previous; at != 0; at = stages_[at].previous) {
            const Stage& stage = stages_[at];
            TermPlan plan{stage.term, stateOf(stage.leader).id, stage.end == stage.base ? 0U : 1U};
            wanted[stage.leader] = LogSet::of(stage.base);
            for (std::size_t row = 0; row < servers_; ++row) {
                const FutureLogs::Node& given = logs_.nodes[wanted[row].last()];
                wanted[row] = wanted[row] & stage.before[row];
                if (wanted[row] != LogSet())
                    continue;
                plan.lengths[row] = given.tip.second;
                wanted[row] = stage.before[row] & ~given.extensions;
            }
            plans.insert(plans.begin(), plan);
        }
        return plans;
    }

    bool follow(const TermPlan& plan, DirectedRun& run) const {
        bool isDone =
            (plan.term != kAnyTerm || run.elect(plan.leader)) && (plan.commands == 0 || run.submit(plan.leader));
        for (std::size_t row = 0; isDone && row < servers_; ++row)
            isDone = plan.lengths[row] == 0 || run.replicate(plan.leader, stateOf(row).id, plan.lengths[row]);
        return isDone;
    }

    bool isReachedIn(const Cluster& cluster) const {
        const auto holds = [&](const Log& log) {
            return mayHold(log, logs_.entry.second, logs_.entry.first, cluster.committed());
        };
        return wantsHolder_ ? holds(cluster.committed())
                            : std::none_of(cluster.hosts().begin(), cluster.hosts().end(),
                                           [&](const Host& each) { return holds(each.durable().log); });
    }

    std::optional<Witness> execute(const Stage& last) const {
        const std::vector<TermPlan> plans = plansBefore(last);
        const ServerId leader = stateOf(last.leader).id;
        for (const Repairs& repairs : {Repairs(), allRepairs(cluster_)}) {
            auto run = DirectedRun::from(cluster_, repairs);
            if (run &&
                std::all_of(plans.begin(), plans.end(), [&](const TermPlan& each) { return follow(each, *run); }) &&
                run->elect(leader) && run->submit(leader) && run->replicate(leader) && isReachedIn(run->cluster()))
                return run->finish();
        }
        return std::nullopt;
    }

    const Cluster& cluster_;
    std::size_t servers_;
    bool wantsHolder_;
    FutureLogs logs_;
    std::array<std::size_t, kMostTableServers> rows_{};
    /// The rows that lead now, by their terms.
    std::map<Term, std::size_t> leaders_;
    /// The first is the present moment.
    std::vector<Stage> stages_;
    bool isComplete_ = true;
};

} // namespace

TermFinding searchByTerms(const Cluster& cluster, const FutureQuestion& question) {
    return TermSearch(cluster, question).run();
}

} // namespace raft::explore
