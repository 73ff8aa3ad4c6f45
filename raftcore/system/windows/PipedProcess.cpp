// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/PipedProcess.h"

#include "raftcore/system/windows/Win32.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <filesystem>
#include <map>

// Each process has a job object, which its descendants share. Windows ends them all when the job's handle is closed,
// and closes that however we exit.

namespace raft {

namespace {

constexpr DWORD kPipeBytes = 65'536;

/// Our end of a pipe, with at most one read or write under way. Only named pipes can be used without blocking.
class Pipe {
public:
    ~Pipe() {
        DWORD ignored = 0;
        // The system must be done with the buffer before it is freed.
        if (isBusy_) {
            ::CancelIoEx(pipe_.get(), &request_);
            ::GetOverlappedResult(pipe_.get(), &request_, &ignored, TRUE);
        }
    }

    /// Returns the other end, which a process can inherit.
    win32::Handle open(bool isOursToRead) {
        static std::atomic<std::uint64_t> count = 0;
        const std::wstring name =
            win32::wide(R"(\\.\pipe\raftarium-)" + number(::GetCurrentProcessId()) + "-" + number(++count));
        const DWORD direction = isOursToRead ? PIPE_ACCESS_INBOUND : PIPE_ACCESS_OUTBOUND;
        pipe_ = win32::owned(::CreateNamedPipeW(name.c_str(),
                                                direction | FILE_FLAG_OVERLAPPED | FILE_FLAG_FIRST_PIPE_INSTANCE,
                                                PIPE_REJECT_REMOTE_CLIENTS, 1, kPipeBytes, kPipeBytes, 0, nullptr));
        if (!pipe_ || !done_)
            return {};
        request_.hEvent = done_.get();
        SECURITY_ATTRIBUTES inherited{sizeof inherited, nullptr, TRUE};
        const DWORD access = isOursToRead ? GENERIC_WRITE | FILE_READ_ATTRIBUTES : GENERIC_READ | FILE_WRITE_ATTRIBUTES;
        return win32::owned(::CreateFileW(name.c_str(), access, 0, &inherited, OPEN_EXISTING, 0, nullptr));
    }

    std::size_t write(std::string_view text) {
        finish();
        if (isBusy_ || isClosed_)
            return 0;
        const std::size_t size = text.copy(buffer_.data(), buffer_.size());
        begin(::WriteFile(pipe_.get(), buffer_.data(), static_cast<DWORD>(size), nullptr, &request_));
        return size;
    }

    void read(std::string& into) {
        // A read under way ends with the first bytes. The next takes those that have come since.
        for (int turn = 0; turn < 2; ++turn) {
            into.append(buffer_.data(), finish());
            if (!isBusy_ && !isClosed_)
                begin(::ReadFile(pipe_.get(), buffer_.data(), kPipeBytes, nullptr, &request_));
        }
    }

    [[nodiscard]] bool isClosed() const { return isClosed_; }
    /// Is set while nothing is under way.
    [[nodiscard]] HANDLE event() const { return done_.get(); }

private:
    void begin(BOOL isDone) {
        isBusy_ = isDone || ::GetLastError() == ERROR_IO_PENDING;
        isClosed_ = !isBusy_;
    }

    /// The bytes of the request, if it has ended.
    DWORD finish() {
        DWORD bytes = 0;
        if (!isBusy_ || ::GetOverlappedResult(pipe_.get(), &request_, &bytes, FALSE)) {
            isBusy_ = false;
            return bytes;
        }
        const DWORD code = ::GetLastError();
        isBusy_ = code == ERROR_IO_INCOMPLETE;
        // A request is aborted when the thread that made it ends. The pipe is still good.
        isClosed_ = !isBusy_ && code != ERROR_OPERATION_ABORTED;
        return 0;
    }

    win32::Handle pipe_;
    win32::Handle done_{::CreateEventW(nullptr, TRUE, TRUE, nullptr)};
    OVERLAPPED request_{};
    std::array<char, kPipeBytes> buffer_{};
    bool isBusy_ = false;
    bool isClosed_ = false;
};

/// Finds a program as cmd does: in the working directory and then on the PATH, with or without its extension.
std::wstring programOf(const Launch& launch) {
    const std::wstring folder = launch.folder.empty() ? L"." : win32::wide(launch.folder);
    std::filesystem::path name = win32::wide(launch.command.front());
    if (std::error_code unknown; name.has_parent_path())
        name = std::filesystem::absolute(folder / name, unknown);
    const std::wstring places = folder + L";" + win32::textFrom([](wchar_t* text, DWORD size) {
                                    return ::GetEnvironmentVariableW(L"PATH", text, size);
                                });
    for (const wchar_t* extension : {L".exe", L".cmd", L".bat", L""}) {
        const std::wstring found = win32::textFrom([&](wchar_t* text, DWORD size) {
            return ::SearchPathW(places.c_str(), (name.native() + extension).c_str(), nullptr, size, text, nullptr);
        });
        if (!found.empty())
            return found;
    }
    return {};
}

/// Windows wants the variables sorted by their names, whose case does not count.
std::wstring environmentOf(const Launch& launch) {
    std::map<std::wstring, std::wstring> variables;
    const auto set = [&](const std::wstring& variable) {
        std::wstring name = variable.substr(0, variable.find(L'=', 1));
        ::CharUpperW(name.data());
        variables[name] = variable;
    };
    wchar_t* const ours = ::GetEnvironmentStringsW();
    for (const wchar_t* each = ours; each != nullptr && *each != L'\0'; each += std::wcslen(each) + 1)
        set(each);
    ::FreeEnvironmentStringsW(ours);
    for (const std::string& each : launch.environment)
        set(win32::wide(each));
    std::wstring block;
    for (const auto& [name, variable] : variables)
        block.append(variable).push_back(L'\0');
    return block + L'\0';
}

/// Creates a suspended process with these as stdin, stdout and stderr. The error is that of `GetLastError`.
std::expected<PROCESS_INFORMATION, DWORD> spawn(const Launch& launch, std::array<HANDLE, 3> standard) {
    std::vector<std::string> words = launch.command;
    words.front() = win32::narrow(programOf(launch));
    if (words.front().empty())
        return std::unexpected<DWORD>(ERROR_FILE_NOT_FOUND);
    std::wstring line = win32::commandLine(words);
    std::wstring environment = environmentOf(launch);
    const std::wstring folder = win32::wide(launch.folder);

    STARTUPINFOEXW start{};
    start.StartupInfo.cb = sizeof start;
    start.StartupInfo.dwFlags = STARTF_USESTDHANDLES;
    start.StartupInfo.hStdInput = standard[0];
    start.StartupInfo.hStdOutput = standard[1];
    start.StartupInfo.hStdError = standard[2];
    // Without a list, it would also inherit the pipes of a process that another thread is starting.
    SIZE_T size = 0;
    ::InitializeProcThreadAttributeList(nullptr, 1, 0, &size);
    std::vector<char> attributes(size);
    start.lpAttributeList = reinterpret_cast<LPPROC_THREAD_ATTRIBUTE_LIST>(attributes.data());
    if (!::InitializeProcThreadAttributeList(start.lpAttributeList, 1, 0, &size))
        return std::unexpected(::GetLastError());
    constexpr DWORD kFlags =
        CREATE_SUSPENDED | CREATE_NO_WINDOW | CREATE_UNICODE_ENVIRONMENT | EXTENDED_STARTUPINFO_PRESENT;
    PROCESS_INFORMATION process{};
    const bool isStarted = ::UpdateProcThreadAttribute(start.lpAttributeList, 0, PROC_THREAD_ATTRIBUTE_HANDLE_LIST,
                                                       standard.data(), sizeof standard, nullptr, nullptr) &&
                           ::CreateProcessW(nullptr, line.data(), nullptr, nullptr, TRUE, kFlags, environment.data(),
                                            folder.empty() ? nullptr : folder.c_str(), &start.StartupInfo, &process);
    const DWORD code = ::GetLastError();
    ::DeleteProcThreadAttributeList(start.lpAttributeList);
    if (!isStarted)
        return std::unexpected(code);
    return process;
}

class WindowsProcess final : public PipedProcess {
public:
    /// Returns 0 or an error of `GetLastError`.
    DWORD begin(const Launch& launch) {
        JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits{};
        // With the second flag, a server that crashes opens no dialog.
        limits.BasicLimitInformation.LimitFlags =
            JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION;
        if (!::SetInformationJobObject(job_.get(), JobObjectExtendedLimitInformation, &limits, sizeof limits))
            return ::GetLastError();
        const std::array ends{input_.open(false), output_.open(true), errors_.open(true)};
        if (!ends[0] || !ends[1] || !ends[2])
            return ERROR_NO_SYSTEM_RESOURCES;
        const auto started = spawn(launch, {ends[0].get(), ends[1].get(), ends[2].get()});
        if (!started)
            return started.error();
        process_.reset(started->hProcess);
        const win32::Handle thread(started->hThread);
        if (!::AssignProcessToJobObject(job_.get(), process_.get())) {
            const DWORD code = ::GetLastError();
            ::TerminateProcess(process_.get(), 1);
            return code;
        }
        ::ResumeThread(thread.get());
        return 0;
    }

    std::size_t write(std::string_view text) override { return input_.write(text); }

    bool readOutput(std::string& into) override {
        output_.read(into);
        return !output_.isClosed();
    }

    void readErrors(std::string& into) override { errors_.read(into); }

    Ready wait(std::chrono::milliseconds most, bool wantsToWrite) override {
        std::vector<HANDLE> events{output_.event()};
        if (!errors_.isClosed())
            events.push_back(errors_.event());
        if (wantsToWrite && !input_.isClosed())
            events.push_back(input_.event());
        const bool isReady = ::WaitForMultipleObjects(static_cast<DWORD>(events.size()), events.data(), FALSE,
                                                      static_cast<DWORD>(most.count())) != WAIT_TIMEOUT;
        return {isReady, isReady};
    }

    [[nodiscard]] bool hasExited() const override { return ::WaitForSingleObject(process_.get(), 0) != WAIT_TIMEOUT; }

    ProcessExit kill() override {
        ::TerminateJobObject(job_.get(), 1);
        ::WaitForSingleObject(process_.get(), INFINITE);
        DWORD status = 1;
        ::GetExitCodeProcess(process_.get(), &status);
        return {status};
    }

private:
    win32::Handle job_{::CreateJobObjectW(nullptr, nullptr)};
    win32::Handle process_;
    Pipe input_;
    Pipe output_;
    Pipe errors_;
};

} // namespace

std::expected<std::unique_ptr<PipedProcess>, std::string> PipedProcess::start(const Launch& launch) {
    auto process = std::make_unique<WindowsProcess>();
    if (const DWORD problem = process->begin(launch); problem != 0)
        return std::unexpected(win32::reason(problem).english());
    return process;
}

} // namespace raft
