// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/exercises/ExerciseRows.h"

#include "widgets/controls/Setup.h"
#include "widgets/paint/PicturePainter.h"
#include "widgets/text/Catalogue.h"
#include "widgets/text/JoinedText.h"

#include <QAbstractButton>
#include <QGridLayout>
#include <QPainter>

namespace raftarium {

namespace exercises = raft::exercises;

class ExerciseRows::Cell : public QAbstractButton {
public:
    /// The index 0 is the row's label.
    Cell(ExerciseRows& rows, const exercises::Row& row, raft::Index index)
        : rows_(rows)
        , row_(row)
        , index_(index)
        , pick_(rows.practice_.exercise().pickAt(row, index))
        , term_(index == 0 ? 0 : row.terms[index - row.firstIndex]) {
        const QString label = sayText(row.label);
        setObjectName(QStringLiteral("cell%1.%2").arg(row.server).arg(index));
        setText(index == 0 ? label : QString::number(term_));
        setAccessibleName(index == 0 ? label
                                     : clauses({label, sayText({QT_TRANSLATE_NOOP("text", "index %1, term %2"),
                                                                {raft::number(index), raft::number(term_)}})}));
        // A click anywhere in a row picks its server, but only the name shows that.
        setCheckable(pick_ && (pick_->of == exercises::Pick::Of::entry || index == 0));
        setFocusPolicy(isCheckable() ? Qt::TabFocus : Qt::NoFocus);
        if (!pick_)
            return;
        setCursor(Qt::PointingHandCursor);
        connect(this, &QAbstractButton::clicked, &rows, [&rows, pick = *pick_] { emit rows.picked(pick); });
    }

    void showMark() {
        mark_ = rows_.practice_.markAt(row_, index_);
        setChecked(pick_ && rows_.practice_.given().contains(*pick_));
        setToolTip(sayText(exercises::kMarkWords.at(static_cast<std::size_t>(mark_))));
        update();
    }

    void setSide(int side) {
        setFixedHeight(side);
        if (term_ != 0)
            return setFixedWidth(side * 5 / 4);
        setMinimumWidth(QFontMetrics(fontOf(0.4)).horizontalAdvance(text()) + side);
    }

protected:
    void paintEvent(QPaintEvent* /*event*/) override {
        const scene::Theme& theme = rows_.view_.theme();
        const QRectF frame = QRectF(rect()).adjusted(1.5, 1.5, -1.5, -1.5);
        const QRectF inside = frame.adjusted(3, 3, -3, -3);
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(toQColor(theme.line));
        painter.setBrush(toQColor(term_ == 0 ? theme.panel : theme.term(term_).fill));
        if (term_ != 0 || isCheckable())
            painter.drawRoundedRect(inside, 5, 5);
        painter.setPen(toQColor(term_ == 0 ? theme.ink : theme.term(term_).ink));
        painter.setFont(fontOf(0.4));
        painter.drawText(inside, Qt::AlignCenter, text());
        if (hasFocus())
            paintFocus(painter, theme, inside, 5);
        if (mark_ == exercises::Mark::none)
            return;
        const QColor color = toQColor(mark_ >= exercises::Mark::wrong ? theme.danger : theme.ink);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(color, 2.5, mark_ == exercises::Mark::missed ? Qt::DotLine : Qt::SolidLine));
        painter.drawRoundedRect(frame, 7, 7);
        const QRectF badge(width() - 0.42 * height(), 0, 0.42 * height(), 0.42 * height());
        painter.setPen(toQColor(theme.stage));
        painter.setBrush(color);
        painter.drawEllipse(badge);
        painter.setFont(fontOf(0.3));
        painter.drawText(badge, Qt::AlignCenter,
                         QString::fromUtf8(exercises::kMarkSigns.at(static_cast<std::size_t>(mark_))));
    }

private:
    QFont fontOf(double share) const {
        QFont sized = font();
        sized.setBold(true);
        sized.setPixelSize(std::max(9, static_cast<int>(share * height())));
        return sized;
    }

    ExerciseRows& rows_;
    exercises::Row row_;
    raft::Index index_;
    std::optional<exercises::Pick> pick_;
    raft::Term term_;
    exercises::Mark mark_ = exercises::Mark::none;
};

ExerciseRows::ExerciseRows(const exercises::Practice& practice, const ViewState& view)
    : practice_(practice)
    , view_(view) {
    const exercises::Exercise& exercise = practice.exercise();
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins({});
    grid->setSpacing(0);
    const auto columns = static_cast<int>(exercise.lastIndex());
    for (int index = 0; index <= columns && columns > 0; ++index)
        grid->addWidget(styled("quiet", new QLabel(index == 0 ? sayText(QT_TRANSLATE_NOOP("text", "Index"))
                                                              : QString::number(index))),
                        0, index, Qt::AlignCenter);
    grid->setColumnStretch(columns + 1, 1);
    for (const exercises::Row& row : exercise.rows) {
        const int line = grid->rowCount();
        for (raft::Index index = 0; index < row.firstIndex + row.terms.size();
             index = std::max(index + 1, row.firstIndex))
            grid->addWidget(cells_.emplace_back(new Cell(*this, row, index)), line, static_cast<int>(index));
    }
}

void ExerciseRows::showMarks() {
    for (Cell* cell : cells_)
        cell->showMark();
}

void ExerciseRows::fitInto(QSize room) {
    const exercises::Exercise& exercise = practice_.exercise();
    const auto columns = static_cast<int>(exercise.lastIndex());
    const int side = std::clamp(
        std::min(room.height() / static_cast<int>(exercise.rows.size() + 1), room.width() * 4 / 5 / (columns + 4)), 28,
        84);
    for (Cell* cell : cells_)
        cell->setSide(side);
    // An index between the log and the message has no cell.
    for (int index = 1; index <= columns; ++index)
        static_cast<QGridLayout*>(layout())->setColumnMinimumWidth(index, side * 5 / 4);
}

} // namespace raftarium
