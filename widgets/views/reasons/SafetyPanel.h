// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/trace/LogSummary.h"
#include "widgets/playback/Session.h"
#include "widgets/playback/ViewState.h"
#include "widgets/scene/frame/EventBook.h"
#include "widgets/scene/panels/RulePage.h"
#include "widgets/scene/words/PanelContent.h"

#include <QScrollArea>

#include <vector>

class QFrame;
class QLabel;
class QPushButton;

/// Whether the run upholds Raft's safety properties.
namespace raftarium {

class ThrottledUpdate;

/// Shows the five properties of Figure 3 and linearizability at the current moment. A broken one is on a card with its
/// witnesses and the rule that was turned off. For a log, it lists the wrong steps and what the lines don't reveal.
class SafetyPanel : public QScrollArea {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    SafetyPanel(Session& session, scene::EventBook& book, const ViewState& view, QWidget* parent = nullptr);

    /// Scrolls to the result: the broken property, or that all hold.
    void showVerdict();
    /// Shows only what the filter accepts, and returns how much that is.
    std::size_t search(const scene::TextFilter& filter);
    /// Sets the summary of what a log's lines contain and lack.
    void setSummary(const raft::LogSummary& summary);

signals:
    /// The user asked to go to just after this event.
    void eventWanted(raft::EventIndex event);

private:
    QFrame* makeCard();
    void refresh();
    void showLog(const std::vector<const raft::Bookmark*>& wrong);
    void showSummary();
    void showViolation(const raft::Violation& violation);
    void showProperties(const scene::SafetyState& safety);
    [[nodiscard]] QString witnessLine(std::size_t number, raft::EventIndex event) const;

    Session& session_;
    scene::EventBook& book_;
    const ViewState& view_;
    QLabel* heading_;
    QLabel* steps_;
    QLabel* summary_;
    raft::LogSummary logSummary_;
    scene::TextFilter filter_;
    std::size_t found_ = 0;
    QFrame* card_;
    QLabel* broken_;
    QLabel* witnesses_;
    QLabel* leftOut_;
    QPushButton* follow_;
    QLabel* properties_;
    /// The event that broke the property on the card.
    raft::EventIndex event_ = 0;
    ThrottledUpdate* updater_;
};

} // namespace raftarium
