// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/loading/LogFiles.h"

#include "raftcore/files/PlainText.h"
#include "raftcore/loading/DecodedText.h"
#include "raftcore/loading/Unpacking.h"
#include "raftcore/system/Files.h"
#include "raftcore/system/Path.h"
#include "raftcore/system/System.h"
#include "raftcore/system/SystemLimits.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

// Logs can be far larger than runs, so their size is checked first.

namespace raft {

namespace {

/// The peak memory use while reading, in bytes per byte of log.
constexpr std::size_t kMemoryPerLogByte = 5;

std::string withSlashes(std::string path) {
    if (kSystem == System::windows)
        std::replace(path.begin(), path.end(), '\\', '/');
    return path;
}

/// Tells a log from notes and from a server's data.
bool looksLikeLog(const std::string& path) {
    constexpr std::size_t kLookedAt = 1'000'000;
    std::string beginning = beginningOfFile(path, kLookedAt);
    return !path.ends_with(".md") && (isPacked(beginning) || isTraceText(decoded(std::move(beginning)).text));
}

bool isBinary(const std::string& path) {
    constexpr std::size_t kLookedAt = 1'000;
    const std::string beginning = beginningOfFile(path, kLookedAt);
    return !isPacked(beginning) && inUtf8(beginning).find('\0') != std::string::npos;
}

/// The files in a folder, sorted, without those that begin with a dot. If none is a log, those of its folders, down to
/// `depth` levels.
std::vector<std::string> filesIn(const std::string& folder, int depth = 2) {
    std::set<std::string> files;
    std::set<std::string> folders;
    std::error_code error;
    for (std::filesystem::directory_iterator each(asPath(folder), error), end; each != end; each.increment(error)) {
        const std::string name = each->path().filename().string();
        if (name.starts_with('.') || name.ends_with(".raftmap"))
            continue;
        if (each->is_regular_file(error))
            files.insert((folder + "/").append(name));
        else if (depth > 0 && each->is_directory(error))
            folders.insert((folder + "/").append(name));
    }
    if (folders.empty() || std::any_of(files.begin(), files.end(), looksLikeLog))
        return {files.begin(), files.end()};
    std::vector<std::string> inner;
    for (const std::string& each : folders) {
        const std::vector<std::string> own = filesIn(each, depth - 1);
        std::remove_copy_if(own.begin(), own.end(), std::back_inserter(inner), isBinary);
    }
    return files.empty() || std::any_of(inner.begin(), inner.end(), looksLikeLog)
               ? inner
               : std::vector(files.begin(), files.end());
}

} // namespace

Expected<std::vector<LogFile>> loadLogs(const std::vector<std::string>& paths) {
    std::vector<std::string> files;
    std::size_t size = 0;
    for (const std::string& given : paths) {
        // Servers are named after files and folders, and the readers know no backslash between those.
        const std::string path = withSlashes(given);
        std::error_code error;
        const std::vector<std::string> inside =
            std::filesystem::is_directory(asPath(path), error) ? filesIn(path) : std::vector<std::string>{path};
        for (const std::string& file : inside) {
            const std::uintmax_t own = std::filesystem::file_size(asPath(file), error);
            // Loading it will say what is wrong.
            if (error)
                continue;
            if (own > kMaximumLogBytes)
                return std::unexpected(fileTooLarge(file, kMaximumLogBytes));
            size += own;
        }
        files.insert(files.end(), inside.begin(), inside.end());
    }
    const std::size_t most = systemLimits().memory / 2;
    if (size * kMemoryPerLogByte > most) {
        constexpr std::size_t kMegabyte = 1'000'000;
        return failure(
            paths.front(),
            {QT_TRANSLATE_NOOP("text", "reading this log takes %1 MB of memory"),
             {number(size * kMemoryPerLogByte / kMegabyte)}},
            {QT_TRANSLATE_NOOP("text", "allowed: half of the free memory, %1 MB"), {number(most / kMegabyte)}});
    }
    std::vector<LogFile> logs;
    for (const std::string& path : files) {
        auto text = loadFile(path, kMaximumLogBytes);
        if (text && isPacked(*text)) {
            text = unpacked(*text, std::min(kMaximumLogBytes, most / kMemoryPerLogByte));
            if (!text)
                return failure(path, text.error().problem);
        }
        if (!text)
            return std::unexpected(text.error());
        DecodedText file = decoded(std::move(*text));
        logs.push_back({path, needsDecoding(file.text) ? inUtf8(file.text) : std::move(file.text), file.isGuessed});
    }
    if (logs.empty())
        return failure(paths.front(), QT_TRANSLATE_NOOP("text", "there is no file in this folder"));
    return logs;
}

std::string mappingPathFor(const std::string& path) {
    const std::size_t name = withSlashes(path).find_last_of('/') + 1;
    const std::size_t point = path.find_last_of('.');
    return path.substr(0, point == std::string::npos || point <= name ? path.size() : point) + ".raftmap";
}

std::expected<LogReading, std::vector<Error>> readingOf(const std::string& path, const std::string& mapping) {
    const std::string from = mapping.empty() ? mappingPathFor(path) : mapping;
    const auto text = loadText(from);
    if (!text && mapping.empty())
        return LogReading();
    if (!text)
        return std::unexpected(std::vector<Error>{text.error()});
    auto read = readMapping(text->text);
    if (!read) {
        for (Error& error : read.error())
            error.where = from + (error.where.empty() ? "" : ": ") + error.where;
        return std::unexpected(std::move(read.error()));
    }
    return LogReading{.mapping = std::move(*read), .isMappingEncodingGuessed = text->isGuessed};
}

} // namespace raft
