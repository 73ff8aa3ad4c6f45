// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/md4c/InlineText.h"
#include "raftcore/lesson/Lesson.h"
#include "raftcore/values/Letters.h"

#include <functional>
#include <utility>

// md4c reports no places of blocks. But the texts that it reports point into the input, which gives their lines.

namespace raft {
namespace {

using SourceLines = std::vector<std::string_view>;

std::string_view unindented(std::string_view line) {
    skipLeading(line, " \t");
    return trimmed(line);
}

/// Empties the lines of YAML or TOML at the beginning, which CommonMark would take for a rule and a heading.
void takeFrontMatter(SourceLines& lines, std::vector<MarkdownBlock>& blocks) {
    if (lines.size() < 2 || (trimmed(lines[0]) != "---" && trimmed(lines[0]) != "+++"))
        return;
    const auto end = std::find_if(lines.begin() + 1, lines.end(), [&lines](std::string_view line) {
        return trimmed(line) == trimmed(lines[0]) || trimmed(line) == "...";
    });
    if (end == lines.end() || trimmed(lines[1]).empty() || std::any_of(lines.begin(), end, looksLikeLessonLine))
        return;
    MarkdownBlock block{MarkdownBlock::Kind::frontMatter, {}, {1, static_cast<std::size_t>(end - lines.begin()) + 1}};
    for (auto line = lines.begin(); line <= end; *line++ = {}) {
        if (!line->starts_with("title:") && !line->starts_with("title ="))
            continue;
        std::string_view title = trimmed(line->substr(line->find_first_of(":=") + 1));
        if (title.size() > 1 && (title[0] == '"' || title[0] == '\''))
            title = title.substr(1, title.size() - 2);
        block.text = literalText(title);
    }
    blocks.push_back(std::move(block));
}

/// Empties Pandoc's own kinds of table, which mark their columns with "  --- ---" or "+---+---+".
void removePandocTables(SourceLines& lines) {
    const auto isDashes = [](std::string_view line) {
        return line.starts_with("  --") && line.find_first_not_of("- ") == std::string_view::npos;
    };
    const auto isRow = [&lines](std::size_t i) { return !trimmed(lines[i]).empty() && !looksLikeLessonLine(lines[i]); };
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const bool isGrid = lines[i].starts_with("+--");
        if (!isGrid && !(isDashes(lines[i]) && lines[i].find("- -") != std::string_view::npos))
            continue;
        std::size_t first = i;
        while (!isGrid && first > 0 && isRow(first - 1) && lines[first - 1].starts_with("  "))
            --first;
        // A table with a line above it has empty lines between its rows, and ends with the same line.
        const std::string_view top = first < i && isDashes(lines[first]) ? lines[first] : "";
        const auto belongs = [&](std::size_t row) {
            if (isGrid)
                return lines[row].starts_with('+') || lines[row].starts_with('|');
            return (isRow(row) && lines[row].starts_with("  ")) ||
                   (!top.empty() && lines[row].empty() && lines[row - 1] != top);
        };
        while (i + 1 < lines.size() && belongs(i + 1))
            ++i;
        for (; first <= i; ++first)
            lines[first] = {};
    }
}

class BlockCollector {
    using Kind = MarkdownBlock::Kind;

public:
    /// Reads a range of the lines. In a second reading, they lose their indentation.
    BlockCollector(const SourceLines& lines, LineRange range, bool isSecondReading, std::vector<MarkdownBlock>& blocks)
        : lines_(lines)
        , range_(range)
        , isSecondReading_(isSecondReading)
        , blocks_(blocks) {
        for (std::size_t number = range.first; number <= range.last; ++number) {
            starts_.push_back(text_.size());
            text_.append(isSecondReading ? unindented(lines[number - 1]) : lines[number - 1]).append("\n");
        }
    }

    void collect() {
        MD_PARSER parser{};
        parser.flags = MD_FLAG_TABLES;
        parser.enter_block = [](MD_BLOCKTYPE type, void* detail, void* self) {
            static_cast<BlockCollector*>(self)->enter(type, detail);
            return 0;
        };
        parser.leave_block = [](MD_BLOCKTYPE type, void* /*detail*/, void* self) {
            static_cast<BlockCollector*>(self)->leave(type);
            return 0;
        };
        parser.enter_span = [](MD_SPANTYPE type, void* detail, void* self) {
            if (type == MD_SPAN_IMG)
                static_cast<BlockCollector*>(self)->addPicture(static_cast<const MD_SPAN_IMG_DETAIL*>(detail)->src);
            static_cast<BlockCollector*>(self)->words_.enter(type);
            return 0;
        };
        parser.leave_span = [](MD_SPANTYPE type, void* /*detail*/, void* self) {
            static_cast<BlockCollector*>(self)->words_.leave(type);
            return 0;
        };
        parser.text = [](MD_TEXTTYPE type, const MD_CHAR* text, MD_SIZE size, void* self) {
            static_cast<BlockCollector*>(self)->add(type, {text, size});
            return 0;
        };
        md_parse(text_.data(), static_cast<MD_SIZE>(text_.size()), &parser, this);
    }

private:
    [[nodiscard]] std::string_view line(std::size_t number) const { return unindented(lines_[number - 1]); }

    void enter(MD_BLOCKTYPE type, const void* detail) {
        if (skipped_ > 0) {
            ++skipped_;
            return;
        }
        // The text of an item in a tight list is not in a paragraph, so the next block ends it.
        finish(MD_BLOCK_P);
        isVerbatim_ = type == MD_BLOCK_CODE || type == MD_BLOCK_HTML;
        if (type == MD_BLOCK_QUOTE || type == MD_BLOCK_TABLE)
            skipped_ = 1;
        else if (type == MD_BLOCK_UL || type == MD_BLOCK_OL)
            lists_.push_back(type == MD_BLOCK_OL ? Kind::numbered : Kind::bullet);
        else if (type == MD_BLOCK_LI)
            block_.kind = lists_.back();
        else if (type == MD_BLOCK_H)
            block_ = {Kind::heading, {}, {}, static_cast<const MD_BLOCK_H_DETAIL*>(detail)->level};
        else if (type == MD_BLOCK_CODE)
            isFenced_ = static_cast<const MD_BLOCK_CODE_DETAIL*>(detail)->fence_char != 0;
    }

    void leave(MD_BLOCKTYPE type) {
        if (skipped_ > 0 && --skipped_ > 0)
            return;
        finish(type);
        block_ = {};
        words_ = {};
        isVerbatim_ = false;
        if (type == MD_BLOCK_UL || type == MD_BLOCK_OL)
            lists_.pop_back();
    }

    void add(MD_TEXTTYPE type, std::string_view text) {
        const std::less<const char*> isBefore;
        if (!isBefore(text.data(), text_.data()) && isBefore(text.data(), text_.data() + text_.size())) {
            const auto next =
                std::upper_bound(starts_.begin(), starts_.end(), static_cast<std::size_t>(text.data() - text_.data()));
            block_.lines.last = range_.first + static_cast<std::size_t>(next - starts_.begin()) - 1;
            if (block_.lines.first == 0)
                block_.lines.first = block_.lines.last;
        }
        if (isVerbatim_)
            block_.text += text;
        else if (skipped_ == 0)
            words_.add(type, text);
    }

    /// A picture need not have any text by which to find its line.
    void addPicture(const MD_ATTRIBUTE& path) {
        for (std::size_t number = done_ + 1; skipped_ == 0 && path.size > 0 && number <= range_.last; ++number) {
            if (line(number).find("![") != std::string_view::npos)
                return blocks_.push_back({Kind::picture, std::string(path.text, path.size), {number, number}});
        }
    }

    void finish(MD_BLOCKTYPE type) {
        if (type == MD_BLOCK_QUOTE)
            findQuotedLines();
        if (block_.lines.first == 0)
            return;
        MarkdownBlock block = std::exchange(block_, {});
        done_ = block.lines.last;
        if (type != MD_BLOCK_H)
            block.level = static_cast<unsigned>(lists_.size());
        if (!isVerbatim_)
            std::exchange(words_, {}).finish(block);
        if (type == MD_BLOCK_CODE)
            block.kind = isFenced_ && isUnclosed(block.lines) ? Kind::unclosed : Kind::code;
        if (type == MD_BLOCK_HTML && unindented(block.text).starts_with("<!--"))
            return addAfterComment(block);
        // A step or scenario without an empty line around it, or indented too far, is swallowed by these blocks.
        const bool canSwallow = type == MD_BLOCK_QUOTE || type == MD_BLOCK_TABLE || type == MD_BLOCK_HTML ||
                                (type == MD_BLOCK_H && !line(block.lines.first).starts_with('#')) ||
                                (type == MD_BLOCK_CODE && !isFenced_ && !block.text.starts_with('#'));
        LineRange swallowed{canSwallow && !isSecondReading_ ? firstLessonLine(block.lines) : 0, block.lines.last};
        if (swallowed.first != 0 && type == MD_BLOCK_H)
            swallowed.first = block.lines.first;
        if (swallowed.first != 0)
            block.lines.last = swallowed.first - 1;
        const bool isShown = type != MD_BLOCK_TABLE && type != MD_BLOCK_HTML && !block.text.empty();
        if (block.lines.first <= block.lines.last && (isShown || type == MD_BLOCK_QUOTE))
            blocks_.push_back(std::move(block));
        if (swallowed.first != 0)
            BlockCollector(lines_, swallowed, true, blocks_).collect();
    }

    /// A quotation can begin and end with lines that have no text, or have none at all.
    void findQuotedLines() {
        LineRange& quoted = block_.lines;
        block_.kind = Kind::quotation;
        for (std::size_t number = done_ + 1; quoted.first == 0 && number <= range_.last; ++number) {
            if (line(number).starts_with('>'))
                quoted = {number, number};
            else if (line(number).ends_with('>') || line(number).starts_with('#'))
                return;
        }
        while (quoted.first > done_ + 1 && line(quoted.first - 1).starts_with('>'))
            --quoted.first;
        while (quoted.first != 0 && quoted.last < range_.last && line(quoted.last + 1).starts_with('>'))
            ++quoted.last;
    }

    /// 0 if there is none.
    [[nodiscard]] std::size_t firstLessonLine(LineRange range) const {
        for (std::size_t number = range.first; number <= range.last; ++number) {
            if (looksLikeLessonLine(line(number)))
                return number;
        }
        return 0;
    }

    /// Without its closing fence, code goes on to the end of the file, or over the opening fence of the next code.
    [[nodiscard]] bool isUnclosed(LineRange code) const {
        if (firstLessonLine(code) == 0)
            return false;
        std::size_t end = code.last + 1;
        while (end <= range_.last && line(end).empty())
            ++end;
        if (end > range_.last)
            return true;
        for (std::size_t number = code.first; number <= code.last; ++number) {
            if (line(number).starts_with(line(end)))
                return true;
        }
        return false;
    }

    /// For CommonMark, the rest of a comment's last line is HTML too.
    void addAfterComment(const MarkdownBlock& comment) {
        const std::size_t end = comment.text.rfind("-->");
        if (end == std::string::npos) {
            if (firstLessonLine(comment.lines) != 0)
                blocks_.push_back({Kind::unclosed, {}, comment.lines});
            return;
        }
        const std::size_t before = blocks_.size();
        const std::string_view rest = std::string_view(comment.text).substr(end + 3);
        BlockCollector({rest}, {1, 1}, true, blocks_).collect();
        for (std::size_t i = before; i < blocks_.size(); ++i)
            blocks_[i].lines = {comment.lines.last, comment.lines.last};
    }

    const SourceLines& lines_;
    LineRange range_;
    bool isSecondReading_;
    std::vector<MarkdownBlock>& blocks_;
    /// What md4c reads, and where each of its lines begins.
    std::string text_;
    std::vector<std::size_t> starts_;
    /// The last line of the blocks so far.
    std::size_t done_ = range_.first - 1;
    MarkdownBlock block_;
    InlineText words_;
    std::vector<Kind> lists_;
    /// The depth within a quotation or table, whose blocks are of no interest.
    int skipped_ = 0;
    bool isVerbatim_ = false;
    bool isFenced_ = false;
};

} // namespace

std::vector<MarkdownBlock> markdownBlocks(std::string_view text) {
    SourceLines lines;
    while (!text.empty())
        lines.push_back(takeUntil(text, '\n'));
    std::vector<MarkdownBlock> blocks;
    takeFrontMatter(lines, blocks);
    removePandocTables(lines);
    BlockCollector(lines, {1, lines.size()}, false, blocks).collect();
    return blocks;
}

} // namespace raft
