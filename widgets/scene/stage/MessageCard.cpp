// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/MessageCard.h"

namespace scene {

static Rect cornerFor(Size size, const raft::Message& message, const StageLayout& layout, double keptCorner) {
    const Rect& area = layout.area;
    const auto covered = [&](const Rect& card) {
        double sum = 0;
        for (const Seat& seat : layout.seats) {
            for (const Rect& part : {around(seat.center, 2 * seat.radius, 2 * seat.radius), seat.tail}) {
                const Rect hidden = part.intersected(card);
                sum += hidden.width * hidden.height * (seat.id == message.from || seat.id == message.to ? 10 : 1);
            }
        }
        return sum;
    };
    std::vector<Rect> corners;
    for (const double x : {area.right() - size.width, area.left()}) {
        for (const double y : {area.top() + (x == area.left() ? keptCorner : 0), area.bottom() - size.height})
            corners.push_back({x, y, size.width, size.height});
    }
    return *std::min_element(corners.begin(), corners.end(),
                             [&](const Rect& a, const Rect& b) { return covered(a) < covered(b); });
}

void drawMessageCard(Sketch& sketch, const OpenMessage& open, const MessageWords& said, const StageLayout& layout,
                     double keptCorner) {
    const auto both = [](const std::string& a, const std::string& b) {
        return a + (a.empty() || b.empty() ? "" : " · ") + b;
    };
    std::vector<std::string> lines{said.title, both(said.index, said.term), both(said.entries, said.rest),
                                   said.outcome};
    std::erase(lines, "");
    const double least = layout.sizes.texts.leastName;
    const Font bold{std::clamp(std::floor(layout.area.width / 54), least, 1.6 * least), Weight::bold};
    const double step = 1.35 * bold.size;
    Size size{0, step * static_cast<double>(lines.size()) + bold.size};
    for (const std::string& line : lines)
        size.width = std::max(size.width, sketch.measure().width(line, bold) + step);
    if (size.width > layout.area.width || size.height > layout.area.height / 3 || layout.sizes.tailsBelow)
        return;
    const Rect card = cornerFor(size, *open.message, layout, keptCorner);
    const Theme& theme = sketch.theme();
    sketch.show({Subject::opened, 0, 0, open.id});
    sketch.box(card, 8, theme.stage, {theme.accent, 1.6, {}});
    const double y =
        sketch.lines({card.x + step / 2, card.y + bold.size / 2}, {lines.front()}, bold, theme.ink, step, bold.size);
    sketch.lines({card.x + step / 2, y}, {lines.begin() + 1, lines.end()}, {bold.size, Weight::medium}, theme.ink, step,
                 bold.size);
}

} // namespace scene
