// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// The panel "Lecture".

#include "app/lecture/LecturePlayer.h"

#include <QWidget>

class QLineEdit;
class QListWidget;
class QMenu;
class QPushButton;

namespace raftarium {

class ElidedLabel;

/// The examples in a list that can be dragged into order, and below it the title and the steps of the one that is
/// shown.
class LecturePanel : public QWidget {
    Q_OBJECT

public:
    /// The player must outlive this object.
    explicit LecturePanel(LecturePlayer& player);

    /// The menu of the button "More".
    [[nodiscard]] QMenu& more() const { return *more_; }
    /// Lets the user type the title of the example that is shown.
    void editTitle();

signals:
    void exampleWanted(int position);
    void presentWanted();
    void saveWanted();
    /// A new example should follow the one at this position.
    void textSlideWanted(int after);
    void clusterWanted(int after);
    void boardWanted();
    void scenarioWanted();
    /// The run on the stage should be added, or its what-if.
    void shownWanted();

private:
    QLayout* makeFileRow();
    QLayout* makeAddingRow();
    void makeListActions();
    void refresh();
    void showChosen();
    void takeTitle();

    LecturePlayer& player_;
    LectureDocument& lecture_;
    QLineEdit* title_;
    ElidedLabel* file_;
    QListWidget* list_;
    QLineEdit* exampleTitle_;
    QMenu* more_;
    QAction* restore_ = nullptr;
    QPushButton* addShown_ = nullptr;
    int chosen_ = 0;
    /// The removed examples with their positions, the latest last.
    std::vector<std::pair<int, raft::Example>> removed_;
};

} // namespace raftarium
