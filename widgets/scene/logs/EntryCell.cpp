// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/picture/Joining.h"

// Draws one cell: fill, bar and outline show the state; colour and number show the term.

namespace scene {

/// The corner radius of a cell.
static double cornerOf(const Rect& cell) { return std::min(5.0, cell.height * 0.2); }

/// Draws an outline that stays inside the cell.
static void drawOpen(Sketch& sketch, const Rect& cell, Stroke rim, Color fill) {
    rim.width = std::max(rim.width, sketch.theme().minimumLine);
    sketch.box(cell.grown(-rim.width / 2), cornerOf(cell), fill, rim);
}

static void drawFilled(Sketch& sketch, const Rect& cell, const TermColors& colors, bool applied) {
    const Theme& theme = sketch.theme();
    const Stroke rim = theme.outlined ? Stroke{theme.ink, theme.minimumLine, {}} : Stroke{};
    sketch.box(cell.grown(-rim.width / 2), cornerOf(cell), colors.fill, rim);
    if (!applied)
        return;
    const double thick = std::max(3.0, cell.height / 13);
    const double inset = theme.outlined ? theme.minimumLine : 0;
    sketch.box({cell.x + inset, cell.bottom() - inset - thick, cell.width - 2 * inset, thick}, thick / 2,
               faded(colors.ink, theme.outlined ? 1 : 0.55));
}

/// On paper, a faint grey would not show the term, so draw the full grey inside the outline.
static void drawOnPaper(Sketch& sketch, const Rect& cell, const TermColors& colors, Stroke rim) {
    sketch.box(cell.grown(-rim.width / 2), cornerOf(cell), {}, rim);
    sketch.box(cell.grown(-2.5), cornerOf(cell) / 2, colors.fill);
}

static void drawState(Sketch& sketch, const Rect& cell, const EntryFact& entry) {
    const Theme& theme = sketch.theme();
    const TermColors& colors = theme.term(entry.term);
    const double dash = std::clamp(cell.height * 0.12, std::max(4.0, 2 * theme.minimumLine), 12.0);
    const std::array dashes{dash, 0.7 * dash};
    if (theme.kind == ThemeKind::paper && entry.state == EntryState::uncommitted)
        return drawOnPaper(sketch, cell, colors, {theme.ink, 2, dashes});
    // A light grey hides the gap inside the outline, so a second line shows it.
    if (theme.kind == ThemeKind::paper && entry.state == EntryState::committed) {
        sketch.box(cell.grown(-0.5), cornerOf(cell), {}, {theme.ink, 1, {}});
        return sketch.box(cell.grown(-3), cornerOf(cell) / 2, colors.fill, {theme.ink, 1, {}});
    }
    const Color line = theme.outlined ? theme.ink : colors.line;
    // Light letters need the darker fill.
    const bool isDark = theme.stage.green < theme.ink.green;
    switch (entry.state) {
    case EntryState::uncommitted:
        return drawOpen(sketch, cell, {line, std::max(1.2, cell.height / 48), dashes},
                        faded(colors.fill, isDark ? 0.22 : 0.27));
    case EntryState::committed:
        return drawOpen(sketch, cell, {line, std::max(2.4, cell.height / 18), {}},
                        faded(colors.fill, isDark ? 0.38 : 0.52));
    case EntryState::lost:
        return drawOpen(sketch, cell, {theme.faint, 1.4, {0, 5}}, {});
    case EntryState::known:
    case EntryState::applied:
        return drawFilled(sketch, cell, colors, entry.state == EntryState::applied);
    }
}

/// The space beside the texts of a cell, on both sides together.
static constexpr double kCellPadding = 7;
/// The space between a term and the command beside it, with a line in its middle.
static constexpr double kFieldGap = 8;
/// How far each of two more sheets sticks out behind a snapshot.
static constexpr double kSheetEdge = 4;

std::string_view cellWords(const EntryFact& entry, std::string_view command) {
    if (!entry.isConfiguration || !command.empty())
        return entry.isNoOp ? "no-op" : command;
    if (entry.isJoint)
        return "old+new";
    return entry.addsLearner ? "learner" : "new";
}

double cellWidth(raft::Term term, std::string_view words, double height, CellFonts fonts, const TextMeasure& measure) {
    const double digits = measure.width(std::to_string(term), fonts.termFont());
    const double letters = measure.width(words, fonts.commandFont());
    const bool isBeside = digits > 0 && letters > 0 && height < fonts.twoLines();
    return std::ceil(isBeside ? digits + kFieldGap + letters : std::max(digits, letters)) + kCellPadding;
}

/// A command is cut only where enough of it is left to tell it from others.
static std::string fittingWords(std::string_view words, double room, Font font, const TextMeasure& measure) {
    constexpr double kLeastCut = 5;
    constexpr std::size_t kLongestKey = 24;
    // Of "x=1" and "y=2", the wider one would otherwise vanish for the sake of a pixel.
    if (font.size > 0 && measure.width(words, font) <= room + kCellPadding / 2)
        return std::string(words);
    if (font.size <= 0)
        return {};
    // Commands of one key differ in their values. A compare-and-set has two.
    if (const std::size_t arrow = words.find("→"), space = words.find(' ');
        arrow != std::string_view::npos && space < arrow &&
        measure.width(words.substr(space + 1), font) <= room + kCellPadding / 2)
        return std::string(words.substr(space + 1));
    if (words.starts_with("get ") && measure.width("get", font) <= room + kCellPadding / 2)
        return "get";
    const std::size_t sign = std::min(words.find('='), words.find("→"));
    // Without the dots, a term and a value would read as an equation.
    for (const char* dots : {"…", ""}) {
        if (std::string value = sign > 1 && sign <= kLongestKey ? dots + std::string(words.substr(sign)) : "";
            !value.empty() && measure.width(value, font) <= room + kCellPadding / 2)
            return value;
    }
    return room < kLeastCut * font.size ? std::string() : elided(measure, words, font, room + 0.01);
}

/// Returns whether it has written them. Lines that are too long are cut if `mayCut`, and otherwise nothing is written.
static bool writeLines(Sketch& sketch, const Rect& cell, const std::string& first, const std::string& second, Font font,
                       Color ink, bool mayCut) {
    const double room = cell.width - kCellPadding / 2;
    if (cell.height < 2.3 * font.size ||
        (!mayCut && std::max(sketch.measure().width(first, font), sketch.measure().width(second, font)) > room))
        return false;
    const Point half{0, 0.56 * font.size};
    sketch.centeredText(cell.center() - half, elided(sketch.measure(), first, font, room), font, ink);
    sketch.centeredText(cell.center() + half, elided(sketch.measure(), second, font, room), font, ink);
    return true;
}

/// Writes the value that a compare-and-set expects above its new one. Those two matter more than its key.
static bool writeSwap(Sketch& sketch, const Rect& cell, std::string_view words, Font font, Color ink) {
    const std::size_t arrow = words.find("→");
    const std::size_t space = words.find(' ');
    return arrow != std::string_view::npos && space < arrow &&
           writeLines(sketch, cell, std::string(words.substr(space + 1, arrow - space - 1)),
                      std::string(words.substr(arrow)), font, ink, false);
}

/// Writes a key above its value, or a first word above the rest, as `writeLines` does.
static bool writeInTwoLines(Sketch& sketch, const Rect& cell, std::string_view words, Font font, Color ink,
                            bool mayCut) {
    const std::size_t sign = words.find_first_of("= ");
    if (sign == std::string_view::npos)
        return false;
    const double room = cell.width - kCellPadding / 2;
    // The sign goes with the value if the key needs the whole line.
    const bool signGoesDown = words[sign] == '=' && sketch.measure().width(words.substr(0, sign + 1), font) > room;
    const std::string first(words.substr(0, words[sign] == '=' && !signGoesDown ? sign + 1 : sign));
    const std::string second(words.substr(signGoesDown ? sign : sign + 1));
    return writeLines(sketch, cell, first, second, font, ink, mayCut);
}

/// The same, with a small term in a field before the two lines.
static bool writeTermAndTwoLines(Sketch& sketch, const Rect& cell, const std::string& term, std::string_view words,
                                 Font font, Color ink) {
    // For so short a key, a large term is worth more.
    if (!term.empty() && words.find_first_of("= ") <= 2)
        return false;
    const Font bold{font.size, Weight::bold};
    const double field = term.empty() ? 0 : sketch.measure().width(term, bold) + kFieldGap;
    if (!writeInTwoLines(sketch, {cell.x + field, cell.y, cell.width - field, cell.height}, words, font, ink, false))
        return false;
    if (!term.empty()) {
        sketch.centeredText({cell.x + field / 2 + 1, cell.center().y}, term, bold, ink);
        sketch.box(around({cell.x + field, cell.center().y}, 1, cell.height - 4), 0, faded(ink, 0.45));
    }
    return true;
}

/// Writes a term and the words that go with it.
static void writeCell(Sketch& sketch, const Rect& cell, raft::Term number, std::string_view words, CellFonts fonts,
                      Color ink) {
    const TextMeasure& measure = sketch.measure();
    const std::string term = fonts.term > 0 ? std::to_string(number) : std::string();
    const double digits = measure.width(term, fonts.termFont());
    if (cell.height < std::max(fonts.term, fonts.command) || digits > cell.width)
        return;
    const bool isBeside = !term.empty() && cell.height < fonts.twoLines();
    const double room = cell.width - kCellPadding - (isBeside ? digits + kFieldGap : 0);
    const std::string shown = fittingWords(words, room, fonts.commandFont(), measure);
    if (fonts.command > 0 && shown != words &&
        writeTermAndTwoLines(sketch, cell, term, words, fonts.commandFont(), ink))
        return;
    const bool lacksExpected = shown.empty() || shown.contains("…") || shown.starts_with("→");
    if (term.empty() && lacksExpected && fonts.command > 0 && writeSwap(sketch, cell, words, fonts.commandFont(), ink))
        return;
    // Without its term, the cell would be blank, or its bare value would be taken for that of the key beside it.
    if (term.empty() && (shown.empty() || shown.starts_with('=')) && fonts.command > 0 &&
        writeInTwoLines(sketch, cell, words, fonts.commandFont(), ink, true))
        return;
    Point termAt = cell.center();
    Point wordsAt = cell.center();
    if (!shown.empty() && isBeside) {
        termAt.x -= (measure.width(shown, fonts.commandFont()) + kFieldGap) / 2;
        wordsAt.x += (digits + kFieldGap) / 2;
        const double x = termAt.x + (digits + kFieldGap) / 2;
        sketch.box(around({x, termAt.y}, 1, cell.height - 4), 0, faded(ink, 0.45));
    } else if (!shown.empty() && !term.empty()) {
        termAt.y -= 0.56 * fonts.command;
        wordsAt.y = termAt.y + 0.58 * fonts.term + 0.42 * fonts.command;
    }
    sketch.centeredText(termAt, term, fonts.termFont(), ink);
    sketch.centeredText(wordsAt, shown, fonts.commandFont(), ink);
}

/// A configuration has a ring for each set of voters, on its upper edge.
static void drawConfigurationSign(Sketch& sketch, const Rect& cell, bool isJoint) {
    const double radius = 2 + std::min(cell.width, cell.height) * 0.07;
    // In a narrow or low cell, the text is right below the rings.
    const bool isTight = cell.width < 9 * radius || cell.height < 7 * radius;
    const Point corner{cell.right() - radius - 1, cell.top() + (isTight ? -radius / 3 : radius / 2)};
    const Stroke rim{sketch.theme().ink, 1.4, {}};
    if (isJoint)
        sketch.disc(corner - Point{1.3 * radius, 0}, radius, sketch.theme().stage, rim);
    sketch.disc(corner, radius, sketch.theme().stage, rim);
}

void drawEntrySign(Sketch& sketch, Point center, double radius, EntrySign sign) {
    if (sign == EntrySign::unwritten)
        return sketch.hourglass(center, radius);
    const Theme& theme = sketch.theme();
    sketch.disc(center, radius, theme.stage, {theme.danger, radius / 8, {}});
    sketch.cross(center, 0.4 * radius, {theme.danger, radius / 4, {}});
}

void drawEntry(Sketch& sketch, const Rect& cell, const EntryFact& entry, std::string_view command, CellFonts fonts) {
    const Theme& theme = sketch.theme();
    // An external log says only that this entry exists.
    if (entry.term == 0)
        return drawOpen(sketch, cell, {theme.faint, 1.4, {}}, {});
    const bool isFilled =
        theme.kind == ThemeKind::paper || entry.state == EntryState::known || entry.state == EntryState::applied;
    const Color ink = isFilled ? theme.term(entry.term).ink : theme.ink;
    drawState(sketch, cell, entry);
    std::string_view words = cellWords(entry, command);
    if ((entry.isJoint || entry.addsLearner) &&
        cellWidth(entry.term, words, cell.height, fonts, sketch.measure()) > cell.width + 1)
        words = entry.isJoint ? "joint" : "learn";
    writeCell(sketch, cell, entry.term, words, fonts, ink);
    if (entry.isConfiguration)
        drawConfigurationSign(sketch, cell, entry.isJoint);
    if (entry.sign != EntrySign::none) {
        const double radius = 3.5 + 0.14 * std::min(cell.width, cell.height);
        // It keeps clear of the term, and of the rings that a configuration has in its right corner.
        const double aside = std::max(cell.width / 2 - 0.8 * radius, 0.35 * fonts.term + radius);
        drawEntrySign(sketch, {cell.center().x + (entry.isConfiguration ? -aside : aside), cell.top() - radius / 5},
                      radius, entry.sign);
    }
}

/// The lines that can name a snapshot, the longest first.
static std::vector<std::vector<std::string>> snapshotLines(const EntryFact& last, bool hasTwoLines,
                                                           const Words& words) {
    const std::vector<std::string> values{raft::number(last.index), raft::number(last.term)};
    const std::string name = words.say(QT_TRANSLATE_NOOP("text", "snapshot"));
    const std::string whole = words.say({QT_TRANSLATE_NOOP("text", "last index %1, term %2"), values});
    const std::string brief = words.say({QT_TRANSLATE_NOOP("text", "index %1, term %2"), values});
    if (!hasTwoLines)
        return {{labelled(name, whole, words)}, {brief}};
    return {{name, whole},
            {name, brief},
            {words.say({QT_TRANSLATE_NOOP("text", "index %1"), {values[0]}}),
             words.say({QT_TRANSLATE_NOOP("text", "term %1"), {values[1]}})}};
}

static double widthOfLines(const std::vector<std::string>& lines, Font font, const TextMeasure& measure) {
    return std::max(measure.width(lines.front(), font), measure.width(lines.back(), font)) + kCellPadding;
}

double snapshotWidth(const EntryFact& last, double height, CellFonts fonts, const TextMeasure& measure,
                     const Words& words) {
    const double front =
        height >= fonts.twoLines()
            ? widthOfLines(snapshotLines(last, true, words).back(), {fonts.command, Weight::semiBold}, measure)
            : cellWidth(last.term, "1–" + std::to_string(last.index), height, fonts, measure);
    return front + 2 * kSheetEdge + 1;
}

void drawSnapshot(Sketch& sketch, const Rect& place, const EntryFact& last, CellFonts fonts, const Words& words) {
    const TermColors& colors = sketch.theme().term(last.term);
    // In a narrow place, the words need the room.
    const double sheet = std::min(kSheetEdge, place.width / 16);
    for (const double part : {0.35, 0.6})
        sketch.box(
            {place.x + sheet * (part > 0.5 ? 1 : 0), place.y + place.height * 0.1, 2 * sheet, place.height * 0.8}, 2,
            faded(colors.fill, part));
    const Rect front{place.x + 2 * sheet, place.y, place.width - 2 * sheet, place.height};
    drawFilled(sketch, front, colors, true);
    const Font font{fonts.command, Weight::semiBold};
    if (font.size <= 0 || front.height < font.size)
        return;
    const double step = 1.08 * font.size;
    for (const auto& lines : snapshotLines(last, front.height >= 2.5 * font.size, words)) {
        // Another Raft's log may not say the term.
        if (last.term == 0 || widthOfLines(lines, font, sketch.measure()) > front.width)
            continue;
        Point at = front.center() - Point{0, lines.size() > 1 ? step / 2 + 1 : 0};
        for (const std::string& line : lines) {
            sketch.centeredText(at, line, font, colors.ink);
            at.y += step;
        }
        return;
    }
    // In the place of a command, "1–1" would be taken for terms.
    //: Short for "snapshot", in a narrow cell of a log
    const std::string word = words.say(QT_TRANSLATE_NOOP("text", "snap"));
    const std::string label = last.index == 1 ? word : "1–" + std::to_string(last.index);
    // The word may come as close to the edges as a command does.
    if (last.term > 0 &&
        cellWidth(last.term, label, front.height, fonts, sketch.measure()) <= front.width + kCellPadding / 2)
        writeCell(sketch, front, last.term, label, fonts, colors.ink);
    else if (last.index == 1)
        sketch.centeredText(front.center(), elided(sketch.measure(), word, font, front.width), font, colors.ink);
    else
        sketch.centeredText(front.center(), rangeLabel(last.index, front.width - 2, font, sketch.measure()), font,
                            colors.ink);
}

void drawNextSign(Sketch& sketch, Point tip, double half, double height) {
    sketch.polygon({tip + Point{-half, height}, tip, tip + Point{half, height}}, sketch.theme().ink);
}

void drawMatchSign(Sketch& sketch, double x, double top, double bottom, double half) {
    sketch.polyline({{x - half, top}, {x, top}, {x, bottom}, {x - half, bottom}}, {sketch.theme().ink, 2, {}});
}

std::string rangeLabel(raft::Index last, double room, Font font, const TextMeasure& measure) {
    const std::string number = std::to_string(last);
    std::string whole = "1–" + number;
    if (measure.width(whole, font) <= room)
        return whole;
    return measure.width(number, font) <= room ? number : std::string();
}

} // namespace scene
