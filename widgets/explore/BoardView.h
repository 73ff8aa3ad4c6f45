// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/paint/PicturePainter.h"
#include "widgets/playback/Player.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/panels/Board.h"

#include <QWidget>

class QMenu;

namespace raftarium {

struct AccessibleItem;

/// Rows into which the user writes logs, terms, the leader, stopped servers and the commit mark.
class BoardView : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    BoardView(const Session& session, const Player& player, const ViewState& view);

    [[nodiscard]] const scene::Board& board() const { return board_; }
    [[nodiscard]] const scene::Picture& picture() const { return picture_; }
    [[nodiscard]] QRect placeOf(const scene::Id& id) const;

    // ---- Each of these is an edit, within the limits of a table.
    void setBoard(scene::Board board);
    void setFirstIndex(raft::Index index);
    /// 0 allows any.
    void setLastTerm(raft::Term term);
    void setServers(std::size_t servers);

    /// Marks these cells as the cause of a "no" or an error, until the next edit.
    void mark(const std::vector<raft::TableCell>& cells);

    [[nodiscard]] QSize minimumSizeHint() const override { return {240, 160}; }

signals:
    void edited();
    /// Pasted text is not a table.
    void refused(const raft::Error& error);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    void refresh();
    void edit(const std::function<void()>& change);
    void undo();
    [[nodiscard]] std::vector<AccessibleItem> findItems() const;
    [[nodiscard]] int row() const { return static_cast<int>(board_.cursor.server) - 1; }
    /// From 0; -1 on the server's term.
    [[nodiscard]] int column() const;
    [[nodiscard]] raft::Term termAt(const scene::Id& id) const;
    void moveTo(int row, int column);
    void choose(const scene::Id& id);
    bool takeKey(int key);
    void write(raft::Term term);
    void toggleLeader();
    void toggleStopped();
    void toggleOpen();
    void offerLedTerms(QMenu& menu);
    void toggleCommitted(raft::Index index);
    void paste();

    const ViewState& view_;
    scene::Board board_{{raft::LogTable(5)}};
    /// The board before each edit.
    std::vector<scene::Board> history_;
    /// True after the first digit in a cell: the next one makes a term of two digits.
    bool isTyping_ = false;
    scene::Picture picture_;
    PicturePainter painter_;
};

} // namespace raftarium
