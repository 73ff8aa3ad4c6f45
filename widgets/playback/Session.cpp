// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/playback/Session.h"

#include "raftcore/explain/Explain.h"
#include "raftcore/history/Conditions.h"
#include "raftcore/history/Repair.h"
#include "raftcore/live/LiveRun.h"
#include "widgets/scene/words/Differences.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/EditWords.h"

#include <QElapsedTimer>

#include <utility>

// The interface's access to the run: every change goes through here and is announced here.

namespace raftarium {

/// How many new events a search computes on live servers, which need a second for a few thousand.
static constexpr std::size_t kLiveLookAhead = 1'000;

Session::Session(raft::ClusterConfiguration configuration, QObject* parent)
    : QObject(parent)
    , Controller(std::move(configuration))
    , queue_(timeline_, [this](const QString& news) { emit statusMessage(news); }) {}

QString Session::whyNot(const raft::Action& action) const {
    if (live_ && live_->traits().isRealTime && events() < timeline_.history().known())
        return tr("These servers keep their own time; go to the end of the run to act.");
    const auto possible = live_ ? live_->check(cluster(), action) : cluster().check(action);
    if (possible)
        return {};
    const QString why = errorText(possible.error(), cluster());
    return possible.error().problem.english() == "this option is off"
               ? tr("%1; switch it on under Timing and options").arg(why)
               : why;
}

QString Session::tryToAct(const raft::Action& action, const std::function<void()>& then) {
    if (QString why = whyNot(action); !why.isEmpty())
        return why;
    const auto attempt = [this, action, then] {
        const bool isTaken = take(action);
        if (isTaken && then)
            then();
        return isTaken;
    };
    // An action that waited before it can have made it impossible.
    queue_.run(attempt, [this, action] { emit refused(whyNot(action)); });
    return {};
}

bool Session::jump(const std::function<bool()>& seekSomewhere, const std::function<void()>& otherwise) {
    if (!live_ || !live_->traits().isRealTime)
        return queue_.run(seekSomewhere, otherwise);
    // What these servers will do cannot be hurried.
    const bool hasMoved = seekSomewhere();
    if (!hasMoved)
        otherwise();
    return hasMoved;
}

bool Session::take(const raft::Action& action) {
    const raft::BranchId before = timeline_.branch();
    const std::optional<raft::Action> taken = live_ ? live_->interpret(cluster(), action) : action;
    if (!taken)
        return false;
    std::ignore = append(*taken);
    if (timeline_.branch() != before && !isKept(raft::kMainBranch)) {
        const QString now = branchWords(timeline_, timeline_.branch());
        emit statusMessage(
            before == raft::kMainBranch
                ? tr("You are on “%1” now; Page Down goes back to the main branch.").arg(now)
                : tr("You are on “%2” now; the old future is kept in “%1”.").arg(branchWords(timeline_, before), now));
    }
    if (timeline_.branch() != before)
        emit forked(before);
    changeStructure();
    return true;
}

bool Session::act(const raft::Action& action) {
    const QString why = tryToAct(action);
    if (!why.isEmpty())
        emit refused(why);
    return why.isEmpty();
}

void Session::actAll(const std::vector<raft::Action>& actions) {
    for (const raft::Action& action : actions) {
        const std::uint64_t before = timeline_.undoStack().revision();
        if (!act(action))
            return;
        if (&action != &actions.front() && timeline_.undoStack().revision() != before)
            continued_.insert(before);
    }
}

raft::Expected<void> Session::addBranch(const std::function<raft::Expected<void>(raft::Timeline&)>& play) {
    const raft::Moment start = timeline_.moment();
    auto played = play(timeline_);
    if (!played && timeline_.branch() != start.branch)
        timeline_.editor().undo();
    timeline_.go({timeline_.branch(), start.events, start.time});
    changeStructure();
    return played;
}

const raft::Edit* Session::undoable() const {
    const raft::Edit* last = timeline_.undoStack().undoable();
    const auto place = last ? raft::placeOf(*last) : std::nullopt;
    // While the future is hidden, nothing in it can be undone.
    const bool isShown = !place || !hidesFuture_ ||
                         (place->events <= events() && timeline_.tree().includes(place->branch, place->events));
    return isShown ? last : nullptr;
}

bool Session::undo() {
    if (queue_.cancel())
        return true;
    const raft::Edit* last = undoable();
    if (!last)
        return false;
    QString what;
    do {
        what = editWords(*last, timeline_);
        timeline_.editor().undo();
        last = timeline_.undoStack().undoable();
    } while (last && continued_.contains(timeline_.undoStack().revision()));
    emit statusMessage(tr("Undone: %1.").arg(what));
    changeStructure();
    return true;
}

void Session::continueEdit(const std::function<void(raft::Timeline&)>& edit) {
    const std::uint64_t before = timeline_.undoStack().revision();
    edit(timeline_);
    if (timeline_.undoStack().revision() != before)
        continued_.insert(before);
}

bool Session::redo() {
    const raft::Edit* next = timeline_.undoStack().redoable();
    if (!next)
        return false;
    const QString what = editWords(*next, timeline_);
    while (timeline_.editor().redo() && continued_.contains(timeline_.undoStack().revision())) {
    }
    emit statusMessage(tr("Redone: %1.").arg(what));
    changeStructure();
    return true;
}

void Session::note(raft::edit::Elsewhere edit) {
    timeline_.editor().note(std::move(edit));
    changeStructure();
}

void Session::startAgain() {
    if (timeline_.history().actions().empty()) {
        timeline_.seek(0);
    } else {
        int number = 1;
        while (!timeline_.editor().startBranch(tr("rerun %1").arg(number).toStdString(),
                                               raft::Moment{timeline_.branch(), 0, 0}))
            ++number;
    }
    changeStructure();
}

void Session::replace(raft::ClusterConfiguration configuration) { replace(raft::Timeline(std::move(configuration))); }

void Session::replace(raft::Timeline timeline, std::shared_ptr<raft::LiveRun> live) {
    queue_.follow(live ? &live->replayTree() : nullptr);
    live_ = std::move(live);
    lookAhead_ = live_ ? kLiveLookAhead : kLookAhead;
    timeline_ = std::move(timeline);
    timeline_.conclude();
    continued_.clear();
    compared_.reset();
    emit runReplaced();
    changeStructure();
}

void Session::followLive() {
    if (isWaitingForServers())
        return;
    const raft::EventIndex known = timeline_.history().known();
    const bool wasAtEnd = events() == known;
    timeline_.extendTo(timeline_.branch(), raft::kNever - 1, scene::Playback::kChunk);
    if (wasAtEnd && timeline_.history().known() > known)
        seek(timeline_.history().known());
}

bool Session::seek(raft::EventIndex events) {
    if (compared_ && events == this->events() + 1)
        return seekEither(true);
    if (compared_ && events + 1 == this->events())
        return seekEither(false);
    const bool reached = timeline_.seek(events);
    timeline_.conclude();
    move();
    return reached;
}

/// Signals a new moment, after the compared branch has caught up with it.
void Session::move() {
    if (compared_)
        timeline_.extendTo(*compared_, cluster().now(), kLookAhead);
    emit momentChanged();
    if (!isPassing_)
        emit momentStays();
}

void Session::setPassing(bool passing) {
    if (std::exchange(isPassing_, passing) && !passing)
        emit momentStays();
}

/// Goes to the next moment, or the one before, at which something happens in either of two futures.
bool Session::seekEither(bool forward) {
    const raft::Time now = cluster().now();
    const raft::BranchId here = timeline_.branch();
    const raft::Time time =
        forward ? std::min(timeline_.nextTimeOf(here, now), timeline_.nextTimeOf(*compared_, now))
                : std::max(timeline_.history(here).previousTime(now), timeline_.history(*compared_).previousTime(now));
    if (time == raft::kNever || queue_.isDelayed() ||
        (!timeline_.extendTo(here, time, kLookAhead) && queue_.isDelayed()))
        return false;
    timeline_.seekTime(time, 0);
    move();
    return true;
}

const raft::Cluster& Session::clusterOf(raft::BranchId branch) const {
    if (branch == timeline_.branch())
        return cluster();
    if (!cursor_)
        cursor_.emplace(timeline_);
    cursor_->seekTime(branch, cluster().now());
    return cursor_->cluster();
}

void Session::compareWith(std::optional<raft::BranchId> branch) {
    compared_ = branch && timeline_.tree().has(*branch) ? branch : std::nullopt;
    if (compared_)
        timeline_.extendTo(*branch, cluster().now(), kLookAhead);
    changeStructure();
}

std::optional<raft::BranchId> Session::otherFuture() const {
    const std::vector<raft::BranchInfo> all = branches();
    const raft::BranchId here = timeline_.branch();
    if (here != raft::kMainBranch)
        return timeline_.tree().branchInfo(here).parent;
    const auto latest = std::find_if(all.rbegin(), all.rend(),
                                     [here](const auto& info) { return info.parent == here && info.id != here; });
    return latest == all.rend() ? std::nullopt : std::optional(latest->id);
}

bool Session::seekNextDifference() {
    if (!compared_)
        return false;
    const raft::Moment start = timeline_.moment();
    const auto differences = [this] { return scene::differencesOf(cluster(), clusterOf(*compared_), scene::Words()); };
    const auto before = differences();
    for (std::size_t step = 0; step < lookAhead_; ++step) {
        const raft::Time now = cluster().now();
        const raft::Time next =
            std::min(timeline_.nextTimeOf(timeline_.branch(), now), timeline_.nextTimeOf(*compared_, now));
        if (next == raft::kNever)
            break;
        timeline_.seekTime(next, scene::Playback::kChunk);
        timeline_.extendTo(*compared_, next, scene::Playback::kChunk);
        if (queue_.isDelayed())
            break;
        const auto found = differences();
        if (!found.empty() && found != before) {
            move();
            return true;
        }
    }
    timeline_.go(start);
    move();
    return false;
}

/// True until this many milliseconds have passed.
static scene::Playback::HasTime within(int milliseconds) {
    QElapsedTimer spent;
    spent.start();
    return [spent, milliseconds] { return spent.elapsed() < milliseconds; };
}

bool Session::seekTime(raft::Time time, int milliseconds) {
    const bool reached = playback_.seekTime(std::max<raft::Time>(time, 0), within(milliseconds));
    move();
    return reached;
}

scene::Progress Session::advance(double seconds, int milliseconds) {
    if (isWaitingForServers())
        return {};
    const scene::Progress progress = playback_.advance(seconds, within(milliseconds));
    if (progress.halt != scene::Halt::rest)
        move();
    return progress;
}

/// Events that can change the leader.
static constexpr raft::EventFilter kLeadership{raft::mark::kLeader | raft::mark::kStepDown | raft::mark::kStop |
                                               raft::mark::kStart};

/// The first or last event from `from` up to but excluding `to` that changes the leader. Visits the events in one
/// forward pass: looking at each separately would replay thousands of events for each.
std::optional<raft::EventIndex> Session::leaderChange(raft::TimelineCursor& cursor, raft::EventIndex from,
                                                      raft::EventIndex to, bool first) const {
    std::optional<raft::EventIndex> found;
    for (raft::EventIndex event = from; event < to && !(first && found); ++event) {
        const auto& record = timeline_.history().record(event);
        if (!raft::isAmong(record.marks, record.kind, kLeadership))
            continue;
        cursor.seek(timeline_.branch(), event);
        const raft::ServerId before = cursor.cluster().leader();
        cursor.seek(timeline_.branch(), event + 1);
        // A second leader of the same term, or a late one of an earlier term, counts too.
        if (cursor.cluster().leader() != before || (record.marks & raft::mark::kLeader) != 0)
            found = event;
    }
    return found;
}

void Session::conclude() {
    const std::size_t before = violations().size();
    timeline_.conclude();
    if (violations().size() != before)
        changeStructure();
}

void Session::followRules(raft::EventIndex event) {
    const raft::BranchId before = timeline_.branch();
    std::string name = tr("with the rule").toStdString();
    for (int number = 2; scene::branchNamed(timeline_, name); ++number)
        name = tr("with the rule %1").arg(number).toStdString();
    if (!raft::followRules(timeline_, event, name))
        return;
    emit statusMessage(tr("Here every rule is followed; the other future is kept in “%1”. V shows both.")
                           .arg(branchWords(timeline_, before)));
    changeStructure();
}

bool Session::seekOrigin(const raft::Variable& variable) {
    const auto event = raft::originOf(timeline_, variable);
    if (!event)
        emit statusMessage(tr("It has been this way from the beginning."));
    return event && seek(*event + 1);
}

bool Session::seekNextRule(raft::Rule rule) {
    const auto acts = [rule](const raft::Event& event) {
        const std::vector<raft::Rule> rules = raft::rulesOf(event);
        return std::find(rules.begin(), rules.end(), rule) != rules.end();
    };
    const auto next = timeline_.next(events(), raft::Timeline::Wanted(acts), lookAhead_);
    if (!next && !queue_.isDelayed())
        emit statusMessage(tr("This rule is not used within the next %L1 events.").arg(lookAhead_));
    return next && seek(*next + 1);
}

bool Session::seekNextLeader() {
    const raft::EventIndex last = events() + lookAhead_;
    raft::TimelineCursor cursor(timeline_);
    for (raft::EventIndex from = events(); from < last;) {
        const auto next = timeline_.next(from, kLeadership, static_cast<std::size_t>(last - from));
        if (!next)
            return false;
        // Search all known events in one pass; the next round computes further.
        const raft::EventIndex known = std::min(timeline_.history().known(), last);
        if (const auto change = leaderChange(cursor, *next, known, true))
            return seek(*change + 1);
        from = known;
    }
    return false;
}

bool Session::seekPreviousLeader() {
    raft::EventIndex to = events() == 0 ? 0 : events() - 1;
    raft::TimelineCursor cursor(timeline_);
    while (to > 0) {
        const raft::EventIndex from = to - std::min(to, raft::BranchHistory::kKeyframeEvery);
        if (const auto change = leaderChange(cursor, from, to, false))
            return seek(*change + 1);
        to = from;
    }
    return false;
}

raft::WaitState Session::waitFor(const raft::ConditionWait& waiting, int milliseconds) {
    const scene::Playback::HasTime hasTime = within(milliseconds);
    auto state = raft::WaitState::goesOn;
    while (state == raft::WaitState::goesOn && hasTime())
        state = waiting.keepRunning(timeline_, live_ ? 1 : scene::Playback::kChunk);
    move();
    return state;
}

void Session::go(const raft::Moment& moment) {
    const bool switches = moment.branch != timeline_.branch();
    timeline_.go(moment);
    if (switches)
        changeStructure();
    else
        move();
}

void Session::setHidesFuture(bool hides) {
    hidesFuture_ = hides;
    changeStructure();
}

std::vector<raft::BranchInfo> Session::branches() const { return timeline_.tree().branches({hidesFuture_}); }

void Session::switchTo(raft::BranchId branch) {
    if (!timeline_.tree().has(branch))
        return;
    timeline_.switchTo(branch);
    emit statusMessage(tr("You are on “%1” now.").arg(branchWords(timeline_, branch)));
    changeStructure();
}

QString Session::rename(raft::BranchId branch, const QString& name) {
    if (!timeline_.tree().has(branch))
        return {};
    const auto renamed = timeline_.editor().rename(branch, name.trimmed().toStdString());
    if (!renamed)
        return errorText(renamed.error(), cluster());
    changeStructure();
    return {};
}

void Session::nameServer(raft::ServerId server, const QString& name) {
    timeline_.editor().nameServer(server, name.trimmed().toStdString());
    changeStructure();
}

bool Session::remove(raft::BranchId branch) {
    if (!timeline_.tree().has(branch))
        return false;
    const QString name = branchWords(timeline_, branch);
    if (!timeline_.editor().remove(branch)) {
        emit statusMessage(tr("“%1” is the first branch; it cannot be removed.").arg(name));
        return false;
    }
    emit statusMessage(tr("“%1” is removed; Edit → Restore brings it back.").arg(name));
    changeStructure();
    return true;
}

bool Session::bringBack() {
    if (!timeline_.editor().bringBack())
        return false;
    emit statusMessage(tr("“%1” is restored.").arg(branchWords(timeline_, timeline_.branch())));
    changeStructure();
    return true;
}

bool Session::isExcursion() const {
    const raft::BranchId here = timeline_.branch();
    const std::vector<raft::Bookmark>& all = timeline_.tree().bookmarks();
    return here != raft::kMainBranch &&
           std::none_of(all.begin(), all.end(), [here](const auto& each) { return each.branch == here; });
}

bool Session::returnToMainBranch() {
    if (timeline_.branch() == raft::kMainBranch)
        return false;
    go(timeline_.lastMomentOnMain());
    emit statusMessage(tr("You are back where you left the main branch."));
    return true;
}

void Session::makeMain(raft::BranchId branch) {
    if (!timeline_.tree().has(branch) || branch == raft::kMainBranch)
        return;
    if (isKept(raft::kMainBranch)) {
        emit refused(tr("A lesson or a presentation keeps its main branch."));
        return;
    }
    timeline_.editor().makeMain(branch);
    emit statusMessage(
        tr("This is the main branch now; the previous one is kept in “%1”.").arg(branchWords(timeline_, branch)));
    changeStructure();
}

void Session::setBookmark(const QString& caption, const QString& notes) {
    timeline_.editor().setCaption(caption.toStdString(), notes.toStdString());
    changeStructure();
}

void Session::reach(const raft::Moment& moment) {
    if (moment.branch != timeline_.branch() || moment.events <= timeline_.history().known())
        return;
    const raft::Moment before = timeline_.moment();
    const bool isAtEnd = before.events == timeline_.history().known();
    timeline_.seek(moment.events);
    timeline_.conclude();
    if (!isAtEnd)
        timeline_.go(before);
    move();
}

void Session::setCaptionAt(const raft::Moment& moment, const QString& caption, raft::EventIndex lasts) {
    reach(moment);
    const raft::Bookmark* last = timeline_.tree().bookmarkAt(moment);
    const bool isNew = !last || last->events != moment.events;
    raft::Bookmark bookmark = isNew ? raft::Bookmark{moment.branch, moment.events, {}} : *last;
    bookmark.caption = caption.toStdString();
    if (isNew && lasts > 0)
        bookmark.until = raft::condition::Events{lasts};
    if (bookmark.caption.empty() && bookmark.notes.empty())
        timeline_.editor().removeBookmark(bookmark.branch, bookmark.events);
    else
        timeline_.editor().setBookmark(std::move(bookmark));
    changeStructure();
}

void Session::changeCaptions(const std::function<void(std::string& caption)>& change) {
    const raft::UndoBlocker blocker(timeline_);
    const std::vector<raft::Bookmark> before = timeline_.tree().bookmarks();
    for (raft::Bookmark bookmark : before) {
        change(bookmark.caption);
        timeline_.editor().setBookmark(std::move(bookmark));
    }
    changeStructure();
}

bool Session::removeBookmark() {
    const raft::Bookmark* shown = timeline_.tree().bookmarkAt(timeline_.moment());
    if (!shown || shown->events != events())
        return false;
    timeline_.editor().removeBookmark(shown->branch, shown->events);
    changeStructure();
    return true;
}

QString Session::caption() const {
    const raft::Bookmark* shown = captions_.shown(timeline_);
    return shown ? QString::fromStdString(shown->caption) : QString();
}

void Session::changeStructure() {
    captions_.clear();
    if (compared_) {
        // The other future is the branch that was just left, unless it is gone.
        if (*compared_ == timeline_.branch())
            compared_ = wasOn_;
        if (!timeline_.tree().has(*compared_) || *compared_ == timeline_.branch())
            compared_ = otherFuture();
    }
    wasOn_ = timeline_.branch();
    emit structureChanged();
    move();
}

} // namespace raftarium
