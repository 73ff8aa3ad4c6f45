// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// Makes, opens, saves and exports lectures.

#include "app/commands/FileCommands.h"
#include "app/lecture/LecturePlayer.h"

namespace raftarium {

class LectureCommands : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object; dialogs belong to `window`.
    LectureCommands(LecturePlayer& player, const LessonPlayer& lessons, const Session& session, Document& document,
                    FileCommands& files, Commands& commands, QWidget* window);

    void fill(QMenu& menu);
    /// Adds the window's run, or the step of its lesson.
    void addShown();
    void add(raft::Example example);
    /// Opens what `LectureDocument::origin` names, at its start, after asking about unsaved work.
    void open(const QJsonObject& origin);
    /// Shows an example, after asking about an unsaved run.
    void show(int position, const std::function<void()>& then = {});
    /// Returns to the lecture from a run that was opened during it. If that has changes, it becomes the last example.
    void comeBack();
    /// Opens the step that was open when the program ended; false if there was none.
    bool resume();
    /// Opens a lecture that a crash left behind.
    void recover();
    void save(const std::function<void()>& then = {});
    [[nodiscard]] bool isUnsaved();
    /// Calls `proceed` once no unsaved lecture can be lost: at once, or after asking the user.
    void whenSettled(const std::function<void()>& proceed);

signals:
    void added();

private:
    void saveAs(const std::function<void()>& then, const QString& proposal = {});
    void saveTo(const QString& path, const std::function<void()>& then);
    void exportTo(const QString& path);
    [[nodiscard]] QString proposedPath(const QString& ending) const;

    LecturePlayer& player_;
    LectureDocument& lecture_;
    const LessonPlayer& lessons_;
    const Session& session_;
    Document& document_;
    FileCommands& files_;
    Commands& commands_;
    QWidget* window_;
};

} // namespace raftarium
