// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// The lecture that is open, as a file.

#include "app/storage/Document.h"
#include "raftcore/files/lessons/LectureFile.h"

#include <QJsonObject>
#include <QUndoStack>

namespace raftarium {

/// A moment of an example.
struct PlaceInLecture {
    /// -1 for no example in particular.
    int position = -1;
    /// Empty for the example's first screen.
    std::string branch{};
    raft::EventIndex events = 0;
};

/// What undo knows about an edit.
struct ExampleEdit {
    /// As menus show it after "Undo:".
    QString what;
    /// Edits of one field that follow each other are undone together, like the letters of a caption.
    QString field{};
    /// What the stage shows after undo, and after redo.
    PlaceInLecture before{};
    PlaceInLecture after{};
    /// A what-if in a lecture that came with the program is not worth a question on closing.
    bool isWhatIf = false;
};

/// Every edit goes through its undo stack, and it has changed if that stack is not clean.
class LectureDocument : public FileDocument {
    Q_OBJECT

public:
    /// Starts without examples.
    LectureDocument();

    [[nodiscard]] QString title() const override { return QString::fromStdString(lecture_.title); }
    [[nodiscard]] bool isWorthSaving() const override { return isChanged() && count() > 0; }
    [[nodiscard]] const raft::Lecture& lecture() const { return lecture_; }
    [[nodiscard]] int count() const { return static_cast<int>(lecture_.examples.size()); }
    [[nodiscard]] const raft::Example& at(int position) const {
        return lecture_.examples.at(static_cast<std::size_t>(position));
    }
    /// Where it comes from: {"file": path}, {"shipped": name}, {"plan": position}, or nothing for a new one.
    [[nodiscard]] QJsonObject origin() const;
    /// True for a plan, and for a file of lessons without a title of its own: learners answer those questions
    /// themselves.
    [[nodiscard]] bool isCourse() const;

    /// Returns the problems, one per line. If there are any, the present lecture stays.
    QStringList open(const QJsonObject& origin);
    /// Reads its file again, and keeps the unsaved changes. Returns the problems, such as an example that was changed
    /// in both. If there are any, the present lecture stays.
    QStringList readAgain();
    bool mergeFile() override { return readAgain().isEmpty(); }
    /// Lets saving mark the file, which settles the notices about version 1.0.0.
    void confirm();
    /// Takes the texts of an unchanged shipped lecture or plan in the present language.
    void translate();

    [[nodiscard]] const QUndoStack& undoStack() const { return stack_; }
    /// There must be an edit for them. They return its place.
    PlaceInLecture undo();
    PlaceInLecture redo();

    void setTitle(const QString& title);
    /// A lecture without a title gets one, and a bare run gets its steps.
    void insert(int position, raft::Example example);
    void replace(int position, raft::Example example, ExampleEdit edit);
    /// As for any run, the view is saved, but a change of it alone is not worth a question.
    void setView(int position, const std::string& view) {
        lecture_.examples.at(static_cast<std::size_t>(position)).run.view = view;
    }
    void remove(int position);
    void move(int from, int to);

signals:
    /// Another lecture is open.
    void opened();
    /// These stand around `opened` if it is the same lecture, whose file has changed.
    void rereading();
    void reread();
    /// Its texts are in another language now.
    void translated();
    /// An example has a new position. -1 stands for none: it was added, or removed.
    void moved(int from, int to);

protected:
    [[nodiscard]] raft::Expected<std::string> contentFor(const QString& path) const override;
    QStringList openCopy(const QString& copy, const QString& path) override;
    [[nodiscard]] std::string base() const override { return base_; }

private:
    [[nodiscard]] raft::LectureTarget targetAt(const QString& path) const;
    void push(ExampleEdit edit, std::function<void()> undo, std::function<void()> redo);
    void followStack();
    std::function<void()> inserting(int position, raft::Example example);
    std::function<void()> removing(int position);
    void take(raft::Lecture lecture);

    raft::Lecture lecture_;
    QUndoStack stack_;
    /// What its file held when it was last read or saved: the base of a merge.
    std::string base_;
    /// Its origin if it came with the program; otherwise empty.
    QJsonObject shipped_;
};

} // namespace raftarium
