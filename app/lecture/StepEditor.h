// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// The lower half of the panel "Lecture".

#include "app/lecture/LectureOutline.h"

class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace raftarium {

/// Lets the window's Undo and Redo act while a field has the keyboard. What is typed there is an edit of the lecture.
void leaveUndoToWindow(QWidget& field);

/// The caption and the notes of the step on the stage. For a text slide, it has the points and the picture instead.
class StepEditor : public QWidget {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    StepEditor(LecturePlayer& player, const LectureOutline& outline);

signals:
    /// The what-if or the run on the stage should become an example of its own.
    void whatIfWanted();
    void logsWanted();

private:
    QLayout* makeButtons();
    void refresh();
    void showTexts();
    void showButtons();
    void showHint();
    void takeTexts();
    void addStep();
    void askQuestion(bool isNew);
    void togglePointing();
    /// What is selected on the stage, if the present step can point at it.
    [[nodiscard]] std::optional<raft::Highlight> selectedThing() const;
    void askPicture();
    void setPicture(const QString& path);
    /// Whether the field for notes has those of the whole example.
    [[nodiscard]] bool editsExampleNotes() const;
    /// The bookmark at the present moment of a what-if; otherwise null.
    [[nodiscard]] const raft::Bookmark* bookmarkHere() const;

    LecturePlayer& player_;
    LectureDocument& lecture_;
    const LectureOutline& outline_;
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
    QPushButton* point_ = nullptr;
    QPushButton* editLogs_ = nullptr;
    QPushButton* addShown_ = nullptr;
    QPushButton* picture_ = nullptr;
    QPushButton* noPicture_ = nullptr;
    /// True while what was typed goes into the lecture, which may tidy it.
    bool isTyping_ = false;
};

} // namespace raftarium
