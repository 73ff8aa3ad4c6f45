// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// The list in the panel "Lecture".

#include "app/lecture/LecturePlayer.h"

#include <QListWidget>

namespace raftarium {

/// A row for each example. Below the one on the stage stand its screens and its what-ifs. Its actions move and remove
/// what is selected.
class LectureOutline : public QListWidget {
    Q_OBJECT

public:
    enum class RowKind : std::uint8_t { example, screen, whatIf };
    /// The role of a row's kind, and that of its position or its branch.
    static constexpr int kKindRole = Qt::UserRole;
    static constexpr int kNumberRole = Qt::UserRole + 1;

    /// The player must outlive this object.
    explicit LectureOutline(LecturePlayer& player);

    /// The position of the example that is selected, or one of whose screens is.
    [[nodiscard]] int chosen() const { return chosen_; }
    /// Whether the example itself is selected.
    [[nodiscard]] bool isOnExample() const { return isOnExample_; }

signals:
    void exampleWanted(int position);
    /// `isOnExample` may have changed.
    void choiceChanged();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void makeActions();
    void followPlayer();
    void fill();
    int put(int row, const QString& text, RowKind kind, int number);
    int addScreens(int row);
    void chooseCurrent();
    void followDrop(int row);
    void moveChosen(int by);
    void removeChosen();
    [[nodiscard]] bool showsChosen() const;

    LecturePlayer& player_;
    LectureDocument& lecture_;
    int chosen_ = 0;
    bool isOnExample_ = false;
};

} // namespace raftarium
