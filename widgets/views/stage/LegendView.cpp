// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/stage/LegendView.h"

#include "widgets/controls/Handlers.h"
#include "widgets/scene/stage/StageSizes.h"

#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <cmath>

// A picture in a scroll area.

namespace raftarium {

LegendView::LegendView(std::vector<scene::KeyHint> keys, const ViewState& view, QWidget* parent)
    : QAbstractScrollArea(parent)
    , keys_(std::move(keys))
    , view_(view) {
    setObjectName(QStringLiteral("legend"));
    setAccessibleName(tr("Legend"));
    setAttribute(Qt::WA_DeleteOnClose);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
    // The keys that scroll must do nothing else, such as going to the next caption.
    claimKeys(*this, [this](const QKeyEvent& key) { return scrollsBy(key.key()) || key.key() == Qt::Key_Question; });
    resizeWithParent(*this);
    setGeometry(parent->rect());
    connect(&view, &ViewState::themeChanged, this, &LegendView::refresh);
    connect(&view, &ViewState::optionsChanged, this, &LegendView::refresh);
    show();
    raise();
    setFocus();
    refresh();
}

void LegendView::refresh() {
    const double scale = scene::textSizes(view_.options(), parentWidget()->height()).unit;
    picture_ = scene::legend(keys_, scale, view_.canvasFor(*viewport()));
    verticalScrollBar()->setPageStep(viewport()->height());
    verticalScrollBar()->setSingleStep(40);
    verticalScrollBar()->setRange(
        0, std::max(0, static_cast<int>(std::ceil(picture_.size.height)) - viewport()->height()));
    viewport()->update();
}

void LegendView::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), toQColor(picture_.ground));
    painter.translate(0, -verticalScrollBar()->value());
    painter_.paint(painter, picture_);
}

void LegendView::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    refresh();
}

void LegendView::mousePressEvent(QMouseEvent* /*event*/) { close(); }

bool LegendView::scrollsBy(int key) const {
    return verticalScrollBar()->maximum() > 0 &&
           (key == Qt::Key_Down || key == Qt::Key_Up || key == Qt::Key_PageDown || key == Qt::Key_PageUp);
}

void LegendView::keyPressEvent(QKeyEvent* event) {
    if (scrollsBy(event->key()))
        QAbstractScrollArea::keyPressEvent(event);
    else
        close();
}

} // namespace raftarium
