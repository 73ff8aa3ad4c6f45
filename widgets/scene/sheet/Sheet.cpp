// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/Sheet.h"

#include "widgets/scene/panels/TimelineStrip.h"
#include "widgets/scene/sheet/SheetParts.h"

#include <algorithm>
#include <cmath>

// Divides a sheet into areas, from the edges inwards; the stage gets what is left.

namespace scene {

namespace {

// Heights and widths at a text scale of 1.
constexpr double kTitle = 46;
constexpr double kWords = 84;
constexpr double kLow = 450;
constexpr double kLowUpright = 560;
constexpr double kLowTitle = 34;
constexpr double kLowWords = 44;
constexpr double kUprightWords = 108;
constexpr double kControls = 216;
constexpr double kSpeedControl = 52;
constexpr double kBelowStrip = 3;
constexpr double kNarrowColumn = 230;
constexpr double kWideColumn = 460;
/// The minimum height at which a list of captions is useful.
constexpr double kFewCaptions = 80;
/// The minimum width for a column beside the stage.
constexpr double kWide = 620;
/// The minimum width for buttons beside the strip, unless the sheet is much taller than wide.
constexpr double kWideStrip = 420;
constexpr double kHigh = 1.3;

/// A rectangle from whose edges pieces are cut.
class FreeArea {
public:
    explicit FreeArea(Rect whole) : whole_(whole) {}

    Rect top(double height) {
        height = std::min(height, whole_.height);
        const Rect piece{whole_.x, whole_.y, whole_.width, height};
        whole_ = {whole_.x, whole_.y + height, whole_.width, whole_.height - height};
        return piece;
    }
    Rect bottom(double height) {
        height = std::min(height, whole_.height);
        whole_.height -= height;
        return {whole_.x, whole_.bottom(), whole_.width, height};
    }
    Rect right(double width) {
        width = std::min(width, whole_.width);
        whole_.width -= width;
        return {whole_.right(), whole_.y, width, whole_.height};
    }
    [[nodiscard]] const Rect& whole() const { return whole_; }

private:
    Rect whole_;
};

bool isUpright(const SheetLook& look) { return look.size.width < look.size.height; }

/// Whether the sheet is so short that titles and words give way to the stage.
bool isLow(const SheetLook& look) {
    return look.size.height - look.keptFree < (isUpright(look) ? kLowUpright : kLow) * look.options.textScale;
}

class Arranger {
public:
    Arranger(const SheetLook& look, const SheetNeeds& needs)
        : look_(look)
        , needs_(needs)
        , unit_(look.options.textScale)
        , isLow_(isLow(look))
        , free_({0, 0, look.size.width, look.size.height}) {}

    std::map<Part, Rect> places() {
        if (look_.parts.size() == 1)
            return {{*look_.parts.begin(), free_.whole()}};
        if (has(Part::title))
            places_[Part::title] = free_.top((isLow_ ? kLowTitle : kTitle) * unit_);
        placeTime();
        free_.bottom(look_.keptFree);
        if (!has(Part::stage))
            placeWithoutStage();
        else if (isNarrow(look_))
            placeBelow();
        else
            placeBeside();
        return std::move(places_);
    }

private:
    [[nodiscard]] bool has(Part part) const {
        return look_.parts.count(part) != 0 && (part != Part::captions || needs_.bookmarks > 0);
    }

    [[nodiscard]] bool hasLists() const { return has(Part::captions) || has(Part::logs); }

    /// The strip and the buttons, at the lower edge.
    void placeTime() {
        const double strip =
            std::min(timelineHeight(needs_.branches, false, unit_), std::max(45 * unit_, look_.size.height * 0.24)) +
            kBelowStrip * unit_;
        const bool hasBoth = has(Part::controls) && has(Part::strip);
        const bool isHigh = look_.size.height > kHigh * look_.size.width;
        const bool isOneRow = hasBoth && !isHigh && look_.size.width >= kWideStrip * unit_;
        if (has(Part::controls) && !isOneRow)
            places_[Part::controls] = free_.bottom(kControlsRow * unit_);
        if (!has(Part::strip))
            return;
        FreeArea row(free_.bottom(isOneRow ? std::max(strip, kControlsRow * unit_) : strip));
        if (isOneRow)
            places_[Part::controls] = row.right((kControls + (needs_.hasSpeed ? kSpeedControl : 0)) * unit_);
        places_[Part::strip] = row.whole();
    }

    void placeWithoutStage() {
        // On a phone, showing all logs matters more than the words.
        const bool givesWay = isLow_ && has(Part::logs) && needs_.allLogs() > free_.whole().height - kWords * unit_;
        if (has(Part::sentence) && !givesWay)
            places_[Part::sentence] = free_.bottom(kWords * unit_);
        if (has(Part::spaceTime))
            places_[Part::spaceTime] = free_.bottom(free_.whole().height * (hasLists() ? 0.5 : 1));
        if (has(Part::captions))
            places_[Part::captions] = has(Part::logs) ? free_.right(columnWidth()) : free_.whole();
        if (has(Part::logs))
            places_[Part::logs] = free_.whole();
    }

    /// The stage, the words below it, and below them logs and captions if there is room.
    void placeBelow() {
        if (has(Part::spaceTime))
            places_[Part::spaceTime] = free_.bottom(free_.whole().height * 0.3);
        const double words = has(Part::sentence) ? (isLow_ ? kLowWords : kUprightWords) * unit_ : 0;
        const double height = free_.whole().height;
        // The height that is left below the stage and the words, if the stage gets this share of the height.
        const auto below = [&](double share) {
            return isLow_ ? 0 : height - std::min(height * share, free_.whole().width * 0.9) - words;
        };
        const bool givesWay = !has(Part::spaceTime) && needs_.allLogs() <= below(0.45);
        const double logs = has(Part::logs) ? logsHeight(below(givesWay ? 0.45 : 0.6)) : 0;
        if (has(Part::captions) && below(0.6) - logs >= kFewCaptions * unit_)
            places_[Part::captions] = free_.bottom(below(0.6) - logs);
        if (logs > 0)
            places_[Part::logs] = free_.bottom(logs);
        if (has(Part::sentence))
            places_[Part::sentence] = free_.bottom(words);
        places_[Part::stage] = free_.whole();
    }

    void placeBeside() {
        const double words = (isLow_ ? kLowWords : kWords) * unit_;
        // If the column has only logs, the space below them goes to the words, which need it more.
        const bool isWide =
            !has(Part::captions) && !has(Part::spaceTime) && needs_.allLogs() <= free_.whole().height - words;
        if (has(Part::sentence) && isWide)
            places_[Part::sentence] = free_.bottom(words);
        if (hasLists() || has(Part::spaceTime))
            fill(FreeArea(free_.right(columnWidth())));
        if (has(Part::sentence) && !isWide)
            places_[Part::sentence] = free_.bottom(words);
        places_[Part::stage] = free_.whole();
    }

    /// Captions, logs and the space-time diagram, one below the other.
    void fill(FreeArea column) {
        if (has(Part::spaceTime))
            places_[Part::spaceTime] = column.bottom(column.whole().height * (hasLists() ? 0.52 : 1));
        // Captions also appear below the stage when they are reached; logs do not.
        const double height = column.whole().height;
        const double logs = has(Part::logs) ? logsHeight(has(Part::spaceTime) ? height : height * 0.75) : 0;
        const bool hasCaptions = has(Part::captions) && height - logs >= kFewCaptions * unit_;
        if (hasCaptions)
            places_[Part::captions] = column.top(height - logs);
        if (has(Part::logs))
            places_[Part::logs] =
                hasCaptions || logsHeight(height) == needs_.allLogs() ? column.whole() : column.top(logsHeight(height));
    }

    /// The height of the logs with as many whole rows as fit; 0 if none does.
    [[nodiscard]] double logsHeight(double room) const {
        const double rows = std::floor(std::max(0.0, room - needs_.logsHead) / std::max(1.0, needs_.logsRow));
        return rows < 1 ? 0 : needs_.logsHead + std::min(rows, static_cast<double>(needs_.servers)) * needs_.logsRow;
    }

    [[nodiscard]] double columnWidth() const {
        if (has(Part::spaceTime) && has(Part::stage))
            return look_.size.width * 0.46;
        // On a narrow sheet the stage needs the room; on a wider one the logs can show their commands.
        const double usual = 240 * unit_ + (look_.size.width - 800 * unit_) * 0.72;
        const double logs = has(Part::logs) ? std::min(needs_.logsWidth, look_.size.width * 0.45) : 0;
        return std::clamp(std::max(usual, logs), kNarrowColumn * unit_, kWideColumn * unit_);
    }

    const SheetLook& look_;
    const SheetNeeds& needs_;
    double unit_;
    bool isLow_;
    FreeArea free_;
    std::map<Part, Rect> places_;
};

} // namespace

const std::vector<const char*>& partNames() {
    static const std::vector<const char*> names{"title", "stage",     "sentence", "captions",
                                                "logs",  "spaceTime", "timeline", "controls"};
    return names;
}

std::map<Part, Rect> arranged(const SheetLook& look, const SheetNeeds& needs) {
    if (!look.slide)
        return Arranger(look, needs).places();
    std::map<Part, Rect> places{{Part::stage, look.slide->stage}, {Part::sentence, look.slide->text}};
    if (look.parts.contains(Part::title))
        places[Part::title] = look.slide->title;
    return places;
}

SheetLook asSlide(SheetLook look, const SlideNeeds& needs, const TextMeasure& measure) {
    look.slide = slideLayout(look.size, needs, look.options.layout, measure);
    look.parts = {Part::stage, Part::sentence};
    if (needs.hasTitle)
        look.parts.insert(Part::title);
    look.theme = presented(look.theme);
    look.options.presentation = true;
    look.options.textScale = look.slide->textScale;
    look.options.room = needs.room;
    return look;
}

bool isNarrow(const SheetLook& look) { return isUpright(look) || look.size.width < kWide * look.options.textScale; }

const PlacedPicture* Sheet::find(Part part) const {
    const auto found =
        std::find_if(parts.begin(), parts.end(), [part](const PlacedPicture& each) { return each.part == part; });
    return found == parts.end() ? nullptr : &*found;
}

std::optional<Sheet::Hit> Sheet::hitTest(Point place) const {
    for (const PlacedPicture& each : parts) {
        if (!each.place.contains(place))
            continue;
        const Point inside{place.x - each.place.x, place.y - each.place.y};
        return Hit{each.part, each.picture.hitTest(inside.x, inside.y).value_or(Id{})};
    }
    return std::nullopt;
}

} // namespace scene
