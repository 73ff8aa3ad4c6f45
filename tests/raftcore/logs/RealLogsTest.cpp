// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/loading/LogFiles.h"
#include "raftcore/trace/LogVerdict.h"
#include "tests/Places.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>

// Logs of other programs. Ours are in tests/data/logs, whose README says where each comes from. We may not copy other
// people's, so they are read from the folder that RAFTARIUM_TRACES names.

namespace raft {
namespace {

/// The expected findings for a log.
struct RealLog {
    /// A file, or a folder whose files are one log.
    const char* path;
    std::size_t servers;
    /// Who led which term, for each run.
    const char* leaders;
    std::size_t elections;
    /// −1 if no line says what is committed.
    int committed;
    /// "74:state.persistent": the line, and the rule or the property.
    const char* wrong = "";
};

void PrintTo(const RealLog& log, std::ostream* out) { *out << log.path; }

void expectFindings(const std::filesystem::path& folder, const RealLog& expected) {
    const std::filesystem::path path = folder / expected.path;
    ASSERT_TRUE(std::filesystem::exists(path)) << path.string() << " is missing";
    const auto files = loadLogs({path.string()});
    ASSERT_TRUE(files) << files.error().message();
    if (files->size() == 1) {
        EXPECT_TRUE(isTraceText(files->front().text));
    }
    const auto content = readLog(*files);
    ASSERT_TRUE(content) << content.error().front().message();
    std::size_t servers = 0;
    std::string leaders;
    std::size_t elections = 0;
    std::optional<Index> committed;
    std::string wrong;
    for (const LogRun& run : content->runs) {
        const LogVerdict verdict = judge(run);
        servers = std::max(servers, run.names.size());
        for (const auto& [server, term] : verdict.leaders)
            leaders += run.names[server - 1] + ":" + number(term) + " ";
        leaders += "| ";
        elections += verdict.elections;
        committed = std::max(committed, verdict.committed);
        for (const WrongStep& each : verdict.wrong)
            wrong += number(std::uint64_t{run.places[each.step].line}) + ":" +
                     (each.rule ? ruleText(*each.rule).id : propertyText(*each.property).id) + " ";
    }
    EXPECT_EQ(servers, expected.servers);
    EXPECT_EQ(leaders, expected.leaders);
    EXPECT_EQ(elections, expected.elections);
    EXPECT_EQ(committed ? static_cast<int>(*committed) : -1, expected.committed);
    EXPECT_EQ(wrong, expected.wrong);
}

class RealLogs : public testing::TestWithParam<RealLog> {};

TEST_P(RealLogs, ShowWhatTheirReadersFound) {
    expectFindings(std::filesystem::path(tests::dataFolder()) / "logs", GetParam());
}

INSTANTIATE_TEST_SUITE_P(MadeForTheseTests, RealLogs,
                         testing::Values(RealLog{"etcd-trace.ndjson", 3, "1:2 2:3 | ", 2, 7},
                                         RealLog{"hashicorp", 3, "server-1:2 server-2:5 server-3:8 | ", 8, -1},
                                         RealLog{"etcd-server", 3, "920a1ec68eb0753f:2 2975c168e0d79982:3 | ", 2, 9},
                                         RealLog{"etcd-shutdown", 3,
                                                 "b12c0c72d112e294:2 248ff1817228a82b:3 20841a002de00821:4 | ", 3, 7},
                                         RealLog{"nats", 3, "s1:1 s2:2 | ", 2, -1},
                                         RealLog{"maelstrom/messages.jsonl", 3, "n3:1 n1:2 | ", 2, 6},
                                         RealLog{"maelstrom/nodes", 3, "n3:1 n1:2 | ", 2, 6},
                                         RealLog{"chinese-gbk.log", 3, "1:1 2:2 | ", 2, -1}));

// One for each of the other people's logs below, in the same order.
INSTANTIATE_TEST_SUITE_P(
    WrittenForTheseTests, RealLogs,
    testing::Values(RealLog{"written/etcd-bootstrap.ndjson", 3, "9:2 | ", 1, 4},
                    RealLog{"written/ccf-lost-messages.ndjson", 3, "2:1 0:4 | ", 7, 3},
                    RealLog{"written/forgets-term-and-vote.log", 5, "4:12 1:12 | ", 2, 0,
                            "19:state.persistent 29:request-vote.receiver.2 30:election-safety 34:restart-from-disk "},
                    RealLog{"written/keeps-a-conflicting-entry.log", 3, "0:2 2:3 | ", 1, 4,
                            "28:append-entries.receiver.3 28:log-matching 30:state-machine-safety "},
                    RealLog{"written/snapshot-race.log", 3, "1:1 | ", 1, 23},
                    RealLog{"written/course-stale-leader.txt", 3, "2:1 1:3 | ", 5, 4},
                    RealLog{"written/course-three-tests.txt", 5, "2:1 | 0:1 1:2 | 4:1 3:3 | ", 6, -1},
                    RealLog{"written/course-utf16.txt", 3, "1:2 | ", 2, 5},
                    RealLog{"written/counts-old-votes.log", 5, "1:1 4:2 0:4 | ", 4, 0, "52:election-safety "},
                    RealLog{"written/passes-with-a-double-vote.log", 3, "0:1 | 1:1 0:3 2:3 1:4 | ", 7, -1,
                            "28:request-vote.receiver.2 29:election-safety "},
                    RealLog{"written/columns.log", 3, "2:1 0:3 1:4 | ", 4, -1},
                    RealLog{"written/no-clock", 3, "8:2 6:3 | ", 3, 5}, RealLog{"written/shiviz.log", 3, "| ", 0, -1},
                    RealLog{"written/tlc-toolbox.txt", 3, "c:2 b:3 | ", 3, 0},
                    RealLog{"written/jepsen-stale-read.log", 0, "| ", 0, -1, "20:linearizability "},
                    RealLog{"written/lost-append.edn", 0, "| ", 0, -1, "20:linearizability "}));

INSTANTIATE_TEST_SUITE_P(
    EasyToMisread, RealLogs,
    testing::Values(
        RealLog{"misread/two-leaders-heard-by-followers.log", 3, "1:1 2:2 0:2 | ", 2, -1, "20:election-safety "},
        RealLog{"misread/leader-ignores-higher-term.log", 3, "1:1 | ", 4, -1, "6:all-servers.2 "},
        RealLog{"misread/cut-off-follower.log", 3, "2:1 | ", 9, 8},
        RealLog{"misread/whole-logs-as-go-prints-them.log", 3, "1:1 | ", 1, -1, "8:log-matching "},
        RealLog{"misread/second-vote-in-braces.log", 3, "| ", 0, -1, "3:request-vote.receiver.2 "},
        RealLog{"misread/joining-server-crowned.log", 1, "71ac:1 | ", 1, -1},
        RealLog{"misread/source-file-as-server.log", 1, "source-file-as-server:5 | ", 0, -1},
        RealLog{"misread/etcd-vote-for-older-log.log", 2, "aaaa1111aaaa1111:4 | ", 1, -1, "6:election-restriction "},
        RealLog{"misread/folder-per-server", 3, "1:1 | ", 1, -1},
        RealLog{"misread/indented-list.json", 3, "1:1 3:1 | ", 2, 0,
                "34:request-vote.receiver.2 42:election-safety "}));

class RealLogsOfOthers : public testing::TestWithParam<RealLog> {};

TEST_P(RealLogsOfOthers, ShowWhatTheirReadersFound) {
    const char* folder = std::getenv("RAFTARIUM_TRACES");
    if (!folder || *folder == '\0')
        GTEST_SKIP() << "RAFTARIUM_TRACES names no collection of other people's logs";
    expectFindings(folder, GetParam());
}

INSTANTIATE_TEST_SUITE_P(
    OutsideTheRepository, RealLogsOfOthers,
    testing::Values(
        RealLog{"etcd-tla/first-election.ndjson", 5, "2:2 | ", 1, 6},
        RealLog{"ccf/bad-network.ndjson", 3, "0:1 1:7 | ", 8, 2},
        RealLog{"lab-pretty/two-leaders-in-a-term.log", 5, "0:24 3:24 | ", 3, 0,
                "74:state.persistent 97:request-vote.receiver.2 98:request-vote.receiver.2 101:election-safety "
                "125:restart-from-disk 147:restart-from-disk "},
        RealLog{"lab-pretty/state-in-every-line.log", 5, "3:1 4:4 | ", 6, 3,
                "356:append-entries.receiver.3 356:log-matching "
                "357:append-entries.receiver.3 396:state-machine-safety "},
        RealLog{"lab-pretty/wrong-snapshot.log", 3, "2:1 | ", 1, 46},
        RealLog{"raft-course/leaders-fail.txt", 3, "1:2 0:3 | ", 13, 3},
        RealLog{"raft-course/three-tests.txt", 7, "1:2 | 2:2 1:3 0:14 | 3:2 4:4 3:7 0:17 6:18 5:20 6:23 | ", 83, -1},
        RealLog{"raft-course/windows-utf16.txt", 3, "0:3 | ", 4, 8},
        RealLog{"lab-other/role-and-term-in-every-line.log", 7, "2:1 4:2 3:3 6:5 4:6 3:10 | ", 20, 0,
                "284:election-safety "},
        RealLog{"lab-other/passed-with-two-leaders.log", 3, "2:1 | 2:1 1:2 2:6 2:7 0:7 2:8 | ", 9, -1,
                "89:request-vote.receiver.2 98:election-safety "},
        RealLog{"lab-other/a-column-a-server.log", 3, "1:1 0:2 1:7 | ", 10, -1},
        RealLog{"course-dump", 4, "0:3 2:4 1:5 | ", 5, 7}, RealLog{"shiviz/hashicorp-raft.log", 3, "| ", 0, -1},
        RealLog{"tlc/two-elections.txt", 3, "r2:2 r2:3 | ", 6, 0},
        RealLog{"history/etcd-register.log", 0, "| ", 0, -1, "70:linearizability "},
        RealLog{"history/lab-kv.edn", 0, "| ", 0, -1, "60:linearizability "}));

TEST(Logs, OfSeveralClustersShowTheRequestedOne) {
    const auto files = loadLogs({tests::sourceFolder() + std::string("/tests/data/logs/nats")});
    ASSERT_TRUE(files);
    const auto content = readLog(*files, {.group = "S-R3F-SxrnH7xY"});
    ASSERT_TRUE(content);
    EXPECT_EQ(content->groups, (std::vector<std::string>{"_meta_", "S-R3F-SxrnH7xY"}));
    const LogRun& run = content->runs.front();
    const LogVerdict verdict = judge(run);
    ASSERT_EQ(verdict.leaders.size(), 1U);
    EXPECT_EQ(run.names[verdict.leaders.front().first - 1], "s3");

    const auto unknown = readLog(*files, {.group = "orders"});
    ASSERT_FALSE(unknown);
    EXPECT_EQ(unknown.error().front().message(), "there is no group orders; allowed: _meta_, S-R3F-SxrnH7xY");
    const auto nameless = readLog({{"out.log", R"({"server": 1, "currentTerm": 1})"}}, {.group = "orders"});
    ASSERT_FALSE(nameless);
    EXPECT_EQ(nameless.error().front().message(), "there is no group orders; the log names none");
}

} // namespace
} // namespace raft
