// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/ExportSource.h"

#include "raftcore/simulation/actions/NetworkActions.h"
#include "raftcore/simulation/actions/ServerActions.h"
#include "raftcore/story/LogValues.h"
#include "raftcore/story/Names.h"
#include "raftcore/story/Standing.h"
#include "raftcore/story/StoryBook.h"
#include "raftcore/story/folding/Folding.h"
#include "widgets/page/RunView.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/scene/frame/Controller.h"
#include "widgets/scene/frame/Highlights.h"
#include "widgets/scene/frame/RowOrder.h"
#include "widgets/text/Catalogue.h"

#include <QRegularExpression>
#include <algorithm>

// Replays the run's actions, which reproduces the run in the window.

namespace raftarium {

static constexpr const char* kCancelled = QT_TRANSLATE_NOOP("text", "the export was cancelled");

ExportProgress progressOfPart(const ExportProgress& whole, std::size_t position, std::size_t count) {
    return [=, &whole](double share) {
        return whole((static_cast<double>(position) + share) / static_cast<double>(count));
    };
}

std::unexpected<raft::Error> cancelled() { return raft::failure("", kCancelled); }

bool isCancelled(const raft::Error& error) { return error.problem.source == kCancelled; }

std::unexpected<raft::Error> noStepIsTicked() {
    return raft::failure("", QT_TRANSLATE_NOOP("text", "no step is ticked, so there is nothing to show"));
}

ExportSource::ExportSource(const raft::Scenario& scenario, const ExportSettings& settings)
    : scenario_(scenario)
    , settings_(settings)
    , timeline_(scenario.cluster)
    , maker_(timeline_, pace_, pictureMeasure(), pictureWords()) {}

raft::Expected<std::unique_ptr<ExportSource>>
ExportSource::make(const raft::Scenario& scenario, const ExportSettings& settings, const ExportProgress& progress) {
    std::unique_ptr<ExportSource> source(new ExportSource(scenario, settings));
    if (auto opened = source->open(progress); !opened)
        return std::unexpected(opened.error());
    return source;
}

/// A Chinese character is as wide as two letters.
static std::size_t lettersOf(const std::string& text) {
    std::size_t letters = 0;
    for (const QChar each : QString::fromStdString(text))
        letters += each.script() == QChar::Script_Han ? 2 : 1;
    return letters;
}

/// `gap` is the room between two entries, in letters.
static raft::Index widthOfLogs(const raft::Cluster& cluster, std::size_t gap) {
    constexpr raft::Index kLongestMeasured = 12;
    constexpr std::size_t kLettersOfEntry = 4;
    raft::Index widest = 0;
    for (const raft::Host& host : cluster.hosts()) {
        const raft::Log& log = host.server.state().persistent.log;
        std::size_t letters = kLettersOfEntry;
        for (raft::Index index = log.baseIndex() + 1; index <= std::min(log.lastIndex(), kLongestMeasured); ++index)
            letters = std::max(letters, lettersOf(scene::shortCommand(log.at(index))) + gap);
        widest = std::max(widest, (log.lastIndex() * letters + kLettersOfEntry - 1) / kLettersOfEntry);
    }
    return widest;
}

raft::Index widthOfLogs(const raft::Cluster& cluster) { return widthOfLogs(cluster, 0); }

/// Whether the ring would show only the ends of the logs.
static bool outgrowsRing(const raft::Cluster& cluster) {
    constexpr raft::Index kMostBesideDisc = 2;
    const auto isLong = [](const raft::Host& host) {
        return host.server.state().persistent.log.lastIndex() > kMostBesideDisc;
    };
    return std::ranges::any_of(cluster.hosts(), isLong) ||
           widthOfLogs(cluster, 1) > (cluster.hosts().size() <= 3 ? 3U : 2U);
}

bool ExportSource::suitsRows() const {
    constexpr std::size_t kMostRows = 7;
    constexpr raft::Index kLongestRow = 16;
    constexpr int kMostDeletions = 8;
    const raft::BranchHistory& history = timeline_.history();
    const raft::Cluster end = history.stateAfter(to_);
    // Long commands are no reason: rows shorten them, and the ring would leave them out.
    const auto isTooLong = [](const raft::Host& host) {
        return host.server.state().persistent.log.lastIndex() > kLongestRow;
    };
    if (!end.clients().empty() || end.hosts().size() > kMostRows || std::ranges::any_of(end.hosts(), isTooLong))
        return false;
    // In a ring of more than three, the values would touch each other.
    if (isAboutNextIndex_ || (isAboutValues() && end.hosts().size() > 3))
        return true;
    // The ring does not show who lacks an entry. But only there do single links have room.
    const auto cutsLink = [](const raft::PlacedAction& each) { return each.action.is<raft::action::Cut>(); };
    if (showsStory() && end.hosts().size() > 3 && widthOfLogs(end) > 0 &&
        std::ranges::none_of(history.actions(), cutsLink))
        return true;
    // A log is longest in the end, or just before it loses entries.
    std::optional<raft::EventIndex> moment = to_;
    for (int i = 0; i <= kMostDeletions && moment && *moment >= from_; ++i) {
        // Only a row keeps the place of an entry that a disk has lost.
        const bool isLostInCrash =
            showsStory() && *moment < to_ && (history.record(*moment).marks & raft::mark::kStop) != 0;
        if (isLostInCrash || outgrowsRing(history.stateAfter(*moment)))
            return true;
        moment = history.previous(*moment, {raft::mark::kDeleted});
    }
    return false;
}

std::vector<raft::ServerId> ExportSource::sidesTogether() const {
    return scene::sidesTogether(timeline_.history(branch_), from_, to_);
}

raft::Expected<void> ExportSource::open(const ExportProgress& progress) {
    bool isStopped = false;
    const auto goOn = [&](raft::EventIndex /*events*/) {
        isStopped = isStopped || !progress(0);
        return !isStopped;
    };
    const raft::RunResult result =
        raft::run(scenario_, timeline_, raft::WhenRefuted::keepRunning, {std::nullopt, goOn});
    if (isStopped)
        return cancelled();
    if (result.status == raft::RunStatus::impossible || result.status == raft::RunStatus::notReached)
        return std::unexpected(result.problems.front());
    std::string names;
    std::optional<raft::BranchId> branch;
    for (const raft::BranchInfo& info : timeline_.tree().branches()) {
        names += (names.empty() ? "" : ", ") + info.name;
        if (settings_.branch.empty() ? info.id == raft::kMainBranch : info.name == settings_.branch)
            branch = info.id;
    }
    showsAll_ = !branch && settings_.branch == kAllBranches;
    if (showsAll_)
        branch = raft::kMainBranch;
    if (!branch)
        return raft::failure("--branch", {QT_TRANSLATE_NOOP("text", "there is no branch \"%1\""), {settings_.branch}},
                             {QT_TRANSLATE_NOOP("text", "allowed: %1"), {names}});
    // A run can end between two events.
    const raft::Moment end = timeline_.moment();
    if (end.branch == *branch)
        exact_[end.events] = end.time;
    branch_ = *branch;
    timeline_.go({branch_, 0, 0});
    // Which captions are in the exported span is not known yet.
    const bool isToldByStory = mixesStory() || timeline_.tree().captions().empty();
    const auto saved = scene::readMoment(scenario_.view, timeline_);
    if (settings_.reachesSavedMoment && !settings_.to && saved && saved->branch == branch_ &&
        saved->events > timeline_.history().known() && isToldByStory) {
        // A moment that the run does not reach is no error: the view is only a hint.
        if (!find("--to", ExportPlace{saved->events, saved->time}, 0, progress) && !progress(0))
            return cancelled();
        timeline_.go({branch_, 0, 0});
    }
    const auto from = find("--from", settings_.from, 0, progress);
    const auto to = from ? find("--to", settings_.to, std::max(*from, timeline_.history().known()), progress) : from;
    if (!to)
        return std::unexpected(to.error());
    if (*from > *to)
        return raft::failure("--to", QT_TRANSLATE_NOOP("text", "this is before the start"),
                             QT_TRANSLATE_NOOP("text", "allowed: a later moment"));
    from_ = *from;
    to_ = *to;
    if (settings_.endsOnOutcome && settings_.followsTicks && !settings_.to && isToldByStory)
        goOnToOutcome();
    removeUntickedCaptions();
    proposedTitle_ =
        scene::proposedTitle(settings_.title, timeline_, to_, pictureWords(),
                             [this](raft::EventIndex event) { return tickAt(moment(event + 1)) == false; });
    if (settings_.preview) {
        const auto preview = find("--preview", settings_.preview, 0, progress);
        if (!preview)
            return std::unexpected(preview.error());
        preview_ = *preview;
    }
    takeView();
    return {};
}

void ExportSource::takeView() {
    // Keeps the layout from jumping from one picture to the next.
    if (from_ < to_)
        maker_.keepRoom(from_, to_);
    const scene::RunView view = scene::readView(scenario_.view, timeline_.present());
    places_ = view.places;
    const bool wantsTable = settings_.parts && settings_.parts->contains(scene::Part::logs);
    if (settings_.endsOnOutcome && tellsOwnStory() && to_ - from_ <= raft::StoryBook::kLookBack) {
        const std::vector<raft::StoryStep> story = raft::storyOf(timeline_, branch_, from_, to_);
        isAboutNextIndex_ = raft::isAboutSearch(story);
        isAboutApplyingAgain_ = raft::isAboutApplyingAgain(story);
    }
    const bool wantsRows = view.layout == scene::Layout::ring && !settings_.parts && from_ < to_ && tellsOwnStory() &&
                           places_.empty() && suitsRows();
    layout_ = settings_.layout.value_or(wantsTable  ? scene::Layout::ring
                                        : wantsRows ? scene::Layout::rows
                                                    : view.layout);
    if (wantsRows)
        rowOrder_ = sidesTogether();
    pace_.setSpeed(settings_.speed.value_or(view.speed.value_or(scene::kOpeningSpeed)));
    speed_ = pace_.speed();
}

/// Whether a candidate was refused a vote in the term that another server leads.
static bool hasRefusedCandidate(const raft::Cluster& cluster) {
    return cluster.leader() != 0 && std::ranges::any_of(cluster.hosts(), [&cluster](const raft::Host& host) {
               const raft::ServerState& state = host.server.state();
               return host.isActive() && state.role == raft::Role::candidate && !state.votesDenied.empty() &&
                      state.persistent.currentTerm == cluster.server(cluster.leader()).persistent.currentTerm;
           });
}

/// People pause soon after their last action, while the election or the repair that it has caused is still to come.
void ExportSource::goOnToOutcome() {
    using Kind = raft::StoryKind;
    constexpr raft::EventIndex kMostEvents = 3'000;
    constexpr raft::Time kLongestWait = 1'500'000;
    static const std::set kOutcomes{Kind::leader,    Kind::committed, Kind::overwritten,   Kind::lost,
                                    Kind::stepsDown, Kind::caughtUp,  Kind::configuration, Kind::read};
    timeline_.seek(to_);
    const raft::Cluster& end = timeline_.present();
    // With a load or random faults, something always happens next.
    if (end.hasGuests() || !end.clients().empty() || end.load().rate > 0 || !end.weather().isCalm())
        return;
    const raft::Time latest = end.now() + kLongestWait;
    const raft::StoryBook::Future future = raft::StoryBook(timeline_).ahead(
        kMostEvents, [latest](const raft::StoryBook::Future& soFar) { return soFar.end.now() > latest; });
    // One election at most. If the last action has had its outcome, even that would be a new story.
    const raft::BranchHistory& history = timeline_.history();
    const bool hasCommitted =
        raft::story::prospectOf(end) == raft::story::Prospect::leaderHasMajority &&
        history.previous(to_, {raft::mark::kCommit}) > history.previous(to_, {raft::mark::kAction});
    // An edit takes the run to its step, and must not bring a further election into the list.
    const raft::Bookmark* caption = timeline_.tree().bookmarkAt(moment(to_));
    const bool isEdited = tickAt(moment(to_)) || (caption && caption->events == to_);
    const bool hasItsElection =
        isEdited && history.previous(to_, {raft::mark::kLeader}) >
                        history.previous(to_, {raft::mark::kElection | raft::mark::kStepDown | raft::mark::kAction});
    const bool isHandingOver = end.leader() != 0 && end.server(end.leader()).transferTarget != 0;
    const bool isOver = raft::story::isSettled(end) || hasRefusedCandidate(end) || hasCommitted || hasItsElection;
    int leaders = isOver && !isHandingOver ? 0 : 1;
    for (const raft::StoryStep& step : future.steps) {
        const bool beginsElection = step.kind == Kind::election || step.kind == Kind::leader ||
                                    step.text.source == raft::story::kAsksThoughRemoved;
        const bool endsRule = step.kind == Kind::stepsDown && step.servers.front() == end.leader();
        if ((beginsElection || endsRule) && leaders == 0)
            return;
        leaders -= step.kind == Kind::leader ? 1 : 0;
        if (!step.isMinor && kOutcomes.contains(step.kind) && timeline_.seek(step.event + 1, kMostEvents))
            to_ = step.event + 1;
    }
}

std::optional<bool> ExportSource::tickAt(const raft::Moment& moment) const {
    return settings_.followsTicks ? scenario_.story.tickAt(timeline_, moment) : std::nullopt;
}

/// No format has to think of them, and none can give them away.
void ExportSource::removeUntickedCaptions() {
    for (const raft::Moment& moment : bookmarked())
        ownCaptions_.push_back({moment, captionAt(moment), true});
    const std::vector<raft::Bookmark> all = timeline_.tree().bookmarks();
    for (const raft::Bookmark& each : all) {
        if (!tickAt({each.branch, each.events, 0}).value_or(true))
            timeline_.editor().removeBookmark(each.branch, each.events);
    }
}

void ExportSource::setSteps(ExportedSteps steps) {
    steps_ = std::move(steps);
    std::string texts;
    for (const ExportedStep& step : steps_)
        texts += step.isShown() ? step.text + "\n" : "";
    maker_.setStory(std::move(texts));
}

raft::EventIndex ExportSource::lastLeftOutBefore(const raft::Moment& moment) const {
    raft::EventIndex last = 0;
    for (const ExportedStep& step : steps_) {
        // The program itself leaves out a first election that only sets the scene.
        const bool isLeftOut = !step.isShown() && (step.isProposed || (&step == steps_.data() && !step.isNamed));
        if (isLeftOut && step.isOfStory && step.moment.branch == moment.branch && step.moment.events < moment.events)
            last = std::max(last, step.moment.events);
    }
    return last;
}

const ExportedStep* ExportSource::stepAt(const raft::Moment& moment) const {
    const auto found = std::ranges::find(steps_, moment, &ExportedStep::moment);
    return found == steps_.end() ? nullptr : &*found;
}

/// The number of events that have happened at `place`. Computes further if that is beyond the known run.
raft::Expected<raft::EventIndex> ExportSource::find(const char* option, const std::optional<ExportPlace>& place,
                                                    raft::EventIndex otherwise, const ExportProgress& progress) {
    if (!place)
        return otherwise;
    const auto known = [this] { return timeline_.history().known(); };
    const raft::EventIndex most = known() + raft::maximumEvents(scenario_.cluster);
    bool isThere = false;
    for (raft::EventIndex before = raft::kNoEvent; !isThere && known() < most && known() != before;) {
        before = known();
        if (!progress(0))
            return cancelled();
        isThere = place->events ? timeline_.seek(*place->events, scene::Controller::kLookAhead)
                                : timeline_.seekTime(place->time, scene::Controller::kLookAhead);
    }
    if (isThere) {
        const raft::Moment reached = timeline_.moment();
        exact_[reached.events] = std::max(reached.time, std::min(place->time, timeline_.nextTime()));
        return reached.events;
    }
    return raft::failure(option, QT_TRANSLATE_NOOP("text", "the run ends before that"),
                         {QT_TRANSLATE_NOOP("text", "allowed: up to #%1"), {raft::number(known())}});
}

std::vector<raft::EventIndex> ExportSource::captions() const {
    std::vector<raft::EventIndex> found;
    for (const raft::Bookmark* bookmark : timeline_.tree().captions()) {
        if (bookmark->events >= from_ && bookmark->events <= to_)
            found.push_back(bookmark->events);
    }
    return found;
}

std::vector<raft::EventIndex> ExportSource::notable() const {
    constexpr std::uint16_t kNotable = raft::mark::kElection | raft::mark::kLeader | raft::mark::kStepDown |
                                       raft::mark::kCommit | raft::mark::kAction | raft::mark::kDeleted;
    std::vector<raft::EventIndex> found;
    for (raft::EventIndex event = from_; event < to_; ++event) {
        if ((timeline_.history().record(event).marks & kNotable) != 0)
            found.push_back(event + 1);
    }
    return found;
}

raft::EventIndex ExportSource::preview() const {
    if (preview_)
        return *preview_;
    std::vector<raft::EventIndex> moments = captions();
    for (const ExportedStep& step : steps_) {
        if (step.moment.branch != branch_ || !step.isShown())
            continue;
        if (step.isTurn)
            return step.moment.events;
        if (!step.isCaption)
            moments.push_back(step.moment.events);
    }
    if (moments.empty())
        moments = notable();
    // A sample is enough.
    constexpr std::size_t kMost = 40;
    std::vector<raft::EventIndex> some;
    for (std::size_t i = 0; i < moments.size(); i += moments.size() / kMost + 1)
        some.push_back(moments[i]);
    // Of moments that show equally much, the title stands over the one whose caption has most of its words.
    const QStringList words =
        QString::fromStdString(title()).split(QRegularExpression(QStringLiteral("[ ,:;]")), Qt::SkipEmptyParts);
    std::ranges::stable_sort(some, std::greater(), [&](raft::EventIndex events) {
        const QString caption = QString::fromStdString(captionAt(moment(events)));
        qsizetype shared = 0;
        for (const QString& word : words)
            shared += caption.contains(word) ? word.size() : 0;
        return shared;
    });
    return some.empty() ? from_ : scene::mostInformativeMoment(timeline_, branch_, some);
}

std::string ExportSource::title() const {
    if (!settings_.ownTitle.empty())
        return settings_.ownTitle;
    return scenario_.title.empty() ? proposedTitle_ : scenario_.title;
}

std::string ExportSource::heading() const {
    const bool isGiven =
        !settings_.ownTitle.empty() || !scenario_.title.empty() || scene::isWrittenLikeTitle(settings_.title);
    return isGiven ? title() : std::string();
}

scene::SheetLook ExportSource::look(const QSize& pixels, const scene::Parts& usual) const {
    scene::SheetLook look = lookOf(settings_, pixels, usual);
    look.options.places = places_;
    look.options.layout = layout_;
    look.options.rowOrder = rowOrder_;
    look.options.showKeys = isAboutValues();
    look.options.lesson.details.nextIndex = isAboutNextIndex_;
    look.options.isOfStory = settings_.endsOnOutcome && tellsOwnStory();
    // The story hardly speaks of applying, so that mark would mostly go unexplained.
    look.options.showsApplied = !settings_.endsOnOutcome || !tellsOwnStory() || settings_.parts;
    return look;
}

/// Whether the story tells of a read, a compare-and-set, a snapshot, or a state that a restart builds again. These are
/// understood only beside the value that each server has.
bool ExportSource::isAboutValues() const {
    return isAboutApplyingAgain_ || (tellsOwnStory() && raft::needsValues(timeline_.history(branch_), from_, to_));
}

scene::SlideSurvey ExportSource::survey() const {
    scene::SlideSurvey survey(timeline_, pictureMeasure(), pictureWords());
    if (isAboutValues())
        survey.showValues();
    if (isAboutNextIndex_)
        survey.keepRoomForIndex();
    return survey;
}

scene::SheetLook ExportSource::videoLook(const scene::VideoScript& video, const QSize& pixels,
                                         const scene::Parts& usual) const {
    scene::SlideSurvey all = survey();
    all.addBookmarks();
    all.addStretch(branch_, video.from, video.to);
    for (const scene::ScriptEnding& ending : video.endings)
        all.addStretch(ending.branch, ending.from, ending.to);
    for (const scene::SheetText& text : video.texts)
        all.addText(slideTextOf(text));
    scene::SlideNeeds needs = video.needs.value_or(all.needs());
    needs.hasTitle = !heading().empty();
    scene::SheetLook plain = look(pixels, usual);
    plain.options.room = needs.room;
    const bool isWide = 2 * pixels.width() >= 3 * pixels.height();
    return isWide && plain.parts == scene::Parts{scene::Part::stage, scene::Part::sentence}
               ? scene::asSlide(plain, needs, pictureMeasure())
               : plain;
}

scene::SlideText ExportSource::slideTextOf(const scene::SheetText& text) const {
    // An author's full stop may belong to an abbreviation.
    const auto isInText = [&text](const ExportedStep& each) { return text.main.contains(each.text); };
    if (!showsStory() || text.main == title() || std::ranges::any_of(ownCaptions_, isInText))
        return text.onSlide();
    static const QRegularExpression kBetweenSentences(QStringLiteral("(?<=[.]) (?![^“„]*”)|(?<=。) ?"));
    using Style = scene::SlideParagraph::Style;
    scene::SlideText paragraphs{{raft::literalText(text.before), Style::quiet}};
    for (const QString& sentence : QString::fromStdString(text.main).split(kBetweenSentences, Qt::SkipEmptyParts))
        paragraphs.push_back({raft::literalText(sentence.toStdString()), Style::strong, paragraphs.size() > 1});
    paragraphs.push_back({raft::literalText(text.below)});
    return paragraphs;
}

scene::Sheet ExportSource::slide(const raft::Moment& moment, const scene::SheetLook& look, const std::string& title,
                                 scene::SlideText text) {
    go(moment);
    scene::SheetWords words{title, {}, {}, {}};
    words.slide = std::move(text);
    scene::SheetState state = stillState(moment);
    state.clients = clientFacts();
    return maker_.sheet(look, words, state);
}

scene::Sheet ExportSource::movingSlide(raft::BranchId branch, const scene::VideoScript& clip, std::size_t frame,
                                       const scene::SheetLook& look, const std::string& title, scene::SlideText text) {
    goToFrame(branch, clip.frames[frame]);
    scene::SheetWords words{title, {}, {}, {}};
    words.slide = std::move(text);
    return maker_.sheet(look, words,
                        {.isPlaying = true,
                         .hidden = clip.hidden.empty() ? nullptr : &clip.hidden,
                         .towardsLoss = clip.frames[frame].towardsLoss,
                         .clients = clientFacts()});
}

std::optional<raft::ClientFacts> ExportSource::clientFacts() {
    if (!showsStory() || settings_.parts)
        return std::nullopt;
    const raft::BranchId branch = timeline_.branch();
    const raft::EventIndex to = branch == branch_ ? to_ : timeline_.history().known();
    const raft::ClientView& view =
        clientViews_.try_emplace(branch, timeline_, branch, branch == branch_ ? from_ : 0, to).first->second;
    if (view.empty())
        return std::nullopt;
    raft::ClientFacts facts = view.factsOf(timeline_.present(), timeline_.moment().time);
    // The box of a request goes with the unticked step that has told of its commit or its refusal.
    std::erase_if(facts.requests, [&](const raft::SeenRequest& seen) {
        const bool isRefused = seen.request.status == raft::RequestStatus::refused;
        const auto step = std::ranges::find_if(steps_, [&](const ExportedStep& each) {
            return each.moment.branch == branch &&
                   (isRefused ? each.moment.events == seen.request.event + 1
                              : timeline_.history().timeAfter(each.moment.events) == seen.request.ended);
        });
        return (isRefused || seen.request.status == raft::RequestStatus::answered) && step != steps_.end() &&
               step->tick == false;
    });
    return facts;
}

void ExportSource::goToFrame(raft::BranchId branch, const scene::VideoFrame& frame) {
    if (branch != timeline_.branch())
        timeline_.go({branch, 0, 0});
    timeline_.seek(frame.events);
    timeline_.advanceTo(std::max(frame.time, timeline_.moment().time));
    pace_.setSpeed(frame.speed);
}

void ExportSource::go(const raft::Moment& moment) {
    pace_.setSpeed(speed_);
    if (timeline_.branch() != moment.branch)
        timeline_.go({moment.branch, 0, 0});
    // A lesson can ask about moments that its run has not reached yet.
    timeline_.seek(moment.events);
    const auto exact = exact_.find(moment.events);
    if (exact != exact_.end() && moment.branch == branch_)
        timeline_.advanceTo(exact->second);
}

/// A picture of one moment, with the whole run in its timeline.
scene::SheetState ExportSource::stillState(const raft::Moment& moment) const {
    scene::SheetState state{false, {}, stretch(0, timeline_.history().known())};
    state.isStill = true;
    state.speed = speed();
    if (stepAt(moment))
        state.arrows = arrowsAt(moment);
    return state;
}

/// A step of the story is about its event. What an author's caption is about can only be guessed.
scene::Arrows ExportSource::arrowsAt(const raft::Moment& moment) const {
    if (const ExportedStep* step = stepAt(moment); step && step->isOfStory)
        return step->isStanding ? scene::Arrows::none : scene::Arrows::ofLastEvent;
    const QString text = QString::fromStdString(captionAt(moment));
    const QString heartbeat = QString::fromStdString(pictureWords().say("heartbeat"));
    const bool showsAll = text.toStdString() == title() || text.contains(heartbeat, Qt::CaseInsensitive) ||
                          text.contains(u"heartbeat", Qt::CaseInsensitive);
    return showsAll ? scene::Arrows::allUnderWay : scene::Arrows::withoutHeartbeats;
}

scene::Sheet ExportSource::sheet(const raft::Moment& moment, const scene::SheetLook& look, const std::string& step) {
    go(moment);
    scene::SheetWords words{title(), {}, {}, {}};
    if (!step.empty())
        words.text = {step};
    return maker_.sheet(look, words, stillState(moment));
}

std::vector<raft::Moment> ExportSource::bookmarked() const {
    std::vector<raft::Moment> found;
    if (!showsAll_) {
        for (const raft::EventIndex events : captions())
            found.push_back(moment(events));
        return found;
    }
    for (const raft::Bookmark& bookmark : timeline_.tree().bookmarks())
        found.push_back({bookmark.branch, bookmark.events, 0});
    return found;
}

std::string ExportSource::captionAt(const raft::Moment& moment) const {
    const raft::Bookmark* bookmark = timeline_.tree().bookmarkAt(moment);
    if (bookmark && bookmark->events == moment.events)
        return bookmark->caption;
    const ExportedStep* step = stepAt(moment);
    return step ? step->text : title();
}

scene::Sheet ExportSource::picture(const raft::Moment& moment, const scene::SheetLook& look, bool isSeries) {
    go(moment);
    scene::SheetWords words{isSeries ? captionAt(moment) : title(), {}, {}, {}};
    if (isSeries && settings_.each == ExportEach::bookmark)
        words.text = {words.title};
    scene::SheetState state = stillState(moment);
    // The pictures of every event are the frames of a film.
    if (settings_.each == ExportEach::bookmark)
        state.arrows = arrowsAt(moment);
    const auto timeOf = [this](raft::EventIndex at) {
        const auto exact = exact_.find(at);
        return exact == exact_.end() ? timeline_.history().timeAfter(at) : exact->second;
    };
    if (!isSeries && timeOf(from_) < timeOf(to_))
        state.range = scene::Stretch{timeOf(from_), timeOf(to_)};
    if (state.range && look.parts == scene::Parts{scene::Part::spaceTime})
        goToLongestPartition();
    if (!isSeries)
        return maker_.sheet(look, words, state);
    if (!seriesRoom_) {
        scene::SlideSurvey all = survey();
        all.addStretch(branch_, from_, to_);
        all.addBookmarks();
        seriesRoom_ = all.needs().room;
    }
    scene::SheetLook steady = look;
    steady.options.room = *seriesRoom_;
    return maker_.sheet(steady, words, state);
}

/// A space-time diagram orders its lines by the partition of the present moment, and draws that one.
void ExportSource::goToLongestPartition() {
    const raft::BranchHistory& history = timeline_.history();
    const std::size_t servers = timeline_.present().hosts().size();
    raft::EventIndex best = timeline_.moment().events;
    raft::Time longest = 0;
    for (raft::EventIndex end = to_; end > from_;) {
        const auto change = history.previous(end, {raft::mark::kCut | raft::mark::kHeal});
        if (!change)
            break;
        const raft::Time lasts = history.timeAfter(end) - history.timeAfter(std::max(from_, *change + 1));
        if (lasts > longest) {
            const raft::Cluster then = history.stateAfter(end);
            if (then.network().hasCuts() && then.hosts().size() == servers) {
                longest = lasts;
                best = end;
            }
        }
        end = *change;
    }
    if (best != timeline_.moment().events)
        timeline_.seek(best);
}

raft::Moment ExportSource::momentOf(const scene::VideoScript& video, std::size_t number) const {
    const scene::VideoFrame& shown = video.frames[number];
    return {shown.ending == 0 ? branch_ : video.endings[shown.ending - 1].branch, shown.events, 0};
}

/// The time span between two moments, with a small margin after it.
scene::Stretch ExportSource::stretch(raft::EventIndex from, raft::EventIndex to) const {
    const raft::Time begin = timeline_.history().timeAfter(from);
    const raft::Time end = timeline_.history().timeAfter(to);
    return {begin, end + std::max<raft::Time>(1, (end - begin) / 50)};
}

/// The sentences that are due by the end of this second, for somebody who reads at the usual pace. All for 0.
static scene::SlideText sentencesBy(int second, scene::SlideText text) {
    double begins = 0;
    for (scene::SlideParagraph& each : text) {
        if (second == 0 || each.style != scene::SlideParagraph::Style::strong)
            continue;
        if (std::exchange(begins, begins + scene::readingTime(each.text)) >= second)
            each.text.clear();
    }
    return text;
}

scene::Sheet ExportSource::frame(const scene::VideoScript& video, std::size_t number, const scene::SheetLook& look) {
    const scene::VideoFrame& shown = video.frames[number];
    goToFrame(momentOf(video, number).branch, shown);
    scene::SheetWords words{title(), {}, {}, {}};
    if (shown.text > 0)
        words.text = shown.isSilent ? scene::SheetText() : video.texts[shown.text - 1];
    const scene::ScriptEnding* other = shown.ending == 0 ? nullptr : &video.endings[shown.ending - 1];
    scene::SheetState state{
        true, {}, other ? stretch(std::min(video.from, other->from), other->to) : stretch(video.from, video.to)};
    state.hidden = other ? &other->hidden : &video.hidden;
    state.isSettled = shown.isSettled;
    state.towardsLoss = shown.towardsLoss;
    state.key = &video.samples;
    state.clients = clientFacts();
    // Messages that stop in mid-air would seem to belong to the outcome.
    const ExportedStep* last = video.steps.empty() ? nullptr : stepAt(moment(video.steps.back().events));
    state.hidesMessages =
        last && last->isOfStory && shown.ending == 0 && shown.events == video.to && shown.text == video.texts.size();
    scene::SheetLook own = look;
    if (shown.text > 0 && shown.text <= video.views.size())
        own.options.lesson = video.views[shown.text - 1];
    if (shown.isSilent)
        own.options.lesson.pointedAt.clear();
    // A slide has its title above the stage already, so the next text can come early if it is about this moment.
    if (look.slide && words.text && words.text->main == words.title) {
        const auto next = std::find_if(video.frames.begin() + static_cast<std::ptrdiff_t>(number), video.frames.end(),
                                       [&shown](const scene::VideoFrame& each) { return each.text != shown.text; });
        const bool isSameMoment = next != video.frames.end() && next->text > 0 && next->events == shown.events;
        words.text = isSameMoment ? video.texts[next->text - 1] : scene::SheetText{words.text->below};
    }
    if (look.slide && words.text && showsStory())
        words.slide = sentencesBy(shown.secondOfText, slideTextOf(*words.text));
    return maker_.sheet(own, words, state);
}

scene::Sheet ExportSource::playingSheet(const scene::SheetLook& look, double speed) {
    pace_.setSpeed(speed);
    return maker_.sheet(look, {title(), {}, {}, {}}, {true, {}, shown()});
}

} // namespace raftarium
