// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/stage/Rows.h"

#include "raftcore/check/Mistakes.h"
#include "widgets/scene/logs/EntryFates.h"
#include "widgets/scene/logs/LogPainter.h"
#include "widgets/scene/logs/MessageLane.h"
#include "widgets/scene/picture/Joining.h"
#include "widgets/scene/stage/Badges.h"
#include "widgets/scene/stage/DiscWords.h"
#include "widgets/scene/stage/MajorityRings.h"
#include "widgets/scene/stage/StageWords.h"

// What stands around the cells: indexes, the bracket, labels, answers, the open message and hints.

namespace scene {

namespace {

class RowsPainter : LogPainter {
public:
    RowsPainter(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const StageLayout& layout,
                const Canvas& canvas)
        : LogPainter(logs, frame, layout.rows->logs, canvas)
        , facts_(facts)
        , layout_(layout)
        , rows_(*layout.rows)
        , theme_(canvas.theme) {}

    Picture picture() {
        drawHead();
        for (std::size_t row = 0; row < geometry_.rows; ++row) {
            const ServerFact& fact = facts_.servers[row];
            const double y = geometry_.rowToY(row);
            drawGround(fact, y);
            drawLabels(fact, layout_.seats[row].center);
            if (logs_.isBoard())
                drawEmptyCells(*logs_.servers[row], y);
            drawLog(*logs_.servers[row], y);
            if (!answers_.entries.empty())
                drawFates(fact.id, y);
            if (rows_.notes.width > 0)
                answers_.servers.empty() ? drawConditions(fact, y) : drawAnswer(fact.id, y);
        }
        if (const auto open = openMessage(frame_))
            drawOpen(*open);
        if (!logs_.isBoard() && !rows_.foot.empty())
            drawFoot();
        Picture picture = finish(theme_.stage);
        picture.layers.push_back(std::move(top_).layer(LayerKind::words, true));
        return picture;
    }

private:
    /// Writes as much of a text as fits between two places, and returns where the next one can begin.
    double write(const std::string& text, Point from, double end, Font font, Color color) {
        const std::string shown = elided(canvas_.measure, text, font, end - from.x);
        words_.centeredText(from, shown, font, color, Anchor::left);
        return shown.empty() ? from.x : from.x + canvas_.measure.width(shown, font) + font.size / 2;
    }

    [[nodiscard]] bool fits(const std::string& text, Font font, double room) const {
        return canvas_.measure.width(text, font) <= room;
    }

    void drawHead() {
        const double baseline = geometry_.committedY - 0.35 * plain_.size;
        const double middle = baseline - kCapHeight * plain_.size / 2;
        drawIndexes(baseline);
        words_.show({Subject::indexHeader, 0, 0, 0});
        if (geometry_.columns == 0)
            write(canvas_.words.say(noEntriesNote(frame_)), {geometry_.cells.x, middle}, geometry_.cells.right(),
                  plain_, theme_.soft);
        else if (facts_.clients.empty())
            words_.text({geometry_.cells.x - 8, baseline},
                        elided(canvas_.measure, canvas_.words.say(QT_TRANSLATE_NOOP("text", "index")), plain_,
                               geometry_.cells.x - 10),
                        plain_, theme_.soft, Anchor::right);
        if (!answers_.servers.empty())
            write(canvas_.words.say(QT_TRANSLATE_NOOP("text", "Who could win?")), {rows_.notes.x + 6, middle},
                  rows_.notes.right(), bold_, theme_.accent);
        const raft::Index committed = std::min(logs_.committed->lastIndex(), geometry_.columns);
        for (raft::Index index = firstIndex(); index <= (logs_.isBoard() ? lastIndex() : committed); ++index) {
            Rect place = geometry_.cellAt(index, layout_.area.y);
            place.height = 2.3 * plain_.size;
            hits_.push_back({hitArea(place), kPartRank, {Subject::committed, 0, 0, index}});
        }
        if (committed > 0)
            drawBracket(committed);
    }

    void drawBracket(raft::Index committed) {
        const Font font{plain_.size, Weight::semiBold};
        const std::string text =
            canvas_.words.say({committed < geometry_.folded ? QT_TRANSLATE_NOOP("text", "committed up to %1")
                                                            : QT_TRANSLATE_NOOP("text", "committed"),
                               {std::to_string(committed)}});
        const double width = canvas_.measure.width(text, font) + font.size;
        const double left = geometry_.cells.x + 1;
        const double right = std::min(geometry_.cellAt(committed, 0).right(), geometry_.cells.right()) - 1;
        const double y = geometry_.committedY + 0.5 * font.size;
        const double low = y + 0.5 * font.size;
        // The word stands in a gap of the bracket, or beside a short one.
        const double gap = right - left > width + font.size ? width / 2 : 0;
        const double middle = (left + right) / 2;
        words_.show({Subject::committed, 0, 0, 0});
        words_.polyline({{left, low}, {left, y}, {middle - gap, y}}, {theme_.ink, 1.8, {}});
        words_.polyline({{middle + gap, y}, {right, y}, {right, low}}, {theme_.ink, 1.8, {}});
        const double from = gap > 0 ? middle - gap : right + width <= canvas_.size.width ? right : left - width;
        write(text, {std::max(0.0, from) + font.size / 2, y}, canvas_.size.width, font, theme_.ink);
    }

    void drawGround(const ServerFact& fact, double y) {
        const Rect row{0, y - geometry_.rowGap() / 2, canvas_.size.width, geometry_.rowStep};
        if (const std::size_t side = facts_.sideOf(fact.id); side > 0) {
            ground_.show({Subject::side, 0, 0, side});
            ground_.box(row.intersected({0, 0, canvas_.size.width, canvas_.size.height}), 0, theme_.shade);
        }
        if (!frame_.options.pointsAt(tailId(fact.id)))
            return;
        ground_.show(tailId(fact.id));
        const Rect cells{geometry_.cells.x, y, geometry_.cells.width - 6, geometry_.cell.height};
        ground_.box(cells.grown(std::min(5.0, geometry_.rowGap() / 2)), 8,
                    faded(theme_.accent, theme_.outlined ? 0 : 0.08),
                    {faded(theme_.accent, theme_.outlined ? 1 : 0.45), 2, {}});
    }

    void drawLabels(const ServerFact& fact, Point disc) {
        const std::string number = fact.isTermKnown ? std::to_string(fact.term) : "?";
        if (rows_.labels.width <= 0)
            return drawTermOnDisc(fact, number, disc);
        const double end = rows_.labels.right() - 4;
        const Font font = labelFont(geometry_, Weight::regular);
        const Color ink = fact.health == Health::stopped ? theme_.soft : theme_.ink;
        const double apart = hasTwoLines(geometry_) ? 0.62 * font.size : 0;
        Point at{rows_.labels.x, disc.y - apart};
        words_.show(serverId(fact.id));
        if (!rows_.areNamesInDiscs)
            at.x = write(fact.name, at, end, bold_, ink);
        if (apart > 0) {
            write(roleWord(fact, canvas_.words), at, end, font, theme_.soft);
            at = {rows_.labels.x, disc.y + apart};
        }
        const std::string term = canvas_.words.say({QT_TRANSLATE_NOOP("text", "term %1"), {number}});
        at.x = write(fits(term, bold_, end - at.x) ? term : number, at, end, apart > 0 ? bold_ : font, ink);
        // In one line, only servers with short names would have room, as if the others had not voted.
        if (const std::string vote = voteWords(fact); apart > 0 && fits(vote, plain_, end - at.x))
            write(vote, at, end, plain_, fact.votes.empty() ? theme_.soft : theme_.ink);
        const double height = std::max(geometry_.cell.height, 2 * apart + 1.3 * font.size);
        const Rect place{rows_.labels.x - 4, disc.y - height / 2, rows_.labels.width, height};
        if (logs_.isBoard())
            addPart({Subject::term, fact.id, 0, 0}, place);
    }

    static std::string voteWords(const ServerFact& fact) {
        const auto granted = std::count_if(fact.votes.begin(), fact.votes.end(),
                                           [](const VoteFact& each) { return each.answer == Answer::granted; });
        if (fact.health == Health::stopped)
            return {};
        if (!fact.votes.empty())
            return std::to_string(granted) + "/" + std::to_string(fact.votes.size()) + "✓";
        return fact.votedFor == 0 || fact.votedFor == fact.id ? std::string() : "✓" + fact.votedForName;
    }

    void drawTermOnDisc(const ServerFact& fact, const std::string& number, Point disc) {
        if (!rows_.areNamesInDiscs)
            return;
        const Font font{plain_.size, Weight::bold};
        const double width = canvas_.measure.width(number, font) + 7;
        const Rect place{geometry_.cells.x - 3 - width, disc.y + 0.5 * font.size, width, 1.15 * font.size};
        top_.show(serverId(fact.id));
        top_.box(place, place.height / 2, theme_.term(fact.term).fill, {theme_.stage, 1, {}});
        top_.centeredText(place.center(), number, font, theme_.term(fact.term).ink);
    }

    void drawConditions(const ServerFact& fact, double y) {
        const std::vector<Badge> badges = badgesOf(fact, canvas_.words);
        const double reach = 0.7 * plain_.size;
        for (const double text : {plain_.size, 0.0}) {
            const Size size = badgesSize(badges, reach, text, canvas_.measure);
            if (badges.empty() || size.width > rows_.notes.width + 0.5)
                continue;
            const Rect place{rows_.notes.x, y + (geometry_.cell.height - size.height) / 2, size.width, size.height};
            const Id id{Subject::condition, fact.id, 0, 0};
            words_.show(id);
            drawBadges(words_, badges, place, reach, text);
            return hits_.push_back({hitArea(place), kPartRank, id});
        }
    }

    void drawAnswer(raft::ServerId server, double y) {
        const auto answer = std::find_if(answers_.servers.begin(), answers_.servers.end(),
                                         [server](const auto& each) { return each.server == server; });
        if (answer == answers_.servers.end())
            return;
        // The voters take the lines that the row has room for.
        const double step = 1.2 * bold_.size;
        const auto most = static_cast<std::size_t>(std::max(1.0, (geometry_.rowStep - 2) / step)) - 1;
        const double room = rows_.notes.width - 10;
        const auto lines = most == 0 || answer->voters.empty()
                               ? std::vector<std::string>()
                               : wrapped(canvas_.measure, answer->voters, plain_, room, most);
        const Rect place = around({rows_.notes.center().x, y + geometry_.cell.height / 2}, rows_.notes.width,
                                  step * static_cast<double>(lines.size() + 1));
        const Id id{Subject::answer, server, 0, 0};
        const Color ink = answer->isYes ? theme_.ink : theme_.soft;
        words_.show(id);
        write(answer->verdict, {place.x + 6, place.y + step / 2}, place.right(), bold_, ink);
        words_.lines({place.x + 6, place.y + step}, lines, plain_, ink, step, 0.75 * step);
        addPart(id, place);
    }

    /// Marks each run of entries that share a fate, above them.
    void drawFates(raft::ServerId server, double y) {
        for (raft::Index first = firstIndex(), last = first; first <= lastIndex(); first = ++last) {
            const EntryFate fate = fateOf(answers_, frame_.cluster, server, first);
            while (last < lastIndex() && fateOf(answers_, frame_.cluster, server, last + 1) == fate)
                ++last;
            if (fate != EntryFate::unknown)
                drawFate({Subject::answer, server, 0, first}, fate,
                         geometry_.cellAt(first, y).united(geometry_.cellAt(last, y)));
        }
    }

    void drawFate(const Id& id, EntryFate fate, const Rect& cells) {
        const bool isSafe = fate == EntryFate::safe;
        const bool isDoomed = fate == EntryFate::doomed;
        const Color color = isSafe ? theme_.ink : isDoomed ? theme_.danger : theme_.accent;
        const double y = cells.y - std::min(3.0, geometry_.rowGap() / 2);
        words_.show(id);
        words_.line({cells.left() + 1, y}, {cells.right() - 1, y},
                    {color, 2, {isSafe || isDoomed ? 0 : 5.0, isSafe ? 0 : 4.0}});
        const Font font{plain_.size, Weight::semiBold};
        const Rect place{cells.x, y - 1.25 * font.size, cells.width, 1.25 * font.size};
        if (geometry_.rowGap() < place.height + 3)
            return;
        const std::string word = canvas_.words.say(fateWords(fate));
        words_.centeredText(place.center(),
                            fits(word, font, place.width) ? word
                            : isSafe                      ? "✓"
                            : isDoomed                    ? "✗"
                                                          : "?",
                            font, color);
        addPart(id, place);
    }

    /// Where the gap is too low, the message covers some of the row above; that is done only for a chosen one.
    void drawOpen(const OpenMessage& open) {
        const double y = layout_.find(open.message->to)->center.y - geometry_.cell.height / 2;
        const double least = plain_.size + 5;
        if (!open.isChosen && geometry_.rowGap() < least + 3)
            return;
        const double height = std::clamp(geometry_.rowGap() - kNextSignHeight * geometry_.texts.unit - 4, least,
                                         std::max(least, geometry_.cell.height));
        const bool isClearOfLabels = geometry_.cell.height >= 2.3 * bold_.size || !hasTwoLines(geometry_);
        const double left = (isClearOfLabels ? rows_.labels.x : geometry_.cells.x) - 4;
        drawLane(words_, open, wordsOf(open, frame_.cluster, canvas_.words), geometry_,
                 {left, y - 3 - height, geometry_.cells.right() - left, height}, y);
    }

    /// One line with what concerns the whole cluster, the most urgent first.
    void drawFoot() {
        Point at{rows_.foot.x + 4, rows_.foot.center().y};
        const auto add = [&](const Id& id, const std::string& text, Weight weight, Color color) {
            const Font font{plain_.size, weight};
            words_.show(id);
            if (!text.empty() && (at.x < rows_.foot.center().x || fits(text, font, rows_.foot.right() - at.x)))
                at.x = write(text, at, rows_.foot.right(), font, color) + font.size;
        };
        const Words& words = canvas_.words;
        const bool isParting = frame_.partingLine.size() > 1;
        add({Subject::partition, 0, 0, 0},
            isParting ? partingPreview(facts_, frame_, layout_, canvas_, plain_) : frame_.hint, Weight::semiBold,
            theme_.ink);
        for (const MistakeFact& each : facts_.mistakes)
            add({Subject::mistake, 0, 0, raft::kMistakes}, "× " + mistakeWords(each, words), Weight::semiBold,
                theme_.danger);
        for (std::size_t side = 0; side < facts_.sides.size(); ++side) {
            const auto [name, numbers] = sideWords(facts_, side, words);
            const std::string who =
                elided(canvas_.measure, namesOn(facts_.sides[side].servers, facts_), plain_, rows_.foot.width / 4);
            const bool isWhole = rows_.foot.width > 18 * plain_.size * static_cast<double>(facts_.sides.size());
            add({Subject::side, 0, 0, side}, labelled(who, isWhole ? clauses({name, numbers}, words) : name, words),
                Weight::semiBold, theme_.ink);
        }
        if (facts_.joint)
            add({Subject::majorities, facts_.joint->server, 0, 0}, raft::listOf(majorityLines(facts_, words), " · "),
                Weight::semiBold, theme_.ink);
        add({Subject::condition, 0, 0, 0}, blockedWords(facts_, words), Weight::medium, theme_.danger);
        if (frame_.hint.empty())
            add({Subject::hint, 0, 0, 0}, shownHint(facts_, frame_, words), Weight::medium, theme_.ink);
        words_.show({});
        if (const std::string note = progressNote(frame_, words); fits(note, plain_, rows_.foot.right() - at.x))
            words_.centeredText({rows_.foot.right(), at.y}, note, plain_, theme_.soft, Anchor::right);
    }

    const StageFacts& facts_;
    const StageLayout& layout_;
    const RowsPlaces& rows_;
    const Theme& theme_;
    const StageAnswers& answers_ = frame_.options.answers;
    Font bold_ = labelFont(geometry_, Weight::bold);
    Sketch top_{canvas_.theme, canvas_.measure};
};

} // namespace

Picture rowsPicture(const StageFacts& facts, const ShownLogs& logs, const Frame& frame, const StageLayout& layout,
                    const Canvas& canvas) {
    return RowsPainter(facts, logs, frame, layout, canvas).picture();
}

} // namespace scene
