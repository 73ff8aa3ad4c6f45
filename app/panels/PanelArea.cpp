// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/panels/PanelArea.h"

#include "widgets/paint/PicturePainter.h"

#include <QAction>
#include <QApplication>
#include <QEvent>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMenu>
#include <QPaintEvent>
#include <QPainter>
#include <QTimer>

#include <algorithm>
#include <cmath>
#include <utility>

// Decides which card each panel is on, and paints the cards behind them.

namespace raftarium {

static constexpr double kRadius = 9;
/// The height of the sentence under the stage, at a text scale of 1.
static constexpr double kSentenceHeight = 60;
/// The same in a small window.
static constexpr double kSentenceSmall = 39;
/// The font size of the presenter's notes at a text scale of 1: large enough to read while standing at a laptop.
static constexpr double kNotesLetters = 23;
/// However long they are, notes take at most this share of the stage's height.
static constexpr double kMostNotes = 0.3;
/// With the next screen beside them, they always take this share.
static constexpr double kPresenterShare = 0.48;

PanelArea::PanelArea(QWidget* stage, QWidget* sentence, QWidget* foot, const ViewState& view, QWidget* parent)
    : QWidget(parent)
    , view_(view)
    , stage_(stage)
    , sentence_(sentence)
    , foot_(foot)
    , notes_(new NotesCard(this))
    , upper_(new Card("upperCard", this))
    , lower_(new Card("lowerCard", this))
    , above_(new Card("aboveCard", this))
    , bigCard_(new Card("bigCard", this)) {
    setObjectName(QStringLiteral("panels"));
    setMouseTracking(true);
    for (QWidget* part : {stage, sentence, foot})
        part->setParent(this);
    for (Card* card : {upper_, lower_, above_, bigCard_}) {
        card->hide();
        connect(card, &Card::bigWanted, this, &PanelArea::toggleBig);
        connect(card, &Card::currentChanged, this, [this, card](Panel* panel) {
            if (card == lower_ && !isSmall())
                front_ = panel;
            if (card == above_)
                frontAbove_ = panel;
            offerClosing();
            emit changed();
        });
        connect(card, &Card::closeWanted, this, [this, card] {
            if (card == bigCard_) {
                toggleBig(big_);
                return;
            }
            const QList<Panel*> all = card == lower_ ? QList<Panel*>{card->current()} : card->panels();
            for (Panel* panel : all)
                setOpen(panel, false);
        });
    }
    foot->installEventFilter(this);
    connect(&view, &ViewState::optionsChanged, this, [this, hadRows = view.options().hasRows()]() mutable {
        if (std::exchange(hadRows, view_.options().hasRows()) != view_.options().hasRows())
            rearrange();
    });
    connect(&view, &ViewState::themeChanged, this, qOverload<>(&QWidget::update));
    connect(&view, &ViewState::optionsChanged, this, [this, scale = view.options().textScale]() mutable {
        if (scale != view_.options().textScale)
            QTimer::singleShot(0, this, &PanelArea::rearrange);
        scale = view_.options().textScale;
    });
}

Panel* PanelArea::addPanel(PanelInfo info, QWidget* content) {
    auto* panel = new Panel(std::move(info), content);
    panel->setParent(this);
    panel->hide();
    panels_.append(panel);
    if (panel->info().isTemporary)
        closed_.append(panel);
    return panel;
}

Panel* PanelArea::panel(const QString& name) const {
    const auto found =
        std::find_if(panels_.begin(), panels_.end(), [&](const Panel* each) { return each->info().name == name; });
    return found == panels_.end() ? parts_.value(name).first : *found;
}

bool PanelArea::isOffered(const Panel* panel) const {
    return panel->isEnabled() && (panel != panels_.constFirst() || !view_.options().hasRows());
}

bool PanelArea::lacksPanel() const {
    return std::ranges::any_of(closed_, [this](const Panel* each) {
        const PanelInfo& info = each->info();
        return info.home == PanelHome::column && isOffered(each) && !info.isOptional &&
               (!info.isTemporary || each == lesson_ || info.number == 0);
    });
}

void PanelArea::setServerCount(std::size_t servers) {
    if (std::exchange(servers_, servers) != servers)
        rearrange();
}

/// In a window of the usual size, panels that belong above the strip fit only in the main area.
bool PanelArea::needsMainArea(const Panel* panel) const {
    return panel->info().home == PanelHome::aboveStrip && room_ == Room::usual;
}

bool PanelArea::isOpen(const Panel* panel) const {
    if (needsMainArea(panel))
        return panel == big_;
    return panel->info().home == PanelHome::window ? panel->isVisible() : !closed_.contains(panel);
}

QList<Panel*> PanelArea::openIn(PanelHome home) const {
    QList<Panel*> open;
    for (Panel* panel : panels_) {
        if (panel->info().home == home && panel != big_ && panel != below_ && isOpen(panel) && isOffered(panel) &&
            !panel->isWindow())
            open.append(panel);
    }
    return open;
}

Panel* PanelArea::temporaryPanel() const {
    const auto found = std::find_if(panels_.begin(), panels_.end(),
                                    [this](const Panel* each) { return each->info().isTemporary && isOpen(each); });
    return found == panels_.end() ? nullptr : *found;
}

/// The panel beside the stage in a small window, or null.
Panel* PanelArea::besideStage() const {
    const bool hasRoom = hasRoomBeside(window()->size(), view_.options().textScale, servers_);
    Panel* wanted = beside_ && !beside_->isWindow() && isOffered(beside_) && hasRoom ? beside_ : temporaryPanel();
    return wanted == big_ ? nullptr : wanted;
}

/// Keeps an open temporary panel visible when the window grows or shrinks.
void PanelArea::setRoom(Room room) {
    const bool wasSmall = isSmall();
    room_ = room;
    if (wasSmall == isSmall() || temporaryPanel() == nullptr)
        return;
    if (isSmall())
        beside_ = nullptr;
    else if (beside_ == nullptr)
        front_ = temporaryPanel();
}

/// The keys of the main window work in a panel's own window, too; Esc closes it.
void PanelArea::addKeys(Panel* panel) {
    if (!panel->actions().isEmpty())
        return;
    const QKeySequence escape(Qt::Key_Escape);
    for (QAction* action : window()->actions()) {
        if (!action->shortcuts().contains(escape))
            panel->addAction(action);
    }
    auto* close = new QAction(panel);
    close->setShortcut(escape);
    connect(close, &QAction::triggered, panel, &QWidget::close);
    panel->addAction(close);
}

/// Removes the keys again when the panel is back in the main window, which has its own Esc.
void PanelArea::removeKeys(Panel* panel) {
    for (QAction* action : panel->actions()) {
        panel->removeAction(action);
        if (action->parent() == panel)
            action->deleteLater();
    }
}

void PanelArea::openWindow(Panel* panel) {
    if (!panel->isWindow()) {
        panel->setParent(window(), Qt::Dialog);
        const QSize room = window()->size() * 4 / 5;
        panel->resize(panel->sizeHint().expandedTo({420, 360}).boundedTo(room));
        panel->installEventFilter(this);
        addKeys(panel);
    }
    panel->show();
    panel->raise();
    panel->activateWindow();
}

void PanelArea::setOpen(Panel* panel, bool open) {
    if (panel->info().home == PanelHome::window) {
        if (open)
            openWindow(panel);
        else
            panel->close();
        emit changed();
        return;
    }
    if (below_ == panel)
        below_ = nullptr;
    if (!open && big_ == panel)
        big_ = nullptr;
    if (needsMainArea(panel)) {
        big_ = open ? panel : big_;
    } else if (isSmall() && !panel->info().isTemporary) {
        if (open && !hasRoomBeside(window()->size(), view_.options().textScale, servers_))
            openWindow(panel);
        else
            beside_ = open ? panel : beside_ == panel ? nullptr : beside_;
    } else {
        closed_.removeAll(panel);
        if (!open)
            closed_.append(panel);
        if (open && panel->info().isTemporary)
            beside_ = nullptr;
        if (open && panel->info().home == PanelHome::column && (panel != panels_.constFirst() || !hasLogsAbove()))
            front_ = panel;
        if (open && panel->info().home == PanelHome::aboveStrip)
            frontAbove_ = panel;
    }
    rearrange();
}

void PanelArea::bringUp(Panel* panel) {
    if (panel != big_)
        setOpen(panel, true);
}

void PanelArea::bringUp(const QString& name) {
    showPart(name);
    bringUp(panel(name));
}

void PanelArea::showPart(const QString& name) {
    if (parts_.contains(name))
        parts_[name].second();
}

void PanelArea::fill(QMenu& menu) {
    for (Panel* panel : panels_) {
        QAction* entry = menu.addAction(panel->info().title, this, [this, panel] { toggle(panel); });
        entry->setCheckable(true);
        connect(&menu, &QMenu::aboutToShow, entry, [this, entry, panel] {
            entry->setChecked(panel->isVisible());
            entry->setVisible(isOffered(panel));
        });
    }
}

void PanelArea::toggle(Panel* panel) {
    if (panel == big_)
        toggleBig(panel);
    else
        setOpen(panel, !panel->isVisible());
}

void PanelArea::toggleBig(Panel* panel) {
    big_ = panel == big_ ? nullptr : panel;
    if (big_) {
        closed_.removeAll(big_);
        if (beside_ == big_)
            beside_ = nullptr;
    }
    rearrange();
}

void PanelArea::setOpenPanels(const QList<Panel*>& open) {
    big_ = nullptr;
    for (Panel* panel : panels_) {
        if (panel->info().isTemporary || panel->info().isOptional || panel->info().home == PanelHome::window)
            continue;
        const bool isOpen = open.contains(panel);
        // In a window of the usual size, a panel that belongs above the strip was closed for lack of room.
        if (isOpen || !needsMainArea(panel))
            closed_.removeAll(panel);
        if (!isOpen && !needsMainArea(panel))
            closed_.append(panel);
    }
    rearrange();
}

void PanelArea::closeBeside() {
    if (isSmall() && std::exchange(beside_, nullptr) != nullptr)
        rearrange();
}

void PanelArea::focusNext() {
    QList<QWidget*> parts{replacement_ ? replacement_.data() : stage_};
    for (Card* card : {bigCard_, upper_, lower_, above_}) {
        if (card->isVisible() && card->current())
            parts.append(card->current()->content());
    }
    parts.append(foot_);
    qsizetype now = 0;
    for (qsizetype i = 0; i < parts.size(); ++i) {
        if (parts[i]->isAncestorOf(QApplication::focusWidget()) || parts[i] == QApplication::focusWidget())
            now = i;
    }
    QWidget* target = parts[(now + 1) % parts.size()];
    // If the part takes no focus, use the first widget in it that Tab can reach.
    if (target->focusPolicy() == Qt::NoFocus) {
        for (QWidget* inner : target->findChildren<QWidget*>()) {
            if (inner->isVisible() && (inner->focusPolicy() & Qt::TabFocus) != 0) {
                target = inner;
                break;
            }
        }
    }
    target->setFocus(Qt::TabFocusReason);
}

void PanelArea::setLesson(Panel* lesson) {
    if (std::exchange(lesson_, lesson) != lesson)
        rearrange();
}

void PanelArea::setBelowStage(const QString& name) {
    Panel* wanted = panel(name);
    showPart(name);
    if (wanted && (wanted->info().home == PanelHome::window || wanted->info().isTemporary))
        bringUp(std::exchange(wanted, nullptr));
    if (std::exchange(below_, wanted) != wanted)
        rearrange();
}

void PanelArea::setReplacement(QWidget* widget) {
    if (replacement_)
        replacement_->hide();
    replacement_ = widget;
    if (widget) {
        widget->setParent(this);
        widget->show();
    }
    rearrange();
}

/// The logs have a card above the others, unless the stage is there or a lesson needs the room. A low window has room
/// for that only with a few servers.
bool PanelArea::hasLogsAbove() const {
    constexpr int kTall = 860;
    constexpr std::size_t kFewServers = 5;
    const bool isTall = window()->height() >= kTall * view_.options().textScale;
    return !big_ && !lesson_ && (isTall || (servers_ <= kFewServers && !temporaryPanel()));
}

void PanelArea::fillCards() {
    if (big_ && !isOffered(big_))
        big_ = nullptr;
    QList<Panel*> column = openIn(PanelHome::column);
    QList<Panel*> first;
    if (isSmall()) {
        column = besideStage() ? QList<Panel*>{besideStage()} : QList<Panel*>{};
    } else if (hasLogsAbove() && column.size() > 1 && column.constFirst() == panels_.constFirst()) {
        first = {column.takeFirst()};
    }
    if (replacement_) {
        column.clear();
        first.clear();
    }
    // Temporary panels come first.
    std::stable_partition(column.begin(), column.end(), [](const Panel* panel) { return panel->info().isTemporary; });
    QList<Panel*> above = room_ == Room::wide && !replacement_ ? openIn(PanelHome::aboveStrip) : QList<Panel*>{};
    if (below_ && isOffered(below_) && !below_->isWindow() && !column.contains(below_) && !big_ && !replacement_)
        above = {below_};
    const QList<Panel*> big = hasBig() ? QList<Panel*>{big_} : QList<Panel*>{};
    // Take panels off their old cards before others get them.
    for (const auto& [card, panels] : {std::pair{upper_, first}, {lower_, column}, {above_, above}, {bigCard_, big}}) {
        QList<Panel*> kept;
        for (Panel* panel : card->panels()) {
            if (panels.contains(panel))
                kept.append(panel);
        }
        if (!card->holds(kept))
            card->setPanels(kept, kept.value(0));
    }
    upper_->setPanels(first, first.value(0));
    Panel* usual = column.contains(usualFront_) && !temporaryPanel() ? usualFront_ : column.value(0);
    lower_->setPanels(column, column.contains(front_) ? front_ : usual);
    above_->setPanels(above, above.contains(frontAbove_) ? frontAbove_ : above.value(0));
    bigCard_->setPanels(big, big.value(0));
    offerClosing();
}

/// The usual tabs have no such button: a newcomer would not find the way back.
void PanelArea::offerClosing() {
    const Panel* front = lower_->current();
    upper_->setClosable(false);
    lower_->setClosable(isSmall() || (front && (front->info().isOptional || front->info().isTemporary)));
}

void PanelArea::rearrange() {
    const double scale = view_.options().textScale;
    setRoom(roomOf(window()->size(), scale));
    // A panel that moves loses the focus. Restore it afterwards, so that the user can go on typing.
    const QPointer<QWidget> typing = QApplication::focusWidget();
    const bool isInPanel = std::any_of(panels_.begin(), panels_.end(), [&typing](const Panel* panel) {
        return !panel->isWindow() && panel->isAncestorOf(typing);
    });
    fillCards();
    LayoutNeeds needs;
    needs.room = room_;
    needs.textScale = scale;
    needs.foot = foot_->sizeHint().height();
    needs.sentence =
        replacement_ ? 0 : static_cast<int>(std::lround((isSmall() ? kSentenceSmall : kSentenceHeight) * scale));
    needs.upper = upper_->panels().isEmpty() ? 0 : upper_->wantedHeight();
    needs.lower = !lower_->panels().isEmpty();
    needs.tabs = lower_->widthOfTabs();
    needs.hasBig = hasBig();
    needs.hasLesson = lower_->panels().contains(lesson_);
    needs.above = !above_->panels().isEmpty();
    needs.column = columnWidth_;
    needs.upperShare = upperShare_;
    notes_->setVisible((!notes_->notes().isEmpty() || notes_->hasAside()) && !replacement_);
    if (notes_->isVisibleTo(this)) {
        notes_->setLetters(static_cast<int>(std::lround(kNotesLetters * scale)));
        const QRect stage = arrange(size(), needs).big.adjusted(3, 0, -3, 0);
        // One extra pixel for the line above the notes.
        needs.notes = std::min(notes_->heightFor(stage.width()) + 1, static_cast<int>(kMostNotes * stage.height()));
        if (notes_->hasAside())
            needs.notes = static_cast<int>(kPresenterShare * stage.height());
    }
    place(arrange(size(), needs));
    if (isInPanel && typing && !typing->hasFocus() && typing->isVisible())
        typing->setFocus();
    emit changed();
    for (Panel* panel : panels_) {
        if (!panel->isWindow())
            removeKeys(panel);
    }
}

void PanelArea::setNotes(const QString& notes) {
    if (notes == notes_->notes())
        return;
    notes_->setNotes(notes);
    rearrange();
}

void PanelArea::setNextScreen(const QString& heading, const QImage& picture) {
    const bool hadAside = notes_->hasAside();
    notes_->setAside(heading, picture);
    if (hadAside != notes_->hasAside())
        rearrange();
}

void PanelArea::place(const Arrangement& places) {
    places_ = places;
    notes_->setGeometry(places_.notes.adjusted(3, 1, -3, 0));
    foot_->setGeometry(places_.foot);
    stage_->setVisible(!replacement_);
    sentence_->setVisible(!replacement_);
    if (replacement_)
        replacement_->setGeometry(places_.big);
    // Keep the content off the card's rounded corners.
    stage_->setGeometry(hasBig() ? stageIn(places_.upper).adjusted(0, 0, 0, -3) : stageIn(places_.big));
    sentence_->setGeometry(places_.sentence.adjusted(3, 1, -3, -3));
    if (!hasBig())
        upper_->setGeometry(places_.upper);
    lower_->setGeometry(places_.lower);
    lower_->setHeadShown(places_.lower.left() > places_.big.left() || !lower_->panels().contains(lesson_));
    above_->setGeometry(places_.above);
    above_->setVisible(!places_.above.isEmpty() && !above_->panels().isEmpty());
    bigCard_->setGeometry(places_.big);
    update();
}

void PanelArea::resetLayout() {
    // The layout does not decide whether a temporary panel is open.
    closed_.removeIf([](const Panel* panel) { return !panel->info().isTemporary && !panel->info().isOptional; });
    beside_ = nullptr;
    big_ = nullptr;
    columnWidth_ = 0;
    upperShare_ = 0;
    front_ = temporaryPanel() ? temporaryPanel() : usualFront_;
    frontAbove_ = nullptr;
    for (Panel* panel : panels_) {
        if (panel->isWindow())
            panel->close();
    }
    rearrange();
}

QByteArray PanelArea::layoutState() const {
    QJsonArray closed;
    for (const Panel* panel : closed_) {
        if (panel->info().home != PanelHome::window)
            closed.append(panel->info().name);
    }
    const QJsonObject json{{QStringLiteral("version"), 2},
                           {QStringLiteral("closed"), closed},
                           {QStringLiteral("front"), front_ ? front_->info().name : QString()},
                           {QStringLiteral("beside"), beside_ ? beside_->info().name : QString()},
                           {QStringLiteral("column"), columnWidth_},
                           {QStringLiteral("upper"), upperShare_}};
    return QJsonDocument(json).toJson(QJsonDocument::Compact);
}

void PanelArea::restoreLayout(const QByteArray& state) {
    resetLayout();
    const QJsonDocument json = QJsonDocument::fromJson(state);
    if (!json.isObject())
        return;
    for (const auto& name : json[QStringLiteral("closed")].toArray()) {
        // A part that was closed while it was a panel does not close the others.
        if (Panel* each = panel(name.toString());
            each && each->info().name == name.toString() && !each->info().isTemporary && !closed_.contains(each))
            closed_.append(each);
    }
    // The first layouts had the events in the usual panel, and whoever closed that one wanted no column.
    if (!json.object().contains(QStringLiteral("version")) && closed_.contains(usualFront_)) {
        for (Panel* each : panels_.mid(1, panels_.indexOf(usualFront_) - 1)) {
            if (!closed_.contains(each))
                closed_.append(each);
        }
    }
    if (Panel* front = panel(json[QStringLiteral("front")].toString()))
        front_ = front;
    beside_ = panel(json[QStringLiteral("beside")].toString());
    if (beside_ && beside_->info().isTemporary)
        beside_ = nullptr;
    columnWidth_ = json[QStringLiteral("column")].toInt();
    upperShare_ = json[QStringLiteral("upper")].toDouble();
    rearrange();
}

void PanelArea::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    rearrange();
}

/// The strip grows with the number of branches, and the logs with the number of servers.
bool PanelArea::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::LayoutRequest && watched == foot_ && foot_->sizeHint().height() != foot_->height())
        QTimer::singleShot(0, this, &PanelArea::rearrange);
    auto* panel = qobject_cast<Panel*>(watched);
    // A panel returns to the main window when its own window is closed.
    if (event->type() == QEvent::Close && panel && panel->info().home != PanelHome::window) {
        panel->removeEventFilter(this);
        QTimer::singleShot(0, this, [this, panel] {
            panel->setParent(this);
            panel->hide();
            rearrange();
        });
    }
    return QWidget::eventFilter(watched, event);
}

PanelArea::Border PanelArea::borderAt(QPoint place) const {
    const int column = std::max(places_.upper.left(), places_.lower.left());
    const bool hasColumn = column > places_.big.left();
    if (hasColumn && place.x() >= column - kCardGap && place.x() < column && place.y() < places_.foot.top())
        return Border::column;
    const bool hasBoth = !places_.upper.isEmpty() && !places_.lower.isEmpty();
    if (hasBoth && place.x() >= column && place.y() > places_.upper.bottom() && place.y() < places_.lower.top())
        return Border::cards;
    return Border::none;
}

void PanelArea::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton)
        dragged_ = borderAt(event->position().toPoint());
}

void PanelArea::mouseMoveEvent(QMouseEvent* event) {
    const QPoint place = event->position().toPoint();
    const Border border = dragged_ == Border::none ? borderAt(place) : dragged_;
    if (border == Border::column)
        setCursor(Qt::SplitHCursor);
    else if (border == Border::cards)
        setCursor(Qt::SplitVCursor);
    else
        unsetCursor();
    if (dragged_ == Border::column)
        columnWidth_ = std::max(1, width() - kCardGap - place.x() - kCardGap / 2);
    else if (dragged_ == Border::cards)
        upperShare_ = static_cast<double>(place.y() - places_.upper.top()) /
                      std::max(1, places_.lower.bottom() - places_.upper.top());
    if (dragged_ != Border::none)
        rearrange();
}

void PanelArea::mouseReleaseEvent(QMouseEvent* /*event*/) { dragged_ = Border::none; }

void PanelArea::paintEvent(QPaintEvent* event) {
    const scene::Theme& theme = view_.theme();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(event->rect(), toQColor(theme.window));
    const double edge = std::max(1.0, theme.minimumLine);
    painter.setPen(QPen(toQColor(theme.outlined ? theme.ink : theme.line), edge));
    // At a scale such as 1.5, a device pixel can overlap two logical ones, and more is exposed than Qt reports.
    const int blur = devicePixelRatioF() == std::floor(devicePixelRatioF()) ? 0 : 1;
    const int rim = static_cast<int>(std::ceil(edge)) + blur;
    const int corner = static_cast<int>(std::ceil(kRadius + edge)) + blur;
    const QRect bigPlace = places_.big.united(places_.sentence);
    const QRect stagePlace = hasBig() ? places_.upper : bigPlace;
    const std::pair<QRect, scene::Color> cards[]{{replacement_ ? QRect() : stagePlace, theme.stage},
                                                 {hasBig() ? bigPlace : places_.upper, theme.panel},
                                                 {places_.lower, theme.panel},
                                                 {places_.above, theme.panel},
                                                 {places_.foot, theme.panel}};
    for (const auto& [place, color] : cards) {
        const QRegion exposed = event->region() & place.adjusted(-blur, -blur, blur, blur);
        if (place.isEmpty() || exposed.isEmpty())
            continue;
        // Most repaints expose only a plain part of the card. Filling that is cheaper than drawing the outline.
        const QRegion plain =
            QRegion(place.adjusted(corner, rim, -corner, -rim)) + place.adjusted(rim, corner, -rim, -corner);
        if ((exposed - plain).isEmpty()) {
            painter.fillRect(place, toQColor(color));
            continue;
        }
        painter.setBrush(toQColor(color));
        painter.drawRoundedRect(QRectF(place).adjusted(edge / 2, edge / 2, -edge / 2, -edge / 2), kRadius, kRadius);
    }
    for (const QRect& place : {places_.notes, places_.sentence}) {
        const QRect line(place.left() + 1, place.top(), place.width() - 2, 1);
        if (!replacement_ && !place.isEmpty() && event->region().intersects(line))
            painter.fillRect(line, painter.pen().color());
    }
}

} // namespace raftarium
