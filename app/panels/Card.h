// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/panels/Panel.h"

#include <QList>

class QStackedWidget;
class QTabBar;
class QToolButton;

/// Panels that share a place.
namespace raftarium {

class ElidedLabel;

/// Shows one of its panels, with the names of all as tabs above it.
class Card : public QWidget {
    Q_OBJECT

public:
    explicit Card(const char* name, QWidget* parent);

    /// Shows these panels, with `current` in front. An empty list hides the card.
    void setPanels(const QList<Panel*>& panels, Panel* current);
    [[nodiscard]] const QList<Panel*>& panels() const { return panels_; }
    /// Whether exactly these panels are on the card.
    [[nodiscard]] bool holds(const QList<Panel*>& panels) const;
    /// The panel in front, or null.
    [[nodiscard]] Panel* current() const;
    /// A lesson below the stage has no height to spare for a single tab.
    void setHeadShown(bool isShown);
    void setClosable(bool isClosable);
    /// The preferred height of the panel in front, including the tabs.
    [[nodiscard]] int wantedHeight() const;
    /// The width at which no tab is hidden behind arrows.
    [[nodiscard]] int widthOfTabs() const;

signals:
    /// The user chose another panel.
    void currentChanged(raftarium::Panel* panel);
    /// The user asked to move a panel into or out of the main area.
    void bigWanted(raftarium::Panel* panel);
    void closeWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refreshNote();

    QTabBar* tabs_;
    ElidedLabel* note_;
    QToolButton* close_;
    QStackedWidget* pages_;
    QList<Panel*> panels_;
    bool filling_ = false;
};

} // namespace raftarium
