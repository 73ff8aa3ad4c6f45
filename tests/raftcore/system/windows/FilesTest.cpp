// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Files.h"
#include "raftcore/loading/LogFiles.h"
#include "tests/raftcore/system/Fixtures.h"

#include <fstream>

namespace {

using namespace raft;
using Saving = tests::InFolder;

TEST_F(Saving, AReadOnlyFileIsNotReplaced) {
    ASSERT_TRUE(saveFile(file("run.raft"), "old"));
    std::filesystem::permissions(asPath(file("run.raft")), std::filesystem::perms::owner_read);

    EXPECT_EQ(saveFile(file("run.raft"), "new").error().message(), file("run.raft") + ": permission denied");
    EXPECT_EQ(loadFile(file("run.raft")), "old");
    std::filesystem::permissions(asPath(file("run.raft")), std::filesystem::perms::owner_all);
}

TEST_F(Saving, AFileThatIsOpenElsewhereIsReadButNotReplaced) {
    std::ofstream other(asPath(file("run.raft")));
    other << "old" << std::flush;

    EXPECT_EQ(saveFile(file("run.raft"), "new").error().message(), file("run.raft") + ": another program has it open");
    EXPECT_EQ(loadFile(file("run.raft")), "old");
    EXPECT_EQ(filesInFolder(), 1U);
}

TEST_F(Saving, DevicesAndFoldersAreNotFiles) {
    EXPECT_EQ(saveFile("NUL", "new").error().message(), "NUL: this is not a file");
    EXPECT_EQ(loadFile("NUL").error().message(), "NUL: this is not a file");
    EXPECT_EQ(loadFile(folder_.string()).error().message(), folder_.string() + ": this is a folder");
}

TEST_F(Saving, BackslashesSeparateTheNamesOfLogs) {
    ASSERT_TRUE(saveFile(file("a.log"), "a") && saveFile(file("b.log"), "b"));
    const auto logs = loadLogs({file("a.log"), file("b.log")});

    ASSERT_TRUE(logs);
    EXPECT_EQ(distinctNames(*logs), (std::vector<std::string>{"a.log", "b.log"}));
    EXPECT_EQ(mappingPathFor(R"(C:\6.5840\log)"), R"(C:\6.5840\log.raftmap)");
}

} // namespace
