// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/EditedLines.h"

#include "raftcore/values/Letters.h"

namespace raft {

EditedLines::EditedLines(std::string_view text) {
    while (!text.empty()) {
        const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
        const std::string_view ending = text.substr(end, text.substr(end).starts_with("\r\n") ? 2 : 1);
        if (lines_.empty() && !ending.empty())
            ending_ = ending;
        lines_.push_back({std::string(text.substr(0, end + ending.size()))});
        text.remove_prefix(end + ending.size());
    }
}

std::string_view EditedLines::line(std::size_t number) const {
    const std::string_view whole = lines_[number - 1].text;
    return whole.substr(0, whole.find_first_of("\r\n"));
}

std::string EditedLines::text(LineRange range) const {
    std::string whole;
    for (std::size_t number = range.first; number <= range.last; ++number) {
        const Line& each = lines_[number - 1];
        const bool lacksEnding = !each.after.empty() && !each.text.empty() && line(number) == each.text;
        whole.append(each.before).append(each.text).append(lacksEnding ? ending_ : "").append(each.after);
    }
    return whole;
}

std::string EditedLines::withEndings(std::string text) const {
    replaceAll(text, "\n", ending_);
    return text;
}

void EditedLines::replace(LineRange range, std::string_view text) {
    const EditedLines other(text);
    const std::size_t begin = range.first;
    LineRange added{1, other.count()};
    const auto areBothLeft = [&] { return range.first <= range.last && added.first <= added.last; };
    for (; areBothLeft() && line(range.first) == other.line(added.first); ++range.first)
        ++added.first;
    for (; areBothLeft() && line(range.last) == other.line(added.last); --range.last)
        --added.last;
    for (std::size_t number = range.first; number <= range.last; ++number)
        lines_[number - 1].text.clear();
    if (range.first == begin)
        insertBefore(begin, other.text(added));
    else
        insertAfter(range.first - 1, other.text(added));
}

void EditedLines::insertBefore(std::size_t number, const std::string& text) {
    lines_[number - 1].before += withEndings(text);
}

void EditedLines::insertAfter(std::size_t number, const std::string& text) {
    lines_[number - 1].after += withEndings(text);
}

} // namespace raft
