// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/Figure.h"

#include <algorithm>

// A taller sheet shows more: roles, terms, longer logs. Counting texts finds the height beyond which nothing is added.

namespace scene {

/// The empty margin around a picture.
static constexpr double kFigureMargin = 5;
/// The minimum and maximum height of a sheet, relative to its width, and the step between two tries.
static constexpr double kLowest = 0.08;
static constexpr double kHighest = 1.25;
static constexpr double kHeightStep = 0.045;

Rect contentOf(const Sheet& sheet) {
    Rect content;
    for (const PlacedPicture& placed : sheet.parts) {
        for (const Layer& layer : placed.picture.layers) {
            const bool isGround = layer.kind == LayerKind::ground;
            for (const Primitive& each : layer.primitives) {
                // Only the lanes of rows reach beyond their servers.
                if (isGround && placed.part == Part::stage && each.id.subject != Subject::link)
                    continue;
                const Rect drawn = bounds(each).moved({placed.place.x, placed.place.y});
                const bool isBand = isGround && placed.part == Part::logs && drawn.width > 0.9 * placed.place.width;
                if (!isBand && (each.fill.visible() || each.stroke.visible()))
                    content = content.united(drawn.grown(0.5));
            }
        }
    }
    const Rect whole{0, 0, sheet.size.width, sheet.size.height};
    if (content.empty())
        return whole;
    content = content.grown(kFigureMargin);
    const Point low = whole.nearest({content.left(), content.top()});
    const Point high = whole.nearest({content.right(), content.bottom()});
    return {low.x, low.y, high.x - low.x, high.y - low.y};
}

Sheet cropped(Sheet sheet, const Rect& part) {
    for (PlacedPicture& placed : sheet.parts)
        placed.place = placed.place.moved({-part.x, -part.y});
    sheet.size = {part.width, part.height};
    return sheet;
}

/// Whether this is a stage in rows whose entries have a large term, with room for the command below it.
static bool hasTallRows(const Picture& stage) {
    bool hasIndexes = false;
    bool isTall = false;
    for (const Layer& layer : stage.layers) {
        for (const Primitive& each : layer.primitives) {
            hasIndexes = hasIndexes || each.id.subject == Subject::indexHeader;
            isTall = isTall || (each.id.subject == Subject::entry && bounds(each).height >= 2.5 * kSmallestText);
        }
    }
    return hasIndexes && isTall;
}

/// How much a sheet shows: its texts, except placeholders for omitted content and entries that also appear in a table
/// of logs.
static std::size_t informationOn(const Sheet& sheet) {
    const PlacedPicture* logs = sheet.find(Part::logs);
    std::size_t texts = 0;
    for (const PlacedPicture& placed : sheet.parts) {
        texts += placed.part == Part::stage && hasTallRows(placed.picture) ? 1U : 0U;
        for (const Layer& layer : placed.picture.layers) {
            texts += static_cast<std::size_t>(
                std::count_if(layer.primitives.begin(), layer.primitives.end(), [&](const Primitive& each) {
                    const auto* text = std::get_if<Text>(&each.shape);
                    const bool isRepeated =
                        logs != nullptr && placed.part == Part::stage && each.id.subject == Subject::entry;
                    return text != nullptr && !isRepeated && each.id.subject != Subject::tail &&
                           !text->text.ends_with("…");
                }));
        }
    }
    return texts;
}

double fittingHeight(double width, const std::function<Sheet(Size size)>& sheetOf) {
    // Several parts repeat the same information, so a little less is enough.
    constexpr double kEnough = 0.85;
    std::vector<std::pair<double, double>> tries;
    double most = 0;
    for (double share = kLowest; share <= kHighest; share += kHeightStep) {
        const Sheet sheet = sheetOf({width, width * share});
        const auto amount = static_cast<double>(informationOn(sheet));
        const bool isRepeated = sheet.find(Part::logs) != nullptr && sheet.parts.size() > 1;
        tries.emplace_back(width * share, isRepeated ? amount / kEnough : amount);
        most = std::max(most, amount);
    }
    const auto best =
        std::find_if(tries.begin(), tries.end(), [most](const auto& each) { return each.second >= most; });
    return best->first;
}

} // namespace scene
