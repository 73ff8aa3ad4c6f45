// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Files.h"

#include "raftcore/system/TemporaryName.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <dirent.h>
#include <fcntl.h>
#include <filesystem>
#include <memory>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>
#include <utility>

// Calls the operating system, and checks every result.

namespace raft {

namespace {

/// An open file, closed by the destructor.
class Descriptor {
public:
    explicit Descriptor(int number) : number_(number) {}
    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;
    ~Descriptor() { close(); }

    [[nodiscard]] int number() const { return number_; }
    [[nodiscard]] bool isOpen() const { return number_ >= 0; }
    /// False when the system could not store what was written.
    bool close() {
        const int number = std::exchange(number_, -1);
        return number < 0 || ::close(number) == 0;
    }

private:
    int number_;
};

/// The target of a link to an existing file; otherwise the path itself.
std::string followed(const std::string& path) {
    std::error_code error;
    const std::filesystem::path real = std::filesystem::canonical(path, error);
    return error ? path : real.string();
}

std::string folderOf(const std::filesystem::path& path) {
    return path.has_parent_path() ? path.parent_path().string() : ".";
}

/// Removes temporary files of programs that were killed while saving. The age is measured by the
/// file system's own clock, using `now`, the status of a file just written.
void removeLeftovers(const std::string& folder, const struct stat& now) {
    const std::unique_ptr<DIR, int (*)(DIR*)> entries(::opendir(folder.c_str()), ::closedir);
    while (const dirent* entry = entries ? ::readdir(entries.get()) : nullptr) {
        const std::string path = folder + "/" + entry->d_name;
        struct stat status {};
        if (isTemporary(entry->d_name) && ::lstat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) &&
            status.st_uid == now.st_uid && status.st_mtime + kLeftoverSeconds < now.st_mtime)
            ::unlink(path.c_str());
    }
}

/// A new file with a unique name in a folder; the destructor removes it unless it was renamed.
class TemporaryFile {
public:
    explicit TemporaryFile(const std::string& folder) : file_(create(folder)) {}
    TemporaryFile(const TemporaryFile&) = delete;
    TemporaryFile& operator=(const TemporaryFile&) = delete;
    ~TemporaryFile() {
        if (!name_.empty())
            ::unlink(name_.c_str());
    }

    [[nodiscard]] bool isOpen() const { return file_.isOpen(); }

    [[nodiscard]] struct stat status() const {
        struct stat result {};
        ::fstat(file_.number(), &result);
        return result;
    }

    bool write(std::string_view content) {
        while (!content.empty()) {
            const ssize_t written = ::write(file_.number(), content.data(), content.size());
            if (written < 0 && errno == EINTR)
                continue;
            if (written < 0)
                return false;
            content.remove_prefix(static_cast<std::size_t>(written));
        }
        return true;
    }

    /// Copies the permissions of the file that it will replace, if there is one.
    bool takePermissionsOf(const std::string& path) {
        struct stat old {};
        return ::stat(path.c_str(), &old) != 0 || ::fchmod(file_.number(), old.st_mode & 07777) == 0;
    }

    bool replace(const std::string& path) {
#ifdef F_FULLFSYNC
        // On macOS, fsync stops at the drive's cache. Not every file system can do more.
        ::fcntl(file_.number(), F_FULLFSYNC);
#endif
        if (::fsync(file_.number()) != 0 || !file_.close() || ::rename(name_.c_str(), path.c_str()) != 0)
            return false;
        name_.clear();
        return true;
    }

private:
    int create(const std::string& folder) {
        for (std::uint64_t i = 0; i < kMostTemporaryNames; ++i) {
            const std::string name = folder + "/" + temporaryName(::getpid(), i);
            const int file = ::open(name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
            if (file >= 0)
                name_ = name;
            if (file >= 0 || errno != EEXIST)
                return file;
        }
        return -1;
    }

    std::string name_;
    Descriptor file_;
};

} // namespace

Expected<void> checkReplaceable(const std::string& path) {
    struct stat old {};
    if (::stat(path.c_str(), &old) != 0)
        return {};
    // Renaming would replace even a device with a regular file.
    if (!S_ISREG(old.st_mode))
        return failure(path,
                       S_ISDIR(old.st_mode) ? systemReason(EISDIR) : QT_TRANSLATE_NOOP("text", "this is not a file"));
    // Renaming only needs write permission on the folder. The administrator may write to every file, but a file without
    // any write permission was protected on purpose.
    constexpr mode_t kAnyWriter = S_IWUSR | S_IWGRP | S_IWOTH;
    if ((old.st_mode & kAnyWriter) == 0)
        return failure(path, systemReason(EACCES));
    if (::access(path.c_str(), W_OK) != 0)
        return failure(path, systemReason(errno));
    return {};
}

Expected<void> saveFile(const std::string& path, std::string_view content) {
    if (auto may = checkReplaceable(path); !may)
        return may;
    const std::string target = followed(path);
    const std::string folder = folderOf(target);
    TemporaryFile file(folder);
    if (!file.isOpen() || !file.write(content) || !file.takePermissionsOf(target))
        return failure(path, systemReason(errno));
    const struct stat written = file.status();
    if (!file.replace(target))
        return failure(path, systemReason(errno));
    removeLeftovers(folder, written);
    // The new name is durable only once the folder is flushed. Some file systems cannot flush a folder; the file is
    // complete there anyway.
    const Descriptor directory(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    if (directory.isOpen())
        ::fsync(directory.number());
    return {};
}

Expected<std::string> loadFile(const std::string& path, std::size_t most) {
    // Without O_NONBLOCK, opening a pipe would block until somebody writes to it.
    const Descriptor file(::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
    struct stat status {};
    if (!file.isOpen() || ::fstat(file.number(), &status) != 0)
        return failure(path, systemReason(errno));
    if (S_ISDIR(status.st_mode))
        return failure(path, systemReason(EISDIR));
    if (!S_ISREG(status.st_mode))
        return failure(path, QT_TRANSLATE_NOOP("text", "this is not a file"));
    if (static_cast<std::size_t>(status.st_size) > most)
        return std::unexpected(fileTooLarge(path, most));
    std::string content;
    content.reserve(static_cast<std::size_t>(status.st_size));
    std::array<char, 65536> piece{};
    for (;;) {
        const ssize_t size = ::read(file.number(), piece.data(), piece.size());
        if (size < 0 && errno == EINTR)
            continue;
        if (size < 0)
            return failure(path, systemReason(errno));
        if (size == 0)
            return content;
        content.append(piece.data(), static_cast<std::size_t>(size));
        if (content.size() > most)
            return std::unexpected(fileTooLarge(path, most));
    }
}

std::string beginningOfFile(const std::string& path, std::size_t most) {
    const Descriptor file(::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
    std::string text(most, '\0');
    const ssize_t size = file.isOpen() ? ::read(file.number(), text.data(), text.size()) : 0;
    text.resize(size > 0 ? static_cast<std::size_t>(size) : 0);
    return text;
}

} // namespace raft
