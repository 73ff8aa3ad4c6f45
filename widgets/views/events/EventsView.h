// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/views/events/EventRows.h"

#include <QAbstractScrollArea>

#include <optional>
#include <utility>

/// Lists the events of a run in words.
namespace raftarium {

struct AccessibleItem;

/// A list of events, oldest first, with the last played one marked. Only visible rows are turned into text, so it stays
/// fast however long the run is. It follows the present moment unless the user scrolls away.
class EventsView : public QAbstractScrollArea {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    EventsView(const Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
               QWidget* parent = nullptr);

    [[nodiscard]] const EventRows& rows() const { return rows_; }
    /// The row of the last played event; nothing if it is not listed or there is none.
    [[nodiscard]] std::optional<std::size_t> presentRow() const;
    /// The visible rows: the first, and one past the last.
    [[nodiscard]] std::pair<std::size_t, std::size_t> visibleRows() const;
    /// The rectangle of a row in the viewport.
    [[nodiscard]] QRect rowPlace(std::size_t row) const;
    /// The text of a row for screen readers and search: time, server, what happened, sections.
    [[nodiscard]] QString rowText(std::size_t row) const;
    /// The full sentence for a row's event.
    [[nodiscard]] QString sentence(std::size_t row) const;
    /// True while the view follows the present moment.
    [[nodiscard]] bool isFollowing() const { return following_; }

    /// Shows the lines of the log that the run comes from, instead of what they mean.
    void showLines();
    /// Leaves out events that only reset timers, except for the last event while the run is paused. The view's option
    /// to hide heartbeats does the same.
    void setWithoutHeartbeats(bool without);
    /// Marks a row as the search result.
    void setFound(std::optional<std::size_t> row);

public slots:
    /// Copies the sentence of the last played event to the clipboard.
    void copySentence() const;

signals:
    /// The user asked to go to just after this event.
    void eventWanted(raft::EventIndex event);
    void findWanted();
    /// The list has different rows now, so search results are invalid.
    void rowsReplaced();

protected:
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;

private:
    struct Columns;

    [[nodiscard]] std::vector<AccessibleItem> findItems() const;
    void updateRows();
    void changeRows();
    void filter();
    void measure();
    void follow();
    void showRow(std::size_t row);
    void paintRow(QPainter& painter, std::size_t row, const Columns& columns) const;
    /// The log line for a row; null if its event does not come from a line.
    [[nodiscard]] const raft::Observation* lineOf(std::size_t row) const;
    void paintLine(QPainter& painter, const raft::Observation& said, const QRect& place, bool isPresent) const;
    [[nodiscard]] std::optional<std::size_t> rowAt(int y) const;
    [[nodiscard]] int rowHeight() const;

    const Session& session_;
    const Player& player_;
    scene::EventBook& book_;
    const ViewState& view_;
    EventRows rows_;
    std::optional<std::size_t> found_;
    /// How many events had happened and were shown when the rows were last updated; none if they must be updated again.
    std::optional<std::pair<raft::EventIndex, raft::EventIndex>> updatedAt_;
    bool following_ = true;
    bool withoutHeartbeats_ = false;
    bool showsLines_ = false;
    /// True while the view itself scrolls, so that this does not count as scrolling by the user.
    bool scrollsItself_ = false;
};

} // namespace raftarium
