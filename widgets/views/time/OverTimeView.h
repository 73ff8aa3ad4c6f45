// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PicturePainter.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/overtime/TimeAxis.h"

#include <QWidget>

#include <optional>

/// Views of a part of the run over time.
namespace raftarium {

struct AccessibleItem;

/// Shows a time span around the current moment, and follows that moment. The wheel zooms, dragging pans, and a click
/// goes to the clicked moment or selects a server. All such views in a window show the same span.
class OverTimeView : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    OverTimeView(Session& session, Player& player, ViewState& view, QWidget* parent = nullptr);

    /// The last picture on the screen.
    [[nodiscard]] const scene::Picture& picture() const { return picture_; }
    [[nodiscard]] scene::Stretch stretch() const { return stretch_; }
    /// Shows a stretch, within the run as far as it is known.
    void setStretch(scene::Stretch stretch);
    [[nodiscard]] virtual QString describe(const scene::Id& id) = 0;

    [[nodiscard]] QSize sizeHint() const override { return {800, 240}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return {240, 90}; }

protected:
    /// A picture with its axis. `isComplete` is false if part of the run is still to be read; then it is drawn again.
    struct Drawn {
        scene::Picture picture;
        scene::TimeAxis axis;
        bool isComplete = true;
    };
    [[nodiscard]] virtual Drawn draw(const scene::Stretch& stretch) = 0;
    /// The latest stretch before the present moment that is worth opening on.
    [[nodiscard]] virtual std::optional<scene::Stretch> lastActivity() const = 0;

    [[nodiscard]] Session& session() const { return session_; }
    [[nodiscard]] const Player& player() const { return player_; }
    [[nodiscard]] const ViewState& view() const { return view_; }

    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void follow();
    void zoom(raft::Time fixed, double factor);
    void shift(double share);
    void choose(const std::optional<scene::Id>& id, double x);
    [[nodiscard]] raft::Time longest() const;
    [[nodiscard]] std::vector<AccessibleItem> findItems();

    Session& session_;
    Player& player_;
    ViewState& view_;
    PicturePainter painter_;
    scene::Picture picture_;
    scene::TimeAxis axis_;
    scene::Stretch stretch_;
    /// Where the mouse button was pressed, and the stretch at that time.
    std::optional<QPointF> pressed_;
    scene::Stretch held_;
    bool isDragged_ = false;
    /// The activity that it has opened on. It stays there while the run plays on and nothing else happens.
    std::optional<scene::Stretch> opened_;
};

} // namespace raftarium
