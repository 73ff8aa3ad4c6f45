// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/FigureSheet.h"

#include "raftcore/story/Names.h"
#include "widgets/export/ExportSteps.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/scene/logs/EntryCell.h"
#include "widgets/scene/logs/StoryLabel.h"
#include "widgets/scene/panels/ClientNotes.h"
#include "widgets/scene/panels/Legend.h"
#include "widgets/scene/picture/Sketch.h"
#include "widgets/scene/sheet/Figure.h"
#include "widgets/scene/stage/ClientGlyph.h"
#include "widgets/scene/stage/Rows.h"
#include "widgets/scene/stage/StageWords.h"
#include "widgets/text/Catalogue.h"

#include <span>

namespace raftarium {

static void addMarksOf(const scene::Sheet& sheet, const scene::Frame& frame, scene::LegendMarks& marks) {
    for (const scene::PlacedPicture& each : sheet.parts) {
        if (each.part == scene::Part::stage || each.part == scene::Part::logs)
            marks.merge(scene::marksIn(each.picture, frame));
    }
}

static scene::Sheet withLegend(scene::Sheet sheet, const scene::LegendMarks& marks, const scene::Theme& theme) {
    if (marks.empty())
        return sheet;
    scene::Picture legend = scene::legendOf(marks, {sheet.size, theme, pictureMeasure(), pictureWords()});
    const scene::Rect place{0, sheet.size.height, sheet.size.width, legend.size.height};
    sheet.parts.push_back({scene::Part::captions, place, scene::hatched(std::move(legend), theme)});
    sheet.size.height = place.bottom();
    return sheet;
}

scene::Sheet figureOf(ExportSource& source, const ExportSettings& settings, const PictureLayout& layout,
                      const raft::Moment& moment) {
    scene::Sheet sheet = source.picture(moment, layout.look, layout.isSeries);
    scene::LegendMarks marks;
    if (settings.hasLegend)
        addMarksOf(sheet, source.maker().frame(), marks);
    if (layout.content)
        sheet = scene::cropped(std::move(sheet), *layout.content);
    return withLegend(std::move(sheet), marks, layout.look.theme);
}

/// Gives the look the size of one panel, and returns the number of columns. On paper, panels shrink until all fit on a
/// page.
static std::size_t divideIntoPanels(scene::SheetLook& look, const ExportSettings& settings, std::size_t panels,
                                    double heightOfRows, raft::Index longestLog) {
    constexpr raft::Index kShortLog = 4;
    // In millimetres. The lesser leaves room for a legend and a caption in LaTeX's standard classes.
    // Long logs would be bare digits in narrow panels, so their figure may fill the page.
    const double page = longestLog > kShortLog + 1 ? 220 : 180;
    // In pixels of the sheet.
    constexpr double kUsualPanel = 400;
    constexpr double kPanelForShortLogs = 255;
    constexpr double kSmallestPanel = 225;
    // In a narrower ring, servers are dots without their terms. Only a single column would be worse.
    constexpr double kSmallestRing = 300;
    constexpr double kLowestRing = 330;
    constexpr double kAboveRows = 70;

    constexpr double kPanelCaption = 55;
    const double width = look.size.width;
    const double usual = look.options.hasRows() && longestLog <= kShortLog ? kPanelForShortLogs : kUsualPanel;
    for (auto columns = std::max<std::size_t>(1, std::min(panels, static_cast<std::size_t>(width / usual)));;
         ++columns) {
        look.size.width = width / static_cast<double>(columns);
        const double lines = std::ceil(static_cast<double>(panels) / static_cast<double>(columns));
        const double room =
            settings.paper ? page / settings.paper->width() * width / lines - kPanelCaption : kUsualPanel;
        look.size.height = look.options.hasRows()
                               ? kAboveRows + heightOfRows
                               : std::min(std::clamp(room, kLowestRing, kUsualPanel), look.size.width);
        const bool fits = !settings.paper || look.size.height <= room;
        if (fits || columns >= panels ||
            width / static_cast<double>(columns + 1) <
                (look.options.hasRows() || columns == 1 ? kSmallestPanel : kSmallestRing))
            return columns;
    }
}

static constexpr double kPanelGap = 10;
/// With logs of this width, a figure takes the widest panels that fit on a page.
static constexpr raft::Index kWideLog = 6;

/// The least width of logs to make room for, and the height of a row.
struct PanelShape {
    raft::Index logs = 0;
    double row = 0;
};
/// In a low row, a command stands beside its term instead of below it. The last shape has most room for commands.
static constexpr std::array kPanelShapes{PanelShape{0, 50}, PanelShape{kWideLog, 41}, PanelShape{kWideLog, 48}};

/// Makes the look of the whole figure that of one panel, and returns the number of columns.
static std::size_t arrangePanels(scene::SheetLook& look, ExportSource& source, const ExportSettings& settings,
                                 const ExportedSteps& steps, PanelShape shape) {
    const double width = look.size.width;
    raft::Index longest = shape.logs;
    std::size_t servers = 1;
    raft::Index entries = 0;
    for (const ExportedStep& each : steps) {
        source.go(each.moment);
        servers = std::max(servers, source.timeline().present().hosts().size());
        longest = std::max(longest, widthOfLogs(source.timeline().present()));
        for (const raft::Host& host : source.timeline().present().hosts())
            entries = std::max(entries, host.server.state().persistent.log.lastIndex());
    }
    // So few entries are never folded away, and a narrow panel is worth a try however long their commands are.
    if (shape.logs == 0 && entries <= 2)
        longest = std::min(longest, entries);
    // A small ring has no room for logs beside its messages.
    if (!settings.layout && !settings.parts && entries > 0 && !look.options.hasRoles())
        look.options.layout = scene::Layout::rows;
    if (look.options.hasRows())
        look.options.rowOrder = source.sidesTogether();
    // The values beside the logs take as much room as three entries.
    longest += look.options.showKeys && look.options.hasRows() ? 3 : 0;
    std::size_t columns = divideIntoPanels(look, settings, steps.size(),
                                           shape.row * (static_cast<double>(servers) + scene::kBelowLastRow), longest);
    // Four panels are two and two, not three and one.
    const std::size_t rows = (steps.size() + columns - 1) / columns;
    columns = (steps.size() + rows - 1) / rows;
    // Without a gap, the shade of a partition would run on into the next panel.
    look.size.width = (width - kPanelGap * static_cast<double>(columns - 1)) / static_cast<double>(columns);
    return columns;
}

/// Each text, with the thing that it belongs to.
static std::vector<std::pair<scene::Id, std::string>> textsOn(const scene::Sheet& panel) {
    std::vector<std::pair<scene::Id, std::string>> texts;
    for (const scene::PlacedPicture& part : panel.parts) {
        for (const scene::Layer& layer : part.picture.layers) {
            for (const scene::Primitive& each : layer.primitives) {
                if (const auto* text = std::get_if<scene::Text>(&each.shape); text && !text->text.empty())
                    texts.emplace_back(each.id, text->text);
            }
        }
    }
    return texts;
}

/// Adds the commands of which this panel shows only a part, such as "…=40" for "leases=40".
static void addShortCommands(const scene::Sheet& panel, const raft::Cluster& cluster, std::set<std::string>& commands) {
    const auto texts = textsOn(panel);
    for (const auto& [id, text] : texts) {
        const raft::Host* host = id.subject == scene::Subject::entry ? cluster.findHost(id.server) : nullptr;
        if (!host || !host->server.state().persistent.log.has(id.number))
            continue;
        const raft::Entry& entry = host->server.state().persistent.log.at(id.number);
        if (!entry.command())
            continue;
        // The key can stand on a line of its own.
        const bool lacksKey = (text.starts_with('=') || text.starts_with("→")) &&
                              !std::ranges::contains(texts, std::pair(id, entry.command()->key));
        if (text.contains("…") || lacksKey)
            commands.insert(scene::shortCommand(entry));
    }
}

/// Whether there is no room for a server's name, an entry's command, the name of its configuration, or the box of a
/// client.
static bool isTooNarrow(ExportSource& source, const ExportedStep& step, const scene::SheetLook& look) {
    const scene::Sheet panel = source.picture(step.moment, look, true);
    const raft::Cluster& cluster = source.timeline().present();
    std::map<scene::Id, std::set<std::string>> texts;
    for (const auto& [id, text] : textsOn(panel))
        texts[id].insert(text);
    if (scene::requestToShow(source.maker().frame()) && !texts.contains(scene::RequestBox::kId))
        return true;
    return std::ranges::any_of(texts, [&](const auto& each) {
        const auto& [id, shown] = each;
        if (id == scene::serverId(id.server) && cluster.findHost(id.server))
            return look.options.hasRows() && !shown.contains(cluster.nameOf(id.server));
        const raft::Host* host = id.subject == scene::Subject::entry ? cluster.findHost(id.server) : nullptr;
        if (!host || !host->server.state().persistent.log.has(id.number))
            return false;
        const raft::ServerState& server = host->server.state();
        const raft::Entry& entry = server.persistent.log.at(id.number);
        const std::string label =
            look.options.isOfStory ? scene::storyLabel(cluster, server, id.number) : scene::shortCommand(entry);
        const std::string words(scene::cellWords(scene::entryFact(cluster, id.number, entry, {}), label));
        return !words.empty() && !shown.contains(words);
    });
}

/// The same as `arrangePanels`, with the shape that gives the lowest figure and is not too narrow.
static std::size_t arrangeLowest(scene::SheetLook& look, ExportSource& source, const ExportSettings& settings,
                                 const ExportedSteps& steps) {
    const scene::SheetLook whole = look;
    std::size_t columns = arrangePanels(look, source, settings, steps, kPanelShapes.back());
    std::optional<double> lowest;
    for (const PanelShape& shape : kPanelShapes) {
        scene::SheetLook panel = whole;
        const std::size_t count = arrangePanels(panel, source, settings, steps, shape);
        const std::size_t lines = (steps.size() + count - 1) / count;
        const double height = static_cast<double>(lines) * panel.size.height;
        if ((!lowest || height < *lowest) &&
            std::ranges::none_of(steps, [&](const ExportedStep& each) { return isTooNarrow(source, each, panel); }))
            std::tie(look, columns, lowest) = std::tuple(panel, count, height);
    }
    return columns;
}

/// A note below a figure explains at most this many entries.
static constexpr std::size_t kMostExplained = 8;

static raft::Text noteOfShortCommands(const std::set<std::string>& commands) {
    if (commands.empty() || commands.size() > kMostExplained)
        return {};
    return {QT_TRANSLATE_NOOP("text", "Narrow entries show only a part of these commands: %1."),
            {raft::listOf(commands)}};
}

/// By index and term.
using ExplainedEntries = std::map<std::pair<raft::Index, raft::Term>, raft::Text>;

/// A configuration's cell has no room for its members. Other entries get an empty text.
static void addConfigurations(const raft::Cluster& cluster, ExplainedEntries& explained) {
    for (const raft::Host& host : cluster.hosts()) {
        const raft::Log& log = host.server.state().persistent.log;
        for (raft::Index index = log.lastIndex(); log.has(index); --index) {
            const raft::Configuration* members = log.at(index).configuration();
            explained.try_emplace({index, log.termAt(index)});
            if (!members)
                continue;
            const scene::EntryFact fact = scene::entryFact(cluster, index, log.at(index), {});
            const char* sentence =
                fact.isJoint
                    ? QT_TRANSLATE_NOOP("text", "Entry %1 is joint: it needs a majority of %3, and a majority of %2.")
                : fact.addsLearner            ? QT_TRANSLATE_NOOP("text", "Entry %1: %2 without a vote.")
                : members->voters.size() == 1 ? QT_TRANSLATE_NOOP("text", "Entry %1: the only voter is %2.")
                                              : QT_TRANSLATE_NOOP("text", "Entry %1: the voters are %2.");
            explained[{index, fact.term}] = {
                sentence,
                {raft::number(index),
                 raft::story::serverNames(fact.addsLearner ? members->learners : members->voters, cluster),
                 raft::story::serverNames(members->outgoing, cluster)}};
        }
    }
}

/// Leaves out an index that has different entries, since its number would not say which is meant.
static raft::Text noteOfConfigurations(const ExplainedEntries& explained) {
    raft::Text note;
    for (const auto& [place, text] : explained) {
        if (std::next(explained.lower_bound({place.first, 0})) == explained.lower_bound({place.first + 1, 0}))
            raft::addSentences(note, text);
    }
    return note.next.size() < kMostExplained ? note : raft::Text();
}

namespace {

/// Collects what the panels have no room for, and says it below the figure.
class FigureNotes {
public:
    void addPanel(const scene::Sheet& panel, const raft::Cluster& cluster, const scene::ViewOptions& options,
                  bool hasLegend) {
        addShortCommands(panel, cluster, shortCommands_);
        if (hasLegend)
            addConfigurations(cluster, configurations_);
        if (options.namesMistakes)
            return;
        for (const scene::DefectFact& defect : scene::defectsIn(cluster))
            mistakes_.insert(scene::defectWords(defect, pictureWords()));
    }

    /// Some may be empty.
    [[nodiscard]] std::vector<raft::Text> texts() const {
        const raft::Text mistakes(QT_TRANSLATE_NOOP("text", "This Raft has a mistake. %1."),
                                  {raft::listOf(mistakes_, ". ")});
        return {mistakes_.empty() ? raft::Text() : mistakes, noteOfShortCommands(shortCommands_),
                noteOfConfigurations(configurations_)};
    }

private:
    std::set<std::string> shortCommands_;
    ExplainedEntries configurations_;
    std::set<std::string> mistakes_;
};

} // namespace

/// The look of panels that stand side by side. Between close rows, the tag of a replaced entry would touch both.
static scene::SheetLook withRoomForTags(ExportSource& source, std::span<const ExportedStep> steps,
                                        scene::SheetLook look) {
    constexpr double kGapForTag = 9;
    const auto hasTag = [&](const ExportedStep& step) {
        return std::ranges::contains(textsOn(source.picture(step.moment, look, true)), scene::Subject::lostEntry,
                                     [](const auto& each) { return each.first.subject; });
    };
    if (look.options.hasRows() && std::ranges::any_of(steps, hasTag)) {
        const std::size_t rows =
            std::max(source.timeline().present().hosts().size(), source.maker().frame().options.room.servers);
        look.options.extraRowGap = kGapForTag;
        look.size.height += kGapForTag * static_cast<double>(rows);
    }
    return look;
}

/// The captions of panels that stand side by side begin below the lowest of their pictures.
static double usedHeightOf(ExportSource& source, std::span<const ExportedStep> steps, const scene::SheetLook& look) {
    double lowest = 0;
    for (const ExportedStep& each : steps)
        lowest = std::max(lowest, scene::contentOf(source.picture(each.moment, look, true)).bottom());
    // The shade of a partition fills a ring's whole picture.
    return look.options.hasRows() ? std::min(look.size.height, lowest + kPanelGap / 2) : look.size.height;
}

/// Returns where it ends.
static double drawNote(scene::Sketch& sketch, const raft::Text& note, const scene::Rect& place) {
    constexpr scene::Font kFont{13, scene::Weight::regular};
    if (note.empty())
        return place.y;
    const std::string text = pictureWords().say(note);
    const auto lines = scene::wrapped(pictureMeasure(), text, kFont, place.width, text.size());
    return sketch.lines({place.x, place.y}, lines, kFont, sketch.theme().ink, 1.3 * kFont.size, kFont.size) +
           kFont.size / 2;
}

static std::vector<raft::ClientFacts> clientFactsAt(ExportSource& source, const ExportedSteps& steps) {
    std::vector<raft::ClientFacts> facts;
    for (const ExportedStep& each : steps) {
        source.go(each.moment);
        facts.push_back(source.clientFacts().value_or(raft::ClientFacts()));
    }
    return facts;
}

static bool waitsIn(const raft::ClientFacts& facts, const raft::Request& request) {
    return std::ranges::any_of(facts.requests, [&request](const raft::SeenRequest& each) {
        return each.request.id == request.id && each.request.status == raft::RequestStatus::waiting;
    });
}

/// What the panel that was drawn last has to say about the clients. It has this position among `all`.
static raft::ClientFacts clientNews(ExportSource& source, const scene::Sheet& panel,
                                    const std::vector<raft::ClientFacts>& all, std::size_t position,
                                    const std::string& text) {
    const raft::ClientFacts before = position > 0 ? all[position - 1] : raft::ClientFacts();
    const raft::ClientFacts& now = all[position];
    const bool isLast = position + 1 == all.size();
    raft::ClientFacts news = scene::newsSince(before, now);
    // A wait is noted where it begins, and where it is longest.
    std::erase_if(news.requests, [&](const raft::SeenRequest& each) {
        return !isLast && waitsIn(before, each.request) && waitsIn(all[position + 1], each.request);
    });
    // The answer to a write that nobody has heard of would be taken for that of the request in the text.
    std::erase_if(news.requests, [&](const raft::SeenRequest& each) {
        const raft::Request& request = each.request;
        const auto isIt = [&request](const raft::SeenRequest& old) { return old.request.id == request.id; };
        return request.status == raft::RequestStatus::answered && request.command->kind != raft::CommandKind::get &&
               std::ranges::none_of(before.requests, isIt) &&
               !text.contains(pictureWords().say({"%1", {raft::story::commandNames({{0, {0, request.command}}})}}));
    });
    // The picture can have a box for a read or a refusal. It does not say that an answer is out of date, or how long it
    // has taken.
    const bool hasBox =
        std::ranges::contains(textsOn(panel), scene::RequestBox::kId, [](const auto& each) { return each.first; });
    if (const raft::Request* boxed = scene::requestToShow(source.maker().frame());
        hasBox && boxed && boxed->status != raft::RequestStatus::waiting)
        std::erase_if(news.requests, [&](const raft::SeenRequest& each) {
            return each.request.id == boxed->id && !each.isOutOfDate && !waitsIn(before, each.request);
        });
    // An outage gets one note, with its length.
    if (now.outage && !now.outage->isOver)
        news.outage = isLast ? now.outage : std::nullopt;
    return news;
}

raft::Expected<scene::Sheet> panelsOf(ExportSource& source, const ExportSettings& settings, const PictureLayout& layout,
                                      const ExportProgress& progress) {
    constexpr std::size_t kLetters = 26;
    constexpr std::size_t kMostNotes = 3;
    constexpr double kCaptionSize = 14;
    const auto moments = exportedSteps(source, progress, StepsFor::figure);
    if (!moments)
        return std::unexpected(moments.error());
    if (moments->size() > kLetters)
        return raft::failure(
            "--from", {QT_TRANSLATE_NOOP("text", "these would be %1 pictures"), {std::to_string(moments->size())}},
            {QT_TRANSLATE_NOOP("text", "allowed: at most %1; show a shorter stretch"), {std::to_string(kLetters)}});
    scene::SheetLook look = layout.look;
    // One note does for all panels of a story.
    look.options.namesMistakes = !look.options.isOfStory;
    const std::size_t columns = arrangeLowest(look, source, settings, *moments);

    const bool isLettered = std::ranges::all_of(
        *moments, [](const ExportedStep& each) { return each.text.starts_with('(') || each.text.starts_with("（"); });
    scene::Sketch sketch(look.theme, pictureMeasure());
    scene::LegendMarks marks;
    std::vector<scene::HitShape> places;
    FigureNotes notesBelow;
    const std::vector<raft::ClientFacts> clients = clientFactsAt(source, *moments);
    scene::Point corner;
    double bottom = 0;
    double height = 0;
    scene::SheetLook lookOfLine = look;
    for (std::size_t i = 0; i < moments->size(); ++i) {
        const ExportedStep& each = (*moments)[i];
        corner = i % columns == 0 ? scene::Point{0, bottom} : corner + scene::Point{look.size.width + kPanelGap, 0};
        if (i % columns == 0) {
            const auto line = std::span(*moments).subspan(i, std::min(columns, moments->size() - i));
            lookOfLine = withRoomForTags(source, line, look);
            height = usedHeightOf(source, line, lookOfLine);
        }
        const scene::Sheet panel = source.picture(each.moment, lookOfLine, true);
        if (settings.hasLegend)
            addMarksOf(panel, source.maker().frame(), marks);
        notesBelow.addPanel(panel, source.timeline().present(), look.options, settings.hasLegend);
        for (const scene::PlacedPicture& part : panel.parts)
            sketch.picture(part.picture, corner + scene::Point{part.place.x, part.place.y});
        const std::string text = (isLettered ? "" : std::string{'(', static_cast<char>('a' + i), ')', ' '}) + each.text;
        const scene::Font font{kCaptionSize, scene::Weight::medium};
        const auto lines = scene::wrapped(pictureMeasure(), text, font, look.size.width - 2 * kPanelGap, text.size());
        double y = sketch.lines({corner.x + kPanelGap, corner.y + height}, lines, font, look.theme.ink, 1.3 * font.size,
                                font.size);
        // An author's words for a step need not name its command.
        const raft::ClientFacts news = clientNews(source, panel, clients, i, each.text + each.parts.original);
        if (const auto notes = scene::clientNotes(news, source.timeline().present(), kMostNotes, pictureWords());
            !notes.empty())
            y = scene::drawClientList(sketch, notes,
                                      {corner.x + kPanelGap, y + kPanelGap / 2, look.size.width - 2 * kPanelGap, 0});
        bottom = std::max(bottom, y + 1.5 * kPanelGap);
        places.push_back(
            {scene::Rect{corner.x, corner.y, look.size.width, y + kPanelGap - corner.y}, 0, scene::captionId(i)});
    }
    for (const raft::Text& note : notesBelow.texts())
        bottom = drawNote(sketch, note, {kPanelGap, bottom, layout.look.size.width - 2 * kPanelGap, 0});
    const scene::Size size{layout.look.size.width, bottom};
    const scene::Picture all{size, look.theme.stage, {std::move(sketch).layer(scene::LayerKind::bodies, true)}, places};
    return withLegend({size, look.theme.stage, {{scene::Part::stage, {0, 0, size.width, size.height}, all}}}, marks,
                      look.theme);
}

PictureForm fittedTo(PictureForm form, const scene::Sheet& sheet) {
    const double ratio = sheet.size.height / sheet.size.width;
    form.pixels.setHeight(std::max(1, qRound(form.pixels.width() * ratio)));
    if (form.paper)
        form.paper->setHeight(form.paper->width() * ratio);
    return form;
}

} // namespace raftarium
