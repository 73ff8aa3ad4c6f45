// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/Mistakes.h"
#include "raftcore/exercises/Drafts.h"
#include "raftcore/explore/search/Disasters.h"

// What does a change of one rule cost? The verdicts take too long to search for here; tests find each of them again.

namespace raft::exercises {

namespace {

struct HarmfulChange {
    std::size_t level;
    Defect defect;
    const char* words;
};

struct HarmlessChange {
    std::size_t level;
    void (*change)(Options& options);
    const char* scenario;
    const char* words;
    /// A search has limits, so these need an argument.
    const char* reason;
};

constexpr auto kHarmfulChanges = std::to_array<HarmfulChange>({
    {1, Defect::voteAgain, QT_TRANSLATE_NOOP("text", "A server may vote for several candidates in one term.")},
    {1, Defect::forgetVote, QT_TRANSLATE_NOOP("text", "A server keeps votedFor only in memory.")},
    {1, Defect::ignoreLogComparison, QT_TRANSLATE_NOOP("text", "A voter does not look at the candidate's log.")},
    {1, Defect::applyAtOnce, QT_TRANSLATE_NOOP("text", "A server applies each entry as soon as it is in its log.")},
    {1, Defect::compareLengthOnly,
     QT_TRANSLATE_NOOP("text", "A log counts as up to date enough if it is at least as long as the voter's.")},
    {2, Defect::ignorePrevLogTerm,
     QT_TRANSLATE_NOOP("text", "A follower checks that it has an entry at prevLogIndex, but ignores prevLogTerm.")},
    {2, Defect::compareTermOnly, QT_TRANSLATE_NOOP("text", "A voter compares only the last terms of the logs.")},
    {2, Defect::commitOldTerms,
     QT_TRANSLATE_NOOP("text", "A leader commits every entry that a majority holds, whatever its term.")},
    {2, Defect::answerBeforeWriting,
     QT_TRANSLATE_NOOP("text", "A follower acknowledges entries while it is still writing them to disk.")},
    {2, Defect::obeyOldLeader,
     QT_TRANSLATE_NOOP("text", "A follower accepts AppendEntries of an older term, if the logs fit.")},
    {3, Defect::clearVoteInTerm,
     QT_TRANSLATE_NOOP("text", "A follower clears votedFor whenever it hears from the leader of its term.")},
    {3, Defect::truncateAlways,
     QT_TRANSLATE_NOOP("text",
                       "A follower that accepts AppendEntries deletes all entries after those of the message.")},
    {3, Defect::writeOnlyCommitted,
     QT_TRANSLATE_NOOP("text", "A server writes an entry to disk only when it knows that the entry is committed.")},
    {3, Defect::writeVoteBeforeTerm,
     QT_TRANSLATE_NOOP("text", "A server stores votedFor and then currentTerm, in two separate writes.")},
    {3, Defect::commitOwnLast,
     QT_TRANSLATE_NOOP("text", "A follower that accepts AppendEntries raises commitIndex to leaderCommit, but at most "
                               "to the end of its log.")},
    {1, Defect::commitWaitsForAll,
     QT_TRANSLATE_NOOP("text", "A leader commits an entry only when all servers hold it.")},
    {1, Defect::voteForBetterOnly,
     QT_TRANSLATE_NOOP("text",
                       "A server votes for another only if that one's log is strictly more up to date than its own.")},
    {1, Defect::noOwnVote,
     QT_TRANSLATE_NOOP(
         "text", "A candidate does not vote for itself, but still needs the votes of a majority of all servers.")},
    {1, Defect::neverStepBack,
     QT_TRANSLATE_NOOP("text", "After a refusal, a leader tries again with the same nextIndex.")},
    {2, Defect::commitStopsAtOldTerm,
     QT_TRANSLATE_NOOP("text",
                       "A leader raises commitIndex entry by entry, and stops at the first entry of an older term.")},
    {2, Defect::voteByCommitIndex, QT_TRANSLATE_NOOP("text", "A candidate sends its commitIndex as lastLogIndex.")},
    {3, Defect::leaveAtOnce,
     QT_TRANSLATE_NOOP(
         "text",
         "A leader that removes itself (§6) steps down whenever its latest configuration lacks it, committed or not.")},
    {3, Defect::waitForTransfer,
     QT_TRANSLATE_NOOP("text",
                       "A leader that hands over to a successor takes no commands until that one has taken over.")},
});

constexpr auto kHarmlessChanges = std::to_array<HarmlessChange>({
    {1, [](Options& to) { to.noOp = true; }, "committed-by-the-next-leader",
     QT_TRANSLATE_NOOP("text", "A new leader at once appends an entry without a command."),
     QT_TRANSLATE_NOOP("text", "That is an ordinary entry of its term, as if a client had sent one. It only lets older "
                               "entries be committed sooner (§8).")},
    {1, [](Options& to) { to.acceleratedBackoff = true; }, "accelerated-back-off",
     QT_TRANSLATE_NOOP("text",
                       "After a refusal, a leader lowers nextIndex by a whole term of entries instead of by one."),
     QT_TRANSLATE_NOOP("text", "nextIndex is only a guess. The follower still checks each message, and keeps the "
                               "entries that it already has (§5.3).")},
    {1, [](Options& to) { to.batching = 10; }, "group-commit",
     QT_TRANSLATE_NOOP("text", "A server writes several entries to disk in one go, and acknowledges them afterwards."),
     QT_TRANSLATE_NOOP("text",
                       "No copy is counted before it is on disk. To the others, this looks like a slower network.")},
    {1, [](Options& to) { to.checkQuorum = true; }, "check-quorum",
     QT_TRANSLATE_NOOP("text", "A leader steps down if it has not heard from a majority for an election timeout."),
     QT_TRANSLATE_NOOP("text",
                       "Stepping down is as safe as a crash, and a leader with a connected majority never has to.")},
    {2, [](Options& to) { to.pipelining = 4; }, "pipelining",
     QT_TRANSLATE_NOOP(
         "text",
         "A leader sends further entries before the earlier ones are acknowledged, and goes back after a refusal."),
     QT_TRANSLATE_NOOP("text", "The follower checks prevLogIndex and prevLogTerm of each message, and matchIndex rises "
                               "only with its answers.")},
    {2, [](Options& to) { to.preVote = true; }, "pre-vote",
     QT_TRANSLATE_NOOP("text", "A server begins an election only after a majority has said that it would vote for it."),
     QT_TRANSLATE_NOOP("text", "The election itself is unchanged. Without a leader, the most up-to-date server of a "
                               "connected majority gets that yes.")},
    {3, [](Options& to) { to.asyncWrites = true; }, "leader-sends-before-it-writes",
     QT_TRANSLATE_NOOP("text",
                       "A leader sends an entry before its own disk has it, and counts its own copy only afterwards."),
     QT_TRANSLATE_NOOP("text", "A committed entry is still on the disks of a majority. The leader need not be among "
                               "them, and after a crash it cannot lead the same term again.")},
    {3, [](Options& to) { to.leaderStickiness = true; }, "disruptive-server-held-off",
     QT_TRANSLATE_NOOP(
         "text", "A server ignores RequestVote for the shortest election timeout after it has heard from a leader."),
     QT_TRANSLATE_NOOP("text", "An ignored message is like a lost one. Once the leader is gone, that time passes, and "
                               "votes are given again (§6).")},
});

/// In the order of the choices.
enum RuleVerdict : std::uint8_t { kUnsafe, kStuck, kHarmless, kRuleVerdicts };

/// A level has its own changes and those of the level below. One block after another goes round them.
template <class Changes>
auto changeFor(const ExerciseId& id, const Changes& all, const auto& fits) {
    std::vector<typename Changes::value_type> offered;
    std::copy_if(all.begin(), all.end(), std::back_inserter(offered), [&](const auto& each) {
        return fits(each) && (each.level == id.level || each.level + 1 == id.level);
    });
    return offered[static_cast<std::size_t>((id.seed / kPatterns + id.pattern() / kRuleVerdicts) % offered.size())];
}

} // namespace

bool draftRule(Generator& /*random*/, Exercise& exercise) {
    const std::size_t verdict = exercise.id.pattern() % kRuleVerdicts;
    if (verdict == kHarmless) {
        const HarmlessChange change =
            changeFor(exercise.id, kHarmlessChanges, [](const auto& /*each*/) { return true; });
        exercise.start = explore::setupFor({}).cluster;
        change.change(exercise.start.options);
        exercise.question = change.words;
        exercise.reason = change.reason;
        exercise.scenario = change.scenario;
    } else {
        const HarmfulChange change = changeFor(exercise.id, kHarmfulChanges, [verdict](const auto& each) {
            return mistakeOf(each.defect).breaks.has_value() == (verdict == kUnsafe);
        });
        const Mistake& mistake = mistakeOf(change.defect);
        exercise.start = explore::setupFor(Defects(change.defect)).cluster;
        exercise.question = change.words;
        exercise.reason = mistake.how;
        exercise.reason.next.push_back(
            mistake.breaks
                ? Text(QT_TRANSLATE_NOOP("text", "That can break %1."), {asWords(propertyText(*mistake.breaks).title)})
                : Text(QT_TRANSLATE_NOOP(
                      "text", "No promise breaks: the change only keeps servers from taking steps that Raft allows.")));
        exercise.scenario = mistake.scenario;
    }
    exercise.question.next.emplace_back(QT_TRANSLATE_NOOP("text", "What does this change cost?"));
    exercise.assumptions = QT_TRANSLATE_NOOP(
        "text", "All servers make this one change to Raft, in a cluster of any size. Servers may crash, and messages "
                "may be lost, late or duplicated. Choose the worst that can happen.");
    exercise.choices = {
        QT_TRANSLATE_NOOP("text", "Unsafe: a property of Figure 3 can break."),
        QT_TRANSLATE_NOOP("text", "Stuck: it is safe, but a connected majority may never commit again."),
        QT_TRANSLATE_NOOP("text", "Harmless: it is safe, and a connected majority goes on.")};
    exercise.answer = answerWith(verdict);
    return true;
}

} // namespace raft::exercises
