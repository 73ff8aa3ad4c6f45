// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/system/FolderLock.h"

#include <QFile>
#include <QTemporaryDir>

#include <gtest/gtest.h>

#include <QDir>
#include <optional>

// Stands in for the build of the browser's program.

namespace tests {

/// While it exists, the program looks for the browser's program in this folder, which is empty at first.
class WebFolder {
public:
    WebFolder() { qputenv("RAFTARIUM_WEB_FOLDER", folder_.path().toLocal8Bit()); }
    ~WebFolder() { qunsetenv("RAFTARIUM_WEB_FOLDER"); }
    WebFolder(const WebFolder&) = delete;
    WebFolder& operator=(const WebFolder&) = delete;

    /// Until the build ends, the folder has a program that is out of date.
    void beginBuild() {
        ASSERT_TRUE(hold_.emplace(folder_.path().toStdString()).isHeld());
        put("the old program");
    }
    void endBuild() {
        put(kNewProgram);
        hold_.reset();
    }
    /// Returns the file that says why.
    QString failBuild() {
        QFile::remove(folder_.filePath("program.wasm.gz"));
        QFile log(QDir(folder_.path()).canonicalPath() + "/failure.log");
        EXPECT_TRUE(log.open(QIODevice::WriteOnly));
        hold_.reset();
        return log.fileName();
    }
    static bool hasNewProgram(const QString& page) {
        QFile file(page);
        return file.open(QIODevice::ReadOnly) && file.readAll().contains(QByteArray(kNewProgram).toBase64());
    }

private:
    static constexpr const char* kNewProgram = "the new program";

    void put(const char* content) const {
        QDir(folder_.path()).mkdir("scripts");
        for (const char* name :
             {"program.wasm.gz", "scripts/run-page.js", "scripts/lesson-page.js", "scripts/site-page.js"}) {
            QFile file(folder_.filePath(name));
            ASSERT_TRUE(file.open(QIODevice::WriteOnly));
            file.write(content);
        }
    }

    QTemporaryDir folder_;
    std::optional<raft::FolderLock> hold_;
};

} // namespace tests
