// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/PipedProcess.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <system_error>
#include <unistd.h>
#include <utility>

// Each process is a session leader, so that one signal reaches all its descendants.

// No header of macOS declares it.
extern char** environ;

namespace raft {

namespace {

#ifdef __APPLE__
/// There is no pipe2, so another thread can start a process before a pipe is marked. This flag keeps the pipe from it.
constexpr short kSpawnFlags = POSIX_SPAWN_SETSID | POSIX_SPAWN_CLOEXEC_DEFAULT;

bool openPipe(std::array<int, 2>& ends) {
    return pipe(ends.data()) == 0 && fcntl(ends[0], F_SETFD, FD_CLOEXEC) == 0 &&
           fcntl(ends[1], F_SETFD, FD_CLOEXEC) == 0;
}
#else
constexpr short kSpawnFlags = POSIX_SPAWN_SETSID;

bool openPipe(std::array<int, 2>& ends) { return pipe2(ends.data(), O_CLOEXEC) == 0; }
#endif

void closeIfOpen(int& descriptor) {
    if (descriptor >= 0)
        close(std::exchange(descriptor, -1));
}

std::vector<char*> pointersTo(const std::vector<std::string>& texts) {
    std::vector<char*> pointers;
    pointers.reserve(texts.size() + 1);
    for (const std::string& each : texts)
        pointers.push_back(const_cast<char*>(each.c_str()));
    pointers.push_back(nullptr);
    return pointers;
}

/// Given a relative path and a folder to change to, macOS starts the program and reports that it is missing.
std::string programOf(const Launch& launch) {
    const std::string& name = launch.command.front();
    std::error_code unknown;
    return launch.folder.empty() || name.find('/') == std::string::npos
               ? name
               : (std::filesystem::absolute(launch.folder, unknown) / name).string();
}

/// Starts a process with these as stdin, stdout and stderr. Returns 0 or an errno value.
int spawn(int& id, const Launch& launch, const std::array<int, 3>& standard) {
    std::vector<std::string> environment = launch.environment;
    for (char** each = environ; *each != nullptr; ++each) {
        const std::string_view name(*each, std::strcspn(*each, "=") + 1);
        const auto isSet = [name](const std::string& own) { return own.starts_with(name); };
        if (std::none_of(launch.environment.begin(), launch.environment.end(), isSet))
            environment.emplace_back(*each);
    }
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    for (std::size_t i = 0; i < standard.size(); ++i) {
        if (standard[i] >= 0)
            posix_spawn_file_actions_adddup2(&actions, standard[i], static_cast<int>(i));
        else
            posix_spawn_file_actions_addopen(&actions, static_cast<int>(i), "/dev/null", O_WRONLY, 0);
    }
    if (!launch.folder.empty())
        posix_spawn_file_actions_addchdir_np(&actions, launch.folder.c_str());
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    posix_spawnattr_setflags(&attributes, kSpawnFlags);
    const int problem = posix_spawnp(&id, programOf(launch).c_str(), &actions, &attributes,
                                     pointersTo(launch.command).data(), pointersTo(environment).data());
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&actions);
    return problem;
}

/// Notifies the keeper, a shell, of processes that started (+) or ended (-) and of folders that are ours (/). When its
/// input closes, which happens however we exit, it kills the remaining processes and removes the folders.
void notifyKeeper(char sign, const std::string& what) {
    static constexpr const char* kKeeper = R"(all=' '
while read -r sign id; do
    case $sign$all in
    +*) all="$all$id " ;;
    /*) set -- "$@" "$id" ;;
    -*" $id "*) all="${all%% $id *} ${all#* $id }" ;;
    esac
done
for id in $all; do kill -s KILL -- "-$id"; done
rm -rf -- "$@")";
    static const int keeper = [] {
        std::array<int, 2> ends{-1, -1};
        int ignored = 0;
        if (!openPipe(ends) || spawn(ignored, {{"/bin/sh", "-c", kKeeper}}, {ends[0], -1, -1}) != 0)
            return -1;
        // Keep the read end open too, so that writing never raises SIGPIPE, and never block on a keeper that is gone.
        fcntl(ends[1], F_SETFL, O_NONBLOCK);
        return ends[1];
    }();
    const std::string line = sign + (" " + what) + "\n";
    [[maybe_unused]] const auto written = write(keeper, line.data(), line.size());
}

/// Reads the available data; closes the descriptor at end of file.
void readFrom(int& descriptor, std::string& into) {
    std::array<char, 65'536> piece; // NOLINT(cppcoreguidelines-pro-type-member-init): read fills what is used
    const ssize_t length = descriptor < 0 ? 0 : read(descriptor, piece.data(), piece.size());
    if (length > 0)
        into.append(piece.data(), static_cast<std::size_t>(length));
    else if (length == 0 || (errno != EAGAIN && errno != EINTR))
        closeIfOpen(descriptor);
}

class PosixProcess final : public PipedProcess {
public:
    ~PosixProcess() override {
        for (int* each : {&input_, &inputEnd_, &output_, &errors_})
            closeIfOpen(*each);
    }

    /// Returns 0 or an errno value.
    int begin(const Launch& launch) {
        // Start the keeper before the first process.
        notifyKeeper('.', {});
        std::array<std::array<int, 2>, 3> pipes{{{-1, -1}, {-1, -1}, {-1, -1}}};
        int problem = 0;
        for (std::array<int, 2>& ends : pipes)
            problem = openPipe(ends) ? problem : errno;
        if (problem == 0)
            problem = spawn(id_, launch, {pipes[0][0], pipes[1][1], pipes[2][1]});
        inputEnd_ = pipes[0][0];
        input_ = pipes[0][1];
        output_ = pipes[1][0];
        errors_ = pipes[2][0];
        closeIfOpen(pipes[1][1]);
        closeIfOpen(pipes[2][1]);
        for (const int ours : {input_, output_, errors_})
            fcntl(ours, F_SETFL, O_NONBLOCK);
        if (problem == 0)
            notifyKeeper('+', std::to_string(id_));
        return problem;
    }

    std::size_t write(std::string_view text) override {
        return static_cast<std::size_t>(std::max<ssize_t>(::write(input_, text.data(), text.size()), 0));
    }

    bool readOutput(std::string& into) override {
        readFrom(output_, into);
        return output_ >= 0;
    }

    void readErrors(std::string& into) override { readFrom(errors_, into); }

    Ready wait(std::chrono::milliseconds most, bool wantsToWrite) override {
        std::array<pollfd, 3> pipes{
            {{output_, POLLIN, 0}, {errors_, POLLIN, 0}, {wantsToWrite ? input_ : -1, POLLOUT, 0}}};
        poll(pipes.data(), static_cast<nfds_t>(pipes.size()), static_cast<int>(most.count()));
        return {pipes[0].revents != 0, pipes[1].revents != 0};
    }

    /// The process is not reaped yet, so that its PID cannot be reused.
    [[nodiscard]] bool hasExited() const override {
        siginfo_t info{};
        return waitid(P_PID, static_cast<id_t>(id_), &info, WEXITED | WNOHANG | WNOWAIT) != 0 || info.si_pid != 0;
    }

#ifdef __linux__
    [[nodiscard]] std::chrono::nanoseconds timeQueued() const override {
        std::int64_t ran = 0;
        std::int64_t queued = 0;
        std::ifstream("/proc/" + std::to_string(id_) + "/schedstat") >> ran >> queued;
        return std::chrono::nanoseconds(queued);
    }

    [[nodiscard]] std::optional<std::chrono::nanoseconds> processorTime() const override {
        clockid_t clock = 0;
        timespec used{};
        if (clock_getcpuclockid(id_, &clock) != 0 || clock_gettime(clock, &used) != 0)
            return std::nullopt;
        return std::chrono::seconds(used.tv_sec) + std::chrono::nanoseconds(used.tv_nsec);
    }
#endif

    ProcessExit kill() override {
        ::kill(-id_, SIGKILL);
        notifyKeeper('-', std::to_string(id_));
        int status = 0;
        while (waitpid(id_, &status, 0) < 0 && errno == EINTR) {
        }
        closeIfOpen(output_);
        const bool isSignal = WIFSIGNALED(status);
        return {static_cast<std::uint32_t>(isSignal ? WTERMSIG(status) : WEXITSTATUS(status)), isSignal};
    }

private:
    int id_ = -1;
    /// Both ends of its stdin: as long as we hold the read end, writing raises no SIGPIPE.
    int input_ = -1;
    int inputEnd_ = -1;
    int output_ = -1;
    int errors_ = -1;
};

} // namespace

void removeAtEnd(const std::string& folder) {
    // The keeper reads lines and trims their spaces.
    if (folder.starts_with('/') && folder.find('\n') == std::string::npos && !folder.ends_with(' '))
        notifyKeeper('/', folder);
}

std::expected<std::unique_ptr<PipedProcess>, std::string> PipedProcess::start(const Launch& launch) {
    auto process = std::make_unique<PosixProcess>();
    if (const int problem = process->begin(launch); problem != 0)
        return std::unexpected(std::generic_category().message(problem));
    return process;
}

} // namespace raft
