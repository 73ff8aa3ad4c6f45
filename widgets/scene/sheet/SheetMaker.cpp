// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/scene/sheet/SheetMaker.h"

#include "raftcore/simulation/Parting.h"
#include "widgets/scene/frame/TextSizes.h"
#include "widgets/scene/overtime/SpaceTime.h"
#include "widgets/scene/panels/ClientNotes.h"
#include "widgets/scene/panels/Sentence.h"
#include "widgets/scene/sheet/FigureArrows.h"
#include "widgets/scene/sheet/SheetLogs.h"
#include "widgets/scene/sheet/SheetParts.h"
#include "widgets/scene/sheet/VideoNews.h"
#include "widgets/scene/stage/MessageKey.h"
#include "widgets/scene/words/Describe.h"
#include "widgets/scene/words/ThingNames.h"

#include <algorithm>

// Asks each part's own painter for its picture.

namespace scene {

/// The microseconds per pixel of the space-time diagram, and the share of the diagram before the current moment.
static constexpr double kCloseUp = 170;
static constexpr double kPastShare = 0.72;
/// The minimum width of a stage with a row for committed entries.
static constexpr double kRoomForCommitted = 520;
/// The font sizes of a caption, of the text below it, and of a caption shown alone in a video.
static constexpr double kUsualText = 17;
static constexpr double kQuietText = 14;
static constexpr double kLoneText = 24;
/// The minimum height for caption and sentence on separate lines.
static constexpr double kRoomForLines = 60;

std::optional<raft::BranchId> SheetMaker::branchAt(double y) const {
    const auto row = geometry_.yToRow(y);
    return row ? std::optional(strip_.branchAt(*row)) : std::nullopt;
}

Narration SheetMaker::narration(bool isPlaying) {
    raft::EventIndex events = timeline_.moment().events;
    // In a video of every event, heartbeats that change nothing do not replace the sentence.
    if (const auto last = isPlaying ? timeline_.history().previous(events, {raft::mark::kInteresting}) : std::nullopt)
        events = *last + 1;
    Narration texts = narrationOf(timeline_, timeline_.branch(), events, book_, words_);
    if (timeline_.moment().events == 0)
        texts.sentence = texts.brief = said_.beginning;
    texts.caption = caption();
    return texts;
}

std::string SheetMaker::caption() {
    const raft::Bookmark* shown = captions_.shown(timeline_);
    return shown != nullptr ? shown->caption : std::string();
}

void SheetMaker::keepRoom(raft::EventIndex from, raft::EventIndex to) {
    const auto stretch = std::minmax({from, to});
    if (kept_ != stretch)
        room_.reset();
    kept_ = stretch;
}

SheetNeeds SheetMaker::needs(const SheetLook& look, const Frame& frame) {
    SheetNeeds needs = needsNow(look, frame);
    if (!kept_ || look.parts.count(Part::logs) == 0)
        return needs;
    if (!room_ || room_->first != look)
        room_ = {look, greatestNeeds(look)};
    needs.logsWidth = room_->second.logsWidth;
    needs.servers = std::max(needs.servers, room_->second.servers);
    return needs;
}

/// Samples some moments of the stretch, which is enough because logs grow gradually.
SheetNeeds SheetMaker::greatestNeeds(const SheetLook& look) const {
    constexpr raft::EventIndex kMoments = 32;
    SheetNeeds greatest;
    const raft::EventIndex length = kept_->second - kept_->first;
    for (raft::EventIndex i = 0; i <= std::min(kMoments, length); ++i) {
        const raft::EventIndex events =
            kept_->first + length * i / std::max<raft::EventIndex>(1, std::min(kMoments, length));
        Frame frame{timeline_.history().stateAfter(std::min(events, timeline_.history().known()))};
        frame.options = look.options;
        const SheetNeeds now = needsNow(look, frame);
        greatest.logsWidth = std::max(greatest.logsWidth, now.logsWidth);
        greatest.servers = std::max(greatest.servers, now.servers);
    }
    return greatest;
}

SheetNeeds SheetMaker::needsNow(const SheetLook& look, const Frame& frame) const {
    const Canvas wide{{look.size.width, 4000}, look.theme, measure_, words_};
    const LogGeometry geometry = sheetLogGeometry(frame, {}, wide, commands_);
    return {wide.size.height - geometry.cells.height,
            geometry.rowStep,
            geometry.cells.x + geometry.content().width,
            geometry.rows,
            timeline_.tree().branches({state_.hidesFuture}).size(),
            timeline_.tree().captions().size(),
            state_.speed.has_value()};
}

/// If the logs are the only part, the sheet grows, with the same proportions, until all rows fit.
static Size roomFor(const SheetLook& look, const SheetNeeds& needs) {
    const double factor = look.parts == Parts{Part::logs} ? std::max(1.0, needs.allLogs() / look.size.height) : 1;
    return {look.size.width * factor, look.size.height * factor};
}

/// Entries that differ from another server's at their index are the point of a figure, so they get the room for
/// commands.
static void spellOutConflicts(const raft::Cluster& cluster, EntryLabels& labels) {
    EntryLabels all = labelsOf(cluster, MentionedCommands::all());
    std::map<raft::Index, std::set<std::pair<raft::Term, std::string>>> versions;
    for (const auto& [place, label] : all)
        versions[place.second].emplace(label.term, label.command);
    for (auto& [place, label] : all)
        label.isMentioned = versions[place.second].size() > 1;
    if (std::any_of(all.begin(), all.end(), [](const auto& each) { return each.second.isMentioned; }))
        labels = std::move(all);
}

Sheet SheetMaker::sheet(const SheetLook& wanted, const SheetWords& said, const SheetState& state) {
    SheetLook look = wanted;
    look.options.inWindow = false;
    // Rows are a table of logs already.
    if (look.options.hasRows() && look.parts.count(Part::stage) != 0)
        look.parts.erase(Part::logs);
    frame_ = frames_.frame();
    frame_->options = look.options;
    frames_.addRoleChange(*frame_, timeline_.branch());
    if (look.slide || state.isStill)
        frames_.addVictory(*frame_);
    // Beside the values, it is the point that a crash forgets them.
    if (look.options.isOfStory && !look.options.showKeys)
        frames_.addLastCommitIndexes(*frame_);
    if (look.options.isOfStory)
        frames_.addDelays(*frame_);
    frame_->selected = state.selected;
    frame_->isStepping = look.slide ? state.isStill : !state.isPlaying && !state.isStill;
    frame_->hidesFuture = state.hidesFuture;
    frame_->towardsLoss = state.towardsLoss;
    facts_.reset();
    said_ = said;
    state_ = state;
    leaveOut(*frame_);
    if (state.arrows)
        addArrows(*frame_, *state.arrows, timeline_.history(), book_);
    commands_ = mentionedCommands(look);
    const SheetNeeds needs = look.slide ? SheetNeeds() : this->needs(look, *frame_);
    look.size = roomFor(look, needs);
    Sheet sheet{look.size, look.theme.stage, {}};
    const std::map<Part, Rect> places = arranged(look, needs);
    const auto logs = places.find(Part::logs);
    surroundings_.hasLogs = logs != places.end() && !logs->second.empty();
    surroundings_.isStill = state.isStill;
    // A table of logs names the commands already.
    surroundings_.labels = surroundings_.hasLogs ? EntryLabels() : labelsOf(frame_->cluster, commands_);
    if (state.isStill && !surroundings_.hasLogs && !look.slide)
        spellOutConflicts(frame_->cluster, surroundings_.labels);
    for (const auto& [part, place] : places) {
        if (!place.empty())
            sheet.parts.push_back({part, place, hatched(picture(part, look, {place.width, place.height}), look.theme)});
    }
    return sheet;
}

StageLayout SheetMaker::layout(Size size) const {
    // No place depends on colours.
    return stageLayout(*frame_, {size, Theme(), measure_, words_}, surroundings_);
}

/// Rows scroll by whole columns, and no further than there are any.
void SheetMaker::scrollRows(Size size) {
    const double back = std::max(0.0, -state_.logsMoved.x / kSmallestHit);
    frame_->columnsBack = static_cast<raft::Index>(back);
    state_.logsMoved = {-kSmallestHit * std::min(back, static_cast<double>(layout(size).rows->logs.beyond) + 1), 0};
}

/// Opposite messages share a line. The cross of one that is lost at a cut would seem to stop one that is past it.
static bool crossesOutWaiting(const raft::InFlight& flight, const raft::Cluster& cluster) {
    return flight.fate == raft::LossReason::cut &&
           std::ranges::any_of(cluster.inFlight(), [&flight](const raft::InFlight& each) {
               return each.arrived && each.message->to == flight.message->from &&
                      each.message->from == flight.message->to;
           });
}

/// Whether a message belongs to a leadership that its sender has given up, and will change nothing. It would seem to
/// come from a follower, or the refusal of it to go to one.
static bool isOfDeposedLeader(const raft::Message& message, const raft::Cluster& cluster) {
    if (!cluster.findHost(message.from) || !cluster.findHost(message.to))
        return false;
    const auto isOverFor = [&](raft::ServerId id) { return cluster.server(id).persistent.currentTerm > message.term; };
    if (message.kind() == raft::MessageKind::appendEntriesReply)
        return message.isDenial() && !cluster.findHost(message.to)->stopped &&
               cluster.server(message.to).role != raft::Role::leader;
    return message.kind() == raft::MessageKind::appendEntries && isOverFor(message.from) &&
           (message.isHeartbeat() || isOverFor(message.to));
}

/// In a queue, such a request would look like an election that goes on.
static bool isRequestOfWinner(const raft::Message& message, const raft::Cluster& cluster) {
    return message.kind() == raft::MessageKind::requestVote && cluster.findHost(message.from) &&
           cluster.server(message.from).role == raft::Role::leader;
}

/// The messages that a video leaves out, in the order of their numbers.
static std::vector<std::uint64_t> unseenMessages(const Frame& frame,
                                                 const std::function<bool(const raft::InFlight&)>& isHidden,
                                                 bool hidesDelayed, bool isAfterStepDown) {
    std::vector<std::pair<const raft::InFlight*, bool>> all;
    for (const raft::InFlight& flight : frame.cluster.inFlight())
        all.emplace_back(&flight, flight.arrived);
    for (const raft::Host& host : frame.cluster.hosts()) {
        for (const raft::InFlight& flight : host.inbox)
            all.emplace_back(&flight, true);
    }
    std::ranges::sort(all, {}, [](const auto& each) { return each.first->id; });
    // Messages pile up at a paused server, and all leave at once when it runs again. The first of each link stands for
    // them. When that one has deposed a leader, the next would be taken for it.
    std::set<std::pair<raft::ServerId, raft::ServerId>> piles;
    std::vector<std::uint64_t> unseen;
    for (const auto& [flight, waits] : all) {
        const raft::Message& message = *flight->message;
        const bool isSpare =
            waits && (message.isBeat() || isRequestOfWinner(message, frame.cluster) ||
                      (isAfterStepDown && flight->arrived) || !piles.emplace(message.from, message.to).second);
        const bool isOutOfPlace =
            isHidden(*flight) || (frame.options.isOfStory && isOfDeposedLeader(message, frame.cluster));
        const bool isAwaited = !hidesDelayed && std::ranges::contains(frame.delayed, flight->id);
        if ((isOutOfPlace && !isAwaited) || isSpare || crossesOutWaiting(*flight, frame.cluster))
            unseen.push_back(flight->id);
    }
    return unseen;
}

/// Removes what this sheet does not show, or what would seem to contradict its text.
void SheetMaker::leaveOut(Frame& frame) const {
    const raft::EventIndex events = timeline_.moment().events;
    // An old value is read once. Beside the answer to a later read, the mark would call that one wrong, and after a
    // catch-up it would call the server still wrong.
    if (const WitnessMark last = frame.witnesses.empty() ? WitnessMark() : frame.witnesses.back();
        frame.options.isRecording && last.index == 0 && last.event < events &&
        (timeline_.history().record(last.event).marks & raft::mark::kAnswer) != 0) {
        const raft::Host* host = frame.cluster.findHost(last.server);
        const bool hasCaughtUp = frame.options.isOfStory && host && last.event + 1 < events &&
                                 host->server.state().commitIndex >= frame.cluster.committed().lastIndex();
        if (hasCaughtUp || timeline_.history().previous(events, {raft::mark::kAction}) > last.event)
            frame.witnesses.clear();
    }
    if (frame.options.isRecording && events > 0 &&
        (timeline_.history().record(events - 1).marks & raft::mark::kCommit) != 0)
        frame.committer = timeline_.history().record(events - 1).server;
    if (frame.options.isRecording && events > 0 &&
        (timeline_.history().record(events - 1).marks & raft::mark::kHeal) != 0) {
        const raft::Cluster before = timeline_.history().stateAfter(events - 1);
        frame.healsLinks = before.network().hasCuts() && raft::sidesOf(before.network(), before.servers()).size() == 1;
    }
    // The words of one step must not change the pictures of later ones.
    if (const raft::Bookmark* last = timeline_.tree().bookmarkAt(timeline_.moment());
        frame.options.isOfStory && last && last->events < events)
        frame.captioned = {};
    // A story shows the votes that matter. Those of an earlier election would seem to deny the author's words.
    frame.captioned.votes = frame.captioned.votes && !frame.options.isOfStory;
    if (state_.isSettled)
        frame.losses.clear();
    if (state_.isStill || state_.isSettled)
        frame.flashes.clear();
    if (state_.isStill) {
        // The latest loss comes first. If a text describes what happened, the loss would only be in the way.
        const bool isLoss =
            !said_.text && events > 0 && (timeline_.history().record(events - 1).marks & raft::mark::kLoss) != 0;
        const std::size_t kept = std::min<std::size_t>(frame.losses.size(), isLoss ? 1 : 0);
        frame.losses.erase(frame.losses.begin() + static_cast<std::ptrdiff_t>(kept), frame.losses.end());
    }
    if (state_.hidden == nullptr)
        return;
    // A message that waits at the server would be taken for the request, and leave no room for its client.
    const bool hidesAll =
        state_.hidesMessages || (frame.options.isOfStory && endsWithInstantAnswer(timeline_.history(), events));
    const auto isHidden = [&](const raft::InFlight& flight) {
        return !flight.message->isClients() &&
               (hidesAll || state_.hidden->contains({flight.cause, flight.message->to}));
    };
    const bool isAfterStepDown =
        events > 0 && (timeline_.history().record(events - 1).marks & raft::mark::kStepDown) != 0;
    frame.unseen = unseenMessages(frame, isHidden, state_.hidesMessages, isAfterStepDown);
    std::erase_if(frame.losses, [&](const Loss& loss) { return isHidden(loss.message); });
}

Picture SheetMaker::picture(Part part, const SheetLook& look, Size size) {
    const Canvas canvas{size, look.theme, measure_, words_};
    const double scale = look.options.textScale;
    switch (part) {
    case Part::title:
        return look.slide ? slideTitle(said_.title, look.theme.ink, canvas)
                          : titleLine(said_.title, said_.note, scale, canvas);
    case Part::stage:
        frame_->options.committedRow = size.width >= kRoomForCommitted * scale;
        if (look.options.hasRows() && state_.logsMoved != Point{})
            scrollRows(size);
        return look.slide ? stageOfSlide(*look.slide, canvas) : stage(*frame_, canvas, surroundings_);
    case Part::sentence:
        return sentencePicture(look, canvas);
    case Part::captions:
        return captionPicture(canvas, look.options);
    case Part::logs:
        return sheetLogs(*frame_, canvas, commands_, chosenRow(), state_.logsMoved);
    case Part::spaceTime:
        return spaceTimePicture(canvas, look.options);
    case Part::strip:
        return stripPicture(canvas, look.options);
    case Part::controls:
        break;
    }
    return controls({state_.isPlaying, look.options.layout, state_.speed}, scale, canvas);
}

/// The clients are a part of this picture, so that a deck has them in its clips.
Picture SheetMaker::stageOfSlide(const SlideLayout& slide, const Canvas& canvas) const {
    const double fontSize = textSizes(frame_->options, canvas.size.height).least;
    const double height = state_.clients ? clientRowHeight(fontSize) : 0;
    const Rect row{0, canvas.size.height - height, canvas.size.width, height};
    const bool needsKey = state_.key && slide.text.y > 0 && frame_->options.hasRows() && frame_->options.isOfStory;
    // A text below the stage has no room for the key. It gets a line of its own, unless many rows need that room.
    constexpr std::size_t kMostRowsAboveKey = 3;
    const double line =
        needsKey && frame_->options.room.servers <= kMostRowsAboveKey ? MessageKey::lineHeight(fontSize) : 0;
    const Canvas above{{row.width, row.y - line}, canvas.theme, measure_, words_};
    Picture picture = stage(*frame_, above, surroundings_);
    picture.size = canvas.size;
    if (!state_.clients && !needsKey)
        return picture;
    Sketch sketch(canvas.theme, measure_);
    if (line > 0) {
        sketch.box({0, above.size.height, row.width, line}, 0, canvas.theme.stage);
        MessageKey(*state_.key, fontSize, canvas)
            .draw(sketch, {fontSize / 2, above.size.height, row.width - fontSize, line});
    } else if (needsKey) {
        const StageLayout places = stageLayout(*frame_, above, surroundings_);
        const double bottom = places.seats.front().center.y - places.sizes.edge;
        const MessageKey key(*state_.key, fontSize, canvas);
        // The words of the bracket can reach as far as the lanes.
        const double width = std::max(key.size().width, places.rows->lanes.right() - fontSize);
        const Rect corner{fontSize / 2, 0, std::min(width, places.rows->labels.x - fontSize), bottom};
        // Only behind the logs is there room for the whole key. The labels of a partition need that room more.
        const Rect column{row.width - key.size().width - fontSize / 2, 0, key.size().width, places.rows->foot.y};
        const bool isFree = frame_->options.room.badges == 0 && frame_->options.room.indexes == 0 &&
                            column.x >= places.rows->indexes.x - fontSize && !frame_->cluster.network().hasCuts();
        key.draw(sketch, isFree ? column : corner);
    }
    if (state_.clients) {
        // The shade of a partition reaches beyond the stage.
        sketch.box(row, 0, canvas.theme.stage);
        drawClientRow(sketch, *state_.clients, frame_->cluster, row, fontSize, words_);
    }
    picture.layers.push_back(std::move(sketch).layer(LayerKind::words, false));
    return picture;
}

/// Puts it at the foot of a slide's text, if that leaves room.
static void addMessageKey(Picture& picture, const std::vector<MessageFact>& messages, const SlideText& text,
                          double fontSize, const Canvas& canvas) {
    constexpr double kKeyLetters = 0.68;
    const MessageKey key(messages, kKeyLetters * fontSize, canvas);
    const double margin = kTextSide * fontSize;
    const Rect place{margin, canvas.size.height - margin - key.size().height, key.size().width, key.size().height};
    if (place.y < heightOf(text, canvas.size.width, fontSize, canvas.measure))
        return;
    Sketch sketch(canvas.theme, canvas.measure);
    key.draw(sketch, place);
    picture.layers.push_back(std::move(sketch).layer(LayerKind::words, true));
}

Picture SheetMaker::sentencePicture(const SheetLook& look, const Canvas& canvas) {
    if (look.slide) {
        SlideText text = said_.slide;
        if (text.empty())
            text = said_.text ? said_.text->onSlide() : narrationText(narration(state_.isPlaying));
        Picture picture = slideText(text, look.slide->fontSize, canvas);
        if (state_.key != nullptr)
            addMessageKey(picture, *state_.key, text, look.slide->fontSize, canvas);
        return picture;
    }
    const double scale = look.options.textScale;
    if (said_.text) {
        Narration texts;
        texts.caption = said_.text->whole();
        texts.sentence = texts.brief = said_.text->below;
        const double main = state_.isPlaying ? kLoneText : kUsualText;
        return foot(texts,
                    {main * scale, (state_.isPlaying ? kUsualText : kQuietText) * scale, kSmallestText * scale,
                     FootForm::stacked},
                    canvas);
    }
    Narration texts = said_.story ? *said_.story : narration(state_.isPlaying);
    texts.caption = caption();
    if (look.options.lesson.isAsking)
        texts = narrationOfQuestion(words_);
    texts.news = said_.news;
    const FootForm form = canvas.size.height < kRoomForLines * scale ? FootForm::line : FootForm::stacked;
    // If only one of them fits, a user who steps through the run wants to know what happened.
    const raft::Bookmark* bookmark = timeline_.tree().bookmarkAt(timeline_.moment());
    if (form == FootForm::line && !state_.isPlaying && bookmark && bookmark->events < timeline_.moment().events)
        texts.caption.clear();
    if (form == FootForm::stacked && look.options.showsData && texts.caption.empty() && !texts.headline.empty() &&
        texts.news.empty()) {
        texts.caption = texts.headline;
        if (texts.isStory)
            texts.sentence = texts.brief = texts.reason;
    }
    return foot(texts, {kUsualText * scale, kQuietText * scale, kSmallestText * scale, form}, canvas);
}

/// The commands that captions or steps mention. For a still picture, the sentence about its moment counts too. In a
/// video, labels that come and go with the sentence would only distract.
MentionedCommands SheetMaker::mentionedCommands(const SheetLook& look) {
    if (look.options.lesson.showsValues)
        return MentionedCommands::all();
    std::string texts = story_;
    for (const raft::Bookmark* bookmark : timeline_.tree().captions())
        texts += bookmark->caption + "\n";
    if (!state_.isPlaying && !said_.text && !look.slide && look.parts.count(Part::sentence) != 0)
        texts += narration(false).sentence;
    if (state_.isStill && said_.text)
        texts += said_.text->main;
    return MentionedCommands(texts);
}

/// The row of the selected server in the logs, else that of the leader.
std::size_t SheetMaker::chosenRow() const {
    const raft::Cluster& cluster = frame_->cluster;
    const bool isChosen = state_.selected && state_.selected->subject == Subject::server;
    const raft::ServerId wanted = isChosen ? state_.selected->server : cluster.leader();
    const auto& hosts = cluster.hosts();
    const auto found = std::find_if(hosts.begin(), hosts.end(), [&](const auto& host) { return host.id() == wanted; });
    return found == hosts.end() ? 0 : static_cast<std::size_t>(found - hosts.begin());
}

Picture SheetMaker::captionPicture(const Canvas& canvas, const ViewOptions& options) const {
    std::vector<TimelineBookmark> facts;
    std::optional<std::size_t> present;
    for (const raft::Bookmark* bookmark : timeline_.tree().captions()) {
        if (bookmark->events <= timeline_.moment().events)
            present = facts.size();
        facts.push_back({timeline_.history(bookmark->branch).timeAfter(bookmark->events), bookmark->caption});
    }
    return captionList(facts, present, said_.hint, options.textScale, canvas);
}

Picture SheetMaker::stripPicture(const Canvas& canvas, const ViewOptions& options) {
    stripFrame_ = strip_.frame(state_.hidesFuture);
    const Stretch shown = state_.span.value_or(wholeRun(stripFrame_));
    stripFrame_.from = shown.from;
    stripFrame_.to = std::max(shown.to, stripFrame_.present);
    stripFrame_.captions = false;
    stripFrame_.options = options;
    stripFrame_.violations =
        violationMarks(timeline_, state_.hidesFuture ? timeline_.moment().events : timeline_.history().known(), words_);
    geometry_ = timelineGeometry(stripFrame_, canvas);
    return timeline(stripFrame_, geometry_, canvas);
}

Picture SheetMaker::spaceTimePicture(const Canvas& canvas, const ViewOptions& options) {
    const double shown = kCloseUp * canvas.size.width;
    const raft::Time from =
        std::max<raft::Time>(0, timeline_.moment().time - static_cast<raft::Time>(kPastShare * shown));
    SpaceTimeQuery query;
    query.stretch = state_.range.value_or(Stretch{from, from + static_cast<raft::Time>(shown)});
    // During playback, the viewer follows the current moment, not what could have influenced it.
    query.showsRelations = !state_.range && !state_.isPlaying;
    query.options = options;
    SpaceTimeFrame frame = spaceTime_.frame(query, words_);
    frame.hasPresent = !state_.range;
    return spaceTime(frame, canvas);
}

std::string SheetMaker::nameOf(const Sheet::Hit& hit) const {
    if (hit.id.subject == Subject::nothing)
        return partNames()[static_cast<std::size_t>(hit.part)];
    return frame_ ? thingName(*frame_, hit.id) : std::string();
}

std::string SheetMaker::describe(const Sheet::Hit& hit, const SheetState& state) {
    const std::vector<const raft::Bookmark*> all = timeline_.tree().captions();
    if (hit.id.subject == Subject::control)
        return controlWords(static_cast<Control>(hit.id.number),
                            {state.isPlaying, frame_ ? frame_->options.layout : Layout::ring, state_.speed}, words_);
    if (hit.id.subject == Subject::caption)
        return hit.id.number < all.size() ? all[static_cast<std::size_t>(hit.id.number)]->caption : std::string();
    if (hit.id.subject == Subject::rule)
        return said_.story ? said_.story->rule : narration(state.isPlaying).rule;
    // The marks on the strip are named by their captions, and a stretch of trouble by its end.
    const bool isTelling = hit.id.subject == Subject::bookmark || hit.id.subject == Subject::trouble;
    if (isTelling && frame_ && frame_->options.lesson.isAsking)
        return {};
    if (hit.part == Part::strip)
        return scene::describe(stripFrame_, hit.id, words_);
    return frame_ ? scene::describe(*frame_, facts_, hit.id, words_) : std::string();
}

} // namespace scene
