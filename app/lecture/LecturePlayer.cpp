// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/lecture/LecturePlayer.h"

#include <QJsonDocument>

namespace raftarium {

LecturePlayer::LecturePlayer(LectureDocument& lecture, Document& document, Session& session, Player& player,
                             LessonPlayer& lessons)
    : lecture_(lecture)
    , document_(document)
    , session_(session)
    , player_(player)
    , lessons_(lessons) {
    keepTimer_.setSingleShot(true);
    keepTimer_.setInterval(Document::kCopyDelay);
    connect(&keepTimer_, &QTimer::timeout, this, &LecturePlayer::storeShownRun);
    connect(&lecture, &LectureDocument::changesWanted, this, &LecturePlayer::storeShownRun);
    connect(&session, &Session::structureChanged, this, [this] {
        if (!keepTimer_.isActive())
            keepTimer_.start();
    });
    connect(&session, &Session::momentChanged, this, [this] {
        if (shown() && !isWhatIf())
            left_ = session_.timeline().moment();
    });
    connect(&document, &Document::closing, this, [this] {
        storeShownRun();
        release();
    });
    connect(&lecture, &LectureDocument::opened, this, [this] { followMove(position_, -1); });
    connect(&lecture, &LectureDocument::moved, this, &LecturePlayer::followMove);
    // Queued, because the next example replaces the lesson that sends this.
    connect(&lessons, &LessonPlayer::changed, this, &LecturePlayer::followLesson, Qt::QueuedConnection);
}

const raft::Example* LecturePlayer::shown() const {
    return document_.isExample() && position_ >= 0 ? &lecture_.at(position_) : nullptr;
}

void LecturePlayer::release() {
    if (!document_.isExample())
        return;
    document_.setExample(false);
    document_.markDiscarded();
    session_.setKeepsMain(lessons_.guide() != nullptr);
    emit changed();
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
}

void LecturePlayer::followLesson() {
    const raft::Guide* guide = lessons_.guide();
    if (!guide || position_ < 0 || !lessons_.source().key.contains(u"example"))
        return;
    // A lesson opens its run again to show a solution.
    document_.setExample(true);
    leftStep_ = lessons_.standing();
    // After a task, the end says what it has shown.
    if (guide->isOver() && !guide->step().goal && position_ + 1 < lecture_.count())
        show(position_ + 1);
}

/// With its layout, even if that is the usual one.
QJsonObject LecturePlayer::presentView() const {
    return QJsonDocument::fromJson(document_.view(R"({"layout": ""})")).object();
}

void LecturePlayer::storeShownRun() {
    if (!shown())
        return;
    storeActions();
    // Only what the user has changed of the view goes into the file.
    const QJsonObject now = presentView();
    QJsonObject view = QJsonDocument::fromJson(original_.run.view.c_str()).object();
    for (const QString& key : now.keys() + originalView_.keys()) {
        if (now.value(key) != originalView_.value(key))
            view.insert(key, now.value(key));
    }
    lecture_.setView(position_, now == originalView_
                                    ? original_.run.view
                                    : QJsonDocument(view).toJson(QJsonDocument::Compact).toStdString());
}

void LecturePlayer::storeActions() {
    const raft::Timeline& timeline = session_.timeline();
    if (std::exchange(kept_, timeline.undoStack().revision()) == timeline.undoStack().revision())
        return;
    raft::Example example = *shown();
    example.run = document_.recording();
    example.whatIfs.clear();
    for (const raft::BranchInfo& branch : timeline.tree().branches()) {
        if (!presented_.contains(branch.id))
            example.whatIfs.insert(branch.name);
    }
    if (kept_ == originalRevision_)
        std::tie(example.run, example.whatIfs) = std::tie(original_.run, original_.whatIfs);
    lecture_.replace(position_, std::move(example));
}

void LecturePlayer::show(int position, const raft::LessonPosition& from) {
    player_.pause();
    storeShownRun();
    release();
    position_ = position;
    const raft::Example example = lecture_.at(position);
    if (example.hasSteps()) {
        const auto stops = [this, example] { return raft::stopsOf(raft::playedOf(shown() ? *shown() : example)); };
        lessons_.begin(
            {stops, 0, 0, {{QStringLiteral("lecture"), lecture_.origin()}, {QStringLiteral("example"), position}}},
            from);
    } else if (const QStringList problems = document_.openMade(example.run); problems.isEmpty()) {
        session_.go({});
    } else {
        emit session_.refused(problems.constFirst());
        return;
    }
    presented_ = {raft::kMainBranch};
    for (const raft::Bookmark& bookmark : session_.timeline().tree().bookmarks()) {
        if (!example.whatIfs.contains(session_.timeline().tree().nameOf(bookmark.branch)))
            presented_.insert(bookmark.branch);
    }
    left_ = {};
    kept_ = originalRevision_ = session_.timeline().undoStack().revision();
    original_ = example;
    originalView_ = presentView();
    session_.setKeptBranches({presented_.begin(), presented_.end()});
    document_.setExample(true);
    emit changed();
}

void LecturePlayer::comeBack() {
    const raft::Moment left = left_;
    show(position_, leftStep_);
    if (shown() && !lessons_.guide() && presented_.contains(left.branch))
        session_.go({left.branch, std::min(left.events, session_.timeline().history(left.branch).known()), 0});
}

std::optional<raft::Moment> LecturePlayer::neighbour(int step) const {
    const raft::Timeline& timeline = session_.timeline();
    if (isWhatIf()) {
        const bool isThere =
            timeline.tree().has(left_.branch) && left_.events <= timeline.history(left_.branch).known();
        return isThere ? left_ : raft::Moment();
    }
    const std::pair now(timeline.branch(), session_.events());
    std::optional<raft::Moment> before;
    for (const raft::Moment& moment : raft::momentsOf(timeline, presented_)) {
        const std::pair place(moment.branch, moment.events);
        if (step > 0 && place > now)
            return moment;
        if (step < 0 && place < now)
            before = moment;
    }
    return before;
}

QString LecturePlayer::nextWords() const {
    if (const auto moment = neighbour(1)) {
        const raft::Bookmark* bookmark = session_.timeline().tree().bookmarkAt(*moment);
        return QString::fromStdString(bookmark ? bookmark->caption : shown()->title);
    }
    return position_ + 1 < lecture_.count() ? QString::fromStdString(lecture_.at(position_ + 1).title) : QString();
}

void LecturePlayer::showNeighbour(int step) {
    player_.pause();
    const int other = position_ + step;
    if (const auto moment = shown()->hasSteps() ? std::nullopt : neighbour(step))
        return session_.go(*moment);
    if (other < 0 || other >= lecture_.count()) {
        emit session_.refused(step > 0 ? tr("This is the end of the lecture.")
                                       : tr("This is the beginning of the lecture."));
        return;
    }
    show(other, {step > 0 ? 0 : std::numeric_limits<std::size_t>::max()});
    if (step < 0 && shown() && !shown()->hasSteps())
        session_.go(raft::momentsOf(session_.timeline(), presented_).back());
}

void LecturePlayer::next() {
    const raft::Guide* guide = lessons_.guide();
    if (!guide || guide->isOver())
        return showNeighbour(1);
    if (lessons_.enterKey() == raft::EnterKey::comesBack && isWhatIf())
        return lessons_.comeBack();
    lessons_.next();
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
    showNeighbour(-1);
}

} // namespace raftarium
