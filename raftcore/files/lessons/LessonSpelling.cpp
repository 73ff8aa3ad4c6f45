// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/LessonSpelling.h"
#include "raftcore/values/Letters.h"

#include <algorithm>
#include <array>

// Some programs write tabs, "*" or "1)" in lists. On many keyboards, brackets and braces are typed with a key that
// makes the space after them a no-break space.

namespace raft {

namespace {

/// Characters that look like a space but are not one.
constexpr std::array<std::string_view, 4> kOddSpaces{"\t", "\xC2\xA0", "\xE2\x80\xAF", "\xE2\x80\x87"};
/// The quotation marks that some editors substitute for straight ones.
constexpr std::array<std::string_view, 3> kCurlyQuotes{"“", "”", "„"};

/// The length of the piece that the text begins with; 0 if it begins with none of them.
template <std::size_t Count>
std::size_t beginning(std::string_view text, const std::array<std::string_view, Count>& pieces) {
    const auto found =
        std::find_if(pieces.begin(), pieces.end(), [text](std::string_view piece) { return text.starts_with(piece); });
    return found == pieces.end() ? 0 : found->size();
}

/// Copies a line while tracking the enclosing Markdown delimiters: inside and next to them, spaces are significant.
class LineSpelling {
public:
    explicit LineSpelling(std::string_view line) : rest_(line) {}

    std::string text() && {
        while (!rest_.empty()) {
            if (const std::size_t odd = beginning(rest_, kOddSpaces)) {
                takeSpace(odd);
            } else if (const std::size_t quote = isCode_ && !hasStraightQuotes_ ? beginning(rest_, kCurlyQuotes) : 0) {
                text_ += '"';
                rest_.remove_prefix(quote);
            } else {
                take();
            }
        }
        return std::move(text_);
    }

private:
    void takeSpace(std::size_t length) {
        static constexpr std::string_view kSigns = "`*_[]{}()#:";
        const std::string_view after = rest_.substr(length);
        // "# 3. Title"
        const bool isNumbering = text_.find_first_not_of("# 0123456789.") == std::string::npos;
        const bool isBeside =
            isNumbering || text_.back() == ' ' || kSigns.find(text_.back()) != std::string_view::npos ||
            after.empty() || kSigns.find(after.front()) != std::string_view::npos || text_.ends_with("·") ||
            text_.ends_with("→") || after.starts_with("·") || after.starts_with("→") || after.starts_with("min");
        if (rest_.front() == '\t' || isBeside || isCode_ || isBold_ || brackets_ > 0)
            text_ += ' ';
        else
            text_ += rest_.substr(0, length);
        rest_.remove_prefix(length);
    }

    void take() {
        const char sign = rest_.front();
        if (sign == '`' && (isCode_ || !text_.ends_with('\\'))) {
            isCode_ = !isCode_;
            const std::string_view code = rest_.substr(1, rest_.find('`', 1) - 1);
            hasStraightQuotes_ = code.find('"') != std::string_view::npos;
        } else if (!isCode_ && rest_.starts_with("**")) {
            isBold_ = !isBold_;
            text_ += sign;
            rest_.remove_prefix(1);
        } else if (!isCode_ && sign == '[') {
            ++brackets_;
        } else if (!isCode_ && sign == ']') {
            --brackets_;
        }
        text_ += sign;
        rest_.remove_prefix(1);
    }

    std::string_view rest_;
    std::string text_;
    bool isCode_ = false;
    bool hasStraightQuotes_ = false;
    bool isBold_ = false;
    int brackets_ = 0;
};

/// Normalizes a list item's marker to "- " or "1. ", whatever marker and spacing it had.
void respellMarker(std::string& line) {
    const std::size_t begin = std::min(line.find_first_not_of(' '), line.size());
    const std::string_view item = std::string_view(line).substr(begin);
    const std::size_t digits = std::min(item.find_first_not_of("0123456789"), item.size());
    std::size_t sign = digits;
    if (digits == 0)
        sign = beginning(item, std::array<std::string_view, 4>{"-", "*", "+", "•"});
    else if (item.substr(digits).starts_with('.') || item.substr(digits).starts_with(')'))
        ++sign;
    std::size_t end = sign;
    while (end < item.size()) {
        const std::size_t space = item[end] == ' ' ? 1 : beginning(item.substr(end), kOddSpaces);
        if (space == 0)
            break;
        end += space;
    }
    if (sign == digits && digits > 0)
        return;
    if (sign > 0 && end > sign)
        line.replace(begin, end, digits > 0 ? std::string(item.substr(0, digits)) + ". " : "- ");
}

/// Obsidian writes a picture as "![[net.png]]", or with a width as "![[net.png|300]]".
void respellPictures(std::string& line) {
    for (std::size_t begin = line.find("![["); begin != std::string::npos; begin = line.find("![[", begin + 1)) {
        const std::size_t end = line.find("]]", begin);
        if (end == std::string::npos || line.find('`') < begin)
            return;
        const std::string name = line.substr(begin + 3, end - begin - 3);
        line.replace(begin, end + 2 - begin, "![](<" + name.substr(0, name.find('|')) + ">)");
    }
}

} // namespace

std::string respelled(std::string_view lesson) {
    std::string text;
    text.reserve(lesson.size());
    CodeFence fence;
    for (;;) {
        const std::size_t end = lesson.find_first_of("\r\n");
        const std::string_view line = lesson.substr(0, end);
        const bool isRule = line.find_first_not_of("*-_ \t") == std::string_view::npos;
        if (fence.take(line) || isRule) {
            text += line;
        } else {
            // The width of the indentation has a meaning.
            const std::size_t indent = line.find_first_not_of(" \t");
            std::string plain = LineSpelling(line.substr(indent)).text();
            respellMarker(plain);
            respellPictures(plain);
            text.append(line.substr(0, indent)).append(plain);
        }
        if (end == std::string_view::npos)
            return text;
        text += '\n';
        lesson.remove_prefix(end + (lesson.substr(end).starts_with("\r\n") ? 2 : 1));
    }
}

bool CodeFence::take(std::string_view line) {
    skipLeading(line, " \t");
    if (!line.starts_with("```") && !line.starts_with("~~~"))
        return isOpen();
    const std::string_view signs = line.substr(0, line.find_first_not_of(line[0]));
    if (!isOpen())
        opening_ = signs;
    else if (signs.starts_with(opening_))
        opening_.clear();
    return true;
}

} // namespace raft
