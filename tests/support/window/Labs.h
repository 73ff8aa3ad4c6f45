// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/Places.h"

#include <QDirIterator>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

#include <gtest/gtest.h>

// Copies of our labs, into which tests inject mistakes.

namespace tests {

inline QByteArray contentOf(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

inline void writeFile(const QString& path, const QByteArray& content) {
    QDir().mkpath(QFileInfo(path).path());
    QFile file(path);
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write(content);
}

/// The files below a folder, by their paths from there.
inline QMap<QString, QByteArray> filesIn(const QString& folder) {
    QMap<QString, QByteArray> all;
    for (QDirIterator each(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); each.hasNext();) {
        const QString path = each.next();
        all[QDir(folder).relativeFilePath(path)] = contentOf(path);
    }
    return all;
}

/// The manual's server in Python. Debian's own Python starts several times faster than one behind a version manager.
inline QStringList pythonExample() { return {"/usr/bin/python3", QString(sourceFolder()) + "/docs/live/raft.py"}; }

inline QJsonArray labMistakes() {
    return QJsonDocument::fromJson(contentOf(QString(dataFolder()) + "/labs/mistakes.json")).array();
}

/// A lab in a folder whose name has a space.
class LabCopy {
public:
    explicit LabCopy(const QString& year) : raft_(year == "2021" ? "src/raft/raft.go" : "src/raft1/raft.go") {
        const QMap<QString, QByteArray> files = filesIn(QString(dataFolder()) + "/labs/" + year);
        for (auto each = files.begin(); each != files.end(); ++each)
            writeFile(path(each.key()), *each);
    }

    [[nodiscard]] QString folder() const { return place_.filePath("my lab"); }
    [[nodiscard]] QString path(const QString& file) const { return folder() + "/" + file; }
    /// Edits the lab's Raft code.
    void replace(const QString& from, const QString& to) const {
        QByteArray text = contentOf(path(raft_));
        ASSERT_EQ(text.count(from.toUtf8()), 1) << from.toStdString();
        writeFile(path(raft_), text.replace(from.toUtf8(), to.toUtf8()));
    }
    /// Makes the changes of a case in mistakes.json: a text, what replaces it everywhere, and the file if that is not
    /// raft.go.
    void change(const QJsonValue& mistake) const {
        for (const QJsonValue& each : mistake["changes"].toArray()) {
            const QString file = path(each[2].isString() ? "src/" + each[2].toString() : raft_);
            const QByteArray from = each[0].toString().toUtf8();
            const QByteArray to = each[1].toString().toUtf8();
            ASSERT_TRUE(contentOf(file).contains(from)) << from.toStdString();
            writeFile(file, from.isEmpty() ? to : contentOf(file).replace(from, to));
        }
    }
    void append(const QByteArray& code) const { writeFile(path(raft_), contentOf(path(raft_)) + code); }

private:
    QTemporaryDir place_;
    QString raft_;
};

} // namespace tests
