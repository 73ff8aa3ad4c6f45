// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/overtime/SpaceTimeReader.h"

#include "raftcore/values/Letters.h"

#include <algorithm>

// Reads the servers' lives from marked events, and messages and labels from the visible events.

namespace scene {

namespace {

/// Events that can change a server's role, term or health, or the links.
constexpr std::uint16_t kLifeTurns = raft::mark::kTerm | raft::mark::kElection | raft::mark::kLeader |
                                     raft::mark::kStepDown | raft::mark::kStop | raft::mark::kStart;
constexpr std::uint16_t kLinks = raft::mark::kCut | raft::mark::kHeal;
/// How many events to read at a time, so that a long run does not freeze the window.
constexpr raft::EventIndex kAtOnce = 60'000;
/// How many events after the stretch can receive a message that was sent in it.
constexpr raft::EventIndex kAfter = 120;
/// The most events over which past and future of the chosen event are computed.
constexpr raft::EventIndex kFarthestRead = 20'000;
constexpr std::size_t kMostGists = 6'000;
constexpr std::size_t kMostOperations = 12;

bool matches(const std::string& text, const std::vector<std::string>& wanted) {
    return std::all_of(wanted.begin(), wanted.end(),
                       [&text](const std::string& word) { return text.find(word) != std::string::npos; });
}

/// The words of a filter, in lower case; "term 2" counts as one, and so does its Chinese, "任期2".
std::vector<std::string> filterWords(const std::string& filter) {
    std::string text = raft::lowerCase(filter);
    constexpr std::string_view kChineseTerm = "任期";
    for (std::size_t at = text.find(kChineseTerm); at != std::string::npos; at = text.find(kChineseTerm))
        text.replace(at, kChineseTerm.size(), " term ");
    std::vector<std::string> words;
    for (std::size_t begin = text.find_first_not_of(' '); begin != std::string::npos;) {
        const std::size_t end = std::min(text.find(' ', begin), text.size());
        const std::string word = text.substr(begin, end - begin);
        if (!words.empty() && words.back() == "term")
            words.back() += " " + word + " ";
        else
            words.push_back(word);
        begin = text.find_first_not_of(' ', end);
    }
    return words;
}

std::string nameOfEntry(const raft::Cluster& after, raft::ServerId server, raft::Index index) {
    const raft::Log& log = after.server(server).persistent.log;
    const std::string command = log.has(index) ? shortCommand(log.at(index)) : std::string();
    return command.empty() ? std::to_string(index) : command;
}

/// The number of neighbours in this order whose link is cut.
std::size_t cutsIn(const std::vector<raft::ServerId>& order, const raft::Network& network) {
    std::size_t cuts = 0;
    for (std::size_t i = 1; i < order.size(); ++i)
        cuts += network.isCut(order[i - 1], order[i]) ? 1 : 0;
    return cuts;
}

/// Whether every link between the servers before `place` in this order and the others is cut.
bool isSplitAt(const std::vector<raft::ServerId>& order, std::size_t place, const raft::Network& network) {
    if (!network.isCut(order[place - 1], order[place]))
        return false;
    for (std::size_t i = 0; i < place; ++i) {
        for (std::size_t j = place; j < order.size(); ++j) {
            if (!network.isCut(order[i], order[j]))
                return false;
        }
    }
    return true;
}

} // namespace

/// Starts over for another branch or run.
void SpaceTimeReader::begin(const raft::BranchVersion& version) {
    version_ = version;
    read_ = 0;
    cursor_.reset();
    gistCursor_.reset();
    lives_.clear();
    linkChanges_.clear();
    gists_.clear();
}

bool SpaceTimeReader::readLives(raft::EventIndex until) {
    if (!cursor_) {
        cursor_.emplace(timeline_);
        cursor_->seek(version_.branch, 0);
        noteLives(cursor_->cluster(), {});
    }
    const raft::EventIndex end = std::min(until, read_ + kAtOnce);
    for (; read_ < end; ++read_) {
        const raft::EventRecord record = timeline_.history(version_.branch).record(read_);
        const bool canTurn = record.kind == raft::EventKind::timeout || isCandidate(record.server);
        if ((record.marks & (kLifeTurns | kLinks)) == 0 && !canTurn)
            continue;
        cursor_->seek(version_.branch, read_ + 1);
        noteLives(cursor_->cluster(), record);
    }
    return read_ >= until;
}

/// Candidates need a closer look: one that learns of a leader in its own term becomes a follower, and no mark records
/// that.
bool SpaceTimeReader::isCandidate(raft::ServerId server) const {
    const auto lives = lives_.find(server);
    return lives != lives_.end() && lives->second->back().role != raft::Role::follower &&
           lives->second->back().role != raft::Role::leader;
}

void SpaceTimeReader::noteLives(const raft::Cluster& after, const raft::EventRecord& record) {
    const Instant now{record.time, after.eventCount()};
    for (const raft::Host& host : after.hosts()) {
        const raft::ServerState& state = host.server.state();
        const Life life{now, state.role, healthOf(host), state.persistent.currentTerm};
        std::shared_ptr<std::vector<Life>>& lives = lives_[host.id()];
        if (lives && life.continues(lives->back()))
            continue;
        // Earlier frames share these lives and must not change.
        if (!lives || lives.use_count() > 1)
            lives = lives ? std::make_shared<std::vector<Life>>(*lives) : std::make_shared<std::vector<Life>>();
        lives->push_back(life);
    }
    if ((record.marks & kLinks) != 0 || after.eventCount() == 0)
        linkChanges_.push_back(now);
}

/// Adds the servers in the stage's order, rotated so that a partition cuts it only once if possible.
void SpaceTimeReader::addLines(SpaceTimeFrame& frame) const {
    const raft::Cluster& cluster = timeline_.present();
    std::vector<raft::ServerId> order;
    for (const raft::Host& host : cluster.hosts())
        order.push_back(host.id());
    std::vector<raft::ServerId> best = order;
    for (std::size_t turn = 1; turn < order.size() && cluster.network().hasCuts(); ++turn) {
        std::rotate(order.begin(), order.end() - 1, order.end());
        if (cutsIn(order, cluster.network()) < cutsIn(best, cluster.network()))
            best = order;
    }
    for (std::size_t i = 0; i < best.size(); ++i) {
        const auto lives = lives_.find(best[i]);
        if (i > 0 && isSplitAt(best, i, cluster.network()))
            frame.splitAfter = i;
        frame.lines.push_back({best[i], cluster.nameOf(best[i]),
                               lives == lives_.end() ? std::make_shared<std::vector<Life>>() : lives->second});
    }
    // The links have been in their current state since their last change.
    const auto isLater = [](raft::EventIndex events, const Instant& change) { return events < change.events; };
    const auto next = std::upper_bound(linkChanges_.begin(), linkChanges_.end(), cluster.eventCount(), isLater);
    if (next != linkChanges_.begin())
        frame.splitFrom = *(next - 1);
    frame.splitTo = next == linkChanges_.end() ? std::nullopt : std::optional(*next);
}

/// The words for an event with this reason, and their weight; none for most reasons.
SpaceTimeReader::EventLabel SpaceTimeReader::labelOf(const raft::Because& because, const raft::Event& event,
                                                     const raft::Cluster& after) {
    const auto entry = [&](std::size_t value) {
        return nameOfEntry(after, event.record.server, because.values[value]);
    };
    switch (because.reason) {
    case raft::Reason::electionStarted:
    case raft::Reason::electionRestarted:
    case raft::Reason::electionAfterPreVote:
    case raft::Reason::electionTransferred:
        return {6, QT_TRANSLATE_NOOP("text", "campaigns")};
    case raft::Reason::leaderSteppedDown:
    case raft::Reason::quorumLost:
    case raft::Reason::leaderRemoved:
        return {7, QT_TRANSLATE_NOOP("text", "steps down")};
    case raft::Reason::commitAdvanced:
        return {8, QT_TRANSLATE_NOOP("text", "commits")};
    case raft::Reason::commandAppended:
        return {4, {QT_TRANSLATE_NOOP("text", "appends %1"), {entry(raft::of::NewEntry::index)}}};
    case raft::Reason::entriesAppended:
        // A bare index would be read as a value.
        if (const std::string index = raft::number(because.values[raft::of::Range::last]);
            entry(raft::of::Range::last) == index)
            return {4, {QT_TRANSLATE_NOOP("text", "holds entry %1"), {index}}};
        return {4, {QT_TRANSLATE_NOOP("text", "holds %1"), {entry(raft::of::Range::last)}}};
    case raft::Reason::commitFollowed:
        return {3, QT_TRANSLATE_NOOP("text", "commits, too")};
    case raft::Reason::entriesDeleted: {
        const auto& lost = book_.at(version_.branch, event.record.index).event.lost;
        return lost.empty()
                   ? EventLabel{}
                   : EventLabel{9, {QT_TRANSLATE_NOOP("text", "loses %1"), {shortCommand(lost.front().entry)}}};
    }
    default:
        return {};
    }
}

std::optional<EventMarker> SpaceTimeReader::happeningOf(const raft::Event& event, const raft::Cluster& after,
                                                        const Words& words) {
    const raft::ServerId server = event.record.server;
    if (server == 0)
        return std::nullopt;
    EventMarker happening{event.record.index, {event.record.time, event.record.index + 1}, server};
    const auto offer = [&](const EventLabel& label) {
        if (label.weight <= happening.weight)
            return;
        happening.weight = label.weight;
        happening.words = words.say(label.text);
    };
    for (const raft::Because& because : event.reasons)
        offer(labelOf(because, event, after));
    if (event.action && (event.record.marks & raft::mark::kStop) != 0) {
        happening.sign = EventSign::broken;
        offer({10, after.findHost(server)->stopped ? QT_TRANSLATE_NOOP("text", "stops")
                                                   : QT_TRANSLATE_NOOP("text", "pauses")});
    }
    if (event.action && (event.record.marks & raft::mark::kStart) != 0) {
        happening.sign = EventSign::mended;
        offer({10, QT_TRANSLATE_NOOP("text", "runs again")});
    }
    return happening.weight == 0 ? std::nullopt : std::optional(happening);
}

/// The arrow from the cause of an external server's event, when a log names the cause but not the message.
std::optional<Arrow> SpaceTimeReader::inferredArrow(const raft::EventRecord& record) const {
    if (record.kind != raft::EventKind::report || record.cause == raft::kNoEvent || record.cause >= record.index)
        return std::nullopt;
    const raft::EventRecord cause = timeline_.history(version_.branch).record(record.cause);
    if (record.server == 0 || cause.server == 0 || cause.server == record.server)
        return std::nullopt;
    MessageFact fact;
    fact.from = cause.server;
    fact.to = record.server;
    return Arrow{fact, {cause.time, cause.index + 1}, {record.time, record.index + 1}, record.index, false};
}

const SpaceTimeReader::Gist& SpaceTimeReader::gistOf(raft::EventIndex index, const Words& words) {
    if (const auto known = gists_.find(index); known != gists_.end())
        return known->second;
    if (gists_.size() >= kMostGists)
        gists_.clear();
    if (!gistCursor_)
        gistCursor_.emplace(timeline_);
    const raft::Event event = gistCursor_->event(version_.branch, index, raft::Extent::withoutChanges);
    const raft::Cluster& after = gistCursor_->cluster();
    Gist gist;
    std::string text = " " + (event.record.server == 0 ? std::string() : after.nameOf(event.record.server));
    const bool isEnd = event.record.kind == raft::EventKind::deliver || event.record.kind == raft::EventKind::lose;
    if (isEnd && event.message && !event.message->message->isClients() && event.record.cause != raft::kNoEvent) {
        const raft::Message& message = *event.message->message;
        const raft::EventRecord cause = timeline_.history(version_.branch).record(event.record.cause);
        gist.arrow = Arrow{messageFact(*event.message, event.record.time),
                           {event.message->sent, cause.index + 1},
                           {event.record.time, index + 1},
                           index,
                           event.record.kind == raft::EventKind::lose};
        text += " " + after.nameOf(message.from) + " " + after.nameOf(message.to) + " " +
                raft::messageKindName(message.kind()) + " term " + std::to_string(message.term) + " ";
    } else if (const auto inferred = inferredArrow(event.record)) {
        gist.arrow = inferred;
    } else if (event.record.server != 0) {
        text += " term " + std::to_string(after.server(event.record.server).persistent.currentTerm) + " ";
    }
    gist.happening = happeningOf(event, after, words);
    gist.words = raft::lowerCase(text + " " + (gist.happening ? gist.happening->words : std::string()));
    return gists_.insert_or_assign(index, std::move(gist)).first->second;
}

void SpaceTimeReader::addEvents(SpaceTimeFrame& frame, const SpaceTimeQuery& query, Window window, const Words& words) {
    const std::vector<std::string> wanted = filterWords(query.filter);
    const raft::EventIndex shown = query.hidesFuture ? timeline_.present().eventCount() : timeline_.history().known();
    const raft::EventIndex end = std::min(shown, window.end + kAfter);
    for (raft::EventIndex i = window.first; i < end; ++i) {
        const raft::EventRecord record = timeline_.history(version_.branch).record(i);
        const bool isAfter = i >= window.end;
        if (isAfter && (record.cause == raft::kNoEvent || record.cause >= window.end))
            continue;
        if (query.options.hideHeartbeats && (record.marks & raft::mark::kInteresting) == 0)
            continue;
        const Gist& gist = gistOf(i, words);
        if (!matches(gist.words, wanted))
            continue;
        if (gist.arrow)
            frame.arrows.push_back(*gist.arrow);
        if (gist.happening && !isAfter)
            frame.happenings.push_back(*gist.happening);
    }
}

void SpaceTimeReader::addInFlight(SpaceTimeFrame& frame, const raft::Cluster& known) const {
    for (const raft::InFlight& flight : known.inFlight()) {
        if (flight.message->isClients() || flight.cause == raft::kNoEvent || flight.fate == raft::LossReason::cut)
            continue;
        const MessageFact fact = messageFact(flight, known.now());
        frame.arrows.push_back(
            {fact, {flight.sent, flight.cause + 1}, {known.now(), known.eventCount()}, std::nullopt, false});
    }
}

void SpaceTimeReader::addRelations(SpaceTimeFrame& frame, Window window, raft::EventIndex shown) const {
    const raft::EventIndex events = timeline_.present().eventCount();
    if (events == 0)
        return;
    const raft::EventIndex chosen = events - 1;
    const raft::EventIndex first = std::min(window.first, chosen);
    const raft::EventIndex end = std::max(std::min(shown, window.end + kAfter), events);
    if (end - first > kFarthestRead)
        return;
    frame.chosen = chosen;
    const raft::Causality causality(timeline_, version_.branch, chosen, first, end);
    std::vector<raft::EventIndex> causes = raft::causesOf(timeline_, version_.branch, chosen, 40);
    causes.push_back(chosen);
    const auto instant = [&](raft::EventIndex event) -> std::optional<Instant> {
        if (event == raft::kNoEvent)
            return std::nullopt;
        return Instant{timeline_.history(version_.branch).record(event).time, event + 1};
    };
    for (LifeLine& line : frame.lines) {
        line.past = instant(causality.lastBefore(line.server));
        line.future = instant(causality.firstAfter(line.server));
    }
    const auto relationOf = [&](raft::EventIndex event) {
        const raft::EventRecord record = timeline_.history(version_.branch).record(event);
        if (std::find(causes.begin(), causes.end(), event) != causes.end())
            return Relation::cause;
        return causality.isPast(record) || causality.isFuture(record) ? Relation::related : Relation::apart;
    };
    for (Arrow& arrow : frame.arrows) {
        const Relation sending = relationOf(arrow.sent.events - 1);
        const Relation ending = arrow.event ? relationOf(*arrow.event) : Relation::apart;
        if (sending == Relation::cause && ending == Relation::cause)
            arrow.relation = Relation::cause;
        else if (ending != Relation::apart || arrow.sent.events == events)
            arrow.relation = Relation::related;
    }
    for (EventMarker& happening : frame.happenings)
        happening.relation = relationOf(happening.event);
}

/// Fills in the axis for causal order, in which the visible events are evenly spaced.
void SpaceTimeReader::addSteps(SpaceTimeFrame& frame, Window window) const {
    std::vector<raft::EventIndex>& steps = frame.axis.steps;
    const auto add = [&](raft::EventIndex events) {
        if (events > window.first && events <= window.end)
            steps.push_back(events);
    };
    for (const Arrow& arrow : frame.arrows) {
        add(arrow.sent.events);
        add(arrow.ended.events);
    }
    for (const EventMarker& happening : frame.happenings)
        add(happening.instant.events);
    std::sort(steps.begin(), steps.end());
    steps.erase(std::unique(steps.begin(), steps.end()), steps.end());
    for (const raft::EventIndex events : steps)
        frame.axis.times.push_back(timeline_.history(version_.branch).record(events - 1).time);
}

SpaceTimeFrame SpaceTimeReader::frame(const SpaceTimeQuery& query, const Words& words) {
    if (version_ != timeline_.version())
        begin(timeline_.version());
    SpaceTimeFrame frame;
    frame.options = query.options;
    frame.axis.stretch = query.stretch;
    const raft::Cluster& present = timeline_.present();
    frame.present = {present.now(), present.eventCount()};
    const raft::EventIndex shown = query.hidesFuture ? present.eventCount() : timeline_.history().known();
    frame.isComplete = readLives(shown);
    addLines(frame);
    const Window window{query.stretch.from > 0 ? timeline_.history().eventsAt(query.stretch.from - 1) : 0,
                        std::min(shown, timeline_.history().eventsAt(query.stretch.to))};
    frame.isCrowded = window.end > window.first + kMostEvents;
    const raft::Cluster& known = query.hidesFuture ? present : timeline_.history().end();
    frame.end = {std::max(known.now(), present.now()), std::max(known.eventCount(), present.eventCount())};
    if (!frame.isCrowded) {
        addEvents(frame, query, window, words);
        if (query.filter.empty() && known.now() <= query.stretch.to)
            addInFlight(frame, known);
        if (query.showsRelations)
            addRelations(frame, window, shown);
        if (query.byOrder)
            addSteps(frame, window);
        frame.operations = operations_.read(known, query.stretch, kMostOperations);
    }
    return frame;
}

} // namespace scene
