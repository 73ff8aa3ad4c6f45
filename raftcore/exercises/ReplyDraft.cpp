// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/Reachability.h"
#include "raftcore/exercises/Drafts.h"
#include "raftcore/simulation/Cluster.h"

// What does S2 answer? The pattern chooses the case, and a real server gives the answer.

namespace raft::exercises {

namespace {

enum class ReplyCase : std::uint8_t {
    appends,
    replaces,
    keepsAll,
    grants,
    tooShort,
    otherTerm,
    oldTerm,
    olderLog,
    hasVoted
};

/// By ReplyCase. They share their arguments.
constexpr std::array kReplyReasons{
    QT_TRANSLATE_NOOP("text", "The log of %1 has term %4 at index %3, as the message demands. No entry conflicts, so "
                              "%1 appends those that it lacks."),
    QT_TRANSLATE_NOOP("text", "The log of %1 has term %4 at index %3, as the message demands. Its entry at index %5 "
                              "conflicts, so %1 deletes that entry and all after it, and appends the new ones."),
    QT_TRANSLATE_NOOP("text", "The log of %1 has term %4 at index %3, as the message demands. Only a conflict deletes "
                              "entries, and the message has none, so the rest of the log stays."),
    QT_TRANSLATE_NOOP("text", "The log of %2 is shorter, but it ends with the higher term, so it is more up to date. "
                              "%1 has not voted in the new term yet."),
    QT_TRANSLATE_NOOP("text", "The log of %1 has no entry at index %3. A refusal changes no entry."),
    QT_TRANSLATE_NOOP(
        "text",
        "The log of %1 is long enough, but its entry at index %3 is not of term %4. A refusal changes no entry."),
    QT_TRANSLATE_NOOP("text", "The logs would fit, but the message has an older term than %1. That alone decides."),
    QT_TRANSLATE_NOOP("text", "The log of %2 is longer, but it ends with the lower term, so it is less up to date."),
    QT_TRANSLATE_NOOP(
        "text", "The log of %2 is up to date enough, but %1 has already voted for a different server in this term.")};

ReplyCase replyCaseFor(const ExerciseId& id) {
    using enum ReplyCase;
    constexpr ReplyCase kWanted[3][kPatterns]{{appends, appends, replaces, replaces, replaces, grants, tooShort,
                                               otherTerm, otherTerm, otherTerm, olderLog, olderLog},
                                              {appends, replaces, replaces, keepsAll, keepsAll, grants, tooShort,
                                               otherTerm, otherTerm, oldTerm, olderLog, hasVoted},
                                              {replaces, replaces, keepsAll, keepsAll, keepsAll, grants, otherTerm,
                                               otherTerm, otherTerm, oldTerm, olderLog, hasVoted}};
    return kWanted[id.level - 1][id.pattern()];
}

/// S1 leads the last term, and sends a part of its log to S2.
bool draftAppend(Generator& random, const History& history, ReplyCase wanted, Exercise& exercise) {
    const std::vector<Term>& source = history.logs[0];
    const std::vector<Term>& own = history.logs[1];
    const std::size_t previous = 1 + drawBelow(random, source.size());
    const std::size_t end = std::min(source.size(), previous + drawBelow(random, 4));
    const auto shared = static_cast<std::size_t>(
        std::mismatch(own.begin(), own.end(), source.begin(), source.end()).first - own.begin());
    const ReplyCase found = previous > own.size()          ? ReplyCase::tooShort
                            : previous > shared            ? ReplyCase::otherTerm
                            : wanted == ReplyCase::oldTerm ? wanted
                            : end <= shared                ? ReplyCase::keepsAll
                            : shared < own.size()          ? ReplyCase::replaces
                                                           : ReplyCase::appends;
    // Entries after those of the message tell deleting from overwriting.
    const bool needsRest = found == ReplyCase::keepsAll || (found == ReplyCase::replaces && exercise.id.level > 1);
    if (found != wanted || source.back() != history.term || (needsRest && own.size() <= end) ||
        (end == previous && exercise.id.level < 3))
        return false;
    exercise.start.leader = 1;
    // In a file, only their commands show that the message has the same entries as the leader.
    for (StartingServer& server : exercise.start.servers) {
        for (std::size_t i = 0; i < server.log.size(); ++i)
            server.log[i].content = Shared(Command{CommandKind::set, "x", number(i + 1), {}});
    }
    if (wanted == ReplyCase::oldTerm)
        exercise.start.servers[1].currentTerm = history.term + 1;
    AppendEntries request;
    request.prevLogIndex = previous;
    request.prevLogTerm = source[previous - 1];
    Row sent{QT_TRANSLATE_NOOP("text", "In the message"), {}, 0, previous + 1};
    for (std::size_t i = previous; i < end; ++i) {
        request.entries.push_back(exercise.start.servers[0].log[i]);
        sent.terms.push_back(source[i]);
    }
    exercise.message = Shared(Message(1, 2, history.term, request));
    exercise.question = {
        QT_TRANSLATE_NOOP(
            "text", "S1 sends it AppendEntries with term %1, prevLogIndex %2, prevLogTerm %3 and the entries [%4]."),
        {number(history.term), number(previous), number(request.prevLogTerm), listOf(sent.terms, " ")}};
    exercise.reason = {kReplyReasons[static_cast<std::size_t>(wanted)],
                       {"S2", "S1", number(previous), number(request.prevLogTerm), number(shared + 1)}};
    exercise.choices = {QT_TRANSLATE_NOOP("text", "S2 accepts the message."),
                        QT_TRANSLATE_NOOP("text", "S2 refuses the message.")};
    if (!sent.terms.empty())
        exercise.rows.push_back(sent);
    return true;
}

/// S1 begins the next term, and asks S2.
bool draftVote(const History& history, ReplyCase wanted, Exercise& exercise) {
    const auto [lastTerm, length] = history.rankOf(0);
    const auto [ownTerm, ownLength] = history.rankOf(1);
    const bool fits = wanted == ReplyCase::grants
                          ? lastTerm > ownTerm && length < ownLength
                          : (lastTerm < ownTerm) == (wanted == ReplyCase::olderLog) && length > ownLength;
    if (!fits)
        return false;
    // Otherwise the vote is one of the old term, which no longer counts.
    for (const std::size_t row : {1U, 2U}) {
        exercise.start.servers[row].currentTerm = history.term + (wanted == ReplyCase::hasVoted ? 1 : 0);
        exercise.start.servers[row].votedFor = exercise.id.level > 1 ? 3 : 0;
    }
    exercise.message =
        Shared(Message(1, 2, history.term + 1, RequestVote{.lastLogIndex = length, .lastLogTerm = lastTerm}));
    exercise.question = {
        QT_TRANSLATE_NOOP("text", "S1 sends it RequestVote with term %1, lastLogIndex %2 and lastLogTerm %3."),
        {number(history.term + 1), number(length), number(lastTerm)}};
    exercise.reason = {kReplyReasons[static_cast<std::size_t>(wanted)], {"S2", "S1"}};
    exercise.choices = {QT_TRANSLATE_NOOP("text", "S2 grants its vote."),
                        QT_TRANSLATE_NOOP("text", "S2 denies its vote.")};
    return true;
}

Answer answerOfServer(const Exercise& exercise) {
    Server server = Cluster(exercise.start).findHost(2)->server;
    Effects effects;
    server.receive(*exercise.message, effects);
    std::vector<Term> log;
    for (const Entry& entry : entriesFrom(server.state().persistent.log, 1))
        log.push_back(entry.term);
    return answerWith(effects.messages.front().isDenial() ? 1 : 0, log);
}

} // namespace

bool draftReply(Generator& random, Exercise& exercise) {
    const ReplyCase wanted = replyCaseFor(exercise.id);
    const bool isVote = wanted == ReplyCase::grants || wanted >= ReplyCase::olderLog;
    const History history = randomHistory(random, 3, exercise.id.level);
    if (history.logs[1].size() <= exercise.id.level)
        return false;
    exercise.start = history.start();
    if (!(isVote ? draftVote(history, wanted, exercise) : draftAppend(random, history, wanted, exercise)) ||
        judgeStart(exercise.start).reachable != Reachable::yes)
        return false;
    const StartingServer& receiver = exercise.start.servers[1];
    Text question{receiver.votedFor != 0
                      ? QT_TRANSLATE_NOOP("text", "S2 is a follower in term %1, and has voted for S3 in that term.")
                      : QT_TRANSLATE_NOOP("text", "S2 is a follower in term %1."),
                  {number(receiver.currentTerm.value_or(0))}};
    question.next = {exercise.question, QT_TRANSLATE_NOOP("text", "What does S2 answer, and what is its log then?")};
    exercise.question = question;
    exercise.assumptions = QT_TRANSLATE_NOOP(
        "text", "Raft as in Figure 2. Entries are written as their terms. The message may have been delayed.");
    exercise.rows.insert(exercise.rows.begin(), rowsOf(exercise.start)[1]);
    exercise.answer = answerOfServer(exercise);
    return true;
}

} // namespace raft::exercises
