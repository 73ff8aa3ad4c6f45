// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/history/Measures.h"
#include "widgets/charts/Plot.h"
#include "widgets/paint/TextOutline.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/views/stage/AccessibleItems.h"

#include <QGraphicsScene>
#include <QPixmap>
#include <QScrollArea>

#include <memory>
#include <vector>

/// Charts of the run's statistics.
namespace raftarium {

class ThrottledUpdate;

/// Terms, logs, elections, commits and messages over time. A click goes to that moment; the wheel with Ctrl zooms,
/// together with the timeline. Only the line of the present moment is drawn with each frame.
class ChartsPage : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    ChartsPage(Session& session, Player& player, ViewState& view);

    /// What the charts show now; null before they are first drawn.
    [[nodiscard]] const raft::Measures* measures() const { return measures_.get(); }
    /// Draws all charts of the whole run in an area of this size, for a file that stores text in the given form.
    void paintAll(QPainter& painter, const QSize& size, TextForm text = TextForm::letters);
    /// The x coordinate of a logical time.
    [[nodiscard]] double timeToX(raft::Time time) const { return axis().x({time, 0}); }

    /// The value at a place on the page, with its time; empty if there is none.
    [[nodiscard]] QString valueAt(QPointF place) const;

public slots:
    /// Asks for a file, and saves the numbers there.
    void save();

signals:
    void statusMessage(const QString& news);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    [[nodiscard]] scene::Stretch whole() const;
    [[nodiscard]] scene::Stretch stretch() const;
    [[nodiscard]] scene::TimeAxis axis() const;
    [[nodiscard]] std::vector<AccessibleItem> findItems() const;
    void measureAgain();
    bool measure();
    void showMeasures();
    void renew();
    void arrange();
    void draw(QPainter& painter);
    [[nodiscard]] QFont font(scene::Weight weight) const;
    void drawCharts();
    void drawTitle(QPainter& painter, const Plot& plot, double baseline) const;
    void drawLabels(QPainter& painter, std::size_t chart, std::vector<std::pair<QPointF, QString>>& inside) const;
    void drawTimes(QPainter& painter, double top) const;
    void write(QPainter& painter, const QPointF& place, const QString& text) const;
    void writeTo(const QString& path);

    Session& session_;
    Player& player_;
    ViewState& view_;
    std::unique_ptr<raft::Measures> measures_;
    /// The time up to which the run was measured.
    raft::Time measuredTo_ = 0;
    QGraphicsScene scene_;
    std::vector<std::unique_ptr<Plot>> plots_;
    /// The upper edge of each chart's plot, and its height.
    std::vector<std::pair<double, double>> places_;
    double left_ = 0;
    std::optional<QPointF> pointer_;
    TextForm form_ = TextForm::letters;
    QPixmap drawn_;
    ThrottledUpdate* renewal_;
};

/// Scrolls the page, which is as tall as it needs to be.
class ChartsView : public QScrollArea {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    ChartsView(Session& session, Player& player, ViewState& view);

    [[nodiscard]] ChartsPage& page() const { return *page_; }
    [[nodiscard]] QSize sizeHint() const override { return {800, 240}; }

private:
    ChartsPage* page_;
};

} // namespace raftarium
