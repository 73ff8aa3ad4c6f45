// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/logs/LogsView.h"

#include "widgets/controls/Handlers.h"
#include "widgets/scene/frame/Choices.h"
#include "widgets/scene/words/Describe.h"
#include "widgets/text/Catalogue.h"
#include "widgets/views/stage/AccessibleItems.h"

#include <QContextMenuEvent>
#include <QPaintEvent>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <cmath>
#include <utility>

// Scroll bars in pixels; the picture contains only the part they show.

namespace raftarium {

/// The size hint allows for at most this many rows; the view scrolls through the rest.
static constexpr std::size_t kMostServers = 9;
/// With more servers than that, the size hint has room for this many rows.
static constexpr std::size_t kRowsOfMany = 6;

LogsView::LogsView(const Session& session, const Player& player, ViewState& view, const scene::FrameMaker& frames,
                   QWidget* parent)
    : QAbstractScrollArea(parent)
    , session_(session)
    , view_(view)
    , frames_(frames) {
    setObjectName(QStringLiteral("logs"));
    setAccessibleName(tr("Logs"));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setMouseTracking(true);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
    const auto onChange = [this] { refresh(); };
    connect(&session, &Session::runReplaced, this, [this] { following_ = true; });
    connect(&session, &Session::momentChanged, this, onChange);
    connect(&view, &ViewState::selectionChanged, this, onChange);
    connect(&view, &ViewState::optionsChanged, this, onChange);
    connect(&view, &ViewState::themeChanged, this, onChange);
    // In this view, these keys move along the entries, whatever they do elsewhere.
    claimKeys(*this, [](const QKeyEvent& key) { return key.key() == Qt::Key_Comma || key.key() == Qt::Key_Period; });
    showTips(*viewport(), [this](QPoint place) {
        const auto thing = thingAt(place);
        return thing ? describe(*thing) : QString();
    });
    new AccessibleItems(
        *this, session, player, view, [this] { return findItems(); },
        [this](const scene::Id& id) { view_.select(id); });
}

std::vector<AccessibleItem> LogsView::findItems() const {
    const scene::Frame shown = frame();
    std::optional<scene::StageFacts> facts;
    std::vector<AccessibleItem> parts;
    for (const scene::HitShape& hit : picture().hits) {
        parts.push_back({hit.id, QString::fromStdString(scene::describe(shown, facts, hit.id, pictureWords())),
                         placeOf(hit.id).translated(viewport()->pos()), view_.selected() == hit.id});
    }
    return parts;
}

QSize LogsView::sizeHint() const {
    // Tall enough for the rows of up to kMostServers servers, the header, and the scroll bar below.
    scene::Canvas area = view_.canvasFor(*viewport());
    // Ignore the view's current height: if it is too short, the picture leaves out the committed row.
    // In a low window, the panel below needs the room more than tall cells do.
    constexpr double kLowWindow = 860;
    const double scale = view_.options().textScale;
    area.size.height = window()->height() < kLowWindow * scale ? 200 * scale : std::max(area.size.height, 1000.0);
    const scene::LogGeometry geometry = scene::logGeometry(frame(), {}, area);
    const double rows =
        static_cast<double>(geometry.rows > kMostServers ? kRowsOfMany : geometry.rows) * geometry.rowStep;
    const int bar = horizontalScrollBar()->sizeHint().height();
    const double around = area.size.height - geometry.cells.height;
    return {900, static_cast<int>(std::ceil(around + rows)) + bar};
}

scene::Frame LogsView::frame() const {
    scene::Frame frame = frames_.frame();
    frame.selected = view_.selected();
    frame.options = view_.options();
    return frame;
}

scene::LogScroll LogsView::scroll() const {
    return {static_cast<double>(horizontalScrollBar()->value()), static_cast<double>(verticalScrollBar()->value())};
}

void LogsView::refresh() {
    if (!isVisible())
        return;
    setWindowTitle(QString::fromStdString(scene::progressNote(frame(), pictureWords())));
    chooseScrollBars();
    measure();
    draw();
}

/// Makes the picture for the current scroll position, and repaints what changed.
void LogsView::draw() {
    const scene::Frame shown = frame();
    const scene::Canvas area = view_.canvasFor(*viewport());
    viewport()->update(
        surface_.show(scene::logs(shown, scene::logGeometry(shown, scroll(), area), area), devicePixelRatioF()));
}

void LogsView::showEvent(QShowEvent* event) {
    QAbstractScrollArea::showEvent(event);
    refresh();
}

/// The layout depends on the room that the bars leave, so the logs may fit only while a bar is there. Qt would then
/// show and hide that bar without end. Here the choice depends on the view's whole size alone, and a needed bar stays.
void LogsView::chooseScrollBars() {
    const scene::Frame shown = frame();
    scene::Canvas area = view_.canvasFor(*this);
    bool hasBarBelow = false;
    bool hasBarBeside = false;
    for (;;) {
        const scene::LogScroll farthest = scene::logGeometry(shown, {}, area).farthest();
        if (farthest.x > 0 && !std::exchange(hasBarBelow, true))
            area.size.height -= horizontalScrollBar()->sizeHint().height();
        else if (farthest.y > 0 && !std::exchange(hasBarBeside, true))
            area.size.width -= verticalScrollBar()->sizeHint().width();
        else
            break;
    }
    // Setting a policy lays the view out again, even if it is the same.
    const auto policy = [](bool hasBar) { return hasBar ? Qt::ScrollBarAlwaysOn : Qt::ScrollBarAlwaysOff; };
    if (horizontalScrollBarPolicy() != policy(hasBarBelow))
        setHorizontalScrollBarPolicy(policy(hasBarBelow));
    if (verticalScrollBarPolicy() != policy(hasBarBeside))
        setVerticalScrollBarPolicy(policy(hasBarBeside));
}

void LogsView::measure() {
    const scene::LogGeometry geometry = scene::logGeometry(frame(), scroll(), view_.canvasFor(*viewport()));
    const scene::LogScroll farthest = geometry.farthest();
    scrollsItself_ = true;
    horizontalScrollBar()->setPageStep(std::max(1, static_cast<int>(geometry.cells.width)));
    horizontalScrollBar()->setSingleStep(std::max(1, static_cast<int>(geometry.columnStep)));
    horizontalScrollBar()->setRange(0, static_cast<int>(std::ceil(farthest.x)));
    verticalScrollBar()->setPageStep(std::max(1, static_cast<int>(geometry.cells.height)));
    verticalScrollBar()->setSingleStep(std::max(1, static_cast<int>(geometry.rowStep)));
    verticalScrollBar()->setRange(0, static_cast<int>(std::ceil(farthest.y)));
    if (following_)
        horizontalScrollBar()->setValue(horizontalScrollBar()->maximum());
    scrollsItself_ = false;
}

void LogsView::scrollContentsBy(int dx, int /*dy*/) {
    if (!scrollsItself_ && dx != 0)
        following_ = horizontalScrollBar()->value() == horizontalScrollBar()->maximum();
    if (!scrollsItself_)
        draw();
}

void LogsView::paintEvent(QPaintEvent* event) {
    QPainter painter(viewport());
    surface_.paint(painter, event->region());
}

void LogsView::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    refresh();
}

std::optional<scene::Id> LogsView::thingAt(QPointF place) const { return picture().hitTest(place.x(), place.y()); }

QRect LogsView::placeOf(const scene::Id& id) const {
    const scene::HitShape* hit = picture().hitShape(id);
    return hit ? toQRect(scene::bounds(*hit)).toAlignedRect() : QRect();
}

QString LogsView::describe(const scene::Id& id) const {
    return QString::fromStdString(scene::describe(frame(), id, pictureWords()));
}

void LogsView::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton)
        view_.select(thingAt(event->position()));
}

void LogsView::mouseDoubleClickEvent(QMouseEvent* event) {
    if (const auto thing = thingAt(event->position()))
        emit detailsWanted(*thing);
}

void LogsView::keyPressEvent(QKeyEvent* event) {
    switch (event->key()) {
    case Qt::Key_Up:
        chooseBeside(-1, 0);
        break;
    case Qt::Key_Down:
        chooseBeside(1, 0);
        break;
    case Qt::Key_Comma:
        chooseBeside(0, -1);
        break;
    case Qt::Key_Period:
        chooseBeside(0, 1);
        break;
    default:
        QAbstractScrollArea::keyPressEvent(event);
    }
}

void LogsView::chooseBeside(int servers, int indices) {
    if (const auto next =
            scene::entryBeside(session_.cluster(), view_.selected().value_or(scene::Id()), servers, indices))
        view_.select(next);
}

void LogsView::wheelEvent(QWheelEvent* event) {
    // Logs are wide but rarely tall: if all rows fit, a vertical wheel scrolls sideways.
    const bool sideways = verticalScrollBar()->maximum() == 0 && event->angleDelta().x() == 0;
    if (!sideways) {
        QAbstractScrollArea::wheelEvent(event);
        return;
    }
    // A trackpad sends small parts of a wheel's step.
    constexpr double kPerColumn = 40;
    QScrollBar& bar = *horizontalScrollBar();
    double pixels = 0;
    wheelRest_ = std::modf(wheelRest_ + event->angleDelta().y() / kPerColumn * bar.singleStep(), &pixels);
    bar.setValue(bar.value() - static_cast<int>(pixels));
    event->accept();
}

void LogsView::contextMenuEvent(QContextMenuEvent* event) {
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    const auto thing = byKey ? view_.selected() : thingAt(event->pos());
    if (!thing)
        return;
    view_.select(thing);
    emit menuWanted(*thing, byKey ? viewport()->mapToGlobal(placeOf(*thing).center()) : event->globalPos());
}

} // namespace raftarium
