// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// The lower half of the panel "Lecture".

#include "app/lecture/LecturePlayer.h"

#include <QWidget>

class QLabel;
class QListWidget;
class QPlainTextEdit;
class QPushButton;

namespace raftarium {

/// The steps of the example on the stage, with the caption and the notes of the present one. For a text slide, it has
/// the points and the picture instead.
class StepEditor : public QWidget {
    Q_OBJECT

public:
    /// The player must outlive this object.
    explicit StepEditor(LecturePlayer& player);

signals:
    /// The what-if on the stage should become an example of its own.
    void whatIfWanted();

private:
    QLayout* makeButtons();
    void refresh();
    void fillList();
    void showTexts();
    void showButtons();
    void showHint();
    void chooseRow(int row);
    void takeTexts();
    void addStep();
    void askQuestion(bool isNew);
    void askPicture();
    void setPicture(const QString& path);
    /// Whether the field for notes has those of the whole example.
    [[nodiscard]] bool editsExampleNotes() const;
    /// The bookmark at the present moment of a what-if; otherwise null.
    [[nodiscard]] const raft::Bookmark* bookmarkHere() const;

    LecturePlayer& player_;
    LectureDocument& lecture_;
    QListWidget* list_;
    QLabel* hint_;
    QPlainTextEdit* caption_;
    QPlainTextEdit* notes_;
    QPushButton* showNotes_ = nullptr;
    QPushButton* addStep_ = nullptr;
    QPushButton* addQuestion_ = nullptr;
    QPushButton* editQuestion_ = nullptr;
    QPushButton* remove_ = nullptr;
    QPushButton* keepEnding_ = nullptr;
    QPushButton* keepExample_ = nullptr;
    QPushButton* keepRun_ = nullptr;
    QPushButton* picture_ = nullptr;
    QPushButton* noPicture_ = nullptr;
    /// True while what was typed goes into the lecture, which may tidy it.
    bool isTyping_ = false;
};

} // namespace raftarium
