// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "raftcore/values/Text.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <cstdio>

/// How all commands print: results to stdout, errors to stderr.
namespace raftarium {

/// Prints one line, without characters that would break it or control the terminal.
inline void printLine(const std::string& line, std::FILE* stream = stdout) {
    // MinGW's printf writes single bytes, of which a console may not make characters.
    std::fputs((raft::printable(line) + '\n').c_str(), stream);
}

inline void printJson(const QJsonObject& object) {
    std::puts(QJsonDocument(object).toJson(QJsonDocument::Compact).constData());
}

/// Prints an error, and returns the exit status for bad arguments or a bad file.
inline int failWith(const std::string& error) {
    printLine(error, stderr);
    return 2;
}

} // namespace raftarium
