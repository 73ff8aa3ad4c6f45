// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/check/Mistakes.h"
#include "raftcore/exercises/Practice.h"
#include "raftcore/exercises/Proofs.h"
#include "raftcore/exercises/Worksheet.h"
#include "raftcore/explore/logtable/LogTable.h"
#include "raftcore/explore/questions/TermSearch.h"
#include "raftcore/explore/search/StallSearch.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "tests/Sizes.h"
#include "tests/raftcore/explore/Searches.h"
#include "tests/raftcore/explore/TermModel.h"

#include "tests/Places.h"
#include "tests/support/core/Lessons.h"
#include <gtest/gtest.h>

namespace raft::exercises {

namespace {

using namespace explore::searches;

/// 1,008 at full size, a third of them at each level.
void forEachExercise(Kind kind, const std::function<void(const Exercise&)>& check) {
    for (std::size_t level = 1; level <= 3; ++level) {
        for (std::uint64_t seed = 0; seed < tests::runsHere(28) * kPatterns; ++seed) {
            const Exercise exercise = exerciseOf({kind, level, seed});
            SCOPED_TRACE("replay with the name " + exercise.id.name());
            check(exercise);
        }
    }
}

LogTable logsIn(const Exercise& exercise) {
    LogTable logs;
    for (const Row& row : exercise.rows)
        logs.push_back(row.terms);
    return logs;
}

/// Saves what "Show me" plays, opens it again, and goes to its last caption.
Cluster endOfProof(const Exercise& exercise, const Answer& given = {}) {
    Scenario proof = proofOf(exercise, given, explore::inEnglish).value();
    // In this version, a start that Raft cannot reach is refused.
    proof.minorVersion = kJudgedSince;
    const Scenario read = readScenario(writeScenario(proof)).value();
    Timeline timeline(read.cluster);
    EXPECT_EQ(run(read, timeline).status, RunStatus::good);
    timeline.seek(read.bookmarks.back().event);
    EXPECT_TRUE(timeline.history().safety().holds());
    return timeline.present();
}

bool isFirstChoice(const Exercise& exercise) { return exercise.answer.contains({Pick::Of::choice, 0}); }

TEST(Exercises, PossibleLogsAreReplayedAndTheOthersBreakARule) {
    forEachExercise(Kind::logs, [](const Exercise& exercise) {
        EXPECT_EQ(explore::tableOf(endOfProof(exercise)) == logsIn(exercise), isFirstChoice(exercise));
        EXPECT_EQ(modelAllows(logsIn(exercise)), isFirstChoice(exercise));
    });
}

TEST(Exercises, WinnersWinInAClusterAndTheOthersLoseInAModel) {
    forEachExercise(Kind::winners, [](const Exercise& exercise) {
        ServerSet stopped;
        for (const StartingServer& server : exercise.start.servers) {
            if (server.stopped)
                stopped.insert(server.id);
        }
        for (const Row& row : exercise.rows) {
            Answer given = exercise.answer;
            const bool wins = given.erase({Pick::Of::server, row.server}) > 0;
            EXPECT_EQ(modelWins(logsIn(exercise), row.server - 1, stopped), wins);
            EXPECT_TRUE(!wins || endOfProof(exercise, given).leader() == row.server);
        }
    });
}

TEST(Exercises, UnsafeEntriesGetLostAndSafeOnesInNoFuture) {
    forEachExercise(Kind::entries, [](const Exercise& exercise) {
        const auto leaders = modelLeaders(logsIn(exercise), 100);
        Answer all;
        for (const Row& row : exercise.rows)
            all.merge(answerWith({}, row.terms));
        for (const Pick& entry : all) {
            const bool isSafe = exercise.answer.contains(entry);
            EXPECT_FALSE(isSafe && someLeader(leaders, false, entry.number, entry.term));
            const LogTable end = explore::tableOf(endOfProof(exercise, {entry})).value();
            EXPECT_EQ(someLeader({end.begin(), end.end()}, true, entry.number, entry.term), isSafe);
        }
    });
}

TEST(Exercises, RepliesAreThoseOfFigure2AndOfACluster) {
    forEachExercise(Kind::reply, [](const Exercise& exercise) {
        const StartingServer& own = exercise.start.servers[1];
        TermLog log = exercise.rows[0].terms;
        bool agrees = exercise.message->term >= own.currentTerm;
        if (const auto* vote = std::get_if<RequestVote>(&exercise.message->body)) {
            agrees = agrees && (exercise.message->term > own.currentTerm || own.votedFor == 0) &&
                     modelWins({TermLog(vote->lastLogIndex, vote->lastLogTerm), log}, 0);
            EXPECT_EQ(endOfProof(exercise).server(2).persistent.votedFor == 1, agrees);
        } else {
            const auto& append = std::get<AppendEntries>(exercise.message->body);
            agrees = agrees && append.prevLogIndex <= log.size() && log[append.prevLogIndex - 1] == append.prevLogTerm;
            if (agrees && exercise.rows.size() > 1)
                modelStores(log, append.prevLogIndex, exercise.rows[1].terms);
        }
        EXPECT_EQ(exercise.answer, answerWith(agrees ? 0 : 1, log));
        EXPECT_EQ(explore::tableOf(endOfProof(exercise))->at(1), log);
    });
}

TEST(Exercises, VerdictsOnRulesAreThoseOfTheSearches) {
    std::set<std::string> seen;
    forEachExercise(Kind::rule, [&seen](const Exercise& exercise) {
        if (!seen.insert(exercise.scenario).second)
            return;
        const Scenario shown = readScenario(textOfFile(std::string(tests::resourcesFolder()) + "/scenarios/" +
                                                       exercise.scenario + ".raft"))
                                   .value();
        EXPECT_EQ(shown.cluster.defects, exercise.start.defects);
        Timeline timeline(shown.cluster);
        run(shown, timeline);
        EXPECT_EQ(!timeline.history().safety().holds(), isFirstChoice(exercise));
        if (isFirstChoice(exercise))
            return;
        const Cluster cluster(exercise.start);
        const explore::Limits limits = tests::isFullSize() ? explore::usualLimits(cluster, explore::goal::Broken{})
                                                           : allowing("elections=2,commands=1");
        EXPECT_EQ(findingOf(cluster, explore::goal::Broken{}, limits).ending, explore::Ending::exhausted);
        auto stall = explore::StallSearch::begin(cluster);
        stall->finish();
        EXPECT_EQ(exercise.answer, answerWith(stall->finding().witness ? 1 : 2));
    });
    EXPECT_GE(seen.size(), tests::isFullSize() ? 31U : 20U);
}

/// The constant answers and the rules of thumb that get this exercise right.
std::set<std::string> luckyGuesses(const Exercise& exercise) {
    std::set<std::string> lucky{wordsOf(exercise.answer, exercise).english()};
    if (!exercise.choices.empty())
        lucky.insert(number(exercise.answer.begin()->number));
    const LogTable logs = logsIn(exercise);
    std::map<std::string, Answer> guesses;
    std::map<Pick, std::size_t> copies;
    for (const Row& row : exercise.rows) {
        const Pick server{Pick::Of::server, row.server};
        if (row.terms.size() == exercise.lastIndex() && exercise.answer.contains(server))
            lucky.insert("a longest log wins");
        if (row.terms.back() == explore::highestTermOf({logs}))
            guesses["the highest term wins"].insert(server);
        for (const Pick& entry : answerWith({}, row.terms)) {
            if (++copies[entry] > logs.size() / 2)
                guesses["on a majority is safe"].insert(entry);
            if (copies[entry] == logs.size())
                guesses["on all is safe"].insert(entry);
        }
    }
    for (const auto& [name, guess] : guesses) {
        if (guess == exercise.answer)
            lucky.insert(name);
    }
    if (exercise.message) {
        const auto* vote = std::get_if<RequestVote>(&exercise.message->body);
        const bool isShorter = vote ? vote->lastLogIndex < logs[0].size()
                                    : logs[0].size() < std::get<AppendEntries>(exercise.message->body).prevLogIndex;
        if (isShorter != isFirstChoice(exercise))
            lucky.insert("a refusal means a shorter log");
    }
    return lucky;
}

TEST(Exercises, NoConstantOrRuleOfThumbGetsMoreThan60Percent) {
    for (std::size_t i = 0; i < 3 * kKindNames.size(); ++i) {
        const WorksheetOrder order{static_cast<Kind>(i / 3), i % 3 + 1, tests::runsHere(1'000)};
        const Worksheet sheet = worksheetOf(order);
        std::map<std::string, std::size_t> scores;
        for (const Exercise& exercise : sheet.front()) {
            for (const std::string& guess : luckyGuesses(exercise))
                ++scores[guess];
        }
        for (const auto& [guess, score] : scores)
            EXPECT_LE(score, order.count * 6 / 10) << kKindNames[i / 3] << order.level << ": " << guess;
    }
}

TEST(Exercises, NamesKeepTheirExercises) {
    Hasher all;
    for (std::size_t i = 0; i < 3 * kKindNames.size() * kPatterns; ++i) {
        const Exercise exercise = exerciseOf({static_cast<Kind>(i % 5), i % 3 + 1, i});
        all.add(logsIn(exercise)).add(exercise.scenario).add(exercise.message ? exercise.message->hash() : 0);
        EXPECT_EQ(exerciseNamed("https://example.org/raftarium.html#exercise=" + exercise.id.name() + "&a=b"),
                  exercise.id);
    }
    EXPECT_EQ(hexadecimal(all.value()), "bdb3acc693e6838f") << "links and printed keys name these exercises";
    for (const char* bad : {"", "logs", "logs-0-1", "logs-4-1", "log-1-1", "logs-1-", "logs-1-99999999999999999999"})
        EXPECT_FALSE(exerciseNamed(bad)) << bad;
}

TEST(Exercises, VariantsHaveTheSamePatternsAndOtherLogs) {
    std::set<std::multiset<std::pair<Kind, std::size_t>>> patterns;
    std::set<LogTable> tables;
    for (const auto& variant : worksheetOf({.variants = 4})) {
        std::multiset<std::pair<Kind, std::size_t>> own;
        for (const Exercise& exercise : variant) {
            own.emplace(exercise.id.kind, exercise.id.pattern());
            EXPECT_TRUE(exercise.id.kind >= Kind::reply || tables.insert(logsIn(exercise)).second);
        }
        patterns.insert(own);
    }
    EXPECT_EQ(patterns.size(), 1U);
}

TEST(Exercises, WhatWasAnsweredWronglyComesBack) {
    const ExerciseId first{Kind::winners, 2, 5};
    for (const bool isRight : {false, true}) {
        Practice practice(first, true);
        for (const Pick& pick : isRight ? practice.exercise().answer : Answer())
            practice.toggle(pick);
        practice.check();
        practice.next();
        EXPECT_EQ(practice.exercise().id.kind, Kind::entries);
        practice.next();
        const ExerciseId third = practice.exercise().id;
        EXPECT_EQ(third.kind == first.kind && third.pattern() == first.pattern() && third != first, !isRight);
    }
}

} // namespace

} // namespace raft::exercises
