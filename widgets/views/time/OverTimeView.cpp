// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/time/OverTimeView.h"

#include "widgets/controls/Handlers.h"
#include "widgets/views/reasons/GlossaryTips.h"
#include "widgets/views/stage/AccessibleItems.h"

#include <QApplication>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

// The time span moves whenever the current moment would leave it.

namespace raftarium {

/// The lengths of the initial and the shortest time span, in microseconds.
static constexpr raft::Time kFirstStretch = 240'000;
static constexpr raft::Time kLeastStretch = 1'000;
/// The position of the present moment during playback, as a share of the stretch.
static constexpr double kPresentAt = 0.72;

OverTimeView::OverTimeView(Session& session, Player& player, ViewState& view, QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , player_(player)
    , view_(view)
    , stretch_{0, kFirstStretch} {
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_OpaquePaintEvent);
    connect(&session, &Session::runReplaced, this, [this] { setStretch({0, kFirstStretch}); });
    connect(&session, &Session::momentChanged, this, [this] {
        if (isVisible())
            follow();
    });
    connect(&session, &Session::structureChanged, this, qOverload<>(&QWidget::update));
    connect(&player, &Player::stateChanged, this, qOverload<>(&QWidget::update));
    connect(&view, &ViewState::selectionChanged, this, qOverload<>(&QWidget::update));
    connect(&view, &ViewState::optionsChanged, this, qOverload<>(&QWidget::update));
    connect(&view, &ViewState::themeChanged, this, qOverload<>(&QWidget::update));
    connect(&view, &ViewState::stretchesChanged, this, [this] {
        if (view_.closeUp() && *view_.closeUp() != stretch_) {
            stretch_ = *view_.closeUp();
            update();
        }
    });
    showTips(*this, [this](QPoint place) {
        const auto thing = picture_.hitTest(place.x(), place.y());
        return withMeaning(thing ? describe(*thing) : QString(), picture_, place);
    });
    new AccessibleItems(
        *this, session, player, view, [this] { return findItems(); }, [this](const scene::Id& id) { choose(id, 0); });
}

/// A little longer than the run, to keep its end away from the edge.
raft::Time OverTimeView::longest() const {
    return std::max(kFirstStretch, session_.shownTime() + session_.shownTime() / 20);
}

void OverTimeView::setStretch(scene::Stretch stretch) {
    const raft::Time all = longest();
    const raft::Time length = std::clamp(stretch.to - stretch.from, kLeastStretch, all);
    const raft::Time from = std::clamp<raft::Time>(stretch.from, 0, all - length);
    stretch_ = {from, from + length};
    if (isVisible())
        view_.setCloseUp(stretch_);
    update();
}

/// During playback, the present moment keeps its place; otherwise the stretch moves only when the moment would leave
/// it.
void OverTimeView::follow() {
    if (opened_ && player_.isPlaying() && lastActivity() == opened_)
        return update();
    opened_.reset();
    const raft::Time now = session_.cluster().now();
    const raft::Time length = stretch_.to - stretch_.from;
    const bool isOutside = now < stretch_.from || now > stretch_.to - length / 50;
    const auto before = static_cast<raft::Time>(kPresentAt * static_cast<double>(length));
    if (isOutside || (player_.isPlaying() && !isDragged_ && now > before))
        setStretch({now - before, now - before + length});
    update();
}

void OverTimeView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    const std::optional<scene::Stretch> activity = view_.closeUp() ? std::nullopt : lastActivity();
    stretch_ = view_.closeUp().value_or(stretch_);
    opened_.reset();
    follow();
    if (activity && activity->from < stretch_.from) {
        const raft::Time margin = std::max((activity->to - activity->from) / 6, kFirstStretch / 6);
        setStretch({activity->from - margin, activity->to + margin});
        opened_ = activity;
    }
    view_.setCloseUp(stretch_);
}

void OverTimeView::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    view_.setCloseUp({});
}

void OverTimeView::paintEvent(QPaintEvent* /*event*/) {
    Drawn drawn = draw(stretch_);
    picture_ = std::move(drawn.picture);
    axis_ = std::move(drawn.axis);
    QPainter painter(this);
    painter_.paint(painter, picture_);
    if (hasFocus())
        paintFocus(painter, view_.theme(), QRectF(rect()).adjusted(2, 1, -2, -1), 6);
    // Read the rest of the run between two frames.
    if (!drawn.isComplete)
        QMetaObject::invokeMethod(this, qOverload<>(&QWidget::update), Qt::QueuedConnection);
}

void OverTimeView::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton)
        return;
    pressed_ = event->position();
    held_ = stretch_;
    isDragged_ = false;
}

void OverTimeView::mouseMoveEvent(QMouseEvent* event) {
    if (!pressed_) {
        if (picture_.hitTest(event->position().x(), event->position().y()))
            setCursor(Qt::PointingHandCursor);
        else
            unsetCursor();
        return;
    }
    const double distance = event->position().x() - pressed_->x();
    if (!isDragged_ && std::abs(distance) < QApplication::startDragDistance())
        return;
    isDragged_ = true;
    const double width = std::max(1.0, axis_.right - axis_.left);
    const auto by = static_cast<raft::Time>(distance / width * static_cast<double>(held_.to - held_.from));
    setStretch({held_.from - by, held_.to - by});
}

void OverTimeView::mouseReleaseEvent(QMouseEvent* event) {
    if (pressed_ && !isDragged_)
        choose(picture_.hitTest(event->position().x(), event->position().y()), event->position().x());
    pressed_.reset();
    isDragged_ = false;
}

/// Selects a server, message or client; otherwise goes to the event, or to the time at `x`.
void OverTimeView::choose(const std::optional<scene::Id>& id, double x) {
    if (id && (id->subject == scene::Subject::server || id->subject == scene::Subject::message ||
               id->subject == scene::Subject::client)) {
        view_.select(id);
        return;
    }
    player_.pause();
    const auto& requests = session_.shownEnd().requests();
    if (id && id->subject == scene::Subject::event)
        session_.seek(id->number + 1);
    else if (id && id->subject == scene::Subject::operation && x < axis_.left && id->number <= requests.size())
        session_.seek(requests[static_cast<std::size_t>(id->number - 1)].event + 1);
    else if (x >= axis_.left)
        session_.seekTime(std::min(axis_.timeAt(x), session_.shownTime()), 8);
}

void OverTimeView::zoom(raft::Time fixed, double factor) {
    setStretch(scene::zoomed(stretch_, fixed, factor, {kLeastStretch, longest()}));
}

void OverTimeView::shift(double share) {
    const auto by = static_cast<raft::Time>(share * static_cast<double>(stretch_.to - stretch_.from));
    setStretch({stretch_.from + by, stretch_.to + by});
}

void OverTimeView::wheelEvent(QWheelEvent* event) {
    const QPoint turn = event->angleDelta();
    if ((event->modifiers() & Qt::ShiftModifier) != 0 || std::abs(turn.x()) > std::abs(turn.y()))
        shift(-(turn.x() + turn.y()) / 1200.0);
    else
        zoom(axis_.timeAt(event->position().x()), std::pow(1.25, -turn.y() / 120.0));
    event->accept();
}

void OverTimeView::keyPressEvent(QKeyEvent* event) {
    const raft::Time now = std::clamp(session_.cluster().now(), stretch_.from, stretch_.to);
    switch (event->key()) {
    case Qt::Key_Plus:
        return zoom(now, 0.8);
    case Qt::Key_Minus:
        return zoom(now, 1.25);
    case Qt::Key_PageUp:
        return shift(-0.5);
    case Qt::Key_PageDown:
        return shift(0.5);
    default:
        QWidget::keyPressEvent(event);
    }
}

std::vector<AccessibleItem> OverTimeView::findItems() {
    std::vector<AccessibleItem> parts;
    for (const scene::HitShape& hit : picture_.hits) {
        const QString words = describe(hit.id);
        const bool isKnown =
            std::any_of(parts.begin(), parts.end(), [&hit](const AccessibleItem& part) { return part.id == hit.id; });
        if (!words.isEmpty() && !isKnown)
            parts.push_back({hit.id, words, toQRect(scene::bounds(hit)).toAlignedRect(), view_.selected() == hit.id});
    }
    return parts;
}

} // namespace raftarium
