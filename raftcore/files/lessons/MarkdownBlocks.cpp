// SPDX-License-Identifier: GPL-3.0-or-later
#include "raftcore/files/lessons/MarkdownBlocks.h"

#include "raftcore/files/lessons/LessonSpelling.h"
#include "raftcore/lesson/MarkupMerge.h"
#include "raftcore/values/Letters.h"

namespace raft {
namespace {

using BlockKind = MarkdownBlock::Kind;

bool hasPiece(std::string_view text, std::string_view piece) { return text.find(piece) != std::string_view::npos; }

/// How far the tests for a step or a scenario look. Without a limit, a long paragraph would take quadratic time.
constexpr std::size_t kLongestOpening = 400;

MarkdownBlock blockOfLine(std::string_view line, LineRange lines) {
    const std::size_t marker = markerLength(line);
    if (marker == 0)
        return {BlockKind::paragraph, std::string(line), lines};
    return {isDigit(line[0]) ? BlockKind::numbered : BlockKind::bullet, std::string(line.substr(marker)), lines, 1};
}

/// Takes the signs off "*An aim.* 8 min".
void readLeadingEmphasis(MarkdownBlock& block) {
    std::string& text = block.text;
    if (block.kind != BlockKind::paragraph || !(text.starts_with('*') || text.starts_with('_')) || text[1] == text[0])
        return;
    for (std::size_t end = text.find(text[0], 2); end != std::string::npos; end = text.find(text[0], end + 1)) {
        const bool endsWord = end + 1 == text.size() || text[end + 1] == ' ' || text[end + 1] == '\n';
        if (endsWord && text[end - 1] != '\\' && text[end - 1] != ' ' && text[end - 1] != text[0]) {
            text.erase(end, 1).erase(0, 1);
            block.emphasized = end - 1;
            return;
        }
    }
}

/// Whether `rest`, which follows `piece` after a space, is a list item that a formatter has joined to it.
bool isJoinedItem(std::string_view piece, std::string_view rest) {
    if (!rest.starts_with("- "))
        return false;
    for (const std::string_view label : {"- **Q", "- **Hint.**", "- **Not", "- **In"}) {
        if (rest.starts_with(label))
            return true;
    }
    const bool isInQuestion = piece.starts_with("- **Q") && !hasPiece(piece, "`{");
    return piece.starts_with("- ") && !isInQuestion && hasPiece(rest.substr(0, rest.find(" - ")), ":");
}

void addPieces(const MarkdownBlock& block, std::vector<MarkdownBlock>& pieces) {
    std::string flat = block.text;
    std::replace(flat.begin(), flat.end(), '\n', ' ');
    const std::string_view text = block.text;
    std::size_t begin = 0;
    LineRange lines{block.lines.first, block.lines.first};
    const auto addUpTo = [&](std::size_t end) {
        const std::string_view piece = text.substr(begin, end - begin);
        pieces.push_back(begin > 0 ? blockOfLine(piece, lines)
                                   : MarkdownBlock{block.kind, std::string(piece), lines, block.level,
                                                   std::min(block.emphasized, end)});
    };
    bool isJoined = false;
    for (std::size_t at = flat.find(' '); at != std::string::npos; at = flat.find(' ', at + 1)) {
        const bool isNewLine = text[at] == '\n';
        const std::string_view rest = std::string_view(flat).substr(at + 1, kLongestOpening);
        const std::string_view line = text.substr(at + 1, text.substr(at + 1, kLongestOpening).find('\n'));
        const std::string_view piece = std::string_view(flat).substr(begin, at - begin);
        // Within a line, "in term 2. `{…}`" is a sentence and an action. Only brackets after the code make it a step.
        const std::size_t marker = markerLength(rest);
        const std::size_t codeEnd = marker > 0 ? rest.find('`', marker + 1) : std::string_view::npos;
        const bool isStep =
            codeEnd != std::string_view::npos && rest.substr(codeEnd).starts_with("` [") && looksLikeStep(rest);
        const bool isScenario = rest.starts_with("Scenario **`") && hasPiece(rest, "`** (seed ");
        const bool isItem = marker > 0 && (rest[0] == '-' || looksLikeStep(rest) || looksLikeScenario(piece));
        if (isStep || isScenario || (isJoined && isJoinedItem(piece, rest)) ||
            (isNewLine && (isItem || looksLikeScenario(line)))) {
            addUpTo(at);
            isJoined = isJoined || !isNewLine || (isStep && looksLikeScenario(piece));
            begin = at + 1;
            lines.first = lines.last + (isNewLine ? 1 : 0);
        }
        lines.last += isNewLine ? 1 : 0;
    }
    lines.last = block.lines.last;
    addUpTo(text.size());
}

} // namespace

bool looksLikeScenario(std::string_view line) {
    line = trimmed(line).substr(0, kLongestOpening);
    if (line.starts_with("Scenario **`"))
        return true;
    std::string spaced = lowerCase(std::string(line));
    std::replace_if(
        spaced.begin(), spaced.end(),
        [](char sign) {
            return hasPiece("*`\\():=,\n", {&sign, 1});
        },
        ' ');
    std::vector<std::string_view> words;
    for (std::string_view rest = trimmed(spaced); !rest.empty(); rest = trimmed(rest))
        words.push_back(takeUntil(rest, ' '));
    if (words.size() < 2 || words[0] == ">" || words[0] == "-")
        return false;
    const bool isCalledSo = words[0] == "scenario";
    const bool hasCode = hasPiece(line, "`");
    // A sentence about a scenario is longer than these, and has no seed right after the name.
    if (words.size() <= 4 && isCalledSo && hasCode && (words.size() == 2 || isDigit(words.back()[0])))
        return true;
    const bool hasSeed = words.size() > 2 && (words[1] == "seed" || words[2].starts_with("seed"));
    return hasSeed &&
           (isCalledSo || hasPiece(line, "**`") || (hasCode && hasPiece(line, "(seed ") && words.size() <= 4));
}

bool looksLikeStep(std::string_view line) {
    line = trimmed(line).substr(0, kLongestOpening);
    const bool isNumbered = !line.empty() && isDigit(line[0]);
    skipLeading(line, "0123456789.)- ");
    const bool hasBrackets = hasPiece(line, "` [") || hasPiece(line, "` \\[") || hasPiece(line, "} [");
    const bool isCode = line.starts_with('`');
    skipLeading(line, "\\`");
    return line.starts_with('{') && (hasBrackets || (isNumbered && isCode));
}

bool looksLikeLessonLine(std::string_view line) {
    return looksLikeScenario(line) || looksLikeStep(line) ||
           (trimmed(line).starts_with("- **Q") && hasPiece(line, "`{"));
}

bool looksLikeAnswer(std::string_view line) {
    const std::string_view item = trimmed(line);
    return line.starts_with("    ") && item.starts_with("- ") &&
           (hasPiece(item, "`: ") || item.substr(0, item.find(' ', 2)).ends_with(':'));
}

std::vector<MarkdownBlock> plainBlocks(std::string_view text) {
    std::vector<MarkdownBlock> blocks;
    CodeFence fence;
    bool mayContinue = false;
    for (std::size_t number = 1; !text.empty(); ++number) {
        const std::string_view whole = takeUntil(text, '\n');
        std::string_view line = trimmed(whole);
        skipLeading(line, " \t");
        const bool wasCode = fence.isOpen();
        const bool isCode = fence.take(whole);
        const std::size_t level = whole.find_first_not_of('#');
        const bool isHeading = level > 0 && level < whole.size() && whole[level] == ' ';
        const bool isBlank = line.find_first_not_of("-=*_ ") == std::string_view::npos;
        if (isCode && !wasCode) {
            blocks.push_back({BlockKind::code, {}, {number + 1, number}, 0, 0, {number, number + 1}});
        } else if (fence.isOpen()) {
            blocks.back().text.append(whole).append("\n");
            blocks.back().lines.last = number;
            blocks.back().fenced.last = number + (text.empty() ? 0 : 1);
        } else if (line.starts_with("<!--") && line.ends_with("-->")) {
            blocks.push_back({BlockKind::comment, {}, {number, number}});
        } else if (isHeading) {
            blocks.push_back({BlockKind::heading,
                              std::string(trimmed(whole.substr(level))),
                              {number, number},
                              static_cast<unsigned>(level)});
        } else if (line.starts_with('>')) {
            blocks.push_back({BlockKind::quotation, {}, {number, number}});
        } else if (!isCode && !isBlank && mayContinue && markerLength(line) == 0 && !looksLikeScenario(line)) {
            blocks.back().text.append("\n").append(line);
            blocks.back().lines.last = number;
        } else if (!isCode && !isBlank) {
            blocks.push_back(blockOfLine(line, {number, number}));
        }
        mayContinue = !isCode && !isBlank && !isHeading && blocks.back().kind != BlockKind::comment;
    }
    for (MarkdownBlock& block : blocks) {
        readLeadingEmphasis(block);
        if (block.kind == BlockKind::numbered && hasPiece(block.text, "` \\[")) {
            replaceAll(block.text, "\\[", "[");
            replaceAll(block.text, "\\]", "]");
            replaceAll(block.text, "\\>", ">");
        }
    }
    return blocks;
}

std::vector<MarkdownBlock> withStepsApart(std::vector<MarkdownBlock> blocks) {
    std::vector<MarkdownBlock> pieces;
    for (MarkdownBlock& block : blocks) {
        if (block.kind == BlockKind::paragraph || block.kind == BlockKind::numbered || block.kind == BlockKind::bullet)
            addPieces(block, pieces);
        else
            pieces.push_back(std::move(block));
    }
    return pieces;
}

bool isRule(std::string_view line) {
    return line.find_first_not_of("-*_ \t") == std::string_view::npos &&
           std::count_if(line.begin(), line.end(), [](char sign) { return sign != ' ' && sign != '\t'; }) >= 3;
}

bool isLinkDefinition(std::string_view line) {
    return line.starts_with('[') && line.substr(std::min(line.find(']'), line.size())).starts_with("]: ");
}

std::string editedBlock(const EditedLines& file, LineRange block, const std::string& before, const std::string& after) {
    std::string source;
    std::string definitions = "\n\n";
    for (std::size_t number = 1; number <= file.count(); ++number) {
        if (number >= block.first && number <= block.last)
            source.append(source.empty() ? "" : "\n").append(file.line(number));
        else if (isLinkDefinition(file.line(number)))
            definitions.append(file.line(number)).append("\n");
    }
    const auto readingOf = [&definitions](const std::string& text) {
        std::vector<std::pair<MarkdownBlock::Kind, std::string>> reading;
        for (MarkdownBlock& each : markdownBlocks(text + definitions)) {
            replaceAll(each.text, "\n", " ");
            reading.emplace_back(each.kind, std::move(each.text));
        }
        return reading;
    };
    const std::string merged = withSameChange(trimmed(source), before, after);
    return readingOf(merged) == readingOf(after) ? merged : after;
}

} // namespace raft
