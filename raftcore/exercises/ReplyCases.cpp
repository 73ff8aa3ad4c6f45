// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/exercises/ReplyCases.h"

namespace raft::exercises {

namespace {

/// S1 leads the last term, and sends the entries after `previous` up to `end`.
void sendEntries(const History& history, std::size_t previous, std::size_t end, bool isLate, Exercise& exercise) {
    exercise.start = history.start();
    exercise.start.leader = 1;
    // In a file, only their commands show that the message has the same entries as the leader.
    for (StartingServer& server : exercise.start.servers) {
        for (std::size_t i = 0; i < server.log.size(); ++i)
            server.log[i].content = Shared(Command{CommandKind::set, "x", number(i + 1), {}});
    }
    if (isLate)
        exercise.start.servers[1].currentTerm = history.term + 1;
    AppendEntries request;
    request.prevLogIndex = previous;
    request.prevLogTerm = history.logs[0][previous - 1];
    for (std::size_t i = previous; i < end; ++i)
        request.entries.push_back(exercise.start.servers[0].log[i]);
    exercise.message = Shared(Message(1, 2, history.term, request));
}

/// S1 begins the next term, and asks S2. That one is in `term`, in which S3 has campaigned unless S1 has its vote.
void askForVote(const History& history, Term term, ServerId votedFor, Exercise& exercise) {
    exercise.start = history.start();
    for (const std::size_t row : {1U, votedFor == 1 ? 0U : 2U}) {
        exercise.start.servers[row].currentTerm = term;
        exercise.start.servers[row].votedFor = row == 2 && term > history.term ? 3 : votedFor;
    }
    const auto [lastTerm, length] = history.rankOf(0);
    exercise.message =
        Shared(Message(1, 2, history.term + 1, RequestVote{.lastLogIndex = length, .lastLogTerm = lastTerm}));
}

// ---- The first edition.

enum class FirstVoteCase : std::uint8_t { grants, olderLog, hasVoted };

std::variant<AppendCase, FirstVoteCase> firstCaseFor(const ExerciseId& id) {
    using enum AppendCase;
    using enum FirstVoteCase;
    constexpr std::variant<AppendCase, FirstVoteCase> kWanted[3][kPatterns]{
        {appends, appends, replaces, replaces, replaces, grants, tooShort, otherTerm, otherTerm, otherTerm, olderLog,
         olderLog},
        {appends, replaces, replaces, keepsAll, keepsAll, grants, tooShort, otherTerm, otherTerm, oldTerm, olderLog,
         hasVoted},
        {replaces, replaces, keepsAll, keepsAll, keepsAll, grants, otherTerm, otherTerm, otherTerm, oldTerm, olderLog,
         hasVoted}};
    return kWanted[id.level - 1][id.pattern()];
}

bool chooseFirstAppend(Generator& random, const History& history, AppendCase wanted, Exercise& exercise) {
    const std::vector<Term>& source = history.logs[0];
    const std::size_t previous = 1 + drawBelow(random, source.size());
    const std::size_t end = std::min(source.size(), previous + drawBelow(random, 4));
    // Entries after those of the message tell deleting from overwriting.
    const bool needsRest = wanted == AppendCase::keepsAll || (wanted == AppendCase::replaces && exercise.id.level > 1);
    if (source.back() != history.term || (needsRest && history.logs[1].size() <= end) ||
        (end == previous && exercise.id.level < 3))
        return false;
    sendEntries(history, previous, end, wanted == AppendCase::oldTerm, exercise);
    return appendCaseOf(exercise) == wanted;
}

bool chooseFirstVote(const History& history, FirstVoteCase wanted, Exercise& exercise) {
    const auto [lastTerm, length] = history.rankOf(0);
    const auto [ownTerm, ownLength] = history.rankOf(1);
    const bool fits = wanted == FirstVoteCase::grants
                          ? lastTerm > ownTerm && length < ownLength
                          : (lastTerm < ownTerm) == (wanted == FirstVoteCase::olderLog) && length > ownLength;
    if (fits)
        askForVote(history, history.term + (wanted == FirstVoteCase::hasVoted ? 1 : 0), exercise.id.level > 1 ? 3 : 0,
                   exercise);
    return fits;
}

bool chooseFirstCase(Generator& random, Exercise& exercise) {
    const auto wanted = firstCaseFor(exercise.id);
    const History history = randomHistory(random, 3, exercise.id.level);
    if (history.logs[1].size() <= exercise.id.level)
        return false;
    const auto* append = std::get_if<AppendCase>(&wanted);
    return append ? chooseFirstAppend(random, history, *append, exercise)
                  : chooseFirstVote(history, std::get<FirstVoteCase>(wanted), exercise);
}

// ---- The second edition. Half of the patterns are votes, and each pattern has four cases.

constexpr std::size_t kCasesOfPattern = 4;

/// How the candidate's term, last term and length compare to those of the voter, and whom that has voted for.
struct VoteCase {
    char term;
    char lastTerm;
    char length;
    ServerId votedFor;
};

/// The first half get the vote. In each column, every value is about as frequent there as in the second half.
constexpr VoteCase kVoteCases[kPatterns / 2][kCasesOfPattern]{
    {{'>', '>', '<', 3}, {'>', '>', '<', 3}, {'=', '>', '<', 0}, {'=', '>', '<', 0}},
    {{'>', '=', '>', 3}, {'>', '=', '>', 3}, {'=', '=', '>', 0}, {'=', '=', '>', 0}},
    {{'>', '=', '=', 3}, {'=', '=', '=', 0}, {'=', '=', '=', 1}, {'>', '>', '>', 0}},
    {{'>', '=', '<', 0}, {'>', '=', '<', 0}, {'>', '=', '<', 3}, {'=', '=', '<', 0}},
    {{'=', '>', '>', 3}, {'=', '>', '=', 3}, {'=', '=', '>', 3}, {'=', '>', '<', 3}},
    {{'>', '<', '>', 0}, {'>', '<', '>', 3}, {'<', '>', '>', 0}, {'<', '=', '=', 0}}};

bool chooseVote(Generator& random, const VoteCase& wanted, Exercise& exercise) {
    const History history = randomHistory(random, 3, exercise.id.level);
    const auto signOf = [](std::uint64_t one, std::uint64_t other) {
        return one < other ? '<' : one == other ? '=' : '>';
    };
    const auto [lastTerm, length] = history.rankOf(0);
    const auto [ownTerm, ownLength] = history.rankOf(1);
    if (signOf(lastTerm, ownTerm) != wanted.lastTerm || signOf(length, ownLength) != wanted.length ||
        std::min(length, ownLength) <= exercise.id.level)
        return false;
    askForVote(history, history.term + std::string_view(">=<").find(wanted.term), wanted.votedFor, exercise);
    return true;
}

AppendCase appendCaseFor(std::size_t pattern, std::size_t position) {
    using enum AppendCase;
    constexpr AppendCase kCases[kPatterns / 2][kCasesOfPattern]{
        {appends, appends, appends, replaces},      {replaces, replaces, replaces, replaces},
        {keepsAll, keepsAll, keepsAll, keepsAll},   {otherTerm, otherTerm, otherTerm, otherTerm},
        {otherTerm, otherTerm, tooShort, tooShort}, {otherTerm, oldTerm, oldTerm, otherTerm}};
    return kCases[pattern][position];
}

/// Adds `count` entries whose terms rise at random up to `last`.
void extendRandomly(Generator& random, std::vector<Term>& log, std::size_t count, Term last) {
    const Term first = log.back();
    for (std::size_t i = 1; i <= count; ++i)
        log.push_back(i == count ? last : first + random.below(last - first + 1));
    std::sort(log.begin(), log.end());
}

/// The numbers in the message are steady, and the logs are made to fit them.
bool chooseAppend(Generator& random, Generator steady, AppendCase wanted, Exercise& exercise) {
    const std::size_t level = exercise.id.level;
    const std::size_t previous = 2 + level + drawBelow(steady, 2);
    const Term previousTerm = 2 + steady.below(level + 1);
    const Term term = previousTerm + 2 + steady.below(2);
    const bool isHeartbeat = drawBelow(steady, 4) == 0 && level > 1 && wanted >= AppendCase::keepsAll;
    const std::size_t end = previous + (isHeartbeat ? 0 : 1 + drawBelow(steady, 2));
    const Index commitIndex = 1 + steady.below(level + 1);
    const Index leaderCommit = std::array<Index, 4>{commitIndex, previous, end + 1, end + 2}[drawBelow(steady, 4)];
    const bool hasLaterTerm = drawBelow(steady, 4) != 0;
    std::vector<Term> source{1};
    extendRandomly(random, source, previous - 1, previousTerm);
    extendRandomly(random, source, end + 1 - previous, term);
    source.push_back(term);
    const std::size_t shared = 1 + drawBelow(random, source.size());
    const std::size_t length = wanted == AppendCase::tooShort ? previous - 1 : previous + drawBelow(random, 4);
    std::vector<Term> own = source;
    own.resize(std::min(shared, length));
    own.resize(length, own.back() + random.below(std::max<Term>(1, term - own.back())));
    // Entries of a later leader would have overwritten committed ones.
    const bool wasCommitted = leaderCommit > end || leaderCommit <= shared || own.back() < previousTerm;
    if (shared < commitIndex || (wanted == AppendCase::keepsAll && length <= end) ||
        (wanted == AppendCase::otherTerm && hasLaterTerm != (own.back() > previousTerm)))
        return false;
    sendEntries({{source, own, source}, term}, previous, end, wanted == AppendCase::oldTerm, exercise);
    exercise.start.servers[1].commitIndex = commitIndex;
    exercise.start.servers[0].commitIndex = wasCommitted ? leaderCommit : shared;
    std::get<AppendEntries>(exercise.message.own().body).leaderCommit = exercise.start.servers[0].commitIndex;
    return appendCaseOf(exercise) == wanted;
}

} // namespace

std::size_t sharedLengthOf(const Exercise& exercise) {
    const std::vector<Entry>& source = exercise.start.servers[0].log;
    const std::vector<Entry>& own = exercise.start.servers[1].log;
    const auto agree = [](const Entry& one, const Entry& other) { return one.term == other.term; };
    return static_cast<std::size_t>(std::mismatch(own.begin(), own.end(), source.begin(), source.end(), agree).first -
                                    own.begin());
}

AppendCase appendCaseOf(const Exercise& exercise) {
    const auto& request = std::get<AppendEntries>(exercise.message->body);
    const StartingServer& own = exercise.start.servers[1];
    const std::size_t shared = sharedLengthOf(exercise);
    if (request.prevLogIndex > shared)
        return request.prevLogIndex > own.log.size() ? AppendCase::tooShort : AppendCase::otherTerm;
    if (own.currentTerm > exercise.message->term)
        return AppendCase::oldTerm;
    if (request.prevLogIndex + request.entries.size() <= shared)
        return AppendCase::keepsAll;
    return shared < own.log.size() ? AppendCase::replaces : AppendCase::appends;
}

bool chooseReplyCase(Generator& random, Exercise& exercise) {
    if (exercise.id.edition == 1)
        return chooseFirstCase(random, exercise);
    Generator steady = steadyRandom(exercise.id);
    const std::size_t position = drawBelow(steady, kCasesOfPattern);
    const std::size_t pattern = exercise.id.pattern();
    return pattern % 2 == 0 ? chooseVote(random, kVoteCases[pattern / 2][position], exercise)
                            : chooseAppend(random, steady, appendCaseFor(pattern / 2, position), exercise);
}

} // namespace raft::exercises
