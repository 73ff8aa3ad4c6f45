// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/page/Page.h"

#include "raftcore/history/scenario/Recording.h"
#include "raftcore/history/scenario/ScenarioRun.h"
#include "raftcore/simulation/Parting.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "widgets/page/RunView.h"
#include "widgets/scene/frame/BranchNames.h"
#include "widgets/scene/frame/Choices.h"
#include "widgets/scene/picture/Joining.h"
#include "widgets/scene/sheet/VideoScript.h"
#include "widgets/scene/stage/Division.h"
#include "widgets/scene/words/OrderWords.h"

#include <algorithm>

// The same three things that the window does to a run: append an action, seek, switch branch.

namespace scene {

/// How many new events one tick can compute, so that the browser stays responsive.
static constexpr std::size_t kAtOnce = 5'000;
/// How long a message to the reader stays visible during playback at least, in seconds.
static constexpr double kNewsLast = 5;

/// Limits how much a page computes at once, so that the browser stays responsive.
static Playback::HasTime someEvents() {
    return [left = kAtOnce / Playback::kChunk]() mutable { return left-- > 0; };
}

Page::Page(const raft::Scenario& scenario, PageSettings settings, const TextMeasure& measure, const Words& words)
    : Controller(scenario.cluster)
    , settings_(std::move(settings))
    , words_(words)
    , maker_(timeline_, playback_.pace(), measure, words_)
    , exported_(scenario.story) {
    raft::run(scenario, timeline_, raft::WhenRefuted::keepRunning);
    narrated_ = branchNamed(timeline_, settings_.branch).value_or(raft::kMainBranch);
    // A recording ends with its last action; its author may have seen more.
    timeline_.go({narrated_, timeline_.history(narrated_).known(), 0});
    end_ = settings_.to.value_or(timeline_.history().known());
    timeline_.seek(end_, static_cast<std::size_t>(raft::maximumEvents(scenario.cluster)));
    end_ = std::min(end_, timeline_.history().known());
    timeline_.conclude();
    goesOn_ = settings_.isOwn;
    lookAhead_ = settings_.watchOnly ? 0 : kLookAhead;
    for (const raft::BranchInfo& info : timeline_.tree().branches()) {
        if (!settings_.isOwn)
            kept_.push_back(info.id);
    }
    timeline_.go({narrated_, std::min(settings_.from.value_or(0), end_), 0});
    maker_.keepRoom(timeline_.moment().events, end_);
    const RunView view = readView(scenario.view, timeline_.present());
    look_.options.places = view.places;
    look_.options.layout = settings_.layout.value_or(view.layout);
    look_.parts = settings_.parts;
    playback_.pace().setSpeed(settings_.speed);
    said_ = pageWords(scenario.title, settings_.watchOnly, words_);
    // A lesson advances through its own buttons.
    if (settings_.hidesFuture)
        said_.beginning = words_.say(QT_TRANSLATE_NOOP("text", "Nothing has happened yet."));
    isPreview_ = settings_.preview.has_value() && *settings_.preview <= timeline_.history(narrated_).known();
}

raft::Scenario Page::recording() const {
    return raft::withStory(raft::withEnds(raft::recordingOf(timeline_), timeline_), exported_);
}

void Page::setLook(SheetLook look) {
    look.parts = look_.parts;
    look.options.places = look_.options.places;
    look.options.lesson = look_.options.lesson;
    look.options.layout = look_.options.layout;
    look.options.answers = look_.options.answers;
    if (look == look_)
        return;
    look_ = std::move(look);
    sheet_.reset();
    constexpr std::size_t kMostRows = 6;
    if (isLayoutChosen_ || look_.options.layout != Layout::ring || !isInNarrowFrame() ||
        timeline_.present().hosts().size() > kMostRows)
        return;
    // Rows name each server's role where a ring has no room for it.
    const PlacedPicture* stage = sheet().find(Part::stage);
    if (stage && maker_.layout(stage->picture.size).sizes.detail != Detail::full)
        setLayout(Layout::rows);
}

void Page::setParts(Parts parts, bool logsFirst) {
    if (parts == look_.parts && logsFirst == logsFirst_)
        return;
    if (!std::exchange(logsFirst_, logsFirst) && logsFirst && isNarrow(look_))
        setLayout(Layout::rows);
    look_.parts = std::move(parts);
    touch();
}

void Page::setLayout(Layout layout) {
    look_.options.layout = layout;
    isLayoutChosen_ = true;
    logsMoved_ = {};
    sheet_.reset();
}

void Page::setAnswers(StageAnswers answers) {
    if (look_.options.answers.empty() && !answers.empty())
        setLayout(Layout::rows);
    look_.options.answers = std::move(answers);
    sheet_.reset();
}

SheetWords pageWords(const std::string& title, bool watchOnly, const Words& words) {
    const std::string beginning = words.say(QT_TRANSLATE_NOOP("text", "Nothing has happened yet. Press Play."));
    if (watchOnly)
        return {title, {}, {}, {}, beginning};
    return {title,
            words.say(QT_TRANSLATE_NOOP("text", "Click a server to act on it")),
            words.say(QT_TRANSLATE_NOOP("text", "Click a server and stop it. What happens then becomes a branch of its "
                                                "own; this run stays.")),
            {},
            beginning};
}

Sheet openingSheet(raft::Timeline& timeline, SheetMaker& maker, raft::BranchId branch, const PageSettings& settings,
                   const SheetLook& look, SheetWords said, const std::optional<Stretch>& span, const Words& words,
                   double speed) {
    const raft::Moment begin = timeline.moment();
    timeline.go({branch, *settings.preview, 0});
    const auto step = settings.steps.find(*settings.preview);
    const std::string caption = step == settings.steps.end() ? maker.narration(false).caption : step->second;
    const std::string invitation = words.say(QT_TRANSLATE_NOOP("text", "Press Play to see how it came to this."));
    said.text = caption.empty() ? SheetText{invitation} : SheetText{caption, invitation};
    SheetState state{false, {}, span};
    state.speed = speed;
    state.isStill = true;
    Sheet sheet = maker.sheet(look, said, state);
    timeline.go(begin);
    return sheet;
}

/// As in a blog: the lists would stand beside the ring, and take the room for its roles and terms.
bool Page::isInNarrowFrame() const {
    constexpr double kRoomForLists = 760;
    const bool isOfOneRun = !settings_.isOwn && !settings_.offersAll && !settings_.hidesFuture;
    return isOfOneRun && look_.parts.contains(Part::stage) && look_.parts.contains(Part::logs) && !isNarrow(look_) &&
           look_.size.width < kRoomForLists * look_.options.textScale;
}

SheetLook Page::fittedLook() const {
    SheetLook look = look_;
    if (isInNarrowFrame()) {
        look.parts.erase(Part::logs);
        look.parts.erase(Part::captions);
    }
    return look;
}

const Sheet& Page::sheet() {
    if (!sheet_ && isPreview_) {
        sheet_ = openingSheet(timeline_, maker_, narrated_, settings_, fittedLook(), said_, span(), words_, speed());
    } else if (!sheet_) {
        said_.news = news_;
        SheetState state{isPlaying_, selected_, span(), settings_.hidesFuture};
        state.speed = speed();
        state.logsMoved = logsMoved_;
        sheet_ = maker_.sheet(fittedLook(), said_, state);
        logsMoved_ = maker_.logsMoved();
    }
    return *sheet_;
}

/// The narrated time span, extended by whatever the reader has added.
std::optional<Stretch> Page::span() const {
    if (!settings_.from && !settings_.to)
        return std::nullopt;
    Stretch span{timeline_.history(narrated_).timeAfter(std::min(settings_.from.value_or(0), end_)),
                 timeline_.history(narrated_).timeAfter(end_)};
    for (const raft::BranchInfo& info : timeline_.tree().branches()) {
        if (goesOn_ || !isKept(info.id))
            span.to = std::max(span.to, info.knownTime);
    }
    span.to = std::max(span.to + (span.to - span.from) / 50, span.from + 1);
    return span;
}

/// Marks the sheet as stale. Checks that were put off during playback are made as soon as the page stands still.
void Page::touch() {
    if (!isPlaying_)
        timeline_.conclude();
    isPreview_ = false;
    sheet_.reset();
    said_.story.reset();
    said_.text.reset();
    if (const auto next = settings_.steps.upper_bound(timeline_.moment().events); tellsSteps() && news_.empty()) {
        // A text goes when the next turn of events has made it untrue.
        const auto turn = timeline_.history().previous(timeline_.moment().events, {kCaptionEnds});
        const bool holds = next != settings_.steps.begin() && (!turn || *turn < std::prev(next)->first);
        said_.text = {holds ? std::prev(next)->second : std::string()};
    }
    // While a lesson hides the future, "it cannot win" would give it away.
    if (!settings_.hidesFuture && (isPlaying_ || playback_.hasPlayedHere()))
        said_.story = narrationOf(timeline_, timeline_.branch(), playback_.line(), maker_.book(), words_);
    else if (const raft::EventIndex step = isPlaying_ ? playback_.line().events : 0; step > 0)
        said_.story = narrationOf(timeline_, timeline_.branch(), step, maker_.book(), words_);
    else if (look_.options.showsData && timeline_.moment().events > 0) {
        said_.story = maker_.narration(false);
        said_.story->headline =
            narrationOf(timeline_, timeline_.branch(), playback_.line(), maker_.book(), words_).headline;
    }
}

void Page::changeStructure() {
    maker_.changeBookmarks();
    touch();
}

/// How many events can be shown: an exported run ends where its author chose, until the reader continues.
raft::EventIndex Page::limit() const {
    if (timeline_.branch() == narrated_ && (settings_.watchOnly || !goesOn_))
        return end_;
    return settings_.watchOnly ? timeline_.history().known() : raft::kNoEvent;
}

void Page::play() {
    if (std::exchange(isPlaying_, true))
        return;
    if (timeline_.moment().events >= limit()) {
        if (settings_.watchOnly)
            toStart();
        else
            goesOn_ = true;
        isPlaying_ = true;
    }
    playedFrom_ = timeline_.moment().events;
    news_.clear();
    touch();
}

void Page::setSpeed(double speed) {
    endTelling();
    playback_.pace().setSpeed(speed);
    sheet_.reset();
}

void Page::toggle() {
    if (isPlaying_)
        pause();
    else if (onlyWishes_)
        isPlayWished_ = true;
    else
        play();
}

void Page::pause() {
    isPlaying_ = false;
    endTelling();
    touch();
}

/// A reader who acts or chooses a speed gets the run as it goes.
bool Page::tellsSteps() const {
    return isPlaying_ && !settings_.steps.empty() && timeline_.branch() == narrated_ && !goesOn_ &&
           speed() == settings_.speed && isOnWayToStep_ == playback_.hasGoal();
}

/// Rests on each step until it is read, and hurries through the author's pauses to the next.
void Page::tellSteps(double seconds) {
    constexpr double kSecondsToStep = 3.5;
    const raft::EventIndex now = timeline_.moment().events;
    const auto step = settings_.steps.find(now);
    readFor_ += std::min(seconds, Pace::kLongestTick);
    if (!isOnWayToStep_ && step != settings_.steps.end() && readFor_ < readingTime(step->second))
        return;
    if (now >= end_)
        return rest(true);
    if (!isOnWayToStep_) {
        const auto next = settings_.steps.upper_bound(now);
        playback_.playTo(next == settings_.steps.end() ? end_ : std::min(end_, next->first), kSecondsToStep, 1);
    }
    playback_.advance(seconds, someEvents());
    isOnWayToStep_ = playback_.hasGoal();
    readFor_ = 0;
    touch();
}

void Page::endTelling() {
    readFor_ = 0;
    if (std::exchange(isOnWayToStep_, false))
        playback_.endGoal();
}

/// Whether there will be no leader unless the reader triggers an election timeout.
static bool waitsForTimeout(const raft::Cluster& cluster) {
    const auto& hosts = cluster.hosts();
    return cluster.timing().electionTimers == raft::TimerMode::manual && cluster.leader() == 0 &&
           std::any_of(hosts.begin(), hosts.end(), [](const raft::Host& host) { return !host.stopped; });
}

bool Page::tick(double seconds) {
    if (!isPlaying_)
        return false;
    if (newsAge_ += seconds; newsAge_ > std::max(kNewsLast, readingTime(news_)))
        news_.clear();
    if (tellsSteps()) {
        tellSteps(seconds);
        return true;
    }
    endTelling();
    const bool hadGoal = playback_.hasGoal();
    const Halt halt = playback_.advance(seconds, someEvents()).halt;
    touch();
    if (halt == Halt::arrived)
        hasArrived_ = true;
    if (halt == Halt::arrived || halt == Halt::broken)
        pause();
    if (hadGoal)
        return true;
    if (timeline_.moment().events >= limit()) {
        if (timeline_.moment().events > limit())
            timeline_.seek(limit());
        rest(true);
    } else if (timeline_.nextTime() == raft::kNever) {
        rest(false);
    }
    return true;
}

/// Pauses where the exported run ends, or where nothing happens by itself.
void Page::rest(bool isAtEnd) {
    pause();
    const bool isOver = timeline_.nextTime() == raft::kNever;
    // In a lesson, the last sentence is often the one to read.
    if (settings_.hidesFuture && timeline_.moment().events > playedFrom_)
        return;
    if (!isAtEnd) {
        showNews(words_.say(waitsForTimeout(timeline_.present())
                                ? QT_TRANSLATE_NOOP("text", "Nothing more happens until you act. Election timers are "
                                                            "manual: click a server and trigger its election timeout.")
                                : QT_TRANSLATE_NOOP("text", "Nothing more happens until you act.")));
    } else if (!settings_.watchOnly) {
        showNews(words_.say(
            isOver ? QT_TRANSLATE_NOOP("text", "The recording ends here. Nothing more happens until you act.")
                   : QT_TRANSLATE_NOOP("text", "The recording ends here. Press Play to see what happens next.")));
    }
}

void Page::resume(const raft::Moment& moment, raft::EventIndex known) {
    if (moment.branch != timeline_.branch())
        switchTo(moment.branch);
    pause();
    const raft::EventIndex farthest = std::max(known, moment.events);
    goesOn_ = goesOn_ || farthest > limit();
    timeline_.seek(std::min(farthest, limit()),
                   static_cast<std::size_t>(raft::maximumEvents(timeline_.configuration())));
    seek(std::min(moment.events, timeline_.history().known()));
    if (const raft::Time time = std::min(moment.time, timeline_.nextTime()); time > timeline_.moment().time)
        timeline_.advanceTo(time);
}

void Page::seekOrigin(const raft::Variable& variable) {
    if (const auto event = raft::originOf(timeline_, variable))
        seek(*event + 1);
    else
        showNews(words_.say(QT_TRANSLATE_NOOP("text", "It has been this way from the beginning.")));
}

void Page::goTo(raft::EventIndex events) {
    pause();
    const bool switches = timeline_.branch() != raft::kMainBranch;
    timeline_.go({raft::kMainBranch, events, 0});
    if (switches)
        changeStructure();
    else
        touch();
}

void Page::playTo(raft::EventIndex events, double longest, double slower) {
    play();
    endTelling();
    playback_.playTo(events, longest, slower);
}

void Page::showNews(std::string news) {
    news_ = std::move(news);
    newsAge_ = 0;
    touch();
}

bool Page::seek(raft::EventIndex events) {
    pause();
    news_.clear();
    const bool isAllowed = events <= limit();
    const raft::EventIndex wanted = std::min(events, limit());
    const bool reached = timeline_.seek(wanted, lookAhead_);
    touch();
    return reached && isAllowed;
}

bool Page::step(int events) {
    const raft::EventIndex now = timeline_.moment().events;
    if (events < 0)
        return now > 0 && seek(now - std::min<raft::EventIndex>(now, static_cast<raft::EventIndex>(-events)));
    if (now >= limit() && !settings_.watchOnly)
        goesOn_ = true;
    return seek(now + static_cast<raft::EventIndex>(events));
}

bool Page::seekFound(raft::EventIndex events) {
    if (events > limit() && !settings_.watchOnly)
        goesOn_ = true;
    return seek(events);
}

void Page::toStart() { seek(timeline_.branch() == narrated_ ? std::min(settings_.from.value_or(0), end_) : 0); }

void Page::toEnd() { seek(std::min(limit(), timeline_.history().known())); }

void Page::switchTo(raft::BranchId branch) {
    pause();
    timeline_.switchTo(branch);
    if (timeline_.moment().events > limit())
        timeline_.seek(limit());
    changeStructure();
}

bool Page::switchTo(const std::string& branch) {
    const auto found = branchNamed(timeline_, branch);
    if (found)
        switchTo(*found);
    return found.has_value();
}

std::string Page::act(const raft::Action& action) {
    if (settings_.watchOnly)
        return words_.say(QT_TRANSLATE_NOOP("text", "This page can only be watched."));
    const raft::BranchId before = timeline_.branch();
    const std::string left = branchName(timeline_.tree().nameOf(before), words_);
    if (const auto done = append(action); !done) {
        showNews(capitalized(words_.refusal(done.error(), timeline_.present())));
        return news_;
    }
    news_.clear();
    changeStructure();
    // A lesson reports the outcome itself.
    if (timeline_.branch() != before && timeline_.tree().has(before) && !settings_.hidesFuture)
        showNews(raft::sideBySide(
            maker_.narration(false).sentence,
            words_.say({QT_TRANSLATE_NOOP("text", "You are on “%2” now; the old future is kept in “%1”."),
                        {left, branchName(timeline_.tree().nameOf(timeline_.branch()), words_)}})));
    return {};
}

raft::Expected<void> Page::addFuture(const std::function<raft::Expected<void>(raft::Timeline&)>& add) {
    pause();
    news_.clear();
    const raft::Moment before = timeline_.moment();
    auto added = add(timeline_);
    if (!added && timeline_.branch() != before.branch)
        timeline_.editor().undo();
    timeline_.go({timeline_.branch(), before.events, before.time});
    changeStructure();
    return added;
}

bool Page::undo() {
    if (!timeline_.editor().undo())
        return false;
    changeStructure();
    showNews(words_.say(QT_TRANSLATE_NOOP("text", "Undone.")));
    return true;
}

bool Page::redo() {
    if (!timeline_.editor().redo())
        return false;
    changeStructure();
    showNews(words_.say(QT_TRANSLATE_NOOP("text", "Redone.")));
    return true;
}

std::string Page::sentence() {
    if (look_.options.lesson.isAsking)
        return narrationOfQuestion(words_).sentence;
    if (said_.text)
        return said_.text->main;
    const std::string told = said_.story                      ? said_.story->sentence
                             : timeline_.moment().events == 0 ? said_.beginning
                                                              : maker_.narration(false).sentence;
    return beforeSentence(maker_.caption(), told, words_);
}

std::optional<RuleNote> Page::rule() {
    const Narration narration = said_.story ? *said_.story : maker_.narration(false);
    if (!narration.followed)
        return std::nullopt;
    return RuleNote{narration.rule, words_.translated(raft::ruleText(*narration.followed).sentence)};
}

void Page::setLessonView(LessonView view) {
    if (view == look_.options.lesson)
        return;
    look_.options.lesson = std::move(view);
    // The lesson points at something else, which must be in sight.
    logsMoved_ = {};
    touch();
}

void Page::select(const std::optional<Id>& id) {
    selected_ = id;
    touch();
}

std::vector<Offer> Page::offers(const Id& id) const {
    if (id == controlId(Control::speed))
        return speedOffers(speed(), words_);
    return settings_.watchOnly ? std::vector<Offer>() : offersFor(timeline_.present(), id, words_, settings_.offersAll);
}

std::string Page::partition(std::vector<Point> line) {
    const PlacedPicture* stage = sheet().find(Part::stage);
    if (stage == nullptr)
        return words_.say(QT_TRANSLATE_NOOP("text", "The stage is not shown."));
    for (Point& each : line)
        each = each - Point{stage->place.x, stage->place.y};
    const Size size{stage->place.width, stage->place.height};
    const StageLayout layout = maker_.layout(size);
    if (const raft::ServerId clicked = clickedServer(layout, line); clicked != 0)
        return act(movedAcross(timeline_.present(), clicked));
    const auto sides = partedBy(layout, line, size);
    if (line.size() < 2 || sides[0].empty() || sides[1].empty()) {
        showNews(words_.say(
            QT_TRANSLATE_NOOP("text", "That line separates nothing: all servers are on the same side of it.")));
        return news_;
    }
    look_.options.partingLines.push_back(asShares(line, size));
    return act(raft::refinedPartition(timeline_.present(), raft::action::Partition{{sides[0], sides[1]}}));
}

std::optional<Id> Page::press(const Sheet::Hit& hit, Point place) {
    const bool isPicture = hit.part == Part::stage || hit.part == Part::logs || hit.part == Part::sentence;
    if (hit.id == controlId(Control::speed))
        return hit.id;
    if (isPreview_ && isPicture) {
        // The picture is not of the current moment, so it cannot be acted on.
        play();
        return std::nullopt;
    }
    if (hit.id.subject == Subject::control) {
        const auto control = static_cast<Control>(hit.id.number);
        if (control == Control::layout)
            setLayout(otherLayout(look_.options.layout));
        else if (control == Control::play)
            toggle();
        else
            step(control == Control::forward ? 1 : -1);
    } else if (hit.id.subject == Subject::caption) {
        const auto all = timeline_.tree().captions();
        if (hit.id.number < all.size())
            seek(all[static_cast<std::size_t>(hit.id.number)]->events);
    } else if (hit.part == Part::strip) {
        if (const std::optional<raft::Moment> bookmark = maker_.strip().momentOf(hit.id)) {
            if (bookmark->branch != timeline_.branch())
                switchTo(bookmark->branch);
            seek(bookmark->events);
            return std::nullopt;
        }
        const Point inside = place - corner(Part::strip);
        const auto wanted = maker_.branchAt(inside.y);
        const bool isTime = maker_.isTime(inside.x);
        if (wanted && *wanted != timeline_.branch())
            switchTo(*wanted);
        if (isTime)
            scrub(place.x);
    } else {
        select(hit.id.subject == Subject::nothing ? std::nullopt : std::optional(hit.id));
        return selected_;
    }
    return std::nullopt;
}

/// The upper left corner of a part of the present sheet.
Point Page::corner(Part part) {
    const PlacedPicture* placed = sheet().find(part);
    return placed ? Point{placed->place.x, placed->place.y} : Point{};
}

void Page::scrub(double x) {
    const double inside = x - corner(Part::strip).x;
    const raft::Time latest = std::max(timeline_.history().knownTime(), timeline_.moment().time);
    const raft::Time wanted = std::min(maker_.timeAt(inside), latest);
    pause();
    news_.clear();
    timeline_.seekTime(wanted, 0);
    if (timeline_.moment().events > limit())
        timeline_.seek(limit());
    touch();
}

void Page::scrollLogs(Point by) {
    logsMoved_ = logsMoved_ + by;
    touch();
}

std::vector<SpokenItem> Page::spoken() {
    std::vector<SpokenItem> items;
    for (const PlacedPicture& placed : sheet().parts) {
        for (const HitShape& hit : placed.picture.hits) {
            // During playback, messages come and go too fast to be announced.
            if (isPlaying_ && hit.id.subject == Subject::message)
                continue;
            const Sheet::Hit thing{placed.part, hit.id};
            std::string words = maker_.describe(thing, {isPlaying_, selected_, {}});
            if (!words.empty())
                items.push_back({thing, bounds(hit).moved({placed.place.x, placed.place.y}), std::move(words)});
        }
    }
    return items;
}

} // namespace scene
