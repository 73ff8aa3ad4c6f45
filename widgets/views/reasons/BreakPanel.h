// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Session.h"
#include "widgets/scene/panels/DefectPage.h"
#include "widgets/scene/panels/RulePage.h"
#include "widgets/views/reasons/PageView.h"

#include <functional>

class QBoxLayout;
class QComboBox;
class QLabel;
class QPushButton;

/// Turns rules off, to show what they are for.
namespace raftarium {

class ThrottledUpdate;

/// Lists every rule of the paper with the mistakes that leave it out. A card explains the selected mistake and can turn
/// it on: from the current moment, in a new cluster, or in the scenario that shows its consequences. It can also ask
/// for the shortest run in which the mistake breaks a promise.
class BreakPanel : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    BreakPanel(Session& session, const Player& player, const ViewState& view, QWidget* parent = nullptr);

    [[nodiscard]] PageView& page() const;
    /// Explains a mistake, by its position in the catalogue.
    void choose(std::size_t position);
    /// Shows only what the filter accepts, and returns how much that is.
    std::size_t search(const scene::TextFilter& filter);
    /// The steps of the shortest run known in which a mistake breaks a promise, if there is one.
    using KnownSteps = std::function<std::optional<std::size_t>(raft::Defect)>;
    void setKnownSteps(KnownSteps knownSteps);

signals:
    /// A rule was left out of the run that is shown, or put back.
    void acted();
    /// The user wants the shortest run in which this mistake breaks a promise.
    void disasterWanted(raft::Defect defect);
    void clusterWanted(const raft::ClusterConfiguration& configuration);
    /// The user wants to see a shipped scenario.
    void scenarioWanted(const QString& name, const QString& title);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    class DefectList;

    QWidget* makeCard();
    QPushButton* makeButton(QLayout& row, const char* name, const QString& text, void (BreakPanel::*press)());
    void refresh();
    void makeHere();
    void makeAnew();
    void showCost();
    void followRules();
    void findDisaster();
    /// The known steps of the mistake at a position, in words; empty if there are none.
    [[nodiscard]] QString stepsAt(std::size_t position) const;
    [[nodiscard]] raft::ServerId wanted() const;

    Session& session_;
    const ViewState& view_;
    DefectList* page_;
    QBoxLayout* row_;
    QLabel* title_;
    QLabel* how_;
    QLabel* cost_;
    QLabel* known_;
    QComboBox* who_;
    QPushButton* find_;
    QPushButton* here_;
    QPushButton* follow_;
    std::size_t chosen_ = 0;
    KnownSteps knownSteps_;
    scene::TextFilter filter_;
    ThrottledUpdate* updater_;
};

} // namespace raftarium
