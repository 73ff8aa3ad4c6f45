// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PicturePainter.h"
#include "widgets/playback/ViewState.h"
#include "widgets/views/stage/AccessibleItems.h"

#include <QWidget>

#include <optional>
#include <vector>

class QScrollArea;

/// A page of text, as a picture whose lines can be chosen.
namespace raftarium {

/// Shows a picture as tall as its content. Its lines are chosen with the pointer, or with the arrow keys and Enter.
class PageView : public QWidget {
    Q_OBJECT

public:
    explicit PageView(const ViewState& view);

    /// Puts the page into an area, which scrolls to the line that the keyboard selects. The arguments must outlive this
    /// object.
    void showIn(QScrollArea& area, const Session& session, const Player& player);

    [[nodiscard]] const scene::Picture& picture() const { return picture_; }
    /// Scrolls until a line is in sight.
    void reveal(const scene::Id& id);
    /// Does what a click on this line does.
    virtual void choose(const scene::Id& id) = 0;

signals:
    /// The user has clicked a place in the paper, such as "§6".
    void sectionWanted(const QString& citation);

protected:
    /// The picture at the width of the canvas.
    [[nodiscard]] virtual scene::Picture draw(const scene::Canvas& canvas) const = 0;
    [[nodiscard]] virtual QString describe(const scene::Id& id) const = 0;
    /// What a tool tip says about the line under the pointer, if there is one.
    [[nodiscard]] virtual QString tipFor(const std::optional<scene::Id>& id) const = 0;

    /// Redraws the page at its current width.
    void fit();
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void moveSelection(int steps);
    [[nodiscard]] std::vector<AccessibleItem> findItems() const;

    const ViewState& view_;
    QScrollArea* area_ = nullptr;
    scene::Picture picture_;
    PicturePainter painter_;
    /// The line that Enter chooses, as a position in `picture_.hits`.
    std::optional<std::size_t> current_;
};

} // namespace raftarium
