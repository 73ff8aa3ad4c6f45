// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/window/WindowPart.h"
#include "raftcore/library/Library.h"

class QLabel;
class QToolButton;

/// The bar above a run that was opened from the library.
namespace raftarium {

class DowntimePage;

/// Says what the run shows, plays that stretch, and leads on or back. It goes when another run is opened.
class ReadingBar : public WindowPart {
    Q_OBJECT

public:
    explicit ReadingBar(MainWindow& window);

    /// Opens the entry's run. A plain scenario waits at its start; all else plays.
    void open(const raft::LibraryEntry& entry);
    /// Takes over from a window that is about to go.
    void takeFrom(const ReadingBar& other);

signals:
    void opened(const QString& id);
    void listWanted();

private:
    QLayout* makeButtons();
    void show(const raft::LibraryEntry& entry);
    void close();
    void play();
    void showMoments();
    void showExperiment(bool isShown);

    const raft::LibraryEntry* entry_ = nullptr;
    /// Where the stretch begins, and its captions.
    std::vector<raft::EventIndex> moments_;
    /// Whether the last entry opened a panel, which the next one does not need.
    bool hasPanel_ = false;
    QFrame* bar_;
    QLabel* title_;
    QLabel* text_;
    QWidget* steps_;
    QToolButton* play_ = nullptr;
    QToolButton* experiment_ = nullptr;
    QToolButton* previous_ = nullptr;
    QToolButton* next_ = nullptr;
    DowntimePage* downtime_ = nullptr;
};

} // namespace raftarium
