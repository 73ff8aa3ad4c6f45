// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/panels/LegendSamples.h"

#include "widgets/scene/frame/LinkWords.h"
#include "widgets/scene/logs/EntryKey.h"
#include "widgets/scene/stage/MessageKey.h"

#include <set>

// The legend below a figure has only the marks that the figure uses.

namespace scene {

namespace {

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
    {&Samples::learner, QT_TRANSLATE_NOOP("text", "learner, without a vote")},
    {&Samples::removed, QT_TRANSLATE_NOOP("text", "not a member"), 24},
    {&Samples::witness, QT_TRANSLATE_NOOP("text", "where a guarantee is broken"), 24},
    {Badge{BadgeKind::clock, {}}, QT_TRANSLATE_NOOP("text", "wrong clock: its speed, or its jump")},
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
    {&Samples::unwritten, kNotOnDisk, 24},
    {&Samples::failedSwap, kSwapFailed, 24},
    {&Samples::snapshot, QT_TRANSLATE_NOOP("text", "snapshot up to index %1"), 74},
    {&Samples::configuration, QT_TRANSLATE_NOOP("text", "configuration: who votes"), kEntrySample},
    {&Samples::progress, "nextIndex, matchIndex"},
    {&Samples::nextIndexWord, QT_TRANSLATE_NOOP("text", "the entry that the leader sends there next"), 66},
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
    {&Samples::delayedMessage, kDelayedMessage, 24},
    {&Samples::lostMessage, QT_TRANSLATE_NOOP("text", "lost message"), 24},
    {&Samples::partition, QT_TRANSLATE_NOOP("text", "partition"), kEntrySample},
    {&Samples::slowLink, QT_TRANSLATE_NOOP("text", "slow or lossy link"), 42},
    {&Samples::cutLink, QT_TRANSLATE_NOOP("text", "cut link"), 60},
    {&Samples::oneWayCut, QT_TRANSLATE_NOOP("text", "cut in this direction")}};

} // namespace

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
    for (const LinkFact& link : facts.links) {
        if (id != linkId(link.low, link.high) || facts.sideOf(link.low) != facts.sideOf(link.high))
            continue;
        const bool isBroken = link.up.cut && link.down.cut;
        addIf(link.up.cut || link.down.cut, isBroken ? &Samples::cutLink : &Samples::oneWayCut);
        addIf(!isBroken && (link.up.latency > 0 || link.down.latency > 0 || link.up.loss > 0 || link.down.loss > 0),
              &Samples::slowLink);
    }
    for (const MessageFact& message : facts.messages) {
        const Samples::Draw vote = message.shape == MessageShape::denied ? &Samples::deniedVote : &Samples::vote;
        addIf(id == messageId(message.id), message.isVote ? Samples::Sample(vote) : message.shape);
        addIf(id == messageId(message.id) && message.isDelayed, &Samples::delayedMessage);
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
    addIf(id.subject == Subject::condition && !blockadeOf(server->id, frame.cluster, Words()).empty(),
          Badge{BadgeKind::blocked, {}});
    const raft::ServerState& state = frame.cluster.server(id.server);
    if (id.subject == Subject::entry && state.persistent.log.has(id.number)) {
        const EntryFact entry = shownEntry(frame, state, id.number);
        samples.emplace_back(entry.state);
        addIf(entry.isConfiguration, &Samples::configuration);
        addIf(entry.sign == EntrySign::unwritten, &Samples::unwritten);
        addIf(entry.sign == EntrySign::failedSwap, &Samples::failedSwap);
    }
    return samples;
}

static LegendExample exampleOf(const Id& id, const Frame& frame, const StageFacts& facts) {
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
    const raft::ServerState& state = frame.cluster.server(id.server);
    const raft::Log& log = state.persistent.log;
    if ((id.subject == Subject::entry || id.subject == Subject::lostEntry) && log.has(id.number)) {
        example = {log.at(id.number).term, shortCommand(log.at(id.number))};
        example.state = shownEntry(frame, state, id.number).state;
    }
    for (const LostFact& lost : facts.lost) {
        if (lost.server == id.server && lost.lost.entry.index == id.number)
            example.number = lost.lost.entry.term;
    }
    return example;
}

/// The position of a sample among `kFigureSamples`, if it is one of them.
static std::optional<std::size_t> itemOf(const Samples::Sample& sample) {
    const auto isAlike = []<class One, class Other>(const One& one, const Other& other) {
        if constexpr (!std::is_same_v<One, Other>)
            return false;
        else if constexpr (std::is_same_v<One, Badge>)
            return one.kind == other.kind;
        else
            return one == other;
    };
    for (std::size_t item = 0; item < kFigureSamples.size(); ++item) {
        if (std::visit(isAlike, kFigureSamples[item].sample, sample))
            return item;
    }
    return std::nullopt;
}

LegendMarks marksIn(const Picture& picture, const Frame& frame) {
    const StageFacts facts = factsOf(frame);
    std::set<Id> things;
    std::map<Id, std::string> tags;
    std::map<Id, double> widths;
    std::size_t serverTexts = 0;
    bool namesNextIndex = false;
    for (const Layer& layer : picture.layers) {
        for (const Primitive& each : layer.primitives) {
            // In rows, these two are mostly words and not signs.
            const bool isProgress = each.id.subject == Subject::nextIndex || each.id.subject == Subject::matchIndex;
            if (!isProgress || !std::holds_alternative<Text>(each.shape))
                things.insert(each.id);
            else if (each.id.subject == Subject::nextIndex)
                namesNextIndex = true;
            if (const auto* text = std::get_if<Text>(&each.shape); text && each.id.subject == Subject::lostEntry)
                tags[each.id] = text->text;
            if (each.id.subject == Subject::snapshot)
                widths[each.id] = std::max(widths[each.id], bounds(each).width);
            serverTexts += each.id.subject == Subject::server && std::holds_alternative<Text>(each.shape) ? 1 : 0;
        }
    }
    // A small disc has only a name and a term. A large one names its role, and a dot does not look like the samples.
    const bool hasSmallDiscs = serverTexts > facts.servers.size() && serverTexts <= 2 * facts.servers.size();
    LegendMarks marks;
    for (const Id& id : things) {
        for (const Samples::Sample& sample : samplesFor(id, frame, facts, hasSmallDiscs)) {
            if (const auto item = itemOf(sample); item && marks.try_emplace(*item, exampleOf(id, frame, facts)).second)
                std::tie(marks[*item].tag, marks[*item].width) = std::pair(tags[id], widths[id]);
        }
    }
    if (namesNextIndex)
        marks.try_emplace(*itemOf(&Samples::nextIndexWord));
    return marks;
}

Picture legendOf(const LegendMarks& marks, const Canvas& canvas) {
    constexpr double kLine = 42;
    constexpr double kEdge = 10;
    constexpr double kBesideSample = 8;
    constexpr double kBetweenItems = 16;
    const Font font{13, Weight::regular};
    Sketch sketch(canvas.theme, canvas.measure);
    Samples samples(sketch, canvas.words, 1, true);
    sketch.line({kEdge, 1}, {canvas.size.width - kEdge, 1}, {canvas.theme.line, 1, {}});
    Point next{kEdge, 6};
    const auto drawWords = [&](const std::vector<std::string>& lines, double x) {
        sketch.lines({x, next.y + kLine / 2 - 7.5 * static_cast<double>(lines.size())}, lines, font, canvas.theme.ink,
                     15, 12);
    };
    const LegendExample* entry = nullptr;
    for (const auto& [position, example] : marks) {
        const FigureItem& item = kFigureSamples[position];
        const std::string words = canvas.words.say({item.words, {raft::number(example.number)}});
        // A tag can be wider than its entry.
        const double sample =
            std::max(item.width, canvas.measure.width(example.tag, {kSmallestText, Weight::semiBold}) + kBesideSample);
        const double indent = sample + kBesideSample;
        const double width = indent + canvas.measure.width(words, font);
        if (next.x > kEdge && next.x + width > canvas.size.width - kEdge)
            next = {kEdge, next.y + kLine};
        // The states of an entry are told apart by their fill, so their samples have one colour. A command would
        // claim that this very entry gets into each state.
        const auto* state = std::get_if<EntryState>(&item.sample);
        const bool isState = state && *state != EntryState::lost;
        entry = isState && !entry ? &example : entry;
        samples.take(isState ? LegendExample{entry->term, {}} : example);
        samples.draw({next.x, next.y, sample, kLine}, item.sample);
        drawWords(wrapped(canvas.measure, words, font, canvas.size.width - kEdge - next.x - indent + 1, 3),
                  next.x + indent);
        next.x += width + kBetweenItems;
    }
    const std::string note = canvas.words.say(
        QT_TRANSLATE_NOOP("text", "Each term has its colour. The bold number at a server or in an entry is its term."));
    // Beside the last samples, it costs the figure no height.
    const auto beside = wrapped(canvas.measure, note, font, std::max(1.0, canvas.size.width - kEdge - next.x), 3);
    double bottom = next.y + kLine;
    if (beside.size() <= 2)
        drawWords(beside, next.x);
    else
        bottom =
            kEdge + sketch.lines({kEdge, bottom}, wrapped(canvas.measure, note, font, canvas.size.width - 2 * kEdge, 4),
                                 font, canvas.theme.ink, 17, 15);
    const Size size{canvas.size.width, bottom};
    return {size, canvas.theme.stage, {std::move(sketch).layer(LayerKind::bodies, true)}, {}};
}

} // namespace scene
