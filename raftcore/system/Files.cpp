// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/system/Files.h"

#include "raftcore/system/Path.h"
#include "raftcore/values/Hash.h"

#include <cerrno>
#include <filesystem>
#include <system_error>

// What is the same on all systems.

namespace raft {

Text systemReason(int code) {
    switch (code) {
    case ENOENT:
    case ENOTDIR:
        return QT_TRANSLATE_NOOP("text", "there is no such file or folder");
    case EACCES:
    case EPERM:
    case EROFS:
        return QT_TRANSLATE_NOOP("text", "permission denied");
    case ENOSPC:
#ifdef EDQUOT
    case EDQUOT:
#endif
        return QT_TRANSLATE_NOOP("text", "the disk is full");
    case EISDIR:
        return QT_TRANSLATE_NOOP("text", "this is a folder");
    default:
        return {"%1", {std::generic_category().message(code)}};
    }
}

Error fileTooLarge(const std::string& path, std::size_t most) {
    const std::size_t megabyte = most % 1'000'000 == 0 ? 1'000'000 : 1024 * 1024;
    return {path,
            QT_TRANSLATE_NOOP("text", "the file is too large"),
            {QT_TRANSLATE_NOOP("text", "allowed: at most %1 MB"), {number(most / megabyte)}}};
}

KnownContent::KnownContent(std::string_view content) : hash_(hashOf(content)) {}

bool KnownContent::isReplacedAt(const std::string& path) const {
    if (std::error_code unknown; !std::filesystem::exists(asPath(path), unknown))
        return false;
    const auto content = loadFile(path);
    return !content || hashOf(*content) != hash_;
}

} // namespace raft
