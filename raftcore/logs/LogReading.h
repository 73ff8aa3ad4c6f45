// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/logs/lines/LogFile.h"
#include "raftcore/logs/lines/LogMapping.h"
#include "raftcore/trace/LogRun.h"
#include "raftcore/values/Error.h"

#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// Reads the logs of other Raft implementations.

namespace raft {

/// Which part of a log to read, and how, where this is not detected from its content.
struct LogReading {
    /// The cluster, if the log covers several; empty for the one with the most lines.
    std::string group{};
    /// What its lines mean.
    std::optional<LogMapping> mapping{};
    /// Called periodically with the number of lines or steps done. Once it returns false, reading ends with an error.
    GoOn keepReading{};
    /// False if the log is only checked: the text of its lines takes more memory than their parsed content.
    bool keepsText = true;
    /// True if the mapping's file was taken for GBK.
    bool isMappingEncodingGuessed = false;
    /// True to fill `LogContent::kinds`, which takes another pass.
    bool countsKinds = false;
};

/// Lines that have the same words but different values are of one kind.
struct KindsOfLines {
    /// A kind that was not understood, with its first line.
    struct Unread {
        std::size_t lines = 0;
        LogPlace place{};
        std::string example{};
    };
    /// 0 if they were not counted, or the format has no lines of text.
    std::size_t all = 0;
    std::size_t understood = 0;
    /// The most frequent ones first; a few at most.
    std::vector<Unread> unread{};
    /// Only the beginning of a large log was counted.
    bool isCut = false;
};

struct LogContent {
    /// In order; at least one.
    std::vector<LogRun> runs{};
    /// The clusters in the log, the one with the most lines first; empty if the log doesn't name them.
    std::vector<std::string> groups{};
    /// How it was read: the `id` of a form, or "mapping".
    std::string form{};
    /// The number of lines with letters or digits, and how many of them were understood.
    std::size_t lines = 0;
    std::size_t understood = 0;
    KindsOfLines kinds{};
    /// The lines that begin like states but were skipped because they are truncated or garbled.
    std::vector<LogPlace> damaged{};
    /// What was guessed or left out, and why.
    std::vector<Text> remarks{};
};

/// True for a text that is a single object, as our runs are, on any number of lines. A log has one object per line. The
/// beginning of a long text is enough.
bool isOneObject(std::string_view text);

/// True for a log whose lines report the states of servers, or the events that `eventJson` writes.
bool isTraceText(std::string_view text);

/// Reads the runs in a log. Several files are one log, one file per server, merged by time. Lines of other kinds are
/// skipped. Errors name the line: any field that is present must be valid. Move large files in: their memory is freed
/// before the runs are built.
std::expected<LogContent, std::vector<Error>> readLog(std::vector<LogFile> files, const LogReading& how = {});

/// Says how many lines, and kinds of lines, were understood.
Text whatIsUnderstood(const LogContent& content);

/// Reports how many lines were skipped as damaged, and the first one; nothing if there were none. `files` are the names
/// of the log's files.
std::optional<Text> whatIsDamaged(const LogContent& content, const std::vector<std::string>& files);

/// True for the error that no line of a log was understood: the user has to explain what its lines mean.
bool saysNothing(const Error& error);

/// The error for reading that was cancelled after `lines` lines.
Error whatWasStopped(std::size_t lines);

} // namespace raft
