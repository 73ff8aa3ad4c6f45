// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/MessageBanner.h"

#include "widgets/scene/logs/EntryCell.h"

namespace scene {

namespace {

class BannerPainter {
public:
    BannerPainter(Sketch& sketch, const LogGeometry& geometry, const Rect& banner)
        : sketch_(sketch)
        , theme_(sketch.theme())
        , geometry_(geometry)
        , banner_(banner)
        , font_{std::max(geometry.texts.least, std::min(geometry.fonts.term, std::floor(banner.height * 0.62))),
                Weight::bold}
        , before_(banner.grown(-kInset)) {}

    void draw(const OpenMessage& open, const MessageWords& said, double y) {
        sketch_.box(banner_, 6, blended(faded(theme_.accent, 0.07), theme_.stage), {faded(theme_.accent, 0.6), 1, {}});
        if (open.comparison)
            drawCells(*open.comparison, open.entries, y);
        const bool objects = open.comparison && !open.comparison->objection.empty();
        const std::string kind = raft::messageKindName(open.message->kind());
        // From the most needed on. The name of a field stands next to its cell, the title at the far end.
        write(objects ? said.outcome : "", Weight::semiBold, theme_.danger, false);
        const std::string field = hasCell_ ? said.term.substr(0, said.term.find(' ')) : said.term;
        if (!write(field, Weight::medium, theme_.ink, true, true))
            write(said.term, Weight::medium, theme_.ink, true);
        if (!write(said.title, Weight::bold, theme_.ink, false))
            write(kind, Weight::bold, theme_.ink, false);
        write(said.index, Weight::medium, theme_.ink, true);
        write(said.rest, Weight::regular, theme_.ink, false);
    }

private:
    static constexpr double kInset = 7;

    [[nodiscard]] bool isShown(raft::Index index) const {
        return index > geometry_.folded && index <= geometry_.columns;
    }

    [[nodiscard]] Rect inBanner(raft::Index index) const {
        Rect cell = geometry_.cellAt(index, banner_.y + 2);
        cell.height = banner_.height - 4;
        return cell;
    }

    void drawCells(const LogComparison& named, std::span<const raft::Entry> entries, double y) {
        hasCell_ = isShown(named.index);
        Rect taken = hasCell_ ? drawCompared(named, y) : Rect{};
        const raft::Index last = std::min<raft::Index>(geometry_.columns, named.index + entries.size());
        for (raft::Index index = std::max(named.index, geometry_.folded) + 1; index <= last; ++index) {
            const raft::Entry& entry = entries[static_cast<std::size_t>(index - named.index - 1)];
            const Rect cell = inBanner(index);
            drawEntry(sketch_, cell, entryFact(index, entry, EntryState::uncommitted), shortCommand(entry),
                      {font_.size, geometry_.texts.least});
            taken = taken.united(cell);
        }
        if (named.isForVote && named.ownIndex != named.index && isShown(named.ownIndex))
            sketch_.box(geometry_.cellAt(named.ownIndex, y).grown(2), 6, {}, {colorOf(named), 2.4, {}});
        if (!taken.empty()) {
            after_ = {taken.right() + kInset, banner_.y, banner_.right() - taken.right() - 2 * kInset, banner_.height};
            before_.width = taken.left() - kInset - before_.x;
        }
        if (!isSigned_)
            write(named.sign(), Weight::bold, colorOf(named), true);
    }

    [[nodiscard]] Color colorOf(const LogComparison& named) const {
        return named.passes == false ? theme_.danger : theme_.accent;
    }

    /// A frame joins the term that the message names and the entry that it meets.
    Rect drawCompared(const LogComparison& named, double y) {
        const Rect cell = inBanner(named.index);
        const std::string term = std::to_string(named.term);
        const std::string both = term + " " + named.sign();
        isSigned_ = sketch_.measure().width(both, font_) <= cell.width - 2;
        sketch_.centeredText(cell.center(), isSigned_ ? both : elided(sketch_.measure(), term, font_, cell.width),
                             font_, theme_.ink);
        const Rect frame = named.ownIndex == named.index ? cell.united(geometry_.cellAt(named.index, y)) : cell;
        sketch_.box(frame.grown(2), 6, {}, {colorOf(named), 2.4, {}});
        return cell;
    }

    /// Writes a text before the cells, near them or far from them; failing that, after them. False if it fits nowhere.
    bool write(const std::string& text, Weight weight, Color color, bool isNear, bool isOnlyBefore = false) {
        const Font font{std::max(geometry_.texts.least, std::floor(font_.size * 0.88)), weight};
        const double width = sketch_.measure().width(text, font);
        const bool isBefore = width <= before_.width;
        if (text.empty() || (!isBefore && (isOnlyBefore || width > after_.width)))
            return false;
        Rect& room = isBefore ? before_ : after_;
        const bool isAtEnd = isBefore && isNear;
        sketch_.centeredText({isAtEnd ? room.right() - width : room.x, banner_.center().y}, text, font, color,
                             Anchor::left);
        room.x += isAtEnd ? 0 : width + font.size;
        room.width -= width + font.size;
        return true;
    }

    Sketch& sketch_;
    const Theme& theme_;
    const LogGeometry& geometry_;
    Rect banner_;
    Font font_;
    /// The room that is left on both sides of the cells.
    Rect before_;
    Rect after_;
    /// Whether the compared term has a cell, and whether that had room for the sign.
    bool hasCell_ = false;
    bool isSigned_ = false;
};

} // namespace

void drawBanner(Sketch& sketch, const OpenMessage& open, const MessageWords& said, const LogGeometry& geometry,
                const Rect& banner, double y) {
    sketch.show({Subject::opened, 0, 0, open.id});
    BannerPainter(sketch, geometry, banner).draw(open, said, y);
}

} // namespace scene
