// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PictureSurface.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/frame/FrameMaker.h"
#include "widgets/scene/stage/Stage.h"
#include "widgets/views/stage/Viewport.h"

#include <QWidget>

#include <optional>
#include <vector>

/// Shows the stage in a window.
namespace raftarium {

class CardView;
class HoverCard;
struct AccessibleItem;

/// Shows the stage, and turns mouse and keyboard input into selections, actions and server positions.
class StageView : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    StageView(Session& session, Player& player, ViewState& view, const scene::FrameMaker& frames,
              QWidget* parent = nullptr);

    /// The last picture on the screen; clicks are tested against it.
    [[nodiscard]] const scene::Picture& picture() const { return surface_.picture(); }
    [[nodiscard]] std::optional<scene::Id> thingAt(QPointF place) const;
    /// The rectangle of a thing in the widget; empty if it is not visible.
    [[nodiscard]] QRect placeOf(const scene::Id& id) const;
    /// The card that a click opens beside a thing.
    [[nodiscard]] CardView& card() const { return *card_; }
    /// All servers, links or messages in the picture, in the order in which they are selected.
    [[nodiscard]] std::vector<scene::Id> things(scene::Subject subject) const;
    [[nodiscard]] QString describe(const scene::Id& id) const;
    /// True while the partition tool waits for a line, or while one is being drawn.
    [[nodiscard]] bool isPartitioning() const { return partitionTool_ || !line_.empty(); }
    /// True while `cancel` would end more than a selection: a line, a drag or a zoom.
    [[nodiscard]] bool isBusy() const { return isPartitioning() || pressed_ || viewport_.isZoomed(); }
    /// Shows another branch at the same logical time; a click then switches to that branch first. None means the
    /// present branch.
    void setBranch(std::optional<raft::BranchId> branch);
    /// Marks the servers whose state differs in the other future.
    void setDiffering(const raft::ServerSet& servers);

    /// Keeps this much height free in the upper left corner, for a control.
    void setKeptCorner(int height);
    /// A stage that a class sees has no cards, whatever the size of its letters.
    void setHasCards(bool hasCards) { hasCards_ = hasCards; }
    /// The row of committed entries is needless beside the table of logs.
    void setShowsCommitted(bool shows);

    [[nodiscard]] QSize sizeHint() const override { return {960, 480}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {160, 120}; }

public slots:
    /// Makes the next drag draw the line of a partition. In rows, clicks move servers across it, until this is called
    /// again.
    void startPartition();
    /// Cancels whatever is in progress: a line, a drag, a zoom, a selection.
    void cancel();
    /// Heals the link if it is cut in any direction; otherwise cuts it both ways.
    void toggleLink(const scene::Id& link);
    /// Selects the next thing of a kind, or the previous one if `step` is negative.
    void chooseNext(scene::Subject subject, int step);

signals:
    /// The user asked for the context menu of a thing, or of the background.
    void menuWanted(const scene::Id& id, const QPoint& globalPlace);
    void detailsWanted(const scene::Id& id);
    void partitioningChanged(bool active);
    /// Says why a drawn line made no partition.
    void statusMessage(const QString& message);

protected:
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    bool focusNextPrevChild(bool isNext) override;
    void leaveEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    [[nodiscard]] scene::Frame frame() const;
    [[nodiscard]] std::vector<AccessibleItem> findItems();
    [[nodiscard]] scene::Size pictureSize() const;
    void drag(QPointF place);
    void finishLine();
    void scrollRows(double columns);
    void chooseEntry(int servers, int indexes);
    void activate(const scene::Id& thing, QPoint globalPlace);
    [[nodiscard]] bool hasRows() const { return view_.options().hasRows(); }
    void setLine(std::vector<scene::Point> line);
    bool openCard(const scene::Id& thing, QPoint place);
    void goToBranch();
    void setTool(bool active);

    Session& session_;
    Player& player_;
    ViewState& view_;
    const scene::FrameMaker& frames_;
    PictureSurface surface_;
    /// Paints a zoomed picture, for which the surface would have to keep too many pixels.
    PicturePainter painter_;
    Viewport viewport_;
    HoverCard* tip_;
    CardView* card_;
    int keptCorner_ = 0;
    bool showsCommitted_ = true;
    bool hasCards_ = true;

    /// What the left button was pressed on, and where; the background is `Subject::nothing`.
    std::optional<scene::Id> pressed_;
    /// Where the servers were when a drag began.
    std::map<raft::ServerId, scene::Point> placesBefore_;
    QPointF pressPlace_;
    bool dragging_ = false;
    bool partitionTool_ = false;
    /// The line being drawn; empty if there is none.
    std::vector<scene::Point> line_;
    std::optional<raft::BranchVersion> version_;
    raft::ServerSet differing_;
    /// How far long rows are scrolled back from their end, in columns.
    double columnsBack_ = 0;
};

} // namespace raftarium
