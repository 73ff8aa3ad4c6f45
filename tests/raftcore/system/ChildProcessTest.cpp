// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Files.h"
#include "raftcore/system/FolderLock.h"
#include "tests/raftcore/system/Fixtures.h"

#include <thread>

namespace {

using namespace raft;
using tests::childProgram;
using tests::nextLine;

class Processes : public tests::InFolder {
protected:
    [[nodiscard]] bool getsUnlocked() const {
        for (int i = 0; i < 6'000 && isFolderLocked(folder_.string()); ++i)
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
        return FolderLock(folder_.string()).isHeld();
    }
};

TEST_F(Processes, GetTheirArgumentsFolderAndVariables) {
    const std::vector<std::string> words{"two words", "",     R"(say "no")",   R"(C:\a b\)",
                                         R"(\\")",    "任期", "%PATH% & $HOME"};
    Launch launch{{childProgram(), "say"}, folder_.string(), {"WORD=set"}};
    launch.command.insert(launch.command.end(), words.begin(), words.end());
    ASSERT_TRUE(saveFile(file("word"), "no end of line"));
    ChildProcess child(launch);

    for (const std::string& word : words)
        EXPECT_EQ(nextLine(child), word);
    EXPECT_EQ(nextLine(child), "set");
    EXPECT_EQ(nextLine(child), "no end of line");
    EXPECT_EQ(nextLine(child), std::nullopt);
    EXPECT_EQ(child.end().english(), "Its process ended with exit status 7.");
    EXPECT_EQ(child.takeErrors(), "a complaint\n");
}

TEST_F(Processes, AreFoundFromTheirOwnFolder) {
    ChildProcess child({{"./child", "say", "here"}, std::filesystem::path(childProgram()).parent_path().string()});
    EXPECT_EQ(nextLine(child), "here");
}

TEST_F(Processes, ThatDoNotExistAreNamed) {
    ChildProcess child({{"no-such-raft"}});
    child.write("hello");
    EXPECT_FALSE(child.hasBegun());
    EXPECT_EQ(nextLine(child), std::nullopt);
    EXPECT_TRUE(child.end().english().starts_with("“no-such-raft” cannot be started: "));
}

TEST_F(Processes, TakeMoreThanAPipeHolds) {
    ChildProcess child({{childProgram(), "echo"}});
    for (char letter = 'a'; letter < 'f'; ++letter)
        child.write(std::string(200'000, letter));
    for (char letter = 'a'; letter < 'f'; ++letter)
        EXPECT_TRUE(nextLine(child) == std::string(200'000, letter)) << letter;
    EXPECT_EQ(child.readLine(ChildProcess::Clock::now()), std::nullopt);
    EXPECT_FALSE(child.hasEnded());
}

TEST_F(Processes, OutliveTheThreadThatStartedThem) {
    std::optional<ChildProcess> child;
    const auto talk = [&child] {
        child->write("hello");
        EXPECT_EQ(nextLine(*child), "hello");
    };
    std::thread([&] {
        child.emplace(Launch{{childProgram(), "echo"}});
        talk();
    }).join();
    talk();
}

TEST_F(Processes, EndWithTheirDescendants) {
    ChildProcess child({{childProgram(), "nest", folder_.string()}});
    ASSERT_EQ(nextLine(child), "locked");
    EXPECT_TRUE(isFolderLocked(folder_.string()));
    EXPECT_FALSE(FolderLock(folder_.string()).isHeld());

    child.end();

    EXPECT_TRUE(getsUnlocked());
    EXPECT_EQ(filesInFolder(), 0U);
}

TEST_F(Processes, EndWithAProgramThatCannotCleanUp) {
    ChildProcess child({{childProgram(), "orphan", folder_.string()}});
    ASSERT_EQ(nextLine(child), "locked");
    child.write("exit");
    EXPECT_TRUE(getsUnlocked());
}

} // namespace
