// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/frame/Frame.h"
#include "widgets/scene/picture/Picture.h"
#include "widgets/scene/picture/Theme.h"
#include "widgets/scene/sheet/Slide.h"

#include <map>
#include <optional>
#include <set>
#include <vector>

/// A sheet: several pictures of one moment side by side, as an exported page, a video or a printed picture shows them.
namespace scene {

enum class Part : std::uint8_t {
    title,     ///< the run's title, and a note
    stage,     ///< servers, links and messages
    sentence,  ///< the caption, what just happened, and its rule
    captions,  ///< the captions of all bookmarks
    logs,      ///< the logs as a table
    spaceTime, ///< the space-time diagram
    strip,     ///< who led when, branches and trouble
    controls,  ///< buttons for playing the run
};
using Parts = std::set<Part>;

/// The names of all parts, in the order of `Part`, as the command line and files write them.
const std::vector<const char*>& partNames();

/// The buttons, in their order.
enum class Control : std::uint8_t { back, play, forward, layout, speed };

constexpr Id controlId(Control control) { return {Subject::control, 0, 0, static_cast<std::uint64_t>(control)}; }
constexpr Id captionId(std::size_t number) { return {Subject::caption, 0, 0, number}; }

struct SheetLook {
    Size size{1067, 600};
    Theme theme = makeTheme(ThemeKind::light);
    ViewOptions options{};
    Parts parts{Part::stage, Part::sentence, Part::logs, Part::strip};
    /// The height that stays free above the strip and the buttons. A page lays its panel there, so that opening the
    /// panel moves no button.
    double keptFree = 0;
    /// The places of the parts, if this is a slide.
    std::optional<SlideLayout> slide{};

    friend bool operator==(const SheetLook&, const SheetLook&) = default;
};

/// The same look as a slide of an example with these needs.
SheetLook asSlide(SheetLook look, const SlideNeeds& needs, const TextMeasure& measure);

/// The preferred sizes of some parts.
struct SheetNeeds {
    double logsHead = 0;       ///< the height of the table of logs without its rows
    double logsRow = 0;        ///< the height of a row
    double logsWidth = 0;      ///< the width of the whole table
    std::size_t servers = 1;   ///< how many rows there are
    std::size_t branches = 1;  ///< how many the strip has to show
    std::size_t bookmarks = 0; ///< without any, there is no list of captions
    bool hasSpeed = false;     ///< whether there is a button for the speed

    [[nodiscard]] double allLogs() const { return logsHead + static_cast<double>(servers) * logsRow; }
};

/// The places of the parts, which never overlap. Parts that don't fit are omitted. On a sheet that is taller than wide,
/// they are stacked. A single part fills the sheet.
std::map<Part, Rect> arranged(const SheetLook& look, const SheetNeeds& needs);

/// Whether the parts are stacked: on a sheet that is taller than wide, or has no room for a column.
bool isNarrow(const SheetLook& look);

struct PlacedPicture {
    Part part = Part::stage;
    Rect place;
    Picture picture;
};

struct Sheet {
    Size size;
    Color ground;
    std::vector<PlacedPicture> parts;

    /// This part; null if it is not on the sheet.
    [[nodiscard]] const PlacedPicture* find(Part part) const;

    /// A thing on a part.
    struct Hit {
        Part part = Part::stage;
        Id id;
    };
    /// The thing at this point: on the background of a part, its id is `Subject::nothing`; between parts, there is
    /// none.
    [[nodiscard]] std::optional<Hit> hitTest(Point place) const;
};

/// The picture with lines or dots over the greys of the terms, so that neighbouring terms can be distinguished; text on
/// them stays legible. It changes only pictures in the theme `ThemeKind::paper`.
Picture hatched(Picture picture, const Theme& theme);

} // namespace scene
