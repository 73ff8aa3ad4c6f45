// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/FileMark.h"

#include "raftcore/values/Letters.h"
#include "raftcore/values/Text.h"

namespace raft {

std::string markText(LessonFileKind kind) {
    return std::string("<!-- Raftarium ") + (kind == LessonFileKind::lesson ? "lesson" : "lecture") + ", format " +
           number(kLessonFormat) + " -->";
}

std::optional<FileMark> markIn(std::string_view line) {
    const std::size_t begin = line.find("<!--");
    if (begin == std::string_view::npos)
        return std::nullopt;
    // People type it by hand, too.
    std::string letters = lowerCase(std::string(line.substr(begin + 4, line.find("-->", begin) - begin - 4)));
    std::erase_if(letters, [](char sign) { return sign == ' ' || sign == ','; });
    std::string_view rest = letters;
    const auto take = [&rest](std::string_view word) {
        const bool isThere = rest.starts_with(word);
        rest.remove_prefix(isThere ? word.size() : 0);
        return isThere;
    };
    const bool isLesson = take("raftariumlesson");
    if (!isLesson && !take("raftariumlecture"))
        return std::nullopt;
    const auto format = take("format") ? numberIn<std::uint32_t>(rest)
                        : rest.empty() ? std::optional(1U)
                                       : std::nullopt;
    if (!format)
        return std::nullopt;
    return FileMark{isLesson ? LessonFileKind::lesson : LessonFileKind::lecture, *format};
}

} // namespace raft
