// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/Reachability.h"
#include "raftcore/exercises/ReplyCases.h"
#include "raftcore/simulation/Cluster.h"

// What does S2 answer? The pattern chooses the case, and a real server gives the answer.

namespace raft::exercises {

namespace {

constexpr const char* kOlderMessage = QT_TRANSLATE_NOOP(
    "text", "The message is of term %6, and S2 is already in term %7. That alone decides, and nothing changes.");

/// By AppendCase. They share their arguments.
constexpr std::array kAppendReasons{
    QT_TRANSLATE_NOOP("text", "The log of %1 has term %4 at index %3, as the message demands. No entry conflicts, so "
                              "%1 appends those that it lacks."),
    QT_TRANSLATE_NOOP("text", "The log of %1 has term %4 at index %3, as the message demands. Its entry at index %5 "
                              "conflicts, so %1 deletes that entry and all after it, and appends the new ones."),

    QT_TRANSLATE_NOOP(
        "text",
        "The log of %1 has term %4 at index %3, as the message demands. Nothing conflicts, so nothing is deleted."),
    QT_TRANSLATE_NOOP("text", "The log of %1 has no entry at index %3. A refusal changes no entry."),
    QT_TRANSLATE_NOOP("text", "The entry of %1 at index %3 is of term %2, not of term %4. A refusal changes no entry."),
    kOlderMessage};

/// In the first edition, a choice says only yes or no.
void offerOutcome(Exercise& exercise, const ReplyOutcome& outcome) {
    const bool isVote = exercise.message->kind() == MessageKind::requestVote;
    Text choice = isVote ? (outcome.agrees ? QT_TRANSLATE_NOOP("text", "S2 grants its vote.")
                                           : QT_TRANSLATE_NOOP("text", "S2 denies its vote."))
                         : (outcome.agrees ? QT_TRANSLATE_NOOP("text", "S2 accepts the message.")
                                           : QT_TRANSLATE_NOOP("text", "S2 refuses the message."));
    if (exercise.id.edition > 1)
        choice.next.push_back({!isVote ? QT_TRANSLATE_NOOP("text", "Its commitIndex is then %3.")
                               : outcome.votedFor == 0
                                   ? QT_TRANSLATE_NOOP("text", "Then currentTerm is %1, and votedFor is empty.")
                                   : QT_TRANSLATE_NOOP("text", "Then currentTerm is %1, and votedFor is S%2."),
                               {number(outcome.currentTerm), number(outcome.votedFor), number(outcome.commitIndex)}});
    if (std::find(exercise.choices.begin(), exercise.choices.end(), choice) != exercise.choices.end())
        return;
    exercise.choices.push_back(choice);
    if (exercise.id.edition > 1)
        exercise.outcomes.push_back(outcome);
}

Text reasonForCommit(const AppendEntries& request, Index before, bool agrees) {
    return {!agrees ? QT_TRANSLATE_NOOP("text", "S2 reads leaderCommit only in a message that it accepts.")
            : request.leaderCommit <= before
                ? QT_TRANSLATE_NOOP("text", "leaderCommit is not above %1, so commitIndex stays.")
                : QT_TRANSLATE_NOOP("text", "commitIndex becomes the smaller of leaderCommit (%2) and the last index "
                                            "that the message covers (%3)."),
            {number(before), number(request.leaderCommit), number(request.prevLogIndex + request.entries.size())}};
}

void describeAppend(const AppendEntries& request, Exercise& exercise) {
    const StartingServer& own = exercise.start.servers[1];
    const Term term = own.currentTerm.value_or(0);
    const bool hasCommits = exercise.id.edition > 1;
    Row sent{QT_TRANSLATE_NOOP("text", "In the message"), {}, 0, request.prevLogIndex + 1};
    for (const Entry& entry : request.entries)
        sent.terms.push_back(entry.term);
    if (!sent.terms.empty())
        exercise.rows.push_back(sent);
    exercise.question = {hasCommits ? QT_TRANSLATE_NOOP("text", "S2 is a follower in term %1, with commitIndex %2.")
                                    : QT_TRANSLATE_NOOP("text", "S2 is a follower in term %1."),
                         {number(term), number(own.commitIndex)}};
    exercise.question.next.push_back(
        {sent.terms.empty()
             ? QT_TRANSLATE_NOOP(
                   "text", "S1 sends it AppendEntries with term %1, prevLogIndex %2, prevLogTerm %3 and no entries.")
             : QT_TRANSLATE_NOOP(
                   "text",
                   "S1 sends it AppendEntries with term %1, prevLogIndex %2, prevLogTerm %3 and the entries [%4]."),
         {number(exercise.message->term), number(request.prevLogIndex), number(request.prevLogTerm),
          listOf(sent.terms, " ")}});
    const AppendCase found = appendCaseOf(exercise);
    const Term held =
        found == AppendCase::tooShort ? 0 : own.log[static_cast<std::size_t>(request.prevLogIndex - 1)].term;
    exercise.reason = {kAppendReasons[static_cast<std::size_t>(found)],
                       {"S2", number(held), number(request.prevLogIndex), number(request.prevLogTerm),
                        number(sharedLengthOf(exercise) + 1), number(exercise.message->term), number(term)}};
    if (hasCommits) {
        exercise.question.next.push_back(
            {QT_TRANSLATE_NOOP("text", "The message has leaderCommit %1."), {number(request.leaderCommit)}});
        exercise.reason.next.push_back(reasonForCommit(request, own.commitIndex, found < AppendCase::tooShort));
    }
    for (const bool agrees : {true, false}) {
        for (const Index commitIndex :
             std::set<Index>{own.commitIndex, request.leaderCommit, request.prevLogIndex + request.entries.size()})
            offerOutcome(exercise, {agrees, term, 0, commitIndex});
    }
}

Text reasonForVote(const RequestVote& request, Term asked, const StartingServer& own) {
    const Term term = own.currentTerm.value_or(0);
    const std::vector<std::string> values{number(request.lastLogTerm),
                                          number(own.lastTerm()),
                                          number(request.lastLogIndex),
                                          number(own.lastIndex()),
                                          {},
                                          number(asked),
                                          number(term)};
    if (asked < term)
        return {kOlderMessage, values};
    if (asked == term && own.votedFor == 3)
        return {QT_TRANSLATE_NOOP("text", "S2 has already voted for S3 in term %7, so the log of S1 does not matter."),
                values};
    Text reason{
        asked > term
            ? QT_TRANSLATE_NOOP("text", "Term %6 is new to S2, so it adopts that term, in which it has not voted yet.")
        : own.votedFor == 0 ? QT_TRANSLATE_NOOP("text", "S2 has not voted in term %7 yet.")
                            : QT_TRANSLATE_NOOP("text", "S2 has voted for S1 in term %7, and may say so again."),
        values};
    if (request.lastLogTerm != own.lastTerm())
        reason.next.emplace_back(
            QT_TRANSLATE_NOOP(
                "text", "The log of S1 ends with term %1, and that of S2 with term %2; the lengths do not matter."),
            values);
    else
        reason.next.emplace_back(
            QT_TRANSLATE_NOOP("text", "Both logs end with term %1, so the lengths decide: %3 for S1, and %4 for S2."),
            values);
    const bool isBehind =
        std::pair(request.lastLogTerm, request.lastLogIndex) < std::pair(own.lastTerm(), own.lastIndex());
    reason.next.emplace_back(isBehind ? QT_TRANSLATE_NOOP("text", "So S1 is less up to date than S2.")
                                      : QT_TRANSLATE_NOOP("text", "So S1 is at least as up to date as S2."));
    return reason;
}

void describeVote(const RequestVote& request, Exercise& exercise) {
    const StartingServer& own = exercise.start.servers[1];
    const Term term = own.currentTerm.value_or(0);
    const Term asked = exercise.message->term;
    exercise.question = {
        own.votedFor != 0
            ? QT_TRANSLATE_NOOP("text", "S2 is a follower in term %1, and has voted for S%2 in that term.")
        : exercise.id.edition > 1
            ? QT_TRANSLATE_NOOP("text", "S2 is a follower in term %1, and has not voted in that term.")
            : QT_TRANSLATE_NOOP("text", "S2 is a follower in term %1."),
        {number(term), number(own.votedFor)}};
    exercise.question.next.push_back(
        {QT_TRANSLATE_NOOP("text", "S1 sends it RequestVote with term %1, lastLogIndex %2 and lastLogTerm %3."),
         {number(asked), number(request.lastLogIndex), number(request.lastLogTerm)}});
    exercise.reason = reasonForVote(request, asked, own);
    for (const bool agrees : {true, false}) {
        for (const Term after : std::set<Term>{term, asked == term ? term + 1 : asked}) {
            offerOutcome(exercise, {agrees, after, agrees ? 1U : 0U});
            offerOutcome(exercise, {agrees, after, agrees ? 1U : own.votedFor});
        }
    }
}

Answer answerOfServer(const Exercise& exercise) {
    Server server = Cluster(exercise.start).findHost(2)->server;
    Effects effects;
    server.receive(*exercise.message, effects);
    const ServerState& after = server.state();
    std::vector<Term> log;
    for (const Entry& entry : entriesFrom(after.persistent.log, 1))
        log.push_back(entry.term);
    const bool agrees = !effects.messages.front().isDenial();
    if (exercise.outcomes.empty())
        return answerWith(agrees ? 0 : 1, log);
    const ReplyOutcome outcome{agrees, after.persistent.currentTerm,
                               exercise.asksForLog() ? 0 : after.persistent.votedFor, after.commitIndex};
    const auto choice = std::find(exercise.outcomes.begin(), exercise.outcomes.end(), outcome);
    RAFT_ASSERT(choice != exercise.outcomes.end());
    return answerWith(static_cast<std::size_t>(choice - exercise.outcomes.begin()),
                      exercise.asksForLog() ? log : std::vector<Term>());
}

} // namespace

bool draftReply(Generator& random, Exercise& exercise) {
    if (!chooseReplyCase(random, exercise) || judgeStart(exercise.start).reachable != Reachable::yes)
        return false;
    exercise.rows = {rowsOf(exercise.start)[1]};
    if (const auto* vote = std::get_if<RequestVote>(&exercise.message->body))
        describeVote(*vote, exercise);
    else
        describeAppend(std::get<AppendEntries>(exercise.message->body), exercise);
    exercise.question.next.emplace_back(
        exercise.id.edition == 1 ? QT_TRANSLATE_NOOP("text", "What does S2 answer, and what is its log then?")
        : exercise.asksForLog()
            ? QT_TRANSLATE_NOOP("text", "What does S2 answer, and what are its log and its commitIndex then?")
            : QT_TRANSLATE_NOOP("text", "What does S2 answer, and what are its currentTerm and votedFor then?"));
    exercise.assumptions = QT_TRANSLATE_NOOP(
        "text", "Raft as in Figure 2. Entries are written as their terms. The message may have been delayed.");
    exercise.answer = answerOfServer(exercise);
    return true;
}

} // namespace raft::exercises
