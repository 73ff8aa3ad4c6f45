// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/views/events/EventsView.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QLineEdit;

/// Finds events by their text.
namespace raftarium {

/// A search bar for the list of events. Finds the next or previous row that contains the text, in slices, so that a
/// long run does not freeze the window.
class FindBar : public QWidget {
    Q_OBJECT

public:
    /// The view must outlive it.
    explicit FindBar(EventsView& events, QWidget* parent = nullptr);

public slots:
    /// Shows the bar, with its text selected.
    void open();
    void close();

private:
    bool takeKey(const QKeyEvent& key);
    void begin(int step);
    void searchOn();
    void end(std::optional<std::size_t> found, const QString& verdict = {});

    EventsView& events_;
    QLineEdit* field_;
    QLabel* verdict_;
    QTimer timer_;
    std::optional<std::size_t> found_;
    /// The next row to check, the direction, and the number of rows left to check.
    std::size_t row_ = 0;
    int step_ = 1;
    std::size_t left_ = 0;
};

} // namespace raftarium
