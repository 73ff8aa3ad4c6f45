// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// Makes, opens and saves lectures.

#include "app/commands/FileCommands.h"
#include "app/lecture/LecturePlayer.h"

namespace raftarium {

class LectureCommands : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object; dialogs belong to `window`.
    LectureCommands(Workspace& work, FileCommands& files, Commands& commands, QWidget* window);

    void fill(QMenu& menu);
    /// Adds the window's run, or the step of its lesson.
    void addShown();
    void add(raft::Example example);
    /// Begins a lecture with one text slide, after asking about unsaved work.
    void begin();
    /// These add an example after the one at a position, and show it.
    void addTextSlide(int after);
    void addCluster(int after, int servers);
    /// Opens what `LectureDocument::origin` names, at its start, after asking about unsaved work.
    void open(const QJsonObject& origin);
    /// Shows an example, after asking about an unsaved run.
    void show(int position, const std::function<void()>& then = {});
    /// The same for the title, which only a presentation shows.
    void showTitle(const std::function<void()>& then);
    /// Returns to the lecture from a run that was opened during it. If that has changes, it becomes the last example.
    void comeBack();
    /// Opens the step that was open when the program ended; false if there was none.
    bool resume();
    [[nodiscard]] DocumentDialogs dialogs() const { return {lecture_, window_}; }

signals:
    /// The list of examples should come into view.
    void listWanted();
    /// A new text slide needs its title.
    void titleWanted();

private:
    void insertAndShow(int position, raft::Example example);
    void remember();
    void followFile();

    LecturePlayer& player_;
    LectureDocument& lecture_;
    const LessonPlayer& lessons_;
    Session& session_;
    Document& document_;
    FileCommands& files_;
    Commands& commands_;
    QWidget* window_;
};

} // namespace raftarium
