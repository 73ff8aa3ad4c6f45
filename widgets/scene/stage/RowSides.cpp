// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/RowSides.h"

#include "widgets/scene/picture/Joining.h"
#include "widgets/scene/stage/StageWords.h"

#include <algorithm>

namespace scene {

static bool countsForMajority(const ServerFact& fact) {
    return fact.health == Health::running && fact.membership != Membership::learner;
}

std::vector<std::string> wordsOfSides(const StageFacts& facts, const RowsPlaces& rows, bool isByPlace,
                                      const Canvas& canvas) {
    const Words& words = canvas.words;
    const Font font{rows.logs.texts.least, Weight::regular};
    const double roomOfSide = rows.foot.width / static_cast<double>(std::max<std::size_t>(1, facts.sides.size()));
    const bool isCrowded = facts.sides.size() > 2 && roomOfSide < 9 * font.size;
    if (isCrowded && std::ranges::none_of(facts.sides, &SideFact::decides))
        return {words.say(QT_TRANSLATE_NOOP("text", "No side has a majority"))};
    std::vector<std::string> texts;
    for (std::size_t side = 0; side < facts.sides.size(); ++side) {
        const auto [name, numbers] = sideWords(facts, side, words);
        std::vector<raft::ServerId> named;
        std::vector<raft::ServerId> idle;
        for (const raft::ServerId id : facts.sides[side].servers)
            (facts.sides[side].decides && !countsForMajority(*facts.find(id)) ? idle : named).push_back(id);
        const std::string who = isByPlace ? words.say(side == facts.sideOf(facts.servers.front().id)
                                                          //: The upper side of a partition, as in "top: majority"
                                                          ? QT_TRANSLATE_NOOP("text", "top")
                                                          : QT_TRANSLATE_NOOP("text", "bottom"))
                                          : elided(canvas.measure, namesOn(named, facts), font,
                                                   std::max(rows.foot.width / 4, 7 * font.size));
        // Beside the names of a majority of the servers, "no majority" alone would look false.
        std::string brief = !facts.sides[side].decides && facts.sides[side].couldDecide ? numbers : name;
        if (isByPlace && !idle.empty())
            //: %1 names the servers on that side that are stopped, or have no vote
            brief = words.say({QT_TRANSLATE_NOOP("text", "majority without %1"), {namesOn(idle, facts)}});
        texts.push_back(
            isCrowded && !facts.sides[side].decides
                ? std::string()
                : labelled(who, roomOfSide > 18 * font.size ? clauses({name, numbers}, words) : brief, words));
    }
    return texts;
}

bool drawSidesAtLine(Sketch& sketch, const StageFacts& facts, const StageLayout& layout, const Words& words) {
    const RowsPlaces& rows = *layout.rows;
    const std::array fonts{Font{rows.logs.texts.least, Weight::bold}, Font{rows.logs.texts.least, Weight::regular}};
    const std::size_t upper = facts.sideOf(facts.servers.front().id);
    const std::array lines{sideWords(facts, upper, words), sideWords(facts, 1 - upper, words)};
    const double step = 1.2 * fonts[0].size;
    double width = 0;
    for (const auto& [name, numbers] : lines)
        width = std::max({width, sketch.measure().width(name, fonts[0]), sketch.measure().width(numbers, fonts[1])});
    // The notes keep the room that the whole run needs, so the labels stay where they are.
    const double left = rows.notes.width > 0 ? rows.notes.right() : rows.indexes.right() - step;
    if (left + width > layout.area.right() || rows.logs.rowStep < 2.5 * step)
        return false;
    const auto above =
        std::ranges::count_if(facts.servers, [&](const ServerFact& each) { return facts.sideOf(each.id) == upper; });
    const double line = rows.logs.rowToY(static_cast<std::size_t>(above)) - rows.logs.rowGap() / 2;
    for (std::size_t side = 0; side < 2; ++side) {
        sketch.show({Subject::side, 0, 0, side == 0 ? upper : 1 - upper});
        const Point first{layout.area.right(), line + (side == 0 ? -1.8 : 0.8) * step};
        sketch.centeredText(first, lines[side][0], fonts[0], sketch.theme().ink, Anchor::right);
        sketch.centeredText(first + Point{0, step}, lines[side][1], fonts[1], sketch.theme().ink, Anchor::right);
    }
    return true;
}

} // namespace scene
