// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/files/StagedFiles.h"

#include "raftcore/system/Files.h"
#include "raftcore/system/FolderLock.h"
#include "raftcore/system/Path.h"
#include "raftcore/system/System.h"
#include "widgets/text/FileNames.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <utility>

// The hidden folder is on the same disk as the target, so that a file is renamed and never copied.

namespace raftarium {

namespace {

QString folderOf(const QString& path) { return QFileInfo(path).absolutePath(); }

/// The file that a symbolic link points to, even if it does not exist yet; any other path as it is.
QString followed(QString path) {
    constexpr int kMostLinks = 40;
    for (int links = 0; links < kMostLinks && QFileInfo(path).isSymLink(); ++links)
        path = QFileInfo(path).symLinkTarget();
    return path;
}

const QString kHidden = QStringLiteral("/.raftarium-export-XXXXXX");

/// True if nothing in a folder has changed for an hour.
bool isIdle(const QFileInfo& folder) {
    constexpr qint64 kHour = 3600;
    const QDateTime since = QDateTime::currentDateTime().addSecs(-kHour);
    const QFileInfoList inside = QDir(folder.filePath()).entryInfoList(QDir::Files | QDir::Hidden);
    return folder.lastModified() < since && std::all_of(inside.begin(), inside.end(), [&](const QFileInfo& file) {
               return file.lastModified() < since;
           });
}

/// Removes the leftovers of killed exports to this folder, but not the files of a running export.
void removeLeftovers(const QString& folder) {
    // Earlier versions used a different name and did not lock their folders.
    const QString present = QStringLiteral(".raftarium-export-??????");
    const QString earlier = QStringLiteral(".raftarium-??????");
    const QDir place(folder);
    for (const QFileInfo& each :
         place.entryInfoList({present, earlier}, QDir::Dirs | QDir::Hidden | QDir::NoSymLinks | QDir::NoDotAndDotDot)) {
        auto hold = std::make_unique<raft::FolderLock>(systemName(each.filePath()));
        if (!hold->isHeld() || !(QDir::match(present, each.fileName()) || isIdle(each)))
            continue;
        QDir(each.filePath()).removeRecursively();
        // On Windows, the lock has kept the empty folder.
        hold.reset();
        place.rmdir(each.fileName());
    }
}

} // namespace

class WorkFolder {
public:
    explicit WorkFolder(const QString& place) {
        removeLeftovers(place);
        // Until the new folder is locked, another export can mistake it for a leftover.
        constexpr int kTries = 10;
        for (int tries = 0; tries < kTries && !isOurs(); ++tries) {
            folder_ = std::make_unique<QTemporaryDir>(place + kHidden);
            hold_ = std::make_unique<raft::FolderLock>(systemName(folder_->path()));
        }
    }

    [[nodiscard]] const QTemporaryDir& folder() const { return *folder_; }

private:
    /// Some file systems cannot lock folders; then no export removes leftovers either.
    [[nodiscard]] bool isOurs() const {
        return folder_ && (!folder_->isValid() || (hold_->isHeld() && QFileInfo::exists(folder_->path())));
    }

    std::unique_ptr<QTemporaryDir> folder_;
    std::unique_ptr<raft::FolderLock> hold_;
};

StagedFiles::StagedFiles(const QString& target, const QStringList& kept) : target_(target) {
    for (const QString& file : kept)
        kept_ += QFileInfo(file).canonicalFilePath();
}

StagedFiles::~StagedFiles() = default;

WorkFolder& StagedFiles::folderBeside(const QString& file) {
    const auto [place, isNew] = folders_.try_emplace(folderOf(file));
    if (isNew)
        place->second = std::make_unique<WorkFolder>(place->first);
    return *place->second;
}

std::unexpected<raft::Error> cannotWrite(const QString& path, const QString& reason) {
    return raft::failure(path.toStdString(),
                         {QT_TRANSLATE_NOOP("text", "it cannot be written: %1"), {reason.toStdString()}});
}

/// Fails if the file at this path must not be overwritten.
raft::Expected<void> StagedFiles::checkPlace(const QString& path) const {
    const QString real = QFileInfo(path).canonicalFilePath();
    if (const qsizetype position = kept_.indexOf(real); !real.isEmpty() && position >= 0)
        return raft::failure(path.toStdString(),
                             position == 0 ? QT_TRANSLATE_NOOP("text", "this is the file that holds the run itself")
                                           : QT_TRANSLATE_NOOP("text", "the lesson or lecture uses this file"),
                             QT_TRANSLATE_NOOP("text", "allowed: another name"));
    return raft::checkReplaceable(systemName(path));
}

raft::Expected<void> StagedFiles::check() {
    const QString real = followed(target_);
    if (!QFileInfo::exists(folderOf(real)))
        return raft::failure(target_.toStdString(), QT_TRANSLATE_NOOP("text", "there is no such folder"));
    if (auto may = checkPlace(target_); !may)
        return may;
    if (const QTemporaryDir& folder = folderBeside(real).folder(); !folder.isValid())
        return cannotWrite(target_, folder.errorString());
    return {};
}

QString StagedFiles::place(const QString& path) {
    const QString real = followed(path);
    const QString made = folderBeside(real).folder().filePath(
        QStringLiteral("%1-%2").arg(pieces_.size()).arg(QFileInfo(path).fileName()));
    pieces_.push_back({made, path, real});
    return made;
}

StreamedFile::StreamedFile(const QString& path, QString target)
    : file_(std::fopen(systemName(path).c_str(), raft::kSystem == raft::System::windows ? "wbN" : "wbe"), &std::fclose)
    , target_(std::move(target))
    , failure_(file_ ? 0 : errno) {}

bool StreamedFile::add(std::string_view text) {
    if (failure_ == 0 && std::fwrite(text.data(), 1, text.size(), file_.get()) != text.size())
        failure_ = errno;
    return failure_ == 0;
}

raft::Expected<void> StreamedFile::finish() {
    // Some systems report a full disk only when the file is closed.
    if (file_ && std::fclose(file_.release()) != 0 && failure_ == 0)
        failure_ = errno;
    if (failure_ == 0)
        return {};
    return raft::failure(target_.toStdString(), raft::systemReason(failure_));
}

raft::Expected<void> StagedFiles::write(const QString& path, const QByteArray& content) {
    StreamedFile file(place(path), path);
    file.add({content.constData(), static_cast<std::size_t>(content.size())});
    return file.finish();
}

/// Qt's own rename does not replace files.
static bool rename(const QString& from, const QString& to) {
    std::error_code failure;
    std::filesystem::rename(raft::asPath(systemName(from)), raft::asPath(systemName(to)), failure);
    return !failure;
}

/// Hard-links a file, or copies it if the file system has no hard links.
static bool keep(const QString& file, const QString& as) {
    std::error_code failure;
    std::filesystem::create_hard_link(raft::asPath(systemName(file)), raft::asPath(systemName(as)), failure);
    return !failure || QFile::copy(file, as);
}

raft::Expected<QStringList> StagedFiles::deliver() {
    const auto oldOf = [](const Piece& piece) { return piece.made + QStringLiteral(".old"); };
    for (const Piece& piece : pieces_) {
        if (auto may = checkPlace(piece.path); !may)
            return std::unexpected(may.error());
    }
    QStringList done;
    for (const Piece& piece : pieces_) {
        const bool isThere = QFileInfo::exists(piece.real);
        if (isThere)
            QFile::setPermissions(piece.made, QFile::permissions(piece.real));
        // Replacing a single file is atomic; with several, the old ones may be needed for a rollback.
        const bool isSafe = !isThere || pieces_.size() == 1 || keep(piece.real, oldOf(piece));
        if (isSafe && rename(piece.made, piece.real)) {
            done += piece.path;
            continue;
        }
        const int reason = errno;
        for (const Piece& each : pieces_) {
            if (done.contains(each.path)) {
                if (QFileInfo::exists(oldOf(each)))
                    rename(oldOf(each), each.real);
                else
                    QFile::remove(each.real);
            }
        }
        return raft::failure(piece.path.toStdString(), raft::systemReason(reason));
    }
    return done;
}

} // namespace raftarium
