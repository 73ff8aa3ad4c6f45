// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/time/TimelineView.h"

#include "widgets/controls/Handlers.h"
#include "widgets/text/Catalogue.h"
#include "widgets/views/stage/AccessibleItems.h"

#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

// Positions on the strip are moments, and the session seeks to them.

namespace raftarium {

/// How many branches are visible at a time.
static constexpr std::size_t kMostBranches = 3;
/// Movements smaller than this, in device pixels, are not repainted.
static constexpr double kLeastMove = 0.5;
/// How long a scrub can compute before it shows what it has reached, in milliseconds.
static constexpr int kScrubPatience = 8;
/// How long the pointer must rest during a drag before the moment counts as reached, in milliseconds.
static constexpr int kRestTime = 120;

TimelineView::TimelineView(Session& session, Player& player, ViewState& view, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , player_(player)
    , view_(view)
    , reader_(session.timeline()) {
    setObjectName(QStringLiteral("timeline"));
    restTimer_.setSingleShot(true);
    connect(&restTimer_, &QTimer::timeout, this, [this] { session_.setPassing(false); });
    setAccessibleName(tr("Timeline"));
    setMouseTracking(true);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_OpaquePaintEvent);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    connect(&session, &Session::runReplaced, this, [this] {
        view_.setZoom({});
        view_.setCloseUp({});
    });
    connect(&session, &Session::structureChanged, this, [this] {
        updateGeometry();
        update();
    });
    connect(&session, &Session::momentChanged, this, [this] {
        if (hasMoved())
            update();
    });
    connect(&view, &ViewState::optionsChanged, this, qOverload<>(&QWidget::update));
    connect(&view, &ViewState::themeChanged, this, qOverload<>(&QWidget::update));
    connect(&view, &ViewState::stretchesChanged, this, qOverload<>(&QWidget::update));
    showTips(*this, [this](QPoint place) {
        const auto thing = picture_.hitTest(place.x(), place.y());
        return thing ? describe(*thing) : QString();
    });
    new AccessibleItems(
        *this, session, player, view, [this] { return findItems(); },
        [this](const scene::Id& id) {
            if (id.subject == scene::Subject::branch)
                session_.switchTo(reader_.branchAt(static_cast<std::size_t>(id.number)));
        });
}

QSize TimelineView::sizeHint() const {
    // Without captions there is little room, so only the present branch is shown.
    const std::size_t rows = captions_ ? std::min(session_.branches().size(), kMostBranches) : 1;
    return {900, static_cast<int>(std::ceil(scene::timelineHeight(rows, captions_, view_.options().textScale)))};
}

void TimelineView::setShowsCaptions(bool shows) {
    captions_ = shows;
    updateGeometry();
    update();
}

/// Whether the present moment has moved noticeably since the last paint. Between two events, nothing on the strip moves
/// further than the present moment itself, which on a long run takes many frames to cross a pixel.
bool TimelineView::hasMoved() const {
    const scene::TimelineGeometry& places = painted_.geometry;
    const double distance = places.timeToX(session_.cluster().now()) - places.timeToX(painted_.present);
    return session_.events() != painted_.events || session_.shown() != painted_.shown ||
           std::abs(distance) * devicePixelRatioF() >= kLeastMove;
}

scene::TimelineFrame TimelineView::frame() {
    scene::TimelineFrame frame =
        reader_.frame(session_.hidesFuture(), view_.captionsUntil().value_or(raft::kNoEvent), view_.steps());
    const scene::Stretch stretch = scrubbed_ ? *scrubbed_ : view_.zoom().value_or(scene::wholeRun(frame));
    frame.from = stretch.from;
    frame.to = stretch.to;
    frame.options = view_.options();
    frame.captions = captions_;
    frame.closeUp = view_.closeUp();
    frame.violations = scene::violationMarks(session_.timeline(), session_.shown(), pictureWords());
    return frame;
}

scene::TimelineGeometry TimelineView::geometry() { return scene::timelineGeometry(frame(), view_.canvasFor(*this)); }

QString TimelineView::describe(const scene::Id& id) {
    return QString::fromStdString(scene::describe(frame(), id, pictureWords()));
}

void TimelineView::showAll() { view_.setZoom({}); }

void TimelineView::paintEvent(QPaintEvent* /*event*/) {
    const scene::TimelineFrame shown = frame();
    const scene::TimelineGeometry places = scene::timelineGeometry(shown, view_.canvasFor(*this));
    picture_ = scene::timeline(shown, places, view_.canvasFor(*this));
    painted_ = {session_.events(), session_.shown(), shown.present, places};
    QPainter painter(this);
    painter_.paint(painter, picture_);
    if (hasFocus())
        paintFocus(painter, view_.theme(), QRectF(rect()).adjusted(2, 1, -2, -1), 6);
}

void TimelineView::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton)
        return;
    player_.pause();
    const auto row = geometry().yToRow(event->position().y());
    if (row && reader_.branchAt(*row) != session_.timeline().branch())
        session_.switchTo(reader_.branchAt(*row));
    if (goToBookmark(event->position()))
        return;
    const scene::TimelineFrame shown = frame();
    scrubbed_ = scene::Stretch{shown.from, shown.to};
    scrub(event->position().x());
}

/// Goes to the event of the bookmark at this place. Its time alone would not do, because several events can share it.
bool TimelineView::goToBookmark(QPointF place) {
    const auto hit = picture_.hitTest(place.x(), place.y());
    const std::optional<raft::Moment> bookmark = hit ? reader_.momentOf(*hit) : std::nullopt;
    if (!bookmark)
        return false;
    if (bookmark->branch != session_.timeline().branch())
        session_.switchTo(bookmark->branch);
    return session_.seek(bookmark->events);
}

void TimelineView::mouseMoveEvent(QMouseEvent* event) {
    if (scrubbed_)
        scrub(event->position().x());
}

void TimelineView::mouseReleaseEvent(QMouseEvent* /*event*/) {
    scrubbed_.reset();
    session_.setPassing(false);
    update();
}

void TimelineView::mouseDoubleClickEvent(QMouseEvent* /*event*/) { showAll(); }

/// Seeks within the known part of the branch; only playback computes new events.
void TimelineView::scrub(double x) {
    session_.setPassing(true);
    restTimer_.start(kRestTime);
    const raft::Time latest = std::max(session_.timeline().history().knownTime(), session_.cluster().now());
    session_.seekTime(std::min(geometry().xToTime(x), latest), kScrubPatience);
}

void TimelineView::wheelEvent(QWheelEvent* event) {
    const QPoint turn = event->angleDelta();
    if ((event->modifiers() & Qt::ShiftModifier) != 0 || std::abs(turn.x()) > std::abs(turn.y()))
        shift(-(turn.x() + turn.y()) / 2.0);
    else
        zoom(event->position().x(), std::pow(1.2, -turn.y() / 120.0));
    event->accept();
}

void TimelineView::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Up && event->key() != Qt::Key_Down) {
        QWidget::keyPressEvent(event);
        return;
    }
    player_.pause();
    session_.switchBy(event->key() == Qt::Key_Up ? -1 : 1);
}

void TimelineView::contextMenuEvent(QContextMenuEvent* event) {
    std::optional<std::size_t> row = geometry().yToRow(event->pos().y());
    if (event->reason() == QContextMenuEvent::Keyboard)
        row = frame().branch;
    if (row)
        emit branchMenuWanted(reader_.branchAt(*row), event->globalPos());
}

/// The items for screen readers: branches and marks.
std::vector<AccessibleItem> TimelineView::findItems() {
    std::vector<AccessibleItem> parts;
    const scene::TimelineFrame shown = frame();
    for (const scene::HitShape& hit : picture_.hits) {
        const auto* place = std::get_if<scene::Rect>(&hit.shape);
        const bool isBranch = hit.id.subject == scene::Subject::branch;
        const bool isMark = hit.id.subject == scene::Subject::bookmark || hit.id.subject == scene::Subject::trouble;
        if (!place || (!isBranch && !isMark))
            continue;
        const QString words = QString::fromStdString(scene::describe(shown, hit.id, pictureWords()));
        if (!words.isEmpty())
            parts.push_back(
                {hit.id, words, toQRect(*place).toAlignedRect(), isBranch && hit.id.number == shown.branch});
    }
    return parts;
}

void TimelineView::zoom(double x, double factor) {
    const scene::TimelineFrame shown = frame();
    const scene::TimelineGeometry seen = scene::timelineGeometry(shown, view_.canvasFor(*this));
    const scene::Spacing& spacing = seen.spacing;
    const raft::Time whole = spacing.placeOf(scene::wholeRun(shown).to);
    const scene::Stretch wanted =
        scene::zoomed(seen.places, spacing.placeOf(seen.xToTime(x)), factor, {spacing.closest(), whole});
    if (wanted == scene::Stretch{0, whole})
        showAll();
    else
        view_.setZoom(scene::Stretch{spacing.timeAt(wanted.from), spacing.timeAt(wanted.to)});
}

void TimelineView::shift(double pixels) {
    if (!view_.zoom())
        return;
    const scene::TimelineFrame shown = frame();
    const scene::TimelineGeometry seen = scene::timelineGeometry(shown, view_.canvasFor(*this));
    const raft::Time length = seen.places.to - seen.places.from;
    const auto by = static_cast<raft::Time>(pixels / std::max(1.0, seen.strip.width) * static_cast<double>(length));
    const raft::Time last = seen.spacing.placeOf(scene::wholeRun(shown).to) - length;
    const raft::Time from = std::clamp<raft::Time>(seen.places.from + by, 0, std::max<raft::Time>(0, last));
    view_.setZoom(scene::Stretch{seen.spacing.timeAt(from), seen.spacing.timeAt(from + length)});
}

} // namespace raftarium
