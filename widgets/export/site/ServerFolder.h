// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "widgets/export/BrowserProgram.h"

#include <QByteArray>
#include <QJsonObject>
#include <QString>

#include <utility>
#include <vector>

/// The whole program as a folder for a web server.
namespace raftarium {

/// Paths, each with its content.
using NamedFiles = std::vector<std::pair<QString, QByteArray>>;

/// The page with this program and library, the files that let browsers install it, and a page for each lesson and
/// scenario.
NamedFiles serverFolder(const BrowserProgram& program, const QJsonObject& library);

} // namespace raftarium
