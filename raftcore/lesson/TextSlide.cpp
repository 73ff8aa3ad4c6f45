// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/lesson/TextSlide.h"

#include "raftcore/lesson/Lesson.h"
#include "raftcore/values/Letters.h"

namespace raft {

/// "| a | b\|c |"
static std::vector<std::string> cellsOf(std::string_view row) {
    row = trimmed(row).substr(1);
    std::vector<std::string> cells(1);
    for (std::size_t at = 0; at < row.size(); ++at) {
        if (row[at] == '|') {
            cells.emplace_back();
            continue;
        }
        at += row.substr(at).starts_with("\\|") ? 1U : 0U;
        cells.back() += row[at];
    }
    if (cells.size() > 1 && cells.back().empty())
        cells.pop_back();
    for (std::string& cell : cells)
        cell = std::string(trimmed(cell));
    return cells;
}

static void readTable(std::string_view lines, SlideBlock& table) {
    using Align = SlideBlock::Align;
    table.rows.push_back(cellsOf(takeUntil(lines, '\n')));
    for (const std::string& rule : cellsOf(takeUntil(lines, '\n')))
        table.columns.push_back(!rule.ends_with(':')    ? Align::left
                                : rule.starts_with(':') ? Align::center
                                                        : Align::right);
    while (!lines.empty())
        table.rows.push_back(cellsOf(takeUntil(lines, '\n')));
    for (const std::vector<std::string>& row : table.rows)
        table.columns.resize(std::max(table.columns.size(), row.size()), Align::left);
    for (std::vector<std::string>& row : table.rows)
        row.resize(table.columns.size());
}

SlideBlock slideBlockOf(std::string_view paragraph) {
    SlideBlock block;
    const std::size_t indent = std::min(paragraph.find_first_not_of(' '), paragraph.size());
    block.depth = static_cast<unsigned>(indent / 2);
    paragraph.remove_prefix(indent);
    const std::size_t firstEnd = paragraph.find('\n');
    if (firstEnd != std::string_view::npos && paragraph.starts_with("```")) {
        block.kind = SlideBlock::Kind::code;
        block.text = paragraph.substr(firstEnd + 1, paragraph.rfind('\n') - firstEnd);
    } else if (firstEnd != std::string_view::npos && paragraph.starts_with('|')) {
        block.kind = SlideBlock::Kind::table;
        readTable(paragraph, block);
    } else {
        const std::size_t marker = markerLength(paragraph);
        block.kind = marker > 0 ? SlideBlock::Kind::point : SlideBlock::Kind::prose;
        block.marker = trimmed(paragraph.substr(0, marker));
        block.text = paragraph.substr(marker);
    }
    return block;
}

static std::string tableText(const SlideBlock& table) {
    std::vector<std::string> lines;
    for (const std::vector<std::string>& row : table.rows) {
        std::string& line = lines.emplace_back("|");
        for (std::string cell : row) {
            replaceAll(cell, "|", "\\|");
            line += " " + cell + " |";
        }
    }
    std::string rule = "|";
    for (const SlideBlock::Align align : table.columns)
        rule += align == SlideBlock::Align::left ? "---|" : align == SlideBlock::Align::center ? ":-:|" : "--:|";
    lines.insert(lines.begin() + 1, rule);
    return listOf(lines, "\n");
}

std::string paragraphOf(const SlideBlock& block) {
    const std::string indent(std::size_t{2} * block.depth, ' ');
    if (block.kind == SlideBlock::Kind::table)
        return indent + tableText(block);
    if (block.kind != SlideBlock::Kind::code)
        return indent + (block.marker.empty() ? "" : block.marker + " ") + block.text;
    std::string fence = "```";
    while (block.text.find(fence) != std::string::npos)
        fence += fence;
    return indent + fence + "\n" + block.text + fence;
}

void tidyLists(std::vector<std::string>& paragraphs) {
    // For each open list, the least number of its next point.
    std::vector<std::uint32_t> next;
    for (std::string& paragraph : paragraphs) {
        SlideBlock block = slideBlockOf(paragraph);
        block.depth = std::min(block.depth, static_cast<unsigned>(next.size()));
        const bool isPoint = block.kind == SlideBlock::Kind::point;
        next.resize(block.depth + (isPoint ? 1 : 0));
        if (isPoint && isDigit(block.marker.front())) {
            const std::uint32_t own = std::max(leadingNumber(block.marker), next.back());
            block.marker = number(own) + ".";
            next.back() = own + 1;
        } else if (isPoint) {
            next.back() = 0;
        }
        paragraph = paragraphOf(block);
    }
}

std::vector<std::string> proseOf(const TextSlide& slide) {
    std::vector<std::string> lines;
    for (const std::string& paragraph : slide.paragraphs) {
        const SlideBlock block = slideBlockOf(paragraph);
        if (block.isText())
            lines.emplace_back(trimmed(paragraph));
        for (const std::vector<std::string>& row : block.rows)
            lines.push_back(listOf(row, " · "));
        for (std::string_view rest = block.text; block.kind == SlideBlock::Kind::code && !rest.empty();)
            lines.push_back(literalLine(takeUntil(rest, '\n')));
    }
    std::erase(lines, "");
    return lines;
}

std::string wordsOf(const TextSlide& slide) {
    std::vector<std::string> lines = proseOf(slide);
    for (std::string& line : lines)
        line = withoutMarkup(line.substr(line.starts_with("- ") ? 2 : 0));
    return listOf(lines, "\n");
}

std::size_t markerLength(std::string_view line) {
    const std::size_t digits = std::min(line.find_first_not_of("0123456789"), line.size());
    return line.substr(digits).starts_with(digits > 0 ? ". " : "- ") ? digits + 2 : 0;
}

bool isTableRule(std::string_view line) {
    return trimmed(line).starts_with('|') && line.find('-') != std::string_view::npos &&
           line.find_first_not_of("|-: ") == std::string_view::npos;
}

} // namespace raft
