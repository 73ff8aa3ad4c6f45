// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/commands/FileCommands.h"
#include "widgets/lessons/LessonEditor.h"
#include "widgets/lessons/LessonPlayer.h"

#include <QObject>
#include <QPointer>

#include <functional>
#include <optional>

class QMenu;

/// Opens lessons and remembers how far the user has got.
namespace raftarium {

/// The commands for lessons. Questions that were answered wrong are offered again at the start of a later lesson.
class LessonCommands : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    LessonCommands(Workspace& work, FileCommands& files, Commands& commands, QWidget* window);

    /// Adds the entries for going through a lesson to a menu.
    void fill(QMenu& menu);
    /// Adds the entries for writing a lesson to a menu.
    void fillWriting(QMenu& menu);
    /// Opens "Raft in five minutes".
    void openIntroduction();
    /// Opens a lesson of the course, by its number from 1, where it was left.
    void open(std::uint32_t number);
    /// The same at a step, from 0.
    void openAt(std::uint32_t number, std::size_t step);
    /// What the learner got wrong in lessons before the open one.
    [[nodiscard]] std::vector<std::uint32_t> questionsToReview() const;
    /// Asks those, and then goes on with the open lesson.
    void review();
    /// Opens the first lesson of a file, or reports what is wrong with the file.
    void openFile(const QString& path, const std::string& text);
    /// Opens the next lesson, or reports that there is none.
    void openFollowing();
    /// Opens the lesson that was open when the program ended, at the same place; false if there was none.
    bool resume();
    /// Asks where to save the learner's result: the run, and beside it a picture of the stage and the logs.
    void saveResult();
    /// Takes over the lesson being written, from a window with the same session that is about to go.
    void takeEditorFrom(LessonCommands& other);
    /// The next lesson of the course; none after the last lesson or after a lesson from outside the course.
    [[nodiscard]] std::optional<raft::Lesson> following() const;
    /// Its title; empty if there is none.
    [[nodiscard]] QString followingTitle() const;

    /// The maximum number of missed questions that are asked again.
    static constexpr std::size_t kMostAgain = 3;

private:
    void remember();
    void askToDiscard(const QString& question, const std::function<void()>& proceed);
    void adopt(LessonEditor* editor);
    LessonEditor& newEditor();
    void write(bool isNew);
    void tryOut(const std::string& text);
    void saveResultTo(const QString& path);
    void addWhileOpen(QMenu& menu, QAction* entry);

    Session& session_;
    LessonPlayer& lessons_;
    FileCommands& files_;
    Document& document_;
    LessonDraft& draft_;
    Commands& commands_;
    QWidget* window_;
    /// The open lesson as last written to the settings, to write it only when it changes.
    QByteArray kept_;
    /// The editor of the lesson being written; hidden while the author tries the lesson.
    QPointer<LessonEditor> editor_;
};

} // namespace raftarium
