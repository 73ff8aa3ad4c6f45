// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/shipped/Chapters.h"

#include <QtGlobal>

#include <array>

// Each new scenario needs its name in this table.

namespace raftarium {

static constexpr std::array kChapters{
    Chapter{QT_TRANSLATE_NOOP("Chapters", "Elections"),
            QT_TRANSLATE_NOOP("Chapters", "A term has at most one leader, and a majority chooses it."),
            "first-election heartbeats figure-4 figure-5 candidate-refuses two-terms-two-leaders three-elections "
            "split-vote aligned-timers five-milliseconds how-random "
            "short-timeouts too-long slow-network vote-survives fewer-than-half candidate-behind who-may-lead "
            "figure-7-without-the-leader election-priority"},
    Chapter{QT_TRANSLATE_NOOP("Chapters", "Replication"),
            QT_TRANSLATE_NOOP("Chapters", "Every log becomes a copy of the leader's, whatever gets lost on the way."),
            "log-replication figure-1 same-log-same-state under-load five-logs acknowledgements lost-replies "
            "late-duplicate "
            "overtaking slow-minority figure-6 "
            "short-log-rejoins figure-7-as-printed how-log-f-came-about figure-7-in-turn accelerated-back-off "
            "figure-7-accelerated"},
    Chapter{QT_TRANSLATE_NOOP("Chapters", "What is committed"),
            QT_TRANSLATE_NOOP("Chapters",
                              "Committed entries survive crashes. What a majority holds may not: see Figure 8."),
            "minority-leader old-leader-returns committed-by-the-next-leader figure-8 figure-8-a-to-d figure-8-e "
            "old-entry-on-all-servers figure-9 figure-9-vote-first figure-9-later-term"},
    Chapter{
        QT_TRANSLATE_NOOP("Chapters", "Crashes and broken links"),
        QT_TRANSLATE_NOOP("Chapters", "Servers stop, and links fail in part or one way; PreVote and CheckQuorum help."),
        "leader-crash follower-crash candidate-crash change-of-leader pre-vote check-quorum "
        "returns-and-disturbs-nobody half-a-partition "
        "half-a-partition-pre-vote one-cut-link one-cut-link-pre-vote one-cut-link-check-quorum deaf-leader "
        "deaf-leader-check-quorum deaf-leader-pre-vote one-good-server one-good-server-check-quorum sticky-follower "
        "stormy-minute lying-leader"},
    Chapter{QT_TRANSLATE_NOOP("Chapters", "Membership"),
            QT_TRANSLATE_NOOP("Chapters", "Servers join and leave while the cluster keeps working."),
            "add-a-server empty-voter-stalls learner-votes-when-asked second-change-refused "
            "configuration-when-applied figure-10 figure-11 serving-during-a-change crash-during-a-change "
            "three-become-five joint-consensus removed-server removed-server-disturbs "
            "disruptive-server disruptive-server-held-off added-again single-server-bug single-server-rule"},
    Chapter{QT_TRANSLATE_NOOP("Chapters", "Snapshots"),
            QT_TRANSLATE_NOOP("Chapters", "A snapshot replaces the first entries, so that logs stay short."),
            "log-compaction figure-12 snapshot-holds-the-configuration snapshot-for-a-late-server needless-snapshots"},
    Chapter{QT_TRANSLATE_NOOP("Chapters", "Clients and reads"),
            QT_TRANSLATE_NOOP("Chapters", "Each command is executed once, and no read returns stale data."),
            "redirected-client executed-twice exactly-once retry-after-a-crash stale-read read-index reads-elsewhere "
            "read-before-first-commit lease-slow-clock lease-clocks-within-bound"},
    Chapter{QT_TRANSLATE_NOOP("Chapters", "In production"),
            QT_TRANSLATE_NOOP("Chapters", "What real systems add: leadership transfer, pipelining and batching."),
            "leadership-transfer transfer-to-the-slow transfer-to-the-dead pipelining leader-sends-before-it-writes "
            "group-commit production"},
    Chapter{QT_TRANSLATE_NOOP("Chapters", "Break a rule"),
            QT_TRANSLATE_NOOP("Chapters", "Each run leaves out one rule, and shows what it is for."),
            "without-the-vote-on-disk votes-for-everybody forgets-its-term heartbeat-clears-the-vote "
            "leads-on counts-old-votes counts-a-vote-twice half-is-enough forgets-its-own-vote "
            "votes-in-an-old-term "
            "without-prev-log-term without-the-log-comparison without-the-own-term-rule "
            "answers-before-writing compares-lengths compares-terms compares-lengths-first cuts-its-log "
            "counts-old-answers any-yes-means-all trusts-what-it-knew snapshot-drops-the-rest "
            "appends-at-the-end keeps-the-rest snapshot-keeps-the-rest obeys-an-old-leader "
            "commits-all-it-holds applies-at-once deletes-its-own-entries "
            "skips-the-joint-configuration changes-twice leaves-joint-early counts-one-majority "
            "counts-learners counts-itself reads-without-asking reads-too-early answers-before-commit "
            "any-request-restarts-the-timer refusal-restarts-no-timer stepping-down-starts-no-timer "
            "ignores-the-leader denies-a-repeated-request ignores-lower-pre-votes pre-vote-raises-the-term "
            "successor-asks-first learners-never-vote never-steps-back names-its-commit-index stays-joint "
            "waits-for-its-successor successor-lacks-entries "
            "leaves-at-once wants-a-better-log waits-for-all stops-at-an-old-entry writes-only-committed "
            "writes-vote-then-term no-vote-for-itself"},
    Chapter{QT_TRANSLATE_NOOP("Chapters", "Other people's logs"),
            QT_TRANSLATE_NOOP("Chapters", "What other people's servers have printed, and the first wrong step."),
            "a-log-with-two-leaders a-log-after-a-crash"},
};

std::span<const Chapter> chapters() { return kChapters; }

} // namespace raftarium
