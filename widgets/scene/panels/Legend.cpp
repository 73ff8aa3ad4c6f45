// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/Legend.h"

#include "widgets/scene/panels/LegendSamples.h"

#include <algorithm>
#include <array>

// A table of samples in four groups, set in as many columns as fit.

namespace scene {

namespace {

constexpr double kMargin = 28;
/// The minimum width of a column at a text scale of 1.
constexpr double kColumn = 300;
constexpr double kWideSample = 122;
constexpr double kNarrowSample = 92;
constexpr double kSampleHeight = 34;
constexpr double kSampleGap = 18;

struct Item {
    Samples::Sample sample;
    const char* name;
    const char* words;
    /// The height of the sample at a text scale of 1.
    double height = kSampleHeight;
};

struct Group {
    const char* name;
    std::vector<Item> items;
};

const std::vector<Group> kSamples{
    {QT_TRANSLATE_NOOP("text", "Servers"),
     {{&Samples::leader, QT_TRANSLATE_NOOP("text", "Leader"), QT_TRANSLATE_NOOP("text", "filled, with a crown"), 106},
      {&Samples::follower, QT_TRANSLATE_NOOP("text", "Follower"),
       QT_TRANSLATE_NOOP("text", "the grey arc is the time that is left on its election timer"), 106},
      {&Samples::candidate, QT_TRANSLATE_NOOP("text", "Candidate"),
       QT_TRANSLATE_NOOP("text", "dashed, with a mark for each vote"), 132},
      {&Samples::learner, QT_TRANSLATE_NOOP("text", "Learner"),
       QT_TRANSLATE_NOOP("text", "smaller: it follows the log, and has no vote"), 92},
      {&Samples::stopped, QT_TRANSLATE_NOOP("text", "Stopped"),
       QT_TRANSLATE_NOOP("text", "keeps term, vote and log on its disk"), 106},
      {&Samples::chosen, QT_TRANSLATE_NOOP("text", "Selected"), QT_TRANSLATE_NOOP("text", "a double ring"), 122}}},
    {QT_TRANSLATE_NOOP("text", "Messages"),
     {{MessageShape::requestVote, QT_TRANSLATE_NOOP("text", "Vote for me?"), "RequestVote"},
      {&Samples::vote, QT_TRANSLATE_NOOP("text", "Vote granted"),
       QT_TRANSLATE_NOOP("text", "the reply to RequestVote")},
      {&Samples::deniedVote, QT_TRANSLATE_NOOP("text", "Vote denied"),
       QT_TRANSLATE_NOOP("text", "the reply to RequestVote")},
      {MessageShape::heartbeat, QT_TRANSLATE_NOOP("text", "Heartbeat"),
       QT_TRANSLATE_NOOP("text", "AppendEntries without entries")},
      {MessageShape::appendEntries, QT_TRANSLATE_NOOP("text", "New entries"),
       QT_TRANSLATE_NOOP("text", "each with its term")},
      {MessageShape::granted, QT_TRANSLATE_NOOP("text", "Yes"), QT_TRANSLATE_NOOP("text", "entries accepted")},
      {MessageShape::denied, QT_TRANSLATE_NOOP("text", "No"), QT_TRANSLATE_NOOP("text", "a refusal")},
      {MessageShape::installSnapshot, QT_TRANSLATE_NOOP("text", "Snapshot"),
       QT_TRANSLATE_NOOP("text", "for a server that is too far behind")},
      {&Samples::lostMessage, QT_TRANSLATE_NOOP("text", "Lost"), QT_TRANSLATE_NOOP("text", "where it was lost")},
      {&Samples::several, QT_TRANSLATE_NOOP("text", "Several"),
       QT_TRANSLATE_NOOP("text", "on the same path, drawn as one")}}},
    {QT_TRANSLATE_NOOP("text", "Log entries"),
     {{EntryState::uncommitted, QT_TRANSLATE_NOOP("text", "Not committed"),
       QT_TRANSLATE_NOOP("text", "term 2, command z=9; it may still be lost")},
      {EntryState::committed, QT_TRANSLATE_NOOP("text", "Committed"),
       QT_TRANSLATE_NOOP("text", "this server does not know it yet")},
      {EntryState::known, QT_TRANSLATE_NOOP("text", "Known"),
       QT_TRANSLATE_NOOP("text", "this server knows that it is committed")},
      {EntryState::applied, QT_TRANSLATE_NOOP("text", "Applied"),
       QT_TRANSLATE_NOOP("text", "carried out by this server")},
      {EntryState::lost, QT_TRANSLATE_NOOP("text", "Replaced"),
       QT_TRANSLATE_NOOP("text", "an entry of term 2 stood here before"), 48},
      {&Samples::snapshot, QT_TRANSLATE_NOOP("text", "Snapshot"),
       QT_TRANSLATE_NOOP("text", "all up to index 12, in one block")},
      {&Samples::configuration, QT_TRANSLATE_NOOP("text", "Configuration"),
       QT_TRANSLATE_NOOP("text", "who votes from here on")},
      {&Samples::progress, "nextIndex, matchIndex",
       QT_TRANSLATE_NOOP("text", "what the leader sends next, and up to where it knows that the logs agree")}}},
    {QT_TRANSLATE_NOOP("text", "Network and time"),
     {{&Samples::partition, QT_TRANSLATE_NOOP("text", "Partition"),
       QT_TRANSLATE_NOOP("text", "nothing gets through; the smaller side is shaded")},
      {&Samples::cutLink, QT_TRANSLATE_NOOP("text", "Cut link"),
       QT_TRANSLATE_NOOP("text", "no message passes between its two ends")},
      {&Samples::manualTimer, QT_TRANSLATE_NOOP("text", "Dotted ring"),
       QT_TRANSLATE_NOOP("text", "a server's election timer that runs out only when you say so"), 44},
      {Badge{BadgeKind::clock, "½"}, QT_TRANSLATE_NOOP("text", "Slow clock"),
       QT_TRANSLATE_NOOP("text", "runs at half speed")},
      {Badge{BadgeKind::priority, "5"}, QT_TRANSLATE_NOOP("text", "Priority"),
       QT_TRANSLATE_NOOP("text", "servers with a lower one let it campaign first")},
      {Badge{BadgeKind::slowDisk, {}}, QT_TRANSLATE_NOOP("text", "Slow disk"),
       QT_TRANSLATE_NOOP("text", "and how long a write takes at most")},
      {Badge{BadgeKind::fullDisk, {}}, QT_TRANSLATE_NOOP("text", "Full disk"),
       QT_TRANSLATE_NOOP("text", "can store no more entries")},
      {Badge{BadgeKind::blocked, {}}, QT_TRANSLATE_NOOP("text", "Blocked"),
       QT_TRANSLATE_NOOP("text", "messages of some kind do not get in or out")},
      {&Samples::removed, QT_TRANSLATE_NOOP("text", "Removed"),
       QT_TRANSLATE_NOOP("text", "this server does not belong to the cluster")},
      {&Samples::leads, QT_TRANSLATE_NOOP("text", "Who leads"),
       QT_TRANSLATE_NOOP("text", "thin: an old leader that does not know that it is deposed")},
      {&Samples::trouble, QT_TRANSLATE_NOOP("text", "Trouble"),
       QT_TRANSLATE_NOOP("text", "from its start until it was repaired")},
      {&Samples::bookmark, QT_TRANSLATE_NOOP("text", "Bookmark"), QT_TRANSLATE_NOOP("text", "with its caption")},
      {&Samples::now, QT_TRANSLATE_NOOP("text", "Now"), QT_TRANSLATE_NOOP("text", "the moment that is shown")}}}};

class LegendPainter {
public:
    LegendPainter(double unit, const Canvas& canvas)
        : unit_(unit)
        , canvas_(canvas)
        , samples_(sketch_, canvas.words, unit, false) {}

    Picture picture(const std::vector<KeyHint>& keys) {
        const double margin = kMargin * unit_;
        const double room = canvas_.size.width - 2 * margin;
        const auto columns = static_cast<std::size_t>(std::clamp(room / (kColumn * unit_), 1.0, 4.0));
        double top = drawHead(margin, room) + 22 * unit_;
        const double width = room / static_cast<double>(columns);
        // Keys take a line or two at the end; the samples share the height that is left.
        const double keysHeight = 70 * unit_;
        const double spare = canvas_.size.height - top - keysHeight - tallest(columns, width);
        const double gap = std::clamp(spare / 7, 0.0, 22 * unit_);
        double bottom = top;
        for (std::size_t column = 0; column < columns; ++column) {
            double y = top;
            for (const std::size_t group : groupsIn(column, columns))
                y = drawGroup(kSamples[group], {margin + static_cast<double>(column) * width, y}, width, gap);
            bottom = std::max(bottom, y);
        }
        const double y = std::max(bottom + 6 * unit_, canvas_.size.height - keysHeight);
        line(y, margin, room);
        const double end = drawKeys(sketch_, keys, {margin, y + 16 * unit_, room, 0}, 13.5 * unit_);
        return {{canvas_.size.width, std::max(canvas_.size.height, end + 14 * unit_)},
                canvas_.theme.stage,
                {std::move(sketch_).layer(LayerKind::bodies, true)},
                {}};
    }

private:
    void line(double y, double left, double width) {
        sketch_.line({left, y}, {left + width, y}, {canvas_.theme.line, 2, {}});
    }

    double drawHead(double left, double room) {
        const Font large{22 * unit_, Weight::bold};
        const Font plain{14 * unit_, Weight::regular};
        const std::string name = canvas_.words.say(QT_TRANSLATE_NOOP("text", "Legend"));
        const std::string motto =
            canvas_.words.say(QT_TRANSLATE_NOOP("text", "Colour is the term. Shape is the role. Red is trouble."));
        double baseline = 40 * unit_;
        sketch_.text({left, baseline}, name, large, canvas_.theme.ink);
        double x = left + canvas_.measure.width(name, large) + 16 * unit_;
        const double colours = kTermColors * 30 * unit_;
        if (x + canvas_.measure.width(motto, plain) > left + room) {
            x = left;
            baseline += 24 * unit_;
        }
        const std::vector<std::string> lines = wrapped(canvas_.measure, motto, plain, left + room - x, 3);
        baseline = sketch_.lines({x, baseline}, lines, plain, canvas_.theme.soft, 20 * unit_, 0) - 20 * unit_;
        x += canvas_.measure.width(lines.back(), plain) + 28 * unit_;
        if (x + colours <= left + room) {
            for (std::size_t term = 1; term <= kTermColors; ++term, x += 30 * unit_)
                drawEntry(sketch_, {x, baseline - 15 * unit_, 27 * unit_, 21 * unit_}, {1, term, EntryState::known}, {},
                          {kSmallestText * unit_});
        }
        const double y = baseline + 18 * unit_;
        line(y, left, room);
        return y;
    }

    static std::vector<std::size_t> groupsIn(std::size_t column, std::size_t columns) {
        static const std::array<std::vector<std::vector<std::size_t>>, 4> kColumns{
            {{{0, 1, 2, 3}}, {{0, 1}, {2, 3}}, {{0}, {1, 2}, {3}}, {{0}, {1}, {2}, {3}}}};
        return kColumns[columns - 1][column];
    }

    double sampleWidth(const Group& group) const {
        return (&group == &kSamples.front() ? kWideSample : kNarrowSample) * unit_;
    }

    [[nodiscard]] std::string wordsOf(const Item& item) const { return canvas_.words.say(item.words); }

    double heightOf(double sample, const Item& item, double width) const {
        const double room = width - sample - 2 * kSampleGap * unit_;
        const auto lines = wrapped(canvas_.measure, wordsOf(item), {13 * unit_, Weight::regular}, room, 4);
        return std::max(item.height * unit_, (18 + 17 * static_cast<double>(lines.size())) * unit_) + 8 * unit_;
    }

    double tallest(std::size_t columns, double width) const {
        double most = 0;
        for (std::size_t column = 0; column < columns; ++column) {
            double sum = 0;
            for (const std::size_t group : groupsIn(column, columns)) {
                sum += 44 * unit_;
                for (const Item& item : kSamples[group].items)
                    sum += heightOf(sampleWidth(kSamples[group]), item, width);
            }
            most = std::max(most, sum);
        }
        return most;
    }

    /// Returns its height.
    double drawItem(double sample, const Item& item, Point corner, double width) {
        const double left = corner.x + sample + kSampleGap * unit_;
        const double y = corner.y;
        const double height = heightOf(sample, item, width);
        samples_.draw({corner.x, y, sample, height}, item.sample);
        const Font plain{13 * unit_, Weight::regular};
        const auto lines = wrapped(canvas_.measure, wordsOf(item), plain, width - sample - 2 * kSampleGap * unit_, 4);
        const double baseline = y + height / 2 - 8.5 * unit_ * static_cast<double>(lines.size()) + 4 * unit_;
        sketch_.text({left, baseline}, canvas_.words.say(item.name), {13.5 * unit_, Weight::bold}, canvas_.theme.ink);
        sketch_.lines({left, baseline}, lines, plain, canvas_.theme.soft, 17 * unit_, 17 * unit_);
        return height;
    }

    double drawGroup(const Group& group, Point corner, double width, double gap) {
        const Font heading{15 * unit_, Weight::bold};
        sketch_.text({corner.x, corner.y + 8 * unit_}, canvas_.words.say(group.name), heading, canvas_.theme.ink);
        double y = corner.y + 22 * unit_;
        for (const Item& item : group.items)
            y += drawItem(sampleWidth(group), item, {corner.x, y}, width) + gap;
        return y + 22 * unit_;
    }

    double unit_;
    const Canvas& canvas_;
    Sketch sketch_{canvas_.theme, canvas_.measure};
    Samples samples_;
};

} // namespace

double drawKeys(Sketch& sketch, const std::vector<KeyHint>& keys, const Rect& place, double font) {
    const Theme& theme = sketch.theme();
    const double height = font * 1.9;
    double x = place.left();
    double y = place.top();
    for (const KeyHint& each : keys) {
        const double cap = std::max(height, sketch.measure().width(each.key, {font, Weight::semiBold}) + font * 1.1);
        const double whole = cap + font * 0.6 + sketch.measure().width(each.does, {font, Weight::regular});
        if (x + whole > place.right() && x > place.left()) {
            x = place.left();
            y += height + font * 0.6;
            if (place.height > 0 && y + height > place.bottom())
                return y;
        }
        const double middle = y + height / 2;
        sketch.box({x + 0.75, y + 0.75, cap - 1.5, height - 1.5}, 6, theme.stage, {theme.faint, 1.5, {}});
        sketch.centeredText({x + cap / 2, middle}, each.key, {font, Weight::semiBold}, theme.ink);
        sketch.centeredText({x + cap + font * 0.6, middle}, each.does, {font, Weight::regular}, theme.soft,
                            Anchor::left);
        x += whole + font * 1.6;
    }
    return y + height;
}

Picture legend(const std::vector<KeyHint>& keys, double textScale, const Canvas& canvas) {
    return LegendPainter(textScale, canvas).picture(keys);
}

} // namespace scene
