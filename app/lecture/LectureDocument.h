// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// The lecture that is open, as a file.

#include "app/storage/Document.h"
#include "raftcore/lesson/Lecture.h"

#include <QJsonObject>
#include <QLockFile>

namespace raftarium {

/// Holds a lecture, opens and saves it, and keeps a copy of unsaved changes that survives a crash.
class LectureDocument : public QObject {
    Q_OBJECT

public:
    /// Starts without examples. Its copy lies beside that of `run`.
    explicit LectureDocument(const Document& run);
    ~LectureDocument() override;

    [[nodiscard]] const raft::Lecture& lecture() const { return lecture_; }
    [[nodiscard]] int count() const { return static_cast<int>(lecture_.examples.size()); }
    [[nodiscard]] const raft::Example& at(int position) const {
        return lecture_.examples.at(static_cast<std::size_t>(position));
    }
    /// Where it comes from: {"file": path}, {"plan": position}, or nothing for a new one.
    [[nodiscard]] const QJsonObject& origin() const { return origin_; }
    [[nodiscard]] QString path() const { return origin_[u"file"].toString(); }
    [[nodiscard]] bool isUnsaved() const { return isChanged_ && count() > 0; }
    /// True if somebody else has changed the file at `path()`.
    [[nodiscard]] bool isFileReplaced() const;

    /// Returns the problems, one per line. If there are any, the present lecture stays.
    QStringList open(const QJsonObject& origin);
    /// Opens the latest lecture that a crash left behind, if there is one.
    bool recover();
    raft::Expected<void> save(const QString& path);
    /// Takes the texts of an unchanged plan in the present language.
    void translate();

    void setTitle(const QString& title);
    void insert(int position, raft::Example example);
    void replace(int position, raft::Example example);
    void remove(int position);
    void move(int from, int to);

signals:
    void changed();
    /// Another lecture is open.
    void opened();
    /// An example has a new position. -1 stands for none: it was added, or removed.
    void moved(int from, int to);
    void copyFailed(const QString& why);

private:
    void setChanged(bool isChanged);
    bool writeCopy();

    raft::Lecture lecture_;
    QJsonObject origin_;
    raft::KnownContent known_;
    bool isChanged_ = false;
    QString copy_;
    QLockFile lock_;
    QTimer copyTimer_;
};

} // namespace raftarium
