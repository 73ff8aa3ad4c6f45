// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Files.h"

#include "raftcore/system/TemporaryName.h"
#include "raftcore/system/windows/Win32.h"

#include <algorithm>
#include <array>
#include <cerrno>

namespace raft {

namespace {

/// Virus scanners and indexers hold a file for a moment. Pauses for them double up to so many milliseconds.
constexpr DWORD kLongestPause = 512;

/// Opens folders too, and files that a server is still writing. The error is that of `GetLastError`.
std::expected<win32::Handle, DWORD> openExisting(const std::wstring& path, DWORD access) {
    win32::Handle file = win32::owned(::CreateFileW(path.c_str(), access, win32::kShareAll, nullptr, OPEN_EXISTING,
                                                    FILE_FLAG_BACKUP_SEMANTICS, nullptr));
    if (!file)
        return std::unexpected(::GetLastError());
    return file;
}

/// An error for a folder, and for devices such as NUL and CON.
Expected<BY_HANDLE_FILE_INFORMATION> statusOfRegular(const win32::Handle& file, const std::string& path) {
    if (::GetFileType(file.get()) != FILE_TYPE_DISK)
        return failure(path, QT_TRANSLATE_NOOP("text", "this is not a file"));
    BY_HANDLE_FILE_INFORMATION status{};
    if (!::GetFileInformationByHandle(file.get(), &status))
        return failure(path, win32::reason(::GetLastError()));
    if ((status.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY) != 0)
        return failure(path, systemReason(EISDIR));
    return status;
}

std::uint64_t fromHalves(DWORD high, DWORD low) { return std::uint64_t{high} << 32 | low; }

std::uint64_t secondsOf(FILETIME time) { return fromHalves(time.dwHighDateTime, time.dwLowDateTime) / 10'000'000; }

/// The target of a link to an existing file; otherwise the path itself.
std::wstring followed(const std::wstring& path) {
    const auto file = openExisting(path, 0);
    const std::wstring real = win32::textFrom(
        [&](wchar_t* text, DWORD size) { return file ? ::GetFinalPathNameByHandleW(file->get(), text, size, 0) : 0; });
    return real.empty() ? path : real;
}

/// Removes temporary files of programs that were killed while saving. `now` is by the file system's own clock.
void removeLeftovers(const std::wstring& folder, FILETIME now) {
    WIN32_FIND_DATAW entry{};
    const HANDLE search = ::FindFirstFileW((folder + win32::wide(kTemporaryStem) + L"*").c_str(), &entry);
    if (search == INVALID_HANDLE_VALUE)
        return;
    do {
        if (isTemporary(win32::narrow(entry.cFileName)) &&
            secondsOf(entry.ftLastWriteTime) + kLeftoverSeconds < secondsOf(now))
            ::DeleteFileW((folder + entry.cFileName).c_str());
    } while (::FindNextFileW(search, &entry));
    ::FindClose(search);
}

/// A new file with a unique name in a folder; the destructor removes it unless it was renamed. After a step that fails,
/// `GetLastError` says why.
class TemporaryFile {
public:
    ~TemporaryFile() {
        file_.reset();
        if (isOurs_)
            ::DeleteFileW(name_.c_str());
    }

    bool create(const std::wstring& folder) {
        for (std::uint64_t i = 0; i < kMostTemporaryNames; ++i) {
            name_ = folder + win32::wide(temporaryName(::GetCurrentProcessId(), i));
            file_ = win32::owned(::CreateFileW(name_.c_str(), GENERIC_READ | GENERIC_WRITE, 0, nullptr, CREATE_NEW,
                                               FILE_ATTRIBUTE_NORMAL, nullptr));
            if (file_ || ::GetLastError() != ERROR_FILE_EXISTS)
                break;
        }
        isOurs_ = file_ != nullptr;
        return isOurs_;
    }

    bool write(std::string_view content) {
        constexpr std::size_t kPiece = std::size_t{1} << 24;
        for (DWORD written = 0; !content.empty(); content.remove_prefix(written)) {
            if (!::WriteFile(file_.get(), content.data(), static_cast<DWORD>(std::min(content.size(), kPiece)),
                             &written, nullptr))
                return false;
        }
        return ::FlushFileBuffers(file_.get()) && ::GetFileTime(file_.get(), nullptr, nullptr, &written_);
    }

    bool replace(const std::wstring& path) {
        file_.reset();
        takePermissionsOf(path);
        // ReplaceFile can fail with neither file in place.
        for (DWORD pause = 1;
             !::MoveFileExW(name_.c_str(), path.c_str(), MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH);
             pause *= 2) {
            const DWORD code = ::GetLastError();
            if (pause > kLongestPause || (code != ERROR_ACCESS_DENIED && code != ERROR_SHARING_VIOLATION))
                return false;
            ::Sleep(pause);
        }
        isOurs_ = false;
        return true;
    }

    [[nodiscard]] FILETIME written() const { return written_; }

private:
    /// A failure is no error: the file system of a memory stick has no permissions.
    void takePermissionsOf(const std::wstring& path) const {
        DWORD size = 0;
        ::GetFileSecurityW(path.c_str(), DACL_SECURITY_INFORMATION, nullptr, 0, &size);
        std::vector<char> permissions(size);
        if (size > 0 && ::GetFileSecurityW(path.c_str(), DACL_SECURITY_INFORMATION, permissions.data(), size, &size))
            ::SetFileSecurityW(name_.c_str(), DACL_SECURITY_INFORMATION, permissions.data());
    }

    std::wstring name_;
    win32::Handle file_;
    bool isOurs_ = false;
    FILETIME written_{};
};

/// Renaming reports a file that is open in a viewer as a lack of permission.
bool isHeldByAnother(const std::wstring& path) {
    const auto file = openExisting(path, DELETE);
    return !file && file.error() == ERROR_SHARING_VIOLATION;
}

} // namespace

Expected<void> checkReplaceable(const std::string& path) {
    const std::wstring name = win32::wide(path);
    const auto file = openExisting(name, FILE_READ_ATTRIBUTES);
    if (!file)
        return {};
    const auto status = statusOfRegular(*file, path);
    if (!status)
        return std::unexpected(status.error());
    if ((status->dwFileAttributes & FILE_ATTRIBUTE_READONLY) != 0)
        return failure(path, systemReason(EACCES));
    for (DWORD pause = 1; isHeldByAnother(name); pause *= 2) {
        if (pause > kLongestPause)
            return failure(path, win32::reason(ERROR_SHARING_VIOLATION));
        ::Sleep(pause);
    }
    return {};
}

Expected<void> saveFile(const std::string& path, std::string_view content) {
    if (auto may = checkReplaceable(path); !may)
        return may;
    const std::wstring target = followed(win32::wide(path));
    const std::wstring folder = target.substr(0, target.find_last_of(L"/\\") + 1);
    TemporaryFile file;
    if (!file.create(folder) || !file.write(content) || !file.replace(target)) {
        const DWORD code = ::GetLastError();
        return failure(path, win32::reason(code));
    }
    removeLeftovers(folder, file.written());
    return {};
}

Expected<std::string> loadFile(const std::string& path, std::size_t most) {
    const auto file = openExisting(win32::wide(path), GENERIC_READ);
    if (!file)
        return failure(path, win32::reason(file.error()));
    const auto status = statusOfRegular(*file, path);
    if (!status)
        return std::unexpected(status.error());
    const std::uint64_t size = fromHalves(status->nFileSizeHigh, status->nFileSizeLow);
    if (size > most)
        return std::unexpected(fileTooLarge(path, most));
    std::string content;
    content.reserve(size);
    std::array<char, 65'536> piece{};
    for (DWORD read = 0; ::ReadFile(file->get(), piece.data(), sizeof piece, &read, nullptr);) {
        if (read == 0)
            return content;
        content.append(piece.data(), read);
        if (content.size() > most)
            return std::unexpected(fileTooLarge(path, most));
    }
    const DWORD code = ::GetLastError();
    return failure(path, win32::reason(code));
}

std::string beginningOfFile(const std::string& path, std::size_t most) {
    const auto file = openExisting(win32::wide(path), GENERIC_READ);
    std::string text(most, '\0');
    DWORD read = 0;
    if (file && statusOfRegular(*file, path))
        ::ReadFile(file->get(), text.data(), static_cast<DWORD>(most), &read, nullptr);
    text.resize(read);
    return text;
}

} // namespace raft
