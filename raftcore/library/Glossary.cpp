// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/library/Glossary.h"

#include "raftcore/values/Text.h"

#include <array>

namespace raft {

static constexpr std::array kGlossary{
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "term"), QT_TRANSLATE_NOOP("text", "terms currentTerm"),
                  QT_TRANSLATE_NOOP("text", "A stretch of time with at most one leader. Terms are numbered, and begin "
                                            "with an election."),
                  "first-election", 2},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "leader"), QT_TRANSLATE_NOOP("text", "leaders leads lead leadership"),
                  QT_TRANSLATE_NOOP("text", "The server that takes the clients' commands in its term and sends them "
                                            "to all others."),
                  "log-replication", 2},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "follower"), QT_TRANSLATE_NOOP("text", "followers follows"),
                  QT_TRANSLATE_NOOP("text", "A server that only answers leaders and candidates. Every server begins "
                                            "as one."),
                  "first-election", 3},
    GlossaryEntry{
        QT_TRANSLATE_NOOP("text", "candidate"), QT_TRANSLATE_NOOP("text", "candidates campaigns"),
        QT_TRANSLATE_NOOP(
            "text", "A server that asks the others to make it leader, because it has not heard from one for too long."),
        "split-vote", 3},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "election"), QT_TRANSLATE_NOOP("text", "elections elected"),
                  QT_TRANSLATE_NOOP("text", "How a term gets its leader: a candidate needs the votes of a majority."),
                  "three-elections", 3},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "vote"), QT_TRANSLATE_NOOP("text", "votes votedFor voted voter voters"),
                  QT_TRANSLATE_NOOP(
                      "text", "A server's yes to a candidate. Each server has one in each term, and keeps it on disk."),
                  "vote-survives", 3},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "majority"), QT_TRANSLATE_NOOP("text", "majorities quorum"),
                  QT_TRANSLATE_NOOP("text", "More than half of the voters. Any two majorities share a server, so no "
                                            "two can decide against each other."),
                  "minority-leader", 3},
    GlossaryEntry{
        QT_TRANSLATE_NOOP("text", "timeout"), QT_TRANSLATE_NOOP("text", "timeouts timer timers"),
        QT_TRANSLATE_NOOP(
            "text", "How long a follower waits to hear from a leader before it campaigns; drawn at random each time."),
        "aligned-timers", 9},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "heartbeat"), QT_TRANSLATE_NOOP("text", "heartbeats"),
                  QT_TRANSLATE_NOOP("text", "An AppendEntries without entries, by which a leader shows that it is "
                                            "there."),
                  "first-election", 4},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "log"), QT_TRANSLATE_NOOP("text", "logs log[]"),
                  QT_TRANSLATE_NOOP("text", "The numbered list of commands that each server keeps. Raft makes all "
                                            "logs the same."),
                  "figure-7-as-printed", 1},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "entry"), QT_TRANSLATE_NOOP("text", "entries"),
                  QT_TRANSLATE_NOOP("text", "One line of a log: a command, with the term in which a leader received "
                                            "it."),
                  "log-replication", 4},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "index"), QT_TRANSLATE_NOOP("text", "indexes indices"),
                  QT_TRANSLATE_NOOP("text", "The number of an entry's place in the log, from 1."), "log-replication",
                  4},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "committed"),
                  QT_TRANSLATE_NOOP("text", "commit commits commitIndex commitment"),
                  QT_TRANSLATE_NOOP("text", "An entry of the leader's own term that it knows a majority to hold, and "
                                            "every entry before it: no crash undoes them."),
                  "acknowledgements", 4},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "applied"), QT_TRANSLATE_NOOP("text", "apply applies lastApplied"),
                  QT_TRANSLATE_NOOP("text", "A server has carried the command out on its own copy of the data."),
                  "log-replication", 1},
    GlossaryEntry{"nextIndex", "",
                  QT_TRANSLATE_NOOP("text", "The index of the entry that the leader will send to a follower next."),
                  "figure-7-as-printed", 5},
    GlossaryEntry{
        "matchIndex", "",
        QT_TRANSLATE_NOOP("text", "The last index up to which the leader knows a follower's log to match its own."),
        "acknowledgements", 4},
    GlossaryEntry{"AppendEntries", "",
                  QT_TRANSLATE_NOOP("text", "The message by which a leader sends entries, and names the one before "
                                            "them for comparison."),
                  "log-replication", 4},
    GlossaryEntry{
        "RequestVote", "",
        QT_TRANSLATE_NOOP("text", "The message by which a candidate asks for a vote, and says where its log ends."),
        "first-election", 3},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "partition"), QT_TRANSLATE_NOOP("text", "partitions partitioned"),
                  QT_TRANSLATE_NOOP("text", "The network splits into groups of servers that cannot reach each other."),
                  "minority-leader", 2},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "snapshot"), QT_TRANSLATE_NOOP("text", "snapshots"),
                  QT_TRANSLATE_NOOP("text", "The data as of some index, which replaces all entries up to there."),
                  "log-compaction", 11},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "learner"), QT_TRANSLATE_NOOP("text", "learners"),
                  QT_TRANSLATE_NOOP("text", "A server that gets the log but does not vote yet."), "add-a-server", 10},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "session"), QT_TRANSLATE_NOOP("text", "sessions"),
                  QT_TRANSLATE_NOOP("text", "What the servers remember of a client, so that a command that it sends "
                                            "twice is carried out once."),
                  "exactly-once", 12},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "lease"), QT_TRANSLATE_NOOP("text", "leases"),
                  QT_TRANSLATE_NOOP("text", "A stretch of time in which no other leader can be elected, if all clocks "
                                            "run alike."),
                  "lease-slow-clock", 13},
    GlossaryEntry{QT_TRANSLATE_NOOP("text", "linearizability"), QT_TRANSLATE_NOOP("text", "linearizable"),
                  QT_TRANSLATE_NOOP("text", "To its clients the cluster looks like one server that carries out one "
                                            "command at a time."),
                  "stale-read", 13},
    GlossaryEntry{
        "PreVote", "pre-candidate pre-candidates",
        QT_TRANSLATE_NOOP(
            "text", "A server first asks whether it could win, so that it does not disrupt the cluster if it cannot."),
        "pre-vote", 14},
    GlossaryEntry{"CheckQuorum", "",
                  QT_TRANSLATE_NOOP("text", "A leader that no longer hears from a majority steps down by itself."),
                  "check-quorum", 14},
};

std::span<const GlossaryEntry> glossary() { return kGlossary; }

} // namespace raft
