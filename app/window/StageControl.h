// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/window/WindowPart.h"

/// The stage that the user looks at, and the sentence under it.
namespace raftarium {

/// Leads keys and messages to the right stage: the usual one, one of two that are compared, or the projector's.
class StageControl : public WindowPart {
    Q_OBJECT

public:
    StageControl(MainWindow& window, StageView& stage);

    /// The stage in the main window; one of two while futures are compared.
    [[nodiscard]] StageView& stage() { return comparison_ ? comparison_->activeStage() : stage_; }
    [[nodiscard]] StageView& stageInUse();
    [[nodiscard]] ComparisonView* comparison() const { return comparison_; }
    void toggleComparison();
    void compareWith(std::optional<raft::BranchId> branch);
    void toNextDifference();
    bool toWrongStep(bool isBack);
    /// Gives Enter to the lesson, or goes to the next wrong step; false if it does neither.
    bool takeEnter(const QEvent& event);
    void actOnLink();
    void cancel();
    void showLegend();
    void copyPicture();
    void showMessage(const QString& message);

signals:
    void partitioningChanged(bool isPartitioning);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void connectStage(StageView& stage);
    void answerKey(const QString& message);

    StageView& stage_;
    QPointer<ComparisonView> comparison_;
    /// Why the last step was impossible; shown until the moment changes.
    QString stuck_;
};

} // namespace raftarium
