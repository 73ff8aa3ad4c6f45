// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/stage/StageView.h"

#include "raftcore/simulation/Parting.h"
#include "raftcore/simulation/actions/NetworkActions.h"
#include "widgets/controls/Handlers.h"
#include "widgets/scene/frame/Choices.h"
#include "widgets/scene/stage/Division.h"
#include "widgets/scene/words/Describe.h"
#include "widgets/text/Catalogue.h"
#include "widgets/views/stage/AccessibleItems.h"
#include "widgets/views/stage/CardView.h"
#include "widgets/views/stage/HoverCard.h"

#include <QApplication>
#include <QPaintEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

// Paints the picture of the present moment; each input event becomes one call.

namespace raftarium {

static const scene::Id kBackground{};

StageView::StageView(Session& session, Player& player, ViewState& view, const scene::FrameMaker& frames,
                     QWidget* parent)
    : QWidget(parent)
    , session_(session)
    , player_(player)
    , view_(view)
    , frames_(frames)
    , tip_(new HoverCard(
          player, view, [this](const scene::Id& id) { return describe(id); },
          [this](const scene::Id& id) { return placeOf(id); }, this))
    , card_(new CardView(session, player, this)) {
    setObjectName(QStringLiteral("stage"));
    setAccessibleName(tr("Stage"));
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setAttribute(Qt::WA_OpaquePaintEvent);
    const auto onChange = [this] { refresh(); };
    connect(&session, &Session::momentChanged, this, onChange);
    connect(&player, &Player::stateChanged, this, onChange);
    connect(&view, &ViewState::selectionChanged, this, onChange);
    connect(&view, &ViewState::optionsChanged, this, onChange);
    connect(&view, &ViewState::themeChanged, this, onChange);
    connect(tip_, &HoverCard::thingChanged, this, onChange);
    connect(&session, &Session::runReplaced, this, [this] { columnsBack_ = 0; });
    connect(card_, &CardView::detailsWanted, this, &StageView::detailsWanted);
    connect(card_, &CardView::acted, this, [this] { view_.select({}); });
    connect(&view, &ViewState::selectionChanged, card_, [this] {
        if (view_.selected() != card_->thing())
            card_->hide();
    });
    // The servers move then.
    connect(&view, &ViewState::optionsChanged, card_, &QWidget::hide);
    // The full stop also makes a presentation black, so it moves only from an entry.
    claimKeys(*this, [this](const QKeyEvent& key) {
        return key.key() == Qt::Key_Period && hasRows() &&
               view_.selected().value_or(kBackground).subject == scene::Subject::entry;
    });
    new AccessibleItems(
        *this, session, player, view, [this] { return findItems(); },
        [this](const scene::Id& id) { view_.select(id); });
}

std::vector<AccessibleItem> StageView::findItems() {
    if (picture().hits.empty())
        refresh();
    const scene::Frame shown = frame();
    std::optional<scene::StageFacts> facts;
    std::vector<AccessibleItem> parts;
    std::vector<scene::Id> ids = scene::spokenIds(shown);
    using enum scene::Subject;
    for (const scene::Subject inRows : {answer, snapshot, folded, entry, nextIndex}) {
        const std::vector<scene::Id> more = hasRows() ? things(inRows) : std::vector<scene::Id>();
        ids.insert(ids.end(), more.begin(), more.end());
    }
    parts.reserve(ids.size());
    for (const scene::Id& id : ids) {
        parts.push_back({id, QString::fromStdString(scene::describe(shown, facts, id, pictureWords())), placeOf(id),
                         view_.selected() == id});
    }
    return parts;
}

scene::Frame StageView::frame() const {
    scene::Frame frame = frames_.frameOf(session_.branchFor(version_));
    frame.selected = view_.selected();
    frame.hovered = tip_->thing();
    frame.options = view_.options();
    frame.options.presentation = frame.options.presentation || frame.options.lesson.isForClass;
    // A lesson and a lecture decide themselves what the stage shows.
    frame.options.showsData =
        !frame.options.presentation && !frame.options.lesson.isOpen && !frame.options.lesson.reveals;
    frame.options.keptCorner = keptCorner_;
    frame.options.committedRow = frame.options.committedRow && showsCommitted_;
    frames_.addRoleChange(frame, session_.branchFor(version_));
    frame.partingLine = line_;
    frame.differing = differing_;
    frame.isStepping = !player_.isPlaying();
    frame.hidesFuture = session_.hidesFuture();
    frame.columnsBack = static_cast<raft::Index>(columnsBack_);
    // An introduction gives its own instructions on what to draw.
    if (partitionTool_ && line_.empty() && !frame.options.lesson.reveals)
        frame.hint = (hasRows() ? tr("Click the rows to cut off, or draw a line between them; Esc ends.")
                                : tr("Draw a line between the servers, or click those to cut off; Esc ends."))
                         .toStdString();
    return frame;
}

void StageView::setBranch(std::optional<raft::BranchId> branch) {
    version_ = branch ? std::optional(session_.timeline().version(*branch)) : std::nullopt;
    refresh();
}

void StageView::setKeptCorner(int height) {
    if (std::exchange(keptCorner_, height) != height)
        refresh();
}

void StageView::setShowsCommitted(bool shows) {
    if (std::exchange(showsCommitted_, shows) != shows)
        refresh();
}

/// `place` is where a link was clicked. False if there is no card.
bool StageView::openCard(const scene::Id& thing, QPoint place) {
    const scene::ViewOptions& options = view_.options();
    // There a click is an answer, or all that is asked for. A class is to see the servers.
    if (!hasCards_ || options.presentation || options.lesson.isAsking || options.lesson.reveals ||
        view_.selected() != thing)
        return false;
    QList<QRect> servers;
    for (const scene::Id& each : things(scene::Subject::server))
        servers += placeOf(each);
    // The stage's own box about a message stays in sight, too.
    for (const scene::Primitive& each : picture().layers.back().primitives) {
        const scene::Rect box = scene::bounds(each);
        if (each.id.subject == scene::Subject::opened && std::holds_alternative<scene::Box>(each.shape))
            servers += QRectF(viewport_.toView({box.left(), box.top()}), viewport_.toView({box.right(), box.bottom()}))
                           .toAlignedRect();
    }
    tip_->dismiss();
    return card_->open(thing, thing.subject == scene::Subject::link ? QRect(place, QSize(1, 1)) : placeOf(thing),
                       servers);
}

/// Tab leads from a selected thing into its card.
bool StageView::focusNextPrevChild(bool isNext) {
    const scene::Id thing = view_.selected().value_or(kBackground);
    if (!isNext || !hasFocus() || !(card_->isVisible() || openCard(thing, placeOf(thing).center())))
        return QWidget::focusNextPrevChild(isNext);
    card_->takeFocus();
    return true;
}

void StageView::setDiffering(const raft::ServerSet& servers) {
    if (std::exchange(differing_, servers) != servers)
        refresh();
}

/// Switches to this stage's branch, since the user's actions here are meant for that branch.
void StageView::goToBranch() {
    if (const raft::BranchId wanted = session_.branchFor(version_); wanted != session_.timeline().branch())
        session_.switchTo(wanted);
}

scene::Size StageView::pictureSize() const { return {static_cast<double>(width()), static_cast<double>(height())}; }

/// Makes the picture of the present moment, and repaints what changed.
void StageView::refresh() {
    if (!isVisible())
        return;
    const QRegion changed = surface_.show(scene::stage(frame(), view_.canvasFor(*this)), devicePixelRatioF());
    if (viewport_.isZoomed())
        update();
    else
        update(changed);
}

void StageView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    refresh();
}

void StageView::paintEvent(QPaintEvent* event) {
    QPainter painter(this);
    if (viewport_.isZoomed()) {
        painter.setTransform(viewport_.transform(), true);
        painter_.paint(painter, picture());
    } else {
        surface_.paint(painter, event->region());
    }
}

std::optional<scene::Id> StageView::thingAt(QPointF place) const {
    const scene::Point point = viewport_.toPicture(place);
    return picture().hitTest(point.x, point.y);
}

QRect StageView::placeOf(const scene::Id& id) const {
    const scene::HitShape* hit = picture().hitShape(id);
    if (!hit)
        return {};
    const scene::Rect bounds = scene::bounds(*hit);
    return QRectF(viewport_.toView({bounds.left(), bounds.top()}), viewport_.toView({bounds.right(), bounds.bottom()}))
        .toAlignedRect();
}

std::vector<scene::Id> StageView::things(scene::Subject subject) const {
    std::vector<scene::Id> found;
    for (const scene::HitShape& hit : picture().hits) {
        if (hit.id.subject == subject)
            found.push_back(hit.id);
    }
    // The answers about servers come before those about entries.
    std::sort(found.begin(), found.end(), [](const scene::Id& a, const scene::Id& b) {
        return std::pair(a.number > 0, a) < std::pair(b.number > 0, b);
    });
    return found;
}

QString StageView::describe(const scene::Id& id) const {
    return QString::fromStdString(scene::describe(frame(), id, pictureWords()));
}

void StageView::mousePressEvent(QMouseEvent* event) {
    // What is under the pointer stays there until the button is released.
    if (event->button() == Qt::LeftButton &&
        thingAt(event->position()).value_or(kBackground).subject == scene::Subject::message)
        player_.hold(this);
    tip_->dismiss();
    card_->hide();
    goToBranch();
    if (event->button() != Qt::LeftButton)
        return;
    pressPlace_ = event->position();
    if (partitionTool_ || event->modifiers().testFlag(Qt::ShiftModifier)) {
        setLine({viewport_.toPicture(pressPlace_)});
        return;
    }
    pressed_ = thingAt(pressPlace_).value_or(kBackground);
    placesBefore_ = view_.options().places;
}

void StageView::mouseMoveEvent(QMouseEvent* event) {
    if (!line_.empty()) {
        // Points closer together than this add nothing but work.
        constexpr double kStep = 5;
        const scene::Point place = viewport_.toPicture(event->position());
        if (scene::distance(place, line_.back()) < kStep)
            return;
        std::vector<scene::Point> longer = line_;
        longer.push_back(place);
        setLine(std::move(longer));
    } else if (pressed_) {
        drag(event->position());
    } else if (!view_.options().lesson.reveals && card_->isHidden()) {
        tip_->pointAt(thingAt(event->position()), event->position().toPoint());
    }
}

void StageView::drag(QPointF place) {
    const bool movesServer = pressed_->subject == scene::Subject::server && !hasRows() && !view_.options().hasRoles();
    const bool movable = movesServer || hasRows() || viewport_.isZoomed();
    const bool far = (place - pressPlace_).manhattanLength() >= QApplication::startDragDistance();
    if (!movable || (!dragging_ && !far))
        return;
    dragging_ = true;
    if (movesServer) {
        view_.place(pressed_->server, scene::asShare(viewport_.toPicture(place), pictureSize()));
    } else if (!viewport_.isZoomed()) {
        scrollRows((place - std::exchange(pressPlace_, place)).x() / scene::kSmallestHit);
    } else {
        viewport_.pan(place - pressPlace_, size());
        pressPlace_ = place;
        update();
    }
}

void StageView::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton)
        return;
    if (!line_.empty()) {
        finishLine();
    } else if (pressed_ && !dragging_) {
        const scene::Id thing = *pressed_;
        const bool isAnswer = view_.options().lesson.isAsking;
        view_.select(thing == kBackground ? std::nullopt : pressed_);
        if (!isAnswer)
            openCard(thing, event->position().toPoint());
    } else if (dragging_ && pressed_->subject == scene::Subject::server) {
        view_.noteMove(session_, placesBefore_);
    }
    pressed_.reset();
    dragging_ = false;
    player_.release(this);
}

void StageView::mouseDoubleClickEvent(QMouseEvent* event) {
    // An introduction uses different words than the details that a double click would show.
    if (event->button() != Qt::LeftButton || isPartitioning() || view_.options().lesson.reveals)
        return;
    const auto thing = thingAt(event->position());
    if (!thing)
        return;
    card_->hide();
    if (thing->subject == scene::Subject::link)
        toggleLink(*thing);
    else if (thing->subject == scene::Subject::answer)
        emit view_.proofWanted(*thing);
    else
        emit detailsWanted(*thing);
}

void StageView::wheelEvent(QWheelEvent* event) {
    if (!event->modifiers().testFlag(Qt::ControlModifier)) {
        constexpr double kPerColumn = 40;
        event->setAccepted(hasRows());
        if (hasRows())
            scrollRows((event->angleDelta().x() + event->angleDelta().y()) / kPerColumn);
        return;
    }
    tip_->dismiss();
    viewport_.zoomAt(event->position(), std::pow(1.2, event->angleDelta().y() / 120.0), size());
    update();
}

void StageView::scrollRows(double columns) {
    columnsBack_ = std::max(0.0, columnsBack_ + columns);
    const raft::Index reached = scene::stageLayout(frame(), view_.canvasFor(*this)).rows->logs.beyond;
    columnsBack_ = std::min(columnsBack_, static_cast<double>(reached) + 0.9);
    refresh();
}

/// After the last entry of a row comes its answer, if there is one.
void StageView::chooseEntry(int servers, int indexes) {
    const auto next = scene::entryBeside(session_.cluster(), view_.selected().value_or(kBackground), servers, indexes);
    if (!next || !hasRows())
        return;
    const scene::Id answer{scene::Subject::answer, next->server, 0, 0};
    view_.select(indexes > 0 && next == view_.selected() && picture().hitShape(answer) ? answer : *next);
}

/// Does what Enter and the right button do: mostly, that is to open a menu.
void StageView::activate(const scene::Id& thing, QPoint globalPlace) {
    card_->hide();
    if (thing.subject == scene::Subject::answer)
        emit view_.proofWanted(thing);
    else if (partitionTool_ && hasRows() && thing.subject == scene::Subject::server)
        session_.act(scene::movedAcross(session_.cluster(), thing.server));
    else
        emit menuWanted(thing, globalPlace);
}

void StageView::keyPressEvent(QKeyEvent* event) {
    const scene::Subject subject = view_.selected() ? view_.selected()->subject : scene::Subject::server;
    switch (event->key()) {
    case Qt::Key_Up:
    case Qt::Key_Down: {
        const int step = event->key() == Qt::Key_Up ? -1 : 1;
        if (subject == scene::Subject::entry && hasRows())
            chooseEntry(step, 0);
        else
            chooseNext(subject, step);
        break;
    }
    case Qt::Key_Comma:
    case Qt::Key_Period:
        chooseEntry(0, event->key() == Qt::Key_Comma ? -1 : 1);
        break;
    case Qt::Key_Return:
    case Qt::Key_Enter: {
        const scene::Id thing = view_.selected().value_or(kBackground);
        activate(thing, mapToGlobal(placeOf(thing).isEmpty() ? rect().center() : placeOf(thing).center()));
        break;
    }
    default:
        QWidget::keyPressEvent(event);
    }
}

void StageView::contextMenuEvent(QContextMenuEvent* event) {
    tip_->dismiss();
    goToBranch();
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    const scene::Id thing = (byKey ? view_.selected() : thingAt(event->pos())).value_or(kBackground);
    if (thing != kBackground)
        view_.select(thing);
    const QRect place = placeOf(thing);
    activate(thing, byKey ? mapToGlobal(place.isEmpty() ? rect().center() : place.center()) : event->globalPos());
}

void StageView::leaveEvent(QEvent* /*event*/) { tip_->pointAt({}, {}); }

void StageView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    viewport_.pan({}, event->size());
    card_->hide();
    refresh();
}

void StageView::chooseNext(scene::Subject subject, int step) {
    const std::vector<scene::Id> all = things(subject);
    if (all.empty())
        return;
    const auto now = view_.selected() ? std::find(all.begin(), all.end(), *view_.selected()) : all.end();
    if (now == all.end()) {
        view_.select(step > 0 ? all.front() : all.back());
        return;
    }
    const auto count = static_cast<std::ptrdiff_t>(all.size());
    view_.select(all[static_cast<std::size_t>((now - all.begin() + step + count) % count)]);
}

void StageView::toggleLink(const scene::Id& link) {
    session_.act(scene::toggledLink(session_.cluster().network(), link.server, link.peer));
}

void StageView::startPartition() {
    card_->hide();
    tip_->dismiss();
    setTool(!partitionTool_ || !hasRows());
    setFocus();
}

void StageView::cancel() {
    card_->hide();
    tip_->dismiss();
    if (isPartitioning()) {
        setLine({});
        setTool(false);
    } else if (pressed_) {
        pressed_.reset();
        dragging_ = false;
        player_.release(this);
    } else if (viewport_.isZoomed()) {
        viewport_.reset();
        update();
    } else {
        view_.select({});
    }
}

void StageView::setTool(bool active) {
    partitionTool_ = active;
    // Without the tool, use the window's cursor, which a presentation hides.
    if (active)
        setCursor(Qt::CrossCursor);
    else
        unsetCursor();
    refresh();
    emit partitioningChanged(isPartitioning());
}

void StageView::setLine(std::vector<scene::Point> line) {
    line_ = std::move(line);
    // Hold playback, so that messages do not move while the line is drawn.
    if (line_.empty())
        player_.release(this);
    else
        player_.hold(this);
    refresh();
}

void StageView::finishLine() {
    const std::vector<scene::Point> line = line_;
    const scene::StageLayout layout = scene::stageLayout(frame(), view_.canvasFor(*this));
    const auto sides = scene::partedBy(layout, line, pictureSize());
    setLine({});
    if (const raft::ServerId clicked = scene::clickedServer(layout, line); clicked != 0) {
        session_.act(scene::movedAcross(session_.cluster(), clicked));
        return;
    }
    if (line.size() < 2) {
        // Clicking the line that a lesson asks for counts as drawing it.
        if (thingAt(pressPlace_) == scene::wantedLineId())
            view_.select(scene::wantedLineId());
        return;
    }
    if (sides[0].empty() || sides[1].empty()) {
        // Keep the tool active for another try.
        emit statusMessage(tr("That line separates nothing: all servers are on the same side of it."));
        return;
    }
    setTool(false);
    view_.addPartingLine(scene::asShares(line, pictureSize()));
    session_.act(raft::refinedPartition(session_.cluster(), raft::action::Partition{{sides[0], sides[1]}}));
}

} // namespace raftarium
