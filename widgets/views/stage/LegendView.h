// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PicturePainter.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/panels/Legend.h"

#include <QAbstractScrollArea>

#include <vector>

/// The legend over a window.
namespace raftarium {

/// Covers its parent with the legend until a key is pressed or it is clicked. If it is too tall, the arrow keys and the
/// page keys scroll it. In a presentation, its text is as large as the other texts there.
class LegendView : public QAbstractScrollArea {
    Q_OBJECT

public:
    /// The view must outlive it.
    LegendView(std::vector<scene::KeyHint> keys, const ViewState& view, QWidget* parent);

    [[nodiscard]] const scene::Picture& picture() const { return picture_; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void refresh();
    [[nodiscard]] bool scrollsBy(int key) const;

    std::vector<scene::KeyHint> keys_;
    const ViewState& view_;
    scene::Picture picture_;
    PicturePainter painter_;
};

} // namespace raftarium
