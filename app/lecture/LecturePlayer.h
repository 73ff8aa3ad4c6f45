// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// Goes through a lecture.

#include "app/lecture/LectureDocument.h"
#include "widgets/lessons/LessonPlayer.h"

namespace raftarium {

/// Shows one example at a time as the window's run, and writes what is done to that run back into the lecture.
class LecturePlayer : public QObject {
    Q_OBJECT

public:
    /// The arguments must outlive this object.
    LecturePlayer(LectureDocument& lecture, Document& document, Session& session, Player& player,
                  LessonPlayer& lessons);

    [[nodiscard]] LectureDocument& document() const { return lecture_; }
    /// The example that is shown, or was last; -1 for none.
    [[nodiscard]] int position() const { return position_; }
    /// Null while the window shows any other run.
    [[nodiscard]] const raft::Example* shown() const;
    /// The caption or title that `next` leads to; empty if there is none.
    [[nodiscard]] QString nextWords() const;

    /// Replaces the window's run by an example, at its start or at a position in its steps.
    void show(int position, const raft::LessonPosition& from = {});
    /// Shows the last example again, where it was left. There must be one.
    void comeBack();
    /// Both need an example that is shown. From a what-if, they first return to where it began.
    void next();
    void back();
    /// Writes the changes of the shown run into the lecture. That also happens by itself, soon after each.
    void storeShownRun();

signals:
    /// Another example is shown, or none.
    void changed();

private:
    void followMove(int from, int to);
    void followLesson();
    void release();
    void storeActions();
    [[nodiscard]] QJsonObject presentView() const;
    void showNeighbour(int step);
    [[nodiscard]] std::optional<raft::Moment> neighbour(int step) const;
    [[nodiscard]] bool isWhatIf() const { return !presented_.contains(session_.timeline().branch()); }

    LectureDocument& lecture_;
    Document& document_;
    Session& session_;
    Player& player_;
    LessonPlayer& lessons_;
    int position_ = -1;
    /// The branches that `next` goes through, and the last place in one of them.
    std::set<raft::BranchId> presented_;
    raft::Moment left_;
    raft::LessonPosition leftStep_;
    /// The revision of the run's undo stack that the lecture has.
    std::uint64_t kept_ = 0;
    /// The example as it was shown, with the revision and the view at that time.
    raft::Example original_;
    std::uint64_t originalRevision_ = 0;
    QJsonObject originalView_;
    QTimer keepTimer_;
};

} // namespace raftarium
