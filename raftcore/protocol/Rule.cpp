// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/protocol/Rule.h"

#include <array>
#include <string>
#include <string_view>

// The sentences of the catalogue, in our own words.

namespace raft {

namespace {

constexpr std::array<RuleText, kRules> kCatalogue{{
    {"state.persistent", QT_TRANSLATE_NOOP("text", "Persistent state"), "Figure 2, D 3.8",
     QT_TRANSLATE_NOOP("text", "currentTerm, votedFor and the log are on disk before a server answers.")},
    {"state.next-index", QT_TRANSLATE_NOOP("text", "nextIndex"), "Figure 2, §5.3",
     QT_TRANSLATE_NOOP("text", "A new leader expects every follower to need the entry after the leader's own last.")},
    {"state.match-index", QT_TRANSLATE_NOOP("text", "matchIndex"), "Figure 2, §5.3",
     QT_TRANSLATE_NOOP("text",
                       "A new leader assumes that no follower's log matches its own yet; the index only rises.")},
    {"append-entries.receiver.1", QT_TRANSLATE_NOOP("text", "AppendEntries, receiver's rule 1"), "§5.1",
     QT_TRANSLATE_NOOP("text", "A leader of an older term is refused.")},
    {"append-entries.receiver.2", QT_TRANSLATE_NOOP("text", "AppendEntries, receiver's rule 2"), "§5.3",
     QT_TRANSLATE_NOOP(
         "text", "Entries are accepted only if the log holds an entry at prevLogIndex whose term is prevLogTerm.")},
    {"append-entries.receiver.3", QT_TRANSLATE_NOOP("text", "AppendEntries, receiver's rule 3"), "§5.3",
     QT_TRANSLATE_NOOP("text", "An entry that conflicts with a new one is deleted, with all that follow it.")},
    {"append-entries.receiver.4", QT_TRANSLATE_NOOP("text", "AppendEntries, receiver's rule 4"), "§5.3",
     QT_TRANSLATE_NOOP("text", "Entries that the log does not hold yet are appended.")},
    {"append-entries.receiver.5", QT_TRANSLATE_NOOP("text", "AppendEntries, receiver's rule 5"), "§5.3",
     QT_TRANSLATE_NOOP(
         "text", "commitIndex follows the leader's, but never beyond the last entry that this message confirms.")},
    {"request-vote.receiver.1", QT_TRANSLATE_NOOP("text", "RequestVote, receiver's rule 1"), "§5.1",
     QT_TRANSLATE_NOOP("text", "A candidate of an older term is denied.")},
    {"request-vote.receiver.2", QT_TRANSLATE_NOOP("text", "RequestVote, receiver's rule 2"), "§5.2, §5.4",
     QT_TRANSLATE_NOOP(
         "text",
         "The vote goes to one candidate per term, and only if its log is at least as up to date as the voter's.")},
    {"all-servers.1", QT_TRANSLATE_NOOP("text", "Applying entries"), "§5.3",
     QT_TRANSLATE_NOOP("text", "Committed entries are applied to the state machine, in order.")},
    {"all-servers.2", QT_TRANSLATE_NOOP("text", "A higher term"), "§5.1",
     QT_TRANSLATE_NOOP("text", "A server that sees a higher term adopts it and becomes a follower.")},
    {"followers.1", QT_TRANSLATE_NOOP("text", "Followers only answer"), "§5.2",
     QT_TRANSLATE_NOOP("text", "Followers only answer; they send no requests themselves.")},
    {"followers.2", QT_TRANSLATE_NOOP("text", "A follower times out"), "§5.2",
     QT_TRANSLATE_NOOP("text", "A follower whose election timer runs out becomes a candidate.")},
    {"candidates.1", QT_TRANSLATE_NOOP("text", "Starting an election"), "§5.2",
     QT_TRANSLATE_NOOP("text", "A new candidate enters the next term, votes for itself, restarts its election timer "
                               "and asks all others for their votes.")},
    {"candidates.2", QT_TRANSLATE_NOOP("text", "A majority of votes"), "§5.2",
     QT_TRANSLATE_NOOP("text", "A candidate with the votes of a majority becomes leader.")},
    {"candidates.3", QT_TRANSLATE_NOOP("text", "Another server has won"), "§5.2",
     QT_TRANSLATE_NOOP("text", "A candidate that hears from the leader of its term becomes a follower.")},
    {"candidates.4", QT_TRANSLATE_NOOP("text", "A candidate times out"), "§5.2",
     QT_TRANSLATE_NOOP("text", "A candidate whose election timer runs out starts a new election.")},
    {"leaders.1", QT_TRANSLATE_NOOP("text", "Sending heartbeats"), "§5.2",
     QT_TRANSLATE_NOOP("text", "A leader sends heartbeats: at once when elected, and again whenever it is idle.")},
    {"leaders.2", QT_TRANSLATE_NOOP("text", "Appending a command"), "§5.3",
     QT_TRANSLATE_NOOP("text", "A leader appends a client's command to its own log first.")},
    {"leaders.3", QT_TRANSLATE_NOOP("text", "Sending entries"), "§5.3",
     QT_TRANSLATE_NOOP("text", "A follower that lacks entries is sent them from its nextIndex on.")},
    {"leaders.3.success", QT_TRANSLATE_NOOP("text", "The follower accepted"), "§5.3",
     QT_TRANSLATE_NOOP("text", "After a success nextIndex and matchIndex of that follower advance.")},
    {"leaders.3.failure", QT_TRANSLATE_NOOP("text", "The follower refused"), "§5.3",
     QT_TRANSLATE_NOOP("text", "After a refusal nextIndex of that follower goes back and the leader tries again.")},
    {"leaders.4", QT_TRANSLATE_NOOP("text", "Committing"), "§5.3, §5.4",
     QT_TRANSLATE_NOOP("text", "An entry of the leader's own term that a majority holds is committed, and with it all "
                               "before it.")},
    {"election-restriction", QT_TRANSLATE_NOOP("text", "Election restriction"), "§5.4.1",
     QT_TRANSLATE_NOOP("text", "Of two logs the one whose last term is higher is more up to date; with equal last "
                               "terms, the longer one.")},
    {"first-come-first-served", QT_TRANSLATE_NOOP("text", "One vote per term"), "§5.2",
     QT_TRANSLATE_NOOP("text", "A server votes for at most one candidate in a term, the first that asks.")},
    {"randomized-timeouts", QT_TRANSLATE_NOOP("text", "Randomized timeouts"), "§5.2",
     QT_TRANSLATE_NOOP("text",
                       "Each election timeout is drawn at random, so that split votes are rare and do not last.")},
    {"election-timer", QT_TRANSLATE_NOOP("text", "Election timer"), "§5.2",
     QT_TRANSLATE_NOOP(
         "text", "Only hearing from the current leader, or granting a vote, restarts a follower's election timer.")},
    {"late-replies", QT_TRANSLATE_NOOP("text", "Late replies"), "§5.1, §5.5",
     QT_TRANSLATE_NOOP("text", "A reply that came too late to mean anything is ignored.")},
    {"accelerated-back-off", QT_TRANSLATE_NOOP("text", "Accelerated back-off"), "§5.3",
     QT_TRANSLATE_NOOP("text", "A refusal says where the logs may agree, so that nextIndex skips whole terms.")},
    {"no-op-entry", QT_TRANSLATE_NOOP("text", "No-op entry"), "§8",
     QT_TRANSLATE_NOOP("text", "A new leader appends an entry without effect, which commits all before it.")},
    {"redirect-clients", QT_TRANSLATE_NOOP("text", "Clients ask the leader"), "§8, D 6.2",
     QT_TRANSLATE_NOOP("text", "Clients send their commands to the leader; a server that does not lead refuses them "
                               "and names the leader it knows.")},
    {"answer-after-apply", QT_TRANSLATE_NOOP("text", "Answer after apply"), "§5.3, Figure 2",
     QT_TRANSLATE_NOOP("text", "A client is answered only after its command was applied.")},
    {"retry-forever", QT_TRANSLATE_NOOP("text", "Retry forever"), "§5.3, §5.5",
     QT_TRANSLATE_NOOP("text", "A leader repeats AppendEntries until every follower holds every entry.")},
    {"restart-from-disk", QT_TRANSLATE_NOOP("text", "Restart"), "Figure 2, D 3.8",
     QT_TRANSLATE_NOOP("text", "A restarted server is a follower that knows what its disk holds and nothing else.")},
    {"own-term-commit", QT_TRANSLATE_NOOP("text", "Only entries of its own term"), "§5.4.2",
     QT_TRANSLATE_NOOP("text", "A leader never concludes from counting copies that an entry of an older term is "
                               "committed.")},
    {"leader-stickiness", QT_TRANSLATE_NOOP("text", "Leader stickiness"), "§6, D 4.2.3",
     QT_TRANSLATE_NOOP("text", "A server that has heard from a leader within the shortest election timeout ignores "
                               "RequestVote, so that removed servers do not depose a leader by asking for votes. One "
                               "that was cut off can still depose it: its answer to AppendEntries shows a higher "
                               "term, unless PreVote keeps it from raising its own.")},
    {"pre-vote", QT_TRANSLATE_NOOP("text", "PreVote"), "D 9.6",
     QT_TRANSLATE_NOOP("text", "A server raises its term to campaign only after a majority has said that it would vote "
                               "for it; a server that hears from a leader says no.")},
    {"check-quorum", QT_TRANSLATE_NOOP("text", "CheckQuorum"), "D 6.2",
     QT_TRANSLATE_NOOP("text", "A leader that has not heard from a majority for an election timeout steps down, so "
                               "that its clients look for another.")},
    {"leadership-transfer", QT_TRANSLATE_NOOP("text", "Leadership transfer"), "D 3.10",
     QT_TRANSLATE_NOOP("text", "A leader that transfers its leadership takes no new commands, brings its successor up "
                               "to date and makes it campaign at once; after an election timeout it gives up.")},
    {"snapshot.take", QT_TRANSLATE_NOOP("text", "Log compaction"), "§7",
     QT_TRANSLATE_NOOP("text", "A server writes a snapshot of what it has applied, with the last index, its term and "
                               "the configuration, and discards the log up to there.")},
    {"snapshot.send", QT_TRANSLATE_NOOP("text", "Sending a snapshot"), "§7",
     QT_TRANSLATE_NOOP("text", "A follower that needs an entry which the leader has discarded is sent the leader's "
                               "snapshot, chunk by chunk.")},
    {"snapshot.known", QT_TRANSLATE_NOOP("text", "A snapshot that brings nothing new"), "§7",
     QT_TRANSLATE_NOOP("text", "A snapshot that covers no more than what the follower knows to be committed changes "
                               "nothing; the leader continues after it.")},
    {"install-snapshot.receiver.1", QT_TRANSLATE_NOOP("text", "InstallSnapshot, receiver's rule 1"), "Figure 13",
     QT_TRANSLATE_NOOP("text", "A leader of an older term is refused.")},
    {"install-snapshot.receiver.2", QT_TRANSLATE_NOOP("text", "InstallSnapshot, receiver's rule 2"), "Figure 13",
     QT_TRANSLATE_NOOP("text", "The first chunk begins a new snapshot file.")},
    {"install-snapshot.receiver.3", QT_TRANSLATE_NOOP("text", "InstallSnapshot, receiver's rule 3"), "Figure 13",
     QT_TRANSLATE_NOOP("text", "A chunk is written at its offset, never after a gap.")},
    {"install-snapshot.receiver.4", QT_TRANSLATE_NOOP("text", "InstallSnapshot, receiver's rule 4"), "Figure 13",
     QT_TRANSLATE_NOOP("text", "Each chunk is answered; nothing else is done before the last one has arrived.")},
    {"install-snapshot.receiver.5", QT_TRANSLATE_NOOP("text", "InstallSnapshot, receiver's rule 5"), "Figure 13",
     QT_TRANSLATE_NOOP("text", "The whole snapshot is saved, and replaces any that covers less.")},
    {"install-snapshot.receiver.6", QT_TRANSLATE_NOOP("text", "InstallSnapshot, receiver's rule 6"), "Figure 13",
     QT_TRANSLATE_NOOP("text", "If the log holds the snapshot's last entry, what follows it stays.")},
    {"install-snapshot.receiver.7", QT_TRANSLATE_NOOP("text", "InstallSnapshot, receiver's rule 7"), "Figure 13",
     QT_TRANSLATE_NOOP("text", "Otherwise the whole log is discarded.")},
    {"install-snapshot.receiver.8", QT_TRANSLATE_NOOP("text", "InstallSnapshot, receiver's rule 8"), "Figure 13",
     QT_TRANSLATE_NOOP("text",
                       "The state machine is reset from the snapshot, and the configuration is taken from it.")},
    {"read-index", QT_TRANSLATE_NOOP("text", "ReadIndex"), "§8, D 6.4",
     QT_TRANSLATE_NOOP(
         "text", "A leader answers a read without a log entry once it has committed an entry of its term, a majority "
                 "has confirmed that it still leads, and what was committed when it was asked is applied.")},
    {"read-index.followers", QT_TRANSLATE_NOOP("text", "Reads at followers"), "D 6.4",
     QT_TRANSLATE_NOOP("text", "A follower asks the leader for the read index, again if no answer comes, and answers "
                               "once it has applied that.")},
    {"read-index.lease", QT_TRANSLATE_NOOP("text", "Lease reads"), "D 6.4.1",
     QT_TRANSLATE_NOOP("text", "From the start of a round of heartbeats that a majority answered, a leader answers "
                               "reads at once for a little less than an election timeout.")},
    {"clients.sessions", QT_TRANSLATE_NOOP("text", "Client sessions"), "§8, D 6.3",
     QT_TRANSLATE_NOOP("text", "A client opens a session, whose number is the index of the entry that opens it, and "
                               "numbers its commands in it.")},
    {"clients.retry", QT_TRANSLATE_NOOP("text", "Clients retry"), "§8, D 6.2",
     QT_TRANSLATE_NOOP("text", "A client that gets no answer cannot know whether its command was executed. It sends "
                               "the same command again, to the leader that it was told of, or to any server.")},
    {"clients.exactly-once", QT_TRANSLATE_NOOP("text", "Exactly once"), "§8, D 6.3",
     QT_TRANSLATE_NOOP(
         "text",
         "A command whose number was already executed is not executed again; its client gets the stored answer.")},
    {"clients.monotonic", QT_TRANSLATE_NOOP("text", "Time never goes back"), "D 6.4.1",
     QT_TRANSLATE_NOOP("text", "A client sends the highest index that it has seen an answer from, and a server that "
                               "has not applied that yet makes the read wait.")},
    {"membership.joint", QT_TRANSLATE_NOOP("text", "Joint consensus"), "§6, D 4.3",
     QT_TRANSLATE_NOOP("text", "In the joint configuration elections and commitment need a majority of the old voters "
                               "and one of the new; once it is committed, the new one follows.")},
    {"membership.single-server", QT_TRANSLATE_NOOP("text", "One server at a time"), "D 4.1",
     QT_TRANSLATE_NOOP("text", "When one voter joins or leaves, every majority of the old voters shares a server with "
                               "every majority of the new, so no joint configuration is needed. A leader begins such a "
                               "change only after it has committed an entry of its own term (the 2015 fix).")},
    {"membership.in-force", QT_TRANSLATE_NOOP("text", "Configuration in force"), "§6, D 4.1",
     QT_TRANSLATE_NOOP("text",
                       "The latest configuration in a server's log is in force there, committed or not; when its "
                       "entry is deleted, the one before it is again.")},
    {"membership.one-at-a-time", QT_TRANSLATE_NOOP("text", "One change at a time"), "D 4.1, D 4.3",
     QT_TRANSLATE_NOOP("text", "A leader begins a change of the configuration only when the one before is "
                               "committed.")},
    {"membership.catch-up", QT_TRANSLATE_NOOP("text", "Catching up"), "§6, D 4.2.1",
     QT_TRANSLATE_NOOP("text",
                       "New servers do not vote before they hold the log: they catch up in rounds, until a round "
                       "is shorter than an election timeout.")},
    {"membership.leader-leaves", QT_TRANSLATE_NOOP("text", "A leader that leaves"), "§6, D 4.2.2",
     QT_TRANSLATE_NOOP("text", "A leader that is not in the new configuration does not count itself, and steps down "
                               "once that is committed.")},
    {"pipelining", QT_TRANSLATE_NOOP("text", "Pipelining"), "D 10.2.2",
     QT_TRANSLATE_NOOP("text",
                       "A leader need not wait for answers from a follower whose log agrees: it sends more, up to a "
                       "window; after a refusal it goes back and sends one message at a time until one succeeds.")},
    {"batching", QT_TRANSLATE_NOOP("text", "Batching"), "D 10.2.2",
     QT_TRANSLATE_NOOP("text", "Waiting entries are sent in one message, and those that arrive while the disk is "
                               "writing share the next write.")},
    {"parallel-writes", QT_TRANSLATE_NOOP("text", "Writing to the leader's disk in parallel"), "D 10.2.1",
     QT_TRANSLATE_NOOP("text", "A leader may send entries while its own disk is still writing them; it counts itself "
                               "only once they are durable.")},
    {"flow-control", QT_TRANSLATE_NOOP("text", "Flow control"), "beyond D 10.2",
     QT_TRANSLATE_NOOP("text", "A leader with too many uncommitted entries of its term takes no more commands, and it "
                               "sends no more to a follower that has too much in flight.")},
    {"membership.when-applied", QT_TRANSLATE_NOOP("text", "Configuration in force when applied"), "unlike D 4.1",
     QT_TRANSLATE_NOOP("text",
                       "A configuration is in force on a server only when its entry is applied there, and no change "
                       "begins while one is not applied. The paper and the dissertation have it in force as soon as "
                       "the entry is in the log.")},
    {"election-priority", QT_TRANSLATE_NOOP("text", "Election priority"), "beyond D 3.10",
     QT_TRANSLATE_NOOP("text", "A server whose election timer runs out leaves the election to voters of higher "
                               "priority; each timeout without a leader lowers the priority that it waits for.")},
    {"reads.local", QT_TRANSLATE_NOOP("text", "Local reads"), "§8",
     QT_TRANSLATE_NOOP("text",
                       "A server that answers a read from its own state without asking may return a stale value: a "
                       "leader may have been replaced without knowing it, and a follower may be behind.")},
}};

} // namespace

const RuleText& ruleText(Rule rule) { return kCatalogue[static_cast<std::size_t>(rule)]; }

Expected<Rule> ruleNamed(std::string_view id) {
    for (std::size_t i = 0; i < kRules; ++i) {
        if (id == kCatalogue[i].id)
            return static_cast<Rule>(i);
    }
    return failure("rule", {QT_TRANSLATE_NOOP("text", "unknown rule \"%1\""), {std::string(id)}});
}

} // namespace raft
