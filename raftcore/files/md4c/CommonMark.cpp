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
            static_cast<BlockCollector*>(self)->enterSpan(type, detail);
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
        if (table_)
            return enterPartOfTable(type, detail);
        // The text of an item in a tight list is not in a paragraph, so the next block ends it.
        finish(MD_BLOCK_P);
        isVerbatim_ = type == MD_BLOCK_CODE || type == MD_BLOCK_HTML;
        if (type == MD_BLOCK_QUOTE)
            skipped_ = 1;
        else if (type == MD_BLOCK_TABLE)
            table_ = SlideBlock{SlideBlock::Kind::table};
        else if (type == MD_BLOCK_UL || type == MD_BLOCK_OL)
            lists_.push_back(type == MD_BLOCK_OL ? Kind::numbered : Kind::bullet);
        else if (type == MD_BLOCK_LI)
            block_.kind = lists_.back();
        else if (type == MD_BLOCK_H)
            block_ = {Kind::heading, {}, {}, static_cast<const MD_BLOCK_H_DETAIL*>(detail)->level};
        else if (type == MD_BLOCK_CODE)
            isFenced_ = static_cast<const MD_BLOCK_CODE_DETAIL*>(detail)->fence_char != 0;
    }

    void enterSpan(MD_SPANTYPE type, const void* detail) {
        if (type == MD_SPAN_IMG)
            addPicture(static_cast<const MD_SPAN_IMG_DETAIL*>(detail)->src);
        words_.enter(type);
        // Nobody can click a link on a wall, so the class needs to read where it leads.
        if (type == MD_SPAN_A && block_.kind != Kind::heading) {
            const MD_ATTRIBUTE& address = static_cast<const MD_SPAN_A_DETAIL*>(detail)->href;
            words_.addAddress({address.text, address.size});
        }
    }

    void enterPartOfTable(MD_BLOCKTYPE type, const void* detail) {
        using Align = SlideBlock::Align;
        if (type == MD_BLOCK_TR)
            table_->rows.emplace_back();
        if (type != MD_BLOCK_TH)
            return;
        const MD_ALIGN align = static_cast<const MD_BLOCK_TD_DETAIL*>(detail)->align;
        table_->columns.push_back(align == MD_ALIGN_RIGHT    ? Align::right
                                  : align == MD_ALIGN_CENTER ? Align::center
                                                             : Align::left);
    }

    void leave(MD_BLOCKTYPE type) {
        if (skipped_ > 0 && --skipped_ > 0)
            return;
        if (type == MD_BLOCK_TH || type == MD_BLOCK_TD) {
            MarkdownBlock cell;
            std::exchange(words_, {}).finish(cell);
            table_->rows.back().push_back(std::move(cell.text));
        }
        if (table_ && type != MD_BLOCK_TABLE)
            return;
        finish(type);
        table_.reset();
        block_ = {};
        words_ = {};
        isVerbatim_ = false;
        if (type == MD_BLOCK_UL || type == MD_BLOCK_OL)
            lists_.pop_back();
    }

    void add(MD_TEXTTYPE type, std::string_view text) {
        const std::less<const char*> isBefore;
        if (!isBefore(text.data(), text_.data()) && isBefore(text.data(), text_.data() + text_.size())) {
            block_.lines.last = lineAt(static_cast<std::size_t>(text.data() - text_.data()));
            if (block_.lines.first == 0)
                block_.lines.first = block_.lines.last;
        }
        if (isVerbatim_)
            block_.text += text;
        else if (skipped_ == 0)
            words_.add(type, text);
    }

    [[nodiscard]] std::size_t lineAt(std::size_t offset) const {
        return range_.first +
               static_cast<std::size_t>(std::upper_bound(starts_.begin(), starts_.end(), offset) - starts_.begin()) - 1;
    }

    /// A picture need not have any text by which to find its line.
    void addPicture(const MD_ATTRIBUTE& path) {
        const std::size_t from = std::max(done_ + 1, block_.lines.last) - range_.first;
        if (skipped_ > 0 || from >= starts_.size())
            return;
        const std::size_t at = text_.find("![", std::max(afterPicture_, starts_[from]));
        if (at == std::string::npos || path.size == 0)
            return;
        afterPicture_ = at + 1;
        pictures_.push_back({Kind::picture,
                             std::string(path.text, path.size),
                             {lineAt(at), lineAt(at)},
                             static_cast<unsigned>(lists_.size())});
    }

    void finish(MD_BLOCKTYPE type) {
        if (type == MD_BLOCK_QUOTE)
            findQuotedLines();
        if (block_.lines.first != 0)
            addBlock(std::exchange(block_, {}), type);
        for (MarkdownBlock& picture : std::exchange(pictures_, {})) {
            done_ = std::max(done_, picture.lines.last);
            blocks_.push_back(std::move(picture));
        }
    }

    void addBlock(MarkdownBlock block, MD_BLOCKTYPE type) {
        if (type != MD_BLOCK_H)
            block.level = static_cast<unsigned>(lists_.size());
        if (!isVerbatim_)
            std::exchange(words_, {}).finish(block);
        if (type == MD_BLOCK_CODE)
            describeCode(block);
        if (type == MD_BLOCK_TABLE)
            findTableLines(block);
        done_ = block.lines.last;
        // Pandoc writes HTML as code of the kind {=html}.
        const bool isHtml = type == MD_BLOCK_HTML || (block.kind == Kind::code && block.fenced.first != 0 &&
                                                      line(block.fenced.first).ends_with("{=html}"));
        if (isHtml && unindented(block.text).starts_with("<!--"))
            return addComment(block);
        // A step or scenario without an empty line around it, or indented too far, is swallowed by these blocks.
        const bool canSwallow = type == MD_BLOCK_QUOTE || type == MD_BLOCK_TABLE || type == MD_BLOCK_HTML ||
                                (type == MD_BLOCK_P && lists_.empty() && block.text.starts_with("- ")) ||
                                (type == MD_BLOCK_H && !line(block.lines.first).starts_with('#')) ||
                                (type == MD_BLOCK_CODE && !isFenced_ && !block.text.starts_with('#'));
        LineRange swallowed{canSwallow && !isSecondReading_ ? firstLessonLine(block.lines) : 0, block.lines.last};
        if (swallowed.first != 0 && type == MD_BLOCK_H)
            swallowed.first = block.lines.first;
        if (type == MD_BLOCK_TABLE)
            block.text = paragraphOf(*table_);
        if (swallowed.first != 0)
            endBefore(swallowed.first, block);
        const bool isShown = !isHtml && !block.text.empty();
        const bool hasLines = block.lines.first <= block.lines.last;
        if (hasLines && (isShown || type == MD_BLOCK_QUOTE))
            blocks_.push_back(std::move(block));
        else if (hasLines && !isHtml && line(block.lines.first).find("<!--") != std::string_view::npos)
            blocks_.push_back({Kind::comment, {}, block.lines});
        if (swallowed.first != 0)
            BlockCollector(lines_, swallowed, true, blocks_).collect();
    }

    /// The text of code and of a table has a line for each line of the file.
    static void endBefore(std::size_t number, MarkdownBlock& block) {
        block.lines.last = number - 1;
        std::string_view rest = block.text;
        for (std::size_t kept = block.lines.first; kept < number; ++kept)
            takeUntil(rest, '\n');
        block.text.resize(block.text.size() - rest.size());
    }

    void describeCode(MarkdownBlock& code) const {
        code.kind = Kind::code;
        if (!isFenced_)
            return;
        code.fenced = {code.lines.first - 1, code.lines.last + 1};
        while (code.fenced.first > range_.first && line(code.fenced.first).empty())
            --code.fenced.first;
        while (code.fenced.last <= range_.last && line(code.fenced.last).empty())
            ++code.fenced.last;
        const std::string_view end = code.fenced.last <= range_.last ? line(code.fenced.last) : "";
        const bool hasEnd = end.starts_with("```") || end.starts_with("~~~");
        if (!hasEnd)
            code.fenced.last = code.lines.last;
        // Without its closing fence, code goes on to the end of the file, or over the opening fence of the next code.
        bool isUnclosed = !hasEnd;
        for (std::size_t number = code.lines.first; hasEnd && number <= code.lines.last; ++number)
            isUnclosed = isUnclosed || line(number).starts_with(end);
        if (isUnclosed)
            code.kind = Kind::unclosed;
    }

    /// Its rule has no text, and its rows need not have any.
    void findTableLines(MarkdownBlock& table) const {
        const auto isRow = [this](std::size_t number) { return line(number).find('|') != std::string_view::npos; };
        table.kind = Kind::table;
        while (table.lines.first > done_ + 1 && isRow(table.lines.first - 1))
            --table.lines.first;
        table.lines.last = std::clamp(table.lines.first + table_->rows.size(), table.lines.last, range_.last);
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
            if (looksLikeLessonLine(line(number)) || looksLikeAnswer(lines_[number - 1]))
                return number;
        }
        return 0;
    }

    /// For CommonMark, the rest of a comment's last line is HTML too. Pandoc's HTML can have more lines.
    void addComment(const MarkdownBlock& comment) {
        std::size_t last = comment.lines.last;
        while (last >= comment.lines.first && line(last).find("-->") == std::string_view::npos)
            --last;
        if (last < comment.lines.first)
            return blocks_.push_back({Kind::unclosed, {}, comment.allLines()});
        blocks_.push_back(
            {Kind::comment, {}, comment.fenced.first == 0 ? LineRange{comment.lines.first, last} : comment.fenced});
        const std::size_t before = blocks_.size();
        BlockCollector({line(last).substr(line(last).rfind("-->") + 3)}, {1, 1}, true, blocks_).collect();
        for (std::size_t i = before; i < blocks_.size(); ++i)
            std::tie(blocks_[i].lines, blocks_[i].fenced) = std::pair(LineRange{last, last}, LineRange());
        if (last < comment.lines.last)
            BlockCollector(lines_, {last + 1, comment.lines.last}, true, blocks_).collect();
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
    /// The table that is being read.
    std::optional<SlideBlock> table_;
    /// Those of the block that is being read, and where in `text_` the next one is looked for.
    std::vector<MarkdownBlock> pictures_;
    std::size_t afterPicture_ = 0;
    /// The depth within a quotation, whose blocks are of no interest.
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
