// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/mapping/LineKindsView.h"

#include "widgets/controls/Handlers.h"
#include "widgets/mapping/LineAnswers.h"
#include "widgets/paint/PicturePainter.h"

#include <QPainter>
#include <QScrollBar>

#include <algorithm>

// The list items only provide the row heights and the texts for screen readers. Everything else is drawn here.

namespace raftarium {

/// The maximum number of lines in the open row's example, and the padding around that row's content, in pixels.
static constexpr int kMostExampleLines = 8;
static constexpr int kAround = 8;

LineKindsView::LineKindsView(const scene::Theme& theme, QWidget* parent)
    : QListWidget(parent)
    , theme_(theme)
    , head_(new QWidget(this))
    , answers_(new LineAnswers(viewport())) {
    setObjectName(QStringLiteral("lineKinds"));
    setAccessibleName(tr("Kinds of lines"));
    setAccessibleDescription(tr("Up and Down choose a kind of line, Left and Right a word. Tab leads to the answers."));
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAutoScroll(false);
    setMouseTracking(true);
    new EventHandler(*this, *head_, QEvent::Paint, [this](QEvent& /*event*/) {
        paintHead();
        return true;
    });
    showTips(*viewport(), [this](QPoint point) {
        const raft::LinePiece* piece = wordAt(point);
        return piece ? QString::fromStdString(piece->meaning) : QString();
    });
    connect(this, &QListWidget::currentRowChanged, this, [this](int row) { chooseRow(row, {}); });
    connect(answers_, &LineAnswers::heightChanged, this, &LineKindsView::arrange);
}

void LineKindsView::chooseRow(int row, std::optional<std::size_t> word) {
    if (row < 0)
        return;
    if (static_cast<std::size_t>(row) < table_.rows.size())
        emit chosen(table_.rows[static_cast<std::size_t>(row)].kind, word);
    else
        emit moreWanted();
}

void LineKindsView::setTable(raft::LineTable table) {
    table_ = std::move(table);
    const QSignalBlocker quiet(this);
    const int rows = static_cast<int>(table_.rows.size()) + (table_.more.empty() ? 0 : 1);
    while (count() != rows) {
        if (count() < rows)
            addItem(QString());
        else
            delete takeItem(count() - 1);
    }
    for (int i = 0; i < static_cast<int>(table_.rows.size()); ++i) {
        const raft::LineRow& row = table_.rows[static_cast<std::size_t>(i)];
        QString example;
        QString word;
        for (const raft::LinePiece& piece : row.pieces) {
            const QString text =
                QString::fromStdString(piece.text + (piece.meaning.empty() ? "" : " (" + piece.meaning + ")"));
            example += text;
            if (row.kind == table_.kind && table_.word && piece.word == table_.word)
                word = text + QStringLiteral(". ");
        }
        item(i)->setData(Qt::AccessibleTextRole,
                         word + tr("%1. Says: %2. Lines: %3")
                                    .arg(example, QString::fromStdString(row.sentence), QString::number(row.lines)));
        open_ = row.kind == table_.kind ? i : open_;
    }
    if (!table_.more.empty())
        item(rows - 1)->setData(Qt::AccessibleTextRole, QString::fromStdString(table_.more));
    const int top = placeOfRow(open_).top();
    setCurrentRow(open_);
    answers_->setTable(table_);
    answers_->putAfter(this);
    arrange();
    if (!isVisible())
        return;
    // Keep the row under the pointer, even though the open row above it has closed.
    verticalScrollBar()->setValue(verticalScrollBar()->value() + placeOfRow(open_).top() - top);
    scrollToItem(item(open_));
}

int LineKindsView::lineHeight() const { return std::max(30, fontMetrics().height() * 3 / 2 + 2); }

LineKindsView::Columns LineKindsView::columnsOf(const QRect& row) const {
    const int gap = fontMetrics().height();
    const QRect lines(row.left(), row.top(), fontMetrics().horizontalAdvance(QStringLiteral("000000")) + kAround,
                      lineHeight());
    const int sentence = row.width() * 3 / 10;
    const QRect example(lines.right() + gap, row.top(), row.width() - lines.width() - 2 * gap - sentence - kAround,
                        lineHeight());
    return {lines, example, {example.right() + gap, row.top(), sentence, lineHeight()}};
}

QRect LineKindsView::placeOfRow(int row) const {
    const QRect place = visualItemRect(item(row));
    return {0, place.top(), viewport()->width(), place.height()};
}

MarkedLine LineKindsView::exampleOf(int row) const {
    const int above = row == open_ ? kAround / 2 : 0;
    return {table_.rows[static_cast<std::size_t>(row)].pieces, font(),
            columnsOf(placeOfRow(row).translated(0, above)).example, row == open_ ? kMostExampleLines : 1};
}

QRect LineKindsView::placeOf(int row, std::size_t word) const { return exampleOf(row).placeOf(word); }

const raft::LinePiece* LineKindsView::wordAt(QPoint point) const {
    const int row = indexAt(point).row();
    return row >= 0 && static_cast<std::size_t>(row) < table_.rows.size() ? exampleOf(row).wordAt(point) : nullptr;
}

/// Below the example of the open row, and below its sentence.
QRect LineKindsView::placeOfAnswers() const {
    const Columns columns = columnsOf(placeOfRow(open_));
    QFont bold = font();
    bold.setBold(true);
    const QString sentence = QString::fromStdString(table_.rows[static_cast<std::size_t>(open_)].sentence);
    const int words = QFontMetrics(bold).boundingRect(columns.sentence, Qt::TextWordWrap, sentence).height();
    const int top =
        std::max(exampleOf(open_).bounds().bottom(), columns.sentence.top() + words + lineHeight() / 2) + kAround / 2;
    const int width = columns.sentence.right() - columns.example.left();
    return {columns.example.left(), top, width, answers_->heightForWidth(width)};
}

void LineKindsView::arrange() {
    setViewportMargins(0, lineHeight(), 0, 0);
    head_->setGeometry(viewport()->x(), viewport()->y() - lineHeight(), viewport()->width(), lineHeight());
    answers_->setVisible(!table_.rows.empty());
    if (table_.rows.empty())
        return;
    const int height = placeOfAnswers().bottom() + kAround + 2 - placeOfRow(open_).top();
    for (int i = 0; i < count(); ++i)
        item(i)->setSizeHint({0, i == open_ ? height : lineHeight()});
    doItemsLayout();
    verticalScrollBar()->setSingleStep(lineHeight());
    answers_->setGeometry(placeOfAnswers());
    viewport()->update();
}

void LineKindsView::resizeEvent(QResizeEvent* event) {
    QListWidget::resizeEvent(event);
    arrange();
    // The first rows matter most, so keep them visible if possible.
    verticalScrollBar()->setValue(0);
    scrollToItem(item(open_));
}

void LineKindsView::scrollContentsBy(int dx, int dy) {
    QListWidget::scrollContentsBy(dx, dy);
    if (!table_.rows.empty())
        answers_->setGeometry(placeOfAnswers());
}

void LineKindsView::mousePressEvent(QMouseEvent* event) {
    const raft::LinePiece* piece = wordAt(event->pos());
    chooseRow(indexAt(event->pos()).row(), piece ? piece->word : std::nullopt);
}

void LineKindsView::mouseMoveEvent(QMouseEvent* event) {
    viewport()->setCursor(wordAt(event->pos()) ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void LineKindsView::keyPressEvent(QKeyEvent* event) {
    const bool isRight = event->key() == Qt::Key_Right;
    // Keys that an answer does not handle go to the dialog.
    if (!hasFocus() && answers_->isAncestorOf(window()->focusWidget()))
        return event->ignore();
    if ((!isRight && event->key() != Qt::Key_Left) || table_.rows.empty())
        return QListWidget::keyPressEvent(event);
    const std::vector<raft::LinePiece>& pieces = table_.rows[static_cast<std::size_t>(open_)].pieces;
    const auto words = static_cast<std::size_t>(
        std::count_if(pieces.begin(), pieces.end(), [](const raft::LinePiece& each) { return each.word.has_value(); }));
    // Wrapping from the last word to the first passes through "no word selected".
    const std::size_t next = (table_.word.value_or(words) + (isRight ? 1 : words)) % (words + 1);
    chooseRow(open_, next < words ? std::optional(next) : std::nullopt);
}

void LineKindsView::paintHead() const {
    QPainter painter(head_);
    const Columns columns = columnsOf(head_->rect());
    painter.setPen(toQColor(theme_.soft));
    painter.drawText(columns.lines, Qt::AlignRight | Qt::AlignVCenter, tr("lines"));
    painter.drawText(columns.example, Qt::AlignVCenter, tr("of this kind"));
    painter.drawText(columns.sentence, Qt::AlignVCenter, tr("say"));
    painter.fillRect(0, head_->height() - 2, head_->width(), 1, toQColor(theme_.line));
}

void LineKindsView::paintEvent(QPaintEvent* event) {
    QPainter painter(viewport());
    for (int row = 0; row < count(); ++row) {
        if (placeOfRow(row).intersects(event->rect()))
            paintRow(painter, row);
    }
}

void LineKindsView::paintRow(QPainter& painter, int row) const {
    const bool isMore = static_cast<std::size_t>(row) == table_.rows.size();
    const raft::LineRow more{.lines = table_.moreLines};
    const raft::LineRow& shown = isMore ? more : table_.rows[static_cast<std::size_t>(row)];
    const Columns columns = columnsOf(placeOfRow(row).translated(0, row == open_ ? kAround / 2 : 0));
    if (row == open_) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(toQColor(theme_.accent), hasFocus() ? 2 : 1));
        painter.setBrush(toQColor(scene::blended(scene::faded(theme_.accent, 0.1), theme_.stage)));
        painter.drawRoundedRect(placeOfRow(row).adjusted(1, 1, -1, -1), 7, 7);
    }
    QFont strong = font();
    strong.setWeight(QFont::DemiBold);
    painter.setFont(shown.tells ? strong : font());
    painter.setPen(toQColor(shown.tells ? theme_.ink : theme_.soft));
    painter.drawText(columns.lines, Qt::AlignRight | Qt::AlignVCenter, QString::number(shown.lines));
    const QString sentence = QString::fromStdString(shown.sentence);
    const QRect words = columns.sentence.adjusted(0, (lineHeight() - fontMetrics().height()) / 2, 0, 0);
    painter.drawText(words, Qt::TextDontClip | (row == open_ ? Qt::TextWordWrap : Qt::TextSingleLine),
                     row == open_ ? sentence
                                  : painter.fontMetrics().elidedText(sentence, Qt::ElideRight, words.width()));
    if (!isMore)
        return exampleOf(row).paint(painter, theme_, row == open_ ? table_.word : std::nullopt);
    painter.setFont(strong);
    painter.setPen(toQColor(theme_.accent));
    painter.drawText(columns.example, Qt::AlignVCenter, QString::fromStdString(table_.more));
}

} // namespace raftarium
