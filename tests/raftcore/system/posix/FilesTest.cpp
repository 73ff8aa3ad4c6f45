// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Files.h"
#include "tests/raftcore/system/Fixtures.h"
#ifdef __linux__
#include "tests/support/core/SmallDisk.h"
#endif

#include <array>
#include <csignal>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

namespace {

using namespace raft;
using Saving = tests::InFolder;

/// Runs a function in a child process and returns its result.
template <typename Do>
std::string toldByChild(const Do& doIt) {
    std::array<int, 2> ends{};
    EXPECT_EQ(::pipe(ends.data()), 0);
    const pid_t child = ::fork();
    if (child == 0) {
        const std::string told = doIt();
        ::_exit(::write(ends[1], told.data(), told.size()) < 0 ? 1 : 0);
    }
    ::close(ends[1]);
    std::string told(4096, '\0');
    const ssize_t size = ::read(ends[0], told.data(), told.size());
    ::close(ends[0]);
    ::waitpid(child, nullptr, 0);
    return told.substr(0, static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
}

/// Saves in a child process after `prepare`, and returns its error's message; "saved" when there was none.
template <typename Prepare>
std::string savedByChild(const std::string& path, const std::string& content, const Prepare& prepare) {
    return toldByChild([&] {
        prepare();
        const auto saved = saveFile(path, content);
        return saved ? std::string("saved") : saved.error().message();
    });
}

TEST_F(Saving, AnOldFileIsReplacedAndItsPermissionsStay) {
    ASSERT_TRUE(saveFile(file("run.raft"), "old").has_value());
    ASSERT_EQ(::chmod(file("run.raft").c_str(), 0640), 0);

    ASSERT_TRUE(saveFile(file("run.raft"), "new").has_value());

    struct stat status {};
    ASSERT_EQ(::stat(file("run.raft").c_str(), &status), 0);
    EXPECT_EQ(status.st_mode & 0777U, 0640U);
    EXPECT_EQ(loadFile(file("run.raft")), "new");
    EXPECT_EQ(filesInFolder(), 1U);
}

TEST_F(Saving, ALinkIsFollowedAndStays) {
    ASSERT_TRUE(saveFile(file("run.raft"), "old").has_value());
    std::filesystem::create_symlink("run.raft", file("link.raft"));

    ASSERT_TRUE(saveFile(file("link.raft"), "new").has_value());

    EXPECT_TRUE(std::filesystem::is_symlink(file("link.raft")));
    EXPECT_EQ(loadFile(file("run.raft")), "new");
}

TEST_F(Saving, AFolderThatCannotBeWrittenToKeepsTheOldFile) {
    ASSERT_TRUE(saveFile(file("run.raft"), "old").has_value());
    ASSERT_EQ(::chmod(folder_.c_str(), 0555), 0);

    // Root can write anywhere, so the child switches to the user `nobody`.
    const std::string told = savedByChild(file("run.raft"), "new", [] {
        if (::geteuid() == 0 && ::seteuid(65534) != 0)
            ::_exit(1);
    });

    EXPECT_EQ(told, file("run.raft") + ": permission denied");
    EXPECT_EQ(loadFile(file("run.raft")), "old");
    EXPECT_EQ(filesInFolder(), 1U);
}

TEST_F(Saving, AWriteProtectedFileIsNotReplaced) {
    ASSERT_TRUE(saveFile(file("run.raft"), "old").has_value());
    const auto asSomebodyElse = [] {
        if (::geteuid() == 0 && ::seteuid(65534) != 0)
            ::_exit(1);
    };

    // The folder is writable, so only the file's own permissions prevent saving.
    ASSERT_EQ(::chmod(folder_.c_str(), 0777), 0);
    ASSERT_EQ(::chmod(file("run.raft").c_str(), 0444), 0);
    for (const bool isOwner : {true, false})
        EXPECT_EQ(savedByChild(file("run.raft"), "new", [&] { return isOwner ? void() : asSomebodyElse(); }),
                  file("run.raft") + ": permission denied");

    EXPECT_EQ(loadFile(file("run.raft")), "old");
    EXPECT_EQ(filesInFolder(), 1U);
}

TEST_F(Saving, WhenThereIsNoRoomForTheNewFileTheOldOneStays) {
    ASSERT_TRUE(saveFile(file("run.raft"), "old").has_value());

    for (const rlim_t room : {rlim_t{0}, rlim_t{1}, rlim_t{4096}, rlim_t{99'999}}) {
        const std::string told = savedByChild(file("run.raft"), std::string(100'000, 'n'), [room] {
            ::signal(SIGXFSZ, SIG_IGN);
            const rlimit limit{room, room};
            ::setrlimit(RLIMIT_FSIZE, &limit);
        });

        EXPECT_EQ(told, file("run.raft") + ": File too large") << room;
        EXPECT_EQ(loadFile(file("run.raft")), "old") << room;
        EXPECT_EQ(filesInFolder(), 1U) << room;
    }
}

#ifdef __linux__
/// A disk that is really full, not simulated.
TEST_F(Saving, OnAFullDiskTheOldFileStaysAndTheUserIsNotified) {
    const std::string path = file("run.raft");
    const std::string old(40'000, 'o');
    const std::string kept = "the old file is whole";

    const std::string told = toldByChild([&]() -> std::string {
        if (!tests::mountSmallDisk(folder_.string()))
            return "no disk may be mounted here";
        if (!saveFile(path, old))
            return "nothing can be saved there at all";
        const auto saved = saveFile(path, std::string(100'000, 'x'));
        const bool isWhole = loadFile(path) == old && filesInFolder() == 1;
        return (saved ? "saved" : saved.error().message()) + (isWhole ? "; " + kept : "");
    });

    if (told == "no disk may be mounted here")
        GTEST_SKIP() << told;
    EXPECT_EQ(told, path + ": the disk is full; " + kept);
}
#endif

TEST_F(Saving, OnlyRegularFilesAreReplaced) {
    ASSERT_EQ(::mkfifo(file("pipe").c_str(), 0600), 0);

    EXPECT_EQ(saveFile(file("pipe"), "new").error().message(), file("pipe") + ": this is not a file");
    EXPECT_TRUE(std::filesystem::is_fifo(file("pipe")));
    EXPECT_EQ(filesInFolder(), 1U);
}

TEST_F(Saving, OnlyRegularFilesAreRead) {
    ASSERT_EQ(::mkfifo(file("pipe").c_str(), 0600), 0);

    EXPECT_EQ(loadFile(file("pipe")).error().message(), file("pipe") + ": this is not a file");
    EXPECT_EQ(loadFile("/dev/zero").error().message(), "/dev/zero: this is not a file");
    EXPECT_EQ(loadFile(folder_.string()).error().message(), folder_.string() + ": this is a folder");
    EXPECT_EQ(loadFile(file("none")).error().message(), file("none") + ": there is no such file or folder");
}

} // namespace
