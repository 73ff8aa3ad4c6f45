// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// The panel "Lecture".

#include "app/lecture/LecturePlayer.h"

#include <QWidget>

class QLineEdit;
class QMenu;

namespace raftarium {

class ElidedLabel;
class LectureOutline;

/// The outline of the lecture, and below it the texts of what is selected there.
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
    void clusterWanted(int after, int servers);
    /// The logs with which the shown example starts should be corrected on the board.
    void logsWanted();
    void boardWanted();
    void scenarioWanted();
    /// The run on the stage should be added, or its what-if.
    void shownWanted();

private:
    QLayout* makeFileRow();
    QMenu* makeAddingMenu();
    void refresh();
    void showChosen();
    void takeTitle();

    LecturePlayer& player_;
    LectureDocument& lecture_;
    QLineEdit* title_;
    ElidedLabel* file_;
    LectureOutline* outline_;
    QLineEdit* exampleTitle_;
    QMenu* more_;
};

} // namespace raftarium
