// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Error.h"

#include <QString>
#include <QStringList>

#include <cstdio>
#include <map>
#include <memory>
#include <string_view>
#include <vector>

/// Files that appear only when all of them are complete.
namespace raftarium {

/// A hidden folder in which files are created, on the same disk as their target. Deleted by the destructor or, if the
/// program is killed first, by the next export to the same place.
class WorkFolder;

/// The hidden folders beside the targets of an export. Destroying this object deletes whatever is still in them, so
/// that a failed or cancelled export leaves nothing behind. A target that is a symbolic link is kept, and the file it
/// points to is written.
class StagedFiles {
public:
    /// The files go into the folder of `target` or, if they are symbolic links, beside the files that these point to.
    /// `kept` are files that are never replaced: the input, and then those that it uses.
    StagedFiles(const QString& target, const QStringList& kept);
    ~StagedFiles();

    /// Fails if nothing can be written there, and says why.
    [[nodiscard]] raft::Expected<void> check();
    /// Where to write the file that will have this path.
    QString place(const QString& path);
    /// Writes a whole file.
    raft::Expected<void> write(const QString& path, const QByteArray& content);
    /// Moves all files to their paths, replacing existing ones, and returns the paths. If one cannot be moved, rolls
    /// everything back. If the program is killed midway, each file is entirely old or entirely new.
    raft::Expected<QStringList> deliver();

private:
    struct Piece {
        QString made;
        /// The path that was asked for.
        QString path;
        /// The same after following symbolic links.
        QString real;
    };
    [[nodiscard]] raft::Expected<void> checkPlace(const QString& path) const;
    WorkFolder& folderBeside(const QString& file);

    QString target_;
    QStringList kept_;
    /// Keyed by the folder that contains them.
    std::map<QString, std::unique_ptr<WorkFolder>> folders_;
    std::vector<Piece> pieces_;
};

/// A file that is written piece by piece. Errors name the file that it will become, and the reason.
class StreamedFile {
public:
    /// Opens the file at `path`, which will be `target`.
    StreamedFile(const QString& path, QString target);

    /// False after the first write error, which makes the whole file useless.
    bool add(std::string_view text);
    raft::Expected<void> finish();

private:
    std::unique_ptr<std::FILE, int (*)(std::FILE*)> file_;
    QString target_;
    /// The errno of the first failure; 0 if there was none.
    int failure_ = 0;
};

std::unexpected<raft::Error> cannotWrite(const QString& path, const QString& reason);

} // namespace raftarium
