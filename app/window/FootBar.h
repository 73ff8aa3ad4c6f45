// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/panels/PanelArea.h"
#include "widgets/views/time/TimelineView.h"
#include "widgets/views/time/TransportBar.h"

#include <QWidget>

#include <utility>
#include <vector>

class QGridLayout;
class QFrame;
class QHBoxLayout;
class QToolButton;

/// The window's footer.
namespace raftarium {

/// The names of the closed panels, or of all panels if space is short. A click opens or closes a panel; a double click
/// moves it to the main area. If even the names don't fit, a button lists them.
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
    /// Between the clock and the first name.
    QFrame* divider_;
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
