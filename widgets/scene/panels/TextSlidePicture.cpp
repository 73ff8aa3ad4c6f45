// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/TextSlidePicture.h"

#include "raftcore/values/Letters.h"
#include "raftcore/values/Typesetting.h"

#include <cmath>
#include <numeric>

namespace scene {
namespace {

/// The width of a column of code, in em. Our font's letters differ in width, so this only places what spaces align.
constexpr double kCodePitch = 0.56;

/// Tabs as spaces.
std::string expanded(std::string_view line) {
    constexpr std::size_t kTabWidth = 4;
    std::string text;
    for (const char sign : line)
        text.append(sign == '\t' ? kTabWidth - text.size() % kTabWidth : 1, sign == '\t' ? ' ' : sign);
    return text;
}

/// Narrow columns keep the width that they want, and the others share the rest.
std::vector<double> sharedWidths(std::vector<double> wanted, double room) {
    std::vector<double> sorted = wanted;
    std::sort(sorted.begin(), sorted.end());
    double most = room;
    for (std::size_t i = 0; i < sorted.size(); room -= sorted[i++]) {
        most = room / static_cast<double>(sorted.size() - i);
        if (sorted[i] > most)
            break;
    }
    for (double& width : wanted)
        width = std::min(width, most);
    return wanted;
}

/// Draws blocks one below the other.
class SlideColumn {
public:
    SlideColumn(Sketch& sketch, const Rect& column, double size) : sketch_(sketch), rest_(column), size_(size) {}

    void add(const raft::SlideBlock& block) {
        PlacedBlock& placed = blocks_.emplace_back(PlacedBlock{block, rest_});
        const double indent = block.depth * kPointIndent * size_;
        placed.box.x += indent;
        placed.box.width -= indent;
        if (block.kind == raft::SlideBlock::Kind::code)
            drawCode(placed);
        else if (block.kind == raft::SlideBlock::Kind::table)
            drawTable(placed);
        else
            drawText(placed);
        rest_.y = placed.box.bottom() + 1.5 * kParagraphGap * size_;
    }

    [[nodiscard]] double end() const { return rest_.y; }
    /// True if a line of code or a word of a table has no room. Those are not broken.
    [[nodiscard]] bool isTooNarrow() const { return isTooNarrow_; }
    [[nodiscard]] std::vector<PlacedBlock> blocks() && { return std::move(blocks_); }

private:
    void drawText(PlacedBlock& placed) {
        const raft::SlideBlock& block = placed.block;
        Rect words = placed.box;
        if (block.kind == raft::SlideBlock::Kind::point) {
            const Font font{size_, Weight::bold};
            const std::string marker = block.marker != "-" ? block.marker : block.depth % 2 == 0 ? "•" : "–";
            sketch_.centeredText({words.x, words.y + kTextLine * size_ / 2}, marker, font, sketch_.theme().accent,
                                 Anchor::left);
            const double indent = std::max(kPointIndent * size_, sketch_.measure().width(marker + " ", font));
            words.x += indent;
            words.width -= indent;
        }
        isTooNarrow_ = isTooNarrow_ || words.width < rest_.width / 3;
        placed.box.height = drawMarked(sketch_, {block.text}, words, size_) - words.y;
    }

    void drawCode(PlacedBlock& placed) {
        const Font font{kBlockLetters * size_, Weight::regular};
        Rect& box = placed.box;
        const auto lines = static_cast<double>(std::count(placed.block.text.begin(), placed.block.text.end(), '\n'));
        box.height = lines * kTextLine * font.size + 2 * kBlockAbove * size_;
        sketch_.box(box, kBlockAbove * size_, sketch_.theme().window, {sketch_.theme().line, 1});
        const double left = box.x + kBlockSide * size_;
        double y = box.y + kBlockAbove * size_ + kTextLine * font.size / 2;
        for (std::string_view rest = placed.block.text; !rest.empty(); y += kTextLine * font.size) {
            const std::string line = expanded(raft::takeUntil(rest, '\n'));
            double x = left;
            for (std::size_t begin = line.find_first_not_of(' '); begin != std::string::npos;) {
                const std::string_view piece = std::string_view(line).substr(begin, line.find("  ", begin) - begin);
                x = std::max(x, left + static_cast<double>(begin) * kCodePitch * font.size);
                sketch_.centeredText({x, y}, piece, font, sketch_.theme().ink, Anchor::left);
                x += sketch_.measure().width(piece, font) + kCodePitch * font.size;
                begin = line.find_first_not_of(' ', begin + piece.size());
            }
            isTooNarrow_ = isTooNarrow_ || x > box.right();
        }
    }

    /// The widths that the columns want. Notes whether their longest words have room.
    void measureTable(PlacedBlock& placed, double size) {
        const double margins = 2 * kBlockSide * size_ + 1;
        std::vector<double> wanted(placed.block.columns.size(), margins);
        std::vector<double> least = wanted;
        for (const std::vector<std::string>& row : placed.block.rows) {
            for (std::size_t i = 0; i < row.size(); ++i) {
                const auto widthOf = [&](std::string_view text) {
                    return sketch_.measure().width(text, {size, Weight::bold}) + margins;
                };
                const std::string text = raft::withoutMarkup(row[i]);
                wanted[i] = std::max(wanted[i], widthOf(text));
                for (std::size_t at = 0; at < text.size(); at = raft::nextLineEnd(text, at))
                    least[i] =
                        std::max(least[i], widthOf(raft::trimmed(text.substr(at, raft::nextLineEnd(text, at) - at))));
            }
        }
        placed.columns = sharedWidths(std::move(wanted), placed.box.width);
        for (std::size_t i = 0; i < least.size(); ++i)
            isTooNarrow_ = isTooNarrow_ || least[i] > placed.columns[i];
    }

    void drawTable(PlacedBlock& placed) {
        const double size = kBlockLetters * size_;
        measureTable(placed, size);
        Rect& box = placed.box;
        box.width = std::accumulate(placed.columns.begin(), placed.columns.end(), 0.0);
        for (const std::vector<std::string>& row : placed.block.rows) {
            const bool isHead = placed.rows.empty();
            const double top = box.bottom() + kBlockAbove * size_;
            double end = top + kTextLine * size;
            double x = box.x;
            for (std::size_t i = 0; i < row.size(); x += placed.columns[i++]) {
                const Anchor anchor = std::array{Anchor::left, Anchor::middle,
                                                 Anchor::right}[static_cast<std::size_t>(placed.block.columns[i])];
                const SlideParagraph cell{row[i],
                                          isHead ? SlideParagraph::Style::strong : SlideParagraph::Style::plain};
                const Rect within{x + kBlockSide * size_, top, placed.columns[i] - 2 * kBlockSide * size_, 0};
                end = std::max(end, drawMarked(sketch_, cell, within, size, anchor));
            }
            placed.rows.push_back(end - top + 2 * kBlockAbove * size_);
            box.height += placed.rows.back();
            sketch_.line({box.x, box.bottom()}, {box.right(), box.bottom()},
                         {isHead ? sketch_.theme().accent : sketch_.theme().faint, size / (isHead ? 12 : 24)});
        }
    }

    Sketch& sketch_;
    /// Begins where the next block does.
    Rect rest_;
    double size_;
    std::vector<PlacedBlock> blocks_;
    bool isTooNarrow_ = false;
};

} // namespace

TextSlidePicture textSlide(const std::string& title, const raft::TextSlide& slide, bool isTitle, const Canvas& canvas) {
    // In heights of a slide in 16:9.
    constexpr double kAroundTextSlide = 0.09;
    constexpr double kPointLetters = 0.047;
    constexpr double kHeadingLetters = 0.068;
    constexpr double kLectureTitleLetters = 0.095;
    constexpr double kAboveTitle = 0.2;
    constexpr double kWordsBesidePicture = 0.5;
    const double unit = std::min(canvas.size.height, canvas.size.width * 9 / 16);
    const Rect page = Rect{0, 0, canvas.size.width, canvas.size.height}.grown(-kAroundTextSlide * unit);
    const bool standsAlone = slide.empty() || (isTitle && slide.pictures.empty());
    const double width = slide.pictures.empty() ? page.width : kWordsBesidePicture * page.width;
    for (double scale = 1;; scale *= kTextShrinks) {
        Sketch sketch(canvas.theme, canvas.measure);
        const double letters = kPointLetters * unit * scale;
        const double heading = (standsAlone ? kLectureTitleLetters : kHeadingLetters) * unit * std::sqrt(scale);
        const double above = page.y + (standsAlone ? kAboveTitle * unit * scale : 0);
        const double top = drawMarked(sketch, {raft::literalText(title), SlideParagraph::Style::strong},
                                      {page.x, above, page.width, 0}, heading) +
                           1.5 * kParagraphGap * heading;
        SlideColumn column(sketch, {page.x, top, width, 0}, letters);
        for (const std::string& paragraph : slide.paragraphs)
            column.add(raft::slideBlockOf(paragraph));
        const double end = column.end();
        if ((end > canvas.size.height || column.isTooNarrow()) && letters > 1)
            continue;
        const double left = slide.paragraphs.empty() ? page.x : page.x + width + kAroundTextSlide * unit / 2;
        return {{canvas.size, canvas.theme.stage, {std::move(sketch).layer(LayerKind::words, true)}, {}},
                {left, top, page.right() - left, page.bottom() - top},
                {{page.x, above, page.width, top - above}, heading},
                {{page.x, top, width, std::max(end, page.bottom()) - top}, letters},
                std::move(column).blocks()};
    }
}

} // namespace scene
