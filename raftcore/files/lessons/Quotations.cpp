// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/LessonFile.h"
#include "raftcore/values/Letters.h"

// In a file, the presenter's notes are quotations.

namespace raft {

static std::vector<std::size_t> quotedLines(const std::vector<LineRange>& quotations) {
    std::vector<std::size_t> numbers;
    for (const LineRange& range : quotations) {
        for (std::size_t number = range.first; number <= range.last; ++number)
            numbers.push_back(number);
    }
    return numbers;
}

std::string quotationOf(const std::string& notes, const std::string& indent) {
    std::string quotation = indent + "> ";
    for (const char sign : notes)
        quotation += sign == '\n' || sign == '\r' ? "\n" + indent + "> " : std::string(1, sign);
    return notes.empty() ? "" : quotation + "\n";
}

std::string_view unquoted(std::string_view line) {
    skipLeading(line, " \t");
    return line.substr(line.starts_with("> ") ? 2 : line.starts_with('>') ? 1 : 0);
}

std::string notesIn(const EditedLines& lines, const std::vector<LineRange>& quotations) {
    std::string notes;
    for (const std::size_t number : quotedLines(quotations))
        notes.append(unquoted(lines.line(number))).append("\n");
    return notes.substr(0, notes.size() - 1);
}

void editQuotations(EditedLines& lines, const std::vector<LineRange>& quotations, const std::string& notes) {
    const std::vector<std::size_t> old = quotedLines(quotations);
    const EditedLines wanted(quotationOf(notes));
    // A line without ">" is private only because of the line above it, so it cannot stay after a change.
    const auto stays = [&](std::size_t position, std::size_t number, bool needsSign) {
        const std::string_view line = lines.line(old[position]);
        return unquoted(line) == unquoted(wanted.line(number)) && (!needsSign || trimmed(line).starts_with('>'));
    };
    std::size_t begin = 0;
    std::size_t end = old.size();
    std::size_t last = wanted.count();
    while (begin < std::min(end, last) && stays(begin, begin + 1, false))
        ++begin;
    for (; begin < std::min(end, last) && stays(end - 1, last, true); --end)
        --last;
    const std::size_t anchor = old[begin == end && begin > 0 ? begin - 1 : begin];
    const std::string indent(lines.line(anchor).substr(0, lines.line(anchor).find_first_not_of(" \t")));
    std::string added;
    for (std::size_t number = begin + 1; number <= last; ++number)
        added += indent + wanted.text({number, number});
    for (std::size_t position = begin; position < end; ++position)
        lines.replace({old[position], old[position]}, {});
    if (end == 0)
        lines.insertBefore(anchor, added);
    else
        lines.insertAfter(anchor, added);
}

} // namespace raft
