// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/reasons/PageView.h"

#include "raftcore/library/References.h"
#include "widgets/controls/Handlers.h"
#include "widgets/controls/Setup.h"
#include "widgets/scene/stage/Stage.h"
#include "widgets/scene/words/Glossary.h"
#include "widgets/text/Catalogue.h"
#include "widgets/views/reasons/GlossaryTips.h"

#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>

// The picture is redrawn only when its width or its content changes.

namespace raftarium {

PageView::PageView(const ViewState& view) : view_(view) {
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    showTips(*this, [this](QPoint place) {
        return withMeaning(tipFor(picture_.hitTest(place.x(), place.y())), picture_, place);
    });
}

void PageView::showIn(QScrollArea& area, const Session& session, const Player& player) {
    area_ = &area;
    putInto(area, this);
    area.setFocusProxy(this);
    new AccessibleItems(
        *this, session, player, view_, [this] { return findItems(); }, [this](const scene::Id& id) { choose(id); });
}

static QRect placeOf(const scene::HitShape& hit) { return toQRect(scene::bounds(hit)).toAlignedRect(); }

void PageView::fit() {
    picture_ = draw({{static_cast<double>(width()), 0}, view_.theme(), pictureMeasure(), pictureWords()});
    const int height = static_cast<int>(std::ceil(picture_.size.height));
    if (minimumHeight() != height)
        setFixedHeight(height);
    update();
}

void PageView::paintEvent(QPaintEvent* event) {
    QPainter painter(this);
    painter.setClipRegion(event->region());
    painter_.paint(painter, picture_);
    if (hasFocus() && current_ && *current_ < picture_.hits.size())
        paintFocus(painter, view_.theme(), placeOf(picture_.hits[*current_]), 5);
}

void PageView::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    if (event->oldSize().width() != event->size().width())
        fit();
}

/// The text under the pointer, from the reference on that it points at; empty if it points at none.
static QString citationAt(const scene::Picture& picture, QPointF place) {
    const auto [text, position] = scene::characterAt(picture, pictureMeasure(), {place.x(), place.y()});
    for (const raft::Reference& each : raft::referencesIn(text)) {
        if (position >= each.begin && position < each.end)
            return QString::fromStdString(text.substr(each.begin));
    }
    return {};
}

void PageView::mousePressEvent(QMouseEvent* event) {
    if (const QString citation = citationAt(picture_, event->position()); !citation.isEmpty())
        emit sectionWanted(citation);
    else if (const auto thing = picture_.hitTest(event->position().x(), event->position().y()))
        choose(*thing);
}

/// The arrow keys go from line to line, Enter chooses one.
void PageView::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Down || event->key() == Qt::Key_Up)
        moveSelection(event->key() == Qt::Key_Down ? 1 : -1);
    else if (isEnterPress(*event) && current_ && *current_ < picture_.hits.size())
        choose(picture_.hits[*current_].id);
    else
        QWidget::keyPressEvent(event);
}

void PageView::reveal(const scene::Id& id) {
    if (const scene::HitShape* hit = picture_.hitShape(id))
        area_->ensureVisible(0, placeOf(*hit).center().y(), 0, placeOf(*hit).height());
}

void PageView::moveSelection(int steps) {
    if (picture_.hits.empty())
        return;
    const auto last = static_cast<int>(picture_.hits.size()) - 1;
    const int wanted = current_ ? static_cast<int>(*current_) + steps : 0;
    current_ = static_cast<std::size_t>(std::clamp(wanted, 0, last));
    reveal(picture_.hits[*current_].id);
    update();
}

std::vector<AccessibleItem> PageView::findItems() const {
    std::vector<AccessibleItem> items;
    for (const scene::HitShape& hit : picture_.hits)
        items.push_back({hit.id, describe(hit.id), placeOf(hit), false});
    return items;
}

void PageView::mouseMoveEvent(QMouseEvent* event) {
    if (picture_.hitTest(event->position().x(), event->position().y()) ||
        !citationAt(picture_, event->position()).isEmpty())
        setCursor(Qt::PointingHandCursor);
    else
        unsetCursor();
}

} // namespace raftarium
