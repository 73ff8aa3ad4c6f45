// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Error.h"

#include <QByteArray>
#include <QString>

/// Writes zip archives, with minizip.
namespace raftarium {

/// Each member goes to the disk when it is added. The same members always give the same bytes.
class ZipFile {
public:
    /// Both are deflated, since minizip-ng writes stored members in a way that LibreOffice and Java refuse. Little time
    /// is spent on content that is packed already.
    enum class Packing : std::uint8_t { packedAlready, deflated };

    /// Creates the file at `path`; errors refer to it as `shown`.
    ZipFile(const QString& path, QString shown);
    ~ZipFile();
    ZipFile(const ZipFile&) = delete;
    ZipFile& operator=(const ZipFile&) = delete;

    /// Does nothing after the first error.
    void add(const QString& name, const QByteArray& content, Packing packing = Packing::deflated);
    [[nodiscard]] raft::Expected<void> status() const;
    raft::Expected<void> finish();

private:
    void check(bool isGood);

    void* archive_ = nullptr;
    QString shown_;
    /// The errno of the first failure; 0 if there was none.
    int failure_ = 0;
};

} // namespace raftarium
