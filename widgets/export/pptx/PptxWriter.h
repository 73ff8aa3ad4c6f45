// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/files/ZipFile.h"
#include "widgets/export/pptx/Pptx.h"

/// Writes a PowerPoint file: a zip of parts, with lists of their types and of how they refer to each other.
namespace raftarium::pptx {

/// Each slide goes to the disk when it is added, so a long deck needs no more memory than a short one.
class Writer {
public:
    /// Creates the file at `path`; errors refer to it as `shown`.
    Writer(const QString& path, const QString& shown, Properties properties);

    raft::Expected<void> add(const Page& page);
    raft::Expected<void> finish();

private:
    struct Link {
        QString id;
        /// A whole address, or the last word of a standard one.
        const char* type;
        /// The name of a part.
        QString target;
    };

    /// `type` is the content type without its usual beginning and end.
    void addPart(const QString& name, const char* type, const QString& xml, const std::vector<Link>& links = {});
    void addLinks(const QString& part, const std::vector<Link>& links);
    void addXml(const QString& name, const QString& xml);
    void addMasters();

    ZipFile zip_;
    Properties properties_;
    std::vector<Link> slides_;
    /// The XML that names the type of each part.
    QString types_;
    bool hasNotes_ = false;
    /// The first picture of the last slide.
    QByteArray lastStill_;
};

} // namespace raftarium::pptx
