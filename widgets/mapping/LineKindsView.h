// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/mapping/MarkedLine.h"

#include <QListWidget>

/// The templates of a log as a table.
namespace raftarium {

class LineAnswers;

/// A row for each kind of line: its count, an example, and its meaning. The selected row is expanded to show its full
/// example and the answers below. Up and Down select a row, Left and Right a word.
class LineKindsView : public QListWidget {
    Q_OBJECT

public:
    /// The theme must outlive it.
    explicit LineKindsView(const scene::Theme& theme, QWidget* parent = nullptr);

    void setTable(raft::LineTable table);
    [[nodiscard]] const raft::LineTable& table() const { return table_; }
    [[nodiscard]] LineAnswers& answers() const { return *answers_; }
    /// The rectangle of a row's word in the viewport.
    [[nodiscard]] QRect placeOf(int row, std::size_t word) const;

signals:
    void chosen(std::size_t kind, std::optional<std::size_t> word);
    void moreWanted();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override { mousePressEvent(event); }
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;

private:
    /// The places of the three columns in the first line of a row.
    struct Columns {
        QRect lines;
        QRect example;
        QRect sentence;
    };

    [[nodiscard]] int lineHeight() const;
    [[nodiscard]] Columns columnsOf(const QRect& row) const;
    [[nodiscard]] QRect placeOfRow(int row) const;
    [[nodiscard]] MarkedLine exampleOf(int row) const;
    [[nodiscard]] const raft::LinePiece* wordAt(QPoint point) const;
    [[nodiscard]] QRect placeOfAnswers() const;
    void arrange();
    void chooseRow(int row, std::optional<std::size_t> word);
    void paintRow(QPainter& painter, int row) const;
    void paintHead() const;

    const scene::Theme& theme_;
    raft::LineTable table_;
    /// The position of the chosen row among those that are shown.
    int open_ = 0;
    QWidget* head_;
    LineAnswers* answers_;
};

} // namespace raftarium
