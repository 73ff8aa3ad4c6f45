// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/questions/PageQuestions.h"

#include "raftcore/explore/likelihood/OddsWords.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/system/Files.h"
#include "tests/Places.h"
#include "widgets/page/Requests.h"
#include "widgets/scene/picture/InterMeasure.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

// The questions of the page, without a browser: one instance shows the run, another searches, and only JSON passes.

namespace scene {

class PageQuestionsTest : public testing::Test {
protected:
    using Json = nlohmann::ordered_json;

    struct Instance {
        InterMeasure measure;
        PageQuestions questions;
        Requests requests{measure, &questions};

        Json ask(const Json& request) { return Json::parse(requests.answer(request.dump())); }
        Json question(const char* verb, Json request = Json::object()) {
            request["do"] = "question";
            request["verb"] = verb;
            return ask(request);
        }
    };

    static std::string shipped(const std::string& name) {
        return *raft::loadFile(std::string(tests::resourcesFolder()) + "/" + name);
    }
    void open(const std::string& run) {
        const Json answer = shown.ask({{"do", "open"}, {"run", run}, {"settings", {{"all", true}, {"own", true}}}});
        ASSERT_FALSE(answer.contains("error")) << answer;
    }
    /// S1 leads, and holds an entry that no other server has.
    void openWithLoneEntry() {
        open(R"({"format": "raftarium", "version": "1.0", "cluster": {"servers": 3, "seed": 1}, "actions": [
            {"do": "timeout", "server": 1}, {"at": 100, "do": "partition", "groups": [[1], [2, 3]]},
            {"do": "submit", "server": 1, "command": "set x 3"}]})");
        shown.ask({{"do", "end"}});
    }
    [[nodiscard]] Page& page() const { return *shown.requests.page(); }
    [[nodiscard]] const raft::Cluster& cluster() const { return page().timeline().present(); }
    [[nodiscard]] const raft::Log& logOf(raft::ServerId id) const { return cluster().server(id).persistent.log; }
    [[nodiscard]] Json about(const Id& id) const { return shown.questions.about(page(), id, Words()); }
    [[nodiscard]] Json aboutLoneEntry() const { return about(entryId(1, logOf(1).lastIndex())); }

    /// The last report of a search.
    Json search(const Json& job) {
        const Json begun = worker.question("begin", job);
        EXPECT_FALSE(begun.contains("error")) << begun;
        while (!worker.question("advance", {{"effort", 1'000}}).value("isDone", true)) {
        }
        return worker.question("report");
    }
    Json answerTo(const Json& question) { return search(shown.question("pose", question).at("job")); }
    Json show(const Json& report, std::size_t claim) {
        const std::size_t witness = report.at("claims").at(claim).at("proof");
        return shown.question("show", {{"proof", report.at("proofs").at(witness)}, {"name", "proof"}});
    }
    void watch() const {
        for (int frames = 0; frames < 10'000 && page().isPlaying(); ++frames)
            page().tick(0.1);
        ASSERT_FALSE(page().isPlaying());
    }

    Instance shown;
    Instance worker;
};

TEST_F(PageQuestionsTest, ServersEntriesAndTheStageHaveTheirQuestions) {
    openWithLoneEntry();
    EXPECT_EQ(shown.ask({{"do", "select"}, {"server", 2}})["questions"][0]["label"],
              "Who could win the next election?");
    EXPECT_EQ(aboutLoneEntry()[0]["label"], "Can this entry still be lost?");
    EXPECT_EQ(aboutLoneEntry()[1]["label"], "Will this entry be committed?");
    const Json ofStage = shown.ask({{"do", "cluster"}})["questions"];
    EXPECT_EQ(ofStage.front()["topic"], "election");
    EXPECT_EQ(ofStage.back()["label"], "Could these logs occur?");
    EXPECT_TRUE(about(entryId(2, 99)).empty());
    EXPECT_TRUE(about(linkId(1, 2)).empty());
}

TEST_F(PageQuestionsTest, HowLikelyCountsTheSameFuturesAsTheWindow) {
    openWithLoneEntry();
    const Json question = aboutLoneEntry()[2];
    ASSERT_EQ(question["label"], "How likely is it to survive?");
    const raft::explore::HeldEntry entry{1, logOf(1).lastIndex()};
    auto futures = raft::explore::Futures::begin(cluster(), {.incident = raft::explore::Incident::repair}, entry);
    futures->finish();
    const raft::explore::Odds odds = futures->odds();

    const Json posed = shown.question("pose", question);
    ASSERT_EQ(posed["choices"][0]["options"][2], "If all is repaired now");
    Json job = posed["job"];
    job[posed["choices"][0]["field"].get<std::string>()] = 2;
    const Json claim = search(job)["claims"][0];

    EXPECT_GT(odds.committed, 0U) << "the repair saves the entry";
    EXPECT_EQ(claim["brief"], "Entry 1 of term 1: set x 3");
    EXPECT_EQ(claim["detail"], raft::explore::survivalOf(odds, cluster(), entry).sentence.english());
    EXPECT_EQ(claim["shares"][0]["count"], odds.committed);
    EXPECT_EQ(claim["shares"][1]["count"], odds.lost);
    EXPECT_EQ(claim["whole"], raft::explore::kFutures);
}

TEST_F(PageQuestionsTest, HowLikelyRefusesAChoiceThatItDidNotOffer) {
    openWithLoneEntry();
    const Json posed = shown.question("pose", aboutLoneEntry()[2]);
    ASSERT_EQ(posed["choices"].size(), 2U);

    for (const Json& choice : posed["choices"]) {
        Json job = posed["job"];
        job[choice["field"].get<std::string>()] = choice["options"].size() - 1;
        EXPECT_FALSE(worker.question("begin", job).contains("error"));
        job[choice["field"].get<std::string>()] = choice["options"].size();
        EXPECT_TRUE(worker.question("begin", job).contains("error"));
    }
}

TEST_F(PageQuestionsTest, ALessonTakesNoQuestions) {
    auto lesson = raft::readLessons(shipped("lessons/02-roles-and-terms.md"))->front();
    for (raft::LessonPart& part : lesson.parts)
        part.run = shipped("scenarios/" + part.scenario + ".raft");
    open(raft::writeLesson(lesson));

    EXPECT_TRUE(about(serverId(1)).empty());
    EXPECT_TRUE(about(Id()).empty());
    EXPECT_TRUE(shown.question("pose", {{"topic", "election"}}).contains("error"));
}

TEST_F(PageQuestionsTest, ShowMeLetsEachPossibleWinnerWin) {
    openWithLoneEntry();
    const Json report = answerTo(about(serverId(1))[0]);
    const raft::Moment asked = page().timeline().moment();
    const raft::Term term = cluster().server(1).persistent.currentTerm;

    for (raft::ServerId id = 1; id <= 3; ++id) {
        ASSERT_FALSE(show(report, id).contains("error")) << report;
        EXPECT_EQ(page().timeline().moment().events, asked.events);
        EXPECT_NE(page().timeline().branch(), asked.branch);
        watch();
        EXPECT_EQ(cluster().server(id).role, raft::Role::leader);
        EXPECT_GT(cluster().server(id).persistent.currentTerm, term);
        EXPECT_FALSE(page().timeline().tree().captions().empty());

        ASSERT_TRUE(page().undo());
        EXPECT_EQ(page().timeline().moment(), asked);
    }
}

TEST_F(PageQuestionsTest, ShowMeLosesTheEntryOrCommitsIt) {
    openWithLoneEntry();
    const raft::Index index = logOf(1).lastIndex();
    const raft::Term term = logOf(1).termAt(index);
    const Json loss = answerTo(aboutLoneEntry()[0]);
    const Json commitment = answerTo(aboutLoneEntry()[1]);

    ASSERT_FALSE(show(loss, 0).contains("error"));
    watch();
    EXPECT_FALSE(logOf(1).has(index) && logOf(1).termAt(index) == term);

    page().undo();
    ASSERT_FALSE(show(commitment, 0).contains("error"));
    watch();
    ASSERT_TRUE(cluster().committed().has(index));
    EXPECT_EQ(cluster().committed().termAt(index), term);
}

TEST_F(PageQuestionsTest, AProofForAnotherMomentIsRefused) {
    openWithLoneEntry();
    const Json report = answerTo(aboutLoneEntry()[0]);
    page().step(1);

    EXPECT_TRUE(show(report, 0).contains("error"));
    EXPECT_EQ(page().timeline().tree().branches().size(), 1U);
}

TEST_F(PageQuestionsTest, AProofThatFailsHalfwayLeavesNoBranch) {
    openWithLoneEntry();
    Json report = answerTo(aboutLoneEntry()[0]);
    const raft::Moment asked = page().timeline().moment();
    report["proofs"][0]["actions"].back()["event"] = 0;

    EXPECT_TRUE(show(report, 0).contains("error"));
    EXPECT_EQ(page().timeline().tree().branches().size(), 1U);
    EXPECT_EQ(page().timeline().moment(), asked);
}

TEST_F(PageQuestionsTest, TheWorkerReachesMomentsBetweenEventsAndOnBranches) {
    for (const char* name : {"stormy-minute", "joint-consensus", "log-compaction", "figure-8", "production"}) {
        open(shipped(std::string("scenarios/") + name + ".raft"));
        for (raft::ServerId round = 1; round <= 3; ++round) {
            page().seek(page().timeline().moment().events + 70 * round);
            page().play();
            page().tick(0.02);
            page().pause();
            const Json posed = shown.question("pose", {{"topic", "election"}});
            EXPECT_EQ(worker.question("begin", posed.at("job")).value("error", ""), "") << name << ", round " << round;
            page().step(-9);
            shown.ask({{"do", "act"}, {"action", {{"do", "stop"}, {"server", round}}}});
        }
    }
}

TEST_F(PageQuestionsTest, TheWorkerRefusesARunThatEndsElsewhere) {
    openWithLoneEntry();
    Json job = shown.question("pose", {{"topic", "election"}}).at("job");
    job["event"] = job["event"].get<int>() + 1;

    EXPECT_EQ(worker.question("begin", job)["error"], "the search could not repeat the run up to this moment");
    EXPECT_TRUE(worker.question("report").contains("error"));
}

TEST_F(PageQuestionsTest, AStoppedSearchNeverSaysThatItIsSearching) {
    openWithLoneEntry();
    worker.question("begin", shown.question("pose", {{"topic", "election"}}).at("job"));
    const Json report = worker.question("report");

    EXPECT_EQ(report["claims"][0]["certainty"], "searching");
    for (const Json& claim : report["stopped"])
        EXPECT_EQ(claim["certainty"], "unknown");
}

TEST_F(PageQuestionsTest, QuestionsAboutNothingAreRefused) {
    openWithLoneEntry();
    for (const char* wrong :
         {R"({"topic": "weather"})", R"({"topic": "election", "server": 9})", R"({"topic": "loss"})",
          R"({"topic": "loss", "server": 1, "index": 99})", R"({"topic": 3, "server": -1})"})
        EXPECT_TRUE(shown.question("pose", Json::parse(wrong)).contains("error")) << wrong;
    EXPECT_TRUE(shown.question("show").contains("error"));
    EXPECT_TRUE(worker.question("pose", {{"topic", "election"}}).contains("error"));
}

TEST_F(PageQuestionsTest, TheRunForFigure7EndsWithItsLogs) {
    openWithLoneEntry();
    const Json table = shown.question("table", {{"from", "figure7"}});
    const Json report = search(table.at("job"));

    open(report.at("proofs").at(0).at("run"));
    EXPECT_EQ(logOf(1).lastIndex(), 0U);
    shown.question("tell");
    watch();
    EXPECT_EQ(raft::explore::tableOf(cluster()), raft::explore::figure7());

    open(report.at("claims").at(0).at("start"));
    EXPECT_EQ(raft::explore::tableOf(cluster()), raft::explore::figure7());
}

TEST_F(PageQuestionsTest, ImpossibleLogsNameTheirRuleAndStartNoCluster) {
    openWithLoneEntry();
    const Json table = shown.question("table", {{"text", "1 1 3\n1 2 3\n1"}});
    const Json claim = search(table.at("job"))["claims"][0];

    EXPECT_EQ(claim["certainty"], "no");
    EXPECT_EQ(claim["rule"]["title"], "Log Matching");
    EXPECT_FALSE(claim["cells"].empty());
    EXPECT_FALSE(claim.contains("start"));
    EXPECT_TRUE(shown.question("table", {{"text", "1 x"}}).contains("error"));
}

} // namespace scene
