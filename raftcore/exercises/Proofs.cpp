// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/exercises/Proofs.h"

#include "raftcore/exercises/Drafts.h"
#include "raftcore/explore/logtable/Occurrence.h"
#include "raftcore/explore/questions/Needs.h"
#include "raftcore/explore/questions/TermSearch.h"
#include "raftcore/explore/search/DirectedRun.h"
#include "raftcore/simulation/actions/Actions.h"

namespace raft::exercises {

namespace {

using explore::DirectedRun;
using explore::Witness;

/// Those that must lose campaign first, since they change no log; then one that wins.
Witness proofOfWinners(const Exercise& exercise, const Answer& given, DirectedRun run) {
    ServerId winner = 0;
    ServerSet losers;
    ServerSet mistaken;
    for (const Row& row : exercise.rows) {
        const Pick pick{Pick::Of::server, row.server};
        if (!exercise.answer.contains(pick))
            (given.contains(pick) ? mistaken : losers).insert(row.server);
        else if (winner == 0 || !given.contains(pick))
            winner = row.server;
    }
    for (const ServerId id : mistaken.empty() ? losers : mistaken)
        run.elect(id);
    run.elect(winner);
    return run.finish();
}

Witness proofOfEntries(const Exercise& exercise, const Answer& given, DirectedRun run) {
    std::map<Pick, ServerSet> holders;
    for (const Row& row : exercise.rows) {
        for (const Pick& entry : answerWith({}, row.terms))
            holders[entry].insert(row.server);
    }
    const Pick lastSafe = *exercise.answer.rbegin();
    const bool hasMissed =
        !given.empty() && !std::includes(given.begin(), given.end(), exercise.answer.begin(), exercise.answer.end());
    const auto interestOf = [&](const auto& each) {
        return std::tuple(!exercise.answer.contains(each.first), given.contains(each.first), each.second.size());
    };
    const auto& [lost, servers] =
        *std::max_element(holders.begin(), holders.end(),
                          [&](const auto& one, const auto& other) { return interestOf(one) < interestOf(other); });
    if (given.contains(lost) || !hasMissed) {
        Witness loss =
            *explore::searchByTerms(run.cluster(), {explore::Topic::loss, *servers.begin(), lost.number}).witness;
        loss.captions.back().text.next.push_back(
            {QT_TRANSLATE_NOOP("text", "The entry of term %2 at index %1 is gone."),
             {number(lost.number), number(lost.term)}});
        return loss;
    }
    for (const ServerId id : run.cluster().servers().without(holders.at(lastSafe)))
        run.elect(id);
    for (const ServerId id : holders.at(lastSafe)) {
        if (run.elect(id) && run.submit(id) && run.replicate(id))
            break;
    }
    return run.finish();
}

Witness proofOfReply(const Exercise& exercise, DirectedRun run) {
    const Message& message = *exercise.message;
    run.act(message.term > run.cluster().server(message.from).persistent.currentTerm
                ? Action(action::Timeout{message.from})
                : Action(action::Send{message}));
    run.exchange([&message](const Message& each) { return each == message || each.from == message.to; });
    run.caption(wordsOf(exercise.answer, exercise));
    return run.finish();
}

/// No run leads to impossible logs, so it ends one entry away from them.
Expected<Scenario> proofOfLogs(const Exercise& exercise, const Text::Wording& wording) {
    explore::Occurrence solver({exercise.possible});
    solver.finish();
    explore::OccurrenceReply reply = solver.reply();
    if (!reply.witness)
        return failure({}, reply.brief);
    for (const Row& row : exercise.rows) {
        if (row.terms == exercise.possible[row.server - 1])
            continue;
        Text& last = reply.witness.own().captions.back().text;
        last = {QT_TRANSLATE_NOOP("text", "Raft gets this far, but not to the log %2 on S%1."),
                {number(row.server), listOf(row.terms, " ")}};
        addSentences(last, exercise.reason);
    }
    return explore::recordingOf(reply.cluster, *reply.witness, wording);
}

} // namespace

Scenario withQuestion(Scenario run, const Exercise& exercise, const Text::Wording& wording) {
    std::string question = exercise.question.in(wording);
    // That run begins with empty logs.
    for (std::size_t i = 0; exercise.id.kind == Kind::logs && i < exercise.rows.size(); ++i)
        question += (i == 0 ? " S" : " · S") + number(i + 1) + ": " + listOf(exercise.rows[i].terms, " ");
    run.title = wording(kKindTitles[static_cast<std::size_t>(exercise.id.kind)]);
    run.description = exercise.assumptions.in(wording);
    run.bookmarks.insert(run.bookmarks.begin(), {run.branches.front().name, 0, question});
    if (!exercise.rows.empty())
        run.view = R"({"layout":"rows"})";
    return run;
}

Expected<Scenario> proofOf(const Exercise& exercise, const Answer& given, const Text::Wording& wording) {
    const auto asked = [&](Scenario run) { return withQuestion(std::move(run), exercise, wording); };
    const Kind kind = exercise.id.kind;
    RAFT_ASSERT(kind != Kind::rule);
    if (kind == Kind::logs)
        return proofOfLogs(exercise, wording).transform(asked);
    const ClusterConfiguration start = explore::withManualTimers(exercise.start);
    const DirectedRun run(start);
    Witness witness = kind == Kind::winners   ? proofOfWinners(exercise, given, run)
                      : kind == Kind::entries ? proofOfEntries(exercise, given, run)
                                              : proofOfReply(exercise, run);
    if (kind != Kind::reply) {
        for (const Text& more : {Text(QT_TRANSLATE_NOOP("text", "Answer:")), wordsOf(exercise.answer, exercise)})
            addSentences(witness.captions.back().text, more);
    }
    return explore::recordingOf(start, witness, wording).transform(asked);
}

} // namespace raft::exercises
