// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/charts/ChartsView.h"

#include "raftcore/files/reports/MeasuresText.h"
#include "raftcore/system/Files.h"
#include "widgets/controls/SaveDialog.h"
#include "widgets/controls/Setup.h"
#include "widgets/controls/ThrottledUpdate.h"
#include "widgets/paint/PictureFont.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/text/ActionWords.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/FileNames.h"
#include "widgets/text/JoinedText.h"
#include "widgets/text/TimeWords.h"

#include <QContextMenuEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

// The charts are drawn into a pixmap when their numbers change; a frame copies it.

namespace raftarium {

/// How many events to measure at a time: about ten milliseconds' worth.
static constexpr std::size_t kAtOnce = 20'000;
/// The shortest time span shown for the whole run, and the shortest to zoom in to, in microseconds.
static constexpr raft::Time kShortest = 300'000;
static constexpr raft::Time kClosest = 2'000;
static constexpr double kLeft = 14;
static constexpr double kRight = 16;
static constexpr double kNameRoom = 62;
static constexpr double kLongestName = 130;
static constexpr double kTitle = 34;
/// The height of the line that stands for an empty chart.
static constexpr double kAdvice = 20;
static constexpr double kTitleLetters = 16;
/// The height of the time labels above and below the charts.
static constexpr double kTimes = 22;

/// A value for each column, up to the last one that was measured; columns in between repeat the value before them.
static std::vector<double> heldValues(const std::vector<raft::Spread>& columns) {
    std::vector<double> values;
    double last = 0;
    std::size_t end = 0;
    for (std::size_t i = 0; i < columns.size(); ++i) {
        if (columns[i].count > 0) {
            // A drop, as after a crash, must be visible however short it is.
            values.push_back(static_cast<double>(columns[i].least < columns[i].last && last > 0 ? columns[i].least
                                                                                                : columns[i].last));
            last = static_cast<double>(columns[i].last);
            end = i + 1;
        } else {
            values.push_back(last);
        }
    }
    values.resize(std::max<std::size_t>(1, end));
    return values;
}

template <std::vector<raft::Spread> raft::ServerMeasures::*Values>
static std::vector<RowsPlot::Row> rowsOfServers(const raft::Measures& measures, const raft::Cluster& cluster) {
    std::vector<RowsPlot::Row> rows;
    std::size_t end = 1;
    for (const raft::ServerMeasures& server : measures.servers()) {
        const auto isEmpty = [](const raft::Spread& column) { return column.count == 0; };
        // The log of an external server may not contain this value.
        if (std::all_of((server.*Values).begin(), (server.*Values).end(), isEmpty))
            continue;
        rows.push_back({nameOf(cluster, server.server), heldValues(server.*Values), heldValues(server.term)});
        end = std::max(end, rows.back().values.size());
    }
    for (RowsPlot::Row& row : rows)
        row.values.resize(end, row.values.back());
    return rows;
}

static std::vector<RowsPlot::Row> messageRows(const raft::Measures& measures, const raft::Cluster& /*cluster*/) {
    std::vector<RowsPlot::Row> rows;
    const double perSecond = 1e6 / static_cast<double>(measures.width());
    for (std::size_t kind = 0; kind < raft::kMessageKinds; ++kind) {
        const auto& counts = measures.messages(static_cast<raft::MessageKind>(kind));
        if (std::all_of(counts.begin(), counts.end(), [](std::uint32_t count) { return count == 0; }))
            continue;
        std::vector<double> values(counts.size());
        std::transform(counts.begin(), counts.end(), values.begin(),
                       [perSecond](std::uint32_t count) { return count * perSecond; });
        while (values.size() > 1 && values.back() == 0)
            values.pop_back();
        rows.push_back({messageKindWords(static_cast<raft::MessageKind>(kind)), std::move(values)});
    }
    return rows;
}

ChartsPage::ChartsPage(Session& session, Player& player, ViewState& view)
    : session_(session)
    , player_(player)
    , view_(view)
    , renewal_(new ThrottledUpdate(*this, [this] { renew(); })) {
    setObjectName(QStringLiteral("charts"));
    setAccessibleName(tr("Charts"));
    setCursor(Qt::PointingHandCursor);
    setMouseTracking(true);
    const QString play = tr("Press Play, and the first election begins.");
    const QString send = tr("Send a command to see this.");
    plots_.push_back(std::make_unique<RowsPlot>(
        PlotTexts{tr("How much has each server committed?"), tr("entries, from 0 to %1; a crash forgets it"), send},
        rowsOfServers<&raft::ServerMeasures::commitIndex>));
    plots_.push_back(
        std::make_unique<TermPlot>(PlotTexts{tr("When did a new term begin?"), tr("the highest term"), play}));
    plots_.push_back(std::make_unique<DurationPlot>(
        PlotTexts{tr("How long did each election take?"), tr("from the first candidate to the leader"),
                  tr("Stop the leader, and let the others elect a new one.")},
        DurationPlot::Kind::elections));
    plots_.push_back(std::make_unique<DurationPlot>(
        PlotTexts{tr("How long did each commit take?"), tr("from the leader's log to the majority"), send},
        DurationPlot::Kind::commits));
    plots_.push_back(
        std::make_unique<RowsPlot>(PlotTexts{tr("How long is each log?"), tr("entries, from 0 to %1"), send},
                                   rowsOfServers<&raft::ServerMeasures::logLength>));
    plots_.push_back(std::make_unique<RowsPlot>(
        PlotTexts{tr("Which messages are sent, and when?"), tr("per second, from 0 to %1"), play}, messageRows));
    for (const auto& plot : plots_)
        scene_.addItem(&plot->chart());
    setFocusPolicy(Qt::StrongFocus);
    new AccessibleItems(
        *this, session, player, view, [this] { return findItems(); }, [](const scene::Id& /*id*/) {});
    connect(&view, &ViewState::stretchesChanged, this, [this, zoom = view.zoom()]() mutable {
        if (std::exchange(zoom, view_.zoom()) != view_.zoom())
            measureAgain();
    });
    connect(&session, &Session::momentChanged, this, [this] {
        update();
        renewal_->ask();
    });
    connect(&view, &ViewState::themeChanged, renewal_, &ThrottledUpdate::ask);
    connect(&view, &ViewState::optionsChanged, renewal_, &ThrottledUpdate::ask);
}

scene::Stretch ChartsPage::whole() const {
    return {0, std::max(kShortest, session_.shownTime() + session_.shownTime() / 50)};
}

scene::Stretch ChartsPage::stretch() const { return view_.zoom().value_or(whole()); }

scene::TimeAxis ChartsPage::axis() const { return {left_, width() - kRight, stretch()}; }

void ChartsPage::measureAgain() {
    measures_.reset();
    renewal_->ask();
}

/// Continues measuring, up to the last moment that may be shown; false if there is more to do.
bool ChartsPage::measure() {
    const scene::Stretch shown = stretch();
    // Once the future is hidden, its measurements must be discarded.
    const bool isTooMuch = session_.hidesFuture() && measuredTo_ > session_.cluster().now();
    if (!measures_ || isTooMuch || measures_->version() != session_.timeline().version())
        measures_ = std::make_unique<raft::Measures>(session_.timeline(), shown.from, shown.to);
    measuredTo_ = std::min(shown.to, session_.shownTime());
    return measures_->read(measuredTo_, kAtOnce);
}

void ChartsPage::showMeasures() {
    for (const auto& plot : plots_)
        plot->show(*measures_, session_.timeline().history().end(), stretch(), view_.theme());
    arrange();
}

void ChartsPage::renew() {
    const bool isDone = measure();
    showMeasures();
    drawCharts();
    if (!isDone)
        QMetaObject::invokeMethod(renewal_, &ThrottledUpdate::ask, Qt::QueuedConnection);
}

void ChartsPage::arrange() {
    const double unit = view_.options().textScale;
    left_ = kNameRoom * unit;
    const QFontMetricsF metrics(font(scene::Weight::bold));
    for (const auto& plot : plots_) {
        for (const PlotLabel& label : plot->labels()) {
            const double wanted = metrics.horizontalAdvance(label.text) + 26;
            // A long name goes inside its row instead.
            left_ = std::max(left_, wanted < kLongestName * unit ? wanted : 0);
        }
    }
    places_.clear();
    double y = kTimes * unit;
    for (const auto& plot : plots_) {
        y += kTitle * unit;
        const double height = (plot->summary().isEmpty() ? kAdvice : plot->height()) * unit;
        places_.emplace_back(y, height);
        const QRectF place(left_, y, std::max(1.0, width() - left_ - kRight), height);
        plot->chart().setGeometry(place);
        plot->chart().setPlotArea(QRectF(QPointF(), place.size()));
        y += height + 6 * unit;
    }
    const int height = static_cast<int>(std::ceil(y + kTimes * unit));
    if (minimumHeight() != height)
        setMinimumHeight(height);
}

QFont ChartsPage::font(scene::Weight weight) const {
    return widgetFont({scene::kSmallestText * view_.options().textScale, weight});
}

void ChartsPage::drawCharts() {
    // Other panels can take all of its room for a moment.
    if (size().isEmpty())
        return;
    const double ratio = devicePixelRatioF();
    drawn_ = QPixmap(size() * ratio);
    drawn_.setDevicePixelRatio(ratio);
    drawn_.fill(toQColor(view_.theme().panel));
    QPainter painter(&drawn_);
    draw(painter);
    update();
}

void ChartsPage::draw(QPainter& painter) {
    painter.setRenderHint(QPainter::Antialiasing);
    std::vector<std::pair<QPointF, QString>> inside;
    for (std::size_t i = 0; i < plots_.size(); ++i) {
        drawTitle(painter, *plots_[i], places_[i].first - 8 * view_.options().textScale);
        drawLabels(painter, i, inside);
        if (plots_[i]->summary().isEmpty())
            inside.emplace_back(QPointF(kLeft, places_[i].first + 0.7 * places_[i].second), plots_[i]->advice());
    }
    scene_.render(&painter, QRectF(QPointF(), QSizeF(size())), QRectF(QPointF(), QSizeF(size())));
    painter.setFont(font(scene::Weight::regular));
    painter.setPen(toQColor(view_.theme().ink));
    for (const auto& [place, text] : inside)
        write(painter, place, text);
    drawTimes(painter, 0);
    drawTimes(painter, height() - (kTimes + 2) * view_.options().textScale);
}

/// Writes a line in the painter's font, as text or as outlines.
void ChartsPage::write(QPainter& painter, const QPointF& place, const QString& text) const {
    if (form_ == TextForm::letters) {
        painter.drawText(place, text);
        return;
    }
    QPainterPath outline;
    outline.addText(place, painter.font(), text);
    painter.fillPath(outline, painter.pen().color());
}

void ChartsPage::paintAll(QPainter& painter, const QSize& size, TextForm text) {
    form_ = text;
    while (!measure()) {
    }
    showMeasures();
    // Keeps the proportions of `size` at the height that the charts need.
    resize(minimumHeight() * size.width() / size.height(), minimumHeight());
    arrange();
    painter.save();
    const double scale = static_cast<double>(size.height()) / height();
    painter.scale(scale, scale);
    painter.fillRect(rect(), toQColor(view_.theme().panel));
    draw(painter);
    painter.restore();
}

void ChartsPage::drawTitle(QPainter& painter, const Plot& plot, double baseline) const {
    painter.setFont(widgetFont({kTitleLetters * view_.options().textScale, scene::Weight::bold}));
    painter.setPen(toQColor(view_.theme().ink));
    write(painter, QPointF(kLeft, baseline), plot.title());
    const double titleEnd = kLeft + QFontMetricsF(painter.font()).horizontalAdvance(plot.title());
    painter.setFont(font(scene::Weight::regular));
    painter.setPen(toQColor(view_.theme().soft));
    const double room = width() - titleEnd - 2 * kRight;
    if (!plot.summary().isEmpty())
        write(painter, QPointF(titleEnd + kRight, baseline),
              QFontMetricsF(painter.font()).elidedText(plot.unit(), Qt::ElideRight, room));
}

/// Writes the labels beside a chart. Adds names that are too long for that to `inside`, to be written in the chart
/// later.
void ChartsPage::drawLabels(QPainter& painter, std::size_t chart,
                            std::vector<std::pair<QPointF, QString>>& inside) const {
    const scene::Theme& theme = view_.theme();
    const auto [top, height] = places_[chart];
    for (const PlotLabel& label : plots_[chart]->labels()) {
        const double y = top + label.at * height;
        painter.setFont(font(label.isName ? scene::Weight::bold : scene::Weight::regular));
        painter.setPen(toQColor(theme.track));
        if (!label.isName)
            painter.drawLine(QPointF(left_, y), QPointF(width() - kRight, y));
        painter.setPen(toQColor(label.isName ? theme.ink : theme.soft));
        const QFontMetricsF metrics(painter.font());
        const double wide = metrics.horizontalAdvance(label.text);
        if (label.isName && wide > left_ - 20)
            inside.push_back({QPointF(left_ + 6, y), label.text});
        else
            write(painter, QPointF(label.isName ? kLeft : left_ - 8 - wide, y + metrics.capHeight() / 2), label.text);
    }
}

/// Draws the time labels in a row that begins at `top`.
void ChartsPage::drawTimes(QPainter& painter, double top) const {
    const double unit = view_.options().textScale;
    scene::Sketch sketch(view_.theme(), pictureMeasure());
    scene::drawTimeAxis(sketch, pictureWords(), axis(), 20 * unit, 20 * unit,
                        {scene::kSmallestText * unit, scene::Weight::regular});
    const scene::Layer layer = std::move(sketch).layer(scene::LayerKind::words, true);
    PicturePainter times(form_);
    painter.save();
    painter.translate(0, top);
    times.paintPrimitives(painter, layer.primitives);
    painter.restore();
}

std::vector<AccessibleItem> ChartsPage::findItems() const {
    std::vector<AccessibleItem> items;
    for (std::size_t i = 0; i < std::min(plots_.size(), places_.size()); ++i) {
        const QRectF place(0, places_[i].first - kTitle, width(), places_[i].second + kTitle);
        const QString words = plots_[i]->summary().isEmpty()
                                  ? sentences({plots_[i]->title(), plots_[i]->advice()})
                                  : tr("%1 In numbers: %2").arg(plots_[i]->title(), plots_[i]->summary());
        items.push_back({{scene::Subject::hint, 0, 0, i + 1}, words, place.toAlignedRect(), false});
    }
    return items;
}

void ChartsPage::paintEvent(QPaintEvent* event) {
    QPainter painter(this);
    painter.setClipRegion(event->region());
    painter.drawPixmap(0, 0, drawn_);
    painter.setRenderHint(QPainter::Antialiasing);
    const QColor ink = toQColor(view_.theme().ink);
    const double x = timeToX(session_.cluster().now());
    painter.setPen(QPen(ink, 2));
    // The line of the present moment leaves the texts between the charts alone.
    for (std::size_t i = 0; i < places_.size() && x >= left_ - 1 && x <= width() - kRight + 1; ++i) {
        if (!plots_[i]->summary().isEmpty())
            painter.drawLine(QPointF(x, places_[i].first), QPointF(x, places_[i].first + places_[i].second));
    }
    const QString value = pointer_ ? valueAt(*pointer_) : QString();
    if (value.isEmpty())
        return;
    painter.setFont(font(scene::Weight::bold));
    QRectF box = QFontMetricsF(painter.font()).boundingRect(value).adjusted(-8, -4, 8, 4);
    box.moveBottomLeft({std::min(pointer_->x() + 6, width() - box.width() - 2), pointer_->y() - 4});
    painter.setPen(QPen(ink, 1));
    painter.setBrush(toQColor(view_.theme().stage));
    painter.drawRoundedRect(box, 5, 5);
    painter.drawText(box, Qt::AlignCenter, value);
}

QString ChartsPage::valueAt(QPointF place) const {
    constexpr double kReach = 10;
    const raft::Time time = axis().timeAt(place.x());
    if (!measures_ || place.x() < left_ || time > session_.shownTime())
        return {};
    for (std::size_t i = 0; i < places_.size(); ++i) {
        const double share = (place.y() - places_[i].first) / places_[i].second;
        if (share < 0 || share >= 1 || plots_[i]->summary().isEmpty())
            continue;
        const QString value = plots_[i]->valueAt(*measures_, time, share, time - axis().timeAt(place.x() - kReach));
        //: A chart's value, and the time
        return value.isEmpty() ? value : tr("%1, at %2").arg(value, timeWords(time));
    }
    return {};
}

void ChartsPage::mouseMoveEvent(QMouseEvent* event) {
    pointer_ = event->position();
    update();
}

void ChartsPage::leaveEvent(QEvent* /*event*/) {
    pointer_.reset();
    update();
}

void ChartsPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    renewal_->ask();
}

void ChartsPage::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton || event->position().x() < left_)
        return;
    player_.pause();
    session_.seekTime(std::min(axis().timeAt(event->position().x()), session_.shownTime()), 8);
}

void ChartsPage::wheelEvent(QWheelEvent* event) {
    // Without Ctrl the wheel scrolls the page.
    if ((event->modifiers() & Qt::ControlModifier) == 0) {
        event->ignore();
        return;
    }
    const double factor = std::pow(1.25, -event->angleDelta().y() / 120.0);
    const scene::Stretch wanted =
        scene::zoomed(stretch(), axis().timeAt(event->position().x()), factor, {kClosest, whole().to});
    if (wanted == whole())
        view_.setZoom({});
    else
        view_.setZoom(wanted);
    event->accept();
}

void ChartsPage::contextMenuEvent(QContextMenuEvent* event) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("Save the data as CSV…"), this, &ChartsPage::save);
    if (view_.zoom())
        menu->addAction(tr("Show the whole run"), this, [this] { view_.setZoom({}); });
    menu->popup(event->globalPos());
}

void ChartsPage::save() {
    auto* dialog =
        makeSaveDialog(this, tr("Save the data"), QStringLiteral("raftarium.csv"), tr("Comma-separated values (*.csv)"),
                       QStringLiteral("csv"), [this](const QString& path) { writeTo(path); });
    dialog->open();
}

void ChartsPage::writeTo(const QString& path) {
    while (!measure()) {
    }
    const auto saved =
        raft::saveFile(systemName(path), raft::measuresCsv(*measures_, session_.timeline().history().end()));
    emit statusMessage(saved ? tr("The data was saved to “%1”.").arg(path) : errorText(saved.error()));
}

ChartsView::ChartsView(Session& session, Player& player, ViewState& view)
    : page_(new ChartsPage(session, player, view)) {
    setWindowTitle(tr("click to go to that moment"));
    putInto(*this, page_);
}

} // namespace raftarium
