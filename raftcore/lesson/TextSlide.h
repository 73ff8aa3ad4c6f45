// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// What a lecture shows without a run.

namespace raft {

struct TextSlide {
    /// Each is one block of Markdown, as `paragraphOf` writes it. Plain prose is its own paragraph.
    std::vector<std::string> paragraphs{};
    /// Their paths, as the file has them.
    std::vector<std::string> pictures{};
    bool operator==(const TextSlide&) const = default;

    [[nodiscard]] bool empty() const { return paragraphs.empty() && pictures.empty(); }
};

/// A paragraph of a slide, taken apart.
struct SlideBlock {
    enum class Kind : std::uint8_t { prose, point, code, table };
    enum class Align : std::uint8_t { left, center, right };
    Kind kind = Kind::prose;
    /// With the markup of a step's text. Code is verbatim, and has a line feed after each line.
    std::string text{};
    /// The number of points that it stands below.
    unsigned depth = 0;
    /// How a point begins: "-" or "12.".
    std::string marker{};
    /// The cells of a table, with markup. The first row is its head, and each has a cell for each column.
    std::vector<std::vector<std::string>> rows{};
    std::vector<Align> columns{};

    [[nodiscard]] bool isText() const { return kind == Kind::prose || kind == Kind::point; }
};

SlideBlock slideBlockOf(std::string_view paragraph);
/// The opposite. Two spaces in front stand for each level of depth.
std::string paragraphOf(const SlideBlock& block);

/// Makes lists what Markdown would make of them: "1. 1. 1." counts on, and nothing is deeper than the point above it
/// allows.
void tidyLists(std::vector<std::string>& paragraphs);

/// The slide as lines of text with markup, for where there is no room for indentation, columns or pictures.
std::vector<std::string> proseOf(const TextSlide& slide);
/// The same as plain text, without the dashes of points.
std::string wordsOf(const TextSlide& slide);

/// The length of the "- " or "12. " that a line begins with; 0 if there is none.
std::size_t markerLength(std::string_view line);
/// Whether a line is like "|---|--:|", which stands below the head of a table.
bool isTableRule(std::string_view line);

} // namespace raft
