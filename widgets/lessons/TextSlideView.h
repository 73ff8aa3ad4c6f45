// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/TextSlidePainter.h"
#include "widgets/playback/ViewState.h"

#include <QLabel>

/// A text slide in a window or on the projector.
namespace raftarium {

/// Covers its parent while it has a slide. For screen readers it is a label.
class TextSlideView : public QLabel {
public:
    /// The view must outlive this object.
    TextSlideView(const ViewState& view, QWidget* covered);

    /// Null for none.
    void setSlide(std::shared_ptr<const TextSlidePainter> slide);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const ViewState& view_;
    std::shared_ptr<const TextSlidePainter> slide_;
};

} // namespace raftarium
