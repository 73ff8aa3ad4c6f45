// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/ReplacedTag.h"

namespace scene {

std::vector<EntryFact> replacedIn(raft::ServerId server, const std::vector<LostFact>& lost) {
    std::vector<EntryFact> entries;
    for (const LostFact& each : lost) {
        if (each.server != server)
            continue;
        const EntryFact& entry = each.lost.entry;
        const auto place = std::find_if(entries.begin(), entries.end(),
                                        [&entry](const EntryFact& other) { return other.index >= entry.index; });
        if (place != entries.end() && place->index == entry.index)
            *place = entry;
        else
            entries.insert(place, entry);
    }
    return entries;
}

std::string replacedCommands(raft::ServerId server, const std::vector<LostFact>& lost) {
    std::vector<std::string> commands;
    for (const EntryFact& entry : replacedIn(server, lost)) {
        const auto isIt = [&](const LostFact& each) { return each.server == server && each.lost.entry == entry; };
        const LostFact& fact = *std::find_if(lost.begin(), lost.end(), isIt);
        commands.push_back(fact.lost.command);
        // For a read, "was x?" would be taken for a question.
        if (commands.back().empty() || commands.back().ends_with('?') || fact.hasSameCommand)
            return {};
    }
    return raft::listOf(commands);
}

std::vector<ReplacedTag> replacedTags(const std::vector<ReplacedCell>& cells, double fontSize,
                                      const TextMeasure& measure, const Words& words, const std::string& commands) {
    const double height = 1.15 * fontSize;
    const double overlap = 0.27 * fontSize;
    // In widths of its cell.
    constexpr double kWidestTag = 1.7;
    const auto widthOf = [&](const std::string& text) {
        return measure.width(text, {fontSize, Weight::semiBold}) + fontSize / 2;
    };
    std::vector<ReplacedTag> tags;
    for (std::size_t i = 0; i < cells.size(); ++i) {
        const auto& [cell, entry] = cells[i];
        //: At a log entry that has replaced one of this term
        std::string text = words.say({QT_TRANSLATE_NOOP("text", "was %1"), {raft::number(entry.term)}});
        // A bare number can be taken for a value, so the word "term" comes wherever it has room.
        const std::string whole = words.say({QT_TRANSLATE_NOOP("text", "was term %1"), {raft::number(entry.term)}});
        Rect span = cell;
        while (widthOf(whole) > cell.width && i + 1 < cells.size() && cells[i + 1].second.term == entry.term)
            span = span.united(cells[++i].first);
        // A tag may be wider than its cell if it has no neighbour.
        const bool isAlone = tags.empty() && i + 1 == cells.size();
        if (const std::string named = words.say({QT_TRANSLATE_NOOP("text", "was %1"), {commands}});
            isAlone && !commands.empty() && widthOf(named) <= span.width + 1.2 * cell.width)
            text = named;
        else if (widthOf(whole) <= (isAlone ? kWidestTag : 1) * span.width)
            text = whole;
        double width = widthOf(text);
        if (width > span.width + 1 && !isAlone)
            text.clear();
        if (text.empty() || (span != cell && width < span.width))
            width = span.width;
        const double left = width < span.width ? span.right() - width : span.center().x - width / 2;
        tags.push_back({{left, span.y + overlap - height, width, height}, entry, std::move(text)});
    }
    return tags;
}

void drawTag(Sketch& sketch, const ReplacedTag& tag, double fontSize) {
    const Theme& theme = sketch.theme();
    const TermColors& colors = theme.term(tag.entry.term);
    const Rect& place = tag.place;
    sketch.box(place, place.height / 2, blended(faded(colors.fill, 0.35), theme.stage), {colors.line, 1, {}});
    if (place.height < fontSize)
        return;
    sketch.centeredText(place.center(), tag.text.empty() ? std::to_string(tag.entry.term) : tag.text,
                        {fontSize, Weight::semiBold}, theme.ink);
    if (tag.text.empty())
        sketch.line({place.left() + 3, place.bottom() - 3}, {place.right() - 3, place.top() + 3},
                    {theme.danger, 1.2, {}});
}

} // namespace scene
