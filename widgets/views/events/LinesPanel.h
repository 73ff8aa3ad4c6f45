// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/trace/LogSummary.h"
#include "widgets/views/events/EventsView.h"

#include <QWidget>

class QPlainTextEdit;
class QPushButton;
class QToolButton;

/// The log of another program, in step with its run.
namespace raftarium {

class ElidedLabel;
class FindBar;

/// The meaningful lines of a log, below a summary of what the log contains and lacks. The line for the current moment
/// is marked; clicking a different line goes there.
class LinesPanel : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    LinesPanel(Session& session, const Player& player, scene::EventBook& book, const ViewState& view,
               QWidget* parent = nullptr);

    [[nodiscard]] EventsView& list() const { return *list_; }
    /// Sets the log summary in the heading.
    void setSummary(const raft::LogSummary& summary);
    /// Opens the field that finds text in the lines.
    void find();

signals:
    /// The user wants to see the next wrong step.
    void nextWanted();
    /// The user wants to see how correct servers would continue from here.
    void goOnWanted();
    /// The user wants the whole summary.
    void verdictWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();
    void showWholeLine();

    Session& session_;
    ElidedLabel* headline_;
    ElidedLabel* summary_;
    QPushButton* next_;
    QToolButton* goOn_;
    FindBar* find_;
    /// Shows the current line in full if it doesn't fit in the list.
    QPlainTextEdit* whole_;
    EventsView* list_;
};

} // namespace raftarium
