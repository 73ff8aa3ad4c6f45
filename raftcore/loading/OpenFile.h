// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/logs/LogReading.h"
#include "raftcore/values/Error.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

// The single entry point for files from outside the program.

namespace raft {

enum class FileKind : std::uint8_t { run, lessons };

/// What to tell of a file that was taken for a log, since any text can be.
inline constexpr const char* kReadAsLog =
    QT_TRANSLATE_NOOP("text", "This is neither a run nor a lesson, so it was read as the log of another Raft.");

/// The content of a file that the user opens.
struct OpenedFile {
    FileKind kind = FileKind::run;
    /// The run or the lessons, as text that `readScenario` or `readLessons` takes; empty for the log of another Raft.
    std::string text{};
    /// False for a log, for content found inside an exported page or a storyboard, and for a file that was taken for
    /// GBK, which is a guess: these files are never overwritten.
    bool isOwn = true;
    /// The run that a log became.
    std::optional<Scenario> logged{};
    /// With `logged`: that run, computed to its end. The code that shows it moves it out, leaving this empty.
    std::shared_ptr<std::optional<Timeline>> computed{};
    /// As in `ComputedLog`.
    bool saysLittle = false;
    /// True if `text` was taken for GBK. A log says so among its remarks.
    bool isEncodingGuessed = false;

    /// The run; `kind` must be `run`. Errors name the place and what is allowed.
    [[nodiscard]] std::expected<Scenario, std::vector<Error>> run() const;
};

/// Reads a file of at most kMaximumFileBytes, and detects its kind from its content, not its name. The log of another
/// Raft, which can be larger, becomes a run, whose captions `say` puts into words; a file in none of our formats is
/// treated as a log. Errors name the path and the reason; validating the text is left to its reader.
Expected<OpenedFile> openFile(
    const std::string& path, const Text::Wording& say = [](const std::string& words) { return words; });

/// Reads several files, or folders, as one log with one file per server. A single file is opened as above. With
/// `mapping`, the files are always a log, read by that mapping. While a log is read, `keepReading` is called as in
/// `LogReading`.
Expected<OpenedFile> openFiles(const std::vector<std::string>& paths, const Text::Wording& say,
                               const GoOn& keepReading = {}, const std::optional<LogMapping>& mapping = {});

/// Reads two logs, of one or several files each, into one run: the second is a branch.
Expected<OpenedFile> openComparison(const std::vector<std::string>& one, const std::vector<std::string>& other,
                                    const Text::Wording& say, const GoOn& keepReading = {});

} // namespace raft
