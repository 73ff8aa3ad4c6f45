// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PicturePainter.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/overtime/TimelineReader.h"
#include "widgets/scene/panels/TimelineStrip.h"

#include <QTimer>
#include <QWidget>

#include <optional>
#include <vector>

/// Shows the whole run as a strip.
namespace raftarium {

struct AccessibleItem;

/// Shows the run with its branches. Dragging moves the present moment forwards or backwards, and all views follow. A
/// click on a branch's track switches to that branch.
class TimelineView : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    TimelineView(Session& session, Player& player, ViewState& view, QWidget* parent = nullptr);

    /// The current positions of times and branches in the widget.
    [[nodiscard]] scene::TimelineGeometry geometry();
    /// The last picture on the screen.
    [[nodiscard]] const scene::Picture& picture() const { return picture_; }
    /// Whether captions have a lane of their own.
    void setShowsCaptions(bool shows);
    [[nodiscard]] bool showsAll() const { return !view_.zoom(); }
    [[nodiscard]] QString describe(const scene::Id& id);

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {240, sizeHint().height()}; }

signals:
    void branchMenuWanted(raft::BranchId branch, const QPoint& globalPlace);

public slots:
    void showAll();

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    /// What the strip showed when it was last painted.
    struct Painted {
        raft::EventIndex events = 0;
        raft::EventIndex shown = 0;
        raft::Time present = 0;
        scene::TimelineGeometry geometry{};
    };

    [[nodiscard]] scene::TimelineFrame frame();
    [[nodiscard]] std::vector<AccessibleItem> findItems();
    [[nodiscard]] bool hasMoved() const;
    void scrub(double x);
    bool goToBookmark(QPointF place);
    void zoom(double x, double factor);
    void shift(double pixels);

    Session& session_;
    Player& player_;
    ViewState& view_;
    scene::TimelineReader reader_;
    PicturePainter painter_;
    scene::Picture picture_;
    Painted painted_;
    /// The stretch that was visible when a drag began: it stays fixed, so that positions keep their meaning. None
    /// without a drag.
    std::optional<scene::Stretch> scrubbed_;
    bool captions_ = true;
    /// Times out when the pointer rests during a drag.
    QTimer restTimer_;
};

} // namespace raftarium
