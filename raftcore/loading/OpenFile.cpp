// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/loading/OpenFile.h"

#include "raftcore/files/PlainText.h"
#include "raftcore/files/ScenarioFile.h"
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/loading/DecodedText.h"
#include "raftcore/loading/LogFiles.h"
#include "raftcore/loading/RunText.h"
#include "raftcore/logs/LogRecording.h"
#include "raftcore/system/Files.h"
#include "raftcore/system/Path.h"

#include <filesystem>
#include <utility>

// Detects a file's kind from its beginning, as each reader would.

namespace raft {

namespace {

Expected<WholeLog> logAt(const std::vector<std::string>& paths, const GoOn& keepReading,
                         const std::optional<LogMapping>& mapping = {}) {
    auto logs = loadLogs(paths);
    if (!logs)
        return std::unexpected(logs.error());
    auto how =
        mapping ? std::expected<LogReading, std::vector<Error>>(LogReading{{}, mapping, {}}) : readingOf(paths.front());
    if (!how)
        return std::unexpected(how.error().front());
    how->keepReading = keepReading;
    return WholeLog{std::move(*logs), std::move(*how)};
}

Expected<OpenedFile> opened(std::expected<ComputedLog, std::vector<Error>> run) {
    if (!run)
        return std::unexpected(run.error().front());
    OpenedFile file;
    file.isOwn = false;
    file.saysLittle = run->saysLittle;
    file.logged = std::move(run->recording);
    file.computed = std::make_shared<std::optional<Timeline>>(std::move(run->timeline));
    return file;
}

Expected<OpenedFile> openLog(const std::vector<std::string>& paths, const Text::Wording& say, const GoOn& keepReading,
                             const std::optional<LogMapping>& mapping) {
    auto log = logAt(paths, keepReading, mapping);
    if (!log)
        return std::unexpected(log.error());
    return opened(computeLog(std::move(log->files), say, log->how));
}

/// False for a file that cannot be a log: it begins like a run, lessons or an export, or is empty or unreadable.
bool mayBeLog(const std::string& path) {
    if (std::error_code unknown; !std::filesystem::is_regular_file(asPath(path), unknown))
        return std::filesystem::is_directory(asPath(path), unknown);
    constexpr std::size_t kLookedAt = 100'000;
    // A run that is corrupt at its very beginning still names its format there.
    constexpr std::size_t kHead = 200;
    const std::string beginning = beginningOfFile(path, kLookedAt);
    const std::string text = inUtf8(beginning);
    return text.find_first_not_of(" \t\r\n") != std::string::npos && !isExport(beginning) && !isOneObject(text) &&
           text.substr(0, kHead).find("\"raftarium\"") == std::string::npos &&
           !isLessonText(beginningOfFile(path, kMaximumLessonBytes));
}

} // namespace

std::expected<Scenario, std::vector<Error>> OpenedFile::run() const {
    if (logged)
        return *logged;
    return readScenario(text);
}

Expected<OpenedFile> openFile(const std::string& path, const Text::Wording& say) { return openFiles({path}, say); }

Expected<OpenedFile> openFiles(const std::vector<std::string>& paths, const Text::Wording& say, const GoOn& keepReading,
                               const std::optional<LogMapping>& mapping) {
    if (paths.size() != 1 || mapping || mayBeLog(paths.front()))
        return openLog(paths, say, keepReading, mapping);
    const auto content = loadFile(paths.front());
    auto text = content.and_then(runInFile);
    if (!text) {
        // A page written by a test program contains no run, but can describe one.
        auto log =
            content && !isPdf(*content) ? openLog(paths, say, keepReading, mapping) : std::unexpected(text.error());
        return log || !saysNothing(log.error()) ? std::move(log) : std::unexpected(text.error());
    }
    OpenedFile opened;
    DecodedText file = decoded(std::move(*text));
    opened.isEncodingGuessed = file.isGuessed;
    opened.kind = isLessonText(file.text) ? FileKind::lessons : FileKind::run;
    opened.isOwn = file.text == *content;
    opened.text = std::move(file.text);
    return opened;
}

Expected<OpenedFile> openComparison(const std::vector<std::string>& one, const std::vector<std::string>& other,
                                    const Text::Wording& say, const GoOn& keepReading) {
    auto first = logAt(one, keepReading);
    if (!first)
        return std::unexpected(first.error());
    auto second = logAt(other, keepReading);
    if (!second)
        return std::unexpected(second.error());
    return opened(runsOfLogs(std::move(*first), std::move(*second), say));
}

} // namespace raft
