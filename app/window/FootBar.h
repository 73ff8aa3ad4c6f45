// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/panels/PanelArea.h"
#include "widgets/views/time/TimelineView.h"
#include "widgets/views/time/TransportBar.h"

#include <QWidget>

#include <utility>
#include <vector>

class QGridLayout;
class QHBoxLayout;
class QToolButton;

/// The window's footer.
namespace raftarium {

/// Toggles for the panels that are not in the column, or for all of them in a small window. A double click moves a
/// panel to the main area. A button lists all panels if the names don't fit, or if one of the column is closed.
class PanelNames : public QWidget {
    Q_OBJECT

public:
    explicit PanelNames(QWidget* parent = nullptr);

    void follow(PanelArea& panels);

    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void resizeEvent(QResizeEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void refresh();
    void showWhatFits();

    PanelArea* panels_ = nullptr;
    QHBoxLayout* row_;
    std::vector<std::pair<QToolButton*, Panel*>> names_;
    QToolButton* list_;
};

/// The timeline strip, the playback buttons, and the names of panels, in two rows or in one.
class FootBar : public QWidget {
    Q_OBJECT

public:
    FootBar(TimelineView* strip, TransportBar* transport);

    [[nodiscard]] TimelineView& strip() { return *strip_; }
    [[nodiscard]] PanelNames& names() { return *names_; }
    void setRoom(Room room);

private:
    TimelineView* strip_;
    TransportBar* transport_;
    PanelNames* names_;
    QGridLayout* grid_;
};

} // namespace raftarium
