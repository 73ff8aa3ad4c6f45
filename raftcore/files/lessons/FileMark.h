// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

// The comment with which a Markdown file says what it is: <!-- Raftarium lecture, format 2 -->

namespace raft {

enum class LessonFileKind : std::uint8_t { lesson, lecture };

/// Format 1 is that of version 1.1.0, which marked only lectures of text slides alone, and named no format.
inline constexpr std::uint32_t kLessonFormat = 2;

struct FileMark {
    LessonFileKind kind = LessonFileKind::lecture;
    std::uint32_t format = kLessonFormat;
    std::size_t line = 0;
};

/// The mark for a new file, without a line feed.
std::string markText(LessonFileKind kind);
/// Nothing if the line has none.
std::optional<FileMark> markIn(std::string_view line);

} // namespace raft
