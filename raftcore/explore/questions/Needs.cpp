// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/explore/questions/Needs.h"

#include "raftcore/explain/Reach.h"
#include "raftcore/explore/questions/Prelude.h"
#include "raftcore/explore/questions/RuleDeductions.h"
#include "raftcore/explore/search/Captions.h"
#include "raftcore/simulation/actions/ClientActions.h"
#include "raftcore/simulation/actions/ServerActions.h"

// Executes the run once more, notes who crashes, votes, commits and deletes, and tells that in order.

namespace raft::explore {

namespace {

class RunReader {
public:
    RunReader(const Cluster& start, const Goal& goal, const Witness& witness)
        : start_(start)
        , goal_(goal)
        , now_(start) {
        for (const Host& host : start.hosts())
            before_.push_back(seenOf(host.id()));
        if (!witness.repairs.empty())
            account_ = captionOf(witness.repairs, start);
        replay(witness, now_, [this](const Event& event) { note(event); });
        tellDeletions();
    }

    [[nodiscard]] const Text& account() const { return account_; }
    [[nodiscard]] bool hasElection() const { return hasElection_; }
    [[nodiscard]] bool hasCaughtUp() const { return hasCaughtUp_; }
    [[nodiscard]] bool hasOlderTermCommit() const { return hasOlderTermCommit_; }

private:
    /// What an event may change of a server.
    struct Seen {
        ServerSet votes;
        std::uint64_t log = 0;
        bool holdsEntry = false;
    };

    [[nodiscard]] Seen seenOf(ServerId id) const {
        const ServerState& state = now_.server(id);
        const Log& log = state.persistent.log;
        const auto* loses = std::get_if<goal::Loses>(&goal_);
        return {state.role == Role::candidate ? state.votesGranted : ServerSet(), log.hash(),
                loses && mayHold(log, loses->index, loses->term, now_.committed())};
    }

    void tell(const char* sentence, std::vector<std::string> arguments) {
        addSentences(account_, {sentence, std::move(arguments)});
    }

    void note(const Event& event) {
        const ServerId id = event.record.server;
        const Host* host = now_.findHost(id);
        if (!host)
            return;
        const Seen after = seenOf(id);
        const Seen before = std::exchange(before_[static_cast<std::size_t>(host - now_.hosts().data())], after);
        const ServerId sender = event.message ? serverAt(event.message->message->from) : 0;
        const bool loses = before.holdsEntry && !after.holdsEntry;
        if (event.action && event.action->is<action::Stop>()) {
            tell(loses ? QT_TRANSLATE_NOOP("text", "%1 crashes before its disk has written the entry.")
                       : QT_TRANSLATE_NOOP("text", "%1 crashes and restarts."),
                 {now_.nameOf(id)});
        } else if (loses) {
            deleted_.insert(id);
            deleter_ = sender != 0 ? sender : deleter_;
        }
        if (const auto* wins = std::get_if<goal::Wins>(&goal_); wins && wins->server == id && sender != 0 &&
                                                                before.log != after.log &&
                                                                (event.record.marks & mark::kLeader) == 0) {
            if (!std::exchange(hasCaughtUp_, true))
                tell(QT_TRANSLATE_NOOP("text", "%1 first gets entries from %2."),
                     {now_.nameOf(id), now_.nameOf(sender)});
        }
        if ((event.record.marks & mark::kLeader) != 0)
            noteElection(id, before.votes, sender);
        if (const auto* commits = std::get_if<goal::Commits>(&goal_))
            noteCommit(event, *commits);
    }

    void noteElection(ServerId winner, ServerSet votes, ServerId last) {
        hasElection_ = true;
        votes.insert(last);
        votes.erase(0);
        votes.erase(winner);
        tell(votes.empty()       ? QT_TRANSLATE_NOOP("text", "%1 wins term %2 with its own vote.")
             : votes.size() == 1 ? QT_TRANSLATE_NOOP("text", "%1 wins term %2 with the vote of %3.")
                                 : QT_TRANSLATE_NOOP("text", "%1 wins term %2 with the votes of %3."),
             {now_.nameOf(winner), number(now_.server(winner).persistent.currentTerm), namesIn(votes, now_)});
        if (const auto* wins = std::get_if<goal::Wins>(&goal_); wins && wins->server == winner)
            tellAllVoters(winner, votes);
    }

    /// The run ends with a bare majority.
    void tellAllVoters(ServerId winner, const ServerSet& counted) {
        const ServerState& own = now_.server(winner);
        const Term term = own.persistent.currentTerm;
        Log log = own.persistent.log;
        // Its no-op came after the votes.
        if (log.lastTerm() == term && log.has(log.lastIndex()))
            log.truncateFrom(log.lastIndex());
        ServerSet willing = counted;
        for (const Host& host : now_.hosts()) {
            const PersistentState& other = host.server.state().persistent;
            const bool hasVote = other.currentTerm < term ||
                                 (other.currentTerm == term && (other.votedFor == 0 || other.votedFor == winner));
            if (host.id() != winner && host.isActive() && hasVote && own.configuration.isVoter(host.id()) &&
                !explaining::isBehind(log, other.log) &&
                explaining::passes(now_, MessageKind::requestVote, winner, host.id()))
                willing.insert(host.id());
        }
        if (willing != counted)
            tell(QT_TRANSLATE_NOOP("text", "In all, it can get the votes of %1."), {namesIn(willing, now_)});
    }

    void noteCommit(const Event& event, const goal::Commits& wanted) {
        const ServerId id = event.record.server;
        const std::string name = now_.nameOf(id);
        const Term term = now_.server(id).persistent.currentTerm;
        if (event.action && event.action->is<action::Submit>()) {
            hasOlderTermCommit_ = term > wanted.term;
            tell(hasOlderTermCommit_ ? QT_TRANSLATE_NOOP("text", "%1 needs a new command: it commits an older entry "
                                                                 "only with one of its own term %2 (§5.4.2).")
                                     : QT_TRANSLATE_NOOP("text", "%1 gets a new command."),
                 {name, number(term)});
        }
        if (!isCommitted(now_, wanted.index, wanted.term) || std::exchange(hasCommitted_, true))
            return;
        if (account_.empty())
            tell(QT_TRANSLATE_NOOP("text", "Only messages have to arrive, and disks to write."), {});
        tell(QT_TRANSLATE_NOOP("text", "%1 then commits the entry."), {name});
    }

    void tellDeletions() {
        if (deleted_.empty())
            return;
        const std::string names = namesIn(deleted_, start_);
        if (deleter_ != 0)
            tell(QT_TRANSLATE_NOOP("text", "%1 replaces the entry on %2."), {start_.nameOf(deleter_), names});
        else
            tell(QT_TRANSLATE_NOOP("text", "The entry is deleted on %1."), {names});
    }

    const Cluster& start_;
    const Goal& goal_;
    Cluster now_;
    /// In the order of the hosts.
    std::vector<Seen> before_;
    Text account_;
    ServerSet deleted_;
    ServerId deleter_ = 0;
    bool hasElection_ = false;
    bool hasCaughtUp_ = false;
    bool hasCommitted_ = false;
    bool hasOlderTermCommit_ = false;
};

Text briefOfRun(const Goal& goal, Precondition first, std::size_t steps) {
    // A run shows that an entry can be committed, not that it will be.
    if (std::holds_alternative<goal::Commits>(goal)) {
        return {first == Precondition::repairs ? QT_TRANSLATE_NOOP("text", "It can be, after repairs")
                : steps == 0                   ? QT_TRANSLATE_NOOP("text", "It can be, once the disks have written")
                : steps == 1                   ? QT_TRANSLATE_NOOP("text", "It can be, in one step")
                                               : QT_TRANSLATE_NOOP("text", "It can be, in %1 steps"),
                {number(steps)}};
    }
    return {first == Precondition::repairs      ? QT_TRANSLATE_NOOP("text", "Yes, after repairs")
            : first == Precondition::catchingUp ? QT_TRANSLATE_NOOP("text", "Yes, after catching up")
            : steps == 0                        ? QT_TRANSLATE_NOOP("text", "Yes, once the disks have written")
            : steps == 1                        ? QT_TRANSLATE_NOOP("text", "Yes, in one step")
                                                : QT_TRANSLATE_NOOP("text", "Yes, in %1 steps"),
            {number(steps)}};
}

} // namespace

Needs needsOf(const Cluster& cluster, const Goal& goal, const Shared<Witness>& witness) {
    const RunReader run(cluster, goal, *witness);
    const auto* wins = std::get_if<goal::Wins>(&goal);
    Needs needs{{Certainty::yes, wins ? wins->server : 0, {}, run.account(), {}, witness}, {}, run.hasElection()};
    if (!witness->repairs.empty())
        needs.first = Precondition::repairs;
    else if (run.hasCaughtUp())
        needs.first = Precondition::catchingUp;
    needs.claim.isAsThingsStand = needs.first == Precondition::nothing;
    if (run.hasOlderTermCommit())
        needs.claim.rule = Rule::ownTermCommit;
    needs.claim.brief = briefOfRun(goal, needs.first, witness->steps);
    // A server that only has to come back is in a different position from one that needs a different log.
    if (needs.first == Precondition::repairs && run.hasCaughtUp())
        needs.claim.brief = QT_TRANSLATE_NOOP("text", "Yes, after repairs and catching up");
    return needs;
}

Text sentenceOf(const Error& error) {
    Text text = QT_TRANSLATE_NOOP("text", "There is no answer:");
    addSentences(text, error.problem);
    if (!error.allowed.empty()) {
        addSentences(text, "–");
        addSentences(text, error.allowed);
    }
    return text;
}

} // namespace raft::explore
