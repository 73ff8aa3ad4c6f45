// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/scene/words/Differences.h"
#include "widgets/views/events/SentenceView.h"
#include "widgets/views/stage/StageView.h"

#include <QWidget>

#include <array>

class QGridLayout;
class QLabel;

/// Two futures side by side.
namespace raftarium {

/// Shows the branch that the user is on beside another one at the same logical time, and lists what differs. A click on
/// a side makes it the branch that commands, keys and menus act on; the sides stay where they are.
class ComparisonView : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object. The session must compare two branches.
    ComparisonView(Session& session, Player& player, ViewState& view, const scene::FrameMaker& frames,
                   scene::EventBook& book, QWidget* parent = nullptr);

    /// The stage on the left (0) or on the right (1).
    [[nodiscard]] StageView& stage(std::size_t side) { return *sides_.at(side).stage; }
    /// The stage of the branch that commands act on.
    [[nodiscard]] StageView& activeStage();
    /// The lines of the list, as shown: what, left, right.
    [[nodiscard]] const std::vector<scene::Difference>& differences() const { return differences_; }

signals:
    void nextWanted();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Side {
        raft::BranchVersion version;
        QWidget* frame = nullptr;
        QLabel* name = nullptr;
        QLabel* firstAction = nullptr;
        StageView* stage = nullptr;
        SentenceView* sentence = nullptr;
    };

    QWidget* makeSide(Side& side, scene::EventBook& book, const scene::FrameMaker& frames);
    void assignSides();
    void refresh();
    [[nodiscard]] raft::BranchId branchOf(const Side& side) const { return session_.branchFor(side.version); }
    [[nodiscard]] QString firstOwnAction(raft::BranchId branch) const;

    Session& session_;
    Player& player_;
    ViewState& view_;
    std::array<Side, 2> sides_;
    QWidget* list_;
    QGridLayout* lines_;
    QLabel* heading_;
    std::vector<scene::Difference> differences_;
};

} // namespace raftarium
