// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/SlideReader.h"

#include "raftcore/files/lessons/LineCursor.h"
#include "raftcore/values/Typesetting.h"

namespace raft {

std::string unwrapped(std::string_view text) {
    std::string line;
    while (!text.empty()) {
        const std::string_view more = trimmed(takeUntil(text, '\n'));
        const bool isChinese = endsWide(line) && beginsWide(more);
        line.append(line.empty() || more.empty() || isChinese ? "" : " ").append(more);
    }
    return line;
}

/// Where a sentence begins on the line below "8 min · §5.1". A formatter can also wrap those words themselves.
static std::size_t endOfDetails(std::string_view text) {
    if (withoutFullStop(text) == text && text.find_last_of("!?:") + 1 != text.size())
        return text.size();
    std::size_t end = text.find('\n');
    while (end != std::string_view::npos &&
           (text.substr(0, end).ends_with("·") || text.substr(end).starts_with("\nmin") ||
            text.substr(end).starts_with("\n·") || (end == 0 && isDigit(text[1]))))
        end = text.find('\n', end + 1);
    return std::min(end, text.size());
}

std::string readAim(const MarkdownBlock& block, Lesson& lesson) {
    const std::string_view rest = std::string_view(block.text).substr(block.emphasized);
    const std::size_t end = endOfDetails(rest);
    lesson.aim = withoutMarkup(unwrapped(block.text.substr(0, block.emphasized)));
    const std::string details = withoutMarkup(unwrapped(rest.substr(0, end)));
    LineCursor cursor(details);
    if (const auto minutes = cursor.number(); minutes && cursor.take(" min"))
        lesson.minutes = static_cast<std::uint32_t>(*minutes);
    else
        cursor = LineCursor(details);
    cursor.take(" · ");
    lesson.section = cursor.rest();
    return unwrapped(rest.substr(end));
}

static SlideBlock slideBlockFrom(const MarkdownBlock& block, const EditedLines& lines) {
    using Kind = MarkdownBlock::Kind;
    if (block.kind == Kind::code)
        return {SlideBlock::Kind::code, block.text, block.level};
    if (block.kind == Kind::table) {
        SlideBlock table = slideBlockOf(block.text);
        table.depth = block.level;
        return table;
    }
    const std::string text = unwrapped(block.text);
    if (block.kind == Kind::heading)
        return {SlideBlock::Kind::prose, "**" + literalText(withoutMarkup(text)) + "**"};
    // A backslash in front keeps "1\\. May" from becoming a point.
    if (block.kind == Kind::paragraph)
        return {SlideBlock::Kind::prose, markerLength(text) > 0 ? asParagraph(text) : text, block.level};
    std::string_view line = lines.line(block.lines.first);
    skipLeading(line, " \t-*+");
    return {SlideBlock::Kind::point, text, block.level - 1,
            block.kind == Kind::bullet ? "-" : number(leadingNumber(line)) + "."};
}

void addToSlide(TextSection& section, const MarkdownBlock& block, const EditedLines& lines) {
    if (block.kind == MarkdownBlock::Kind::picture) {
        section.slide.pictures.push_back(block.text);
        return section.pictureLines.push_back(block.lines.first);
    }
    section.slide.paragraphs.push_back(paragraphOf(slideBlockFrom(block, lines)));
    section.paragraphs.push_back(block.allLines());
}

/// As for Pandoc, "$5 or $6" is no formula.
static bool hasFormula(std::string_view line) {
    std::size_t open = std::string_view::npos;
    bool isCode = false;
    for (std::size_t at = 0; at < line.size(); ++at) {
        isCode = isCode != (line[at] == '`');
        if (isCode || line[at] != '$' || (at > 0 && line[at - 1] == '\\'))
            continue;
        const char next = at + 1 < line.size() ? line[at + 1] : ' ';
        if (open != std::string_view::npos && line[at - 1] != ' ' && !isDigit(next))
            return true;
        open = next == ' ' ? std::string_view::npos : at;
    }
    return false;
}

void reportHiddenSlides(LessonFile& file, const EditedLines& lines) {
    for (std::size_t number = 1; number <= lines.count(); ++number) {
        const std::string_view line = lines.line(number);
        if ((line.starts_with('#') || line.starts_with("<!--")) &&
            line.find("visibility=\"hidden\"") != std::string_view::npos)
            addNotice(file.notices, {{{number, number}},
                                     QT_TRANSLATE_NOOP("text", "other programs hide this slide, but here it is shown"),
                                     QT_TRANSLATE_NOOP("text", "make it a quotation to keep it private")});
    }
}

void reportDialect(const MarkdownBlock& block, bool followsText, const EditedLines& lines,
                   std::vector<FileNotice>& notices) {
    const LineRange range = block.allLines();
    for (std::size_t number = range.first; block.kind != MarkdownBlock::Kind::code && number <= range.last; ++number) {
        if (hasFormula(lines.line(number)))
            addNotice(notices, {{{number, number}},
                                QT_TRANSLATE_NOOP("text", "a formula is shown as it is typed"),
                                QT_TRANSLATE_NOOP("text", "write it with signs such as ⌊n/2⌋, or as a picture")});
    }
    std::size_t above = range.first - 1;
    while (above > 0 && trimmed(lines.line(above)).empty())
        --above;
    if (followsText && above > 0 && isRule(lines.line(above)))
        addNotice(notices, {{{above, above}},
                            QT_TRANSLATE_NOOP("text", "a line of dashes does not begin a new slide"),
                            QT_TRANSLATE_NOOP("text", "write a heading with ## for that")});
}

} // namespace raft
