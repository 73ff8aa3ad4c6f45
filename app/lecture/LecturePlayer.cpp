// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/LecturePlayer.h"

#include "raftcore/lesson/LectureEdits.h"
#include "raftcore/simulation/actions/SettingActions.h"
#include "raftcore/values/Typesetting.h"
#include "widgets/page/RunView.h"
#include "widgets/scene/frame/Pointing.h"
#include "widgets/text/Catalogue.h"

#include <QApplication>
#include <QPointer>
#include <QScopedValueRollback>
#include <QWidget>

#include <algorithm>

namespace raftarium {

static constexpr std::size_t kLastScreen = std::numeric_limits<std::size_t>::max();

LecturePlayer::LecturePlayer(LectureDocument& lecture, Document& document, Session& session, Player& player,
                             ViewState& view, LessonPlayer& lessons)
    : lecture_(lecture)
    , document_(document)
    , session_(session)
    , player_(player)
    , view_(view)
    , lessons_(lessons) {
    connect(&lecture, &LectureDocument::changesWanted, this, &LecturePlayer::storeShownRun);
    connect(&session, &Session::momentChanged, this, &LecturePlayer::followMoment);
    connect(&session, &Session::forked, this, &LecturePlayer::startTimers);
    connect(&session, &Session::structureChanged, this, &LecturePlayer::followAction);
    connect(&player, &Player::stateChanged, this, &LecturePlayer::followMoment);
    connect(&document, &Document::closing, this, [this] {
        storeShownRun();
        release();
    });
    connect(&lecture, &LectureDocument::opened, this, [this] { followMove(position_, -1); });
    connect(&lecture, &LectureDocument::rereading, this, &LecturePlayer::followRereading);
    connect(&lecture, &LectureDocument::moved, this, &LecturePlayer::followMove);
    connect(&lecture, &LectureDocument::stateChanged, this, &LecturePlayer::followTexts);
    connect(&lecture, &LectureDocument::translated, this, [this] {
        if (shown() && !lessons_.guide())
            comeBack();
    });
    // Queued, because the next example replaces the lesson that sends this.
    connect(&lessons, &LessonPlayer::changed, this, &LecturePlayer::followLesson, Qt::QueuedConnection);
    player.addPlayTaker([this] {
        const bool isTaken = isPresenting_ && screen() != nullptr;
        if (isTaken)
            next();
        return isTaken;
    });
}

const raft::Example* LecturePlayer::shown() const {
    if (!document_.isExample() || position_ < 0)
        return nullptr;
    return title_ ? &*title_ : &lecture_.at(position_);
}

void LecturePlayer::release() {
    editor_.reset();
    isInterrupted_ = false;
    if (!document_.isExample())
        return;
    document_.setExample(false);
    document_.markDiscarded();
    session_.setKeepsMain(lessons_.guide() != nullptr);
    screens_ = {};
    whatIf_.reset();
    isOnWay_ = false;
    view_.setSteps({});
    if (!lessons_.guide()) {
        view_.setLesson({});
        view_.setCaptionsUntil({});
    }
    emit changed();
    emit screenChanged();
}

void LecturePlayer::followMove(int from, int to) {
    if (position_ >= 0 && from == position_) {
        position_ = to;
    } else if (position_ >= 0) {
        position_ -= from >= 0 && from < position_ ? 1 : 0;
        position_ += to >= 0 && to <= position_ ? 1 : 0;
    }
    if (position_ < 0)
        release();
    else if (editor_)
        editor_->setPosition(position_);
}

/// Shows the same example afterwards, even if others were added before it.
void LecturePlayer::followRereading() {
    if (!shown())
        return;
    const auto comeBack = [this, before = position_, title = lecture_.at(position_).title, screen = at_] {
        int position = std::min(before, lecture_.count() - 1);
        for (int i = 0, nearest = lecture_.count() + before; i < lecture_.count(); ++i) {
            if (lecture_.at(i).title == title && std::abs(i - before) < nearest)
                std::tie(position, nearest) = std::pair(i, std::abs(i - before));
        }
        if (position >= 0)
            show(position, {screen});
    };
    connect(&lecture_, &LectureDocument::reread, this, comeBack, Qt::SingleShotConnection);
}

void LecturePlayer::followLesson() {
    const raft::Guide* guide = lessons_.guide();
    // Whoever leaves the lesson has the example to edit.
    if (!guide && shown() && screens_.all.empty()) {
        if (editor_)
            editor_->setLocked(isPresenting_);
        findScreens();
    }
    if (!guide || position_ < 0 || !lessons_.source().key.contains(u"example"))
        return;
    // A lesson opens its run again to show a solution.
    document_.setExample(true);
    leftStep_ = lessons_.standing();
    // After a task, the end says what it has shown.
    if (guide->isOver() && !guide->step().goal && position_ + 1 < lecture_.count())
        show(position_ + 1);
}

void LecturePlayer::storeShownRun() {
    if (editor_)
        editor_->storeView();
}

bool LecturePlayer::takesUndo() const {
    const raft::UndoStack& own = session_.timeline().undoStack();
    return !lessons_.guide() && (editor_ || (!own.undoable() && !own.redoable() && !session_.live()));
}

/// Opens the example anew, since its run may be a different one now. `what` is empty if there is no edit.
void LecturePlayer::undoOrRedo(PlaceInLecture (LectureDocument::*step)(), const QString& what, const QString& news) {
    if (what.isEmpty())
        return;
    const bool isShown = shown() != nullptr || (lecture_.count() == 0 && !document_.isWorthSaving());
    const bool keepsScreen = isShown && !title_;
    const std::size_t screen = at_;
    // A run that opens takes the keyboard, but the author's next key is meant for where the last one went.
    const QPointer<QWidget> focus = QApplication::focusWidget();
    storeShownRun();
    release();
    const PlaceInLecture place = (lecture_.*step)();
    if (isShown && lecture_.count() > 0) {
        const int position = std::clamp(place.position < 0 ? position_ : place.position, 0, lecture_.count() - 1);
        show(position, {place.position < 0 && keepsScreen ? screen : 0});
    }
    if (editor_ && !lessons_.guide() && !place.branch.empty()) {
        const std::vector<raft::BranchInfo> branches = session_.timeline().tree().branches();
        const auto branch = std::ranges::find(branches, place.branch, &raft::BranchInfo::name);
        session_.go({branch == branches.end() ? raft::kMainBranch : branch->id, 0, 0});
        session_.seek(place.events);
    }
    if (focus && focus->isVisible() && focus->isEnabled())
        focus->setFocus();
    emit session_.statusMessage(news.arg(what));
}

void LecturePlayer::changeLogs(const raft::Scenario& board) {
    const int position = position_;
    storeShownRun();
    release();
    lecture_.replace(position, raft::withLogsOf(board, lecture_.at(position)), {tr("changing the logs")});
    show(position);
}

void LecturePlayer::setPresenting(bool isPresenting) {
    if (std::exchange(isPresenting_, isPresenting) == isPresenting || !shown())
        return;
    isInterrupted_ = !isPresenting && following().has_value();
    if (lessons_.guide() && isPresenting) {
        const std::size_t step = lessons_.guide()->at();
        show(position_);
        const auto isSame = [step](const raft::Screen& each) { return each.hasStep() && each.step == step; };
        return goTo(static_cast<std::size_t>(std::ranges::find_if(screens_.all, isSame) - screens_.all.begin()));
    }
    if (editor_ && !lessons_.guide())
        editor_->setLocked(isPresenting);
    if (shown()->hasProblem() && !screens_.all.empty())
        return findScreens();
    announced_ = {kLastScreen, false, false, 0, {}, false};
    followMoment();
}

void LecturePlayer::show(int position, const raft::LessonPosition& from) {
    storeShownRun();
    release();
    position_ = position;
    title_.reset();
    open(raft::Example(lecture_.at(position)), from);
}

void LecturePlayer::showTitle() {
    storeShownRun();
    release();
    position_ = 0;
    title_ = raft::titleOf(lecture_.lecture());
    open(*title_, {});
}

bool LecturePlayer::opensAsLesson(const raft::Example& example) const {
    // A step without a line was a caption, and was not written for a learner.
    const auto isForLearner = [this](const raft::LessonStep& each) {
        return each.action || each.goal || (lecture_.isCourse() && each.line != 0);
    };
    return !isPresenting_ && !example.slide && !example.hasProblem() &&
           std::ranges::any_of(example.part().steps, isForLearner);
}

void LecturePlayer::open(const raft::Example& example, const raft::LessonPosition& from) {
    player_.pause();
    const bool isLesson = opensAsLesson(example);
    if (isLesson) {
        const auto stops = [this, example] { return raft::stopsOf(raft::playedOf(shown() ? *shown() : example)); };
        lessons_.begin(
            {stops, 0, 0, {{QStringLiteral("lecture"), lecture_.origin()}, {QStringLiteral("example"), position_}}},
            from);
    } else if (const QStringList problems = document_.openMade(example.slide ? raft::spareRun() : example.run);
               !problems.isEmpty()) {
        emit session_.refused(problems.constFirst());
        return;
    } else if (!example.slide) {
        view_.setLayout(scene::layoutOf(example.part(), example.run.view));
    }
    if (example.slide) {
        session_.setKeepsMain(true);
    } else {
        editor_ = std::make_unique<ExampleEditor>(lecture_, position_, document_, session_);
        editor_->setLocked(isPresenting_ || isLesson);
        connect(editor_.get(), &ExampleEditor::edited, this, &LecturePlayer::findScreens);
    }
    document_.setExample(true);
    at_ = 0;
    isOnWay_ = false;
    slide_.reset();
    if (!isLesson) {
        findScreens();
        goTo(from.at);
    }
    emit changed();
}

void LecturePlayer::comeBack() {
    const raft::LessonPosition left = opensAsLesson(lecture_.at(position_)) ? leftStep_ : raft::LessonPosition{at_};
    if (title_)
        showTitle();
    else
        show(position_, left);
}

void LecturePlayer::findScreens() {
    if (lessons_.guide())
        return;
    screens_ = raft::screensOf(*shown(), session_.timeline(),
                               isPresenting_ ? raft::Misfits::leftOut : raft::Misfits::kept, screens_.played.get());
    at_ = std::min(at_, screens_.all.size() - 1);
    isOnWay_ = false;
    const raft::Screen& first = screens_.all.front();
    if (first.kind != raft::Screen::Kind::text)
        slide_.reset();
    else if (slide_ && slide_->slide().pictures == first.slide.pictures)
        slide_ = std::make_shared<const TextSlidePainter>(slide_->withWords(first.caption, first.slide.paragraphs));
    else
        slide_ = std::make_shared<const TextSlidePainter>(first.caption, first.slide, lecture_.lecture().folder,
                                                          isAtTitle());
    // A recording ends with its last action, and an answer can come later.
    if (const raft::EventIndex end = screens_.endOf(raft::kMainBranch);
        end > session_.timeline().history(raft::kMainBranch).known()) {
        const QScopedValueRollback<bool> moving(isMoving_, true);
        const raft::Moment now = session_.timeline().moment();
        session_.go({});
        session_.seek(end);
        session_.go(now);
    }
    announced_ = {kLastScreen, false, false, 0, {}, false};
    followMoment();
}

/// Titles and text slides are changed in the lecture itself.
void LecturePlayer::followTexts() {
    if (!shown() || !slide_ || screens_.all.empty())
        return;
    if (title_)
        title_ = raft::titleOf(lecture_.lecture());
    if (shown()->title != slide_->title() || (shown()->slide && *shown()->slide != slide_->slide()))
        findScreens();
}

bool LecturePlayer::isAt(const raft::Screen& screen) const {
    return session_.timeline().branch() == screen.moment.branch && session_.events() == screen.moment.events;
}

bool LecturePlayer::isComing() const {
    return isOnWay_ && session_.timeline().branch() == screens_.all[at_].moment.branch &&
           session_.events() < screens_.all[at_].moment.events;
}

bool LecturePlayer::isWhatIf() const {
    const raft::BranchId branch = session_.timeline().branch();
    return shown() && branch != raft::kMainBranch && !(editor_ && editor_->presents(branch));
}

const raft::Screen* LecturePlayer::screen() const {
    return !screens_.all.empty() && isAt(screens_.all[at_]) ? &screens_.all[at_] : nullptr;
}

/// For the marks on the timeline.
static std::vector<raft::Bookmark> stepsAsBookmarks(const raft::Screens& screens) {
    std::vector<raft::Bookmark> steps;
    for (const raft::Screen& each : screens.all) {
        const bool beginsStep = each.hasStep() && each.kind != raft::Screen::Kind::answer && each.question == 0;
        if (std::string caption = beginsStep ? raft::withoutMarkup(raft::partsOf(screens.stepOf(each)).before) : "";
            !caption.empty())
            steps.push_back({each.moment.branch, each.moment.events, std::move(caption)});
    }
    return steps;
}

void LecturePlayer::followMoment() {
    if (screens_.all.empty() || isMoving_)
        return;
    if (!isComing())
        isOnWay_ = false;
    // Whoever steps or drags through the run goes on from there.
    if (!isOnWay_ && !screen() && !isWhatIf()) {
        for (std::size_t i = 0; i < screens_.all.size(); ++i) {
            const raft::Moment& moment = screens_.all[i].moment;
            const bool isPassed = moment.events <= session_.events() && session_.timeline().tree().has(moment.branch) &&
                                  session_.timeline().tree().includes(moment.branch, moment.events);
            if (i == 0 || (isPassed && (!screen() || screen()->kind == raft::Screen::Kind::text)))
                at_ = i;
        }
    }
    const std::tuple now(at_, screen() != nullptr, isOnWay_, session_.timeline().branch(),
                         whatIf_ && whatIf_->isValid() ? whatIf_->text() : raft::Text(), hasOutcomeAhead());
    if (std::exchange(announced_, now) == now)
        return;
    scene::LessonView look = scene::screenView(screens_, screens_.all[at_], session_.cluster());
    look.isAsking = look.isAsking && screen() && isPresenting_;
    if (!screen())
        look.pointedAt.clear();
    look.isForClass = true;
    if (isWhatIf())
        look = {.showsValues = look.showsValues, .details = {.nextIndex = screens_.isAboutRepair}, .isForClass = true};
    view_.setLesson(look);
    view_.setCaptionsUntil(0);
    view_.setSteps(isPresenting_ ? std::vector<raft::Bookmark>() : stepsAsBookmarks(screens_));
    emit screenChanged();
}

/// Many examples have timers that wait to be triggered, but a class wants to see what would happen.
void LecturePlayer::startTimers() {
    if (!shown() || !isPresenting_)
        return;
    const raft::Timing& timing = session_.cluster().timing();
    if (timing.electionTimers == raft::TimerMode::manual || timing.heartbeats == raft::TimerMode::manual) {
        raft::action::SetTiming running;
        running.electionTimers = running.heartbeats = raft::TimerMode::automatic;
        session_.continueEdit([&running](raft::Timeline& run) { static_cast<void>(run.act(running)); });
    }
}

/// After each action the run waits, so that the class can guess what will happen.
void LecturePlayer::followAction() {
    const raft::EventIndex events = session_.events();
    // A server that was selected only to act on it must not become a highlight of the next caption.
    if (const std::size_t actions = session_.timeline().history().actions().size();
        std::exchange(actions_, actions) < actions && editor_ && !isPresenting_ && !lessons_.guide())
        view_.select({});
    if (!isPresenting_ || !isWhatIf() || lessons_.guide() || events == 0 ||
        !session_.timeline().history().actionAt(events - 1))
        return;
    player_.pause();
    whatIf_.emplace(session_, player_);
    followMoment();
}

scene::SlideText LecturePlayer::text() const {
    if (screen())
        return scene::screenText(screens_, *screen(), pictureWords());
    if (isOnWay_)
        return scene::textOnWayTo(screens_, screens_.all[at_], pictureWords());
    const raft::Text told = whatIf_ && whatIf_->isValid() ? whatIf_->text() : raft::Text();
    return told.empty() ? scene::SlideText() : scene::captionText(pictureWords().say(told));
}

std::shared_ptr<const TextSlidePainter> LecturePlayer::slide() const {
    return screen() && screen()->kind == raft::Screen::Kind::text ? slide_ : nullptr;
}

std::string LecturePlayer::notes() const {
    if (!shown())
        return {};
    const std::string own = screens_.all.empty() ? std::string() : screens_.all[at_].notes;
    if (own.empty() || shown()->notes.empty())
        return own + shown()->notes;
    return at_ == 0 ? shown()->notes + "\n" + own : own;
}

std::optional<std::pair<int, std::size_t>> LecturePlayer::following() const {
    if (title_ && !isWhatIf())
        return std::pair(position_, std::size_t{0});
    const std::size_t screen = isOnWay_ || isWhatIf() ? at_ : at_ + 1;
    if (screen < screens_.all.size())
        return std::pair(position_, screen);
    return position_ + 1 < lecture_.count() ? std::optional(std::pair(position_ + 1, std::size_t{0})) : std::nullopt;
}

void LecturePlayer::goTo(std::size_t screen) {
    player_.pause();
    isOnWay_ = false;
    at_ = std::min(screen, screens_.all.size() - 1);
    view_.select({});
    session_.go(screens_.all[at_].moment);
    followMoment();
}

void LecturePlayer::goToEndOf(raft::BranchId branch) {
    player_.pause();
    session_.go({branch, session_.timeline().history(branch).known(), 0});
}

void LecturePlayer::playTo(std::size_t screen) {
    const raft::Moment goal = screens_.all[screen].moment;
    const raft::Timeline& timeline = session_.timeline();
    const raft::EventIndex from = raft::startOfWay(timeline, timeline.moment(), goal);
    if (!isPresenting_ || view_.options().reducedMotion || from >= goal.events)
        return goTo(screen);
    at_ = screen;
    isOnWay_ = true;
    view_.select({});
    if (goal.branch != timeline.branch())
        session_.go({goal.branch, from, 0});
    followMoment();
    player_.playTo(goal.events, raft::kPresented.longest);
}

void LecturePlayer::showNeighbour(int step) {
    const int other = position_ + (title_ && step > 0 ? 0 : step);
    if (other < 0 && !title_ && isPresenting_)
        return showTitle();
    if (other >= 0 && other < lecture_.count())
        return show(other, {step > 0 ? 0 : kLastScreen});
    emit session_.refused(step > 0 ? tr("This is the end of the lecture.")
                                   : tr("This is the beginning of the lecture."));
}

void LecturePlayer::next() {
    if (const raft::Guide* guide = lessons_.guide()) {
        if (guide->isOver())
            return showNeighbour(1);
        return lessons_.enterKey() == raft::EnterKey::comesBack && isWhatIf() ? lessons_.comeBack() : lessons_.next();
    }
    if (screens_.all.empty())
        return comeBack();
    if (isPresenting_ && hasOutcomeAhead())
        return whatIf_->next(!view_.options().reducedMotion);
    const raft::Moment& left = screens_.all[at_].moment;
    const bool isPast = session_.timeline().branch() == left.branch && session_.events() >= left.events;
    if (!isPast)
        return goTo(at_);
    if (at_ + 1 < screens_.all.size())
        return playTo(at_ + 1);
    showNeighbour(1);
}

void LecturePlayer::back() {
    const raft::Guide* guide = lessons_.guide();
    // Going back within a solved task would ask whether to discard its solution.
    const bool staysInside = guide && !lessons_.isSolved() &&
                             (guide->at() > 0 || guide->questionNumber() > 1 || guide->isDone() || guide->isOver());
    if (staysInside)
        return lessons_.back();
    if (guide && guide->at() > 0)
        return show(position_, {guide->at() - 1});
    if (isPresenting_ && whatIf_ && whatIf_->isValid() && whatIf_->back())
        return;
    if (!screens_.all.empty() && (at_ > 0 || !screen()))
        return goTo(screen() || isOnWay_ ? at_ - 1 : at_);
    showNeighbour(-1);
}

} // namespace raftarium
