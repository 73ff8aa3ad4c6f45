// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/playback/Session.h"
#include "widgets/scene/panels/MistakePage.h"
#include "widgets/views/reasons/PageView.h"

class QBoxLayout;
class QComboBox;
class QLabel;
class QPushButton;

/// Turns rules off, to show what they are for.
namespace raftarium {

class ThrottledUpdate;

/// Lists every rule of the paper with the mistakes that leave it out. A card explains the selected mistake and can turn
/// it on: from the current moment, in a new cluster, or in the scenario that shows its consequences.
class BreakPanel : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    BreakPanel(Session& session, const Player& player, const ViewState& view, QWidget* parent = nullptr);

    [[nodiscard]] PageView& page() const;
    /// Explains a mistake, by its position in the catalogue.
    void choose(std::size_t position);

signals:
    void clusterWanted(const raft::ClusterConfiguration& configuration);
    /// The user wants to see a shipped scenario.
    void scenarioWanted(const QString& name, const QString& title);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    class MistakeList;

    QWidget* makeCard();
    QPushButton* makeButton(QLayout& row, const char* name, const QString& text, void (BreakPanel::*press)());
    void refresh();
    void makeHere();
    void makeAnew();
    void showCost();
    void followRules();
    [[nodiscard]] raft::ServerId wanted() const;

    Session& session_;
    const ViewState& view_;
    MistakeList* page_;
    QBoxLayout* row_;
    QLabel* title_;
    QLabel* how_;
    QLabel* cost_;
    QComboBox* who_;
    QPushButton* here_;
    QPushButton* follow_;
    std::size_t chosen_ = 0;
    ThrottledUpdate* updater_;
};

} // namespace raftarium
