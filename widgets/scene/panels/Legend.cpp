// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/Legend.h"

#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/logs/ReplacedTag.h"
#include "widgets/scene/panels/Sentence.h"
#include "widgets/scene/panels/TimelineStrip.h"
#include "widgets/scene/stage/Badges.h"
#include "widgets/scene/stage/Division.h"
#include "widgets/scene/stage/MessageGlyph.h"
#include "widgets/scene/stage/ServerGlyph.h"

#include <algorithm>
#include <array>
#include <numbers>
#include <set>
#include <variant>

// A table of samples in four groups, set in as many columns as fit.

namespace scene {

namespace {

constexpr double kMargin = 28;
/// The minimum width of a column at a text scale of 1.
constexpr double kColumn = 300;
constexpr double kServerRadius = 45;
/// Below a figure, servers are as small as in its panels.
constexpr double kSmallServerRadius = 14;
constexpr double kWideSample = 122;
constexpr double kNarrowSample = 92;
constexpr double kSampleHeight = 34;
constexpr double kSampleGap = 18;

/// Draws samples, each centred in a place.
class Samples {
public:
    Samples(Sketch& sketch, const Words& words, double unit, bool isForFigure)
        : sketch_(sketch)
        , words_(words)
        , unit_(unit)
        , isForFigure_(isForFigure) {}

    using Draw = void (Samples::*)(const Rect&) const;
    /// What a sample shows: a message, an entry, a condition, or what a function draws.
    using Sample = std::variant<MessageShape, EntryState, Badge, Draw>;

    void take(LegendExample example) { example_ = std::move(example); }

    void draw(const Rect& place, const Sample& sample) const {
        std::visit([&](const auto& each) { show(place, each); }, sample);
    }

    void leader(const Rect& place) const { server(place, withRole(RoleFact::leader, TimerKind::leading)); }
    void follower(const Rect& place) const { server(place, withRole(RoleFact::follower, TimerKind::running, "S2")); }
    void chosen(const Rect& place) const {
        server(place, withRole(RoleFact::follower, TimerKind::running, "S3"), true);
    }
    void candidate(const Rect& place) const {
        ServerFact fact = withRole(RoleFact::candidate, TimerKind::running, "S5");
        fact.term = isForFigure_ ? fact.term : 3;
        if (!isForFigure_)
            fact.votes = {{2, Answer::denied}, {3, Answer::none}, {4, Answer::granted}, {5, Answer::granted}};
        server(place, fact);
    }
    void preCandidate(const Rect& place) const {
        server(place, withRole(RoleFact::preCandidate, TimerKind::running, "S5"));
    }
    void learner(const Rect& place) const {
        ServerFact fact = withRole(RoleFact::follower, TimerKind::none, "S6");
        fact.membership = Membership::learner;
        server(place, fact);
    }
    void removed(const Rect& place) const { drawRemovedSign(sketch_, place.center(), 10 * unit_); }
    void paused(const Rect& place) const { drawPauseSign(sketch_, place.center(), 10 * unit_); }
    void witness(const Rect& place) const {
        sketch_.disc(place.center(), 11 * unit_, sketch_.theme().danger);
        sketch_.centeredText(place.center(), "!", {14 * unit_, Weight::bold}, sketch_.theme().stage);
    }
    void stopped(const Rect& place) const {
        ServerFact fact = withRole(RoleFact::follower, TimerKind::none, "S4");
        fact.health = Health::stopped;
        server(place, fact);
    }

    void vote(const Rect& place) const { show(place, MessageShape::granted, true); }
    void deniedVote(const Rect& place) const { show(place, MessageShape::denied, true); }
    void lostMessage(const Rect& place) const {
        sketch_.cross(place.center(), 8 * unit_, {sketch_.theme().danger, 3.4 * unit_, {}});
    }
    void several(const Rect& place) const {
        draw(place, MessageShape::granted);
        sketch_.centeredText(place.center() + Point{28, -8} * unit_, "×6", {13 * unit_, Weight::bold},
                             sketch_.theme().ink);
    }

    void snapshot(const Rect& place) const {
        drawSnapshot(sketch_, cellIn(place), {isForFigure_ ? example_.number : 12, isForFigure_ ? example_.term : 1},
                     cellFonts(), words_);
    }
    void configuration(const Rect& place) const {
        drawEntry(sketch_, cellIn(place), {1, example_.term, EntryState::uncommitted, true}, {}, cellFonts());
    }
    void progress(const Rect& place) const {
        const Point middle = place.center();
        drawNextSign(sketch_, middle + Point{-12, -4} * unit_, 6 * unit_, 8 * unit_);
        drawMatchSign(sketch_, middle.x + 14 * unit_, middle.y - 13 * unit_, middle.y + 13 * unit_, 6 * unit_);
    }

    void cutLink(const Rect& place) const {
        const Stroke bar{sketch_.theme().danger, 2.2 * unit_, {}};
        for (const double side : {-1.0, 1.0}) {
            const Point end = place.center() + Point{side * 7 * unit_, 0};
            sketch_.line(end, end + Point{side * 22 * unit_, 0}, {bar.color, bar.width, {5 * unit_, 5 * unit_}});
            sketch_.line(end - Point{0, 7 * unit_}, end + Point{0, 7 * unit_}, bar);
        }
    }

    void oneWayCut(const Rect& place) const {
        const Stroke stroke{sketch_.theme().danger, 2.2 * unit_, {}};
        const auto at = [&](double x, double y) { return place.center() + Point{x, y} * unit_; };
        sketch_.line(at(-12, 0), at(6, 0), stroke);
        sketch_.polyline({at(0, -5), at(6, 0), at(0, 5)}, stroke);
        sketch_.line(at(12, -8), at(12, 8), stroke);
    }

    void partition(const Rect& place) const {
        const Rect box = cellIn(place);
        std::vector<Point> line;
        for (int i = 0; i <= 12; ++i) {
            const double part = i / 12.0;
            line.push_back({box.width * part, box.height * (0.35 + 0.12 * std::sin(part * 6.28))});
        }
        Division division{{line}, {}, {line}};
        division.shaded[0].push_back({box.width, box.height});
        division.shaded[0].push_back({0, box.height});
        Sketch inner(sketch_.theme(), sketch_.measure());
        StageLayout layout;
        layout.sizes = sizes();
        drawDivision(inner, division, layout, {box.width, box.height});
        sketch_.picture({{}, {}, {std::move(inner).layer(LayerKind::ground, true)}, {}}, {box.x, box.y});
    }
    /// Only the timer's ring, without the server in it.
    void manualTimer(const Rect& place) const {
        constexpr double kRadius = 17;
        constexpr int kDots = 20;
        sketch_.disc(place.center(), kRadius * unit_, {},
                     {sketch_.theme().soft, 2.8 * unit_, {0, 2 * std::numbers::pi * kRadius * unit_ / kDots}});
    }
    void leads(const Rect& place) const {
        TrackFacts facts;
        facts.bands = {{0, 100, 2, {}}};
        facts.stale = {{0, 60, 1, {}}};
        strip(place, facts);
    }
    void trouble(const Rect& place) const {
        TrackFacts facts;
        facts.troubles = {{12, 88, {}}};
        strip(place, facts);
    }
    void bookmark(const Rect& place) const { strip(place, {}, {{50, {}}}); }
    void now(const Rect& place) const { strip(place, {}, {}, 50); }

private:
    ServerFact withRole(RoleFact role, TimerKind timer, const char* name = "S1") const {
        ServerFact fact;
        fact.id = 1;
        fact.name = name;
        fact.role = role;
        fact.term = example_.term;
        fact.timer = timer;
        fact.timerLeft = 0.65;
        return fact;
    }
    StageSizes sizes() const {
        const TextSizes texts{(isForFigure_ ? 0.6 : 1) * unit_, kSmallestText * unit_, kSmallestText * unit_};
        return stageSizes((isForFigure_ ? kSmallServerRadius : kServerRadius) * unit_, texts, {5, 5, 5},
                          {0, 0, 900 * unit_, 600 * unit_});
    }
    void server(const Rect& place, ServerFact fact, bool isChosen = false) const {
        // A name from the figure would be read as a statement about that server.
        if (isForFigure_)
            fact.name = "S";
        StageLayout layout;
        layout.sizes = sizes();
        Seat seat;
        seat.id = 1;
        seat.center = place.center() + Point{0, fact.votes.empty() ? 0 : 10 * unit_};
        seat.radius = layout.sizes.radius * (fact.membership == Membership::learner ? kLearnerShare : 1);
        seat.outward = {0, -1};
        layout.seats = {seat};
        const ServerGlyph glyph{fact, layout.seats[0], layout, words_};
        if (isChosen)
            drawChoice(sketch_, seat.center, layout.sizes.edge, layout.sizes.selection - layout.sizes.edge, true);
        glyph.drawBody(sketch_);
        glyph.drawTimer(sketch_);
        glyph.drawPips(sketch_);
    }
    void show(const Rect& place, Draw function) const { (this->*function)(place); }
    void show(const Rect& place, MessageShape shape, bool isVote = false) const {
        MessageFact fact;
        fact.shape = shape;
        fact.term = example_.term;
        fact.isVote = isVote;
        if (shape == MessageShape::appendEntries)
            fact.entries = example_.entries;
        drawMessage(sketch_, fact, {place.center(), 0, 30 * unit_, kSmallestText * unit_});
    }
    Rect cellIn(const Rect& place) const {
        return around(place.center(), std::min(74 * unit_, place.width), 37 * unit_);
    }
    [[nodiscard]] CellFonts cellFonts() const { return {16 * unit_, kSmallestText * unit_}; }
    void show(const Rect& place, EntryState state) const {
        if (state != EntryState::lost)
            return drawEntry(sketch_, cellIn(place), {3, example_.term, state}, example_.command, cellFonts());
        const Rect cell = cellIn(place).moved({0, 6 * unit_});
        const double font = cellFonts().command;
        drawEntry(sketch_, cell, {3, isForFigure_ ? example_.term : 3, EntryState::known},
                  isForFigure_ ? example_.command : "z=4", cellFonts());
        const EntryFact former{3, isForFigure_ ? example_.number : 2, state};
        ReplacedTag tag = replacedTags({{cell, former}}, font, sketch_.measure(), words_).front();
        if (const double width = sketch_.measure().width(example_.tag, {font, Weight::semiBold}) + font / 2;
            !example_.tag.empty() && width < 1.6 * place.width) {
            tag.text = example_.tag;
            tag.place.width = std::max(tag.place.width, width);
        }
        drawTag(sketch_, tag, font);
    }
    void show(const Rect& place, const Badge& badge) const {
        const double font = badge.text.empty() ? 0 : 13 * unit_;
        const Size size = badgesSize({badge}, 10 * unit_, font, sketch_.measure());
        drawBadges(sketch_, {badge}, around(place.center(), size.width, size.height), 10 * unit_, font);
    }
    /// A piece of a timeline, 100 microseconds long.
    void strip(const Rect& place, const TrackFacts& facts, std::vector<TimelineBookmark> bookmarks = {},
               raft::Time now = -1000) const {
        TimelineFrame frame;
        frame.to = 100;
        frame.present = now;
        frame.options.textScale = unit_;
        TimelineBranch branch;
        const bool isTrouble = !facts.troubles.empty();
        branch.end = isTrouble || !facts.bands.empty() ? 100 : 0;
        branch.facts = std::make_shared<TrackFacts>(facts);
        branch.bookmarks = std::move(bookmarks);
        frame.captions = !branch.bookmarks.empty();
        frame.branches = {branch};
        const Canvas canvas{{84 * unit_, 50 * unit_}, sketch_.theme(), sketch_.measure(), words_};
        Picture picture = timeline(frame, timelineGeometry(frame, canvas), canvas);
        // Leave out the branch's track, which this sample does not explain.
        if (facts.bands.empty())
            picture.layers.erase(picture.layers.begin());
        const double above = isTrouble ? 40 : frame.captions ? 8 : 20;
        sketch_.picture(picture, place.center() - Point{42 * unit_, above * unit_});
    }

    Sketch& sketch_;
    const Words& words_;
    double unit_;
    bool isForFigure_;
    LegendExample example_;
};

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

/// Below a figure, a sample has only a few words beside it. "%1" is the number of its example.
struct FigureItem {
    Samples::Sample sample;
    const char* words;
    double width = 38;
};

constexpr double kEntrySample = 50;

const std::vector<FigureItem> kFigureSamples{
    {&Samples::leader, QT_TRANSLATE_NOOP("text", "leader")},
    {&Samples::follower, QT_TRANSLATE_NOOP("text", "follower with timer")},
    {&Samples::manualTimer, QT_TRANSLATE_NOOP("text", "timer that is run by hand")},
    {&Samples::candidate, QT_TRANSLATE_NOOP("text", "candidate")},
    {&Samples::preCandidate, QT_TRANSLATE_NOOP("text", "pre-candidate")},
    {&Samples::stopped, QT_TRANSLATE_NOOP("text", "stopped")},
    {&Samples::paused, QT_TRANSLATE_NOOP("text", "paused"), 24},
    {&Samples::learner, QT_TRANSLATE_NOOP("text", "learner: no vote, and no timer")},
    {&Samples::removed, QT_TRANSLATE_NOOP("text", "not a member"), 24},
    {&Samples::witness, QT_TRANSLATE_NOOP("text", "involved in the broken property"), 24},
    {Badge{BadgeKind::clock, {}}, QT_TRANSLATE_NOOP("text", "speed of the clock")},
    {Badge{BadgeKind::slowDisk, {}}, QT_TRANSLATE_NOOP("text", "slow disk")},
    {Badge{BadgeKind::fullDisk, {}}, QT_TRANSLATE_NOOP("text", "full disk")},
    {Badge{BadgeKind::blocked, {}}, QT_TRANSLATE_NOOP("text", "blocked messages")},
    {Badge{BadgeKind::priority, {}}, QT_TRANSLATE_NOOP("text", "priority in elections")},
    {Badge{BadgeKind::keys, {}}, QT_TRANSLATE_NOOP("text", "the value that this server has applied")},
    {EntryState::uncommitted, QT_TRANSLATE_NOOP("text", "not committed"), kEntrySample},
    {EntryState::committed, QT_TRANSLATE_NOOP("text", "committed, server unaware"), kEntrySample},
    {EntryState::known, QT_TRANSLATE_NOOP("text", "committed"), kEntrySample},
    {EntryState::applied, QT_TRANSLATE_NOOP("text", "committed and applied"), kEntrySample},
    {EntryState::lost, QT_TRANSLATE_NOOP("text", "an entry of term %1 stood here before"), 66},
    {&Samples::snapshot, QT_TRANSLATE_NOOP("text", "snapshot up to index %1"), 74},
    {&Samples::configuration, QT_TRANSLATE_NOOP("text", "configuration: who votes"), kEntrySample},
    {&Samples::progress, "nextIndex, matchIndex"},
    {MessageShape::requestVote, QT_TRANSLATE_NOOP("text", "request for a vote")},
    {MessageShape::preVote, QT_TRANSLATE_NOOP("text", "“Would you vote for me?”")},
    {MessageShape::timeoutNow, QT_TRANSLATE_NOOP("text", "“Begin an election now”")},
    {MessageShape::readIndex, QT_TRANSLATE_NOOP("text", "“How far is the log committed?”")},
    {MessageShape::client, QT_TRANSLATE_NOOP("text", "client's request")},
    {&Samples::vote, QT_TRANSLATE_NOOP("text", "vote granted")},
    {&Samples::deniedVote, QT_TRANSLATE_NOOP("text", "vote denied")},
    {MessageShape::heartbeat, QT_TRANSLATE_NOOP("text", "heartbeat")},
    {MessageShape::appendEntries, QT_TRANSLATE_NOOP("text", "new entries"), 60},
    {MessageShape::granted, QT_TRANSLATE_NOOP("text", "entries accepted")},
    {MessageShape::denied, QT_TRANSLATE_NOOP("text", "refusal")},
    {MessageShape::installSnapshot, QT_TRANSLATE_NOOP("text", "message with a snapshot"), 48},
    {&Samples::lostMessage, QT_TRANSLATE_NOOP("text", "lost message"), 24},
    {&Samples::partition, QT_TRANSLATE_NOOP("text", "partition"), kEntrySample},
    {&Samples::cutLink, QT_TRANSLATE_NOOP("text", "cut link"), 60},
    {&Samples::oneWayCut, QT_TRANSLATE_NOOP("text", "cut in this direction")}};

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

/// The samples that explain what is drawn for a thing.
static std::vector<Samples::Sample> samplesFor(const Id& id, const Frame& frame, const StageFacts& facts,
                                               bool hasSmallDiscs) {
    std::vector<Samples::Sample> samples;
    const auto addIf = [&samples](bool isUsed, const Samples::Sample& sample) {
        if (isUsed)
            samples.push_back(sample);
    };
    addIf(id.subject == Subject::lostEntry, EntryState::lost);
    addIf(id.subject == Subject::snapshot, &Samples::snapshot);
    addIf(id.subject == Subject::nextIndex || id.subject == Subject::matchIndex, &Samples::progress);
    addIf(id.subject == Subject::loss, &Samples::lostMessage);
    addIf(id.subject == Subject::side, &Samples::partition);
    addIf(id.subject == Subject::violation, &Samples::witness);
    for (const LinkFact& link : facts.links)
        addIf(id == linkId(link.low, link.high) && (link.up.cut || link.down.cut) &&
                  facts.sideOf(link.low) == facts.sideOf(link.high),
              link.up.cut && link.down.cut ? &Samples::cutLink : &Samples::oneWayCut);
    for (const MessageFact& message : facts.messages) {
        const Samples::Draw vote = message.shape == MessageShape::denied ? &Samples::deniedVote : &Samples::vote;
        addIf(id == messageId(message.id), message.isVote ? Samples::Sample(vote) : message.shape);
    }
    const ServerFact* server = facts.find(id.server);
    if (!server)
        return samples;
    addIf(id.subject == Subject::server && server->timer == TimerKind::manual, &Samples::manualTimer);
    addIf(id == timerId(server->id) && server->timer == TimerKind::running, &Samples::follower);
    if (id.subject == Subject::server && hasSmallDiscs) {
        addIf(server->health == Health::stopped, &Samples::stopped);
        addIf(server->health == Health::paused, &Samples::paused);
        addIf(server->membership == Membership::learner, &Samples::learner);
        addIf(server->membership == Membership::removed, &Samples::removed);
        addIf(server->role == RoleFact::leader, &Samples::leader);
        addIf(server->role == RoleFact::candidate, &Samples::candidate);
        addIf(server->role == RoleFact::preCandidate, &Samples::preCandidate);
    }
    for (const Badge& badge : badgesOf(*server, Words()))
        addIf(id.subject == Subject::condition, badge);
    const raft::ServerState& state = frame.cluster.server(id.server);
    if (id.subject == Subject::entry && state.persistent.log.has(id.number)) {
        samples.emplace_back(shownState(entryState(state, frame.cluster.committed(), id.number), frame.options));
        addIf(state.persistent.log.at(id.number).configuration() != nullptr, &Samples::configuration);
    }
    return samples;
}

static LegendExample exampleOf(const Id& id, const raft::Cluster& cluster, const StageFacts& facts) {
    for (const MessageFact& message : facts.messages) {
        if (id == messageId(message.id))
            return {message.term, {}, message.entries};
    }
    const ServerFact* server = facts.find(id.server);
    if (!server)
        return {};
    if (id.subject == Subject::snapshot)
        return {server->snapshotTerm, {}, {}, server->snapshotIndex};
    LegendExample example{server->term, {}};
    const raft::Log& log = cluster.server(id.server).persistent.log;
    if ((id.subject == Subject::entry || id.subject == Subject::lostEntry) && log.has(id.number))
        example = {log.at(id.number).term, shortCommand(log.at(id.number))};
    for (const LostFact& lost : facts.lost) {
        if (lost.server == id.server && lost.lost.entry.index == id.number)
            example.number = lost.lost.entry.term;
    }
    return example;
}

LegendMarks marksIn(const Picture& picture, const Frame& frame) {
    const raft::Cluster& cluster = frame.cluster;
    const StageFacts facts = factsOf(frame);
    std::set<Id> things;
    std::map<Id, std::string> tags;
    std::size_t serverTexts = 0;
    for (const Layer& layer : picture.layers) {
        for (const Primitive& each : layer.primitives) {
            // In rows, these two are mostly words, which need no legend.
            const bool isProgress = each.id.subject == Subject::nextIndex || each.id.subject == Subject::matchIndex;
            if (!isProgress || !std::holds_alternative<Text>(each.shape))
                things.insert(each.id);
            if (const auto* text = std::get_if<Text>(&each.shape); text && each.id.subject == Subject::lostEntry)
                tags[each.id] = text->text;
            serverTexts += each.id.subject == Subject::server && std::holds_alternative<Text>(each.shape) ? 1 : 0;
        }
    }
    const auto isAlike = []<class One, class Other>(const One& one, const Other& other) {
        if constexpr (!std::is_same_v<One, Other>)
            return false;
        else if constexpr (std::is_same_v<One, Badge>)
            return one.kind == other.kind;
        else
            return one == other;
    };
    // A small disc has only a name and a term. A large one names its role, and a dot does not look like the samples.
    const bool hasSmallDiscs = serverTexts > facts.servers.size() && serverTexts <= 2 * facts.servers.size();
    LegendMarks marks;
    for (const Id& id : things) {
        for (const Samples::Sample& sample : samplesFor(id, frame, facts, hasSmallDiscs)) {
            for (std::size_t item = 0; item < kFigureSamples.size(); ++item) {
                if (std::visit(isAlike, kFigureSamples[item].sample, sample) &&
                    marks.try_emplace(item, exampleOf(id, cluster, facts)).second)
                    marks[item].tag = tags[id];
            }
        }
    }
    return marks;
}

Picture legendOf(const LegendMarks& marks, const Canvas& canvas) {
    constexpr double kLine = 48;
    constexpr double kEdge = 10;
    constexpr double kBesideSample = 8;
    constexpr double kBetweenItems = 22;
    const Font font{13, Weight::regular};
    Sketch sketch(canvas.theme, canvas.measure);
    Samples samples(sketch, canvas.words, 1, true);
    sketch.line({kEdge, 1}, {canvas.size.width - kEdge, 1}, {canvas.theme.line, 1, {}});
    Point next{kEdge, 6};
    const LegendExample* entry = nullptr;
    for (const auto& [position, example] : marks) {
        const FigureItem& item = kFigureSamples[position];
        const std::string words = canvas.words.say({item.words, {raft::number(example.number)}});
        const double indent = item.width + kBesideSample;
        const double width = indent + canvas.measure.width(words, font);
        if (next.x > kEdge && next.x + width > canvas.size.width - kEdge)
            next = {kEdge, next.y + kLine};
        // The states of an entry are told apart by their fill, so their samples have one colour. A command would
        // claim that this very entry gets into each state.
        const auto* state = std::get_if<EntryState>(&item.sample);
        const bool isState = state && *state != EntryState::lost;
        entry = isState && !entry ? &example : entry;
        samples.take(isState ? LegendExample{entry->term, {}} : example);
        samples.draw({next.x, next.y, item.width, kLine}, item.sample);
        const auto lines = wrapped(canvas.measure, words, font, canvas.size.width - kEdge - next.x - indent + 1, 3);
        sketch.lines({next.x + indent, next.y + kLine / 2 - 7.5 * static_cast<double>(lines.size())}, lines, font,
                     canvas.theme.ink, 15, 12);
        next.x += width + kBetweenItems;
    }
    const std::string note =
        canvas.words.say(QT_TRANSLATE_NOOP("text", "Colours, and the numbers at servers and in entries, are terms."));
    const double bottom =
        sketch.lines({kEdge, next.y + kLine}, wrapped(canvas.measure, note, font, canvas.size.width - 2 * kEdge, 4),
                     font, canvas.theme.ink, 17, 15);
    const Size size{canvas.size.width, bottom + kEdge};
    return {size, canvas.theme.stage, {std::move(sketch).layer(LayerKind::bodies, true)}, {}};
}

} // namespace scene
