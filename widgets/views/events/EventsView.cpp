// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/views/events/EventsView.h"

#include "raftcore/trace/Trace.h"
#include "widgets/controls/Handlers.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"
#include "widgets/text/TimeWords.h"
#include "widgets/views/events/LogLine.h"
#include "widgets/views/stage/AccessibleItems.h"

#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QFontMetrics>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>

// Paints rows directly from the events; the scroll bar counts rows, not pixels.

namespace raftarium {

static constexpr int kMargin = 18;
static constexpr int kColumnGap = 10;

/// The horizontal positions of a row's parts.
struct EventsView::Columns {
    int time;
    int server;
    int text;
    int right;
};

EventsView::EventsView(const Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
                       QWidget* parent)
    : QAbstractScrollArea(parent)
    , session_(session)
    , player_(player)
    , book_(book)
    , view_(view)
    , rows_(session) {
    setObjectName(QStringLiteral("events"));
    setAccessibleName(tr("Events"));
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setAutoFillBackground(false);
    connect(&session, &Session::structureChanged, this, &EventsView::changeRows);
    connect(&session, &Session::runReplaced, this, [this] { following_ = true; });
    connect(&session, &Session::momentStays, this, [this] {
        // The moment also changes between two events, but this list does not.
        if (isVisible() && updatedAt_ != std::pair(session_.events(), session_.shown()))
            updateRows();
    });
    connect(&view, &ViewState::themeChanged, viewport(), qOverload<>(&QWidget::update));
    connect(&view, &ViewState::optionsChanged, this, &EventsView::filter);
    connect(&player, &Player::stateChanged, this, &EventsView::updateRows);
    showTips(*viewport(), [this](QPoint place) {
        const auto row = rowAt(place.y());
        return row ? sentence(*row) : QString();
    });
    new AccessibleItems(
        *this, session, player, view, [this] { return findItems(); },
        [this](const scene::Id& id) { emit eventWanted(id.number); });
}

std::vector<AccessibleItem> EventsView::findItems() const {
    std::vector<AccessibleItem> parts;
    const auto [first, end] = visibleRows();
    for (std::size_t row = first; row < end; ++row) {
        parts.push_back({{scene::Subject::event, 0, 0, rows_.eventAt(row)},
                         rowText(row),
                         rowPlace(row).translated(viewport()->pos()),
                         presentRow() == row});
    }
    return parts;
}

int EventsView::rowHeight() const { return fontMetrics().height() + 10; }

void EventsView::setWithoutHeartbeats(bool without) {
    withoutHeartbeats_ = without;
    filter();
}

void EventsView::filter() {
    const bool wanted = withoutHeartbeats_ || view_.options().hideHeartbeats;
    if (rows_.interestingOnly() != wanted) {
        rows_.setInterestingOnly(wanted);
        emit rowsReplaced();
    }
    updateRows();
}

void EventsView::changeRows() {
    updatedAt_.reset();
    rows_.setExtraEvent({});
    emit rowsReplaced();
}

void EventsView::updateRows() {
    updatedAt_ = {session_.events(), session_.shown()};
    // While the run is paused, list the event that the other views explain, even if it is a heartbeat. During playback
    // it would come and go.
    const bool isPaused = session_.events() > 0 && !player_.isPlaying();
    if (rows_.setExtraEvent(isPaused ? std::optional(session_.events() - 1) : std::nullopt) && found_)
        emit rowsReplaced();
    measure();
    follow();
    viewport()->update();
}

void EventsView::measure() {
    const int page = std::max(1, viewport()->height() / rowHeight());
    const auto count = static_cast<int>(std::min<std::size_t>(rows_.count(), 2'000'000'000));
    scrollsItself_ = true;
    verticalScrollBar()->setPageStep(page);
    verticalScrollBar()->setRange(0, std::max(0, count - page));
    scrollsItself_ = false;
}

std::optional<std::size_t> EventsView::presentRow() const {
    if (session_.events() == 0)
        return std::nullopt;
    const std::size_t row = rows_.rowsBefore(session_.events() - 1);
    if (row >= rows_.count() || rows_.eventAt(row) != session_.events() - 1)
        return std::nullopt;
    return row;
}

void EventsView::follow() {
    const std::size_t before = rows_.rowsBefore(session_.events());
    if (following_ && before > 0)
        showRow(before - 1);
}

void EventsView::showRow(std::size_t row) {
    const int page = verticalScrollBar()->pageStep();
    const int wanted = static_cast<int>(row);
    const int top = verticalScrollBar()->value();
    scrollsItself_ = true;
    if (wanted < top)
        verticalScrollBar()->setValue(wanted);
    else if (wanted >= top + page)
        verticalScrollBar()->setValue(wanted - page + 1);
    scrollsItself_ = false;
}

void EventsView::scrollContentsBy(int /*dx*/, int /*dy*/) {
    if (!scrollsItself_) {
        // Scrolling the present event out of view stops following; scrolling it back into view resumes it.
        const auto [first, last] = visibleRows();
        const std::size_t before = rows_.rowsBefore(session_.events());
        following_ = before == 0 || (before - 1 >= first && before - 1 < last);
    }
    viewport()->update();
}

std::pair<std::size_t, std::size_t> EventsView::visibleRows() const {
    const auto first = static_cast<std::size_t>(verticalScrollBar()->value());
    const auto page = static_cast<std::size_t>(viewport()->height() / rowHeight());
    return {std::min(first, rows_.count()), std::min(first + page, rows_.count())};
}

QRect EventsView::rowPlace(std::size_t row) const {
    const int line = static_cast<int>(row) - verticalScrollBar()->value();
    return {0, line * rowHeight(), viewport()->width(), rowHeight()};
}

std::optional<std::size_t> EventsView::rowAt(int y) const {
    const int line = verticalScrollBar()->value() + y / rowHeight();
    const auto row = static_cast<std::size_t>(line);
    return y >= 0 && row < rows_.count() ? std::optional(row) : std::nullopt;
}

void EventsView::showLines() {
    showsLines_ = true;
    setObjectName(QStringLiteral("lines"));
    setAccessibleName(tr("Lines of the log"));
}

const raft::Observation* EventsView::lineOf(std::size_t row) const {
    return showsLines_ ? raft::saidOf(session_.timeline().history().actions(), rows_.eventAt(row)) : nullptr;
}

QString EventsView::rowText(std::size_t row) const {
    if (const raft::Observation* said = lineOf(row); said && !said->text.empty())
        return labelled(tr("Line %1").arg(said->line), QString::fromStdString(said->text.text()));
    const scene::ExplainedEvent& explained = book_.at(rows_.eventAt(row));
    QStringList parts{timeWords(explained.event.record.time), headlineWords(explained.headline)};
    if (!explained.explanation.rules.empty()) {
        const raft::RuleText& rule = raft::ruleText(explained.explanation.rules.front());
        parts += {translatedTemplate(rule.title), sectionWords(rule.section)};
    }
    return parts.join(QStringLiteral(" · "));
}

QString EventsView::sentence(std::size_t row) const {
    if (const raft::Observation* said = lineOf(row); said && !said->text.empty())
        return QString::fromStdString(said->text.text());
    return sayText(book_.at(rows_.eventAt(row)).explanation.sentence);
}

void EventsView::setFound(std::optional<std::size_t> row) {
    found_ = row;
    if (row) {
        following_ = false;
        showRow(*row);
    }
    viewport()->update();
}

void EventsView::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(viewport());
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(font());
    if (rows_.count() == 0) {
        painter.setPen(toQColor(view_.theme().soft));
        painter.drawText(viewport()->rect().adjusted(kMargin, 6, -kMargin, 0), Qt::AlignTop | Qt::TextWordWrap,
                         tr("Events are listed here as they happen. Press Space to play."));
        return;
    }
    const QFontMetrics metrics(font());
    Columns columns{};
    columns.time = kMargin - 6;
    columns.server =
        columns.time + metrics.horizontalAdvance(timeWords(session_.timeline().history().knownTime())) + kColumnGap + 2;
    columns.text = columns.server + metrics.horizontalAdvance(QStringLiteral("S88")) + kColumnGap;
    columns.right = viewport()->width() - kMargin + 4;
    const auto first = static_cast<std::size_t>(verticalScrollBar()->value());
    const std::size_t end = std::min(rows_.count(), visibleRows().second + 1);
    for (std::size_t row = first; row < end; ++row)
        paintRow(painter, row, columns);
}

void EventsView::paintRow(QPainter& painter, std::size_t row, const Columns& columns) const {
    const scene::Theme& theme = view_.theme();
    const QRect place = rowPlace(row);
    const scene::ExplainedEvent& explained = book_.at(rows_.eventAt(row));
    const bool present = presentRow() == row;
    const bool future = rows_.eventAt(row) >= session_.events();
    if (present || found_ == row) {
        const bool edged = found_ == row || theme.outlined;
        painter.setPen(edged ? QPen(toQColor(theme.accent), 1.5) : QPen(Qt::NoPen));
        painter.setBrush(present ? toQColor(scene::faded(theme.accent, 0.14)) : QColor(Qt::transparent));
        painter.drawRoundedRect(QRectF(place).adjusted(kMargin - 12, 0.5, -kMargin + 12, -0.5), 6, 6);
    }
    if (const raft::Observation* said = lineOf(row))
        return paintLine(painter, *said, place, present);
    const auto text = [&](int left, int right, const QString& words, QFont::Weight weight, scene::Color color,
                          Qt::Alignment side) {
        QFont font = this->font();
        font.setWeight(weight);
        painter.setFont(font);
        painter.setPen(toQColor(color));
        const QRect box(left, place.y(), right - left, place.height());
        painter.drawText(box, side | Qt::AlignVCenter | Qt::TextSingleLine,
                         QFontMetrics(font).elidedText(words, Qt::ElideRight, box.width()));
    };
    const auto& rules = explained.explanation.rules;
    const QString section = rules.empty() ? QString() : sectionWords(raft::ruleText(rules.front()).section);
    const int sectionWidth = section.isEmpty() ? 0 : fontMetrics().horizontalAdvance(section);
    const scene::Color ink = future ? theme.soft : theme.ink;
    text(columns.time, columns.server - kColumnGap, timeWords(explained.event.record.time), QFont::Normal, theme.soft,
         Qt::AlignRight);
    const QString server = QString::fromStdString(explained.headline.server);
    text(columns.server, columns.text - 4, server, QFont::Bold, ink, Qt::AlignLeft);
    text(server.isEmpty() ? columns.server : columns.text, columns.right - sectionWidth - kColumnGap,
         sayText(explained.headline.text), present ? QFont::DemiBold : QFont::Normal, ink, Qt::AlignLeft);
    text(columns.right - sectionWidth - 1, columns.right + 1, section, QFont::Normal, theme.soft, Qt::AlignRight);
}

/// Paints the line number, marked if a caption reports an error there, and the line as it was printed.
void EventsView::paintLine(QPainter& painter, const raft::Observation& said, const QRect& place, bool isPresent) const {
    const scene::Theme& theme = view_.theme();
    // One line can describe several events, for example that a server restarted, and in which state. The later events
    // show their meaning instead of the line. So do events that are only inferred from it, such as the sending of a
    // message that arrives.
    const std::size_t row = *rowAt(place.center().y());
    const raft::Observation* before = row == 0 ? nullptr : lineOf(row - 1);
    const bool isFirst = !said.text.empty() && (!before || before->line != said.line || before->text.empty());
    std::size_t last = row;
    for (const raft::Observation* next = &said; next && next->line == said.line;)
        next = ++last < rows_.count() ? lineOf(last) : nullptr;
    const raft::EventIndex first = rows_.eventAt(row) + 1;
    const raft::EventIndex end = rows_.eventAt(last - 1) + 1;
    const std::vector<const raft::Bookmark*> captions = raft::wrongSteps(session_.timeline());
    const bool isMarked = std::any_of(captions.begin(), captions.end(), [first, end](const raft::Bookmark* each) {
        return each->events >= first && each->events <= end;
    });
    const QString number = QString::number(said.line);
    const int left = kMargin - 6;
    const int width = fontMetrics().horizontalAdvance(QStringLiteral("× 888888"));
    QFont font = this->font();
    font.setWeight(isPresent || isMarked ? QFont::DemiBold : QFont::Normal);
    painter.setFont(font);
    painter.setPen(toQColor(isMarked ? theme.danger : theme.soft));
    if (isFirst)
        painter.drawText(QRect(left, place.y(), width, place.height()), Qt::AlignRight | Qt::AlignVCenter,
                         isMarked ? QStringLiteral("× ") + number : number);
    const QRect box(left + width + kColumnGap, place.y(), place.width() - left - width - kColumnGap - kMargin,
                    place.height());
    painter.setPen(toQColor(!isFirst || rows_.eventAt(row) >= session_.events() ? theme.soft : theme.ink));
    if (isFirst)
        return drawLogLine(painter, box, said, theme);
    const QString meaning = headlineWords(book_.at(rows_.eventAt(row)).headline);
    painter.drawText(box, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(meaning, Qt::ElideRight, box.width()));
}

void EventsView::showEvent(QShowEvent* event) {
    QAbstractScrollArea::showEvent(event);
    updateRows();
}

void EventsView::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    measure();
    follow();
}

void EventsView::mousePressEvent(QMouseEvent* event) {
    const auto row = rowAt(event->position().toPoint().y());
    if (event->button() == Qt::LeftButton && row)
        emit eventWanted(rows_.eventAt(*row));
}

void EventsView::keyPressEvent(QKeyEvent* event) {
    const std::size_t before = rows_.rowsBefore(session_.events());
    following_ = following_ || event->key() == Qt::Key_Up || event->key() == Qt::Key_Down;
    if (event->matches(QKeySequence::Copy))
        copySentence();
    else if (event->key() == Qt::Key_Up && before > 1)
        emit eventWanted(rows_.eventAt(before - 2));
    else if (event->key() == Qt::Key_Down && before < rows_.count())
        emit eventWanted(rows_.eventAt(before));
    else
        QAbstractScrollArea::keyPressEvent(event);
}

void EventsView::copySentence() const {
    if (session_.events() > 0)
        QApplication::clipboard()->setText(sayText(book_.at(session_.events() - 1).explanation.sentence));
}

void EventsView::contextMenuEvent(QContextMenuEvent* event) {
    const bool byKey = event->reason() == QContextMenuEvent::Keyboard;
    const auto row = byKey ? presentRow() : rowAt(event->pos().y());
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    if (row) {
        const QString words = sentence(*row);
        const raft::EventIndex wanted = rows_.eventAt(*row);
        menu->addAction(tr("Go to this moment"), this, [this, wanted] { emit eventWanted(wanted); });
        menu->addAction(tr("Copy the sentence"), this, [words] { QApplication::clipboard()->setText(words); });
    }
    menu->addAction(tr("Find…") + QLatin1Char('\t') +
                        QKeySequence(QKeySequence::Find).toString(QKeySequence::NativeText),
                    this, &EventsView::findWanted);
    menu->popup(byKey ? viewport()->mapToGlobal(rowPlace(row.value_or(0)).center()) : event->globalPos());
}

} // namespace raftarium
