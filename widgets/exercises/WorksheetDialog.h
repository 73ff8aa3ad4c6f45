// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/exercises/Worksheet.h"
#include "widgets/exercises/ExerciseLists.h"

#include <QCheckBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>

namespace raftarium {

class AnswerButtons;

/// Asks which exercises a class gets, and writes them with their key.
class WorksheetDialog : public QDialog {
    Q_OBJECT
public:
    WorksheetDialog(std::optional<raft::exercises::Kind> kind, std::size_t level, QWidget* parent);

    /// Asks for the file. The dialog stays, and says what was written.
    void accept() override;

private:
    QLayout* makeKinds(std::optional<raft::exercises::Kind> only);
    [[nodiscard]] raft::exercises::WorksheetOrder order() const;
    void confirmKey(const QString& path);
    void write(const QString& path);

    /// By Kind.
    QList<QCheckBox*> kinds_;
    QLineEdit* title_ = nullptr;
    QComboBox* paper_ = nullptr;
    QSpinBox* points_ = nullptr;
    LevelList* level_ = new LevelList;
    QComboBox* format_;
    QLabel* news_;
    AnswerButtons* buttons_ = nullptr;
    QSpinBox* count_ = nullptr;
    QSpinBox* variants_ = nullptr;
    QSpinBox* seed_ = nullptr;
};

} // namespace raftarium
