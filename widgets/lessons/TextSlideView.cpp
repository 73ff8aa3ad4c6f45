// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/lessons/TextSlideView.h"

#include "widgets/controls/Handlers.h"

#include <QPainter>

namespace raftarium {

TextSlideView::TextSlideView(const ViewState& view, QWidget* covered) : QLabel(covered), view_(view) {
    setObjectName(QStringLiteral("textSlide"));
    setTextFormat(Qt::PlainText);
    // A click must not reach the servers below it.
    setAttribute(Qt::WA_NoMousePropagation);
    resizeWithParent(*this);
    connect(&view, &ViewState::themeChanged, this, qOverload<>(&QWidget::update));
    hide();
}

void TextSlideView::setSlide(std::shared_ptr<const TextSlidePainter> slide) {
    if (slide == slide_)
        return;
    slide_ = std::move(slide);
    setText(slide_ ? QString::fromStdString(slide_->title() + "\n" + raft::wordsOf(slide_->slide())) : QString());
    setGeometry(parentWidget()->rect());
    setVisible(slide_ != nullptr);
    update();
}

void TextSlideView::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(this);
    if (slide_)
        slide_->paint(painter, view_.canvasFor(*this));
}

} // namespace raftarium
