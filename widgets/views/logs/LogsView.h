// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PictureSurface.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/frame/FrameMaker.h"
#include "widgets/scene/panels/Logs.h"

#include <QAbstractScrollArea>

#include <optional>

/// Shows the logs of all servers in a window.
namespace raftarium {

struct AccessibleItem;

/// Shows the part of the logs at the scroll position. It follows the end unless the user scrolls away.
class LogsView : public QAbstractScrollArea {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    LogsView(const Session& session, const Player& player, ViewState& view, const scene::FrameMaker& frames,
             QWidget* parent = nullptr);

    /// The last picture on the screen.
    [[nodiscard]] const scene::Picture& picture() const { return surface_.picture(); }
    /// True while the view follows the end of the longest log.
    [[nodiscard]] bool isFollowing() const { return following_; }
    /// The rectangle of a thing in the viewport; empty if it is not visible.
    [[nodiscard]] QRect placeOf(const scene::Id& id) const;
    [[nodiscard]] QString describe(const scene::Id& id) const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {240, 90}; }

signals:
    void menuWanted(const scene::Id& id, const QPoint& globalPlace);
    void detailsWanted(const scene::Id& id);

protected:
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;

private:
    [[nodiscard]] scene::Frame frame() const;
    [[nodiscard]] scene::LogScroll scroll() const;
    [[nodiscard]] std::optional<scene::Id> thingAt(QPointF place) const;
    [[nodiscard]] std::vector<AccessibleItem> findItems() const;
    void refresh();
    void chooseScrollBars();
    void measure();
    void draw();
    void chooseBeside(int servers, int indices);

    const Session& session_;
    ViewState& view_;
    const scene::FrameMaker& frames_;
    PictureSurface surface_;
    bool following_ = true;
    /// True while the view itself scrolls, so that this does not count as scrolling by the user.
    bool scrollsItself_ = false;
    /// The part of a pixel that the wheel has not scrolled yet.
    double wheelRest_ = 0;
};

} // namespace raftarium
