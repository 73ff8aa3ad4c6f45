// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// The panel "Lecture".

#include "app/lecture/LecturePlayer.h"

#include <QWidget>

class QLineEdit;
class QListWidget;
class QMenu;
class QPlainTextEdit;

namespace raftarium {

class ElidedLabel;

/// The examples in a list that can be dragged into order, with the title and the notes of the chosen one.
class LecturePanel : public QWidget {
    Q_OBJECT

public:
    /// The player must outlive this object.
    explicit LecturePanel(LecturePlayer& player);

    /// The menu of the button "More".
    [[nodiscard]] QMenu& more() const { return *more_; }

signals:
    void exampleWanted(int position);
    void presentWanted();
    void saveWanted();

private:
    QLayout* makeButtons();
    void makeListActions();
    void refresh();
    void showChosen();
    void takeTexts();

    LecturePlayer& player_;
    LectureDocument& lecture_;
    QLineEdit* title_;
    ElidedLabel* file_;
    QListWidget* list_;
    QLineEdit* exampleTitle_;
    QPlainTextEdit* notes_;
    QMenu* more_;
    QAction* restore_ = nullptr;
    int chosen_ = 0;
    /// The removed examples with their positions, the latest last.
    std::vector<std::pair<int, raft::Example>> removed_;
};

} // namespace raftarium
