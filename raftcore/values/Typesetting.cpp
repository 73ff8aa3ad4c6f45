// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/values/Typesetting.h"

#include "raftcore/values/Letters.h"

// UTF-8 sorts like the code points, so characters are compared without decoding them.

namespace raft {

namespace {

constexpr std::string_view kWidePunctuation = "，。、；：？！（）《》「」";
/// No line begins with one of these, and none ends with one of the next.
constexpr std::string_view kClosing = "，。、；：？！）》」”’…,.;:?!)]%";
constexpr std::string_view kOpening = "（《「“‘([";

std::string_view firstCharacter(std::string_view text) {
    std::size_t end = std::min<std::size_t>(1, text.size());
    while (end < text.size() && !beginsCharacter(text[end]))
        ++end;
    return text.substr(0, end);
}

std::string_view lastCharacter(std::string_view text) {
    std::size_t begin = text.empty() ? 0 : text.size() - 1;
    while (begin > 0 && !beginsCharacter(text[begin]))
        --begin;
    return text.substr(begin);
}

bool isAmong(std::string_view character, std::string_view all) {
    return !character.empty() && all.find(character) != std::string_view::npos;
}

/// Whether Chinese has no space between these two texts. Quotation marks are shared with English.
bool needsNoSpace(std::string_view left, std::string_view right) {
    const std::string_view before = lastCharacter(left);
    const std::string_view after = firstCharacter(right);
    return isAmong(before, kWidePunctuation) || isAmong(after, kWidePunctuation) ||
           (beginsWide(before) && (beginsWide(after) || after == "“")) || (before == "”" && beginsWide(after));
}

} // namespace

bool beginsWide(std::string_view text) {
    if (text.empty() || !isBeyondAscii(text.front()))
        return false;
    const std::string_view first = firstCharacter(text);
    const auto isIn = [first](std::string_view least, std::string_view most) {
        return first.size() == least.size() && first >= least && first <= most;
    };
    // Marks that combine with the character before them lie between these ranges.
    return isIn("\u3000", "\u301f") || isIn("\u3041", "\u3096") || isIn("\u30a0", "\u30ff") ||
           isIn("\u3400", "\u9fff") || isIn("\uff01", "\uff60");
}

bool endsWide(std::string_view text) { return beginsWide(lastCharacter(text)); }

bool hasWide(std::string_view text) {
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (isBeyondAscii(text[at]) && beginsWide(text.substr(at)))
            return true;
    }
    return false;
}

void appendClosely(std::string& text, std::string_view piece) {
    if (text.ends_with(' ') && needsNoSpace(std::string_view(text).substr(0, text.size() - 1), piece))
        text.pop_back();
    else if (piece.starts_with(' ') && needsNoSpace(text, piece.substr(1)))
        piece.remove_prefix(1);
    text += piece;
}

std::string sideBySide(std::string left, std::string_view right) {
    if (!left.empty() && !right.empty() && !needsNoSpace(left, right))
        left += ' ';
    left += right;
    return left;
}

std::string_view withoutFullStop(std::string_view text) {
    const std::string_view last = lastCharacter(text);
    return last == "." || last == "。" ? text.substr(0, text.size() - last.size()) : text;
}

std::size_t nextLineEnd(std::string_view text, std::size_t from) {
    for (std::size_t at = from + 1; at < text.size(); ++at) {
        if (text[at] == ' ')
            return at;
        if (!beginsCharacter(text[at]) || text[at - 1] == ' ')
            continue;
        const std::string_view before = lastCharacter(text.substr(0, at));
        const std::string_view after = firstCharacter(text.substr(at));
        if ((beginsWide(before) || beginsWide(after)) && !isAmong(before, kOpening) && !isAmong(after, kClosing))
            return at;
    }
    return text.size();
}

} // namespace raft
