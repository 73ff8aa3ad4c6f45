// SPDX-License-Identifier: GPL-3.0-or-later
#include "widgets/export/files/ZipFile.h"

#include "raftcore/system/Files.h"
#include "widgets/text/FileNames.h"

#include <minizip/zip.h>

#include <cerrno>
#include <utility>

namespace raftarium {

ZipFile::ZipFile(const QString& path, QString shown) : shown_(std::move(shown)) {
    archive_ = zipOpen64(systemName(path).c_str(), APPEND_STATUS_CREATE);
    check(archive_ != nullptr);
}

ZipFile::~ZipFile() { static_cast<void>(finish()); }

void ZipFile::check(bool isGood) {
    if (!isGood && failure_ == 0)
        failure_ = errno != 0 ? errno : EIO;
}

void ZipFile::add(const QString& name, const QByteArray& content, Packing packing) {
    if (failure_ != 0)
        return;
    constexpr int kFirstYearOfZip = 1980;
    zip_fileinfo info{};
    info.tmz_date.tm_year = kFirstYearOfZip;
    info.tmz_date.tm_mday = 1;
    const int level = packing == Packing::deflated ? Z_DEFAULT_COMPRESSION : Z_BEST_SPEED;
    errno = 0;
    check(zipOpenNewFileInZip(archive_, name.toUtf8().constData(), &info, nullptr, 0, nullptr, 0, nullptr, Z_DEFLATED,
                              level) == ZIP_OK &&
          zipWriteInFileInZip(archive_, content.constData(), static_cast<unsigned>(content.size())) == ZIP_OK &&
          zipCloseFileInZip(archive_) == ZIP_OK);
}

raft::Expected<void> ZipFile::status() const {
    if (failure_ == 0)
        return {};
    return raft::failure(shown_.toStdString(), raft::systemReason(failure_));
}

raft::Expected<void> ZipFile::finish() {
    if (archive_ != nullptr)
        check(zipClose(std::exchange(archive_, nullptr), nullptr) == ZIP_OK);
    return status();
}

} // namespace raftarium
